package grapevine.studies.internal.metainf;

import grapevine.base.Quoted;
import grapevine.studies.internal.Embeddings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.math3.linear.MatrixUtils;
import org.apache.commons.math3.linear.SingularValueDecomposition;
import org.apache.commons.math3.util.MathArrays;

/**
 * The descriptions in one column of the timings. Any description becomes a vector: the logarithms of those {@link
 * Quantities} that the column has, and its embedding.
 */
public final class Descriptions {
    private static final int COMPONENTS = 16, THRESHOLDS = 15, QUANTITIES = 32;
    private static final int SAMPLE = 200; // descriptions that give the components
    private static final double ROUNDING = 1e-6;

    private record Test(ToDoubleFunction<double[]> feature, double threshold) {}

    private final List<String> known, quantities;
    private final Embeddings embeddings;
    private final Map<String, double[]> vectors = new HashMap<>();

    /** Takes a column, and whether its numbers are features. */
    public Descriptions(Collection<String> column, Embeddings embeddings, boolean numbers) {
        this.embeddings = embeddings;
        known = column.stream().distinct().toList();
        quantities = known.stream()
                .flatMap(text -> Quantities.of(text).keySet().stream())
                .distinct()
                .limit(numbers ? QUANTITIES : 0)
                .toList();
    }

    private double[] vector(String description) {
        return vectors.computeIfAbsent(description, text -> {
            Map<String, Double> own = quantities.isEmpty() ? Map.of() : Quantities.of(text);
            if (!quantities.containsAll(own.keySet()))
                throw new IllegalArgumentException(
                        "a description needs its numbers by words that the timings use for one, got \""
                                + Quoted.of(text) + "\"; write it as in \"" + Quoted.of(known.get(0)) + "\"");
            return DoubleStream.concat(
                            quantities.stream().mapToDouble(name -> Math.log1p(own.getOrDefault(name, 0.0))),
                            Arrays.stream(embeddings.of(text)))
                    .toArray();
        });
    }

    double squaredDistance(String one, String other) {
        return Math.pow(MathArrays.distance(vector(one), vector(other)), 2);
    }

    /** The description itself if the column has it, or else the one with the nearest embedding and then numbers. */
    public String nearest(String description) {
        if (known.contains(description)) return description;
        return known.stream()
                .min(Comparator.<String>comparingDouble(
                                text -> MathArrays.distance(embeddings.of(text), embeddings.of(description)))
                        .thenComparingDouble(text -> squaredDistance(text, description)))
                .orElseThrow();
    }

    /**
     * Turns a description into bits for decision trees: whether its quantities, and the principal components of its
     * embedding, exceed some thresholds. No two bits split the column alike.
     */
    public Function<String, int[]> bits() {
        List<ToDoubleFunction<double[]>> features = new ArrayList<>();
        IntStream.range(0, quantities.size()).forEach(k -> features.add(vector -> vector[k]));
        features.addAll(components());
        List<Test> tests = new ArrayList<>();
        Set<BitSet> splits = new HashSet<>();
        for (ToDoubleFunction<double[]> feature : features) {
            double[] values =
                    known.stream().map(this::vector).mapToDouble(feature).toArray();
            for (double threshold : thresholds(values)) {
                BitSet split = new BitSet();
                for (int k = 0; k < values.length; k++)
                    split.set(k, (values[k] > threshold) == (values[0] > threshold));
                if (splits.add(split)) tests.add(new Test(feature, threshold));
            }
        }
        Map<String, int[]> bits = new HashMap<>();
        return description -> bits.computeIfAbsent(description, text -> tests.stream()
                .mapToInt(test -> test.feature().applyAsDouble(vector(text)) > test.threshold() ? 1 : 0)
                .toArray());
    }

    /** The middles between neighbouring values, evenly thinned out. */
    private static double[] thresholds(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        double least = ROUNDING * (sorted[sorted.length - 1] - sorted[0]);
        double[] all = IntStream.range(1, sorted.length)
                .filter(k -> sorted[k] - sorted[k - 1] > least)
                .mapToDouble(k -> (sorted[k] + sorted[k - 1]) / 2)
                .toArray();
        return spread(all.length, THRESHOLDS).mapToDouble(k -> all[k]).toArray();
    }

    /** At most so many of the positions below a size, at equal distances. */
    private static IntStream spread(int size, int most) {
        int count = Math.min(size, most);
        return IntStream.range(0, count).map(k -> (int) ((k + 0.5) * size / count));
    }

    /** The projections of a vector onto the leading singular vectors of the centred embeddings. */
    private List<ToDoubleFunction<double[]>> components() {
        List<double[]> sample =
                spread(known.size(), SAMPLE).mapToObj(k -> vector(known.get(k))).toList();
        int[] varying = IntStream.range(quantities.size(), sample.get(0).length)
                .filter(i -> sample.stream().anyMatch(vector -> vector[i] != sample.get(0)[i]))
                .toArray();
        if (varying.length == 0) return List.of();
        double[][] centred = new double[sample.size()][varying.length];
        for (int c = 0; c < varying.length; c++) {
            int i = varying[c];
            double mean =
                    sample.stream().mapToDouble(vector -> vector[i]).average().orElseThrow();
            for (int k = 0; k < centred.length; k++) centred[k][c] = sample.get(k)[i] - mean;
        }
        var svd = new SingularValueDecomposition(MatrixUtils.createRealMatrix(centred));
        double[] values = svd.getSingularValues();
        return IntStream.range(0, Math.min(COMPONENTS, values.length))
                .filter(c -> values[c] > ROUNDING * values[0])
                .mapToObj(svd.getV()::getColumn)
                .<ToDoubleFunction<double[]>>map(direction -> vector -> {
                    double sum = 0;
                    for (int c = 0; c < varying.length; c++) sum += direction[c] * vector[varying[c]];
                    return sum;
                })
                .toList();
    }
}
