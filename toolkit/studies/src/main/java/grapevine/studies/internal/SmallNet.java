package grapevine.studies.internal;

import grapevine.base.ArrayMath;
import grapevine.inference.models.StudyFile;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A multilayer perceptron in plain Java: at the size of the studies, calls of an engine take longer than the arithmetic.
 *
 * <pre>
 *   H_0 = X,    H_{l+1} = f([H_l 1] W_l)              a row per example; no f in the last layer     (1)
 *   dL/dW_l = [H_l 1]' D_{l+1}                        the last D is dL/dY for the outputs Y         (2)
 *   D_l = D_{l+1} W_l' * f'                           without the last row of W_l                   (3)
 * </pre>
 *
 * <p>The column of ones gives each unit its bias. This is one training step for the squared error:
 *
 * <pre>{@code
 * net.learn(X, (i, y) -> new double[] {y[0] - targets[i]}, adam);
 * }</pre>
 */
public final class SmallNet {
    private static final int LONG_ROW = 8;

    final float[] weights; // the W_l, row by row
    private final boolean tanh; // otherwise ReLU
    private final int[] widths;
    private final int layers;

    /** The derivative of a loss. */
    public interface Slope {
        /** The gradient of the loss of this example by its outputs, which it may overwrite. */
        double[] of(int example, double[] outputs);
    }

    private SmallNet(boolean tanh, int... widths) {
        this.tanh = tanh;
        this.widths = widths;
        layers = widths.length - 1;
        weights = new float[row(layers, 0)];
    }

    /** A network with one hidden layer of tanh units, which start near the middle of tanh; outputs start near 0. */
    public static SmallNet tanh(int inputs, int units, int outputs, RandomGenerator random) {
        SmallNet net = new SmallNet(true, inputs, units, outputs);
        net.draw(0, inputs + 1, 1, random);
        net.draw(1, units + 1, 0.1, random);
        return net;
    }

    /** Networks with two hidden layers of ReLU units, whose biases and outputs start at 0. */
    public static List<SmallNet> relu(int count, int inputs, int units, int outputs, RandomGenerator random) {
        List<SmallNet> nets = Stream.generate(() -> new SmallNet(false, inputs, units, units, outputs))
                .limit(count)
                .toList();
        for (SmallNet net : nets) net.draw(0, inputs, 1, random);
        for (SmallNet net : nets) net.draw(1, units, 1, random);
        return nets;
    }

    /** Adds each layer's W to a file, as {@code name.0} and so on. */
    public void write(StudyFile file, String name) {
        for (int layer = 0; layer < layers; layer++)
            file.put(
                    name + "." + layer,
                    widths[layer] + 1,
                    widths[layer + 1],
                    Arrays.copyOfRange(weights, row(layer, 0), row(layer + 1, 0)));
    }

    /** The network that was written under this name, which must have these widths, from inputs to outputs. */
    public static SmallNet read(StudyFile file, String name, boolean tanh, int... widths) {
        float[][] W = new float[widths.length - 1][];
        Arrays.setAll(W, layer -> file.matrix(name + "." + layer, widths[layer] + 1L, widths[layer + 1]));
        SmallNet net = new SmallNet(tanh, widths);
        for (int layer = 0; layer < W.length; layer++)
            System.arraycopy(W[layer], 0, net.weights, net.row(layer, 0), W[layer].length);
        return net;
    }

    private void draw(int layer, int rows, double scale, RandomGenerator random) {
        for (int k = row(layer, 0), end = row(layer, rows); k < end; k++)
            weights[k] = (float) (scale * random.nextGaussian() / Math.sqrt(widths[layer]));
    }

    /** Where row j of a layer's W begins among the weights. */
    private int row(int layer, int j) {
        int start = 0;
        for (int l = 0; l < layer; l++) start += (widths[l] + 1) * widths[l + 1];
        return j == 0 ? start : start + j * widths[layer + 1];
    }

    /** The number of weights. */
    public int size() {
        return weights.length;
    }

    /** A copy of this layer's W, with a row for each of its inputs and the biases in the last. */
    public float[][] matrix(int layer) {
        int first = row(layer, 0), out = widths[layer + 1];
        float[][] W = new float[widths[layer] + 1][];
        for (int j = 0; j < W.length; j++) W[j] = Arrays.copyOfRange(weights, first + j * out, first + (j + 1) * out);
        return W;
    }

    /** A copy with at least as many inputs; the weights of the new ones are 0. */
    public SmallNet withInputs(int inputs) {
        int[] wider = widths.clone();
        wider[0] = inputs;
        SmallNet net = new SmallNet(tanh, wider);
        int biases = row(0, widths[0]);
        System.arraycopy(weights, 0, net.weights, 0, biases);
        System.arraycopy(weights, biases, net.weights, net.row(0, inputs), size() - biases);
        return net;
    }

