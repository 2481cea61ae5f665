package grapevine.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedNova;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.PushSum;
import grapevine.attacks.ALittleIsEnough;
import grapevine.attacks.Dissensus;
import grapevine.attacks.SignFlip;
import grapevine.channel.Choco;
import grapevine.channel.ConstantTime;
import grapevine.channel.TopK;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.MessageKind;
import grapevine.core.Messages;
import grapevine.core.Server;
import grapevine.fixtures.Phased;
import grapevine.fixtures.StepAlgorithm;
import grapevine.graph.GraphSequence;
import grapevine.graph.LazyWeights;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.metrics.ClientTraffic;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A message has one meaning, and all that reaches a client is counted. */
class WireTest {
    private static final double[] ONES = {1, 1};
    private static final Experiment BOWL =
            Experiment.federated(2, 2).task(Quadratic.of(new double[][] {ONES, ONES}, new double[][] {{8, 6}, {8, 6}}));

    private static Phased averaging(boolean update) {
        return new Phased(all -> {
            all.server(Server::shareModel);
            all.clients(me -> {
                NDArray x = me.model().weights();
                me.model().train(0.25);
                if (update) me.sendToServer("m", me.model().weights().sub(x)).as(MessageKind.SHARES);
                else me.sendToServer("m", me.model().weights());
            });
            all.server(server -> {
                NDArray mean = server.inbox("m").weightedMean();
                server.model().set(update ? mean.add(server.model().weights()) : mean);
            });
        });
    }

    /** Client 0 has the numbers 1 to 100, and the others have zeros. */
    private static Experiment hundred(int clients) {
        double[][] start = new double[clients][100];
        Arrays.setAll(start[0], k -> 1 + k);
        return Experiment.complete(clients).task(Agreement.from(start));
    }

    private static long learned(Run run, int client) {
        return Arrays.stream(run.models()[client]).filter(x -> x != 0).count();
    }

    private static long bytes(Run run) {
        return run.history().last().bytes();
    }

    @Test
    void aNewLinkPaysForTheCopyOnWhichItsMessageBuilds() {
        var first = new Topology("first", List.of(List.of(1), List.of(0), List.<Integer>of()));
        var second = new Topology("second", List.of(List.of(2), List.<Integer>of(), List.of(0)));
        try (Run run = hundred(3)
                .graphs(new GraphSequence(first, second))
                .channel(c -> c.compress(new TopK(0.01)))
                .run(2)) {
            assertEquals(100, learned(run, 2));
            assertEquals(4 * 800, bytes(run));
            assertEquals(4 * 800 + 2 * 12 + 12, bytes(run.run(1))); // client 1 has missed one message of client 0
        }
    }

    @Test
    void eachNumberThatArrivesAfterDropsWasSentAgain() {
        Experiment lossy = hundred(2)
                .metric(new ClientTraffic())
                .evaluateEvery(1)
                .channel(c -> c.drop(0.97).compress(new Choco(new TopK(0.01), 0.5)));
        try (Run run = lossy.run(0)) {
            double before = 0;
            while (learned(run, 1) == 0) {
                before = run.history().last().values().get("bytesSent")[0];
                run.run(1);
            }
            assertTrue(learned(run, 1) > 1);
            assertEquals(
                    12.0 * (double) learned(run, 1) + 1,
                    run.history().last().values().get("bytesSent")[0] - before);
        }
    }

    @Test
    void aForkToAnotherGraphPaysOnlyForItsNewLinks() {
        try (Run path = hundred(3)
                        .topology(Topology.star(3))
                        .channel(c -> c.compress(new TopK(0.01)))
                        .run(2);
                Run triangle = path.fork(e -> e.topology(Topology.complete(3))).run(1)) {
            assertEquals(4 * 12 + 2 * 800, bytes(triangle) - bytes(path));
        }
    }

    @Test
    void aPullSendsItsRequests() {
        StepAlgorithm pull = new StepAlgorithm((X, round) -> {
            round.messages().named("m").pull(i -> List.of(1 - i), (j, i) -> new NDList(X.get(j)));
            return X;
        });
        try (Run run = hundred(2)
                .algorithm(pull)
                .timing(t -> t.link(new ConstantTime(1)))
                .run(1)) {
            assertEquals(4, run.history().last().messages());
            assertEquals(2 * (1 + 800), bytes(run));
            assertEquals(2, run.history().last().time());
        }
    }

