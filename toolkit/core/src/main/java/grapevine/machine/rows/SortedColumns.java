package grapevine.machine.rows;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Operation;
import grapevine.machine.vector.Scalar;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/**
 * Sorts each column of some {@link FloatRows} by minima and maxima of whole rows, in strips that stay in the cache. NaN
 * counts as infinity.
 */
public final class SortedColumns {

    private static final int CACHED = 1 << 16, NARROWEST = 64, WIDEST = 2048; // numbers and columns of a strip

    private static final int FEW = 7; // rows, which one loop sorts in the processor's registers

    private static final Loop READ = Loop.of(body -> read(body, 0).store(1));
    private static final Loop ORDER = Loop.of(body -> {
        Value[] pair = {body.load(0), body.load(1)};
        order(body, pair, 0, 1);
        pair[0].store(0);
        pair[1].store(1);
    });
    private static final Loop ADD =
            Loop.of(body -> body.load(0).add(body.load(1)).store(2));
    private static final Loop DIVIDE =
            Loop.of(body -> divided(body, body.load(0), Scalar.argument(0)).store(1));

    /** Writes the trimmed mean of some rows. */
    private interface Mean {
        void of(Matrix[] rows, Matrix mean, Arena arena);
    }

    /** Puts {@code length} rows in order with those {@code gap} rows below, and does so {@code count} times, 2 gap rows apart. */
    private record Stage(int first, int gap, int length, int count) {}

    private SortedColumns() {}

    /** Batcher's odd-even merge sort. */
    private static List<Stage> stages(int rows) {
        List<Stage> stages = new ArrayList<>();
        for (int run = 1; run < rows; run *= 2) // sorted runs of this length are merged in pairs
        for (int block = 0; block < rows; block += 2 * run)
                for (int gap = run; gap >= 1; gap /= 2) {
                    int first = block + gap % run, span = Math.min(rows, block + 2 * run) - first;
                    int count = Math.max(0, span / (2 * gap)), rest = span - count * 2 * gap - gap;
                    if (count > 0) stages.add(new Stage(first, gap, gap, count));
                    if (rest > 0) stages.add(new Stage(first + count * 2 * gap, gap, rest, 1));
                }
        return stages;
    }

    /** The pairs of rows that Batcher's odd-even merge sort puts in order, one after the other. */
    public static int[][] network(int rows) {
        List<int[]> pairs = new ArrayList<>();
        for (Stage stage : stages(rows))
            for (int k = 0; k < stage.count() * stage.length(); k++) {
                int j = stage.first() + k / stage.length() * 2 * stage.gap() + k % stage.length();
                pairs.add(new int[] {j, j + stage.gap()});
            }
        return pairs.toArray(int[][]::new);
    }

    /** An array of shape (g, r, p), sorted along its second axis and without {@code cut} rows at each end of that. */
    public static NDArray trimmed(NDArray groups, int cut) {
        int g = (int) groups.size(0), r = (int) groups.size(1), p = (int) groups.size(2), kept = r - 2 * cut;
        NDArray trimmed = groups.getManager().create(new Shape(g, kept, p));
        Matrix[] from = FloatRows.of(groups), to = FloatRows.of(trimmed);
        List<Stage> network = stages(r);
        int width = width(r), strips = (p - 1) / width + 1;
        FloatRows.each(g * strips, (arena, job) -> {
            int group = job / strips, at = job % strips * width, count = Math.min(width, p - at);
            Matrix[] strip = new Matrix[r];
            Arrays.setAll(strip, j -> from[group * r + j].columnRange(at, count));
            Matrix[] sorted = sorted(strip, network, arena);
            for (int j = 0; j < kept; j++) sorted[cut + j].copyTo(to[group * kept + j].columnRange(at, count));
        });
        return trimmed;
    }

