package grapevine;

import static grapevine.SweepFactorsTest.BOWLS;
import static grapevine.SweepFactorsTest.DIGITS;
import static grapevine.fixtures.Refusals.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.figure.StrictJson;
import grapevine.graph.Topology;
import grapevine.tasks.Agreement;
import grapevine.training.MetricAbove;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** Statistics over the clients, numbers of the experiment, and costs until a target. */
class DerivedMetricsTest {
    private static final Experiment VALUES =
            Experiment.ring(4).task(Agreement.from(1, 9, 3, 7)).evaluateEvery(1);
    private static final String TARGET = "rounds until error <= 0.01";

    @TempDir
    Path folder;

    @Test
    void aRunHasNumPysStatisticsAndTheGapOfItsRing() {
        try (Run run = VALUES.run(0)) {
            assertArrayEquals(
                    new double[] {1, 9, 5, Math.sqrt(10), 1.6, 2.0 / 3, 2, 4},
                    Stream.of(
                                    "value_min",
                                    "value_max",
                                    "value_median",
                                    "value_std",
                                    "value_p10",
                                    "spectralGap",
                                    "degree",
                                    "clients")
                            .mapToDouble(run::value)
                            .toArray(),
                    1e-12);
        }
    }

    @Test
    void stoppingRulesAndChartsTakeThem() { // the lowest value is 1, 13/3, 41/9
        try (Run run = VALUES.run(0).until(new MetricAbove("value_min", 4.5));
                Comparison both = Experiment.compare(VALUES, VALUES.topology(Topology.complete(4)))
                        .run(2)) {
            assertEquals(2, run.rounds());
            assertEquals(2 * 8 * 8, run.value("bytes until value_min >= 4.5"));
            for (Chart chart : List.of(run.chart("value_min"), both.chart("value_min")))
                assertEquals(
                        41.0 / 9,
                        StrictJson.read(chart.json()).at("/data/0/y/2").asDouble(),
                        1e-9);
        }
    }

    @Test
    void aCrashedClientIsNotTheWorst() {
        try (Run run = VALUES.availability(a -> a.crash(0, 0)).run(0)) {
            assertEquals(3, run.value("value_min"));
        }
    }

    @Test
    void aTargetThatIsNotReachedSaysSoAndCanBeTunedFor() {
        Table rounds = Sweep.of(BOWLS)
                .vary("eta", Experiment::learningRate, 0.1, 0.5)
                .seeds(0)
                .run(6)
                .table(TARGET);
        assertEquals(List.of("target missed", "4"), rounds.stringColumn(1).asList());
        Sweep tuned = Sweep.of(BOWLS).rates(0.125, 0.25).lowest(TARGET).seeds(0);
        assertEquals(1, tuned.run(3).publish(folder.resolve("runs.csv")).rate("Gossip SGD"));
        assertEquals(0, tuned.reuse(folder.resolve("runs.csv")).run(3).computed());
    }

    @Test
    void theWorstClientIsScoredOnAllTestExamplesAndNeverTakenFromAMean() {
        Sweep sweep = Sweep.of(DIGITS.evaluateOn(10)).seeds(0, 1), keeping = sweep.keep("loss_max");
        Path means = folder.resolve("means.csv"), kept = folder.resolve("kept.csv");
        Results computed = sweep.run(3).publishCurves(means);
        assertTrue(refusal(() -> sweep.reuse(means).run(3).table("loss_max")).endsWith("keep(\"loss_max\")"));
        assertThrows(
                IllegalArgumentException.class,
                () -> Curves.of(Map.of("", computed.average("Gossip SGD")), "loss_max", "rounds"));
        assertEquals(2, keeping.reuse(means).run(3).publishCurves(kept).computed());
        assertEquals(
                "rounds until loss < 9 (test sample of 10)",
                computed.table("rounds until loss < 9").name());
        assertEquals(
                "not in the stored runs",
                sweep.reuse(means).seeds(0, 2).run(3).table("loss_max").getString(0, 0));
        Results read = keeping.reuse(kept).run(3);
        assertEquals(0, read.computed());
        try (Run whole = DIGITS.run(3)) {
            for (Results results : List.of(computed, read))
                assertEquals(whole.history().last().max("loss"), results.values("Gossip SGD", "loss_max")[0], 1e-9);
        }
    }
}
