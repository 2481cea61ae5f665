package grapevine.algorithms;

import static grapevine.fixtures.SmallTasks.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.core.Layout;
import grapevine.core.Layout.Slice;
import grapevine.core.ParameterSubsets;
import grapevine.core.Task;
import grapevine.core.TrainingOption;
import grapevine.data.Digits;
import grapevine.data.TextFiles;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.WrappedTask;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.metrics.StateMemory;
import grapevine.schedules.ConstantRate;
import grapevine.simulation.Plan;
import grapevine.tasks.Experts;
import grapevine.tasks.MoeTransformer;
import grapevine.training.GradientClipping;
import grapevine.training.Momentum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where SPES cuts a model, its warm-up, and what its clients hold. */
class SpesTest {
    private static final Digits DIGITS = new Digits(100, 20, 0);

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aMessageHoldsTheGateAndOneExpert(int n) {
        int gate = 785 * n;
        int expert = 785 * 8 + 9 * 10;
        try (Run run = Experiment.complete(n)
                .data(DIGITS)
                .model(new Experts(n, 8, 10))
                .algorithm(new Spes(n))
                .run(1)) {
            assertEquals(
                    4L * (gate + expert) * n * (n - 1), run.history().last().bytes());
        }
    }

    @Test
    void aModelWithoutExpertsIsRefused() {
        refused(
                "Spes(2) needs a model that ends in 2 experts of equal size, got the arrays [02Linear_weight,"
                        + " 02Linear_bias, 04Linear_weight, 04Linear_bias]; call model(new Experts(2, units, outputs))",
                () -> Experiment.complete(2)
                        .data(DIGITS)
                        .model("mlp(32)")
                        .algorithm(new Spes(2))
                        .run(2));
    }

    /** One shared number, and three experts of two arrays each: a first one of 2 numbers, and a second of 1. */
    private static Task threeExperts(Task numbers) {
        List<Slice> slices = new ArrayList<>(List.of(WrappedTask.weight("shared", 0, 1)));
        for (int e = 0; e < 3; e++) {
            slices.add(WrappedTask.weight("W" + e, 1 + 3 * e, 2));
            slices.add(WrappedTask.weight("V" + e, 3 + 3 * e, 1, 1));
        }
        return new WrappedTask.Parts(numbers, new Layout(slices));
    }

    private static double[][] after(Algorithm<?> algorithm, Task task, int steps, int rounds) {
        MixingMatrix W = MixingMatrix.metropolis(Topology.complete(task.clients()));
        return SmallTasks.models(SmallTasks.plan(algorithm, W, task, steps, new ConstantRate()), rounds);
    }

    @Test
    void theWarmUpMovesEachExpertTowardsThoseWithTheMostSimilarFirstArray() {
        // a = (1, 0), b = (4, 1), c = (1, 2) have the cosines ab 0.97, bc 0.65, ac 0.45: a takes b, b takes a, c takes
        // b
        // by distance a would take c; by the whole expert, too. alpha_0 = 0.5 (1 - 1 / 2) = 0.25, and alpha_1 = 0
        double[] x = {7, 1, 0, 40, 4, 1, -40, 1, 2, 40};
        Task still = threeExperts(new SmallTasks.Field(new double[][] {x, x, x}, X -> X.zerosLike()));
        ExpertMerging nearest = new ExpertMerging(0.5, 2).donors(1);
        double[] merged = {7, 1.75, 0.25, 20, 3.25, 0.75, -20, 1.75, 1.75, 20};
        for (Algorithm<?> spes : List.<Algorithm<?>>of(
                new Spes(3).warmUp(nearest),
                new SpesAdamW(0.1, 3).weightDecay(0).warmUp(nearest)))
            for (int rounds : new int[] {1, 4})
                for (double[] model : after(spes, still, 3, rounds)) assertArrayEquals(merged, model, 1e-12);
        // with both others, after the second round only: alpha_1 = 0.5 (1 - 2 / 4), so 1 + 0.25 ((4 + 1) / 2 - 1)
        Spes rarely = new Spes(3).warmUp(new ExpertMerging(0.5, 4).every(2));
        assertArrayEquals(x, after(rarely, still, 1, 1)[0]);
        assertEquals(1.375, after(rarely, still, 1, 3)[0][1], 1e-12);
    }