    /** A copy in which only the first units of the last hidden layer reach the outputs. */
    public SmallNet withFirstUnits(int units) {
        SmallNet net = withInputs(widths[0]);
        Arrays.fill(net.weights, row(layers - 1, units), row(layers - 1, widths[layers - 1]), 0);
        return net;
    }

    /** The outputs Y for the examples X, a row each. */
    public float[][] outputs(float[][] X) {
        return forward(X)[layers];
    }

    /** Takes one step of Adam on the mean loss of the examples X. */
    public void learn(float[][] X, Slope slope, Adam adam) {
        adam.step(weights, gradient(X, slope));
    }

    /** All H_l of (1). */
    private float[][][] forward(float[][] X) {
        float[][][] H = new float[layers + 1][X.length][];
        H[0] = X;
        for (int layer = 0; layer < layers; layer++) {
            float[][] W = matrix(layer);
            for (int i = 0; i < X.length; i++) {
                float[] sum = W[widths[layer]].clone();
                addProduct(sum, H[layer][i], W);
                if (layer < layers - 1) activate(sum);
                H[layer + 1][i] = sum;
            }
        }
        return H;
    }

    private void activate(float[] row) {
        if (tanh) for (int u = 0; u < row.length; u++) row[u] = tanh(row[u]);
        else for (int u = 0; u < row.length; u++) row[u] = Math.max(0, row[u]);
    }

    /** Several times as fast as {@link Math#tanh}; the two differ by less than 1e-15 before they are rounded. */
    private static float tanh(float x) {
        return (float) (1 - 2 / (Math.exp(2.0 * x) + 1));
    }

    /** The gradient of the mean loss, in the order of the weights. */
    float[] gradient(float[][] X, Slope slope) {
        float[][][] H = forward(X);
        float[][] D = H[layers];
        for (int i = 0; i < D.length; i++) {
            double[] d = slope.of(i, ArrayMath.doubles(D[i]));
            for (int o = 0; o < d.length; o++) D[i][o] = (float) (d[o] / D.length);
        }
        float[] gradient = new float[size()], ones = new float[X.length];
        Arrays.fill(ones, 1);
        for (int layer = layers - 1; layer >= 0; layer--) {
            float[][] columns = transposed(H[layer]);
            float[] sum = new float[widths[layer + 1]];
            for (int j = 0; j <= columns.length; j++) {
                Arrays.fill(sum, 0);
                addProduct(sum, j < columns.length ? columns[j] : ones, D); // (2)
                System.arraycopy(sum, 0, gradient, row(layer, j), sum.length);
            }
            if (layer > 0) D = backward(D, transposed(Arrays.copyOf(matrix(layer), widths[layer])), H[layer]);
        }
        return gradient;
    }

    /** (3), where f' follows from the hidden units. */
    private float[][] backward(float[][] D, float[][] transposed, float[][] hidden) {
        float[][] earlier = new float[D.length][];
        for (int i = 0; i < D.length; i++) {
            float[] h = hidden[i], d = new float[h.length];
            addProduct(d, D[i], transposed);
            if (tanh) for (int u = 0; u < d.length; u++) d[u] *= 1 - h[u] * h[u];
            else for (int u = 0; u < d.length; u++) d[u] *= Math.signum(h[u]);
            earlier[i] = d;
        }
        return earlier;
    }

    private static float[][] transposed(float[][] A) {
        float[][] T = new float[A[0].length][A.length];
        for (int i = 0; i < A.length; i++) for (int j = 0; j < T.length; j++) T[j][i] = A[i][j];
        return T;
    }

    /** Adds x' W. Short rows have a loop of their own, or the JVM would tune the other one for them. */
    private static void addProduct(float[] sum, float[] x, float[][] W) {
        if (sum.length >= LONG_ROW) addRows(sum, x, W);
        else for (int u = 0; u < sum.length; u++) sum[u] += timesColumn(x, W, u);
    }

    private static float timesColumn(float[] x, float[][] W, int u) {
        float sum = 0;
        for (int j = 0; j < x.length; j++) sum += x[j] * W[j][u];
        return sum;
    }

    /** Four rows at a time: the JVM compiles this loop to vector instructions. */
    private static void addRows(float[] sum, float[] x, float[][] W) {
        int j = 0;
        for (; j + 3 < x.length; j += 4) {
            float a = x[j], b = x[j + 1], c = x[j + 2], d = x[j + 3];
            float[] p = W[j], q = W[j + 1], r = W[j + 2], s = W[j + 3];
            for (int u = 0; u < sum.length; u++) sum[u] += a * p[u] + b * q[u] + c * r[u] + d * s[u];
        }
        for (; j < x.length; j++) add(sum, x[j], W[j]);
    }

    private static void add(float[] sum, float factor, float[] row) {
        for (int u = 0; u < sum.length; u++) sum[u] += factor * row[u];
    }
}
