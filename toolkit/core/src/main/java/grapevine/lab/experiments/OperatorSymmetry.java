package grapevine.lab.experiments;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.consensus.WeightedMean;
import grapevine.core.Consensus;
import grapevine.core.Engines;
import grapevine.core.Promise;
import grapevine.lab.setup.Setup;

/** Tests the promise that a user's operator makes by default, on which a server relies: no row is special. */
final class OperatorSymmetry {
    private static final int ROWS = 9, MOST_COLUMNS = 100_000;

    private OperatorSymmetry() {}

    /** Whether an operator is the user's and makes that promise. Those that draw random numbers are trusted. */
    static boolean isDoubtful(Consensus operator) {
        return operator.promises().contains(Promise.OWN_LIKE_OTHERS)
                && operator.seeded(1).equals(operator.seeded(2))
                && !operator.getClass().getPackageName().equals(WeightedMean.class.getPackageName());
    }

    /** Whether moving the first row to the end changes the merge. */
    static boolean isBroken(Setup setup, long parameters) {
        Consensus operator = setup.consensus();
        long columns = Math.min(parameters, MOST_COLUMNS);
        double[] numbers = setup.streams()
                .of("symmetry")
                .doubles(ROWS * columns, -100, 100)
                .toArray();
        try (NDManager scope = Engines.manager(setup.runsOn())) {
            NDArray rows = scope.create(numbers, new Shape(1, ROWS, columns));
            NDArray weights = rows.get(":, :, 0:1").onesLike().div(ROWS);
            NDArray turned = rows.get(":, 1:").concat(rows.get(":, 0:1"), 1);
            NDArray change = operator.merge(new NDList(rows), weights)
                    .head()
                    .sub(operator.merge(new NDList(turned), weights).head());
            return change.abs().mean().toType(DataType.FLOAT64, false).getDouble() > 1e-3;
        } catch (RuntimeException unfit) {
            return false; // it needs other rows than these; the first round reports an error of its own
        }
    }
}
