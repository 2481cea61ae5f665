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
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.ParallelSgd;
import grapevine.channel.ConstantTime;
import grapevine.channel.ExponentialTime;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.consensus.CoordinateMedian;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.Measurement;
import grapevine.core.MessageKind;
import grapevine.fixtures.Phased;
import grapevine.fixtures.StandardError;
import grapevine.graph.Topology;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Overlap, compressed answers, rings and buffers by hand. The plain simulators cross them with the other options. */
class SlowLinksTest {
    private static final Experiment SERVER = on(Topology.federated(4, 4)), GRAPH = on(Topology.complete(4));
    private static final long MODEL = 8 * 8; // bytes

    @TempDir
    Path folder;

    private static Experiment on(Topology topology) {
        double[][] ones = new double[topology.clients()][8], centres = new double[topology.clients()][8];
        for (int i = 0; i < ones.length; i++)
            for (int k = 0; k < 8; k++) {
                ones[i][k] = 1;
                centres[i][k] = Math.sin(1 + i + 7.0 * k);
            }
        return Experiment.ring(4).topology(topology).task(Quadratic.of(ones, centres));
    }

    private static Measurement after(int rounds, Experiment experiment) {
        try (Run run = experiment.run(rounds)) {
            return run.history().last();
        }
    }

    private static Phased fourSteps(int afterUpload) {
        return new Phased(all -> {
            all.clients(me -> {
                me.model().train(0.1, 4 - afterUpload);
                me.sendToServer("x", me.model().weights());
                me.model().train(0.1, afterUpload);
            });
            all.server(server -> server.sendToClients("x", server.inbox("x").weightedMean()));
            all.clients(me -> me.model().set(me.inbox("x").value()));
        });
    }

    @Test
    void stepsAfterAnUploadHideItsRoundTrip() {
        Experiment timed = SERVER.timing(t -> t.compute(new ConstantTime(1)).link(new ConstantTime(3)));
        for (int steps = 0; steps <= 4; steps++)
            assertEquals(
                    Math.max(4, 7 - steps),
                    after(1, timed.algorithm(fourSteps(steps))).time());
        Measurement inTime = after(1, timed.algorithm(fourSteps(3)).timing(t -> t.deadline(5)));
        assertEquals(List.of(4.0, 4.0), List.of(inTime.time(), inTime.values().get("uploads")[0]));
    }

    @Test
    void aPairComputesWhileItExchangesAndReadsTheTime() {
        List<Double> begins = new ArrayList<>();
        Experiment pair = on(Topology.complete(2))
                .asynchronous()
                .timing(t -> t.compute(new ConstantTime(1)).link(new ConstantTime(3)))
                .algorithm(new Phased(all -> {
                    begins.add(all.time());
                    all.clients(me -> me.sendToNeighbors("x", me.model().weights()));
                    all.clients(me -> {
                        me.model().train(0.1, 2);
                        me.model().set(me.inbox("x").weightedMean());
                    });
                }));
        double end = after(1, pair).time();
        assertEquals(3, end - begins.get(0), 1e-12);
    }

    @Test
    void anAllReduceSendsTwiceTheModelLessAShareFromEachClient() {
        for (Experiment experiment : List.of(GRAPH.algorithm(new ParallelSgd()), SERVER.algorithm(new FedAvg()))) {
            Measurement ring = after(
                    1,
                    experiment
                            .channel(c -> c.allReduce(true).bandwidth(16))
                            .timing(t -> t.link(new ConstantTime(0.5))));
            assertEquals(2 * 3 * MODEL, ring.bytes());
            assertEquals(2 * 3 * (0.5 + MODEL / 4.0 / 16), ring.time());
        }
    }

    @Test
    void whatCannotBeAddedUpOnTheWayIsGathered() {
        Experiment ring = GRAPH.channel(c -> c.allReduce(true).bandwidth(1)).algorithm(new ParallelSgd());
        assertEquals(3 * MODEL, after(1, ring.consensus(new CoordinateMedian())).time());
        assertEquals(
                3 * (4 + 16),
                after(1, ring.channel(c -> c.compress(new Quantized(4)))).time());
        Phased positions =
                Phased.each(me -> me.sendToNeighbors("at", me.manager().create(new int[5])), me -> me.inbox("at")
                        .size());
        assertEquals(3 * 20, after(1, ring.algorithm(positions)).time());
    }

    @Test
    void aForkCanBeginToCompressTheAnswers() {
        try (Run run = SERVER.algorithm(new FedAvg()).run(2);
                Run fork = run.fork(e -> e.channel(c -> c.compressAnswers(new TopK(0.25))))
                        .run(1)) {
            assertEquals(
                    4 * (MODEL + 2 * 12),
                    fork.history().last().bytes() - run.history().last().bytes());
            int changed = 0;
            for (int k = 0; k < 8; k++) if (fork.models()[0][k] != run.models()[0][k]) changed++;
            assertEquals(2, changed);
        }
    }

