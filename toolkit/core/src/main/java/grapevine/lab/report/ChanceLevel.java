package grapevine.lab.report;

import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.data.labels.LabelSpace;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The test score of the best answer that ignores the input.
 *
 * <p>That answer is the most frequent class, the mean target, or a mask of all pixels or none. For accuracy, the margin
 * is two standard errors, but at most 2 points and at most a tenth of that answer's errors. For the Dice score and the
 * RMSE, it is 0.5 %. With several labels, a macro AUC of up to 0.52 is chance level. Autoencoders, language models and
 * runs with class weights have no chance level. Personal models that clearly beat it prevent the warning, and so does a
 * loss of the user's own.
 *
 * @param goal the score, and whether more is better
 * @param value what that answer scores
 * @param margin how much better a model may be by luck
 * @param answer its description, such as "always predicting the most frequent class"
 */
public record ChanceLevel(Goal goal, double value, double margin, String answer) {
    private static final double MAX_MARGIN = 0.02; // of accuracy, however few the test examples are
    private static final double IMBALANCED = 0.75; // the share of the most frequent class
    private static final String MOST_FREQUENT = "always predicting the most frequent class";
    private static final double RELATIVE_MARGIN = 0.005;

    /** For classes, several labels, tokens, masks or numeric targets. */
    public static ChanceLevel of(Dataset data) {
        if (data.masked()) return ofMasks(data.test());
        if (data.numeric())
            return ofTargets(data.test(), data.metadata().targetScale().deviation());
        LabelSpace space = data.metadata().labelSpace();
        if (space == null) return ofClasses(data.test().labels(), MOST_FREQUENT);
        if (space.kind() == LabelSpace.Kind.MULTI_LABEL)
            return new ChanceLevel(Goal.of("macroAuc"), 0.5, MAX_MARGIN, "any constant answer");
        float[] tokens = data.test().targets();
        return ofClasses(
                IntStream.range(0, tokens.length)
                        .map(k -> (int) tokens[k])
                        .filter(label -> label >= 0)
                        .toArray(),
                MOST_FREQUENT + " of a token");
    }

    /** The margin is two standard errors of a binomial share, but at most a tenth of that answer's errors. */
    private static ChanceLevel ofClasses(int[] labels, String answer) {
        int[] counts = new int[Arrays.stream(labels).max().orElse(0) + 1];
        for (int label : labels) counts[label]++;
        double share = Arrays.stream(counts).max().orElseThrow() / (double) labels.length;
        double margin =
                Math.min(2 * Math.sqrt(share * (1 - share) / labels.length), Math.min(MAX_MARGIN, (1 - share) / 10));
        return new ChanceLevel(Goal.of("accuracy"), share, margin, answer);
    }

    private static ChanceLevel ofMasks(Samples test) {
        int pixels = test.maskWidth();
        double all = 0, none = 0; // sums of Dice scores
        for (int image = 0; image < test.size(); image++) {
            int marked = 0;
            for (int p = 0; p < pixels; p++) if (test.masks()[image * pixels + p] > 0) marked++;
            all += 2.0 * marked / (pixels + marked);
            if (marked == 0) none++;
        }
        double dice = Math.max(all, none) / test.size();
        String answer = all >= none ? "marking every pixel" : "marking no pixel";
        return new ChanceLevel(Goal.of("dice"), dice, RELATIVE_MARGIN * dice, answer);
    }

    private static ChanceLevel ofTargets(Samples test, double unit) {
        int width = test.targetWidth();
        float[] targets = test.targets();
        double[] means = new double[width];
        for (int k = 0; k < targets.length; k++) means[k % width] += (double) targets[k] / test.size();
        double squares = 0;
        for (int k = 0; k < targets.length; k++) squares += Math.pow(targets[k] - means[k % width], 2);
        double rmse = Math.sqrt(squares / targets.length) * unit;
        return new ChanceLevel(Goal.of("rmse"), rmse, RELATIVE_MARGIN * rmse, "always predicting the mean");
    }

    /** Whether one class is so frequent that accuracy says little. */
    public boolean imbalanced() {
        return answer.equals(MOST_FREQUENT) && value >= IMBALANCED;
    }

    /** Whether a score is no better than this level. False for NaN, and if even a constant answer is perfect. */
    public boolean covers(double score) {
        return goal.highest() ? value < 1 && score <= value + margin : value > 0 && score >= value - margin;
    }
}
