package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import grapevine.core.measures.RocCurve;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.labels.LabelSpace;
import grapevine.tasks.blocks.TaskLosses;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.layers.BinaryCrossEntropy;
import grapevine.tasks.models.BlockAdapter.Outputs;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Trains a DJL block to say which of several labels an example has, with a logit z per label. A label is predicted if z
 * is positive. F_i is the mean binary cross-entropy over client i's examples and all labels, as in PyTorch's {@code
 * BCEWithLogitsLoss}. With the true and false positives and the false negatives among the test examples, the scores are
 *
 * <pre>
 *   macroAuc = mean over labels of the area under the ROC curve                             (1)
 *   macroF1  = mean over labels of 2 TP / (2 TP + FP + FN)                                  (2)
 *   microF1  = 2 TP / (2 TP + FP + FN), counted over all labels together                    (3)
 * </pre>
 *
 * <p>and {@code loss}. (1) leaves out labels that all or no test examples have, and (2) those that are neither there nor
 * predicted. Predicting no label scores 1/2, 0 and 0. There is no accuracy, which that would make look good.
 *
 * <p>Partitions by label, {@code labels()} and {@code dataset.classes()} take each example's rarest label, or "(no
 * label)". {@code scores()}, other metrics for classes and attacks on labels cannot be used.
 */
public final class MultiLabelClassification extends ScoredTask {
    private static final List<String> SCORES = List.of("macroAuc", "macroF1", "microF1", "loss");

    /**
     * An experiment makes this itself for such data.
     *
     * @param data with several labels per example
     * @param shares for each client, the positions of its examples in {@code data.train()}
     * @param block the model, not yet initialised, with one logit per label
     */
    public MultiLabelClassification(Dataset data, List<int[]> shares, Block block, String engine, long seed) {
        super(data, shares, block, needed(data), TaskLosses.BINARY_CROSS_ENTROPY, engine, seed);
    }

    private static NeededOutputs needed(Dataset data) {
        int labels = labelSpace("MultiLabelClassification", data, LabelSpace.Kind.MULTI_LABEL)
                .names()
                .size();
        return new NeededOutputs(Outputs.LABELS, new Shape(labels), "one logit per label, " + labels);
    }

    @Override
    NDArray targets(NDManager manager, Samples samples, int[] positions) {
        return targetRows(manager, samples, positions);
    }

    /** None of its scores is a sum over examples. */
    @Override
    List<String> scores() {
        return List.of();
    }

    @Override
    double[] sums(NDArray answers, NDArray targets) {
        return new double[0];
    }

    @Override
    boolean hasTerms() {
        return false;
    }

    @Override
    public Map<String, double[]> evaluate(NDArray X, Samples examples) {
        List<double[]> models = fromAnswers(X, examples, logits -> scores(logits, examples.targets(), outputs()));
        Map<String, double[]> scores = new LinkedHashMap<>();
        for (String name : SCORES)
            scores.put(
                    name,
                    models.stream()
                            .mapToDouble(model -> model[SCORES.indexOf(name)])
                            .toArray());
        return scores;
    }

    /** (1) to (3) and the loss, from logits and labels row by row. */
    static double[] scores(float[] z, float[] y, int labels) {
        double[] right = new double[labels], either = new double[labels]; // 2 TP, and 2 TP + FP + FN
        double loss = 0;
        for (int k = 0; k < z.length; k++) {
            double predicted = z[k] > 0 ? 1 : 0;
            right[k % labels] += 2 * predicted * y[k];
            either[k % labels] += predicted + y[k];
            loss += BinaryCrossEntropy.of(z[k], y[k]);
        }
        double auc = IntStream.range(0, labels)
                .mapToDouble(c -> RocCurve.area(sorted(z, y, c, labels, 1), sorted(z, y, c, labels, 0)))
                .filter(area -> !Double.isNaN(area))
                .average()
                .orElse(Double.NaN); // (1)
        double macro = IntStream.range(0, labels)
                .filter(c -> either[c] > 0)
                .mapToDouble(c -> right[c] / either[c])
                .average()
                .orElse(0); // (2)
        double micro =
                Arrays.stream(right).sum() / Math.max(1, Arrays.stream(either).sum()); // (3)
        return new double[] {auc, macro, micro, loss / z.length};
    }

    /** The logits of one label for the examples that have it (1) or lack it (0). */
    private static double[] sorted(float[] z, float[] y, int label, int labels, int present) {
        return IntStream.iterate(label, k -> k < z.length, k -> k + labels)
                .filter(k -> y[k] == present)
                .mapToDouble(k -> z[k])
                .sorted()
                .toArray();
    }
}
