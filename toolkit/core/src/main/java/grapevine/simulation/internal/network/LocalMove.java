package grapevine.simulation.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.simulation.internal.Rows;
import grapevine.simulation.internal.network.ObservedReferences.Assumption;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;

/**
 * The last gradient or local loop of a step. A message that lies on its line through the models is a model, and one on its
 * line through 0 is an update. That also holds while the models are smaller than their steps. Where the two lines are
 * one, a message is known by its place on that line.
 *
 * @param from the models with which the step began, without local layers
 * @param direction of the same shape
 * @param length gives the multiple of the direction by which the models have moved, or NaN if that is unknown
 */
public record LocalMove(NDArray from, NDArray direction, DoubleSupplier length) {

    private static final double ON_LINE = 1e-3; // the ratio of the squared distances from the two lines
    private static final double LONGER = 4; // the ratio of the squared lengths of a message and of the models

    /** What the rows of all clients are, or the row of one; empty if the move does not tell. */
    Optional<Assumption> shows(NDArray message, OptionalInt row) {
        if (direction.isReleased()) return Optional.empty();
        try (NDManager scope = message.getManager().newSubManager()) {
            NDArray A = Rows.view(message, scope), X = rows(from, row, scope), D = rows(direction, row, scope);
            if (!Rows.alike(A, D)) return Optional.empty();
            double noise = rounding(A) * Math.max(squaredLength(A), squaredLength(X));
            double model = offLine(A.sub(X), D), update = offLine(A, D), factor = length.getAsDouble();
            if (Math.max(model, update) > noise || Double.isNaN(factor)) return nearer(model, update, noise);
            NDArray step = D.mul(factor);
            return nearer(
                    Math.min(squaredLength(A.sub(X)), squaredLength(A.sub(X).sub(step))),
                    Math.min(squaredLength(A.sub(D)), Math.min(squaredLength(A.sub(step)), squaredLength(A.add(step)))),
                    noise);
        }
    }

    /**
     * Whether a message that is nearer to the models than to 0 only follows their step, as its signs or its noisy form do.
     * It is then nearer to the step than to the models' path, or it is far longer than they are and points along the step.
     * A few numbers have to be near that path if all of it is known.
     */
    boolean explains(NDArray message, OptionalInt row) {
        double factor = length.getAsDouble();
        if (direction.isReleased() || Double.isNaN(factor)) return false;
        try (NDManager scope = message.getManager().newSubManager()) {
            NDArray A = Rows.view(message, scope),
                    X = rows(from, row, scope),
                    step = rows(direction, row, scope).mul(factor);
            if (!Rows.alike(A, step)) return false;
            double size = squaredLength(A), noise = rounding(A) * size;
            boolean far = size > LONGER * Math.max(squaredLength(X), squaredLength(X.add(step)));
            double offPath = offLine(A.sub(X), step, 0, 1);
            boolean byChance = A.size(1) < ObservedReferences.FEW
                    && factor == 1
                    && squaredLength(step) > 0
                    && offPath > ObservedReferences.NEAR * size;
            return byChance
                    || offLine(A, step, -1, 1) + noise < offPath
                    || (far && offLine(A, step) + noise < Math.min(offLine(A, X), offLine(A, X.add(step))));
        }
    }

    /** Decides by the squared distances from a model and from an update, if one of them is far smaller. */
    private static Optional<Assumption> nearer(double model, double update, double noise) {
        double farther = Math.max(model, update);
        boolean clear = Math.min(model, update) < ON_LINE * farther && farther > noise;
        return clear ? Optional.of(model < update ? Assumption.MODEL : Assumption.NO_MODEL) : Optional.empty();
    }

    /** The error of a squared distance, relative to the squared length of the message or of the models. */
    private static double rounding(NDArray message) {
        return message.getDataType() == DataType.FLOAT64 ? 1e-11 : 1e-5;
    }

    private static double squaredLength(NDArray rows) {
        return Arrays.stream(ObservedReferences.products(rows, rows)).sum();
    }

    private static NDArray rows(NDArray all, OptionalInt row, NDManager scope) {
        return row.isPresent() ? Rows.window(all, row.getAsInt(), scope) : Rows.view(all, scope);
    }

    /** The squared distances of the rows of A from the multiples of those of D, added up. */
    private static double offLine(NDArray A, NDArray D) {
        return offLine(A, D, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
    }

    /** The same for the multiples within bounds. */
    private static double offLine(NDArray A, NDArray D, double least, double most) {
        double[] aa = ObservedReferences.products(A, A),
                ad = ObservedReferences.products(A, D),
                dd = ObservedReferences.products(D, D);
        return IntStream.range(0, aa.length)
                .mapToDouble(k -> {
                    double multiple = dd[k] == 0 ? 0 : Math.max(least, Math.min(most, ad[k] / dd[k]));
                    return aa[k] - multiple * (2 * ad[k] - multiple * dd[k]);
                })
                .sum();
    }
}
