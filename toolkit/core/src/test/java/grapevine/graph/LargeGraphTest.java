package grapevine.graph;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import grapevine.fixtures.TestSize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Theory of graphs too large for dense matrices; small ones are computed both ways. */
class LargeGraphTest {

    /** Random circles on top of each other; nearly all clients have two neighbours in each. */
    private static Topology random(int n, int circles) {
        List<Integer> clients = new ArrayList<>(IntStream.range(0, n).boxed().toList());
        Random random = new Random(1);
        int[][] links = IntStream.range(0, circles)
                .boxed()
                .flatMap(circle -> {
                    Collections.shuffle(clients, random);
                    List<Integer> order = List.copyOf(clients);
                    return IntStream.range(0, n).mapToObj(i -> new int[] {order.get(i), order.get((i + 1) % n)});
                })
                .toArray(int[][]::new);
        return Topology.of(links);
    }

    private static double gap(Topology graph) {
        return MixingMatrix.metropolis(graph).spectralGap();
    }

    @Test
    @Tag("slow")
    void spectralGapsOfLargeSymmetricGraphsAreThoseOfTheClosedForms() {
        // of a torus, waves along the longer side agree last: 1 - (3 + 2 cos(2 pi / 200)) / 5
        assertEquals(0.8 * Math.pow(Math.sin(Math.PI / 200), 2), gap(Topology.torus(100, 200)), 1e-15);
        assertEquals(2.0 / (1 + 14), gap(Topology.hypercube(14)), 1e-12);
        assertEquals(1, gap(Topology.complete(1100)), 1e-12);
        double ring = 4 / 3.0 * Math.pow(Math.sin(Math.PI / 200_000), 2); // 3.3e-10
        assertEquals(ring, gap(Topology.ring(200_000)), 1e-8 * ring);
        // Ying et al. 2021, Proposition 1
        MixingMatrix oneWay = MixingMatrix.columnStochastic(Topology.directedExponential(1 << 11));
        assertEquals(2.0 / (1 + 11), oneWay.spectralGap(), 1e-12);
    }

    @Test
    void randomRegularGraphsAreNearlyRamanujan() {
        // lambda_2 of the adjacency matrix is near 2 sqrt(d - 1): Friedman 2008; W = (A + I) / (d + 1)
        for (int d : new int[] {4, 8}) {
            double theory = (d - 2 * Math.sqrt(d - 1)) / (d + 1);
            assertEquals(theory, gap(random(10_000, d / 2)), 0.01 * theory, "d = " + d);
        }
    }

    @Test
    @Tag("slow")
    void iterationAndAllEigenvaluesGiveTheSameGap() {
        Topology graph = random(200, 2);
        double[] samples = IntStream.rangeClosed(1, 200).asDoubleStream().toArray();
        for (MixingMatrix W : List.of(
                MixingMatrix.metropolis(random(TestSize.LONG ? 500 : 200, 2)),
                MixingMatrix.dataScaled(graph, samples),
                MixingMatrix.columnStochastic(Topology.directedExponential(200)),
                MixingMatrix.metropolis(Topology.grid(10, 20)),
                MixingMatrix.server(Topology.federated(200, 200), samples))) {
            double gap = W.denseGap();
            assertEquals(gap, W.iteratedGap(), 1e-3 * gap, W.topology().name());
            assertEquals(
                    gap,
                    Arnoldi.gap(W.topology().clients(), W.deflatedProduct()).orElseThrow(),
                    1e-3 * gap);
        }
        Topology apart = Topology.of(new int[][] {{0, 1}, {1, 2}, {2, 0}, {3, 199}, {4, 5}});
        assertEquals(0, MixingMatrix.metropolis(apart).iteratedGap(), 1e-12);
    }

    @Test
    void weightsThatAreReversibleButNotSymmetricHaveTheirExactGapByIteration() {
        for (Topology graph : List.of(Topology.grid(11, 10), Topology.tree(110, 3), Topology.erdosRenyi(110, 0.1, 1)))
            for (MixingMatrix W : List.of(MixingMatrix.uniform(graph), MixingMatrix.columnStochastic(graph))) {
                assertFalse(W.symmetric());
                UnaryOperator<double[]> product =
                        ReversibleWeights.deflatedProduct(W).orElseThrow();
                assertEquals(W.denseGap(), Lanczos.gap(110, product).orElseThrow(), 1e-12, W.toString());
            }
    }

    @Test
    void weightsThatPreferOneWayRoundACycleAreNotReversible() {
        double[][] forward = {{0.5, 0.3, 0.2}, {0.2, 0.5, 0.3}, {0.3, 0.2, 0.5}};
        for (MixingMatrix W : List.of(
                MixingMatrix.of(Topology.complete(3), forward),
                MixingMatrix.columnStochastic(Topology.directedExponential(8))))
            assertEquals(Optional.empty(), ReversibleWeights.deflatedProduct(W));
    }

