package grapevine.machine.fusion;

import ai.djl.engine.EngineException;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.NDScope;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.index.dim.NDIndexAll;
import ai.djl.ndarray.index.dim.NDIndexElement;
import ai.djl.ndarray.index.dim.NDIndexFixed;
import ai.djl.ndarray.index.dim.NDIndexSlice;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.ndarray.types.SparseFormat;
import ai.djl.pytorch.engine.PtNDArray;
import ai.djl.pytorch.engine.PtNDManager;
import ai.djl.pytorch.jni.JniUtils;
import grapevine.machine.RawMemory;
import grapevine.machine.engines.MemoryLimit;
import grapevine.machine.engines.RowBuffers;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.RowMatrices;
import java.nio.Buffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An array of shape (n, d) whose rows all equal one common row, except for those that were written. Only the common row and
 * these take memory: a server's model is kept once, and a client's control variate once the client has taken part.
 *
 * <p>Rows can be read and written, and recorded operations and direct networks read them where they are. Any other
 * operation makes it an ordinary array for good. Its copies are ordinary arrays too, and what {@code get} returns must
 * not be changed.
 */
public class SparseRows extends DeferredArray implements RowMatrices, RowBuffers {
    private Row common;
    private final NavigableMap<Integer, Row> written = new TreeMap<>();
    private volatile boolean sparse = true;
    private int[] sharedColumns = {}; // pairs of bounds; see shareColumns
    private final BitSet outdated = new BitSet(); // rows that, if written, have yet to take these from the common one

    /** An array of shape (1, d) that belongs to no manager, and its memory. */
    private record Row(NDArray array, Matrix numbers) {
        static Row taking(NDArray array) {
            array.detach();
            NDScope.unregister(array);
            return new Row(array, Matrix.of(array));
        }

        /** PyTorch's views keep their memory alive. */
        NDArray view(NDManager owner) {
            NDArray view = JniUtils.slice((PtNDArray) array, 0, 0, 1, 1);
            view.attach(owner);
            return view;
        }
    }

    /** @param row contiguous; it is taken over */
    SparseRows(NDArray row, long rows, NDManager owner) {
        super((PtNDManager) owner, new Shape(rows, row.size(1)));
        common = Row.taking(row);
    }

    /** Whether this manager's arrays of floats can be kept in this form. */
    public static boolean possibleOn(NDManager manager) {
        return manager instanceof PtNDManager && RawMemory.usable(manager.getDevice());
    }

    /** Whether arrays with rows like this one, shape (1, d), can be kept in this form. */
    public static boolean possible(NDArray row) {
        return row instanceof PtNDArray
                && row.getDataType() == DataType.FLOAT32
                && row.getShape().dimension() == 2
                && row.size(1) > 0
                && row.size(1) <= Integer.MAX_VALUE / Float.BYTES
                && RawMemory.usable(row);
    }

    /** So many times a copy of a row, shape (1, d), in its manager; an ordinary array unless that is {@link #possible}. */
    public static NDArray repeating(NDArray row, long rows) {
        return possible(row) ? new SparseRows(row.duplicate(), rows, row.getManager()) : row.repeat(0, rows);
    }

    /** An array whose rows are these arrays of floats, without a copy. None of them may change, and it must not either. */
    public static SparseRows viewing(List<NDArray> rows, NDManager owner) {
        Shape shape = new Shape(1, rows.get(0).size());
        SparseRows all = new SparseRows(rows.get(0).reshape(shape), rows.size(), owner);
        for (NDArray row : rows) all.written.put(all.written.size(), Row.taking(row.reshape(shape)));
        return all;
    }

    /** The array, if it is one of these and not yet an ordinary one. */
    public static Optional<SparseRows> of(Object value) {
        return value instanceof SparseRows rows && rows.sparse ? Optional.of(rows) : Optional.empty();
    }

    /** Whether the array is one of these, and has only its common row. */
    public static boolean isOneRow(Object value) {
        return value instanceof SparseRows rows && rows.sparse && rows.written.isEmpty();
    }

