package grapevine.graph;

import static grapevine.fixtures.SmallTasks.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.fixtures.SmallTasks;
import grapevine.tasks.Agreement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Random regular graphs, Epidemic Learning, the one-peer exponential graph, and spanning trees. */
class SampledGraphsTest {

    private static double[][] models(Experiment experiment, int rounds) {
        int n = experiment.topology().clients();
        double[] squares = IntStream.range(0, n).mapToDouble(i -> i * i).toArray();
        try (Run run = experiment.task(Agreement.from(squares)).run(rounds)) {
            return run.models();
        }
    }

    @Test
    void everyClientOfARandomRegularGraphHasTheDegree() {
        for (int n = 2; n <= 12; n++)
            for (int degree = 1 + n % 2; degree < n; degree += 1 + n % 2) {
                Topology graph = Topology.randomRegular(n, degree, n);
                assertTrue(graph.symmetric());
                for (int i = 0; i < n; i++) assertEquals(degree, graph.degree(i), graph.toString());
            }
        assertEquals(Topology.randomRegular(20, 3, 1), Topology.randomRegular(20, 3, 1));
        assertNotEquals(
                Topology.randomRegular(20, 3, 1).neighbors(),
                Topology.randomRegular(20, 3, 2).neighbors());
    }

    /** Six clients of degree 2 form one of 60 hexagons, or one of 10 pairs of triangles. */
    @Test
    void allRegularGraphsAreEquallyLikely() {
        Map<List<List<Integer>>, Integer> seen = new HashMap<>();
        SplittableRandom random = new SplittableRandom(0);
        for (int t = 0; t < 7000; t++)
            seen.merge(new RandomRegular(2).at(t, Topology.complete(6), random).neighbors(), 1, Integer::sum);
        assertEquals(70, seen.size());
        double chiSquare = seen.values().stream()
                .mapToDouble(k -> (k - 100.0) * (k - 100) / 100)
                .sum();
        assertTrue(chiSquare < 111, "chi-square " + chiSquare); // 69 degrees, p = 0.001
    }

    /** Friedman's theorem: the second eigenvalue of the adjacency matrix tends to 2 sqrt(degree - 1). */
    @Test
    void aRandomRegularGraphHasTheSpectralGapOfTheory() {
        double gap = MixingMatrix.metropolis(Topology.randomRegular(300, 4, 0)).spectralGap();
        assertEquals(1 - (1 + 2 * Math.sqrt(3)) / 5, gap, 0.02);
    }

    /** De Vos et al.: a round multiplies the expected spread by alpha_s (EL-Oracle) or beta_s (EL-Local). */
    @Test
    void aRoundOfEpidemicLearningShrinksTheSpreadAsTheorySays() {
        double n = 10, s = 3;
        double alpha = (1 - s / (n - 1)) / (s + 1), beta = (1 - Math.pow(1 - s / (n - 1), n)) / s - 1 / (n - 1);
        assertEquals(alpha, contraction(new RandomRegular(3)), 0.006);
        assertEquals(beta, contraction(new EpidemicLearning(3)), 0.006);
    }

    /** The mean of ||W x - mean||^2 / ||x - mean||^2 on ten clients, one of which is at 1. */
    private static double contraction(GraphSchedule graphs) {
        SplittableRandom random = new SplittableRandom(1);
        Topology all = Topology.complete(10);
        double sum = 0;
        for (int t = 0; t < 3000; t++) {
            double[][] W = graphs.weights()
                    .orElse(new MetropolisWeights())
                    .on(graphs.at(t, all, random), () -> null)
                    .weights();
            double mean = SmallTasks.mean(W)[0];
            for (double[] row : W) sum += (row[0] - mean) * (row[0] - mean) / 0.9;
        }
        return sum / 3000;
    }

    @Test
    void inEpidemicLearningEachClientSendsToAsManyNeighboursAndAllAgree() {
        Topology torus = Topology.torus(3, 4), drawn = new EpidemicLearning(2).at(0, torus, new SplittableRandom(0));
        for (int i = 0; i < 12; i++) {
            assertEquals(2, drawn.listeners().get(i).size());
            assertTrue(torus.listeners().get(i).containsAll(drawn.listeners().get(i)));
        }
        double[][] after = models(Experiment.on(torus).graphs(new EpidemicLearning(2)), 100);
        assertTrue(SmallTasks.farthest(after, after[0]) < 1e-9);
    }

    @Test
    void onePeerPerRoundGivesTheExactMeanOfAPowerOfTwoAndApproachesThatOfOthers() {
        Experiment eight = Experiment.on(Topology.directedExponential(8)).graphs(new OnePeerExponential());
        assertTrue(SmallTasks.farthest(models(eight, 2), new double[] {17.5}) > 1);
        assertEquals(0, SmallTasks.farthest(models(eight, 3), new double[] {17.5}));
        Experiment five = Experiment.complete(5).graphs(new OnePeerExponential());
        assertTrue(SmallTasks.farthest(models(five, 3), new double[] {6}) > 0.1);
        assertArrayEquals(new double[] {6}, models(five, 60)[2], 1e-9);
    }

    @Test
    void aSpanningTreeKeepsTheDistancesFromClientZero() {
        Topology torus = Topology.torus(3, 4), tree = torus.spanningTree();
        assertEquals(2 * 11, tree.links());
        assertEquals(torus.distances(0), tree.distances(0));
        for (int i = 0; i < 12; i++) assertTrue(torus.neighbors(i).containsAll(tree.neighbors(i)));
        assertTrue(tree.acyclic() && Topology.of(new int[][] {{0, 1}, {2, 3}}).acyclic());
        assertFalse(Topology.of(new int[][] {{0, 1}, {1, 2}, {2, 0}, {3, 4}}).acyclic());
        assertFalse(Topology.directed(new int[] {0, 1}).acyclic());
    }

    @Test
    void graphsThatCannotBeAreRefused() {
        refused(
                "randomRegular(clients, degree, seed) needs an even degree or an even number of clients, got degree 3"
                        + " for 5 clients",
                () -> Topology.randomRegular(5, 3, 0));
        refused(
                "RandomRegular(degree) needs 1 <= degree < clients, got degree 4 for 4 clients",
                () -> models(Experiment.complete(4).graphs(new RandomRegular(4)), 1));
        refused(
                "RandomRegular(degree) needs clients that can all reach each other, got Topology.ring(8); use"
                        + " complete(8)",
                () -> models(Experiment.ring(8).graphs(new RandomRegular(2)), 1));
        refused(
                "EpidemicLearning(3) needs clients with at least 3 neighbours to draw from, got 2 in Topology.ring(8);"
                        + " use complete(clients)",
                () -> models(Experiment.ring(8).graphs(new EpidemicLearning(3)), 1));
        refused(
                "OnePeerExponential() needs links over 1, 2, 4, ... places, got Topology.ring(8);"
                        + " Topology.exponential(8) has them",
                () -> models(Experiment.ring(8).graphs(new OnePeerExponential()), 1));
    }
}
