package grapevine.studies.internal.fewshot;

import static grapevine.studies.internal.DoubleVectors.softmax;

import grapevine.base.ArrayMath;
import grapevine.studies.internal.Progress;
import grapevine.studies.internal.experts.Rows;
import java.util.Arrays;

/** The directed graph W from each point to its nearest others, and the assignments to classes that it smooths. */
public final class NeighbourGraph {
    private static final int ITERATIONS = 20;
    private static final double SETTLED = 1e-6;

    private final int[][] neighbours;
    private double spread;

    /** Finds k neighbours of each point, or all others if there are fewer; of equally near ones the first. */
    public NeighbourGraph(double[][] points, int k) {
        int count = Math.min(k, points.length - 1);
        neighbours = new int[points.length][count];
        double[] distances = new double[points.length];
        try (var progress = new Progress("Nearest neighbours", points.length)) {
            for (int p = 0; p < points.length && count > 0; p++) {
                for (int q = 0; q < points.length; q++)
                    distances[q] = q == p ? Double.POSITIVE_INFINITY : ArrayMath.squaredDistance(points[p], points[q]);
                for (int place = 0; place < count; place++) {
                    int nearest = 0;
                    for (int q = 1; q < points.length; q++) if (distances[q] < distances[nearest]) nearest = q;
                    neighbours[p][place] = nearest;
                    spread += distances[nearest] / count / points.length;
                    distances[nearest] = Double.POSITIVE_INFINITY;
                }
                progress.step();
            }
        }
    }

    /** The mean squared distance from a point to its neighbours. */
    double spread() {
        return spread;
    }

    /**
     * Repeats Y = softmax(scores + lambda W Y) until Y has settled, at most 20 times.
     *
     * @param scores for each point and class
     * @param known the classes of the first points, which keep them
     */
    public double[][] assign(double[][] scores, int[] known, double lambda) {
        double[][] Y = new double[scores.length][];
        Arrays.setAll(Y, p -> p < known.length ? Rows.oneHot(known[p], scores[p].length) : softmax(scores[p].clone()));
        for (int k = 0; k < ITERATIONS && lambda > 0; k++) {
            double[][] next = Y.clone();
            for (int p = known.length; p < Y.length; p++) {
                double[] sum = scores[p].clone();
                for (int q : neighbours[p]) ArrayMath.add(sum, lambda, Y[q]);
                next[p] = softmax(sum);
            }
            double change = Rows.largestDifference(Y, next);
            Y = next;
            if (change < SETTLED) break;
        }
        return Y;
    }
}
