package grapevine;

import static grapevine.fixtures.StoredFiles.LATEST;
import static grapevine.fixtures.StoredFiles.SINCE_SIXTH;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.notes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.channel.ConstantTime;
import grapevine.checkpoint.parts.KeptCopies;
import grapevine.fixtures.StoredCells;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A cell goes on from the checkpoint that it wrote in a release. No correction concerns these runs. */
class StoredCheckpointsTest {
    /** Its models are exact in binary, and so are the same on every processor. */
    static final Experiment EXACT = Experiment.complete(2)
            .task(Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{3}, {-1}}))
            .gossipSgd(0.25);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource(SINCE_SIXTH)
    void aRunUntilATimeFindsItsCheckpoint(String release) throws IOException {
        assertFinds(release, "long.run", path -> EXACT.timing(t -> t.compute(new ConstantTime(1)))
                .checkpointEvery(3, path)
                .until(7));
    }

    @ParameterizedTest
    @MethodSource(SINCE_SIXTH)
    void aRunOnATableFindsItsKeptCopy(String release) throws IOException {
        assertFinds(release, "long.run.kept/2-round-6.run", path -> StoredRunsTest.RING
                .checkpointEvery(3, path)
                .run(6));
    }

    @ParameterizedTest
    @MethodSource(SINCE_SIXTH)
    void aForkFindsItsKeptCopy(String release) throws IOException {
        try (Run parent = EXACT.run(2)) {
            assertFinds(release, "long.run.kept/3-round-6.run", path -> parent.fork(
                            e -> e.learningRate(0.125).checkpointEvery(3, path))
                    .run(4));
        }
    }

    @Test
    void cellsWithAForkATableOrOwnCodeGoOnFromTheCheckpointsOfTheLatestRelease() throws IOException {
        try (StoredCells cells = new StoredCells(LATEST + "-cell")) {
            for (String name : List.of("checkpoint", "checkpoint-fork", "checkpoint-table", "own-checkpoint")) {
                Path copy = Files.copy(file(LATEST, name + ".run"), folder.resolve(name + ".run"));
                String call = "checkpointed.get(\"%s\").apply(java.nio.file.Path.of(java.net.URI.create(\"%s\")))"
                        .formatted(name, copy.toUri());
                String said = notes(() -> cells.value(Run.class, call).close());
                assertTrue(said.contains("goes on from round 6"), said);
            }
        }
    }

    private void assertFinds(String release, String name, Function<Path, Run> cell) throws IOException {
        Path stored = file(release, "checkpoints"), path = folder.resolve("long.run");
        PathUtils.copyDirectory(stored, folder);
        try (Run run = cell.apply(path)) {
            assertEquals(seconds(stored.resolve(name)), seconds(run), "it goes on from " + name);
        }
        assertEquals(3, runsAt(stored.resolve("long.run")).size());
        assertTrue(runsAt(path).containsAll(runsAt(stored.resolve("long.run"))), "no run is lost");
        assertEquals("no run\n", Files.readString(folder.resolve("long.run.kept/1-unknown")));
    }

    private static List<Double> runsAt(Path path) throws IOException {
        List<Double> runs = new ArrayList<>(List.of(seconds(path)));
        for (Path copy : new KeptCopies(path).runs()) runs.add(seconds(copy));
        return runs;
    }

    private static Double seconds(Path saved) {
        try (Run run = Run.resume(saved)) {
            return seconds(run);
        }
    }

    /** They tell a restored measurement from one that was computed again. */
    private static Double seconds(Run run) {
        return run.history().rows().stream()
                .filter(row -> row.round() == 5)
                .findFirst()
                .orElseThrow()
                .seconds();
    }
}
