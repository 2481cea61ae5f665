package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Metric;
import grapevine.core.Round;
import grapevine.core.Snapshot;
import grapevine.core.arrays.NotFinite;
import grapevine.fixtures.ChartImage;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nothing is lost where a run diverges, also where no variable holds it. */
class DivergenceTest {
    private static final double[][] CURVATURE = {{1, 2}, {1, 2}, {1, 2}}, CENTER = {{1, 0}, {0, 1}, {1, 1}};

    /** |1 - 1e30 * 1|^k is beyond the largest double, 1.8e308, after 11 rounds. */
    private static final Experiment WILD = Experiment.ring(3)
            .task(Quadratic.of(CURVATURE, CENTER))
            .engine("Java")
            .gossipSgd(1e30)
            .evaluateEvery(4);

    private static Divergence divergence() {
        return assertThrows(Divergence.class, () -> WILD.run(50));
    }

    @Test
    void theErrorSaysHowToGetAtTheRun() {
        Divergence divergence = divergence();
        try (Run run = divergence.run()) {
            assertEquals(
                    "round 11: client 0's model has infinity; it was finite in round 10 (learningRate 1.0E30 may be too"
                            + " large); Run.failed() is the run at round 10",
                    divergence.getMessage());
            assertTrue(divergence.getCause() instanceof NotFinite);
            assertSame(run, Run.failed());
        }
        assertEquals(
                "Run.failed() needs a run that failed, got none; run(rounds) returns one that succeeds",
                assertThrows(IllegalStateException.class, Run::failed).getMessage(),
                "a closed run is kept by nobody");
    }

    @Test
    void theRunIsReadShownSavedAndResumedAtItsLastFiniteRound(@TempDir Path folder) {
        try (Run run = divergence().run()) {
            assertEquals(10, run.rounds());
            assertEquals(
                    "[0, 4, 8, 10]",
                    run.history().rows().stream()
                            .map(row -> row.round())
                            .toList()
                            .toString());
            for (double[] model : run.models()) assertTrue(Arrays.stream(model).allMatch(Double::isFinite));
            assertTrue(run.value("consensusDistance") >= 0);
            assertEquals(4, run.table().rowCount());
            // The error is a sum of squares, which overflows before the models do.
            assertArrayEquals(new double[] {0, 4}, new ChartImage(run.chart("error")).markers("x"));
            Path file = folder.resolve("run");
            run.save(file).csv(folder.resolve("run.csv"));
            try (Run resumed = WILD.resume(file)) {
                assertArrayEquals(run.models(), resumed.models());
                assertEquals(
                        "round 11: client 0's model has infinity; it was finite in round 10 (learningRate 1.0E30 may be"
                                + " too large); Run.failed() is the run at round 10",
                        assertThrows(Divergence.class, () -> resumed.run(1)).getMessage());
            }
        }
    }

    @Test
    void aRunThatFailsOtherwiseIsKeptToo() {
        Experiment failing = WILD.gossipSgd(0.1).metric(Metric.of("odd", s -> {
            if (s.models().getDouble(0, 0) > 0.3) throw new ArithmeticException("on purpose");
            return 1;
        }));
        assertEquals(
                "on purpose",
                assertThrows(ArithmeticException.class, () -> failing.run(50)).getMessage());
        try (Run run = Run.failed()) {
            assertEquals(8, run.rounds());
        }
    }

    /** Throws an error once, when it is asked for something for the {@code left}-th time. */
    record Full(Error error, int[] left) implements Algorithm<Full.State>, Metric {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            work();
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            work();
            return new State(round.mix(state.models()));
        }

        @Override
        public Map<String, double[]> measure(Snapshot snapshot) {
            work();
            return Map.of("full", new double[] {1});
        }

