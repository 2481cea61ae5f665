package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GossipLangevin;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.PushSum;
import grapevine.base.files.StoredPaths;
import grapevine.channel.Availability;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.Clocks;
import grapevine.channel.ConstantTime;
import grapevine.channel.LinkMatrix;
import grapevine.channel.Stragglers;
import grapevine.channel.Timing;
import grapevine.core.Measurement;
import grapevine.graph.GraphSequence;
import grapevine.graph.Modest;
import grapevine.graph.ModestProtocol;
import grapevine.graph.Topology;
import grapevine.lab.store.RunResult;
import grapevine.lab.trials.Job;
import grapevine.tasks.Agreement;
import grapevine.tasks.GaussianMean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs on matrices and traces. A message has 8 bytes, and blanks separate the lines of a file. */
class MeasuredNetworksTest {
    private static final Experiment TRIANGLE =
            Experiment.complete(3).task(Agreement.from(9, 0, 18)).evaluateEvery(1);
    private static final Experiment SERVER = TRIANGLE.topology(Topology.federated(3, 3));
    private static final String SITES = ",a,b,c,d a,,1,2, b,3,,4,5 c,6,7,,8 d,,9,10,";
    private static final String MATRIX = "LinkMatrix.read(\"m.csv\")", TRACE = "AvailabilityTrace.read(\"t.csv\")";

    @TempDir
    Path folder;

