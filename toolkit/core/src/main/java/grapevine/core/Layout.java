package grapevine.core;

import grapevine.core.internal.NumberText;
import java.util.List;

/**
 * The parts of a model and their columns in the models X, shape (n, d).
 *
 * @param slices the parts in the order of the columns, without gaps
 */
public record Layout(List<Slice> slices) {

    /** The role of a part. */
    public enum Kind {
        /** Multiplies its input. */
        WEIGHT,
        /** Is added. */
        BIAS,
        /** Scale or shift of a normalisation. */
        NORM
    }

    /**
     * One parameter array of the model.
     *
     * @param name the parameter's name, such as {@code 02Linear_weight}
     * @param offset its first column
     * @param shape its shape; the product is the number of its columns
     * @param kind its role
     */
    public record Slice(String name, int offset, List<Long> shape, Kind kind) {
        /** The number of columns. */
        public int size() {
            return shape.stream().mapToInt(Long::intValue).reduce(1, Math::multiplyExact);
        }
    }

    /** A model without parts: d numbers of one kind. */
    public static Layout flat(int d) {
        return new Layout(List.of(new Slice("x", 0, List.of((long) d), Kind.WEIGHT)));
    }

    /** d, the number of columns. */
    public int size() {
        Slice last = slices.get(slices.size() - 1);
        return last.offset() + last.size();
    }

    /** The number of weights, and a line for each part with its shape and first column. */
    @Override
    public String toString() {
        long weights = slices.stream().mapToLong(Slice::size).sum();
        return "Layout of " + NumberText.count(weights, "weight")
                + NumberText.lines(slices.stream()
                        .map(slice -> slice.name() + " " + slice.shape() + " from column " + slice.offset())
                        .toList());
    }
}
