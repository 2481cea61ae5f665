package grapevine;

import static grapevine.fixtures.StoredFiles.notes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.lab.store.Parcel;
import grapevine.lab.store.RunResult;
import grapevine.lab.store.SavedRuns;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that are read, merged and replaced lose nothing if several processes or threads do so at once. */
class SharedFilesTest {
    private static final int EACH = 40, ROUNDS = 200;

    @TempDir
    Path folder;

    private static void save(Path file, String name) {
        SavedRuns saved = new SavedRuns(file);
        saved.add(name, new RunResult(name, 0, null, "diverged", null));
        saved.write();
    }

    private static boolean has(Path file, String name) {
        return !new SavedRuns(file).get(name).isEmpty();
    }

    /** Says that it is ready, waits for the end of its input, and saves runs to a file. */
    static final class Saver {
        public static void main(String[] args) throws IOException {
            System.out.write(1);
            System.out.flush();
            System.in.readAllBytes();
            for (int k = 0; k < EACH; k++) save(Path.of(args[0]), args[1] + k);
        }
    }

    @Test
    @Tag("slow")
    void twoProcessesKeepAllRunsOfASweepFile() throws IOException, InterruptedException {
        Path file = folder.resolve("sweep.json");
        together(Saver.class, file, "a", "b");
        assertEquals(
                EACH,
                IntStream.range(0, EACH)
                        .filter(k -> has(file, "a" + k) && has(file, "b" + k))
                        .count());
    }

    /** Lets a process for each name begin at the same moment. */
    private static void together(Class<?> main, Path file, String... names) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<Process> savers = new ArrayList<>();
        try {
            for (String name : names)
                savers.add(new ProcessBuilder(
                                java,
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                main.getName(),
                                "" + file,
                                name)
                        .redirectError(Redirect.DISCARD)
                        .start());
            for (Process saver : savers) assertEquals(1, saver.getInputStream().read());
            for (Process saver : savers) saver.getOutputStream().close();
            for (Process saver : savers) assertEquals(0, saver.waitFor());
        } finally {
            savers.forEach(Process::destroyForcibly);
        }
    }

    /** Says that it is ready, waits for the end of its input, and saves a run after every second round. */
    static final class Checkpointing {
        static Experiment experiment(String seed) {
            return Experiment.ring(4).consensusOnly().seed(Long.parseLong(seed));
        }

        public static void main(String[] args) throws IOException {
            Run run = experiment(args[1]).checkpointEvery(2, args[0]).run(0);
            System.out.write(1);
            System.out.flush();
            System.in.readAllBytes();
            run.run(ROUNDS);
        }
    }

    @Test
    @Tag("slow")
    void twoProcessesShareACheckpointAndEachFindsItsOwnAgain() throws IOException, InterruptedException {
        Path file = folder.resolve("long.run");
        together(Checkpointing.class, file, "0", "1");
        for (String seed : List.of("0", "1")) {
            Run again = Checkpointing.experiment(seed).checkpointEvery(2, file).run(ROUNDS);
            assertEquals(ROUNDS, Insides.of(again).skipped());
            assertArrayEquals(Checkpointing.experiment(seed).run(ROUNDS).models(), again.models());
        }
    }

    @Test
    @Tag("slow")
    void aRunThatIsResumedWhileAnotherSavesHasTheModelsOfItsRound() {
        Path file = folder.resolve("long.run");
        Experiment slow = Experiment.ring(30).consensusOnly();
        Run saving = slow.checkpointEvery(1, file).run(1);
        CompletableFuture<Run> other = CompletableFuture.supplyAsync(() -> saving.run(ROUNDS));
        List<Run> resumed = new ArrayList<>();
        do resumed.add(Run.resume(file));
        while (!other.isDone() && resumed.size() < EACH);
        other.join();
        for (Run run : resumed) assertArrayEquals(slow.run(run.rounds()).models(), run.models());
    }

    @Test
    void twoSweepsThatShareAJobKeepAllJobsOfTheirFile() throws IOException {
        Path file = folder.resolve("sweep.jobs");
        CompletableFuture<Void> other = CompletableFuture.runAsync(() -> addJobs(file, (byte) 1));
        addJobs(file, (byte) 2);
        other.join();
        assertEquals(1 + 2 * EACH, Parcel.unpack(Files.readAllBytes(file)).length);
    }

    private static void addJobs(Path file, byte sweep) {
        for (byte k = 0; k < EACH; k++) {
            List<byte[]> jobs = List.of(new byte[] {0}, new byte[] {sweep, k});
            Cluster.file(file).run(() -> jobs, (job, answer) -> {});
        }
    }

    @Test
    void anInterruptedSweepStillSavesItsRuns() {
        Path file = folder.resolve("sweep.json");
        Thread.currentThread().interrupt();
        try {
            save(file, "a");
        } finally {
            assertTrue(Thread.interrupted());
        }
        assertTrue(has(file, "a"));
    }

    @Test
    void aFileThatCannotBeLockedIsSavedWithAWarning() throws IOException {
        Path file = Files.createFile(folder.resolve("sweep.json"));
        Files.createDirectory(folder.resolve(".sweep.json.lock"));
        assertTrue(notes(() -> save(file, "a")).startsWith(file + " was written without a lock"));
        assertTrue(has(file, "a"));
    }
}
