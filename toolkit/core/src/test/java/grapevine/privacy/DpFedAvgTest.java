package grapevine.privacy;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.StandardError.linesOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Unchecked;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.OuterSgd;
import grapevine.attacks.SignFlip;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.Choco;
import grapevine.channel.RandomK;
import grapevine.channel.TopK;
import grapevine.core.Compression;
import grapevine.fixtures.StoredFiles;
import grapevine.graph.Participants;
import grapevine.graph.ServerWeights;
import grapevine.privacy.DpSgdTest.UnitVectors;
import grapevine.tasks.Quadratic;
import grapevine.training.LocalLayers;
import grapevine.training.Momentum;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.correlation.PearsonsCorrelation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DpFedAvgTest {
    private static final DpFedAvg DP = new DpFedAvg(1, 2, 3);
    private static final Experiment THREE = Experiment.federated(3, 3)
            .task(Quadratic.of(new double[][] {{1, 1}, {1, 1}, {1, 1}}, new double[][] {{3, 4}, {0, -1}, {0, 0}}));

    private static Experiment still(int clients, int participants, int width) {
        return Experiment.federated(clients, participants)
                .task(new UnitVectors(clients, width, 0))
                .algorithm(DP);
    }

    private static double[] epsilons(Run run) {
        return run.history().last().values().get("epsilon");
    }

    /** From 0 the updates are the centres: (3, 4) is clipped to (1.2, 1.6), and (0, -1) and (0, 0) stay. */
    @Test
    void theServerAveragesTheClippedUpdatesByHand() {
        for (double[] model : THREE.algorithm(new DpFedAvg(1, 2, 0)).run(1).models())
            assertArrayEquals(new double[] {1.2 / 3, 0.6 / 3}, model, 1e-12);
    }

    @Test
    void withoutClippingAndNoiseItIsFedAvgWithEqualWeightsAlsoUnderDrops() {
        Experiment unequal = Experiment.federated(6, 3)
                .task(new UnitVectors(6, 1200, 1))
                .localSteps(2)
                .channel(c -> c.drop(0.5));
        OuterSgd outer = new OuterSgd(1, 0.5);
        double[][] plain = unequal.mixing(new ServerWeights(false))
                .algorithm(new FedAvg(0.3, outer))
                .run(20)
                .models();
        double[][] found = unequal.algorithm(new DpFedAvg(0.3, 1e9, 0).outer(outer))
                .run(20)
                .models();
        assertTrue(StatUtils.sumSq(plain[0]) > 0.1);
        for (int i = 0; i < plain.length; i++) assertArrayEquals(plain[i], found[i], 1e-12);
    }

    @Test
    void theNoiseOfTheMeanHasItsDeviationAndIsNewInEachRound() {
        Run run = still(8, 4, 20_000).run(1);
        double[] first = run.models()[0], second = run.run(1).models()[0];
        Arrays.setAll(second, k -> second[k] - first[k]);
        assertEquals(3 * 2.0 / 4, Math.sqrt(StatUtils.variance(first)), 0.025);
        assertEquals(0, new PearsonsCorrelation().correlation(first, second), 0.025);
    }

    /** The numbers are recorded ones of dp-accounting, for three rounds. */
    @Test
    void uniformSamplingIsCreditedForAllClients(@TempDir Path folder) {
        still(20, 2, 400).run(2).save(folder.resolve("two.run"));
        for (double epsilon : epsilons(Run.resume(folder.resolve("two.run")).run(1)))
            assertEquals(1.444836, epsilon, 1e-5);
        assertEquals(5.582944, still(8, 8, 160).run(3).value("maxEpsilon"), 1e-5);
    }

    @Test
    void otherSamplingCountsEachClientsOwnRoundsWithoutCredit() {
        Experiment chosen = still(4, 2, 80).graphs(new Participants().proportions(1, 0, 1, 0));
        assertArrayEquals(new double[] {5.582944, 0, 5.582944, 0}, epsilons(chosen.run(3)), 1e-5);
        assertEquals(
                0, epsilons(still(4, 2, 80).availability(a -> a.crash(0, 1)).run(9))[1]);
    }

    @Test
    void whatTheAccountantDoesNotCoverIsRefused() {
        Experiment dp = THREE.algorithm(DP).localSteps(2);
        assertTrue(refusal(() -> Experiment.ring(3).algorithm(DP)).startsWith("DpFedAvg needs a server, got "));
        refused(
                "DpFedAvg needs to be the only source of epsilon, got DpSgd too; leave out one of the two",
                () -> dp.trainWith(new DpSgd(1, 1)));
        refused(
                "DpFedAvg needs clients whose updates depend on their own data alone, got attackers, who may see those"
                        + " of others; leave out attack(...), or use trainWith(new DpSgd(1, 1))",
                () -> dp.attack(1, new SignFlip()));
        refused(
                "DpFedAvg needs clients that keep nothing between rounds, got Momentum; call its reset(true)",
                () -> dp.trainWith(new Momentum(0.9)));
        refused(
                "DpFedAvg needs clients that keep nothing between rounds, got LocalLayers; leave out one of the two",
                () -> Experiment.federated(3, 3).algorithm(DP).trainWith(new LocalLayers("3")));
        assertEquals(1, dp.trainWith(new Momentum(0.9).reset(true)).run(1).rounds());
    }

    /** Sends half of each change; it is no shipped compressor. */
    record Halved() implements Compression {
        @Override
        public NDArray sent(NDArray A, NDArray known) {
            return known == null ? A.duplicate() : A.add(known).div(2);
        }

        @Override
        public long bytes(long width, DataType type, boolean first) {
            return width;
        }

        @Override
        public boolean remembers() {
            return true;
        }
    }

    private static String errorFeedback(String compressor) {
        return "DpFedAvg needs clients that keep nothing between rounds if it draws them at random, got the error"
                + " feedback of " + compressor + "; use channel(c -> c.compress(new RandomK(0.1))), which has none";
    }

    /** The numbers are those of dp-accounting, as above. */
    @Test
    void errorFeedbackIsRefusedWhereEpsilonCreditsTheSampling() {
        Experiment drawn = still(20, 2, 400), all = still(8, 8, 160);
        for (Compression memory : List.of(new TopK(0.1), new Choco(new RandomK(0.1), 1), new Halved())) {
            String message = errorFeedback(memory.getClass().getSimpleName());
            UnaryOperator<Experiment> compress = e -> e.channel(c -> c.compress(memory));
            refused(message, () -> compress.apply(drawn).run(1));
            refused(message, () -> drawn.run(1).fork(compress).run(1));
            assertEquals(5.582944, compress.apply(all).run(3).value("maxEpsilon"), 1e-5);
        }
        assertEquals(
                1.444836,
                drawn.channel(c -> c.compress(new RandomK(0.1))).run(3).value("maxEpsilon"),
                1e-5);
    }

    /** Release 0.6.0 saved three rounds of 2 of 20 clients, with DP and TopK(0.5). */
    @Test
    void aSavedRunWithErrorFeedbackOpensWholeAndGoesOnOnlyWithoutIt() {
        Run[] saved = {null};
        var file = StoredFiles.file(StoredFiles.SIXTH_RELEASE, "error-feedback/private.run");
        assertEquals(
                List.of(
                        file
                                + " goes on under today's rules. In its rounds so far, epsilon was the mean of the clients, and did not count all that a run had revealed;"
                                + " compression could build on models that only one end had;"
                                + " normal noise depended on the version of Java.",
                        "The epsilon of this run may be too small, and only a fork can go on: " + errorFeedback("TopK")
                                + "."),
                linesOf(() -> saved[0] = Run.resume(file)));
        Run run = saved[0];
        assertEquals(1.444836, run.value("maxEpsilon"), 1e-5);
        assertEquals(4, run.history().rows().size());
        assertArrayEquals(new double[] {-2.512025447253546, -0.7394743786633275}, run.models()[0]);
        refused(errorFeedback("TopK"), () -> run.run(1));
        assertEquals(
                4,
                run.fork(e -> e.channel(c -> c.compress(new RandomK(0.1))))
                        .run(1)
                        .rounds());
    }

    /** Client 0 takes part in the rounds 1, 3 and 4, and nobody else ever does. */
    @Test
    void aRoundWithoutParticipantsAddsNoNoiseAndCostsNothing() {
        AvailabilityTrace trace =
                new AvailabilityTrace("trace", List.of(), List.of(List.of(1.0, 2.0, 3.0), List.of(9.0), List.of(9.0)));
        Experiment churn = still(3, 3, 20_000).graphs(new Participants()).availability(a -> a.trace(trace));
        Run run = Unchecked.run(churn, 1);
        assertArrayEquals(new double[20_000], run.models()[0]);
        assertArrayEquals(new double[3], epsilons(run));
        double[] first = run.run(1).models()[0];
        assertEquals(3 * 2.0, Math.sqrt(StatUtils.variance(first)), 0.1);
        assertArrayEquals(first, run.run(1).models()[0]);
        assertArrayEquals(new double[] {5.582944, 0, 0}, epsilons(run.run(2)), 1e-5);
        assertEquals(
                20, still(40, 2, 800).availability(a -> a.churn(0.8)).run(20).rounds());
        assertTrue(refusal(() ->
                        Experiment.federated(3, 3).algorithm(DP).centralized().run(1))
                .startsWith("DpFedAvg needs a server, got "));
    }
}
