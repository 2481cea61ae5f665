package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedSpeed;
import grapevine.algorithms.Scaffold;
import grapevine.core.Algorithm;
import grapevine.core.Task;
import grapevine.data.Digits;
import grapevine.fixtures.WrappedTask;
import grapevine.graph.GraphSchedule;
import grapevine.graph.GraphSequence;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Participants;
import grapevine.graph.RandomEdges;
import grapevine.graph.ServerWeights;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.graph.Weights;
import grapevine.lab.setup.OwnTask;
import grapevine.lab.store.Parcel;
import grapevine.lab.store.Saved;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who takes part in a server's round, and with what weight. */
class ServerChoicesTest {
    private static final GraphSequence IN_TURN = new GraphSequence(Topology.served(4, 0, 1), Topology.served(4, 2, 3));
    private static final ServerWeights GIVEN = new ServerWeights(3, 1, 1, 4);

    /** F_i = (x - b_i)^2 / 2 with b = 1, 2, 4, 8, from x = 0. */
    private static final Experiment BOWLS = Experiment.federated(4, 2)
            .task(Quadratic.of(new double[][] {{1}, {1}, {1}, {1}}, new double[][] {{1}, {2}, {4}, {8}}));

    /** Clients t + 1 and t + 3 take part, and client i weighs i + 1. */
    record Own() implements GraphSchedule, Weights {
        @Override
        public Topology at(int t, Topology whole, RandomGenerator random) {
            return Topology.served(whole.clients(), (t + 1) % whole.clients(), (t + 3) % whole.clients());
        }

        @Override
        public Optional<Weights> weights() {
            return Optional.of(this);
        }

        @Override
        public MixingMatrix on(Topology graph, Supplier<double[]> samples) {
            return MixingMatrix.server(graph, rising(graph.clients()));
        }
    }

    /** Forgets the server in round 4. */
    record Forgetful() implements GraphSchedule {
        @Override
        public Topology at(int t, Topology whole, RandomGenerator random) {
            return t == 3 ? Topology.ring(4) : Topology.served(4, 0);
        }
    }

    private static double[] rising(int n) {
        return IntStream.rangeClosed(1, n).asDoubleStream().toArray();
    }

    private static void assertServer(double expected, Experiment experiment, int rounds) {
        try (Run run = experiment.run(rounds)) {
            for (double[] model : run.models()) assertEquals(expected, model[0], 1e-9, experiment.toString());
        }
    }

    @Test
    void listsTakeTurnsWithGivenWeights() {
        Experiment fedAvg = BOWLS.algorithm(new FedAvg(0.5)).graphs(IN_TURN);
        // y_i = (x + b_i) / 2. Round 1: (3 * 0.5 + 1) / 4 = 0.625. Round 2: (2.3125 + 4 * 4.3125) / 5 = 3.9125.
        assertServer(0.625, fedAvg.mixing(GIVEN), 1);
        assertServer(3.9125, fedAvg.mixing(GIVEN), 2);
        // Equal weights: 0.75, then (2.375 + 4.375) / 2.
        assertServer(3.375, fedAvg.mixing(new ServerWeights(false)), 2);
        // Without client 3, client 2 has all the weight of round 2.
        assertServer(2.3125, fedAvg.mixing(GIVEN).availability(a -> a.crash(0, 3)), 2);
    }

    @Test
    void listsMayLeaveOutClientsAndWholeRounds() {
        Experiment some =
                BOWLS.algorithm(new FedAvg(0.5)).graphs(new GraphSequence(Topology.served(4), Topology.served(4, 2)));
        assertServer(0, some, 1);
        assertServer(2, some, 3);
    }

    @Test
    @Tag("slow")
    void scaffoldReachesTheOptimumOfTheServersWeights() {
        Experiment scaffold = BOWLS.algorithm(new Scaffold(0.1)).localSteps(2);
        assertServer(15 / 4.0, scaffold.graphs(IN_TURN), 300);
        assertServer(
                15 / 4.0,
                scaffold.graphs(new Participants().proportions(4, 3, 2, 1)).availability(a -> a.churn(0.1)),
                1600);
        assertServer(
                (3 + 2 + 4 + 32) / 9.0,
                scaffold.topology(Topology.federated(4, 4)).mixing(GIVEN),
                200);
        assertServer((3 + 2 + 4 + 32) / 9.0, scaffold.mixing(GIVEN).graphs(IN_TURN), 400);
        assertServer((1 + 2 + 4 + 8) / 4.0, unequal(new Scaffold(0.1)).mixing(new ServerWeights(false)), 400);
        assertServer((1 + 2 + 4 + 80) / 13.0, unequal(new Scaffold(0.1)), 400);
        assertServer((1 + 2 + 4 + 8) / 4.0, unequal(new FedSpeed()).mixing(new ServerWeights(false)), 2000);
    }

