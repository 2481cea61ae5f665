package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.LocalOnly;
import grapevine.attacks.SignFlip;
import grapevine.data.ClassesPerClient;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.data.Sine;
import grapevine.fixtures.StandardError;
import grapevine.lab.report.ChanceLevel;
import grapevine.metrics.PersonalAccuracy;
import grapevine.tasks.Quadratic;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run whose loss explodes, or that ends at chance level, says so. */
class FailedTrainingTest {
    private static final Experiment DIGITS =
            Experiment.ring(4).data(new Digits(400, 200, 0)).model("softmax");

    /** All examples look the same, and 8 of the 10 test examples have class 0. */
    private static Dataset featureless() {
        Samples samples = new Samples(new float[10], new int[] {0, 0, 0, 1, 0, 0, 0, 0, 1, 0});
        return new Dataset("featureless", List.of(1), List.of("no", "yes"), samples, samples);
    }

    private static List<String> warnings(Experiment experiment, int rounds) {
        return warningsOf(() -> experiment.run(rounds).close());
    }

    @Test
    void aRunThatPredictsTheMostFrequentClassSaysSoHoweverAccurateThatIs() {
        assertEquals(
                List.of("The run is at chance level after 20 rounds: its accuracy is 0.800, and always predicting the"
                        + " most frequent class gives 0.800. It may need more rounds or another learning rate."
                        + " If a class is rare, scores() tells more than accuracy."),
                warnings(Experiment.complete(2).data(featureless()).model("softmax"), 20));
    }

    @Test
    void aModelThatAvoidsAFifthOfTheErrorsOnARareClassIsNotAtChanceLevel() {
        int[] labels = new int[800];
        Arrays.fill(labels, 0, 16, 1);
        Samples samples = new Samples(new float[800], labels);
        ChanceLevel level = ChanceLevel.of(new Dataset("rare", List.of(1), List.of("no", "yes"), samples, samples));
        assertTrue(level.covers(0.98));
        assertFalse(level.covers(0.984));
    }

    @Test
    void aRunAtChanceLevelWhoseLossHasRisenIsToldToLowerItsRate() {
        String warning = warnings(DIGITS.model("mlp(8)").gossipSgd(50), 20).get(0);
        assertTrue(warning.startsWith("The run is at chance") && warning.endsWith("a smaller learning rate."), warning);
    }

