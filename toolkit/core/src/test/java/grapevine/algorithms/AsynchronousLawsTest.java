package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import com.google.gson.JsonNull;
import grapevine.channel.Availability;
import grapevine.channel.Channel;
import grapevine.channel.Clocks;
import grapevine.channel.ConstantTime;
import grapevine.channel.ExponentialTime;
import grapevine.channel.Timing;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.Algorithm;
import grapevine.core.Batch;
import grapevine.core.Layout;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.Task;
import grapevine.core.Thinning;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestEngines;
import grapevine.fixtures.TestSize;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.schedules.ConstantRate;
import grapevine.simulation.Observation;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.simulation.Training;
import grapevine.teaching.Bowls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What every algorithm obeys where clients meet in pairs. */
class AsynchronousLawsTest {
    private static final int N = 8;
    private static final Timing CLOCKS = new Timing().clocks(Clocks.clients(1));
    private static final Timing BUSY = CLOCKS.compute(new ExponentialTime(0.3)).link(new ConstantTime(0.1));

    static Stream<Algorithm<?>> algorithms() {
        return AlgorithmLawsTest.inPairs();
    }

    static Stream<Algorithm<?>> exact() {
        return AlgorithmLawsTest.oneOfEachClass(AlgorithmLawsTest.exact());
    }

    private static Task differing(int clients) {
        return new Bowls(SmallTasks.random(clients, 10), SmallTasks.random(clients, 11), 1);
    }

    private static Plan plan(Algorithm<?> algorithm, Topology graph, Task task, Timing timing, double loss) {
        return plan(algorithm, graph, task, timing, loss, 1);
    }

    private static Plan plan(
            Algorithm<?> algorithm, Topology graph, Task task, Timing timing, double loss, int localSteps) {
        return SmallTasks.with(
                SmallTasks.plan(algorithm, MixingMatrix.metropolis(graph), task),
                new Training(1, localSteps, new ConstantRate(), Double.POSITIVE_INFINITY, false),
                new Observation(1_000_000, List.of(), new Thinning(10, 3, 4)),
                new Channel().drop(loss),
                timing);
    }

