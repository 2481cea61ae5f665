package grapevine.lab.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.io.MissingDownload;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VerifierTest {
    private static SavedResult result(String group, double saved, DoubleSupplier compute) {
        return new ClaimRunCheck(group, "run " + saved, "score", saved, Double.NaN, factor -> compute.getAsDouble());
    }

    @Test
    void aSampleTakesFromEveryFileBeforeItTakesTwiceAndDependsOnItsSeed() {
        List<SavedResult> all = IntStream.range(0, 100)
                .mapToObj(i -> result(i < 97 ? "large" : "small " + i, i, () -> i))
                .toList();
        List<SavedResult> order = Verifier.order(all, 1);
        assertEquals(
                4, order.stream().limit(4).map(SavedResult::group).distinct().count());
        assertEquals(100, order.size());
        assertEquals(Set.copyOf(all), order.stream().collect(Collectors.toSet()));
        assertEquals(order, Verifier.order(all, 1));
        assertNotEquals(order, Verifier.order(all, 2));
    }

    @Test
    void missingDataAreSkippedAndAnErrorOrADivergenceIsADifference() {
        Verifier verifier = new Verifier();
        verifier.sample(
                List.of(
                        result("a", 1, () -> {
                            throw new IllegalStateException("no features", new MissingDownload("no MNIST"));
                        }),
                        result("b", 1, () -> {
                            throw new ArithmeticException("broken");
                        }),
                        result("c", 1, () -> Double.NaN),
                        result("d", Double.NaN, () -> Double.NaN)),
                600,
                false,
                0);
        assertEquals(Map.of(Verifier.NO_DATA, 1), verifier.report().skipped());
        assertEquals(
                List.of(1, 2),
                List.of(verifier.report().agreeing(), verifier.report().different()));
        assertTrue(verifier.report()
                .lines()
                .contains("DIFFERS  b, run 1.0 failed: java.lang.ArithmeticException: broken"));
    }

    @Test
    void aFileWithoutItsDataIsNotTriedAgain() {
        int[] tries = {0};
        DoubleUnaryOperator missing = factor -> {
            tries[0]++;
            throw new MissingDownload("no ResNet");
        };
        SavedResult absent = new ClaimRunCheck("absent", "run", "score", 1, 1, missing);
        SavedResult present = new ClaimRunCheck("present", "run", "score", 1, 1, factor -> 1);
        Verifier verifier = new Verifier();
        verifier.sample(List.of(absent, absent, absent, present, present), 0, true, 0);
        Verifier.Report report = verifier.report();
        assertEquals(Map.of(Verifier.NO_DATA, 3), report.skipped());
        assertEquals(List.of(2, 1), List.of(report.agreeing(), tries[0]));
    }

    @Test
    void aDifferenceCountsUnlessTheLastDigitsOfTheRateCauseAsMuch() {
        Verifier verifier = new Verifier();
        DoubleUnaryOperator calm = factor -> factor,
                shaky = factor -> factor == 1 ? 1 : 1.004,
                wild = factor -> factor < 1 ? 3 : 1;
        verifier.check(new ClaimRunCheck("calm", "run", "score", 1.005, 1, calm), 1, 600);
        verifier.check(new ClaimRunCheck("shaky", "run", "score", 1.005, 1, shaky), 1, 600);
        verifier.check(new ClaimRunCheck("shaky", "edited", "score", 1.5, 1, shaky), 1, 600);
        verifier.check(new ClaimRunCheck("wild", "run", "score", 2, 1, wild), 1, 600);
        assertEquals(
                List.of("DIFFERS", "agrees ", "DIFFERS"),
                verifier.report().lines().stream()
                        .map(line -> line.substring(0, 7))
                        .toList());
        assertEquals(Map.of(Verifier.UNSTABLE, 1), verifier.report().skipped());
    }

    /** The weight of an auxiliary loss reaches the score only if it changes the expert of some example. */
    @Test
    void aScoreThatMovesInJumpsAgreesEvenIfTheSmallestNudgesCauseNoJump() {
        Verifier verifier = new Verifier();
        DoubleUnaryOperator jumps = factor -> Math.abs(factor - 1) < 2e-5 ? 0.8035 : 0.7995;
        verifier.check(new ClaimRunCheck("jumps", "run", "score", 0.8015, 1, jumps), 1, 600);
        assertEquals(1, verifier.report().agreeing(), verifier.report().toString());
        verifier.check(new ClaimRunCheck("smooth", "run", "score", 1.0011, 1, factor -> factor), 1, 600);
        assertEquals(1, verifier.report().different(), verifier.report().toString());
    }

    @Test
    void threeShortRunsAreCheckedEvenIfTheTimeIsUp() {
        Verifier verifier = new Verifier();
        verifier.sample(
                IntStream.range(0, 10)
                        .mapToObj(i -> new ClaimRunCheck("a", "run " + i, "score", 1, i < 5 ? 1 : 5, factor -> 1))
                        .toList(),
                0,
                true,
                0);
        assertEquals(3, verifier.report().agreeing());
        assertEquals(Map.of(Verifier.NO_TIME, 7), verifier.report().skipped());
    }

    @Test
    void aModelThatHasToBeAskedForIsFetchedAndItsRunChecked() {
        boolean[] there = {false};
        DoubleSupplier compute = () -> {
            if (there[0]) return 1;
            throw new IllegalArgumentException("no files", new MissingDownload("model", () -> there[0] = true));
        };
        Verifier verifier = new Verifier();
        verifier.check(result("a", 1, compute), 1, 600);
        assertEquals(1, verifier.report().agreeing());
    }

    @Test
    void theAnswerOfARunThatWasStoppedIsNotUsedAndTheNextOneRuns() {
        Verifier verifier = new Verifier();
        DoubleSupplier untilInterrupted = () -> {
            while (!Thread.currentThread().isInterrupted()) LockSupport.park();
            return 0;
        };
        assertFalse(verifier.check(result("a", 1, untilInterrupted), 1, 0.01));
        assertTrue(verifier.check(result("b", 1, () -> 1), 1, 600));
        assertEquals(
                List.of("agrees   b, run 1.0, whole, score 1 saved, 1 now"),
                verifier.report().lines());
    }
}
