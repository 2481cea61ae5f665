package grapevine.base;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class SeededRandomTest {
    private static double[] draws(RandomGenerator random) {
        return new double[] {
            random.nextInt(77),
            random.nextGaussian(),
            random.nextFloat(),
            random.nextLong(99),
            random.nextGaussian(1, 2),
            random.ints(4, 0, 99).sum(),
            random.doubles(3).sum(),
            random.nextExponential()
        };
    }

    @Test
    void itsNumbersAreThoseOfASplittableRandom() {
        for (int seed = 0; seed < 10_000; seed++)
            assertArrayEquals(draws(new SplittableRandom(seed)), draws(new SeededRandom(seed)));
    }

    /** The sum is that of a SplittableRandom in Java 17. In Java 25 it is 0.59 larger. */
    @Test
    void normalNumbersAfterOneFromTheFarTailDoNotDependOnTheVersionOfJava() {
        RandomGenerator random = new SeededRandom(3618 * 7919L);
        double sum = 0;
        for (int k = 0; k < 1000; k++) sum += random.nextGaussian();
        assertEquals(Double.longBitsToDouble(4626086057555206213L), sum);
    }
}
