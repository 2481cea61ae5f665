package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GossipLangevin;
import grapevine.channel.Clocks;
import grapevine.channel.ConstantTime;
import grapevine.channel.ExponentialTime;
import grapevine.channel.LogNormalTime;
import grapevine.channel.Stragglers;
import grapevine.channel.Times;
import grapevine.data.BySubject;
import grapevine.data.Digits;
import grapevine.graph.DataScaledWeights;
import grapevine.graph.GraphSequence;
import grapevine.graph.LazyWeights;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Meetings and virtual time, from the front door. */
class AsynchronousTest {
    private static final Experiment TALK = Experiment.ring(6).consensusOnly().engine("PyTorch");
    private static final Experiment LEARN = Experiment.ring(5)
            .data(new Digits(100, 40, 0))
            .model("softmax")
            .engine("PyTorch")
            .batch(4);

    @Test
    void meetingsAreRoundsAndTakeTime() {
        Run run = TALK.asynchronous().run(600);
        assertEquals(600, run.rounds());
        assertEquals(1200, run.history().last().messages());
        assertEquals(100, run.history().last().time(), 4 * Math.sqrt(600) / 6, "six clocks of rate 1");
        assertTrue(run.value("V") < 1e-9);
        assertTrue(run.table().columnNames().contains("time"));
        run.close();
    }

    @Test
    void networksLearnInMeetings() {
        Run run = LEARN.asynchronous().gossipSgd(0.3).run(200);
        assertTrue(run.accuracy() > 0.5, "accuracy " + run.accuracy());
        run.close();
    }

    @Test
    void aRoundTakesAsLongAsTheSlowestClientAndLink() {
        Run plain = TALK.run(7);
        assertEquals(7, plain.history().last().time());
        assertFalse(plain.table().columnNames().contains("time"));
        Times slow = new Stragglers(new ConstantTime(1), 10, 3);
        Run waiting = TALK.timing(t -> t.compute(slow).link(new ConstantTime(0.5)))
                .localSteps(2)
                .run(4);
        assertEquals(4 * (2 * 10 + 0.5), waiting.history().last().time(), 1e-9);
        assertTrue(waiting.chart("V", "time").toString().contains("over virtual time"));
        plain.close();
        waiting.close();
    }

    @Test
    void untilGoesOnToAMoment() {
        Experiment timed = TALK.timing(t -> t.compute(new ConstantTime(2)));
        Run run = timed.until(7);
        assertEquals(4, run.rounds(), "rounds end at 2, 4, 6 and 8");
        assertEquals(4, run.until(8).rounds());
        assertEquals(5, run.until(8.1).rounds());
        run.close();
        try (Comparison both = Experiment.compare(timed, timed.asynchronous())) {
            both.until(20);
            both.runs()
                    .values()
                    .forEach(r -> assertEquals(20, r.history().last().time(), 2));
        }
        assertEquals(
                "until(time) needs a finite time >= 0, got NaN",
                assertThrows(IllegalArgumentException.class, () -> timed.until(Double.NaN))
                        .getMessage());
    }

    @Test
    void stragglersHoldUpRoundsAndNotMeetings() {
        Times slow = new Stragglers(new ExponentialTime(1), 20, 0);
        double[][] curvature = new double[8][1], center = new double[8][1];
        for (int i = 0; i < 8; i++) {
            curvature[i][0] = 1;
            center[i][0] = 10;
        }
        Experiment lab = Experiment.ring(8)
                .task(Quadratic.of(curvature, center))
                .gossipSgd(0.05)
                .engine("PyTorch")
                .timing(t -> t.compute(slow));
        try (Comparison both = Experiment.compare(lab, lab.asynchronous())) {
            both.until(400);
            double together = both.runs().values().iterator().next().value("loss");
            double inPairs = both.runs().values().stream()
                    .skip(1)
                    .findFirst()
                    .orElseThrow()
                    .value("loss");
            assertTrue(inPairs < together / 2, "in pairs " + inPairs + ", together " + together);
        }
    }

