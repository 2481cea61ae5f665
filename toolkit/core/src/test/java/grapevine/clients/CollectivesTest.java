package grapevine.clients;

import static grapevine.clients.ClientFixtures.assertRefusal;
import static grapevine.clients.ClientFixtures.assertRows;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Unchecked;
import grapevine.algorithms.GossipSgd;
import grapevine.attacks.Dissensus;
import grapevine.channel.ConstantTime;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.core.Client;
import grapevine.core.Compression;
import grapevine.core.Learner;
import grapevine.core.Measurement;
import grapevine.core.MessageKind;
import grapevine.fixtures.Phased;
import grapevine.fixtures.StandardError;
import grapevine.graph.Topology;
import grapevine.tasks.Quadratic;
import grapevine.training.AdamW;
import grapevine.training.Momentum;
import grapevine.training.WeightDecay;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What the methods of data-parallel training need: equal means, one step with them, and messages tensor by tensor. */
class CollectivesTest {
    private static final double[][] ONES = {{1, 1, 1}, {1, 1, 1}}, CENTRES = {{4, -1, 0.5}, {-2, 7, 0.1}};
    private static final Experiment PAIR = Experiment.complete(2).task(Quadratic.of(ONES, CENTRES)),
            SERVED = PAIR.topology(Topology.federated(2, 2)),
            RING = PAIR.channel(c -> c.allReduce(true));

    private static final Phased DATA_PARALLEL = new Phased(all -> {
        all.clients(
                me -> me.sendToNeighbors("g", me.model().without(AdamW.class).gradient())
                        .as(MessageKind.SHARES));
        all.clients(me -> me.model().step(0.1, me.inbox("g").weightedMean()));
    });

    private static final Phased GATHER = new Phased(all -> {
        all.clients(me -> me.sendToNeighbors("g", me.id() == 0 ? me.array(1, 4, 10) : me.array(6, 2, 0))
                .as(MessageKind.SHARES));
        all.clients(me -> {
            me.memory().put("mean", me.inbox("g").weightedMean());
            me.memory().put("sent", me.uploaded("g").head());
        });
    });

    private static Measurement after(int rounds, Experiment experiment) {
        try (Run run = Unchecked.run(experiment, rounds)) {
            return run.history().last();
        }
    }

    private static List<String> notes(Experiment experiment) {
        return StandardError.linesOf(() -> after(2, experiment)).stream()
                .filter(line -> !line.startsWith("round "))
                .toList();
    }

    @Test
    void aStepWithTheMeanGradientIsAdamWOnTheMeanLossAndTakesNoTime() {
        AdamW adam = new AdamW().weightDecay(0.1);
        Experiment mean = PAIR.task(Quadratic.of(ONES, new double[][] {{1, 3, 0.3}, {1, 3, 0.3}}));
        try (Run run = RING.trainWith(adam)
                        .timing(t -> t.compute(new ConstantTime(1)))
                        .algorithm(DATA_PARALLEL)
                        .run(20);
                Run plain = mean.trainWith(adam).algorithm(new GossipSgd(0.1)).run(20)) {
            assertRows(plain.models(), run.models(), 1e-12);
            assertEquals(20, run.history().last().time());
        }
        assertRefusal(
                "step(learningRate, gradient) needs 3 numbers",
                PAIR.algorithm(new Phased(all -> all.clients(me -> me.model().step(0.1, me.array(1))))));
    }

    /** With the mean centre c and the decay 0.5, the optimum is c / 1.5. */
    @Test
    void aStepAppliesEachOptionOnceToTheRawGradient() {
        Phased raw = new Phased(all -> {
            all.clients(me -> me.sendToNeighbors("g", me.model().rawGradient()).as(MessageKind.SHARES));
            all.clients(me -> me.model().step(0.1, me.inbox("g").weightedMean()));
        });
        Experiment decaying = RING.trainWith(new WeightDecay(0.5), new Momentum(0.5));
        double[] optimum = {1 / 1.5, 3 / 1.5, 0.3 / 1.5};
        try (Run run = decaying.algorithm(raw).run(200)) {
            assertRows(new double[][] {optimum, optimum}, run.models(), 1e-12);
        }
        String needs = "step(learningRate, gradient) needs options that gradient() has not applied already, got ";
        assertRefusal(
                needs + "WeightDecay twice; take rawGradient() instead",
                RING.trainWith(new WeightDecay(0.5)).algorithm(DATA_PARALLEL));
        assertRefusal(
                needs + "Momentum twice", RING.trainWith(new Momentum(0.5)).algorithm(DATA_PARALLEL));
    }

    private static Experiment served(Function<Learner, NDArray> gradient, UnaryOperator<Learner> ofServer) {
        return RING.topology(Topology.federated(2, 2))
                .trainWith(new WeightDecay(0.5))
                .algorithm(new Phased(all -> {
                    all.server(server -> server.shareModel());
                    all.clients(me ->
                            me.sendToServer("g", gradient.apply(me.model())).as(MessageKind.SHARES));
                    all.server(server -> ofServer.apply(server.model())
                            .step(0.1, server.inbox("g").weightedMean()));
                }));
    }

