package grapevine.clients;

import static grapevine.clients.ClientFixtures.DIGITS;
import static grapevine.clients.ClientFixtures.assertRefusal;
import static grapevine.clients.ClientFixtures.assertRows;
import static grapevine.fixtures.Phased.each;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.nn.Block;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.LocalOnly;
import grapevine.attacks.LabelFlip;
import grapevine.channel.RandomK;
import grapevine.clients.ClientFixtures.Averaging;
import grapevine.clients.ClientFixtures.Gossip;
import grapevine.core.Algorithm;
import grapevine.core.Client;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.Server;
import grapevine.data.Shift;
import grapevine.fixtures.Refusals;
import grapevine.graph.Topology;
import grapevine.metrics.ClassificationScores;
import grapevine.metrics.PersonalAccuracy;
import grapevine.metrics.TrainingLoss;
import grapevine.privacy.DpSgd;
import grapevine.schedules.ConstantRate;
import grapevine.schedules.Warmup;
import grapevine.tasks.Architectures;
import grapevine.tasks.Models;
import grapevine.training.Momentum;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients with different architectures, and rules for predicting. */
class ArchitecturesTest {
    private static final List<String> NAMES = List.of("softmax", "mlp(16)", "mlp(4)");
    private static final Experiment MIXED = DIGITS.model(new Architectures("softmax", "mlp(16)", "mlp(4)"));

