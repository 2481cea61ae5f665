package grapevine.simulation.state;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import java.util.List;

/** Refuses a saved run that does not fit the experiment which is to resume it. */
public final class SavedRunChecks {
    private SavedRunChecks() {}

    /** Rejects a saved run whose parts do not fit together. */
    public static void requireFit(boolean holds, String what) {
        if (!holds) throw new IllegalArgumentException("resume needs a run of the same clients and links, got " + what);
    }

    /** Rejects saved messages of another number of clients. */
    public static void requireRows(List<NDList> post, int rows) {
        for (NDList parts : post)
            for (NDArray part : parts)
                requireFit(
                        part.getShape().dimension() == 2 && part.getShape().get(0) == rows,
                        "messages of shape " + part.getShape() + " that were sent");
    }
}
