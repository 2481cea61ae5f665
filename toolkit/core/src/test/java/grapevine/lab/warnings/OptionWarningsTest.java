package grapevine.lab.warnings;

import static grapevine.fixtures.SmallTasks.refused;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.Claim;
import grapevine.Contender;
import grapevine.Experiment;
import grapevine.MessageKindsTest;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.algorithms.DFedSam;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedNova;
import grapevine.algorithms.GossipLangevin;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.NonlinearGossip;
import grapevine.algorithms.PushSum;
import grapevine.attacks.LabelFlip;
import grapevine.attacks.Mimic;
import grapevine.attacks.SignFlip;
import grapevine.channel.Choco;
import grapevine.channel.TopK;
import grapevine.consensus.CentredClipping;
import grapevine.core.Algorithm;
import grapevine.core.Attack;
import grapevine.core.Consensus;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.data.Showers;
import grapevine.graph.LazyWeights;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.schedules.CosineDecay;
import grapevine.tasks.Quadratic;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The exact text of the warnings before the first round. */
class OptionWarningsTest {
    private static final Experiment RING = Experiment.ring(4)
            .task(Quadratic.of(new double[][] {{1}, {1}, {1}, {1}}, new double[][] {{8}, {0}, {0}, {0}}));
    private static final Experiment LOSSY =
            RING.algorithm(new GradientTracking()).channel(c -> c.drop(0.1));
    private static final String BIASED =
            "GradientTracking is meant to reach the exact optimum, but that is not guaranteed with drop(0.1).";

    private static List<String> said(Experiment experiment) {
        return warningsOf(() -> experiment.run(3).close());
    }

    private static void warns(String warning, Experiment experiment) {
        assertEquals(List.of("warning: " + warning), said(experiment));
    }

    private static void warnsOnce(String warning, Runnable action) {
        assertEquals(
                List.of("warning: " + warning),
                warningsOf(action).stream()
                        .filter(line -> line.startsWith("warning: "))
                        .toList());
    }

    @Test
    void ordinaryRunsSayNothing() {
        for (Experiment ordinary : List.of(
                RING,
                RING.klAdam().channel(c -> c.drop(0.1).staleness(3)),
                RING.klAdam().channel(c -> c.staleness(3).compress(new TopK(0.5))),
                RING.schedule(new CosineDecay(9)).availability(a -> a.crash(3, 1)),
                RING.algorithm(new MessageKindsTest.EveryThirdRound()).channel(c -> c.drop(0.1)),
                RING.algorithm(new NonlinearGossip(1, 0.1)).channel(c -> c.delay(3)),
                RING.graphs(new RandomEdges(0.1)).channel(c -> c.delay(1))))
            assertEquals(List.of(), said(ordinary), ordinary.toString());
    }

    @Test
    void anOptionWithoutEffectIsRefused() {
        String one = "; leave out one of the two";
        refused("differentStarts() needs a random start, got the task Quadratic" + one, () -> RING.differentStarts()
                .run(0));
        refused(
                "drop(0.1) needs an algorithm that sends messages, got OptionWarningsTest.ForgetsToMix" + one,
                () -> LOSSY.algorithm(new ForgetsToMix()).run(3));
        refused(
                "duplicate(0.1) needs an algorithm that adds up all that arrives, got GossipSgd" + one,
                () -> RING.channel(c -> c.duplicate(0.1)).run(3));
        refused("the gamma of new TopK(0.5, 0.2) needs to be the only one, got that of Choco" + one, () -> RING.channel(
                        c -> c.compress(new Choco(new TopK(0.5, 0.2), 0.3)))
                .run(0));
    }

    record ForgetsToMix() implements Algorithm<LocalOnly.State> {
        @Override
        public LocalOnly.State init(NDArray X0) {
            return new LocalOnly.State(X0);
        }

        @Override
        public LocalOnly.State step(LocalOnly.State state, Round round) {
            return state;
        }
    }

    @Test
    void delayNamesStalenessWhereItIsUnstableOrMeansSomethingElse() {
        Experiment late = RING.channel(c -> c.delay(1));
        for (Topology graph : List.of(Topology.ring(4), Topology.complete(4), Topology.directedRing(4)))
            warns(
                    "delay(1) is unstable on " + graph.name()
                            + ": under its rule X(t) + (W - I) X(t - 1), the clients never agree; staleness(1) averages stably on every graph.",
                    late.topology(graph));
        warns(
                "delay(1) gives KlAdam another rule than plain averages, which get X(t) + (W - I) X(t - 1); staleness(1) treats all algorithms alike.",
                late.klAdam());
    }