    private static Plan ring(Algorithm<?> algorithm, Task task, Timing timing) {
        return plan(algorithm, Topology.ring(N), task, timing, 0);
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    @Tag("slow")
    void sameSeedSameRun(Algorithm<?> algorithm) {
        double[][] once = SmallTasks.models(plan(algorithm, Topology.ring(N), differing(N), BUSY, 0.2), 60);
        double[][] again = SmallTasks.models(plan(algorithm, Topology.ring(N), differing(N), BUSY, 0.2), 60);
        assertArrayEquals(once, again);
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void twoClientsWhoMeetDoARound(Algorithm<?> algorithm) {
        Topology two = Topology.complete(2);
        double[][] met = SmallTasks.models(plan(algorithm, two, differing(2), CLOCKS, 0, 2), 20);
        double[][] together = SmallTasks.models(plan(algorithm, two, differing(2), new Timing(), 0, 2), 20);
        assertArrayEquals(together, met);
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void whoDoesNotMeetStaysAsItIs(Algorithm<?> algorithm) {
        if (algorithm.draws()) return; // the best of the particles stays where it is
        Task task = differing(N);
        try (Simulation<?> loop = Simulation.of(ring(algorithm, task, CLOCKS))) {
            for (int k = 0; k < 20; k++) {
                double[][] before = loop.models();
                loop.run(1, t -> {});
                double[][] after = loop.models();
                int[] moved = java.util.stream.IntStream.range(0, N)
                        .filter(i -> !Arrays.equals(before[i], after[i]))
                        .toArray();
                assertEquals(2, moved.length);
                assertTrue(Topology.ring(N).neighbors(moved[0]).contains(moved[1]));
            }
        }
    }

    static Stream<Algorithm<?>> exactForAgreement() {
        return TestSize.inTurn(exact(), 1, 3);
    }

    @ParameterizedTest
    @MethodSource("exactForAgreement")
    @Tag("slow")
    void withoutGradientsTheClientsAgreeOnTheMeanOfTheStart(Algorithm<?> algorithm) {
        double[][] start = SmallTasks.random(N, 1);
        Task still = new Bowls(start, start, 0);
        double[][] after = SmallTasks.models(ring(algorithm, still, CLOCKS), 1500);
        boolean keepsTheMean = algorithm.promises().contains(Promise.AGREEMENT_IN_PAIRS);
        double[] there = keepsTheMean ? SmallTasks.mean(start) : after[0];
        double near = keepsTheMean ? 1e-9 : 1e-2;
        assertTrue(
                SmallTasks.farthest(after, there) < near,
                () -> algorithm + " off by " + SmallTasks.farthest(after, there));
    }

    static Stream<Algorithm<?>> exactForHealing() {
        return TestSize.inTurn(exact(), 2, 3);
    }

    /** Up to the moment 60 the ring is two lines, which agree each for itself; then all do. */
    @ParameterizedTest
    @MethodSource("exactForHealing")
    @Tag("slow")
    void aGraphInPiecesHeals(Algorithm<?> algorithm) {
        double[][] start = SmallTasks.random(N, 1);
        Plan torn = torn(ring(algorithm, new Bowls(start, start, 0), CLOCKS), 0, 60, 0, 1, 2, 3);
        try (Simulation<?> loop = Simulation.of(torn)) {
            loop.until(60, t -> {});
            double[][] apart = loop.models();
            double[][] left = Arrays.copyOfRange(apart, 0, 4), right = Arrays.copyOfRange(apart, 4, N);
            boolean keepsTheMean = algorithm.promises().contains(Promise.AGREEMENT_IN_PAIRS);
            double near = keepsTheMean ? 1e-3 : 0.1;
            assertTrue(
                    SmallTasks.farthest(left, keepsTheMean ? SmallTasks.mean(Arrays.copyOfRange(start, 0, 4)) : left[0])
                            < near);
            assertTrue(SmallTasks.farthest(
                            right, keepsTheMean ? SmallTasks.mean(Arrays.copyOfRange(start, 4, N)) : right[0])
                    < near);
            assertTrue(SmallTasks.farthest(left, right[0]) > 0.1, "and not with the others");
            loop.until(260, t -> {});
            assertTrue(SmallTasks.farthest(loop.models(), keepsTheMean ? SmallTasks.mean(start) : loop.models()[0])
                    < near);
        }
    }

    private static Plan torn(Plan plan, int from, int to, int... clients) {
        return SmallTasks.with(plan, new Availability().split(from, to, clients));
    }

    /** Of the ring's links none is left where every second client is cut off. */
    @ParameterizedTest
    @MethodSource("algorithms")
    void whoMeetsAcrossACutLearnsAlone(Algorithm<?> algorithm) {
        if (algorithm.draws()) return; // the best of the particles stays where it is
        Plan plain = ring(algorithm, differing(N), BUSY);
        try (Simulation<?> whole = Simulation.of(plain);
                Simulation<?> later = Simulation.of(torn(plain, 5, 9, 0, 2, 4, 6));
                Simulation<?> cut = Simulation.of(torn(plain, 0, 20, 0, 2, 4, 6))) {
            whole.until(4.5, t -> {});
            later.until(4.5, t -> {});
            assertArrayEquals(whole.models(), later.models(), "before it, nothing changes");
            double[][] start = cut.models();
            cut.until(10, t -> {});
            assertEquals(0, cut.latest().messages());
            double[][] after = cut.models();
            for (int i = 0; i < N; i++) assertTrue(!Arrays.equals(start[i], after[i]), "client " + i);
            cut.until(30, t -> {});
            assertTrue(cut.latest().messages() > 0, "it heals");
        }
    }

    static Stream<Algorithm<?>> exactForAnOptimum() {
        return TestSize.inTurn(exact(), 0, 3);
    }

    @ParameterizedTest
    @MethodSource("exactForAnOptimum")
    @Tag("slow")
    void aSharedOptimumIsReached(Algorithm<?> algorithm) {
        double[][] centers = new double[N][];
        Arrays.fill(centers, SmallTasks.random(1, 3)[0]);
        Task task = new Bowls(SmallTasks.random(N, 4), centers, 1);
        Plan flat = ring(algorithm, task, BUSY);
        double[][] early = SmallTasks.models(flat, 100), late = SmallTasks.models(flat, 2500);
        double before = SmallTasks.farthest(early, centers[0]), after = SmallTasks.farthest(late, centers[0]);
        assertTrue(after < 0.05 && after < before, () -> "off by " + before + ", then " + after);
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void aMeetingIsAMessageEachWayPerMix(Algorithm<?> algorithm) {
        try (Simulation<?> loop = Simulation.of(ring(algorithm, differing(N), BUSY));
                Simulation<?> together = Simulation.of(ring(algorithm, differing(N), new Timing()))) {
            loop.run(25, t -> {});
            together.run(1, t -> {});
            long mixes = together.latest().messages() / Topology.ring(N).links();
            assertEquals(25 * 2 * mixes, loop.latest().messages());
            assertEquals(
                    together.latest().bytes()
                            / together.latest().messages()
                            * loop.latest().messages(),
                    loop.latest().bytes());
        }
    }

    /** {@link FaultsOnEnginesTest} resumes meetings on the native engines in the default run. */
    @ParameterizedTest
    @MethodSource("algorithms")
    @Tag("slow")
    void anInterruptedAndResumedRunEqualsAnUninterruptedOne(Algorithm<?> algorithm, @TempDir Path folder)
            throws IOException {
        for (String engine : TestSize.LONG ? TestEngines.ALL : List.of("Java")) {
            Plan plan = torn(
                    SmallTasks.on(engine, plan(algorithm, Topology.ring(N), differing(N), BUSY, 0.3, 2)), 2, 7, 0, 1);
            Path file = folder.resolve("run");
            try (Simulation<?> first = Simulation.of(plan)) {
                first.run(37, t -> {});
                first.checkpoint(JsonNull.INSTANCE).write(file);
            }
            try (Simulation<?> second = Simulation.of(plan);
                    Simulation<?> whole = Simulation.of(plan)) {
                second.restore(Checkpoint.read(file)); // in the middle of a cut
                second.run(40, t -> {});
                whole.run(77, t -> {});
                assertArrayEquals(whole.models(), second.models(), engine);
                assertEquals(4, second.draws().length);
                assertArrayEquals(whole.draws(), second.draws(), engine);
                assertEquals(whole.latest().time(), second.latest().time());
                assertEquals(whole.latest().bytes(), second.latest().bytes());
            }
        }
    }

    /** Interrupts its thread in the middle of the k-th step, once. */
    private record Stopping(int[] left) implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            NDArray X =
                    round.mix(state.models().sub(round.gradients(state.models()).mul(0.1)));
            if (left[0]-- == 0) throw new CancellationException();
            return new GossipSgd.State(X);
        }
    }

    @Test
    void aMeetingThatIsInterruptedHappensLater() {
        Plan plan = plan(new Stopping(new int[] {13}), Topology.ring(N), differing(N), BUSY, 0.3);
        double[][] whole =
                SmallTasks.models(plan(new Stopping(new int[] {-1}), Topology.ring(N), differing(N), BUSY, 0.3), 30);
        try (Simulation<?> loop = Simulation.of(plan)) {
            loop.run(30, t -> {});
            assertTrue(Thread.interrupted());
            assertTrue(loop.round() <= 13 && loop.round() > 13 - N / 2, "13 have begun, and some have not ended");
            assertEquals(2 * loop.round(), loop.latest().messages());
            loop.run(30 - loop.round(), t -> {});
            assertArrayEquals(whole, loop.models());
        }
    }

    /** Counts its steps, in a number that no client owns. */
    private record Counting() implements Algorithm<Counting.State> {
        record State(NDArray models, int steps) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0, 0);
        }

        @Override
        public State step(State state, Round round) {
            return new State(round.mix(state.models()), state.steps() + 1);
        }
    }

