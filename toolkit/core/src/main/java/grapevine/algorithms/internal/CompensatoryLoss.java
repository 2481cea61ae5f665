package grapevine.algorithms.internal;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.base.ArrayMath;
import grapevine.core.Local;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * The gradients of KAFAL's local loss, (1) and (2) of {@link grapevine.algorithms.FederatedActiveLearning}.
 *
 * <p>Both terms are cross-entropies -sum_c t_c log softmax(z + o)_c, up to a constant, so one pass computes them. The target
 * of an example holds its C weights t and then its C offsets o.
 */
public final class CompensatoryLoss {
    private static final float LOG_ZERO = -1e4f; // finite, so that a weight of 0 cancels it

    private final Local local;
    private final int[][] labelled, unlabelled;
    private final double[][] counts;
    private final SplittableRandom[] random;
    private final int classes;

    /**
     * For the clients of this round.
     *
     * @param labelled each client's examples with labels, at least one
     * @param unlabelled its other examples
     * @param counts its number of labels of each class
     * @param random its random numbers
     */
    public CompensatoryLoss(
            Local local, int[][] labelled, int[][] unlabelled, double[][] counts, SplittableRandom[] random) {
        this.local = local;
        this.labelled = labelled;
        this.unlabelled = unlabelled;
        this.counts = counts;
        this.random = random;
        classes = counts[0].length;
    }

    /** The gradients of the balanced loss alone, in step k. */
    public NDArray balanced(NDArray Y, int k) {
        try (NDManager scratch = Y.getManager().newSubManager()) {
            NDArray inputs = examples(k, labelled, scratch);
            return local.gradients(Y, k, inputs, balancedTargets(k, scratch), CompensatoryLoss::mean);
        }
    }

    /** The gradients of both terms, in step k. */
    public NDArray compensated(NDArray Y, int k, NDArray teacher) {
        int[][] pools = unlabelled.clone();
        for (int i = 0; i < pools.length; i++) if (pools[i].length == 0) pools[i] = labelled[i]; // with the weight 0
        try (NDManager scratch = Y.getManager().newSubManager()) {
            NDArray U = examples(k, pools, scratch);
            int b = (int) U.size(1);
            float[] beta = new float[pools.length * b];
            for (int e = 0; e < beta.length; e++) beta[e] = beta(random[e / b]);
            NDArray mixed = mixup(U, beta);
            double[] taught =
                    ExampleScores.doubles(local.outputs(teacher, mixed).softmax(2));
            NDArray inputs = examples(k, labelled, scratch).concat(mixed, 1);
            NDArray targets = balancedTargets(k, scratch).concat(distilledTargets(taught, beta, scratch), 1);
            return local.gradients(Y, k, inputs, targets, (z, t) -> mean(z, t).mul(2)); // the sum of two means
        }
    }

    private NDArray examples(int k, int[][] pools, NDManager scratch) {
        NDArray examples = local.examples(k, pools);
        examples.attach(scratch);
        return examples;
    }

    /** A draw from Beta(2, 2): the median of three uniform numbers. */
    private static float beta(SplittableRandom random) {
        return (float) random.doubles(3).sorted().toArray()[1];
    }

    /** Mixes example e of each batch with example b - 1 - e. */
    private static NDArray mixup(NDArray U, float[] beta) {
        long[] sides = U.getShape().getShape().clone();
        Arrays.fill(sides, 2, sides.length, 1);
        NDArray partners = U.flip(1);
        return U.sub(partners)
                .muli(U.getManager().create(beta, new Shape(sides)))
                .addi(partners);
    }

    private NDArray balancedTargets(int k, NDManager scratch) {
        int[][] labels = local.labels(k, labelled);
        int b = labels[0].length;
        float[] targets = new float[labels.length * b * 2 * classes];
        for (int i = 0; i < labels.length; i++) {
            float[] offsets = new float[classes];
            for (int c = 0; c < classes; c++) offsets[c] = (float) Math.max(LOG_ZERO, Math.log(counts[i][c]));
            for (int e = 0, from = i * b * 2 * classes; e < b; e++, from += 2 * classes) {
                targets[from + labels[i][e]] = 1;
                System.arraycopy(offsets, 0, targets, from + classes, classes);
            }
        }
        return scratch.create(targets, new Shape(labels.length, b, 2L * classes));
    }

    /** @param taught the teacher's probabilities by client, example and class */
    private NDArray distilledTargets(double[] taught, float[] beta, NDManager scratch) {
        int b = beta.length / counts.length;
        float[] targets = new float[2 * taught.length];
        for (int i = 0; i < counts.length; i++) {
            if (unlabelled[i].length == 0) continue;
            double[] gamma = rarities(counts[i]);
            for (int e = 0; e < b; e++) {
                int own = i * b + e, partner = i * b + b - 1 - e;
                double weight =
                        beta[own] * gamma[predicted(taught, own)] + (1 - beta[own]) * gamma[predicted(taught, partner)];
                for (int c = 0; c < classes; c++)
                    targets[2 * own * classes + c] = (float) (weight * taught[own * classes + c] / classes);
            }
        }
        return scratch.create(targets, new Shape(counts.length, b, 2L * classes));
    }

    private int predicted(double[] taught, int example) {
        return ArrayMath.argMax(Arrays.copyOfRange(taught, example * classes, (example + 1) * classes));
    }

    /** Gamma: proportional to 1 / n_c with the sum 1, and 0 for classes without labels. */
    private static double[] rarities(double[] counts) {
        double[] inverse = Arrays.stream(counts).map(n -> n > 0 ? 1 / n : 0).toArray();
        double sum = Arrays.stream(inverse).sum();
        return Arrays.stream(inverse).map(rarity -> rarity / sum).toArray();
    }

    private static NDArray mean(NDArray outputs, NDArray targets) {
        NDList parts = targets.split(2, 1);
        return outputs.add(parts.get(1)).logSoftmax(1).mul(parts.get(0)).sum().div(-outputs.size(0));
    }
}
