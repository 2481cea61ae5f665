package grapevine.studies;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.Sine;
import grapevine.data.Source;
import grapevine.data.TextFiles;
import grapevine.inference.TrainedModel;
import grapevine.studies.internal.experts.MixtureTraining;
import grapevine.studies.internal.experts.RandomAffinities;
import grapevine.studies.internal.experts.Routes;
import grapevine.tasks.Experts;
import grapevine.tasks.MoeTransformer;
import grapevine.tasks.models.Routing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlfLbTest {
    private static final AlfLb TWO = new AlfLb(2, 1, 0.1);
    private static final float[] TOKENS = {0.7f, 0.3f, 0.6f, 0.4f};

    @Test
    void anOverloadedExpertLosesATokenToTheOther() {
        float[] none = {0, 0};
        assertArrayEquals(new double[] {2, 0}, TWO.loads(TOKENS, none)); // both go to expert 0: 2 over a mean of 1
        assertArrayEquals(new float[] {-0.1f, 0.1f}, TWO.adapted(none, new double[] {2, 0}, 1));
        // 0.7 - 0.11 > 0.3 + 0.11, but 0.6 - 0.11 < 0.4 + 0.11: with a little more, the second token moves
        assertArrayEquals(new double[] {1, 1}, TWO.loads(TOKENS, new float[] {-0.11f, 0.11f}));
    }

    @ParameterizedTest
    @CsvSource({"SIGN, 0.1", "PROPORTIONAL, 0.05", "ONE_OVER_N, 0.0125", "ONE_OVER_SQRT_N, 0.025"})
    void eachRuleHasItsFourthStep(AlfLb.Rule rule, float change) {
        assertArrayEquals(
                new float[] {-change, change}, TWO.rule(rule).adapted(new float[2], new double[] {1.5, 0.5}, 4), 1e-7f);
    }

    @Test
    void aTokenIsServedWhereItsExpertHasRoom() {
        // each expert has room for 1.25 tokens, so that expert 0 serves the first one only
        assertEquals(0.7 / (0.7 + 0.6), RandomAffinities.served(TOKENS, new float[2], 1), 1e-6);
        assertEquals((0.7 + 0.4) / (0.7 + 0.6), RandomAffinities.served(TOKENS, new float[] {-0.11f, 0.11f}, 1), 1e-6);
    }

    @Test
    void aTokenGoesToItsFavourites() {
        assertArrayEquals(new int[] {2, 0}, Routing.choose(new float[] {0.3f, 0.1f, 0.4f, 0.2f}, new float[4], 2));
    }

    /** What the paper proves of each step: who changes its expert goes to one with less load. */
    @Test
    void tokensMoveToExpertsWithLessLoad() {
        AlfLb six = new AlfLb(6, 1, 0.05);
        float[] tokens = new RandomAffinities(6, 0).tokens(300), biases = {0.3f, 0, 0, 0, 0, -0.3f};
        double[] loads = six.loads(tokens, biases);
        int[] before = Routing.choose(tokens, biases, 1),
                after = Routing.choose(tokens, six.adapted(biases, loads, 1), 1);
        int moves = 0;
        for (int i = 0; i < before.length; i++) {
            if (before[i] == after[i]) continue;
            assertTrue(loads[after[i]] < loads[before[i]]);
            moves++;
        }
        assertTrue(moves > 5, moves + " moves");
    }

    /** Points around (2, 2, 2), whose class is the larger of the first two features; one expert attracts most. */
    private static Dataset offCentre() {
        SplittableRandom random = new SplittableRandom(0);
        float[] features = new float[900];
        int[] labels = new int[300];
        for (int k = 0; k < features.length; k++) features[k] = (float) random.nextGaussian(2, 1);
        Arrays.setAll(labels, i -> features[3 * i] > features[3 * i + 1] ? 0 : 1);
        Samples all = new Samples(features, labels);
        return new Dataset("points", List.of(3), List.of("first", "second"), all, all);
    }

    @Test
    @Tag("slow")
    void biasesBalanceAMixtureWhileItLearnsAndAreSavedWithIt(@TempDir Path folder) {
        Dataset data = offCentre();
        BalancedExperts mixture = new AlfLb(3, 1, 0.05).learningRate(0.02).fit(() -> data, 80, 0);
        BalancedExperts plain = new AlfLb(3, 1, 0).learningRate(0.02).fit(() -> data, 80, 0);
        assertTrue(mixture.history().last().mean("accuracy") > 0.8, mixture.toString());
        assertTrue(
                mixture.history().last().mean("violation")
                        < plain.history().last().mean("violation") / 2,
                mixture + " against " + plain);
        assertArrayEquals(new double[3], plain.biases());
        for (double bias : mixture.biases()) assertEquals(Math.rint(bias / 0.05), bias / 0.05, 1e-3); // whole steps
        int[] routes = Arrays.stream(mixture.routes(data.test()))
                .mapToInt(route -> route[0])
                .toArray();
        assertArrayEquals(mixture.loads(), Routing.loads(routes, 3));
        List<String> labels = TrainedModel.load(mixture.model().save(folder.resolve("m")), mixture.architecture())
                .predict(data.test())
                .labels();
        int right = 0;
        for (int i = 0; i < 300; i++)
            if (data.classes().indexOf(labels.get(i)) == data.test().labels()[i]) right++;
        assertEquals(mixture.history().last().mean("accuracy"), right / 300.0, 1e-6);
        refused(
                "routes(examples) needs 3 features per example, got 1",
                () -> mixture.routes(new Samples(new float[1], new int[1])));
    }

    @Test
    void aMixtureLearnsTargetsToo() {
        var rows = new AlfLb(3, 2, 0.01).fit(new Sine(), 5, 0).history().rows();
        assertTrue(rows.get(5).mean("rmse") < rows.get(0).mean("rmse"));
    }

    @Test
    void errorsSayWhatIsNeeded() {
        refused("AlfLb needs experts >= 2, got 1", () -> new AlfLb(1, 1, 0));
        refused("AlfLb needs chosen from 1 to 3, got 4", () -> new AlfLb(4, 4, 0));
        refused("AlfLb needs a finite step, got NaN", () -> new AlfLb(4, 2, Double.NaN));
        refused("AlfLb needs a rule, got null", () -> TWO.rule(null));
        refused("AlfLb needs a finite auxiliaryLoss >= 0, got -1.0", () -> TWO.auxiliaryLoss(-1));
        refused("fit(data, steps, seed) needs data, got null", () -> TWO.fit(null, 1, 0));
        refused("fit(data, steps, seed) needs at least one step, got 0", () -> TWO.fit(new Sine(), 0, 0));
    }

    private static void refused(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }

    private static Source texts(Path folder) throws IOException {
        for (String name : List.of("a.txt", "b.txt"))
            Files.writeString(folder.resolve(name), "the quick brown fox jumps over the lazy dog.\n".repeat(100));
        return new TextFiles(folder);
    }

    @Test
    @Tag("slow")
    void aLanguageModelLearnsWhileEachOfItsLayersIsBalanced(@TempDir Path folder) throws IOException {
        Source texts = texts(folder);
        BalancedExperts balanced =
                new AlfLb(4, 1, 0.01).transformer(16, 2).learningRate(0.03).fit(texts, 80, 0);
        BalancedExperts free =
                new AlfLb(4, 1, 0).transformer(16, 2).learningRate(0.03).fit(texts, 80, 0);
        assertTrue(balanced.history().last().mean("loss") < 1, balanced.toString()); // the letters' frequencies give 3
        double violation = balanced.history().last().mean("violation");
        assertTrue(violation < 0.5 * free.history().last().mean("violation"), balanced + " against " + free);
        assertEquals(
                List.of("layer", "expert", "load", "bias"), balanced.table().columnNames());
        Path file = balanced.model().save(folder.resolve("model.safetensors"));
        assertEquals(
                balanced.model().generate("the quick ", 20),
                TrainedModel.load(file, balanced.network()).generate("the quick ", 20));
    }

    /** The step learns its loads from a gradient, and the routes come from another pass. */
    @Test
    @Tag("slow")
    void theLoadsOfATransformersStepAreThoseOfItsRoutes(@TempDir Path folder) throws IOException {
        var network = new MoeTransformer(new Experts(4, 8, 16).topK(2).biasRate(1), 2);
        Dataset all = network.encode(texts(folder)).load();
        Dataset one = all.with(all.train().at(0), all.test());
        try (var training = new MixtureTraining(network.get(), one, 0.01, 1, 0)) {
            training.biases(new float[] {0.05f, 0, 0, -0.05f, 0, 0.1f, 0, 0});
            int[][] routes = Routes.of(network, training.model(), one.train());
            double[] loads = training.step(1);
            assertEquals(2 * 64, routes[1].length);
            for (int layer = 0; layer < 2; layer++)
                assertArrayEquals(
                        Routing.loads(routes[layer], 4), Arrays.copyOfRange(loads, 4 * layer, 4 * layer + 4), 1e-6);
        }
    }

    @Test
    void aTransformerNeedsTextsAndAWidthForItsHeads() {
        Executable narrow = () -> TWO.transformer(12, 2),
                numbers = () -> TWO.transformer(16, 1).fit(new Sine(), 1, 0);
        assertTrue(assertThrows(IllegalArgumentException.class, narrow)
                .getMessage()
                .contains("a multiple of 8, got 12"));
        assertTrue(assertThrows(IllegalArgumentException.class, numbers)
                .getMessage()
                .contains("needs texts, got Sine"));
    }
}
