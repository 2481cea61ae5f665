package grapevine.studies.internal.experts;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.data.Dataset;
import grapevine.studies.internal.Adam;
import grapevine.tasks.Classification;
import grapevine.tasks.LanguageModelling;
import grapevine.tasks.Regression;
import grapevine.tasks.models.LanguageModel;
import grapevine.tasks.models.ModelTask;
import grapevine.tasks.models.WholeModel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Trains the weights of a model with sparse experts by Adam, and leaves the routing biases to the caller. Arrays of biases
 * and loads have the experts of one layer after those of the other.
 */
public final class MixtureTraining implements AutoCloseable {
    private final ModelTask task;
    private final NDManager manager;
    private final int[] biases; // their positions in the row
    private final float[] row;
    private final Adam adam;
    private final SplittableRandom random;

    /** Starts at a random model, whose experts have the bias rate 1. */
    public MixtureTraining(Block block, Dataset data, double learningRate, int steps, long seed) {
        List<int[]> all = List.of(IntStream.range(0, data.train().size()).toArray());
        String engine = Engines.standard();
        if (block instanceof LanguageModel language) task = new LanguageModelling(data, all, language, engine, seed);
        else if (data.numeric()) task = new Regression(data, all, block, engine, seed);
        else task = new Classification(data, all, block, engine, seed);
        manager = Engines.manager(task.engine());
        random = new SplittableRandom(seed);
        biases = task.layout().slices().stream()
                .filter(slice -> slice.name().endsWith("routingBias"))
                .flatMapToInt(slice -> IntStream.range(slice.offset(), slice.offset() + slice.size()))
                .toArray();
        row = task.start(manager, random).toFloatArray();
        adam = Adam.decaying(row.length, learningRate, steps);
    }

    /** Takes a step on a random mini-batch, and returns the experts' loads in it. */
    public double[] step(int batch) {
        int[][] drawn = {random.ints(batch, 0, task.samples(0)).toArray()};
        try (NDManager scope = manager.newSubManager()) {
            float[] G = task.gradients(models(scope), new Batch(drawn, 0)).toFloatArray();
            float[] kept = biases();
            double[] loads = Arrays.stream(biases)
                    .mapToDouble(at -> 1.0 + G[at]) // their gradient is load - 1
                    .toArray();
            adam.step(row, G);
            biases(kept);
            return loads;
        }
    }

    private NDArray models(NDManager scope) {
        return scope.create(row, new Shape(1, row.length));
    }

    /** A copy of the routing biases. */
    public float[] biases() {
        float[] values = new float[biases.length];
        for (int k = 0; k < biases.length; k++) values[k] = row[biases[k]];
        return values;
    }

    /** Sets the routing biases. */
    public void biases(float[] values) {
        for (int k = 0; k < biases.length; k++) row[biases[k]] = values[k];
    }

    /** The task's scores on the test examples. */
    public Map<String, double[]> scores() {
        try (NDManager scope = manager.newSubManager()) {
            return task.evaluate(models(scope));
        }
    }

    /** The model as it is now. */
    public WholeModel model() {
        return task.whole(row, OptionalInt.empty());
    }

    @Override
    public void close() {
        task.close();
        manager.close();
    }
}