        private void work() {
            if (--left[0] == 0) throw error;
        }
    }

    static Stream<Error> errors() {
        return Stream.of(new OutOfMemoryError("on purpose"), new StackOverflowError());
    }

    @ParameterizedTest
    @MethodSource("errors")
    void aRunThatHasNoMemoryLeftIsKeptToo(Error error) {
        divergence(); // an older run, which is not the one that is asked for
        Experiment talk = Experiment.ring(3).task(Agreement.from(1, 2, 4)).evaluateEvery(1);
        Experiment inRound7 = talk.algorithm(new Full(error, new int[] {1 + 7}));
        Experiment afterRound7 = talk.metric(new Full(error, new int[] {1 + 7}));
        for (Experiment full : List.of(inRound7, afterRound7)) {
            assertSame(error, assertThrows(Error.class, () -> full.run(20)));
            try (Run run = Run.failed();
                    Run whole = talk.run(20)) {
                assertEquals(full, run.experiment());
                assertEquals(full == inRound7 ? 6 : 7, run.rounds());
                assertArrayEquals(whole.models(), run.run(20 - run.rounds()).models());
            }
        }
    }

    @Test
    void aComparisonThatHasNoMemoryLeftIsKeptToo() {
        Error error = new OutOfMemoryError("on purpose");
        Experiment talk = Experiment.ring(3).task(Agreement.from(1, 2, 4));
        Experiment full = talk.algorithm(new Full(error, new int[] {1 + 7}));
        assertSame(error, assertThrows(Error.class, () -> Experiment.compare(talk, full)
                .run(20)));
        try (Comparison compared = Comparison.failed()) {
            assertEquals(
                    "[20, 6]",
                    compared.runs().values().stream().map(Run::rounds).toList().toString());
            assertEquals(full, Run.failed().experiment());
        }
    }

    @Test
    void aSweepGoesOnAfterARunThatHadNoMemory() {
        Results results = Sweep.of(Experiment.ring(3).task(Agreement.from(1, 2, 4)))
                .algorithm("full", e -> e.algorithm(new Full(new StackOverflowError(), new int[] {1 + 7})))
                .algorithm("gossip", e -> e.gossipSgd())
                .seeds(0)
                .run(20);
        assertEquals("java.lang.StackOverflowError", results.failures().getString(0, "full"));
        assertFalse(Double.isNaN(results.mean("", "gossip", "V")));
        assertThrows(IllegalStateException.class, Run::failed);
    }

    @Test
    void theSameErrorAgainWhileTheRunIsShownHidesNothing() {
        Error error = new OutOfMemoryError("Java has one for all");
        Experiment full = WILD.metric(Metric.of("full", s -> {
            if (s.models().getDouble(0, 0) != 0) throw error;
            return 1;
        }));
        assertSame(error, assertThrows(Error.class, () -> full.gossipSgd(0.1).run(20)));
        Run.failed().close();
    }

    @Test
    void noOlderRunIsTakenForOneThatNeverBegan() {
        divergence();
        Experiment none = WILD.algorithm(new Full(new OutOfMemoryError("on purpose"), new int[] {1}));
        assertThrows(OutOfMemoryError.class, () -> none.run(1));
        assertThrows(IllegalStateException.class, Run::failed);
    }

    @Test
    void aMetricThatFailsAtTheLastFiniteRoundDoesNotHideTheDivergence() {
        Experiment failing = WILD.evaluateEvery(100).metric(Metric.of("odd", s -> {
            if (Math.abs(s.models().getDouble(0, 0)) > 1) throw new ArithmeticException("on purpose");
            return 1;
        }));
        Divergence divergence = assertThrows(Divergence.class, () -> failing.run(50));
        try (Run run = divergence.run()) {
            assertEquals(
                    "on purpose",
                    assertThrows(ArithmeticException.class, run::history).getMessage());
        }
    }

    @Test
    void aComparisonKeepsAllItsRuns() {
        Divergence divergence = assertThrows(Divergence.class, () -> Experiment.compare(WILD, WILD.gossipSgd(0.1))
                .run(20));
        try (Comparison compared = Comparison.failed()) {
            assertEquals(
                    "GossipSgd(1.0E30), round 11: client 0's model has infinity; it was finite in round 10"
                            + " (learningRate 1.0E30 may be too large); Comparison.failed() has all runs",
                    divergence.getMessage());
            assertEquals(
                    "[10, 20]",
                    compared.runs().values().stream().map(Run::rounds).toList().toString());
            assertSame(compared.runs().get("GossipSgd(1.0E30)"), divergence.run());
            assertArrayEquals(
                    new double[] {0, 4, 0, 4, 8, 12, 16, 20}, new ChartImage(compared.chart("error")).markers("x"));
        }
        assertEquals(
                "Comparison.failed() needs a comparison that failed, got none; run(rounds) returns one that"
                        + " succeeds",
                assertThrows(IllegalStateException.class, Comparison::failed).getMessage());
    }

    @Test
    void aSweepSaysWhereItDivergedAndKeepsNoRun() {
        Results results = Sweep.of(WILD)
                .algorithm("wild", e -> e)
                .algorithm("tame", e -> e.gossipSgd(0.1))
                .seeds(0)
                .run(20);
        assertEquals("diverged", results.table("error").getString(0, "wild"));
        assertEquals(
                "round 11: client 0's model has infinity; it was finite in round 10 (learningRate 1.0E30 may be too"
                        + " large)",
                results.failures().getString(0, "wild"));
        assertFalse(Double.isNaN(results.mean("", "tame", "error")));
        assertThrows(IllegalStateException.class, Run::failed);
    }
}