    @Test
    void theCallsAreTold() {
        assertEquals(
                "Experiment.ring(5).asynchronous().gossipSgd()",
                Experiment.ring(5).asynchronous().toString());
        assertEquals(
                "Experiment.ring(5).timing(t -> t.clocks(Clocks.edges(0.5)).compute(new Stragglers("
                        + "new ExponentialTime(1.0), 10.0, 0, 3)).link(new LogNormalTime(1.0, 0.5))).gossipSgd()",
                Experiment.ring(5)
                        .timing(t -> t.link(new LogNormalTime(1, 0.5))
                                .compute(new Stragglers(new ExponentialTime(1), 10, 0, 3))
                                .clocks(Clocks.edges(0.5)))
                        .toString());
    }

    @Test
    void aSavedRunGoesOnWithItsMeetings(@TempDir Path folder) {
        Experiment experiment = LEARN.timing(t -> t.clocks(Clocks.edges(1))
                        .compute(new Stragglers(new ExponentialTime(1), 3, 2))
                        .link(new LogNormalTime(0.1, 1)))
                .channel(c -> c.drop(0.2))
                .klAdam();
        Path file = folder.resolve("run");
        Run run = experiment.run(13).save(file);
        run.run(20);
        Run resumed = Run.resume(file).run(20);
        assertArrayEquals(run.models(), resumed.models());
        assertEquals(run.history().last().time(), resumed.history().last().time());
        run.close();
        resumed.close();
    }

    @Test
    void weightsOfAPairFollowTheRule() {
        double[] meet = meeting(Experiment.complete(2).mixing(new LazyWeights()));
        assertArrayEquals(new double[] {1, 3}, meet, 1e-12, "lazy: three quarters of one's own");
        assertArrayEquals(new double[] {2, 2}, meeting(Experiment.complete(2)), 1e-12);
    }

    private static double[] meeting(Experiment two) {
        Run run =
                two.task(Agreement.from(0, 4)).engine("PyTorch").asynchronous().run(1);
        double[][] x = run.models();
        run.close();
        return new double[] {x[0][0], x[1][0]};
    }

    @Test
    void whoHasNotMovedIsSilent() {
        Run still = Experiment.ring(4)
                .task(Agreement.from(1, 1, 1, 1))
                .timing(t -> t.trigger(0.1))
                .asynchronous()
                .engine("Java")
                .run(100);
        long first = still.history().last().messages();
        assertTrue(first >= 4 && first <= 8, "each talks once, and its partner may have before: " + first);
        assertEquals(first, still.run(100).history().last().messages());
        still.close();
        double[][] one = {{1}, {1}, {1}, {1}}, apart = {{0}, {0}, {4}, {4}};
        Experiment moving = Experiment.ring(4)
                .task(Quadratic.of(one, apart))
                .gossipSgd(0.02)
                .asynchronous()
                .engine("Java");
        long[] messages = new long[3];
        double[] thresholds = {0, 0.1, 1};
        for (int k = 0; k < 3; k++) {
            double threshold = thresholds[k];
            Run run = moving.timing(t -> t.trigger(threshold)).run(1000);
            messages[k] = run.history().last().messages();
            run.close();
        }
        assertEquals(2000, messages[0]);
        assertTrue(
                messages[0] > messages[1] && messages[1] > messages[2] && messages[2] > 0,
                messages[1] + ", " + messages[2]);
        refused(
                "trigger(distance) needs clients that exchange in pairs, got synchronous rounds; call asynchronous()",
                () -> TALK.timing(t -> t.trigger(1)));
    }

    @Test
    void whatWasSaidLastIsSaved(@TempDir Path folder) {
        double[][] one = {{1}, {1}, {1}, {1}}, apart = {{0}, {0}, {4}, {4}};
        Experiment moving = Experiment.ring(4)
                .task(Quadratic.of(one, apart))
                .gossipSgd(0.02)
                .asynchronous()
                .timing(t -> t.trigger(0.3))
                .engine("Java");
        Run run = moving.run(100).save(folder.resolve("run"));
        Run resumed = moving.resume(folder.resolve("run")).run(200);
        run.run(200);
        assertArrayEquals(run.models(), resumed.models());
        assertEquals(run.history().last().messages(), resumed.history().last().messages());
        run.close();
        resumed.close();
    }

