package grapevine.tasks.internal.network;

import ai.djl.engine.Engine;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Parameter;
import grapevine.core.Layout.Slice;
import grapevine.core.ParameterSubsets;
import grapevine.core.ParameterSubsets.Range;
import grapevine.machine.Parallel;
import grapevine.machine.engines.Autograd;
import grapevine.tasks.models.EngineLock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;

/**
 * Computes gradients. Others wait for it if it may need the engine's random numbers, which all threads share, and on MXNet.
 */
public final class Learning implements AutoCloseable {
    private final Network network;
    private final int atOnce;
    private final BinaryOperator<NDArray> ownLoss; // null: the network's
    private final Engine engine;
    private final String name;
    private boolean locked;
    private final Queue<NDManager> open = new ConcurrentLinkedQueue<>();

    /** @param atOnce the most examples of one pass; the gradients of larger batches are accumulated */
    Learning(Network network, int atOnce) {
        this(network, atOnce, null);
    }

    /** The same with another loss: the mean over examples, from the outputs and the targets. */
    public Learning(Network network, int atOnce, BinaryOperator<NDArray> ownLoss) {
        this.ownLoss = ownLoss;
        this.atOnce = atOnce;
        this.network = network;
        engine = network.manager().getEngine();
        name = engine.getEngineName();
        boolean deterministic = ownLoss == null && Boolean.FALSE.equals(network.draws());
        if (!deterministic || !Parallel.concurrent(name)) lock();
    }

    private void lock() {
        if (!locked) EngineLock.LOCK.lock();
        locked = true;
    }

    /** A new manager for a lesson, closed at its end. */
    public NDManager scope() {
        NDManager scope = network.manager().newSubManager();
        open.add(scope);
        return scope;
    }

    /** Makes the lesson of the clients {@code from} (inclusive) to {@code to} (exclusive). */
    public interface Lessons {
        /** The lesson of these clients. */
        Lesson of(int from, int to);
    }

    /**
     * The gradients of the mean loss of each client over its batch, or the models after a step of gradient descent; shape
     * (n, d), in X's manager. PyTorch computes several lessons at a time. If a layer draws random numbers, their forward
     * passes wait for each other, since all threads share one generator.
     *
     * @param X the clients' models, shape (n, d)
     * @param together the number of clients in each lesson
     * @param learningRate of the step; empty for the gradients
     */
    public NDArray rows(NDArray X, int together, Lessons lessons, OptionalDouble learningRate) {
        NDArray all = X.getManager().create(X.getShape());
        each(
                X,
                together,
                lessons,
                (lesson, from) -> write(
                        lesson, all, new NDIndex().addSliceDim(from, from + (long) lesson.clients()), learningRate));
        return all;
    }

    /** The gradients of only some parameters of each client, packed. The engine computes and stores no others. */
    public NDArray rows(NDArray X, Lessons lessons, ParameterSubsets trained) {
        NDArray all = X.getManager().zeros(new Shape(X.size(0), trained.width()));
        each(
                X,
                1,
                lessons,
                (lesson, row) -> write(lesson, all, row, trained.rows().get(row)));
        return all;
    }

    /** The loss of a row, from its parameters and some of its examples. */
    public interface RowLoss {
        /** One number. */
        NDArray of(int row, Map<Parameter, NDArray> leaves, Lesson part);
    }

    /** The gradients of a user's loss. One client at a time, since that code need not be thread-safe. */
    public NDArray rowsOf(NDArray X, Lessons lessons, RowLoss loss) {
        lock();
        NDArray all = X.getManager().create(X.getShape());
        Parallel.inOrder(name, (int) X.size(0), row -> {
            Lesson lesson = lessons.of(row, row + 1);
            Map<Parameter, NDArray> leaves = leaves(lesson);
            network.seed(lesson.seed());
            lesson.inParts(
                    atOnce,
                    (part, share) -> recorded(backward -> {
                        backward.accept(loss.of(row, leaves, part).mul(share));
                        return null;
                    }));
            NDList parts = new NDList();
            for (NDArray leaf : leaves.values()) parts.add(gradient(leaf, lesson));
            all.set(new NDIndex().addSliceDim(row, row + 1L), NDArrays.concat(parts, 1));
            open.remove(lesson.scope());
            lesson.scope().close();
        });
        return all;
    }