    @Test
    void aRunWhoseLossExplodesSaysSoWhileItsNumbersAreFinite() {
        // each step multiplies the distance from the optimum by 1 - 3 = -2, and so the loss by 4
        Experiment bowl = Experiment.complete(2)
                .task(Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{2}, {2}}))
                .gossipSgd(3);
        assertEquals(
                List.of("The loss has exploded: it was 2.00 at the start, and is 2.05e+03 after 5 rounds."
                        + " Try a smaller learning rate."),
                warnings(bowl, 5));
        assertEquals(List.of(), warnings(bowl.gossipSgd(0.5), 20));
        assertTrue(warnings(DIGITS.gossipSgd(1e6), 3).get(0).startsWith("The loss has exploded"));
    }

    @Test
    void aRunThatLearnsOrHasHardlyBegunSaysNothing() {
        assertEquals(List.of(), warnings(DIGITS, 30));
        assertEquals(List.of(), warnings(DIGITS.gossipSgd(1e-9), 19));
        assertEquals(1, warnings(DIGITS.gossipSgd(1e-9).localSteps(20), 1).size(), "local steps count");
        assertEquals(List.of(), warnings(Experiment.ring(4).consensusOnly(), 30));
    }

    @Test
    void aRunThatGoesOnIsWarnedOnce() {
        try (Run run = DIGITS.gossipSgd(1e6).run(0)) {
            assertEquals(1, warningsOf(() -> run.run(3).run(1).run(1)).size());
        }
    }

    @Test
    void aRegressionThatPredictsNoBetterThanTheMeanSaysSo() {
        String warning = warnings(Experiment.ring(4).data(new Sine()).gossipSgd(1e-9), 20)
                .get(0);
        assertTrue(warning.contains("its rmse is") && warning.contains("always predicting the mean"), warning);
    }

    @Test
    void anAttackedRunNamesTheAttackers() {
        String warning =
                warnings(DIGITS.gossipSgd(1e6).attack(1, new SignFlip()), 3).get(0);
        assertTrue(warning.endsWith("The attackers may be the cause."), warning);
    }

    @Test
    void aRunThatExplodesUnderDelayNamesTheDelayAndNotTheRate() {
        String warning = warnings(DIGITS.channel(c -> c.delay(1)), 100).get(1); // the first comes before the run
        assertTrue(warning.startsWith("The loss has") && warning.endsWith("The delay may be the cause."), warning);
    }

    @Test
    void aComparisonNamesTheRunThatFailed() {
        List<String> warnings = warningsOf(() -> DIGITS.compare(new GossipSgd(), new GossipSgd(1e6))
                .names("calm", "wild")
                .run(30)
                .close());
        assertEquals(1, warnings.size(), warnings.toString());
        assertTrue(warnings.get(0).startsWith("wild: The loss has exploded"), warnings.get(0));
    }

    @Test
    void aSweepNamesReportedRunsThatFailedButNotThoseThatTriedARate() {
        Sweep sweep = Sweep.of(DIGITS).algorithm("SGD", e -> e.gossipSgd()).seeds(1, 2);
        assertEquals(List.of(), warningsOf(() -> sweep.rates(0.1, 0.3, 1e6).run(20)));
        List<String> warnings = warningsOf(() -> sweep.rates(1e6).run(20).run());
        assertEquals(1, warnings.size(), warnings.toString());
        assertTrue(warnings.get(0).startsWith("SGD, seed 1 (and 1 more): The loss has exploded"), warnings.get(0));
    }

    @Test
    void theChanceLevelOfMasksIsThatOfMarkingAllPixelsOrNone() {
        // of 4 pixels, 1 and 4 are marked: (2 / 5 + 8 / 8) / 2
        ChanceLevel all = ChanceLevel.of(masks(1, 0, 0, 0, 1, 1, 1, 1));
        assertEquals(0.7, all.value(), 1e-12);
        assertTrue(all.covers(0) && all.covers(0.7));
        assertFalse(all.covers(0.72));
        // one mask is empty: 1 / 2 beats (2 / 5 + 0) / 2
        ChanceLevel none = ChanceLevel.of(masks(1, 0, 0, 0, 0, 0, 0, 0));
        assertEquals(0.5, none.value(), 1e-12);
        assertEquals("marking no pixel", none.answer());
    }

    private static Dataset masks(int... pixels) {
        byte[] masks = new byte[pixels.length];
        for (int p = 0; p < masks.length; p++) masks[p] = (byte) pixels[p];
        Samples two = new Samples(new float[8], new int[] {0, 1}, masks);
        return new Dataset("masks", List.of(1, 2, 2), List.of("small", "large"), two, two);
    }

    @Test
    void theChanceLevelOfTargetsIsTheirStandardDeviation() {
        Samples samples = Samples.numeric(new float[4], new float[] {1, 1, 5, 5}, 4);
        ChanceLevel level = ChanceLevel.of(Dataset.numeric("targets", List.of(1), samples, samples));
        assertEquals(2, level.value(), 1e-12);
        assertTrue(level.covers(2) && level.covers(30));
        assertFalse(level.covers(1.9));
    }

    /** Each client has one of ten classes, so its own model is right on a tenth of all test examples. */
    @Test
    @Tag("slow")
    void aPersonalisedRunThatLearnsIsNotAtChanceLevel() {
        Experiment e = Experiment.ring(10)
                .data(new Digits(200, 100, 0))
                .partition(new ClassesPerClient(1))
                .model("softmax");
        for (Experiment one : List.of(e, e.metric(new PersonalAccuracy())))
            for (double rate : new double[] {0.1, 1e-9})
                assertEquals(
                        rate < 0.1,
                        StandardError.warningsOf(
                                        () -> one.algorithm(new LocalOnly(rate)).run(20))
                                .toString()
                                .contains("chance level"));
    }
}
