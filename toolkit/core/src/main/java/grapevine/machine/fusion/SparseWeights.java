package grapevine.machine.fusion;

import java.util.Arrays;
import java.util.stream.IntStream;

/** A mixing matrix W without its zeros. */
public final class SparseWeights {
    private static final int MOST_ROWS = 64; // a strip of all of them stays in the cache
    private static final int MOST_TERMS = 8; // per row on average; with more, a matrix product is faster

    final int[][] columns;
    final double[][] numbers;

    private final boolean equalRows;

    /**
     * @param columns for each row of W some columns, in ascending order
     * @param numbers the weights in these columns; all others are 0
     */
    public SparseWeights(int[][] columns, double[][] numbers) {
        this.columns = new int[columns.length][];
        this.numbers = new double[columns.length][];
        for (int i = 0; i < columns.length; i++) {
            int[] all = columns[i];
            double[] row = numbers[i];
            this.columns[i] = IntStream.range(0, row.length)
                    .filter(k -> row[k] != 0)
                    .map(k -> all[k])
                    .toArray();
            this.numbers[i] = Arrays.stream(row).filter(w -> w != 0).toArray();
        }
        equalRows = IntStream.range(1, columns.length).allMatch(this::likeFirst);
    }

    /** Whether all rows are equal, as with a server, so that one sum serves all. */
    public boolean equalRows() {
        return equalRows;
    }

    /** Compared as floats, since the weights of a complete graph differ by rounding. */
    private boolean likeFirst(int i) {
        return Arrays.equals(columns[i], columns[0])
                && IntStream.range(0, numbers[0].length).allMatch(k -> (float) numbers[i][k] == (float) numbers[0][k]);
    }

    /** Whether W A is computed faster with the algebra around it than on its own. */
    boolean fusable() {
        return columns.length <= MOST_ROWS && (equalRows || fewTerms());
    }

    /** Whether there are too many rows for that, but each row of W A can be computed with the algebra that follows it. */
    public boolean rowByRow() {
        return columns.length > MOST_ROWS && !equalRows && fewTerms();
    }

    private boolean fewTerms() {
        return Arrays.stream(columns).mapToLong(row -> row.length).sum() <= (long) MOST_TERMS * columns.length;
    }
}
