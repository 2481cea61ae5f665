package grapevine.machine.vector;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ai.djl.ndarray.NDManager;
import grapevine.core.Engines;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Products of small whole numbers are exact, and touch nothing beside their results. */
class ProductsTest {
    private static final int GAP = 3;

    @BeforeAll
    static void needTheProducts() {
        try (NDManager manager = Engines.manager("PyTorch")) {
            assumeTrue(Products.availableFor(manager));
        }
    }

    /** With a gap after each row. */
    private static float[] numbers(int rows, int columns, Random random) {
        float[] numbers = new float[rows * (columns + GAP)];
        for (int k = 0; k < numbers.length; k++) numbers[k] = random.nextInt(1, 5);
        return numbers;
    }

    private static Matrix stored(float[] numbers, int rows) {
        return Matrix.allocate(numbers.length).set(numbers).reshape(rows);
    }

    private static Matrix withoutGaps(Matrix whole) {
        return whole.columnRange(0, whole.columns() - GAP);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "1, 33, 7", "9, 1, 70", "13, 67, 1", "31, 17, 19", "3, 2100, 70"})
    void productsAndTransposesAreThoseOfTheirDefinitions(int m, int n, int k) {
        Random random = new Random(m);
        float[] a = numbers(m, k, random), b = numbers(k, n, random), c = numbers(m, n, random);
        float[] product = c.clone(), sum = c.clone(), t = numbers(n, k, random), transposed = t.clone();
        for (int j = 0; j < n; j++) {
            for (int i = 0; i < m; i++) {
                float dot = 0;
                for (int x = 0; x < k; x++) dot += a[i * (k + GAP) + x] * b[x * (n + GAP) + j];
                product[i * (n + GAP) + j] = dot;
                sum[i * (n + GAP) + j] += dot;
            }
            for (int x = 0; x < k; x++) transposed[j * (k + GAP) + x] = b[x * (n + GAP) + j];
        }
        Matrix A = withoutGaps(stored(a, m)), B = withoutGaps(stored(b, k));
        Matrix C = stored(c, m), S = stored(c, m), T = stored(t, n);
        Products.multiply(A, B, withoutGaps(C));
        Products.multiplyAdd(A, B, withoutGaps(S));
        Products.transpose(B, withoutGaps(T));
        assertArrayEquals(product, C.toArray());
        assertArrayEquals(sum, S.toArray());
        assertArrayEquals(transposed, T.toArray());
        Matrix inJava = stored(t, n);
        B.transposeTo(withoutGaps(inJava));
        assertArrayEquals(transposed, inJava.toArray());
    }

    @Test
    void aProductDoesNotReadWhatItOverwrites() {
        float[] none = new float[5 * 19];
        Arrays.fill(none, Float.NaN);
        Arena arena = Arena.ofThread();
        for (float two : Products.multiply(arena.ones(5, 2), arena.ones(2, 19), stored(none, 5))
                .toArray()) assertEquals(2, two);
    }
}