    @Test
    void spesWithAdamWEqualsItsEquationsWrittenNumberByNumber() {
        double[][] centers = new double[2][10], x = new double[2][10], m = new double[2][10], v = new double[2][10];
        for (int i = 0; i < 2; i++) for (int k = 0; k < 10; k++) centers[i][k] = Math.sin(1 + k + 10 * i);
        Task bowls = threeExperts(new SmallTasks.Field(new double[2][10], SmallTasks.bowls(centers)));
        for (int step = 1; step <= 12; step++) {
            for (int i = 0; i < 2; i++)
                for (int k = 0; k < 10; k++) {
                    if (k > 0 && i != (k < 7 ? 0 : 1)) continue; // client 0 has two experts, client 1 the third
                    double g = x[i][k] - centers[i][k];
                    m[i][k] = 0.9 * m[i][k] + 0.1 * g;
                    v[i][k] = 0.95 * v[i][k] + 0.05 * g * g;
                    double size = Math.sqrt(v[i][k] / (1 - Math.pow(0.95, step))) + 1e-8;
                    x[i][k] -= 0.05 * (0.1 * x[i][k] + m[i][k] / (1 - Math.pow(0.9, step)) / size);
                }
            for (int k = 0; step % 4 == 0 && k < 10; k++) {
                double agreed = k == 0 ? (x[0][0] + x[1][0]) / 2 : x[k < 7 ? 0 : 1][k];
                x[0][k] = agreed;
                x[1][k] = agreed;
            }
        }
        for (double[] model : after(new SpesAdamW(0.05, 3), bowls, 4, 3)) assertArrayEquals(x[0], model, 1e-12);
    }

    /** Twice a shared number and three experts of 2 numbers each, and then a last shared number. */
    private static Task twoLayers(Task numbers) {
        List<Slice> slices = new ArrayList<>();
        for (int layer = 0; layer < 2; layer++) {
            slices.add(WrappedTask.weight("router" + layer, 7 * layer, 1));
            for (int e = 0; e < 3; e++)
                slices.add(
                        new Slice("W" + layer + e, 7 * layer + 1 + 2 * e, List.of(2L), Layout.Kind.WEIGHT, false, e));
        }
        slices.add(WrappedTask.weight("head", 14, 1));
        return new WrappedTask.Parts(numbers, new Layout(slices));
    }

    @Test
    void aClientOwnsTheSameExpertsInEveryLayer() {
        // column k of client 0 steps to k, that of client 1 to 3 k; client 0 has two experts, and client 1 the third
        double[][] centers = new double[2][15];
        for (int i = 0; i < 2; i++) for (int k = 0; k < 15; k++) centers[i][k] = (1 + 2 * i) * k;
        Task bowls = twoLayers(new SmallTasks.Field(new double[2][15], SmallTasks.bowls(centers)));
        double[] expected = {0, 1, 2, 3, 4, 15, 18, 14, 8, 9, 10, 11, 36, 39, 28};
        for (double[] model : after(new Spes(1, 3), bowls, 1, 1)) assertArrayEquals(expected, model, 1e-12);
    }

    @Test
    void theWarmUpFindsSimilarExpertsInEachLayerApart() {
        // the first layer has a, b, c of the test with one layer, and the second c, a, b; each moves a quarter of the
        // way
        double[] x = {7, 1, 0, 4, 1, 1, 2, 8, 1, 2, 1, 0, 4, 1, 9};
        Task still = twoLayers(new SmallTasks.Field(new double[][] {x, x}, X -> X.zerosLike()));
        double[] merged = {7, 1.75, 0.25, 3.25, 0.75, 1.75, 1.75, 8, 1.75, 1.75, 1.75, 0.25, 3.25, 0.75, 9};
        for (double[] model : after(new Spes(3).warmUp(new ExpertMerging(0.5, 2).donors(1)), still, 1, 1))
            assertArrayEquals(merged, model, 1e-12);
    }

