package grapevine.algorithms.internal;

import grapevine.base.ArrayMath;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.List;

/** The weights of FoolsGold: low for a history that resembles another one. */
public final class SimilarityWeights {

    private SimilarityWeights() {}

    /** A weight in [0, 1] for each of these finite histories of equal length; all are 0 if all have a twin. */
    public static double[] of(List<FloatBuffer> histories) {
        int n = histories.size();
        double[][] cosine = new double[n][n];
        double[] most = new double[n], weights = new double[n];
        double[][] products = InnerProducts.of(histories);
        double[] length = new double[n];
        Arrays.setAll(length, a -> Math.sqrt(products[a][a]) + 1e-30);
        for (int a = 0; a < n; a++)
            for (int b = 0; b < a; b++) {
                cosine[a][b] = products[a][b] / length[a] / length[b];
                cosine[b][a] = cosine[a][b];
                most[a] = Math.max(most[a], cosine[a][b]);
                most[b] = Math.max(most[b], cosine[a][b]);
            }
        double best = 1e-9; // smaller differences are rounding errors
        for (int a = 0; a < n; a++) {
            double m = 0;
            for (int b = 0; b < n; b++) {
                double pardon = most[a] < most[b] ? most[a] / most[b] : 1; // b is the likelier sybil
                m = Math.max(m, pardon * cosine[a][b]);
            }
            weights[a] = Math.max(0, 1 - m);
            best = Math.max(best, weights[a]);
        }
        for (int a = 0; a < n; a++) {
            double v = Math.min(0.99, weights[a] / best);
            weights[a] = Math.min(1, Math.max(0, Math.log(v / (1 - v)) + 0.5));
        }
        return weights;
    }

    /** The weighted mean of models; the first one if all weights are 0. */
    public static double[] mean(List<double[]> models, double[] weights) {
        double[] sum = new double[models.get(0).length];
        double total = 0;
        for (int k = 0; k < weights.length; k++) {
            double[] model = models.get(k);
            for (int c = 0; c < sum.length; c++) sum[c] += weights[k] * model[c];
            total += weights[k];
        }
        if (total == 0) return models.get(0);
        for (int c = 0; c < sum.length; c++) sum[c] /= total;
        return sum;
    }

    /** A model as a history, in single precision. */
    public static FloatBuffer history(double[] model) {
        return FloatBuffer.wrap(ArrayMath.floats(model));
    }
}
