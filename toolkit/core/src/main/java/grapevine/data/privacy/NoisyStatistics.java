package grapevine.data.privacy;

import grapevine.base.NoiseSecret;
import grapevine.core.gradients.Exposure;
import it.unimi.dsi.fastutil.ints.IntArrays;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.math3.special.Erf;

/**
 * Estimates the centre, the spread and the frequent categories of columns with differential privacy, without knowing their
 * ranges. Each of k questions gets the share 1 / k of the Rényi divergence a / (2 m^2) of a Gaussian mechanism.
 *
 * <pre>
 *   centre c:    P(c) ~ prior(c) exp(-e max(rows below c, rows above c)),   e = 2 / (m sqrt(k))      (1)
 *   spread s:    P(s) ~ prior(s) exp(e sum_rows gain(|x - c| / s))                                   (2)
 *   categories:  those whose count + m sqrt(k) z,  z ~ N(0, 1),  a single row can hardly reach        (3)
 * </pre>
 *
 * <p>In (1) and (2), a row changes the exponents of all candidates within a range of e, so the choice has the divergence
 * a e^2 / 8: Cesar, Rogers, <a href="https://arxiv.org/abs/2004.07223">Bounding, Concentrating, and Truncating</a>, ALT
 * 2021. For (3), see Wilkins et al., <a href="https://arxiv.org/abs/2202.01100">Exact Privacy Analysis of the Gaussian
 * Sparse Histogram Mechanism</a>, 2022. If whole clients are protected, the rows of each count as one together.
 */
public final class NoisyStatistics {
    private static final int LEAST = -40, MOST = 63, BITS = 10; // the exponents and the precision of candidates
    private static final int MOST_CATEGORIES = 1000;
    private static final double SHARE_OF_DELTA = 0.01, SURE = 1e6, NEGLIGIBLE = -60;

    /** The candidates in (1), ascending. Round numbers are likelier, so that a value that many rows share is hit exactly. */
    private static final double[]
            CENTRES =
                    IntStream.rangeClosed(LEAST, MOST)
                            .boxed()
                            .flatMapToDouble(exponent -> IntStream.range(1 << BITS, 2 << BITS)
                                    .mapToDouble(k -> Math.scalb((double) k, exponent - BITS)))
                            .flatMap(centre -> centre == Math.scalb(1.0, LEAST)
                                    ? DoubleStream.of(0)
                                    : DoubleStream.of(-centre, centre))
                            .sorted()
                            .toArray(),
            LOG_PRIOR = Arrays.stream(CENTRES).map(NoisyStatistics::logPrior).toArray();

    private final Protection protection;
    private final double[] weights;
    private final boolean byClient;
    private final int questions;
    private final double noise, sharpness, risk, failure; // the last two: of one list of categories, and of all
    private int asked;

    /** The estimates of a mean and a standard deviation. */
    public record Scale(double centre, double spread) {}

    /**
     * Estimates from columns that have so many rows.
     *
     * @param clients of each row; empty if unknown
     * @param scales the number of calls of {@link #scale} that a row takes part in
     * @param lists the same for {@link #frequent}
     */
    public NoisyStatistics(Protection protection, int rows, int[] clients, int scales, int lists) {
        this.protection = protection;
        byClient = protection.clients() > 0 && clients.length > 0;
        Map<Integer, Integer> sizes = new HashMap<>();
        for (int client : clients) sizes.merge(client, 1, Integer::sum);
        weights = IntStream.range(0, rows)
                .mapToDouble(row -> byClient ? 1.0 / sizes.get(clients[row]) : 1)
                .toArray();
        questions = 2 * scales + lists;
        noise = protection.estimateNoise(rows, questions);
        risk = SHARE_OF_DELTA * protection.delta() / Math.max(1, lists);
        failure = risk * lists;
        sharpness = Math.min(SURE, 2 / (noise * Math.sqrt(questions)));
    }

    /** An exposure with what these estimates have cost. */
    public Exposure paidBy(Exposure before) {
        return before.estimated(noise / Math.max(before.changed(), protection.clients() > 0 ? 2 : 1), failure);
    }

    private static double logPrior(double centre) {
        if (centre == 0) return 1;
        int bits = 52 - Math.min(52, Long.numberOfTrailingZeros(Double.doubleToLongBits(centre)));
        return -0.9 * bits - 2 * Math.log1p(Math.abs(Math.getExponent(centre) - 2));
    }

