package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import grapevine.base.files.Journal;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.trials.Job;
import grapevine.lab.trials.RunPlaces;
import grapevine.lab.trials.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sweep that is killed has saved every run that it finished. */
class SweepJournalTest {
    private static final Experiment RING = Experiment.ring(3).consensusOnly();

    @TempDir
    Path folder;

    private Sweep killedAfterTwoOfThreeRuns(Path file) {
        RunStore saved = new RunStore(RunPlaces.here().with(RunPlaces::file).to(file), new ReuseCheck());
        for (int seed = 0; seed < 2; seed++) {
            Job job = new Job("", RING.seed(seed).setup(), "", 2, Job.UNLIMITED);
            saved.get(job, job::run);
        }
        return Sweep.of(RING).algorithm("a", e -> e).saveTo(file);
    }

    @Test
    void finishedRunsAreNotRepeatedAndEndUpInTheFile() {
        Sweep sweep = killedAfterTwoOfThreeRuns(folder.resolve("sweep.json"));
        assertEquals(0, sweep.seeds(0).run(2).computed());
        assertFalse(Files.exists(folder.resolve(".sweep.json.journal")));
        assertEquals(1, sweep.run(2).computed());
    }

    @Test
    void deletingTheFileComputesAllAgain() throws IOException {
        Sweep sweep = killedAfterTwoOfThreeRuns(folder.resolve("sweep.json"));
        Files.delete(folder.resolve("sweep.json"));
        assertEquals(3, sweep.run(2).computed());
    }

    @Test
    void aLineThatIsCutOffAnywhereCostsNoOther() throws IOException {
        Journal journal = new Journal(folder.resolve("a"));
        Path file = folder.resolve(".a.journal");
        journal.append("first");
        int first = (int) Files.size(file);
        journal.append("Zoë 李");
        byte[] both = Files.readAllBytes(file);
        for (int length = first; length < both.length; length++) {
            Files.write(file, Arrays.copyOf(both, length));
            journal.append("third");
            assertEquals(List.of("first", "third"), journal.lines());
        }
    }
}
