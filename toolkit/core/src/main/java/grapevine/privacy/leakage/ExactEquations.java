package grapevine.privacy.leakage;

import static grapevine.privacy.leakage.PrimeField.minus;
import static grapevine.privacy.leakage.PrimeField.plus;
import static grapevine.privacy.leakage.PrimeField.times;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides which initial values some of the clients' later values determine, without rounding.
 *
 * <p>No threshold on floating-point numbers can: on a path, a client k hops away has the weight 3^-k in a message. So
 * the equations are kept in reduced row echelon form over a {@link PrimeField}. The answer is that of rational arithmetic
 * unless the prime happens to divide a minor, which has a chance of about 1e-15 for each.
 */
final class ExactEquations {
    private static final double ROUNDING = 1e-12; // of the sum of a row of W

    private final Map<Double, Long> fractions = new HashMap<>();
    private final long[][] reduced; // by the column of its leading 1; null: no row has it there
    private long[][] product; // row i: the weights of the initial values in client i's value
    private int rank;

    ExactEquations(int clients) {
        reduced = new long[clients][];
        product = new long[clients][clients];
        for (int i = 0; i < clients; i++) product[i][i] = 1;
    }

    /** The current value of this client becomes known. */
    void observe(int client) {
        if (rank == reduced.length) return;
        long[] row = product[client].clone();
        for (int k = 0; k < row.length; k++) if (reduced[k] != null) subtract(row, row[k], reduced[k]);
        int lead = 0;
        while (lead < row.length && row[lead] == 0) lead++;
        if (lead == row.length) return;
        long scale = PrimeField.inverse(row[lead]);
        Arrays.setAll(row, k -> times(row[k], scale));
        for (long[] other : reduced) if (other != null) subtract(other, other[lead], row);
        reduced[lead] = row;
        rank++;
    }

    private static void subtract(long[] from, long factor, long[] row) {
        if (factor == 0) return;
        for (int k = 0; k < row.length; k++) from[k] = minus(from[k], times(factor, row[k]));
    }

    /** All clients average the values of their senders with these weights. */
    void average(int[][] senders, double[][] weights) {
        if (rank == reduced.length) return;
        long[][] next = new long[product.length][product.length];
        for (int i = 0; i < next.length; i++) {
            long[] exact = fractions(weights[i], Arrays.binarySearch(senders[i], i));
            for (int k = 0; k < exact.length; k++) subtract(next[i], minus(0, exact[k]), product[senders[i][k]]);
        }
        product = next;
    }

    /** A client's own weight is what the others leave of 1, since it has gathered the rounding of them all. */
    private long[] fractions(double[] weights, int own) {
        long[] exact = Arrays.stream(weights)
                .mapToLong(weight -> fractions.computeIfAbsent(weight, PrimeField::of))
                .toArray();
        if (weights[own] != 0 && Math.abs(Arrays.stream(weights).sum() - 1) < ROUNDING)
            exact[own] = plus(exact[own], minus(1, Arrays.stream(exact).reduce(0, PrimeField::plus)));
        return exact;
    }

    /** Whether the observations leave only one initial value for this client. */
    boolean determines(int client) {
        return reduced[client] != null
                && Arrays.stream(reduced[client]).filter(x -> x != 0).count() == 1;
    }

    /** The number of independent observations. */
    int rank() {
        return rank;
    }
}
