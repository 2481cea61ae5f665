package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.fixtures.ForgedRuns;
import grapevine.fixtures.StoredFiles;
import grapevine.graph.GraphSequence;
import grapevine.graph.Topology;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.migration.OldKeys;
import grapevine.lab.store.RunIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Releases up to 0.7.0 hashed all neighbours of a server's clients. What they stored is still found. */
class StoredServerKeysTest {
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
        assertEquals(
                Optional.of(new OldKeys.Found(earlier, true, false)),
                new OldKeys(Set.of(earlier), null).find(key(clients)));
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
        assertTrue(new OldKeys(Set.of(earlier), null)
                .find(RunIdentity.key(scheduled().setup(), "", ""))
                .isPresent());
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
    void aStoreIsSearchedOnlyForTheGraphsThatItsCallsName() {
        Set<String> earlier = Set.of("2ea3ea1d-ba5b-3604-9b48-af7e52dfde92");
        assertTrue(new OldKeys(earlier, name -> "Experiment.federated(12, 2)")
                .find(key(12))
                .isPresent());
        assertTrue(new OldKeys(earlier, name -> "Experiment.federated(13, 2)")
                .find(key(12))
                .isEmpty());
    }

    @Test
    void aReusedRunIsSavedUnderTodaysKeyAndPublishedUnderItsEarlierName() throws IOException {
        Path saved = Files.copy(StoredFiles.file("0.7.0", "stragglers.json"), folder.resolve("sweep.json"));
        Path published = StoredFiles.file("0.7.0", "stragglers.csv"), again = folder.resolve("again.csv");
        try (Run run = Run.resume(StoredFiles.file("0.7.0", "deadline.run"))) {
            Sweep sweep = sweep(run.experiment(), 1);
            assertEquals(0, sweep.saveTo(saved).run(2).computed());
            assertTrue(Files.readString(saved).matches("(?s).*\"run\":\"\\w{8}_.*"));
            assertEquals(0, sweep.reuse(published).run(2).publish(again).computed());
            String key = Files.readAllLines(again).get(1).replaceAll(".*\",([^,]{13}),.*", "$1");
            assertTrue(Files.readString(published).contains("," + key + ","), key);
        }
    }
}
