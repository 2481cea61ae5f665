package grapevine.simulation;

import static grapevine.fixtures.SmallTasks.refused;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.attacks.SignFlip;
import grapevine.channel.ConstantTime;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.WeightedMean;
import grapevine.core.Local;
import grapevine.core.Measurement;
import grapevine.core.MessageKind;
import grapevine.core.Metric;
import grapevine.data.Digits;
import grapevine.data.SizeRatio;
import grapevine.fixtures.StepAlgorithm;
import grapevine.schedules.CosineDecay;
import grapevine.tasks.Quadratic;
import grapevine.training.LocalEpochs;
import grapevine.training.LocalLayers;
import grapevine.training.Momentum;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a run reports comes from the rounds that it really did. */
class RealRoundsTest {
    private static final Quadratic BOWLS = Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{0}, {4}, {8}});
    private static final Experiment RING = Experiment.ring(3).task(BOWLS);
    private static final Experiment SERVER = digits(4);
    private static final Experiment TIMED = RING.timing(t -> t.link(new ConstantTime(1)));

    private static Experiment digits(int participants) {
        return Experiment.federated(4, participants)
                .data(new Digits(120, 20, 0))
                .model("mlp(4)")
                .batch(10);
    }

    private static double[][] models(Experiment experiment, int rounds) {
        try (Run run = experiment.run(rounds)) {
            return run.models();
        }
    }

    private static Measurement last(Experiment experiment, int rounds) {
        try (Run run = experiment.run(rounds)) {
            return run.history().last();
        }
    }

    static Stream<Experiment> options() {
        return Stream.of(
                RING.channel(c -> c.drop(0.1)),
                RING.channel(c -> c.staleness(2).compress(new TopK(0.5))),
                RING.schedule(new CosineDecay(20)).trainWith(new Momentum(0.5)),
                TIMED,
                TIMED.asynchronous(),
                RING.asynchronous().channel(c -> c.bandwidth(100)),
                SERVER.channel(c -> c.compress(new Quantized(8))),
                SERVER.attack(1, new SignFlip().onUpdates()).consensus(new CentredClipping()),
                SERVER.trainWith(new LocalLayers(1)));
    }

    @ParameterizedTest
    @MethodSource("options")
    void stepIsCalledOnceForEachStep(Experiment experiment) {
        AtomicInteger calls = new AtomicInteger();
        StepAlgorithm counted = new StepAlgorithm((X, round) -> {
            calls.incrementAndGet();
            return round.mix(X.sub(round.gradients(X).mul(round.scheduled(0.1))));
        });
        // With three clients, only one pair can exchange at a time.
        try (Run run = experiment.algorithm(counted).run(10)) {
            assertEquals(10, calls.get());
            run.run(10);
            assertEquals(20, calls.get());
        }
    }

    static Stream<Experiment> onUpdates() {
        return Stream.of(
                SERVER.channel(c -> c.compress(new TopK(0.01))),
                SERVER.channel(c -> c.compress(new Quantized(2))),
                SERVER.attack(1, new SignFlip().onUpdates()));
    }

    /** The epsilon lies far below the resolution of the lengths. */
    @ParameterizedTest
    @MethodSource("onUpdates")
    void aNormalisedStepNeedsNoEpsilon(Experiment experiment) {
        assertArrayEquals(
                models(experiment.algorithm(normalised(1e-30)), 4), models(experiment.algorithm(normalised(0)), 4));
    }

    private static StepAlgorithm normalised(double epsilon) {
        return new StepAlgorithm((X, round) -> {
            NDArray G = round.gradients(X);
            NDArray length = G.square().sum(new int[] {1}, true).sqrt().add(epsilon);
            return round.mix(X.sub(G.div(length).mul(0.2)));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 101, 102})
    void onlyRoundsThatSendTakeTheTimeOfALink(int period) {
        StepAlgorithm periodic =
                new StepAlgorithm((X, round) -> (round.local().t() + 1) % period == 0 ? round.mix(X) : X);
        assertEquals(3, last(TIMED.algorithm(periodic), 3 * period).time());
    }

    @Test
    void eventTriggeredMessagesTakeTheirTimeAndBringNoWarning() {
        AtomicInteger exchanges = new AtomicInteger();
        StepAlgorithm triggered = new StepAlgorithm((X, round) -> {
            NDArray Y = round.local().descend(X, 0.1);
            if (Y.max().sub(Y.min()).getDouble() < 2) return Y;
            exchanges.incrementAndGet();
            return round.messages().named("model").mix(Y);
        });
        List<String> said = warningsOf(() -> {
            double time = last(TIMED.algorithm(triggered), 30).time();
            assertEquals(exchanges.get(), time);
        });
        assertEquals(List.of(), said);
        assertEquals(10, exchanges.get()); // the spread is 8 (1 - 0.9^k), which passes 2 at k = 3
    }

    /** The clients send as many columns as have gradients. */
    @Test
    void aPairTakesTheTimeOfTheBytesThatItSent() {
        double[][] ones = new double[2][100], centres = new double[2][100];
        for (int i = 0; i < 2; i++) {
            Arrays.fill(ones[i], 1);
            Arrays.fill(centres[i], 1 + 2 * i);
        }
        StepAlgorithm touched = new StepAlgorithm((X, round) -> {
            if (round.gradients(X).abs().sum().getDouble() > 0) return round.mix(X);
            return round.mix(X.get(":, :1")).concat(X.get(":, 1:"), 1);
        });
        Experiment pairs = Experiment.complete(2)
                .task(Quadratic.of(ones, centres))
                .asynchronous()
                .channel(c -> c.bandwidth(100));
        Measurement sent = last(pairs.algorithm(touched), 20);
        assertEquals(20 * 2 * 800, sent.bytes());
        assertTrue(sent.time() > 20 * 8, "" + sent.time());
        assertEquals(last(pairs.gossipSgd(), 20).time(), sent.time(), 1e-9);
    }

    /** From a rate of 4, the loss of a bowl of curvature 1 falls after two halvings. */
    @Test
    void aLineSearchSeesOnlyRealLosses() {
        List<Integer> halvings = new ArrayList<>();
        StepAlgorithm backtracking = new StepAlgorithm((X, round) -> {
            NDArray G = round.gradients(X);
            double eta = 4, before = round.local().losses(X).sum().getDouble();
            int k = 0;
            for (; k < 50 && round.local().losses(X.sub(G.mul(eta))).sum().getDouble() >= before; k++) eta /= 2;
            halvings.add(k);
            return round.mix(X.sub(G.mul(eta)));
        });
        last(RING.algorithm(backtracking).channel(c -> c.drop(0.1)), 1);
        assertEquals(List.of(2), halvings);
    }

    /** The gradients lie within the radius of 0, and not within that of the model. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 0.0049, 0.0051, 0.1})
    void aDefenceCentresGradientsOnZeroWhateverTheirPenalty(double lambda) {
        for (boolean orDefend : new boolean[] {false, true}) {
            Experiment ridge = SERVER.algorithm(new StepAlgorithm((X, round) -> {
                NDArray G = round.gradients(X).add(X.mul(lambda));
                return X.sub((orDefend
                                ? round.messages()
                                        .mixOrDefend(new NDList(G), new WeightedMean(), MessageKind.SHARES)
                                        .head()
                                : round.messages().mix(G, MessageKind.SHARES))
                        .mul(0.1));
            }));
            assertArrayEquals(models(ridge, 3)[0], models(ridge.consensus(new CentredClipping(3)), 3)[0], 1e-6);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 10, 11})
    void tenNumbersAreNotPerClientBecauseThereAreTenClients(int clients) {
        Metric perClass = now -> Map.of("perClass", new double[] {0, 10, 20, 30, 40, 50, 60, 70, 80, 90});
        Metric perClient = now -> Map.of(
                "number",
                IntStream.range(0, (int) now.models().size(0))
                        .mapToDouble(now::client)
                        .toArray());
        Experiment all =
                Experiment.complete(clients).consensusOnly().metric(perClass).metric(perClient);
        for (Experiment experiment : List.of(all, all.availability(a -> a.crash(2, 7, 8))))
            try (Run run = experiment.run(5)) {
                assertEquals(45, run.value("perClass"));
                int sum = clients * (clients - 1) / 2;
                assertEquals(
                        experiment.equals(all) ? (double) sum / clients : (sum - 15.0) / (clients - 2),
                        run.value("number"),
                        1e-12);
                assertFalse(run.clients().containsColumn("perClass"));
                assertEquals(8, run.clients().doubleColumn("number").getDouble(8));
            }
    }

    @Test
    void aMetricThatCountsOnEveryRowStaysPerClientAfterACrash() {
        Metric fixed = now -> Map.of(
                "number",
                IntStream.range(0, 3)
                        .mapToDouble(row -> now.models().toDoubleArray()[row] * 0 + row)
                        .toArray());
        try (Run run = RING.metric(fixed).availability(a -> a.crash(1, 2)).run(3)) {
            assertEquals(0.5, run.value("number"));
            assertTrue(run.clients().containsColumn("number"));
        }
    }

    @Test
    void twoEpochsGiveEachClientTwiceItsOwnSteps() {
        Experiment unequal = SERVER.imbalance(new SizeRatio(0.25)).trainWith(new LocalEpochs(1));
        float[] taken = new float[4];
        last(
                unequal.algorithm(StepAlgorithm.steppingItself((X, round) -> {
                    Local local = round.local();
                    return round.mix(local.iterate(X, 2 * local.steps(), (Z, k) -> {
                        NDArray G = local.gradients(Z, k);
                        float[] steps = G.norm(new int[] {1}).sign().toFloatArray();
                        for (int i = 0; i < taken.length; i++) taken[i] += steps[i];
                        return Z.sub(G.mul(0.1));
                    }));
                })),
                1);
        for (int i = 0; i < taken.length; i++)
            assertEquals(2 * Math.ceil(unequal.partition().get(i).length / 10.0), taken[i]);
    }

    @Test
    void aLongerLoopHasMiniBatchesThatTheNextRoundDoesNotRepeat() {
        List<String> batches = new ArrayList<>();
        last(
                SERVER.localSteps(2).algorithm(StepAlgorithm.steppingItself((X, round) -> {
                    for (int k = 0; k < 6; k++)
                        batches.add(Arrays.toString(round.local().labels(k).toArray()));
                    return round.mix(X);
                })),
                3);
        assertEquals(18, batches.size());
        assertEquals(18, new HashSet<>(batches).size());
    }

    @Test
    void aClientThatSitsOutHasItsTrueLoss() {
        List<float[]> seen = new ArrayList<>();
        StepAlgorithm looking = new StepAlgorithm((X, round) -> {
            seen.add(round.local().losses(X).toFloatArray());
            return round.mix(X);
        });
        for (int participants : new int[] {4, 1}) last(digits(participants).algorithm(looking), 1);
        assertEquals(2, seen.size());
        assertArrayEquals(seen.get(0), seen.get(1), 1e-6f);
    }

    @Test
    void theServerHasRandomNumbersOfItsOwn() {
        List<Float> server = new ArrayList<>(), clients = new ArrayList<>();
        StepAlgorithm noisy = new StepAlgorithm((X, round) -> {
            for (float z : round.local().gaussian(X.get("0:1")).toFloatArray()) server.add(z);
            for (float z : round.local().gaussian(X).toFloatArray()) clients.add(z);
            return round.mix(X);
        });
        last(SERVER.algorithm(noisy), 2);
        int d = server.size() / 2;
        assertEquals(1, server.stream().mapToDouble(z -> z * z).average().orElseThrow(), 4 * Math.sqrt(1.0 / d));
        assertNotEquals(server.subList(0, d), server.subList(d, 2 * d));
        for (int row = 0; row < 8; row++)
            assertNotEquals(server.subList(0, d), clients.subList(row * d, (row + 1) * d));
        List<Float> everyone = List.copyOf(server);
        server.clear();
        last(digits(1).algorithm(noisy), 2);
        assertEquals(everyone, server);
    }

    @Test
    void comparisonsAndSweepsRefuseWhatHasNoEffect() {
        Experiment silent = RING.channel(c -> c.drop(0.1)).algorithm(new StepAlgorithm((X, round) -> X));
        String refusal =
                "drop(0.1) needs an algorithm that sends messages, got StepAlgorithm; leave out one of the two";

        refused(refusal, () -> Experiment.compare(silent, silent.seed(1)));
        refused(
                refusal,
                () -> Sweep.of(silent).algorithm("silent", e -> e).seeds(0, 1).run(3));
    }
}
