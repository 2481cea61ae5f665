package grapevine.data.tables;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Compares the mean features of classes at different sites, to find a class that has two names. */
final class ClassMeans {

    private static final int MAX_FEATURES = 200;

    private final TypedColumn label;
    private final List<TypedColumn> features;
    private final Sites sites;

    ClassMeans(TypedColumn label, List<TypedColumn> features, Sites sites) {
        this.label = label;
        this.features = features.stream()
                .filter(TypedColumn::isNumbers)
                .limit(MAX_FEATURES)
                .toList();
        this.sites = sites;
    }

    /** The class among {@code others} at the sites {@code there} whose rows are most like those of one class here. */
    int nearest(int one, List<Integer> here, List<Integer> others, List<Integer> there) {
        double[] mean = mean(one, here), scales = scales(there);
        return others.stream()
                .min(Comparator.comparingDouble(other -> distance(mean, mean(other, there), scales)))
                .orElseThrow();
    }

    /** For each class here, the one there that is less than half as far as the next; empty unless all have their own. */
    Map<Integer, Integer> pairs(int[] own, List<Integer> here, int[] others, List<Integer> there) {
        double[] scales = scales(there);
        List<double[]> means =
                Arrays.stream(others).mapToObj(other -> mean(other, there)).toList();
        Map<Integer, Integer> pairs = new LinkedHashMap<>();
        for (int one : own) {
            double[] mean = mean(one, here),
                    distances =
                            means.stream()
                                    .mapToDouble(other -> distance(mean, other, scales))
                                    .toArray();
            int best = IntStream.range(0, others.length).reduce(0, (a, b) -> distances[b] < distances[a] ? b : a);
            if (IntStream.range(0, others.length).allMatch(k -> k == best || 2 * distances[best] < distances[k]))
                pairs.put(one, others[best]);
        }
        return Set.copyOf(pairs.values()).size() == own.length ? pairs : Map.of();
    }

    private double[] mean(int one, List<Integer> where) {
        int[] rows = sites.rows(where).filter(row -> label.values[row] == one).toArray();
        return features.stream()
                .mapToDouble(feature -> Arrays.stream(feature.at(rows))
                        .filter(Double::isFinite)
                        .average()
                        .orElse(Double.NaN))
                .toArray();
    }

    private double[] scales(List<Integer> where) {
        return features.stream()
                .mapToDouble(
                        feature -> Scaling.fit(sites.values(feature, where)).deviation())
                .toArray();
    }

    private static double distance(double[] a, double[] b, double[] scales) {
        return Math.sqrt(IntStream.range(0, a.length)
                .mapToDouble(k -> Math.pow((a[k] - b[k]) / scales[k], 2))
                .filter(Double::isFinite)
                .sum());
    }
}
