package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.Metric;
import grapevine.tasks.Quadratic;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sweeps that save what they measured. The seconds that runs took tell whether they were done anew. */
class SavedRunsTest {
    private static final Experiment BOWL = Experiment.ring(3)
            .task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{0}, {1}, {2}}))
            .evaluateEvery(1);

    @TempDir
    private Path folder;

    private Path file() {
        return folder.resolve("new/runs.json");
    }

    private Sweep sweep() {
        return Sweep.of(BOWL)
                .algorithm("SGD", e -> e.gossipSgd())
                .rates(0.1, 0.2, 0.3)
                .seeds(0, 1)
                .saveTo(file());
    }

    private static List<Double> seconds(Results results, String algorithm) {
        var table = results.tidy();
        return table.where(table.stringColumn("algorithm").isEqualTo(algorithm))
                .doubleColumn("seconds")
                .asList();
    }

    @Test
    void aRunThatWasSavedIsNotDoneAgain() {
        Results first = sweep().run(4), second = sweep().run(4);
        assertEquals(seconds(first, "SGD"), seconds(second, "SGD"));
        assertEquals(first.tidy().toString(), second.tidy().toString());
        assertEquals(first.rates().toString(), second.rates().toString());
        assertEquals(first.chart().json(), second.chart().json());
    }

    @Test
    void aLongerSweepDoesWhatIsMissing() {
        List<Double> before = seconds(sweep().run(4), "SGD");
        Results more =
                sweep().algorithm("Adam", e -> e.euclideanAdam()).seeds(0, 1, 2).run(4);
        assertEquals(before, seconds(more, "SGD").subList(0, before.size()));
        assertEquals(before.size() / 2 * 3, seconds(more, "Adam").size());
    }

    @Test
    void otherRoundsRatesAndMeasurementsAreOtherRuns() {
        List<Double> before = seconds(sweep().run(4), "SGD");
        assertNotEquals(before, seconds(sweep().run(5), "SGD").subList(0, 5));
        assertNotEquals(before, seconds(sweep().rates(0.05).run(4), "SGD"));
        assertEquals(before, seconds(sweep().run(4), "SGD")); // and all stay
    }

    @Test
    void aDivergedRunStaysDiverged() {
        Sweep wild = Sweep.of(BOWL)
                .algorithm("SGD", e -> e.gossipSgd(1e200))
                .seeds(0)
                .saveTo(file());
        String first = wild.run(9).failures().toString();
        assertEquals(first, wild.run(9).failures().toString());
        assertEquals("diverged", wild.run(9).table().getString(0, 0));
    }

    @Test
    void aRunWithALambdaIsDoneEachTimeSinceItsCodeMayHaveChanged() {
        Sweep own = sweep().algorithm("mine", e -> e.gossipSgd().metric(Metric.of("one", snapshot -> 1)));
        Results first = own.run(4), second = own.run(4);
        assertEquals(seconds(first, "SGD"), seconds(second, "SGD"));
        assertNotEquals(seconds(first, "mine"), seconds(second, "mine"));
    }

    @Test
    void twoSweepsShareAFile() {
        Sweep other = Sweep.of(BOWL)
                .algorithm("Adam", e -> e.euclideanAdam())
                .seeds(0)
                .saveTo(file());
        Results first = Insides.unstarted(sweep(), 4); // has read the file before the other one writes
        List<Double> adam = seconds(other.run(4), "Adam"), sgd = seconds(first.run(), "SGD");
        assertEquals(adam, seconds(other.run(4), "Adam"));
        assertEquals(sgd, seconds(sweep().run(4), "SGD"));
    }

    @Test
    void aFailingWriteLosesNoResults() throws Exception {
        Results results = Insides.unstarted(sweep(), 4);
        Files.delete(file());
        Files.createDirectories(file()); // nothing can be written there now
        results.run();
        assertEquals(results.size(), results.done());
        Files.delete(file());
        results.run();
        assertEquals(seconds(results, "SGD"), seconds(sweep().run(4), "SGD"));
    }

    @Test
    void filesThatAreNoneAreRefusedAndStay() throws Exception {
        refused("saveTo(...) needs a value, got null", () -> sweep().saveTo((Path) null));
        Path empty = Files.createFile(folder.resolve("empty.json"));
        assertEquals(2, sweep().rates(0.1).saveTo(empty).run(1).done());
        assertTrue(Files.size(empty) > 0);
        Path below = empty.resolve("runs.json");
        assertTrue(assertThrows(
                        UncheckedIOException.class, () -> sweep().saveTo(below).run(4))
                .getMessage()
                .startsWith("saveTo(path) needs a place that can be written, got " + below + ": "));
        Path other = Files.writeString(folder.resolve("other.json"), "[{}, 3]");
        refused(
                "saveTo(path) needs a new file or one that it wrote, got " + other
                        + ", which is damaged or something else",
                () -> sweep().saveTo(other).run(4));
        assertEquals("[{}, 3]", Files.readString(other));
    }
}