    @Test
    void anOptionThatActsTwiceOrNeverOnItsWayToAStepIsNamed() {
        UnaryOperator<Learner> decaying = model -> model.with(new WeightDecay(0.5)), bare = model -> model;
        assertEquals(List.of(), notes(served(Learner::rawGradient, decaying)));
        assertEquals(List.of(), notes(served(Learner::gradient, bare)));
        String never = notes(served(Learner::rawGradient, bare)).toString();
        assertTrue(never.contains("without WeightDecay") && never.contains("model().with(new WeightDecay("), never);
        Experiment elsewhere = RING.trainWith(new WeightDecay(0.5))
                .algorithm(new Phased(all -> all.clients(me ->
                        me.model().step(0.1, me.model().at(me.model().weights()).gradient()))));
        for (Experiment twice : List.of(
                served(Learner::gradient, decaying),
                served(Learner::gradient, model -> model.with(new WeightDecay(0.1))),
                elsewhere))
            assertTrue(
                    notes(twice).toString().contains("WeightDecay both in gradient() and in step"),
                    notes(twice)::toString);
    }

    @Test
    void anAllGatherGivesEachClientTheMeanOfTheCompressedMessages() {
        Compression largest = new TopK(0.3).feedback(false);
        assertGathered(largest, new double[][] {{0, 0, 10}, {6, 0, 0}});
        assertGathered(new Quantized(1), new double[][] {{1, 1, 10}, {6, 0, 0}});

        Experiment sparse = RING.algorithm(GATHER).channel(c -> c.compress(largest));
        assertEquals(2 * (8 + 4), after(1, sparse).bytes());
        assertEquals(List.of(), notes(sparse));
        ClientFixtures.assertRefusal("got a LinkAttack", sparse.attack(1, new Dissensus()));

        assertTrue(assertThrows(IllegalArgumentException.class, () -> sparse.channel(c -> c.compress(new TopK(0.3)))
                        .run(1))
                .getMessage()
                .contains("feedback(false)"));
    }

    private static void assertGathered(Compression compression, double[][] sent) {
        StandardError.linesOf(() -> {
            try (Run run =
                    RING.algorithm(GATHER).channel(c -> c.compress(compression)).run(2)) {
                assertRows(sent, run.state("sent"), 1e-12);
                for (double[] mean : run.state("mean"))
                    for (int k = 0; k < 3; k++) assertEquals((sent[0][k] + sent[1][k]) / 2, mean[k], 1e-12);
            }
        });
    }

    @Test
    void modelsKeepTheirErrorFeedbackInAnAllGather() {
        UnaryOperator<Experiment> sparse = e -> e.algorithm(new GossipSgd(0.1)).channel(c -> c.compress(new TopK(0.3)));
        try (Run ring = sparse.apply(RING).run(5);
                Run direct = sparse.apply(PAIR).run(5)) {
            assertRows(direct.models(), ring.models(), 0);
        }
    }

    private static Phased fiveMessages(int stepsBetween, BiConsumer<Client, String> send) {
        return new Phased(all -> all.clients(me -> {
            for (int k = 0; k < 5; k++) {
                me.model().train(0.1, stepsBetween);
                send.accept(me, "tensor " + k);
            }
        }));
    }

    /** Five messages of 16 bytes, at 8 bytes in a unit of time, over a link that takes 100. */
    @Test
    void messagesThatSetOutTogetherWaitForTheLinkOnce() {
        UnaryOperator<Experiment> slow =
                e -> e.timing(t -> t.link(new ConstantTime(100))).channel(c -> c.bandwidth(8));
        BiConsumer<Client, String> toAll = (me, name) -> me.sendToNeighbors(name, me.array(1, 2));
        Experiment graph = slow.apply(PAIR).algorithm(fiveMessages(0, toAll));
        List<Experiment> cases = List.of(
                graph,
                graph.algorithm(fiveMessages(1, toAll)),
                graph.algorithm(fiveMessages(0, (me, name) -> me.sendTo(1 - me.id(), name, me.array(1, 2)))),
                graph.channel(c -> c.allReduce(true)),
                slow.apply(SERVED).algorithm(fiveMessages(0, toAll)),
                slow.apply(SERVED).algorithm(fiveMessages(0, (me, name) -> me.sendToServer(name, me.array(1, 2)))));
        double[] times = new double[cases.size()];
        StandardError.linesOf(() -> {
            for (int k = 0; k < times.length; k++)
                times[k] = after(1, cases.get(k)).time();
        });
        assertArrayEquals(new double[] {110, 510, 110, 210, 120, 60}, times, 1e-9);
        StandardError.linesOf(() -> assertEquals(
                110,
                after(1, graph.asynchronous()).time()
                        - after(1, PAIR.algorithm(fiveMessages(0, toAll)).asynchronous())
                                .time(),
                1e-9));
    }

    @Test
    void uploadsThatAreReadOneByOneGoRoundTheRingWhole() {
        Experiment ring = SERVED.channel(c -> c.allReduce(true));
        for (boolean single : new boolean[] {false, true})
            assertEquals(
                    single ? 2 * 24 : 24,
                    after(1, ring.algorithm(new Phased(all -> {
                                all.clients(
                                        me -> me.sendToServer("x", me.model().weights()));
                                all.server(server -> server.model()
                                        .set(
                                                single
                                                        ? server.inbox("x")
                                                                .iterator()
                                                                .next()
                                                                .part(0)
                                                        : server.inbox("x").weightedMean()));
                            })))
                            .bytes());
    }
}
