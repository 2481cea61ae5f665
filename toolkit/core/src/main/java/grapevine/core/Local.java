package grapevine.core;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * What a client can do on its own in a round, without its neighbours. For local steps, either write one step and let
 * the experiment repeat it, or loop with {@link #iterate}; {@link Algorithm} says when to choose which.
 */
public interface Local {

    /** The number of rounds done before this one, t = 0, 1, 2, ...; if a fork chose the algorithm, since that fork. */
    int t();

    /** The virtual time when this round or pairwise exchange begins. */
    double time();

    /** H, the local steps of this round, if the algorithm {@linkplain Algorithm#stepsItself steps itself}; else 1. */
    int steps();

    /**
     * H_i for each row of X: the local steps that its client takes in this round. They differ if clients of unequal
     * size train for whole epochs. {@link #steps} is then the largest, and {@link #descend(NDArray, double, int)} and
     * {@link #iterate} leave a client's row as it is after its own last step. Its {@link #gradients(NDArray, int)} are
     * zero from there to the end of the round.
     */
    default int[] clientSteps() {
        int[] steps = new int[(int) samples().getShape().get(0)];
        Arrays.fill(steps, steps());
        return steps;
    }

    /**
     * X - eta G(X), with G as in {@link Round#gradients}, but without keeping the gradients of all clients: the same
     * numbers, up to rounding, in less time and memory.
     */
    NDArray descend(NDArray X, double learningRate);

    /**
     * A faster form of {@link #iterate} for steps of plain SGD, on the mini-batches k = 0, 1, ... With dense layers,
     * each client does them all while its model is in the processor's cache.
     */
    default NDArray descend(NDArray X, double learningRate, int steps) {
        NDArray Y = X;
        for (int k = 0; k < steps; k++) Y = Y.sub(gradients(Y, k).mul(learningRate));
        return Y;
    }

    /**
     * The same with mini-batches from some of each client's examples, as in a curriculum. All training options apply.
     *
     * @param pools for step k and each row, the positions of at least one of its client's training examples, from 0
     * @throws UnsupportedOperationException by default; the rounds of an experiment support it
     */
    default NDArray descend(NDArray X, double learningRate, int steps, IntFunction<int[][]> pools) {
        throw unsupported("descend(X, learningRate, steps, pools)");
    }

    /**
     * The local loop of an algorithm that {@linkplain Algorithm#stepsItself steps itself}: Y = step(Y, k) for k = 0,
     * ..., steps - 1, from Y = X.
     *
     * <pre>{@code
     *   local.iterate(X, local.steps(), (Y, k) -> Y.sub(local.gradients(Y, k).mul(eta)))
     * }</pre>
     *
     * <p>Unlike a {@code for} loop, it stops each row after its {@linkplain #clientSteps client's last step}. For large
     * models it takes the memory of one step: what a step computes may be freed when it ends, and its result when the
     * next one ends. To carry more from step to step, make an array before the loop and change it in place.
     *
     * <p>After every {@link #steps} steps, each client begins its own number of steps again, on new mini-batches.
     *
     * <p>To change Y in place, start from {@code X.duplicate()}, since the old state must stay as it is. After a
     * client's last step, its gradients are zero and its row of Y stays, but your changes to other arrays still apply
     * to it.
     */
    default NDArray iterate(NDArray X, int steps, BiFunction<NDArray, Integer, NDArray> step) {
        NDArray Y = X;
        for (int k = 0; k < steps; k++) Y = step.apply(Y, k);
        return Y;
    }

    /** {@link Round#gradients} on the k-th mini-batch after that of this step, k >= 0, as in {@link #iterate}. */
    NDArray gradients(NDArray X, int k);

    /**
     * The same for only some parameters of each client, packed, shape (n, p). A model computes and stores no other
     * gradients, unless it is a plain sequence of layers, which is faster as a whole. Clipping and weight decay see only
     * these parameters; a {@link LocalOptimizer} keeps buffers for all.
     */
    default NDArray gradients(NDArray X, int k, ParameterSubsets trained) {
        return trained.pack(gradients(X, k));
    }

    /**
     * {@link #gradients(NDArray, int)} of the loss plus a penalty, for a step of {@link #iterate}. The penalty's gradient
     * is added after clipping and weight decay, and before momentum, so that momentum does not change its strength.
     *
     * @param penalty the gradient of the penalty at X, of the same shape
     */
    default NDArray gradients(NDArray X, int k, NDArray penalty) {
        return gradients(X, k).add(penalty);
    }

    /**
     * {@link #gradients(NDArray, int)} of a loss such as {@code pass -> pass.loss().add(term)}. Clipping, weight decay
     * and momentum follow. Private gradients are refused.
     */
    default NDArray gradients(NDArray X, int k, Function<TrainingPass, NDArray> loss) {
        throw unsupported("gradients(X, k, loss)");
    }

    /** The gradients on chosen examples: for each client, positions among its training examples, from 0. */
    NDArray gradients(NDArray X, int[][] samples);

    /**
     * The gradients of a loss of your own, such as one for distillation, instead of {@link #gradients(NDArray, int)}.
     * Momentum, weight decay and clipping apply.
     *
     * @param inputs shape (n, b, ...), such as {@link #examples(int, int[][])} or mixtures of them
     * @param targets whatever the loss needs, shape (n, b, ...)
     * @param loss the mean loss of m examples, from the model's outputs and the targets, both of shape (m, ...)
     * @throws UnsupportedOperationException by default; the rounds of an experiment support it
     */
    default NDArray gradients(NDArray X, int k, NDArray inputs, NDArray targets, BinaryOperator<NDArray> loss) {
        throw unsupported("gradients(X, k, inputs, targets, loss)");
    }

    /**
     * A sum over all of each client's training examples, without gradients or augmentation, shape (n, ...).
     *
     * @param sum the sum over the examples of one pass, such as that of the features of each class
     */
    default NDArray sumOverExamples(NDArray X, Function<TrainingPass, NDArray> sum) {
        throw unsupported("sumOverExamples(X, sum)");
    }

    /** The outputs of the models for inputs of shape (n, b, ...), before any softmax, in the manager of the inputs. */
    default NDArray outputs(NDArray X, NDArray inputs) {
        throw unsupported("outputs(X, inputs)");
    }

    /** The outputs of the models for chosen examples, before any softmax, shape (n, samples, ...). */
    NDArray answers(NDArray X, int[][] samples);

    /** The classes of such examples, counted from 0. */
    int[][] labels(int[][] samples);

    /** F_i(x_i), shape (n, 1): each client's loss on its mini-batch of this step, also that of a client that sits out. */
    NDArray losses(NDArray X);

    /** The examples of the k-th mini-batch after that of this step, k >= 0, as model inputs, shape (n, batch, ...). */
    NDArray examples(int k);

    /** The classes of these examples, counted from 0, shape (n, batch). */
    NDArray labels(int k);

    /** The positions of these examples among each client's training examples, for {@link #answers}. */
    default int[][] positions(int k) {
        throw unsupported("positions(k)");
    }

    /** {@link #examples(int)} drawn from each row's pool: the positions of some of its client's examples. */
    default NDArray examples(int k, int[][] pools) {
        throw unsupported("examples(k, pools)");
    }

    /** The classes of these examples, counted from 0. */
    default int[][] labels(int k, int[][] pools) {
        throw unsupported("labels(k, pools)");
    }

    private UnsupportedOperationException unsupported(String call) {
        return new UnsupportedOperationException(call + " needs the round of an experiment, got " + this);
    }

    /** The number of training examples per client and class, shape (n, classes). */
    NDArray classes();

    /** The parts of the model and their columns in X. */
    Layout layout();

    /**
     * The tensors in the packed columns of a {@link #part}, with names such as {@code 3.weight}. {@code layout("*")} has
     * all of them.
     */
    default Layout layout(String... names) {
        throw unsupported("layout(names)");
    }

    /**
     * The columns of some parts of the model: {@code "head"} is the last layer with parameters, {@code "body"} is all others,
     * and {@code "3"} or {@code "3.bias"} is a layer or a parameter. Patterns and rows are written as in {@link Learner#part}. {@code pack(X)} reads them, and {@code unpack} sets them.
     */
    default ParameterSubsets part(String... names) {
        throw unsupported("part(names)");
    }

    /** The models after steps of SGD on the mini-batches k = 0, 1, ..., in which only a {@link #part} changes. */
    default NDArray train(NDArray X, ParameterSubsets part, double learningRate, int steps) {
        return iterate(
                X,
                steps,
                (Y, k) -> part.unpack(part.pack(Y).sub(gradients(Y, k, part).mul(learningRate)), Y));
    }

    /** The outputs of successive layers of the models, named as in {@link #part}, for inputs of shape (n, b, ...). */
    default NDArray apply(NDArray X, NDArray inputs, String... part) {
        throw unsupported("apply(X, inputs, part)");
    }

    /** The hidden layers of the model; see {@link Task#hiddenLayers}. */
    default Optional<HiddenLayers> hiddenLayers() {
        return Optional.empty();
    }

    /** N_i, shape (n, 1): the number of training samples of each client. */
    NDArray samples();

    /** N, the total number of training samples of all clients, even in pairwise exchanges. */
    double totalSamples();

    /**
     * Independent draws from N(0, 1), with the shape and type of A, which has a row for each client; new ones in each
     * call. A client's numbers depend only on the seed, the client and its number of steps so far. With a server, an array
     * with a single row gets the server's own numbers.
     */
    NDArray gaussian(NDArray A);

    /**
     * The generator for the choices of a row's client in this step, such as whom to send to. It depends only on the seed,
     * the client and its number of steps so far.
     *
     * @param row that of a client, or {@link Messages.Message#SERVER} for the server's own generator
     * @throws UnsupportedOperationException by default; the rounds of an experiment support it
     */
    default RandomGenerator random(int row) {
        throw new UnsupportedOperationException("random(row) needs the round of an experiment, got " + this);
    }

    /**
     * Applies the same algebra to each client's rows. It is no faster than the algebra written without it, since the
     * element-wise operations of a whole step are fused. For a loop of local steps, use {@link #iterate}.
     *
     * <p>The algebra may change its arguments in place if they were created in this step and are used nowhere else,
     * such as gradients. Returning a changed argument saves a copy.
     *
     * @param parts arrays of n rows
     * @param algebra computes arrays with as many rows as its arguments, all n or one client's, from these alone
     * @return arrays of n rows; a part itself if the algebra returns it
     * @throws IllegalArgumentException if the algebra returns other numbers of rows, or different shapes for some
     *     clients
     */
    NDList rowByRow(NDList parts, UnaryOperator<NDList> algebra);
}
