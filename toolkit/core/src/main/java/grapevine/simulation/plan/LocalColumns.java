package grapevine.simulation.plan;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import grapevine.core.Layout;
import grapevine.core.ParameterSubsets.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Splits arrays of the width of the models into the columns that clients share and those that they keep local.
 *
 * @param spans all columns in their order; empty if none is local
 */
public record LocalColumns(List<Span> spans) {
    /** All columns are shared. */
    static final LocalColumns NONE = new LocalColumns(List.of());

    /** The columns {@code from} (inclusive) to {@code to} (exclusive). */
    record Span(int from, int to, boolean local) {}

    /** Keeps those slices local whose positions pass a test. */
    public static LocalColumns of(Layout layout, IntPredicate local) {
        List<Span> spans = new ArrayList<>();
        for (int p = 0; p < layout.slices().size(); p++) {
            Layout.Slice slice = layout.slices().get(p);
            boolean joins = p > 0 && local.test(p - 1) == local.test(p);
            int from = joins ? spans.remove(spans.size() - 1).from() : slice.offset();
            spans.add(new Span(from, slice.offset() + slice.size(), local.test(p)));
        }
        return new LocalColumns(List.copyOf(spans));
    }

    /** Keeps all of d columns local but those in some ascending ranges. */
    public static LocalColumns outside(List<Range> shared, int d) {
        List<Span> spans = new ArrayList<>();
        int column = 0;
        for (Range range : shared) {
            if (column < range.from()) spans.add(new Span(column, range.from(), true));
            spans.add(new Span(range.from(), range.to(), false));
            column = range.to();
        }
        if (column < d) spans.add(new Span(column, d, true));
        return new LocalColumns(List.copyOf(spans));
    }

    /** Whether any column is local. */
    public boolean any() {
        return !spans.isEmpty();
    }

    /** Whether an array has local columns: there are some, and it is as wide as the models. */
    public boolean areIn(NDArray A) {
        return any()
                && A.getShape().dimension() == 2
                && A.size(1) == spans.get(spans.size() - 1).to();
    }

    /** A copy of the shared columns; A itself if it has no local ones. */
    public NDArray shared(NDArray A) {
        return areIn(A) ? some(A, false) : A;
    }

    /** A copy of the local columns; A itself if it has none. */
    public NDArray local(NDArray A) {
        return areIn(A) ? some(A, true) : A;
    }

    private NDArray some(NDArray A, boolean local) {
        NDList parts = new NDList();
        for (Span span : spans) if (span.local() == local) parts.add(columns(A, span.from(), span.to()));
        return NDArrays.concat(parts, 1);
    }

    /** Whether these are as wide as the shared columns and the local ones. */
    public boolean fit(NDArray shared, NDArray local) {
        return shared.size(1) == count(false) && local.size(1) == count(true);
    }

    private int count(boolean local) {
        return spans.stream()
                .filter(span -> span.local() == local)
                .mapToInt(span -> span.to() - span.from())
                .sum();
    }

    /** The first column of each shared range, and the one after its last. */
    public int[] sharedBounds() {
        return spans.stream()
                .filter(span -> !span.local())
                .flatMapToInt(span -> IntStream.of(span.from(), span.to()))
                .toArray();
    }

    /** How many of so many columns of an array are shared. */
    public long sharedWidth(long columns) {
        return any() && columns == spans.get(spans.size() - 1).to() ? count(false) : columns;
    }

    /** The array with these shared and local columns, in the manager of the shared ones. */
    public NDArray joined(NDArray shared, NDArray local) {
        NDList parts = new NDList();
        int[] used = new int[2];
        for (Span span : spans) {
            int side = span.local() ? 1 : 0, from = used[side];
            used[side] += span.to() - span.from();
            parts.add(columns(span.local() ? local : shared, from, used[side]));
        }
        parts.attach(shared.getManager());
        return NDArrays.concat(parts, 1);
    }

    private static NDArray columns(NDArray A, int from, int to) {
        return A.get(new NDIndex().addAllDim().addSliceDim(from, to));
    }
}
