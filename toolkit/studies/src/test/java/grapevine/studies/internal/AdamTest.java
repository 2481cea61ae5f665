package grapevine.studies.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import grapevine.core.arrays.NotFinite;
import org.junit.jupiter.api.Test;

class AdamTest {

    @Test
    void twoStepsAreThoseOfTheEquations() {
        Adam adam = Adam.constant(3, 0.01);
        float[] w = new float[3];
        adam.step(w, new float[] {2, -0.5f, 0});
        assertArrayEquals(new float[] {-0.01f, 0.01f, 0}, w, 1e-7f); // m / sqrt(v) is the sign of g
        adam.step(w, new float[] {-1, -0.5f, 0});
        // m = (0.9 * 2 - 1) / 1.9 = 0.42105, v = (0.999 * 4 + 1) / 1.999 = 2.49925, m / sqrt(v) = 0.26634
        assertArrayEquals(new float[] {-0.0126634f, 0.02f, 0}, w, 1e-7f);
    }

    /** After the gradients 1 and -1, m = -0.01 / 0.19 and v = 1, with their corrections. */
    @Test
    void adamCorrectsItsMomentsForTheirStart() {
        Adam adam = Adam.constant(1, 0.5);
        float[] weight = {0};
        adam.step(weight, new float[] {1});
        adam.step(weight, new float[] {-1});
        assertEquals(-0.5 + 0.5 / 19, weight[0], 1e-5);
    }

    @Test
    void aDecayingRateFallsLinearly() {
        Adam adam = Adam.decaying(1, 1, 4);
        float[] w = {0};
        for (int t = 0; t < 4; t++) adam.step(w, new float[] {-3});
        assertEquals(1 + 0.75 + 0.5 + 0.25, w[0], 1e-5);
    }

    /** An infinite second moment would leave its weight unchanged for good. */
    @Test
    void aGradientWhoseSquareOverflowsIsReported() {
        assertEquals(
                "training diverged in step 1; choose a learning rate below 0.1",
                assertThrows(NotFinite.class, () -> Adam.constant(1, 0.1).step(new float[1], new float[] {1e30f}))
                        .getMessage());
    }
}
