package grapevine.core.traits;

import ai.djl.ndarray.NDArray;

/** A round that can run the phases of its run's algorithm, if that is written client by client. */
public interface PhasedRound {
    /** The active clients' models after the round, from those before it. */
    NDArray phases(NDArray models);
}
