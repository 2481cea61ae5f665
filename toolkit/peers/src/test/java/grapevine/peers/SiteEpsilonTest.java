package grapevine.peers;

import static grapevine.peers.TestSites.assertSays;
import static grapevine.peers.TestSites.stopAfter;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.algorithms.DFedSam;
import grapevine.algorithms.GossipSgd;
import grapevine.core.Algorithm;
import grapevine.core.Round;
import grapevine.data.Csv;
import grapevine.data.Digits;
import grapevine.graph.Topology;
import grapevine.inference.TrainedModel;
import grapevine.privacy.DpSgd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;
import org.apache.commons.math3.util.MathArrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What a site knows of its privacy before, during and after a plan. */
class SiteEpsilonTest {
    private static final DpSgd PRIVACY = new DpSgd(1, 1);

    @TempDir
    Path folder;

    private TestSites sites;
    private Experiment open, study;
    private Path part, whole;

    @BeforeEach
    void write() throws IOException {
        sites = new TestSites(folder);
        open = Experiment.complete(2)
                .data(new Csv(sites.table("sample", 200), "outcome"))
                .model("softmax")
                .batch(32);
        study = open.trainWith(PRIVACY);
        part = sites.table("part", 100);
        whole = sites.table("whole", 1000);
    }

    @AfterEach
    void close() {
        sites.close();
    }

    private PeerRun north(Path data) throws Exception {
        return sites.run((i, peer) -> peer.data(data)).get(0);
    }

    /** Opacus gives 33.5 for 100 steps at the rate 0.4, and 33.7 with 100 more at 0.04. */
    @Test
    @Tag("slow")
    void epsilonAddsUpOverThePlansOfAKeyEachAtItsOwnRate() throws Exception {
        sites.save(Peers.plan(study, 100), 2, 80);
        assertEquals(33.5, north(part).value("epsilon"), 0.05);
        sites.save(Peers.plan(study, 100), 2, 800);

        assertSays("its epsilon will be 33.7", sites.peer(0).data(whole).preview());
        PeerRun again = north(whole);
        assertEquals(33.7, again.value("epsilon"), 0.05);
        assertEquals(
                OptionalDouble.of(again.value("epsilon")),
                TrainedModel.load(again.model().save(folder.resolve("north.safetensors")))
                        .epsilon());
    }

    @Test
    @Tag("slow")
    void epsilonOutlastsCorrectedDataAndTheLossOfEitherCheckpointOrLedger() throws Exception {
        sites.save(Peers.plan(study, 5), 2, 80);
        north(part);
        sites.delete("*.checkpoint*");
        assertEquals(PRIVACY.epsilon(0.4, 10), north(whole).value("epsilon"));
        sites.delete("*.ledger");
        assertEquals(PRIVACY.epsilon(0.4, 10), north(whole).value("epsilon"));
    }

    @Test
    @Tag("slow")
    void epsilonCountsTheRoundsThatACrashHasUndoneAlsoAtAMeasuredRound() throws Exception {
        sites.save(Peers.plan(study.algorithm(new TestSites.Scripted()).evaluateEvery(1), 10), 2, 80);
        sites.run((i, peer) -> peer.data(part).waitUpTo(TestSites.LONGER_THAN_A_TEST), i -> stopAfter(4));
        Path checkpoint = sites.files("north*.checkpoint").get(0);
        byte[] older = Files.readAllBytes(checkpoint);
        double spent = north(part).value("epsilon");
        Files.write(checkpoint, older);

        PeerRun alone = sites.peer(0).data(part).waitUpTo(1).run();

        assertEquals(4, alone.history().last().round());
        assertEquals(List.of(PRIVACY.epsilon(0.4, 10), spent), List.of(spent, alone.value("epsilon")));
    }

