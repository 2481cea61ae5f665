package grapevine.core.traits;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.index.NDIndex;

/** A round that knows whether its server has a model. If clients hold different ones, it has none until they upload theirs. */
public interface ServerModel {

    /** Whether the clients hold the same model, apart from local layers. */
    boolean serverHasModel();

    /** Whether the server of a round has a model; true if the round is not an experiment's. */
    static boolean exists(Object round) {
        return !(round instanceof ServerModel known) || known.serverHasModel();
    }

    /** The server's model, shape (1, d), for an algorithm that cannot do without it. The clients' models are X. */
    static NDArray of(NDArray X, Object round, Object algorithm) {
        if (!exists(round)) throw refusal(algorithm.getClass().getSimpleName());
        return X.get(new NDIndex().addSliceDim(0, 1));
    }

    /** The error of a call or an algorithm that has found no model at the server. */
    static IllegalArgumentException refusal(String call) {
        return new IllegalArgumentException(call + " needs a model at the server, got clients with different ones;"
                + " let them start alike, or average them first, as run(1) of FedAvg does before a fork");
    }
}
