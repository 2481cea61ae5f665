package grapevine.machine;

import java.nio.Buffer;
import java.nio.FloatBuffer;
import java.util.Arrays;

/**
 * A strip of FLOAT32 numbers. Each row is an array of its own, because the compiler does not vectorise loops at an
 * offset into one array.
 */
final class FloatStrip implements Strip {
    private final Buffer[] from, to, spreads;
    private final Slots slots;
    private final float[][] rows;
    private final float[] sum, spread;

    /** @param spreads receives the squared distances from the sums; null: they are not needed */
    FloatStrip(Buffer[] from, Buffer[] to, Buffer[] spreads, Slots slots, int width) {
        this.from = from;
        this.to = to;
        this.spreads = spreads;
        this.slots = slots;
        rows = new float[slots.count][width];
        sum = new float[width];
        spread = new float[spreads == null ? 0 : width];
    }

    @Override
    public void sum(double[][] weights, int column, int count) {
        for (int i = 0; i < to.length; i++) {
            for (int j : slots.reads[i]) ((FloatBuffer) from[j]).get(column, rows[slots.ofRow[j]], 0, count);
            sum(slots.terms[i], weights[i], count);
            ((FloatBuffer) to[i]).put(column, sum, 0, count);
            if (spreads == null) continue;
            spread(slots.terms[i], weights[i], count);
            ((FloatBuffer) spreads[i]).put(column, spread, 0, count);
        }
    }

    private void sum(int[] j, double[] w, int count) {
        int k = j.length < 3 ? 0 : 3;
        if (k == 0) Arrays.fill(sum, 0, count, 0);
        else begin(rows[j[0]], rows[j[1]], rows[j[2]], (float) w[0], (float) w[1], (float) w[2], sum, count);
        for (; k + 2 < j.length; k += 3)
            add(
                    rows[j[k]],
                    rows[j[k + 1]],
                    rows[j[k + 2]],
                    (float) w[k],
                    (float) w[k + 1],
                    (float) w[k + 2],
                    sum,
                    count);
        for (; k < j.length; k++) add(rows[j[k]], (float) w[k], sum, count);
    }

    private void spread(int[] j, double[] w, int count) {
        Arrays.fill(spread, 0, count, 0);
        for (int k = 0; k < j.length; k++) add(rows[j[k]], (float) w[k], sum, spread, count);
    }

    private static void add(float[] a, float u, float[] mean, float[] s, int count) {
        for (int x = 0; x < count; x++) {
            float apart = a[x] - mean[x];
            s[x] += u * (apart * apart);
        }
    }

    private static void add(float[] a, float u, float[] s, int count) {
        for (int x = 0; x < count; x++) s[x] += u * a[x];
    }

    /** Adds three terms in one pass over the sums. */
    private static void add(float[] a, float[] b, float[] c, float u, float v, float w, float[] s, int count) {
        for (int x = 0; x < count; x++) s[x] = s[x] + u * a[x] + v * b[x] + w * c[x];
    }

    /** The same, starting from zero. */
    private static void begin(float[] a, float[] b, float[] c, float u, float v, float w, float[] s, int count) {
        for (int x = 0; x < count; x++) s[x] = 0 + u * a[x] + v * b[x] + w * c[x];
    }
}
