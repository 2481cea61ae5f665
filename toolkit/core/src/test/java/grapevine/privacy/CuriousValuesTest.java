package grapevine.privacy;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Unchecked;
import grapevine.algorithms.GossipSgd;
import grapevine.attacks.SignFlip;
import grapevine.channel.Quantized;
import grapevine.consensus.CoordinateMedian;
import grapevine.graph.GraphSequence;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.tasks.Agreement;
import grapevine.training.WeightDecay;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import tech.tablesaw.api.Table;

/** The reconstruction of private values from gossip averaging. */
class CuriousValuesTest {
    private static final Experiment RING = Experiment.ring(8).task(Agreement.from(10, 12, 14, 16, 20, 18, 16, 14));

    private static CuriousClient curious(Experiment experiment, int rounds, int client) {
        try (Run run = Unchecked.run(experiment, rounds)) {
            return run.curiousClient(client);
        }
    }

    /** -1 where the table has no number. */
    private static int[] numbers(Table table, String name) {
        return IntStream.range(0, table.rowCount())
                .map(i -> table.intColumn(name).isMissing(i)
                        ? -1
                        : table.intColumn(name).getInt(i))
                .toArray();
    }

    private static double[] estimates(Table table) {
        return table.doubleColumn("estimate").asDoubleArray();
    }

    private static double error(Table table, int row) {
        return Math.abs(estimates(table)[row] - table.doubleColumn("true value").getDouble(row));
    }

    private static void assertExposedAreRight(Table table, double tolerance) {
        for (int row = 0; row < table.rowCount(); row++)
            if (table.getString(row, "result").equals("exposed"))
                assertEquals(0, error(table, row), tolerance, table.printAll());
    }

    /** Client 1 sends 12, and then (10 + 12 + 14) / 3, from which 14 follows; and so on, in both directions. */
    @Test
    void aRingExposesOneMoreHopInEachRound() {
        assertEquals(List.of(1, 2, 6, 7), curious(RING, 2, 0).exposed());
        Table table = curious(RING, 4, 0).values();
        assertArrayEquals(new int[] {0, 1, 2, 3, 4, 3, 2, 1}, numbers(table, "hops"));
        assertArrayEquals(numbers(table, "hops"), numbers(table, "after round"));
        assertArrayEquals(new double[] {10, 12, 14, 16, 20, 18, 16, 14}, estimates(table), 1e-11);
    }

    /** The hub sends 7, and then (7 + 1 + 2 + 3 + 10) / 5. That gives the sum 15 of three leaves, and never more. */
    @Test
    void aLeafOfAStarLearnsOnlyTheHubAndTheSumOfTheOthers() {
        CuriousClient leaf = curious(Experiment.star(5).task(Agreement.from(7, 1, 2, 3, 10)), 50, 1);
        CuriousClient other = curious(Experiment.star(5).task(Agreement.from(7, 1, 15, -4, 4)), 50, 1);
        assertEquals(List.of(0), leaf.exposed());
        assertArrayEquals(new double[] {7, 1, 5, 5, 5}, estimates(leaf.values()), 1e-11);
        assertArrayEquals(estimates(leaf.values()), estimates(other.values()), 1e-11);
        assertEquals(
                Math.sqrt(2.0 / 3), leaf.values().doubleColumn("uncertainty").getDouble(2), 1e-9);
    }

    /** As computed by {@code src/test/python/leakage_reference.py}. */
    @ParameterizedTest
    @CsvFileSource(resources = "exposed.csv")
    void theRoundsAreThoseOfExactFractions(String edges, int client, String rounds) {
        int[][] links = Pattern.compile(" ")
                .splitAsStream(edges)
                .map(edge -> parsed(edge, "-"))
                .toArray(int[][]::new);
        int[] expected = parsed(rounds, " ");
        Table table = curious(Experiment.on(Topology.of(links)).consensusOnly(), expected.length, client)
                .values();
        assertArrayEquals(expected, numbers(table, "after round"));
        assertExposedAreRight(table, 1e-6);
    }

