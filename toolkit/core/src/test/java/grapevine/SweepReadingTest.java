package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.LocalOnly;
import grapevine.charts.Chart;
import grapevine.core.Metric;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Results say what they show, and warn where a reader would draw a wrong conclusion. */
class SweepReadingTest {
    /** A round sends 6 messages of 8 bytes. */
    private static final Experiment RING =
            Experiment.ring(3).task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{0}, {1}, {2}}));

    private static Sweep sweep() {
        return Sweep.of(RING.metric(Metric.of("tiny", now -> 2e-7)))
                .algorithm("SGD", e -> e)
                .algorithm("alone", e -> e.algorithm(new LocalOnly()))
                .seeds(0, 1);
    }

    @Test
    void aTableNamesItsMetricAndShowsTinyNumbers() {
        Results results = sweep().run(2);
        assertEquals("tiny", results.table("tiny").name());
        assertEquals("2.0e-07 ± 0.0e+00", results.table("tiny").getString(0, "SGD"));
    }

    @Test
    void aSweepWarnsIfTheRoundsEndBeforeTheBytesAreSpent() {
        assertEquals(
                List.of("SGD, seed 0 (and 1 more): its 3 rounds spent only 30 % of the bytes of untilBytes; give it"
                        + " more rounds to compare at equal cost."),
                warningsOf(() -> sweep().untilBytes(480).run(3)));
        assertEquals(List.of(), warningsOf(() -> sweep().untilBytes(480).run(10)));
        assertEquals(List.of(), warningsOf(() -> sweep().untilBytes(90).run(10)));
    }

    @Test
    void aSweepWarnsIfTheBytesDoNotPayForOneRound() {
        assertEquals(
                List.of("SGD, seed 0 (and 1 more): its first round costs more than the bytes of untilBytes, so its"
                        + " scores are those of untrained models."),
                warningsOf(() -> sweep().untilBytes(40).run(3)));
    }

    @Test
    void aSweepLeavesAFileAloneThatIsNoText(@TempDir Path folder) throws IOException {
        byte[] bytes = {'P', 'K', 3, 4, (byte) 0xff};
        Path file = Files.write(folder.resolve("x.run"), bytes);
        Exception refusal = assertThrows(IllegalArgumentException.class, () -> sweep().saveTo(file.toString())
                .run(1));
        assertTrue(refusal.getMessage().endsWith("which is damaged or something else"), refusal.getMessage());
        assertArrayEquals(bytes, Files.readAllBytes(file));
    }

    @Test
    void aClaimWarnsIfTheRoundsEndBeforeTheBytesAreSpent() {
        Contender rival = Contender.of("long", RING, 20).untilBytes(480);
        Claim claim = Claim.that("short is better")
                .system(Contender.of("short", RING, 3).untilBytes(480))
                .rival(rival)
                .control(rival)
                .floor(Contender.of("alone", RING.algorithm(new LocalOnly()), 3))
                .lowest("error")
                .budget("bytes")
                .untuned()
                .seeds(0);
        assertEquals(
                List.of("short: its 3 rounds spent only 30 % of the bytes of untilBytes; give it more rounds to compare"
                        + " at equal cost."),
                warningsOf(claim::run));
    }

    @Test
    void aCommonLegendDoesNotNameTheCurveOfAPanelWithoutOne() {
        Run run = RING.run(5);
        String row = Chart.row(run.chart("loss"), run.trajectories("loss")).json();
        assertTrue(row.contains("(b) client 1"), row);
    }
}
