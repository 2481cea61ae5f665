package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonNull;
import grapevine.channel.Availability;
import grapevine.channel.Channel;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.Algorithm;
import grapevine.core.Compression;
import grapevine.core.Promise;
import grapevine.core.RandomStreams;
import grapevine.core.Task;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestSize;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What faults, clients that are away, and messages that say less than all do to every algorithm. */
class FaultsLawsTest {
    private static final int N = 8;
    private static final double INFINITE = Double.POSITIVE_INFINITY;
    private static final MixingMatrix RING = MixingMatrix.metropolis(Topology.ring(N));
    private static final Channel FAULTS = new Channel()
            .drop(0.1)
            .duplicate(0.2)
            .reorder(0.2)
            .flipBits(0.01)
            .corrupt(0.01)
            .checksums(true);
    private static final Availability CHURN = new Availability().churn(0.1).away(2);
    private static final SmallTasks.Network ROUGH =
            new SmallTasks.Network(FAULTS.delay(1).compress(new Quantized(8)), CHURN);

    static Stream<Algorithm<?>> algorithms() {
        return AlgorithmLawsTest.algorithms();
    }

    static Stream<Algorithm<?>> exact() {
        return AlgorithmLawsTest.exact();
    }

    /** Those that keep the mean of the models in every exchange of averages: all but merges and push-sum's ratios. */
    static Stream<Algorithm<?>> linear() {
        return AlgorithmLawsTest.promising(Promise.AGREEMENT, Promise.MEAN_STAYS);
    }

    private static Plan plan(Algorithm<?> algorithm, MixingMatrix W, Task task, SmallTasks.Network channel) {
        return plan(algorithm, W, task, channel, 7);
    }

    private static Plan plan(Algorithm<?> algorithm, MixingMatrix W, Task task, SmallTasks.Network channel, long seed) {
        return SmallTasks.with(SmallTasks.plan(algorithm, W, task), channel, new RandomStreams(seed));
    }

    private static SmallTasks.Network saying(Compression compression) {
        return SmallTasks.Network.of(new Channel().compress(compression));
    }

    private static Task differing() {
        return new SmallTasks.Field(SmallTasks.random(N, 10), SmallTasks.bowls(SmallTasks.random(N, 11)));
    }

    private static Task still(double[][] start) {
        return new SmallTasks.Field(start, SmallTasks::zerosLike);
    }

    private static double[][] models(Algorithm<?> algorithm, SmallTasks.Network channel, int rounds) {
        return SmallTasks.models(plan(algorithm, RING, differing(), channel), rounds);
    }

    /** A run in which all goes wrong that may. */
    static Plan rough(Algorithm<?> algorithm, SmallTasks.Network channel) {
        return plan(algorithm, RING, differing(), channel);
    }

    /** A run in which clients have nothing to learn. */
    static Plan talking(Algorithm<?> algorithm, SmallTasks.Network channel, double[][] start) {
        return plan(algorithm, RING, still(start), channel);
    }

    static Stream<SmallTasks.Network> roughs() {
        return Stream.of(ROUGH, new SmallTasks.Network(FAULTS.compress(new TopK(0.4)), CHURN));
    }

    static Stream<Arguments> roughRuns() {
        return TestSize.oneForEach(
                algorithms().flatMap(algorithm -> roughs().map(channel -> Arguments.of(algorithm, channel))));
    }

    @ParameterizedTest
    @MethodSource("roughRuns")
    @Tag("slow")
    void sameSeedSameRunWhateverGoesWrong(Algorithm<?> algorithm, SmallTasks.Network channel) {
        double[][] once = models(algorithm, channel, 12);
        assertArrayEquals(once, models(algorithm, channel, 12));
        assertTrue(
                SmallTasks.farthest(models(algorithm, SmallTasks.Network.PERFECT, 12), once[0]) > 0,
                "and it changes the run");
    }

