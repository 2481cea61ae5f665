package grapevine.core.arrays;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.machine.Windows;
import grapevine.machine.Workers;
import grapevine.machine.fusion.Fusion;
import java.nio.Buffer;
import java.nio.DoubleBuffer;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.random.RandomGenerator;

/**
 * Moves the rows of arrays of shape (n, d) between an engine and Java. Where Java can reach the engine's memory, no
 * copy of the whole array lies in between.
 */
public final class RowBuffers {
    private static final int PIECE = 2048; // numbers that are converted at a time, near the processor
    private static final int LARGE = 1 << 15; // numbers; fewer are not worth a thread

    private RowBuffers() {}

    /** Copies the rows. */
    public static double[][] doubles(NDArray array) {
        NDArray A = Fusion.read(array);
        int d = (int) A.size(1);
        double[][] rows = new double[(int) A.size(0)][];
        Buffer[] from = windows(A);
        if (from == null) {
            double[] flat = A.toType(DataType.FLOAT64, false).toDoubleArray();
            Arrays.setAll(rows, i -> Arrays.copyOfRange(flat, i * d, (i + 1) * d));
        } else Arrays.setAll(rows, i -> doubles(from[i], d));
        return rows;
    }

    private static double[] doubles(Buffer from, int d) {
        double[] row = new double[d];
        if (from instanceof DoubleBuffer doubles) doubles.get(0, row);
        else {
            float[] piece = new float[Math.min(d, PIECE)];
            for (int at = 0; at < d; at += PIECE) read((FloatBuffer) from, at, piece, row, at, Math.min(PIECE, d - at));
        }
        return row;
    }

    /** Converts some floats, by way of a piece of the heap: a buffer is slow to read number by number. */
    public static void read(FloatBuffer from, int at, float[] piece, double[] to, int start, int count) {
        from.get(at, piece, 0, count);
        for (int k = 0; k < count; k++) to[start + k] = piece[k];
    }

    /** The numbers of an array of one row in single precision. They must not be changed, nor outlive the array. */
    public static FloatBuffer floats(NDArray row) {
        Buffer[] from = row.getDataType() == DataType.FLOAT32 ? windows(Fusion.read(row)) : null;
        return from != null
                ? (FloatBuffer) from[0]
                : FloatBuffer.wrap(row.toType(DataType.FLOAT32, false).toFloatArray());
    }

    /** An array of these rows, which are equally long. */
    public static NDArray array(NDManager manager, double[][] rows, DataType type) {
        int d = rows[0].length;
        for (double[] row : rows) if (row.length != d) throw new IllegalStateException("Bug: rows differ in length");
        return written(manager, new Shape(rows.length, d), type, (i, to) -> put(rows[i], to, 0), false);
    }

    /**
     * A copy of an array, each of whose rows a function has changed in place.
     *
     * @param independent whether it may get several rows at once, in any order
     */
    public static NDArray changed(NDArray array, ObjIntConsumer<double[]> change, boolean independent) {
        NDArray A = Fusion.read(array);
        Buffer[] from = windows(A);
        double[][] copies = from == null ? doubles(A) : null;
        int d = (int) A.size(1);
        RowWriter writer = (i, to) -> {
            double[] row = from == null ? copies[i] : doubles(from[i], d);
            change.accept(row, i);
            put(row, to, 0);
        };
        return written(A.getManager(), A.getShape(), A.getDataType(), writer, independent && A.size() >= LARGE);
    }

    /** An array of one row with these numbers. */
    public static NDArray array(NDManager manager, float[] row, DataType type) {
        Shape shape = new Shape(1, row.length);
        if (type != DataType.FLOAT32) return manager.create(row, shape).toType(type, false);
        return written(manager, shape, type, (i, to) -> put(row, to), false);
    }

    /**
     * Draws from N(0, 1), on all processors.
     *
     * @param random gives the generator of a row, on any thread
     */
    public static NDArray gaussian(NDManager manager, Shape shape, DataType type, IntFunction<RandomGenerator> random) {
        int d = (int) shape.get(1);
        return written(manager, shape, type, (i, to) -> draw(random.apply(i), d, to), shape.size() >= LARGE);
    }

    private static void draw(RandomGenerator random, int d, Buffer to) {
        if (to instanceof DoubleBuffer doubles) {
            for (int k = 0; k < d; k++) doubles.put(k, random.nextGaussian());
            return;
        }
        float[] piece = new float[Math.min(d, PIECE)];
        for (int at = 0; at < d; at += PIECE) {
            int count = Math.min(PIECE, d - at);
            draw(random, piece, count);
            ((FloatBuffer) to).put(at, piece, 0, count);
        }
    }

    private static void draw(RandomGenerator random, float[] piece, int count) {
        for (int k = 0; k < count; k++) piece[k] = (float) random.nextGaussian();
    }

    /** Writes numbers into a FloatBuffer or a DoubleBuffer, from this position on. */
    public static void put(double[] numbers, Buffer to, int start) {
        if (to instanceof DoubleBuffer doubles) {
            doubles.put(start, numbers);
            return;
        }
        float[] piece = new float[Math.min(numbers.length, PIECE)];
        for (int at = 0; at < numbers.length; at += PIECE) {
            int count = Math.min(PIECE, numbers.length - at);
            round(numbers, at, piece, count);
            ((FloatBuffer) to).put(start + at, piece, 0, count);
        }
    }

    private static void round(double[] numbers, int at, float[] piece, int count) {
        for (int k = 0; k < count; k++) piece[k] = (float) numbers[at + k];
    }

    private static void put(float[] numbers, Buffer to) {
        if (to instanceof FloatBuffer floats) floats.put(0, numbers);
        else for (int k = 0; k < numbers.length; k++) ((DoubleBuffer) to).put(k, numbers[k]);
    }

    private interface RowWriter {
        /** Fills a FloatBuffer or a DoubleBuffer. */
        void write(int row, Buffer to);
    }

    private static NDArray written(NDManager manager, Shape shape, DataType type, RowWriter writer, boolean parallel) {
        int n = (int) shape.get(0), d = (int) shape.get(1);
        NDArray made = manager.create(shape, type);
        Buffer[] to = windows(made);
        if (to != null) {
            each(n, parallel, i -> writer.write(i, to[i]));
            return made;
        }
        made.close();
        double[] flat = new double[Math.multiplyExact(n, d)];
        each(n, parallel, i -> writer.write(i, DoubleBuffer.wrap(flat).slice(i * d, d)));
        return manager.create(flat, shape).toType(type, false);
    }

    private static void each(int rows, boolean parallel, IntConsumer job) {
        if (parallel) Workers.eachShort(rows, job);
        else for (int i = 0; i < rows; i++) job.accept(i);
    }

    /** Null if the numbers cannot be reached, or have another type than FLOAT32 and FLOAT64. */
    static Buffer[] windows(NDArray A) {
        boolean floating = A.getDataType() == DataType.FLOAT32 || A.getDataType() == DataType.FLOAT64;
        return floating && A.getShape().dimension() == 2 && A.size() > 0 ? Windows.rows(A) : null;
    }
}
