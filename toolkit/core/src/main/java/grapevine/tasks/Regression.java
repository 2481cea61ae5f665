package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.tasks.blocks.TaskLosses;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.models.BlockAdapter.Outputs;
import java.util.List;

/**
 * Trains a DJL block to predict numbers. Each client has its own training examples; the test examples are shared.
 *
 * <p>F_i is (1) over client i's N examples, with p targets y_j each and the model f. All clients start at the same
 * random model.
 *
 * <pre>
 *   loss = 1/(N p) sum_j norm(f(x_j) - y_j)^2                                               (1)
 *   rmse = sqrt(loss)                                                                       (2)
 * </pre>
 *
 * <p>Scores: {@code rmse}, in the unit of the targets, and {@code loss}, both over all test examples. With the model
 * {@code linear}, F_i is a convex quadratic as in {@link Quadratic}, but with stochastic gradients. If the targets
 * were standardised, as those of a file are, {@code rmse} is in their original unit and {@code loss} is not.
 */
public final class Regression extends ScoredTask {
    /**
     * @param data with targets
     * @param shares for each client, the positions of its examples in {@code data.train()}
     * @param block the model, not yet initialised, with one output per target
     * @param engine the name of the DJL engine
     * @param seed of the random initial model
     */
    public Regression(Dataset data, List<int[]> shares, Block block, String engine, long seed) {
        super(
                numeric(data),
                shares,
                block,
                new NeededOutputs(
                        Outputs.NUMBERS,
                        new Shape(data.train().targetWidth()),
                        "one output per target, " + data.train().targetWidth()),
                TaskLosses.SQUARED_ERROR,
                engine,
                seed);
    }

    private static Dataset numeric(Dataset data) {
        if (!given("Regression", data).numeric())
            throw new IllegalArgumentException(
                    "Regression(data, ...) needs data with targets, got " + data.name() + "; use new Sine().load()");
        return data;
    }

    @Override
    NDArray targets(NDManager manager, Samples samples, int[] positions) {
        return targetRows(manager, samples, positions);
    }

    @Override
    List<String> scores() {
        return List.of("rmse");
    }

    /** The sum of the examples' mean squared errors; {@link #score} takes the root of their mean. */
    @Override
    double[] sums(NDArray answers, NDArray targets) {
        float[] answer = answers.toFloatArray(), target = targets.toFloatArray();
        double sum = 0;
        for (int k = 0; k < target.length; k++) sum += Math.pow((double) answer[k] - target[k], 2);
        return new double[] {sum / targets.getShape().get(1)};
    }

    @Override
    double score(int score, double mean) {
        return Math.sqrt(mean) * data.metadata().targetScale().deviation(); // (2)
    }
}
