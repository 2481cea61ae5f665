package grapevine.charts.figure;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jgrapht.Graph;
import org.jgrapht.alg.drawing.CircularLayoutAlgorithm2D;
import org.jgrapht.alg.drawing.FRLayoutAlgorithm2D;
import org.jgrapht.alg.drawing.model.Box2D;
import org.jgrapht.alg.drawing.model.MapLayoutModel2D;
import org.jgrapht.alg.drawing.model.Point2D;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleGraph;

/** The positions of the clients in a drawing, in the square from -1 to 1, computed by JGraphT. */
public final class GraphLayout {

    private static final int MOST = 10_000;
    public static final int FEW = 200; // clients that forces can lay out in a blink
    private static final int STEPS = 800;
    private static final double SPREAD = 0.3;
    private static final long SEED = 1;

    private GraphLayout() {}

    /** A position for each client. */
    public static double[][] of(List<List<Integer>> neighbors) {
        requireSize(neighbors);
        boolean circle = isCircle(neighbors);
        if (neighbors.size() > FEW && !circle) return LargeLayout.of(neighbors);
        Graph<Integer, DefaultEdge> graph = new SimpleGraph<>(DefaultEdge.class);
        for (int client = 0; client < neighbors.size(); client++) graph.addVertex(client);
        int[] ends = links(neighbors);
        for (int i = 0; i < ends.length; i += 2) graph.addEdge(ends[i], ends[i + 1]);
        MapLayoutModel2D<Integer> model = new MapLayoutModel2D<>(Box2D.of(-1, -1, 2, 2));
        if (circle) new CircularLayoutAlgorithm2D<Integer, DefaultEdge>(1).layout(graph, model);
        else new FRLayoutAlgorithm2D<Integer, DefaultEdge>(STEPS, SPREAD, new Random(SEED)).layout(graph, model);
        double[][] places = new double[neighbors.size()][];
        for (int client = 0; client < places.length; client++) {
            Point2D place = model.get(client);
            // JGraphT's circle begins at the right and goes up; here client 0 is at the top and 1 to its right
            places[client] =
                    circle ? new double[] {place.getY(), place.getX()} : new double[] {place.getX(), place.getY()};
        }
        for (int axis = 0; axis < 2 && !circle; axis++) stretch(places, axis);
        return places;
    }

    /** The two ends of every link, one link after the other, each link once. */
    public static int[] links(List<List<Integer>> neighbors) {
        requireSize(neighbors);
        return IntStream.range(0, neighbors.size())
                .boxed()
                .flatMapToInt(client -> neighbors.get(client).stream()
                        .filter(other -> other > client || !neighbors.get(other).contains(client))
                        .flatMapToInt(other -> IntStream.of(client, other)))
                .toArray();
    }

    /** Whether every link goes both ways. */
    public static boolean isSymmetric(List<List<Integer>> neighbors) {
        return IntStream.range(0, neighbors.size()).allMatch(client -> neighbors.get(client).stream()
                .allMatch(other -> neighbors.get(other).contains(client)));
    }

    /** Whether the clients stand on a circle: all have the same number of neighbours, and they or these are few. */
    public static boolean isCircle(List<List<Integer>> neighbors) {
        return neighbors.stream().mapToInt(List::size).distinct().count() == 1
                && (neighbors.size() <= FEW || neighbors.get(0).size() <= 2);
    }

    /** Moves the clients along one axis until they fill the square. */
    static void stretch(double[][] places, int axis) {
        Range ends = Range.exactly(
                Stream.of(places).mapToDouble(place -> place[axis]).toArray());
        for (double[] place : places) place[axis] = 2 * (place[axis] - ends.low()) / (ends.high() - ends.low()) - 1;
    }

    private static void requireSize(List<List<Integer>> neighbors) {
        if (neighbors.size() > MOST)
            throw new IllegalArgumentException("a drawing of a graph needs at most " + MOST + " clients, got "
                    + neighbors.size() + "; topology().degree(i) and distances(i) describe larger ones");
    }
}
