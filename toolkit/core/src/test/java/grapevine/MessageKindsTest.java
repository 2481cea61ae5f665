package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.algorithms.AdomPlus;
import grapevine.algorithms.D2;
import grapevine.algorithms.DFedSam;
import grapevine.algorithms.Extra;
import grapevine.algorithms.FedAmd;
import grapevine.algorithms.FedAu;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedSpeed;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.NonlinearGossip;
import grapevine.algorithms.Ocfl;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.Scaffold;
import grapevine.attacks.SignFlip;
import grapevine.channel.Channel;
import grapevine.channel.Choco;
import grapevine.channel.ConstantTime;
import grapevine.channel.Quantized;
import grapevine.channel.Stragglers;
import grapevine.channel.TopK;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.NearestNeighbours;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.Engines;
import grapevine.core.Measurement;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.data.Showers;
import grapevine.graph.ColumnStochasticWeights;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.schedules.CosineDecay;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of docs/reference/network.md, against plain arithmetic and known means. */
public class MessageKindsTest {
    private static final double[] CENTRES = {8, 0, 0, 0};
    private static final Quadratic PARABOLAS =
            Quadratic.of(new double[][] {{1}, {1}, {1}, {1}}, new double[][] {{8}, {0}, {0}, {0}});
    private static final Experiment STAR = Experiment.star(4).task(PARABOLAS).evaluateEvery(10_000);
    private static final Experiment AVERAGING = STAR.task(Agreement.from(CENTRES));
    private static final Experiment PUSH =
            AVERAGING.topology(Topology.directedRing(4)).algorithm(new PushSum());
    private static final Experiment SERVER =
            Experiment.federated(4, 4).task(PARABOLAS).evaluateEvery(10_000);

    private static double[] models(Run run) {
        try (run) {
            return Arrays.stream(run.models()).flatMapToDouble(Arrays::stream).toArray();
        }
    }

    private static void assertAllAt(double value, Run run) {
        String call = run.toString();
        for (double model : models(run)) assertEquals(value, model, 1e-6, call);
    }

    private static Measurement last(Experiment experiment, int rounds) {
        try (Run run = experiment.run(rounds)) {
            return run.history().last();
        }
    }

    /** The star's average with messages that are two rounds late. */
    private static UnaryOperator<double[]> stale(boolean shares) {
        double[][] W = STAR.mixing().weights();
        List<double[]> sent = new ArrayList<>();
        return a -> {
            sent.add(a.clone());
            if (sent.size() <= 2 && !shares) return a.clone();
            double[] old = sent.size() <= 2 ? new double[4] : sent.remove(0), mixed = new double[4];
            for (int i = 0; i < 4; i++) for (int j = 0; j < 4; j++) mixed[i] += W[i][j] * (i == j ? a : old)[j];
            return mixed;
        };
    }

    @Test
    void stalenessMergesTheCurrentModelWithOldOnesUnderEveryMerge() {
        UnaryOperator<double[]> mix = stale(false);
        double[] x = CENTRES;
        for (int t = 0; t < 9; t++) x = mix.apply(x);
        Experiment late = AVERAGING.channel(c -> c.staleness(2));
        for (Experiment same : List.of(
                late,
                late.consensus(new WeightedMean()),
                late.consensus(new CentredClipping(1e9)),
                late.euclideanAdam(),
                late.algorithm(new KlAdam().priorVariance(Double.POSITIVE_INFINITY)),
                late.algorithm(new NonlinearGossip(1, 1)),
                late.channel(c -> c.compress(new TopK(1)))))
            assertArrayEquals(x, models(same.run(9)), 1e-12, same.toString());
    }

    @Test
    void aStaleTrackerIsGivenUpAtOnceAndAddedOnArrival() {
        UnaryOperator<double[]> models = stale(false), shares = stale(true);
        double[] x = new double[4], y = new double[4], before = new double[4];
        for (int t = 0; t < 12; t++) {
            y = shares.apply(y);
            for (int i = 0; i < 4; i++) {
                double g = x[i] - CENTRES[i];
                y[i] += g - before[i];
                before[i] = g;
                x[i] -= 0.1 * y[i];
            }
            x = models.apply(x);
        }
        assertArrayEquals(
                x,
                models(STAR.algorithm(new GradientTracking(0.1))
                        .channel(c -> c.staleness(2))
                        .run(12)),
                1e-12);
    }

    @Test
    @Tag("slow")
    void exactMethodsStayExactUnderStaleness() {
        Experiment late = STAR.channel(c -> c.staleness(2));
        for (Algorithm<?> exact : List.of(new GradientTracking(0.1), new Extra(0.1), new D2(0.1)))
            assertAllAt(2, late.algorithm(exact).run(800));
        assertAllAt(
                2,
                late.topology(Topology.complete(4))
                        .algorithm(new AdomPlus(1, 1, 1))
                        .run(4000));
    }

