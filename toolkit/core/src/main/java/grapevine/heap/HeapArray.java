package grapevine.heap;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.internal.NDArrayEx;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;

/**
 * Arithmetic on a Java array. An operation on a few numbers takes a tenth of a microsecond, while calling a native
 * library takes several. This class has the operations that algorithms use; {@link Lender} passes all others on to
 * another engine.
 *
 * <p>Types of results are PyTorch's.
 */
final class HeapArray extends ShapedArray {

    HeapArray(HeapManager manager, double[] numbers, Shape shape, DataType type) {
        super(manager, numbers, shape, type);
    }

    /** Computes w from u and v, number by number. Each operation has its own loop, which makes it fast. */
    private interface Loop {
        void run(double[] u, double[] v, double[] w);
    }

    /** Adds number k of x to the number of y at {@code places[k]}, or takes the larger or smaller of the two. */
    private interface Fold {
        void run(double[] x, int[] places, double[] y);
    }

    private HeapArray map(DataType type, DoubleUnaryOperator f) {
        double[] x = as(type), y = new double[x.length];
        for (int k = 0; k < y.length; k++) y[k] = f.applyAsDouble(x[k]);
        return made(y, shape, type);
    }

    /** f of this array's numbers and another's, broadcast to one shape and computed in one type. */
    private HeapArray combine(HeapArray other, DataType type, DataType result, Loop loop) {
        Shape both = Places.common(shape, other.shape);
        double[] u = on(both, type), v = other.on(both, type), w = new double[u.length];
        loop.run(u, v, w);
        return made(w, both, result);
    }

    private HeapArray combine(NDArray other, Loop loop) {
        HeapArray right = own(other);
        DataType type = Types.common(this, right);
        return combine(right, type, type, loop);
    }

    private HeapArray compare(NDArray other, Loop loop) {
        HeapArray right = own(other);
        return combine(right, Types.common(this, right), DataType.BOOLEAN, loop);
    }

    @Override
    public NDArray neg() {
        return mul(-1);
    }

    @Override
    public NDArray abs() {
        return map(getDataType(), Math::abs);
    }

    @Override
    public NDArray sign() {
        return map(getDataType(), x -> Double.isNaN(x) ? 0 : Math.signum(x));
    }

    @Override
    public NDArray round() {
        return map(getDataType(), Math::rint);
    }

    @Override
    public NDArray square() {
        return mul(dataType == DataType.BOOLEAN ? toType(DataType.INT64, false) : this);
    }

    @Override
    public NDArray sqrt() {
        return map(Types.fraction(getDataType()), Math::sqrt);
    }

    @Override
    public NDArray exp() {
        return map(Types.fraction(getDataType()), Math::exp);
    }

    @Override
    public NDArray log() {
        return map(Types.fraction(getDataType()), Math::log);
    }

    @Override
    public NDArray sin() {
        return map(Types.fraction(getDataType()), Math::sin);
    }

    @Override
    public NDArray cos() {
        return map(Types.fraction(getDataType()), Math::cos);
    }

    @Override
    public NDArray add(Number n) {
        return add(own(n));
    }

    @Override
    public NDArray add(NDArray other) {
        return combine(other, (u, v, w) -> {
            for (int k = 0; k < w.length; k++) w[k] = u[k] + v[k];
        });
    }

    @Override
    public NDArray sub(Number n) {
        return sub(own(n));
    }

    @Override
    public NDArray sub(NDArray other) {
        if (Types.common(this, own(other)) == DataType.BOOLEAN)
            throw new IllegalArgumentException(
                    "sub(other) needs numbers, got booleans; call toType(DataType.INT32, false)");
        return combine(other, (u, v, w) -> {
            for (int k = 0; k < w.length; k++) w[k] = u[k] - v[k];
        });
    }

    @Override
    public NDArray mul(Number n) {
        if (dataType != DataType.FLOAT64) return mul(own(n));
        double factor = n.doubleValue();
        double[] u = numbers(), w = new double[u.length];
        for (int k = 0; k < w.length; k++) w[k] = u[k] * factor;
        return made(w, shape, dataType);
    }

    @Override
    public NDArray mul(NDArray other) {
        return combine(other, (u, v, w) -> {
            for (int k = 0; k < w.length; k++) w[k] = u[k] * v[k];
        });
    }

    @Override
    public NDArray div(Number n) {
        return div(own(n));
    }

