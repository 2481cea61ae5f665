package grapevine.training;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.core.ClassWeighting;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Class weights: the loss of an example counts as much as the weight of its class, so that a rare class is not ignored.
 *
 * <pre>
 *   F = 1/b sum_k w(y_k) loss_k       over the b examples of a mini-batch         (1)
 *   w(c) = N / (C N_c)                balanced, for N_c of N examples in class c  (2)
 * </pre>
 *
 * <p>(2) is scikit-learn's {@code class_weight="balanced"}. Each client counts its own N training examples, and
 * the C classes that occur among them. For the same weights at all clients, give numbers. PyTorch's {@code CrossEntropyLoss(weight)} divides by the sum of the batch's
 * weights instead of b, which would cancel the weights at a client that has only one class.
 *
 * <pre>{@code
 *   recipe.trainWith(new ClassWeights());              // balanced
 *   recipe.trainWith(new ClassWeights("stroke", 20));  // all other classes have the weight 1
 *   recipe.trainWith(new ClassWeights(1, 5, 2));       // in the order of the classes
 * }</pre>
 *
 * <p>Algorithms without gradients get the weighted losses.
 *
 * @param classes those that the weights belong to; empty: all, in their order
 * @param weights finite and >= 0; empty: balanced
 */
public record ClassWeights(List<String> classes, List<Double> weights) implements ClassWeighting {

    public ClassWeights {
        require(
                classes != null && classes.stream().allMatch(Objects::nonNull),
                "ClassWeights(classes, weights) needs the names of classes, got null");
        require(
                weights != null
                        && weights.stream().allMatch(w -> w != null && w >= 0 && Float.isFinite(w.floatValue())),
                "ClassWeights(weights) needs finite weights >= 0, got " + weights);
        require(
                classes.isEmpty()
                        || (classes.size() == weights.size()
                                && Set.copyOf(classes).size() == classes.size()),
                "ClassWeights(classes, weights) needs different classes with a weight each, got " + classes + " and "
                        + weights);
        classes = List.copyOf(classes);
        weights = List.copyOf(weights);
    }

    /** Balanced weights, with which all of a client's classes count equally. */
    public ClassWeights() {
        this(List.of(), List.of());
    }

    /** A weight for each class, in the order of {@code dataset.classes()}. */
    public ClassWeights(double... weights) {
        this(List.of(), weights == null ? null : Arrays.stream(weights).boxed().toList());
    }

    /** The weight of one class; the others have the weight 1. */
    public ClassWeights(String name, double weight) {
        this(Collections.singletonList(name), List.of(weight));
    }

    @Override
    public double[] of(List<String> names, long[] counts) {
        if (weights.isEmpty()) return balanced(counts);
        String known = Quoted.of(String.join(", ", names));
        require(
                !classes.isEmpty() || weights.size() == names.size(),
                "ClassWeights(weights) needs a weight for each of the " + names.size() + " classes " + known + ", got "
                        + weights.size());
        double[] all = new double[names.size()];
        Arrays.fill(all, 1);
        for (int k = 0; k < weights.size(); k++) {
            int c = classes.isEmpty() ? k : names.indexOf(classes.get(k));
            if (c < 0)
                throw new IllegalArgumentException("ClassWeights(name, weight) needs one of the classes " + known
                        + ", got " + Quoted.of(classes.get(k)));
            all[c] = weights.get(k);
        }
        return all;
    }

    private static double[] balanced(long[] counts) {
        double all = (double) Arrays.stream(counts).sum();
        long present = Arrays.stream(counts).filter(count -> count > 0).count();
        return Arrays.stream(counts)
                .mapToDouble(count -> count == 0 ? 1 : all / (double) (present * count)) // (2)
                .toArray();
    }
}
