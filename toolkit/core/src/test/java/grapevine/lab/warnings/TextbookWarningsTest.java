package grapevine.lab.warnings;

import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Unchecked;
import grapevine.algorithms.D2;
import grapevine.algorithms.Extra;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedProx;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.Monna;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.PrecisionWeightedAdam;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.algorithms.RelaySum;
import grapevine.algorithms.Scaffold;
import grapevine.attacks.ALittleIsEnough;
import grapevine.attacks.Backdoor;
import grapevine.attacks.GaussianNoise;
import grapevine.attacks.LabelFlip;
import grapevine.attacks.SignFlip;
import grapevine.channel.Choco;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.consensus.CoordinateMedian;
import grapevine.consensus.Krum;
import grapevine.consensus.TrimmedMean;
import grapevine.data.Digits;
import grapevine.data.Showers;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.tasks.Agreement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Experiments that a course or a paper would run, and which of them warn before the first round. */
class TextbookWarningsTest {
    private static final Agreement MEAN = Agreement.from(0, 1, 2, 3, 4, 5, 6, 7);
    private static final Experiment
            RING =
                    Experiment.ring(8)
                            .data(new Showers(200, 20, 0))
                            .model("softmax")
                            .gossipSgd(0.05),
            COMPLETE = RING.topology(Topology.complete(8)),
            TRACKING = RING.algorithm(new GradientTracking(0.05)),
            PUSH_SUM = RING.topology(Topology.directedExponential(8)).algorithm(new PushSum(0.05)),
            FED_AVG = RING.topology(Topology.federated(10, 5)).localSteps(2).algorithm(new FedAvg(0.05)),
            PARALLEL = RING.topology(Topology.federated(10, 10)).algorithm(new ParallelSgd(0.05));

    static Stream<Experiment> sound() {
        return Stream.of(
                RING,
                RING.channel(c -> c.drop(0.1)),
                RING.channel(c -> c.staleness(2)),
                RING.availability(a -> a.churn(0.1)),
                RING.availability(a -> a.crash(30, 3)),
                RING.availability(a -> a.split(20, 60, 0, 1, 2, 3)),
                RING.asynchronous(),
                RING.channel(c -> c.compress(new Quantized(8))),
                RING.channel(c -> c.compress(new TopK(0.1))),
                RING.channel(c -> c.compress(new Choco(new TopK(0.1), 0.3))),
                RING.channel(c -> c.compress(new Choco(new Quantized(2), 0.1))),
                TRACKING.channel(c -> c.compress(new Quantized(8))),
                TRACKING.channel(c -> c.compress(new Choco(new TopK(0.2), 0.3))),
                TRACKING.graphs(new RandomEdges(0.7)),
                TRACKING.localSteps(3),
                RING.algorithm(new D2(0.05)).channel(c -> c.compress(new Choco(new Quantized(4), 0.5))),
                RING.algorithm(new Extra(0.05)).availability(a -> a.churn(0.1)),
                RING.algorithm(new QuasiGlobalMomentum(0.05)).channel(c -> c.drop(0.1)),
                RING.algorithm(new PrecisionWeightedAdam()).channel(c -> c.staleness(2)),
                RING.klAdam().channel(c -> c.drop(0.1)),
                RING.topology(Topology.tree(8, 2)).algorithm(new RelaySum(0.1)).channel(c -> c.drop(0.1)),
                PUSH_SUM,
                Unchecked.withoutData(RING).asynchronous().task(MEAN),
                FED_AVG,
                FED_AVG.channel(c -> c.drop(0.2)),
                FED_AVG.channel(c -> c.compress(new Quantized(4))),
                FED_AVG.channel(c -> c.compress(new TopK(0.1))),
                FED_AVG.algorithm(new FedProx(0.05, 0.01)).availability(a -> a.churn(0.2)),
                FED_AVG.algorithm(new Scaffold(0.05)).channel(c -> c.drop(0.2)),
                FED_AVG.algorithm(new Scaffold(0.05)).channel(c -> c.compress(new Quantized(8))),
                FED_AVG.algorithm(new Scaffold(0.05)).attack(2, new LabelFlip()),
                FED_AVG.attack(1, new GaussianNoise().onModels()).consensus(new CoordinateMedian()),
                FED_AVG.data(new Digits(200, 20, 0)).attack(2, new Backdoor(0)),
                PARALLEL.attack(2, new ALittleIsEnough()).consensus(new Krum(2)),
                PARALLEL.channel(c -> c.compress(new Quantized(4))),
                COMPLETE.algorithm(new ParallelSgd(0.05)).channel(c -> c.compress(new Quantized(8))),
                COMPLETE.attack(2, new SignFlip()).consensus(new TrimmedMean(2)),
                COMPLETE.algorithm(new Monna(2)).attack(2, new ALittleIsEnough()),
                RING.algorithm(new LocalOnly(0.05)));
    }

    static Stream<Arguments> flawed() {
        return Stream.of(
                Arguments.of("delay(2) is unstable", RING.channel(c -> c.delay(2))),
                Arguments.of("disconnects ring(8)", RING.availability(a -> a.crash(30, 1, 5))),
                Arguments.of(
                        "error feedback may diverge", RING.channel(c -> c.compress(new Choco(new Quantized(1), 0.1)))),
                Arguments.of(
                        "not guaranteed with compress(",
                        RING.algorithm(new PrecisionWeightedAdam()).channel(c -> c.compress(new Quantized(8)))),
                Arguments.of(
                        "not guaranteed with compressAnswers(",
                        PARALLEL.algorithm(new PrecisionWeightedAdam())
                                .channel(c -> c.compressAnswers(new Quantized(8)))),
                Arguments.of(
                        "not guaranteed with consensus(",
                        COMPLETE.algorithm(new PrecisionWeightedAdam()).consensus(new CoordinateMedian())),
                Arguments.of("not guaranteed with drop(0.1)", TRACKING.channel(c -> c.drop(0.1))),
                Arguments.of("not guaranteed with crash(30, 3)", TRACKING.availability(a -> a.crash(30, 3))),
                Arguments.of(
                        "not guaranteed with drop(0.1)",
                        RING.algorithm(new D2(0.05)).channel(c -> c.drop(0.1))),
                Arguments.of(
                        "is meant to find the mean",
                        Unchecked.withoutData(RING).channel(c -> c.drop(0.1)).task(MEAN)),
                Arguments.of(
                        "columns do not sum to 1",
                        Experiment.star(8).mixing(new UniformWeights()).task(MEAN)),
                Arguments.of(
                        "not guaranteed with consensus(",
                        FED_AVG.algorithm(new Scaffold(0.05))
                                .attack(1, new SignFlip().onModels())
                                .consensus(new CoordinateMedian())),
                Arguments.of(
                        "withstands 1 attacker among 8",
                        COMPLETE.attack(3, new GaussianNoise()).consensus(new TrimmedMean(1))));
    }

    @ParameterizedTest
    @MethodSource("sound")
    void aSoundExperimentSaysNothing(Experiment experiment) {
        assertEquals(List.of(), warningsOf(() -> experiment.run(2).close()));
    }

    @ParameterizedTest
    @MethodSource("flawed")
    void aFlawedExperimentWarnsOnce(String flaw, Experiment experiment) {
        List<String> said = warningsOf(() -> experiment.run(2).close());
        assertTrue(said.size() == 1 && said.get(0).contains(flaw), said.toString());
    }
}