    /** The last client has ten times the data of the others. */
    private static Experiment unequal(Algorithm<?> algorithm) {
        Task sized = new WrappedTask() {
            @Override
            public Task inner() {
                return ((OwnTask) BOWLS.setup().learning()).task();
            }

            @Override
            public int samples(int client) {
                return client == 3 ? 10 : 1;
            }
        };
        return BOWLS.engine("Java")
                .task(sized)
                .algorithm(algorithm)
                .localSteps(2)
                .graphs(IN_TURN);
    }

    /** Of 60 clients, only the participants' rows are computed, under other numbers. */
    @Test
    void weightsBelongToClientsWhetherOrNotAllRowsAreComputed() {
        for (int n : new int[] {6, 60}) {
            double[][] ones = new double[n][], centers = new double[n][];
            Arrays.setAll(ones, i -> new double[] {1});
            Arrays.setAll(centers, i -> new double[] {i});
            Experiment own = Experiment.federated(n, 2)
                    .task(Quadratic.of(ones, centers))
                    .algorithm(new FedAvg(0.5))
                    .graphs(new Own());
            // Round 1: (2 * 0.5 + 4 * 1.5) / 6 = 7/6. Round 2: 7/12 + (3 * 1 + 5 * 2) / 8.
            assertServer(7 / 12.0 + 13 / 8.0, own, 2);
            assertServer(7 / 12.0 + 13 / 8.0, own.mixing(new ServerWeights(rising(n))), 2);
        }
    }

    @Test
    void clientsTakePartInProportionUpToEveryRound() {
        assertArrayEquals(new double[] {0.8, 0.6, 0.4, 0.2, 0}, shares(4, 3, 2, 1, 0), 0.03);
        assertArrayEquals(new double[] {0.25, 1, 0.25, 0.5, 0}, shares(1, 100, 1, 2, 0), 0.03);
        assertArrayEquals(new double[] {0, 1, 0, 1, 0}, shares(0, 1e-300, 0, 1e300, 0));
    }

    /** How often each client is among two participants, in 4,000 rounds: a standard error of at most 0.008. */
    private static double[] shares(double... proportions) {
        Participants schedule = new Participants().proportions(proportions);
        Topology whole = Topology.federated(proportions.length, 2);
        SplittableRandom random = new SplittableRandom(0);
        double[] counts = new double[proportions.length];
        for (int t = 0; t < 4000; t++) {
            int[] drawn = schedule.at(t, whole, random).participating();
            assertEquals(2, drawn.length);
            for (int i : drawn) counts[i]++;
        }
        return Arrays.stream(counts).map(count -> count / 4000).toArray();
    }

    @Test
    void drawingBySamplesIsDrawingByTheClientsSizes() {
        Experiment unequal = Experiment.federated(4, 2)
                .data(new Digits(100, 20, 0))
                .model("softmax")
                .imbalance(0.1);
        double[] sizes =
                unequal.partition().stream().mapToDouble(share -> share.length).toArray();
        try (Run bySamples = unequal.graphs(new Participants().bySamples(true))
                        .mixing(new ServerWeights())
                        .run(5);
                Run given = unequal.graphs(new Participants().proportions(sizes))
                        .mixing(new ServerWeights(sizes))
                        .run(5);
                Run uniform = unequal.run(5)) {
            assertArrayEquals(given.models(), bySamples.models());
            assertFalse(Arrays.deepEquals(uniform.models(), bySamples.models()));
        }
    }

