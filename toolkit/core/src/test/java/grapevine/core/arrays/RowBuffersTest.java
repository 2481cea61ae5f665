package grapevine.core.arrays;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Engines;
import grapevine.fixtures.TestEngines.EngineSource;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;

class RowBuffersTest {
    @ParameterizedTest
    @EngineSource({"PyTorch, FLOAT32", "PyTorch, FLOAT64", "MXNet, FLOAT32", "Java, FLOAT32", "Java, FLOAT64"})
    void rowsHaveTheNumbersOfTheirGeneratorsOnTheWayInAndOut(String engine, DataType type) {
        double[][] expected = new double[3][11_000];
        for (int i = 0; i < expected.length; i++) {
            SplittableRandom random = new SplittableRandom(i);
            for (int k = 0; k < expected[i].length; k++) {
                double z = random.nextGaussian();
                expected[i][k] = type == DataType.FLOAT32 ? (float) z : z;
            }
        }
        try (NDManager manager = Engines.manager(engine)) {
            NDArray drawn = RowBuffers.gaussian(manager, new Shape(3, 11_000), type, SplittableRandom::new);
            assertEquals(manager.create(expected).toType(type, false), drawn);
            assertEquals(drawn, RowBuffers.array(manager, expected, type));
            assertArrayEquals(expected, RowBuffers.doubles(drawn));
            assertEquals(expected[2][1], RowBuffers.doubles(drawn.transpose())[1][2]);

            FloatCopy copy = new FloatCopy(drawn);
            copy.row(1).put(5, 7);
            assertEquals(7, RowBuffers.doubles(copy.array())[1][5]);
            assertEquals((float) expected[2][5], copy.row(2).get(5));
            assertArrayEquals(expected, RowBuffers.doubles(drawn));
        }
    }
}
