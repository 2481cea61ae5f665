package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import grapevine.core.Schedule;
import grapevine.lab.clusters.JobFile;
import grapevine.tasks.Quadratic;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A sweep in a job file, done by the commands that it prints. */
class JobFileTest {
    /** Does what sbatch does with an array of one task. */
    private static final String SBATCH = "sbatch() { SLURM_ARRAY_TASK_ID=${1#--array=} sh -c \"$6\"; }\n";

    private static final Sweep BOWL = Sweep.of(
            Experiment.ring(3).task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{0}, {1}, {2}})));

    @TempDir
    Path folder;

    private String printed;

    private Path file() {
        return Path.of("").toAbsolutePath().relativize(folder.resolve("it's my $$weep.jobs"));
    }

    private Results run(Sweep sweep) {
        PrintStream before = System.out;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        try {
            return sweep.on(Cluster.file(file())).run(3);
        } finally {
            System.setOut(before);
            printed = out.toString(StandardCharsets.UTF_8);
        }
    }

    /** Pastes a printed command into a shell in another folder, and returns what it says. */
    private String paste(int command, int status) throws IOException, InterruptedException {
        String line =
                printed.lines().filter(some -> some.startsWith("    ")).toList().get(command);
        return start(new ProcessBuilder("sh", "-c", SBATCH + line), status);
    }

    /** Does what Kubernetes does with the printed command in the pod of an index. */
    private String startPod(int index, int status) throws IOException, InterruptedException {
        String[] words = new Gson().fromJson(printed.split("command: ", 2)[1].split("\n", 2)[0], String[].class);
        ProcessBuilder pod = new ProcessBuilder(
                Stream.of(words).map(word -> word.replace("$$", "$")).toList());
        pod.environment().put("JOB_COMPLETION_INDEX", Integer.toString(index));
        return start(pod, status);
    }

    private String start(ProcessBuilder command, int status) throws IOException, InterruptedException {
        Process shell = command.directory(Files.createDirectories(folder.resolve("a/b/c/d/e/f/g/h"))
                        .toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(status, shell.waitFor(), said);
        return said;
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs a POSIX shell")
    @Tag("slow")
    void thePrintedCommandsWorkAsPrintedAndAFailedJobExitsWithOne() throws Exception {
        Sweep sweep = BOWL.algorithm("wild", e -> e.gossipSgd(1e200))
                .algorithm("broken", e -> e.algorithm(new SweepTest.Broken(1)))
                .seeds(0);
        run(sweep);
        paste(0, 0);
        assertEquals("diverged", run(sweep).table().getString(0, 0));
        assertTrue(paste(1, 1).contains("job 1 failed: "));
        assertEquals("failed", run(sweep).table().getString(0, 1));
        assertTrue(run(sweep).hasChart(), "nothing waits, so the cell reports that no run succeeded");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs a POSIX shell")
    @Tag("slow")
    void thePodsOfAnIndexedJobDoJustTheWaitingJobs() throws Exception {
        Sweep sweep = BOWL.algorithm("SGD", e -> e.gossipSgd()).seeds(0, 1, 2, 3, 4);
        run(sweep);
        assertTrue(printed.contains("completions: 5\n"), printed);
        assertEquals("", startPod(1, 0));
        run(sweep);
        assertTrue(printed.contains("waiting: 0,2-4.") && printed.contains("completions: 4\n"), printed);
        startPod(2, 0);
        run(sweep);
        assertTrue(printed.contains("waiting: 0,2,4."), printed);
    }

    /** Fails while a file exists. */
    record FailsWith(Path file) implements Schedule {
        @Override
        public double factor(int round) {
            if (Files.exists(file)) throw new IllegalStateException("out of order");
            return 1;
        }
    }

    @Test
    void aJobThatFailsWhenStartedAgainKeepsItsResult() throws IOException {
        Path fault = folder.resolve("fault");
        Sweep sweep =
                BOWL.algorithm("SGD", e -> e.schedule(new FailsWith(fault))).seeds(0);
        run(sweep);
        JobFile.work(file(), 0, Cluster::answer);
        Files.createFile(fault);
        assertTrue(JobFile.work(file(), 0, Cluster::answer).text().contains("out of order"));
        Files.delete(fault);
        assertEquals(sweep.run(3).mean("SGD", "error"), run(sweep).mean("SGD", "error"));
    }

    @Test
    void waitingJobsAreNoErrorAndKeepTheirNumbers() throws IOException {
        Sweep sweep = BOWL.algorithm("SGD", e -> e.gossipSgd()).seeds(0, 1, 2, 3);
        Files.writeString(file(), "no job file");
        Results waiting = run(sweep);
        assertEquals("no job file", Files.readString(Path.of(file() + ".kept", "1-unknown")));
        assertFalse(waiting.hasChart());
        String error = assertThrows(IllegalStateException.class, waiting::chart).getMessage();
        assertTrue(error.endsWith("they wait for the cluster, and run() takes its answers"), error);

        JobFile.work(file(), 1, Cluster::answer);
        run(sweep.seeds(0, 1, 2, 3, 4));
        assertTrue(printed.contains("sbatch --array=0,2-4 "), printed);
        for (int n : new int[] {0, 2, 3, 4}) JobFile.work(file(), n, Cluster::answer);
        assertEquals(5, run(sweep.seeds(0, 1, 2, 3, 4)).done());
    }
}
