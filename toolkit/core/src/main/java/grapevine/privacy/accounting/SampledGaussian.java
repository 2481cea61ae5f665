package grapevine.privacy.accounting;

import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.BinomialDistribution;
import org.apache.commons.math3.util.CombinatoricsUtils;

/**
 * The Gaussian mechanism on a random sample, and a bound on its Rényi divergence of order a.
 *
 * <pre>
 *   L(z) = exp((2 z - 1) / (2 s^2)),   z ~ N(0, s^2)              the likelihood ratio without sampling
 *   D(a) = a / (2 s^2)                                            all are drawn                            (1)
 *   D(a) = log E[(1 - q + q L)^a] / (a - 1)                       Poisson sampling                         (2)
 *   D(a) = log(1 + sum_{j=2..a} C(a, j) q^j B_j) / (a - 1)        without replacement, for a whole a       (3)
 *   B_j  = min(2 E[L^j], 4 sqrt(E[(L - 1)^(2 floor(j/2))] E[(L - 1)^(2 ceil(j/2))]))
 *   D(a) = log int P^a Q^(1 - a) / (a - 1)                        several records differ                   (4)
 *   P = sum_i Binomial(i; added, q) N(i, s^2),   Q = sum_j Binomial(j; removed, q) N(-j, s^2),   or exchanged
 * </pre>
 *
 * <p>(2) is for data sets that differ by adding or removing one record: Mironov, Talwar, Zhang, <a
 * href="https://arxiv.org/abs/1908.10530">Rényi Differential Privacy of the Sampled Gaussian Mechanism</a>, 2019. (3) is
 * for replacing one: Wang, Balle, Kasiviswanathan, <a href="https://arxiv.org/abs/1808.00087">Subsampled Rényi
 * Differential Privacy and Analytical Moments Accountant</a>, AISTATS 2019, Theorem 27 and Corollary 10. (4) is from
 * Schuchardt, Stoian, Kosmala, Günnemann, <a href="https://arxiv.org/abs/2403.04867">Unified Mechanism-Specific
 * Amplification by Subsampling and Group Privacy Amplification</a>, NeurIPS 2024. The expectations
 * are integrated numerically, since their series cancel badly.
 *
 * @param noise s >= 0, the standard deviation of the noise, divided by the most that one record can change the sum
 * @param rate q in (0, 1], the probability that a record is drawn
 * @param fixedSize whether a fixed number is drawn without replacement; otherwise each record is drawn independently
 * @param added the number of records that one data set has and the other lacks, if each is drawn independently
 * @param removed the number that only the other has
 */
public record SampledGaussian(double noise, double rate, boolean fixedSize, int added, int removed) {
    private static final double REACH =
            18; // standard deviations around a peak, beyond which an integrand is negligible
    private static final double STEPS = 4; // of the trapezoidal rule in a standard deviation
    private static final double LEAST_NOISE = 1e-3; // below it, sampling changes the divergence by less than 0.1 %

    private static final double MOST_SHIFT = 200; // in standard deviations; beyond it, (4) takes too long

    /** For data sets that differ in one record. */
    public SampledGaussian(double noise, double rate, boolean fixedSize) {
        this(noise, rate, fixedSize, 1, 0);
    }

    /**
     * A server's sum of updates that are clipped to C. Replacing a client's data changes it by up to 2 C.
     *
     * @param noiseMultiplier in units of C
     */
    public static SampledGaussian ofClients(double noiseMultiplier, double rate) {
        return new SampledGaussian(noiseMultiplier / 2, rate, true);
    }

    /** D(a) for each of these orders > 1; infinite without noise. */
    double[] divergences(double[] orders) {
        double records = (double) added + removed;
        DoubleUnaryOperator whole = order -> order * records * records / (2 * noise * noise); // (1)
        if (rate == 1 || noise < LEAST_NOISE || (records > 1 && records > MOST_SHIFT * noise))
            return Arrays.stream(orders).map(whole).toArray();
        DoubleUnaryOperator logMoment = fixedSize
                ? withoutReplacement(Arrays.stream(orders).max().orElseThrow())
                : records > 1
                        ? ofGroups(Arrays.stream(orders).max().orElseThrow())
                        : order -> logMean(order, u -> order * logMixture(u)); // (2)
        return Arrays.stream(orders)
                .map(order ->
                        Math.max(0, Math.min(whole.applyAsDouble(order), logMoment.applyAsDouble(order) / (order - 1))))
                .toArray();
    }

