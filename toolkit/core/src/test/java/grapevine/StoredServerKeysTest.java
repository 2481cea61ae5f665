package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import com.google.gson.JsonNull;
import grapevine.algorithms.Scaffold;
import grapevine.checkpoint.Checkpoint;
import grapevine.checkpoint.CheckpointWriter;
import grapevine.core.Measurement;
import grapevine.data.Points2d;
import grapevine.fixtures.ForgedRuns;
import grapevine.fixtures.StoredFiles;
import grapevine.graph.GraphSequence;
import grapevine.graph.Topology;
import grapevine.internal.saving.JobParcel;
import grapevine.internal.saving.ListedNeighbors;
import grapevine.internal.saving.Parcel;
import grapevine.internal.saving.RunIdentity;
import grapevine.internal.saving.SettingsJson;
import grapevine.internal.saving.StoredKey;
import grapevine.machine.internal.fusion.SparseRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Releases up to 0.7.0 hashed all neighbours of a server's clients, and all their rows. What they stored is still found. */
class StoredServerKeysTest {
    private static final Experiment SERVER = Experiment.federated(12, 3)
            .data(new Points2d("moons", 2, 0.2, 60, 20, 1))
            .model("mlp(300)")
            .engine("PyTorch")
            .algorithm(new Scaffold(0.1));

    @TempDir
    private Path folder;

    private static StoredKey key(int clients) {
        return RunIdentity.key(
                Experiment.federated(clients, 2)
                        .consensusOnly()
                        .engine("PyTorch")
                        .setup(),
                "",
                "");
    }

    private static Sweep sweep(Experiment base, long... seeds) {
        return Sweep.of(base).algorithm("it", e -> e).seeds(seeds);
    }

    /** The names are those that the code with the lists gave. */
    @ParameterizedTest
    @CsvSource({
        "2, 6fb846d3-ccd6-3457-8de2-c0bbf4f05f2b",
        "12, 2ea3ea1d-ba5b-3604-9b48-af7e52dfde92",
        "101, b40ede54-15c5-374d-9f5a-90ca51a320ff",
        "10001, c655004d-83a0-3845-bb21-d471c2d7bc76"
    })
    void aKeyFindsItsEarlierName(int clients, String earlier) {
        assertEquals(earlier, key(clients).among(Set.of(earlier)).name());
        assertEquals(
                key(clients).name(),
                key(clients).among(Set.of(earlier, key(clients).name())).name());
    }

    private static Experiment scheduled() {
        return Experiment.federated(12, 2)
                .consensusOnly()
                .engine("PyTorch")
                .graphs(new GraphSequence(Topology.served(12, 11, 0), Topology.served(12), Topology.served(12, 5)));
    }

    /** The name is the one that the code with the lists gave. */
    @Test
    void theKeyOfListedParticipantsFindsItsEarlierName() {
        String earlier = "5d9b8fd0-3121-3ba9-bb2d-38a20557baff";
        assertEquals(
                earlier,
                RunIdentity.key(scheduled().setup(), "", "")
                        .among(Set.of(earlier))
                        .name());
    }

    @Test
    void aRunWithListedParticipantsGoesOnFromEitherForm() throws IOException {
        Path file = folder.resolve("today.run");
        try (Run run = scheduled().run(2)) {
            run.save(file);
            String name = "\"served(12, [5])\",\"neighbors\":";
            Path earlier = ForgedRuns.replaced(
                    file, name + "\"served\"", name + "[[5],[5],[5],[5],[5],[],[5],[5],[5],[5],[5],[5]]");
            run.run(4);
            for (Path saved : List.of(file, earlier))
                try (Run alone = Run.resume(saved);
                        Run known = scheduled().resume(saved)) {
                    assertArrayEquals(run.models(), alone.run(4).models());
                    assertArrayEquals(run.models(), known.run(4).models());
                }
        }
    }