    @Override
    public NDArray div(NDArray other) {
        DataType type = Types.fraction(Types.common(this, own(other)));
        return combine(own(other), type, type, (u, v, w) -> {
            for (int k = 0; k < w.length; k++) w[k] = u[k] / v[k];
        });
    }

    /** Powers that are products are computed as such, which is faster and more accurate. */
    @Override
    public NDArray pow(Number n) {
        if (n.doubleValue() == 2 && Types.real(getDataType())) return square();
        return n.doubleValue() == -1 && Types.real(getDataType()) ? own(1).div(this) : pow(own(n));
    }

    /** As in C and NumPy, 1 stays 1 for any power. */
    @Override
    public NDArray pow(NDArray other) {
        if (!Types.real(Types.common(this, own(other)))) return super.pow(other);
        return combine(other, (u, v, w) -> {
            for (int k = 0; k < w.length; k++) w[k] = u[k] == 1 ? 1 : Math.pow(u[k], v[k]);
        });
    }

    @Override
    public NDArray maximum(Number n) {
        return maximum(own(n));
    }

    @Override
    public NDArray maximum(NDArray other) {
        return combine(other, (u, v, w) -> {
            for (int k = 0; k < w.length; k++) w[k] = Math.max(u[k], v[k]);
        });
    }

    @Override
    public NDArray minimum(Number n) {
        return minimum(own(n));
    }

    @Override
    public NDArray minimum(NDArray other) {
        return combine(other, (u, v, w) -> {
            for (int k = 0; k < w.length; k++) w[k] = Math.min(u[k], v[k]);
        });
    }

    @Override
    public NDArray clip(Number min, Number max) {
        if (!getDataType().isFloating()) return super.clip(min, max);
        double low = min.doubleValue(), high = max.doubleValue();
        return map(getDataType(), x -> Math.min(high, Math.max(low, x)));
    }

    @Override
    public NDArray eq(Number n) {
        return eq(own(n));
    }

    @Override
    public NDArray eq(NDArray other) {
        return compare(other, (u, v, w) -> {
            for (int k = 0; k < w.length; k++) w[k] = u[k] == v[k] ? 1 : 0;
        });
    }

    @Override
    public NDArray lt(Number n) {
        return lt(own(n));
    }

    @Override
    public NDArray lt(NDArray other) {
        return compare(other, (u, v, w) -> {
            for (int k = 0; k < w.length; k++) w[k] = u[k] < v[k] ? 1 : 0;
        });
    }

    @Override
    public NDArray gt(Number n) {
        return gt(own(n));
    }

    @Override
    public NDArray gt(NDArray other) {
        return compare(other, (u, v, w) -> {
            for (int k = 0; k < w.length; k++) w[k] = u[k] > v[k] ? 1 : 0;
        });
    }

    @Override
    public NDArray gte(Number n) {
        return gte(own(n));
    }

    @Override
    public NDArray gte(NDArray other) {
        return compare(other, (u, v, w) -> {
            for (int k = 0; k < w.length; k++) w[k] = u[k] >= v[k] ? 1 : 0;
        });
    }

    @Override
    public NDArray negi() {
        return replace(neg());
    }

    @Override
    public NDArray signi() {
        return replace(sign());
    }

    @Override
    public NDArray addi(Number n) {
        return replace(add(n));
    }

    @Override
    public NDArray addi(NDArray other) {
        return replace(add(other));
    }

    @Override
    public NDArray subi(Number n) {
        return replace(sub(n));
    }

    @Override
    public NDArray subi(NDArray other) {
        return replace(sub(other));
    }

    @Override
    public NDArray muli(Number n) {
        return replace(mul(n));
    }

    @Override
    public NDArray muli(NDArray other) {
        return replace(mul(other));
    }

    @Override
    public NDArray divi(Number n) {
        return replace(div(n));
    }

    @Override
    public NDArray divi(NDArray other) {
        return replace(div(other));
    }

    @Override
    public NDArray modi(Number n) {
        return replace(mod(n));
    }

    @Override
    public NDArray modi(NDArray other) {
        return replace(mod(other));
    }

    @Override
    public NDArray powi(Number n) {
        return replace(pow(n));
    }

    @Override
    public NDArray powi(NDArray other) {
        return replace(pow(other));
    }

