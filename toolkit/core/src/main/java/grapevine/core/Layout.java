package grapevine.core;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Quoted;
import grapevine.base.stored.Added;
import grapevine.core.text.NumberText;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * The tensors of a model and their columns in the models X, shape (n, d). It lets you work on weights, gradients or
 * messages tensor by tensor, without offsets.
 *
 * <pre>{@code
 *   NDArray W = layout.split(x).get("1.weight");
 *   NDArray decayed = layout.map(x, (tensor, T) -> tensor.shape().size() == 2 ? T.mul(0.99) : T);
 * }</pre>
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
     * @param name the parameter's name, such as {@code 3.weight}, or in a task's own layout {@code 02Linear_weight}
     * @param offset its first column
     * @param shape its shape; the product is the number of its columns
     * @param kind its role
     * @param outer whether it is an embedding, in the output layer, or the filters that read the input of other hidden
     *     matrices; optimizers such as Muon treat these apart
     * @param expert the number of its expert within a mixture of experts, from 0; -1 if it belongs to none
     */
    public record Slice(
            String name,
            int offset,
            List<Long> shape,
            Kind kind,
            @Added("false") boolean outer,
            @Added("-1") int expert) {
        /** A tensor of a hidden layer. */
        public Slice(String name, int offset, List<Long> shape, Kind kind) {
            this(name, offset, shape, kind, false, -1);
        }

        /** The number of columns. */
        public int size() {
            int size = 1;
            for (Long side : shape) size = Math.multiplyExact(size, side.intValue());
            return size;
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

    /**
     * Copies of the tensors in an array, by name and in their order.
     *
     * @param A of shape (d), which gives each tensor in its own shape, or (n, d), which puts n in front of each shape
     * @throws IllegalArgumentException if A has another shape
     */
    public Map<String, NDArray> split(NDArray A) {
        if (A == null
                || A.isScalar()
                || A.getShape().dimension() > 2
                || A.getShape().tail() != size())
            throw new IllegalArgumentException("a layout of " + NumberText.count(size(), "weight")
                    + " needs an array of shape (" + size() + ") or (n, " + size() + "), got "
                    + (A == null ? null : A.getShape()) + "; use the layout of the network or part that it is from");
        Shape rows = A.getShape().slice(0, A.getShape().dimension() - 1);
        Map<String, NDArray> tensors = new LinkedHashMap<>();
        for (Slice slice : slices) {
            NDIndex columns =
                    new NDIndex().addAllDim(rows.dimension()).addSliceDim(slice.offset, slice.offset + slice.size());
            NDArray tensor = A.get(columns).duplicate().reshape(rows.addAll(new Shape(slice.shape)));
            if (tensors.put(slice.name, tensor) != null)
                throw new IllegalArgumentException("split(A) needs a layout whose tensors have different names, got "
                        + Quoted.of(slice.name) + " twice");
        }
        return tensors;
    }

    /**
     * The array that holds these tensors, of shape (d) or (n, d). This undoes {@link #split}.
     *
     * @throws IllegalArgumentException if a tensor is missing, unknown or of another shape
     */
    public NDArray join(Map<String, NDArray> tensors) {
        require(tensors != null, "join(tensors) needs tensors by name, got null");
        Set<String> unknown = new LinkedHashSet<>(tensors.keySet());
        slices.forEach(slice -> unknown.remove(slice.name));
        if (!unknown.isEmpty())
            throw new IllegalArgumentException("join(tensors) needs only tensors of its layout, got also "
                    + Quoted.of(unknown.iterator().next()));
        NDArray first = tensors.get(slices.get(0).name);
        boolean stacked = first != null
                && first.getShape().dimension() == slices.get(0).shape.size() + 1;
        Shape rows = stacked ? first.getShape().slice(0, 1) : new Shape();
        NDList columns = new NDList();
        for (Slice slice : slices) {
            NDArray tensor =
                    shaped("join(tensors)", slice, tensors.get(slice.name), rows.addAll(new Shape(slice.shape)));
            columns.add(tensor.reshape(rows.add(slice.size())));
        }
        return NDArrays.concat(columns, rows.dimension());
    }

    /**
     * An array in the shape of A, in which a function has replaced each tensor.
     *
     * @param function gets a tensor's name and shape, and its numbers as {@link #split} gives them. It returns that shape.
     */
    public NDArray map(NDArray A, BiFunction<Slice, NDArray, NDArray> function) {
        require(function != null, "map(A, function) needs a function, got null");
        Map<String, NDArray> tensors = split(A);
        for (Slice slice : slices)
            tensors.compute(
                    slice.name, (name, T) -> shaped("map(A, function)", slice, function.apply(slice, T), T.getShape()));
        return join(tensors);
    }

    private static NDArray shaped(String call, Slice slice, NDArray tensor, Shape shape) {
        if (tensor == null || !tensor.getShape().equals(shape))
            throw new IllegalArgumentException(call + " needs the shape " + shape + " for " + slice.name + ", got "
                    + (tensor == null ? "no array" : tensor.getShape()));
        return tensor;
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