    @Test
    void anUndeclaredAnswerIsRefusedOnlyIfItIsCompressed() {
        Experiment undeclared = SERVER.algorithm(fourSteps(0));
        assertEquals(List.of(), StandardError.warningsOf(() -> after(2, undeclared)));
        String refusal = assertThrows(
                        IllegalArgumentException.class,
                        () -> after(2, undeclared.channel(c -> c.compressAnswers(new Quantized(8)))))
                .getMessage();
        assertTrue(refusal.contains("server.sent(name).as(MessageKind.SHARES)"), refusal);
    }

    @Test
    void anAnswerIsCompressedAsItsDifferenceFromADeclaredReference() {
        Phased relative = new Phased(all -> {
            all.server(server -> {
                server.sendToClients("x", server.array(10, 3, 1, 0));
                server.sent("x").relativeTo(server.array(9, 0, 0, 0));
            });
            all.clients(me -> me.memory().put("x", me.inbox("x").value()));
        });
        try (Run run = SERVER.algorithm(relative)
                .channel(c -> c.compressAnswers(new TopK(0.25)))
                .run(1)) {
            assertArrayEquals(new double[] {9, 3, 0, 0}, run.state("x")[2]);
        }
    }

    @Test
    void settingsThatHaveNoAnswerOrNoRingAreRefused() {
        assertRefusal(
                "compressAnswers(compression) needs a server", GRAPH.channel(c -> c.compressAnswers(new TopK(0.5))));
        for (Topology some : List.of(Topology.ring(4), Topology.federated(4, 2)))
            assertRefusal("allReduce(true) needs all clients in each mean", on(some).channel(c -> c.allReduce(true)));
        assertRefusal("allReduce(true) needs links without faults", GRAPH.channel(c -> c.allReduce(true)
                .drop(0.1)));
        assertRefusal(
                "allReduce(true) needs a server that adds up",
                SERVER.channel(c -> c.allReduce(true)).consensus(new CoordinateMedian()));
    }

    /** FedBuff. The server also sends the number of its round, by which clients check their model's age. */
    record Buffered() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(server -> {
                server.shareModel();
                server.sendToClients("t", server.array(all.t()));
            });
            all.clients(me -> {
                assertEquals(
                        all.t() - all.modelAge(me.id()), me.inbox("t").value().getDouble());
                NDArray x = me.model().weights();
                me.model().train(0.1);
                me.sendToServer("update", me.model().weights().sub(x)).as(MessageKind.SHARES);
            });
            all.server(server -> server.model()
                    .set(server.model().weights().add(server.inbox("update").weightedMean())));
        }
    }

    @Test
    void aBufferInPhasesIsFedBuffAlsoAfterAForkOrAResume() {
        Path file = folder.resolve("middle.run");
        for (int clients : new int[] {6, 60}) {
            Experiment buffer = on(Topology.federated(clients, 5))
                    .localSteps(2)
                    .timing(t -> t.compute(new ExponentialTime(1))
                            .link(new ExponentialTime(1))
                            .buffer(2))
                    .channel(c -> c.drop(0.2))
                    .availability(a -> a.churn(0.2));
            Experiment phased = buffer.algorithm(new Buffered());
            try (Run matrix = buffer.algorithm(new FedAvg(0.1)).run(12);
                    Run run = phased.run(6).save(file);
                    Run fork = run.fork(e -> e);
                    Run resumed = phased.resume(file)) {
                Measurement expected = matrix.history().last();
                for (Run one : List.of(run, fork, resumed)) {
                    Measurement found = one.run(6).history().last();
                    assertRows(matrix.models(), one.models(), 1e-12);
                    assertEquals(expected.time(), found.time(), 1e-12);
                    assertEquals(expected.messages(), found.messages());
                }
            }
        }
    }

    /** Each client goes on from the answer to its last upload, and two of its steps overlap with the round trip. */
    @Test
    void aBufferWorksWithAnswersAfterTheUploadsAndWithOverlap() {
        Experiment asynchronous = SERVER.algorithm(fourSteps(2))
                .timing(t ->
                        t.compute(new ConstantTime(1)).link(new ConstantTime(3)).buffer(1));
        try (Run run = asynchronous.run(4);
                Run alone = SERVER.algorithm(new LocalOnly(0.1)).localSteps(2).run(1)) {
            assertRows(alone.models(), run.models(), 1e-12); // each got back the mean of its own upload
            assertEquals(5, run.history().last().time());
            assertEquals(10, run.run(1).history().last().time());
        }
    }

    @Test
    void aBufferRefusesWhatWouldReachClientsAtWork() {
        Experiment buffer = SERVER.timing(t -> t.compute(new ExponentialTime(1)).buffer(1));
        assertRefusal("needs shareModel() before the clients' first phase", buffer.algorithm(new Phased(all -> {
            all.clients(me -> me.sendToServer("x"));
            all.server(server -> server.shareModel());
        })));
        assertRefusal(
                "needs a server that begins each round with the same messages", buffer.algorithm(new Phased(all -> {
                    if (all.t() == 0) all.server(server -> server.shareModel());
                    all.clients(me -> me.model().train(0.1));
                })));
        assertRefusal("needs uploads, got sendToNeighbors", buffer.algorithm(new ClientFixtures.Gossip(0.1)));
        assertRefusal(
                "needs clients that get the latest answer", buffer.channel(c -> c.compressAnswers(new TopK(0.5))));
    }
}
