package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.attacks.SignFlip;
import grapevine.consensus.CoordinateMedian;
import grapevine.core.Algorithm;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.Task;
import grapevine.core.traits.LooksAhead;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestEngines;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.machine.RawMemory;
import grapevine.tasks.Classification;
import grapevine.tasks.Models;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The shortcuts for large models, fused algebra and rounds of the participants alone, change no result. */
class LargeModelLawsTest {
    private static final Dataset DATA = new Digits(240, 20, 0).load();
    private static final MixingMatrix SERVER = MixingMatrix.server(Topology.served(6, 0, 1, 2), 1, 1, 1, 1, 1, 1);
    private static final List<Integer> ROWS = new ArrayList<>(); // that Counting got

    private static final Map<String, Task> TASKS = new HashMap<>();

    @AfterAll
    static void closeTasks() {
        TASKS.values().forEach(Task::close);
        TASKS.clear();
    }

    @AfterEach
    void switchOff() {
        System.clearProperty(RawMemory.DEVICE_NEUTRAL);
    }

    /** An algorithm that gets all rows and takes its local steps one by one, on the mini-batches of the shipped ones. */
    record Whole<S extends Record & Algorithm.State>(Algorithm<S> inner) implements Algorithm<S>, LooksAhead {

        @Override
        public Set<Promise> promises() {
            return inner.promises();
        }

        @Override
        public void check(MixingMatrix W) {
            inner.check(W);
        }

        @Override
        public int defaultLocalSteps() {
            return inner.defaultLocalSteps();
        }

        @Override
        public boolean stepsItself() {
            return inner.stepsItself();
        }

        @Override
        public S init(NDArray X0) {
            return inner.init(X0);
        }

        @Override
        public S step(S state, Round round) {
            return inner.step(state, round);
        }
    }

    /** Gossip SGD that notes how many rows it gets, and has a component that may change its shape. */
    record Counting(boolean grows) implements Algorithm<Counting.Rows> {
        record Rows(NDArray models, NDArray other) implements Algorithm.State {}

        @Override
        public boolean separable() {
            return true;
        }

        @Override
        public Rows init(NDArray X0) {
            return new Rows(X0, X0);
        }

        @Override
        public Rows step(Rows state, Round round) {
            ROWS.add((int) state.models().getShape().get(0));
            NDArray other = grows ? state.other().concat(state.other(), 1) : state.other();
            return new Rows(round.mix(round.local().descend(state.models(), 0.1)), other);
        }
    }

    /** The median without the promise that lets clients share a merge. */
    record OwnMedian() implements Consensus {
        @Override
        public NDList merge(NDList parts, NDArray weights) {
            return new CoordinateMedian().merge(parts, weights);
        }

        @Override
        public Set<Promise> promises() {
            return Set.of(Promise.MERGES_MODELS);
        }
    }

    /** Six clients with unequal shares, on tasks that are made once. */
    private static Experiment sized(Experiment experiment, String model) {
        return sized(experiment, model, "PyTorch");
    }

    private static Experiment sized(Experiment experiment, String model, String engine) {
        List<int[]> shares = IntStream.range(0, 6)
                .mapToObj(i -> IntStream.range(30 * i, 33 * i + 15).toArray())
                .toList();
        Task task = TASKS.computeIfAbsent(
                model + engine,
                key -> new Classification(DATA, shares, Models.named(model, DATA.shape(), 10), engine, 0));
        return experiment.task(task).engine(engine).batch(4).localSteps(3).evaluateEvery(100);
    }

    private static Stream<Algorithm<?>> separable(Stream<Algorithm<?>> algorithms) {
        return algorithms.filter(Algorithm::separable);
    }

    static Stream<Algorithm<?>> served() {
        return separable(AlgorithmLawsTest.accepting(SERVER))
                .filter(algorithm -> algorithm.promises().contains(Promise.ENDS_WITH_EXCHANGE));
    }

    static Stream<Algorithm<?>> onRing() {
        return separable(AlgorithmLawsTest.algorithms());
    }

    private static void assertSameRun(Experiment expected, Experiment made, Runnable between) {
        try (Run one = expected.run(4)) {
            between.run();
            try (Run other = made.run(4)) {
                assertNear(one.models(), other.models());
                assertEquals(
                        one.history().last().bytes(), other.history().last().bytes());
            }
        }
    }

