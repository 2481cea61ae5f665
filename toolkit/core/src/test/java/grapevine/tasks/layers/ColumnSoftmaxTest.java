package grapevine.tasks.layers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Matrix;
import org.junit.jupiter.api.Test;

class ColumnSoftmaxTest {
    private static float[] softmax(float... column) {
        Arena arena = Arena.ofThread();
        int mark = arena.mark();
        Matrix Z = Matrix.allocate(column.length).set(column).reshape(column.length);
        ColumnSoftmax.of(Z, arena);
        arena.release(mark);
        return Z.toArray();
    }

    @Test
    void twoLogitsGiveTheLogisticFunctionOfTheirDifference() {
        for (int k = 0; k < 3000; k++) {
            float x = k / 64f;
            assertEquals(1 / (1 + Math.exp(x)), softmax(100 - x, 100)[0], 5e-7, "at " + x);
        }
    }

    @Test
    void maskedAndDistantLogitsGetExactlyNothing() {
        assertArrayEquals(new float[] {0, 0.5f, 0, 0.5f}, softmax(Float.NEGATIVE_INFINITY, -7, -3e38f, -7));
    }

    @Test
    void aLogitThatIsNoNumberSpoilsItsColumn() {
        assertArrayEquals(new float[] {Float.NaN, Float.NaN}, softmax(1, Float.NaN));
    }
}
