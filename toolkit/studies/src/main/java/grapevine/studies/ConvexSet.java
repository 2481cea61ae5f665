package grapevine.studies;

import static grapevine.base.Records.require;
import static grapevine.studies.internal.DoubleVectors.checked;

import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.apache.commons.math3.util.MathArrays;

/**
 * A bounded convex set of decisions, given by its Euclidean projection. Immutable.
 *
 * <pre>{@code
 *   ConvexSet.simplex(3).project(0.9, 0.5, -1);    // 0.7, 0.3, 0
 * }</pre>
 */
public final class ConvexSet {
    private static final int MAX_DIMENSION = 1 << 24;

    private final String name;
    private final int dimension;
    private final double diameter;
    private final UnaryOperator<double[]> projection;

    private ConvexSet(String name, int dimension, double diameter, UnaryOperator<double[]> projection) {
        require(
                dimension >= 1 && dimension <= MAX_DIMENSION,
                "a " + name + " needs a dimension from 1 to " + MAX_DIMENSION + ", got " + dimension);
        require(
                diameter > 0 && Double.isFinite(diameter),
                "a " + name + " needs a finite diameter > 0, got " + diameter);
        this.name = name;
        this.dimension = dimension;
        this.diameter = diameter;
        this.projection = projection;
    }

    /** The points whose Euclidean length is at most the radius. */
    public static ConvexSet ball(int dimension, double radius) {
        require(
                radius > 0 && Double.isFinite(radius),
                "ball(dimension, radius) needs a finite radius > 0, got " + radius);
        return new ConvexSet(
                "ball", dimension, 2 * radius, x -> MathArrays.scale(Math.min(1, radius / MathArrays.safeNorm(x)), x));
    }

    /** The points whose coordinates lie between these finite bounds. */
    public static ConvexSet box(double[] lower, double[] upper) {
        String needs = "box(lower, upper) needs ";
        double[] low = checked(needs + "lower bounds", lower);
        double[] high = checked(needs + "upper bounds", upper, low.length);
        for (int k = 0; k < low.length; k++)
            require(low[k] <= high[k], needs + "lower <= upper, got " + low[k] + " > " + high[k] + " at index " + k);
        return new ConvexSet("box", low.length, MathArrays.distance(low, high), x -> {
            Arrays.setAll(x, k -> Math.max(low[k], Math.min(high[k], x[k])));
            return x;
        });
    }

    /** The points whose coordinates are at least 0 and sum to 1, such as weights of experts. */
    public static ConvexSet simplex(int dimension) {
        return new ConvexSet("simplex", dimension, Math.sqrt(2), ConvexSet::ontoSimplex);
    }

    /** Subtracts the one threshold after which the positive coordinates sum to 1. */
    private static double[] ontoSimplex(double[] x) {
        double[] sorted = x.clone();
        Arrays.sort(sorted);
        double largest = sorted[x.length - 1]; // subtracted first, so that 1 is not lost beside large numbers
        double sum = 0, threshold = -1;
        for (int kept = 1; kept <= x.length && sorted[x.length - kept] - largest > threshold; kept++) {
            sum += sorted[x.length - kept] - largest;
            threshold = (sum - 1) / kept;
        }
        for (int k = 0; k < x.length; k++) x[k] = Math.max(0, x[k] - largest - threshold);
        return x;
    }

    /**
     * Your own set.
     *
     * @param diameter the largest distance between two of its points, or an upper bound
     * @param projection gives the point of the set that is nearest to its argument
     */
    public static ConvexSet of(int dimension, double diameter, UnaryOperator<double[]> projection) {
        require(projection != null, "ConvexSet.of(dimension, diameter, projection) needs a projection, got null");
        return new ConvexSet("convex set", dimension, diameter, projection);
    }

    /** The number of coordinates of a decision. */
    public int dimension() {
        return dimension;
    }

    /** The largest distance between two of its points. */
    public double diameter() {
        return diameter;
    }

    /** The point of the set that is nearest to this one. */
    public double[] project(double... point) {
        double[] nearest = projection.apply(checked("project(point) needs a point", point, dimension));
        return checked("a convex set needs from its projection a point", nearest, dimension);
    }

    /** Its kind and size. */
    @Override
    public String toString() {
        return "a " + name + " of dimension " + dimension;
    }
}
