package grapevine.tasks.layers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import grapevine.machine.vector.Matrix;
import org.apache.commons.math3.random.MersenneTwister;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commons Math seeds differently from negative numbers; {@code DirectNetworkTest} compares with PyTorch itself. */
class BernoulliMasksTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 5489, Integer.MAX_VALUE})
    void masksFollowTheMersenneTwisterOfAnotherLibrary(int seed) {
        MersenneTwister reference = new MersenneTwister(seed);
        BernoulliMasks masks = new BernoulliMasks(seed);
        for (int size : new int[] {1, 311, 2000}) {
            float[] expected = new float[size];
            for (int k = 0; k < size; k++)
                expected[k] = (double) (reference.nextLong() & ((1L << 53) - 1)) * 0x1p-53 < 0.75 ? 1 / 0.75f : 0;
            assertArrayEquals(expected, masks.fill(Matrix.allocate(size), 0.25f).toArray());
        }
    }
}
