package grapevine;

import static grapevine.ExperimentTest.SMALL;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Measurement;
import grapevine.core.Metric;
import grapevine.core.Round;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When and what a run measures. */
class MeasurementsTest {
    @Test
    void aMetricOfOnesOwnIsMeasured() {
        try (Run run = SMALL.metric(Metric.of("norm", s -> s.models().norm().getFloat()))
                .run(1)) {
            assertTrue(run.value("norm") > 0);
            assertEquals("norm", run.table().column("norm").name());
        }
    }

    @Test
    void aRunIsMeasuredEarlyAndThenInEveryTenthRound() {
        Experiment talk = Experiment.ring(3).task(Agreement.from(1, 2, 4));
        assertEquals(List.of(0, 1, 2, 5, 10, 20, 24), rounds(talk));
        assertEquals(List.of(0, 10, 20, 24), rounds(talk.evaluateEvery(10)));
    }

    private static List<Integer> rounds(Experiment experiment) {
        try (Run run = experiment.run(24)) {
            return run.history().rows().stream().map(Measurement::round).toList();
        }
    }

    @Test
    void measuringChangesNothing() {
        try (Run often = SMALL.evaluateEvery(1).run(5);
                Run seldom = SMALL.evaluateEvery(100).run(5)) {
            assertArrayEquals(often.models(), seldom.models());
        }
    }

    @Test
    void theMetricsAreTheirFormulas() {
        // three clients in two dimensions at (0, 0), (3, 0), (0, 3): mean (1, 1), squared distances 2, 5, 5
        double[][] there = {{0, 0}, {3, 0}, {0, 3}};
        Quadratic task = Quadratic.of(new double[][] {{1, 1}, {1, 1}, {1, 1}}, there);
        try (Run run =
                Experiment.complete(3).task(task).algorithm(new Pinned(1)).run(1)) {
            assertEquals(12, run.value("V"), 1e-12);
            assertEquals(Math.sqrt(4), run.value("consensusDistance"), 1e-12);
            assertEquals(6, run.value("E_t"), 1e-12);
            assertEquals(0, run.value("meanModelError"), 1e-12);
            assertEquals(4, run.value("error"), 1e-12);
        }
    }

    /** Goes to its center in one step, and hears nobody. */
    record Pinned(double learningRate) implements Algorithm<Pinned.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            return new State(state.models().sub(round.gradients(state.models())));
        }
    }

    @Test
    void theStartIsAConsensusWithoutRounding() {
        try (Run run = SMALL.model("mlp(64)").engine("PyTorch").run(0)) {
            assertEquals(0, run.value("E_t"));
            assertTrue(run.run(1).value("E_t") > 0);
        }
    }
}
