package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.core.Promise;
import grapevine.core.Task;
import grapevine.data.Digits;
import grapevine.data.UnequalDirichlet;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestSize;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.schedules.ConstantRate;
import grapevine.simulation.Plan;
import grapevine.tasks.Quadratic;
import grapevine.training.LocalEpochs;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Local steps alone never drive clients apart. */
class LocalStepsLawsTest {
    private static final int N = 8, ROUNDS = 120;
    private static final MixingMatrix RING = MixingMatrix.metropolis(Topology.ring(N));
    private static final MixingMatrix SERVER = MixingMatrix.server(Topology.federated(N, N), 1, 1, 1, 1, 1, 1, 1, 1);
    private static final double[][] START = SmallTasks.random(N, 1);

    private static Stream<Integer> steps() {
        return TestSize.LONG ? IntStream.rangeClosed(1, 50).boxed() : Stream.of(3, 50);
    }

    /** Without those that move by noise or by random probes. */
    static Stream<Arguments> steady() {
        return TestSize.oneForEach(Stream.concat(AlgorithmLawsTest.algorithms(), AlgorithmLawsTest.serversOwn())
                .filter(algorithm -> !algorithm.draws())
                .map(algorithm ->
                        algorithm.promises().contains(Promise.AGREEMENT) ? SmallTasks.flat(algorithm) : algorithm)
                .flatMap(algorithm -> steps().map(H -> Arguments.of(algorithm, H))));
    }

    private static Plan withoutGradients(Algorithm<?> algorithm, MixingMatrix W, int H) {
        Task still = new SmallTasks.Field(W.equals(SERVER) ? SmallTasks.common(N, 1) : START, SmallTasks::zerosLike);
        return SmallTasks.plan(algorithm, W, still, H, new ConstantRate());
    }

    private static double spread(double[][] models) {
        return SmallTasks.farthest(models, SmallTasks.mean(models));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("steady")
    void withoutGradientsClientsComeTogetherAsPromisedAndNeverFlyApart(Algorithm<?> algorithm, int H) {
        MixingMatrix W = AlgorithmLawsTest.accepts(algorithm, RING) ? RING : SERVER;
        boolean agrees = algorithm.promises().contains(Promise.AGREEMENT);
        double[][] end = SmallTasks.models(withoutGradients(algorithm, W, H), agrees ? ROUNDS : 20);
        assertTrue(spread(end) <= (agrees ? 1e-3 : 2) * spread(START), "spread " + spread(end));
    }

    static Stream<Arguments> remembering() {
        return Stream.<Algorithm<?>>of(new QuasiGlobalMomentum(), new D2(), new Extra(), new AdomPlus())
                .flatMap(algorithm -> steps().map(H -> Arguments.of(algorithm, H)));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("remembering")
    void thoseWhoRememberAnExchangeStayTogetherInPairsAndOnWeightsThatSwapModels(Algorithm<?> algorithm, int H) {
        double[][] swapping = new double[N][N]; // its smallest eigenvalue is -0.9
        for (int i = 0; i < N; i++) {
            swapping[i][i] = 0.05;
            swapping[i][(i + 1) % N] = swapping[(i + 1) % N][i] = 0.475;
        }
        Plan pairs = Records.with(withoutGradients(algorithm, RING, H), "timing", SmallTasks.PAIRS);
        Plan swaps = withoutGradients(algorithm, MixingMatrix.of(Topology.ring(N), swapping), H);
        for (Plan plan : List.of(pairs, swaps)) {
            double one = spread(
                    SmallTasks.models(SmallTasks.with(plan, Records.with(plan.training(), "localSteps", 1)), 200));
            double several = spread(SmallTasks.models(plan, 200));
            assertTrue(several <= Math.max(spread(START), 2 * one), several + " against " + one + " with one step");
        }
    }

    @Test
    void quasiGlobalMomentumKeepsItsMomentumForAWholeRound() {
        // The gradients are x - 1 and x - 3. From 0, two steps of 0.5 give 0.75 and 2.25, whose mean is 1.5.
        // M = 0.5 (0 - 1.5) / (2 * 0.5) = -0.75, so beta M = -0.375 in both steps of round 2.
        // These lead from 1.5 to 1.4375 and 1.40625, and to 2.4375 and 2.90625. The mean is 2.15625.
        try (Run run = Experiment.complete(2)
                .task(Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{1}, {3}}))
                .algorithm(new QuasiGlobalMomentum(0.5, 0.5, 0.5))
                .localSteps(2)
                .run(2)) {
            assertEquals(2.15625, run.models()[0][0], 1e-12);
        }
    }

    @Tag("slow")
    @Test
    void quasiGlobalMomentumDividesByEachClientsOwnSteps() {
        Experiment unequal = Experiment.complete(3)
                .data(new Digits(200, 20, 0))
                .partition(new UnequalDirichlet(0.2))
                .model("softmax")
                .batch(8)
                .trainWith(new LocalEpochs(1))
                .algorithm(new QuasiGlobalMomentum(0.1, 0.9, 0));
        try (Run run = unequal.run(0)) {
            double start = run.models()[0][400];
            double moved = start - run.run(1).models()[0][400];
            double[] steps = Arrays.stream(run.state("momentum"))
                    .mapToDouble(M -> moved / (0.1 * M[400]))
                    .toArray();
            double[] expected = Arrays.stream(unequal.labels())
                    .mapToDouble(classes -> Math.ceil(Arrays.stream(classes).sum() / 8.0))
                    .toArray();
            assertTrue(Arrays.stream(expected).distinct().count() > 1);
            assertArrayEquals(expected, steps, 1e-3);
        }
    }

    static Stream<Arguments> exact() {
        return Stream.of(new D2(0.02), new Extra(0.02))
                .flatMap(one -> Stream.of(0, 2).map(late -> Arguments.of(one, late)));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("exact")
    void d2AndExtraReachTheOptimumWithLocalSteps(Algorithm<?> algorithm, int staleness) {
        // (1 * 1 + 2 * 5 + 3 * -2 + 4 * 4) / (1 + 2 + 3 + 4) = 2.1
        try (Run run = Experiment.ring(4)
                .task(Quadratic.of(new double[][] {{1}, {2}, {3}, {4}}, new double[][] {{1}, {5}, {-2}, {4}}))
                .algorithm(algorithm)
                .localSteps(10)
                .channel(c -> c.staleness(staleness))
                .evaluateEvery(1000)
                .run(600)) {
            for (double[] model : run.models()) assertEquals(2.1, model[0], 1e-6);
        }
    }
}
