package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.PushSum;
import grapevine.core.Batch;
import grapevine.core.Layout;
import grapevine.core.Metric;
import grapevine.core.Task;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Which runs a sweep does, and what becomes of those that fail. */
class SweepTest {
    /** x^2 / 2 for three clients that start at a random point; {@code interrupts} counts gradients until an interrupt. */
    static final class Bowl implements Task {
        private int interrupts;

        @Override
        public int clients() {
            return 3;
        }

        @Override
        public Layout layout() {
            return Layout.flat(1);
        }

        @Override
        public NDArray start(NDManager manager, RandomGenerator random) {
            return manager.ones(new Shape(3, 1), DataType.FLOAT64).mul(1 + random.nextDouble());
        }

        @Override
        public NDArray gradients(NDArray X, Batch batch) {
            if (--interrupts == 0) Thread.currentThread().interrupt();
            return X.duplicate();
        }

        @Override
        public Map<String, double[]> evaluate(NDArray X) {
            return Map.of("error", X.square().toDoubleArray());
        }
    }

    static Experiment bowl() {
        return Experiment.ring(3).task(new Bowl());
    }

    @Test
    void whatFailedIsTriedAgain() {
        int[] calls = new int[1];
        Metric moody = Metric.of("moody", s -> {
            if (calls[0]++ < 1) throw new IllegalArgumentException("not today");
            return 1;
        });
        Results results = Sweep.of(bowl().metric(moody))
                .algorithm("SGD", e -> e.gossipSgd())
                .seeds(5, 0)
                .run(1);
        assertEquals("failed", results.table().get(0, 0));
        assertEquals("1.000 ± 0.000", results.run().table("moody").get(0, 0));
        assertEquals(
                List.of(5L, 5L, 0L, 0L),
                results.tidy().longColumn("seed").asList(),
                "differences from other algorithms are paired by seed");
    }

    @Test
    void whatFailsInOneCellLeavesTheOthers() {
        Results results = Sweep.of(bowl())
                .algorithm("broken", e -> e.algorithm(new Broken(1)))
                .algorithm("whole", e -> e.gossipSgd(0.5))
                .run(2);
        assertEquals("failed", results.table("error").get(0, 0));
        assertEquals(
                "this never works; this never works; this never works",
                results.failures().get(0, 0));
        assertTrue(Double.isFinite(results.mean("", "whole", "error")));
        Sweep tuned = Sweep.of(bowl())
                .algorithm("broken", e -> e.algorithm(new Broken(1)))
                .rates(1, 2);
        assertEquals("5 of 5 runs", tuned.run(1).toString().replaceAll(".*: ", ""));
    }

    @Test
    void whatCannotRunIsRefusedBeforeAnythingRuns() {
        Sweep sweep = Sweep.of(bowl())
                .algorithm("SGD", e -> e.gossipSgd())
                .setting("ring", e -> e)
                .algorithm("push", e -> e.algorithm(new PushSum()));
        refused(
                "PushSum() needs weights whose columns sum to 1, got MixingMatrix.of(weights) on"
                        + " Topology.ring(3); use new ColumnStochasticWeights()",
                () -> sweep.setting(
                                "own",
                                e -> e.mixing(MixingMatrix.of(
                                        Topology.ring(3), new double[][] {{1, 0, 0}, {0.5, 0.5, 0}, {0.5, 0, 0.5}})))
                        .run(1));
    }

    @Test
    void anInterruptedSweepKeepsWhatIsDoneAndGoesOn() {
        Bowl bowl = new Bowl();
        Sweep sweep = Sweep.of(Experiment.ring(3).task(bowl))
                .algorithm("SGD", e -> e.gossipSgd())
                .algorithm("Adam", e -> e.euclideanAdam())
                .rates(0.5, 0.9, 1.9); // 0.9 leads SGD nearest
        Results whole = sweep.run(4);
        bowl.interrupts = 5 * 4 + 2; // in the sixth run, the third of three seeds
        Results results = sweep.run(4);
        assertTrue(Thread.interrupted());
        assertEquals(5, results.done());
        assertEquals("2 of 3 seeds (1 not done)", results.table("error").get(0, 0));
        assertTrue(Double.isNaN(results.mean("", "SGD", "error")));
        bowl.interrupts = 0;
        results.run();
        assertEquals(-4 * (whole.size() - 5), bowl.interrupts);
        assertEquals(whole.size(), results.done());
        assertEquals(whole.table("error").toString(), results.table("error").toString());
        results.run();
        assertEquals(whole.size(), results.done());
    }

