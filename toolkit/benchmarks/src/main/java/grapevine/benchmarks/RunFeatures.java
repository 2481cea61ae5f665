package grapevine.benchmarks;

import static grapevine.benchmarks.Feature.alone;
import static grapevine.benchmarks.Feature.besidePeer;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.ParallelSgd;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.consensus.CoordinateMedian;
import grapevine.consensus.GeometricMedian;
import grapevine.consensus.Krum;
import grapevine.consensus.TrimmedMean;
import grapevine.core.Compression;
import grapevine.core.Consensus;
import grapevine.core.Metric;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.graph.Topology;
import grapevine.metrics.ClassificationScores;
import grapevine.metrics.OwnTestScores;
import grapevine.metrics.PersonalAccuracy;
import grapevine.privacy.DpSgd;
import grapevine.privacy.MembershipInference;
import grapevine.training.LocalLayers;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The features of runs: defences, compressors, privacy, scores, sweeps and saving. A job includes the start of its run. */
final class RunFeatures {
    private static final int ROUNDS = 10, EXAMPLES = 8, TESTS = 20;

    static final List<Feature> ALL = List.of(
            besidePeer("krumOnGraph", "clients with one number", 30, (n, _) -> krum(n, 0)),
            besidePeer("krumWithDrops", "clients with one number", 30, (n, _) -> krum(n, 0.01)),
            defence("median", new CoordinateMedian()),
            defence("trimmedMean", new TrimmedMean(3)),
            defence("krum", new Krum(3)),
            defence("geometricMedian", new GeometricMedian(10)),
            compressor("topK", new TopK(0.1)),
            compressor("quantized", new Quantized(8)),
            alone(
                    "dpSgd",
                    "rounds",
                    20,
                    (rounds, _) -> rounds(
                            learning(Experiment.ring(8), "mlp(64)").batch(4).trainWith(new DpSgd(1, 1)), rounds)),
            alone(
                    "secureSum",
                    "clients",
                    10,
                    (n, _) -> rounds(
                            learning(Experiment.federated(n, n), "softmax").channel(c -> c.secureAggregation(2)),
                            ROUNDS)),
            cohort("cohort", e -> e),
            cohort("personalAccuracy", e -> e.metric(new PersonalAccuracy())),
            cohort("localLayers", e -> e.trainWith(new LocalLayers(1))),
            cohort("ownTestScores", e -> e.data(sites(e.topology().clients())).metric(new OwnTestScores())),
            scores("membership", new MembershipInference()),
            scores("classScores", new ClassificationScores()),
            alone("removal", "clients, one removed in a fork", 10, (n, _) -> removal(n)),
            alone("sweep", "runs", 40, (runs, _) -> () -> sweep(runs).run(ROUNDS)),
            alone(
                    "savedSweep",
                    "runs",
                    40,
                    (runs, folder) ->
                            () -> sweep(runs).saveTo(folder.resolve("a.json")).run(ROUNDS)),
            alone("measuredRounds", "rounds", 500, (rounds, _) -> rounds(measured(), rounds)),
            alone(
                    "checkpoints",
                    "rounds, every tenth saved",
                    500,
                    (rounds, folder) -> rounds(measured().checkpointEvery(10, folder.resolve("a.run")), rounds)),
            alone(
                    "resume",
                    "clients, saved and resumed",
                    10,
                    (n, folder) -> saveAndResume(n, folder.resolve("a.run"))));

    private RunFeatures() {}

    private static Feature.Job rounds(Experiment experiment, int rounds) {
        return () -> experiment.run(rounds);
    }

    private static Experiment learning(Experiment clients, String model) {
        return clients.data(Workload.noise(model, EXAMPLES * clients.topology().clients(), TESTS))
                .model(model)
                .batch(EXAMPLES)
                .evaluateEvery(Integer.MAX_VALUE);
    }

    private static Feature.Job krum(int n, double drop) {
        Experiment clients = Experiment.complete(n)
                .consensusOnly(new SplittableRandom(0).doubles(n).toArray());
        return rounds(clients.consensus(new Krum(3)).channel(c -> c.drop(drop)), 1);
    }

    private static Feature defence(String name, Consensus operator) {
        return besidePeer(
                name,
                "clients of a server, 10 rounds",
                100,
                (n, _) -> rounds(
                        learning(Experiment.federated(n, n), "softmax")
                                .algorithm(new ParallelSgd(0.1))
                                .consensus(operator),
                        ROUNDS));
    }

    private static Feature compressor(String name, Compression compression) {
        return alone(
                name,
                "hidden units, 10 rounds",
                64,
                (units, _) -> rounds(
                        learning(Experiment.ring(8), "mlp(" + units + ")").channel(c -> c.compress(compression)),
                        ROUNDS));
    }

    /** The time should follow the ten participants, and so not grow. */
    private static Feature cohort(String name, UnaryOperator<Experiment> change) {
        return alone(
                name,
                "clients, 10 in each of 100 rounds",
                300,
                (n, _) -> rounds(
                        change.apply(learning(Experiment.federated(n, 10), "mlp(16)")
                                .algorithm(new FedAvg(0.1))
                                .evaluateEvery(10)),
                        100));
    }

    private static Feature scores(String name, Metric metric) {
        return alone(
                name,
                "examples, and as many tests",
                1000,
                (n, _) -> rounds(
                        Experiment.ring(8).data(Workload.noise("mlp", n, n)).metric(metric), 1));
    }

    private static Feature.Job removal(int n) {
        return () -> {
            try (Run trained = learning(Experiment.federated(n, n), "mlp(64)")
                    .algorithm(new FedAvg(0.1))
                    .run(1)) {
                return trained.fork(e -> e.withoutClient(3)).run(ROUNDS);
            }
        };
    }

    /** Noise from so many sites, each of which has two test examples. */
    private static Dataset sites(int n) {
        Dataset data = Workload.noise("mlp", EXAMPLES * n, 2 * n);
        UnaryOperator<Samples> inTurn =
                rows -> rows.of(IntStream.range(0, rows.size()).map(k -> k % n).toArray());
        return data.with(inTurn.apply(data.train()), inTurn.apply(data.test()))
                .clients(IntStream.range(0, n).mapToObj(site -> "site" + site).toList());
    }

    private static Experiment measured() {
        return Experiment.ring(8).consensusOnly().evaluateEvery(1);
    }

    private static Sweep sweep(int runs) {
        return Sweep.of(Experiment.ring(8).consensusOnly())
                .vary("graph", (e, n) -> e.topology(Topology.ring(n)), 4, 6, 8, 10)
                .seeds(LongStream.range(0, runs / 4).toArray());
    }

    private static Feature.Job saveAndResume(int n, Path file) {
        Run run = learning(Experiment.ring(n), "mlp(64)").run(1);
        return () -> {
            run.save(file).close();
            return Run.resume(file);
        };
    }
}
