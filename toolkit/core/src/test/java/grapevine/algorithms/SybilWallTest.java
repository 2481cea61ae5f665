package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import com.google.gson.JsonNull;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.internal.KnownHistories;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.Algorithm;
import grapevine.core.Attack;
import grapevine.core.Round;
import grapevine.core.Task;
import grapevine.fixtures.SmallTasks;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.tasks.Agreement;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which histories the clients of SybilWall send and keep, and how FoolsGold differs. */
class SybilWallTest {
    private static final MixingMatrix PATH = MixingMatrix.metropolis(Topology.of(new int[][] {{0, 1}, {1, 2}}));

    @TempDir
    Path folder;

    /** All start at zero, and take these steps in each round at the rate 0.1. */
    private static Task stepping(double[]... steps) {
        return new SmallTasks.Field(
                new double[steps.length][steps[0].length],
                X -> X.getManager().create(steps).mul(-10));
    }

    @Test
    void eachNeighbourGetsAHistoryThatIsNewToIt() {
        // round 1: the middle sees twins and stays at 2; the ends average with it, to 1.5 and 3
        // round 2: each end gets the history of the other end, a twin of the middle's, and steps alone
        Plan plan = SmallTasks.plan(new SybilWall(0.1), PATH, stepping(new double[][] {{1}, {2}, {4}}));
        assertArrayEquals(new double[][] {{2.5}, {4}, {7}}, SmallTasks.models(plan, 2));
    }

    /** Multiplies the models and histories that it sends, and leaves the headers of three numbers alone. */
    record Scaling(double factor) implements Attack {
        @Override
        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
            return own.size(1) == 1 ? own.mul(factor) : own;
        }
    }

    /** How many links the histories have travelled that client 0 holds after two rounds, if the middle attacks. */
    private static double[] distances(Attack attack) {
        try (Run run = Experiment.on(PATH.topology())
                .task(Agreement.from(1, 2, 4))
                .algorithm(new SybilWall())
                .attack(1, attack.by(1))
                .run(2)) {
            return run.state("distance")[0];
        }
    }

    @Test
    void aHistoryThatAnAttackerHasChangedIsIgnored() {
        assertArrayEquals(new double[] {0, 1, 2}, distances(new Scaling(1)));
        assertArrayEquals(new double[] {0, 1, 0}, distances(new Scaling(2)));
    }

    @Test
    void aHistoryIsNotSentBackAndNearOnesAreLikelier() {
        KnownHistories known =
                new KnownHistories(0, FloatBuffer.allocate(5), new double[5], new double[5], new double[5]);
        known.observe(1, new double[] {10}, 1);
        assertArrayEquals(new float[4], known.draw(1, 0.8, new SplittableRandom(0)));
        known.observe(2, new double[] {20}, 1);
        known.receive(1, FloatBuffer.wrap(new float[] {4, 2, 1, 30})); // of client 3, from 1
        known.receive(2, FloatBuffer.wrap(new float[] {5, 3, 1, 40})); // of client 4, from 2
        SplittableRandom random = new SplittableRandom(1);
        double[] shares = new double[5];
        for (int k = 0; k < 10_000; k++) {
            float[] message = known.draw(1, Math.log(2), random);
            assertEquals(10 * (message[0] - 1), message[3]);
            shares[(int) message[0] - 1] += 1e-4;
        }
        assertArrayEquals(new double[] {0, 0, 0.8, 0, 0.2}, shares, 0.02); // 2^-1 against 2^-3
    }

    @Test
    void foolsGoldScoresTheClientsOwnModelLikeTheOthers() {
        // client 1 is a twin of client 0, and 2 is at right angles to both: w = 0, 0, 1
        MixingMatrix star = MixingMatrix.uniform(Topology.directed(new int[][] {{1, 0}, {2, 0}}));
        Task task = stepping(new double[][] {{1, 0}, {2, 0}, {0, 3}});
        assertArrayEquals(new double[] {0, 3}, first(new FoolsGold(0.1), star, task), 1e-12);
        // SybilWall compares the neighbours alone: w = 1, 1, 1
        assertArrayEquals(new double[] {1, 1}, first(new SybilWall(0.1), star, task), 1e-12);
        // twins only: the client keeps its model
        assertArrayEquals(new double[] {1}, first(new FoolsGold(0.1), star, stepping(new double[][] {{1}, {2}, {4}})));
    }

    private static double[] first(Algorithm<?> algorithm, MixingMatrix W, Task task) {
        return SmallTasks.models(SmallTasks.plan(algorithm, W, task), 1)[0];
    }

    private Checkpoint saved(Plan plan, int rounds) throws IOException {
        try (Simulation<?> run = Simulation.of(plan)) {
            run.run(rounds, t -> {});
            run.checkpoint(JsonNull.INSTANCE).write(folder.resolve("run"));
        }
        return Checkpoint.read(folder.resolve("run"));
    }

    @Test
    void inPairwiseExchangesHistoriesAreKeptByClient() throws IOException {
        Task task = new SmallTasks.Field(SmallTasks.random(3, 1), X -> X.zerosLike());
        Plan plan = SmallTasks.with(SmallTasks.plan(new SybilWall(0.1), PATH, task), SmallTasks.PAIRS);
        try (NDManager manager = NDManager.newBaseManager(plan.engine())) {
            SybilWall.State start = new SybilWall().init(manager.create(SmallTasks.zeros(3)));
            NDArray distance =
                    saved(plan, 30).state(start, Set.of(), 0, manager).state().distance();
            assertArrayEquals(new double[] {0, 1, 2, 1, 0, 1, 2, 1, 0}, distance.toDoubleArray());
        }
    }

    /** SybilWall with the state of release 0c45b72. */
    record Earlier() implements Algorithm<Earlier.State> {
        record State(NDArray models, NDArray known, NDArray distance, NDArray newest) implements Algorithm.State {}

        private static State without(SybilWall.State state) {
            return new State(state.models(), state.known(), state.distance(), state.newest());
        }

        @Override
        public State init(NDArray X0) {
            return without(new SybilWall().init(X0));
        }

        @Override
        public State step(State state, Round round) {
            var whole = new SybilWall.State(
                    state.models(),
                    state.known(),
                    state.distance(),
                    state.newest(),
                    state.distance().zerosLike());
            return without(new SybilWall().step(whole, round));
        }
    }

    @Test
    void aRunThatWasSavedWithoutSourcesGoesOn() throws IOException {
        Task task = stepping(new double[][] {{1}, {2}, {4}});
        try (Simulation<?> run = Simulation.of(SmallTasks.plan(new SybilWall(), PATH, task))) {
            run.restore(saved(SmallTasks.plan(new Earlier(), PATH, task), 1));
            run.run(1, t -> {});
            assertArrayEquals(new double[][] {{2.5}, {4}, {7}}, run.models());
        }
    }
}
