package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.norm.Dropout;
import ai.djl.nn.transformer.IdEmbedding;
import grapevine.attacks.SignFlip;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.fixtures.TestEngines;
import grapevine.inference.TrainedModel;
import grapevine.tasks.Models;
import grapevine.training.LocalEpochs;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Batch normalisation, frozen layers and embeddings in DJL blocks. */
class UntrainedParametersTest {
    private static final int EACH = 32; // training examples of a client: one batch of the estimate

    @TempDir
    Path folder;

    static List<String> engines() {
        return TestEngines.NATIVE;
    }

    /** Two features: that of client i is 10 i - 1 or 10 i + 1, by class; the other is 0. Tests are far away, at 1000. */
    private static Dataset shifted(int clients) {
        int[] labels = IntStream.range(0, clients * EACH).map(k -> k % 2).toArray();
        int[] owners = IntStream.range(0, labels.length).map(k -> k / EACH).toArray();
        float[] features = new float[2 * labels.length];
        for (int k = 0; k < labels.length; k++) features[2 * k] = 10 * owners[k] + 2 * labels[k] - 1;
        Samples test = new Samples(new float[] {-1, 1000, 1, 1000}, new int[] {0, 1});
        return new Dataset(
                        "shifted", List.of(2), List.of("low", "high"), new Samples(features, labels).of(owners), test)
                .clients(
                        IntStream.range(0, clients).mapToObj(i -> "client " + i).toList());
    }

    private static Block normalised() {
        return new SequentialBlock().add(BatchNorm.builder().build()).add(linear(2));
    }

    private static Block linear(int units) {
        return Linear.builder().setUnits(units).build();
    }

    private static Experiment normalised(int clients) {
        return Experiment.complete(clients).data(shifted(clients)).model(UntrainedParametersTest::normalised);
    }

    private static Block twoLayers(boolean frozen) {
        Block first = linear(16);
        first.freezeParameters(frozen);
        return new SequentialBlock()
                .add(Blocks.batchFlattenBlock())
                .add(first)
                .add(Activation.reluBlock())
                .add(linear(10));
    }

    private static double last(Run run, String metric) {
        return run.history().last().values().get(metric)[0];
    }

