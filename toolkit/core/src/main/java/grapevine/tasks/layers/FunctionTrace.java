package grapevine.tasks.layers;

import static grapevine.tasks.layers.ActivationLayer.Function.GELU;
import static grapevine.tasks.layers.ActivationLayer.Function.LEAKY_RELU;
import static grapevine.tasks.layers.ActivationLayer.Function.RELU;
import static grapevine.tasks.layers.ActivationLayer.Function.SIGMOID;
import static grapevine.tasks.layers.ActivationLayer.Function.SWISH;
import static grapevine.tasks.layers.ActivationLayer.Function.TANH;
import static grapevine.tasks.layers.UnsupportedLayer.unless;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.index.dim.NDIndexAll;
import ai.djl.ndarray.index.dim.NDIndexFixed;
import ai.djl.ndarray.internal.NDArrayEx;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Finds out which layer a function without parameters is, from the operations that it calls. It gets placeholders that
 * have a shape and no numbers. It may add all its inputs, reshape each example, and apply one activation, pooling or selection.
 * Any other operation makes it unknown, however little that changes values or derivatives.
 */
public final class FunctionTrace {
    private static final long[] OTHER_BATCHES = {2, 1_000_003}; // examples; a reshaping has to fit any number

    private final long batch;
    private boolean readsShape;
    private UnsupportedLayer refusal; // kept also if the function catches the exception

    private FunctionTrace(long batch) {
        this.batch = batch;
    }

    /**
     * A function as a layer.
     *
     * @param layer what it does to the sum of its inputs
     * @param readsShape whether it has seen the batch size, on which a condition in its code could depend
     */
    public record Match(ShapedLayer layer, boolean readsShape) {}

    /**
     * The layer for a function that has no state.
     *
     * @param shape of one example, in each input
     * @param writable for each input, whether no other layer would see a change in place
     * @throws UnsupportedLayer if it is unknown
     */
    public static Match match(Function<List<NDList>, NDList> function, Shape shape, List<Boolean> writable) {
        Match match = new FunctionTrace(1).trace(function, shape, writable);
        for (long batch : OTHER_BATCHES)
            unless(
                    match.equals(new FunctionTrace(batch).trace(function, shape, writable)),
                    "depends on the batch size");
        return match;
    }

    private Match trace(Function<List<NDList>, NDList> function, Shape shape, List<Boolean> writable) {
        List<NDList> inputs = new ArrayList<>();
        for (boolean own : writable) {
            BitSet term = new BitSet();
            term.set(inputs.size());
            inputs.add(new NDList(new Placeholder(term, null, shape, own).as(NDArray.class)));
        }
        Placeholder output;
        try {
            output = placeholder(function.apply(inputs).singletonOrThrow());
        } catch (RuntimeException failed) { // the engine runs the function, and reports an error of its own
            if (refusal != null) throw refusal;
            throw failed instanceof UnsupportedLayer known
                    ? known
                    : new UnsupportedLayer("cannot be traced: " + failed);
        }
        if (refusal != null) throw refusal;
        unless(output.terms.cardinality() == writable.size(), "leaves out a branch");
        return new Match(new ShapedLayer(new Sequence(output.layers()), output.shape), readsShape);
    }

    private static Placeholder placeholder(Object array) {
        unless(
                array != null && Proxy.isProxyClass(array.getClass()),
                "uses a number or an array that is not its input");
        return (Placeholder) Proxy.getInvocationHandler(array);
    }

    /** Stands for an array, and for its {@link NDArrayEx}. */
    private final class Placeholder implements InvocationHandler {
        private final BitSet terms; // the inputs that were added
        private final List<Layer> afterSum; // null while terms may be added
        private final Shape shape; // of one example
        private final boolean writable;

        Placeholder(BitSet terms, List<Layer> afterSum, Shape shape, boolean writable) {
            this.terms = (BitSet) terms.clone();
            this.afterSum = afterSum;
            this.shape = shape;
            this.writable = writable;
        }

