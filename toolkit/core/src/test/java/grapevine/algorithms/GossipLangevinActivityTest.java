package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.channel.Clocks;
import grapevine.channel.ConstantTime;
import grapevine.channel.ExponentialTime;
import grapevine.channel.Stragglers;
import grapevine.fixtures.TestSize;
import grapevine.graph.Topology;
import grapevine.tasks.GaussianMean;
import grapevine.training.LocalEpochs;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Unequally active clients sample from the exact posterior. Client 0 holds the number 2 four times and three others
 * hold one 0 each, so with the prior N(0, 1) it is N(1, 1/8). A wrong weight of client 0 moves both mean and variance.
 */
class GossipLangevinActivityTest {
    private static final int COPIES = 200, ROUNDS = 8000, LOOKS = 30;
    private static final Stragglers SLOW = new Stragglers(new ExponentialTime(0.3), 10, 0);

    private static Experiment experiment(String setting, double decay) {
        GossipLangevin langevin = new GossipLangevin(0.001 * Math.pow(ROUNDS / 4.0, decay), decay, 0.5, 1);
        Experiment rounds = Experiment.complete(4)
                .task(GaussianMean.of(new double[][] {{2, 2, 2, 2}, {0}, {0}, {0}}, 1)
                        .replicas(COPIES))
                .algorithm(langevin)
                .batch(1)
                .engine("Java")
                .evaluateEvery(ROUNDS);
        Experiment pairs = rounds.asynchronous(), star = pairs.topology(Topology.star(4));
        Experiment kite = pairs.topology(Topology.of(new int[][] {{0, 1}, {1, 2}, {1, 3}, {2, 3}}));
        Experiment server = rounds.topology(Topology.federated(4, 4));
        return switch (setting) {
            case "star" -> star;
            case "kite" -> kite;
            case "edge clocks" -> kite.timing(t -> t.clocks(Clocks.edges(1)));
            case "slow client" -> pairs.timing(t -> t.compute(SLOW));
            case "slow links" -> pairs.timing(t -> t.link(SLOW));
            case "bandwidth" -> star.channel(c -> c.bandwidth(1000));
            case "trigger" -> star.timing(t -> t.trigger(1.5));
            case "churn" -> star.availability(a -> a.churn(0.3));
            case "slow with churn" -> kite.timing(t -> t.compute(SLOW)).availability(a -> a.churn(0.3));
            case "steps" -> rounds.algorithm(langevin.steps(3, 1, 1, 1));
            case "timed steps" ->
                star.algorithm(langevin.steps(3, 1, 1, 1)).timing(t -> t.compute(new ConstantTime(1)));
            case "epochs" -> rounds.trainWith(new LocalEpochs(1));
            case "epochs in pairs" -> star.trainWith(new LocalEpochs(1));
            case "churn in rounds" -> rounds.topology(Topology.star(4)).availability(a -> a.churn(0.3));
            case "server" -> server;
            case "server with churn" -> server.availability(a -> a.churn(0.5));
            case "server with drops" -> server.channel(c -> c.drop(0.3));
            default -> throw new IllegalArgumentException(setting);
        };
    }

    static Stream<Arguments> settings() {
        List<String> few = List.of("edge clocks", "slow client", "server with churn");
        if (!TestSize.LONG) return few.stream().map(setting -> Arguments.of(setting, 0.5));
        Stream<String> more = Stream.of(
                "star",
                "kite",
                "slow links",
                "bandwidth",
                "trigger",
                "churn",
                "slow with churn",
                "steps",
                "timed steps",
                "epochs",
                "epochs in pairs",
                "churn in rounds",
                "server with drops",
                "server");
        return Stream.concat(few.stream(), more)
                .flatMap(setting -> Stream.of(Arguments.of(setting, 0.0), Arguments.of(setting, 0.5)));
    }

    @ParameterizedTest
    @MethodSource("settings")
    @Tag("slow")
    void theMeanOfTheClientsHasThePosteriorsMeanAndVariance(String setting, double decay) {
        try (Run run = experiment(setting, decay).run(ROUNDS / 4)) {
            assertPosterior(run);
        }
    }

    @Test
    @Tag("long")
    void aForkHasTheWeightsOfItsOwnSettings() {
        try (Run star = experiment("star", 0.5).run(ROUNDS / 4);
                Run slow = star.fork(e -> e.topology(Topology.complete(4)).timing(t -> t.compute(SLOW)))) {
            assertPosterior(slow);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow with churn", "bandwidth", "server with churn"})
    void aResumedRunFindsTheSameWeights(String setting, @TempDir Path folder) {
        Path file = folder.resolve("langevin.run");
        try (Run whole = experiment(setting, 0.5).run(20).save(file);
                Run resumed = Run.resume(file)) {
            assertArrayEquals(whole.run(20).models(), resumed.run(20).models());
        }
    }

    /** The tolerances allow for three standard errors, and for the bias of steps of this size. */
    private static void assertPosterior(Run run) {
        double sum = 0, squares = 0;
        for (int look = 0; look < LOOKS; look++) {
            double[][] models = run.run(ROUNDS * 3 / 4 / LOOKS).models();
            for (int copy = 0; copy < COPIES; copy++) {
                int column = copy;
                double w = Arrays.stream(models)
                        .mapToDouble(model -> model[column])
                        .average()
                        .orElseThrow();
                sum += w;
                squares += w * w;
            }
        }
        double mean = sum / (LOOKS * COPIES), variance = squares / (LOOKS * COPIES) - mean * mean;
        assertEquals(1, mean, 0.07, "mean");
        assertEquals(1, 8 * variance, 0.1, "variance / exact variance");
    }
}
