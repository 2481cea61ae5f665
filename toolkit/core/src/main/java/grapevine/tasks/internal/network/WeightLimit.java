package grapevine.tasks.internal.network;

import ai.djl.ndarray.NDManager;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.training.initializer.Initializer;
import grapevine.machine.engines.MemoryLimit;
import java.util.IdentityHashMap;
import java.util.Locale;

/**
 * Stops the initialisation of a block at the first layer with which no run can fit into memory. A block
 * tells its size only when it is initialised, which is too late for one that is huge.
 */
public final class WeightLimit implements AutoCloseable {
    private static final long SMALL = 1 << 24; // weights; such a model is made, and its run is estimated more closely
    private static final int COPIES = 4; // the block's, the initial model, and a client's before and after a step

    private final IdentityHashMap<Parameter, Initializer> original = new IdentityHashMap<>();

    private long weights;

    /** Watches the block's trained parameters until it is closed; the block may be null. */
    public WeightLimit(Block block) {
        if (block == null) return;
        for (Parameter parameter : block.getParameters().values())
            if (parameter.requiresGradient() && parameter.getInitializer() != null)
                original.put(parameter, parameter.getInitializer());
        original.forEach((parameter, initializer) -> parameter.setInitializer((manager, shape, type) -> {
            add(shape.size(), manager);
            return initializer.initialize(manager, shape, type);
        }));
    }

    private void add(long more, NDManager manager) {
        weights += more;
        if (weights <= SMALL) return;
        MemoryLimit limit = MemoryLimit.of(manager);
        double bytes = (double) weights * Float.BYTES * COPIES;
        if (limit.strict() && bytes > limit.bytes())
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "a run needs at least %s of memory for a model with %,d or more weights, got %s;"
                            + " choose a smaller model",
                    MemoryLimit.text(bytes),
                    weights,
                    limit));
    }

    @Override
    public void close() {
        original.forEach(Parameter::setInitializer);
    }
}
