package grapevine.training;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.FedZo;
import grapevine.algorithms.FederatedActiveLearning;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.LeastSquares;
import grapevine.data.Samples;
import grapevine.fixtures.StandardError;
import grapevine.fixtures.TestEngines.EngineSource;
import grapevine.tasks.Classification;
import grapevine.tasks.Models;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

class ClassWeightsTest {
    private static final Samples FOUR = new Samples(new float[] {1, 2, 3, 4}, new int[] {0, 0, 0, 1});
    private static final Dataset DATA = new Dataset("four", List.of(1), List.of("no", "yes"), FOUR, FOUR);
    private static final Experiment PAIR =
            Experiment.complete(2).data(DATA).model("softmax").batch(2);

    /**
     * At zero weights both classes have the probability 1/2, so the derivative at the output "no" is -1/2 for a "no" and
     * 1/2 for a "yes". With the weights 1 and 5 and x = 1, 2, 3, 4, the gradient of its weight is (-1 - 2 - 3 + 5 * 4) / 2
     * / 4 = 1.75, that of its bias (-3 + 5) / 2 / 4 = 0.25, and the loss is (3 + 5) / 4 ln 2.
     */
    @ParameterizedTest
    @EngineSource({"PyTorch, false", "PyTorch, true", "MXNet, false", "MXNet, true"})
    void gradientsAndLossesAreThoseByHandForShippedAndOwnBlocks(String engine, boolean own) {
        Block block = own
                ? new SequentialBlock()
                        .add(Linear.builder().setUnits(2).build())
                        .addSingleton(H -> H.mul(1))
                : Models.softmax(2);
        int[] all = {0, 1, 2, 3};
        Batch batch = new Batch(new int[] {0, 1}, new int[][] {all, all}, new long[2], List.of(), List.of(1.0, 5.0));
        try (NDManager manager = Engines.manager(engine);
                Classification task = new Classification(DATA, List.of(all, all), block, engine, 0)) {
            NDArray X = manager.zeros(new Shape(2, 4));
            float[] G = {1.75f, -1.75f, 0.25f, -0.25f};
            assertArrayEquals(G, task.gradients(X, batch).get(1).toFloatArray(), 1e-5f);
            assertArrayEquals(
                    G, task.descend(X, batch, 1).orElseThrow().neg().get(0).toFloatArray(), 1e-5f);
            assertEquals(2 * Math.log(2), task.losses(X, batch).getFloat(1, 0), 1e-5);
            assertEquals(Math.log(2), task.evaluate(X).get("loss")[0], 1e-5);
        }
    }

    private static double[][] models(Experiment experiment) {
        try (Run run = experiment.run(2)) {
            return run.models();
        }
    }

    /** The classes have 3 and 1 of the 4 examples, so their weights are 4 / (2 * 3) and 4 / (2 * 1). */
    @Test
    void balancedWeightsCountTheExamplesOfEachClass() {
        Experiment pooled = PAIR.centralized();
        double[][] balanced = models(pooled.trainWith(new ClassWeights()));
        assertArrayEquals(models(pooled.trainWith(new ClassWeights(4 / 6.0, 2))), balanced);
        assertFalse(Arrays.deepEquals(models(pooled), balanced));
        assertArrayEquals(
                new double[] {0.75, 1, 1.5}, new ClassWeights().of(List.of("a", "b", "c"), new long[] {4, 0, 2}));
        assertArrayEquals(models(PAIR), models(PAIR.trainWith(new ClassWeights(1, 1))));
        assertArrayEquals(
                models(PAIR.trainWith(new ClassWeights(1, 3))), models(PAIR.trainWith(new ClassWeights("yes", 3))));
    }

    @Test
    void anAlgorithmWithoutGradientsGetsWeightedLosses() {
        Experiment twice = PAIR.algorithm(new FedZo()).learningRate(0.01).trainWith(new ClassWeights(2, 2));
        assertArrayEquals(models(PAIR.algorithm(new FedZo()).learningRate(0.02))[0], models(twice)[0], 1e-6);
    }

    @Test
    void weightsArePrintedAndSaved(@TempDir Path folder) {
        Experiment weighted = PAIR.data(new Digits(40, 20, 0)).trainWith(new ClassWeights("3", 4));
        assertTrue(
                weighted.toString().endsWith(".trainWith(new ClassWeights(List.of(\"3\"), List.of(4.0)))"),
                "" + weighted);
        assertTrue(PAIR.trainWith(new ClassWeights()).toString().endsWith(".trainWith(new ClassWeights())"));
        try (Run run = weighted.run(1).save(folder.resolve("saved.run"));
                Run resumed = Run.resume(folder.resolve("saved.run"))) {
            assertArrayEquals(run.run(1).models(), resumed.run(1).models());
        }
    }

    @Test
    void weightsThatDoNotFitAreRefusedByTheFirstRound() {
        refused(
                "ClassWeights(name, weight) needs one of the classes no, yes, got Yes",
                () -> PAIR.trainWith(new ClassWeights("Yes", 2)));
        refused(
                "ClassWeights(weights) needs a weight for each of the 2 classes no, yes, got 3",
                () -> PAIR.trainWith(new ClassWeights(1, 2, 3)));
        assertTrue(refusal(() -> PAIR.trainWith(new ClassWeights(0, 0))).contains("one > 0"));
        refused(
                "ClassWeights needs data with one class for each example, got the task Regression; leave it out",
                () -> PAIR.data(new LeastSquares(40, 2, 0, 0)).model("linear").trainWith(new ClassWeights()));
        refused(
                "ClassWeights needs an algorithm that learns from the task's loss, got FederatedActiveLearning, which has a loss of its own;"
                        + " leave out one of the two",
                () -> Experiment.federated(2, 2)
                        .data(new Digits(200, 20, 0))
                        .algorithm(new FederatedActiveLearning())
                        .trainWith(new ClassWeights()));
    }

    @Test
    void aWeightedRunIsNotJudgedByItsAccuracy() {
        Samples noise = new Samples(
                new float[40], IntStream.range(0, 40).map(i -> i / 36).toArray());
        Experiment plain = PAIR.data(new Dataset("noise", List.of(1), List.of("no", "yes"), noise, noise));
        assertEquals(1, StandardError.warningsOf(() -> plain.run(200).close()).size());
        assertEquals(List.of(), StandardError.warningsOf(() -> plain.trainWith(new ClassWeights())
                .run(200)
                .close()));
    }
}
