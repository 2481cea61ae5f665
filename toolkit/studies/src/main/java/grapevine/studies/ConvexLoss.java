package grapevine.studies;

import static grapevine.base.ArrayMath.dot;
import static grapevine.base.Records.require;
import static grapevine.studies.internal.DoubleVectors.checked;

import grapevine.data.Samples;
import grapevine.studies.internal.online.LogisticLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import org.apache.commons.math3.util.MathArrays;

/**
 * The loss of one step of an {@link OnlineLearner}: a convex function of the decision, with its gradient.
 *
 * <pre>{@code
 *   ConvexLoss.of(x -> Math.pow(x[0] - 3, 2), x -> new double[] {2 * (x[0] - 3)});
 * }</pre>
 */
public final class ConvexLoss {
    private final int dimension; // 0 if unknown
    private final ToDoubleFunction<double[]> value;
    private final UnaryOperator<double[]> gradient;

    private ConvexLoss(int dimension, ToDoubleFunction<double[]> value, UnaryOperator<double[]> gradient) {
        this.dimension = dimension;
        this.value = value;
        this.gradient = gradient;
    }

    /** Your own loss. Both functions are called again for the regret, so they must not change later. */
    public static ConvexLoss of(ToDoubleFunction<double[]> value, UnaryOperator<double[]> gradient) {
        require(value != null && gradient != null, "ConvexLoss.of(value, gradient) needs two functions, got null");
        return new ConvexLoss(0, x -> value.applyAsDouble(x.clone()), x -> gradient.apply(x.clone()));
    }

    /** The loss costs . x, such as the losses of experts. */
    public static ConvexLoss linear(double... costs) {
        double[] c = checked("linear(costs) needs a vector", costs);
        return new ConvexLoss(c.length, x -> dot(c, x), x -> c);
    }

    /** The loss (features . x - target)^2 / 2 of linear regression. */
    public static ConvexLoss squared(double[] features, double target) {
        double[] a = checked("squared(features, target) needs features", features);
        require(Double.isFinite(target), "squared(features, target) needs a finite target, got " + target);
        return new ConvexLoss(
                a.length, x -> Math.pow(dot(a, x) - target, 2) / 2, x -> MathArrays.scale(dot(a, x) - target, a));
    }

    /**
     * The losses of logistic regression without an intercept, in the order of the examples: for each batch the mean of
     * log(1 + exp(-y features . x)), where y is -1 for class 0 and 1 for class 1.
     *
     * @param batch the number of examples in a loss, >= 1; the last one may have fewer
     */
    public static List<ConvexLoss> logistic(Samples examples, int batch) {
        String needs = "logistic(examples, batch) needs ";
        require(examples != null && examples.width() > 0, needs + "examples with features, got none");
        require(batch >= 1, needs + "batch >= 1, got " + batch);
        require(examples.targetWidth() + examples.maskWidth() == 0, needs + "classes, got targets or masks");
        List<ConvexLoss> losses = new ArrayList<>();
        for (int from = 0; from < examples.size(); from += Math.min(batch, examples.size())) {
            LogisticLoss loss = new LogisticLoss(examples, from, Math.min(batch, examples.size() - from));
            losses.add(new ConvexLoss(examples.width(), loss::value, loss::gradient));
        }
        return List.copyOf(losses);
    }

    /** The loss of a decision. */
    public double value(double... decision) {
        double loss = value.applyAsDouble(fitting(decision));
        if (!Double.isFinite(loss)) throw new IllegalArgumentException("a loss needs a finite value, got " + loss);
        return loss;
    }

    /** The gradient at a decision. */
    public double[] gradient(double... decision) {
        return checked("a loss needs a gradient", gradient.apply(fitting(decision)), decision.length);
    }

    private double[] fitting(double[] decision) {
        if (decision == null) throw new IllegalArgumentException("a loss needs a decision, got null");
        if (dimension > 0 && decision.length != dimension)
            throw new IllegalArgumentException(
                    "a loss of dimension " + dimension + " needs decisions of that length, got " + decision.length);
        return decision;
    }

    /** Its dimension, if known. */
    @Override
    public String toString() {
        return dimension == 0 ? "a loss" : "a loss of dimension " + dimension;
    }
}
