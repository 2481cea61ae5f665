package grapevine.machine.engines;

import java.util.Arrays;

/**
 * Weighted sums of rows, added in the order of their terms. The loops take three terms per pass: with more, Java's
 * compiler does not vectorise them.
 */
public final class WeightedSums {
    private WeightedSums() {}

    /** sum = sum_k w[k] rows[j[k]], for the first {@code count} numbers. */
    public static void sum(float[][] rows, int[] j, double[] w, float[] sum, int count) {
        int k = j.length < 3 ? 0 : 3;
        if (k == 0) Arrays.fill(sum, 0, count, 0);
        else begin(rows[j[0]], rows[j[1]], rows[j[2]], (float) w[0], (float) w[1], (float) w[2], sum, count);
        for (; k + 2 < j.length; k += 3) {
            float a = (float) w[k], b = (float) w[k + 1], c = (float) w[k + 2];
            add(rows[j[k]], rows[j[k + 1]], rows[j[k + 2]], a, b, c, sum, count);
        }
        for (; k < j.length; k++) add(rows[j[k]], (float) w[k], sum, count);
    }

    /** spread = sum_k w[k] (rows[j[k]] - mean)^2, for the first {@code count} numbers. */
    public static void spread(float[][] rows, int[] j, double[] w, float[] mean, float[] spread, int count) {
        if (j.length == 0) Arrays.fill(spread, 0, count, 0);
        else square(rows[j[0]], (float) w[0], mean, spread, count);
        for (int k = 1; k < j.length; k++) addSquare(rows[j[k]], (float) w[k], mean, spread, count);
    }

    private static void square(float[] a, float u, float[] mean, float[] s, int count) {
        for (int x = 0; x < count; x++) {
            float apart = a[x] - mean[x];
            s[x] = u * (apart * apart);
        }
    }

    private static void addSquare(float[] a, float u, float[] mean, float[] s, int count) {
        for (int x = 0; x < count; x++) {
            float apart = a[x] - mean[x];
            s[x] += u * (apart * apart);
        }
    }

    private static void add(float[] a, float u, float[] s, int count) {
        for (int x = 0; x < count; x++) s[x] += u * a[x];
    }

    private static void add(float[] a, float[] b, float[] c, float u, float v, float w, float[] s, int count) {
        for (int x = 0; x < count; x++) s[x] = s[x] + u * a[x] + v * b[x] + w * c[x];
    }

    private static void begin(float[] a, float[] b, float[] c, float u, float v, float w, float[] s, int count) {
        for (int x = 0; x < count; x++) s[x] = 0 + u * a[x] + v * b[x] + w * c[x];
    }
}
