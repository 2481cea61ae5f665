package grapevine.privacy.accounting;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Composes Gaussian mechanisms and converts their Rényi divergences D(a) into epsilon.
 *
 * <pre>
 *   epsilon = min_a  sum D(a) + log(1 - 1/a) - (log delta + log a) / (a - 1)
 * </pre>
 *
 * <p>Balle, Barthe, Gaboardi, Hsu, Sato, <a href="https://arxiv.org/abs/1905.09982">Hypothesis Testing Interpretations
 * and Renyi Differential Privacy</a>, AISTATS 2020, Theorem 21. The orders a are those of Opacus, so that both report the
 * same numbers. It remembers each mechanism's divergences, and is for one thread.
 */
public final class RenyiAccountant {
    /** The usual delta. */
    public static final double DELTA = 1e-5;

    private static final double[] ORDERS = DoubleStream.concat(
                    IntStream.range(11, 110).mapToDouble(tenths -> tenths / 10.0),
                    IntStream.range(12, 64).asDoubleStream())
            .toArray();
    private static final double MOST_NOISE = 1e6, PRECISION = 1e-4;

    private final double[] conversion;
    private final Map<SampledGaussian, double[]> known = new HashMap<>();

    /** For a delta in (0, 1). */
    public RenyiAccountant(double delta) {
        conversion = Arrays.stream(ORDERS)
                .map(a -> Math.log1p(-1 / a) - (Math.log(delta) + Math.log(a)) / (a - 1))
                .toArray();
    }

    /** Epsilon after each of these mechanisms was used so many times; 0 if none was. */
    public double epsilon(Map<SampledGaussian, Long> uses) {
        if (uses.values().stream().allMatch(times -> times == 0)) return 0;
        double[] bounds = conversion.clone();
        uses.forEach((mechanism, times) -> {
            if (times == 0) return;
            double[] once = known.computeIfAbsent(mechanism, unknown -> unknown.divergences(ORDERS));
            for (int k = 0; k < bounds.length; k++) bounds[k] += times * once[k];
        });
        return Math.max(0, Arrays.stream(bounds).min().orElseThrow());
    }

    /**
     * The least noise multiplier, to four digits, with which so many uses stay within epsilon.
     *
     * @param call for the error message
     */
    public double noiseFor(String call, double epsilon, DoubleFunction<SampledGaussian> mechanism, long times) {
        double least = epsilon(Map.of(mechanism.apply(MOST_NOISE), times)), low = 0, high = MOST_NOISE;
        if (!(epsilon > least && epsilon < Double.POSITIVE_INFINITY))
            throw new IllegalArgumentException(call + " needs a finite epsilon > " + Math.ceil(least * 1000) / 1000
                    + ", the least that the accountant can show at this delta, got " + epsilon);
        while (high - low > PRECISION * high) {
            double middle = low == 0 ? high / 8 : Math.sqrt(low * high);
            if (epsilon(Map.of(mechanism.apply(middle), times)) <= epsilon) high = middle;
            else low = middle;
        }
        return high;
    }
}
