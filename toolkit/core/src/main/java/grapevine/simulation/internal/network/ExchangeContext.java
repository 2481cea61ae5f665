package grapevine.simulation.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.simulation.internal.plan.LocalColumns;
import grapevine.simulation.internal.plan.RoundNetwork;
import grapevine.simulation.internal.plan.RunPlan;

/** What an {@link Exchange} needs to know of its run. */
public interface ExchangeContext {
    RunPlan plan();

    Transport transport();

    UsageRecorder usage();

    LocalColumns localColumns();

    /** The model that a server sent last, shape (1, d); before that, the model of client 0. */
    NDArray serverModel(NDManager owner);

    /** The network of a round, which may lie before a fork. */
    RoundNetwork network(int round);
}
