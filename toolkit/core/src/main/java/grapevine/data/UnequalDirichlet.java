package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.data.sampling.Pools;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The Dirichlet split of most papers on federated learning: each class is divided among the clients in random
 * proportions, so clients differ in their classes and in their sizes. For given sizes, use {@link Dirichlet}.
 *
 * <pre>
 *   p_c ~ Dir(alpha, ..., alpha)        client i gets the share p_ci of class c        (1)
 * </pre>
 *
 * <p>All shares are drawn again until each client has at least {@code minSize} examples. The defaults are those of
 * Flower's {@code DirichletPartitioner}; with {@code selfBalancing(true)} it is the split of NIID-Bench.
 *
 * <pre>{@code Experiment.federated(20, 5).partition(new UnequalDirichlet(0.5))}</pre>
 *
 * <p>Yurochkin et al., <a href="https://arxiv.org/abs/1905.12022">Bayesian Nonparametric Federated Learning of Neural
 * Networks</a>, ICML 2019.
 *
 * @param alpha the concentration in (1), > 0: 0.1 skews strongly, 100 hardly
 * @param minSize the least number of examples of a client, >= 1
 * @param selfBalancing whether a client that has reached the average size gets nothing of the remaining classes
 */
public record UnequalDirichlet(double alpha, int minSize, boolean selfBalancing) implements Partition {
    private static final int MOST_DRAWS = 1000;
    private static final long MOST_SHARES = 10_000_000; // in all draws together, so that a refusal comes quickly

    public UnequalDirichlet {
        require(alpha > 0 && Double.isFinite(alpha), "UnequalDirichlet(alpha) needs a finite alpha > 0, got " + alpha);
        require(minSize >= 1, "minSize(minSize) needs minSize >= 1, got " + minSize);
    }

    /** At least 10 examples per client, without self-balancing. */
    public UnequalDirichlet(double alpha) {
        this(alpha, 10, false);
    }

    /** A copy with this least number of examples per client. */
    public UnequalDirichlet minSize(int minSize) {
        return new UnequalDirichlet(alpha, minSize, selfBalancing);
    }

    /** A copy with or without self-balancing. */
    public UnequalDirichlet selfBalancing(boolean selfBalancing) {
        return new UnequalDirichlet(alpha, minSize, selfBalancing);
    }

    /** Splits all examples; {@code sizes} gives only the number of clients, and must be even. */
    @Override
    public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
        Pools.check("UnequalDirichlet(alpha)", labels, sizes);
        IntSummaryStatistics given = Arrays.stream(sizes).summaryStatistics();
        require(
                given.getMax() - given.getMin() <= 1,
                "UnequalDirichlet(alpha) needs to draw the clients' sizes itself, got imbalance(sizes); leave it out,"
                        + " or call dirichlet(alpha)");
        Pools pools = new Pools(labels, random);
        int[] totals =
                IntStream.range(0, Pools.classes(labels)).map(pools::left).toArray();
        int[][] counts = counts(totals, sizes.length, random);
        return IntStream.range(0, sizes.length)
                .mapToObj(i -> take(counts[i], pools))
                .toList();
    }

    private static int[] take(int[] counts, Pools pools) {
        IntStream.Builder examples = IntStream.builder();
        for (int c = 0; c < counts.length; c++) for (int k = 0; k < counts[c]; k++) examples.add(pools.take(c));
        return examples.build().toArray();
    }

    /** The first draw in which all clients are large enough, shape (clients, classes). */
    private int[][] counts(int[] totals, int clients, RandomGenerator random) {
        int examples = Arrays.stream(totals).sum();
        String needs = "UnequalDirichlet(" + alpha + ") needs " + minSize + " examples for each of " + clients
                + " clients, got ";
        require(
                (long) minSize * clients <= examples,
                needs + examples + " in all; use fewer clients or a lower minSize");
        long draws = Math.max(1, Math.min(MOST_DRAWS, MOST_SHARES / clients / totals.length));
        for (int k = 0; k < draws; k++) {
            int[][] counts = draw(totals, clients, (double) examples / clients, random);
            if (Arrays.stream(counts).allMatch(own -> Arrays.stream(own).sum() >= minSize)) return counts;
        }
        throw new IllegalArgumentException(needs + "a smaller client in each of " + draws
                + " draws; use a larger alpha, fewer clients, a lower minSize or dirichlet(alpha)");
    }

    private int[][] draw(int[] totals, int clients, double average, RandomGenerator random) {
        int[][] counts = new int[clients][totals.length];
        int[] sizes = new int[clients];
        for (int c = 0; c < totals.length; c++) {
            if (totals[c] == 0) continue;
            double[] logs = Dirichlet.logs(alpha, clients, random); // (1)
            for (int i = 0; selfBalancing && i < clients; i++)
                if (sizes[i] >= average) logs[i] = Double.NEGATIVE_INFINITY;
            double largest = Arrays.stream(logs).max().orElseThrow(), sum = 0;
            double[] cumulative = new double[clients];
            for (int i = 0; i < clients; i++) {
                sum += Math.exp(logs[i] - largest);
                cumulative[i] = sum;
            }
            int dealt = 0;
            for (int i = 0; i < clients; i++) {
                counts[i][c] = (int) (cumulative[i] / sum * totals[c]) - dealt;
                dealt += counts[i][c];
                sizes[i] += counts[i][c];
            }
        }
        return counts;
    }
}
