package grapevine.machine;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import grapevine.machine.engines.RowBuffers;
import java.nio.Buffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * The product W A for a sparse W, in one pass through memory: it works on strips of columns, reads each number of A
 * once and writes each number of W A once.
 *
 * <p>All processors share the strips. Each number is sum_j w_ij a_j, added in ascending order of j, so the result
 * depends neither on the number of processors nor on the strips. A library's matrix product adds in another order and
 * differs in the last bits. On a GPU, the engine gathers and adds the rows, in an order of its own.
 */
public final class RowSums {
    /** A strip of fewer columns would be read from memory in pieces too short. */
    static final int LEAST = 256;

    /** With more columns, the rows of a sum and the sum itself would leave the nearest caches. */
    static final int WIDEST = 4096;

    private static final int STRIP_FLOATS = 1 << 16; // of all slots; well within the cache of one processor
    private static final int RUN = 16; // strips that a worker takes at a time, so that it goes on where it was
    private static final int SMALL = 1 << 20; // below, little is gained, and results stay those of the product

    private static final int BLOCK = 1000; // rows that a worker takes at a time
    private static final int MANY = 200; // rows: with more, a sparse W is never written out in full

    private final int[][] senders;
    private final double[][] weights;
    private final long terms;
    private Slots slots; // made when first needed
    private GatheredSums gathered; // likewise

    /** @param W shape (n, n) */
    public RowSums(double[][] W) {
        this(
                Arrays.stream(W)
                        .map(row -> IntStream.range(0, row.length).toArray())
                        .toArray(int[][]::new),
                W);
    }

    /**
     * @param columns for each row of W the columns of some numbers, in ascending order; the others are 0
     * @param numbers these numbers
     */
    public RowSums(int[][] columns, double[][] numbers) {
        int[][] places = Arrays.stream(numbers)
                .map(row ->
                        IntStream.range(0, row.length).filter(k -> row[k] != 0).toArray())
                .toArray(int[][]::new);
        senders = IntStream.range(0, numbers.length)
                .mapToObj(i -> Arrays.stream(places[i]).map(k -> columns[i][k]).toArray())
                .toArray(int[][]::new);
        weights = IntStream.range(0, numbers.length)
                .mapToObj(i ->
                        Arrays.stream(places[i]).mapToDouble(k -> numbers[i][k]).toArray())
                .toArray(double[][]::new);
        terms = Arrays.stream(senders).mapToLong(row -> row.length).sum();
    }

    /**
     * W A, in A's manager. Empty if a matrix product is faster or the numbers cannot be accessed.
     *
     * @param A shape (n, d)
     */
    public Optional<NDArray> of(NDArray A) {
        Optional<Buffer[]> apart = A instanceof RowBuffers rows && inPlaceFor(A) ? rows.rowBuffers() : Optional.empty();
        if (apart.isPresent()) return Optional.of(ofRows(apart.get(), A));
        if (many() && !RawMemory.usable(A) && fits(A) && !(A instanceof OnHeap)) {
            if (gathered == null) gathered = new GatheredSums(senders, weights);
            return Optional.of(gathered.of(A));
        }
        if (manyShortRows(A) || (many() && !RawMemory.usable(A))) return Optional.of(rowByRow(A));
        return large(A) ? inOnePass(A) : Optional.empty();
    }

    /**
     * W A and the spread of its terms, sum_j w_ij (a_j - (W A)_i)^2, in A's manager. Empty if the numbers cannot be
     * accessed.
     *
     * @param A shape (n, d)
     */
    public Optional<NDList> moments(NDArray A) {
        Buffer[] from = fits(A) ? Windows.rows(A) : null;
        if (from == null) return Optional.empty();
        NDArray sums = A.getManager().create(A.getShape(), A.getDataType()),
                spreads = A.getManager().create(A.getShape(), A.getDataType());
        pass(from, Windows.rows(sums), Windows.rows(spreads), A);
        return Optional.of(new NDList(sums, spreads));
    }

    /**
     * Replaces A by W A, with the same bits as {@link #of} but less memory traffic. Returns false and changes nothing
     * if {@link #of} would be empty.
     *
     * @param A shape (n, d)
     */
    public boolean inPlace(NDArray A) {
        return inPlaceFor(A) && inPlaceAnyway(A);
    }

    /** Whether {@link #inPlace} pays for an array of this shape. */
    public boolean inPlaceFor(NDArray A) {
        return large(A) && !manyShortRows(A);
    }

    private boolean large(NDArray A) {
        return many() || A.size() >= SMALL && sparse(Windows.multipliesFast(A));
    }

    private boolean many() {
        return senders.length > MANY && sparse(true);
    }

