package grapevine.machine.engines;

import static grapevine.base.Records.require;

import ai.djl.mxnet.jna.FunctionInfo;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.index.dim.NDIndexFixed;
import ai.djl.ndarray.index.dim.NDIndexSlice;
import ai.djl.ndarray.index.full.NDIndexFullSlice;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.util.PairList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Makes an operator of MXNet give what PyTorch gives, or throw. {@link NativeCallChecks} leads DJL's calls here. */
public final class MxnetOperators {
    private static final String NOTHING =
            "MXNet needs something to choose from, got an empty array or range; check isEmpty() or the bounds first";

    /** MXNet would round their results to the type of whole numbers. */
    private static final Set<String> REAL = Set.of(("_npi_sqrt _npi_cbrt _npi_exp _npi_log _npi_log10 _npi_log2"
                    + " _npi_sin _npi_cos _npi_tan _npi_arcsin _npi_arccos _npi_arctan _npi_sinh _npi_cosh _npi_tanh"
                    + " _npi_arcsinh _npi_arccosh _npi_arctanh _npi_degrees _npi_radians _npi_norm gammaln erf erfinv")
            .split(" "));

    private MxnetOperators() {}

    /** Calls an operator that makes new arrays. */
    public static NDArray[] invoke(
            FunctionInfo operator, NDManager manager, NDArray[] given, PairList<String, ?> options) {
        String name = operator.getFunctionName();
        NDArray[] in = promoted(name, given, options);
        switch (name) {
            case "take", "pick" -> requirePlaces(in[1], in[0].size(axis(options)));
            case "gather_nd", "_npi_boolean_mask" -> require(!in[1].isEmpty(), NOTHING);
            case "_npi_random_randint" -> require(!options.get("low").equals(options.get("high")), NOTHING);
            case "_npi_stack" -> requireAlike(in);
            case "_npi_norm" -> {
                if (String.valueOf(options.get("axis")).matches(".*\\d, *-?\\d.*"))
                    throw new UnsupportedOperationException("norm(axes) on MXNet needs one axis, got "
                            + options.get("axis") + "; use norm() for all numbers, or square().sum(axes).sqrt()");
            }
            case "round" -> {
                return manager.invoke("_npi_around", new NDList(in), null).toArray(NDArray[]::new); // halves to even
            }
            case "_np_cumsum" -> {
                if (options == null) return new NDArray[] {in[0].cumSum(0)};
            }
            case "_npi_sort", "_npi_argsort" -> {
                if (in[0].getDataType().isFloating() && in[0].isNaN().any().getBoolean())
                    return new NDArray[] {withNanLast(operator, manager, in[0], options)};
            }
            default -> {}
        }
        return operator.invoke(manager, in, options);
    }

    /** Whole numbers and booleans become real for a real function, or beside a real number. Beside a whole one, booleans count. */
    private static NDArray[] promoted(String name, NDArray[] in, PairList<String, ?> options) {
        if (in.length != 1 || in[0].getDataType().isFloating()) return in;
        if (REAL.contains(name)) return new NDArray[] {in[0].toType(DataType.FLOAT32, false)};
        List<String> numbers = options == null
                ? List.of()
                : Stream.of("scalar", "a_min", "a_max")
                        .filter(options::contains)
                        .map(key -> options.get(key).toString())
                        .toList();
        if (!numbers.stream().allMatch(number -> number.matches("-?\\d+")))
            return new NDArray[] {in[0].toType(DataType.FLOAT64, false)};
        boolean counts = !numbers.isEmpty() && in[0].getDataType() == DataType.BOOLEAN;
        return counts ? new NDArray[] {in[0].toType(DataType.INT64, false)} : in;
    }

    private static int axis(PairList<String, ?> options) {
        return Integer.parseInt(Objects.toString(options.get("axis"), "0"));
    }

    /** MXNet would wrap a wrong place around, and divide by zero for an empty axis. */
    private static void requirePlaces(NDArray places, long length) {
        if (places.isEmpty()) return;
        require(length > 0, NOTHING);
        for (long place : places.toType(DataType.INT64, false).toLongArray()) requirePlace(place, length);
    }

    private static void requirePlace(long place, long length) {
        if (place < -length || place >= length)
            throw new IndexOutOfBoundsException(
                    "an index needs -" + length + " <= index < " + length + ", got " + place);
    }

    private static void requireAlike(NDArray[] parts) {
        List<Shape> shapes = Stream.of(parts).map(NDArray::getShape).distinct().toList();
        require(shapes.size() == 1, "stack(arrays) needs equal shapes, got " + shapes);
    }

    private static NDArray withNanLast(
            FunctionInfo sorting, NDManager manager, NDArray x, PairList<String, ?> options) {
        NDArray missing = x.isNaN(), largest = x.zerosLike().add(Double.POSITIVE_INFINITY);
        NDArray sorted = sorting.invoke(manager, new NDArray[] {NDArrays.where(missing, largest, x)}, options)[0];
        if (sorting.getFunctionName().equals("_npi_argsort")) return sorted;
        NDArray last = sorting.invoke(manager, new NDArray[] {missing.toType(x.getDataType(), false)}, options)[0];
        return NDArrays.where(last.gt(0), largest.mul(0), sorted);
    }

    /** The slice of an index. DJL would wrap a wrong place around, or select nothing. */
    public static Optional<NDIndexFullSlice> fromIndex(NDIndex index, Shape shape) {
        Optional<NDIndexFullSlice> slice = NDIndexFullSlice.fromIndex(index, shape);
        int ellipsis = index.getEllipsisIndex(), skipped = shape.dimension() - index.getRank();
        for (int k = 0; slice.isPresent() && k < index.getRank(); k++) {
            long length = shape.get(ellipsis >= 0 && k >= ellipsis ? k + skipped : k);
            if (index.get(k) instanceof NDIndexFixed fixed) requirePlace(fixed.getIndex(), length);
            if (index.get(k) instanceof NDIndexSlice part)
                for (Long bound : new Long[] {part.getMin(), part.getMax()})
                    if (bound != null && bound < 0) requirePlace(bound, length);
        }
        return slice;
    }
}
