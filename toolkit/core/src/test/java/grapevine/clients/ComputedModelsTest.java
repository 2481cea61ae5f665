package grapevine.clients;

import static grapevine.clients.ClientFixtures.DIGITS;
import static grapevine.clients.ClientFixtures.SERVED;
import static grapevine.clients.ClientFixtures.assertRows;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.GossipSgd;
import grapevine.attacks.SignFlip;
import grapevine.channel.TopK;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.CoordinateMedian;
import grapevine.core.Algorithm;
import grapevine.core.MessageKind;
import grapevine.fixtures.Phased;
import grapevine.fixtures.StepAlgorithm;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An array that a client has computed and declares as a model is treated as its weights are. */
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
                me.sendToServer("y", copy(me.model().part(parts).weights(), byHand))
                        .as(MessageKind.MODEL);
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
                me.sendToServer("y", y).relativeTo(me.inbox("x").value());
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

    private static Phased gossip(boolean byHand, boolean chosen, boolean singly) {
        return Phased.each(
                me -> {
                    me.model().train(0.1);
                    NDArray y = copy(me.model().weights(), byHand);
                    if (chosen)
                        for (int j : me.neighbors()) me.sendTo(j, "y", y).as(MessageKind.MODEL);
                    else me.sendToNeighbors("y", y).as(MessageKind.MODEL);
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

    @Test
    void anUndeclaredArrayIsRefusedOnlyWhereItsMeaningMatters() {
        Phased undeclared = new Phased(all -> {
            all.clients(me -> me.sendToServer("y", copy(me.model().weights(), true)));
            all.server(server -> server.memory().put("y", server.inbox("y").weightedMean()));
        });
        assertEquals(
                4,
                SERVED.channel(c -> c.drop(0.2))
                        .consensus(new CoordinateMedian())
                        .algorithm(undeclared)
                        .run(4)
                        .rounds());
        for (UnaryOperator<Experiment> option : OPTIONS)
            assertTrue(
                    assertThrows(IllegalArgumentException.class, () -> models(option.apply(SERVED), undeclared))
                            .getMessage()
                            .contains(
                                    " needs to know what Phased sends as the message \"y\", got an array that may be a model or not; declare .as("));
    }

    @Test
    void aStepThatIsParallelToTheModelIsForgedAlikeInBothForms() {
        double[][] expected = models(LINE, new GossipSgd(0.3));
        StepAlgorithm matrix = new StepAlgorithm(
                (X, round) -> round.mix(X.sub(round.gradients(X).mul(round.scheduled(0.3)))));
        assertRows(expected, models(LINE, matrix), 1e-12);
        Phased clients = Phased.each(
                me -> {
                    me.model().train(0.3);
                    me.sendToNeighbors("y", copy(me.model().weights(), true)).as(MessageKind.MODEL);
                },
                me -> me.model().set(me.inbox("y").weightedMean()));
        assertRows(expected, models(LINE, clients), 1e-12);
    }
}
