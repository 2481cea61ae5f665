package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.charts.Curves;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Task;
import grapevine.fixtures.Refusals;
import grapevine.fixtures.WrappedTask;
import grapevine.tasks.Quadratic;
import grapevine.training.EarlyStopping;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tuning, rankings, tables and stopping rules agree on which value is best. */
class MetricDirectionTest {
    /** Its score rises to 1 at the optimum, which the rate 1 reaches in one step. */
    private record Scored(String name) implements WrappedTask {
        @Override
        public Task inner() {
            return Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{1}, {1}});
        }

        @Override
        public Map<String, double[]> evaluate(NDArray X) {
            return Map.of(name, X.sub(1).square().neg().exp().toDoubleArray());
        }
    }

    private static Sweep on(String score) {
        return Sweep.of(Experiment.complete(2).task(new Scored(score))).seeds(0, 1);
    }

    private static Sweep tuning(String score) {
        return on(score).algorithm("SGD", e -> e.gossipSgd()).rates(0.1, 1, 1.5);
    }

    private static Sweep two(String score) {
        return on(score).algorithm("good", e -> e.gossipSgd(1)).algorithm("bad", e -> e.gossipSgd(0.1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"f1", "macroF1", "validationMacroAuc", "meanModelF1", "ownRecall", "adjustedRandIndex"})
    void aKnownScoreIsMaximisedWithoutAWarning(String score) {
        assertEquals(
                List.of(), warningsOf(() -> assertEquals(1, tuning(score).run(1).rate("SGD"))));
        assertTrue(new EarlyStopping(score, 1).maximize());
        String latex = two(score).run(1).latex();
        assertTrue(latex.contains("mathbf{1.0"), latex);
    }

    @Test
    void aSweepSaysOnceThatItGuessesUnlessItIsTold() {
        List<String> guess = List.of(
                "The sweep guesses that the lowest skill is best; say which is with highest(\"skill\") or lowest(\"skill\").");
        assertEquals(guess, warningsOf(() -> two("skill").run(1).run().relativeHeatMap()));
        assertEquals(guess, warningsOf(() -> two("skill").run(1).ranks("paper", 2, 1)));
        assertEquals(List.of(), warningsOf(() -> two("skill").run(1).table()));
        assertEquals(
                List.of(),
                warningsOf(() ->
                        assertEquals(1, tuning("skill").highest("skill").run(1).rate("SGD"))));
        assertEquals(
                1,
                warningsOf(() -> assertEquals(1, tuning("topAccuracy").run(1).rate("SGD")))
                        .size());
    }

    @Test
    void tuningByAScoreWithoutADirectionIsRefused() {
        Refusals.refused(
                "tuning needs to know which skill is best, got no direction; call highest(\"skill\") or lowest(\"skill\")",
                () -> tuning("skill").run(1));
    }

    @Test
    void ranksFollowTheMetricThatTheyShow() {
        for (Sweep sweep :
                List.of(two("accuracy").lowest("V"), two("f1"), two("skill").highest("skill"))) {
            List<JsonNode> lines = Words.curves(
                    StrictJson.read(sweep.run(1).ranks("paper", 0.9, 0.2).json()));
            assertEquals("good", lines.get(0).path("name").asText());
            for (String side : List.of("/y/0", "/y/1"))
                assertTrue(
                        lines.get(0).at(side).asDouble() > lines.get(1).at(side).asDouble());
        }
    }

    @Test
    void aScoreInPercentKeepsItsAxis() {
        History percent = new History(List.of(new Measurement(0, 0, 0, 0, Map.of("recall", new double[] {80}))));
        String json = Curves.of(Map.of("own task", percent), "recall", "rounds").json();
        assertTrue(StrictJson.read(json).at("/layout/yaxis/range/1").asDouble() >= 80);
    }
}