    @Test
    @Tag("slow")
    void aPreviewChecksTheDataPredictsEpsilonAndWritesNothing() throws Exception {
        sites.save(Peers.plan(study.algorithm(new DFedSam()).localSteps(3), 7), 2, 80);
        Path gap = Files.writeString(
                folder.resolve("gap.csv"), Files.readString(part).replace("dose", "grams"));
        List<Path> before = sites.files("*");

        String shown = sites.peer(0).data(part).preview();

        assertSays("after 42 gradients with the sampling rate 0.400", shown); // two in each step
        assertSays("What leaves this site:\n  to south: the algorithm's messages", shown);
        assertFalse(shown.contains("warning"), shown);
        assertSays("add --data FILE", sites.peer(0).preview());
        assertSays(
                "dose",
                assertThrows(IllegalArgumentException.class, sites.peer(0).data(gap)::preview));
        assertEquals(before, sites.files("*"));
        assertSays(String.format(Locale.ROOT, "will be %.3g", north(part).value("epsilon")), shown);
    }

    @Test
    void onlyAPlanForTheSitesOwnDataRevealsASample() throws Exception {
        sites.save(Peers.plan(study, 1), 2, 80);
        assertSays("reveal this of the sample", sites.peer(0).preview());
        sites.save(
                Peers.plan(Experiment.complete(2).data(new Digits(160, 10, 0)).model("softmax"), 1), 2, 80);
        assertFalse(sites.peer(0).preview().contains("sample"));
    }

    @Test
    @Tag("slow")
    void aSiteStopsAtItsLimitAndGoesOnOnlyWithAHigherOne() throws Exception {
        sites.save(Peers.plan(study, 10).requireAllSites(), 2, 80);
        Peer north = sites.peer(0).data(part), limited = north.epsilonLimit(PRIVACY.epsilon(0.4, 7) - 1e-9);
        assertSays("and has not trained", assertThrows(IllegalStateException.class, north.epsilonLimit(0.5)::run));
        assertSays("stops this site after 6 of 10 rounds, and with it all others", limited.preview());
        Future<PeerRun> south = sites.start(sites.peer(1).data(part), round -> {});

        for (int start = 0; start < 2; start++) {
            PeerRun run = limited.run();
            assertEquals(PRIVACY.epsilon(0.4, 6), run.value("epsilon"));
            assertFalse(run.complete());
            assertSays("north would exceed its limit of epsilon in round 7", run);
        }

        assertSays("south has missed north since round 7 of 10, and has stopped", south.get());

        List<PeerRun> resumed = sites.run((i, peer) -> peer.data(part));
        assertEquals(PRIVACY.epsilon(0.4, 10), resumed.get(0).value("epsilon"));
        assertTrue(resumed.get(1).complete());
    }