    /** log(1 - q + q e^u). */
    private double logMixture(double u) {
        return u < 0 ? Math.log1p(rate * Math.expm1(u)) : u + Math.log(rate + (1 - rate) * Math.exp(-u));
    }

    /** The larger of the two logarithms in (4). */
    private DoubleUnaryOperator ofGroups(double largest) {
        int half = (int) ((largest * (added + removed) / noise + REACH) * STEPS);
        double[] p = logDensity(half, added, 1), q = logDensity(half, removed, -1), terms = new double[p.length];
        return order -> DoubleStream.of(order, 1 - order)
                        .map(power -> {
                            Arrays.setAll(terms, k -> power * p[k] + (1 - power) * q[k]);
                            return logSum(terms);
                        })
                        .max()
                        .orElseThrow()
                - Math.log(STEPS * Math.sqrt(2 * Math.PI));
    }

    /** The logarithm of P or Q, up to a constant, on a grid around 0. */
    private double[] logDensity(int half, int records, int sign) {
        double[] odds = IntStream.rangeClosed(0, records)
                .mapToDouble(new BinomialDistribution(null, records, rate)::logProbability)
                .toArray();
        double[] terms = new double[odds.length];
        return IntStream.rangeClosed(-half, half)
                .mapToDouble(k -> {
                    Arrays.setAll(terms, i -> odds[i] - Math.pow(k / STEPS - sign * i / noise, 2) / 2);
                    return logSum(terms);
                })
                .toArray();
    }

    /** The logarithm in (3). It is convex in the order, so a straight line between whole orders lies above it. */
    private DoubleUnaryOperator withoutReplacement(double largest) {
        int most = (int) Math.ceil(largest);
        double[] logCentral = new double[most + 2]; // log E[(L - 1)^k] for even k
        for (int k = 2; k < logCentral.length; k += 2) {
            int power = k;
            logCentral[k] = logMean(k, u -> power * (Math.max(u, 0) + Math.log(-Math.expm1(-Math.abs(u)))));
        }
        double[] logSums = new double[most + 1];
        for (int order = 2; order <= most; order++) {
            DoubleStream.Builder terms = DoubleStream.builder().add(0);
            for (int j = 2; j <= order; j++) {
                double raw = Math.log(2) + j * (j - 1) / (2 * noise * noise);
                double central = Math.log(4) + (logCentral[j - j % 2] + logCentral[j + j % 2]) / 2;
                terms.add(CombinatoricsUtils.binomialCoefficientLog(order, j)
                        + j * Math.log(rate)
                        + Math.min(raw, central));
            }
            logSums[order] = logSum(terms.build().toArray());
        }
        return order -> {
            double below = logSums[(int) order], above = logSums[(int) Math.ceil(order)];
            return below + (order - Math.floor(order)) * (above - below);
        };
    }

    /** log E[exp f(log L)], for an integrand whose mass lies around z = 0 and z = peak. */
    private double logMean(double peak, DoubleUnaryOperator f) {
        double far = peak / noise, gap = Math.max(0, far - 2 * REACH); // in standard deviations
        double[] terms = new double[(int) ((far - gap + 2 * REACH) * STEPS) + 1];
        for (int k = 0; k < terms.length; k++) {
            double x = k / STEPS - REACH;
            if (x > REACH) x += gap;
            terms[k] = f.applyAsDouble(x / noise - 1 / (2 * noise * noise)) - x * x / 2;
        }
        return logSum(terms) - Math.log(STEPS * Math.sqrt(2 * Math.PI));
    }

    private static double logSum(double[] logs) {
        double largest = Arrays.stream(logs).max().orElseThrow();
        return largest
                + Math.log(Arrays.stream(logs).map(x -> Math.exp(x - largest)).sum());
    }
}