    @Test
    void drawsAnswerTogether(@TempDir Path folder) {
        Experiment sampling =
                LEARN.asynchronous().algorithm(new GossipLangevin(1e-3)).draws(50, 10, 8);
        Run run = sampling.run(40);
        assertEquals(
                "a prediction needs at least one draw, got none;"
                        + " run on, past the burn-in of draws(burnIn, every, most)",
                assertThrows(IllegalStateException.class, run::reliability).getMessage());
        run.run(160);
        assertEquals(8, run.draws().length);
        assertTrue(run.reliability().toString().contains("all draws of all clients"));
        assertEquals(5, run.measure(new grapevine.metrics.DrawsPredictive()).rowCount());
        run.save(folder.resolve("run"));
        Run resumed = Run.resume(folder.resolve("run"));
        assertArrayEquals(run.draws(), resumed.draws());
        run.close();
        resumed.close();
        assertEquals(
                "DrawsPredictive needs a run that keeps draws, got none; call draws(burnIn, every, most)",
                assertThrows(IllegalArgumentException.class, () -> LEARN.run(1).reliability())
                        .getMessage());
    }

    @Test
    void oneClientAndAllDataTogetherHaveNobodyToMeet() {
        Run alone = Experiment.on(Topology.single())
                .consensusOnly()
                .asynchronous()
                .engine("PyTorch")
                .run(5);
        assertEquals(0, alone.history().last().messages());
        alone.close();
        Run pooled = Unchecked.run(LEARN.asynchronous().centralized(), 3);
        assertEquals(3, pooled.history().last().time(), "rounds of one client");
        pooled.close();
    }

    /** Takes a time that is none. */
    private record Broken(double time) implements Times {
        @Override
        public double draw(java.util.random.RandomGenerator random, int... who) {
            return time;
        }
    }

    @Test
    void whereNothingTakesTimeRoundsAreCounted() {
        Experiment linked = LEARN.timing(t -> t.link(new ConstantTime(0.5)));
        Run pooled = Unchecked.run(linked.centralized(), 0).until(3);
        assertEquals(3, pooled.rounds());
        pooled.close();
        Run alone = Experiment.on(Topology.single())
                .consensusOnly()
                .timing(t -> t.link(new ConstantTime(1)))
                .engine("Java")
                .until(4);
        assertEquals(4, alone.rounds());
        alone.close();
    }

    @Test
    void aLawThatGivesNoDurationLeavesTheRunAsItWas() {
        for (Experiment broken : new Experiment[] {
            TALK.timing(t -> t.compute(new Broken(0))),
            TALK.timing(t -> t.compute(new Broken(Double.NaN))).asynchronous()
        }) {
            Run run = broken.run(0);
            double[][] before = run.models();
            assertThrows(IllegalArgumentException.class, () -> run.run(1));
            assertArrayEquals(before, run.models());
            assertEquals(0, run.rounds());
            assertEquals(0, run.history().last().messages());
            run.close();
        }
    }

    @Test
    void roundsWaitForTheLinksThatAreThere() {
        Experiment pairs = Experiment.complete(4)
                .consensusOnly()
                .engine("Java")
                .graphs(new GraphSequence(Topology.of(new int[][] {{1, 2}, {2, 3}, {3, 1}, {0, 1}}), Topology.ring(4)))
                .timing(t -> t.link(new Stragglers(new ConstantTime(1), 10, 0)));
        assertEquals(20, timeOf(pairs.run(2)));
        Run run =
                TALK.timing(t -> t.link(new ConstantTime(1))).gossipUntil(1e-3).run(1);
        double exchanges = run.history().last().messages() / 12.0;
        assertTrue(exchanges > 2);
        assertEquals(exchanges, timeOf(run), 1e-9, "a unit per exchange");
    }

    private static double timeOf(Run run) {
        double time = run.history().last().time();
        run.close();
        return time;
    }

    static Stream<Experiment> lonely() {
        Experiment star = Experiment.star(4).consensusOnly().asynchronous();
        return Stream.of(
                star.availability(a -> a.crash(2, 0)),
                star.timing(t -> t.clocks(Clocks.edges(1))).availability(a -> a.crash(2, 0)),
                Experiment.complete(2).consensusOnly().asynchronous().availability(a -> a.crash(2, 1)),
                star.availability(a -> a.churn(0.9).away(100)));
    }