    /** The scale of a column, in which NaN is a gap. The spread is a power of 2, and the centre a multiple of its half. */
    public Scale scale(double[] values) {
        RandomGenerator random = random(values);
        int[] order = IntStream.range(0, values.length)
                .filter(row -> !Double.isNaN(values[row]))
                .toArray();
        IntArrays.unstableSort(order, (a, b) -> Double.compare(values[a], values[b]));
        double centre = centre(values, order, random), spread = spread(values, order, centre, random);
        return new Scale(Math.rint(2 * centre / spread) * spread / 2 + 0.0, spread);
    }

    private double centre(double[] values, int[] order, RandomGenerator random) {
        double[] before = new double[order.length + 1], logs = new double[CENTRES.length];
        for (int k = 0; k < order.length; k++) before[k + 1] = before[k] + weights[order[k]];
        for (int c = 0, below = 0, upTo = 0; c < logs.length; c++) {
            while (below < order.length && values[order[below]] < CENTRES[c]) below++;
            while (upTo < order.length && values[order[upTo]] <= CENTRES[c]) upTo++;
            logs[c] = LOG_PRIOR[c] - sharpness * Math.max(before[below], before[order.length] - before[upTo]); // (1)
        }
        return CENTRES[choose(logs, random)];
    }

    private double spread(double[] values, int[] order, double centre, RandomGenerator random) {
        double[] rows = new double[MOST - LEAST + 1], logs = new double[rows.length]; // by exponent
        for (int row : order)
            if (values[row] != centre) {
                int exponent = Math.getExponent(Math.abs(values[row] - centre) * Math.sqrt(2));
                rows[Math.max(LEAST, Math.min(MOST, exponent)) - LEAST] += weights[row];
            }
        int likeliest = Math.getExponent(Math.max(1, Math.abs(centre) / 4)) - LEAST;
        for (int s = 0; s < logs.length; s++) {
            logs[s] = -0.5 * Math.abs(s - likeliest);
            for (int at = 0; at < rows.length; at++) logs[s] += sharpness * rows[at] * gain(at - s); // (2)
        }
        return Math.scalb(1.0, choose(logs, random) + LEAST);
    }

    /** In [-1/3, 2/3], for a deviation of 2^octaves spreads. Too small a spread does more harm than too large a one. */
    private static double gain(int octaves) {
        double near = Math.exp(-octaves * octaves / 4.0);
        return octaves <= 0 ? near * 2 / 3 : near - 1.0 / 3;
    }

    /** A position, with a probability in proportion to the exponential of its number. */
    private static int choose(double[] logs, RandomGenerator random) {
        double most = Arrays.stream(logs).max().orElseThrow();
        double[] odds = Arrays.stream(logs)
                .map(log -> log - most < NEGLIGIBLE ? 0 : Math.exp(log - most))
                .toArray();
        double rest = random.nextDouble(Arrays.stream(odds).sum());
        int chosen = 0;
        for (int k = 0; k < odds.length && rest >= 0; rest -= odds[k++]) if (odds[k] > 0) chosen = k;
        return chosen;
    }

    /** The frequent ones among the numbers 0, 1, ... of a column, in which NaN is a gap; the most frequent first. */
    public List<Integer> frequent(double[] values) {
        RandomGenerator random = random(values);
        Map<Integer, Double> counts = new TreeMap<>();
        for (int row = 0; row < values.length; row++)
            if (values[row] >= 0) counts.merge((int) values[row], weights[row], Double::sum);
        double deviation = noise * Math.sqrt(questions);
        double z = Math.sqrt(2) * Erf.erfcInv(2 * risk / (byClient ? MOST_CATEGORIES : 1));
        counts.replaceAll((category, count) -> count + deviation * random.nextGaussian()); // (3)
        double least = byClient && noise == 0 ? 0 : 1 + z * deviation;
        return counts.keySet().stream()
                .filter(category -> counts.get(category) > least)
                .sorted(Comparator.comparing(category -> -counts.get(category)))
                .toList();
    }

    /** The same question gets the same answer, and any other independent noise. */
    private RandomGenerator random(double[] values) {
        ByteBuffer bytes = ByteBuffer.allocate(2 * values.length * Double.BYTES);
        bytes.asDoubleBuffer().put(values).put(weights);
        return NoiseSecret.generator(
                "statistic " + asked++ + " of " + questions + " at " + noise, DigestUtils.sha256Hex(bytes.array()));
    }
}
