package grapevine.simulation.state;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.machine.Parallel;
import grapevine.machine.RawMemory;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Processes a few clients at a time on all processors, so that memory reused by the next ones stays in cache. */
public final class ClientByClient {
    private static final int LARGE = 1 << 17; // numbers; with fewer, threads take longer to start than to work

    private ClientByClient() {}

    /** Computes arrays for some clients. */
    public interface Job {
        /**
         * @param nearby owns temporary arrays, and is closed after the job
         * @return arrays with a row for each
         */
        NDList of(List<Integer> clients, NDManager nearby);
    }

    /** Collects the results of all clients, which arrive in any order, some at once. */
    private static final class Made {
        private final NDList parts;
        private NDList all; // made when the first rows come

        Made(NDList parts, NDList all) {
            this.parts = parts;
            this.all = all;
        }

        void put(List<Integer> clients, NDList rows) {
            NDList to = all(rows);
            requireLike(to, rows, " for client " + clients.get(0));
            int[] places = clients.stream().mapToInt(i -> i).toArray();
            for (int k = 0; k < rows.size(); k++) Rows.write(to.get(k), rows.get(k), places);
        }

        private synchronized NDList all(NDList rows) {
            if (all == null) all = new NDList(rows.stream().map(this::room).toList());
            return all;
        }

        private NDArray room(NDArray row) {
            Shape rows = new Shape(parts.head().getShape().get(0))
                    .addAll(row.getShape().slice(1));
            return parts.head().getManager().create(rows, row.getDataType());
        }
    }

    /** Whether models are large enough for this to matter. */
    public static boolean large(NDList parts) {
        return parts.head().size() >= LARGE;
    }

    /** Whether this is faster than all clients at once. */
    public static boolean pays(NDList parts) {
        return Parallel.concurrent(engine(parts)) && RawMemory.usable(parts.head()) && large(parts);
    }

    /** Replaces the rows of these blocks of clients in {@code all}; null: in new arrays. */
    public static NDList each(NDList parts, List<List<Integer>> blocks, NDList all, Job job) {
        Made made = new Made(parts, all);
        Parallel.each(engine(parts), blocks.size(), k -> {
            try (NDManager nearby = parts.head().getManager().newSubManager()) {
                made.put(blocks.get(k), job.of(blocks.get(k), nearby));
            }
        });
        return made.all;
    }

    /** The same algebra for each client, see {@link grapevine.core.Local#rowByRow}. */
    public static NDList rowByRow(NDList parts, UnaryOperator<NDList> algebra) {
        long n = parts.head().getShape().get(0);
        return requireRows(n, algebra.apply(parts));
    }

    private static NDList requireRows(long n, NDList made) {
        if (made == null)
            throw new IllegalArgumentException("rowByRow(parts, algebra) needs arrays of its algebra, got null");
        for (NDArray array : made)
            if (!Rows.perClient(array, n))
                throw new IllegalArgumentException(
                        "rowByRow(parts, algebra) needs algebra that makes arrays of as many rows as it is given, " + n
                                + ", got shape " + array.getShape());
        return made;
    }

    /** Rejects rows of other shapes, which would be broadcast, leave gaps or not fit. */
    private static void requireLike(NDList before, NDList made, String whose) {
        if (!shapes(made).equals(shapes(before)))
            throw new IllegalArgumentException("a round needs arrays of the same shapes for every client, without their"
                    + " rows " + shapes(before) + ", got " + shapes(made) + whose);
    }

    private static List<Shape> shapes(NDList arrays) {
        return arrays.stream().map(array -> array.getShape().slice(1)).toList();
    }

    /** Concatenates the pieces, part by part. */
    public static NDList concat(List<NDList> pieces) {
        pieces.forEach(piece -> requireLike(pieces.get(0), piece, ""));
        return new NDList(IntStream.range(0, pieces.get(0).size())
                .mapToObj(part ->
                        new NDList(pieces.stream().map(piece -> piece.get(part)).toList()))
                .map(rows -> NDArrays.concat(rows, 0))
                .toList());
    }

    private static String engine(NDList parts) {
        return parts.head().getManager().getEngine().getEngineName();
    }
}