    @Test
    void aSamplerNamesWeightsThatShiftItsPosterior() {
        Experiment star =
                RING.topology(Topology.star(4)).algorithm(new GossipLangevin()).mixing(new UniformWeights());
        warns(
                "GossipLangevin is meant to sample the posterior, but that is not guaranteed with weights whose columns do not sum to 1.",
                star);
        assertEquals(List.of(), said(star.asynchronous()));
    }

    record Clipped(double radius) implements Consensus {
        @Override
        public NDList merge(NDList parts, NDArray weights) {
            return new CentredClipping(radius).merge(parts, weights);
        }
    }

    @Test
    void aServerNamesOwnCodeThatItCannotServe() {
        Experiment server = RING.topology(Topology.federated(4, 4));
        refused(
                "federated(clients, participants) needs an operator that treats all rows alike, got OptionWarningsTest.Clipped,"
                        + " which favours the first; to centre on the server's model, let promises() return Set.of(Promise.MERGES_MODELS)",
                () -> server.consensus(new Clipped(1)).run(0));
        assertEquals(List.of(), said(server.consensus(new Clipped(1e9))));
        warns(
                "MessageKindsTest.Updates is meant to keep the clients' models equal, but that is not guaranteed with localSteps(2).",
                server.algorithm(new MessageKindsTest.Updates(MessageKind.SHARES))
                        .localSteps(2));
    }

    @Test
    void severalExchangesPerRoundLengthenTheDelay() {
        Experiment late = RING.mixing(new LazyWeights()).channel(c -> c.delay(1));
        assertEquals(List.of(), said(late));
        assertTrue(said(late.algorithm(new DFedSam(2))).get(0).startsWith("warning: delay(1) is unstable"));
    }

    @Test
    void aCrashedHubIsNamed() {
        warns(
                "crash(5, 0) disconnects star(4), so the remaining clients cannot all learn from each other.",
                RING.topology(Topology.star(4)).availability(a -> a.crash(5, 0)));
    }

    @Test
    void runsComparisonsSweepsAndClaimsWarnOnce() {
        warnsOnce(
                BIASED,
                () -> LOSSY.run(2).run(2).fork(e -> e.learningRate(0.01)).run(2).close());
        warnsOnce(BIASED, () -> Experiment.compare(LOSSY, LOSSY.seed(1)).run(2).close());
        warnsOnce(
                BIASED,
                () -> Sweep.of(LOSSY).algorithm("tracking", e -> e).seeds(0, 1).run(2));
        Contender plain = Contender.of("plain", LOSSY.gossipSgd(), 4),
                alone = Contender.of("alone", LOSSY.algorithm(new LocalOnly()), 2);
        Claim claim = Claim.that("Tracking helps")
                .system(Contender.of("tracking", LOSSY, 2))
                .rival(plain)
                .control(plain)
                .floor(alone);
        warnsOnce(BIASED, () -> claim.lowest("loss").untuned().seeds(0, 1).run());
    }

    @Test
    void aForkRefusesFaultsInItsPast() {
        String needs = " needs to lie after the fork at round 10, got ",
                counted = "; rounds count from the start of the first run";
        try (Run run = RING.run(10)) {
            refused(
                    "split(from, to, clients)" + needs + "0 to 5" + counted,
                    () -> run.fork(e -> e.availability(a -> a.split(0, 5, 1))));
            refused(
                    "crash(round, clients)" + needs + 5 + counted,
                    () -> run.fork(e -> e.availability(a -> a.crash(5, 1).split(10, 12, 2))));
        }
    }

    @Test
    void anAttackThatHitsAllAlikeSaysNothing() {
        Experiment server = Experiment.federated(4, 4).data(new Showers(40, 20, 0));
        for (Attack attack : List.of(new SignFlip().onUpdates(), new LabelFlip(), new Mimic()))
            assertEquals(List.of(), warningsOf(() -> server.attack(1, attack)
                    .compare(new FedAvg(), new FedNova())
                    .run(0)
                    .close()));
        assertEquals(List.of(), warningsOf(() -> RING.attack(1, new SignFlip())
                .compare(new GradientTracking(), new PushSum(), new LocalOnly())
                .run(0)
                .close()));
    }
}
