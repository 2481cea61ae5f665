package grapevine.simulation.internal.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.machine.Windows;
import grapevine.simulation.internal.Rows;

/**
 * The model that a server sent to all n clients, which is kept once and stands for all rows. If a {@link Cohort} ended
 * its round with a copy of it in each of its rows, the next cohort starts from these without a new copy.
 */
final class ServerModel {
    private final NDManager manager;
    private NDArray all; // the last result of forAll
    private NDArray copies; // the cohort's rows, if they have the same bits as those of all; else null

    /** The manager must live as long as the run. */
    ServerModel(NDManager manager) {
        this.manager = manager;
    }

    /** Whether all clients have the same model. */
    boolean isIn(NDArray models) {
        return models == all || Windows.equalRows(models);
    }

    /** Some of the equal rows of these models, in this manager. They must not be changed. */
    NDArray rows(NDArray models, int count, NDManager owner) {
        if (models != all || copies == null || copies.size(0) != count) {
            release();
            return Rows.window(models, 0, owner)
                    .broadcast(new Shape(count, models.size(1)))
                    .duplicate();
        }
        NDArray rows = copies;
        copies = null;
        rows.attach(owner);
        return rows;
    }

    /**
     * The first row of a cohort's models for all clients.
     *
     * @param equal whether all its rows are known to have the same bits
     */
    NDArray forAll(NDArray rows, boolean equal, Shape shape) {
        release();
        NDArray first = rows.get(Rows.at(0));
        all = (equal ? first : first.duplicate()).broadcast(shape);
        if (equal) {
            copies = rows;
            copies.attach(manager);
        }
        return all;
    }

    /** Gives up the copies, in a round that does not need them. */
    void release() {
        if (copies != null) copies.close();
        copies = null;
    }
}
