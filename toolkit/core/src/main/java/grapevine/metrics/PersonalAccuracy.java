package grapevine.metrics;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.index.NDIndex;
import grapevine.base.ArrayMath;
import grapevine.core.Classifier;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.measures.CommonRow;
import grapevine.core.traits.Shiftable;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;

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
        double[] scores = new double[(int) models.size(0)];
        if (task instanceof Shiftable data && data.shifted())
            Arrays.setAll(
                    scores,
                    i -> ofModel(snapshot, models, i, model -> data.personalAccuracy(model, snapshot.client(i))));
        else {
            IntFunction<double[]> ofRow =
                    i -> ofModel(snapshot, models, i, model -> recalls(task, model, snapshot.client(i)));
            IntFunction<double[]> recalls =
                    snapshot.task().statistics().perClient() ? ofRow : CommonRow.each(models, ofRow)::get;
            Arrays.setAll(scores, i -> weighted(recalls.apply(i), task.classes(snapshot.client(i))));
        }
        return Map.of("personalAccuracy", scores);
    }

    private static <T> T ofModel(Snapshot snapshot, NDArray models, int row, Function<NDArray, T> measure) {
        try (NDArray model = models.get(new NDIndex().addSliceDim(row, row + 1L))) {
            return measure.apply(snapshot.usedBy(row, model));
        }
    }

    /** For each class, the share of its test examples that a model gets right; 0 if it has none. */
    private static double[] recalls(Classifier task, NDArray model, int client) {
        int[] labels = task.labels();
        double[] tested = new double[task.classes(client).length], right = new double[tested.length];
        float[][] p = task.probabilities(model);
        for (int e = 0; e < labels.length; e++) {
            tested[labels[e]]++;
            if (ArrayMath.argMax(ArrayMath.doubles(p[e])) == labels[e]) right[labels[e]]++;
        }
        Arrays.setAll(right, c -> tested[c] > 0 ? right[c] / tested[c] : 0);
        return right;
    }

    private static double weighted(double[] recalls, int[] own) {
        int all = Arrays.stream(own).sum();
        double score = 0;
        for (int c = 0; c < own.length; c++) score += recalls[c] * own[c] / all; // (1)
        return score;
    }
}
