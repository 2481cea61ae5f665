package grapevine.algorithms;

import java.util.ArrayList;
import java.util.List;

/**
 * Hierarchical clustering that merges the two clusters with the least mean distance, and stops at the widest gap between
 * two merges.
 *
 * <p>All clients stay in one cluster if that gap is below 0.2 and even the last two groups pull the same way, at a cosine
 * distance below 1. Near an optimum, updates are mostly noise and clients with iid data may still be split.
 *
 * <pre>{@code new Ocfl().clustering(new AverageLinkage())}</pre>
 */
public record AverageLinkage() implements Clustering {
    private static final double NOISE_GAP = 0.2; // sampling noise alone opens narrower gaps

    @Override
    public List<List<Integer>> clusters(double[][] distances) {
        List<List<Integer>> sets = new ArrayList<>(), best = List.of();
        for (int a = 0; a < distances.length; a++) sets.add(List.of(a));
        double last = 0, widestGap = -1;
        while (sets.size() > 1) {
            int one = 0, other = 1;
            double least = Double.POSITIVE_INFINITY;
            for (int a = 0; a < sets.size(); a++)
                for (int b = a + 1; b < sets.size(); b++) {
                    double linkage = linkage(sets.get(a), sets.get(b), distances);
                    if (linkage < least) {
                        least = linkage;
                        one = a;
                        other = b;
                    }
                }
            if (sets.size() < distances.length && least - last > widestGap) {
                widestGap = least - last;
                best = List.copyOf(sets);
            }
            last = least;
            List<Integer> merged = new ArrayList<>(sets.get(one));
            merged.addAll(sets.remove(other));
            sets.set(one, merged);
        }
        boolean alike = widestGap < NOISE_GAP && last < 1;
        return alike || best.isEmpty() ? sets : best;
    }

    private static double linkage(List<Integer> one, List<Integer> other, double[][] distances) {
        double sum = 0;
        for (int a : one) for (int b : other) sum += distances[a][b];
        return sum / one.size() / other.size();
    }
}
