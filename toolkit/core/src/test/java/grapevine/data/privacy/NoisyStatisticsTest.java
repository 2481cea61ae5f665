package grapevine.data.privacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.gradients.Exposure;
import grapevine.data.privacy.NoisyStatistics.Scale;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NoisyStatisticsTest {
    private static final int ROWS = 2000;

    /** A slightly other noise multiplier gives independent noise, unless the number of rows decides that of the estimates. */
    private static NoisyStatistics draw(int trial, double noise, int[] clients, int rows, int scales, int lists) {
        return new NoisyStatistics(
                new Protection(
                        noise * (1 + 1e-12 * trial),
                        rows,
                        (int) IntStream.of(clients).distinct().count(),
                        1e-5,
                        false),
                rows,
                clients,
                scales,
                lists);
    }

    private static Scale scale(int trial, ToDoubleFunction<SplittableRandom> value) {
        SplittableRandom random = new SplittableRandom(trial);
        return draw(trial, 5, new int[0], ROWS, 10, 0)
                .scale(DoubleStream.generate(() -> value.applyAsDouble(random))
                        .limit(ROWS)
                        .toArray());
    }

    @Test
    void aScaleIsFoundWithoutARange() {
        double[][] known = {
            {0, 1}, {2010, 5}, {-3e-6, 1e-6}, {35_000, 9000}, {1.7e12, 3e10}, {37, 0.5}, {48.137, 0.002}, {1.7e9, 3000}
        };
        for (int trial = 0; trial < 4; trial++)
            for (double[] normal : known) {
                Scale found = scale(
                        trial,
                        random -> random.nextInt(50) == 0 ? Double.NaN : random.nextGaussian(normal[0], normal[1]));
                assertEquals(normal[0], found.centre(), normal[1], found.toString());
                assertEquals(0, Math.log(found.spread() / normal[1]), Math.log(3), found.toString());
            }
    }

    @Test
    void zerosAndOnesKeepASizeNearOne() {
        for (int trial = 0; trial < 4; trial++)
            for (double share : new double[] {0.2, 0.5, 0.7}) {
                Scale found = scale(trial, random -> random.nextDouble() < share ? 1 : 0);
                assertTrue(
                        found.centre() >= 0 && found.centre() <= 1 && found.spread() >= 0.25 && found.spread() <= 4,
                        found.toString());
            }
    }

    @Test
    void aCategoryOfOneRowOrOfOneClientIsNeverNamed() {
        double[] values = IntStream.range(0, ROWS)
                .mapToDouble(row -> row == 0 ? 2 : row % 3 == 0 ? 1 : 0)
                .toArray();
        double[] ofClient = IntStream.range(0, ROWS)
                .mapToDouble(row -> row < ROWS / 2 ? 1 : 0)
                .toArray();
        int[] clients =
                IntStream.range(0, ROWS).map(row -> row < ROWS / 2 ? 0 : row).toArray();
        for (int trial = 0; trial < 300; trial++) {
            assertEquals(
                    List.of(0, 1),
                    draw(trial, 1, new int[0], ROWS, 0, 1).frequent(values).named());
            assertEquals(
                    List.of(0),
                    draw(trial, 1, clients, ROWS, 0, 1).frequent(ofClient).named());
        }
    }

    /**
     * Twenty rows are 0 and twenty are 1. One more 1 lowers the weight of all other centres by exp(-e), which is the worst case. The
     * spread is at most 2 here, so that rounding leaves the centre 1 as it is.
     */
    @Test
    @Tag("slow")
    void oneRowChangesTheOddsOfACentreByNoMoreThanIsPaidFor() {
        double noise = draw(0, 4, new int[0], 41, 1, 0)
                .paidBy(Exposure.ONE_EXAMPLE)
                .estimates()
                .get(0);
        double paid = 2 / (noise * Math.sqrt(2)), changed = Math.log(odds(41) / odds(40));
        assertTrue(
                changed > paid / 2 && changed < paid + 0.5, changed + " against " + paid); // the standard error is 0.15
    }

    private static double odds(int rows) {
        double[] values =
                IntStream.range(0, rows).mapToDouble(row -> row < 20 ? 0 : 1).toArray();
        long ones = IntStream.range(0, 1000)
                .filter(trial ->
                        draw(trial, 4, new int[0], rows, 1, 0).scale(values).centre() == 1)
                .count();
        return ones / (1000.0 - ones);
    }
}
