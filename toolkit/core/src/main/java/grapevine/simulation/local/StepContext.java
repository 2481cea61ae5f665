package grapevine.simulation.local;

import grapevine.core.traits.Activity;
import grapevine.simulation.plan.RunPlan;
import java.util.OptionalInt;

/** What a {@link LocalStep} needs to know of its run. */
public interface StepContext {
    RunPlan plan();

    Batches batches();

    /** The round at which the algorithm's state was initialised. */
    int algorithmStart();

    /** The only client that is computed, if the run is a real peer's. */
    OptionalInt peerClient();

    /** How much the steps of each client count in a round. */
    Activity activity(int round);

    /** N, the training samples of all clients. */
    double totalSamples();
}