    private Path file(String name, String lines) {
        try {
            return Files.writeString(folder.resolve(name), lines.replace(' ', '\n'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private LinkMatrix matrix(String lines) {
        return LinkMatrix.read(file("m.csv", lines));
    }

    private Experiment linked(Experiment experiment, String lines) {
        return experiment.timing(t -> t.link(matrix(lines)));
    }

    private Experiment traced(Experiment experiment, String lines) {
        return experiment.availability(a -> a.trace(AvailabilityTrace.read(file("t.csv", lines))));
    }

    private Experiment byRounds(Experiment experiment, String lines) {
        return traced(experiment, lines).availability(a -> a.trace(a.trace().timed(false)));
    }

    /** Three clients in a row. */
    private static Experiment path(String... names) {
        return TRIANGLE.topology(
                new Topology("sites", List.of(List.of(1), List.of(0, 2), List.of(1)), 0, List.of(names)));
    }

    private static Measurement last(Run run) {
        try (run) {
            return run.history().last();
        }
    }

    @Test
    void aRoundWaitsForTheSlowestLinkOfItsNamedClients() {
        assertEquals(7, last(linked(path("a", "b", "c"), SITES).run(1)).time()); // c to b
        assertEquals(6, last(linked(path("c", "a", "b"), SITES).run(1)).time()); // c to a
        assertEquals(
                30,
                last(path("c", "a", "b")
                                .timing(t -> t.link(new Stragglers(matrix(SITES), 10, 2)))
                                .run(1))
                        .time());
        assertEquals(
                3,
                last(linked(TRIANGLE.topology(Topology.directedRing(3)), "0,1,9 9,0,2 3,9,0")
                                .run(1))
                        .time());
    }

    @Test
    void eachLinkAddsItsOwnTransferToItsOwnLatency() {
        Experiment narrow =
                path().channel(c -> c.bandwidth(matrix("0,16,0 2,0,16 0,16,0").scale(0.5)));
        assertEquals(8, last(narrow.run(1)).time());
        assertEquals(2 + 8, last(linked(narrow, "0,5,0 2,0,5 0,5,0").run(1)).time());
        assertEquals(2, last(narrow.channel(c -> c.bandwidth(4)).run(1)).time());
    }

    @Test
    void aPairwiseExchangeTakesItsSlowerDirection() {
        Experiment pair = Experiment.complete(2).task(Agreement.from(8, 0)).asynchronous();
        Experiment measured = linked(pair, "0,5 2,0").channel(c -> c.bandwidth(matrix("0,8 1,0")));
        assertEquals(last(pair.run(1)).time() + 2 + 8, last(measured.run(1)).time(), 1e-12);
    }

    @Test
    @Tag("slow")
    void unequalBandwidthsCountFromTheFirstUseOfTheirLink() { // this sampler sends 16 bytes
        for (int seed = 0; seed < 6; seed++) {
            Experiment pairs = TRIANGLE.task(GaussianMean.random(3, 3, 1, 0, 0))
                    .algorithm(new GossipLangevin())
                    .asynchronous()
                    .seed(seed);
            try (Run sums = linked(pairs, "0,6,2 10,0,2 2,2,0").run(10);
                    Run parts = linked(pairs, "0,5,1 2,0,1 1,1,0")
                            .channel(c -> c.bandwidth(matrix("0,16,16 2,0,16 16,16,0")))
                            .run(10)) {
                assertEquals(
                        sums.table().doubleColumn("time").asList(),
                        parts.table().doubleColumn("time").asList());
                assertArrayEquals(sums.models(), parts.models());
            }
        }
    }

    @Test
    void aSamplerAsksOnlyForTheLinksOfItsGraph() {
        Experiment sampling = Experiment.on(Topology.of(3, new int[][] {{0, 2}, {1, 2}}))
                .task(GaussianMean.random(3, 3, 1, 0, 0))
                .algorithm(new GossipLangevin())
                .asynchronous();
        try (Run one = linked(sampling, "0,0,3 0,0,4 5,6,0")
                        .channel(c -> c.bandwidth(16))
                        .run(5);
                Run each = linked(sampling, "0,0,3 0,0,4 5,6,0")
                        .channel(c -> c.bandwidth(matrix("0,0,16 0,0,16 16,16,0")))
                        .run(5)) {
            assertArrayEquals(one.models(), each.models());
        }
    }

    @Test
    void oneValuePerClientServesAServerAGraphAndComputing() {
        assertEquals(5, last(linked(SERVER, "1 5 2").run(1)).time());
        assertEquals(
                3, last(Unchecked.run(linked(SERVER, "1,9,9 9,3,9 9,9,2"), 1)).time());
        assertEquals(
                1 + 8 + 8,
                last(linked(SERVER, "1 5 2")
                                .channel(c -> c.bandwidth(matrix("1 8 4")))
                                .run(1))
                        .time());
        assertEquals(
                5 + 8,
                last(linked(TRIANGLE, "1 5 2")
                                .channel(c -> c.bandwidth(matrix("1 8 4")))
                                .run(1))
                        .time());
        assertEquals(
                5, last(TRIANGLE.timing(t -> t.compute(matrix("1 5 2"))).run(1)).time());
    }

    @Test
    void gapsAndOtherNamesAreRefusedBeforeTheFirstRound() {
        refused(
                MATRIX
                        + " needs a value > 0 for the link from client d to client a, got none; fill it in, or use a graph without this link",
                () -> linked(path("a", "d", "c"), SITES));
        refused(
                MATRIX + " needs the clients of the graph sites, 3 named a, b, e, got 3 named a, b, c; it lacks e",
                () -> linked(path("a", "b", "e"), "a,1 b,1 c,1"));
        refused(
                TRACE + " needs the 3 clients of complete(3), got 2 named 0, 2; it lacks 1",
                () -> traced(TRIANGLE, "0,0, 2,0,"));
        String gaps = "0,4,0 4,0,4 0,4,0";
        assertTrue(refusal(() -> linked(SERVER, gaps)).contains("client 0 and the server"));
        assertTrue(
                refusal(() -> linked(SERVER.graphs(new ModestProtocol()), gaps)).contains("from client 0 to client 2"));
        assertTrue(refusal(() -> linked(path().graphs(new GraphSequence(Topology.ring(3))), gaps))
                .contains("from client 2 to client 0"));
        assertEquals(
                8,
                last(Unchecked.run(traced(linked(TRIANGLE, gaps), "0,0,1 1,0, 2,1,"), 2))
                        .time());
    }

    @Test
    void aClientThatIsNeverOnlineNeedsNoValue() {
        for (Experiment each :
                List.of(SERVER, TRIANGLE, TRIANGLE.algorithm(new PushSum()).channel(c -> c.staleness(1))))
            assertEquals(
                    3 * 5,
                    last(Unchecked.run(traced(linked(each, "1 5 NaN"), "0,0, 1,0, 2,,"), 3))
                            .time());
    }

    @Test
    void aTraceGivesTheModelsAndMessagesOfAPlainLoop() {
        Random random = new Random(0);
        for (int k = 0; k < 10; k++) {
            boolean[][] online = new boolean[8][3];
            StringBuilder lines = new StringBuilder("a,8, b,8, c,8,");
            double[] x = {9, 0, 18};
            long messages = 0;
            for (int t = 0; t < online.length; t++) {
                for (int i = 0; i < 3; i++) {
                    online[t][i] = random.nextInt(3) > 0;
                    lines.append(" " + "cab".charAt(i) + "," + (online[t][i] ? t : t + 0.25) + "," + (t + 0.5));
                }
                double[] before = x.clone();
                for (int i = 0; i < 3; i++)
                    for (int j = 0; j < 3; j++)
                        if (Math.abs(i - j) == 1 && online[t][i] && online[t][j]) {
                            x[i] += (before[j] - before[i]) / 3;
                            messages++;
                        }
            }
            try (Run run = traced(path("c", "a", "b"), lines.toString()).run(8)) {
                assertArrayEquals(
                        x,
                        Arrays.stream(run.models()).mapToDouble(row -> row[0]).toArray(),
                        1e-12,
                        lines::toString);
                assertEquals(messages, run.history().last().messages());
                for (int i = 0; i < 3; i++)
                    assertEquals(
                            online[7][i],
                            run.clients().booleanColumn("available").get(i));
            }
        }
    }

    @Test
    void aClientCountsFromJoiningToLeaving() {
        try (Run run = traced(TRIANGLE, "0,0, 1,0,1 1,3, 2,2,4").run(5)) {
            assertEquals(
                    List.of(1, 1, 1, 0, 0, 1),
                    run.table().intColumn("clients_left_out").asList());
            assertEquals(4.5, run.history().rows().get(0).mean("consensusDistance"), 1e-12);
            assertEquals(
                    "1 offline client not counted",
                    run.history().last().crashed().toString());
        }
    }

    @Test
    void anAsynchronousRunSkipsAPauseAndStopsAtTheEndOfItsTrace() {
        Experiment paused =
                traced(path().timing(t -> t.clocks(Clocks.edges(20))), "0,0, 2,0, 1,0.25,0.75 1,1e9,1000000001");
        try (Run run = paused.run(1)) {
            assertEquals(1, warningsOf(() -> run.until(2e9)).size());
            double[] times = run.history().rows().stream()
                    .skip(1)
                    .mapToDouble(Measurement::time)
                    .toArray();
            int early = (int)
                    Arrays.stream(times).filter(t -> t >= 0.25 && t < 0.75).count();
            long late =
                    Arrays.stream(times).filter(t -> t >= 1e9 && t < 1e9 + 1).count();
            assertEquals(times.length, early + late);
            assertEquals(20, early, 3 * Math.sqrt(20)); // Poisson, at 40 exchanges per unit
            assertEquals(40, (double) late, 3 * Math.sqrt(40));
            assertTrue(assertThrows(IllegalStateException.class, () -> run.run(1))
                    .getMessage()
                    .contains(TRACE));
            paused.run(early).save(folder.resolve("paused.run")).close();
            try (Run resumed = Run.resume(folder.resolve("paused.run"))) {
                resumed.run(1); // repeats the warnings of the saved run
                assertEquals(List.of(), warningsOf(() -> resumed.until(1e9 + 1)));
                assertEquals(times[times.length - 1], resumed.history().last().time());
            }
        }
    }

    @Test
    @Tag("slow")
    void budgetsOfBytesAndTimeWaitForClientsThatJoinLate() {
        Experiment late = linked(TRIANGLE.evaluateEvery(100_000), "2 2 2");
        assertEquals(
                1101,
                last(byRounds(late, "0,0, 1,1100, 2,1100,").run(0).untilBytes(48))
                        .round());
        assertEquals(
                10_101, last(byRounds(late, "0,0, 1,10100, 2,10100,").until(2)).round());
        assertEquals(1 + 3, last(byRounds(late, "0,0, 1,0,1 2,0,1").until(5)).round());
        try (Run ended = byRounds(late, "0,0, 1,, 2,,").run(0)) {
            assertThrows(IllegalStateException.class, () -> ended.untilBytes(48));
        }
    }

    @Test
    void modestStartsWithTheClientsThatAreOnlineAndFindsTheOthers() {
        Experiment late = traced(Experiment.federated(6, 2).task(new Agreement(6)), "0,0, 1,0, 2,5, 3,5, 4,5, 5,5,");
        assertEquals(5 * 4, last(late.graphs(new Modest()).run(5)).messages());
        for (int seed = 0; seed < 3; seed++)
            try (Run run = late.graphs(new ModestProtocol().inactivityRounds(10))
                    .seed(seed)
                    .run(1)) {
                assertEquals(List.of(2.0, 2.0), List.of(run.value("averagedModels"), run.value("viewSize")));
                assertTrue(run.run(30).value("viewSize") > 2);
            }
    }

    private static void assertWarns(String words, Runnable action) {
        List<String> warnings = warningsOf(action);
        assertTrue(warnings.stream().anyMatch(line -> line.contains(words)), warnings::toString);
    }

    @Test
    void aTraceWarnsOnlyOfTheHarmThatItDoes() {
        String pause = "0,0,9 1,0,9 2,0,2 2,4,9", voided = "not guaranteed with trace(" + TRACE + ")";
        Experiment learning = TRIANGLE.task(GaussianMean.random(3, 3, 1, 0, 0));
        Experiment harmless = traced(TRIANGLE, pause);
        assertEquals(List.of(), warningsOf(() -> last(harmless.run(9))));
        assertWarns(
                "no client online from round 9 on",
                () -> last(traced(TRIANGLE, pause).run(10)));
        assertWarns(
                voided,
                () -> last(traced(learning.algorithm(new ParallelSgd()), pause).run(1)));
        assertWarns(
                voided,
                () -> last(
                        traced(learning.algorithm(new GossipLangevin()), pause).run(1)));
        assertWarns(voided, () -> last(traced(TRIANGLE, "0,0, 1,0, 2,0,5").run(1)));
        assertWarns(
                "disconnects sites",
                () -> last(traced(path(), "0,0, 1,0,5 2,5,").run(1)));
        assertWarns(
                "before 1700000000; startAt",
                () -> last(traced(TRIANGLE, "0,1.7e9, 1,1.7e9, 2,1.7e9,").run(1)));
        try (Run run = TRIANGLE.run(3)) {
            assertEquals(
                    List.of(),
                    warningsOf(() -> last(run.fork(e -> traced(e, pause)).run(1))));
        }
    }

    private Experiment measured(String... names) {
        return byRounds(
                linked(path(names), SITES)
                        .channel(c -> c.bandwidth(matrix(SITES).scale(2))),
                "a,0, b,0, c,2,");
    }

    @Test
    void jobsAndTheirKeysFollowTheValuesAndTheNamesOfTheGraph() {
        Experiment experiment = measured("c", "a", "b");
        assertEquals(
                last(experiment.run(4)).time(),
                RunResult.parse(Cluster.answer(Insides.bytes(job(experiment))))
                        .history()
                        .last()
                        .time());
        assertEquals(
                job(experiment).key().name(), job(measured("c", "a", "b")).key().name());
        assertArrayEquals(Insides.bytes(job(experiment)), Insides.bytes(job(measured("c", "a", "b"))));
        assertNotEquals(
                job(experiment).key().name(), job(measured("a", "b", "c")).key().name());
        assertNotEquals(
                job(experiment).key().name(),
                job(linked(experiment, SITES.replace('6', '5'))).key().name());
    }

    private static Job job(Experiment experiment) {
        return new Job("", experiment.setup(), "", 4, Job.UNLIMITED);
    }

    @Test
    @Tag("slow")
    void picturesRepeatBesideTheFilesAndSavedRunsNeedNoneAndPrintNoValues() throws IOException {
        Experiment experiment = measured("c", "a", "b");
        try (Run run = experiment.run(4)) {
            assertEquals(
                    run.history().last().time(),
                    last(Run.from(run.chart().save(folder.resolve("a.png")))).time());
        }
        Files.delete(folder.resolve("m.csv"));
        file("t.csv", "edited");
        try (Run run = experiment.run(1).save(folder.resolve("a.run"))) {
            double time = run.run(3).history().last().time();
            assertEquals(time, last(Run.resume(folder.resolve("a.run")).run(3)).time());
        }
        assertTrue(
                experiment
                        .toString()
                        .replace(StoredPaths.text(folder) + "/", "")
                        .contains(".channel(c -> c.bandwidth(" + MATRIX + ".scale(2.0))).availability(a -> a.trace("
                                + TRACE + ".timed(false))).timing(t -> t.link(" + MATRIX + "))"),
                experiment::toString);
    }

    @Test
    void tablesHaveTheTimeWheneverDurationsWereChosen() {
        Experiment unit = TRIANGLE.timing(t -> t.link(new ConstantTime(1)));
        try (Run timed = unit.run(2);
                Run plain = TRIANGLE.run(2);
                Comparison both = Experiment.compare(TRIANGLE, unit).run(1)) {
            assertEquals(
                    List.of(0.0, 1.0, 2.0), timed.table().doubleColumn("time").asList());
            assertFalse(plain.table().containsColumn("time"));
            assertTrue(both.table().containsColumn("time"));
        }
        assertTrue(
                Sweep.of(unit).seeds(0).algorithm("sgd", e -> e).run(1).tidy().containsColumn("time"));
    }

    @Test
    void filesAboutOtherClientsOrOfflineTimesAreRefused(@TempDir Path own) throws IOException {
        Experiment e = Experiment.complete(2)
                .consensusOnly()
                .timing(new Timing()
                        .link(LinkMatrix.read(Files.writeString(own.resolve("m.csv"), ",a,b\na,,1\nb,2,\n"))))
                .availability(new Availability()
                        .trace(AvailabilityTrace.read(
                                Files.writeString(own.resolve("t.csv"), "client,from,to\nb,0,\nc,0,\n"))));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> e.run(1))
                .getMessage()
                .endsWith("2 named b, c, got 2 named a, b; it lacks c"));
        Path offline = Files.writeString(own.resolve("o.csv"), "client,offline_from,offline_to\n0,1,2\n");
        assertThrows(IllegalArgumentException.class, () -> AvailabilityTrace.read(offline));
    }
}
