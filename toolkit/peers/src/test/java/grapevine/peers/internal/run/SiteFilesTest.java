package grapevine.peers.internal.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.peers.internal.wire.Outbox;
import grapevine.peers.internal.wire.PeerStopped;
import grapevine.privacy.DpSgd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The ledger and the outbox on disk. */
class SiteFilesTest {
    private static final DpSgd PRIVACY = new DpSgd(1, 2);

    @TempDir
    Path folder;

    private PeerFiles files(int plan) {
        var site = new PlanFile.Site("north", null, "ab".repeat(32), 100);
        return PeerFiles.ofSite(
                folder.resolve("site.key"), site, String.valueOf(plan).repeat(32), true);
    }

    private SiteLedger open(int plan) throws IOException {
        SiteLedger ledger = new SiteLedger(files(plan), PRIVACY, List.of());
        ledger.importCount(0, OptionalDouble.empty());
        return ledger;
    }

    @Test
    void epsilonCoversEveryMessageOfPlansThatRunTogetherAndCrashAtRandom() throws IOException {
        Random random = new Random(0);
        SiteLedger[] running = {open(0), open(1), open(2)};
        for (int sent = 1; sent <= 30; sent++) {
            int plan = random.nextInt(3);
            if (random.nextInt(3) == 0) running[plan] = open(plan);
            running[plan].charge(0.1);
            running[plan].beforeMessage();
            assertEquals(PRIVACY.epsilon(0.1, sent), running[plan].epsilon());
        }
    }

    @Test
    void aCountOfRelease040CostsTheMostThatItCanAndIsTakenOverOnce() throws IOException {
        Files.writeString(files(0).earlierCount(), "12\n");
        assertTrue(open(1).notCovered().get(0).contains("another plan in north-00000000.checkpoint.gradients"));
        for (int plan : List.of(0, 0, 1)) {
            SiteLedger ledger = open(plan);
            ledger.write();
            assertEquals(PRIVACY.epsilon(1, 12), ledger.epsilon());
            assertEquals(1, ledger.notCovered().size());
            assertTrue(ledger.notCovered().get(0).contains("12 gradients without their sampling rate"));
        }
        for (String damaged : List.of("", "-3", "1 2")) {
            Files.writeString(files(0).earlierCount(), damaged);
            assertThrows(IllegalArgumentException.class, () -> open(0));
        }
    }

    @Test
    void aLimitCountsWhatAnotherPlanHasSpentMeanwhile() throws IOException {
        SiteLedger waiting = open(0), running = open(1);
        waiting.limit(PRIVACY.epsilon(0.1, 1));
        waiting.charge(0.1);
        running.charge(0.1);
        running.beforeMessage();
        assertThrows(PeerStopped.class, waiting::beforeMessage);
    }

    @Test
    void plansThatTakeGradientsAtTheSameMomentFillTheirLimitExactly() throws Exception {
        double limit = PRIVACY.epsilon(0.1, 6);
        List<Callable<PeerStopped>> plans = new ArrayList<>();
        for (SiteLedger ledger : List.of(open(0), open(1), open(2))) {
            ledger.limit(limit);
            plans.add(() -> {
                PeerStopped stop = assertThrows(PeerStopped.class, () -> {
                    while (true) ledger.charge(0.1);
                });
                ledger.write();
                return stop;
            });
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        for (Future<PeerStopped> plan : threads.invokeAll(plans)) plan.get();
        threads.shutdown();
        assertEquals(limit, open(0).epsilon());
    }

    @Test
    void aCheckpointWithoutALedgerIsNamedUnderAnyNameAndAllowsNoLimit() throws IOException {
        Files.createFile(folder.resolve("Renamed-0123abcd.checkpoint"));
        assertTrue(open(0).notCovered().get(0).contains("Renamed-0123abcd.checkpoint, which has no ledger"));
        assertThrows(IllegalArgumentException.class, () -> open(0).limit(3));
    }

    @Test
    void aDamagedLedgerOrOutboxIsRefused() throws IOException {
        Path ledger = folder.resolve("ledger"), outbox = folder.resolve("outbox");
        PlanLedger spent = PlanLedger.of(1.1, 1.0 / 3, 700).plus(PlanLedger.uncovered(List.of("Größe\n\"x\"")));
        spent.write(ledger);
        OutboxFile.write(outbox, List.of(new Outbox.Message(5, 1, Set.of(0, 2), new byte[] {7, 8})));
        Outbox.Message read = OutboxFile.read(outbox).get(0);
        assertEquals(spent, PlanLedger.read(ledger));
        assertEquals(List.of(5, 1, Set.of(0, 2)), List.of(read.round(), read.call(), read.receivers()));
        assertArrayEquals(new byte[] {7, 8}, read.bytes());

        assertDamageIsRefused(ledger, () -> PlanLedger.read(ledger));
        assertDamageIsRefused(outbox, () -> OutboxFile.read(outbox));
    }

    private static void assertDamageIsRefused(Path file, Executable read) throws IOException {
        byte[] whole = Files.readAllBytes(file);
        Random random = new Random(0);
        for (int k = 0; k < whole.length - 1; k++) { // the last byte of a text ends its line
            byte[] flipped = whole.clone();
            flipped[k] ^= (byte) (1 << random.nextInt(8));
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, k))) {
                Files.write(file, damaged);
                assertTrue(assertThrows(IllegalArgumentException.class, read)
                        .getMessage()
                        .contains("got a damaged"));
            }
        }
    }
}
