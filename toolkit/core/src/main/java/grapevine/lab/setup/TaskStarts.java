package grapevine.lab.setup;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.core.Engines;
import grapevine.core.Task;
import grapevine.lab.report.Tolerance;
import grapevine.machine.Windows;

/**
 * Where a task starts its clients.
 *
 * @param fixed whether {@code differentStarts()} changes nothing
 * @param equal whether all clients of the experiment start at the same model
 */
public record TaskStarts(boolean fixed, boolean equal) {
    public static TaskStarts of(Setup setup, Task task) {
        try (NDManager scope = Engines.manager(setup.runsOn())) {
            NDArray common = task.start(scope, setup.streams().of("start"));
            NDArray chosen = setup.training().differentStarts()
                    ? task.differentStart(scope, client -> setup.streams().of("start", client))
                    : common;
            return new TaskStarts(chosen.contentEquals(common), Windows.equalRows(chosen));
        }
    }

    public static boolean areEqual(Setup setup) {
        return setup.learning() instanceof OwnTask own
                ? of(setup, own.task()).equal()
                : !setup.training().differentStarts();
    }

    /** Whether the models are in float64. Those that learn from data are in float32. */
    public static boolean inFloat64(Setup setup) {
        if (!(setup.learning() instanceof OwnTask own)) return false;
        try (NDManager scope = Engines.manager(setup.runsOn())) {
            return own.task().start(scope, setup.streams().of("start")).getDataType() == DataType.FLOAT64;
        }
    }

    /** How far rounding may move the numbers of a run after these rounds. */
    public static Tolerance tolerance(Setup setup, int rounds) {
        int clients = setup.topology().clients();
        return inFloat64(setup) ? Tolerance.ofFloat64(clients) : Tolerance.ofFloat32(rounds, clients);
    }
}
