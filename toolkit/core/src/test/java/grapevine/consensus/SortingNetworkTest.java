package grapevine.consensus;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Engines;
import grapevine.fixtures.TestEngines.EngineSource;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;

class SortingNetworkTest {
    private static final int COLUMNS = 4096;

    @ParameterizedTest
    @EngineSource({"PyTorch", "MXNet", "Java"})
    void longRowsWithTiesAndInfinityAreSortedAsTheEngineSortsThem(String engine) {
        Random random = new Random(0);
        for (int rows : new int[] {1, 2, 3, 5, 8, 11, 17})
            try (NDManager manager = Engines.manager(engine)) {
                float[] numbers = new float[2 * rows * COLUMNS];
                for (int k = 0; k < numbers.length; k++) numbers[k] = 1f / random.nextInt(-9, 10);
                NDArray part = manager.create(numbers, new Shape(2, rows, COLUMNS));
                assertArrayEquals(
                        part.sort(1).toFloatArray(), SortingNetwork.sort(part).toFloatArray(), rows + " rows");
            }
    }
}
