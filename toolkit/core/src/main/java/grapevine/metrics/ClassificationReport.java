package grapevine.metrics;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import grapevine.base.ArrayMath;
import grapevine.base.Quoted;
import grapevine.core.Classifier;
import grapevine.core.measures.RocCurve;
import grapevine.core.measures.SpareClasses;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Precision, recall, F1 and AUC of one model, per class and on average, as scikit-learn computes them.
 *
 * <pre>{@code
 *   Experiment.ring(8).run(50).scores().of("7").recall()
 * }</pre>
 *
 * <p>The predicted class is the likeliest, and the first of equally likely ones. A precision, recall or F1 of 0 / 0 is
 * 0. The AUC of a class ranks its examples against all others; it is NaN if either are absent.
 *
 * <p>Two examples with the same probability count half in the AUC. If a class has no test example, the macro AUC is NaN
 * too, while balanced accuracy and weighted averages leave that class out. If it is also never predicted, so do macro
 * precision, recall and F1. {@code ClassificationScoresTest} holds all scores within 1e-12 of scikit-learn 1.9.1, on 48
 * random cases.
 */
public final class ClassificationReport {

    /**
     * The scores of a class, or their average.
     *
     * @param precision the share of the examples predicted as the class that belong to it
     * @param recall the share of the examples of the class that are predicted as it
     * @param f1 the harmonic mean of both
     * @param auc the area under the ROC curve
     * @param support the number of examples
     */
    public record Row(double precision, double recall, double f1, double auc, int support) {}

    private final List<String> classes;
    private final int[][] counts;
    private final int[] support;
    private final int[] predicted;
    private final double[] auc;
    private final int examples;
    private final Set<Integer> spare; // outputs that stand for no class of the data

    /**
     * Scores any predictions.
     *
     * @param classes the names of the classes
     * @param labels the true class of each example, from 0
     * @param probabilities shape (examples, classes)
     * @throws IllegalArgumentException if these do not fit together, or a probability is not finite
     */
    public ClassificationReport(List<String> classes, int[] labels, double[][] probabilities) {
        this(classes, labels, probabilities, Set.of());
    }

    private ClassificationReport(List<String> classes, int[] labels, double[][] probabilities, Set<Integer> spare) {
        check(classes, labels, probabilities);
        this.spare = spare;
        this.classes = List.copyOf(classes);
        examples = labels.length;
        counts = new int[classes.size()][classes.size()];
        support = new int[classes.size()];
        predicted = new int[classes.size()];
        for (int x = 0; x < examples; x++) {
            int best = 0;
            for (int c = 1; c < classes.size(); c++) if (probabilities[x][c] > probabilities[x][best]) best = c;
            counts[labels[x]][best]++;
            support[labels[x]]++;
            predicted[best]++;
        }
        auc = IntStream.range(0, classes.size())
                .mapToDouble(c -> areaUnderCurve(c, labels, probabilities))
                .toArray();
    }

    /** Scores a model of shape (1, d) on the test examples of a task. */
    public static ClassificationReport evaluate(Classifier task, NDArray model) {
        return evaluate(task, probabilities(task, model));
    }

    static ClassificationReport evaluate(Classifier task, double[][] probabilities) {
        List<String> names = task.classNames().isEmpty()
                ? IntStream.range(0, probabilities[0].length)
                        .mapToObj(Integer::toString)
                        .toList()
                : task.classNames();
        Set<Integer> spare = SpareClasses.of(task);
        return new ClassificationReport(names, task.labels(), probabilities, spare);
    }

    static double[][] probabilities(Classifier task, NDArray model) {
        return Arrays.stream(task.probabilities(model)).map(ArrayMath::doubles).toArray(double[][]::new);
    }

    private static void check(List<String> classes, int[] labels, double[][] probabilities) {
        String needs = "ClassificationReport(classes, labels, probabilities) needs ";
        require(
                classes != null
                        && labels != null
                        && probabilities != null
                        && classes.stream().allMatch(Objects::nonNull),
                needs + "values, got null");
        require(classes.size() >= 2, needs + "at least 2 classes, got " + classes.size());
        require(
                labels.length > 0 && labels.length == probabilities.length,
                needs + "labels with a row each, got " + labels.length + " labels and " + probabilities.length
                        + " rows");
        for (int label : labels)
            if (label < 0 || label >= classes.size())
                throw new IllegalArgumentException(needs + "labels in 0 .. " + (classes.size() - 1) + ", got " + label);
        for (double[] row : probabilities)
            if (row == null
                    || row.length != classes.size()
                    || !Arrays.stream(row).allMatch(Double::isFinite))
                throw new IllegalArgumentException(
                        needs + classes.size() + " finite numbers per row, got " + Quoted.of(Arrays.toString(row)));
    }

