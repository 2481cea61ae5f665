package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.KlAdam;
import grapevine.attacks.SignFlip;
import grapevine.charts.Chart;
import grapevine.consensus.TrimmedMean;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.data.Digits;
import grapevine.fixtures.ChartJson;
import grapevine.tasks.Quadratic;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The charts of a run that show its clients one by one, asked at the front door. */
class RunChartsTest {

    /** Where each client stands: its model's only coordinate. */
    private record Place() implements Metric {
        @Override
        public Map<String, double[]> measure(Snapshot snapshot) {
            return Map.of("place", snapshot.models().toDoubleArray());
        }
    }

    private static Run run(Experiment experiment) {
        double[][] curvature = {{1}, {1}, {1}, {1}}, center = {{1}, {2}, {3}, {4}};
        return experiment
                .task(Quadratic.of(curvature, center))
                .gossipSgd(0.1)
                .metric(new Place())
                .run(3);
    }

    @Test
    void aRunIsShownClientByClientAsLinesAndAsAFilm() {
        try (Run run = run(Experiment.ring(4))) {
            String lines = run.trajectories("place").toString();
            assertEquals(
                    "Chart: place of each client, and the mean (dashed): GossipSgd, ring(4) (client 0, client 1, client 2, client 3, mean)",
                    lines);
            assertTrue(run.film("place").json().contains("\"frames\""));
            double[] last = run.history().last().values().get("place");
            assertTrue(Arrays.stream(last).distinct().count() > 1); // not the same number four times
        }
    }

    @Test
    void aNumberOfAllClientsIsNoTrajectoryAndNoFilm() {
        try (Run run = run(Experiment.ring(4))) {
            Exception lines = assertThrows(IllegalArgumentException.class, () -> run.trajectories("consensusDistance"));
            assertEquals(
                    "trajectories(metric) needs a metric with one number per client (4), got consensusDistance with 1; "
                            + "chart(\"consensusDistance\") draws it",
                    lines.getMessage());
            Exception film = assertThrows(IllegalArgumentException.class, () -> run.film("consensusDistance"));
            assertEquals(
                    "film(metric) needs a metric with one number per client (4), got consensusDistance with 1; "
                            + "chart(\"consensusDistance\") draws it",
                    film.getMessage());
        }
    }

    @Test
    void theTitleSaysWhatAllRunsShareAndTheLegendWhatTheyDoNot() {
        Experiment ring = Experiment.ring(4).data(new Digits(100, 50, 0)).model("softmax");
        Experiment mild = ring.dirichlet(1), harsh = ring.dirichlet(0.1).channel(c -> c.drop(0.1));
        assertEquals("accuracy over rounds: digits, ring(4), Dirichlet(1.0), softmax", title(mild, mild.klAdam()));
        assertEquals("accuracy over rounds: digits, ring(4), drop(0.1), Dirichlet(0.1)", title(harsh, harsh.klAdam()));
        assertEquals("accuracy over rounds: GossipSgd, digits, ring(4), softmax", title(mild, harsh));
        assertEquals(
                "accuracy over rounds: GossipSgd with TrimmedMean, digits, softmax",
                title(Experiment.complete(5)
                        .data(new Digits(100, 50, 0))
                        .model("softmax")
                        .consensus(new TrimmedMean(1))
                        .attack(1, new SignFlip())));
    }

    private static String title(Experiment... experiments) {
        try (Comparison runs = Experiment.compare(experiments).run(0)) {
            return runs.chart().title();
        }
    }

    @Test
    void anAlgorithmKeepsItsColourUnderAnyNameAndInAnyOrder() throws Exception {
        Experiment ring = Experiment.ring(4).data(new Digits(100, 50, 0)).model("softmax");
        try (Comparison one = ring.compare(new KlAdam(), new GossipSgd()).run(0);
                Comparison other = ring.compare(new GossipSgd(), new KlAdam())
                        .names("a", "b")
                        .run(0)) {
            assertEquals(List.of("#0072B2", "#E69F00"), colors(one.chart()));
            assertEquals(List.of("#E69F00", "#0072B2"), colors(other.chart()));
        }
    }

    private static List<String> colors(Chart chart) throws Exception {
        return ChartJson.parse(chart.json()).path("data").findValues("line").stream()
                .map(line -> line.path("color").asText())
                .toList();
    }

    @Test
    void aMetricIsDrawnAgainstAnother() {
        try (Run run = run(Experiment.ring(4))) {
            assertEquals(
                    "Chart: consensus distance against error: GossipSgd, ring(4) (" + run.experiment() + ")",
                    run.chart("consensusDistance", "error").toString());
        }
    }
}