    /** On average, since Adam turns rounding in a gradient near zero into a whole step. */
    private static void assertNear(double[][] expected, double[][] made) {
        for (int i = 0; i < expected.length; i++) {
            double apart = 0, size = 0;
            for (int k = 0; k < expected[i].length; k++) {
                apart += Math.abs(expected[i][k] - made[i][k]);
                size += Math.abs(expected[i][k]);
            }
            assertTrue(apart <= 1e-4 * size, "client " + i + " is off by " + apart / size);
        }
    }

    private static void assertLikeWhole(Experiment experiment, Algorithm<?> algorithm) {
        assertSameRun(experiment.algorithm(new Whole<>(algorithm)), experiment.algorithm(algorithm), () -> {});
    }

    @ParameterizedTest
    @MethodSource("served")
    @Tag("slow")
    void theParticipantsAloneGiveTheModelsOfAllClients(Algorithm<?> algorithm) {
        assertLikeWhole(sized(Experiment.federated(6, 3), "mlp(10)"), algorithm);
    }

    /** MoNNA refuses clients without neighbours. */
    static Stream<Algorithm<?>> underChurn() {
        return onRing().filter(algorithm -> !(algorithm instanceof Monna));
    }

    @ParameterizedTest
    @MethodSource("underChurn")
    @Tag("slow")
    void thePresentClientsAloneGiveTheModelsOfAllClients(Algorithm<?> algorithm) {
        assertLikeWhole(sized(Experiment.ring(6), "mlp(2)").availability(a -> a.churn(0.4)), algorithm);
    }

    static Stream<Experiment> settings() {
        Experiment server = sized(Experiment.federated(6, 3), "mlp(24)");
        return Stream.of(
                sized(Experiment.federated(6, 1), "mlp(4)"),
                server.channel(c -> c.drop(0.7)),
                server.availability(a -> a.churn(0.7)),
                server.attack(1, new SignFlip()),
                sized(Experiment.federated(6, 3), "mlp(2)", TestEngines.ANY_NATIVE));
    }

    @ParameterizedTest
    @MethodSource("settings")
    @Tag("slow")
    void soTheyDoUnderFaultsAndAlone(Experiment experiment) {
        for (Algorithm<?> algorithm : List.of(new GossipSgd(), new Scaffold(), new FedFix()))
            assertLikeWhole(experiment, algorithm);
    }

    @Test
    @Tag("slow")
    void soTheyDoFromDifferentStarts() {
        for (Algorithm<?> algorithm : List.of(new GossipSgd(), new Scaffold(), new FedAvg()))
            assertLikeWhole(sized(Experiment.federated(6, 3), "mlp(24)").differentStarts(), algorithm);
    }

    @Test
    void soTheyDoOnAGraphWithDroppedMessagesAndUnderADefence() {
        Experiment complete = sized(Experiment.complete(6), "mlp(4)").availability(a -> a.churn(0.4));
        assertLikeWhole(complete.channel(c -> c.drop(0.3)), new GradientTracking());
        assertLikeWhole(complete.attack(1, new SignFlip()).consensus(new CoordinateMedian()), new GossipSgd());
    }

    /**
     * FedZO divides a difference of losses by its distance, which magnifies their rounding. With its defaults, a run is
     * 2e-4 from one in float64, fused or not. With a larger distance and smaller steps, it is 2e-7.
     */
    static Stream<Algorithm<?>> wellConditioned() {
        return onRing().map(algorithm -> algorithm instanceof FedZo ? new FedZo(0.01, 0.1, 20) : algorithm);
    }

    @ParameterizedTest
    @MethodSource("wellConditioned")
    @Tag("slow")
    void fusedAlgebraGivesTheModelsOfTheEnginesOperators(Algorithm<?> algorithm) {
        Experiment ring = sized(Experiment.ring(6), "mlp(11)").localSteps(2).algorithm(algorithm);
        assertSameRun(ring, ring, () -> System.setProperty(RawMemory.DEVICE_NEUTRAL, "true"));
    }

    @Test
    void aCompleteGraphMergesOnceToTheModelsOfEachClientsMerge() {
        Experiment attacked = sized(Experiment.complete(6), "mlp(28)").attack(1, new SignFlip());
        Experiment once = attacked.consensus(new CoordinateMedian());
        assertSameRun(attacked.consensus(new OwnMedian()), once, () -> {});
    }

    @Test
    void aSeparableAlgorithmGetsTheRowsOfTheParticipants() {
        ROWS.clear();
        sized(Experiment.federated(6, 3), "softmax")
                .localSteps(1)
                .algorithm(new Counting(false))
                .run(2)
                .close();
        assertEquals(List.of(3, 3), ROWS);
    }

    /** FedGELA refuses a network with fewer hidden units than classes. */
    static Stream<Algorithm<?>> servedWithOneUnit() {
        return served().filter(algorithm -> !(algorithm instanceof FedGela));
    }

