package grapevine.machine.vector;

import ai.djl.ndarray.NDArray;
import com.sun.jna.Native;
import grapevine.machine.Windows;
import java.lang.foreign.MemorySegment;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.Optional;

/** A view of floats in native memory, row by row. Every view is checked to lie within its memory. */
public final class Matrix {
    private static final int LINE = 64; // bytes
    private static final float[] ZEROS = new float[2048];

    final Memory memory;

    /** In floats. The stride is the distance between the starts of two rows, and 0 if there is only one. */
    final int offset, rows, columns, stride;

    /** A direct buffer in the forms that its users need. */
    static final class Memory {
        final ByteBuffer bytes;
        final FloatBuffer floats;
        final long address;

        Memory(ByteBuffer direct) {
            bytes = direct.order(ByteOrder.nativeOrder());
            floats = bytes.asFloatBuffer();
            address = MemorySegment.ofBuffer(bytes).address();
        }
    }

    private Matrix(Memory memory, int offset, int rows, int columns, int stride) {
        long end = offset + (rows - 1L) * stride + columns;
        if (offset < 0 || rows < 1 || columns < 1 || (rows > 1 && stride < columns) || end > memory.floats.capacity())
            throw new IllegalStateException("Bug: a matrix does not fit into its memory");
        this.memory = memory;
        this.offset = offset;
        this.rows = rows;
        this.columns = columns;
        this.stride = rows == 1 ? 0 : stride;
    }

    /** A row of zeros that begins at a cache line. The garbage collector frees it. */
    public static Matrix allocate(int size) {
        ByteBuffer bytes = ByteBuffer.allocateDirect(Math.toIntExact((long) size * Float.BYTES + 2 * LINE));
        return new Matrix(new Memory(bytes.alignedSlice(LINE)), 0, 1, size, size);
    }

    /** An array of less than 2 GB with a row for each index of its first axis; otherwise as {@link #rowsOf}. */
    public static Matrix of(NDArray array) {
        int rows = (int) array.size(0), width = (int) (array.size() / rows);
        return new Matrix(new Memory(array.toByteBuffer(true)), 0, rows, width, width);
    }

    /**
     * The rows of an array, valid while it is open. They are those of a copy if it is not contiguous.
     *
     * @param array FLOAT32 on PyTorch's CPU, shape (n, d)
     */
    public static Matrix[] rowsOf(NDArray array) {
        Optional<Matrix[]> given = array instanceof RowMatrices own ? own.rowMatrices() : Optional.empty();
        if (given.isPresent()) return given.get();
        Matrix[] rows = new Matrix[(int) array.size(0)];
        int width = (int) array.size(1);
        if (array.size() <= Integer.MAX_VALUE / Float.BYTES) {
            Matrix whole = of(array);
            Arrays.setAll(rows, i -> whole.rowRange(i, 1));
        } else {
            Buffer[] windows = Windows.rows(array);
            for (int i = 0; i < rows.length; i++) {
                ByteBuffer bytes =
                        Native.getDirectBufferPointer(windows[i]).getByteBuffer(0, (long) width * Float.BYTES);
                rows[i] = new Matrix(new Memory(bytes), 0, 1, width, width);
            }
        }
        return rows;
    }

    /** The number of rows. */
    public int rows() {
        return rows;
    }

    /** The number of columns. */
    public int columns() {
        return columns;
    }

    /** Rows times columns. */
    public int size() {
        return rows * columns;
    }

    /** A view that begins this many floats after this one does, with its rows {@code step} floats apart. */
    public Matrix view(int start, int height, int width, int step) {
        return new Matrix(memory, offset + start, height, width, step);
    }

    /** The same with no gaps between its rows. */
    public Matrix view(int start, int height, int width) {
        return view(start, height, width, width);
    }

    /** The same numbers in this many rows; they must lie in memory without gaps. */
    public Matrix reshape(int height) {
        if ((rows > 1 && stride != columns) || size() % height != 0)
            throw new IllegalStateException("Bug: a matrix cannot have " + height + " rows");
        return view(0, height, size() / height);
    }

    /** Some of its rows. */
    public Matrix rowRange(int first, int number) {
        return view(first * stride, number, columns, stride);
    }

    /** Some of its columns. */
    public Matrix columnRange(int first, int number) {
        return view(first, rows, number, stride);
    }

    /** Overwrites another matrix of the same shape, and returns it. */
    public Matrix copyTo(Matrix other) {
        if (rows != other.rows || columns != other.columns)
            throw new IllegalStateException("Bug: the shapes of matrices do not fit");
        for (int r = 0; r < rows; r++)
            other.memory.floats.put(other.offset + r * other.stride, memory.floats, offset + r * stride, columns);
        return other;
    }

    /** Writes its transpose to another matrix, in squares that stay in the cache, and returns that. */
    Matrix transposeTo(Matrix other) {
        int side = LINE / Float.BYTES;
        FloatBuffer from = memory.floats, to = other.memory.floats;
        for (int top = 0; top < rows; top += side)
            for (int left = 0; left < columns; left += side)
                for (int j = left, bottom = Math.min(rows, top + side); j < Math.min(columns, left + side); j++)
                    for (int i = top; i < bottom; i++)
                        to.put(other.offset + j * other.stride + i, from.get(offset + i * stride + j));
        return other;
    }

    /** Copies some floats that follow each other. They begin this many floats after each of the matrices does. */
    public void copyTo(int start, Matrix other, int otherStart, int count) {
        other.memory.floats.put(other.offset + otherStart, memory.floats, offset + start, count);
    }

    /** How many floats after the first row this one begins. */
    public int start(int row) {
        return row * stride;
    }

    /** Sets all numbers to zero, and returns this matrix. */
    public Matrix clear() {
        if (rows > 1 && stride == columns) reshape(1).clear();
        else
            for (int r = 0; r < rows; r++)
                for (int at = 0; at < columns; at += ZEROS.length)
                    write(r, at, ZEROS, 0, Math.min(ZEROS.length, columns - at));
        return this;
    }

    /** Whether all numbers are zero; they must lie in memory without gaps. */
    public boolean isZero() {
        for (int at = reshape(1).offset, end = at + size(); at < end; at += ZEROS.length) {
            int count = Math.min(ZEROS.length, end - at);
            if (!memory.floats.slice(at, count).equals(FloatBuffer.wrap(ZEROS, 0, count))) return false;
        }
        return true;
    }

    /** A copy of all numbers; they must lie in memory without gaps. */
    public float[] toArray() {
        float[] numbers = new float[size()];
        reshape(1).read(0, 0, numbers, 0, numbers.length);
        return numbers;
    }

    /** Overwrites all numbers, which must lie in memory without gaps, and returns this matrix. */
    public Matrix set(float[] numbers) {
        reshape(1).write(0, 0, numbers, 0, size());
        return this;
    }

    /** Copies a part of a row into an array. */
    public void read(int row, int column, float[] into, int from, int count) {
        memory.floats.get(offset + row * stride + column, into, from, count);
    }

    /** Overwrites a part of a row. */
    public void write(int row, int column, float[] numbers, int from, int count) {
        memory.floats.put(offset + row * stride + column, numbers, from, count);
    }

    long address() {
        return memory.address + (long) offset * Float.BYTES;
    }

    /** The stride as BLAS wants it, also for a single row. */
    int leadingDimension() {
        return Math.max(stride, columns);
    }
}
