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
    private static final int LEAST = -40, MOST = 63; // the exponents of candidates
    private static final int MOST_CATEGORIES = 1000;
    private static final double SHARE_OF_DELTA = 0.01, SURE = 1e6, NEGLIGIBLE = -60;

    /** The logarithm by which each further bit makes a centre less likely, and the share of a range that its middle has. */
    private static final double PER_BIT = -0.9, OF_MIDDLE = 1 - 2 * Math.exp(PER_BIT);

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

    /** The scale of a column, in which NaN is a gap. The spread is a power of 2, and the centre a multiple of its half. */
    public Scale scale(double[] values) {
        RandomGenerator random = random(values);
        int[] order = IntStream.range(0, values.length)
                .filter(row -> !Double.isNaN(values[row]))
                .toArray();
        IntArrays.unstableSort(order, (a, b) -> Double.compare(values[a], values[b]));
        double centre = new Median(values, order, random).draw(), spread = spread(values, order, centre, random);
        return new Scale(Math.rint(2 * centre / spread) * spread / 2 + 0.0, spread);
    }

    /** The choice (1) among all numbers. Round ones are likelier, so that a value that many rows share is hit exactly. */
    private final class Median {
        private final double[] sorted, before; // the values, and the weight of those before each
        private final RandomGenerator random;
        private double chosen, highest = Double.NEGATIVE_INFINITY;

        Median(double[] values, int[] order, RandomGenerator random) {
            this.random = random;
            sorted = IntStream.of(order).mapToDouble(row -> values[row] + 0.0).toArray();
            before = new double[order.length + 1];
            for (int k = 0; k < order.length; k++) before[k + 1] = before[k] + weights[order[k]];
        }

        double draw() {
            offer(0, 1);
            for (int exponent = LEAST; exponent <= MOST; exponent++) {
                double low = Math.scalb(1.0, exponent), prior = -2 * Math.log1p(Math.abs(exponent - 2));
                offer(low, prior);
                offer(-low, prior);
                offerBetween(low, 2 * low, prior + PER_BIT);
                offerBetween(-2 * low, -low, prior + PER_BIT);
            }
            return chosen;
        }

        /** @param prior that of the middle */
        private void offerBetween(double low, double high, double prior) {
            double middle = (low + high) / 2;
            int from = below(Math.nextUp(low)), to = below(high);
            if (middle == low || middle == high || exponent(from, to) < 2 * NEGLIGIBLE) return;
            if (from == to) { // all numbers in the range have the same rows below them
                while (random.nextDouble() > OF_MIDDLE) {
                    if (random.nextBoolean()) low = middle;
                    else high = middle;
                    middle = (low + high) / 2;
                }
                compete(middle, prior - Math.log(OF_MIDDLE) + exponent(from, to));
                return;
            }
            offer(middle, prior);
            offerBetween(low, middle, prior + PER_BIT);
            offerBetween(middle, high, prior + PER_BIT);
        }

        private void offer(double centre, double prior) {
            compete(centre, prior + exponent(below(centre), below(Math.nextUp(centre))));
        }

        /** That of (1) beside the one of a perfect centre, if the rows before a position are below, and from one on above. */
        private double exponent(int from, int to) {
            double all = before[sorted.length];
            return -sharpness * (Math.max(before[from], all - before[to]) - all / 2);
        }

        /** The highest sum of a logarithm and Gumbel noise wins with a probability in proportion to the exponential. */
        private void compete(double centre, double logarithm) {
            double noisy = logarithm - Math.log(random.nextExponential());
            if (noisy <= highest) return;
            highest = noisy;
            chosen = centre;
        }

        private int below(double value) {
            int low = 0;
            for (int high = sorted.length; low < high; ) {
                int middle = (low + high) >>> 1;
                if (sorted[middle] < value) low = middle + 1;
                else high = middle;
            }
            return low;
        }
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

    /**
     * The categories of a column that may be named.
     *
     * @param named the most frequent first
     * @param share of all rows that they have, about
     */
    public record Categories(List<Integer> named, double share) {}

    /** The frequent ones among the numbers 0, 1, ... of a column, in which NaN is a gap. */
    public Categories frequent(double[] values) {
        RandomGenerator random = random(values);
        Map<Integer, Double> counts = new TreeMap<>();
        for (int row = 0; row < values.length; row++)
            if (values[row] >= 0) counts.merge((int) values[row], weights[row], Double::sum);
        counts.replaceAll((category, count) -> count + deviation() * random.nextGaussian()); // (3)
        double least = least(deviation());
        List<Integer> named = counts.keySet().stream()
                .filter(category -> counts.get(category) > least)
                .sorted(Comparator.comparingDouble(category -> -counts.get(category)))
                .toList();
        return new Categories(
                named,
                named.stream().mapToDouble(counts::get).sum()
                        / Arrays.stream(weights).sum());
    }

    private double deviation() {
        return noise * Math.sqrt(questions);
    }

    /** The noisy count that a single row or client can hardly reach. */
    private double least(double deviation) {
        double z = Math.sqrt(2) * Erf.erfcInv(2 * risk / (byClient ? MOST_CATEGORIES : 1));
        return byClient && noise == 0 ? 0 : 1 + z * deviation;
    }

    /**
     * Those of the user's corrections that concern many rows, or many clients if these are protected. It counts as a list.
     *
     * @param cells for each correction, the number of cells that it has changed at each site
     * @param columns the number of corrections that one row may have
     */
    public <T> List<T> frequent(Map<T, Map<String, Integer>> cells, int columns) {
        double[] counts = cells.values().stream()
                .mapToDouble(sites -> byClient
                        ? sites.size()
                        : sites.values().stream().mapToInt(count -> count).sum())
                .toArray();
        RandomGenerator random = random(counts);
        double deviation = deviation() * Math.sqrt(byClient ? counts.length : columns);
        List<T> all = List.copyOf(cells.keySet());
        return IntStream.range(0, counts.length)
                .filter(k -> counts[k] + deviation * random.nextGaussian() > least(deviation))
                .mapToObj(all::get)
                .toList();
    }

    /** The same question gets the same answer, and any other independent noise. */
    private RandomGenerator random(double[] values) {
        ByteBuffer bytes = ByteBuffer.allocate((values.length + weights.length) * Double.BYTES);
        bytes.asDoubleBuffer().put(values).put(weights);
        return NoiseSecret.generator(
                "statistic " + asked++ + " of " + questions + " at " + noise, DigestUtils.sha256Hex(bytes.array()));
    }
}