    @ParameterizedTest
    @MethodSource("engines")
    void localStatisticsAreThoseOfTheClientsOwnTrainingExamples(String engine) {
        try (Run run = normalised(3).engine(engine).localStatistics().run(2)) {
            for (int client = 0; client < 3; client++) {
                var weights = run.model(client).weights();
                assertArrayEquals(new float[] {10f * client, 0}, weights.get("0.running_mean"), 1e-3f);
                assertEquals(1, weights.get("0.running_var")[0], 0.04); // 1, or 32/31 without bias
            }
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    void theMeanModelHasTheStatisticsOfAllTrainingExamples(String engine) {
        try (Run run = normalised(3).engine(engine).run(2)) {
            var weights = run.model().weights();
            assertArrayEquals(new float[] {10, 0}, weights.get("0.running_mean"), 1e-3f);
            assertEquals(200 / 3.0 + 1, weights.get("0.running_var")[0], 3); // of 0, 10, 20, and of -1, 1
        }
    }

    @Test
    void eachClientIsScoredWithItsOwnStatisticsEvenBesideAnAttacker() {
        Experiment local = normalised(4).localStatistics().attack(1, new SignFlip());
        int attacker =
                local.setup().attackers().among(4, local.setup().streams()).nextSetBit(0);
        try (Run run = local.run(0)) {
            Samples test = shifted(4).test();
            double[] expected = IntStream.range(0, 4)
                    .filter(client -> client != attacker)
                    .mapToDouble(client -> {
                        double[][] p = run.model(client).predict(test).probabilities();
                        return (p[0][0] > 0.5 ? 0.5 : 0) + (p[1][1] > 0.5 ? 0.5 : 0);
                    })
                    .toArray();
            assertArrayEquals(expected, run.history().last().values().get("accuracy"));
            double[] losses = run.history().last().values().get("loss");
            try (Run honest = normalised(4).localStatistics().run(0)) {
                double[] all = honest.history().last().values().get("loss");
                assertEquals(4, Arrays.stream(all).distinct().count());
                assertArrayEquals(
                        IntStream.range(0, 4)
                                .filter(i -> i != attacker)
                                .mapToDouble(i -> all[i])
                                .toArray(),
                        losses);
            }
        }
    }

    @Test
    @Tag("slow")
    void measuringAndResumingChangeNothingDespiteDropout() {
        Experiment experiment = Experiment.ring(3)
                .model(() -> new SequentialBlock()
                        .add(Blocks.batchFlattenBlock())
                        .add(linear(16))
                        .add(Dropout.builder().optRate(0.2f).build())
                        .add(BatchNorm.builder().build())
                        .add(linear(10)))
                .localStatistics();
        Path file = folder.resolve("half.run");
        experiment.run(10).save(file).close();
        try (Run whole = experiment.evaluateEvery(7).run(20);
                Run resumed = experiment.resume(file).run(10)) {
            assertArrayEquals(whole.models(), resumed.models());
            assertEquals(last(whole, "loss"), last(resumed, "loss"));
            assertTrue(last(whole, "accuracy") > 0.4, "" + last(whole, "accuracy"));
            assertEquals(last(whole, "accuracy"), whole.scores(0).accuracy(), 1e-9);
        }
    }

    @Test
    void anEpochMayEndWithOneExample() {
        try (Run run =
                normalised(3).batch(EACH - 1).trainWith(new LocalEpochs(1)).run(2)) {
            assertEquals(2, run.rounds());
            assertTrue(Double.isFinite(last(run, "loss")));
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    @Tag("slow")
    void aFrozenLayerIsNeitherTrainedNorSentNorInX(String engine) {
        try (Run run =
                Experiment.ring(3).engine(engine).model(() -> twoLayers(true)).run(0)) {
            var before = run.model().weights();
            var after = run.run(3).model(1).weights();
            assertArrayEquals(before.get("1.weight"), after.get("1.weight"));
            assertFalse(Arrays.equals(before.get("3.weight"), after.get("3.weight")));
            assertEquals(170, run.models()[0].length); // 16 x 10 + 10
            assertEquals(3 * 6 * 170 * 4, run.history().last().bytes());
        }
    }

    @Test
    void aSavedModelGivesFrozenLayersTheirWeightsAlsoAfterResuming() {
        Path weights = folder.resolve("trained.safetensors"), file = folder.resolve("tuned.run");
        Experiment tuning;
        try (Run trained = Experiment.ring(3).model(() -> twoLayers(false)).run(20)) {
            tuning = Experiment.ring(3)
                    .model(() -> twoLayers(true))
                    .seed(1)
                    .startFrom(trained.model().save(weights));
            try (Run tuned = tuning.run(0).save(file);
                    Run resumed = tuning.resume(file)) {
                assertEquals(last(trained, "meanModelLoss"), last(tuned, "meanModelLoss"), 1e-5);
                assertArrayEquals(
                        trained.model().weights().get("1.weight"),
                        resumed.model().weights().get("1.weight"));
            }
        }
    }

    @Test
    void aSavedModelHasItsStatistics() {
        Samples test = shifted(3).test();
        try (Run run = normalised(3).run(3)) {
            Path file = run.model().save(folder.resolve("model.safetensors"));
            assertArrayEquals(
                    run.model().predict(test).probabilities(),
                    TrainedModel.load(file, UntrainedParametersTest::normalised)
                            .predict(test)
                            .probabilities());
        }
    }

    @Test
    void aModelWithOnlyFrozenLayersIsRefused() {
        Experiment frozen = Experiment.ring(3).model(() -> {
            Block block = twoLayers(false);
            block.freezeParameters(true);
            return block;
        });
        assertEquals(
                "model(() -> block) needs a parameter that is not frozen, got none",
                assertThrows(IllegalArgumentException.class, () -> frozen.run(0))
                        .getMessage());
    }

    /** Two numbers below 10; the class tells whether the first is odd, which no linear model of the numbers learns. */
    private static Dataset parity() {
        int[] numbers = new SplittableRandom(0).ints(400, 0, 10).toArray();
        float[] features = new float[numbers.length];
        for (int k = 0; k < numbers.length; k++) features[k] = numbers[k];
        Samples all = new Samples(
                features, IntStream.range(0, 200).map(k -> numbers[2 * k] % 2).toArray());
        return new Dataset("parity", List.of(2), List.of("even", "odd"), all, all);
    }

    private static Experiment embedded(Supplier<Block> embedding) {
        return Experiment.ring(3)
                .data(parity())
                .model(() -> new SequentialBlock()
                        .add(embedding.get())
                        .add(Blocks.batchFlattenBlock())
                        .add(linear(2)))
                .euclideanAdam(0.1);
    }

    @ParameterizedTest
    @MethodSource("engines")
    @Tag("slow")
    void embeddingsLearnWhatTheNumbersThemselvesDoNotTell(String engine) {
        List<Supplier<Block>> kinds = List.of(() -> Models.embedding(10, 4), () -> new IdEmbedding.Builder()
                .setDictionarySize(10)
                .setEmbeddingSize(4)
                .build());
        for (Supplier<Block> kind : kinds)
            try (Run run = embedded(kind).engine(engine).run(30)) {
                assertEquals(1, last(run, "meanModelAccuracy"));
            }
    }

    @Test
    void anEmbeddingRefusesNumbersThatItDoesNotHave() {
        String message = assertThrows(IllegalArgumentException.class, () -> embedded(() -> Models.embedding(9, 4))
                        .run(1))
                .getMessage();
        assertEquals("Models.embedding(size, dimensions) needs whole numbers in 0 .. 8 as features, got 9.0", message);
    }
}
