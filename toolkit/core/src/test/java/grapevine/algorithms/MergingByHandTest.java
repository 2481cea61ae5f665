package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.algorithms.internal.ActivationMatching;
import grapevine.algorithms.internal.Assignment;
import grapevine.algorithms.internal.DenseLayers;
import grapevine.core.Engines;
import grapevine.core.Layout.Slice;
import grapevine.core.Task;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.WrappedTask;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.simulation.Plan;
import grapevine.tasks.Quadratic;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Other ways to merge what neighbours send, for two or three clients, computed in the comments. */
class MergingByHandTest {
    private static final Quadratic THREE = Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{3}, {0}, {6}});
    private static final MixingMatrix PAIR = MixingMatrix.metropolis(Topology.complete(2));

    @Test
    void parallelSgdMergesGradients() {
        // the mean gradient is -3 for all
        Plan plan =
                SmallTasks.plan(new ParallelSgd(0.1), MixingMatrix.server(Topology.federated(3, 3), 1, 1, 1), THREE);
        for (double[] model : SmallTasks.models(plan, 1)) assertEquals(0.3, model[0], 1e-12);
    }

    @Test
    void dFedSamStepsAlongTheGradientNearby() {
        // gradients -3, 0, -6 at 0, and -3.5, 0, -6.5 half a unit towards them: 0.35, 0, 0.65
        // clients 0 - 1 - 2: 0.2333, 0.3333, 0.4333 after one gossip step, 0.2667, 0.3333, 0.4 after two
        MixingMatrix path = MixingMatrix.metropolis(Topology.of(new int[][] {{0, 1}, {1, 2}}));
        double[][] models = SmallTasks.models(SmallTasks.plan(new DFedSam(0.1, 0.5, 2), path, THREE), 1);
        assertEquals(0.8 / 3, models[0][0], 1e-12);
        assertEquals(1 / 3.0, models[1][0], 1e-12);
        assertEquals(0.4, models[2][0], 1e-12);
    }

    @Test
    void varianceCorrectedStretchesTheAveragesOfWeights() {
        // (0, 2) and (0, 6) have variances 1 and 9, mean 5; their average (0, 4) has 4, around 2; biases stay averages
        Task still = new WrappedTask.Parts(
                new SmallTasks.Field(new double[][] {{0, 2, 0, 2}, {0, 6, 0, 6}}, X -> X.zerosLike()),
                WrappedTask.weight("W", 0, 2),
                WrappedTask.bias("b", 2, 2));
        double half = 2 * Math.sqrt(5.0001 / 4.0001);
        assertArrayEquals(
                new double[] {2 - half, 2 + half, 0, 4},
                SmallTasks.models(SmallTasks.plan(new VarianceCorrected(), PAIR, still), 1)[0],
                1e-12);
    }

    @Test
    void spesSendsExpertsAndAveragesWhatIsShared() {
        // client 0 has the first expert, client 1 the second; steps of a tenth: (0.3, 0.4, -) and (0.1, -, 0.8)
        Task field = Quadratic.of(new double[][] {{1, 1, 1}, {1, 1, 1}}, new double[][] {{3, 4, 5}, {1, 7, 8}});
        Slice shared = WrappedTask.weight("a", 0, 1),
                first = WrappedTask.weight("b", 1, 1),
                second = WrappedTask.weight("c", 2, 1);
        Task task = new WrappedTask.Parts(field, shared, first, second);
        double[][] models = SmallTasks.models(SmallTasks.plan(new Spes(0.1, 2), PAIR, task), 1);
        for (double[] model : models) assertArrayEquals(new double[] {0.2, 0.4, 0.8}, model, 1e-12);
        Task uneven = new WrappedTask.Parts(field, shared, WrappedTask.weight("b", 1, 2));
        SmallTasks.refused(
                "Spes(2) needs a model that ends in 2 experts of equal size, got the arrays [a, b]; call model(new Experts(2, units, outputs))",
                () -> SmallTasks.models(SmallTasks.plan(new Spes(0.1, 2), PAIR, uneven), 1));
    }

    /** 2 inputs, 2 hidden units, 1 output: the other network has the same units in the other order. */
    @Test
    void hiddenUnitsAreReordered() {
        List<Slice> chain = List.of(
                WrappedTask.weight("W", 0, 2, 2),
                WrappedTask.bias("b", 4, 2),
                WrappedTask.weight("V", 6, 1, 2),
                WrappedTask.bias("c", 8, 1));
        double[] own = {1, 0, 0, 1, 0.1, 0.2, 5, 7, 9}, other = {0, 1, 1, 0, 0.2, 0.1, 7, 5, 9};
        try (NDManager manager = Engines.manager("Java")) {
            NDArray examples = manager.create(new float[][] {{1, 0}, {0, 1}, {2, 1}});
            ActivationMatching matching =
                    new ActivationMatching(new DenseLayers(chain, 2), manager.create(new double[][] {own}), examples);
            assertArrayEquals(
                    own,
                    matching.reordered(manager.create(new double[][] {other})).toDoubleArray());
        }
        SmallTasks.refused(
                "This algorithm needs a chain of dense layers, such as model(\"mlp(32)\"), got the arrays [W, b]",
                () -> new DenseLayers(chain.subList(0, 2), 3));
    }

    @Test
    void mergingAlgorithmsRefuseHyperparametersOutOfRange() {
        SmallTasks.refused("DFedSam(rho) needs a finite rho >= 0, got -1.0", () -> new DFedSam(0.1, -1, 1));
        SmallTasks.refused("DFedSam(gossipSteps) needs gossipSteps >= 1, got 0", () -> new DFedSam(0));
        SmallTasks.refused("Dimat(batches) needs batches >= 1, got 0", () -> new Dimat(0.1, 0));
        SmallTasks.refused("Spes(experts) needs experts >= 1, got 0", () -> new Spes(0));
    }

    @Test
    void tiedUnitsKeepTheirOrderWhateverTheRounding() {
        for (double rounding : new double[] {-1e-12, 1e-12}) {
            double[][] correlations = {{0, 0, 0.9, 0.9 + rounding}, {0, 0, 0.8, 0.8}, {1, 0, 0, 0}, {0, 1, 0, 0}};
            Assignment.breakTies(correlations);
            assertArrayEquals(new int[] {2, 3, 0, 1}, Assignment.best(correlations));
        }
    }
}