    /** Also where eigenvalues crowd, repeat or are few, and where the graph falls apart. */
    @Test
    @Tag("slow")
    void aboveAHundredClientsTheGapAndTheConnectivityAreStillExact() {
        for (int seed = 0; seed < (TestSize.LONG ? 20 : 2); seed++) {
            int n = 101 + 13 * seed;
            for (Topology graph : List.of(
                    Topology.grid(1, n),
                    Topology.grid(11, 10 + seed),
                    Topology.star(n),
                    Topology.tree(n, 2 + seed),
                    Topology.complete(n),
                    Topology.ring(n),
                    Topology.erdosRenyi(n, 0.1, seed),
                    Topology.of(n, new int[][] {{0, 1}, {1, 2}, {5, 6}}))) {
                MixingMatrix W = MixingMatrix.metropolis(graph);
                assertEquals(W.denseGap(), W.spectralGap(), 1e-12, graph.name());
                assertEquals(
                        Laplacian.eigenvalues(Laplacian.unit("", graph))[1],
                        graph.algebraicConnectivity(),
                        1e-10,
                        graph.name());
            }
        }
    }

    /** A path's Laplacian has the eigenvalues 2 - 2 cos(k pi / n), and Metropolis gives each link the weight 1/3. */
    @Test
    void aPathOfAThousandHasItsKnownGap() {
        double expected = (2 - 2 * Math.cos(Math.PI / 1000)) / 3;
        assertEquals(expected, MixingMatrix.metropolis(Topology.grid(1, 1000)).spectralGap(), 1e-13);
    }

    @Test
    void closedFormsAndAllEigenvaluesGiveTheSameGap() {
        for (MixingMatrix W : List.of(
                MixingMatrix.metropolis(Topology.ring(20)),
                MixingMatrix.uniform(Topology.twoHopRing(21)).lazy(),
                MixingMatrix.metropolis(Topology.torus(4, 6)),
                MixingMatrix.metropolis(Topology.torus(7, 3)),
                MixingMatrix.metropolis(Topology.hypercube(5)),
                MixingMatrix.columnStochastic(Topology.directedRing(9)),
                MixingMatrix.columnStochastic(Topology.directedExponential(11))))
            assertEquals(W.spectralGap(), Circulant.gap(W).orElseThrow(), 1e-12, W.toString());
    }

    @Test
    void closedFormsAreForWeightsThatLookTheSameFromEachClient() {
        assertEquals(OptionalDouble.empty(), Circulant.gap(MixingMatrix.metropolis(Topology.grid(4, 6))));
        double[][] ring = MixingMatrix.metropolis(Topology.ring(6)).weights();
        ring[3] = new double[] {0, 0, 0.25, 0.5, 0.25, 0};
        assertEquals(OptionalDouble.empty(), Circulant.gap(MixingMatrix.of(Topology.ring(6), ring)));
    }

    @Test
    void theProductWithoutAFullMatrixIsTheSame() {
        MixingMatrix W = MixingMatrix.dataScaled(Topology.star(4), new double[] {1, 2, 3, 4});
        double[] x = {1, -2, 4, 8};
        double[] expected = Arrays.stream(W.weights())
                .mapToDouble(row ->
                        IntStream.range(0, 4).mapToDouble(j -> row[j] * x[j]).sum())
                .toArray();
        assertArrayEquals(expected, W.product().apply(x), 1e-15);
    }

    @Test
    void anIterationThatRunsOutOfStepsGivesNoGap() {
        int n = 200;
        UnaryOperator<double[]> diagonal = x -> IntStream.range(0, n)
                .mapToDouble(i -> x[i] * Math.cos((i + 1.0) / n))
                .toArray();
        double gap = 1 - Math.cos(1.0 / n);
        assertEquals(OptionalDouble.empty(), Lanczos.gap(n, diagonal, 50));
        assertEquals(gap, Lanczos.gap(n, diagonal).orElseThrow(), 1e-3 * gap);
    }

    @Test
    @Tag("long")
    void gapsTooSmallForIterationAreRefused() {
        Topology path = Topology.tree(20_000, 1);
        assertEquals(
                "spectralGap() does not converge on these 20000 clients, since the gap is tiny; compute it for fewer:"
                        + " it falls as 1/n on grids and trees, and as 1/n^2 on paths",
                assertThrows(IllegalArgumentException.class, () -> gap(path)).getMessage());
    }

    @Test
    void theoryOfGossipTakesLargeGraphs() {
        // all clients have curvature 1, so W (I - eta C) = 0.9 W, and their mean finds the optimum
        int n = 2000;
        MixingMatrix W = MixingMatrix.metropolis(random(n, 2));
        double[][] ones = new double[n][1];
        for (double[] row : ones) row[0] = 1;
        GossipTheory theory = new GossipTheory(W, ones, new double[n][1], 0.1);
        assertEquals(0.9, theory.rate(), 1e-4);
        double lambda = 1 - W.spectralGap();
        assertEquals((1 - lambda) / (2 * lambda), theory.smallStep(), 1e-12);
        assertEquals(0, new GossipTheory(W, ones, new double[n][1], 0.01).radiusBound());
    }

    @Test
    void algebraicConnectivityOfLargeGraphsIsThatOfTheClosedForm() {
        assertEquals(2, Topology.hypercube(11).algebraicConnectivity(), 1e-12);
        assertEquals(1, Topology.star(2000).algebraicConnectivity(), 1e-4);
        assertEquals(
                "a Laplacian needs at most 10000 clients, got 20000",
                assertThrows(IllegalArgumentException.class, () -> Topology.ring(20_000)
                                .resistance())
                        .getMessage());
    }
}
