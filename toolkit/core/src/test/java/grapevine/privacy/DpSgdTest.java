package grapevine.privacy;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.BatchNorm;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.SiteGains;
import grapevine.Sweep;
import grapevine.algorithms.DFedSam;
import grapevine.algorithms.LocalOnly;
import grapevine.attacks.SignFlip;
import grapevine.core.Algorithm;
import grapevine.core.Batch;
import grapevine.core.Layout;
import grapevine.core.Local;
import grapevine.core.Round;
import grapevine.core.Task;
import grapevine.data.Csv;
import grapevine.data.Digits;
import grapevine.data.FirstExamples;
import grapevine.fixtures.ChartImage;
import grapevine.privacy.accounting.RenyiAccountant;
import grapevine.privacy.accounting.SampledGaussian;
import grapevine.schedules.Curriculum;
import grapevine.tasks.Agreement;
import grapevine.training.ClassWeights;
import grapevine.training.LocalEpochs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.correlation.PearsonsCorrelation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DpSgdTest {
    private static final DpSgd DP = new DpSgd(2, 1.5);
    private static final Experiment RING =
            Experiment.ring(3).task(new UnitVectors(3, 60, 1)).batch(5).trainWith(DP);
    private static final Experiment DIGITS = Experiment.ring(3).model("softmax").trainWith(DP);

    /** Client i has 20 (i + 1) examples, and the gradient of its example k is the k-th unit vector times the length. */
    record UnitVectors(int clients, int width, double length) implements Task {
        @Override
        public int samples(int client) {
            return 20 * (client + 1);
        }

        @Override
        public Layout layout() {
            return Layout.flat(width);
        }

        @Override
        public NDArray start(NDManager manager, RandomGenerator random) {
            return manager.zeros(new Shape(clients, width), DataType.FLOAT64);
        }

        @Override
        public NDArray gradients(NDArray X, Batch batch) {
            double[][] G = new double[batch.clients().length][width];
            for (int r = 0; r < G.length; r++)
                for (int k : batch.samples()[r]) G[r][k] += length / batch.samples()[r].length;
            return X.getManager().create(G);
        }

        @Override
        public Map<String, double[]> evaluate(NDArray X) {
            return Map.of("loss", X.square().sum(new int[] {1}).toDoubleArray());
        }

        @Override
        public String engine() {
            return "Java";
        }
    }

    /** Keeps two gradients that it takes at the same models. */
    record Twice() implements Algorithm<Twice.Both> {
        record Both(NDArray models, NDArray second) implements Algorithm.State {}

        @Override
        public Both init(NDArray X0) {
            return new Both(X0, X0);
        }

        @Override
        public Both step(Both state, Round round) {
            return new Both(round.gradients(state.models()), round.gradients(state.models()));
        }
    }

    /** Takes gradients, and from some round on also looks at the data in another way. */
    record Peeking(String call, int from) implements Algorithm<Peeking.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            NDArray X = state.models(), G = round.gradients(X);
            if (round.local().t() >= from) peek(round.local(), X, new int[][] {{0}, {0}, {0}});
            return new State(X.sub(G));
        }

        private Object peek(Local local, NDArray X, int[][] first) {
            return switch (call) {
                case "losses" -> local.losses(X);
                case "classes" -> local.classes();
                case "examples" -> local.examples(0);
                case "labels" -> local.labels(0);
                case "positions" -> local.positions(0);
                case "answers" -> local.answers(X, first);
                case "chosen labels" -> local.labels(first);
                case "chosen gradients" -> local.gradients(X, first);
                case "pooled examples" -> local.examples(0, first);
                case "pooled labels" -> local.labels(0, first);
                case "pooled descent" -> local.descend(X, 0.1, 1, k -> first);
                default -> local.gradients(X, 0, X.expandDims(1), X.expandDims(1), (outputs, targets) -> outputs);
            };
        }
    }

    private static double[] epsilons(Run run) {
        return run.history().last().values().get("epsilon");
    }

    private static void assertGradients(Run run, long... taken) {
        double[] expected = new double[taken.length];
        Arrays.setAll(expected, i -> DP.epsilon(5.0 / (20 * (i + 1)), taken[i]));
        assertArrayEquals(expected, epsilons(run), 1e-12);
        assertEquals(StatUtils.max(expected), run.value("maxEpsilon"), 1e-12);
    }

    @Test
    @Tag("slow")
    void eachExampleIsDrawnIndependentlyAndClippedAndTheSumIsDividedByTheExpectedBatch() {
        int rounds = 2000;
        double[] sizes = new double[rounds], times = new double[20];
        Run run = RING.task(new UnitVectors(3, 60, 7))
                .trainWith(new DpSgd(2, 0))
                .algorithm(new Twice())
                .evaluateEvery(rounds)
                .run(0);
        for (int t = 0; t < rounds; t++) {
            double[] G = run.run(1).models()[0];
            for (int k = 0; k < 20; k++) {
                if (G[k] == 0) continue;
                assertEquals(2.0 / 5, G[k], 1e-12);
                sizes[t]++;
                times[k]++;
            }
        }
        assertEquals(5, StatUtils.mean(sizes), 0.15); // binomial, with n = 20 and q = 1/4
        assertEquals(20 * 0.25 * 0.75, StatUtils.variance(sizes), 0.4);
        for (double drawn : times) assertEquals(0.25, drawn / rounds, 0.035);
    }

    @Test
    void theNoiseHasItsDeviationAndIsNewForEachClientCallAndRound() {
        Run run =
                RING.task(new UnitVectors(3, 20_000, 0)).algorithm(new Twice()).run(1);
        double[][] first = run.models(),
                second = run.state("second"),
                later = run.run(1).models();
        assertEquals(1.5 * 2 / 5, Math.sqrt(StatUtils.variance(first[0])), 0.01);
        for (double[] other : new double[][] {first[1], second[0], later[0]})
            assertEquals(0, new PearsonsCorrelation().correlation(first[0], other), 0.025);
    }

    @Test
    void epsilonCountsEveryGradientOfEachClientAtItsOwnRate() {
        assertGradients(RING.run(0), 0, 0, 0);
        assertGradients(RING.run(7), 7, 7, 7);
        assertGradients(RING.localSteps(3).run(7), 21, 21, 21);
        assertGradients(RING.algorithm(new Twice()).run(7), 14, 14, 14);
        assertGradients(RING.algorithm(new DFedSam()).localSteps(2).run(7), 28, 28, 28);
        assertGradients(RING.trainWith(new LocalEpochs(1)).run(2), 8, 16, 24);
        assertGradients(RING.availability(a -> a.crash(4, 1)).run(7), 7, 4, 7);
    }

    @Test
    void clientsPayOnlyForTheRoundsAndExchangesInWhichTheyTakePart() {
        Experiment same = RING.batch(60); // the rate is 1 for all
        for (Experiment pairs : new Experiment[] {
            same.asynchronous(), same.topology(Experiment.federated(3, 2).topology())
        }) {
            int gradients = 0;
            for (double epsilon : epsilons(pairs.run(9))) for (int k = 0; DP.epsilon(1, k) < epsilon; k++) gradients++;
            assertEquals(2 * 9, gradients);
        }
    }

    @Test
    void attackersHaveNoRowButCountForTheLargestEpsilon() {
        for (int seed = 0; seed < 4; seed++) {
            Run run = RING.seed(seed)
                    .run(5)
                    .fork(e -> e.attack(2, new SignFlip()))
                    .run(1);
            assertEquals(1, epsilons(run).length);
            assertEquals(DP.epsilon(0.25, 6), run.value("maxEpsilon"), 1e-12);
        }
    }

    @Test
    void aDeltaThatGivesAnExampleAwayIsWarnedOf() {
        assertEquals(
                List.of("DpSgd has delta = 0.1, which allows one of the 60 examples of a client to be given away"
                        + " whatever epsilon is; choose a delta well below 1 / 60."),
                warningsOf(() -> RING.trainWith(DP.delta(0.1)).run(0)));
        assertEquals(List.of(), warningsOf(() -> RING.trainWith(DP.delta(0.01)).run(0)));
    }

    @Test
    void aSiteThatTrainsAloneAddsNoNoise(@TempDir Path folder) throws IOException {
        String rows = IntStream.range(0, 300)
                .mapToObj(k -> "s" + k % 3 + "," + Math.sin(k) + "," + (Math.sin(k) + Math.sin(7.0 * k) / 4 > 0))
                .collect(Collectors.joining("\n", "site,x,label\n", "\n"));
        Experiment sites = Experiment.ring(3)
                .data(new Csv(Files.writeString(folder.resolve("sites.csv"), rows), "label").clients("site"))
                .model("softmax")
                .gossipSgd(1);
        Run noisy = sites.trainWith(new DpSgd(1, 30)).run(10);
        Run alone = sites.trainWith(new DpSgd(1, 0)).algorithm(new LocalOnly(1)).run(10);
        assertEquals(
                SiteGains.of(noisy, alone).table().printAll(),
                SiteGains.of(noisy).table().printAll());
    }

    @Test
    void aRoundThatIsNotKeptCostsNothing() {
        Run run = RING.run(2);
        run.untilBytes(run.history().last().bytes() * 1.75);
        assertGradients(run, 3, 3, 3);
    }

    @Test
    void aForkAddsToWhatWasSpentAndASavedRunKeepsIt(@TempDir Path folder) {
        Run first = RING.run(4);
        Run fork = first.fork(e -> e.trainWith(new DpSgd(1, 0.8)).batch(10)).run(3);
        Run resumed = Run.resume(saved(fork, folder)).run(2);
        double expected = new RenyiAccountant(1e-5)
                .epsilon(Map.of(new SampledGaussian(1.5, 0.25, false), 4L, new SampledGaussian(0.8, 0.5, false), 5L));
        assertEquals(expected, epsilons(resumed)[0], 1e-12);
        assertArrayEquals(fork.run(2).models(), resumed.models());
        assertGradients(first.run(1), 5, 5, 5);
    }

    private static Path saved(Run run, Path folder) {
        run.save(folder.resolve("private.run"));
        return folder.resolve("private.run");
    }

    @Test
    void aForkCannotHideRoundsWithoutPrivacy() {
        Run plain = Experiment.ring(3).task(new UnitVectors(3, 60, 1)).run(1);
        refused(
                "fork(change) needs differential privacy of the same kind, or none, since epsilon covers all rounds,"
                        + " got a change of that; to change that, start a new run",
                () -> plain.fork(e -> e.trainWith(DP)));
    }

    @Test
    void epsilonIsAnAxisOfRunsAndSweeps() {
        String chart = RING.run(20).chart("loss", "epsilon").json();
        assertTrue(chart.contains("privacy loss ε") && chart.contains("lines+markers"), chart);
        var results = Sweep.of(RING).algorithm("private", e -> e).seeds(0, 1).run(20);
        assertEquals(DP.epsilon(0.25, 20), results.mean("private", "maxEpsilon"), 1e-12);
        assertTrue(results.plot("maxEpsilon", "loss").chart().json().contains("largest privacy loss ε"));
    }

    @Test
    void anInfiniteEpsilonIsShownAndSaved(@TempDir Path folder) {
        Run run = RING.trainWith(new DpSgd(1, 0)).run(2);
        assertEquals(Double.POSITIVE_INFINITY, Run.resume(saved(run, folder)).value("epsilon"));
        assertTrue(run.table().printAll().contains("epsilon"));
        assertArrayEquals(
                new double[] {0}, new ChartImage(run.chart("loss", "epsilon")).markers("x")); // only the start
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "losses",
                "classes",
                "examples",
                "labels",
                "positions",
                "answers",
                "chosen labels",
                "chosen gradients",
                "pooled examples",
                "pooled labels",
                "pooled descent",
                "own loss"
            })
    void anyOtherLookAtTheDataIsRefusedWhenItHappens(String call) {
        String needs = "DpSgd needs an algorithm that sees the data only through the gradients of mini-batches, got"
                + " Peeking, which ";
        assertTrue(refusal(() -> RING.algorithm(new Peeking(call, 0))).startsWith(needs));
        Run late = RING.algorithm(new Peeking(call, 2)).run(2);
        String message =
                assertThrows(IllegalArgumentException.class, () -> late.run(1)).getMessage();
        assertTrue(message.contains(needs), message);
    }

    @Test
    void settingsThatReadTheDataAreRefused() {
        Experiment normalised = DIGITS.model(() -> new SequentialBlock()
                .addAll(
                        Blocks.batchFlattenBlock(),
                        Linear.builder().setUnits(4).build(),
                        BatchNorm.builder().build(),
                        Linear.builder().setUnits(10).build()));
        for (Experiment experiment : new Experiment[] {normalised, normalised.localStatistics()})
            refused(
                    "DpSgd needs a model without batch normalisation, whose statistics get no noise, got one with it;"
                            + " use Models.groupNorm(groups) instead",
                    () -> experiment);
        refused(
                "DpSgd needs clients that start from a public model, since only what they learn gets noise, got a task"
                        + " that starts them at values of their own; choose data(...), or a task with a common start",
                () -> RING.task(Agreement.from(4, 9, 17)));
        refused(
                "DpSgd needs batches that do not depend on the data, got Curriculum, which orders the examples; leave"
                        + " out one of the two",
                () -> DIGITS.schedule(new Curriculum(0.2, 9)));
        refused(
                "DpSgd needs class weights that do not depend on the data, got ClassWeights that follow the numbers of"
                        + " examples; give the weights as numbers",
                () -> DIGITS.data(new FirstExamples(new Digits(), 95, 20)).trainWith(new ClassWeights()));
    }
}
