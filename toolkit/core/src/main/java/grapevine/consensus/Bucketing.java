package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import grapevine.core.traits.IgnoresRowOrder;
import grapevine.machine.rows.RowCopies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Bucketing: the rows are averaged in small random groups, and a robust operator merges the means of the groups.
 *
 * <pre>
 *   y_b   = mean of a_pi(k),  (b - 1) s &lt; k ≤ min(r, b s),  pi a random order    (1)
 *   a_bar = operator(y_1, ..., y_B),    B = ceil(r / s)                          (2)
 * </pre>
 *
 * <p>The means vary s times less than the rows, so the operator no longer mistakes honest clients with unusual data for
 * attackers. But f attackers can spoil f of the B means: it tolerates s times fewer. The order is drawn anew in each
 * exchange, and clients that merge the same rows form the same buckets.
 *
 * <pre>{@code Experiment.federated(25, 25).attack(5, new Mimic()).consensus(new Bucketing(2, new Krum(5)))}</pre>
 *
 * <p>Karimireddy, He, Jaggi, <a href="https://arxiv.org/abs/2006.09365">Byzantine-Robust Learning on Heterogeneous
 * Datasets via Bucketing</a>, ICLR 2022, Algorithm 1.
 *
 * @param size s in (1), >= 1
 * @param operator merges the means; it must treat all rows alike, since a client's own row vanishes in a bucket
 * @param seed determines pi; a run replaces it in each exchange
 */
public record Bucketing(int size, Consensus operator, long seed) implements Consensus, IgnoresRowOrder {

    public Bucketing {
        if (size < 1) throw new IllegalArgumentException("Bucketing(size, operator) needs size >= 1, got " + size);
        if (operator == null
                || !operator.promises().containsAll(Set.of(Promise.MERGES_MODELS, Promise.OWN_LIKE_OTHERS)))
            throw new IllegalArgumentException("Bucketing(size, operator) needs an operator that treats all models"
                    + " alike, got " + operator + "; new CoordinateMedian() is one");
    }

    /** Buckets of {@code size} rows, whose means the operator merges. */
    public Bucketing(int size, Consensus operator) {
        this(size, operator, 0);
    }

    /** Buckets of two, and the median of their means. */
    public Bucketing() {
        this(2, new CoordinateMedian());
    }

    @Override
    public Bucketing seeded(long exchange) {
        return new Bucketing(size, operator.seeded(exchange + 1), seed ^ exchange);
    }

    /** Rejects too few buckets to outvote the attackers. */
    @Override
    public void check(int rows) {
        int buckets = buckets(rows);
        try {
            operator.check(buckets);
        } catch (IllegalArgumentException tooFew) {
            throw new IllegalArgumentException(
                    "Bucketing(" + size + ", operator) needs enough buckets for its operator, got " + buckets + " from "
                            + rows + " rows: " + tooFew.getMessage(),
                    tooFew);
        }
    }

    @Override
    public Set<Promise> promises() {
        Set<Promise> kept = EnumSet.of(
                Promise.MERGES_MODELS, Promise.CONSENSUS_STAYS, Promise.WITHIN_RANGE, Promise.OWN_LIKE_OTHERS);
        kept.retainAll(operator.promises());
        return kept;
    }

    @Override
    public int toleratedAttackers(int rows) {
        int tolerated = operator.toleratedAttackers(buckets(rows)); // each attacker may spoil another bucket
        return tolerated < buckets(rows) ? tolerated : rows;
    }

    private int buckets(int rows) {
        return (rows - 1) / size + 1;
    }

    @Override
    public boolean usesWeights() {
        return operator.usesWeights();
    }

    @Override
    public NDList merge(NDList parts, NDArray weights) {
        int[] pi = shuffled(parts.head());
        NDArray counts = sums(weights.onesLike(), pi);
        NDList means = new NDList(
                parts.stream().map(part -> sums(part, pi).div(counts)).toList()); // (1)
        return operator.merge(means, sums(weights, pi)); // (2)
    }

    /**
     * pi for all clients, as positions among their g r rows. The rows are first sorted along a random direction, since
     * each client lists them in another order.
     */
    private int[] shuffled(NDArray part) {
        RandomGenerator random = new SplittableRandom(seed);
        int r = (int) part.getShape().get(1);
        double[] direction = random.doubles(part.getShape().get(2), -1, 1).toArray();
        NDArray along = part.mul(part.getManager().create(direction).toType(part.getDataType(), false))
                .sum(new int[] {2});
        int[] sorted =
                Near.finite(along).argSort(1).toType(DataType.INT32, false).toIntArray();
        List<Integer> order = new ArrayList<>(IntStream.range(0, r).boxed().toList());
        Collections.shuffle(order, new Random(random.nextLong()));
        return IntStream.range(0, sorted.length)
                .map(k -> k - k % r + sorted[k - k % r + order.get(k % r)])
                .toArray();
    }

    /** The sum of each bucket, shape (g, B, p); the last one may have fewer rows. */
    private NDArray sums(NDArray part, int[] pi) {
        long g = part.getShape().get(0), r = part.getShape().get(1), full = r / size * size;
        NDArray rows = RowCopies.gathered(part.reshape(g * r, -1), pi, part.getManager())
                .reshape(g, r, -1);
        if (full == 0) return rows.sum(new int[] {1}, true);
        NDArray sums = rows.get(":, :" + full).reshape(g, r / size, size, -1).sum(new int[] {2});
        return full == r ? sums : sums.concat(rows.get(":, " + full + ":").sum(new int[] {1}, true), 1);
    }
}
