package grapevine;

import static grapevine.fixtures.Refusals.refused;

import grapevine.algorithms.GossipLangevin;
import grapevine.core.Metric;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.LeastSquares;
import grapevine.data.Partition;
import grapevine.data.Samples;
import grapevine.data.Source;
import grapevine.fixtures.BadValues;
import grapevine.graph.GraphSequence;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.metrics.PosteriorKl;
import grapevine.schedules.Warmup;
import grapevine.tasks.Agreement;
import grapevine.tasks.GaussianMean;
import grapevine.tasks.Models;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** The words in which bad input is refused; that all of it is, is {@link HostileInputTest}'s. */
class RefusedInputTest {
    private static final Experiment RING =
            Experiment.ring(4).data(new Digits(40, 20, 0)).model("softmax");

    @Test
    void graphsHaveAsManyClientsAsFitIntoMemory() {
        refused("ring(clients) needs at most 1000000 clients, got 2147483647", () -> Topology.ring(Integer.MAX_VALUE));
        refused(
                "of(edges) needs at most 1000000 clients, got 10000001",
                () -> Topology.of(new int[][] {{0, 10_000_000}}));
        refused(
                "erdosRenyi(clients, u, seed) needs at most 10000 clients, got 100000;"
                        + " ring(clients) and torus(rows, columns) take a million",
                () -> Experiment.erdosRenyi(100_000, 0.5, 0));
        refused("neighbors(i) needs a client in 0 .. 3, got -1", () -> Topology.ring(4)
                .neighbors(-1));
        refused("metropolis(topology) needs a topology, got null", () -> MixingMatrix.metropolis(null));
        refused(
                "a mixing matrix needs a row of weights for every client, got null",
                () -> MixingMatrix.of(Topology.ring(4), new double[4][]));
        refused(
                "keeping(there) needs an answer for each link, got null",
                () -> MixingMatrix.metropolis(Topology.ring(4)).keeping(null));
        refused("GraphSequence(graphs) needs graphs, got null", () -> RING.graphs(new GraphSequence((Topology) null)));
    }

    @Test
    void theDoorWantsValues() {
        refused(
                "GraphSequence(graphs) needs graphs, got null",
                () -> RING.graphs(new GraphSequence((Topology[]) null)));
        refused("compare(...) needs a value, got null", () -> Experiment.compare((Experiment[]) null));
        refused("rates(...) needs a value, got null", () -> Sweep.of(RING).rates((double[]) null));
        refused("seeds(...) needs a value, got null", () -> Sweep.of(RING).seeds((long[]) null));
        refused(
                "GossipLangevin(...) needs one number of steps or one per client, got null",
                () -> RING.algorithm(new GossipLangevin().steps((int[]) null)));
        refused(
                "Warmup(rounds, then) needs a schedule for the rounds after the warm-up, got null",
                () -> new Warmup(2, null));
        refused("Metric.of(name, number) needs a name and a number, got null", () -> Metric.of(null, s -> 1));
        refused("batch(samples) needs samples <= 10000000, got 1000000007", () -> RING.batch(1_000_000_007));
        refused(
                "a data set needs to be one of activities, banking77, blobs, cifar-10, cifar-100, digit-pairs, digits, fashion-mnist, kvasir-seg,"
                        + " least-squares, magic, mhealth, mnist, moons, polyps, rings, shakespeare, showers, sine, spambase, spirals, tiny-imagenet, got "
                        + "x".repeat(100) + "... of 1000 characters; for a table of your own use new Csv(file, label)",
                () -> RING.data("x".repeat(1000)));
    }

    @Test
    void whatTheUsersOwnPartsGiveIsLookedAt() {
        String shares =
                "partition(partition) needs to give each of 4 clients at least one of the positions 0 .. 39, got ";
        refused(shares + "null", () -> RING.partition(new Dealt(null)));
        refused(shares + "4 shares that do not", () -> RING.partition(new Dealt(new int[][] {{40}, {0}, {0}, {0}})));
        refused(
                "partition(partition) needs a record, got a lambda; write it as record Name(...) implements Partition",
                () -> RING.partition((labels, sizes, random) -> List.of()));
        refused(
                "metric(metric) needs a metric that gives numbers by name, got null",
                () -> RING.metric(snapshot -> null).run(0));
        refused(
                "compress(compression) needs to send numbers of shape (4, 7850), got null",
                () -> RING.channel(c -> c.compress(new BadValues.Speechless())).run(1));
        refused(
                "data(source) needs a record, got a lambda; write it as record Name(...) implements Source",
                () -> RING.data(() -> null));
        refused("data(source) needs a source that loads a data set, got null", () -> RING.data(new Empty()));
    }

    record Dealt(int[][] shares) implements Partition {
        @Override
        public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
            return shares == null ? null : List.of(shares);
        }
    }

    record Empty() implements Source {
        @Override
        public Dataset load() {
            return null;
        }
    }

    @Test
    void runsWriteToFilesAndDrawOnAxes() {
        try (Run run = RING.run(0)) {
            refused("csv(path) needs a file to be written, got null", () -> run.csv((Path) null));
            refused("csv(path) needs a file to be written, got /", () -> run.csv(Path.of("/")));
            refused("save(path) needs a file to be written, got /", () -> run.save(Path.of("/")));
            refused("chart(metric, axis) needs an axis, got null", () -> run.chart("accuracy", null));
        }
    }

    @Test
    void tasksAndDataHaveNumbersThatFit() {
        refused(
                "Quadratic.of(curvature, center) needs a row of center for every client, got null",
                () -> Quadratic.of(new double[][] {{1}}, null));
        refused(
                "new Agreement(clients, dimensions) needs at most 100000000 numbers, got 4 x 1000000007",
                () -> new Agreement(4, 1_000_000_007));
        refused(
                "replicas(copies) needs at most 25000000 copies of 4 clients with 1 coordinates, got 1000000007",
                () -> GaussianMean.random(4, 3, 1, 0, 0).replicas(1_000_000_007));
        refused("Digits needs at most 2000000 examples, got 1000000007", () -> new Digits(1_000_000_007, 1, 0));
        refused(
                "LeastSquares needs examples x features below 2^28, got 2 x 1000000007",
                () -> new LeastSquares(2, 1_000_000_007, 0, 0));
        refused(
                "samples need features and labels, and empty arrays for what there is none of, got null",
                () -> new Samples(null, new int[1]));
        refused(
                "Csv(file, label) needs a file and the name of a column, got null and label",
                () -> new Csv((Path) null, "label"));
        refused("Models.mlp(classes, widths) needs 1 to 1000000 outputs, got 0", () -> Models.mlp(0, 4));
        refused(
                "bias(replicas, dimensions) needs dimensions >= 1 and more replicas, up to 10000000, got 2 and 2147483647",
                () -> PosteriorKl.bias(Integer.MAX_VALUE, 2));
    }
}
