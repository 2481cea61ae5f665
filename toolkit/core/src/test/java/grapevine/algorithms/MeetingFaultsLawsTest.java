package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import com.google.gson.JsonNull;
import grapevine.base.Records;
import grapevine.channel.Availability;
import grapevine.channel.Channel;
import grapevine.channel.Clocks;
import grapevine.channel.ConstantTime;
import grapevine.channel.ExponentialTime;
import grapevine.channel.Quantized;
import grapevine.channel.Timing;
import grapevine.channel.TopK;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.Algorithm;
import grapevine.core.Compression;
import grapevine.core.RandomStreams;
import grapevine.core.Round;
import grapevine.core.Task;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestSize;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.graph.Weights;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.teaching.Bowls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What clients who meet make of messages that are overtaken, build on earlier ones, or go over narrow links. */
class MeetingFaultsLawsTest {
    private static final int N = 8;
    private static final long SEED = 7;
    private static final double WIDE = Double.POSITIVE_INFINITY;
    private static final Topology RING = Topology.ring(N);
    private static final Timing CLOCKS = new Timing().clocks(Clocks.clients(1));
    private static final Timing BUSY = CLOCKS.compute(new ExponentialTime(0.3)).link(new ConstantTime(0.1));
    private static final Channel FAULTS = new Channel()
            .drop(0.1)
            .duplicate(0.2)
            .reorder(0.3)
            .flipBits(0.01)
            .corrupt(0.01)
            .checksums(true);
    private static final Availability CHURN = new Availability().churn(0.1).away(2);
    private static final Channel OVERTAKEN = new Channel().reorder(0.3);

    static Stream<Algorithm<?>> algorithms() {
        return AlgorithmLawsTest.inPairs();
    }

    static Stream<Algorithm<?>> exact() {
        return AlgorithmLawsTest.oneOfEachClass(AlgorithmLawsTest.exact());
    }

    /** Those that keep the mean of the models in every meeting: momentum takes what a meeting moved to the next. */
    static Stream<Algorithm<?>> linear() {
        return AlgorithmLawsTest.oneOfEachClass(FaultsLawsTest.linear());
    }

    private static SmallTasks.Network saying(Compression compression) {
        return SmallTasks.Network.of(new Channel().compress(compression));
    }

    private static SmallTasks.Network narrow(Compression compression, double bandwidth) {
        return SmallTasks.Network.of(new Channel().compress(compression).bandwidth(bandwidth));
    }

    private static Plan plan(
            Algorithm<?> algorithm, Topology graph, Task task, SmallTasks.Network channel, Timing timing) {
        Plan plan = SmallTasks.plan(algorithm, MixingMatrix.metropolis(graph), task);
        return SmallTasks.with(plan, new RandomStreams(SEED), timing, channel);
    }

    private static Task differing(int clients) {
        return new Bowls(SmallTasks.random(clients, 10), SmallTasks.random(clients, 11), 1);
    }

    private static Task still(double[][] start) {
        return new Bowls(start, start, 0);
    }

    /** A run of clients who meet, with something to learn. */
    static Plan ring(Algorithm<?> algorithm, SmallTasks.Network channel) {
        return plan(algorithm, RING, differing(N), channel, BUSY);
    }

    static Stream<SmallTasks.Network> roughs() {
        return Stream.of(
                new SmallTasks.Network(FAULTS.compress(new Quantized(8)).bandwidth(200), CHURN),
                new SmallTasks.Network(FAULTS.compress(new TopK(0.4)), CHURN, null, 0.05),
                SmallTasks.Network.of(new Channel().compress(new TopK(0.4)).bandwidth(100)),
                SmallTasks.Network.of(OVERTAKEN));
    }

    static Stream<Arguments> roughRuns() {
        return TestSize.oneForEach(
                algorithms().flatMap(algorithm -> roughs().map(channel -> Arguments.of(algorithm, channel))));
    }

    static Stream<Arguments> roughRunsToRepeat() {
        return TestSize.inTurn(roughRuns(), 1, 3);
    }

    @ParameterizedTest
    @MethodSource("roughRunsToRepeat")
    @Tag("slow")
    void sameSeedSameRunWhateverGoesWrong(Algorithm<?> algorithm, SmallTasks.Network channel) {
        double[][] once = SmallTasks.models(ring(algorithm, channel), 60);
        assertArrayEquals(once, SmallTasks.models(ring(algorithm, channel), 60));
        double[][] plain = SmallTasks.models(ring(algorithm, SmallTasks.Network.PERFECT), 60);
        assertTrue(SmallTasks.farthest(plain, once[0]) > 0, "and it changes the run");
    }

    static Stream<Arguments> roughRunsToSave() {
        return TestSize.inTurn(roughRuns(), 0, 3);
    }

