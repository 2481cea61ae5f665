package grapevine.privacy;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.privacy.accounting.RenyiAccountant;
import grapevine.privacy.accounting.SampledGaussian;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** The recorded numbers come from {@code src/test/python/dp_reference.py}. */
class AccountantTest {

    @ParameterizedTest
    @CsvFileSource(resources = "example-epsilons.csv", numLinesToSkip = 1)
    void epsilonIsThatOfOpacus(double noise, double rate, int steps, double delta, double expected) {
        assertEquals(expected, new DpSgd(1, noise).delta(delta).epsilon(rate, steps), 1e-4 * expected);
    }

    @ParameterizedTest
    @CsvFileSource(resources = "client-epsilons.csv", numLinesToSkip = 1)
    void epsilonWithoutReplacementIsThatOfDpAccounting(
            double noise, double clients, int drawn, long rounds, double expected) {
        SampledGaussian mechanism = SampledGaussian.ofClients(noise, drawn / clients);
        assertEquals(expected, new RenyiAccountant(1e-5).epsilon(Map.of(mechanism, rounds)), 1e-4 * expected);
    }

    /** At the order 5.4: 5.4 / 2 + log(1 - 1/5.4) + (log 1e5 - log 5.4) / 4.4 = 2.7 - 0.2048 + 2.2333. */
    @Test
    void oneGaussianMechanismHasTheEpsilonFoundByHand() {
        assertEquals(4.7285, new DpSgd(1, 1).epsilon(1, 1), 1e-4);
    }

    /** The numbers are SciPy's, from the densities of the two mixtures on a grid of the step 0.05. */
    @ParameterizedTest
    @CsvSource({"2, 0.05, 3, 0, 100, 4.15843", "8, 0.02, 5, 5, 200, 1.47731", "1.5, 0.1, 1, 1, 50, 4.54547"})
    void epsilonOfSeveralRecordsIsThatOfTheirMixtures(
            double noise, double rate, int added, int removed, long steps, double expected) {
        SampledGaussian mechanism = new SampledGaussian(noise, rate, false, added, removed);
        assertEquals(expected, new RenyiAccountant(1e-5).epsilon(Map.of(mechanism, steps)), 1e-4 * expected);
    }

    @Test
    void epsilonIsZeroBeforeAnyGradientAndInfiniteWithoutNoise() {
        assertEquals(0, new DpSgd(1, 0).epsilon(0.1, 0));
        assertEquals(Double.POSITIVE_INFINITY, new DpSgd(1, 0).epsilon(0.1, 1));
    }

    @Test
    void moreNoiseASmallerRateAndFewerStepsNeverCostMore() {
        SplittableRandom random = new SplittableRandom(0);
        RenyiAccountant accountant = new RenyiAccountant(1e-5);
        for (int trial = 0; trial < 40; trial++) {
            double noise = Math.exp(random.nextDouble(-8, 5)), rate = Math.exp(random.nextDouble(-12, 0));
            long steps = random.nextInt(2, 10_000);
            boolean fixed = trial % 2 == 0;
            SampledGaussian mechanism = new SampledGaussian(noise, rate, fixed);
            double most = accountant.epsilon(Map.of(mechanism, steps)) + 1e-9;
            assertTrue(Double.isFinite(most), mechanism.toString());
            for (var cheaper : List.of(
                    Map.of(new SampledGaussian(noise * 1.2, rate, fixed), steps),
                    Map.of(new SampledGaussian(noise, rate / 2, fixed), steps),
                    Map.of(mechanism, steps / 2))) assertTrue(accountant.epsilon(cheaper) <= most, cheaper.toString());
        }
    }

    @Test
    void theNoiseForAnEpsilonIsTheLeastThatReachesIt() {
        for (double epsilon : new double[] {0.3, 3, 1000}) {
            double noise = DpSgd.noiseFor(epsilon, 0.02, 700, 1e-6);
            assertTrue(new DpSgd(1, noise, 1e-6).epsilon(0.02, 700) <= epsilon);
            assertTrue(new DpSgd(1, noise * 0.999, 1e-6).epsilon(0.02, 700) > epsilon);
        }
        assertEquals(3, DpFedAvg.noiseFor(1.4755384, 0.01, 500), 1e-3); // a recorded case
    }

    @Test
    void impossibleNumbersAreRefusedWhereTheyAreTyped() {
        refused("DpSgd(clip) needs a finite clip > 0, got 0.0", () -> new DpSgd(0, 1));
        refused("DpSgd(noiseMultiplier) needs a finite noiseMultiplier >= 0, got -1.0", () -> new DpSgd(1, -1));
        refused("DpSgd(delta) needs 0 < delta < 1, such as 1e-5, got 5.0", () -> new DpSgd(1, 1).delta(5));
        refused(
                "noiseFor(epsilon, samplingRate, gradients) needs 0 < samplingRate <= 1, got 0.0; divide the batch by"
                        + " the examples of the smallest client as doubles, as in 32.0 / 500",
                () -> DpSgd.noiseFor(3, 0, 100));
        refused(
                "noiseFor(epsilon, samplingRate, gradients) needs a finite epsilon > 0.103, the least that the"
                        + " accountant can show at this delta, got 0.05",
                () -> DpSgd.noiseFor(0.05, 0.1, 100));
    }
}
