package grapevine.core;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/**
 * What the clients learn: the objective F_i of each client i, the initial models, and how models are scored.
 *
 * <p>If gradients or scores take long, check {@link Thread#isInterrupted} and throw a
 * {@link java.util.concurrent.CancellationException}; the run is then kept as it was after its last complete round.
 */
public interface Task extends AutoCloseable {

    /** The number of clients n. */
    int clients();

    /** The parts of a model and their columns in X. */
    Layout layout();

    /** What users call each slice of the {@link #layout}, such as {@code 3.weight}; by default the slice's own name. */
    default List<String> parameterNames() {
        return layout().slices().stream().map(Layout.Slice::name).toList();
    }

    /**
     * The hidden layers of the model, for algorithms that reorder their units. Empty, the default, if the task does not
     * describe them.
     *
     * @throws IllegalArgumentException if the units of this model cannot be reordered
     */
    default Optional<HiddenLayers> hiddenLayers() {
        return Optional.empty();
    }

    /** N_i >= 1, the number of training samples of client i. */
    default int samples(int client) {
        return 1;
    }

    /**
     * The shape (channels, height, width) of the training images, if the task applies {@link Batch#augmentations} to
     * them. By default empty.
     */
    default Optional<List<Integer>> imageShape() {
        return Optional.empty();
    }

    /** The names of the classes, if the task applies {@link Batch#classWeights(int, int)} to its loss. By default empty. */
    default Optional<List<String>> weightedClasses() {
        return Optional.empty();
    }

    /** X0, shape (n, d): the models before the first round. */
    NDArray start(NDManager manager, RandomGenerator random);

    /**
     * X0 with a different random model for each client, shape (n, d).
     *
     * @param random the source of randomness of each client
     */
    default NDArray differentStart(NDManager manager, IntFunction<RandomGenerator> random) {
        NDList rows = new NDList();
        for (int i = 0; i < clients(); i++)
            rows.add(start(manager, random.apply(i)).get(new NDIndex().addSliceDim(i, i + 1L)));
        return NDArrays.concat(rows, 0);
    }

    /**
     * G, shape of X: row r is the gradient of F_i at row r of X, on client i's mini-batch, where i is
     * {@code batch.clients()[r]}. These are all clients in order, or the two of a pairwise exchange.
     */
    NDArray gradients(NDArray X, Batch batch);

    /** Only some columns of each row of G, packed, shape (k, p). By default, all are computed first. */
    default NDArray gradients(NDArray X, Batch batch, ParameterSubsets trained) {
        NDArray G = gradients(X, batch);
        G.attach(X.getManager());
        return trained.pack(G);
    }

    /**
     * X - eta G, computed for a few clients at a time, so that the gradients of all are never in memory at once. Empty,
     * the default, if the task leaves this to {@link #gradients}.
     */
    default Optional<NDArray> descend(NDArray X, Batch batch, double learningRate) {
        return Optional.empty();
    }

    /**
     * The same for one step on each of these batches, with the same numbers as step by step. Empty, the default, unless
     * the task gains by doing all steps of one client before those of the next.
     */
    default Optional<NDArray> descend(NDArray X, List<Batch> batches, double learningRate) {
        return Optional.empty();
    }

    /**
     * The losses F_i whose gradients these are, shape (k, 1); for methods without gradients.
     *
     * @param X a row for each of {@code batch.clients()}
     */
    default NDArray losses(NDArray X, Batch batch) {
        throw new IllegalArgumentException("losses(X) needs a task that tells its losses, got " + this);
    }

    /**
     * The examples themselves, for methods that apply the models to them.
     *
     * @param manager owns the result
     * @return shape (k, batch, ...) for the k clients of the batch
     */
    default NDArray examples(NDManager manager, Batch batch) {
        throw new IllegalArgumentException("examples(k) needs a task with examples, got " + this);
    }

    /**
     * The outputs of the models for these examples, such as one number per class before the softmax.
     *
     * @param X a row for each of {@code batch.clients()}
     * @return shape (k, batch, ...)
     */
    default NDArray answers(NDArray X, Batch batch) {
        throw new IllegalArgumentException("answers(X, samples) needs a task with examples, got " + this);
    }

    /**
     * The outputs of the models for any inputs, in the manager of the inputs.
     *
     * @param inputs shape (k, b, ...), for the k rows of X
     * @return shape (k, b, ...)
     */
    default NDArray outputs(NDArray X, NDArray inputs) {
        throw new IllegalArgumentException("outputs(X, inputs) needs a task with examples, got " + this);
    }

    /**
     * The gradients of another loss than the task's, shape of X; see {@link Local#gradients(NDArray, int, NDArray,
     * NDArray, BinaryOperator)}.
     *
     * @param seeds for each row, of what is random in its step, such as dropout
     */
    default NDArray gradients(NDArray X, NDArray inputs, NDArray targets, BinaryOperator<NDArray> loss, long[] seeds) {
        throw new IllegalArgumentException(
                "gradients(X, k, inputs, targets, loss) needs a task with examples, got " + this);
    }

    /** The classes of these examples, one row for each client of the batch. */
    default int[][] labels(Batch batch) {
        throw new IllegalArgumentException("labels(k) needs a task with classes, got " + this);
    }

    /** The number of client i's training examples of each class. */
    default int[] classes(int client) {
        throw new IllegalArgumentException("classes() needs a task with classes, got " + this);
    }

    /**
     * How many clients are tested for a run's history: testing a model can take longer than a hundred rounds of
     * learning. If these are not all, they are drawn once, the same in all runs. A final number covers all clients.
     */
    default int tested() {
        return clients();
    }

    /**
     * Scores models on data that no client trains on.
     *
     * @param X one model per row, shape (k, d) for any k
     * @return for each score, such as accuracy and loss, k numbers
     */
    Map<String, double[]> evaluate(NDArray X);

    /** The statistics of the model's batch normalisation. */
    default Statistics statistics() {
        return Statistics.NONE;
    }

    /** The engine to use if the experiment does not choose one. */
    default String engine() {
        return Engines.standard();
    }

    /** Frees the task's native memory. */
    @Override
    default void close() {}
}