    @Test
    @Tag("slow")
    void pushSumFindsTheMeanWhereItsJavadocSaysSo() {
        Experiment churn = PUSH.availability(a -> a.churn(0.1));
        for (Experiment faulty : List.of(
                churn,
                PUSH.availability(a -> a.split(0, 5, 0, 1)),
                PUSH.channel(c -> c.reorder(0.3)),
                PUSH.channel(c -> c.delay(1).compress(new TopK(1))),
                churn.channel(c -> c.staleness(1).reorder(0.3)),
                churn.topology(Topology.star(4))
                        .mixing(new ColumnStochasticWeights())
                        .channel(c -> c.delay(1)),
                PUSH.graphs(new RandomEdges(0.7)).channel(c -> c.delay(1)),
                PUSH.topology(Topology.star(4)).asynchronous().channel(c -> c.reorder(0.3))))
            assertAllAt(2, faulty.run(400));
    }

    @Test
    void pushSumsWeightsDrainNeitherUnderDropsNorUnderStaleness() {
        Experiment push = STAR.mixing(new ColumnStochasticWeights()).algorithm(new PushSum(0.01));
        try (Run dropped = push.task(Agreement.from(8, 0, 0, 0))
                        .channel(c -> c.drop(0.2))
                        .run(300);
                Run late = push.channel(c -> c.staleness(10)).run(10)) {
            for (double[] model : dropped.models()) assertEquals(2, model[0], 1e-9); // no share is lost
            assertEquals(Math.pow(1 - 0.75 / 11, 10), late.state("weights")[0][0], 1e-12);
        }
    }

    @Test
    void sharesInTransitSurviveSavingAByteBudgetAndAForkToAnotherStaleness(@TempDir Path folder) {
        Experiment late = PUSH.channel(c -> c.staleness(3).reorder(0.3)).availability(a -> a.churn(0.3));
        try (Run run = late.run(0).untilBytes(300)) {
            run.save(folder.resolve("late.run"));
            assertArrayEquals(
                    models(late.run(run.rounds() + 9)),
                    models(Run.resume(folder.resolve("late.run")).run(9)));
            assertAllAt(2, run.fork(e -> e.channel(new Channel())).run(300));
            assertAllAt(2, run.fork(e -> e.channel(c -> c.staleness(1))).run(600));
        }
    }

    @Test
    void sharesInTransitArriveAfterAForkToAServer() {
        try (Run run = STAR.algorithm(new GradientTracking(0.1))
                .channel(c -> c.staleness(2))
                .run(3)) {
            assertAllAt(
                    2,
                    run.fork(e -> e.channel(new Channel()).topology(SERVER.topology()))
                            .run(600));
        }
    }

