package grapevine.metrics;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.index.NDIndex;
import grapevine.core.Classifier;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.internal.shift.Shiftable;
import java.util.Arrays;
import java.util.Map;

/**
 * The accuracy of each client on test examples with the same mixture of classes as its own training examples.
 *
 * <pre>
 *   sum_c q_ic (share of the test examples of class c that client i's model gets right)   (1)
 * </pre>
 *
 * <p>{@code personalAccuracy}, one number per client; q_ic is the share of class c among its training examples. The
 * task's {@code accuracy} uses the same test examples for all clients.
 */
public record PersonalAccuracy() implements Metric {

    @Override
    public void check(Snapshot start) {
        if (!(start.task() instanceof Classifier))
            throw new IllegalArgumentException(
                    "PersonalAccuracy needs a task with classes, got " + start.task() + "; choose data(\"digits\")");
    }

    @Override
    public Map<String, double[]> measure(Snapshot snapshot) {
        Classifier task = (Classifier) snapshot.task();
        NDArray models = snapshot.personal();
        double[] scores = new double[(int) models.getShape().get(0)];
        for (int i = 0; i < scores.length; i++) {
            int[] own = task.classes(snapshot.client(i));
            double[] tested = new double[own.length], right = new double[own.length];
            try (NDArray model = models.get(new NDIndex().addSliceDim(i, i + 1L))) {
                if (task instanceof Shiftable data && data.shifted()) {
                    scores[i] = data.personalAccuracy(snapshot.usedBy(i, model), snapshot.client(i));
                    continue;
                }
                int[] labels = task.labels();
                float[][] p = task.probabilities(snapshot.usedBy(i, model));
                for (int e = 0; e < labels.length; e++) {
                    tested[labels[e]]++;
                    if (likeliest(p[e]) == labels[e]) right[labels[e]]++;
                }
            }
            for (int c = 0; c < own.length; c++)
                if (tested[c] > 0)
                    scores[i] +=
                            right[c] / tested[c] * own[c] / Arrays.stream(own).sum(); // (1)
        }
        return Map.of("personalAccuracy", scores);
    }

    private static int likeliest(float... p) {
        int best = 0;
        for (int c = 1; c < p.length; c++) if (p[c] > p[best]) best = c;
        return best;
    }
}