    /**
     * For each i, the trimmed mean of row i of {@code own} and the rows {@code senders.get(i)} of {@code sent}.
     *
     * @param cuts how many values are left out at each end, for a number of rows
     */
    public static NDArray trimmedMeans(NDArray own, NDArray sent, List<List<Integer>> senders, IntUnaryOperator cuts) {
        NDArray means = own.getManager().create(own.getShape());
        Matrix[] mine = FloatRows.of(own), theirs = FloatRows.of(sent), to = FloatRows.of(means);
        TreeMap<Integer, Mean> byRows = new TreeMap<>();
        for (List<Integer> some : senders)
            byRows.computeIfAbsent(
                    1 + some.size(),
                    r -> r <= FEW ? inOneLoop(r, cuts.applyAsInt(r)) : pairByPair(r, cuts.applyAsInt(r)));
        int n = mine.length, p = mine[0].columns(), width = width(byRows.lastKey());
        FloatRows.each(n * ((p - 1) / width + 1), (arena, job) -> {
            int i = job % n, at = job / n * width, count = Math.min(width, p - at);
            List<Integer> others = senders.get(i);
            Matrix[] strip = new Matrix[1 + others.size()];
            Arrays.setAll(strip, j -> (j == 0 ? mine[i] : theirs[others.get(j - 1)]).columnRange(at, count));
            byRows.get(strip.length).of(strip, to[i].columnRange(at, count), arena);
        });
        return means;
    }

    private static Mean pairByPair(int r, int cut) {
        List<Stage> network = stages(r);
        return (rows, mean, arena) -> {
            Matrix[] sorted = sorted(rows, network, arena);
            Matrix sum = sorted[cut];
            for (int j = cut + 1; j < r - cut; j++, sum = mean) ADD.run(sum, sorted[j], mean);
            DIVIDE.run(new float[][] {{r - 2f * cut}}, 0, sum, mean);
        };
    }

    private static Mean inOneLoop(int r, int cut) {
        Loop loop = Loop.of(body -> {
            Value[] values = new Value[r];
            Arrays.setAll(values, j -> read(body, j));
            for (int[] pair : network(r)) order(body, values, pair[0], pair[1]);
            Value sum = Arrays.stream(values, cut, r - cut).reduce(Value::add).orElseThrow();
            divided(body, sum, Scalar.of(r - 2f * cut)).store(r);
        });
        return (rows, mean, arena) -> {
            Matrix[] operands = Arrays.copyOf(rows, r + 1);
            operands[r] = mean;
            loop.run(operands);
        };
    }

    private static int width(int rows) {
        return Math.max(NARROWEST, Math.min(WIDEST, Integer.highestOneBit(CACHED / rows)));
    }

    private static Matrix[] sorted(Matrix[] strip, List<Stage> network, Arena arena) {
        int width = strip[0].columns();
        Matrix all = arena.matrix(strip.length, width);
        Matrix[] sorted = new Matrix[strip.length];
        Arrays.setAll(sorted, j -> all.rowRange(j, 1));
        for (int j = 0; j < strip.length; j++) strip[j].copyTo(sorted[j]);
        READ.run(all.reshape(1), all.reshape(1));
        for (Stage stage : network) {
            int start = stage.first() * width, apart = stage.gap() * width, length = stage.length() * width;
            ORDER.run(
                    all.view(start, stage.count(), length, 2 * apart),
                    all.view(start + apart, stage.count(), length, 2 * apart));
        }
        return sorted;
    }

    private static Value read(LoopBody body, int operand) {
        return body.compute(Operation.ORDERED, Scalar.ONE, body.load(operand), Scalar.ONE, null);
    }

    private static void order(LoopBody body, Value[] values, int low, int high) {
        Value a = values[low], b = values[high];
        values[low] = body.compute(Operation.LESSER, Scalar.ONE, a, Scalar.ONE, b);
        values[high] = body.compute(Operation.GREATER, Scalar.ONE, a, Scalar.ONE, b);
    }

    private static Value divided(LoopBody body, Value sum, Scalar count) {
        return sum.div(body.compute(Operation.FILL, Scalar.ONE, null, count, null));
    }
}