    record Alone(double learningRate) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.model().train(learningRate));
        }
    }

    @Test
    void theyPrintAsTheyWereTyped() {
        assertEquals("new Architectures(\"softmax\", \"mlp(4)\")", new Architectures("softmax", "mlp(4)").toString());
        assertEquals(
                "new Architectures(List.of(() -> ...))",
                new Architectures(List.of(() -> Models.softmax(10))).toString());
    }

    @Test
    @Tag("slow")
    void storesTellArchitecturesApart(@TempDir Path folder) {
        Experiment alone = DIGITS.algorithm(new LocalOnly(0.1));
        Supplier<Block> narrow = () -> Models.mlp(10, 4), wide = () -> Models.mlp(10, 8);
        Map.of(
                        new Architectures("mlp(4)", "mlp(8)"), new Architectures("mlp(8)", "mlp(4)"),
                        new Architectures(List.of(narrow, wide)), new Architectures(List.of(wide, narrow)))
                .forEach((one, swapped) -> {
                    Path run = folder.resolve(one.names().size() + ".run");
                    Sweep both = Sweep.of(alone)
                            .setting("one", e -> e.model(one))
                            .setting("swapped", e -> e.model(swapped))
                            .algorithm("alone", e -> e)
                            .seeds(0)
                            .saveTo(folder.resolve(one.names().size() + ".json"));
                    assertEquals(2, both.run(2).computed());
                    alone.model(one).run(2).save(run);
                    assertRows(
                            alone.model(one).run(3).models(),
                            alone.model(one).resume(run).run(1).models(),
                            0);
                    String refusal = Refusals.refusal(() -> alone.model(swapped).resume(run));
                    assertTrue(refusal.contains("resume(path) needs"), refusal);
                });
    }

    /** Leaves its model as it is, and predicts with another. */
    record Personal() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.model("own").train(0.1));
        }

        @Override
        public NDArray predict(Client me, NDArray inputs) {
            me.memory().put("tested", 1);
            return me.model("own")
                    .part("head")
                    .apply(me.model("own").part("body").apply(inputs));
        }
    }

    /** FedAvg that never declares its model as shared. */
    record TestedAtServer() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(server -> server.sendToClients("x", server.model().weights()));
            all.clients(me -> {
                me.model().set(me.inbox("x").value());
                me.model().train(0.1);
                me.sendToServer("x", me.model().weights());
            });
            all.server(server -> server.model().set(server.inbox("x").weightedMean()));
        }

        @Override
        public NDArray predict(Client me, Server server, NDArray inputs) {
            return server.model().apply(inputs);
        }
    }

    @Test
    void aTestCanReadTheServerAndAnUploadIsRelativeToWhatWasReceived() {
        Experiment sparse = ClientFixtures.SERVED.channel(c -> c.compress(new RandomK(0.5)));
        assertEquals(
                sparse.algorithm(new FedAvg(0.1)).run(5).value("loss"),
                sparse.algorithm(new TestedAtServer()).run(5).value("loss"),
                1e-5);
    }

    record Rotated() implements Shift {
        @Override
        public float[] input(Shift.Example example) {
            return example.rotated(example.client());
        }
    }

    private static final List<UnaryOperator<Experiment>> VARIANTS = List.of(
            e -> e.validation(0.2)
                    .metric(new ClassificationScores())
                    .metric(new PersonalAccuracy())
                    .evaluateOn(30),
            e -> e.shift(new Rotated()).metric(new PersonalAccuracy()),
            e -> e.attack(1, new LabelFlip().by(3)),
            e -> e.trainWith(new DpSgd(1, 1), new Momentum(0.5)).pyTorchInitialisation(),
            e -> e.differentStarts().availability(a -> a.crash(2, 3)),
            e -> e.data("sine").schedule(new Warmup(50, new ConstantRate())));

    private static Map<String, double[]> scores(Experiment experiment) {
        try (Run run = experiment.run(3)) {
            Map<String, double[]> values = new TreeMap<>(run.history().last().values());
            values.values().removeIf(numbers -> numbers.length == 1);
            return values;
        }
    }

    @Test
    @Tag("slow")
    void eachClientLearnsAndScoresAsInARunWithItsArchitectureAlone() {
        List<String> names = List.of("mlp(2)", "mlp(16)", "mlp(4, 4)");
        for (UnaryOperator<Experiment> variant : VARIANTS)
            for (Algorithm<?> alone : List.<Algorithm<?>>of(new Alone(0.1), new LocalOnly(0.1))) {
                Experiment base =
                        variant.apply(DIGITS.metric(new TrainingLoss())).algorithm(alone);
                Map<String, double[]> found = scores(base.model(new Architectures(names, List.of())));
                for (int i = 0; i < names.size(); i++)
                    for (var score : scores(base.model(names.get(i))).entrySet())
                        assertEquals(
                                score.getValue()[i],
                                found.get(score.getKey())[i],
                                1e-4,
                                score.getKey() + " of " + base);
            }
    }

    @Test
    @Tag("slow")
    void allScoresOfClientsFollowTheRuleForPredicting() {
        for (UnaryOperator<Experiment> variant : VARIANTS)
            for (Experiment base : List.of(DIGITS, DIGITS.model(new Architectures("mlp(4)", "mlp(6)")))) {
                Map<String, double[]> found = scores(variant.apply(base).algorithm(new Personal()));
                scores(variant.apply(base).algorithm(new Alone(0.1)))
                        .forEach((name, values) -> assertArrayEquals(values, found.get(name), 1e-4, name));
            }
    }

    @Test
    void aTestChangesNothingAndAForkLeavesTheRuleBehind() {
        Run run = DIGITS.algorithm(new Personal()).run(3);
        assertEquals(
                List.of("models", "network.own"),
                run.state().stringColumn("name").asList());
        assertEquals(
                DIGITS.run(0).value("loss"),
                run.fork(e -> e.algorithm(new Alone(0))).run(1).value("loss"),
                1e-6);
    }

    @Test
    void aRunIsPrintedSavedAndLookedAtByClient(@TempDir Path folder) {
        Experiment e = MIXED.algorithm(new LocalOnly(0.1));
        assertTrue(
                e.toString().contains(".model(new Architectures(\"softmax\", \"mlp(16)\", \"mlp(4)\"))"), e::toString);
        e.run(2).save(folder.resolve("run"));
        Run run = Run.resume(folder.resolve("run")).run(1);
        assertEquals(
                List.of(7850, 12730, 3190, 7850),
                run.clients().intColumn("weights").asList());
        assertEquals(Set.of("accuracy", "loss"), run.history().last().values().keySet());
        for (int i = 0; i < NAMES.size(); i++) {
            Run same = e.model(NAMES.get(i)).run(3);
            assertEquals(same.scores(i).accuracy(), run.scores(i).accuracy());
            assertEquals(
                    same.model(i).weights().keySet(), run.model(i).weights().keySet());
        }
        refused(
                "the mean model needs clients with one architecture, got different ones; name a client, as in model(client) or scores(client)",
                run::model);
    }

    @Test
    void narrowModelsTakeFewerBytesAndCommonPartsCanBeAveraged() {
        assertEquals(
                2L * Float.BYTES * (7850 + 12730 + 3190 + 7850),
                MIXED.algorithm(each(me -> me.sendToNeighbors("x", me.model().weights())))
                        .run(1)
                        .history()
                        .last()
                        .bytes());
        Experiment sameHeads = DIGITS.topology(Topology.complete(2))
                .model(new Architectures(List.of(() -> Models.mlp(10, 4), () -> Models.mlp(10, 6, 4))));
        double[][] X = sameHeads
                .algorithm(each(
                        me -> me.sendToNeighbors("head", me.model().part("head").weights()),
                        me -> me.model().part("head").set(me.inbox("head").weightedMean())))
                .run(1)
                .models();
        assertArrayEquals(Arrays.copyOfRange(X[0], 3140, 3190), Arrays.copyOfRange(X[1], 4738, 4788), 1e-7);
    }

    @Test
    void whatHasNoMeaningIsRefused() {
        assertRefusal("GossipSgd keeps all models in one matrix, and needs clients with one architecture", MIXED);
        assertRefusal(
                "needs messages of one architecture for a mean, got [(7850)] from client 0 and [(12730)] from client 1",
                MIXED.algorithm(new Gossip(0.1)));
        assertRefusal(
                "the server's model needs clients with one architecture",
                MIXED.topology(Topology.federated(4, 2)).algorithm(new Averaging(0.1)));
        assertRefusal(
                "centralized() needs clients with one architecture",
                MIXED.algorithm(new Alone(0.1)).centralized());
        assertRefusal("got 3 architectures for 2 clients", MIXED.topology(Topology.complete(2)));
    }
}
