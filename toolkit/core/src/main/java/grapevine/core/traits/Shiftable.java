package grapevine.core.traits;

import ai.djl.ndarray.NDArray;
import java.util.Map;

/** A task whose examples can differ by client and round. */
public interface Shiftable {
    /** Whether they do; only then may the other methods be called. */
    boolean shifted();

    /** Uses the examples of this round from now on, and returns the round that was used so far. */
    int useRound(int round);

    /** The scores on each client's test examples, of its row of X or of the only row. */
    Map<String, double[]> evaluateFor(NDArray X, int[] clients);

    /** A model's accuracy on a client's test examples, with each class weighted by its share of the client's data. */
    double personalAccuracy(NDArray model, int client);

    /** Whether this task's examples differ by client and round. */
    static boolean isShifted(Object task) {
        return task instanceof Shiftable data && data.shifted();
    }

    /** Calls {@link #useRound} if the task is shifted. */
    static int moveTo(Object task, int round) {
        return isShifted(task) ? ((Shiftable) task).useRound(round) : round;
    }
}