    @Test
    void anAttackHasTheSameTargetInEveryAlgorithm() {
        Experiment attacked = BOWL.attack(1, new SignFlip(0.5).by(1));
        for (Algorithm<?> algorithm :
                List.of(new FedAvg(0.25), new ParallelSgd(0.25), new FedNova(0.25), averaging(false), averaging(true)))
            try (Run run = attacked.algorithm(algorithm).run(2)) {
                // Each round goes (1 - 0.5) / 2 * 0.25 = 1 / 16 of the way.
                assertArrayEquals(
                        new double[] {8 * 31 / 256.0, 6 * 31 / 256.0}, run.models()[0], 1e-12, algorithm::toString);
            }
    }

    /** The honest clients send 0, 10 and 20, of which the 10 is dropped. */
    @Test
    void anAttackerCannotForeseeADrop() {
        try (Run run = Experiment.federated(4, 4)
                .task(Agreement.from(0, 10, 20, 0))
                .attack(1, new ALittleIsEnough(1).by(3))
                .channel(c -> c.drop(0.4))
                .seed(3)
                .run(1)) {
            assertEquals((0 + 20 + 10 - Math.sqrt(200 / 3.0)) / 3, run.models()[0][0], 1e-12);
        }
    }

    /** By EF21-P, the server has (5.75, 4.5) after four rounds, and the clients' copy is (5, 4.5). */
    @Test
    void allFormsAreTestedWithTheClientsCompressedCopy() {
        for (Algorithm<?> algorithm : List.of(new FedAvg(0.25), averaging(false), averaging(true)))
            try (Run run = BOWL.channel(c -> c.compressAnswers(new TopK(0.5)))
                    .algorithm(algorithm)
                    .run(1)) {
                assertArrayEquals(new double[] {2, 0}, run.models()[0]);
                assertArrayEquals(new double[] {5, 4.5}, run.run(3).models()[1]);
            }
    }

    @Test
    void clientsDropOutAfterTheirDownloadAndBetweenTwoStages() {
        Experiment staged = Experiment.federated(4, 4)
                .task(Agreement.from(1, 1, 1, 1))
                .algorithm(new Phased(all -> {
                    all.server(server -> {
                        server.shareModel();
                        server.memory()
                                .put(
                                        "asked",
                                        server.memory().get("asked", 0)
                                                + server.participants().size());
                    });
                    all.clients(me -> me.sendToServer("keys"));
                    all.clients(me -> me.sendToServer("masked"));
                    all.server(server -> {
                        var second = server.inbox("masked").stream()
                                .map(Messages.Message::sender)
                                .toList();
                        long left = server.inbox("keys").stream()
                                .filter(one -> !second.contains(one.sender()))
                                .count();
                        server.memory().put("left", server.memory().get("left", 0) + left);
                    });
                }));
        try (Run churned = staged.availability(a -> a.churn(0.2))
                        .metric(new ClientTraffic())
                        .run(20);
                Run lossy = staged.channel(c -> c.drop(0.3)).run(500)) {
            assertEquals(80, churned.state("server.asked")[0][0]);
            assertArrayEquals(
                    new double[] {20, 20, 20, 20},
                    churned.history().last().values().get("messagesReceived"));
            assertEquals(2000 * 0.7 * 0.3, lossy.state("server.left")[0][0], 55); // three deviations
        }
    }

    /** In each round, a client sends to the neighbours with whom it has an even sum, or in round 0 to all. */
    @Test
    void clientsThatSendEachOtherTheirModelsKeepTheMeanUnderTopK() {
        Phased some = new Phased(all -> {
            all.clients(me -> {
                for (int j : me.neighbors())
                    if (all.t() == 0 || (me.id() + j + all.t()) % 3 > 0)
                        me.sendTo(j, "m", me.model().weights());
            });
            all.clients(
                    me -> me.model().set(me.inbox("m").weightedMean(me.model().weights())));
        });
        try (Run run = Experiment.ring(4)
                .task(Agreement.from(new double[][] {{8, 0, 1, 3}, {0, 4, 2, 1}, {0, 0, 9, 0}, {4, 0, 0, 4}}))
                .channel(c -> c.compress(new TopK(0.25)))
                .algorithm(some)
                .run(400)) {
            for (double[] model : run.models()) assertArrayEquals(new double[] {3, 1, 3, 2}, model, 1e-6);
        }
    }

