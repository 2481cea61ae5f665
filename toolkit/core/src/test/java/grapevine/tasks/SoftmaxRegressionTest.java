package grapevine.tasks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import com.sun.jna.Platform;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.Task;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.machine.Blas;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many clients get the gradients that automatic differentiation gives. */
class SoftmaxRegressionTest {
    private static final int CLIENTS = 257, SIZE = 7850;

    private final NDManager manager = Engines.manager("PyTorch");

    /** The same layers, which nobody looks into. */
    private static final class Hidden extends SequentialBlock {}

    @AfterEach
    void close() {
        System.clearProperty("grapevine.threads");
        manager.close();
    }

    private static Task task(Block block) {
        List<int[]> shares = IntStream.range(0, CLIENTS)
                .mapToObj(i -> IntStream.range(i, i + 9).toArray())
                .toList();
        return new Classification(new Digits(300, 10, 0).load(), shares, block, "PyTorch", 0);
    }

    private static Batch batch(int size) {
        Random random = new Random(size);
        int[][] samples = new int[CLIENTS][];
        Arrays.setAll(samples, i -> random.ints(size, 0, 9).toArray());
        return new Batch(samples, 0);
    }

    /** The same random models, this many numbers after the start of an array. */
    private NDArray models(int offset) {
        Random random = new Random(1);
        float[] numbers = new float[offset + CLIENTS * SIZE];
        for (int k = offset; k < numbers.length; k++) numbers[k] = random.nextFloat(-0.2f, 0.2f);
        return manager.create(numbers).duplicate().get(offset + ":").reshape(CLIENTS, SIZE);
    }

    @Test
    void pyTorchOffersItsProductsOnLinuxForX86() {
        assertEquals(Platform.isLinux() && Platform.isIntel(), Blas.availableFor(manager.ones(new Shape(1))));
    }

    /** Both logits are 1000, too large for exp; both probabilities are 1/2. */
    @Test
    void oneExampleOfTwoClassesComesOutAsByHand() {
        Samples one = new Samples(new float[] {2, 4}, new int[] {1});
        Dataset data = new Dataset("one", List.of(2), List.of("a", "b"), one, one);
        Batch batch = new Batch(new int[] {200}, new int[][] {{0}}, new long[1]);
        try (Task task =
                new Classification(data, Collections.nCopies(CLIENTS, new int[1]), Models.softmax(2), "PyTorch", 0)) {
            NDArray X = manager.create(new float[][] {{1, 0, 0, 1, 998, 996}});
            assertArrayEquals(
                    new float[] {1, 2, -1, -2, 0.5f, -0.5f},
                    task.gradients(X, batch).toFloatArray());
            assertArrayEquals(
                    new float[] {-1, -4, 2, 5, 997, 997},
                    task.descend(X, batch, 2).orElseThrow().toFloatArray());
            assertTrue(task.gradients(X.mul(Float.NaN), batch).isNaN().all().getBoolean());
        }
    }

    @Test
    @Tag("slow")
    void gradientsAndStepsAreThoseOfAutomaticDifferentiation() {
        try (Task task = task(Models.softmax(10));
                Task reference =
                        task(new Hidden().add(Blocks.batchFlattenBlock()).add(Models.linear(10)))) {
            NDArray X = models(0);
            for (int size : new int[] {8, 1, 33}) {
                NDArray G = reference.gradients(X, batch(size));
                assertArrayEquals(
                        G.toFloatArray(), task.gradients(X, batch(size)).toFloatArray(), 1e-5f);
                NDArray after = task.descend(X, batch(size), 0.3).orElseThrow();
                assertArrayEquals(X.sub(G.mul(0.3f)).toFloatArray(), after.toFloatArray(), 1e-5f);
            }
        }
    }

    @Test
    void neitherThreadsNorThePlaceInMemoryChangeABit() {
        try (Task task = task(Models.softmax(10))) {
            float[] expected =
                    task.descend(models(0), batch(8), 0.3).orElseThrow().toFloatArray();
            NDArray columnByColumn =
                    models(0).transpose().flatten().reshape(SIZE, CLIENTS).transpose();
            int threads = 0;
            for (NDArray X : List.of(models(1), models(2), columnByColumn)) {
                System.setProperty("grapevine.threads", String.valueOf(++threads));
                assertArrayEquals(
                        expected, task.descend(X, batch(8), 0.3).orElseThrow().toFloatArray());
            }
        }
    }
}