    @Test
    void anAlgorithmWhoseStateIsNotTheClientsSaysSo() {
        assertEquals(
                "asynchronous() needs an algorithm whose state has a row for each client,"
                        + " got Counting[] with steps = 0",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> Simulation.of(ring(new Counting(), differing(N), CLOCKS)))
                        .getMessage());
    }

    /** Forgets who is not there. */
    private record Shrinking() implements Algorithm<Shrinking.State> {
        record State(NDArray models, NDArray other) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0, X0.zerosLike());
        }

        @Override
        public State step(State state, Round round) {
            return new State(round.mix(state.models()), state.other().get("0:1"));
        }
    }

    @Test
    void rowsThatCannotBeWrittenBackChangeNothing() {
        try (Simulation<?> loop = Simulation.of(ring(new Shrinking(), differing(N), CLOCKS))) {
            double[][] before = loop.models();
            assertEquals(
                    "Shrinking.step needs to return the rows of those who meet, other of shape (2, 5) and type float64,"
                            + " got (1, 5) and float64",
                    assertThrows(IllegalArgumentException.class, () -> loop.run(1, t -> {}))
                            .getMessage());
            assertArrayEquals(before, loop.models());
        }
    }

    @Test
    void aTaskThatAnswersForAllSaysSo() {
        Task everyone = new SmallTasks.Field(SmallTasks.random(N, 1), X -> X.repeat(0, 4));
        try (Simulation<?> loop = Simulation.of(ring(new GossipSgd(), everyone, CLOCKS))) {
            assertEquals(
                    "Field.gradients(X, batch) needs to return a row for each of batch.clients(), shape (2, 5),"
                            + " got (8, 5)",
                    assertThrows(IllegalArgumentException.class, () -> loop.run(1, t -> {}))
                            .getMessage());
            assertEquals(0, loop.round());
        }
    }

    @Test
    void aMeetingThatDivergesNamesItsClient() {
        Task wall = new Task() {
            @Override
            public int clients() {
                return N;
            }

            @Override
            public Layout layout() {
                return Layout.flat(1);
            }

            @Override
            public NDArray start(NDManager manager, RandomGenerator random) {
                return manager.create(new double[N][1]);
            }

            @Override
            public NDArray gradients(NDArray X, Batch batch) {
                double[][] g = new double[batch.clients().length][1];
                for (int r = 0; r < g.length; r++) g[r][0] = batch.clients()[r] == 5 ? Double.NaN : 0;
                return X.getManager().create(g);
            }

            @Override
            public Map<String, double[]> evaluate(NDArray X) {
                return Map.of();
            }
        };
        try (Simulation<?> loop = Simulation.of(ring(new GossipSgd(), wall, CLOCKS))) {
            String message = assertThrows(IllegalStateException.class, () -> loop.run(1000, t -> {}))
                    .getMessage();
            int round = loop.round();
            assertEquals(
                    "round " + (round + 1) + ": client 5's gradient has NaN; its model was finite in round " + round
                            + " (its examples or the loss may be at fault)",
                    message);
            assertEquals(0, SmallTasks.farthest(loop.models(), new double[1]));
            assertEquals(2L * round, loop.latest().messages());
        }
    }
}