    private static double areaUnderCurve(int c, int[] labels, double[][] probabilities) {
        return RocCurve.area(sorted(c, true, labels, probabilities), sorted(c, false, labels, probabilities));
    }

    private static double[] sorted(int c, boolean positive, int[] labels, double[][] probabilities) {
        return IntStream.range(0, labels.length)
                .filter(x -> (labels[x] == c) == positive)
                .mapToDouble(x -> probabilities[x][c])
                .sorted()
                .toArray();
    }

    /** The names of the classes. */
    public List<String> classes() {
        return classes;
    }

    /** The number of examples by true class (row) and predicted class (column). */
    public int[][] confusionMatrix() {
        return Arrays.stream(counts).map(int[]::clone).toArray(int[][]::new);
    }

    /** The share of examples that are predicted right. */
    public double accuracy() {
        return (double) indices().map(c -> counts[c][c]).sum() / examples;
    }

    /** The mean recall of the classes that have examples. */
    public double balancedAccuracy() {
        return mean(c -> row(c).recall(), c -> Math.min(1, support[c]));
    }

    /**
     * The scores of one class against all others.
     *
     * @throws IllegalArgumentException if no class has this name
     */
    public Row of(String name) {
        require(
                name != null && classes.contains(name),
                "a class needs to be one of " + Quoted.of(String.join(", ", classes)) + ", got " + Quoted.of(name));
        return row(classes.indexOf(name));
    }

    /**
     * The mean over the classes that occur or are predicted. The AUC is the mean over all classes, so its macro average
     * is NaN if one has no example; of two classes it is that of the second. A model's spare outputs do not count.
     *
     * @throws IllegalArgumentException if the average is null
     */
    public Row average(Average average) {
        require(average != null, "average(average) needs Average.MACRO or Average.WEIGHTED, got null");
        boolean macro = average == Average.MACRO;
        IntToDoubleFunction weight = c -> macro ? Math.min(1, support[c] + predicted[c]) : support[c];
        return new Row(
                mean(c -> row(c).precision(), weight),
                mean(c -> row(c).recall(), weight),
                mean(c -> row(c).f1(), weight),
                classes.size() == 2 ? auc[1] : mean(c -> auc[c], c -> macro && !spare.contains(c) ? 1 : support[c]),
                examples);
    }

    private Row row(int c) {
        double right = counts[c][c];
        return new Row(
                right / Math.max(1, predicted[c]),
                right / Math.max(1, support[c]),
                2 * right / Math.max(1, support[c] + predicted[c]),
                auc[c],
                support[c]);
    }

    private double mean(IntToDoubleFunction score, IntToDoubleFunction weight) {
        return indices()
                        .filter(c -> weight.applyAsDouble(c) > 0)
                        .mapToDouble(c -> weight.applyAsDouble(c) * score.applyAsDouble(c))
                        .sum()
                / indices().mapToDouble(weight).sum();
    }

    private IntStream indices() {
        return IntStream.range(0, classes.size());
    }

    /** A table with a line for each class and each average. */
    @Override
    public String toString() {
        int width = Math.max(
                "weighted average".length(),
                classes.stream().mapToInt(String::length).max().orElseThrow());
        StringBuilder text = new StringBuilder(" ".repeat(width) + "  precision  recall      F1     AUC  support\n");
        indices().forEach(c -> text.append(line(classes.get(c), width, row(c))));
        for (Average average : Average.values())
            text.append(line(average.name().toLowerCase(Locale.ROOT) + " average", width, average(average)));
        return text
                + String.format(Locale.ROOT, "accuracy %.3f, balanced accuracy %.3f", accuracy(), balancedAccuracy());
    }

    private static String line(String name, int width, Row row) {
        return name + " ".repeat(width - name.length())
                + String.format(
                        Locale.ROOT,
                        "%11.3f%8.3f%8.3f%8.3f%9d",
                        row.precision(),
                        row.recall(),
                        row.f1(),
                        row.auc(),
                        row.support())
                + "\n";
    }
}
