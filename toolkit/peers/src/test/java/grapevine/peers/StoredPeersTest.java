package grapevine.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans, throwaway keys and checkpoints that a release wrote; toolkit/core/src/test/resources/stored has the script. */
@Tag("slow")
@Timeout(300)
class StoredPeersTest {
    private static final Path STORED = Path.of("src/test/resources/stored/7711a0ec");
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

    private static <T> T noted(String name, Class<T> type) throws IOException {
        Gson gson = new Gson();
        return gson.fromJson(
                gson.fromJson(Files.readString(STORED.resolve("noted.json")), JsonObject.class)
                        .get(name),
                type);
    }

    private Path copyKey(String site) throws IOException {
        return Files.copy(STORED.resolve(site + "-test.key"), folder.resolve(site + ".key"));
    }

    @Test
    void aKeyFindsItsSiteInPlansThatKeepTheirFingerprints() throws IOException {
        for (int i = 0; i < SITES.size(); i++) {
            Path key = copyKey(SITES.get(i));
            assertEquals(noted("publicKeys", String[].class)[i], Peers.newKey(key));
            for (String plan : List.of("table.plan", "private.plan", "code.plan")) {
                Peer peer = Peers.join(STORED.resolve(plan), key);
                assertEquals(SITES.get(i), peer.name());
                assertTrue(peer.toString().contains(noted(plan, String.class)), plan);
            }
        }
    }

    /** The noise of private rounds is secret, so of those only epsilon can be compared. */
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
        if (!state.equals("new")) PathUtils.copyDirectory(STORED.resolve(plan + "-" + state), folder);
        Ending[] endings = noted(plan + "-" + state, Ending[].class);
        boolean repeatable = !plan.equals("private") || state.equals("finished");
        List<PeerRun> runs = run(plan);
        for (int i = 0; i < SITES.size(); i++) {
            PeerRun run = runs.get(i);
            assertTrue(run.complete());
            List<Measurement> expected = endings[i].history(),
                    actual = run.history().rows();
            assertEquals(expected.size(), actual.size());
            for (int k = 0; k < expected.size(); k++) {
                Measurement row = expected.get(k);
                if (k < storedRows) assertRestored(row, actual.get(k));
                else if (state.equals("deleted")) // the release priced a count without its rate too low
                assertTrue(actual.get(k).mean("epsilon") > row.mean("epsilon"));
                else assertValues(row, actual.get(k), repeatable ? row.values().keySet() : Set.of("epsilon"), 1e-4);
            }
            if (repeatable) assertArrayEquals(endings[i].model(), run.models()[0], 1e-4);
        }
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

    @Test
    void theModelOfASitePredictsWhatItDid() throws IOException {
        double[][] expected = noted("north.safetensors", double[][].class);
        double[][] actual = TrainedModel.load(STORED.resolve("north.safetensors"))
                .predict(STORED.resolve("sample.csv"))
                .numbers();
        assertEquals(expected.length, actual.length);
        for (int row = 0; row < expected.length; row++) assertArrayEquals(expected[row], actual[row], 1e-5);
    }

    private List<PeerRun> run(String plan) throws Exception {
        List<Callable<PeerRun>> peers = new ArrayList<>();
        for (String site : SITES) {
            Peer peer = Peers.join(STORED.resolve(plan + ".plan"), copyKey(site));
            peers.add(
                    (plan.equals("code") ? peer.acceptCode() : peer.data(STORED.resolve(site + ".csv"))).waitUpTo(60)
                            ::run);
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

    private static ServerSocket bindOnceFree(int port) throws IOException, InterruptedException {
        for (int tries = 1; ; tries++) {
            try {
                return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } catch (BindException taken) {
                if (tries == 1200)
                    throw new IOException("the stored plans need the port " + port + " of loopback", taken);
                Thread.sleep(100);
            }
        }
    }
}