    @ParameterizedTest
    @MethodSource("servedWithOneUnit")
    @Tag("slow")
    void aFewOfManyClientsGiveTheModelsOfAllHoweverSmallTheModel(Algorithm<?> algorithm) {
        Experiment many = Experiment.federated(50, 4)
                .data(new Digits(240, 20, 0))
                .model("mlp(1)")
                .batch(2);
        assertLikeWhole(many.evaluateEvery(100), algorithm);
    }

    @Test
    void aSeparableAlgorithmGetsOnlyTheParticipantsOfManyClientsWithSmallModels() {
        double[][] curvature = new double[50][SmallTasks.D];
        for (double[] row : curvature) Arrays.fill(row, 1);
        for (String engine : TestEngines.ALL) {
            Experiment many = Experiment.federated(50, 4)
                    .task(Quadratic.of(curvature, SmallTasks.random(50, 1)))
                    .engine(engine);
            ROWS.clear();
            many.algorithm(new Counting(false)).run(2).close();
            assertEquals(List.of(4, 4), ROWS);
            assertLikeWhole(many, new GossipSgd());
            assertLikeWhole(many.channel(c -> c.drop(0.5)), new Scaffold());
        }
    }

    static Stream<Algorithm<?>> onThreadsOfTheirOwn() {
        return Stream.of(
                new SybilWall(),
                new FoolsGold(),
                new Dimat(),
                new JustOneByte(0.001, 0.01, 2, 0),
                new FedZo(0.001, 0.01, 2),
                new NonlinearGossip(0.6, 0.01));
    }

    @ParameterizedTest
    @MethodSource("onThreadsOfTheirOwn")
    @Tag("slow")
    void theNumberOfThreadsChangesNoBit(Algorithm<?> algorithm) {
        Experiment ring = sized(Experiment.ring(6), "mlp(11)")
                .localSteps(1)
                .differentStarts()
                .algorithm(algorithm);
        assertArrayEquals(models(ring, 1), models(ring, 3));
    }

    private static double[][] models(Experiment experiment, int threads) {
        String before = System.setProperty("grapevine.threads", String.valueOf(threads));
        try (Run run = experiment.run(3)) {
            return run.models();
        } finally {
            if (before == null) System.clearProperty("grapevine.threads");
            else System.setProperty("grapevine.threads", before);
        }
    }

    @Test
    void aSeparableAlgorithmWhoseStateChangesShapeIsRefused() {
        Experiment growing =
                sized(Experiment.federated(6, 3), "softmax").localSteps(1).algorithm(new Counting(true));
        assertEquals(
                "Counting.step needs to keep the shape and type of its other if it is separable(), got (3, 15700) and"
                        + " float32 for 3 clients",
                assertThrows(IllegalArgumentException.class, () -> growing.run(1))
                        .getMessage());
    }

    @Test
    void aDivergenceAmongParticipantsNamesOneOfThem() {
        Experiment server = sized(Experiment.federated(6, 3), "mlp(24)");
        assertEquals(
                assertThrows(IllegalStateException.class, () -> server.algorithm(new Whole<>(new GossipSgd(1e30)))
                                .run(3))
                        .getMessage()
                        .replaceAll(" \\(.*", ""),
                assertThrows(IllegalStateException.class, () -> server.gossipSgd(1e30)
                                .run(3))
                        .getMessage()
                        .replaceAll(" \\(.*", ""));
    }

    static Stream<Experiment> resumable() {
        Experiment server = Experiment.federated(6, 3);
        return Stream.of(
                server.algorithm(new Scaffold()),
                server.gossipSgd(),
                server.availability(a -> a.churn(0.4)).gossipSgd(),
                server.channel(c -> c.drop(0.6)).algorithm(new FedFix()),
                Experiment.ring(6).availability(a -> a.churn(0.4)).klAdam());
    }

    @ParameterizedTest
    @MethodSource("resumable")
    @Tag("slow")
    void aResumedRunHasTheBitsOfAnUninterruptedOne(Experiment experiment, @TempDir Path folder) {
        Experiment saved = experiment
                .data(new Digits(240, 20, 0))
                .model("mlp(24)")
                .batch(4)
                .localSteps(2);
        try (Run whole = saved.run(6);
                Run half = saved.run(3)) {
            half.save(folder.resolve("half.run"));
            try (Run resumed = Run.resume(folder.resolve("half.run")).run(3)) {
                assertArrayEquals(whole.models(), resumed.models());
            }
        }
    }
}
