package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import grapevine.simulation.plan.RunPlan;
import java.util.Optional;

/**
 * What one part of a message is relative to in this exchange.
 *
 * @param rows of the shape of the part; empty for 0
 * @param kept whether the result of the message has to be kept, as the reference of the next one
 * @param copied whether the rows are the last compressed copy of the part
 * @param unknown whether some sender has no reference yet
 */
record PartReference(Optional<NDArray> rows, boolean kept, boolean copied, boolean unknown) {
    static final PartReference ZERO = of(Optional.empty());

    /** A reference for which nothing has to be remembered. */
    static PartReference of(Optional<NDArray> rows) {
        return new PartReference(rows, false, false, false);
    }

    /** The rows from which an attack measures updates. A server that knows none has the part forged as it is. */
    Optional<NDArray> ofAttack(RunPlan plan) {
        return rows.filter(any -> !(unknown && plan.served()));
    }
}
