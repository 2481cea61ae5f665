package grapevine.studies.internal;

import grapevine.core.arrays.NotFinite;

/**
 * Adam for weights that stand in one array.
 *
 * <pre>
 *   m &lt;- 0.9 m + 0.1 g,    v &lt;- 0.999 v + 0.001 g^2                         (1)
 *   w &lt;- w - eta m / (1 - 0.9^t) / (sqrt(v / (1 - 0.999^t)) + 1e-8)         (2)
 * </pre>
 *
 * <p>Kingma, Ba, <a href="https://arxiv.org/abs/1412.6980">Adam: A Method for Stochastic Optimization</a>, ICLR 2015,
 * algorithm 1.
 */
public final class Adam {
    private static final float B1 = 0.9f, B2 = 0.999f, EPSILON = 1e-8f;

    private final double learningRate;
    private final int steps; // 0 for a constant learning rate
    private final String remedy;
    private final float[] m, v;
    private int t;

    private Adam(int size, double learningRate, int steps, String remedy) {
        this.learningRate = learningRate;
        this.steps = steps;
        this.remedy = remedy;
        m = new float[size];
        v = new float[size];
    }

    /** For this many weights, with a learning rate that the user chose. */
    public static Adam constant(int size, double learningRate) {
        return constant(size, learningRate, "choose a learning rate below " + learningRate);
    }

    /** For this many weights, with what a user can do if the training diverges. */
    public static Adam constant(int size, double learningRate, String remedy) {
        return new Adam(size, learningRate, 0, remedy);
    }

    /** For this many weights, with a learning rate that falls linearly to 0 in these steps. */
    public static Adam decaying(int size, double learningRate, int steps) {
        String remedy = "call learningRate(eta) with less than " + learningRate + ", or standardise the data";
        return new Adam(size, learningRate, steps, remedy);
    }

    /**
     * Changes the weights by one step against the gradient.
     *
     * @throws NotFinite if a weight or a moment is no longer finite
     */
    public void step(float[] weights, float[] gradient) {
        double eta = steps == 0 ? learningRate : learningRate * (steps - t) / steps;
        t++;
        float rate = (float) (eta / (1 - Math.pow(B1, t))), correction = (float) (1 / (1 - Math.pow(B2, t)));
        for (int k = 0; k < m.length; k++) {
            m[k] = normal(B1 * m[k] + (1 - B1) * gradient[k]);
            v[k] = normal(B2 * v[k] + (1 - B2) * gradient[k] * gradient[k]); // (1)
        }
        for (int k = 0; k < m.length; k++) // without a branch, the JVM compiles this loop to vector instructions
        weights[k] -= rate * m[k] / ((float) Math.sqrt(v[k] * correction) + EPSILON); // (2)
        for (int k = 0; k < m.length; k++)
            if (!Float.isFinite(weights[k]) || !Float.isFinite(v[k]))
                throw new NotFinite("training diverged in step " + t + "; " + remedy);
    }

    /** Processors are slow on subnormal numbers, which the moments of unused weights decay to. */
    private static float normal(float x) {
        return Math.abs(x) < Float.MIN_NORMAL ? 0 : x;
    }
}
