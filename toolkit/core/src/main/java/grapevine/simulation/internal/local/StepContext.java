package grapevine.simulation.internal.local;

import ai.djl.ndarray.NDArray;
import grapevine.core.Batch;
import grapevine.core.internal.Activity;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** What a {@link LocalStep} needs to know of its run. */
public interface StepContext {
    RunPlan plan();

    Batches batches();

    /** The round of the step, from 0. */
    int round();

    /** The round at which the algorithm's state was initialised. */
    int algorithmStart();

    /** The only client that is computed, if the run is a real peer's. */
    OptionalInt peerClient();

    /** Whether each of all clients takes part in the round. */
    boolean[] participating();

    /** How much the steps of each client count. */
    Activity activity();

    /** N, the training samples of all clients. */
    double totalSamples();

    /** Counts gradients, one for each example. */
    void countGradients(long examples);

    /** Clients take gradients on these mini-batches. */
    void learned(Batch batch);

    /** Local steps have brought these clients to these models, which are read only if somebody watches. */
    void visited(int[] clients, Supplier<double[]> models);

    /** Notes for the view inside a round that these clients take gradients at these models. */
    void differentiated(int[] clients, NDArray models);

    /** Whether a release up to 0.6.0 has begun the run, so that its batches, losses and noise stay as they were. */
    boolean earlierRelease();

    /** Counts time that went into the rows of the participants alone, while a step had those of absent clients too. */
    void countOwnWork(long nanoseconds);
}
