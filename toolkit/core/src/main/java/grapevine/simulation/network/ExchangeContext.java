package grapevine.simulation.network;

import grapevine.simulation.plan.LocalColumns;
import grapevine.simulation.plan.RoundNetwork;
import grapevine.simulation.plan.RunPlan;

/** What an {@link Exchange} needs to know of its run. */
public interface ExchangeContext {
    RunPlan plan();

    Transport transport();

    UsageRecorder usage();

    LocalColumns localColumns();

    /** Whether all clients began the round with the same model, apart from local layers and the rounding of a mean. */
    boolean holdsOneModel();

    /** The network of a round, which may lie before a fork. */
    RoundNetwork network(int round);
}
