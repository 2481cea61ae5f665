package grapevine.tasks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.pooling.Pool;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.Layout;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.fixtures.TestEngines.EngineSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Dropout: random in training by the seed alone, and off in evaluation. */
class ConvNetTest {
    private static final Dataset DIGITS = new Digits(20, 120, 0).load();

    private static Classification task(Block block, String engine) {
        return new Classification(DIGITS, List.of(new int[] {0, 1, 2, 3}), block, engine, 5);
    }

    private static Block convNet() {
        return Models.named("convNet", DIGITS);
    }

    @ParameterizedTest
    @EngineSource({"MXNet", "PyTorch"})
    void whatIsDroppedDependsOnTheSeedAlone(String engine) {
        try (Classification task = task(convNet(), engine);
                NDManager m = Engines.manager(engine)) {
            NDArray X = task.start(m, new SplittableRandom(1));
            float[] one = gradient(task, X, 1), other = gradient(task, X, 2);
            task.evaluate(X);
            assertArrayEquals(one, gradient(task, X, 1), 0);
            assertFalse(Arrays.equals(one, other));
        }
    }

    private static float[] gradient(Classification task, NDArray X, long seed) {
        return task.gradients(X, new Batch(new int[][] {{0, 1, 2, 3}}, seed)).toFloatArray();
    }

    @ParameterizedTest
    @EngineSource({"MXNet", "PyTorch"})
    void inEvaluationNothingIsDropped(String engine) {
        try (Classification task = task(convNet(), engine);
                Classification same = task(withoutDropout(), engine);
                NDManager m = Engines.manager(engine)) {
            NDArray X = task.start(m, new SplittableRandom(1));
            gradient(task, X, 1);
            Map<String, double[]> scores = task.evaluate(X), plain = same.evaluate(X);
            assertArrayEquals(plain.get("loss"), scores.get("loss"));
            assertArrayEquals(plain.get("accuracy"), scores.get("accuracy"));
            float[][] one = task.probabilities(X), two = same.probabilities(X);
            for (int i = 0; i < one.length; i++) assertArrayEquals(two[i], one[i]);
            assertFalse(Arrays.equals(gradient(task, X, 1), gradient(same, X, 1)), "and in training it is");
        }
    }

    /** The layers that the paper lists, with the same parameters in the same order. */
    private static Block withoutDropout() {
        SequentialBlock block = new SequentialBlock();
        for (int channels : List.of(10, 20))
            block.add(Models.conv(channels, 5, 1, 0, true))
                    .add(Pool.maxPool2dBlock(new Shape(2, 2), new Shape(2, 2)))
                    .add(Activation::relu);
        return block.add(Blocks.batchFlattenBlock())
                .add(Models.linear(50))
                .add(Activation::relu)
                .add(Models.linear(10));
    }

    /**
     * With positive weights and one image no ReLU is shut, so a bias has no gradient only if its unit is dropped. The
     * second convolution has no dropout.
     */
    @ParameterizedTest
    @EngineSource({"MXNet", "PyTorch", "'PyTorch, layer by layer'"})
    @Tag("slow")
    void halfOfTheFirstChannelsAndOfTheHiddenUnitsAreDropped(String way) {
        String engine = way.split(",", -1)[0];
        try (Classification task =
                        task(way.equals(engine) ? convNet() : new SequentialBlock() {}.add(convNet()), engine);
                NDManager m = Engines.manager(engine)) {
            NDArray X = task.start(m, new SplittableRandom(1)).abs().mul(0.1f).add(0.001f);
            int seeds = 40;
            double[] dropped = new double[3];
            for (int seed = 0; seed < seeds; seed++) {
                float[] G =
                        task.gradients(X, new Batch(new int[][] {{0}}, seed)).toFloatArray();
                for (int layer = 0; layer < 3; layer++) {
                    Layout.Slice biases = task.layout().slices().get(2 * layer + 1);
                    for (int u = 0; u < biases.size(); u++)
                        if (G[biases.offset() + u] == 0) dropped[layer] += 1.0 / seeds / biases.size();
                }
            }
            assertEquals(0.5, dropped[0], 0.1); // four standard deviations, as below
            assertEquals(0, dropped[1]);
            assertEquals(0.5, dropped[2], 0.045);
        }
    }

    @Test
    void theParametersHaveTheNamesThatStoredModelsUse() {
        try (Classification task = task(convNet(), "PyTorch")) {
            assertEquals(
                    List.of("01SequentialBlock_01Conv2d", "02SequentialBlock_01Conv2d", "04Linear", "06Linear"),
                    task.layout().slices().stream()
                            .map(slice -> slice.name().replaceAll("_[a-z]+$", ""))
                            .distinct()
                            .toList());
        }
    }
}