    @Test
    void aClientThatHasLostItsNeighboursStillGetsTheirDelayedDifferences() {
        Phased each = new Phased(all -> {
            all.clients(me ->
                    me.neighbors().forEach(j -> me.sendTo(j, "model", me.model().weights())));
            all.clients(me ->
                    me.model().set(me.inbox("model").weightedMean(me.model().weights())));
        });
        Experiment changing = Experiment.ring(6)
                .task(Agreement.from(0, 0, 0, 0, 0, 12))
                .mixing(new LazyWeights())
                .graphs(new RandomEdges(0.5))
                .channel(c -> c.delay(1));
        double[][] models = changing.algorithm(each).run(12).models();
        assertEquals(12, Arrays.stream(models).mapToDouble(x -> x[0]).sum(), 1e-9);
    }

    @Test
    void messagesToAllThatAreInTransitArriveAfterClientsBeginToChoose() {
        Phased once = new Phased(all -> {
            all.clients(me -> {
                if (all.t() == 0 || me.id() == 0)
                    me.sendTo(1 - me.id(), "m", me.model().weights());
            });
            all.clients(
                    me -> me.model().set(me.inbox("m").weightedMean(me.model().weights())));
        });
        try (Run run = Experiment.complete(2)
                .task(Agreement.from(0, 8))
                .channel(c -> c.staleness(2))
                .algorithm(once)
                .run(3)) {
            assertArrayEquals(new double[][] {{4}, {4}}, run.models());
        }
    }

    @Test
    void anUploadIsNotRelativeToWeightsThatTheServerHasNeverSeen() {
        Phased own = new Phased(all -> {
            all.clients(me -> me.sendToServer("m", me.model().weights()));
            all.server(server -> server.memory().put("mean", server.inbox("m").weightedMean()));
        });
        try (Run run = hundred(2)
                .topology(Topology.federated(2, 2))
                .channel(c -> c.compress(new TopK(0.01)))
                .algorithm(own)
                .run(1)) {
            assertEquals(2 * 800, bytes(run));
            assertEquals(2 * (800 + 12), bytes(run.run(1)));
        }
    }

    @Test
    void aMixThatMayBeAnUpdateIsRefusedWhereThatMatters() {
        Experiment open = BOWL.algorithm(new StepAlgorithm(
                (X, round) -> X.add(round.mix(round.gradients(X).mul(-0.25)))));
        assertEquals(2, open.run(2).rounds());
        assertEquals(
                "compress(compression) needs to know what StepAlgorithm sends as message 1, got an array that may be a model or not; call"
                        + " messages().mix(A, MessageKind.SHARES) for an update, a gradient or a tracker, MODEL for a model, or VALUES for other numbers",
                assertThrows(IllegalArgumentException.class, () -> open.channel(c -> c.compress(new TopK(0.5)))
                                .run(1))
                        .getMessage());
    }

    @Test
    void valuesAreCompressedWithoutMemory() {
        Phased values = new Phased(all -> {
            all.clients(me -> me.sendToServer("p", me.array(3, 2)).as(MessageKind.VALUES));
            all.server(server -> server.memory().put("p", server.inbox("p").weightedMean()));
        });
        try (Run run =
                BOWL.channel(c -> c.compress(new TopK(0.5))).algorithm(values).run(0)) {
            for (int t = 0; t < 3; t++)
                assertArrayEquals(new double[] {3, 0}, run.run(1).state("server.p")[0]);
        }
    }

    /** Each honest client of the ring has one attacking neighbour, which cancels the other's pull. */
    @Test
    void dissensusKeepsEachHonestClientWhereItIs() {
        Experiment ring = Experiment.ring(3).task(Agreement.from(0, 6, 100)).attack(1, new Dissensus().by(2));
        Phased chosen = new Phased(all -> {
            all.clients(me -> {
                for (int j : me.neighbors())
                    if (j != 2) me.sendTo(j, "m", me.model().weights());
            });
            all.clients(
                    me -> me.model().set(me.inbox("m").weightedMean(me.model().weights())));
        });
        for (Experiment attacked : List.of(
                ring,
                ring.algorithm(chosen),
                ring.algorithm(new PushSum()),
                ring.channel(c -> c.staleness(1)).consensus(new WeightedMean())))
            try (Run run = attacked.run(5)) {
                assertEquals(0, run.models()[0][0], 1e-9, attacked::toString);
                assertEquals(6, run.models()[1][0], 1e-9, attacked::toString);
            }
        assertTrue(ring.run(1).received(0).toString().contains("from an attacker"));
    }
}