    /** A copy of any array in a manager, which takes no more memory than the array. */
    public static NDArray copy(NDArray array, NDManager owner) {
        NDArray copy = of(array)
                .<NDArray>map(rows -> rows.select(rows.everyRow(), true, owner))
                .orElseGet(array::duplicate);
        copy.attach(owner);
        return copy;
    }

    /** The rows that take memory: the common one, and then the {@link #writtenRows}. They must not be changed or closed. */
    public List<NDArray> distinctRows() {
        written.keySet().forEach(this::row);
        return Stream.concat(Stream.of(common), written.values().stream())
                .map(Row::array)
                .toList();
    }

    /** The numbers of the rows that were written, in ascending order. */
    public int[] writtenRows() {
        return written.keySet().stream().mapToInt(row -> row).toArray();
    }

    /** The first of the rows that are the common one; empty if all were written. */
    OptionalInt firstUnwrittenRow() {
        return IntStream.range(0, (int) shape.get(0))
                .filter(row -> !written.containsKey(row))
                .findFirst();
    }

    @Override
    public Optional<Boolean> equalRows() {
        if (!sparse) return Optional.empty();
        NDArray first = row(firstUnwrittenRow().orElse(0)).array;
        return Optional.of(written.keySet().stream().allMatch(row -> sameRow(first, row(row).array)));
    }

    @Override
    public Optional<Buffer[]> rowBuffers() {
        if (!sparse) return Optional.empty();
        return Optional.of(Arrays.stream(everyRow())
                .mapToObj(i -> row(i).array.toByteBuffer(true).asFloatBuffer())
                .toArray(Buffer[]::new));
    }

    /** The memory that it takes. */
    public long bytes() {
        return (1L + written.size()) * shape.get(1) * Float.BYTES;
    }

    /** Some rows in ascending order, which share its memory and must not be changed. */
    public SparseRows select(int[] rows, NDManager owner) {
        return select(rows, false, owner);
    }

    private SparseRows select(int[] rows, boolean copies, NDManager owner) {
        SparseRows some = new SparseRows(common.view(owner), rows.length, owner); // the common row never changes
        written.keySet().forEach(row -> {
            int place = Arrays.binarySearch(rows, row);
            if (place >= 0)
                some.written.put(place, Row.taking(copies ? row(row).array.duplicate() : row(row).view(owner)));
        });
        return some;
    }

    private int[] everyRow() {
        return IntStream.range(0, (int) shape.get(0)).toArray();
    }

    /** A view of all rows for the engine's operators. It takes no memory while all rows are equal. */
    public NDArray readable(NDManager owner) {
        return written.isEmpty() ? common.view(owner).broadcast(shape) : select(everyRow(), owner);
    }

    /** Copies some rows into an ordinary array. */
    public NDArray read(int[] rows, NDManager owner) {
        NDArray some = allocated(new Shape(rows.length, shape.get(1)), owner);
        Matrix[] places = Matrix.rowsOf(some);
        for (int r = 0; r < rows.length; r++) row(rows[r]).numbers.copyTo(places[r]);
        return some;
    }

    private static NDArray allocated(Shape size, NDManager owner) {
        MemoryLimit limit = MemoryLimit.of(owner);
        if (limit.strict() && (double) size.size() * Float.BYTES > limit.bytes())
            throw tooLarge(size, limit.toString(), null);
        try {
            return owner.create(size, DataType.FLOAT32);
        } catch (EngineException noMemory) {
            throw tooLarge(size, "less than that free of " + limit, noMemory);
        }
    }

    private static IllegalArgumentException tooLarge(Shape size, String got, Exception cause) {
        return new IllegalArgumentException(
                String.format(
                        Locale.ROOT,
                        "an operation on the rows of %,d clients at once needs %s of memory, got %s; read single rows, as"
                                + " get(client) and run.model(client) do",
                        size.get(0),
                        MemoryLimit.text((double) size.size() * Float.BYTES),
                        got),
                cause);
    }

    /** Writes row r of {@code some} to its place among all, if that place is wanted. */
    public void write(NDArray some, int[] places, IntPredicate wanted) {
        Matrix[] rows = Matrix.rowsOf(some);
        Arrays.stream(places).filter(wanted).forEach(outdated::clear);
        for (int r = 0; r < places.length; r++)
            if (wanted.test(places[r]))
                rows[r].copyTo(written.computeIfAbsent(
                                places[r], first -> Row.taking(getManager().create(new Shape(1, shape.get(1)))))
                        .numbers);
    }