    @Test
    void aStoreOfTodaysNamesIsNotSearchedForTheEarlierOne() {
        StoredKey key = new StoredKey(key(12).name(), null, Set.of(), () -> null, () -> null, false, () -> {
            throw new AssertionError("it hashes the lists");
        });
        assertSame(key, key.among(Set.of(key(13).name())));
    }

    /** The folder's name is the one that the code with the lists gave. */
    @Test
    void aRunComesBackToItsFolderForTensorBoard() throws IOException {
        Path earlier = Files.createDirectory(folder.resolve("it,seed=1-b285b82ab2"));
        sweep(SERVER.tensorBoard(folder), 1).run(1);
        assertEquals(List.of(earlier.toFile()), List.of(folder.toFile().listFiles()));
        assertTrue(earlier.toFile().list().length > 0);
    }

    @Test
    void aReusedRunIsPublishedUnderItsEarlierName() throws IOException {
        Path earlier = folder.resolve("earlier.csv"), again = folder.resolve("again.csv");
        sweep(SERVER, 1).run(1).publish(earlier);
        Cell waiting = sweep(SERVER, 1).on((ready, answered) -> {}).run(1).all().get(0);
        StoredKey key = waiting.ready().get(0).job().publishedKey();
        String listed = key.listed().get().name();
        Files.writeString(earlier, Files.readString(earlier).replace(key.name(), listed));
        assertEquals(0, sweep(SERVER, 1).reuse(earlier).run(1).publish(again).computed());
        assertTrue(Files.readString(again).contains(listed));
        assertFalse(Files.readString(again).contains(key.name()));
    }

    @Test
    void waitingJobsKeepTheirNumbers() throws IOException {
        Path file = folder.resolve("sweep.jobs");
        List<byte[]> earlier = new ArrayList<>();
        sweep(SERVER, 1, 2)
                .on((ready, answered) -> earlier.addAll(ListedNeighbors.inJobs(Set.of(12), ready)))
                .run(1);
        Files.write(file, Parcel.pack(earlier.toArray()));
        sweep(SERVER, 2).on(Cluster.file(file)).run(1);
        Object[] jobs = Parcel.unpack(Files.readAllBytes(file));
        assertEquals(2, jobs.length);
        assertEquals(
                JobParcel.of(earlier.get(0)).name(),
                JobParcel.of((byte[]) jobs[0]).name());
        new JobFile(file).run(1);
        assertEquals(1, sweep(SERVER, 2).on(Cluster.file(file)).run(1).done());
    }

    /** The hash depends on the processor's rounding, so it is computed here as those releases did. */
    @Test
    void aForkGoesOnFromACheckpointThatBeganWithTheHashOfAllRows() throws IOException {
        Path file = folder.resolve("fork.run");
        try (Run parent = SERVER.run(2)) {
            String earlier;
            try (Run fork = parent.fork(e -> e.batch(2).checkpointEvery(1, file))) {
                earlier = hashOfAllRows(fork.simulation().checkpoint(JsonNull.INSTANCE));
                fork.run(2);
            }
            String today = Checkpoint.read(file)
                    .experiment()
                    .getAsJsonObject()
                    .get(RunIdentity.START)
                    .getAsString();
            Files.move(ForgedRuns.replaced(file, today, earlier), file, StandardCopyOption.REPLACE_EXISTING);
            String said = StoredFiles.notes(() ->
                    parent.fork(e -> e.batch(2).checkpointEvery(1, file)).run(2).close());
            assertTrue(said.contains("goes on from round 4"), said);
        }
    }

    private static String hashOfAllRows(CheckpointWriter now) {
        MessageDigest digest = DigestUtils.getSha256Digest();
        DigestUtils.updateDigest(
                digest, now.round() + " " + now.bytes() + " " + now.state().time());
        for (NDArray array : now.arrays().values())
            digest.update((SparseRows.of(array).isPresent() ? array.duplicate() : array).toByteBuffer());
        for (Measurement row : now.history())
            DigestUtils.updateDigest(digest, SettingsJson.GSON.toJson(new TreeMap<>(row.values())));
        return HexFormat.of().formatHex(digest.digest());
    }
}
