package grapevine.channel;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.core.Compression;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/**
 * QSGD: rounds each number at random to a multiple of the message's norm divided by {@code levels}, so that it is
 * correct in expectation.
 *
 * <pre>
 *   Q(a)_k = sign(a_k) h floor(|a_k| / h + u_k),    h = ||a|| / s,  u_k uniform in [0, 1)    (1)
 *   E ||Q(a) - a||^2 ≤ min(d / s^2, sqrt(d) / s) ||a||^2                                     (2)
 * </pre>
 *
 * <p>Use it alone for gradients and for uploads to a server. Models on a graph need it inside {@link Choco}. A message
 * has the norm, and for each number a sign and one of the levels 0 to s: 4 bits for s = 7, and 8 bits for s = 127.
 *
 * <pre>{@code Experiment.federated(10, 5).algorithm(new FedAvg()).channel(c -> c.compress(new Qsgd(7)))}</pre>
 *
 * <p>Alistarh, Grubic, Li, Tomioka, Vojnovic, <a href="https://arxiv.org/abs/1610.02132">QSGD: Communication-Efficient
 * SGD via Gradient Quantization and Encoding</a>, NeurIPS 2017. Differs: all levels take the same number of bits; the
 * paper's Elias code is shorter if most of them are 0.
 *
 * @param levels s in (1), >= 1; not the number of bits
 */
public record Qsgd(int levels) implements Compression {

    public Qsgd {
        if (levels < 1) throw new IllegalArgumentException("Qsgd(levels) needs levels >= 1, got " + levels);
    }

    /** Throws an {@link IllegalArgumentException}, since (1) needs random numbers. */
    @Override
    public NDArray sent(NDArray A, NDArray known) {
        throw RandomRows.noGenerator("Qsgd(levels)");
    }

    @Override
    public NDArray sent(NDArray A, NDArray known, IntFunction<RandomGenerator> random) {
        return RandomRows.compressed(A, random, this::round);
    }

    private void round(double[] a, RandomGenerator random) {
        double h = spacing(a);
        if (h == 0) return;
        for (int k = 0; k < a.length; k++)
            a[k] = Math.copySign(h * Math.floor(Math.abs(a[k]) / h + random.nextDouble()), a[k]); // (1)
    }

    private double spacing(double[] a) {
        double squares = 0;
        for (double x : a) squares += x * x;
        return Math.sqrt(squares) / levels;
    }

    private int levelBits() {
        return Integer.SIZE - Integer.numberOfLeadingZeros(levels);
    }

    /** The number gets the other sign or another level. The norm of the rounded row stands for that in (1). */
    @Override
    public NDArray flipped(NDArray message, int place, RandomGenerator random) {
        return RandomRows.compressed(message, row -> random, (a, draws) -> {
            double h = spacing(a);
            int bit = draws.nextInt(levelBits() + 1);
            long level = Math.round(Math.abs(a[place]) / h) ^ (1L << bit);
            a[place] = bit == levelBits() ? -a[place] : Math.copySign(h * level, a[place]);
        });
    }

    @Override
    public long bytes(long width, DataType type, boolean first) {
        return (width * (1 + levelBits()) + Byte.SIZE - 1) / Byte.SIZE + type.getNumOfBytes();
    }

    @Override
    public double squaredError(long width) {
        double ratio = Math.sqrt((double) width) / levels;
        return Math.min(ratio * ratio, ratio); // (2)
    }

    @Override
    public boolean unbiased() {
        return true;
    }
}
