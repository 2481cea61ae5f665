package grapevine.algorithms;

import grapevine.base.Records;

/**
 * How many labels each client gets in {@link FederatedActiveLearning}, and when. A client with fewer examples labels all.
 *
 * <pre>{@code new LabelBudget(40, 20, 4, 10)   // 40, 60, 80 and 100 labels, for 10 rounds each}</pre>
 *
 * @param first the labels of the first cycle, for random examples, >= 1
 * @param more those added in each further cycle, >= 1
 * @param cycles the number of cycles, >= 1
 * @param rounds the rounds of a cycle, >= 1
 */
public record LabelBudget(int first, int more, int cycles, int rounds) {
    private static final String CALL = "LabelBudget(first, more, cycles, rounds)";
    private static final int MOST = 1_000_000; // labels of a client; each takes a number in the state

    public LabelBudget {
        Records.require(
                first >= 1 && more >= 1 && cycles >= 1 && rounds >= 1,
                CALL + " needs numbers >= 1, got " + first + ", " + more + ", " + cycles + " and " + rounds);
        long total = first + (cycles - 1L) * more;
        Records.require(total <= MOST, CALL + " needs at most " + MOST + " labels per client, got " + total);
    }

    /** The labels of a client in the last cycle. */
    public int total() {
        return first + (cycles - 1) * more;
    }

    /** The labels of a client in round t. */
    int labels(int t) {
        return first + Math.min(t / rounds, cycles - 1) * more;
    }

    /** Whether round t is the first of a cycle. */
    boolean begins(int t) {
        return t % rounds == 0 && t / rounds < cycles;
    }
}
