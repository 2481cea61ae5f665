package grapevine.privacy;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.Unchecked;
import grapevine.algorithms.D2;
import grapevine.algorithms.DFedSam;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedNova;
import grapevine.algorithms.FedProx;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.algorithms.Scaffold;
import grapevine.channel.Quantized;
import grapevine.data.Digits;
import grapevine.graph.GraphSequence;
import grapevine.graph.Topology;
import grapevine.privacy.leakage.GradientInversion;
import grapevine.training.LocalLayers;
import grapevine.training.Momentum;
import grapevine.training.RandomCrop;
import grapevine.training.WeightDecay;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tech.tablesaw.api.Table;

/** The recovery of training images from a message. */
class CuriousImagesTest {
    private static final Experiment RING =
            Experiment.ring(4).data(new Digits(400, 20, 0)).model("mlp(16)").batch(1);
    private static final Experiment SERVED = RING.topology(Topology.federated(4, 4));

    private static CuriousClient curious(Experiment experiment, int rounds) {
        try (Run run = experiment.run(rounds)) {
            return run.curiousClient(0);
        }
    }

    private static double mean(Table scores, String column) {
        return scores.doubleColumn(column).mean();
    }

    private static void assertRecovered(int images, Table scores, Object what) {
        assertEquals(images, scores.rowCount(), what.toString());
        assertTrue(scores.doubleColumn("correlation").min() > 0.99, what + "\n" + scores);
        assertTrue(mean(scores, "control") < 0.8, what + "\n" + scores);
    }

    /** Unit 0 saw -2 x, unit 1 nothing, and unit 2 x + 3 y, for x = (1, 0, 0.5) and y = (0, 1, 0.5). */
    @Test
    void theRatioIsTheExampleOfAUnitOrTheMixtureOfItsExamples() {
        List<double[]> guesses = GradientInversion.guesses(
                new double[][] {{-2, 0, -1}, {0, 0, 0}, {1, 3, 2}}, new double[] {-2, 0, 4}, 2);
        assertArrayEquals(new double[] {1, 0, 0.5}, guesses.get(0), 1e-15);
        assertArrayEquals(new double[] {0.25, 0.75, 0.5}, guesses.get(1), 1e-15);
    }

    @Test
    @Tag("slow")
    void oneExampleIsRecoveredExactlyFromEveryAlgorithmThatIsAccepted() {
        for (Experiment experiment : List.of(
                RING,
                RING.model("softmax"),
                RING.algorithm(new DFedSam()),
                RING.algorithm(new D2()),
                RING.algorithm(new PushSum()),
                RING.algorithm(new QuasiGlobalMomentum()),
                RING.trainWith(new Momentum(0.9)),
                SERVED.algorithm(new ParallelSgd()),
                SERVED.algorithm(new FedAvg()),
                SERVED.algorithm(new FedProx()),
                SERVED.algorithm(new FedNova()),
                SERVED.algorithm(new Scaffold()),
                SERVED.algorithm(new DpFedAvg(0.1, 1, 5)))) // its server is trusted
        assertEquals(1, mean(curious(experiment, 1).imageScores(1), "correlation"), 1e-6, experiment.toString());
    }

    /** Few units were activated by only one example, so the ratios alone would fail. */
    @Test
    void aBatchIsSeparatedIntoItsImages() {
        CuriousClient client = curious(RING.model("mlp(24)").batch(10), 1);
        assertRecovered(10, client.imageScores(1), "a batch");
        assertEquals(
                "Pictures: images of client 1, recovered in round 1",
                client.images(1).toString());
    }

    @Test
    @Tag("slow")
    void localStepsWeightDecayAndClippingHideNothing() {
        assertRecovered(
                4,
                curious(SERVED.algorithm(new FedAvg()).batch(2).localSteps(2), 1)
                        .imageScores(1),
                "steps");
        assertRecovered(1, curious(RING.trainWith(new WeightDecay(1)), 1).imageScores(1), "decay");
        Table clipped = curious(RING.batch(4).trainWith(new DpSgd(1, 0)), 1).imageScores(1);
        assertTrue(mean(clipped, "correlation") > 0.99, clipped.toString());
    }

