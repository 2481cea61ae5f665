package grapevine.core;

import ai.djl.ndarray.NDArray;
import grapevine.core.traits.PhasedRound;

/**
 * An algorithm that is written client by client, as in a paper's pseudocode. This is gossip SGD:
 *
 * <pre>{@code
 * record Gossip(double learningRate) implements ClientAlgorithm {
 *     public void round(Federation all) {
 *         all.clients(me -> {
 *             me.model().train(learningRate);
 *             me.sendToNeighbors("model", me.model().weights());
 *         });
 *         all.clients(me -> me.model().set(me.inbox("model").weightedMean()));
 *     }
 * }
 * }</pre>
 *
 * <p>The record holds only hyperparameters. Whatever a later phase or round needs goes into a {@link Memory} or a {@link
 * Learner}, which are saved and forked with the run. For a method that is matrix algebra, implement {@link Algorithm}.
 */
public interface ClientAlgorithm extends Algorithm<ClientModels> {

    /**
     * One round, with all its local steps. With {@code asynchronous()}, it is one exchange between two clients.
     *
     * <p>It is not called if nobody is drawn or takes part. With a server's {@code buffer}, {@code deadline} or {@code waitFor}, it is
     * also called on trial, so keep what it counts in {@code memory()}.
     *
     * <p>Real peers run it if all clients only call {@code sendToNeighbors},
     * with the same shapes; they refuse {@code predict}, {@code publicBatch} and different architectures. With {@code
     * LocalLayers}, messages must have the shape of the model, so {@code part} is the more flexible way.
     */
    void round(Federation all);

    /**
     * The outputs with which a client is tested, before any softmax; by default those of its model. The client has its
     * memory and networks here, but no messages, and nothing that it changes is kept.
     *
     * <p>It is called for each batch of test examples, also before the first round. All scores of clients follow it,
     * including {@code trainingLoss}, and so do a run's {@code scores} and {@code model}. Only {@code
     * meanModelAccuracy} and the like remain those of the mean of the clients' {@code model()}.
     *
     * <p>If it returns anything but one network's outputs, such as the mean of two,
     * {@code run.model(client)} is refused.
     *
     * @param inputs some test examples, shape (b, ...)
     * @return an array shaped like the model's outputs, such as (b, classes)
     */
    default NDArray predict(Client me, NDArray inputs) {
        return me.model().apply(inputs);
    }

    /**
     * The outputs with which a client is tested, for a method whose result lies at the server, such as a model for each
     * cluster. A test reads the server's memory and networks at no cost in bytes. By default, it uses the client alone.
     */
    default NDArray predict(Client me, Server server, NDArray inputs) {
        return predict(me, inputs);
    }

    /**
     * The outputs with which all clients are tested, for parties that can only predict together, as in vertical learning.
     * It runs phases of its own for each batch of test examples, and replaces the other forms of {@code predict}.
     */
    default NDArray predict(Inference all) {
        throw new UnsupportedOperationException("predict(all) needs to be overridden, got the default");
    }

    @Override
    default boolean stepsItself() {
        return true;
    }

    @Override
    default boolean separable() {
        return true;
    }

    @Override
    default ClientModels init(NDArray X0) {
        return new ClientModels(X0);
    }

    @Override
    default ClientModels step(ClientModels state, Round round) {
        if (round instanceof PhasedRound phased) return new ClientModels(phased.phases(state.models()));
        throw new UnsupportedOperationException("a ClientAlgorithm needs the round of an experiment, got " + round);
    }
}
