package grapevine.data;

import static grapevine.data.PartitionSkewTest.assertMessage;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DigitPairsTest {
    private static final Dataset PAIRS = new DigitPairs(200, 100, 1).load();

    @Test
    void theHundredNumbersAreBalanced() {
        assertEquals(List.of(1, 14, 28), PAIRS.shape());
        assertEquals(100, PAIRS.classes().size());
        assertEquals("07", PAIRS.classes().get(7));
        int[] labels = PAIRS.train().labels();
        assertArrayEquals(IntStream.range(0, 200).map(i -> i % 100).toArray(), labels);
        for (float pixel : PAIRS.train().features()) assertTrue(pixel >= 0 && pixel <= 1);
    }

    /** Each half is nearest to the mean picture of the digit that the number has there, for most examples. */
    @Test
    @Tag("slow")
    void theLeftHalfIsTheFirstDigitAndTheRightHalfTheSecond() {
        Samples all = new DigitPairs(1000, 1, 0).load().train();
        for (int side = 0; side < 2; side++) {
            double[][] means = new double[10][196];
            for (int i = 0; i < 1000; i++)
                for (int p = 0; p < 196; p++) means[digit(all.labels()[i], side)][p] += half(all, i, side)[p] / 100;
            int right = 0;
            for (int i = 0; i < 1000; i++)
                if (nearest(means, half(all, i, side)) == digit(all.labels()[i], side)) right++;
            assertTrue(right > 650, "side " + side + ": " + right);
        }
    }

    private static int digit(int number, int side) {
        return side == 0 ? number / 10 : number % 10;
    }

    private static float[] half(Samples all, int i, int side) {
        float[] pixels = new float[196];
        for (int y = 0; y < 14; y++) System.arraycopy(all.features(), i * 392 + y * 28 + side * 14, pixels, y * 14, 14);
        return pixels;
    }

    private static int nearest(double[][] means, float[] pixels) {
        double[] distances = Arrays.stream(means)
                .mapToDouble(mean -> IntStream.range(0, 196)
                        .mapToDouble(p -> Math.pow(mean[p] - pixels[p], 2))
                        .sum())
                .toArray();
        return IntStream.range(0, 10).reduce(0, (a, b) -> distances[b] < distances[a] ? b : a);
    }

    @Test
    void fewerExamplesAreTheFirstOfMore() {
        float[] few = new DigitPairs(20, 10, 3).load().train().features();
        assertArrayEquals(
                few, Arrays.copyOf(new DigitPairs(60, 30, 3).load().train().features(), few.length));
    }

    @Test
    void anotherSeedAndTheTestSetAreOtherImages() {
        float[] train = Arrays.copyOf(PAIRS.train().features(), 39_200);
        assertFalse(Arrays.equals(train, PAIRS.test().features()));
        assertFalse(
                Arrays.equals(train, new DigitPairs(100, 1, 2).load().train().features()));
        assertSame(PAIRS, new DigitPairs(200, 100, 1).load());
    }

    @Test
    void anEmptySetIsRefused() {
        assertMessage("DigitPairs needs train >= 1, got 0", () -> new DigitPairs(0, 10, 0));
        assertMessage("DigitPairs needs test >= 1, got -5", () -> new DigitPairs(10, -5, 0));
        assertMessage("DigitPairs needs at most 1000000 examples, got 1000001", () -> new DigitPairs(1_000_001, 1, 0));
    }
}
