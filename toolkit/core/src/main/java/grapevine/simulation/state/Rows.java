package grapevine.simulation.state;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import grapevine.machine.fusion.Fusion;
import grapevine.machine.fusion.SparseRows;
import grapevine.machine.rows.FloatRows;
import grapevine.machine.rows.RowCopies;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.IntPredicate;

/** Reads and writes the rows of some clients in an array with a row for each. */
public final class Rows {
    /** Columns from which picking some rows takes less time than computing all. */
    public static final int WIDE = 1024;

    private Rows() {}

    /** The index of one row; parsing "3:4" takes longer than selecting the row. */
    public static NDIndex at(int row) {
        return new NDIndex().addSliceDim(row, row + 1L);
    }

    /** Whether a component of a state is an array with a row for each of so many clients. */
    public static boolean perClient(Object value, long clients) {
        return value instanceof NDArray A && !A.isScalar() && A.size(0) == clients;
    }

    /** Whether two arrays have the same shape and type. */
    public static boolean alike(NDArray one, NDArray other) {
        return one.getShape().equals(other.getShape()) && one.getDataType() == other.getDataType();
    }

    /** A row, shape (1, ...), as a view of the array. */
    public static NDArray window(NDArray all, int row, NDManager owner) {
        NDArray window = all.get(at(row));
        window.attach(owner);
        return window;
    }

    /** A copy of the first row, shape (1, ...), in the array's manager. */
    public static NDArray first(NDArray all) {
        return some(all, new int[] {0}, all.getManager());
    }

    /** Copies some rows. */
    public static NDArray some(NDArray all, int[] rows, NDManager owner) {
        if (SparseRows.of(all).isPresent()) return ((SparseRows) all).read(rows, owner);
        NDList windows = new NDList();
        for (int row : rows) windows.add(window(all, row, owner));
        NDArray together = NDArrays.concat(windows, 0);
        together.attach(owner);
        return together;
    }

    /** Some rows in ascending order, which must not be changed: a view if they are all. */
    public static NDArray selected(NDArray all, int[] rows, NDManager owner) {
        return rows.length < all.getShape().get(0) ? some(all, rows, owner) : view(all, owner);
    }

    /** All rows in another manager, which then owns what is computed from them. They must not be changed. */
    public static NDArray view(NDArray all, NDManager owner) {
        NDArray view = all.get(new NDIndex().addSliceDim(0, all.getShape().get(0)));
        view.attach(owner);
        return view;
    }

    /** A new array with the rows of {@code after} where the mask holds, and those of {@code before} elsewhere. */
    public static NDArray where(boolean[] mask, NDArray after, NDArray before) {
        long[] column = new long[after.getShape().dimension()];
        Arrays.fill(column, 1);
        column[0] = mask.length;
        try (NDManager scratch = after.getManager().newSubManager()) {
            NDArray there = scratch.create(mask).reshape(column).broadcast(after.getShape());
            NDArray chosen = NDArrays.where(there, after, before);
            chosen.attach(after.getManager());
            return chosen;
        }
    }

    /** Whether each of so many rows has a property. */
    public static boolean[] mask(int rows, IntPredicate property) {
        boolean[] mask = new boolean[rows];
        for (int row = 0; row < rows; row++) mask[row] = property.test(row);
        return mask;
    }

    public static boolean all(boolean[] mask) {
        for (boolean one : mask) if (!one) return false;
        return true;
    }

    /** Writes rows to their places among all. */
    public static void write(NDArray all, NDArray rows, int... places) {
        for (int r = 0; r < places.length; r++) all.set(at(places[r]), rows.get(at(r)));
    }

    /** Writes those of these rows whose places are wanted, in the fastest way that the array allows. */
    public static void write(NDArray all, NDArray rows, int[] places, IntPredicate wanted) {
        if (SparseRows.of(all).isPresent()) ((SparseRows) all).write(rows, places, wanted);
        else if (RowCopies.possible(all)) RowCopies.write(all, rows, places, wanted);
        else
            for (int r = 0; r < places.length; r++) if (wanted.test(places[r])) all.set(at(places[r]), rows.get(at(r)));
    }

    public static NDList copies(NDList parts, NDManager owner) {
        NDList copies = new NDList(parts.stream().map(NDArray::duplicate).toList());
        copies.attach(owner);
        return copies;
    }

    /** The {@link #view} of each part, if the engine's views keep their memory alive; otherwise copies. */
    public static NDList shared(NDList parts, NDManager owner) {
        if (!parts.stream().allMatch(FloatRows::fits)) return copies(parts, owner);
        return new NDList(parts.stream().map(part -> view(part, owner)).toList());
    }

    /** The ordinary array of each part, which must not be changed. */
    public static NDList read(NDList parts) {
        return new NDList(parts.stream().map(Fusion::read).toList());
    }

    /** The numbers of an array, as a lazy one if another is lazy. They must not be changed. */
    public static NDArray lazyLike(NDArray other, NDArray array) {
        boolean needed = Fusion.isLazy(other) && !Fusion.isLazy(array);
        return needed ? Fusion.adoptLike(other, view(array, other.getManager())) : array;
    }

    /** Refuses an array of which a copy as doubles, and a second one in rows, would not fit into Java's heap. */
    public static void requireOnHeap(String call, NDArray A, String remedy) {
        double bytes = 2.0 * A.size() * Double.BYTES,
                heap = (double) Runtime.getRuntime().maxMemory();
        if (bytes > heap || A.size() > Integer.MAX_VALUE / Double.BYTES)
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "%s needs at most %,d numbers, got %,d for each of %,d clients; %s",
                    call,
                    Math.min((long) heap / (2 * Double.BYTES), Integer.MAX_VALUE / Double.BYTES),
                    A.size() / A.size(0),
                    A.size(0),
                    remedy));
    }

    public static double[] doubles(NDArray numbers) {
        return numbers.toType(DataType.FLOAT64, false).toDoubleArray();
    }

    /** One row of each part, as views. */
    public static NDList windows(NDList parts, int row, NDManager owner) {
        return new NDList(parts.stream().map(part -> window(part, row, owner)).toList());
    }

    public static NDList sum(NDList one, NDList other) {
        NDList sum = new NDList();
        for (NDArray part : one) sum.add(part.add(other.get(sum.size())));
        return sum;
    }
}
