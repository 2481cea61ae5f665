package grapevine.channel;

import static grapevine.channel.SmallNetworks.after;
import static grapevine.channel.SmallNetworks.assertRounds;
import static grapevine.channel.SmallNetworks.flat;
import static grapevine.channel.SmallNetworks.x;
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
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.Monna;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.Scaffold;
import grapevine.attacks.SignFlip;
import grapevine.attacks.Sybils;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.CoordinateMedian;
import grapevine.core.Algorithm;
import grapevine.core.Compression;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.data.Digits;
import grapevine.data.Showers;
import grapevine.graph.Topology;
import grapevine.tasks.Quadratic;
import grapevine.training.LocalLayers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the rate 1, each client steps to its centre c, so its update is c - x. */
class UploadsByHandTest {
    private static Experiment around(double[]... centres) {
        double[][] ones = Arrays.stream(centres)
                .map(c -> Arrays.stream(c).map(any -> 1).toArray())
                .toArray(double[][]::new);
        return Experiment.federated(centres.length, centres.length)
                .task(Quadratic.of(ones, centres))
                .algorithm(new FedAvg(1));
    }

    /** One bit makes (0, 0, 4) of the update (0, 1, 4), and sends the next one, (0, 1, 0), exactly. */
    @Test
    void aModelIsQuantizedAsItsUpdate() {
        Experiment e = around(x(0, 1, 4), x(0, 1, 4)).channel(c -> c.compress(new Quantized(1)));
        assertRounds(e, x(0, 0, 4, 0, 0, 4), x(0, 1, 4, 0, 1, 4));
    }

    /** Clients that step after the merge send (0, 1, 4) after the answer 0, and their own models are no reference. */
    @Test
    void aModelThatTheServerHasNotSeenIsNoReference() {
        Experiment e = around(x(0, 1, 4), x(0, 3, 12))
                .channel(c -> c.compress(new Quantized(1)))
                .algorithm(new GossipSgd(1).order(GossipSgd.Order.COMBINE_THEN_ADAPT));
        assertArrayEquals(x(0, 0, 4), e.run(2).received(0, 0)[0]);
        assertArrayEquals(x(1, 1, 4), e.run(3).received(0, 0)[0]); // (0, 0, 8) + Q(0, 1, -4)
    }

    /** Each client averages with its nearest, so the last gets (0, 20, 24), and the others (0, 0, 6). */
    @Test
    void clientsThatGetDifferentAnswersHaveDifferentReferences() {
        Experiment e = around(x(0, 0, 4), x(0, 0, 8), x(0, 40, 40))
                .channel(c -> c.compress(new Quantized(1)))
                .algorithm(new Monna(1, 0, 1));
        assertArrayEquals(x(0, 40, 44), e.run(2).received(2, 2)[0]); // (0, 20, 24) + Q(0, 20, 16)
    }

    /** Of (4, 1), the 1 stays behind. The next update (0, 1) makes it 2, and the third is (0, -1). */
    @Test
    void topKSendsWhatItLeftOutLater() {
        Experiment e = around(x(4, 1), x(4, 1)).channel(c -> c.compress(new TopK(0.5)));
        assertRounds(e, x(4, 0, 4, 0), x(4, 2, 4, 2), x(4, 1, 4, 1));
        assertEquals(2 * (8 + 4 + 16), after(1, e).bytes());
    }

    @Test
    void anUploadAndItsAnswerTakeTheTimeOfAllTheirBytes() {
        assertEquals(
                17 + 24,
                after(1, around(x(0, 1, 4), x(0, 1, 4)).channel(c -> c.compress(new Quantized(1))
                                .bandwidth(1)))
                        .time());
    }

    /** Updates 9, 9, -9 give 3, and 6, 6, -6 give 5. The models 9, 9, -9 give 3 for ever. */
    @Test
    void anAttackOnUpdatesFlipsTheStepAndNotTheModel() {
        Experiment e = around(x(9), x(9), x(9));
        assertRounds(e.attack(1, new SignFlip(1)), x(3, 3, 3), x(5, 5, 5));
        assertRounds(e.attack(1, new SignFlip(1).onModels()), x(3, 3, 3), x(3, 3, 3));
    }

    /** An attacker that steps after the merge goes from its last merge, 0 and then 8, to 8. */
    @Test
    void onAGraphAnUpdateIsMeasuredFromTheLastMerge() {
        Experiment e = around(x(8), x(8)).topology(Topology.complete(2)).attack(1, new SignFlip(1).onUpdates());
        int liar = e.gossipSgd(1).run(0).clients().booleanColumn("attacker").get(0) ? 0 : 1;
        for (int lag = 0; lag < 2; lag++) {
            Run run = e.algorithm(new GossipSgd(1)
                            .order(lag == 0 ? GossipSgd.Order.ADAPT_THEN_COMBINE : GossipSgd.Order.COMBINE_THEN_ADAPT))
                    .run(lag);
            assertEquals(-8, run.run(1).received(1 - liar, liar)[0][0]);
            assertEquals(8, run.run(1).received(1 - liar, liar)[0][0]);
        }
    }

