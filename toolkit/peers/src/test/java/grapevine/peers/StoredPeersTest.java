package grapevine.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import grapevine.core.Measurement;
import grapevine.inference.TrainedModel;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans, throwaway keys and checkpoints that a release wrote; toolkit/core/src/test/resources/stored has the script. */
class StoredPeersTest {
    private static final Path STORED = Path.of("src/test/resources/stored");
    private static final String FOURTH_RELEASE = "7711a0ec",
            FIFTH_RELEASE = "0.5.0",
            SIXTH_RELEASE = "0.6.0",
            SEVENTH_RELEASE = "0.7.0",
            NINTH_RELEASE = "0.9.0";
    private static final List<String> SITES = List.of("north", "south");

    /** A checkpoint belongs to its plan's fingerprint, which covers the ports. So these cannot be chosen freely. */
    private static final List<Integer> PORTS = List.of(27711, 27712);

    /** Tests of several checkouts take turns by holding this port. */
    private static final int LOCK_PORT = 27710;

    @TempDir
    Path folder;

    /** How a site ended in the release. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    private record Ending(double[] model, List<Measurement> history) {}

    static List<String> sinceFifth() {
        return "yes".equals(System.getenv("LAB_LONG"))
                ? List.of(FIFTH_RELEASE, SIXTH_RELEASE, SEVENTH_RELEASE)
                : List.of(FIFTH_RELEASE);
    }

    private static Path file(String release, String name) {
        return STORED.resolve(release).resolve(name);
    }

    private static <T> T noted(String release, String name, Class<T> type) throws IOException {
        Gson gson = new Gson();
        return gson.fromJson(
                gson.fromJson(Files.readString(file(release, "noted.json")), JsonObject.class)
                        .get(name),
                type);
    }

    private Path copyKey(String release, String site) throws IOException {
        return Files.copy(file(release, site + "-test.key"), folder.resolve(site + ".key"));
    }

    @ParameterizedTest
    @ValueSource(strings = {FOURTH_RELEASE, FIFTH_RELEASE, SIXTH_RELEASE, SEVENTH_RELEASE, NINTH_RELEASE})
    void aKeyFindsItsSiteInPlansThatKeepTheirFingerprints(String release) throws IOException {
        for (int i = 0; i < SITES.size(); i++) {
            Path key = copyKey(release, SITES.get(i));
            assertEquals(noted(release, "publicKeys", String[].class)[i], Peers.newKey(key));
            for (String plan : List.of("table.plan", "private.plan", "code.plan")) {
                Peer peer = Peers.join(file(release, plan), key);
                assertEquals(SITES.get(i), peer.name());
                assertTrue(peer.toString().contains(noted(release, plan, String.class)), plan);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "table, new, 0",
        "table, stopped, 3",
        "code, new, 0",
        "code, stopped, 3",
        "private, new, 0",
        "private, stopped, 3",
        "private, killed, 3",
        "private, deleted, 0",
        "private, finished, 5"
    })
    void sitesKeepTheirMeasurementsAndEndAsInTheirRelease(String plan, String state, int storedRows) throws Exception {
        assertComplete(FOURTH_RELEASE, plan, state, storedRows);
    }

    @ParameterizedTest
    @CsvSource({"required, behind, 2", "private, deleted, 0"})
    void sitesGoOnWithTheirKeptMessagesAndLedgers(String plan, String state, int storedRows) throws Exception {
        assertComplete(FIFTH_RELEASE, plan, state, storedRows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "private"})
    void sitesGoOnWithAPlanOfFormat3(String plan) throws Exception {
        assertComplete(NINTH_RELEASE, plan, "stopped", 3);
    }

    /** The folder, the plan, the state in which its sites were stored, and their rows of measurements. */
    static List<Arguments> laterStates() {
        List<Arguments> states = new ArrayList<>();
        for (String release : List.of(FIFTH_RELEASE, SIXTH_RELEASE, SEVENTH_RELEASE)) {
            for (String plan : List.of("table", "code", "required", "private")) {
                states.add(Arguments.of(release, plan, "new", 0));
                states.add(Arguments.of(release, plan, "stopped", 3));
            }
            states.add(Arguments.of(release, "private", "killed", 3));
            states.add(Arguments.of(release, "private", "finished", 5));
            states.add(Arguments.of(release + "/upgraded", "table", "stopped", 4));
            states.add(Arguments.of(release + "/upgraded", "private", "stopped", 4));
        }
        for (String release : List.of(SIXTH_RELEASE, SEVENTH_RELEASE)) {
            states.add(Arguments.of(release, "required", "behind", 2));
            states.add(Arguments.of(release, "private", "deleted", 0));
            states.add(Arguments.of(release + "/upgraded-0.5.0", "table", "stopped", 4));
            states.add(Arguments.of(release + "/upgraded-0.5.0", "private", "stopped", 4));
            states.add(Arguments.of(release + "/own-code", "code", "new", 0));
            states.add(Arguments.of(release + "/own-code", "code", "stopped", 3));
        }
        states.add(Arguments.of(NINTH_RELEASE, "code", "stopped", 3));
        return states;
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("laterStates")
    void sitesOfLaterReleasesEndAsTheyDidThere(String release, String plan, String state, int storedRows)
            throws Exception {
        assertComplete(release, plan, state, storedRows);
    }

    /** To these releases, both tables were the stored one. Today the last row is an example, or is refused. */
    @ParameterizedTest
    @ValueSource(strings = {FOURTH_RELEASE, FIFTH_RELEASE})
    void aSiteGoesOnWithoutALastRowThatItsReleaseSkippedByName(String release) throws IOException {
        PathUtils.copyDirectory(file(release, "table-stopped"), folder);
        Peer peer = Peers.join(file(release, "table.plan"), copyKey(release, "north"));
        String rows = Files.readString(file(release, "north.csv"));
        for (String table :
                List.of(rows.replaceAll("(?m)^", "note,") + "Average,11,clay,no\n", rows + "Total,clay,no\n"))
            TestSites.assertSays(
                    "Its checkpoint has 6 rounds",
                    peer.data(Files.writeString(folder.resolve("north.csv"), table))
                            .preview());
    }

    @ParameterizedTest
    @MethodSource("sinceFifth")
    void finishedSitesRememberWhoSkippedRounds(String release) throws Exception {
        for (PeerRun run : assertEndsAsNoted(release, "table", "skipped", Integer.MAX_VALUE)) {
            assertFalse(run.complete());
            assertTrue(run.toString().contains("south skipped 3 rounds from round 4 to 6"), run.toString());
        }
    }

    @ParameterizedTest
    @MethodSource("sinceFifth")
    void aPlanKeepsItsOutboundSiteAndRequiresAllSites(String release) throws IOException {
        Peer south = Peers.join(file(release, "required.plan"), copyKey(release, "south"));
        assertTrue(
                south.toString()
                        .contains(noted(release, "required.plan", String.class)
                                + ", which has 12 rounds and requires all sites."),
                south.toString());
        assertThrows(IllegalArgumentException.class, () -> south.listen("127.0.0.1"));
    }

    @ParameterizedTest
    @CsvSource({"north, what this key has sent without DpSgd", "all-peers, for the examples of every client"})
    void aModelKeepsItsEpsilonAndWhatThatCovers(String name, String covers) throws IOException {
        for (String release : sinceFifth()) {
            TrainedModel model = TrainedModel.load(file(release, name + ".safetensors"));
            assertEquals(
                    noted(release, name + ".epsilon", Double.class),
                    model.epsilon().orElseThrow());
            assertTrue(model.toString().contains(covers), model.toString());
        }
    }

    private void assertComplete(String release, String plan, String state, int storedRows) throws Exception {
        for (PeerRun run : assertEndsAsNoted(release, plan, state, storedRows))
            assertTrue(run.complete(), run.toString());
    }

    /** The noise of private rounds is secret, so of those only epsilon can be compared. */
    private List<PeerRun> assertEndsAsNoted(String release, String plan, String state, int storedRows)
            throws Exception {
        if (!state.equals("new")) PathUtils.copyDirectory(file(release, plan + "-" + state), folder);
        Ending[] endings = noted(release, plan + "-" + state, Ending[].class);
        boolean repeatable = !plan.equals("private") || state.equals("finished");
        List<PeerRun> runs = run(release, plan);
        for (int i = 0; i < SITES.size(); i++) {
            PeerRun run = runs.get(i);
            List<Measurement> expected = endings[i].history(),
                    actual = run.history().rows();
            assertEquals(expected.size(), actual.size());
            for (int k = 0; k < expected.size(); k++) {
                Measurement row = expected.get(k);
                if (k < storedRows) assertRestored(row, actual.get(k));
                else if (release.equals(FOURTH_RELEASE)
                        && state.equals("deleted")) // it priced a count without its rate too low
                assertTrue(actual.get(k).mean("epsilon") > row.mean("epsilon"));
                else assertValues(row, actual.get(k), repeatable ? row.values().keySet() : Set.of("epsilon"), 1e-4);
            }
            if (repeatable) assertArrayEquals(endings[i].model(), run.models()[0], 1e-4);
        }
        return runs;
    }

    /** The seconds tell a restored measurement from one that was computed again. */
    private static void assertRestored(Measurement expected, Measurement actual) {
        assertEquals(expected.seconds(), actual.seconds(), "seconds");
        assertEquals(expected.bytes(), actual.bytes(), "bytes");
        assertValues(expected, actual, expected.values().keySet(), 0);
    }

    private static void assertValues(Measurement expected, Measurement actual, Set<String> metrics, double tolerance) {
        assertEquals(expected.round(), actual.round(), "round");
        for (String metric : metrics)
            assertArrayEquals(
                    expected.values().get(metric),
                    actual.values().get(metric),
                    tolerance,
                    metric + " at round " + expected.round());
    }

    @ParameterizedTest
    @ValueSource(strings = {FOURTH_RELEASE, FIFTH_RELEASE, SIXTH_RELEASE, SEVENTH_RELEASE, NINTH_RELEASE})
    void theModelOfASitePredictsWhatItDid(String release) throws IOException {
        double[][] expected = noted(release, "north.safetensors", double[][].class);
        double[][] actual = TrainedModel.load(file(release, "north.safetensors"))
                .predict(file(release, "sample.csv"))
                .numbers();
        assertEquals(expected.length, actual.length);
        for (int row = 0; row < expected.length; row++) assertArrayEquals(expected[row], actual[row], 1e-5);
    }

    private List<PeerRun> run(String release, String plan) throws Exception {
        List<Callable<PeerRun>> peers = new ArrayList<>();
        for (String site : SITES) {
            Peer peer = Peers.join(file(release, plan + ".plan"), copyKey(release, site));
            peers.add((plan.equals("code") ? peer.acceptCode() : peer.data(file(release, site + ".csv")))
                    .waitUpTo(TestSites.LONGER_THAN_A_TEST)::run);
        }
        ServerSocket lock = bindOnceFree(LOCK_PORT);
        ExecutorService threads = Executors.newFixedThreadPool(SITES.size());
        try (lock) {
            for (int port : PORTS) bindOnceFree(port).close(); // so that no site calls another program
            List<PeerRun> runs = new ArrayList<>();
            for (Future<PeerRun> run : threads.invokeAll(peers)) runs.add(run.get());
            return runs;
        } finally {
            threads.shutdownNow();
        }
    }

    private static ServerSocket bindOnceFree(int port) throws IOException {
        while (true) {
            try {
                return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } catch (BindException taken) {
                try {
                    Thread.sleep(100);
                } catch (InterruptedException hung) {
                    throw new IOException("the stored plans need the port " + port + " of loopback", taken);
                }
            }
        }
    }
}
