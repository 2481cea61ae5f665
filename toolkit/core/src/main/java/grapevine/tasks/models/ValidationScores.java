package grapevine.tasks.models;

import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.data.Samples;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The task's scores of each client's model on examples that were held out of training: {@code validationAccuracy},
 * {@code validationLoss} and so on.
 */
public final class ValidationScores implements Metric {
    private final Samples heldOut;
    private final List<String> classes;

    public ValidationScores(Samples heldOut, List<String> classes) {
        this.heldOut = heldOut;
        this.classes = classes;
    }

    @Override
    public Map<String, double[]> measure(Snapshot snapshot) {
        ModelTask task = (ModelTask) snapshot.task();
        Samples examples = SpareOutputs.of(classes, task).relabel(heldOut);
        boolean equal =
                !task.shifted() && !task.statistics().perClient() && snapshot.disagreement() == 0; // as with a server
        return snapshot.scoreClients((models, clients) -> {
            var measured = task.shifted()
                    ? task.evaluateFor(models, clients, examples)
                    : task.evaluate(equal ? models.get("0:1") : models, examples);
            Map<String, double[]> scores = new LinkedHashMap<>();
            measured.forEach((name, values) -> {
                double[] each = new double[clients.length];
                Arrays.setAll(each, k -> values[equal ? 0 : k]);
                scores.put("validation" + Character.toUpperCase(name.charAt(0)) + name.substring(1), each);
            });
            return scores;
        });
    }
}