    /** Sends its step as this kind. */
    public record Updates(MessageKind kind) implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            NDArray X = state.models();
            return new GossipSgd.State(
                    X.sub(round.messages().mix(round.gradients(X).mul(0.1), kind)));
        }
    }

    @Test
    void aCounterIsNotMixedAlone() {
        refused(
                "mix needs a counter in one message with what it counts, got it alone; call"
                        + " mix(new NDList(sums, counter), new WeightedMean(), MessageKind.SHARES, MessageKind.COUNTER)",
                () -> STAR.algorithm(new Updates(MessageKind.COUNTER)).run(1));
    }

    public record EveryThirdRound() implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            return round.local().t() % 3 == 2 ? new GossipSgd.State(round.mix(state.models())) : state;
        }
    }

    @Test
    void staleMessagesAndCompressedCopiesOutlastRoundsWithoutAnExchange() {
        for (Channel channel :
                List.of(new Channel().staleness(1), new Channel().compress(new Choco(new TopK(0.25), 0.3)))) {
            Experiment each = STAR.task(new Agreement(4, 4)).channel(channel);
            assertArrayEquals(
                    models(each.run(6)),
                    models(each.algorithm(new EveryThirdRound()).run(18)));
        }
    }

    @Test
    void chocosStepAppliesUnderEveryMerge() {
        Experiment choco = Experiment.complete(2)
                .task(new Agreement(2, 8))
                .channel(c -> c.compress(new Choco(new TopK(0.25), 0.3)));
        for (Experiment same : List.of(
                choco.consensus(new CentredClipping(1e9)),
                choco.algorithm(new NonlinearGossip(1, 1)),
                choco.algorithm(new Ocfl()),
                choco.algorithm(new KlAdam().priorVariance(Double.POSITIVE_INFINITY))))
            assertArrayEquals(models(choco.run(3)), models(same.run(3)), 1e-12, same.toString());
    }

    @Test
    void variancesStayPositiveAndCountersTrue() {
        Experiment adam =
                Experiment.ring(4).data(new Showers(80, 20, 0)).model("softmax").klAdam();
        for (Experiment rough : List.of(
                adam.channel(c -> c.compress(new Choco(new Quantized(2), 0.5))), adam.attack(3, new SignFlip())))
            try (Run run = rough.run(20)) {
                assertTrue(Arrays.stream(run.state("variance"))
                        .flatMapToDouble(Arrays::stream)
                        .allMatch(s2 -> s2 > 0));
            }
        try (Run run = PUSH.attack(2, new SignFlip()).run(5)) {
            for (double[] weight : run.state("weights")) assertEquals(1, weight[0], 1e-12);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Java", "PyTorch"})
    void topKSendsExactlyKOfEqualChanges(String engine) {
        try (NDManager manager = Engines.manager(engine)) {
            NDArray A = manager.create(new double[][] {{1, -1, 1, 2}, {0, 3, 3, 3}});
            assertArrayEquals(
                    new double[] {1, 0, 0, 2, 0, 3, 3, 0},
                    new TopK(0.5).sent(A, A.zerosLike()).toDoubleArray());
        }
    }

    @Test
    void aServersDefenceCentresOnItsModel() {
        // From 0, client 0 steps to 0.8, which is clipped to 0.01; the others stay.
        Experiment clipped = SERVER.consensus(new CentredClipping(0.01));
        for (Algorithm<?> algorithm : List.of(new FedAvg(0.1), new GossipSgd(0.1), new FedAu(0.1))) {
            assertAllAt(0.01 / 4, clipped.algorithm(algorithm).run(1));
            assertAllAt(0.01 / 0.3, clipped.algorithm(algorithm).run(200)); // against three pulls of 0.1 x
        }
        Quadratic spread = Quadratic.of(PARABOLAS.curvature(), new double[][] {{80}, {1}, {2}, {3}});
        assertAllAt(
                0.2,
                SERVER.task(spread)
                        .algorithm(new FedAvg(0.1))
                        .consensus(new NearestNeighbours(1))
                        .run(1));
    }

    @Test
    void aDroppedUploadIsAnAbsence() {
        for (Algorithm<?> exact : List.of(new Scaffold(0.1), new FedAmd(0.1), new FedSpeed(0.1, 1, 0)))
            assertAllAt(2, SERVER.algorithm(exact).channel(c -> c.drop(0.3)).run(700));
        assertAllAt(0, SERVER.channel(c -> c.drop(0.999999)).run(10));
    }

    @Test
    @Tag("slow")
    void timeAndBytesAreThoseOfTheMessagesSent() {
        Experiment linked = AVERAGING.timing(t -> t.link(new ConstantTime(0.25)));
        assertEquals(4 * 5 * 0.25, last(linked.algorithm(new DFedSam(5)), 4).time());
        try (Run silent = Unchecked.run(linked.algorithm(new LocalOnly()), 4)) {
            assertEquals(4, silent.history().last().time());
        }
        Experiment pairs = linked.asynchronous();
        assertEquals(
                last(pairs, 1).time() + 4 * 0.25,
                last(pairs.algorithm(new DFedSam(5)), 1).time(),
                1e-12);
        assertEquals(
                2 * 0.25, last(linked.availability(a -> a.split(1, 3, 0)), 4).time());
        assertEquals(
                10,
                last(
                                SERVER.availability(a -> a.crash(0, 3))
                                        .timing(t -> t.link(new Stragglers(new ConstantTime(1), 100, 3))),
                                10)
                        .time());
        // The server lacks the clients' starts, which go up whole. Then 16 bytes and two bounds do. 16 doubles come
        // back.
        assertEquals(
                4 * (128 + 128) + 4 * (32 + 128),
                last(SERVER.task(new Agreement(4, 16)).channel(c -> c.compress(new Quantized(8))), 2)
                        .bytes());
        assertEquals(0.25 + 3, last(linked.availability(a -> a.crash(1, 0)), 4).time());
        assertThrows(IllegalStateException.class, () -> linked.availability(a -> a.split(1, 99_999, 0))
                .until(5));
    }

    @Test
    void scaffoldStandsStillAtTheRateZero() {
        Experiment cosine = SERVER.algorithm(new Scaffold(0.1)).schedule(new CosineDecay(5));
        assertArrayEquals(models(cosine.run(5)), models(cosine.run(8)), 1e-12);
    }

    @Test
    void aChannelHasOneRuleForLateMessages() {
        refused(
                "a channel needs one rule for late messages, got delay(1) and staleness(2); set one of them to 0 first",
                () -> new Channel().delay(1).staleness(2));
        refused("staleness(rounds) needs rounds >= 0, got -1", () -> new Channel().staleness(-1));
    }
}
