package grapevine.charts.figure;

import grapevine.base.ArrayMath;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The positions of many clients, in the time of a few walks over the graph.
 *
 * <p>Trees grow from client 0 in the middle. Other graphs are unfolded by classical scaling: of the distances to 50
 * landmarks, in links, the two axes count that explain most. Clients at equal distances would stand on top of each
 * other, so each is moved a little at random.
 *
 * <p>Brandes, Pich, <a href="https://doi.org/10.1007/978-3-540-70904-6_6">Eigensolver Methods for Progressive
 * Multidimensional Scaling of Large Data</a>, Graph Drawing 2006.
 */
final class LargeLayout {

    private static final int LANDMARKS = 50;
    private static final int STEPS = 100; // of the power iteration
    private static final double JITTER = 0.005;
    private static final double PIXELS = 1e4; // more digits would only make files larger

    private LargeLayout() {}

    /** A position for each client, in the square from -1 to 1. */
    static double[][] of(List<List<Integer>> neighbors) {
        Walk walk = Walk.from(0, neighbors);
        boolean tree = walk.reached == neighbors.size() && GraphLayout.links(neighbors).length / 2 < walk.reached;
        double[][] places = tree ? tree(walk) : scaled(neighbors);
        for (int axis = 0; axis < 2; axis++) GraphLayout.stretch(places, axis);
        return Arrays.stream(places)
                .map(place -> Arrays.stream(place)
                        .map(x -> Math.rint(x * PIXELS) / PIXELS)
                        .toArray())
                .toArray(double[][]::new);
    }

    /**
     * Visits all clients that can be reached, nearest first.
     *
     * @param order the clients, those reached first
     * @param reached how many were reached
     * @param parent the client before, or -1
     * @param distance in links; one more than the largest for clients that were not reached
     */
    private record Walk(int[] order, int reached, int[] parent, int[] distance) {
        static Walk from(int start, List<List<Integer>> neighbors) {
            int n = neighbors.size(), end = 1;
            int[] order = new int[n], parent = new int[n], distance = new int[n];
            Arrays.fill(distance, -1);
            order[0] = start;
            parent[start] = -1;
            distance[start] = 0;
            for (int head = 0; head < end; head++)
                for (int next : neighbors.get(order[head]))
                    if (distance[next] < 0) {
                        distance[next] = distance[order[head]] + 1;
                        parent[next] = order[head];
                        order[end++] = next;
                    }
            int beyond = distance[order[end - 1]] + 1;
            for (int i = 0; i < n; i++) if (distance[i] < 0) distance[i] = beyond;
            return new Walk(order, end, parent, distance);
        }
    }

    /** Each client has a sector of the circle as wide as it has leaves, and stands in its middle. */
    private static double[][] tree(Walk walk) {
        int n = walk.reached;
        double[] leaves = new double[n], from = new double[n];
        for (int k = n - 1; k >= 0; k--) {
            int client = walk.order[k];
            leaves[client] = Math.max(1, leaves[client]);
            if (k > 0) leaves[walk.parent[client]] += leaves[client];
        }
        double[][] places = new double[n][];
        double[] free = new double[n]; // where the sector of the next child begins
        for (int client : walk.order) {
            int parent = walk.parent[client];
            if (parent >= 0) {
                from[client] = free[client] = free[parent];
                free[parent] += leaves[client];
            }
            double angle = 2 * Math.PI * (from[client] + leaves[client] / 2) / leaves[walk.order[0]];
            places[client] =
                    new double[] {walk.distance[client] * Math.sin(angle), walk.distance[client] * Math.cos(angle)};
        }
        return places;
    }

    private static double[][] scaled(List<List<Integer>> neighbors) {
        int n = neighbors.size(), landmark = 0;
        double[][] C = new double[LANDMARKS][];
        int[] nearest = new int[n]; // distance to a landmark
        Arrays.fill(nearest, n);
        for (int k = 0; k < LANDMARKS; k++) {
            int[] distance = Walk.from(landmark, neighbors).distance;
            for (int i = 0; i < n; i++) nearest[i] = Math.min(nearest[i], distance[i]);
            landmark = IntStream.range(0, n)
                    .reduce((i, j) -> nearest[j] > nearest[i] ? j : i)
                    .orElseThrow();
            C[k] = Arrays.stream(distance).mapToDouble(d -> -0.5 * d * d).toArray();
            double mean = Arrays.stream(C[k]).average().orElseThrow();
            C[k] = Arrays.stream(C[k]).map(c -> c - mean).toArray();
        }
        for (int i = 0; i < n; i++) {
            int client = i;
            double mean =
                    Arrays.stream(C).mapToDouble(row -> row[client]).average().orElseThrow();
            for (double[] row : C) row[i] -= mean;
        }
        double[] x = axis(C, new double[n]), y = axis(C, x);
        Random random = new Random(1);
        return IntStream.range(0, n)
                .mapToObj(i ->
                        new double[] {x[i] + JITTER * random.nextGaussian(), y[i] + JITTER * random.nextGaussian()})
                .toArray(double[][]::new);
    }

    /** The largest principal axis of C that is orthogonal to another, by power iteration; at most 1 from 0. */
    private static double[] axis(double[][] C, double[] other) {
        double[] axis = C[0].clone();
        double square = Math.max(Double.MIN_NORMAL, ArrayMath.dot(other, other));
        for (int step = 0; step < STEPS; step++) {
            double[] next = new double[axis.length];
            for (double[] row : C) ArrayMath.add(next, ArrayMath.dot(row, axis), row);
            ArrayMath.add(next, -ArrayMath.dot(next, other) / square, other);
            double largest = Arrays.stream(next).map(Math::abs).max().orElseThrow();
            axis = Arrays.stream(next)
                    .map(a -> a / Math.max(Double.MIN_NORMAL, largest))
                    .toArray();
        }
        return axis;
    }
}