    @ParameterizedTest
    @MethodSource("roughRunsToSave")
    @Tag("slow")
    void aSavedRunGoesOnAsIfItHadNotStopped(Algorithm<?> algorithm, SmallTasks.Network channel, @TempDir Path folder)
            throws IOException {
        Plan plan = ring(algorithm, channel);
        try (Simulation<?> whole = Simulation.of(plan)) {
            whole.run(70, t -> {});
            for (int saved : TestSize.LONG ? new int[] {1, 5, 23, 40} : new int[] {23}) {
                try (Simulation<?> first = Simulation.of(plan);
                        Simulation<?> second = Simulation.of(plan)) {
                    first.run(saved, t -> {});
                    first.checkpoint(JsonNull.INSTANCE).write(folder.resolve("run"));
                    second.run(11, t -> {});
                    second.restore(Checkpoint.read(folder.resolve("run")));
                    second.run(70 - saved, t -> {});
                    assertArrayEquals(whole.models(), second.models());
                    assertEquals(whole.latest().bytes(), second.latest().bytes());
                    assertEquals(whole.latest().time(), second.latest().time());
                }
            }
        }
    }

    static Stream<Arguments> roughRunsToInterrupt() {
        return TestSize.inTurn(roughRuns(), 2, 3);
    }

    @ParameterizedTest
    @MethodSource("roughRunsToInterrupt")
    @Tag("slow")
    void anInterruptedMeetingSaysNothing(Algorithm<?> algorithm, SmallTasks.Network channel) {
        boolean[] interrupt = {false};
        Task task = new SmallTasks.Field(SmallTasks.random(N, 10), X -> {
            if (!interrupt[0]) return X.mul(0.5);
            Thread.currentThread().interrupt();
            throw new CancellationException();
        });
        Plan plan = plan(algorithm, RING, task, channel, BUSY);
        double[][] whole = SmallTasks.models(plan, 40);
        try (Simulation<?> loop = Simulation.of(plan)) {
            for (int more : new int[] {5, 12, 1}) {
                loop.run(more, t -> {});
                int stopped = loop.round();
                interrupt[0] = true;
                loop.run(N, t -> {});
                interrupt[0] = false;
                assertTrue(Thread.interrupted());
                // Exchanges in progress are already computed, and may still finish.
                assertEquals(stopped, loop.round(), N / 2.0);
            }
            loop.run(40 - loop.round(), t -> {});
            assertArrayEquals(whole, loop.models());
        }
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    @Tag("slow")
    void whatNeverHappensChangesNothing(Algorithm<?> algorithm) {
        Plan plain = ring(algorithm, SmallTasks.Network.PERFECT);
        Channel never = new Channel().reorder(1e-300);
        Plan same = ring(algorithm, SmallTasks.Network.of(never.bandwidth(1e300)));
        assertArrayEquals(SmallTasks.models(plain, 60), SmallTasks.models(same, 60));
    }

    /** What listeners know is known to all, so that two who meet and two in a round know the same. */
    @ParameterizedTest
    @MethodSource("algorithms")
    @Tag("slow")
    void twoClientsWhoMeetDoARoundAlsoOfMessagesThatBuildOnEarlierOnes(Algorithm<?> algorithm) {
        Topology two = Topology.complete(2);
        double[][] met = SmallTasks.models(plan(algorithm, two, differing(2), saying(new TopK(0.4)), CLOCKS), 20);
        Timing all = new Timing();
        assertArrayEquals(SmallTasks.models(plan(algorithm, two, differing(2), saying(new TopK(0.4)), all), 20), met);
    }

    static Stream<Algorithm<?>> someLinear() {
        return TestSize.inTurn(linear(), 0, 4);
    }

    @ParameterizedTest
    @MethodSource("someLinear")
    @Tag("slow")
    void topKKeepsTheMeanAndLeavesNothingOut(Algorithm<?> algorithm) {
        double[][] start = SmallTasks.random(N, 1);
        double[][] after = SmallTasks.models(plan(algorithm, RING, still(start), saying(new TopK(0.4)), CLOCKS), 6000);
        assertArrayEquals(SmallTasks.mean(start), SmallTasks.mean(after), 1e-10);
        assertTrue(
                SmallTasks.farthest(after, SmallTasks.mean(start)) < 1e-3,
                "off by " + SmallTasks.farthest(after, SmallTasks.mean(start)));
    }

    static Stream<Algorithm<?>> someExact() {
        return TestSize.inTurn(exact(), 0, 3);
    }

    @ParameterizedTest
    @MethodSource("someExact")
    @Tag("slow")
    void clientsAgreeThoughMessagesAreOvertaken(Algorithm<?> algorithm) {
        double[][] start = SmallTasks.random(N, 1);
        double[][] after =
                SmallTasks.models(plan(algorithm, RING, still(start), SmallTasks.Network.of(OVERTAKEN), CLOCKS), 3000);
        assertTrue(SmallTasks.farthest(after, after[0]) < 1e-6, "off by " + SmallTasks.farthest(after, after[0]));
    }

    @Test
    void overtakenMessagesMoveTheMean() {
        double[][] start = SmallTasks.random(N, 1);
        double[][] after = SmallTasks.models(
                plan(new GossipSgd(), RING, still(start), SmallTasks.Network.of(OVERTAKEN), CLOCKS), 3000);
        assertTrue(SmallTasks.farthest(after, SmallTasks.mean(start)) > 1e-3);
    }

    /** Notes who meets. */
    private record Noting(List<int[]> met) implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            met.add(round.messages().active());
            return new GossipSgd.State(round.mix(state.models()));
        }
    }

    /**
     * Three clients: who meet say s_i = s_i + top_2(x_i - s_i), all of x_i the first time, and x_i = x_i + gamma / 2 (s_j -
     * s_i). A number is 8 bytes, its place 4.
     */
    @Test
    void topKInMeetingsByHand() {
        Topology line = Topology.of(new int[][] {{0, 1}, {1, 2}});
        double[][] x = SmallTasks.random(3, 3), said = new double[3][];
        List<int[]> met = new ArrayList<>();
        Plan plan = plan(new Noting(met), line, still(SmallTasks.random(3, 3)), saying(new TopK(0.4, 0.3)), CLOCKS);
        try (Simulation<?> loop = Simulation.of(plan)) {
            loop.run(40, t -> {});
            assertEquals(40, met.size());
            assertEquals(80, loop.latest().messages());
            int whole = SmallTasks.D * 8, bytes = 0;
            int[][] owed = new int[3][3]; // a partner also gets what it has missed, or else all numbers
            for (int[] pair : met) {
                for (int i : pair) {
                    int partner = pair[0] + pair[1] - i;
                    for (int j = 0; j < 3; j++) owed[i][j] += said[i] == null ? whole : 2 * (8 + 4);
                    bytes += Math.min(owed[i][partner], whole);
                    owed[i][partner] = 0;
                }
                for (int i : pair) said[i] = said[i] == null ? x[i].clone() : top2(x[i], said[i]);
                for (int c = 0; c < SmallTasks.D; c++) {
                    double pull = 0.3 / 2 * (said[pair[1]][c] - said[pair[0]][c]);
                    x[pair[0]][c] += pull;
                    x[pair[1]][c] -= pull;
                }
            }
            assertEquals(bytes, loop.latest().bytes());
            for (int i = 0; i < 3; i++) assertArrayEquals(x[i], loop.models()[i], 1e-12);
        }
    }

    private static double[] top2(double[] now, double[] known) {
        double[] said = known.clone();
        IntStream.range(0, now.length)
                .boxed()
                .sorted(Comparator.comparingDouble(c -> -Math.abs(now[c] - known[c])))
                .limit(2)
                .forEach(c -> said[c] = now[c]);
        return said;
    }

    /**
     * Three clients: who hears something goes halfway to it. What is overtaken is not heard when it is said, but at the next
     * meeting of the two, in the place of what is said then.
     */
    @Test
    void overtakenMessagesByHand() {
        double[][] x = SmallTasks.random(3, 3);
        List<int[]> met = new ArrayList<>();
        Channel half = new Channel().reorder(0.5);
        Plan plan = plan(
                new Noting(met),
                Topology.complete(3),
                still(SmallTasks.random(3, 3)),
                SmallTasks.Network.of(half),
                CLOCKS);
        double[][] ran = SmallTasks.models(plan, 40);
        Map<List<Integer>, double[]> late = new HashMap<>();
        int old = 0;
        for (int round = 0; round < 40; round++) {
            int[] pair = met.get(round);
            double[][] said = {x[pair[0]].clone(), x[pair[1]].clone()};
            for (int r = 0; r < 2; r++) {
                List<Integer> link = List.of(pair[r], pair[1 - r]);
                boolean overtaken = new RandomStreams(SEED)
                                .of("reordering", round, r, 1 - r)
                                .nextDouble()
                        < 0.5;
                double[] heard = late.remove(link);
                if (heard != null) old++;
                if (heard == null && !overtaken) heard = said[1 - r];
                if (overtaken) late.put(link, said[1 - r]);
                for (int c = 0; heard != null && c < SmallTasks.D; c++) x[pair[r]][c] = (said[r][c] + heard[c]) / 2;
            }
        }
        assertTrue(old > 20, old + " were heard late");
        for (int i = 0; i < 3; i++) assertArrayEquals(x[i], ran[i], 1e-12);
    }

    /**
     * Shares that are overtaken are under way, and come on top: push-sum loses none. Where each hands out halves that is the same
     * as averaging, and done so.
     */
    @Test
    @Tag("slow")
    void pushSumKeepsTheMeanThoughSharesAreOvertaken() {
        double[][] start = SmallTasks.random(N, 1);
        Plan plan = plan(new PushSum(), RING, still(start), SmallTasks.Network.of(OVERTAKEN), CLOCKS);
        Weights shares =
                (graph, samples) -> new MixingMatrix("shares", graph, new double[][] {{0.5, 0.25}, {0.5, 0.75}});
        Plan uneven = Records.with(plan, "mixing", Records.with(plan.mixing(), "rule", shares));
        double[][] after = SmallTasks.models(uneven, 6000);
        assertTrue(
                SmallTasks.farthest(after, SmallTasks.mean(start)) < 1e-6,
                "off by " + SmallTasks.farthest(after, SmallTasks.mean(start)));
    }

    /** Two clients: 5 numbers of 8 bytes, of which 10 go in a unit of time; of top_2 the second time 2 and their places. */
    @Test
    void aNarrowLinkMakesAMeetingLonger() {
        Topology two = Topology.complete(2);
        Set<Double> rings = new HashSet<>();
        try (Simulation<?> plain =
                Simulation.of(plan(new GossipSgd(), two, differing(2), SmallTasks.Network.PERFECT, CLOCKS))) {
            for (int k = 0; k < 100; k++) {
                plain.run(1, t -> {});
                rings.add(rounded(plain.latest().time()));
            }
        }
        double[] whole = {4, 4, 4}, small = {4, 2.4, 2.4};
        Map<SmallTasks.Network, double[]> expected = Map.of(narrow(null, 10), whole, narrow(new TopK(0.4), 10), small);
        expected.forEach((channel, durations) -> {
            try (Simulation<?> loop = Simulation.of(plan(new GossipSgd(), two, differing(2), channel, CLOCKS))) {
                double before = 0;
                for (double duration : durations) {
                    loop.run(1, t -> {});
                    double began = loop.latest().time() - duration;
                    assertTrue(rings.contains(rounded(began)) && began > before, channel + " at " + began);
                    before = loop.latest().time();
                }
                assertEquals(6, loop.latest().messages(), "what is said, and not what was only looked at");
            }
        });
    }

    private static double rounded(double time) {
        return Math.rint(time * 1e9) / 1e9;
    }

    /** Besides those that have ended, at most N / 2 exchanges have begun. */
    @Test
    void theStepOfAnExchangeIsComputedOnce() {
        int[] computed = {0};
        Task task = new SmallTasks.Field(SmallTasks.random(N, 10), X -> {
            computed[0]++;
            return X.mul(0.5);
        });
        SmallTasks.models(plan(new GradientTracking(0.05), RING, task, narrow(null, 100), BUSY), 30);
        assertTrue(computed[0] >= 30 && computed[0] <= 30 + N / 2, computed[0] + " steps");
    }

    @Test
    void aMeetingThatLastsForEverIsRefusedAndChangesNothing() {
        Plan plan = ring(new GossipSgd(), narrow(null, 4e-20));
        try (Simulation<?> loop = Simulation.of(plan)) {
            double[][] before = loop.models();
            String message = assertThrows(IllegalArgumentException.class, () -> loop.run(1, t -> {}))
                    .getMessage();
            assertEquals(
                    "asynchronous() needs exchanges during which clocks ring at most 1.0E9 times, got one that takes 1.0E21;"
                            + " call timing(t -> t.compute(times).link(times)) with shorter times or"
                            + " channel(c -> c.bandwidth(bytes)) with more bytes",
                    message);
            assertArrayEquals(before, loop.models());
            assertEquals(0, loop.latest().messages());
        }
    }

    @Test
    void aFutureOfOtherClientsIsRefused(@TempDir Path folder) throws IOException {
        Plan overtaken = ring(new GossipSgd(), SmallTasks.Network.of(new Channel().reorder(0.9)));
        Path file = folder.resolve("run");
        try (Simulation<?> loop = Simulation.of(overtaken)) {
            loop.run(10, t -> {});
            loop.checkpoint(JsonNull.INSTANCE).write(file);
        }
        try (Simulation<?> plain = Simulation.of(ring(new GossipSgd(), SmallTasks.Network.PERFECT))) {
            Checkpoint saved = Checkpoint.read(file);
            assertEquals(
                    "resume needs a run of the same clients and links, got other messages that were sent",
                    assertThrows(IllegalArgumentException.class, () -> plain.restore(saved))
                            .getMessage());
            plain.run(3, t -> {});
            assertArrayEquals(SmallTasks.models(ring(new GossipSgd(), SmallTasks.Network.PERFECT), 3), plain.models());
        }
    }
}