    /**
     * Gives all rows some columns of one row, shape (1, d). A written row takes them when it is next read, so that the time
     * does not grow with their number.
     *
     * @param bounds the first column of each range, and the one after its last
     */
    public synchronized void shareColumns(NDArray row, int... bounds) {
        if (!Arrays.equals(bounds, sharedColumns)) written.keySet().forEach(this::row);
        sharedColumns = bounds.clone();
        Row before = common;
        common = Row.taking(before.array.duplicate());
        before.array.close();
        copySharedColumns(Matrix.of(row), common);
        outdated.set(0, (int) shape.get(0));
    }

    private void copySharedColumns(Matrix from, Row to) {
        for (int k = 0; k < sharedColumns.length; k += 2) {
            int first = sharedColumns[k], count = sharedColumns[k + 1] - first;
            from.columnRange(first, count).copyTo(to.numbers.columnRange(first, count));
        }
    }

    private synchronized Row row(int row) {
        Row own = written.getOrDefault(row, common);
        if (outdated.get(row) && written.containsKey(row)) copySharedColumns(common.numbers, own);
        outdated.clear(row);
        return own;
    }

    @Override
    public synchronized Optional<Matrix[]> rowMatrices() {
        if (!sparse) return Optional.empty();
        Matrix[] rows = new Matrix[(int) shape.get(0)];
        Arrays.setAll(rows, i -> row(i).numbers);
        return Optional.of(rows);
    }

    @Override
    public synchronized NDArray get(NDManager owner, NDIndex index) {
        if (!sparse || index.getRank() != 1 || index.getEllipsisIndex() >= 0) return super.get(owner, index);
        NDIndexElement only = index.get(0);
        int row = RowSource.rowOf(index, shape.get(0));
        if (row >= 0) {
            // Rows with one address are taken as a sign that all rows are equal.
            NDArray one =
                    written.isEmpty() || written.containsKey(row) ? row(row).view(owner) : read(new int[] {row}, owner);
            if (!(only instanceof NDIndexFixed)) return one;
            try (one) {
                return one.reshape(-1);
            }
        }
        if (only instanceof NDIndexAll) return select(everyRow(), owner);
        if (only instanceof NDIndexSlice slice && slice.getStep() == null) {
            long from = Objects.requireNonNullElse(slice.getMin(), 0L);
            long to = Objects.requireNonNullElse(slice.getMax(), shape.get(0));
            if (0 <= from && from < to && to <= shape.get(0))
                return select(IntStream.range((int) from, (int) to).toArray(), owner);
        }
        return super.get(owner, index);
    }

    @Override
    public NDArray duplicate() {
        return sparse ? read(everyRow(), getManager()) : super.duplicate();
    }

    @Override
    public NDArray zerosLike() {
        return sparse ? getManager().zeros(shape, DataType.FLOAT32) : super.zerosLike();
    }

    @Override
    public boolean contentEquals(NDArray other) {
        boolean oneRowEach = isOneRow(this) && isOneRow(other) && shape.equals(other.getShape());
        return oneRowEach ? sameRow(common.array, ((SparseRows) other).common.array) : super.contentEquals(other);
    }

    private static boolean sameRow(NDArray one, NDArray other) {
        return one.toByteBuffer(true).equals(other.toByteBuffer(true));
    }

    @Override
    public SparseFormat getSparseFormat() {
        return SparseFormat.DENSE;
    }

    @Override
    final boolean deferred() {
        return sparse;
    }

    @Override
    final boolean tiedToStep() {
        return false;
    }

    @Override
    synchronized void materialize() {
        if (!sparse) return;
        takeHandle(read(everyRow(), getManager()));
        release();
    }

    private void release() {
        sparse = false;
        written.values().forEach(row -> row.array.close());
        written.clear();
    }

    @Override
    public synchronized void close() {
        release();
        common.array.close();
        super.close();
    }
}