    @Test
    @Tag("slow")
    void noiseLowersTheScoreToThatOfTheControl() {
        Table scores = curious(RING.batch(32).trainWith(new DpSgd(1, 1)), 1).imageScores(1);
        assertTrue(mean(scores, "correlation") < 0.15, scores.toString());
        assertEquals(mean(scores, "control"), mean(scores, "correlation"), 0.015);
    }

    @Test
    void theAttackReadsTheCompressedMessage() {
        Table scores =
                curious(RING.channel(c -> c.compress(new Quantized(1))), 1).imageScores(1);
        assertTrue(mean(scores, "correlation") < 0.5, scores.toString());
    }

    @Test
    void laterRoundsWorkAtAServerOnACompleteGraphAndAfterAFork() {
        assertRecovered(1, curious(RING.topology(Topology.complete(4)), 4).imageScores(2, 3), "complete");
        GraphSequence turns = new GraphSequence(Topology.served(4, 0, 1), Topology.served(4, 2, 3));
        Table late = curious(SERVED.graphs(turns).algorithm(new FedAvg()), 3).imageScores(3);
        assertEquals("images of client 3 recovered in round 2", late.name());
        assertRecovered(1, late, "a server");
        try (Run run = SERVED.graphs(turns).run(1);
                Run fork = run.fork(e -> e.batch(2)).run(1)) {
            assertRecovered(1, fork.curiousClient(0).imageScores(1), "before the fork");
            assertRecovered(2, fork.curiousClient(0).imageScores(3), "after the fork");
        }
    }

    @Test
    void anEmptyBatchIsNamed() {
        CuriousClient server = curious(SERVED.trainWith(new DpSgd(1, 1)), 3); // a third of the batches are empty
        List<String> messages = IntStream.range(0, 12)
                .mapToObj(k -> {
                    try {
                        return server.imageScores(k % 4, 1 + k / 4).name();
                    } catch (IllegalArgumentException empty) {
                        return empty.getMessage();
                    }
                })
                .filter(message -> !message.startsWith("images of"))
                .limit(1)
                .toList();
        assertTrue(
                messages.get(0).startsWith("imageScores(sender, round) needs a batch with images, got an empty one"),
                messages.toString());
    }

    @Test
    void messagesThatWouldBeMisreadAreRefused() {
        Map.of(
                        "a dense first layer", RING.model("leNet"),
                        "linear in the gradients, got those of EuclideanAdam", RING.euclideanAdam(),
                        "SIMULTANEOUS", RING.algorithm(new GossipSgd().order(GossipSgd.Order.SIMULTANEOUS)),
                        "differentStarts()", RING.differentStarts(),
                        "RandomCrop", RING.trainWith(new RandomCrop(2)),
                        "local layers", RING.trainWith(new LocalLayers(1)),
                        "delay(1)", RING.channel(c -> c.delay(1)),
                        "asynchronous()", RING.asynchronous(),
                        "images with one class each",
                                Unchecked.withoutData(RING).consensusOnly())
                .forEach((reason, experiment) -> {
                    String message = refusal(() -> curious(experiment, 1).images(1));
                    assertTrue(message.contains(reason) && message.endsWith("proves no safety"), message);
                });
        assertTrue(refusal(() -> curious(SERVED.algorithm(new Scaffold()), 2).images(1, 2))
                .contains("the gradients of round 2 alone"));
    }

    @Test
    void sendersAndRoundsThatTheClientCannotAttackAreRefused() {
        CuriousClient client = curious(RING, 2);
        refused(
                "images(sender) needs a message from client 2 to client 0, got none in rounds 1 .. 2;"
                        + " run.received(client) lists the senders of the last round",
                () -> client.images(2));
        refused(
                "images(sender, round) needs client 0 to have the model that client 1 started from, got another one in"
                        + " round 2; ask for round 1, or choose a complete graph or a server, without faults."
                        + " This refusal proves no safety",
                () -> client.images(1, 2));
        refused("images(sender) needs a sender in 0 .. 3, got 4", () -> client.images(4));
        refused("images(sender, round) needs a round in 1 .. 2, got 3", () -> client.images(1, 3));
    }
}
