package grapevine.training;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.SiteGains;
import grapevine.algorithms.EuclideanAdam;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.Scaffold;
import grapevine.attacks.SignFlip;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.consensus.TrimmedMean;
import grapevine.core.Algorithm;
import grapevine.core.MessageReference;
import grapevine.core.Round;
import grapevine.data.Csv;
import grapevine.data.Digits;
import grapevine.fixtures.StepAlgorithm;
import grapevine.fixtures.WrappedTask;
import grapevine.graph.GraphSequence;
import grapevine.graph.Topology;
import grapevine.metrics.OwnTestScores;
import grapevine.teaching.Bowls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalLayersTest {
    private static final LocalLayers HEAD = new LocalLayers(1);

    @TempDir
    Path folder;

    /** Client 0 has its optimum at (2, 4), client 1 at (6, -8); both start at 0, and the second number is local. */
    private static Experiment bowls(Experiment two) {
        var bowls = new Bowls(new double[2][2], new double[][] {{2, 4}, {6, -8}}, 1);
        return two.task(new WrappedTask.Parts(
                        bowls, WrappedTask.weight("body", 0, 1), WrappedTask.weight("head", 1, 1)))
                .engine("Java")
                .trainWith(HEAD);
    }

    /** The steps lead to (1, 2) and (3, -4), so the body is 2; then to (2, 3) and (4, -6), so it is 3. */
    @Test
    void twoClientsAverageTheBodyAndKeepTheirHeadsOnAGraphAndWithAServer() {
        for (Experiment experiment : List.of(
                bowls(Experiment.complete(2)).gossipSgd(0.5),
                bowls(Experiment.federated(2, 2)).algorithm(new FedAvg(0.5)),
                bowls(Experiment.complete(2)).gossipSgd(0.5).gossipUntil(1e-9),
                bowls(Experiment.complete(2)).gossipSgd(0.5).asynchronous()))
            try (Run run = experiment.run(2)) {
                assertArrayEquals(new double[][] {{3, 3}, {3, -6}}, run.models(), experiment.toString());
                assertEquals(0, run.value("consensusDistance"));
                assertEquals(
                        8 * run.history().last().messages(),
                        run.history().last().bytes());
            }
    }

    /** Adam's momentum would move the head of a client without a gradient. */
    @Test
    void aClientThatSitsOutKeepsItsHeadAndGetsTheBody() {
        GraphSequence turns = new GraphSequence(Topology.served(2, 0), Topology.served(2, 1));
        for (Algorithm<?> algorithm : List.of(new EuclideanAdam(0.5), new Scaffold(0.5)))
            try (Run run = bowls(Experiment.federated(2, 1))
                    .graphs(turns)
                    .algorithm(algorithm)
                    .run(1)) {
                double[][] before = run.models(), after = run.run(1).models();
                assertEquals(0, before[1][1]);
                assertTrue(before[0][1] > 0 && after[1][1] < 0);
                assertEquals(before[0][1], after[0][1]);
                assertEquals(after[1][0], after[0][0]);
            }
    }

    @Test
    void compressionAttackersAndReceiversNeverSeeLocalLayers() {
        Experiment plain = bowls(Experiment.complete(2)).gossipSgd(0.5);
        try (Run run = plain.attack(1, new SignFlip())
                .channel(c -> c.compress(new Quantized(2)))
                .run(2)) {
            assertArrayEquals(new double[] {3, -6}, new double[] {run.models()[0][1], run.models()[1][1]});
            assertEquals(1, run.received(0, 1)[0].length);
        }
    }

    record Server(double eta, boolean careful) implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            NDArray X = state.models(), Y = X.sub(round.gradients(X).mul(eta));
            NDArray next = round.mix(Y).get("0:1").repeat(0, 2);
            return new GossipSgd.State(careful ? round.messages().keepLocalLayers(next, Y) : next);
        }
    }

    @Test
    void anOwnAlgorithmThatTakesOneRowForAllIsRefusedWithARemedyThatWorks() {
        Experiment served = bowls(Experiment.federated(2, 2));
        refused(
                "LocalLayers needs an algorithm that calls keepLocalLayers if its models are not the result of a mix, got Server,"
                        + " which does not; leave out one of the two, or let step put the local layers back with"
                        + " round.messages().keepLocalLayers(merged, own)",
                () -> served.algorithm(new Server(0.5, false)));
        try (Run run = served.algorithm(new Server(0.5, true)).run(2)) {
            assertArrayEquals(new double[][] {{3, 3}, {3, -6}}, run.models());
        }
    }

    @Test
    void anAlgorithmThatDeclaresItsMessagesGetsNoTrialStep() {
        int[] steps = {0};
        StepAlgorithm descendingAfterMixing = new StepAlgorithm((X, round) -> {
            steps[0]++;
            return round.messages()
                    .relativeTo(MessageReference.LAST_EXCHANGE)
                    .mix(X)
                    .sub(round.gradients(X).mul(0.5));
        });
        bowls(Experiment.complete(2)).algorithm(descendingAfterMixing).run(3).close();
        assertEquals(3, steps[0]);
        StepAlgorithm rareUpdates = new StepAlgorithm((X, round) -> {
            steps[0]++;
            NDArray U = round.gradients(X).mul(-0.5);
            return X.add(
                    round.local().t() < 2
                            ? U
                            : round.messages().relativeTo(MessageReference.ZERO).mix(U));
        });
        bowls(Experiment.complete(2)).algorithm(rareUpdates).run(4).close();
        assertEquals(3 + 4, steps[0]);
        refused(
                "LocalLayers needs an algorithm that calls keepLocalLayers if its models are not the result of a mix, got"
                        + " StepAlgorithm, which does not; leave out one of the two, or let step put the local layers back with"
                        + " round.messages().keepLocalLayers(merged, own)",
                () -> bowls(Experiment.federated(2, 2))
                        .algorithm(descendingAfterMixing)
                        .run(1));
    }

    /** The models are large enough for fused steps, and for rounds of only the participants. */
    @Test
    void aNetworksLayersAreChosenByTheirNamesAndCostNoBytes() {
        Experiment whole = Experiment.federated(4, 2)
                .data(new Digits(40, 20, 0))
                .model("mlp(16)")
                .algorithm(new FedAvg());
        try (Run all = whole.run(2);
                Run last = whole.trainWith(HEAD).run(2);
                Run named = whole.trainWith(new LocalLayers("3")).run(2)) {
            assertArrayEquals(last.models(), named.models());
            Map<String, float[]> one = last.model(0).weights(),
                    other = last.model(1).weights();
            assertArrayEquals(one.get("1.weight"), other.get("1.weight"));
            assertFalse(Arrays.equals(one.get("3.weight"), other.get("3.weight")));
            long saved = all.history().last().bytes() - last.history().last().bytes();
            assertEquals(all.history().last().messages() * (16 * 10 + 10) * Float.BYTES, saved);
        }
        assertTrue(refusal(() -> whole.trainWith(new LocalLayers("2")))
                .contains("1.weight, 1.bias, 3.weight, 3.bias, got 2"));
        assertTrue(refusal(() -> whole.trainWith(new LocalLayers(2)))
                .contains("needs to leave a layer that clients share"));
    }

    @Test
    void aRunWithLocalLayersIsPrintedSavedAndForked() {
        Experiment shared = Experiment.ring(4)
                .data(new Digits(40, 20, 0))
                .model("mlp(16)")
                .klAdam()
                .channel(c -> c.delay(1).compress(new TopK(0.5)));
        Experiment local = shared.trainWith(new LocalLayers("1.bias", "3"));
        assertTrue(local.toString().endsWith(".trainWith(new LocalLayers(\"1.bias\", \"3\"))"), local.toString());
        try (Run run = local.run(2).save(folder.resolve("saved.run"));
                Run resumed = Run.resume(folder.resolve("saved.run"));
                Run same = run.fork(e -> e);
                Run other = run.fork(e -> e.trainWith(HEAD).gossipSgd().consensus(new TrimmedMean(1)));
                Run wider = run.fork(e -> e.trainWith(HEAD))) {
            assertArrayEquals(run.models(), other.models());
            assertArrayEquals(run.run(2).models(), resumed.run(2).models());
            assertArrayEquals(run.models(), same.run(2).models());
            assertEquals(4, other.run(2).rounds());
            assertEquals(4, wider.run(2).rounds());
        }
    }

    @Test
    void sitesWithOppositeRulesGainFromHeadsOfTheirOwn() throws IOException {
        Random random = new Random(0);
        StringBuilder rows = new StringBuilder("site,x,label\n");
        for (int k = 0; k < 200; k++) {
            double x = random.nextGaussian();
            rows.append((k % 2 == 0 ? "east," : "west,") + x + "," + ((x > 0) == (k % 2 == 0) ? "a" : "b") + "\n");
        }
        Experiment shared = Experiment.federated(2, 2)
                .data(new Csv(Files.writeString(folder.resolve("rows.csv"), rows), "label").clients("site"))
                .model("mlp(4)")
                .algorithm(new FedAvg(0.3))
                .localSteps(5)
                .metric(new OwnTestScores());
        try (Run one = shared.run(3);
                Run own = shared.trainWith(HEAD).run(10)) {
            assertTrue(one.run(7).value("ownAccuracy") < 0.7);
            assertTrue(own.value("ownAccuracy") > 0.9);
            assertEquals(2, SiteGains.of(own).table().rowCount());
        }
    }
}
