package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Engines;
import grapevine.lab.notebook.WarmUp;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WarmUpTest {

    @ParameterizedTest
    @ValueSource(strings = {"PyTorch", "Java"})
    void theWarmUpLeavesTheRandomNumbersOfCellsAlone(String engine) {
        try (NDManager manager = Engines.manager(engine)) {
            manager.getEngine().setRandomSeed(7);
            float expected = manager.randomNormal(new Shape(1)).toFloatArray()[0];
            manager.getEngine().setRandomSeed(7);
            WarmUp.load();
            assertEquals(expected, manager.randomNormal(new Shape(1)).toFloatArray()[0]);
        }
    }
}
