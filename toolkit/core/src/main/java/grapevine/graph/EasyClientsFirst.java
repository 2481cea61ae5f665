package grapevine.graph;

import grapevine.base.ArrayMath;
import grapevine.base.Shares;
import grapevine.graph.files.DrawsOnline;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * A server begins with the clients whose data are easy, and the others join them round by round.
 *
 * <pre>
 *   g(t) = min(1, start + (1 - start) t / rounds)                                                    (1)
 *   participants of round t: drawn among the g(t) n clients with the highest scores, all equally likely    (2)
 * </pre>
 *
 * <p>If too few of these are online, the easiest of the others fill the round.
 *
 * <p>A score measures how easy a client's data are, such as the {@code personalAccuracy} of one model on all clients:
 *
 * <pre>{@code
 *   double[] scores = teacher.history().last().values().get("personalAccuracy");
 *   experiment.graphs(EasyClientsFirst.of(scores, 0.3, 40))
 * }</pre>
 *
 * <p>Vahidian and others, <a href="https://arxiv.org/abs/2212.12712">When Do Curricula Work in Federated Learning?</a>,
 * ICCV 2023. Their curriculum of examples is {@code schedule(new Curriculum(0.2, 90))}.
 *
 * @param scores one for each client; higher is easier
 * @param start the share of the clients that can take part in round 0, in (0, 1]
 * @param rounds the number of rounds until all clients can, >= 1
 */
public record EasyClientsFirst(List<Double> scores, double start, int rounds) implements GraphSchedule, DrawsOnline {
    private static final String CALL = "EasyClientsFirst(scores, start, rounds)";

    public EasyClientsFirst {
        if (scores == null || scores.isEmpty() || scores.stream().anyMatch(score -> score == null || score.isNaN()))
            throw new IllegalArgumentException(CALL + " needs a number for each client, got " + scores);
        if (!(start > 0 && start <= 1))
            throw new IllegalArgumentException(CALL + " needs 0 < start <= 1, got " + start);
        if (rounds < 1) throw new IllegalArgumentException(CALL + " needs rounds >= 1, got " + rounds);
        scores = List.copyOf(scores);
    }

    /** The same, with an array. */
    public static EasyClientsFirst of(double[] scores, double start, int rounds) {
        return new EasyClientsFirst(
                scores == null ? null : Arrays.stream(scores).boxed().toList(), start, rounds);
    }

    @Override
    public boolean served() {
        return true;
    }

    @Override
    public void check(Topology whole) {
        GraphSchedule.super.check(whole);
        if (whole.clients() != scores.size())
            throw new IllegalArgumentException(
                    CALL + " needs " + whole.clients() + " scores, one for each client, got " + scores.size());
    }

    @Override
    public Topology at(int t, Topology whole, RandomGenerator random) {
        return at(t, whole, i -> true, random);
    }

    @Override
    public Topology at(int t, Topology whole, IntPredicate there, RandomGenerator random) {
        int n = whole.clients();
        double share = Math.min(1, start + (1 - start) * t / rounds); // (1)
        int[] ranked = ArrayMath.sortedBy(IntStream.range(0, n), i -> -scores.get(i));
        int[] easiest = Arrays.stream(ranked).filter(there).toArray();
        int taken = Math.min(whole.participants(), easiest.length);
        if (taken == 0) return Topology.served(n);
        int known = (int) Math.max(
                taken,
                Arrays.stream(ranked).limit(Shares.ceil(share, n)).filter(there).count());
        int[] drawn = new SplittableRandom(random.nextLong())
                .ints(0, known)
                .distinct()
                .limit(taken)
                .map(k -> easiest[k])
                .sorted()
                .toArray(); // (2)
        return Topology.served(n, drawn);
    }
}
