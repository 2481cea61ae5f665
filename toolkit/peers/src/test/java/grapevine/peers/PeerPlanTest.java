package grapevine.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.GossipSgd;
import grapevine.core.Algorithm;
import grapevine.core.Round;
import grapevine.data.Csv;
import grapevine.data.Digits;
import grapevine.data.TableSource;
import grapevine.graph.Topology;
import grapevine.metrics.TrainingLoss;
import grapevine.peers.PeersTest.Dying;
import grapevine.peers.internal.run.PlanFile;
import grapevine.privacy.DpSgd;
import grapevine.tasks.Agreement;
import grapevine.training.ClassWeights;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** Plans, and sites that join them; here each site is a thread. The command's tests use processes. */
class PeerPlanTest {
    private static final List<String> SITES = List.of("north", "south", "east");

    @TempDir
    Path folder;

    /** Fruit is ripe if its sugar is above 20, and its price is a tenth of that. Each site has a range of its own. */
    private Path table(String name, int rows, double lowest, double highest) throws IOException {
        Random random = new Random(name.hashCode());
        StringBuilder text = new StringBuilder("sugar,soil,ripe,price\n");
        for (int k = 0; k < rows; k++) {
            double sugar = random.nextDouble(lowest, highest);
            text.append(String.format(
                    Locale.ROOT,
                    "%.4f,%s,%s,%.4f%n",
                    sugar,
                    k % 2 == 0 ? "clay" : "sand",
                    sugar > 20 ? "yes" : "no",
                    sugar / 10));
        }
        return Files.writeString(folder.resolve(name + ".csv"), text);
    }

    private Experiment fruit(String label) throws IOException {
        return Experiment.complete(3)
                .data(new Csv(table("sample", 60, 10, 30), label).leaveOut(label.equals("ripe") ? "price" : "ripe"))
                .model("mlp(8)")
                .evaluateEvery(50);
    }

    private Path key(int site) {
        return folder.resolve(SITES.get(site)).resolve("site.key");
    }

    private Path plan(Experiment experiment, int rounds, int examples) throws IOException {
        return plan(Peers.plan(experiment, rounds).timeout(TestSites.LONGER_THAN_A_TEST), examples);
    }

    private Path plan(PeerPlan begun, int examples) throws IOException {
        PeerPlan plan = begun;
        List<ServerSocket> free = new ArrayList<>();
        for (int i = 0; i < SITES.size(); i++) {
            free.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            String address = "127.0.0.1:" + free.get(i).getLocalPort(), key = Peers.newKey(key(i));
            plan = examples > 0
                    ? plan.site(SITES.get(i), address, key, examples)
                    : plan.site(SITES.get(i), address, key);
        }
        for (ServerSocket socket : free) socket.close();
        return plan.save(folder.resolve("study.plan"));
    }

    private List<PeerRun> run(Path plan, BiFunction<Integer, Peer, Peer> choices) throws Exception {
        ExecutorService sites = Executors.newFixedThreadPool(SITES.size());
        try {
            List<Callable<PeerRun>> peers = new ArrayList<>();
            for (int i = 0; i < SITES.size(); i++) peers.add(choices.apply(i, Peers.join(plan, key(i)))::run);
            List<PeerRun> runs = new ArrayList<>();
            for (Future<PeerRun> run : peers.stream().map(sites::submit).toList()) runs.add(run.get());
            return runs;
        } finally {
            sites.shutdownNow();
        }
    }

