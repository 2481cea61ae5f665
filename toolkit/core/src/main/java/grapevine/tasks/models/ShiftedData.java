package grapevine.tasks.models;

import ai.djl.ndarray.NDArray;
import grapevine.core.RandomStreams;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.Shift;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The examples as each client sees them in the current round of a {@link Shift}. */
public final class ShiftedData {
    private final Shift shift;
    private final Dataset data;
    private final List<int[]> shares;
    private final boolean arrivals;
    private final long seed;
    private final int[][] present; // each client's share in this round; null: not computed yet
    private volatile int round;

    public ShiftedData(Shift shift, Dataset data, List<int[]> shares, RandomStreams streams) {
        this.shift = shift;
        this.data = data;
        this.shares = shares;
        arrivals = hasArrivals(shift);
        seed = streams.of("shift").nextLong();
        present = new int[shares.size()][];
    }

    /** Whether the shift says which examples have arrived. */
    public static boolean hasArrivals(Shift shift) {
        try {
            return shift.getClass().getMethod("arrived", Shift.Example.class).getDeclaringClass() != Shift.class;
        } catch (NoSuchMethodException missing) {
            throw new IllegalStateException("Bug: a shift without arrived(example)", missing);
        }
    }

    /** Moves to a round, and returns the one before. */
    public synchronized int useRound(int next) {
        int before = round;
        if (next != before) Arrays.fill(present, null);
        round = next;
        return before;
    }

    /** A client's positions in the training set. Examples that have arrived take turns in the places of the others. */
    public synchronized int[] share(int client) {
        int[] all = shares.get(client);
        if (!arrivals) return all;
        if (present[client] != null) return present[client];
        int[] pool = IntStream.range(0, all.length)
                .filter(k -> shift.arrived(example(data.train(), all[k], client)))
                .toArray();
        if (pool.length == 0) throw refusal("arrived", "true for at least one example", "none", client);
        int[] filled = all.clone();
        long turn = (long) round * (all.length - pool.length);
        for (int k = 0; k < all.length; k++)
            if (Arrays.binarySearch(pool, k) < 0) filled[k] = all[pool[(int) (turn++ % pool.length)]];
        present[client] = filled;
        return filled;
    }

    /** The class of the training example at this position. */
    public int label(int client, int position) {
        return label(example(data.train(), position, client));
    }

    private int label(Shift.Example example) {
        int label = shift.label(example);
        if (label == example.label()) return label;
        if (data.numeric())
            throw refusal(
                    "label", "the same label in a regression, which has targets(example)", label, example.client());
        if (label < 0 || label >= data.classes().size())
            throw refusal("label", "a class in 0 .. " + (data.classes().size() - 1), label, example.client());
        return label;
    }

    /** Copies of the examples at these positions, as one client sees them. */
    public Samples seenBy(int client, Samples source, int[] positions) {
        return seenBy(Arrays.stream(positions).map(position -> client).toArray(), source, positions);
    }

    /** The same with a client for each position. */
    public Samples seenBy(int[] clients, Samples source, int[] positions) {
        Samples seen = source.at(positions);
        int width = seen.width(), targets = seen.targetWidth();
        for (int k = 0; k < positions.length; k++) {
            Shift.Example example = example(source, positions[k], clients[k]);
            seen.labels()[k] = label(example);
            System.arraycopy(
                    checked("targets", shift.targets(example), targets, clients[k]),
                    0,
                    seen.targets(),
                    k * targets,
                    targets);
            System.arraycopy(
                    checked("input", shift.input(example), width, clients[k]), 0, seen.features(), k * width, width);
        }
        return seen;
    }

    /** The scores on some of these examples as each client sees them, of its row of X or of the only row. */
    public Map<String, double[]> evaluate(ModelTask task, NDArray X, int[] clients, Samples examples, int[] positions) {
        Map<String, double[]> scores = new LinkedHashMap<>();
        for (int r = 0; r < clients.length; r++)
            try (NDArray model = X.get(X.size(0) == 1 ? "0:1" : r + ":" + (r + 1))) {
                for (var score : task.evaluate(model, seenBy(clients[r], examples, positions))
                        .entrySet())
                    scores.computeIfAbsent(score.getKey(), name -> new double[clients.length])[r] = score.getValue()[0];
            }
        return scores;
    }

    /** The accuracy on each class as the client sees it, weighted by the client's share of that class. */
    public double personalAccuracy(ModelTask task, NDArray model, int client, int[] positions) {
        Samples test = seenBy(client, data.test(), positions);
        int[] own = task.classes(client);
        double sum = 0;
        for (int c = 0; c < own.length; c++) {
            int label = c;
            int[] some = IntStream.range(0, test.size())
                    .filter(k -> test.labels()[k] == label)
                    .toArray();
            if (own[c] > 0 && some.length > 0)
                sum += own[c] * task.evaluate(model, test.at(some)).get("accuracy")[0];
        }
        return sum / Arrays.stream(own).sum();
    }

    private Shift.Example example(Samples source, int k, int client) {
        int width = source.width(), targets = source.targetWidth();
        return new Shift.Example(
                client,
                round,
                Arrays.copyOfRange(source.features(), k * width, (k + 1) * width),
                data.shape(),
                source.labels()[k],
                Arrays.copyOfRange(source.targets(), k * targets, (k + 1) * targets),
                new SplittableRandom(seed + k).nextDouble());
    }

    private float[] checked(String method, float[] made, int length, int client) {
        if (made == null || made.length != length)
            throw refusal(method, length + " numbers", made == null ? null : made.length, client);
        for (float number : made) if (!Float.isFinite(number)) throw refusal(method, "finite numbers", number, client);
        return made;
    }

    private IllegalArgumentException refusal(String method, String needed, Object got, int client) {
        return new IllegalArgumentException(shift.getClass().getSimpleName() + "." + method + " needs to return "
                + needed + ", got " + got + " for client " + client + " in round " + round);
    }
}