    @Test
    void choicesPrintAsCodeAndSurviveFiles(@TempDir Path folder) {
        Experiment four = Experiment.federated(4, 2).consensusOnly().availability(a -> a.churn(0.2));
        List<Experiment> all = List.of(
                four.graphs(new GraphSequence(Topology.served(4, 1, 0), Topology.served(4)))
                        .mixing(GIVEN),
                four.graphs(new Participants().proportions(3, 1, 0, 1)),
                four.graphs(new Participants().bySamples(true)).mixing(new ServerWeights(false)));
        List<String> calls = List.of(
                ".mixing(new ServerWeights(3.0, 1.0, 1.0, 4.0)).graphs(new GraphSequence(Topology.served(4, 1, 0), Topology.served(4)))",
                ".graphs(new Participants().proportions(3.0, 1.0, 0.0, 1.0))",
                ".mixing(new ServerWeights(false)).graphs(new Participants().bySamples(true))");
        for (int k = 0; k < all.size(); k++) {
            Experiment experiment = all.get(k);
            assertTrue(experiment.toString().contains(calls.get(k)), experiment.toString());
            assertEquals(experiment.setup(), Parcel.unpack(Parcel.pack(experiment.setup()))[0]);
            try (Run whole = experiment.run(6);
                    Run half = experiment.run(3).save(folder.resolve("run"));
                    Run resumed = Run.resume(folder.resolve("run")).run(3);
                    Run repeated = Run.from(whole.chart().save(folder.resolve("run.svg")))) {
                assertEquals(half.experiment(), resumed.experiment());
                assertArrayEquals(whole.models(), resumed.models());
                assertArrayEquals(whole.models(), repeated.models());
            }
        }
    }

    @Test
    void filesDoNotMentionWhatWasNotChosen() {
        String saved = Saved.write(BOWLS.graphs(new Participants()).setup(), "").toString();
        assertTrue(saved.contains("{\"record\":\"Participants\"}"), saved);
        assertTrue(saved.contains("{\"record\":\"ServerWeights\",\"bySamples\":true}"), saved);
    }

    @Test
    void refusalsNameTheWayThatWorks() {
        refused(
                "federated(clients, participants) needs a schedule that chooses participants, got graphs(new RandomEdges(0.5));"
                        + " use new Participants().proportions(numbers) or a GraphSequence of Topology.served(clients, participants),"
                        + " or return such a graph from a schedule of your own, with served() true if nobody takes part in the first 10 rounds",
                () -> BOWLS.graphs(new RandomEdges(0.5)));
        String remedy =
                "); use new ServerWeights(false) for equal weights or new ServerWeights(0.8, 0.1, 0.1) for given ones,"
                        + " or return MixingMatrix.server(graph, weights) from a rule of your own";
        refused(
                "federated(clients, participants) needs a rule for the server's weights, got mixing(new UniformWeights()"
                        + remedy,
                () -> BOWLS.mixing(new UniformWeights()));
        MixingMatrix matrix = MixingMatrix.server(BOWLS.topology(), 3, 1, 1, 4);
        assertTrue(refusal(() -> BOWLS.graphs(IN_TURN).mixing(matrix)).endsWith(remedy));
        refused(
                "round 4: Forgetful[] needs to give the server's participants, got Topology.ring(4); return Topology.served(whole.clients(), participants)",
                () -> BOWLS.graphs(new Forgetful()));
        refused(
                "round 1: Forgetful[] needs a server for Topology.served(4, 0), got Topology.ring(4); Experiment.federated(4, 1) has one",
                () -> Experiment.ring(4).task(Agreement.from(1, 2, 4, 8)).graphs(new Forgetful()));
    }

    @Test
    void numbersThatDoNotFitAreRefused() {
        refused(
                "ServerWeights(weights) needs 4 weights, one for each client, got 2",
                () -> BOWLS.mixing(new ServerWeights(1, 2)));
        refused(
                "ServerWeights(weights) needs finite weights > 0, got [1.0, 0.0]; graphs(new Participants().proportions(0, 1, 1)) leaves a client out",
                () -> new ServerWeights(1, 0));
        refused("proportions(numbers) needs finite numbers >= 0, got [1.0, NaN]", () -> new Participants()
                .proportions(1, Double.NaN));
        refused(
                "proportions(numbers) needs 4 numbers, one for each client, got 1",
                () -> BOWLS.graphs(new Participants().proportions(1)));
        refused(
                "proportions(numbers) needs a number > 0 for each of 2 participants, got 1; choose fewer participants",
                () -> BOWLS.graphs(new Participants().proportions(1, 0, 0, 0)));
    }
}