    @Test
    void anAttackOnUpdatesPrintsAsItsCallAndStillPoisons(@TempDir Path folder) {
        Experiment e = Experiment.complete(3)
                .data(new Showers(60, 20, 0))
                .model("softmax")
                .attack(1, new Sybils().onUpdates());
        assertTrue(e.toString().contains(".attack(1, new Sybils().onUpdates())"), e::toString);
        e.run(1).save(folder.resolve("run"));
        assertTrue(Run.resume(folder.resolve("run")).run(1).history().metrics().contains("attackSuccess"));
    }

    /** Updates near 100 are clipped to 1 around 0, but to 1, 2, 3 around the last aggregate. */
    @Test
    void centredClippingWithHistoryCentresOnTheLastAggregate() {
        Experiment e = around(x(100), x(100));
        for (Algorithm<?> algorithm : List.of(new FedAvg(1), new FedNova(1), new ParallelSgd(1))) {
            assertRounds(e.algorithm(algorithm).consensus(new CentredClipping(1)), x(1, 1), x(2, 2), x(3, 3));
            assertRounds(
                    e.algorithm(algorithm).consensus(new CentredClipping(1).history(true)), x(1, 1), x(3, 3), x(6, 6));
        }
        Experiment graph = e.topology(Topology.complete(2)).gossipSgd().consensus(new CentredClipping(1).history(true));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> graph.run(1))
                .getMessage()
                .contains("needs a server"));
    }

    @Test
    void scaffoldReachesTheOptimumUnderCompressionAndTheMedianUnderThatDefence() {
        Experiment e = around(x(0, 5, 1), x(1, -2, 2), x(8, 3, 9))
                .algorithm(new Scaffold(0.05))
                .localSteps(3);
        for (Compression compression :
                List.of(new Quantized(3), new RandomK(0.3), new Choco(new Quantized(3), 1), new TopK(0.5)))
            assertArrayEquals(
                    x(3, 2, 4),
                    e.channel(c -> c.compress(compression)).run(150).models()[0],
                    1e-7,
                    compression::toString);
        assertArrayEquals(
                x(1, 3, 2), e.consensus(new CoordinateMedian()).run(150).models()[0], 1e-7);
    }

    /** The gradients become (0, 0, -4) and (-8, -8, 0). */
    @Test
    void parallelClientsAverageOnlyCompressedGradients() {
        Experiment e =
                around(x(0, 1, 4), x(8, 6, 0)).algorithm(new ParallelSgd(1)).channel(c -> c.compress(new Quantized(1)));
        assertRounds(e, x(4, 4, 2, 4, 4, 2));
        assertRounds(e.topology(Topology.complete(2)), x(4, 4, 2, 4, 4, 2));
    }

    /** Lazy arrays, cohorts and local layers take other paths than the small cases. */
    @Test
    @Tag("slow")
    void fedAvgAndFedNovaAgreeOnALargeNetwork() {
        Experiment e = Experiment.federated(6, 4)
                .data(new Digits(120, 20, 0))
                .model("mlp(20)")
                .batch(4)
                .localSteps(2)
                .channel(c -> c.compress(new Choco(new Quantized(12), 1)))
                .attack(1, new SignFlip().onUpdates())
                .consensus(new CentredClipping(0.1));
        for (Experiment one : List.of(e, e.trainWith(new LocalLayers(1)), e.topology(Topology.federated(6, 6))))
            assertArrayEquals(
                    flat(one.algorithm(new FedAvg(0.05)).run(3).models()),
                    flat(one.algorithm(new FedNova(0.05)).run(3).models()),
                    1e-5);
    }

    /** Two bits of the model would leave an error of about a tenth of its range for ever. */
    @Test
    void aModelThatIsClippedCutOrSummedStillReachesTheOptimum() {
        double[] c = x(0, 0.11, 0.4, 0.33);
        List<BiFunction<NDArray, Round, NDArray>> uploads = List.of(
                (Y, round) -> round.mix(Y.clip(-1, 1)),
                (Y, round) ->
                        round.messages().mix(Y.get(":, :3"), MessageKind.MODEL).concat(Y.get(":, 3:"), 1),
                (Y, round) -> round.messages().received(new NDList(Y.get(":, :3")), MessageKind.MODEL).get(0).stream()
                        .map(one -> one.parts().head().repeat(0, 2).concat(Y.get(":, 3:"), 1))
                        .findFirst()
                        .orElse(Y));
        List<Algorithm<?>> all = new ArrayList<>(List.of(new PushSum(0.3)));
        for (var upload : uploads)
            all.add(new NamedMessagesTest.Steps(
                    (X, round) -> upload.apply(round.local().descend(X, 0.3), round)));
        for (Algorithm<?> algorithm : all)
            for (Compression compression : List.of(new Quantized(2), new TopK(0.5)))
                assertArrayEquals(
                        c,
                        around(c, c)
                                .algorithm(algorithm)
                                .channel(k -> k.compress(compression))
                                .run(100)
                                .models()[0],
                        1e-7,
                        algorithm + " " + compression);
    }

    @Test
    void fedNovaKeepsItsResidualsWhenAForkAddsADefence() {
        Run run = around(x(4, 1), x(3, 2))
                .algorithm(new FedNova(0.1))
                .localSteps(3)
                .channel(c -> c.compress(new TopK(0.5)))
                .run(3);
        assertArrayEquals(
                flat(run.fork(e -> e.consensus(new CentredClipping(1e9))).run(3).models()),
                flat(run.run(3).models()),
                1e-12);
    }
}