    /** Along the named axes, or along all if none are. Sums of FLOAT32 are rounded once, at the end. */
    private HeapArray reduce(DataType type, int[] axes, boolean keep, double start, Fold fold) {
        int rank = getShape().dimension();
        boolean[] gone = new boolean[rank];
        if (axes.length == 0) Arrays.fill(gone, true);
        for (int axis : axes) {
            if (gone[Places.axis(axis, rank)])
                throw new IllegalArgumentException("a reduction needs each axis once, got " + Arrays.toString(axes));
            gone[Places.axis(axis, rank)] = true;
        }
        long[] lengths = shape.getShape().clone();
        for (int axis = 0; axis < rank; axis++) if (gone[axis]) lengths[axis] = 1;
        Shape small = Places.shape(lengths);
        double[] x = numbers(), y = new double[(int) small.size()];
        Arrays.fill(y, start);
        fold.run(x, Places.broadcast(small, shape), y);
        return made(y, keep ? small : without(shape, gone), type);
    }

    @Override
    public NDArray sum() {
        return sum(new int[0], false);
    }

    @Override
    public NDArray sum(int[] axes, boolean keepDims) {
        return reduce(Types.real(getDataType()) ? dataType : DataType.INT64, axes, keepDims, 0, (x, places, y) -> {
            for (int k = 0; k < x.length; k++) y[places[k]] += x[k];
        });
    }

    @Override
    public NDArray mean() {
        return mean(new int[0], false);
    }

    @Override
    public NDArray mean(int[] axes, boolean keepDims) {
        NDArray sum = sum(axes, keepDims);
        double count = (double) numbers().length / sum.size();
        return dataType == DataType.FLOAT64 ? sum.div(count) : sum.div((float) count);
    }

    @Override
    public NDArray max() {
        return max(new int[0], false);
    }

    @Override
    public NDArray max(int[] axes, boolean keepDims) {
        requireSome();
        return reduce(dataType, axes, keepDims, Double.NEGATIVE_INFINITY, (x, places, y) -> {
            for (int k = 0; k < x.length; k++) y[places[k]] = Math.max(y[places[k]], x[k]);
        });
    }

    @Override
    public NDArray min() {
        return min(new int[0], false);
    }

    @Override
    public NDArray min(int[] axes, boolean keepDims) {
        requireSome();
        return reduce(dataType, axes, keepDims, Double.POSITIVE_INFINITY, (x, places, y) -> {
            for (int k = 0; k < x.length; k++) y[places[k]] = Math.min(y[places[k]], x[k]);
        });
    }

    private void requireSome() {
        if (numbers().length == 0)
            throw new IllegalArgumentException("max and min need at least 1 number, got an array of shape " + shape);
    }

    @Override
    public NDArray matMul(NDArray other) {
        return Product.of(this, own(other));
    }

    @Override
    public NDArray dot(NDArray other) {
        return matMul(other);
    }

    // DJL passes most operations on to the other engine by itself, but not the following.

    @Override
    public NDList topK(int k, int axis, boolean largest, boolean sorted) {
        return Lender.of(this).topK(k, axis, largest, sorted);
    }

    @Override
    public NDList unique(Integer axis, boolean sorted, boolean inverse, boolean counts) {
        return Lender.of(this).unique(axis, sorted, inverse, counts);
    }

    @Override
    public NDArray scatter(NDArray index, NDArray value, int axis) {
        return Lender.of(this).scatter(index, value, axis);
    }

    @Override
    public NDArray put(NDArray index, NDArray value) {
        return Lender.of(this).put(index, value);
    }

    @Override
    public NDArray oneHot(int depth) {
        return Lender.of(this).oneHot(depth);
    }

    @Override
    public NDArray oneHot(int depth, DataType type) {
        return Lender.of(this).oneHot(depth, type);
    }

    @Override
    public NDArray pad(Shape padding, double value) {
        return Lender.of(this).pad(padding, value);
    }

    @Override
    public NDArray diff(int times, int axis) {
        return Lender.of(this).diff(times, axis);
    }

    @Override
    public NDArray xlogy(NDArray other) {
        return Lender.of(this).xlogy(other);
    }

    @Override
    public NDArray batchMatMul(NDArray other) {
        return Lender.of(this).batchMatMul(other);
    }

    @Override
    public NDArrayEx getNDArrayInternal() {
        return Extras.of(this);
    }
}
