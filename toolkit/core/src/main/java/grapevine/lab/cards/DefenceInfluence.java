package grapevine.lab.cards;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Promise;
import grapevine.simulation.links.Links;
import grapevine.simulation.network.DefenceInput;
import grapevine.simulation.state.Rows;
import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Measures what a defence makes of each message, by changing the message slightly and merging again in float64. So it
 * needs to know nothing of the operator. Equal numbers are first moved apart at random, so that they share their chances.
 */
final class DefenceInfluence {

    private static final double APART = 1e-6, CHANGE = 1e-10; // relative to the size of a column
    private static final double ROUNDING = 1e-14;
    private static final int TRIES = 30; // to break ties as the defence did
    private static final int ONE_BY_ONE = 8; // up to so many numbers are changed separately

    private final DefenceInput input;
    private final NDManager manager;
    private final double[][] apart;
    private final double[] sizes, baseline;

    /** The numbers of all arrays of each message in one row. */
    final double[][] rows;

    /** What the defence makes of them. */
    final double[] result;

    DefenceInfluence(DefenceInput input, NDManager manager) {
        this.input = input;
        this.manager = manager;
        rows = input.rows().stream()
                .map(row ->
                        row.parts().stream().flatMapToDouble(DoubleStream::of).toArray())
                .toArray(double[][]::new);
        result = merge(rows);
        require(result.length == rows[0].length, "its result has another size than a message");
        sizes = new double[result.length];
        Arrays.setAll(sizes, this::medianSize);
        double usual = DoubleStream.of(sizes).average().orElse(0);
        Arrays.setAll(sizes, k -> usual == 0 ? 1 : sizes[k] + usual / 10);
        apart = new double[rows.length][result.length];
        baseline = moveApart();
    }

    /** Fills {@link #apart} so that the defence makes the same choices as with the true numbers, and returns its result. */
    private double[] moveApart() {
        RandomGenerator random = new SplittableRandom(0);
        for (int tried = 0; tried < TRIES; tried++) {
            for (int j = 0; j < rows.length; j++)
                for (int k = 0; k < result.length; k++)
                    apart[j][k] = rows[j][k] + APART * size(j, k) * random.nextDouble();
            double[] merged = merge(apart);
            if (IntStream.range(0, merged.length)
                    .noneMatch(k -> Math.abs(merged[k] - result[k]) > 100 * APART * sizes[k])) return merged;
        }
        throw new IllegalArgumentException("its result jumps at the smallest change of the messages");
    }

    /** A huge number needs a larger change, or what clipping leaves of it would be lost in rounding. */
    private double size(int row, int column) {
        return Double.isFinite(rows[row][column])
                ? Math.max(sizes[column], Math.abs(rows[row][column]))
                : sizes[column];
    }

    /** How far the result would move if some messages were dropped; empty if the defence cannot do without them. */
    OptionalDouble effect(IntPredicate dropped) {
        boolean aroundOwn =
                input.centre().isEmpty() && !input.operator().promises().contains(Promise.OWN_LIKE_OTHERS);

        int[] others = IntStream.range(0, rows.length).filter(dropped.negate()).toArray();
        if (others.length == 0 || (aroundOwn && dropped.test(0))) return OptionalDouble.empty();
        double freed = IntStream.range(0, rows.length)
                .filter(dropped)
                .mapToDouble(j -> input.rows().get(j).weight())
                .sum();
        double[] weights = IntStream.of(others)
                .mapToDouble(j -> input.rows().get(j).weight() / (aroundOwn ? 1 : 1 - freed))
                .toArray();
        if (aroundOwn) weights[0] += freed;
        double[] without = merge(IntStream.of(others).mapToObj(j -> rows[j]).toArray(double[][]::new), weights);
        return OptionalDouble.of(Math.sqrt(IntStream.range(0, result.length)
                .mapToDouble(k -> Math.pow(without[k] - result[k], 2))
                .sum()));
    }

    private double medianSize(int column) {
        double[] all = new double[rows.length];
        Arrays.setAll(all, j -> Math.abs(rows[j][column]));
        Arrays.sort(all);
        double size = Math.max(all[all.length / 2], Math.abs(result[column]));
        return Double.isFinite(size) ? size : 0;
    }

    /** By how much each number of the result follows that of a message: w_ij in a mean, and 0 if it is discarded. */
    double[] slopes(int row) {
        RandomGenerator random = new SplittableRandom(row);
        double[] slopes = new double[result.length];
        int atOnce = result.length <= ONE_BY_ONE ? 1 : result.length;
        for (int from = 0; from < result.length; from += atOnce) {
            double[][] changed = apart.clone();
            changed[row] = apart[row].clone();
            for (int k = from; k < from + atOnce; k++)
                changed[row][k] += CHANGE * size(row, k) * (random.nextBoolean() ? 1 : -1);
            double[] merged = merge(changed);
            for (int k = from; k < from + atOnce; k++) {
                double slope = (merged[k] - baseline[k]) / (changed[row][k] - apart[row][k]);
                slopes[k] =
                        Math.abs(merged[k] - baseline[k]) > ROUNDING * sizes[k] && Double.isFinite(slope) ? slope : 0;
            }
        }
        return slopes;
    }

    private double[] merge(double[][] messages) {
        return merge(
                messages,
                input.rows().stream().mapToDouble(DefenceInput.Row::weight).toArray());
    }

    private double[] merge(double[][] messages, double[] weights) {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("interrupted");
        try (NDManager scope = manager.newSubManager()) {
            NDList parts = new NDList();
            int from = 0;
            for (double[] part : input.rows().get(0).parts()) {
                double[] flat = new double[messages.length * part.length];
                for (int j = 0; j < messages.length; j++)
                    System.arraycopy(messages[j], from, flat, j * part.length, part.length);
                parts.add(scope.create(flat, new Shape(1, messages.length, part.length)));
                from += part.length;
            }

            NDArray centre = input.centre()
                    .map(numbers -> scope.create(numbers, new Shape(1, numbers.length)))
                    .orElse(null);
            return Links.mergeOnce(parts, weights, input.operator(), centre).stream()
                    .flatMapToDouble(part -> DoubleStream.of(Rows.doubles(part)))
                    .toArray();
        }
    }
}
