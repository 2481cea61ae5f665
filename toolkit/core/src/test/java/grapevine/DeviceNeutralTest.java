package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.Device;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import com.sun.management.ThreadMXBean;
import grapevine.algorithms.KlAdam;
import grapevine.consensus.Geometry;
import grapevine.core.Engines;
import grapevine.data.Digits;
import grapevine.fixtures.TestEngines;
import grapevine.fixtures.TestEngines.EngineSource;
import grapevine.machine.Blas;
import grapevine.machine.Finite;
import grapevine.machine.RawMemory;
import grapevine.machine.RowSums;
import grapevine.machine.TorchScript;
import grapevine.machine.Windows;
import java.lang.management.ManagementFactory;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The paths that a GPU takes, taken on the CPU. */
class DeviceNeutralTest {
    private static void switchOn() {
        System.setProperty(RawMemory.DEVICE_NEUTRAL, "true");
    }

    @AfterEach
    void switchOff() {
        System.clearProperty(RawMemory.DEVICE_NEUTRAL);
    }

    @Test
    void onlyTheMemoryOfTheCpuIsUsable() {
        assertTrue(RawMemory.usable(Device.cpu()));
        assertFalse(RawMemory.usable(Device.gpu()));
        assertFalse(RawMemory.usable(Device.of("mps", -1)));
    }

    @ParameterizedTest
    @EngineSource({"Java", "MXNet", "PyTorch"})
    void theSwitchClosesEveryWayToAnArraysMemory(String engine) {
        try (NDManager manager = Engines.manager(engine)) {
            NDArray A = manager.ones(new Shape(2, 3), DataType.FLOAT64);
            assertNotNull(Windows.rows(A));
            switchOn();
            assertNull(Windows.rows(A));
            assertFalse(Blas.availableFor(A));
            assertFalse(TorchScript.oneDnn(manager));
            assertTrue(Finite.all(A));
            assertFalse(Finite.all(A.mul(Double.NaN)));
        }
    }

    @Test
    void aSparseMatrixOfManyClientsIsNeverWrittenOutInFull() {
        int n = 1001;
        RowSums shift = new RowSums(
                IntStream.range(0, n).mapToObj(i -> new int[] {(i + 1) % n}).toArray(int[][]::new),
                IntStream.range(0, n).mapToObj(i -> new double[] {1}).toArray(double[][]::new));
        try (NDManager manager = Engines.manager("PyTorch")) {
            NDArray A = manager.arange(n * 256f).reshape(n, 256);
            float[] direct = shift.of(A).orElseThrow().toFloatArray();
            switchOn();
            assertArrayEquals(direct, shift.of(A).orElseThrow().toFloatArray());
        }
    }

    /** Client 0 receives from all, and client i from i % 4 others. Sums with these weights are exact. */
    private static double[][] unevenWeights(int n) {
        double[][] W = new double[n][n];
        for (int i = 0; i < n; i++)
            for (int k = 0; k < (i == 0 ? n : i % 4); k++) W[i][(7 * i + k) % n] = (1 + (i + k) % 3) / 8.0;
        return W;
    }

    @ParameterizedTest
    @EngineSource({"MXNet", "PyTorch"})
    void sparseMixingGivesTheWeightedSumsAndANanReachesOnlyItsReceivers(String engine) {
        int n = 201, d = 3;
        double[][] W = unevenWeights(n);
        double[] a = IntStream.range(0, n * d)
                .mapToDouble(k -> k == 0 ? Double.NaN : k)
                .toArray();
        double[] expected = new double[n * d];
        for (int i = 0; i < n; i++)
            for (int k = 0; k < a.length; k++) if (W[i][k / d] != 0) expected[i * d + k % d] += W[i][k / d] * a[k];
        switchOn();
        for (DataType type : new DataType[] {DataType.FLOAT32, DataType.FLOAT64})
            try (NDManager manager = Engines.manager(engine)) {
                NDArray A = manager.create(a, new Shape(n, d)).toType(type, false);
                NDArray mixed = new RowSums(W).of(A).orElseThrow();
                assertEquals(type, mixed.getDataType());
                assertArrayEquals(
                        expected, mixed.toType(DataType.FLOAT64, false).toDoubleArray());
                assertArrayEquals(a, A.toType(DataType.FLOAT64, false).toDoubleArray());
            }
    }

    @Test
    void sparseMixingBringsNoModelsToTheHostAndKeepsOnlyItsResult() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        RowSums sums = new RowSums(unevenWeights(201));
        switchOn();
        try (NDManager manager = Engines.manager("PyTorch")) {
            NDArray A = manager.ones(new Shape(201, 7850));
            sums.of(A).orElseThrow().close(); // loads the classes
            long before = threads.getCurrentThreadAllocatedBytes();
            assertTrue(sums.of(A).isPresent());
            long bytes = threads.getCurrentThreadAllocatedBytes() - before;
            assertTrue(bytes < A.size(), bytes + " bytes on the heap");
            assertEquals(2, manager.getManagedArrays().size());
        }
    }

    static Stream<Experiment> experiments() {
        Experiment ring = Experiment.ring(4).data(new Digits(200, 50, 0)).engine("PyTorch");
        return Stream.of(
                ring.model("softmax").gossipSgd(),
                ring.model("mlp(16)").gossipSgd().localSteps(2).channel(c -> c.drop(0.3)),
                ring.model("mlp(16)").algorithm(new KlAdam().geometry(Geometry.FORWARD_KL)),
                ring.model("lenet").gossipSgd(),
                ring.model("softmax").gossipSgd().asynchronous(),
                ring.model("softmax").gossipSgd().engine(TestEngines.ANY_NATIVE),
                Experiment.ring(16)
                        .task(new MixInPlaceTest.Numbers(70_000))
                        .algorithm(new MixInPlaceTest.Steps(0.1, true))
                        .engine("Java"),
                Experiment.ring(201)
                        .data(new Digits(402, 10, 0))
                        .model("softmax")
                        .batch(2)
                        .gossipSgd()
                        .engine("PyTorch"),
                Experiment.ring(2000).consensusOnly());
    }

    @ParameterizedTest
    @MethodSource("experiments")
    @Tag("slow")
    void aRunGivesTheSameModelsWithoutRawMemory(Experiment experiment) {
        double[][] direct = models(experiment);
        switchOn();
        double[][] neutral = models(experiment);
        for (int i = 0; i < direct.length; i++) assertArrayEquals(direct[i], neutral[i], 1e-4);
    }

    private static double[][] models(Experiment experiment) {
        try (Run run = experiment.run(3)) {
            return run.models();
        }
    }
}
