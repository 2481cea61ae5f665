package grapevine.studies.internal.experts;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.Layout.Slice;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.studies.internal.Adam;
import grapevine.tasks.Classification;
import grapevine.tasks.Experts;
import grapevine.tasks.Regression;
import grapevine.tasks.internal.ModelTask;
import grapevine.tasks.internal.Routing;
import grapevine.tasks.internal.WholeModel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Trains the weights of sparse {@link Experts} by Adam, and leaves the routing biases to the caller. */
public final class MixtureTraining implements AutoCloseable {
    private static final int WEIGHT = 0, BIAS = 1, ROUTING_BIAS = 2; // the first arrays of the model

    private final Experts experts;
    private final ModelTask task;
    private final NDManager manager;
    private final Slice biases;
    private final float[] row;
    private final Adam adam;
    private final SplittableRandom random;

    /** Starts at a random model; {@code experts} has the bias rate 1. */
    public MixtureTraining(Experts experts, Dataset data, double learningRate, int steps, long seed) {
        this.experts = experts;
        List<int[]> all = List.of(IntStream.range(0, data.train().size()).toArray());
        task = data.numeric()
                ? new Regression(data, all, experts.get(), Engines.standard(), seed)
                : new Classification(data, all, experts.get(), Engines.standard(), seed);
        manager = Engines.manager(task.engine());
        random = new SplittableRandom(seed);
        biases = task.layout().slices().get(ROUTING_BIAS);
        row = task.start(manager, random).toFloatArray();
        adam = Adam.decaying(row.length, learningRate, steps);
    }

    /** Takes a step on a random mini-batch, and returns the experts' loads in it. */
    public double[] step(int batch) {
        int[][] drawn = {random.ints(batch, 0, task.samples(0)).toArray()};
        try (NDManager scope = manager.newSubManager()) {
            float[] G = task.gradients(models(scope), new Batch(drawn, 0)).toFloatArray();
            double[] loads = IntStream.range(0, biases.size())
                    .mapToDouble(e -> 1.0 + G[biases.offset() + e]) // their gradient is load - 1
                    .toArray();
            float[] kept = biases();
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
        return Arrays.copyOfRange(row, biases.offset(), biases.offset() + biases.size());
    }

    /** Sets the routing biases. */
    public void biases(float[] values) {
        System.arraycopy(values, 0, row, biases.offset(), biases.size());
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

    /** The experts that this model chooses, K for each example. */
    public static int[] routes(Experts experts, WholeModel model, Samples examples) {
        try (NDManager scope = Engines.manager(Engines.standard())) {
            NDArray affinities = Routing.affinities(
                    scope.create(examples.features(), new Shape(examples.size(), examples.width())),
                    scope.create(model.values().get(WEIGHT), new Shape(experts.experts(), examples.width())),
                    scope.create(model.values().get(BIAS)));
            return Routing.choose(affinities.toFloatArray(), biases(model), experts.topK());
        }
    }

    /** A copy of this model's routing biases. */
    public static float[] biases(WholeModel model) {
        return model.values().get(ROUTING_BIAS).clone();
    }

    /** The experts' loads if the model routes these examples now. */
    public double[] loads(Samples examples) {
        return Routing.loads(routes(experts, model(), examples), experts.experts());
    }

    @Override
    public void close() {
        task.close();
        manager.close();
    }
}
