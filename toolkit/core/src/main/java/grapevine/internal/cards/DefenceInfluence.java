package grapevine.internal.cards;

import static grapevine.core.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.simulation.internal.Rows;
import grapevine.simulation.internal.links.Links;
import grapevine.simulation.internal.network.DefenceInput;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;

/**
 * Measures what a defence makes of each message, by changing the message slightly and merging again in float64. So it
 * needs to know nothing of the operator. Equal numbers are first moved apart at random, so that they share their chances.
 */
final class DefenceInfluence {

    private static final double APART = 1e-6, CHANGE = 1e-10; // relative to the size of a column
    private static final double UNNOTICED = 1e-4; // of a change: rounding stays far below it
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
        RandomGenerator random = new SplittableRandom(0);
        apart = new double[rows.length][result.length];
        for (int j = 0; j < rows.length; j++)
            for (int k = 0; k < result.length; k++) apart[j][k] = rows[j][k] + APART * sizes[k] * random.nextDouble();
        baseline = merge(apart);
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
                changed[row][k] += CHANGE * sizes[k] * (random.nextBoolean() ? 1 : -1);
            double[] merged = merge(changed);
            for (int k = from; k < from + atOnce; k++) {
                double slope = (merged[k] - baseline[k]) / (changed[row][k] - apart[row][k]);
                slopes[k] = Math.abs(slope) > UNNOTICED ? slope : 0;
            }
        }
        return slopes;
    }

    private double[] merge(double[][] messages) {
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
            double[] weights =
                    input.rows().stream().mapToDouble(DefenceInput.Row::weight).toArray();
            NDArray centre = input.centre()
                    .map(numbers -> scope.create(numbers, new Shape(1, numbers.length)))
                    .orElse(null);
            return Links.mergeOnce(parts, weights, input.operator(), centre).stream()
                    .flatMapToDouble(part -> DoubleStream.of(Rows.doubles(part)))
                    .toArray();
        }
    }
}
