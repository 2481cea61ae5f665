package grapevine.graph;

import grapevine.base.stored.Added;
import grapevine.graph.files.DrawsOnline;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * A server draws the participants of each round at random: all equally often, or in proportion to their data or to
 * given numbers. Their number k is that of {@code Experiment.federated(n, k)}.
 *
 * <pre>
 *   P(client i takes part) = min(1, c p_i),   with c such that these sum to k                (1)
 * </pre>
 *
 * <pre>{@code
 *   Experiment.federated(4, 2).graphs(new Participants().proportions(3, 1, 1, 1))
 *   Experiment.federated(20, 5).graphs(new Participants().bySamples(true)).mixing(new ServerWeights(false))
 * }</pre>
 *
 * <p>It draws among the clients that a trace and crashes leave online, and takes them all if they are fewer than k.
 * No client is drawn twice in a round: (1) is systematic sampling in a random order. With {@code bySamples},
 * also choose the {@link ServerWeights}; FedAvg calls for equal ones.
 *
 * @param bySamples whether p_i is the number of training samples of client i
 * @param proportions p_i >= 0, one for each client; empty: none are given
 */
public record Participants(@Added("false") boolean bySamples, @Added("[]") List<Double> proportions)
        implements GraphSchedule, DrawsOnline {
    private static final String CALL = "proportions(numbers)";

    /** Rejects negative proportions, and proportions together with {@code bySamples}. */
    public Participants {
        if (proportions == null
                || proportions.stream().anyMatch(p -> p == null || !(p >= 0))
                || !Double.isFinite(proportions.stream().mapToDouble(p -> p).sum()))
            throw new IllegalArgumentException(CALL + " needs finite numbers >= 0, got " + proportions);
        if (bySamples && !proportions.isEmpty())
            throw new IllegalArgumentException(
                    "Participants needs bySamples(true) or " + CALL + ", got both; leave out one of the two");
        proportions = List.copyOf(proportions);
    }

    /** All clients take part equally often. */
    public Participants() {
        this(false, List.of());
    }

    /** A copy that draws clients in proportion to their numbers of training samples, or not. */
    public Participants bySamples(boolean on) {
        return new Participants(on, proportions);
    }

    /** A copy that draws clients in proportion to these numbers, one for each; a client with 0 never takes part. */
    public Participants proportions(double... numbers) {
        if (numbers == null || numbers.length == 0)
            throw new IllegalArgumentException(CALL + " needs a number for each client, got none");
        return new Participants(bySamples, Arrays.stream(numbers).boxed().toList());
    }

    @Override
    public boolean served() {
        return true;
    }

    @Override
    public void check(Topology whole) {
        GraphSchedule.super.check(whole);
        if (proportions.isEmpty()) return;
        if (proportions.size() != whole.clients())
            throw new IllegalArgumentException(
                    CALL + " needs " + whole.clients() + " numbers, one for each client, got " + proportions.size());
        long possible = proportions.stream().filter(p -> p > 0).count();
        if (possible < whole.participants())
            throw new IllegalArgumentException(CALL + " needs a number > 0 for each of " + whole.participants()
                    + " participants, got " + possible + "; choose fewer participants");
    }

    @Override
    public Topology at(int t, Topology whole, IntPredicate there, Supplier<double[]> samples, RandomGenerator random) {
        return bySamples ? proportional(whole, samples.get(), there, random) : at(t, whole, there, random);
    }

    @Override
    public Topology at(int t, Topology whole, RandomGenerator random) {
        return at(t, whole, i -> true, random);
    }

    @Override
    public Topology at(int t, Topology whole, IntPredicate there, RandomGenerator random) {
        if (bySamples)
            throw new IllegalArgumentException("bySamples(true) needs the clients' numbers of samples, got none;"
                    + " call at(t, whole, there, samples, random)");
        if (proportions.isEmpty()) return uniform(whole, there, random);
        check(whole);
        return proportional(whole, proportions.stream().mapToDouble(p -> p).toArray(), there, random);
    }

    private static Topology proportional(Topology whole, double[] all, IntPredicate there, RandomGenerator random) {
        double[] p = IntStream.range(0, all.length)
                .mapToDouble(i -> there.test(i) ? all[i] : 0)
                .toArray();
        int k = (int) Math.min(
                whole.participants(),
                Arrays.stream(p).filter(share -> share > 0).count());
        return Topology.served(whole.clients(), SystematicSampling.draw(p, k, random)); // (1)
    }

    /** The first clients after {@link java.util.Collections#shuffle}, whose last steps would only reorder them. */
    private static Topology uniform(Topology whole, IntPredicate there, RandomGenerator random) {
        int[] clients = new int[whole.clients()];
        int online = 0;
        for (int i = 0; i < clients.length; i++) if (there.test(i)) clients[online++] = i;
        Random shuffling = new UnsharedRandom(random.nextLong());
        for (int left = online; left > whole.participants(); left--)
            clients[shuffling.nextInt(left)] = clients[left - 1];
        int[] drawn = Arrays.copyOf(clients, Math.min(online, whole.participants()));
        Arrays.sort(drawn);
        return Topology.served(clients.length, drawn);
    }

    /** The numbers that {@link Random} specifies, without its atomic updates, which take most of its time. */
    private static final class UnsharedRandom extends Random {
        private static final long serialVersionUID = 1, MULTIPLIER = 0x5DEECE66DL, MASK = (1L << 48) - 1;

        private long state;

        UnsharedRandom(long seed) {
            super(0);
            state = (seed ^ MULTIPLIER) & MASK;
        }

        @Override
        protected int next(int bits) {
            state = (state * MULTIPLIER + 0xB) & MASK;
            return (int) (state >>> (48 - bits));
        }
    }
}