    /** Where nobody can meet, no round ends: without the error, this test would go on until it is interrupted. */
    @ParameterizedTest
    @MethodSource("lonely")
    @Tag("slow")
    void aRunInWhichNobodyCanMeetEndsWithASentence(Experiment lonely) {
        String message =
                assertThrows(IllegalStateException.class, () -> lonely.run(100)).getMessage();
        try (Run run = Run.failed();
                Run again = lonely.until(run.history().last().time())) {
            assertEquals(
                    "asynchronous() needs two neighbours who are there at the same time, got none while clocks rang"
                            + " 1000000 times, because of crash(round, clients) or churn(q); until("
                            + run.history().last().time() + ") runs as far as this",
                    message);
            assertEquals(run.rounds(), again.rounds());
            assertArrayEquals(run.models(), again.models());
        }
    }

    @Test
    void aMeetingIsWaitedForHoweverOftenClocksRing() {
        Experiment slow =
                Experiment.complete(2).consensusOnly().asynchronous().timing(t -> t.link(new ConstantTime(600_000)));
        try (Run run = slow.run(1)) {
            assertTrue(run.history().last().time() > 600_000);
        }
    }

    @Test
    void whoIsCutOffGoesOnAlone() {
        Experiment cut =
                Experiment.star(4).consensusOnly().asynchronous().availability(a -> a.split(2, Integer.MAX_VALUE, 0));
        try (Run run = cut.run(100)) {
            assertEquals(100, run.rounds());
            assertTrue(run.history().last().messages() < 100);
        }
    }

    @Test
    void whatCannotBeSavedOrIsNotThereIsRefused() {
        String law = "(times) needs a record, got a lambda; write it as record Name(...) implements Times";
        refused("compute" + law, () -> TALK.timing(t -> t.compute((random, who) -> 1)));
        refused("link" + law, () -> TALK.timing(t -> t.link((random, who) -> 1)));
        refused("Stragglers(usual, factor, clients) needs clients < 6, got 30", () -> TALK.timing(
                        t -> t.compute(new Stragglers(new ConstantTime(1), 2, 30)))
                .run(1));
    }

    @Test
    void callsMayComeInAnyOrder() {
        Experiment people = Experiment.ring(4)
                .partition(new BySubject())
                .mixing(new DataScaledWeights())
                .asynchronous()
                .data("activities");
        assertTrue(people.toString().startsWith("Experiment.ring(4).mixing(new DataScaledWeights()).asynchronous()"));
    }

    @Test
    void aFlatPriorIsReadBack(@TempDir Path folder) {
        Experiment flat = Experiment.complete(2)
                .task(grapevine.tasks.GaussianMean.of(new double[][] {{1}, {3}}, 1))
                .engine("Java")
                .algorithm(new GossipLangevin().priorVariance(Double.POSITIVE_INFINITY));
        Run run = flat.run(3).save(folder.resolve("run"));
        Run resumed = flat.resume(folder.resolve("run")).run(2);
        assertArrayEquals(run.run(2).models(), resumed.models());
        run.close();
        resumed.close();
    }

    @Test
    void whatPairsCannotHaveIsRefusedAtTheCall() {
        Experiment pairs = TALK.asynchronous();
        String graphs =
                "asynchronous() needs one graph for the whole run, got graphs(new RandomEdges(0.5)); leave out one of the two";
        refused(graphs, () -> pairs.graphs(new RandomEdges(0.5)));
        refused(graphs, () -> TALK.graphs(new RandomEdges(0.5)).asynchronous());
        String delay = "asynchronous() needs messages that arrive within their exchange, got delay(2);"
                + " timing(t -> t.link(new ConstantTime(1))) makes links slow";
        refused(delay, () -> pairs.channel(c -> c.delay(2)));
        refused(delay, () -> TALK.channel(c -> c.delay(2)).asynchronous());
        String until = "asynchronous() needs clients that average once per exchange, got gossipUntil(1.0);"
                + " leave out one of the two";
        refused(until, () -> pairs.gossipUntil(1));
        refused(until, () -> TALK.gossipUntil(1).asynchronous());
        String oneWay = "asynchronous() needs links that go both ways, since two clients exchange, got "
                + Topology.directedRing(6);
        refused(oneWay, () -> Experiment.on(Topology.directedRing(6)).asynchronous());
        refused(oneWay, () -> pairs.topology(Topology.directedRing(6)));
        String rule = "asynchronous() needs weights by a rule, since each pair has its own, got mixing(matrix);"
                + " call mixing(new MetropolisWeights())";
        refused(rule, () -> pairs.mixing(TALK.mixing()));
        refused(rule, () -> TALK.mixing(TALK.mixing()).asynchronous());
    }
}
