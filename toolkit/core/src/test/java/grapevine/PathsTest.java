package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.Cbo;
import grapevine.algorithms.FedAvg;
import grapevine.charts.Chart;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.json.JsonNode;
import grapevine.core.Task;
import grapevine.tasks.GaussianMean;
import grapevine.tasks.Quadratic;
import grapevine.tasks.Rastrigin;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Paths on contours, against the closed forms of quadratic losses. */
class PathsTest {

    private static final double[][] CURVATURE = {{1, 4}, {4, 1}, {0.5, 2}}, CENTER = {{1, 8}, {9, 3}, {2, 1}};
    private static final Quadratic BOWLS = Quadratic.of(CURVATURE, CENTER);
    private static final Experiment DRIFT =
            Experiment.federated(3, 3).task(BOWLS).localSteps(5).algorithm(new FedAvg(0.1));

    private static List<double[]> points(Chart chart, String name) {
        List<double[]> points = new ArrayList<>();
        for (JsonNode trace : StrictJson.read(chart.json()).path("data"))
            for (int k = 0;
                    trace.path("name").asText().equals(name)
                            && k < trace.path("x").size();
                    k++)
                points.add(new double[] {
                    trace.path("x").path(k).asDouble(Double.NaN),
                    trace.path("y").path(k).asDouble(Double.NaN)
                });
        return points;
    }

    @Test
    void localStepsAndOptimaAreThoseOfTheFormulas() {
        Chart chart = DRIFT.run(1).paths();
        assertArrayEquals(BOWLS.optimum(), points(chart, "common optimum").get(0), 1e-3);
        for (int i = 0; i < 3; i++) {
            assertArrayEquals(CENTER[i], points(chart, "a client's own optimum").get(i), 1e-3);
            List<double[]> steps = points(chart, "latest steps of client " + i);
            assertEquals(6, steps.size());
            for (int h = 0; h <= 5; h++)
                for (int k = 0; k < 2; k++)
                    assertEquals(CENTER[i][k] * (1 - Math.pow(1 - 0.1 * CURVATURE[i][k], h)), steps.get(h)[k], 1e-3);
        }
        double[] best = BOWLS.optimum();
        DoubleSummaryStatistics level = points(chart, "contours").stream()
                .takeWhile(point -> !Double.isNaN(point[0]))
                .mapToDouble(point -> 5.5 * Math.pow(point[0] - best[0], 2) + 7 * Math.pow(point[1] - best[1], 2))
                .summaryStatistics();
        assertEquals(1, level.getMin() / level.getMax(), 0.05);
    }

    @Test
    void aPathGoesThroughItsForks() {
        Run first = DRIFT.run(2), fork = first.fork(e -> e.localSteps(1)).run(3);
        List<double[]> path = points(fork.paths(), "common model");
        assertEquals(6, path.size());
        assertArrayEquals(first.models()[0], path.get(2), 1e-3);
        assertArrayEquals(fork.models()[0], path.get(5), 1e-3);
    }

    @Test
    void aTaskWithOnlyGradientsHasItsOptimumAtTheMeanOfItsPoints() {
        Task task =
                GaussianMean.of(new double[][][] {{{0, 1}, {2, 1}}, {{4, 5}, {6, 1}}}, new double[][] {{2, 1}, {1, 2}});
        assertArrayEquals(
                new double[] {3, 2},
                points(Experiment.complete(2).task(task).run(2).paths(), "common optimum")
                        .get(0),
                1e-3);
    }

    @Test
    void theOptimumIsFoundAmongManyHollowsAndNotInventedInAFlatValley() {
        Run swarm = Experiment.complete(30)
                .task(new Rastrigin(30))
                .algorithm(new Cbo())
                .run(100);
        assertArrayEquals(new double[2], points(swarm.paths(), "common optimum").get(0), 1e-3);
        Task flat = Quadratic.of(new double[][] {{1, 0}, {2, 0}, {1, 0}}, CENTER);
        assertEquals(List.of(), points(DRIFT.task(flat).run(0).paths(), "common optimum"));
    }

    @Test
    void aFilmAlternatesBetweenLocalStepsAndExchanges() {
        Chart film = DRIFT.run(2).pathsFilm();
        assertEquals(
                List.of("0", "1, local steps", "1", "2, local steps", "2"),
                StrictJson.read(film.json()).path("frames").findValuesAsText("name"));
        assertThrows(IllegalArgumentException.class, () -> Chart.row(film, film));
    }

    @Test
    void otherNumbersOfParametersAreRefused() {
        Run run = Experiment.ring(3).consensusOnly().run(1);
        assertTrue(assertThrows(IllegalArgumentException.class, run::paths)
                .getMessage()
                .startsWith("paths() needs models of 2 parameters, got 1;"));
    }

    @Test
    void aCrashedClientTakesNoStep() {
        Chart chart = Experiment.ring(3)
                .task(BOWLS)
                .availability(a -> a.crash(1, 1))
                .run(3)
                .paths();
        assertEquals(
                List.of(2, 0),
                Stream.of(0, 1)
                        .map(i -> points(chart, "latest steps of client " + i).size())
                        .toList());
    }
}
