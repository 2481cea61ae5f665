package grapevine.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Algorithm;
import grapevine.core.Engines;
import grapevine.fixtures.TestEngines.EngineSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

class NpyTest {

    @ParameterizedTest
    @EngineSource({"Java", "PyTorch", "MXNet"})
    void arraysAreReadAsTheyWereWritten(String engine) throws IOException {
        double[] numbers = new Random(1).doubles(70).toArray();
        try (NDManager manager = Engines.manager(engine)) {
            List<NDArray> arrays = new ArrayList<>(List.of(
                    manager.create(numbers, new Shape(7, 10)),
                    manager.create(numbers, new Shape(7, 10)).toType(DataType.FLOAT32, false),
                    manager.create(numbers, new Shape(5, 2, 7)),
                    manager.create(numbers, new Shape(70)),
                    manager.create(3.5),
                    manager.create(new long[] {1, -2, 1L << 40})));
            if (!engine.equals("MXNet")) arrays.add(manager.zeros(new Shape(0, 3))); // MXNet has no empty arrays
            for (NDArray array : arrays) {
                ByteArrayOutputStream file = new ByteArrayOutputStream();
                Npy.write(array, file);
                long bytes = array.size() * array.getDataType().getNumOfBytes();
                assertEquals(0, (file.size() - bytes) % 64, "as NumPy aligns them");
                NDArray read = Npy.read("a", new ByteArrayInputStream(file.toByteArray()), bytes, manager);
                assertEquals(array.getDataType(), read.getDataType());
                assertEquals(array.getShape(), read.getShape());
                assertTrue(array.contentEquals(read), array.toString());
            }
        }
    }

    private record State(NDArray models) implements Algorithm.State {}

    @Test
    void anArrayOfMoreThanTwoGigabytesIsRefusedBeforeTheRun() {
        NDArray large = (NDArray) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NDArray.class},
                (proxy, method, arguments) -> method.getName().equals("size") ? 1L << 29 : DataType.FLOAT32);
        assertEquals(
                "save(path) needs arrays of at most 2 GB each, got models of 2147483648 bytes; use fewer clients or a"
                        + " smaller model",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> CheckpointWriter.requireSavable("save(path)", new State(large)))
                        .getMessage());
    }
}
