package grapevine;

import static grapevine.fixtures.SmallTasks.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.DFedSam;
import grapevine.algorithms.FedProx;
import grapevine.algorithms.FedZo;
import grapevine.algorithms.GossipLangevin;
import grapevine.algorithms.Kafal;
import grapevine.core.Algorithm;
import grapevine.core.GradientTransform;
import grapevine.core.Round;
import grapevine.data.Digits;
import grapevine.data.UnequalDirichlet;
import grapevine.training.GradientClipping;
import grapevine.training.LocalEpochs;
import grapevine.training.Momentum;
import grapevine.training.RandomCrop;
import grapevine.training.RandomFlip;
import grapevine.training.WeightDecay;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Training options as a user meets them. */
class TrainWithTest {
    private static final Momentum MOMENTUM = new Momentum(0.9);
    private static final String ONE = "; leave out one of the two";

    @TempDir
    Path folder;

    private static Experiment unequal(Experiment graph) {
        return graph.data(new Digits(120, 20, 0))
                .partition(new UnequalDirichlet(0.5).minSize(2))
                .model("mlp(16)")
                .batch(8)
                .gossipSgd(0.02);
    }

    private static Experiment recipe(Experiment graph) {
        return unequal(graph).trainWith(new LocalEpochs(1), MOMENTUM, new WeightDecay(0.01), new GradientClipping(2));
    }

    private static double[][] models(Experiment experiment, int rounds) {
        try (Run run = experiment.run(rounds)) {
            return run.models();
        }
    }

    private static void assertClose(double[][] expected, double[][] actual) {
        for (int i = 0; i < expected.length; i++) assertArrayEquals(expected[i], actual[i], 1e-5);
    }

    @Test
    void optionsPrintInTheOrderInWhichTheyActAndALaterOneReplacesItsClass() {
        Experiment ring = Experiment.ring(4);
        Experiment chosen = ring.trainWith(new Momentum(0.5), new WeightDecay(0.1), new RandomFlip())
                .trainWith(MOMENTUM.nesterov(true), new GradientClipping(1), new LocalEpochs(2));
        assertEquals(
                "Experiment.ring(4).gossipSgd().trainWith(new LocalEpochs(2)).trainWith(new RandomFlip())"
                        + ".trainWith(new GradientClipping(1.0)).trainWith(new WeightDecay(0.1))"
                        + ".trainWith(new Momentum(0.9).nesterov(true))",
                chosen.toString());
        assertEquals(
                ring.trainWith(new RandomFlip(), new RandomCrop(2)),
                ring.trainWith(new RandomCrop(2), new RandomFlip()));
        assertEquals(ring, ring.trainWith());
    }

    static Stream<Experiment> runs() {
        return Stream.of(
                recipe(Experiment.ring(5)).trainWith(new RandomCrop(2), new RandomFlip()),
                recipe(Experiment.federated(5, 2)),
                recipe(Experiment.federated(5, 4)).algorithm(new FedProx(0.02, 0.1)),
                recipe(Experiment.ring(5)).asynchronous(),
                recipe(Experiment.ring(5)).centralized());
    }

    @ParameterizedTest
    @MethodSource("runs")
    @Tag("slow")
    void aResumedRunHasTheSameBits(Experiment experiment) {
        Path file = folder.resolve("saved.run");
        experiment.run(3).save(file).close();
        try (Run resumed = Run.resume(file).run(3)) {
            assertEquals(experiment, resumed.experiment());
            assertArrayEquals(models(experiment, 6), resumed.models());
        }
    }