    /** Does the work for each lesson, which it gets with its first row, and frees the lesson. */
    private void each(NDArray X, int together, Lessons lessons, ObjIntConsumer<Lesson> work) {
        int n = (int) X.getShape().get(0), jobs = (n + together - 1) / together;
        IntConsumer job = k -> {
            int from = k * together;
            Lesson lesson = lessons.of(from, Math.min(n, from + together));
            work.accept(lesson, from);
            open.remove(lesson.scope());
            lesson.scope().close();
        };
        if (jobs > 0 && draws(lessons) && atOnce < Integer.MAX_VALUE) Parallel.inOrder(name, jobs, job);
        else Parallel.each(name, jobs, job);
    }

    private void write(Lesson lesson, NDArray all, int row, List<Range> ranges) {
        Map<Parameter, NDArray> leaves = network.cut(lesson.rows(), lesson.scope());
        List<NDArray> arrays = List.copyOf(leaves.values());
        List<Runnable> copies = new ArrayList<>();
        long column = 0;
        for (Range range : ranges)
            for (int p = 0; p < arrays.size(); p++) {
                Slice slice = network.layout().slices().get(p);
                int from = Math.max(0, range.from() - slice.offset());
                int to = Math.min(slice.size(), range.to() - slice.offset());
                if (from >= to) continue;
                NDArray leaf = arrays.get(p);
                leaf.setRequiresGradient(true);
                NDIndex source = new NDIndex().addAllDim().addSliceDim(from, to);
                NDIndex target = new NDIndex().addSliceDim(row, row + 1L).addSliceDim(column, column + to - from);
                copies.add(() -> all.set(target, gradient(leaf, lesson).get(source)));
                column += to - from;
            }
        if (!copies.isEmpty()) backward(leaves, lesson);
        copies.forEach(Runnable::run);
    }

    private void write(Lesson lesson, NDArray all, NDIndex clients, OptionalDouble learningRate) {
        NDArray G = gradients(lesson);
        all.set(
                clients,
                learningRate.isEmpty() ? G : G.muli(-learningRate.getAsDouble()).addi(lesson.rows()));
    }

    /** Whether a layer draws random numbers, such as dropout: then two seeds give two answers. */
    private boolean draws(Lessons lessons) {
        if (network.draws() == null)
            Parallel.inOrder(name, 1, k -> {
                Lesson lesson = lessons.of(0, 1);
                network.draws(!Arrays.equals(answers(lesson, 1), answers(lesson, 2)));
            });
        return network.draws();
    }

    /** The block's answers in training with this seed. */
    private float[] answers(Lesson lesson, long seed) {
        Map<Parameter, NDArray> leaves = leaves(lesson);
        network.seed(seed);
        return recorded(backward -> network.forward(leaves, lesson).toFloatArray());
    }

    private <T> T recorded(Function<Consumer<NDArray>, T> work) {
        return Autograd.record(engine, work);
    }

    private NDArray gradients(Lesson lesson) {
        Map<Parameter, NDArray> leaves = leaves(lesson);
        backward(leaves, lesson);
        NDList parts = new NDList();
        for (NDArray leaf : leaves.values()) parts.add(gradient(leaf, lesson));
        return NDArrays.concat(parts, 1);
    }

    private void backward(Map<Parameter, NDArray> leaves, Lesson lesson) {
        boolean[] seeded = {false}; // later parts go on with the numbers of the first
        lesson.inParts(
                atOnce,
                (part, share) -> recorded(backward -> {
                    NDArray loss = withGenerator(() -> {
                        if (network.draws() && !seeded[0]) network.seed(lesson.seed());
                        seeded[0] = true;
                        return network.loss(leaves, part, ownLoss == null ? network::loss : ownLoss);
                    });
                    backward.accept(share == 1 ? loss : loss.mul(share));
                    return null;
                }));
    }

    private NDArray withGenerator(Supplier<NDArray> forward) {
        if (!network.draws()) return forward.get();
        synchronized (this) {
            return forward.get();
        }
    }

    /** The gradient of a parameter after the backward pass, with a row for each client. */
    private static NDArray gradient(NDArray leaf, Lesson lesson) {
        NDArray gradient = leaf.getGradient();
        gradient.attach(lesson.scope());
        return gradient.reshape(lesson.clients(), -1);
    }

    /** The parameters of the lesson's clients, ready to receive gradients. */
    private Map<Parameter, NDArray> leaves(Lesson lesson) {
        Map<Parameter, NDArray> leaves = network.cut(lesson.rows(), lesson.scope());
        leaves.values().forEach(leaf -> leaf.setRequiresGradient(true));
        return leaves;
    }

    @Override
    public void close() {
        try {

            open.forEach(NDManager::close);
        } finally {
            if (locked) EngineLock.LOCK.unlock();
        }
    }
}
