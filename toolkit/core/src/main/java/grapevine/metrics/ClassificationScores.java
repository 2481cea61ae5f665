package grapevine.metrics;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.index.NDIndex;
import grapevine.base.Records;
import grapevine.core.Classifier;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.traits.MixedArchitectures;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Balanced accuracy, precision, recall, F1 and AUC on the test examples: the scores for classes of unequal size.
 *
 * <pre>{@code
 *   Experiment.ring(8).metric(new ClassificationScores()).run(50).chart("f1")
 * }</pre>
 *
 * <p>Measures {@code balancedAccuracy, precision, recall, f1, auc} of each client's model, and {@code meanModelF1} and
 * so on of their mean. {@link ClassificationReport} defines them.
 *
 * @param average how the scores of all classes become one
 * @param positive the one class that is scored instead; null: none
 */
public record ClassificationScores(Average average, String positive) implements Metric {
    private static final List<String> NAMES = List.of("balancedAccuracy", "precision", "recall", "f1", "auc");

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException without an average, or with a weighted one and a positive class
     */
    public ClassificationScores {
        Records.require(average != null, "average(average) needs Average.MACRO or Average.WEIGHTED, got null");
        Records.require(
                positive == null || average == Average.MACRO,
                "ClassificationScores needs positive(name) or average(average), got both; leave out one of the two");
    }

    /** With the macro average, also of two classes. */
    public ClassificationScores() {
        this(Average.MACRO, null);
    }

    /** With another average over the classes. */
    public ClassificationScores average(Average average) {
        return new ClassificationScores(average, positive);
    }

    /** Scores this class against all others, like {@code pos_label} in scikit-learn. */
    public ClassificationScores positive(String name) {
        Records.require(name != null, "positive(name) needs the name of a class, got null");
        return new ClassificationScores(average, name);
    }

    @Override
    public void check(Snapshot start) {
        if (!(start.task() instanceof Classifier))
            throw new IllegalArgumentException("ClassificationScores needs data with classes, got " + start.task());
    }

    @Override
    public Map<String, double[]> measure(Snapshot snapshot) {
        Classifier task = (Classifier) snapshot.task();
        Map<String, double[]> values = snapshot.scoreClients((models, clients) -> scores(task, models, clients.length));
        if (MixedArchitectures.in(task)) return values;
        double[] mean = scores(task, snapshot.meanModel());
        for (int k = 0; k < mean.length; k++) values.put(MeanModelScores.name(NAMES.get(k)), new double[] {mean[k]});
        return values;
    }

    private Map<String, double[]> scores(Classifier task, NDArray models, int n) {
        Map<String, double[]> values = new LinkedHashMap<>();
        for (String name : NAMES) values.put(name, new double[n]);
        for (int i = 0; i < n; i++)
            try (NDArray model = models.get(new NDIndex().addSliceDim(i, i + 1L))) {
                double[] scores = scores(task, model);
                for (int k = 0; k < scores.length; k++) values.get(NAMES.get(k))[i] = scores[k];
            }
        return values;
    }

    /** NaN for a model whose outputs overflow: measuring must not end a run. */
    private double[] scores(Classifier task, NDArray model) {
        double[][] probabilities = ClassificationReport.probabilities(task, model);
        if (!Arrays.stream(probabilities).flatMapToDouble(Arrays::stream).allMatch(Double::isFinite))
            return NAMES.stream().mapToDouble(name -> Double.NaN).toArray();
        ClassificationReport report = ClassificationReport.evaluate(task, probabilities);
        ClassificationReport.Row row = positive == null ? report.average(average) : report.of(positive);
        return new double[] {report.balancedAccuracy(), row.precision(), row.recall(), row.f1(), row.auc()};
    }
}
