package grapevine.studies.internal;

import static grapevine.base.ArrayMath.doubles;
import static grapevine.studies.internal.DoubleVectors.plus;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.base.ArrayMath;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SmallNetTest {
    private static final float[][] X = {{1, -1, 0.5f, 2, 0.3f}, {0.2f, 1, -2, 0, 1}, {-0.3f, 0.7f, 1, -1, 0}};
    private static final double[][] TARGETS = {{1, 0}, {0, -1}, {0.5, 0.5}};

    private static SmallNet with(int units, float... weights) {
        SmallNet net = SmallNet.tanh(2, units, 1, new SplittableRandom(0));
        System.arraycopy(weights, 0, net.weights, 0, net.size());
        return net;
    }

    private static double output(SmallNet net, float... x) {
        return net.outputs(new float[][] {x})[0][0];
    }

    @Test
    void outputsAreThoseOfTheEquations() {
        // 3 tanh(1 * 0.5 + 2 * -1 + 0.5) - 1 = 3 tanh(-1) - 1
        assertEquals(3 * Math.tanh(-1) - 1, output(with(1, 1, 2, 0.5f, 3, -1), 0.5f, -1), 1e-6);
    }

    @Test
    void unitsThatAreSwitchedOffAddNothing() {
        SmallNet one = with(1, 1, 2, 0.5f, 3, -1), two = with(2, 1, 7, 2, 7, 0.5f, 7, 3, 7, -1);
        assertEquals(output(one, 0.5f, -1), output(two.withFirstUnits(1), 0.5f, -1));
        assertEquals(output(one, 0.5f, -1) + 7 * Math.tanh(3.5), output(two, 0.5f, -1), 1e-5);
    }

    @Test
    void newInputsAddNothing() {
        SmallNet net = SmallNet.tanh(2, 3, 1, new SplittableRandom(0));
        assertEquals(output(net, 0.5f, -1), output(net.withInputs(3), 0.5f, -1, 9));
    }

    /** The tolerance is the rounding of single precision, divided by a step that crosses no kink of ReLU. */
    @ParameterizedTest
    @CsvSource({"true, 3e-3, 1e-4", "false, 1e-3, 3e-3"})
    void gradientsAgreeWithFiniteDifferences(boolean tanh, float h, double tolerance) {
        SplittableRandom random = new SplittableRandom(0);
        SmallNet net = tanh
                ? SmallNet.tanh(5, 6, 2, random)
                : SmallNet.relu(1, 5, 6, 2, random).get(0);
        float[] w = net.weights;
        for (int k = 0; k < w.length; k++) w[k] = (float) random.nextGaussian(0, 0.5);
        double[] differences = new double[w.length];
        for (int k = 0; k < w.length; k++) {
            float here = w[k];
            w[k] = here + h;
            double above = loss(net, X, TARGETS);
            w[k] = here - h;
            differences[k] = (above - loss(net, X, TARGETS)) / (2 * h);
            w[k] = here;
        }
        assertArrayEquals(differences, doubles(net.gradient(X, (i, y) -> plus(y, -1, TARGETS[i]))), tolerance);
    }

    @Test
    void aNetLearnsExclusiveOr() {
        SmallNet net = SmallNet.tanh(2, 8, 1, new SplittableRandom(2));
        float[][] corners = {{0, 0}, {0, 1}, {1, 0}, {1, 1}};
        double[][] answers = {{0}, {1}, {1}, {0}};
        Adam adam = Adam.constant(net.size(), 0.05);
        for (int step = 0; step < 500; step++) net.learn(corners, (i, y) -> plus(y, -1, answers[i]), adam);
        assertTrue(loss(net, corners, answers) < 1e-3);
    }

    /** The mean over examples of half the squared error. */
    private static double loss(SmallNet net, float[][] examples, double[][] targets) {
        float[][] Y = net.outputs(examples);
        double sum = 0;
        for (int i = 0; i < Y.length; i++) {
            double[] error = plus(doubles(Y[i]), -1, targets[i]);
            sum += ArrayMath.dot(error, error) / 2;
        }
        return sum / Y.length;
    }
}
