package grapevine.core;

import ai.djl.ndarray.NDArray;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * A network of a client or the server, or a part of one, with the options by which it is trained. A client's networks
 * have the experiment's training options, and the server's have none.
 *
 * <pre>{@code me.model().part("head").with(new LocalEpochs(5), new Momentum(0.5)).train(0.1);}</pre>
 *
 * <p>{@link #part}, {@link #with} and the like return another view of the same weights. An optimizer keeps its buffers
 * for each part by itself. Learning rates are multiplied by the experiment's schedule.
 *
 * <p>Each network goes through the client's mini-batches at its own pace, and each of a client's steps counts as one
 * gradient in virtual time. Inside a loss, gradients pass through any network, but only the trained one changes. Batch
 * normalisation uses the statistics of the batch, except in tests of networks for the experiment's data.
 */
public interface Learner {

    /** A copy of the weights, shape (d). Inside a loss that trains them, the gradient passes through it. */
    NDArray weights();

    /** Replaces the weights by a copy of d numbers. */
    void set(NDArray weights);

    /** The parameters behind {@link #weights}: their names for {@link #part}, their shapes and their offsets. */
    Layout layout();

    /**
     * Some of the parameters: {@code "head"} is the last layer to run that has any, and {@code "body"} is all others. Layers and
     * parameters also go by the names in the {@link #layout}, such as {@code "3"} or {@code "3.bias"}.
     *
     * <p>Any other text is a pattern: its words may stand anywhere between a name's dots, and {@code *} stands for any
     * characters. So {@code "lora_A"}, {@code "bias"} and {@code "layers.*.mlp"} choose from all layers. A suffix such as
     * {@code [0:4]} or {@code [7]} chooses only these rows of each tensor, so {@code "1[0:4]"} is four units of a layer.
     *
     * <p>If the model has a layer or block called {@code head}, that is the head. Otherwise it is the last layer that
     * asks for a trained parameter in a forward pass. In an exported model, it includes any weights that this layer
     * shares, such as tied embeddings. For {@code Lora}, it is both matrices of the last adapter. {@code LocalLayers}
     * and {@code pass.features()} count layers in the same order.
     */
    Learner part(String... names);

    /** All parameters of the network that are not in this part. */
    Learner rest();

    /** A view with further training options, each of which replaces one of its kind as in {@code trainWith}. */
    Learner with(TrainingOption... options);

    /**
     * A view whose optimizer has the buffers of this name, whatever its settings. Without a name, your own optimizers with the
     * same settings share their buffers, and others have their own.
     *
     * <pre>{@code me.model().with("outer", new Momentum(0.9)).minimize(1, 1, k -> loss);}</pre>
     */
    default Learner with(String name, LocalOptimizer optimizer) {
        throw new UnsupportedOperationException(
                "with(name, optimizer) needs a network of a client or a server, got " + this);
    }

    /**
     * A view without the options of a class, such as {@code Momentum.class}; {@code TrainingOption.class} removes all.
     *
     * <p>Under {@code DpSgd}, a loss gets one example at a time, and {@code loss()}, {@code classCounts()} and {@code
     * sameBatch()} are refused. A further network that never leaves the client can train {@code without(DpSgd.class)}.
     * From then on, only its own loss and {@code predict} can read it.
     *
     * <p>If {@code predict} uses a network that was trained without noise, epsilon is infinite. A
     * run cannot notice a loss that copies private data into an outside variable, from which they
     * are then sent.
     */
    Learner without(Class<? extends TrainingOption> kind);

    /** A view that draws mini-batches of this size. */
    Learner batch(int size);

    /** A view that uses the client's last mini-batch of this round again, whichever network drew it. */
    Learner sameBatch();

    /**
     * A view whose loss also trains another network or part, with that one's own optimizer.
     *
     * <p>The {@code pass} that the loss gets is that of this network.
     */
    Learner and(Learner other);

    /**
     * A temporary copy with other weights, such as a teacher or a neighbour's model. Its {@code gradient} goes through this
     * network's optimizer, while {@code train} starts a new one.
     */
    Learner at(NDArray weights);

    /** Takes the local steps of a round on the client's data: those of {@code localSteps(H)}, or of {@code LocalEpochs}. */
    void train(double learningRate);

    /** Takes so many steps on the client's data, each on a new mini-batch. */
    void train(double learningRate, int steps);

    /** Takes the local steps of a round with a loss such as {@code pass -> pass.loss().add(term)}. */
    void train(double learningRate, Function<TrainingPass, NDArray> loss);

    /** Takes so many steps on the client's data with a loss such as {@code pass -> pass.loss().add(term)}. */
    void train(double learningRate, int steps, Function<TrainingPass, NDArray> loss);

    /**
     * Takes steps on a loss that needs no client's data, as for a generator or for distillation.
     *
     * @param loss gives one number for the step k = 0, 1, ..., which it computes from {@link #apply} or {@link #weights}
     */
    void minimize(double learningRate, int steps, IntFunction<NDArray> loss);

    /**
     * Takes one step of the optimizer with a gradient that you give, shape (d), such as the mean of all clients'. Clipping
     * and weight decay apply as in {@link #train}, so begin with {@link #rawGradient}. A server has only the options that
     * {@link #with} gives it. The step takes no virtual time.
     *
     * <pre>{@code server.model().with(new AdamW()).step(0.003, server.inbox("gradient").weightedMean());}</pre>
     *
     * @throws IllegalArgumentException if {@link #gradient()} has applied one of its options in this round already
     */
    default void step(double learningRate, NDArray gradient) {
        minimize(learningRate, 1, k -> weights().mul(gradient).sum());
    }

    /**
     * The gradient on the client's next mini-batch, shape (d), before clipping, weight decay and the optimizer, which {@link
     * #step} applies. Privacy and the options' loss still hold.
     */
    default NDArray rawGradient() {
        return without(GradientTransform.class).without(LocalOptimizer.class).gradient();
    }

    /**
     * The gradient on the client's next mini-batch, shape (d), after clipping, weight decay and momentum.
     *
     * <p>Each call updates the optimizer's buffers, as a step would. To get a gradient that leaves them alone, call
     * {@link #rawGradient()}.
     */
    NDArray gradient();

    /** The gradient of this loss on the client's next mini-batch, after clipping, weight decay and momentum. */
    NDArray gradient(Function<TrainingPass, NDArray> loss);

    /**
     * The outputs for inputs of shape (b, ...), before any softmax. A part must consist of successive layers: the body gives
     * the features, and the head takes them. Dropout acts only inside a loss that trains this network.
     */
    NDArray apply(NDArray inputs);

    /**
     * The outputs in training, with dropout, for any inputs of shape (b, ...). The part remembers this pass for {@link
     * #backward}, until its next one or the end of the round.
     *
     * <p>In virtual time, a forward pass is a third of a gradient and a backward pass two thirds. Both are scaled by the
     * number of examples over the batch size, and by the multiplications of these layers over those of the whole model.
     */
    NDArray forward(NDArray inputs);

    /**
     * The gradients behind the last {@link #forward} pass of this part, at the weights that it had then. No weight changes.
     *
     * <pre>{@code body.step(0.1, body.backward(me.inbox("gradient").value()).weights());}</pre>
     *
     * @param gradient that of the loss for the outputs of the pass, in their shape
     */
    Gradients backward(NDArray gradient);

    /** The gradients behind the last {@link #forward} pass for a loss of its outputs, such as {@code out -> me.loss(out, y)}. */
    Gradients backward(UnaryOperator<NDArray> loss);

    /** The mean loss of the whole network on all of the client's training examples. */
    double loss();

    /**
     * A sum over all of the client's training examples, without gradients or augmentation.
     *
     * @param sum the sum over the examples of one pass, such as that of the features of each class
     */
    NDArray sumOverExamples(Function<TrainingPass, NDArray> sum);
}
