package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.BatchNorm;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.OuterSgd;
import grapevine.attacks.SignFlip;
import grapevine.core.Algorithm;
import grapevine.core.Measurement;
import grapevine.core.Round;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.graph.ModestProtocol;
import grapevine.metrics.ClientTraffic;
import grapevine.schedules.Curriculum;
import grapevine.training.ClassWeights;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a client computes beside its messages depends on its own examples alone. */
class OwnDataTest {
    private static final int EACH = 32;

    @TempDir
    Path folder;

    /** One feature, which is the client's centre - 1 and + 1 in turn; the label follows from the client and the example. */
    private static Dataset data(int clients, IntToDoubleFunction centre, IntBinaryOperator label) {
        int[] owners = IntStream.range(0, clients * EACH).map(k -> k / EACH).toArray();
        int[] labels = new int[owners.length];
        float[] features = new float[owners.length];
        for (int k = 0; k < owners.length; k++) {
            features[k] = (float) centre.applyAsDouble(owners[k]) + 2 * (k % 2) - 1;
            labels[k] = label.applyAsInt(owners[k], k % EACH);
        }
        Samples test = new Samples(new float[] {-1, 1}, new int[] {0, 1});
        return new Dataset(
                        "centres", List.of(1), List.of("low", "high"), new Samples(features, labels).of(owners), test)
                .clients(IntStream.range(0, clients).mapToObj(i -> "site " + i).toList());
    }

    private static Block normalised() {
        return new SequentialBlock()
                .add(BatchNorm.builder().build())
                .add(Linear.builder().setUnits(2).build());
    }

    /** The examples of client i have the mean 10 i. */
    private static Experiment normalised(Experiment graph, int clients) {
        return graph.data(data(clients, i -> 10 * i, (i, k) -> k % 2)).model(OwnDataTest::normalised);
    }

    private static double meanOfTheMeanModel(Run run) {
        return run.model().weights().get("0.running_mean")[0];
    }

    @Test
    void statisticsDoNotCrossAPartition() {
        try (Run run = normalised(Experiment.complete(2), 2)
                .availability(a -> a.split(0, 100, 0))
                .run(2)) {
            assertEquals(0, run.model(0).weights().get("0.running_mean")[0], 1e-3);
            assertEquals(10, run.model(1).weights().get("0.running_mean")[0], 1e-3);
        }
    }

    @Test
    void statisticsCostNoBytes() {
        try (Run run = normalised(Experiment.complete(3), 3).run(2)) {
            assertEquals(2 * 6 * 6 * 4, run.history().last().bytes()); // rounds, links, 2 + 4 weights, bytes
        }
    }

    @Test
    void theMeanModelHasNoStatisticsOfCrashedClientsOrAttackers() {
        Experiment three = normalised(Experiment.complete(3), 3);
        try (Run run = three.availability(a -> a.crash(1, 2)).run(3)) {
            assertEquals(5, meanOfTheMeanModel(run), 1e-3);
        }
        Experiment attacked = three.attack(2, new SignFlip());
        int honest =
                attacked.setup().attackers().among(3, three.setup().streams()).nextClearBit(0);
        try (Run run = attacked.run(1)) {
            assertEquals(10 * honest, meanOfTheMeanModel(run), 1e-3);
        }
    }

    @Test
    void aServersModelHasTheStatisticsOfTheClientsThatWereDrawn() {
        Experiment served = normalised(Experiment.federated(8, 1), 8).algorithm(new FedAvg(0.1));
        Path file = folder.resolve("served.run");
        try (Run run = served.run(2).save(file);
                Run resumed = served.resume(file)) {
            double[] sent =
                    Insides.of(run).simulation().measure(new ClientTraffic()).get("messagesSent");
            double expected =
                    IntStream.range(0, 8).filter(i -> sent[i] > 0).average().orElseThrow();
            assertEquals(10 * expected, meanOfTheMeanModel(run), 1e-3);
            assertEquals(10 * expected, meanOfTheMeanModel(resumed), 1e-3);
        }
    }