    private static void refused(String part, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(part), message);
    }

    /** Scaled by its own statistics, each site would put the threshold elsewhere, and two see only one class. */
    @Test
    @Tag("slow")
    void sitesLearnOneRuleFromTheirOwnTablesInThePlansEncoding() throws Exception {
        List<Path> tables =
                List.of(table("north", 100, 10, 19), table("south", 100, 21, 30), table("east", 100, 15, 25));
        Path plan = plan(fruit("ripe").gossipSgd(0.5), 150, 80), all = table("all", 200, 10, 30);
        List<PeerRun> runs = run(plan, (i, peer) -> peer.data(tables.get(i)).test(all));
        for (PeerRun run : runs) {
            assertTrue(run.value("accuracy") > 0.95, run.toString());
            assertArrayEquals(runs.get(0).models()[0], run.models()[0], 1e-5);
            assertEquals(300, run.history().last().messages());
        }
        assertEquals(
                "yes",
                runs.get(0)
                        .model()
                        .predict(Map.of("sugar", 23, "soil", "clay"))
                        .labels()
                        .get(0));
        PeerRun again = Peers.join(plan, key(0)).data(tables.get(0)).test(all).run(); // from its checkpoint, alone
        assertArrayEquals(runs.get(0).models()[0], again.models()[0]);
        assertTrue(again.complete());
        refused(
                "the data with which it has begun this plan",
                Peers.join(plan, key(0)).data(tables.get(1)).test(all)::run);
    }

    /** Averages, and interrupts its own thread in a chosen round. */
    record Pausing() implements Algorithm<GossipSgd.State> {
        static final ThreadLocal<Integer> AT = ThreadLocal.withInitial(() -> -1);

        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            if (round.local().t() == AT.get()) Thread.currentThread().interrupt();
            return new GossipSgd.State(round.mix(state.models()));
        }
    }

    @Test
    @Tag("slow")
    void aSiteNeverTrainsOnAlone() throws Exception {
        Experiment three = Experiment.complete(3).task(Agreement.from(0, 3, 9)).algorithm(new Pausing());
        Path plan = plan(Peers.plan(three, 1000).timeout(1), 0);
        Peer north = Peers.join(plan, key(0)).acceptCode();
        String never = assertThrows(IllegalStateException.class, north.waitUpTo(1)::run)
                .getMessage();
        assertTrue(never.startsWith("north has heard from no neighbour for 1 seconds, and has not trained"), never);
        ExecutorService others = Executors.newCachedThreadPool();
        List<Future<PeerRun>> paused = Stream.of(1, 2)
                .map(i -> others.submit(() -> {
                    Pausing.AT.set(5);
                    return Peers.join(plan, key(i)).acceptCode().run();
                }))
                .toList();
        PeerRun left = north.waitUpTo(5).run();
        for (Future<PeerRun> run : paused) assertFalse(run.get().complete());
        others.shutdown();
        assertFalse(left.complete());
        assertTrue(left.history().last().round() < 10, left.toString());
        assertEquals(left.toString(), north.waitUpTo(1).run().toString());
        for (PeerRun run : run(plan, (i, peer) -> peer.acceptCode())) assertTrue(run.complete(), run.toString());
    }

    @Test
    @Tag("slow")
    void aSiteThatComesLateBeginsAtTheRoundOfTheOthers() throws Exception {
        Experiment three = Experiment.complete(3)
                .task(Agreement.from(0, 3, 9))
                .algorithm(new Pausing())
                .evaluateEvery(1000);
        Path plan = plan(Peers.plan(three, 50).timeout(1), 0);
        ExecutorService sites = Executors.newCachedThreadPool();
        List<Future<PeerRun>> paused = Stream.of(0, 1)
                .map(i -> sites.submit(() -> {
                    Pausing.AT.set(7);
                    return Peers.join(plan, key(i)).acceptCode().waitUpTo(3).run();
                }))
                .toList();
        for (Future<PeerRun> run : paused) assertFalse(run.get().complete());
        sites.shutdown();
        PeerRun east = run(plan, (i, peer) -> peer.acceptCode()).get(2);
        assertEquals(
                List.of(0, 50),
                east.history().rows().stream().map(row -> row.round()).toList());
        assertEquals(2 * (50 - 7), east.messages().longColumn("received").getLong(0));
    }

    @Test
    @Tag("slow")
    void aSiteReportsItsOwnEpsilonAndNoLargestOne() throws Exception {
        List<Path> tables =
                List.of(table("north", 100, 10, 30), table("south", 50, 10, 30), table("east", 100, 10, 30));
        PeerRun north = run(
                        plan(fruit("ripe").batch(8).trainWith(new DpSgd(1, 1)), 5, 80),
                        (i, peer) -> peer.data(tables.get(i)))
                .get(0);
        assertFalse(north.history().metrics().contains("maxEpsilon"));
        assertTrue(north.toString().endsWith(String.format(Locale.ROOT, ", epsilon %.3g", north.value("epsilon"))));
    }

    @Test
    void equalPlansAreEqualFilesAndShowWhatASiteWouldDo() throws Exception {
        PeerPlan plan = Peers.plan(fruit("ripe"), 5);
        for (int i = 0; i < 3; i++) plan = plan.site(SITES.get(i), "127.0.0.1:700" + (i + 1), Peers.newKey(key(i)), 80);
        Path file = plan.save(folder.resolve("first"));
        try (ZipFile zip = new ZipFile(file.toFile())) {
            assertTrue(zip.stream().allMatch(entry -> entry.getTimeLocal().getYear() == 2000));
        }
        assertEquals(-1, Files.mismatch(file, plan.save(folder.resolve("second"))));
        String shown = Peers.join(file, key(0)).toString();
        assertTrue(
                shown.contains("reads the columns [sugar, soil], and predicts ripe, which is one of [no, yes]"), shown);
        assertTrue(
                shown.contains("east at 127.0.0.1:7003, with the key " + Peers.newKey(key(2)) + " and about 80"),
                shown);
    }

    /** Also the start weights are the same: anyone can draw them from the seed, and would see how they were moved. */
    @Test
    void aPlanIsTheSameFileInWhicheverOrderItsSampleShowsTheCategories() throws IOException {
        List<byte[]> plans = new ArrayList<>();
        for (List<String> soils : List.of(List.of("sand", "clay", "loam"), List.of("loam", "sand", "clay"))) {
            List<String> rows = new ArrayList<>(List.of("sugar,soil,ripe"));
            for (int k = 0; k < 40; k++)
                rows.add(k % 7 + "," + (k < 30 ? soils.get(k % 3) : "sand") + "," + (k % 4 == 0 ? "yes" : "no"));
            Path sample = Files.write(folder.resolve("sample.csv"), rows);
            Path file = folder.resolve("ordered.plan");
            Peers.plan(Experiment.complete(2).data(new Csv(sample, "ripe").test(sample)), 1)
                    .site("north", "127.0.0.1:7001", Peers.newKey(key(0)), 40)
                    .site("south", "127.0.0.1:7002", Peers.newKey(key(1)), 40)
                    .save(file);
            plans.add(Files.readAllBytes(file));
        }
        assertArrayEquals(plans.get(0), plans.get(1));
    }

    @Test
    void choicesOfTestRowsThatSitesWouldIgnoreAreRefused() throws IOException {
        refused("their own test rows, got validation", () -> plan(fruit("ripe").validation(0.2), 5, 80));
        Csv sample = new Csv(folder.resolve("sample.csv"), "ripe");
        for (Csv held :
                List.of(sample.holdOutGroups("price"), sample.holdOutLatest("price"), sample.holdOutLastRows(true)))
            refused(
                    "their own test rows, got holdOut",
                    () -> plan(Experiment.ring(3).data(held), 5, 80));
        Path marked = Files.writeString(
                folder.resolve("marked.csv"), "sugar,fold,ripe\n" + "1,train,no\n5,train,yes\n2,test,yes\n".repeat(4));
        refused(
                "their own test rows, got splitBy",
                () -> plan(Experiment.ring(3).data(new Csv(marked, "ripe").splitBy("fold")), 5, 80));
        Path sites = Files.writeString(
                folder.resolve("sites.csv"), "sugar,site,ripe\n" + "1,a,no\n5,b,yes\n2,c,yes\n3,c,no\n".repeat(6));
        refused(
                "the plan's scaling, got scaleBySite(true)",
                () -> plan(
                        Experiment.ring(3)
                                .data(new Csv(sites, "ripe").clients("site").scaleBySite(true)),
                        5,
                        80));
    }

    @Test
    void aPlanRefusesAPartitionThatSitesWouldIgnore() throws IOException {
        Experiment skewed = fruit("ripe").dirichlet(0.5);
        assertEquals(
                "a plan needs sites that train on their own rows as they are, got new Dirichlet(0.5), which would concern only its sample; leave it out",
                assertThrows(IllegalArgumentException.class, () -> plan(skewed, 5, 80))
                        .getMessage());
    }

    @Test
    void aPlanRefusesAChoiceThatItsRunWouldNotUse() throws IOException {
        Experiment unused = fruit("ripe").localStatistics();
        assertEquals(
                "localStatistics() needs batch normalisation, got a model without it; leave out one of the two",
                assertThrows(IllegalArgumentException.class, () -> plan(unused, 5, 80))
                        .getMessage());
    }

    @Test
    void aPlanRefusesAMetricThatSitesWouldNotMeasure() throws IOException {
        Experiment measured = fruit("ripe").metric(new TrainingLoss());
        assertTrue(assertThrows(IllegalArgumentException.class, () -> plan(measured, 5, 80))
                .getMessage()
                .startsWith("a plan needs only the usual measurements, got metric(new TrainingLoss("));
    }

    @Test
    void balancedClassWeightsAreRefusedAlsoIfTheSampleIsBalanced() throws IOException {
        StringBuilder rows = new StringBuilder("sugar,ripe\n");
        for (int k = 0; k < 60; k++) rows.append(Math.sin(k)).append(k % 2 == 0 ? ",yes\n" : ",no\n");
        Path even = Files.writeString(folder.resolve("even.csv"), rows);
        Experiment weighted = Experiment.ring(3)
                .data(new Csv(even, "ripe").test(table("test", 10, 10, 30)))
                .trainWith(new DpSgd(1, 1), new ClassWeights());
        refused("give the weights as numbers", () -> plan(weighted, 2, 80));
    }

    @Test
    void aPlanHoldsNoRowOfATableInMemory() throws IOException {
        Table sample = Table.read().csv(table("sample", 60, 10, 30).toFile());
        PlanFile plan = PlanFile.read(plan(Experiment.ring(3).data(new TableSource(sample, "ripe")), 5, 80));
        assertTrue(plan.contents().ownData() && plan.code() == null);
        assertFalse(plan.contents().settings().contains("clay"));
    }

    @Test
    @Tag("slow")
    void aNumberIsPredictedInItsOwnUnits() throws Exception {
        List<Path> tables =
                List.of(table("north", 100, 10, 19), table("south", 100, 21, 30), table("east", 100, 15, 25));
        PeerRun north = run(plan(fruit("price").gossipSgd(0.05), 150, 80), (i, peer) -> peer.data(tables.get(i)))
                .get(0);
        assertTrue(north.value("rmse") < 0.1, north.toString());
        assertEquals(
                2.6, north.model().predict(Map.of("sugar", 26, "soil", "sand")).values()[0], 0.1);
    }

    @Test
    @Tag("slow")
    void aDataSetThatAllCanLoadIsSplitAsInTheSimulation() throws Exception {
        Experiment experiment = Experiment.star(3)
                .data(new Digits(300, 100, 0))
                .dirichlet(0.5)
                .model("softmax")
                .klAdam();
        Run simulated = experiment.run(6);
        List<PeerRun> runs = run(plan(experiment, 6, 0), (i, peer) -> peer);
        for (int i = 0; i < SITES.size(); i++)
            assertArrayEquals(simulated.models()[i], runs.get(i).models()[0], 1e-5);
    }

    @Test
    void aPlanHoldsNoRowNoPathAndNoSecretKey() throws IOException {
        String plan = Files.readString(plan(fruit("ripe"), 5, 80), StandardCharsets.ISO_8859_1);
        assertFalse(plan.contains("sample.csv") || plan.contains(folder.toString()) || plan.contains("code.bin"));
        assertFalse(plan.contains(Files.readAllLines(key(0)).get(1).substring("secret ".length())));
        long values = Files.readAllLines(folder.resolve("sample.csv")).stream()
                .skip(1)
                .filter(row -> plan.contains(row.substring(0, row.indexOf(','))))
                .count();
        assertTrue(values <= 2, values + " values are in the plan, not only the smallest and the largest");
    }

    @Test
    void aKeyIsMadeOnceAndOnlyItsOwnerReadsIt() throws IOException {
        assertEquals(Peers.newKey(key(0)), Peers.newKey(key(0)));
        refused("got something else in", () -> Peers.newKey(table("north", 5, 0, 1)));
        assumeTrue(folder.getFileSystem().supportedFileAttributeViews().contains("posix"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(key(0))));
    }

    @Test
    void codeRunsOnlyIfItIsAccepted() throws Exception {
        Path plan = plan(Experiment.ring(3).task(Agreement.from(0, 3, 9)).algorithm(new Dying("", -1)), 2, 0);
        assertTrue(Peers.join(plan, key(0)).toString().contains("the code of PeersTest.Dying"));
        refused("this plan holds the code of PeersTest.Dying", Peers.join(plan, key(0))::run);
        assertEquals(4, run(plan, (i, peer) -> peer.acceptCode()).get(2).models()[0][0], 1e-12);
    }

    private Path rewritten(Path plan, UnaryOperator<String> change) throws IOException {
        PlanFile file = PlanFile.read(plan);
        PlanFile.Contents old = file.contents();
        String settings = change.apply(old.settings());
        assertFalse(settings.equals(old.settings()));
        PlanFile.write(
                plan,
                new PlanFile.Contents(old.terms(), old.sites(), false, List.of(), settings, old.call()),
                file.weights(),
                null);
        return plan;
    }

    @Test
    void aPlanCannotMakeASiteReadAFileOrLoadAClass() throws IOException {
        Path plan = plan(Experiment.ring(3).data(new Digits(90, 20, 0)).model("softmax"), 2, 0);
        byte[] honest = Files.readAllBytes(plan);
        String listed = "{\"record\":\"IndexPartition\",\"file\":\"private.json\"}";
        refused(
                "a plan needs settings that name no file",
                Peers.join(rewritten(plan, json -> json.replace("{\"record\":\"Iid\"}", listed)), key(0))::run);
        Files.write(plan, honest);
        refused(
                "Dying",
                Peers.join(rewritten(plan, json -> json.replace("\"GossipSgd\"", "\"Dying\",\"typed\":true")), key(0))
                        ::run);
    }

    @Test
    void aDamagedPlanIsRefusedOrReadsAsItWas() throws IOException {
        Path plan = plan(Experiment.ring(3).task(Agreement.from(0, 3, 9)), 2, 0);
        byte[] whole = Files.readAllBytes(plan);
        PlanFile.Contents contents = PlanFile.read(plan).contents();
        Random random = new Random(0);
        int refusals = 0;
        for (int trial = 0; trial < 300; trial++) {
            byte[] bytes = trial % 10 == 0 ? Arrays.copyOf(whole, random.nextInt(whole.length)) : whole.clone();
            if (trial % 10 != 0) bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            Files.write(plan, bytes);
            try {
                assertEquals(contents, PlanFile.read(plan).contents());
            } catch (IllegalArgumentException refused) {
                assertTrue(refused.getMessage().startsWith("a peer needs the plan"), refused.getMessage());
                refusals++;
            }
        }
        assertTrue(refusals > 250, refusals + " were refused");
    }

    @Test
    void aSitesMistakesAreNamed() throws IOException {
        Path plan = plan(fruit("ripe"), 5, 80), own = table("north", 20, 10, 30);
        Peer north = Peers.join(plan, key(0));
        refused("this plan needs the data of north, got none", north::run);
        String rows = Files.readString(own);
        Files.writeString(own, rows + "12,clay,maybe,1\n");
        refused("north.csv needs one of no, yes as each row's ripe, got \"maybe\" in row 21", north.data(own)::run);
        Files.writeString(own, rows.replace("sugar", "zucker"));
        refused("sugar", north.data(own)::run);
        refused("data(source) needs a plan for other data than tables", north.data(new Digits(20, 20, 0))::run);
        Peers.newKey(folder.resolve("other.key"));
        refused("a peer needs a plan that has its public key", () -> Peers.join(plan, folder.resolve("other.key")));
    }

    @Test
    void anAuthorsMistakesAreNamed() throws IOException {
        String key = Peers.newKey(key(0));
        PeerPlan one = Peers.plan(fruit("ripe"), 5).site("north", "127.0.0.1:7001", key, 10);
        refused("a site for each of the experiment's 3 clients, got 1", () -> one.save(folder.resolve("p")));
        refused("a key of its own, got " + key + " twice", () -> one.site("south", "127.0.0.1:7002", key, 10));
        refused("an address with a port", () -> one.site("south", "127.0.0.1", key, 10));
        refused("64 hexadecimal digits", () -> one.site("south", "127.0.0.1:7002", "site.key", 10));
        refused("a name of up to 40 letters", () -> one.site("../south", "127.0.0.1:7002", key, 10));
        refused("about how many examples each has, got none for north", () -> plan(fruit("ripe"), 5, 0));
    }

    @Test
    void aSiteDoesNotTakeThePlaceOfAnotherInTheGraph() {
        Topology graph = new Topology("star", Topology.star(3).neighbors(), 0, List.of("east", "north", "south"));
        PeerPlan begun = Peers.plan(Experiment.on(graph).model("softmax"), 1);
        assertEquals(
                "a plan needs its sites in the order of the graph's names, east, north, south, got north instead of east; add them in that order",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> begun.outboundSite("north", Peers.newKey(key(0)), 10))
                        .getMessage());
    }
}
