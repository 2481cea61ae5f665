package grapevine.simulation.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.simulation.internal.Rows;
import grapevine.simulation.internal.network.RunRules.Assumption;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The last gradient or local loop of a step. A message that lies on its line through the models is a model, and one on its
 * line through 0 is an update. That also holds while the models are smaller than their steps.
 *
 * @param from the models with which the step began, without local layers
 * @param direction of the same shape
 */
record LocalMove(NDArray from, NDArray direction) {
    private static final double ON_LINE = 1e-3; // the ratio of the squared distances from the two lines

    /** What the rows of all clients are, or the row of one; empty if they lie on neither line, or on both. */
    Optional<Assumption> shows(NDArray message, OptionalInt row) {
        if (direction.isReleased()) return Optional.empty();
        try (NDManager scope = message.getManager().newSubManager()) {
            NDArray A = Rows.view(message, scope), X = rows(from, row, scope), D = rows(direction, row, scope);
            if (!A.getShape().equals(D.getShape()) || A.getDataType() != D.getDataType()) return Optional.empty();
            double model = offLine(A.sub(X), D), update = offLine(A, D), farther = Math.max(model, update);
            double size = Math.max(squaredLength(A), squaredLength(X));
            boolean clear = Math.min(model, update) < ON_LINE * farther && farther > rounding(A) * size;
            return clear ? Optional.of(model < update ? Assumption.MODEL : Assumption.NO_MODEL) : Optional.empty();
        }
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
        double[] aa = ObservedReferences.products(A, A),
                ad = ObservedReferences.products(A, D),
                dd = ObservedReferences.products(D, D);
        return IntStream.range(0, aa.length)
                .mapToDouble(k -> dd[k] == 0 ? aa[k] : aa[k] - ad[k] * ad[k] / dd[k])
                .sum();
    }
}
