package grapevine.clients;

import static grapevine.clients.ClientFixtures.assertRefusal;
import static grapevine.clients.ClientFixtures.column;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.FedAmd;
import grapevine.algorithms.FedAu;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedFix;
import grapevine.algorithms.FedNova;
import grapevine.algorithms.FedSpeed;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.OuterSgd;
import grapevine.channel.ConstantTime;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.consensus.CentredClipping;
import grapevine.core.Algorithm;
import grapevine.core.Server;
import grapevine.fixtures.Phased;
import grapevine.graph.GraphSequence;
import grapevine.graph.Topology;
import grapevine.privacy.DpFedAvg;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import grapevine.training.LocalLayers;
import java.util.List;
import org.junit.jupiter.api.Test;

/** If clients hold different models, a server has none until they have sent it theirs. */
class ServerModelTest {
    private static final Phased WRITTEN = new Phased(all -> {
        all.server(Server::shareModel);
        all.clients(me -> {
            me.model().train(0.1);
            me.sendToServer("model", me.model().weights());
        });
        all.server(server -> server.model().set(server.inbox("model").weightedMean()));
    });

    /** Client 0 has this value, and never takes part. */
    private static Experiment without(double absent) {
        return Experiment.federated(4, 3)
                .task(Agreement.from(absent, 2, 4, 9))
                .graphs(new GraphSequence(Topology.served(4, 1, 2, 3)));
    }

    @Test
    void theFirstModelOfFedAvgIsTheMeanOfTheUploadsInEveryForm() {
        for (Algorithm<?> algorithm : List.of(new FedAvg(0.1), new FedAvg(0.1).outer(new OuterSgd(0.5)), WRITTEN)) {
            Run run = without(1e30).algorithm(algorithm).run(1);
            assertArrayEquals(new double[] {5, 5, 5, 5}, column(run.models()), 1e-12, algorithm::toString);
            assertEquals(2 * 3 * 8, run.history().last().bytes());
            assertEquals(2 * 2 * 3 * 8, run.run(1).history().last().bytes());
        }
    }

    /** Around the median 4, the radius 1 leaves the differences -1, 0 and 1. */
    @Test
    void aDefenceIsCentredOnTheMedianOfTheFirstUploadsInEveryForm() {
        for (Algorithm<?> algorithm : List.of(new FedAvg(0.1), WRITTEN))
            assertEquals(
                    4,
                    without(100)
                            .algorithm(algorithm)
                            .consensus(new CentredClipping(1))
                            .run(1)
                            .models()[1][0],
                    1e-12,
                    algorithm::toString);
    }

    @Test
    void aServerThatOnlyAddsUpdatesIsRefused() {
        Phased adding = new Phased(all ->
                all.server(server -> server.model().set(server.model().weights().add(1))));
        for (Algorithm<?> algorithm :
                List.of(new FedNova(), new FedAu(), new FedFix(), new FedAmd(), new FedSpeed(), adding))
            assertRefusal("needs a model at the server", without(1).algorithm(algorithm));
        assertRefusal(
                "DpFedAvg needs a model at the server",
                ClientFixtures.SERVED.differentStarts().algorithm(new DpFedAvg(0.1, 1, 1)));
    }

    @Test
    void aBufferIsRefusedSinceItsJobsBeginWithTheServersModel() {
        for (Algorithm<?> algorithm : List.of(new FedAvg(0.1), WRITTEN))
            assertRefusal(
                    "buffer(uploads) needs a model at the server",
                    Experiment.federated(4, 3)
                            .task(Agreement.from(1, 2, 4, 9))
                            .timing(t -> t.compute(new ConstantTime(1)).buffer(2))
                            .algorithm(algorithm));
    }

    /** Each client steps a tenth of the way to ten times its start. */
    @Test
    void clientsKeepTheirWorkIfNoUploadReachesAServerWithoutAModel() {
        double[][] ones = {{1}, {1}, {1}, {1}}, centres = {{10}, {20}, {40}, {80}};
        Run apart = Experiment.ring(4)
                .task(Quadratic.of(ones, centres))
                .algorithm(new LocalOnly(0.1))
                .run(1);
        for (Algorithm<?> algorithm :
                List.of(new FedAvg(0.1), new GossipSgd(0.1), new ClientFixtures.Gossip(0.1), WRITTEN)) {
            Run run = apart.fork(e -> e.topology(Topology.federated(4, 4))
                            .channel(c -> c.drop(0.999))
                            .algorithm(algorithm))
                    .run(1);
            assertArrayEquals(new double[] {1.9, 3.8, 7.6, 15.2}, column(run.models()), 1e-12, algorithm::toString);
            assertEquals(4 * 8, run.history().last().bytes(), algorithm::toString);
        }
    }

    @Test
    void aSharedBodyIsFedAvgWithALocalHeadAlsoFromDifferentStarts() {
        Experiment e = ClientFixtures.SERVED.differentStarts().channel(c -> c.compress(new Quantized(8)));
        Run shipped = e.trainWith(new LocalLayers(1)).algorithm(new FedAvg(0.1)).run(2),
                written =
                        e.algorithm(new ClientFixtures.Averaging(0.1, List.of("body")))
                                .run(2);
        ClientFixtures.assertRows(shipped.models(), written.models(), 1e-4);
        assertEquals(shipped.history().last().bytes(), written.history().last().bytes());
    }

    /** The first upload has all five numbers, since the server cannot know from what they differ. */
    @Test
    void aClientsOwnStartIsNoReferenceForTheServer() {
        Phased declared = new Phased(all -> {
            all.server(Server::shareModel);
            all.clients(me -> me.sendToServer("model", me.model().weights())
                    .relativeTo(me.model().weights()));
            all.server(server -> server.model().set(server.inbox("model").weightedMean()));
        });
        Run run = Experiment.federated(2, 2)
                .task(Agreement.from(new double[][] {{1, 2, 3, 4, 5}, {3, 4, 5, 6, 7}}))
                .channel(c -> c.compress(new TopK(0.2)))
                .algorithm(declared)
                .run(1);
        assertEquals(2 * 2 * 5 * 8, run.history().last().bytes());
    }

    @Test
    void aRoundOfFedAvgGivesTheServerItsModel() {
        Run run = without(1).algorithm(new FedAvg(0.1)).run(1).fork(e -> e.algorithm(new FedNova()));
        assertEquals(5, run.run(1).models()[0][0], 1e-12);
    }
}
