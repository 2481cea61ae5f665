package grapevine.channel;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.types.DataType;
import grapevine.base.Shares;
import grapevine.base.stored.Added;
import grapevine.core.Compression;
import grapevine.machine.rows.FloatRows;
import grapevine.machine.rows.LargestChanges;

/**
 * Sends only the fraction of a message's numbers that changed most since they were last sent, together with their
 * positions. These are k = ceil(fraction d) of d numbers. The other changes add up until they are among the k largest
 * (error feedback). The first message has all numbers. Of equal changes, the first are sent.
 *
 * <pre>
 *   S_t = S_{t-1} + top_k(A_t - S_{t-1})              (1)
 *   A'  = A_t + gamma (W S_t - S_t)                   (2)
 * </pre>
 *
 * <p>(2) applies the same old difference again until the next change arrives, so gamma must be smaller the less is
 * sent; gamma = fraction is safe in practice. With {@code gossipSgd()} this is CHOCO-SGD but for the first message;
 * {@link Choco} compresses that, too.
 *
 * <p>A neighbour that has missed messages, or meets the client for the first time, gets them with the next one, or gets all
 * numbers if that is cheaper. These bytes are counted, and so is one for the acknowledgement if messages can be dropped.
 *
 * <p>Koloskova, Stich, Jaggi, <a href="https://arxiv.org/abs/1902.00340">Decentralized Stochastic Optimization and
 * Gossip Algorithms with Compressed Communication</a>, ICML 2019, Algorithm 1 (CHOCO-gossip).
 *
 * <p>Its relative squared error is at most 1 - k / d.
 *
 * @param fraction in (0, 1]
 * @param gamma in (0, 1]
 * @param feedback whether messages build on earlier ones; if not, each has its k largest numbers, the first too
 */
public record TopK(double fraction, double gamma, @Added("true") boolean feedback) implements Compression {
    private static final int PLACE = Integer.BYTES;

    public TopK {
        if (!(fraction > 0 && fraction <= 1))
            throw new IllegalArgumentException("TopK(fraction) needs 0 < fraction <= 1, got " + fraction);
        if (!(gamma > 0 && gamma <= 1))
            throw new IllegalArgumentException("TopK(fraction, gamma) needs 0 < gamma <= 1, got " + gamma);
    }

    /** With error feedback. */
    public TopK(double fraction, double gamma) {
        this(fraction, gamma, true);
    }

    /** Uses gamma = fraction. */
    public TopK(double fraction) {
        this(fraction, fraction);
    }

    /**
     * A copy with or without error feedback. Switch it off for an algorithm that has its own, and declare its messages as
     * {@code SHARES}, which then arrive as plain top-k. Neighbours that average models still take the step (2).
     */
    public TopK feedback(boolean on) {
        return new TopK(fraction, gamma, on);
    }

    @Override
    public NDArray sent(NDArray A, NDArray known) {
        if (!feedback) return largestChanges(A, A.zerosLike());
        return known == null ? A.duplicate() : largestChanges(A, known);
    }

    private NDArray largestChanges(NDArray A, NDArray known) {
        if (FloatRows.fits(A) && FloatRows.fits(known) && A.getShape().equals(known.getShape()))
            return LargestChanges.applied(A, known, (int) count(A.size(1)));
        NDArray change = A.sub(known).abs();
        int d = (int) change.getShape().get(1), k = (int) count(d);
        NDArray least = change.sort(1).get(":, " + (d - k) + ":" + (d - k + 1));
        NDArray chosen = change.gte(least);
        boolean ties = chosen.toType(DataType.FLOAT64, false).sum().getDouble() > k * A.size(0);
        return NDArrays.where(ties ? first(k, change, least) : chosen, A, known); // (1)
    }

    /** Chooses k changes in each row: those above the least, and the first of those that equal it. */
    private static NDArray first(int k, NDArray change, NDArray least) {
        boolean[] chosen = change.gt(least).toBooleanArray(),
                tied = change.eq(least).toBooleanArray();
        int d = (int) change.size(1);
        for (int row = 0; row < chosen.length; row += d) {
            int left = k;
            for (int at = row; at < row + d; at++) if (chosen[at]) left--;
            for (int at = row; at < row + d && left > 0; at++)
                if (tied[at]) {
                    chosen[at] = true;
                    left--;
                }
        }
        return change.getManager().create(chosen).reshape(change.getShape());
    }

    long count(long width) {
        return Math.max(1, Shares.ceil(fraction, width));
    }

    @Override
    public long bytes(long width, DataType type, boolean first) {
        return first && feedback ? width * type.getNumOfBytes() : count(width) * (type.getNumOfBytes() + PLACE);
    }

    @Override
    public double step() {
        return gamma;
    }

    @Override
    public boolean remembers() {
        return feedback;
    }

    @Override
    public double squaredError(long width) {
        return 1 - (double) count(width) / width;
    }
}
