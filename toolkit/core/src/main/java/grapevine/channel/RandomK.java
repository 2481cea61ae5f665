package grapevine.channel;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.core.Compression;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/**
 * Random-k: sends a random fraction of a message's numbers, scaled up to be correct in expectation. These are k =
 * ceil(fraction d) of d numbers.
 *
 * <pre>
 *   Q(a)_j = a_j d / k  at k positions, drawn without replacement, and 0 elsewhere    (1)
 *   E ||Q(a) - a||^2 = (d / k - 1) ||a||^2                                            (2)
 * </pre>
 *
 * <p>Use it alone for gradients and for uploads to a server. Models on a graph need it inside {@link Choco}, which
 * removes the factor d / k. Each number is sent with a position of 4 bytes, as in {@link TopK}.
 *
 * <pre>{@code Experiment.ring(8).channel(c -> c.compress(new Choco(new RandomK(0.1), 0.1)))}</pre>
 *
 * <p>Stich, Cordonnier, Jaggi, <a href="https://arxiv.org/abs/1809.07599">Sparsified SGD with Memory</a>, NeurIPS 2018.
 * Their rand_k, which is used with a memory, is the form inside {@link Choco}.
 *
 * @param fraction in (0, 1]
 */
public record RandomK(double fraction) implements Compression {

    public RandomK {
        if (!(fraction > 0 && fraction <= 1))
            throw new IllegalArgumentException("RandomK(fraction) needs 0 < fraction <= 1, got " + fraction);
    }

    /** Throws an {@link IllegalArgumentException}, since (1) needs random numbers. */
    @Override
    public NDArray sent(NDArray A, NDArray known) {
        throw RandomRows.noGenerator("RandomK(fraction)");
    }

    @Override
    public NDArray sent(NDArray A, NDArray known, IntFunction<RandomGenerator> random) {
        return RandomRows.compressed(A, random, this::sparsify);
    }

    /** Selection sampling, which makes all sets of k positions equally likely. */
    private void sparsify(double[] a, RandomGenerator random) {
        long left = count(a.length);
        double scale = (double) a.length / left;
        for (int j = 0; j < a.length; j++) {
            boolean chosen = random.nextInt(a.length - j) < left;
            a[j] = chosen ? a[j] * scale : 0; // (1)
            if (chosen) left--;
        }
    }

    private long count(long width) {
        return new TopK(fraction).count(width);
    }

    @Override
    public long bytes(long width, DataType type, boolean first) {
        return new TopK(fraction).bytes(width, type, false);
    }

    @Override
    public double squaredError(long width) {
        return (double) width / count(width) - 1; // (2)
    }

    @Override
    public boolean unbiased() {
        return true;
    }
}
