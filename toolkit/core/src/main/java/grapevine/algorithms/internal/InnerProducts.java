package grapevine.algorithms.internal;

import grapevine.core.arrays.RowBuffers;
import java.nio.FloatBuffer;
import java.util.List;

/** Inner products in double precision, which models need that differ only in their last digits. */
final class InnerProducts {
    private static final int STRIP = 512; // columns; those of several vectors stay in the nearest cache

    private InnerProducts() {}

    /** The products of all pairs of these vectors of equal length: row a has those with the vectors 0, ..., a. */
    static double[][] of(List<FloatBuffer> vectors) {
        int n = vectors.size(), d = n == 0 ? 0 : vectors.get(0).limit();
        double[][] products = new double[n][], strips = new double[n][Math.min(d, STRIP)];
        for (int a = 0; a < n; a++) products[a] = new double[a + 1];
        float[] piece = new float[Math.min(d, STRIP)];
        for (int at = 0; at < d; at += STRIP) {
            int count = Math.min(STRIP, d - at);
            for (int a = 0; a < n; a++) {
                RowBuffers.read(vectors.get(a), at, piece, strips[a], 0, count);
                for (int b = 0; b <= a; b++) products[a][b] += dot(strips[a], strips[b], count);
            }
        }
        return products;
    }

    /** Of the first numbers; four sums side by side, which the processor computes at once. */
    static double dot(double[] a, double[] b, int count) {
        double first = 0, second = 0, third = 0, fourth = 0;
        int c = 0;
        for (; c < count - 3; c += 4) {
            first += a[c] * b[c];
            second += a[c + 1] * b[c + 1];
            third += a[c + 2] * b[c + 2];
            fourth += a[c + 3] * b[c + 3];
        }
        for (; c < count; c++) first += a[c] * b[c];
        return first + second + third + fourth;
    }
}
