package grapevine.clients;

import static grapevine.clients.ClientFixtures.DIGITS;
import static grapevine.clients.ClientFixtures.SERVED;
import static grapevine.clients.ClientFixtures.assertRefusal;
import static grapevine.clients.ClientFixtures.assertRows;
import static grapevine.clients.ClientFixtures.column;
import static grapevine.fixtures.Phased.each;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.nn.Block;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.norm.Dropout;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.LocalOnly;
import grapevine.channel.TopK;
import grapevine.clients.ClientFixtures.Averaging;
import grapevine.clients.ClientFixtures.Gossip;
import grapevine.core.Algorithm;
import grapevine.core.Client;
import grapevine.core.GradientTransform;
import grapevine.core.Learner;
import grapevine.core.Local;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.core.TrainingPass;
import grapevine.data.Digits;
import grapevine.fixtures.Phased;
import grapevine.fixtures.Refusals;
import grapevine.fixtures.StoredFiles;
import grapevine.fixtures.TestEngines.EngineSource;
import grapevine.graph.RoundContext;
import grapevine.graph.Topology;
import grapevine.metrics.TrainingLoss;
import grapevine.privacy.DpSgd;
import grapevine.tasks.Models;
import grapevine.tasks.Quadratic;
import grapevine.training.ClassWeights;
import grapevine.training.LocalAdam;
import grapevine.training.LocalEpochs;
import grapevine.training.LocalLayers;
import grapevine.training.Momentum;
import grapevine.training.WeightDecay;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Further networks, parts and privacy, against the matrix form and against mathematics. */
class LearnerTest {
    private static final int BODY = 785 * 8;
    private static final Experiment PRIVATE = DIGITS.trainWith(new DpSgd(1, 1));

    @ParameterizedTest
    @EngineSource({"PyTorch", "MXNet"})
    void allWaysToTrainAgree(String engine) {
        Experiment base = DIGITS.engine(engine).localSteps(3).trainWith(new Momentum(0.9), new WeightDecay(0.01));
        double[][] expected = base.algorithm(new LocalOnly(0.1)).run(2).models();
        List<Consumer<Client>> ways = List.of(
                me -> me.model().train(0.1, TrainingPass::loss),
                me -> me.model().part("head").and(me.model().part("body")).train(0.1),
                me -> me.repeat(me.steps(), k -> me.model()
                        .set(me.model().weights().sub(me.model().gradient().mul(0.1)))),
                me -> me.model()
                        .train(
                                0.1,
                                pass -> crossEntropy(
                                        me.model()
                                                .part("head")
                                                .apply(me.model().part("body").apply(pass.inputs())),
                                        pass.labels())),
                me -> me.model().without(WeightDecay.class).train(0.1, pass -> pass.loss()
                        .add(me.model().weights().square().sum().mul(0.005))),
                me -> {
                    me.model("other").train(0.1);
                    me.model().set(me.model("other").weights());
                });
        for (Consumer<Client> way : ways)
            assertRows(expected, base.algorithm(each(way)).run(2).models(), 1e-5);
    }

    private static NDArray crossEntropy(NDArray logits, NDArray labels) {
        return logits.logSoftmax(1)
                .mul(labels.oneHot(10))
                .sum(new int[] {1})
                .mean()
                .neg();
    }

    @Test
    void sharingTheBodyIsFedAvgWithALocalHead(@TempDir Path folder) {
        Experiment own = SERVED.algorithm(new Averaging(0.1, List.of("body")));
        own.run(3).save(folder.resolve("run"));
        Run found = own.resume(folder.resolve("run")).run(4),
                expected =
                        SERVED.trainWith(new LocalLayers(1))
                                .algorithm(new FedAvg(0.1))
                                .run(7);
        assertRows(expected.models(), found.models(), 1e-5);
        assertEquals(7L * 3 * 2 * BODY * Float.BYTES, found.history().last().bytes());
    }