    @Test
    void theScaleIsOneOfThree() {
        assertEquals(Scale.NOTEBOOK, Scale.named(""));
        assertEquals(Scale.QUICK, Scale.named(" quick"));
        assertEquals(Scale.PAPER, Scale.named("PAPER"));
        assertEquals(2, Scale.NOTEBOOK.pick(1, 2, 3));
        refused("GRAPEVINE_SCALE needs one of quick, notebook, paper, got huge", () -> Scale.named("huge"));
    }

    @Test
    void badInputIsRefusedWhereItIsTyped() {
        Sweep sweep = Sweep.of(bowl()).setting("s", e -> e).algorithm("a", e -> e);
        refused("of(...) needs a value, got null", () -> Sweep.of(null));
        refused("setting(name, change) needs a new name, got s again", () -> sweep.setting("s", e -> e));
        refused("algorithm(name, change) needs a new name, got a again", () -> sweep.algorithm("a", e -> e));
        refused(
                "algorithm(name, change) needs a change that gives an experiment, got null",
                () -> sweep.algorithm("b", e -> null));
        refused(
                "GossipSgd(learningRate) needs learningRate > 0, got -1.0",
                () -> sweep.algorithm("b", e -> e.gossipSgd(-1)));
        refused("rates(grid) needs at least one learning rate, got none", sweep::rates);
        refused("rates(grid) needs learning rates > 0, got 0.0", () -> sweep.rates(0.1, 0));
        refused("algorithm(name, change) needs a new name, got A again", () -> sweep.algorithm("A", e -> e));
        refused(
                "algorithm(name, change) needs another name, got source, which is reserved for a column of the results",
                () -> sweep.algorithm("source", e -> e));
        refused(
                "run(rounds) needs a tuning seed that is not reported, got 1000; call tunedOn(1001)",
                () -> sweep.rates(0.1, 0.2).seeds(1000).run(1));
        refused(
                "learningRate(eta) needs an algorithm with a learningRate, got new SweepTest.Still(); name the component learningRate, as in record Still(double learningRate, ...)",
                () -> Sweep.of(bowl())
                        .algorithm("still", e -> e.algorithm(new Still()))
                        .rates(1, 2)
                        .run(1));
        assertEquals(
                "Experiment.ring(3).klAdam() by s and momentum, seeds [0, 1, 2]",
                Sweep.of(Experiment.ring(3))
                        .setting("s", e -> e.klAdam())
                        .algorithm("momentum", e -> e.algorithm(new KlAdam().momentumConsensus(true)))
                        .toString()
                        .replace("gossipSgd", "klAdam"));
        refused("seeds(seeds) needs at least one seed, got none", sweep::seeds);
        refused("seeds(seeds) needs different seeds, got [1, 1]", () -> sweep.seeds(1, 1));
        refused("run(rounds) needs rounds >= 0, got -1", () -> sweep.run(-1));
        Results unknown = sweep.rates(0.1, 0.2).highest("dice").run(1);
        assertEquals("failed", unknown.table().get(0, 1));
        Results results = sweep.run(0);
        assertFalse(results.table().isEmpty());
        refused(
                "a metric needs to be one of error, meanModelError, consensusDistance, V, E_t, got dice",
                () -> results.table("dice"));
        refused("a setting needs to be one of s, got t", () -> results.mean("t", "a", "error"));
        refused("an algorithm needs to be one of a, got b", () -> results.rate("s", "b"));
        refused(
                "beside(paper, reported) needs a row per setting, 1, got 0",
                () -> results.beside("paper", new double[0][]));
        refused(
                "beside(paper, reported) needs a number per algorithm, 1, got 2 for s",
                () -> results.beside("paper", new double[][] {{1, 2}}));
        refused(
                "learningRate(eta) needs an algorithm with a learningRate, got new SweepTest.Still(); name the component learningRate, as in record Still(double learningRate, ...)",
                () -> bowl().algorithm(new Still()).learningRate(1));
    }

    /** Fails at each step. */
    record Broken(double learningRate) implements grapevine.core.Algorithm<Still.State> {
        @Override
        public Still.State init(NDArray X0) {
            return new Still.State(X0);
        }

        @Override
        public Still.State step(Still.State state, grapevine.core.Round round) {
            throw new IllegalArgumentException("this never works");
        }
    }

    /** Does nothing. */
    record Still() implements grapevine.core.Algorithm<Still.State> {
        record State(NDArray models) implements grapevine.core.Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, grapevine.core.Round round) {
            return state;
        }
    }

    private static Object algorithm(Sweep sweep, String cell) {
        return Insides.of(Insides.unstarted(sweep, 0)).pivot.cells().stream()
                .filter(one -> one.toString().equals(cell))
                .findFirst()
                .orElseThrow()
                .setup
                .get()
                .algorithm();
    }
}
