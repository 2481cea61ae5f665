package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.FedAvg;
import grapevine.charts.Chart;
import grapevine.core.Measurement;
import grapevine.data.Digits;
import grapevine.lab.setup.ClientSample;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** Of more than 100 clients, a random 100 are tested. */
@Tag("slow")
class ClientSampleTest {
    private static final Digits DIGITS = new Digits(480, 20, 0);
    private static final Experiment RING =
            Experiment.ring(120).data(DIGITS).model("softmax").batch(4);
    private static final String SAMPLE = "100 of 120 clients tested";

    @TempDir
    Path folder;

    private static void assertSays(Chart... charts) {
        for (Chart chart : charts)
            assertTrue(chart.title("").subtitle("").json().contains(SAMPLE), chart.toString());
    }

    private static void assertCounts(Table... tables) {
        for (Table table : tables)
            assertEquals(100, table.intColumn("clients_tested").get(0));
    }

    @Test
    void aRunAndAComparisonSayThatTheirScoresAreOfASample() {
        Run run = RING.run(2);
        assertEquals(List.of("loss_max is approximate: " + SAMPLE + "."), warningsOf(() -> List.of(
                        "loss_max", "loss_max", "meanModelLoss", "consensusDistance")
                .forEach(run::value)));
        Comparison both = run.compare(RING.seed(1).run(2));
        assertSays(run.chart("loss"), run.chart("loss_p90"), both.chart("loss_max"), both.chart("bytes", "loss"));
        assertCounts(run.table(), both.table());
    }

    @Test
    void equalScoresAreThoseOfAllClientsOnlyIfTheModelsAreEqual() {
        double[] equal = new double[100];
        for (double distance : new double[] {0, 0.5}) {
            var row = new Measurement(
                    1, 0, 0, 0, Map.of("accuracy", equal, "consensusDistance", new double[] {distance}));
            assertEquals(distance > 0 ? SAMPLE : "", ClientSample.words(RING.setup(), row, "accuracy"));
        }
    }

    @Test
    void aSweepSaysSoAlsoOfPublishedRuns() {
        Path file = folder.resolve("runs.csv");
        Sweep sweep = Sweep.of(RING).seeds(0).keep("loss_max");
        for (Results results :
                List.of(sweep.run(2).publish(file), sweep.reuse(file).run(2))) {
            assertEquals("loss_max (" + SAMPLE + ")", results.table("loss_max").name());
            assertEquals("meanModelLoss", results.table("meanModelLoss").name());
            assertTrue(results.latex("loss_max").contains(SAMPLE));
            assertSays(
                    results.plot("algorithm", "loss_max").chart(),
                    results.plot("round", "loss").chart());
            assertCounts(results.tidy());
        }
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
    }
}