    private static Experiment language(Path folder, Experts experts) throws IOException {
        Path text = Files.writeString(folder.resolve("text.txt"), "the quick brown fox.\n".repeat(40));
        return Experiment.complete(2)
                .data(new TextFiles(text))
                .model(new MoeTransformer(experts, 2, 2, 8).gated(true))
                .batch(4)
                .evaluateOn(4);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    @Tag("slow")
    void aLanguageModelSendsHalfOfEachLayersExpertsAndLearns(int topK, @TempDir Path folder) throws IOException {
        // width 8: embedding and output 2 * 256 * 8, 5 norms, and in each layer 4 matrices of attention and a router
        int shared = 2 * 256 * 8 + 5 * 8 + 2 * (4 * 8 * 8 + 4 * 9), expert = 3 * 6 * 8;
        try (Run run = language(folder, new Experts(4, 6, 8).topK(topK))
                .localSteps(10)
                .algorithm(new SpesAdamW(0.03, 4))
                .run(4)) {
            assertEquals(
                    4 * 2 * 4L * (shared + 2 * 2 * expert), run.history().last().bytes());
            assertArrayEquals(run.models()[0], run.models()[1]);
            assertTrue(run.value("loss") < 2, run.toString()); // the letters' frequencies give 2.7
        }
    }

    /** In the first of two rounds of warm-up, each of two experts moves half of the way to the other. */
    @Test
    @Tag("slow")
    void theWarmUpMergesGatedExperts(@TempDir Path folder) throws IOException {
        Experiment two = language(folder, new Experts(2, 6, 8).topK(1));
        SpesAdamW spes = new SpesAdamW(0.03, 2);
        try (Run apart = two.algorithm(spes).run(1);
                Run merged = two.algorithm(spes.warmUp(new ExpertMerging(1, 2))).run(1)) {
            String first = "model.layers.1.mlp.1.1.down_proj.weight",
                    second = "model.layers.1.mlp.1.2.down_proj.weight";
            float[] mean = apart.model().weights().get(first),
                    other = apart.model().weights().get(second);
            for (int k = 0; k < mean.length; k++) mean[k] = (mean[k] + other[k]) / 2;
            assertArrayEquals(mean, merged.model().weights().get(first), 1e-7f);
            assertArrayEquals(mean, merged.model().weights().get(second), 1e-7f);
        }
    }

    @Test
    void anotherNumberOfExpertsIsRefused() {
        refused(
                "Spes(2) needs 2 trained experts in each mixture, got 4; give the algorithm and all Experts the same number",
                () -> Experiment.complete(2)
                        .data(DIGITS)
                        .model(new Experts(4, 2, 10))
                        .algorithm(new Spes(2))
                        .run(1));
    }

    private static double held(Experiment experiment) {
        try (Run run = experiment
                .data(DIGITS)
                .model(new Experts(8, 2, 10).topK(2))
                .localSteps(2)
                .metric(new StateMemory())
                .run(1)) {
            return run.value("stateBytes");
        }
    }

    @Test
    void aClientHoldsOptimizerStateOnlyForItsOwnExperts() {
        int expert = 785 * 2 + 3 * 10, d = 785 * 8 + 8 * expert, p = 785 * 8 + 2 * expert;
        assertEquals(4 * (d + 2 * p + 1), held(Experiment.complete(4).algorithm(new SpesAdamW())));
        assertEquals(4 * (3 * d + 1), held(Experiment.federated(4, 4).algorithm(new DiLoCo())));
        assertEquals(
                4 * 2 * d, held(Experiment.complete(4).algorithm(new Spes()).trainWith(new Momentum(0.9))));
    }

    @Test
    void clippingSeesOnlyTheGradientsThatAClientComputes() {
        // client 0 has the gradient (3 | 4, 0, 0) on its own columns, of norm 5, and 100 on all others
        double[][] G = new double[3][10];
        for (double[] row : G) Arrays.fill(row, 100);
        System.arraycopy(new double[] {3, 4, 0, 0}, 0, G[0], 0, 4);
        Task constant = threeExperts(
                new SmallTasks.Field(new double[3][10], X -> X.getManager().create(G)));
        Plan plan = SmallTasks.plan(new Spes(1, 3), MixingMatrix.metropolis(Topology.complete(3)), constant);
        for (List<TrainingOption> options : List.<List<TrainingOption>>of(
                List.of(new GradientClipping(1)), List.of(new GradientClipping(1), new Momentum(0.5))))
            assertEquals(
                    -0.8,
                    SmallTasks.models(SmallTasks.with(plan, Records.with(plan.training(), "trainWith", options)), 1)[0][
                            1],
                    1e-6);
    }

    @Test
    void aRunWithAWarmUpIsPrintedAndResumed(@TempDir Path folder) {
        Experiment spes = Experiment.complete(2)
                .data(DIGITS)
                .model(new Experts(3, 2, 10).topK(2))
                .localSteps(2)
                .algorithm(new SpesAdamW(0.01, 3).warmUp(new ExpertMerging(0.1, 5).donors(1)));
        assertTrue(
                spes.toString().contains("new SpesAdamW(0.01, 3).warmUp(new ExpertMerging(0.1, 5).donors(1))"),
                spes.toString());
        try (Run run = spes.run(1).save(folder.resolve("run"));
                Run resumed = Run.resume(folder.resolve("run"))) {
            assertArrayEquals(run.run(2).models(), resumed.run(2).models());
        }
    }

    @Test
    void optionsOutOfRangeAreRefused() {
        SmallTasks.refused("ExpertMerging(alpha) needs 0 <= alpha <= 1, got 2.0", () -> new ExpertMerging(2, 5));
        SmallTasks.refused("ExpertMerging(rounds) needs rounds >= 2, got 1", () -> new ExpertMerging(0.1, 1));
        SmallTasks.refused(
                "ExpertMerging(every) needs 1 <= every < 5, its rounds, got 5",
                () -> new ExpertMerging(0.1, 5).every(5));
        SmallTasks.refused("warmUp(merging) needs an ExpertMerging, got null", () -> new Spes().warmUp(null));
        SmallTasks.refused(
                "ParameterSubsets(rows, width) needs width >= 3, got 2",
                () -> new ParameterSubsets(List.of(List.of(new ParameterSubsets.Range(1, 4))), 2));
    }

    /** Saved by release 0c45b72 after two rounds with delay(1) and TopK(0.5), so it holds messages of another size. */
    @Test
    void aRunSavedWithAnotherCutGoesOn() {
        Path saved = Path.of("src/test/resources/grapevine/algorithms/Spes-in-transit.zip");
        try (Run run = Run.resume(saved);
                Run again = Run.resume(saved)) {
            assertEquals(5, run.run(3).rounds());
            assertArrayEquals(run.models(), again.run(1).run(2).models());
        }
    }
}