    @ParameterizedTest
    @MethodSource("roughRuns")
    @Tag("slow")
    void aSavedRunGoesOnAsIfItHadNotStopped(Algorithm<?> algorithm, SmallTasks.Network channel, @TempDir Path folder)
            throws IOException {
        Plan plan = plan(algorithm, RING, differing(), channel);
        double[][] whole = SmallTasks.models(plan, 12);
        for (int saved : new int[] {1, 2, 5}) {
            try (Simulation<?> first = Simulation.of(plan)) {
                first.run(saved, t -> {});
                first.checkpoint(JsonNull.INSTANCE).write(folder.resolve("run"));
            }
            try (Simulation<?> second = Simulation.of(plan)) {
                second.run(3, t -> {});
                second.restore(Checkpoint.read(folder.resolve("run")));
                second.run(12 - saved, t -> {});
                assertArrayEquals(whole, second.models());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("roughRuns")
    @Tag("slow")
    void anInterruptedRoundSaysNothing(Algorithm<?> algorithm, SmallTasks.Network channel) {
        boolean[] interrupt = {false};
        Task task = new SmallTasks.Field(SmallTasks.random(N, 10), X -> {
            if (interrupt[0]) {
                Thread.currentThread().interrupt();
                throw new CancellationException();
            }
            return X.sub(X.getManager().create(SmallTasks.random(N, 11)));
        });
        try (Simulation<?> loop = Simulation.of(plan(algorithm, RING, task, channel))) {
            loop.run(5, t -> {});
            interrupt[0] = true;
            loop.run(1, t -> {});
            interrupt[0] = false;
            assertTrue(Thread.interrupted());
            loop.run(12 - loop.round(), t -> {});
            assertArrayEquals(models(algorithm, channel, 12), loop.models());
        }
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void whatNeverHappensChangesNothing(Algorithm<?> algorithm) {
        double[][] plain = models(algorithm, SmallTasks.Network.PERFECT, 12);
        Channel never = new Channel()
                .drop(1e-300)
                .duplicate(1e-300)
                .reorder(1e-300)
                .flipBits(1e-300)
                .corrupt(1e-300);
        Availability past = new Availability().churn(1e-300).away(3).crash(12, 1);
        assertArrayEquals(plain, models(algorithm, new SmallTasks.Network(never, past), 12));
        double[][] duplicated = models(algorithm, SmallTasks.Network.of(new Channel().duplicate(0.9)), 12);
        assertEquals(
                algorithm instanceof PushSum, !Arrays.deepEquals(plain, duplicated), "only push-sum adds duplicates");
    }

    /** All that is damaged is dropped, as if it had been lost: the same draws give the same run. */
    @ParameterizedTest
    @MethodSource("algorithms")
    void withChecksumsDamageIsLoss(Algorithm<?> algorithm) {
        double[][] checked = models(
                algorithm,
                SmallTasks.Network.of(new Channel().flipBits(0.3).corrupt(0.1).checksums(true)),
                12);
        assertTrue(Arrays.stream(checked).flatMapToDouble(Arrays::stream).allMatch(Double::isFinite));
        double[][] plain = models(algorithm, SmallTasks.Network.PERFECT, 12);
        assertTrue(SmallTasks.farthest(plain, checked[0]) > 0);
    }

    static Stream<SmallTasks.Network> meanKeeping() {
        Availability torn = new Availability().churn(0.2).away(2).crash(30, 5).split(10, 20, 0, 1, 2);
        return Stream.of(
                SmallTasks.Network.of(torn),
                saying(new Quantized(4)),
                saying(new TopK(0.4)),
                new SmallTasks.Network(new Channel().compress(new TopK(0.4)), torn));
    }

    static Stream<Arguments> meansKept() {
        return linear().flatMap(algorithm -> meanKeeping().map(channel -> Arguments.of(algorithm, channel)));
    }

    @ParameterizedTest
    @MethodSource("meansKept")
    @Tag("slow")
    void absenceAndCompressionKeepTheMean(Algorithm<?> algorithm, SmallTasks.Network channel) {
        double[][] start = SmallTasks.random(N, 1);
        double[][] after = SmallTasks.models(plan(algorithm, RING, still(start), channel), 60);
        assertArrayEquals(SmallTasks.mean(start), SmallTasks.mean(after), 1e-10);
        assertTrue(spread(after) < spread(start));
    }

    /** Its momentum is made of the models' own steps, and the others' steps do not cancel those of who is away. */
    @Test
    void quasiGlobalMomentumKeepsTheMeanOnlyWhereAllAreThere() {
        double[][] start = SmallTasks.random(N, 1);
        double[][] after = SmallTasks.models(
                plan(new QuasiGlobalMomentum(), RING, still(start), SmallTasks.Network.of(CHURN)), 60);
        assertTrue(SmallTasks.farthest(new double[][] {SmallTasks.mean(after)}, SmallTasks.mean(start)) > 1e-3);
    }

    /** Push-sum loses no share if messages are late, overtaken or dropped, or if their receiver is absent. */
    @Test
    @Tag("slow")
    void pushSumKeepsTheMeanButWhereSharesAreCountedTwice() {
        int[][] links = {{0, 1}, {1, 2}, {2, 3}, {3, 4}, {4, 5}, {5, 6}, {6, 7}, {7, 0}, {0, 2}, {0, 4}, {3, 6}};
        MixingMatrix P = MixingMatrix.columnStochastic(Topology.directed(links));
        double[][] start = SmallTasks.random(N, 1);
        double[] mean = SmallTasks.mean(start);
        Channel overtaken = new Channel().reorder(0.3);
        assertTrue(SmallTasks.farthest(pushed(P, start, SmallTasks.Network.of(overtaken)), mean) < 1e-9);
        assertTrue(SmallTasks.farthest(pushed(P, start, SmallTasks.Network.of(overtaken.delay(2))), mean) < 1e-9);
        assertTrue(SmallTasks.farthest(pushed(P, start, SmallTasks.Network.of(CHURN)), mean) < 1e-9);
        assertTrue(SmallTasks.farthest(pushed(P, start, saying(new Quantized(8))), mean) < 0.05);
        assertTrue(SmallTasks.farthest(pushed(P, start, SmallTasks.Network.of(new Channel().drop(0.2))), mean) < 1e-9);
        double[][] after = pushed(P, start, SmallTasks.Network.of(new Channel().duplicate(0.2)));
        assertTrue(SmallTasks.farthest(after, after[0]) < 1e-9, "all agree");
        assertTrue(SmallTasks.farthest(after, mean) > 1e-3, "on something else");
    }

    private static double[][] pushed(MixingMatrix P, double[][] start, SmallTasks.Network channel) {
        return SmallTasks.models(plan(new PushSum(), P, still(start), channel), 1500);
    }

    static Stream<Arguments> agreements() {
        return TestSize.oneForEach(exact().flatMap(algorithm -> Stream.of(
                        SmallTasks.Network.of(new Channel().drop(0.2)),
                        SmallTasks.Network.of(new Channel().duplicate(0.3)),
                        SmallTasks.Network.of(new Channel().reorder(0.2)),
                        SmallTasks.Network.of(
                                new Channel().flipBits(0.1).corrupt(0.1).checksums(true)),
                        SmallTasks.Network.of(CHURN))
                .map(channel -> Arguments.of(algorithm, channel))));
    }

    @ParameterizedTest
    @MethodSource("agreements")
    @Tag("slow")
    void clientsAgreeWhateverGoesWrong(Algorithm<?> algorithm, SmallTasks.Network channel) {
        double[][] start = SmallTasks.random(N, 1);
        double[][] after = SmallTasks.models(plan(algorithm, RING, still(start), channel), 400);
        assertTrue(spread(after) < 1e-9 * spread(start), spread(after) + " of " + spread(start));
    }

    /** h is 2 / 255 of the largest number of a row, and clients agree up to a few of these. */
    @Test
    void quantizedClientsAgreeUpToTheirRounding() {
        double[][] start = SmallTasks.random(N, 1);
        double eight = reached(start, new Quantized(8)), four = reached(start, new Quantized(4));
        assertTrue(eight < 0.05, "8 bits: " + eight);
        assertTrue(four < 0.6 && four > 2 * eight, "4 bits: " + four + ", 8 bits: " + eight);
    }

    private static double reached(double[][] start, Compression compression) {
        double[][] after = SmallTasks.models(plan(new GossipSgd(), RING, still(start), saying(compression)), 300);
        return SmallTasks.farthest(after, SmallTasks.mean(after));
    }

    @Test
    @Tag("slow")
    void whatTopKLeavesOutIsSaidLater() {
        double[][] start = SmallTasks.random(N, 1);
        for (double fraction : new double[] {0.2, 0.4, 1}) {
            double[][] after =
                    SmallTasks.models(plan(new GossipSgd(), RING, still(start), saying(new TopK(fraction))), 3000);
            assertTrue(SmallTasks.farthest(after, SmallTasks.mean(start)) < 1e-6, "fraction " + fraction);
        }
    }

    /** CHOCO-gossip in plain Java: S_t = S_{t-1} + top_k(X - S_{t-1}), X = X + gamma (W S - S). */
    @Test
    void topKIsChocoGossip() {
        int k = 2;
        double gamma = 0.3;
        double[][] x = SmallTasks.random(N, 3), said = null;
        for (int t = 0; t < 25; t++) {
            double[][] known = said;
            double[][] now = x;
            said = IntStream.range(0, N)
                    .mapToObj(i -> known == null ? now[i].clone() : topK(now[i], known[i], k))
                    .toArray(double[][]::new);
            double[][] next = new double[N][SmallTasks.D];
            for (int i = 0; i < N; i++)
                for (int c = 0; c < SmallTasks.D; c++) {
                    double pull = -said[i][c];
                    for (int j = 0; j < N; j++) pull += RING.weights()[i][j] * said[j][c];
                    next[i][c] = x[i][c] + gamma * pull;
                }
            x = next;
        }
        Plan plan = plan(new GossipSgd(), RING, still(SmallTasks.random(N, 3)), saying(new TopK(0.4, gamma)));
        double[][] ran = SmallTasks.models(plan, 25);
        for (int i = 0; i < N; i++) assertArrayEquals(x[i], ran[i], 1e-12);
    }

    private static double[] topK(double[] now, double[] known, int k) {
        double[] said = known.clone();
        IntStream.range(0, now.length)
                .boxed()
                .sorted((a, b) -> Double.compare(Math.abs(now[b] - known[b]), Math.abs(now[a] - known[a])))
                .limit(k)
                .forEach(c -> said[c] = now[c]);
        return said;
    }

    /** X = X + W Q(X) - Q(X), Q in plain Java. */
    @Test
    void quantizedAveragesAreMadeOfWhatWasSaid() {
        int levels = (1 << 3) - 1;
        double[][] x = SmallTasks.random(N, 3);
        for (int t = 0; t < 10; t++) {
            double[][] said = new double[N][SmallTasks.D], next = new double[N][SmallTasks.D];
            for (int i = 0; i < N; i++) {
                double least = Arrays.stream(x[i]).min().orElseThrow(),
                        most = Arrays.stream(x[i]).max().orElseThrow();
                double h = (most - least) / levels;
                for (int c = 0; c < SmallTasks.D; c++) said[i][c] = least + h * Math.rint((x[i][c] - least) / h);
            }
            for (int i = 0; i < N; i++)
                for (int c = 0; c < SmallTasks.D; c++) {
                    next[i][c] = x[i][c] - said[i][c];
                    for (int j = 0; j < N; j++) next[i][c] += RING.weights()[i][j] * said[j][c];
                }
            x = next;
        }
        Plan plan = plan(new GossipSgd(), RING, still(SmallTasks.random(N, 3)), saying(new Quantized(3)));
        double[][] ran = SmallTasks.models(plan, 10);
        for (int i = 0; i < N; i++) assertArrayEquals(x[i], ran[i], 1e-12);
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void smallerMessagesAreCountedAsTheyAre(Algorithm<?> algorithm) {
        long whole = bytes(algorithm, SmallTasks.Network.PERFECT), four = bytes(algorithm, saying(new Quantized(4)));
        assertEquals(0, whole % 8);
        if (algorithm instanceof JustOneByte || algorithm instanceof JustOneByteWithLog)
            assertEquals(whole, four, "integers are not compressed");
        else assertTrue(four < whole, four + " of " + whole);
        if (algorithm.equals(new GossipSgd())) { // by hand
            long links = 2 * N, numbers = 3 * links * SmallTasks.D;
            assertEquals(numbers * 8, whole);
            assertEquals(3 * links * (3 + 16), four, "5 numbers of 4 bits are 3 bytes, and two numbers are sent along");
            assertEquals(links * (5 * 8 + 2 * 2 * (8 + 4)), bytes(algorithm, saying(new TopK(0.4))), "first all");
        }
    }

    private static long bytes(Algorithm<?> algorithm, SmallTasks.Network channel) {
        try (Simulation<?> loop = Simulation.of(plan(algorithm, RING, differing(), channel))) {
            loop.run(3, t -> {});
            return loop.latest().bytes();
        }
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void whoIsAwayStaysAsItIsAndGoesOn(Algorithm<?> algorithm) {
        Availability away = new Availability().crash(4, 2, 6);
        try (Simulation<?> loop = Simulation.of(plan(algorithm, RING, differing(), SmallTasks.Network.of(away)))) {
            loop.run(4, t -> {});
            double[][] before = loop.models();
            loop.run(6, t -> {});
            double[][] after = loop.models();
            for (int i = 0; i < N; i++)
                assertEquals(i == 2 || i == 6, Arrays.equals(before[i], after[i]), "client " + i);
        }
    }

    /** In rounds 0 to 99 the ring is two lines, which agree each for itself; then all do. */
    @ParameterizedTest
    @MethodSource("linear")
    @Tag("slow")
    void aGraphInPiecesHeals(Algorithm<?> algorithm) {
        double[][] start = SmallTasks.random(N, 1);
        Availability torn = new Availability().split(0, 400, 0, 1, 2, 3);
        try (Simulation<?> loop = Simulation.of(plan(algorithm, RING, still(start), SmallTasks.Network.of(torn)))) {
            loop.run(400, t -> {});
            double[][] apart = loop.models();
            double[][] left = Arrays.copyOfRange(apart, 0, 4), right = Arrays.copyOfRange(apart, 4, 8);
            assertTrue(SmallTasks.farthest(left, SmallTasks.mean(Arrays.copyOfRange(start, 0, 4))) < 1e-6);
            assertTrue(SmallTasks.farthest(right, SmallTasks.mean(Arrays.copyOfRange(start, 4, 8))) < 1e-6);
            loop.run(600, t -> {});
            assertTrue(SmallTasks.farthest(loop.models(), SmallTasks.mean(start)) < 1e-6);
        }
    }

    /**
     * Two clients, both messages of the first round overtaken: nothing is heard in it; in the second, the first round's.
     * x = (0, 1), then (0, 1), then both halfway between what they have and what the other said first.
     */
    @Test
    void whatIsOvertakenIsHeardAfterItsSuccessor() {
        MixingMatrix pair = MixingMatrix.metropolis(Topology.complete(2));
        double[][] start = {{0}, {1}};
        int both = 0, first = 0, none = 0;
        for (int seed = 0; seed < 1000; seed++) {
            Plan plan =
                    plan(new GossipSgd(), pair, still(start), SmallTasks.Network.of(new Channel().reorder(0.5)), seed);
            try (Simulation<?> loop = Simulation.of(plan)) {
                loop.run(1, t -> {});
                double x = loop.models()[0][0], y = loop.models()[1][0];
                assertTrue((x == 0 || x == 0.5) && (y == 1 || y == 0.5));
                loop.run(1, t -> {});
                double heard =
                        x == 0 ? 1 : y; // overtaken: what the other said before; else what it says now, or nothing
                boolean right = loop.models()[0][0] == (x + heard) / 2 || x != 0 && loop.models()[0][0] == x;
                assertTrue(right, Arrays.deepToString(loop.models()));
                if (x == 0 && y == 1) both++;
                else if (x == 0) first++;
                else if (y != 1) none++;
            }
        }
        for (int seen : new int[] {both, first, none}) assertEquals(250, seen, 55); // four standard deviations
    }

    @Test
    void aFlippedBitChangesOneNumberOfOneReceiver() {
        MixingMatrix pair = MixingMatrix.metropolis(Topology.complete(2));
        double[][] start = {{1, 2, 3, 4}, {1, 2, 3, 4}};
        int flips = 0;
        for (int seed = 0; seed < 200; seed++) {
            Plan plan =
                    plan(new GossipSgd(), pair, still(start), SmallTasks.Network.of(new Channel().flipBits(0.5)), seed);
            double[][] after;
            try {
                after = SmallTasks.models(plan, 1);
            } catch (IllegalStateException infinite) {
                continue; // the highest bit of an exponent
            }
            for (double[] row : after) {
                long changed =
                        IntStream.range(0, 4).filter(c -> row[c] != c + 1).count();
                assertTrue(changed <= 1, Arrays.toString(row));
                flips += (int) changed;
            }
        }
        assertEquals(200, flips, 40); // a bit that is rounded away is not seen
    }

    @Test
    void aGarbledMessageEndsTheRunWhereItIsHeard() {
        Plan plan = plan(new GossipSgd(), RING, differing(), SmallTasks.Network.of(new Channel().corrupt(0.01)));
        try (Simulation<?> loop = Simulation.of(plan)) {
            String message = assertThrows(IllegalStateException.class, () -> loop.run(100, t -> {}))
                    .getMessage();
            String expected = "round " + (loop.round() + 1)
                    + ": client \\d's model has NaN; it was finite in round " + loop.round()
                    + " \\(learningRate 0.1 or corrupt 0.01 may be too large\\)";
            assertTrue(message.matches(expected), message);
            assertTrue(
                    Arrays.stream(loop.models()).flatMapToDouble(Arrays::stream).allMatch(Double::isFinite));
        }
    }

    @Test
    void faultsHappenAsOftenAsTheyShould() {
        Availability churn = new Availability().churn(0.1).away(3);
        try (Simulation<?> loop = Simulation.of(
                plan(new GossipSgd(), RING, still(SmallTasks.random(N, 1)), SmallTasks.Network.of(churn)))) {
            loop.run(1000, t -> {});
            double present = 0.9 * 0.9 * 0.9; // did not leave in the last three rounds
            double joined = present * present * 2 * N * 1000;
            assertEquals(joined, loop.latest().messages(), 0.05 * joined);
        }
    }

    /** A round takes as long as one message over a link: 5 float64 numbers, 40 bytes, of which 10 go in a unit of time. */
    @Test
    void aNarrowLinkTakesTime() {
        SmallTasks.Network narrow = SmallTasks.Network.of(new Channel().bandwidth(10));
        SmallTasks.Network small =
                SmallTasks.Network.of(new Channel().bandwidth(10).compress(new Quantized(4)));
        assertEquals(12, time(narrow), 1e-12);
        assertEquals(3 * 19 / 10.0, time(small), 1e-12);
        assertEquals(3, time(SmallTasks.Network.PERFECT), 1e-12);
        assertArrayEquals(models(new GossipSgd(), SmallTasks.Network.PERFECT, 3), models(new GossipSgd(), narrow, 3));
    }

    private static double time(SmallTasks.Network channel) {
        try (Simulation<?> loop = Simulation.of(plan(new GossipSgd(), RING, differing(), channel))) {
            loop.run(3, t -> {});
            return loop.latest().time();
        }
    }

    /** Bowls of equal curvature: the optimum is the mean of their centers. */
    @Test
    @Tag("slow")
    void gradientTrackingIsExactAlsoWhereClientsAreAwayAndNotWhereMessagesAreLost() {
        double[] optimum = SmallTasks.mean(SmallTasks.random(N, 11));
        Algorithm<?> tracking = new GradientTracking(0.05);
        assertTrue(SmallTasks.farthest(
                        SmallTasks.models(plan(tracking, RING, differing(), SmallTasks.Network.of(CHURN)), 3000),
                        optimum)
                < 1e-9);
        assertTrue(SmallTasks.farthest(
                        SmallTasks.models(
                                plan(tracking, RING, differing(), SmallTasks.Network.of(new Channel().drop(0.2))),
                                3000),
                        optimum)
                > 1e-3);
    }

    static Stream<Arguments> learners() {
        return TestSize.oneForEach(linear().flatMap(algorithm -> Stream.of(
                        SmallTasks.Network.of(new Channel().drop(0.2)),
                        SmallTasks.Network.of(new Channel().reorder(0.2)),
                        SmallTasks.Network.of(CHURN),
                        saying(new Quantized(8)),
                        saying(new TopK(0.4)))
                .map(channel -> Arguments.of(algorithm, channel))));
    }

    /** As near to the optimum as without faults, or half as near as they began. */
    @ParameterizedTest
    @MethodSource("learners")
    @Tag("slow")
    void clientsLearnWhateverGoesWrong(Algorithm<?> algorithm, SmallTasks.Network channel) {
        double[] optimum = SmallTasks.mean(SmallTasks.random(N, 11));
        double before = distance(SmallTasks.random(N, 10), optimum);
        double plain = distance(models(algorithm, SmallTasks.Network.PERFECT, 600), optimum);
        double rough = distance(models(algorithm, channel, 600), optimum);
        assertTrue(rough < Math.max(2 * plain, before / 2), rough + ", without faults " + plain + ", before " + before);
    }

    /** Of the mean of the models. */
    private static double distance(double[][] models, double[] optimum) {
        return SmallTasks.farthest(new double[][] {SmallTasks.mean(models)}, optimum);
    }

    private static double spread(double[][] rows) {
        double[] mean = SmallTasks.mean(rows);
        return Arrays.stream(rows)
                .mapToDouble(row -> IntStream.range(0, row.length)
                        .mapToDouble(k -> Math.pow(row[k] - mean[k], 2))
                        .sum())
                .sum();
    }
}
