package grapevine.machine.rows;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.machine.Windows;
import grapevine.machine.Workers;
import java.nio.Buffer;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * sum_j w_ij phi(a_j - a_i) for each row i and a {@link SignedPower} phi, in one pass over strips of columns. Since phi
 * is odd, it is computed once for both directions of a link. The result depends on neither the threads nor the strips.
 */
public final class DifferenceSums {
    private static final int STRIP_FLOATS = 1 << 15; // of all rows
    private static final int NARROWEST = 64, WIDEST = 1024; // columns of a strip

    private final int rows;
    private final List<Link> links = new ArrayList<>();

    /** Row i gets {@code forward} phi(a_j - a_i), and row j gets {@code backward} phi(a_i - a_j). */
    private record Link(int i, int j, float forward, float backward) {}

    /**
     * Prepares the sums for a matrix W.
     *
     * @param columns for each row of W some columns, in ascending order
     * @param numbers the weights in these columns; all others are 0
     */
    public DifferenceSums(int[][] columns, double[][] numbers) {
        rows = columns.length;
        for (int i = 0; i < rows; i++)
            for (int k = 0; k < columns[i].length; k++) {
                int j = columns[i][k], at = Arrays.binarySearch(columns[j], i);
                double forward = numbers[i][k], backward = at < 0 ? 0 : numbers[j][at];
                if (forward != 0 && (j > i || backward == 0))
                    links.add(new Link(i, j, (float) forward, (float) backward));
            }
    }

    /**
     * The sums, in A's manager. Empty unless Java can access A's numbers as floats and has a table for this exponent.
     *
     * @param A shape (n, d)
     */
    public Optional<NDArray> of(NDArray A, double exponent) {
        boolean fits = A.getDataType() == DataType.FLOAT32 && exponent >= 0 && exponent <= SignedPower.MOST;
        Buffer[] from = fits ? Windows.rows(A) : null;
        if (from == null) return Optional.empty();
        NDArray sums = A.getManager().create(A.getShape(), DataType.FLOAT32);
        Buffer[] to = Windows.rows(sums);
        SignedPower phi = SignedPower.of(exponent);
        int d = (int) A.size(1), width = Math.min(d, Math.max(NARROWEST, Math.min(WIDEST, STRIP_FLOATS / rows)));
        int strips = (d + width - 1) / width;
        AtomicInteger next = new AtomicInteger();
        Workers.eachShort(Math.min(strips, Workers.number()), worker -> {
            float[][] a = new float[rows][width], u = new float[rows][width];
            float[] z = new float[width];
            for (int strip = next.getAndIncrement(); strip < strips; strip = next.getAndIncrement()) {
                int at = strip * width, count = Math.min(width, d - at);
                for (int i = 0; i < rows; i++) ((FloatBuffer) from[i]).get(at, a[i], 0, count);
                sum(a, phi, z, u, count);
                for (int i = 0; i < rows; i++) ((FloatBuffer) to[i]).put(at, u[i], 0, count);
            }
        });
        return Optional.of(sums);
    }

    private void sum(float[][] a, SignedPower phi, float[] z, float[][] u, int count) {
        for (float[] row : u) Arrays.fill(row, 0);
        for (Link link : links) {
            subtract(a[link.j()], a[link.i()], z, count);
            phi.apply(z, count);
            add(link.forward(), z, u[link.i()], count);
            if (link.backward() != 0) add(-link.backward(), z, u[link.j()], count);
        }
    }

    private static void subtract(float[] a, float[] b, float[] z, int count) {
        for (int x = 0; x < count; x++) z[x] = a[x] - b[x];
    }

    private static void add(float weight, float[] z, float[] sum, int count) {
        for (int x = 0; x < count; x++) sum[x] += weight * z[x];
    }
}
