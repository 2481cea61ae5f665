package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.FedAvg;
import grapevine.base.Facades;
import grapevine.charts.Chart;
import grapevine.data.Digits;
import grapevine.data.Points2d;
import grapevine.metrics.TrainingLoss;
import grapevine.training.LocalLayers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Row;
import tech.tablesaw.api.Table;

/** Of more than 100 clients, a random 100 are tested for the curves, and all for the final numbers. */
@Tag("slow")
class ClientSampleTest {
    private static final Digits DIGITS = new Digits(480, 20, 0);
    private static final Experiment RING =
            Experiment.ring(120).data(DIGITS).model("softmax").batch(4);
    private static final String SAMPLE = "sample of 100 clients";

    @TempDir
    Path folder;

    private static void assertSays(Chart... charts) {
        for (Chart chart : charts) assertTrue(chart.json().contains(SAMPLE), chart.toString());
    }

    private static void assertCounts(Table... tables) {
        for (Table table : tables)
            assertEquals(100, table.numberColumn("clients_tested").max());
    }

    private static double[] losses(Run run) {
        return Facades.inside(run)
                .simulation()
                .read(now -> now.task().evaluate(now.models()))
                .get("loss");
    }

    @Test
    void finalNumbersAreThoseOfAllClients() {
        Run run = RING.run(2);
        var all = DoubleStream.of(losses(run)).summaryStatistics();
        assertEquals(120, all.getCount());
        assertEquals(List.of(), warningsOf(() -> assertEquals(all.getMax(), run.value("loss_max"), 1e-6)));
        assertEquals(all.getAverage(), run.value("loss"), 1e-6);
        assertArrayEquals(losses(run), run.clients().doubleColumn("loss").asDoubleArray(), 1e-6);
        assertEquals(120, run.measure(new TrainingLoss()).rowCount());
    }

    @Test
    void finalNumbersLeaveOutOnlyCrashedClients() {
        Experiment crashing = RING.availability(a -> a.crash(1, 3));
        Run run = crashing.run(2);
        double[] losses = losses(run);
        double mean = (DoubleStream.of(losses).sum()
                        - losses[run.history().last().crashed().clients().get(0)])
                / 119;
        assertEquals(mean, run.value("loss"), 1e-6);
        Table clients = Sweep.of(crashing).seeds(0).run(2).clients();
        assertEquals(119, clients.rowCount());
        for (Row row : clients) assertEquals(losses[row.getInt("client")], row.getDouble("loss"), 1e-6);
    }

    @Test
    void aRunAndAComparisonSayThatTheirCurvesAreOfASample() {
        Run run = RING.run(2);
        Comparison both = run.compare(RING.seed(1).run(2));
        assertSays(run.chart("loss"), run.chart("loss_p90"), both.chart("loss_max"), both.chart("bytes", "loss"));
        assertCounts(run.table(), both.table());
    }

    @Test
    void aSweepHasTheFinalNumbersOfAllClientsAlsoFromPublishedRuns() {
        Path file = folder.resolve("runs.csv");
        Sweep sweep = Sweep.of(RING).seeds(0).keep("loss_max");
        Results computed = sweep.run(2).publishCurves(file);
        double worst = RING.run(2).value("loss_max");
        for (Results results : List.of(computed, sweep.reuse(file).run(2))) {
            assertEquals("loss_max", results.table("loss_max").name());
            assertEquals(
                    "" + (float) worst,
                    results.table("loss_max", loss -> "" + (float) loss).getString(0, 0));
            assertSays(results.plot("round", "loss").chart());
            assertCounts(results.tidy());
        }
        assertEquals(120, computed.clients().rowCount());
    }

    @Test
    void clientsThatAllHoldTheServersModelNeedNoRemark() {
        Run run = Experiment.federated(120, 4)
                .data(DIGITS)
                .model("softmax")
                .algorithm(new FedAvg())
                .run(2);
        assertEquals(List.of(), warningsOf(() -> run.value("accuracy_min")));
        assertFalse(run.table().containsColumn("clients_tested"));
        assertEquals(0, run.clients().doubleColumn("accuracy").countMissing());
    }

    @Test
    void clientsThatHaveNeverTakenPartAreScoredAsEachWouldBe() {
        try (Run run = Experiment.federated(150, 3)
                .data(new Points2d("moons", 2, 0.2, 600, 40, 1))
                .model("mlp(400)")
                .batch(2)
                .algorithm(new FedAvg(0.3))
                .trainWith(new LocalLayers(1))
                .run(3)) {
            double[] each = run.measure(now -> Map.of(
                            "each",
                            now.task().evaluate(now.models().duplicate()).get("loss")))
                    .doubleColumn("each")
                    .asDoubleArray();
            assertTrue(DoubleStream.of(each).distinct().count() > 5);
            assertArrayEquals(each, run.clients().doubleColumn("loss").asDoubleArray(), 1e-5);
        }
    }
}