    record HeadOnly() implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            Local local = round.local();
            NDArray X = state.models(), inputs = local.examples(0);
            assertArrayEquals(
                    local.outputs(X, inputs).toFloatArray(),
                    local.apply(X, local.apply(X, inputs, "body"), "head").toFloatArray(),
                    1e-5f);
            return new GossipSgd.State(local.train(X, local.part("head"), 0.1, 1));
        }
    }

    @Test
    void aPartIsTrainedAloneInBothForms() {
        double[] expected = DIGITS.algorithm(new LocalOnly(0.1)).run(1).models()[1];
        System.arraycopy(DIGITS.run(0).models()[1], 0, expected, 0, BODY);
        for (Algorithm<?> form : List.<Algorithm<?>>of(
                new HeadOnly(), each(me -> me.model().part("1").rest().train(0.1))))
            assertArrayEquals(expected, DIGITS.algorithm(form).run(1).models()[1], 1e-6);
        assertRefusal("among 1.weight, 1.bias, 3.weight, 3.bias, got tail", DIGITS.algorithm(each(me -> me.model()
                .part("tail"))));
    }

    @Test
    void eachPassOfALongLoopIsAnEpochOfTheClientsOwn() {
        Run run = DIGITS.imbalance(0.3)
                .algorithm(each(me -> {
                    for (String part : List.of("head", "body"))
                        me.model()
                                .part(part)
                                .with(new LocalEpochs(2), new Momentum(0.5))
                                .train(0.1, pass -> {
                                    me.memory()
                                            .put(
                                                    "left",
                                                    me.memory()
                                                            .get(
                                                                    "left",
                                                                    me.classCounts()
                                                                            .mul(4))
                                                            .sub(pass.labels()
                                                                    .oneHot(10)
                                                                    .sum(new int[] {0})));
                                    return pass.loss();
                                });
                }))
                .run(1);
        assertRows(new double[4][10], run.state("left"), 0);
    }

    @Test
    void aBatchCanBeUsedAgain() {
        Run run = DIGITS.algorithm(each(me -> {
                    NDArray g = me.model().gradient();
                    me.memory()
                            .put(
                                    "same",
                                    g.sub(me.model()
                                                    .at(me.model().weights())
                                                    .sameBatch()
                                                    .gradient())
                                            .abs()
                                            .max());
                    me.memory().put("next", g.sub(me.model().gradient()).abs().max());
                }))
                .run(1);
        assertEquals(0, run.state("same")[0][0]);
        assertTrue(run.state("next")[0][0] > 0.01);
    }

    @Test
    void theSameBatchIsTheClientsLastWhateverTheNetwork() {
        Run run = DIGITS.algorithm(each(me -> {
                    me.model("twin");
                    me.repeat(3, k -> {
                        me.model().train(0.1, 1);
                        me.model("twin").sameBatch().train(0.1, 1);
                    });
                }))
                .run(2);
        assertRows(run.models(), run.state("network.twin"), 0);
    }

    @Test
    void aGradientAtOtherWeightsGoesThroughTheNetworksOptimizerOnce() {
        Experiment base = DIGITS.localSteps(3).trainWith(new Momentum(0.9));
        Experiment flat = base.algorithm(each(me -> me.repeat(me.steps(), k -> {
            NDArray w = me.model().weights();
            me.model().without(Momentum.class).gradient();
            me.model().set(w.sub(me.model().at(w).sameBatch().gradient().mul(0.1)));
        })));
        assertRows(
                base.algorithm(new LocalOnly(0.1)).run(2).models(), flat.run(2).models(), 1e-5);
        assertRefusal(
                "without(Momentum.class)",
                base.algorithm(each(
                        me -> me.model().at(me.model().gradient()).sameBatch().gradient())));
        assertRefusal(
                "after training it without noise",
                PRIVATE.trainWith(new Momentum(0.9)).algorithm(each(me -> {
                    var early = me.model("personal").at(me.model().weights());
                    me.model("personal").without(DpSgd.class).train(0.1);
                    early.gradient();
                })));
    }

    @Test
    void privateGradientsCannotRepeatABatch() {
        assertRefusal(
                "sameBatch()",
                PRIVATE.algorithm(each(me -> me.model().sameBatch().gradient())));
    }

    @ParameterizedTest
    @EngineSource({"PyTorch", "MXNet"})
    void anUploadIsCompressedAlikeHoweverItWasComputed(String engine) {
        Experiment base = SERVED.engine(engine).channel(c -> c.compress(new TopK(0.1)));
        double[][] expected = base.algorithm(new FedAvg(0.1)).run(3).models();
        Phased inPlace = new Phased(all -> {
            all.server(server -> server.shareModel());
            all.clients(me -> {
                NDArray before = me.model().weights();
                me.model().train(0.1);
                me.sendToServer("update", me.model().weights().subi(before)).as(MessageKind.SHARES);
            });
            all.server(server -> server.model()
                    .set(server.inbox("update")
                            .weightedMean()
                            .addi(server.model().weights())));
        });
        Phased inACopy = new Phased(all -> {
            all.server(server -> server.shareModel());
            all.clients(me -> {
                NDArray shared = me.model().weights();
                me.model("copy").set(me.id() % 2 == 0 ? shared : shared.duplicate());
                me.model("copy").train(0.1);
                NDArray read = me.model("copy").weights();
                me.memory().put("norm", read.norm());
                me.sendToServer("model", read);
            });
            all.server(server -> server.model().set(server.inbox("model").weightedMean()));
        });
        assertAll(Stream.of(inPlace, inACopy)
                .map(way ->
                        () -> assertRows(expected, base.algorithm(way).run(3).models(), 1e-5)));
    }

    @Test
    void lossesAndSumsCoverAllOfAClientsExamples() {
        Experiment large = DIGITS.data(new Digits(1100, 60, 0));
        Run run = large.algorithm(each(me -> {
                    me.memory().put("loss", me.model().loss());
                    me.memory().put("counts", me.model().sumOverExamples(pass -> pass.labels()
                            .oneHot(me.classes())
                            .sum(new int[] {0})));
                }))
                .metric(new TrainingLoss())
                .run(1);
        assertArrayEquals(run.history().last().values().get("trainingLoss"), column(run.state("loss")), 1e-5);
        assertArrayEquals(Arrays.stream(large.labels()[2]).asDoubleStream().toArray(), run.state("counts")[2]);
    }

    /** Adam on (x - 3)^2 / 2 from 0, with the learning rate 0.1. */
    private static double adam(int steps) {
        double x = 0, m = 0, v = 0;
        for (int k = 1; k <= steps; k++) {
            m = 0.9 * m + 0.1 * (x - 3);
            v = 0.999 * v + 0.001 * (x - 3) * (x - 3);
            x -= 0.1 * m / (1 - Math.pow(0.9, k)) / (Math.sqrt(v / (1 - Math.pow(0.999, k))) + 1e-8);
        }
        return x;
    }

    @ParameterizedTest
    @EngineSource({"PyTorch", "MXNet"})
    void aServerTrainsANetworkWithAdamAcrossRoundsSavesAndForks(String engine, @TempDir Path folder) {
        Experiment e = SERVED.engine(engine)
                .algorithm(new Phased(all -> all.server(server -> {
                    Learner line = server.network("line", () -> Models.affine(1), 1);
                    line.with(new LocalAdam())
                            .minimize(0.1, 10, k -> line.apply(server.array(0).reshape(1, 1))
                                    .sub(3)
                                    .square()
                                    .div(2));
                })));
        e.run(1).save(folder.resolve("run"));
        assertEquals(
                adam(30),
                e.resume(folder.resolve("run")).run(1).fork(same -> same).run(1).state("server.network.line")[0][1],
                1e-4);
    }

    @ParameterizedTest
    @EngineSource({"Java", "PyTorch", "MXNet"})
    void adamIsAnOptionOfTheMatrixFormToo(String engine, @TempDir Path folder) {
        Experiment e = Experiment.complete(2)
                .task(Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{3}, {3}}))
                .engine(engine)
                .trainWith(new LocalAdam());
        e.run(10).save(folder.resolve("run"));
        assertEquals(adam(30), e.resume(folder.resolve("run")).run(20).models()[0][0], 1e-6);
    }

    @Test
    void gradientsPassThroughAnotherNetworkAndThroughGivenWeights() {
        Run run = DIGITS.algorithm(each(me -> {
                    Learner head = me.model().part("head"),
                            source = me.network("source", () -> Models.affine(8), 1),
                            copy = me.model("copy");
                    source.minimize(
                            1, 1, k -> head.apply(source.apply(me.array(0).reshape(1, 1)))
                                    .get(0, 0));
                    me.memory()
                            .put(
                                    "error",
                                    source.weights()
                                            .get("8:")
                                            .add(head.weights().get(":8"))
                                            .abs()
                                            .max()); // b = -W[0]
                    NDArray through = copy.gradient(
                            pass -> crossEntropy(me.model().at(copy.weights()).apply(pass.inputs()), pass.labels()));
                    me.memory()
                            .put(
                                    "other",
                                    through.sub(me.model().gradient()).abs().max());
                }))
                .run(1);
        assertArrayEquals(new double[4], column(run.state("error")), 1e-6);
        assertArrayEquals(new double[4], column(run.state("other")), 1e-6);
    }

    @Test
    void aFurtherNetworkMayDifferByClientAndTakesSpaceOnceItIsWritten() {
        Run run = DIGITS.algorithm(each(me -> {
                    int width = 1 + me.id();
                    me.memory()
                            .put(
                                    "a",
                                    me.network("a", () -> Models.mlp(10, width))
                                            .layout()
                                            .size());
                    me.memory()
                            .put(
                                    "b",
                                    me.network("b", () -> Models.mlp(10, 1 + me.id()))
                                            .layout()
                                            .size());
                    if (me.id() == 1) me.network("c", "softmax").train(0.1);
                }))
                .run(2);
        assertArrayEquals(new double[] {805, 1600, 2395, 3190}, column(run.state("a")));
        assertRows(run.state("a"), run.state("b"), 0);
        assertEquals(
                List.of("4 x 6370", "4 x 1", "4 x 1", "1 x 7850"),
                run.state().stringColumn("shape").asList());
    }

    @Test
    @Tag("slow")
    void dropoutAndBatchNormalisationGiveTheNumbersOfTheMatrixForm() {
        Supplier<Block> normalised = () -> new SequentialBlock()
                .add(Models.affine(6))
                .add(BatchNorm.builder().build())
                .add(Dropout.builder().build())
                .add(Models.affine(10));
        for (Experiment e : List.of(DIGITS.model("convNet"), DIGITS.model(normalised), DIGITS.model("resNet8"))) {
            Run expected = e.gossipSgd(0.01).run(2),
                    found = e.algorithm(new Gossip(0.01)).run(2);
            assertRows(expected.models(), found.models(), 1e-5);
            assertEquals(
                    expected.history().last().bytes(), found.history().last().bytes());
            assertRows(
                    e.algorithm(new LocalOnly(0.01)).run(1).models(),
                    e.algorithm(each(me -> me.model().train(0.01, TrainingPass::loss)))
                            .run(1)
                            .models(),
                    1e-5);
        }
    }

    @Test
    void everyPrivateGradientOfEveryNetworkIsChargedAndAnExemptOneIsNot() {
        Run run = PRIVATE.algorithm(each(me -> {
                    me.model().train(0.1, 2);
                    me.network("second", "softmax").train(0.1, 3);
                    me.model("own").without(DpSgd.class).train(0.1, 4, pass -> pass.outputs()
                            .sub(me.model().apply(pass.inputs()))
                            .square()
                            .mean()
                            .add(me.model("own").weights().mean()));
                }))
                .run(2);
        assertEquals(PRIVATE.run(10).value("epsilon"), run.value("epsilon"));
    }

    /** Notes the first random number of each call. */
    private record Drawing(List<Long> drawn) implements GradientTransform {
        @Override
        public NDArray apply(NDArray G, NDArray X) {
            return G;
        }

        @Override
        public NDArray apply(NDArray G, NDArray X, RoundContext at) {
            drawn.add(at.random(0).nextLong());
            return G;
        }
    }

    @Test
    void aTransformGetsOtherRandomNumbersInEachLocalStep() {
        List<Long> drawn = Collections.synchronizedList(new ArrayList<>());
        DIGITS.algorithm(each(me -> me.model().with(new Drawing(drawn)).train(0.1, me.id() == 0 ? 3 : 0)))
                .run(2)
                .close();
        assertEquals(6, drawn.size());
        assertEquals(6, Set.copyOf(drawn).size());
    }

    @Test
    void aPrivateLossIsClippedExampleByExample() {
        assertRows(
                PRIVATE.algorithm(new LocalOnly(0.1)).run(2).models(),
                PRIVATE.algorithm(each(me -> me.model().train(0.1, TrainingPass::loss)))
                        .run(2)
                        .models(),
                1e-5);
    }

    @Test
    void nothingThatHasSeenTheDataWithoutNoiseCanLeave() {
        Consumer<Client> learn = me -> me.model("own").without(DpSgd.class).train(0.1);
        List<Consumer<Client>> leaks = List.of(
                me -> me.model("own").weights(),
                me -> me.model("own").gradient(),
                me -> me.model("own")
                        .part("head")
                        .at(me.model().part("head").weights())
                        .rest()
                        .weights(),
                me -> me.model().train(0.1, pass -> pass.outputs()
                        .sub(me.model("own").apply(pass.inputs()))
                        .mean()),
                me -> me.model("own").and(me.model()).minimize(0.1, 1, k -> me.model("own")
                        .weights()
                        .dot(me.model().weights())),
                me -> me.model("own").without(DpSgd.class).and(me.model()).train(0.1, TrainingPass::loss),
                me -> me.model().without(DpSgd.class).train(0.1),
                me -> me.model().without(DpSgd.class).gradient(),
                me -> me.model().loss(),
                me -> me.model().sumOverExamples(TrainingPass::loss),
                me -> me.model().batch(50).train(0.1),
                me -> me.model().with(new DpSgd(1, 0.1)).train(0.1),
                me -> me.model().with(new ClassWeights()).train(0.1),
                Client::classCounts,
                me -> me.model().train(0.1, pass -> {
                    me.memory().put("seen", pass.inputs());
                    return pass.loss();
                }));
        for (Consumer<Client> leak : leaks)
            assertRefusal(
                    "round 2, phase 1, client 0: DpSgd needs",
                    PRIVATE.data(new Digits(203, 60, 0))
                            .algorithm(new Phased(all -> all.clients(all.t() == 0 ? learn : leak))));
        assertRefusal(
                "give it to the experiment's trainWith",
                DIGITS.algorithm(each(me -> me.model().with(new DpSgd(1, 1)).train(0.1))));
    }

    @Test
    void thePublicBatchIsTheSameForAllAndNewInEachRound() {
        Phased reading = new Phased(all -> {
            all.clients(me -> me.memory().put("x", me.publicBatch(5, 1).head()));
            all.server(
                    server -> server.memory().put("x", server.publicBatch(5, 1).head()));
        });
        Run run = SERVED.topology(Topology.federated(2, 2))
                .publicExamples(0.2)
                .algorithm(reading)
                .run(1);
        double[] first = run.state("server.x")[0];
        assertRows(new double[][] {first, first}, run.state("x"), 0);
        assertFalse(Arrays.equals(first, run.run(1).state("server.x")[0]));
        assertRefusal("publicExamples(0.1) holds out", SERVED.algorithm(reading));
    }

    /** All public examples, as a client reads them. */
    private static Set<String> published(Experiment experiment, int examples) {
        Experiment reading = experiment.algorithm(
                each(me -> me.memory().put("x", me.publicBatch(examples, 0).head())));
        try (Run run = reading.run(1)) {
            double[] all = run.state("x")[0];
            int width = all.length / examples;
            return IntStream.range(0, examples)
                    .mapToObj(k -> Arrays.toString(Arrays.copyOfRange(all, k * width, (k + 1) * width)))
                    .collect(Collectors.toSet());
        }
    }

    @Test
    void publicExamplesAreNeitherValidatedOnNorDealtOut() {
        Experiment hundred = DIGITS.data(new Digits(100, 10, 0)),
                both = hundred.validation(0.2).publicExamples(0.3);
        assertTrue(
                Refusals.refusal(() -> published(hundred.validation(0.2), 20)).contains("needs public examples"));
        Set<String> seen = new HashSet<>(published(hundred.publicExamples(0.2), 20)); // as validation(0.2) draws them
        assertEquals("", StoredFiles.notes(() -> seen.addAll(published(both, 30))));
        assertEquals(20 + 30, seen.size());
        try (Run run = both.algorithm(each(me -> me.memory().put("n", me.array(me.samples()))))
                .run(1)) {
            assertEquals(
                    50, Arrays.stream(run.state("n")).mapToDouble(n -> n[0]).sum());
        }
        assertRefusal("publicExamples(share) needs to leave training examples", both.publicExamples(0.8));
    }
}
