package grapevine.clients;

import static grapevine.clients.ClientFixtures.DIGITS;
import static grapevine.clients.ClientFixtures.SERVED;
import static grapevine.clients.ClientFixtures.assertRows;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.GossipSgd;
import grapevine.attacks.SignFlip;
import grapevine.channel.TopK;
import grapevine.consensus.CentredClipping;
import grapevine.core.Algorithm;
import grapevine.core.Learner;
import grapevine.core.MessageKind;
import grapevine.core.SentMessage;
import grapevine.fixtures.Phased;
import grapevine.fixtures.StandardError;
import grapevine.fixtures.StepAlgorithm;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An array that a client has computed is treated as what it is, whether or not the client declares that. */
class ComputedModelsTest {

    private static final List<UnaryOperator<Experiment>> OPTIONS = List.of(
            e -> e.channel(c -> c.compress(new TopK(0.05))),
            e -> e.consensus(new CentredClipping(0.05)),
            e -> e.attack(1, new SignFlip().onUpdates()));

    private static final Experiment LINE = Experiment.federated(3, 3)
            .task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{-3}, {4}, {0.5}}))
            .attack(1, new SignFlip().by(1).onUpdates());

    private static double[][] models(Experiment experiment, Algorithm<?> algorithm) {
        try (Run run = experiment.algorithm(algorithm).run(4)) {
            return run.models();
        }
    }

    private static NDArray copy(NDArray weights, boolean byHand) {
        return byHand ? weights.clip(-100, 100) : weights;
    }

    private static Phased averaging(boolean byHand, String... parts) {
        return new Phased(all -> {
            all.server(server -> server.shareModel(parts));
            all.clients(me -> {
                me.model().train(0.1);
                me.sendToServer("y", copy(me.model().part(parts).weights(), byHand));
            });
            all.server(
                    server -> server.model().part(parts).set(server.inbox("y").weightedMean()));
        });
    }

    /** FedAvg whose clients never touch their networks' weights. */
    private static Phased stepsByHand() {
        return new Phased(all -> {
            all.server(
                    server -> server.sendToClients("x", server.model().weights().mul(1)));
            all.clients(me -> {
                NDArray y = me.inbox("x").value();
                for (int k = 0; k < me.steps(); k++)
                    y = y.sub(me.model().at(y).gradient().mul(0.1));
                me.sendToServer("y", y);
            });
            all.server(server -> server.model().set(server.inbox("y").weightedMean()));
        });
    }

    @Test
    @Tag("slow")
    void aComputedUploadGivesTheModelsOfFedAvg() {
        for (UnaryOperator<Experiment> option : OPTIONS) {
            Experiment experiment = option.apply(SERVED.localSteps(2));
            double[][] expected = models(experiment, new FedAvg(0.1));
            assertRows(expected, models(experiment, averaging(true, "head", "body")), 1e-5);
            try (Run run = experiment.algorithm(stepsByHand()).run(4)) {
                assertArrayEquals(expected[0], run.state("server.network")[0], 1e-5);
            }
        }
    }

    @Test
    @Tag("slow")
    void aComputedPartOrFurtherNetworkIsTreatedAsItsWeightsAre() {
        Function<Boolean, Phased> proxy = byHand -> new Phased(all -> {
            all.server(server ->
                    server.sendToClients("x", server.network("proxy", "softmax").weights()));
            all.clients(me -> {
                Learner small = me.network("proxy", "softmax");
                small.set(me.inbox("x").value());
                small.train(0.1);
                me.sendToServer("y", copy(small.weights(), byHand));
            });
            all.server(server ->
                    server.network("proxy", "softmax").set(server.inbox("y").weightedMean()));
        });
        Phased slice = new Phased(all -> {
            all.server(server -> server.shareModel("head"));
            all.clients(me -> {
                me.model().train(0.1);
                me.sendToServer("y", me.model().weights().get("-90:"));
            });
            all.server(
                    server -> server.model().part("head").set(server.inbox("y").weightedMean()));
        });
        for (UnaryOperator<Experiment> option : OPTIONS) {
            Experiment experiment = option.apply(SERVED);
            for (String[] parts : List.of(new String[] {"body"}, new String[] {"1.bias", "3.bias"}))
                assertRows(models(experiment, averaging(false, parts)), models(experiment, averaging(true, parts)), 0);
            assertRows(models(experiment, averaging(false, "head")), models(experiment, slice), 0);
            try (Run known = experiment.algorithm(proxy.apply(false)).run(4);
                    Run computed = experiment.algorithm(proxy.apply(true)).run(4)) {
                assertRows(known.state("server.network.proxy"), computed.state("server.network.proxy"), 0);
            }
        }
    }

    private static Phased gossip(boolean byHand, boolean chosen, boolean singly) {
        return Phased.each(
                me -> {
                    me.model().train(0.1);
                    NDArray y = copy(me.model().weights(), byHand);
                    if (chosen) for (int j : me.neighbors()) me.sendTo(j, "y", y);
                    else me.sendToNeighbors("y", y);
                },
                me -> me.model()
                        .set(
                                singly || chosen
                                        ? me.inbox("y").weightedMean(me.model().weights())
                                        : me.inbox("y").weightedMean()));
    }

    @Test
    @Tag("slow")
    void aComputedModelOnAGraphIsTreatedAsItsWeightsAre() {
        for (UnaryOperator<Experiment> option : OPTIONS) {
            Experiment experiment = option.apply(DIGITS);
            assertRows(models(experiment, new GossipSgd(0.1)), models(experiment, gossip(true, false, false)), 1e-5);
            assertRows(
                    models(experiment, gossip(false, false, true)), models(experiment, gossip(true, false, true)), 0);
            assertRows(models(experiment, gossip(false, true, true)), models(experiment, gossip(true, true, true)), 0);
        }
    }

    @Test
    @Tag("slow")
    void aForkAndASavedRunFindAComputedModelToo(@TempDir Path folder) {
        for (Experiment experiment : List.of(DIGITS, SERVED)) {
            UnaryOperator<Experiment> attack = OPTIONS.get(2);
            try (Run known = experiment
                            .algorithm(gossip(false, false, false))
                            .run(2)
                            .fork(attack)
                            .run(3);
                    Run computed = experiment
                            .algorithm(gossip(true, false, false))
                            .run(2)
                            .fork(attack)
                            .run(1)) {
                computed.save(folder.resolve("half.run"));
                try (Run resumed =
                        computed.experiment().resume(folder.resolve("half.run")).run(2)) {
                    assertRows(known.models(), resumed.models(), 0);
                }
            }
        }
    }

    /** The server keeps the mean of a second upload, which is computed from the start, the end and the last gradient. */
    private static Phased beside(String what, boolean declared) {
        return new Phased(all -> {
            all.server(server -> server.shareModel());
            all.clients(me -> {
                NDArray x = me.model().weights(), gradient = me.model().gradient();
                me.model().train(0.1, 3);
                NDArray update = me.model().weights().sub(x), variate = update.div(-0.3);
                NDArray other =
                        switch (what) {
                            case "update" -> update;
                            case "signs" -> update.sign();
                            case "gradient" -> gradient;
                            case "variate" -> variate.sub(me.memory().get("c", x.zerosLike()));
                            default ->
                                me.model()
                                        .sumOverExamples(pass -> pass.labels()
                                                .oneHot(10)
                                                .transpose()
                                                .matMul(pass.features()))
                                        .div(me.samples() / 10.0);
                        };
                me.memory().put("c", variate);
                SentMessage sent = me.sendToServer("y", other, me.model().weights());
                if (declared) sent.relativeTo(other.zerosLike());
            });
            all.server(server -> {
                NDList means = server.inbox("y").weightedMeans();
                server.memory().put("mean", means.get(0));
                server.model().set(means.get(1));
            });
        });
    }

    @Test
    @Tag("slow")
    void updatesGradientsControlVariatesAndPrototypesAreTakenAsTheyAre() {
        for (String what : List.of("update", "signs", "gradient", "variate", "prototypes")) {
            Experiment experiment = OPTIONS.get(0).apply(SERVED);
            try (Run declared = experiment.algorithm(beside(what, true)).run(1);
                    Run judged = experiment.algorithm(beside(what, false)).run(1)) {
                for (int round = 0; round < 8; round++)
                    assertRows(
                            declared.run(1).state("server.mean"), judged.run(1).state("server.mean"), 0);
            }
        }
    }

    @Test
    void aRunSaysOnceWhatItAssumedAndOnlyWhereThatMatters() {
        assertEquals(List.of(), StandardError.warningsOf(() -> models(SERVED, averaging(true, "body"))));
        Experiment experiment = OPTIONS.get(0).apply(SERVED);
        assertEquals(List.of(), StandardError.warningsOf(() -> models(experiment, averaging(false, "body"))));
        assertEquals(
                List.of(
                        "Phased does not say what the message \"y\" is relative to, which matters for compressed uploads."
                                + " By its numbers, it was taken for a model. If it is a model, send it with .relativeTo(the weights"
                                + " before its training), and otherwise with .relativeTo(array.zerosLike())."),
                StandardError.warningsOf(() -> experiment
                        .algorithm(averaging(true, "body"))
                        .run(2)
                        .run(2)
                        .close()));
    }

    @Test
    void aRunSaysWhereCompressionMayNotSuitAnUndeclaredArray() {
        UnaryOperator<Experiment> topK = OPTIONS.get(0);
        assertTrue(StandardError.warningsOf(() -> models(topK.apply(SERVED), beside("prototypes", false))).stream()
                .anyMatch(note -> note.contains("distorts prototypes")));
        for (MessageKind[] kinds : List.of(new MessageKind[0], new MessageKind[] {MessageKind.MODEL})) {
            StepAlgorithm reading = new StepAlgorithm((X, round) ->
                    X.mul(round.messages().received(new NDList(X), kinds).size() / 4));
            assertEquals(
                    kinds.length == 0,
                    StandardError.warningsOf(() -> models(topK.apply(DIGITS), reading)).stream()
                            .anyMatch(note -> note.contains("without the compression's consensus step")));
        }
    }

    @Test
    void aStepThatIsParallelToTheModelIsRecognisedInBothForms() {
        double[][] expected = models(LINE, new GossipSgd(0.3));
        StepAlgorithm matrix = new StepAlgorithm(
                (X, round) -> round.mix(X.sub(round.gradients(X).mul(round.scheduled(0.3)))));
        assertRows(expected, models(LINE, matrix), 1e-12);
        Phased clients = Phased.each(
                me -> {
                    me.model().train(0.3);
                    me.sendToNeighbors("y", copy(me.model().weights(), true));
                },
                me -> me.model().set(me.inbox("y").weightedMean()));
        assertRows(expected, models(LINE, clients), 1e-12);
    }
}