    /** Takes twenty gradients before its one message; a test can act after so many of them. */
    record TwentySteps(int actAfter) implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            NDArray X = state.models();
            for (int k = 0; k < 20; k++) {
                if (k == actAfter) TestSites.act(round);
                X = X.sub(round.gradients(X).mul(0.01));
            }
            return init(round.mix(X));
        }
    }

    /** Acts in north's round 1, but not in the trials before it, during which it has no checkpoint. */
    private IntConsumer inFirstRealRound(Executable action) {
        return round -> assertDoesNotThrow(() -> {
            if (round == 0 && !sites.files("north*.checkpoint").isEmpty()) action.execute();
        });
    }

    @Tag("long")
    @Test
    void aSiteThatAnotherPlanStopsInItsFirstRoundSaysWhatItHasSpent() throws Exception {
        Experiment busy = study.algorithm(new TwentySteps(0));
        sites.save(Peers.plan(busy, 5).timeout(TestSites.LONGER_THAN_A_TEST), 2, 80);
        Peer north = sites.peer(0).data(part).epsilonLimit(PRIVACY.epsilon(0.4, 39) + 1e-9);
        Future<PeerRun> south = sites.start(sites.peer(1).data(part), round -> {});
        sites.save(Peers.plan(busy, 1), 2, 80);

        Future<PeerRun> stopped = sites.start(north, inFirstRealRound(() -> north(part)));

        assertEquals(
                "north has no room for a round within its limit of epsilon, and stops before the end of round 1. This plan"
                        + " has cost it 19 private gradients, and its epsilon with all plans of its key is 19.4. Only a"
                        + " higher limit lets it go on.",
                assertThrows(ExecutionException.class, stopped::get).getCause().getMessage());
        assertSays(
                "south cannot go on without north, which a limit of epsilon has stopped, and stops before the end of round 1.",
                assertThrows(ExecutionException.class, south::get).getCause());
    }

    /** The second plan runs while the first has taken 15 gradients, and has sent nothing. */
    @Tag("long")
    @Test
    void twoPlansAtOnceStayWithinTheLimitAlsoBetweenTheirMessages() throws Exception {
        List<Peer> north = new ArrayList<>();
        List<Future<PeerRun>> south = new ArrayList<>();
        for (int rounds = 2; rounds <= 3; rounds++) {
            sites.save(Peers.plan(study.algorithm(new TwentySteps(15)), rounds), 2, 80);
            south.add(sites.start(sites.peer(1).data(part), round -> {}));
            north.add(sites.peer(0).data(part).epsilonLimit(PRIVACY.epsilon(0.4, 30) + 1e-9));
        }
        Future<PeerRun> first = sites.start(north.get(0), inFirstRealRound(() -> {
            Future<PeerRun> second = sites.start(north.get(1), round -> {});
            assertSays("north has no room for a round", assertThrows(ExecutionException.class, second::get));
        }));

        assertEquals(PRIVACY.epsilon(0.4, 30), first.get().value("epsilon"));
        assertSays("south has missed north since round 2 of 2", south.get(0).get());
    }

    @Tag("long")
    @Test
    void theLastEpsilonIncludesWhatAnotherPlanHasSpentSinceTheLastMessage() throws Exception {
        sites.save(Peers.plan(study.algorithm(new TestSites.Scripted()), 10), 2, 80);
        Peer north = sites.peer(0).data(part);
        Future<PeerRun> south = sites.start(sites.peer(1).data(part), round -> {});
        sites.save(Peers.plan(study, 3), 2, 80);

        PeerRun run = sites.start(north, round -> {
                    if (round == 4) assertDoesNotThrow(() -> sites.run((i, peer) -> peer.data(part)));
                    stopAfter(4).accept(round);
                })
                .get();

        assertEquals(PRIVACY.epsilon(0.4, 7), run.value("epsilon"));
        assertEquals(OptionalDouble.of(PRIVACY.epsilon(0.4, 7)), run.model().epsilon());
        assertFalse(south.isDone(), "after an interrupt, a neighbour waits for the site to come back");
    }

    private List<PeerRun> withNorthLimitedToSixRounds() throws Exception {
        return sites.run(
                (i, peer) -> i == 0 ? peer.data(part).epsilonLimit(PRIVACY.epsilon(0.4, 7) - 1e-9) : peer.data(part));
    }

    @Tag("long")
    @Test
    void neighboursFinishWithoutWaitingForASiteAtItsLimit() throws Exception {
        sites.save(Peers.plan(study.topology(Topology.complete(3)), 10).timeout(TestSites.LONGER_THAN_A_TEST), 3, 80);
        for (PeerRun other : withNorthLimitedToSixRounds().subList(1, 3)) {
            assertEquals(10, other.history().last().round());
            assertSays("east missed north in 4 rounds from round 7 to 10", other);
            assertSays("north has not confirmed that it finished", other);
        }
    }

    @Tag("long")
    @Test
    void aLimitStopsAllRequiredSitesWithoutAWaitAlsoThoseFurtherAway() throws Exception {
        sites.save(
                Peers.plan(study.topology(Topology.ring(5)), 10)
                        .timeout(TestSites.LONGER_THAN_A_TEST)
                        .requireAllSites(),
                5,
                80);
        assertEquals(
                List.of(6, 6, 7, 7, 6),
                withNorthLimitedToSixRounds().stream()
                        .map(run -> run.history().last().round())
                        .toList());
        assertTrue(sites.run((i, peer) -> peer.data(part)).stream().allMatch(PeerRun::complete));
    }

    @Tag("long")
    @Test
    void requiredSitesThatHaveFinishedDoNotWaitForTheReportOfASiteAtItsLimit() throws Exception {
        sites.save(
                Peers.plan(study.topology(Topology.grid(1, 4)), 7)
                        .timeout(TestSites.LONGER_THAN_A_TEST)
                        .requireAllSites(),
                4,
                80);
        List<PeerRun> runs = withNorthLimitedToSixRounds();
        assertEquals(7, runs.get(3).history().last().round());
        assertSays("north has not confirmed that it finished", runs.get(3));
        assertTrue(sites.run((i, peer) -> peer.data(part)).stream().allMatch(PeerRun::complete));
    }

    @Tag("long")
    @Test
    void theCommandSaysOnceThatARunIsNotComplete() throws Exception {
        sites.save(Peers.plan(study, 10), 2, 80);
        Future<PeerRun> south = sites.start(sites.peer(1).data(part), round -> {});
        Process north = TestSites.command(
                        sites.plan(), "--key", sites.key(0), "--data", part, "--epsilon-limit", 9, "--out", folder)
                .start();
        try {
            String printed = new String(north.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(1, north.waitFor(), printed);
            for (String once : List.of("The run is not complete", "would exceed its limit", "rounds: accuracy"))
                assertEquals(
                        1, printed.lines().filter(line -> line.contains(once)).count(), printed);
            assertSays("south has missed north since round 9 of 10", south.get());
        } finally {
            north.destroyForcibly().waitFor();
        }
    }

    @Test
    void aPlanWithoutNoiseMeetsNoLimitAndIsNamedByLaterPlans() throws Exception {
        sites.save(Peers.plan(open, 2), 2, 80);
        assertSays("They get no noise", sites.peer(0).data(part).preview());
        assertSays(
                "needs a plan with DpSgd",
                assertThrows(
                        IllegalArgumentException.class, sites.peer(0).data(part).epsilonLimit(3)::run));
        assertEquals(OptionalDouble.empty(), north(part).model().epsilon());
        sites.save(Peers.plan(study, 2), 2, 80);
        assertSays(
                "warning: Epsilon does not cover what this key has sent without DpSgd",
                sites.peer(0).data(part).preview());
    }

    @Test
    @Tag("slow")
    void aFileThatIsCorrectedBeforeRoundOneIsAcceptedAndHasCostNothing() throws Exception {
        sites.save(Peers.plan(study, 3), 2, 800);
        assertThrows(IllegalStateException.class, sites.peer(0).data(part).waitUpTo(1)::run);
        assertEquals(PRIVACY.epsilon(0.04, 3), north(whole).value("epsilon"));
    }

    /** South's model is the mean of both steps, so it shows north's clipped sum, divided by 2 and the plan's 800. */
    @Test
    @Tag("slow")
    void oneRowOfTheFileMovesWhatANeighbourSeesByOneClippingNormAtMost() throws Exception {
        sites.save(Peers.plan(open.batch(800).gossipSgd(1).trainWith(new DpSgd(0.1, 0)), 1), 2, 800);
        List<String> rows = new ArrayList<>(Files.readAllLines(whole));
        double[] before = null;
        double largest = 0;
        for (int removed = 0; removed < 3; removed++) {
            Path file = Files.write(folder.resolve("fewer.csv"), rows);
            double[] seen = sites.run((i, peer) -> peer.data(i == 0 ? file : whole))
                    .get(1)
                    .models()[0];
            if (before != null) largest = Math.max(largest, MathArrays.distance(before, seen) * 2 * 800 / 0.1);
            before = seen;
            rows.remove(1);
            sites.delete("*.checkpoint");
        }
        assertEquals(1, largest, 0.01);
    }

    @Test
    void savingAPlanNamesItsWordsAndWarnsOfRareOnes() throws IOException {
        List<String> visits = new ArrayList<>(Files.readAllLines(sites.table("visits", 120)));
        for (int k = 0; k <= 120; k++)
            visits.set(
                    k,
                    (k == 0 ? "name" : "Patient " + (char) ('A' + k % 5) + (char) ('a' + k % 8)) + "," + visits.get(k));
        String ordinary = printedBySaving(study);
        String named =
                printedBySaving(study.data(new Csv(Files.write(folder.resolve("visits.csv"), visits), "outcome")));

        assertTrue(ordinary.contains("smoker") && ordinary.contains("89") && !ordinary.contains("warning"), ordinary);
        assertTrue(named.lines().anyMatch(line -> line.startsWith("warning: ") && line.contains("Patient ")), named);
        assertSays("Patient Aa", sites.peer(1).preview());
    }

    private String printedBySaving(Experiment experiment) throws IOException {
        PrintStream usual = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            sites.save(Peers.plan(experiment, 1), 2, 80);
        } finally {
            System.setErr(usual);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }
}