    /** Gossip SGD that always gets the rows of all clients, and takes its steps one by one. */
    record AllRows() implements Algorithm<AllRows.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            return new State(
                    round.mix(state.models().sub(round.gradients(state.models()).mul(0.02))));
        }
    }

    static Stream<Experiment> partial() {
        return Stream.of(
                unequal(Experiment.federated(5, 3)).trainWith(new LocalEpochs(2)),
                recipe(Experiment.federated(5, 3)),
                recipe(Experiment.ring(5)).availability(a -> a.churn(0.4)));
    }

    @ParameterizedTest
    @MethodSource("partial")
    @Tag("slow")
    void shortcutsForParticipantsAndLoopsGiveTheSameModels(Experiment experiment) {
        double[][] expected = models(experiment.algorithm(new AllRows()), 4);
        assertClose(expected, models(experiment, 4));
        assertClose(expected, models(experiment.algorithm(new FedProx(0.02, 0)), 4));
    }

    @Test
    void aCentralizedEpochGoesThroughAllData() {
        Experiment pooled = unequal(Experiment.ring(5)).centralized().trainWith(MOMENTUM); // 120 = 3 batches of 5 * 8
        assertClose(models(pooled, 6), models(pooled.trainWith(new LocalEpochs(1)), 2));
        assertFalse(Arrays.deepEquals(models(pooled, 2), models(pooled.trainWith(new Momentum(0)), 2)));
    }

    /** Fails once, in its call with this number. */
    record Failing(AtomicInteger countdown) implements GradientTransform {
        @Override
        public NDArray apply(NDArray G, NDArray X) {
            if (countdown.decrementAndGet() == 0) throw new IllegalStateException("once");
            return G;
        }
    }

    @Test
    void aRoundThatFailsLeavesTheMomentumAsItWas() {
        Experiment experiment = unequal(Experiment.ring(5)).localSteps(3).trainWith(MOMENTUM);
        try (Run run = experiment.trainWith(new Failing(new AtomicInteger(6))).run(1)) {
            assertThrows(IllegalStateException.class, () -> run.run(1));
            assertArrayEquals(models(experiment, 2), run.run(1).models());
        }
    }

    @Test
    void aSavedSweepTellsOptionsApart() {
        Results results = Sweep.of(unequal(Experiment.ring(5)))
                .setting("all", e -> e)
                .algorithm("plain", e -> e)
                .algorithm("momentum", e -> e.trainWith(MOMENTUM))
                .seeds(0)
                .saveTo(folder.resolve("sweep.json"))
                .run(3);
        assertNotEquals(results.mean("all", "plain", "loss"), results.mean("all", "momentum", "loss"));
    }

    @Test
    void optionsThatDoNotFitTheAlgorithmAreRefusedByTheFirstRound() {
        Experiment all = unequal(Experiment.federated(5, 5));
        refused(
                "Momentum needs an algorithm that takes plain gradient steps, got KlAdam" + ONE,
                () -> all.klAdam().trainWith(MOMENTUM).run(1));
        refused(
                "Momentum needs an algorithm that computes one mini-batch gradient per local step, got DFedSam, which"
                        + " computes several gradients per step" + ONE,
                () -> all.algorithm(new DFedSam()).trainWith(MOMENTUM).run(1));
        refused(
                "WeightDecay needs an algorithm that computes gradients, got FedZo, which computes none" + ONE,
                () -> all.algorithm(new FedZo()).trainWith(new WeightDecay(0.1)).run(1));
        refused("WeightDecay needs an algorithm that accepts it, got GossipLangevin" + ONE, () -> all.algorithm(
                        new GossipLangevin())
                .trainWith(new WeightDecay(0.1))
                .run(1));
        refused(
                "LocalEpochs needs an algorithm that takes its local steps with local().descend, iterate or"
                        + " clientSteps(), got FedZo, which takes equally many for all clients" + ONE,
                () -> all.algorithm(new FedZo()).trainWith(new LocalEpochs(1)).run(1));
        refused(
                "LocalEpochs needs an algorithm that learns from the mini-batches, got Kafal, which computes gradients"
                        + " on examples of its own choice" + ONE,
                () -> all.algorithm(new Kafal()).trainWith(new LocalEpochs(1)).run(1));
    }

    @Test
    void optionsThatDoNotFitTheOtherSettingsAreRefusedBeforeTheFirstRound() {
        Experiment ring = unequal(Experiment.ring(5));
        refused(
                "LocalEpochs needs to set the number of steps itself, got localSteps(2)" + ONE,
                () -> ring.localSteps(2).trainWith(new LocalEpochs(1)).run(0));
        refused(
                "Momentum with a reset in each round needs several local steps, got 1; call localSteps(steps) or"
                        + " trainWith(new LocalEpochs(1))",
                () -> ring.trainWith(MOMENTUM.reset(true)).run(0));
        refused(
                "RandomFlip needs images of shape (channels, height, width), got other examples; leave it out",
                () -> Unchecked.withoutData(ring)
                        .consensusOnly()
                        .trainWith(new RandomFlip())
                        .run(0));
        refused(
                "RandomCrop(padding) needs less padding than the images' height and width, got 28 for 28 x 28 pixels",
                () -> ring.trainWith(new RandomCrop(28)).run(0));
        refused(
                "trainWith(options) needs a record, got a lambda; write it as record Name(...) implements"
                        + " GradientTransform",
                () -> ring.trainWith((GradientTransform) (G, X) -> G));
    }
}