    private boolean manyShortRows(NDArray A) {
        return many() && A.getShape().get(1) < LEAST;
    }

    /**
     * Measured: a fast matrix product adds five terms in the time this takes for one, but moving a number costs as much
     * as five terms.
     */
    private boolean sparse(boolean fastProduct) {
        long n = senders.length;
        return fastProduct ? 5 * (terms + 5 * n) <= n * n : 2 * terms <= n * n;
    }

    /** W A for many short rows, in float64. */
    private NDArray rowByRow(NDArray A) {
        int n = senders.length, d = (int) A.getShape().get(1), blocks = (n + BLOCK - 1) / BLOCK;
        boolean here = RawMemory.usable(A) && A instanceof OnHeap heap && heap.window() != null;
        NDArray sums = here ? A.getManager().create(A.getShape(), A.getDataType()) : null;
        double[] from = here ? numbers(A) : A.toType(DataType.FLOAT64, false).toDoubleArray();
        double[] to = here ? numbers(sums) : new double[from.length];
        IntConsumer add = block -> {
            for (int i = block * BLOCK; i < Math.min(n, (block + 1) * BLOCK); i++) addRow(i, from, to, d);
        };
        if (blocks == 1) add.accept(0);
        else Workers.each(blocks, Workers.number(), add);
        return here ? sums : A.getManager().create(to, A.getShape()).toType(A.getDataType(), false);
    }

    /** Three terms at a time, since starting a loop costs as much as adding a short row. */
    private void addRow(int i, double[] from, double[] to, int d) {
        int[] j = senders[i];
        double[] weight = weights[i];
        int k = 0, at = i * d;
        for (; k + 2 < j.length; k += 3) {
            int a = j[k] * d, b = j[k + 1] * d, c = j[k + 2] * d;
            double u = weight[k], v = weight[k + 1], w = weight[k + 2];
            for (int x = 0; x < d; x++) to[at + x] = to[at + x] + u * from[a + x] + v * from[b + x] + w * from[c + x];
        }
        for (; k < j.length; k++) for (int x = 0; x < d; x++) to[at + x] += weight[k] * from[j[k] * d + x];
    }

    private static double[] numbers(NDArray A) {
        return ((OnHeap) A).window().array();
    }

    /** W A, even if a matrix product would be faster. */
    Optional<NDArray> inOnePass(NDArray A) {
        Buffer[] from = fits(A) ? Windows.rows(A) : null;
        return Optional.ofNullable(from).map(rows -> ofRows(rows, A));
    }

    /** W A in A's manager, from a buffer for each row of A, which may lie anywhere. */
    private NDArray ofRows(Buffer[] rows, NDArray A) {
        NDArray sums = A.getManager().create(A.getShape(), A.getDataType());
        pass(rows, Windows.rows(sums), null, A);
        return sums;
    }

    /** The same in place: each row of a strip is read before it is written. */
    boolean inPlaceAnyway(NDArray A) {
        Buffer[] rows = fits(A) ? Windows.writable(A) : null;
        if (rows != null) pass(rows, rows, null, A);
        return rows != null;
    }

    private boolean fits(NDArray A) {
        boolean rows = A.getShape().dimension() == 2 && A.getShape().get(0) == senders.length;
        return rows && (A.getDataType() == DataType.FLOAT32 || A.getDataType() == DataType.FLOAT64);
    }

    private void pass(Buffer[] from, Buffer[] to, Buffer[] spreads, NDArray A) {
        long d = A.getShape().get(1);
        DataType type = A.getDataType();
        int most = type == DataType.FLOAT32 ? STRIP_FLOATS : STRIP_FLOATS / 2;
        if (slots == null) slots = new Slots(senders);
        long share = Math.max(LEAST, (d + Workers.number() - 1) / Workers.number()); // columns for each thread
        int cached = Math.max(LEAST, most / Math.max(1, slots.count)); // columns that fit into the cache
        int width = (int) Math.min(Math.min(d, share), Math.min(WIDEST, cached));
        long run = Math.min(share, (long) RUN * width);
        int workers = (int) Math.min(Workers.number(), (d + run - 1) / run);
        AtomicLong next = new AtomicLong();
        Workers.each(workers, workers, worker -> {
            Strip strip = type == DataType.FLOAT32
                    ? new FloatStrip(from, to, spreads, slots, width)
                    : new DoubleStrip(from, to, spreads, slots, width);
            for (long column; (column = next.getAndAdd(run)) < d; )
                for (long end = Math.min(d, column + run); column < end; column += width)
                    strip.sum(weights, (int) column, (int) Math.min(width, end - column));
        });
    }
}
