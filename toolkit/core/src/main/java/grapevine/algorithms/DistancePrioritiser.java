package grapevine.algorithms;

import static grapevine.base.Records.require;

import grapevine.base.ArrayMath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Chooses which of many received layers a client of {@link Bristle} tests, by their distance to its own.
 *
 * <pre>
 *   from the nearest, the middle and the farthest third, it draws
 *   (1 - alpha)^2 beta,    2 alpha (1 - alpha) beta,    alpha^2 beta      layers, each number rounded       (1)
 * </pre>
 *
 * <p>Near layers are seldom harmful, and distant ones may know other classes. A client that receives at most beta layers
 * tests all. A third that is too small is taken whole.
 *
 * <pre>{@code new Bristle(0.1).prioritiser(new DistancePrioritiser(10, 0.4))}</pre>
 *
 * @param layers beta in (1), >= 2
 * @param exploration alpha in (1), from 0 (only near layers) to 1 (only distant ones)
 */
public record DistancePrioritiser(int layers, double exploration) {

    public DistancePrioritiser {
        require(layers >= 2, "DistancePrioritiser(layers) needs layers >= 2, got " + layers);
        require(
                exploration >= 0 && exploration <= 1,
                "DistancePrioritiser(exploration) needs 0 <= exploration <= 1, got " + exploration);
    }

    /** Uses the values of the authors' code: 10 layers and exploration 0.4. */
    public DistancePrioritiser() {
        this(10, 0.4);
    }

    /** The positions of the chosen layers, in ascending order. */
    int[] choose(double[] own, List<double[]> received, RandomGenerator random) {
        int r = received.size();
        if (r <= layers) return IntStream.range(0, r).toArray();
        double[] distance = received.stream()
                .mapToDouble(other -> ArrayMath.squaredDistance(own, other))
                .toArray();
        List<Integer> nearestFirst = IntStream.range(0, r)
                .boxed()
                .sorted(Comparator.comparingDouble(k -> distance[k]))
                .toList();
        double a = exploration;
        double[] shares = {(1 - a) * (1 - a), 2 * a * (1 - a), a * a}; // (1)
        int[] borders = {0, r / 3, r - r / 3, r};
        IntStream.Builder chosen = IntStream.builder();
        for (int third = 0; third < 3; third++) {
            List<Integer> left = new ArrayList<>(nearestFirst.subList(borders[third], borders[third + 1]));
            for (long k = Math.round(shares[third] * layers); k > 0 && !left.isEmpty(); k--)
                chosen.add(left.remove(/* index */ random.nextInt(left.size())));
        }
        return chosen.build().sorted().toArray();
    }
}
