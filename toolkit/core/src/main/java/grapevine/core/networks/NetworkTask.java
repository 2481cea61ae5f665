package grapevine.core.networks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Batch;
import grapevine.core.Task;
import grapevine.core.gradients.PassTask;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A task that trains a neural network on examples, and can train further ones on them. */
public interface NetworkTask extends Task {

    Architecture architecture();

    /** The further networks, and the networks with which clients are tested. */
    TaskNetworks networks();

    /**
     * Shows one client's examples to a function, in as many passes as memory needs, on the calling thread.
     *
     * @param model shape (1, d); its manager owns all that is computed
     * @param parameters its arrays, from {@link Architecture#split}
     * @param use gets the function's result, as a loss in training, and the pass's share of the examples
     */
    void passes(
            NDArray model,
            NDList parameters,
            Batch batch,
            PassTask.Request request,
            boolean training,
            ObjDoubleConsumer<NDArray> use);

    /** The outputs of a part of a client's model, or of the server's for -1, in a test, where batch normalisation has estimated statistics. */
    NDArray testOutputs(int client, ModelPart part, NDArray model, NDArray inputs);

    /** Chooses the clients whose examples give the statistics of batch normalisation for the mean model or a server's. */
    void poolStatistics(Supplier<IntStream> clients);

    /** Chooses whether all clients use the pooled statistics, which a server sends them. */
    void shareStatistics(boolean shared);

    /** Refuses a task without a network, for the sake of this call. */
    static NetworkTask of(String call, Task task) {
        if (task instanceof NetworkTask network) return network;
        throw new IllegalArgumentException(call + " needs a task with examples and a model, got "
                + task.getClass().getSimpleName());
    }
}
