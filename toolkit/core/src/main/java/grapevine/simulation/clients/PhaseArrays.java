package grapevine.simulation.clients;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.networks.ModelPart;
import grapevine.machine.fusion.LazyCopy;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;

/** The arrays of one party in one phase. The algorithm gets only copies, and it is remembered what each is a copy of. */
final class PhaseArrays implements AutoCloseable {
    final NDManager manager;
    private final IdentityHashMap<NDArray, Lent> origins = new IdentityHashMap<>(4);
    private final Set<NDArray> gradients = Collections.newSetFromMap(new IdentityHashMap<>(2));
    private int count; // of the arrays that were lent

    sealed interface Origin {}

    private record Lent(int number, Origin origin, NDArray original) {}

    /**
     * The weights of a part of a network.
     *
     * @param model whether that is the party's own model
     * @param reference the network's weights, shape (1, d), as they were last received or began the round
     * @param received whether the reference of this part comes from a message
     */
    record WeightsOf(ModelPart part, boolean model, NDArray reference, boolean received) implements Origin {}

    /**
     * Something from an inbox.
     *
     * @param mix the array of which it is the client's row, if there is one
     */
    record Received(Optional<NDArray> mix) implements Origin {}

    PhaseArrays(NDManager parent) {
        manager = parent.newSubManager();
    }

    /** A copy, for the algorithm, of an array that never changes. */
    NDArray lend(NDArray constant, Shape shape, Origin origin) {
        NDArray copy = LazyCopy.of(constant, shape, manager);
        origins.put(copy, new Lent(count++, origin, LazyCopy.view(constant, shape, manager)));
        return copy;
    }

    /** Notes a gradient that the algorithm gets, and returns it. */
    NDArray gradient(NDArray G) {
        gradients.add(G);
        return G;
    }

    boolean isGradient(NDArray array) {
        return gradients.contains(array);
    }

    /** What an array is a copy of. One that was changed in place has no origin, like any other that was computed. */
    <T extends Origin> Optional<T> origin(NDArray array, Class<T> kind) {
        return Optional.ofNullable(origins.get(array))
                .filter(lent -> kind.isInstance(lent.origin))
                .filter(lent -> LazyCopy.isUnused(array) || array.contentEquals(lent.original))
                .map(lent -> kind.cast(lent.origin));
    }

    /** The origin of an array, or else that of the first from a message with the same numbers, as its duplicates have. */
    Optional<Origin> originOfNumbers(NDArray array) {
        return origin(array, Origin.class).or(() -> origins.values().stream()
                .filter(lent -> !(lent.origin instanceof WeightsOf of) || of.received)
                .sorted(Comparator.comparingInt(Lent::number))
                .filter(lent -> array.contentEquals(lent.original))
                .map(Lent::origin)
                .findFirst());
    }

    /** An array that never changes, in a form whose results are freed with the phase. */
    NDArray view(NDArray constant) {
        return LazyCopy.view(constant, constant.getShape(), manager);
    }

    /** Runs steps, and frees the arrays that each has made. */
    void repeat(int times, IntConsumer step) {
        Set<NDArray> older = Collections.newSetFromMap(new IdentityHashMap<>());
        older.addAll(manager.getManagedArrays());
        for (int k = 0; k < times; k++) {
            step.accept(k);
            for (NDArray array : manager.getManagedArrays())
                if (!older.contains(array)) {
                    origins.remove(array);
                    gradients.remove(array);
                    array.close();
                }
        }
    }

    /** Rejects what the algorithm cannot pass to a call. */
    static NDArray given(String call, NDArray array) {
        if (array == null || array.isReleased())
            throw new IllegalArgumentException(call + " needs an array of this phase, got "
                    + (array == null ? "null" : "one that is freed; keep it in memory(), or send it"));
        return array;
    }

    @Override
    public void close() {
        manager.close();
    }
}