        <T> T as(Class<T> type) {
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this));
        }

        List<Layer> layers() {
            return afterSum == null ? List.of() : afterSum;
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] with) throws Throwable {
            try {
                if (method.getName().equals("swish")) return activate(SWISH, (float) with[0]);
                if (method.getName().equals("get") && with[0] instanceof NDIndex index) return select(index);
                return method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, with) : call(method, with);
            } catch (UnsupportedLayer unknown) {
                if (refusal == null) refusal = unknown;
                throw unknown;
            }
        }

        private Object call(Method method, Object[] with) {
            return switch (method.getName() + "/" + method.getParameterCount()) {
                case "getNDArrayInternal/0" -> as(NDArrayEx.class);
                case "getDataType/0" -> DataType.FLOAT32;
                case "getShape/0" -> {
                    readsShape = true;
                    yield whole();
                }
                case "add/1" -> new Placeholder(terms, afterSum, shape, true).add(placeholder(with[0]));
                case "addi/1" -> add(placeholder(with[0]));
                case "reshape/1" -> reshape((Shape) with[0]);
                case "flatten/2" -> replaceAxes(axis((int) with[0], 0), axis((int) with[1], 0) + 1, -1);
                case "expandDims/1" -> replaceAxes(axis((int) with[0], 1), axis((int) with[0], 1), 1);
                case "squeeze/1" -> squeeze((int[]) with[0]);
                case "relu/0" -> activate(RELU, 0);
                case "leakyRelu/1" -> activate(LEAKY_RELU, (float) with[0]);
                case "tanh/0" -> activate(TANH, 0);
                case "sigmoid/0" -> activate(SIGMOID, 0);
                case "gelu/0" -> activate(GELU, 0);
                case "globalAvgPool/0" -> apply(ShapedLayer.globalAverage(shape, shape.slice(0, 1)));
                case "maxPool/4" ->
                    apply(ShapedLayer.maxPool(
                            shape, (Shape) with[0], (Shape) with[1], (Shape) with[2], (boolean) with[3]));
                case "avgPool/5" ->
                    apply(ShapedLayer.averagePool(
                            shape, (Shape) with[0], (Shape) with[1], (Shape) with[2], (boolean) with[3]));
                default ->
                    throw new UnsupportedLayer("calls "
                            + (method.getName().equals("getArray")
                                    ? "a function that only the engine has"
                                    : method.getName()));
            };
        }

        private Shape whole() {
            return new Shape(batch).addAll(shape);
        }

        private NDArray add(Placeholder other) {
            unless(
                    writable && afterSum == null && other.afterSum == null && !terms.intersects(other.terms),
                    "is no plain sum of its branches");
            terms.or(other.terms);
            return as(NDArray.class);
        }

        /** Negative axes count from the end, after some were added. */
        private int axis(int given, int added) {
            return given < 0 ? given + whole().dimension() + added : given;
        }

        /** Only as in {@code get(":, -1")}. */
        private NDArray select(NDIndex index) {
            boolean step = index.getEllipsisIndex() < 0
                    && index.getRank() >= 2
                    && index.getRank() <= whole().dimension()
                    && IntStream.range(0, index.getRank())
                            .allMatch(k ->
                                    k == 1 ? index.get(k) instanceof NDIndexFixed : index.get(k) instanceof NDIndexAll);
            unless(step, "calls get");
            return apply(ShapedLayer.selection(shape, ((NDIndexFixed) index.get(1)).getIndex()));
        }

        private NDArray squeeze(int[] axes) {
            unless(axes.length == 1, "squeezes several axes");
            return replaceAxes(axis(axes[0], 0), axis(axes[0], 0) + 1);
        }

        private NDArray replaceAxes(int from, int to, long... lengths) {
            return reshape(whole().slice(0, from).add(lengths).addAll(whole().slice(to)));
        }

        private NDArray reshape(Shape wanted) {
            long size = whole().size();
            long given = Arrays.stream(wanted.getShape())
                    .filter(length -> length > 0)
                    .reduce(1, (a, b) -> a * b);
            Shape made = new Shape(Arrays.stream(wanted.getShape())
                    .map(length -> length == -1 ? size / given : length)
                    .toArray());
            unless(made.dimension() > 0 && made.get(0) == batch && made.size() == size, "reshapes the batch");
            return new Placeholder(terms, layers(), made.slice(1), false).as(NDArray.class);
        }

        private NDArray activate(ActivationLayer.Function function, float parameter) {
            return apply(new ShapedLayer(new ActivationLayer(function, parameter), shape));
        }

        private NDArray apply(ShapedLayer next) {
            if (next.onlyReshapes()) return reshape(new Shape(batch).addAll(next.shape()));
            unless(layers().isEmpty(), "has several layers in one function");
            return new Placeholder(terms, List.of(next.layer()), next.shape(), false).as(NDArray.class);
        }
    }
}