    @Test
    void aServerThatHasReceivedNothingHasTheFirstStatistics() {
        Experiment served = normalised(Experiment.federated(2, 2), 2).algorithm(new FedAvg(0.1));
        try (Run run = served.channel(c -> c.drop(0.999999)).run(2)) {
            assertEquals(0, meanOfTheMeanModel(run));
            assertEquals(1, run.model().weights().get("0.running_var")[0]);
        }
    }

    /** Moves all weights by the sum of the model's outputs for the input 1. */
    record Probing() implements Algorithm<Probing.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            NDArray X = state.models(), ones = X.getManager().ones(new Shape(X.size(0), 1, 1));
            return new State(X.add(round.local().outputs(X, ones).sum(new int[] {2})));
        }
    }

    /** Client 0 ends with the same model, whatever examples client 1 has. */
    private static void assertIgnoresTheOther(Experiment alone) {
        IntBinaryOperator own = (i, k) -> k % 8 < 3 ? 1 - k % 2 : k % 2;
        Dataset other = data(2, i -> 3 * i, (i, k) -> i == 0 ? own.applyAsInt(i, k) : k < 4 ? 1 : 0);
        try (Run one = alone.data(data(2, i -> 0, own)).run(3);
                Run two = alone.data(other).run(3)) {
            assertArrayEquals(one.models()[0], two.models()[0]);
            assertTrue(!Arrays.equals(one.models()[1], two.models()[1]));
        }
    }

    @Test
    void outputsInAStepUseTheClientsOwnStatistics() {
        assertIgnoresTheOther(
                Experiment.complete(2).model(OwnDataTest::normalised).algorithm(new Probing()));
    }

    @Test
    void aCurriculumHasATeacherForEachClient() {
        assertIgnoresTheOther(Experiment.complete(2)
                .model("softmax")
                .algorithm(new LocalOnly(0.1))
                .schedule(new Curriculum(0.3, 10)));
    }

    @Test
    void aServersMomentumTravelsWithTheModelsOfAProtocol() {
        Experiment modest = Experiment.federated(6, 3)
                .data(data(6, i -> 0, (i, k) -> k % 2))
                .model("softmax")
                .graphs(new ModestProtocol().aggregators(1).successFraction(1));
        try (Run plain = modest.algorithm(new FedAvg(0.1)).run(3);
                Run gossip = modest.run(3);
                Run momentum =
                        modest.algorithm(new FedAvg(0.1, new OuterSgd(1, 0.9))).run(3)) {
            Measurement last = plain.history().last();
            assertEquals(gossip.history().last().bytes(), last.bytes());
            long models = last.messages() / 3; // each has a ping and its answer
            assertEquals(
                    last.bytes() + models * 4 * Float.BYTES,
                    momentum.history().last().bytes());
        }
    }

    @Test
    void balancedWeightsFollowTheClientsOwnClasses() {
        // Client 0 has 24 and 8 examples, so the weights 32 / (2 * 24) and 32 / (2 * 8). Client 1 has 16 of each.
        Experiment two = Experiment.complete(2)
                .data(data(2, i -> 0, (i, k) -> i == 0 ? (k < 8 ? 1 : 0) : k % 2))
                .algorithm(new LocalOnly(0.1))
                .localSteps(2);
        for (Experiment base : List.of(two.model("softmax"), two.model(OwnDataTest::normalised)))
            try (Run balanced = base.trainWith(new ClassWeights()).run(2);
                    Run first = base.trainWith(new ClassWeights(2 / 3.0, 2)).run(2);
                    Run second = base.run(2)) {
                assertArrayEquals(first.models()[0], balanced.models()[0], 1e-6);
                assertArrayEquals(second.models()[1], balanced.models()[1], 1e-6);
            }
    }
}
