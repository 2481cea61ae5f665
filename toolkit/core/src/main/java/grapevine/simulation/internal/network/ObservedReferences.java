package grapevine.simulation.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import grapevine.core.Layout;
import grapevine.simulation.internal.Rows;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Judges an undeclared part of a message by the numbers of the real round: it is a model if it is nearer to its sender's
 * model than to 0. That is right wherever models are larger than their steps, which those that start at 0 are not at first.
 * So a {@link LocalMove} goes first.
 */
public record ObservedReferences(Layout layout) {
    /** What an undeclared part of a message is taken for. */
    public enum Assumption {
        /** Something that is relative to 0, such as an update. */
        NO_MODEL,
        MODEL,
        /** A multiple of the model, such as one that is weighted by the client's data. */
        SCALED_MODEL
    }

    /** An assumption, and whether it matters: it does not while the models are about 0. */
    record Guess(Assumption assumption, boolean matters) {}

    private static final double NEGLIGIBLE = 1e-6; // the squared length of the models, relative to that of the message
    private static final double PIECE =
            0.8; // the ratio of the two squared distances must be below this, since a few numbers are near by chance
    private static final double PARALLEL = 0.1; // of both squared distances, what a multiple of the model may leave
    static final int FEW = 8; // numbers, which are parallel by chance

    /** A squared distance from weights, relative to that from 0, below which an array is not near them by chance. */
    public static final double NEAR = 0.25;

    private static final double GROWTH = 2.5; // more than a round gives a model that started at 0

    /** Squared distances of a message from 0, from the models, and from the nearest multiple of each. */
    private record Distances(double zero, double model, double multiple, double factor, double size) {
        static Distances of(NDArray A, NDArray X) {
            double[] aa = products(A, A), ax = products(A, X), xx = products(X, X);
            double zero = Arrays.stream(aa).sum(),
                    along = Arrays.stream(ax).sum(),
                    size = Arrays.stream(xx).sum();
            double explained = IntStream.range(0, aa.length)
                    .mapToDouble(row -> xx[row] == 0 ? 0 : ax[row] * ax[row] / xx[row])
                    .sum();
            return new Distances(zero, zero - 2 * along + size, zero - explained, size == 0 ? 1 : along / size, size);
        }
    }

    /** Judges the rows A of an undeclared part, whose senders had the models X. */
    Guess guess(NDArray A, NDArray X) {
        try (NDManager scope = A.getManager().newSubManager()) {
            NDArray rows = Rows.view(A, scope), models = Rows.view(X, scope).toType(A.getDataType(), false);
            return A.size(1) == X.size(1) ? ofWhole(Distances.of(rows, models), A.size(1)) : ofPiece(rows, models);
        }
    }

    private static Guess ofWhole(Distances to, long width) {
        boolean parallel = to.multiple < PARALLEL * Math.min(to.zero, to.model);
        boolean scaled =
                width >= FEW ? to.factor > 0 && Math.abs(to.factor - 1) > 0.1 : width > 2 && to.factor > GROWTH;
        if (parallel && scaled) return new Guess(Assumption.SCALED_MODEL, true);
        return guess(to, to.model <= to.zero);
    }

    /** A narrower array may be some layers of the model, and a wider one may begin or end with it. */
    private Guess ofPiece(NDArray A, NDArray X) {
        long width = Math.min(A.size(1), X.size(1));
        Distances to = offsets(layout, Math.max(A.size(1), X.size(1)), width, A.size(1) < X.size(1))
                .mapToObj(offset -> Distances.of(columns(A, offset, width), columns(X, offset, width)))
                .min(Comparator.comparingDouble(one -> one.model / one.zero))
                .orElseThrow();
        return guess(to, to.model == to.zero || to.model < PIECE * to.zero);
    }

    /** Where a run of columns may begin among all: at either end, and with {@code layers} wherever it is whole parameters. */
    public static LongStream offsets(Layout layout, long all, long width, boolean layers) {
        Set<Long> starts = new HashSet<>();
        if (layers) layout.slices().forEach(slice -> starts.add((long) slice.offset()));
        LongStream within = starts.stream()
                .filter(start -> start + width <= all && starts.contains(start + width))
                .mapToLong(start -> start);
        return LongStream.concat(LongStream.of(0, all - width), within).distinct();
    }

    public static NDArray columns(NDArray A, long offset, long width) {
        return A.size(1) == width ? A : A.get(new NDIndex().addAllDim().addSliceDim(offset, offset + width));
    }

    private static Guess guess(Distances to, boolean model) {
        return new Guess(model ? Assumption.MODEL : Assumption.NO_MODEL, to.size > NEGLIGIBLE * to.zero);
    }

    /** For each row of A, the nearest multiple of that of X. */
    public static NDArray nearestMultiple(NDArray X, NDArray A) {
        int[] rows = {1};
        return X.mul(X.mul(A).sum(rows, true).div(X.square().sum(rows, true).maximum(Float.MIN_NORMAL)));
    }

    /** The squared distance between two arrays. */
    public static double distance(NDArray one, NDArray other) {
        return Rows.doubles(one.sub(other).square().sum())[0];
    }

    /** The inner product of each row of A with that of B. */
    static double[] products(NDArray A, NDArray B) {
        return Rows.doubles(A.mul(B).sum(new int[] {1}));
    }
}
