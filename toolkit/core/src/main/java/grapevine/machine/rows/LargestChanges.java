package grapevine.machine.rows;

import ai.djl.ndarray.NDArray;
import grapevine.machine.Workers;
import grapevine.machine.vector.Matrix;
import java.util.Arrays;

/**
 * Top-k by radix selection. The bits of |a - b| are ordered as the numbers are, so a histogram of their leading ones
 * finds the bin of the k-th largest, and only that bin is sorted. NaN counts as the largest.
 */
public final class LargestChanges {

    private static final int SHIFT = 19, BINS = 1 << (Integer.SIZE - 1 - SHIFT);
    private static final int PIECE = 2048; // numbers near the processor at a time

    private final Matrix now, before;
    private final float[] a = new float[PIECE], b = new float[PIECE];

    private LargestChanges(Matrix now, Matrix before) {
        this.now = now;
        this.before = before;
    }

    /**
     * A copy of {@code before} with the k numbers of each row of {@code now} that differ most; of equal ones, the first.
     * Both arrays have one shape, and {@link FloatRows#fits fit}.
     */
    public static NDArray applied(NDArray now, NDArray before, int k) {
        NDArray after = now.getManager().create(now.getShape());
        Matrix[] A = FloatRows.of(now), B = FloatRows.of(before), to = FloatRows.of(after);
        Workers.eachShort(A.length, i -> new LargestChanges(A[i], B[i]).apply(k, to[i]));
        return after;
    }

    private void apply(int k, Matrix after) {
        int[] counts = new int[BINS];
        for (int at = 0; at < now.columns(); at += PIECE) count(read(at), counts);
        int bin = BINS - 1, left = k;
        while (counts[bin] < left) left -= counts[bin--];
        long[] close = new long[counts[bin]]; // the larger changes first, and then the earlier ones
        int[] places = new int[PIECE];
        for (int at = 0, found = 0; at < now.columns(); at += PIECE) {
            int length = read(at);
            for (int m = 0, end = atLeast(bin << SHIFT, length, places); m < end; m++) {
                int x = places[m], change = change(x);
                if (change >> SHIFT > bin) b[x] = a[x];
                else close[found++] = ((long) -change << Integer.SIZE) | (at + x);
            }
            after.write(0, at, b, 0, length);
        }
        Arrays.sort(close);
        for (int m = 0; m < left; m++) now.copyTo((int) close[m], after, (int) close[m], 1);
    }

    /** Reads a piece of both rows, and returns its length. */
    private int read(int at) {
        int length = Math.min(PIECE, now.columns() - at);
        now.read(0, at, a, 0, length);
        before.read(0, at, b, 0, length);
        return length;
    }

    private int change(int x) {
        return Float.floatToRawIntBits(a[x] - b[x]) & Integer.MAX_VALUE;
    }

    private void count(int length, int[] counts) {
        for (int x = 0; x < length; x++) counts[change(x) >> SHIFT]++;
    }

    /** Lists the places of large changes without a branch, and returns their number. */
    private int atLeast(int least, int length, int[] places) {
        int found = 0;
        for (int x = 0; x < length; x++) {
            places[found] = x;
            found += (least - 1 - change(x)) >>> (Integer.SIZE - 1);
        }
        return found;
    }
}