    private static int[] parsed(String numbers, String separator) {
        return Pattern.compile(separator)
                .splitAsStream(numbers)
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    @Test
    void roundingOnALongPathMakesNobodySafeAndIsReported() {
        CuriousClient end = curious(Experiment.on(Topology.grid(1, 60)).consensusOnly(), 59, 0);
        Table table = end.values();
        assertEquals(59, end.exposed().size());
        assertArrayEquals(IntStream.range(0, 60).toArray(), numbers(table, "after round"));
        assertEquals("exposed", table.getString(18, "result"));
        assertEquals("exposed, but blurred", table.getString(59, "result"));
        assertExposedAreRight(table, 1e-3);
        for (int i = 0; i < 60; i++)
            assertTrue(
                    error(table, i)
                            <= 1e-12 + 4 * table.doubleColumn("uncertainty").getDouble(i),
                    "client " + i);
    }

    @Test
    @Tag("slow")
    void roundsAfterTheClientsAgreeDoNotSpoilTheEstimates() {
        Experiment random = Experiment.erdosRenyi(100, 0.06, 1).consensusOnly().evaluateEvery(1000);
        Table table = curious(random, 1000, 0).values();
        assertTrue(table.stringColumn("result").countOccurrences("exposed") > 50, table.toString());
        assertExposedAreRight(table, 1e-3);
    }

    @Test
    void largeValuesThatDifferLittleAreBlurredSooner() {
        double[] values = new SplittableRandom(1).doubles(30, 1e9, 1e9 + 1).toArray();
        Table table = curious(Experiment.on(Topology.grid(1, 30)).task(Agreement.from(values)), 30, 0)
                .values();
        assertEquals("exposed", table.getString(2, "result"));
        assertEquals("exposed, but blurred", table.getString(18, "result"));
        assertExposedAreRight(table, 1e-3);
    }

    /** Pairs that always average with each other first stay hidden; random links tell the leaves of a star apart. */
    @Test
    void changingGraphsGiveTheEquationsOfEachRound() {
        Topology pairs = Topology.of(4, new int[] {0, 1}, new int[] {2, 3}), middle = Topology.of(4, new int[] {1, 2});
        Experiment path = Experiment.on(Topology.grid(1, 4)).task(Agreement.from(1, 2, 4, 8));
        // 0 hears 2, then nothing, then (1.5 + 6) / 2, which gives only the sum of 4 and 8
        Table sum = curious(path.graphs(new GraphSequence(pairs, middle)), 9, 0).values();
        assertArrayEquals(new int[] {0, 1, -1, -1}, numbers(sum, "after round"));
        assertArrayEquals(new double[] {1, 2, 6, 6}, estimates(sum), 1e-11);
        CuriousClient random = curious(Experiment.star(6).consensusOnly().graphs(new RandomEdges(0.5)), 40, 1);
        assertEquals(List.of(0, 2, 3, 4, 5), random.exposed());
        assertExposedAreRight(random.values(), 1e-6);
    }

    @Test
    void otherSettingsThatKeepTheEquationsGiveTheValues() {
        for (Experiment experiment : List.of(
                RING.localSteps(3),
                RING.engine("PyTorch"),
                RING.algorithm(new GossipSgd().order(GossipSgd.Order.SIMULTANEOUS)),
                RING.channel(c -> c.duplicate(0.5)),
                RING.task(new Agreement(8, 3)),
                RING.topology(Topology.directedRing(8)).mixing(new UniformWeights()))) {
            CuriousClient client = curious(experiment, 8, 2);
            assertEquals(List.of(0, 1, 3, 4, 5, 6, 7), client.exposed(), experiment.toString());
            assertExposedAreRight(client.values(), 1e-9);
        }
    }

    @Test
    void aServerLearnsTheValuesOfItsFirstParticipants() {
        Experiment served = Experiment.federated(4, 2)
                .task(Agreement.from(1, 2, 4, 8))
                .graphs(new GraphSequence(Topology.served(4, 1, 3), Topology.served(4, 0, 2)));
        CuriousClient server = curious(served, 3, 0);
        assertEquals(List.of(1, 3), server.exposed()); // the others replace theirs by the server's mean
        assertExposedAreRight(server.values(), 1e-12);
    }

    @Test
    void theDrawingMarksEachClientsResult() {
        var clients = JsonParser.parseString(curious(RING, 1, 0).valuesChart().json())
                .getAsJsonObject()
                .getAsJsonArray("data")
                .get(1)
                .getAsJsonObject();
        String[] expected = new String[8];
        Arrays.fill(expected, "\"not determined\"");
        expected[0] = "\"curious\"";
        expected[1] = expected[7] = "\"exposed\"";
        assertEquals(
                "[" + String.join(",", expected) + "]",
                clients.get("customdata").toString());
    }

    @Test
    void runsWhoseEquationsTheClientLacksAreRefused() {
        Map.of(
                        "a run that learns", Experiment.ring(3).model("softmax"),
                        "drop(0.1)", RING.channel(c -> c.drop(0.1)),
                        "delay(1)", RING.channel(c -> c.delay(1)),
                        "Quantized", RING.channel(c -> c.compress(new Quantized(8))),
                        "churn(0.1)", RING.availability(a -> a.churn(0.1)),
                        "asynchronous()", RING.asynchronous(),
                        "KlAdam", RING.klAdam(),
                        "CoordinateMedian", RING.consensus(new CoordinateMedian()),
                        "attack(", RING.attack(1, new SignFlip()),
                        "trainWith(", RING.trainWith(new WeightDecay(0.1)))
                .forEach((reason, experiment) -> {
                    String message = refusal(curious(experiment, 1, 0)::values);
                    assertTrue(message.contains(reason) && message.endsWith("proves no safety"), message);
                });
        try (Run run = RING.run(0)) {
            refused(
                    "curiousClient(client) needs a run with messages, got 0 rounds; call run(1)",
                    () -> run.curiousClient(0));
            refused("curiousClient(client) needs a client in 0 .. 7, got 8", () -> run.curiousClient(8));
        }
    }
}
