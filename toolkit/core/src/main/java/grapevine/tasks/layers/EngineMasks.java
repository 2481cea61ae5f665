package grapevine.tasks.layers;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.norm.Dropout;
import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Products;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The masks that PyTorch's own layers would draw for a batch. If its generator is not that of {@link BernoulliMasks}, it
 * draws them itself. Threads then wait for each other, and the caller must hold the {@code EngineLock}.
 */
final class EngineMasks implements Masks {
    private static final Object GENERATOR = new Object();
    private static final int TRIED = 100; // numbers

    private static Boolean imitated; // null until it has been tried

    private final List<Matrix> drawn = new ArrayList<>(); // by layer, shape (batch, units)
    private int layer, from; // that come next

    /** @param arena keeps the masks */
    EngineMasks(List<DropoutLayer> layers, Examples batch, NDManager engine, Arena arena) {
        for (DropoutLayer each : layers) drawn.add(arena.matrix(batch.positions().length, each.units()));
        int seed = Long.hashCode(batch.seed());
        if (imitated(engine)) {
            BernoulliMasks random = new BernoulliMasks(seed);
            for (int k = 0; k < layers.size(); k++)
                random.fill(drawn.get(k), (float) layers.get(k).rate());
        } else
            synchronized (GENERATOR) {
                engine.getEngine().setRandomSeed(seed);
                for (int k = 0; k < layers.size(); k++)
                    fill(drawn.get(k), (float) layers.get(k).rate(), engine);
            }
    }

    private static Matrix fill(Matrix mask, float rate, NDManager engine) {
        try (NDManager scope = engine.newSubManager()) {
            NDArray ones = scope.ones(new Shape(mask.rows(), mask.columns()));
            return Matrix.of(Dropout.dropout(ones, rate, true).singletonOrThrow())
                    .copyTo(mask);
        }
    }

    /** Whether Java draws the same masks as this build of PyTorch. */
    static boolean imitated(NDManager engine) {
        synchronized (GENERATOR) {
            if (imitated == null) {
                engine.getEngine().setRandomSeed(-1);
                imitated = Arrays.equals(
                        fill(Matrix.allocate(TRIED), 0.5f, engine).toArray(),
                        new BernoulliMasks(-1)
                                .fill(Matrix.allocate(TRIED), 0.5f)
                                .toArray());
            }
            return imitated;
        }
    }

    @Override
    public Matrix next(DropoutLayer asking, int examples, Arena arena) {
        Matrix mask = Products.transpose(drawn.get(layer).rowRange(from, examples), arena);
        layer = (layer + 1) % drawn.size();
        if (layer == 0) from += examples;
        return mask;
    }
}
