package grapevine.machine.rows;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.attacks.ALittleIsEnough;
import grapevine.channel.Choco;
import grapevine.channel.Qsgd;
import grapevine.channel.Quantized;
import grapevine.channel.RandomK;
import grapevine.channel.TopK;
import grapevine.consensus.Bucketing;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.CoordinateMedian;
import grapevine.consensus.FlagAggregator;
import grapevine.consensus.GeometricMedian;
import grapevine.consensus.Krum;
import grapevine.consensus.NearestNeighbours;
import grapevine.consensus.TrimmedMean;
import grapevine.core.Compression;
import grapevine.core.Consensus;
import grapevine.core.Engines;
import grapevine.fixtures.TestSize;
import grapevine.machine.Parallel;
import grapevine.machine.RawMemory;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What Java computes in the rows' memory has the bits of the engine's operators, which a GPU uses. */
class FloatRowsTest {
    private final NDManager manager = Engines.manager("PyTorch");

    @AfterEach
    void close() {
        System.clearProperty(RawMemory.DEVICE_NEUTRAL);
        manager.close();
    }

    /** Numbers of many sizes, a few different ones, or all the same. */
    private NDArray random(Random random, long... shape) {
        float[] numbers = new float[(int) new Shape(shape).size()];
        int kind = random.nextInt(5);
        for (int k = 0; k < numbers.length; k++)
            numbers[k] = switch (kind) {
                case 0 -> 2;
                case 1, 2 -> random.nextInt(-3, 4);
                case 3 -> Math.scalb(random.nextFloat(-1, 1), random.nextInt(-30, 30));
                default -> (float) random.nextGaussian();
            };
        return manager.create(numbers, new Shape(shape));
    }

    private static void assertLikeTheEngine(Object what, Supplier<NDArray> compute) {
        assertLikeTheEngine(what, 0, compute);
    }

    private static void assertLikeTheEngine(Object what, float rounding, Supplier<NDArray> compute) {
        Parallel.alone("PyTorch", 0, () -> {
            NDArray ours = compute.get();
            System.setProperty(RawMemory.DEVICE_NEUTRAL, "true");
            NDArray engines = compute.get();
            System.clearProperty(RawMemory.DEVICE_NEUTRAL);
            assertEquals(engines.getShape(), ours.getShape());
            assertArrayEquals(engines.toFloatArray(), ours.toFloatArray(), rounding, what.toString());
        });
    }

    static IntStream seeds() {
        return IntStream.range(0, TestSize.LONG ? 300 : 12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void compressorsSendTheSameNumbersAlsoWithTies(int seed) {
        Random random = new Random(seed * 7919L);
        int d = random.nextInt(512, 5000);
        NDArray A = random(random, d, 3).transpose(), known = random(random, 3, d);
        for (Compression each : List.of(
                new TopK(1e-9),
                new TopK(random.nextDouble()),
                new TopK(1),
                new Quantized(random.nextInt(1, 17)),
                new Choco(new TopK(0.1), 1),
                new Qsgd(7),
                new RandomK(0.2))) assertLikeTheEngine(each, () -> each.sent(A, known, SplittableRandom::new));
    }

    @Test
    void rowsThatShareAGeneratorDrawInTheirOrder() {
        NDArray A = manager.ones(new Shape(8, 5000));
        Random shared = new Random(0), again = new Random(0);
        NDArray sent = new RandomK(0.5).sent(A, null, row -> shared);
        for (int i = 0; i < 8; i++)
            assertArrayEquals(
                    new RandomK(0.5).sent(A.get("0:1"), null, row -> again).toFloatArray(),
                    sent.get(i).toFloatArray());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void defencesMergeToTheSameNumbersAlsoWithNaN(int seed) {
        Random random = new Random(seed * 7919L);
        int r = seed == 0 ? 70 : 1 + seed % 13, d = random.nextInt(512, 2500);
        NDArray rows = random(random, 2, r, d), weights = manager.full(new Shape(2, r, 1), 1f / r);
        float rounding = 8 * Math.ulp(rows.abs().max().getFloat()); // where sums have another order
        for (float bad : new float[] {Float.NaN, Float.POSITIVE_INFINITY, Float.NEGATIVE_INFINITY})
            rows.set(new NDIndex(1, r - 1, random.nextInt(d)), bad);
        for (Consensus each : List.of(new TrimmedMean(2), new CoordinateMedian(), new Krum(), new Bucketing()))
            assertLikeTheEngine(
                    each, () -> each.merge(new NDList(rows), weights).head());
        for (Consensus each :
                List.of(new NearestNeighbours(), new GeometricMedian(2), new CentredClipping(), new FlagAggregator()))
            assertLikeTheEngine(
                    each, rounding, () -> each.merge(new NDList(rows), weights).head());
    }

    @Test
    void aTrimmedMeanTakesTheOwnRowAndWhatOthersSent() {
        NDArray ones = manager.ones(new Shape(4, 2500));
        NDArray own = manager.create(new float[][] {{1}, {2}, {3}, {4}}).mul(ones);
        NDArray sent =
                manager.create(new float[][] {{10}, {20}, {Float.NaN}, {40}}).mul(ones);
        List<List<Integer>> senders = List.of(List.of(1, 2, 3), List.of(0, 3), List.of(), List.of(0));
        // 1 [20 40] NaN;  2 [10] 40;  [3];  [4 10]
        assertArrayEquals(
                manager.create(new float[][] {{30}, {10}, {3}, {7}}).mul(ones).toFloatArray(),
                SortedColumns.trimmedMeans(own, sent, senders, new TrimmedMean(1)::toleratedAttackers)
                        .toFloatArray());
    }

    @Test
    void anAttackInBlocksOfColumnsForgesTheSameNumbers() {
        NDArray honest = manager.arange(95f * 4003).sin().reshape(95, -1);
        assertLikeTheEngine("ALIE", () -> new ALittleIsEnough().forge(honest.get("0:2"), honest, new Random(0)));
    }

    @Test
    void theProductsOfManyRowsAreThoseOfTheEngineAndABadRowSpoilsOnlyItsOwn() {
        NDArray rows = manager.arange(2f * 131 * 1100).sin().reshape(2, 131, 1100);
        rows.set(new NDIndex(1, 70, 1099), Float.NaN);
        assumeTrue(GroupSums.hasProducts(rows), "no direct products on this system");
        NDArray exact = rows.toType(DataType.FLOAT64, true);
        assertArrayEquals(
                exact.matMul(exact.transpose(0, 2, 1))
                        .toType(DataType.FLOAT32, false)
                        .toFloatArray(),
                GroupSums.products(rows).toFloatArray(),
                2e-3f); // of sums up to 550
    }
}
