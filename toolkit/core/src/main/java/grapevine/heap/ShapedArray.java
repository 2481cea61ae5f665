package grapevine.heap;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Selects, reshapes and reorders the numbers of an array, always by copying. */
abstract class ShapedArray extends StoredArray {

    ShapedArray(HeapManager manager, double[] numbers, Shape shape, DataType type) {
        super(manager, numbers, shape, type);
    }

    private HeapArray pick(int[] places, Shape other) {
        double[] numbers = numbers(), picked = new double[places.length];
        for (int k = 0; k < picked.length; k++) picked[k] = numbers[places[k]];
        return made(picked, other, dataType);
    }

    /** The numbers converted to a type and broadcast to a shape; the array's own if it has both. */
    final double[] on(Shape other, DataType type) {
        double[] numbers = as(type);
        if (shape.equals(other)) return numbers;
        double[] all = new double[(int) other.size()];
        if (numbers.length == 1) Arrays.fill(all, numbers[0]);
        else {
            int[] places = Places.broadcast(shape, other);
            for (int k = 0; k < all.length; k++) all[k] = numbers[places[k]];
        }
        return all;
    }

    @Override
    public NDArray broadcast(Shape wanted) {
        long[] lengths = wanted.getShape().clone();
        for (int added = lengths.length - getShape().dimension(), k = Math.max(0, added); k < lengths.length; k++)
            if (lengths[k] == -1) lengths[k] = shape.get(k - added); // that axis stays as it is
        Shape other = Places.shape(lengths);
        if (!Places.common(getShape(), other).equals(other))
            throw new IllegalArgumentException(
                    "broadcast(shape) needs a shape to which this one broadcasts, " + shape + ", got " + other);
        return made(on(other, dataType).clone(), other, dataType);
    }

    /** One length may be -1: as many as are left. */
    @Override
    public NDArray reshape(Shape other) {
        long[] lengths = other.getShape().clone();
        long known = Arrays.stream(lengths).filter(length -> length != -1).reduce(1, (a, b) -> a * b);
        for (int axis = 0; axis < lengths.length; axis++)
            if (lengths[axis] == -1) lengths[axis] = known == 0 ? 0 : numbers().length / known;
        Shape whole = Places.shape(lengths);
        if (whole.size() != numbers().length || other.getUnknownValueCount() > 1)
            throw new IllegalArgumentException("reshape(shape) needs a shape of " + numbers().length
                    + " numbers, those of " + shape + ", got " + other);
        return made(numbers().clone(), whole, dataType);
    }

    @Override
    public NDArray flatten() {
        return reshape(-1);
    }

    @Override
    public NDArray flatten(int first, int last) {
        int from = Places.axis(first, getShape().dimension()), to = Places.axis(last, shape.dimension()) + 1;
        if (from >= to)
            throw new IllegalArgumentException(
                    "flatten(first, last) needs the first axis before the last, got " + first + " and " + last);
        return reshape(shape.slice(0, from).add(shape.slice(from, to).size()).addAll(shape.slice(to)));
    }

    @Override
    public NDArray expandDims(int axis) {
        int at = Places.axis(axis, getShape().dimension() + 1);
        return reshape(shape.slice(0, at).add(1).addAll(shape.slice(at)));
    }

    @Override
    public NDArray squeeze(int[] axes) {
        int rank = getShape().dimension();
        boolean[] gone = new boolean[rank];
        for (int axis : axes) {
            gone[Places.axis(axis, rank)] = true;
            if (shape.get(Places.axis(axis, rank)) != 1)
                throw new IllegalArgumentException(
                        "squeeze(axes) needs axes of length 1, got axis " + axis + " of " + shape);
        }
        return reshape(without(shape, gone));
    }

    /** A shape without some of its axes. */
    static Shape without(Shape shape, boolean[] gone) {
        return Places.shape(IntStream.range(0, gone.length)
                .filter(axis -> !gone[axis])
                .mapToLong(shape::get)
                .toArray());
    }

    @Override
    public NDArray transpose() {
        int rank = getShape().dimension();
        return transpose(IntStream.range(0, rank).map(axis -> rank - 1 - axis).toArray());
    }

    @Override
    public NDArray transpose(int... axes) {
        int rank = getShape().dimension();
        int[] order = Arrays.stream(axes).map(axis -> Places.axis(axis, rank)).toArray();
        if (order.length != rank || Arrays.stream(order).distinct().count() != rank)
            throw new IllegalArgumentException(
                    "transpose(axes) needs each axis of " + shape + " once, got " + Arrays.toString(axes));
        int[] places = {0}, strides = Places.strides(shape);
        for (int axis : order) places = Places.times(places, Places.line((int) shape.get(axis), strides[axis]));
        return pick(
                places, Places.shape(Arrays.stream(order).mapToLong(shape::get).toArray()));
    }

    @Override
    public NDArray swapAxes(int one, int other) {
        int rank = getShape().dimension();
        return super.swapAxes(Places.axis(one, rank), Places.axis(other, rank));
    }

    /** Each number {@code times} times, one after the other. */
    @Override
    public NDArray repeat(int axis, long times) {
        int at = Places.axis(axis, getShape().dimension());
        Shape before = shape.slice(0, at + 1), after = shape.slice(at + 1);
        Shape longer = shape.slice(0, at).add(shape.get(at) * times).addAll(after);
        return expandDims(at + 1).broadcast(before.add(times).addAll(after)).reshape(longer);
    }

    @Override
    public NDArray get(NDIndex index) {
        Selection selection = new Selection(getShape(), index);
        return pick(selection.places(), selection.shape());
    }

    @Override
    public NDArray get(NDManager other, NDIndex index) {
        NDArray chosen = get(index);
        chosen.attach(other);
        return chosen;
    }

    @Override
    public NDArray take(NDManager other, NDArray index) {
        return flatten().get(other, new NDIndex("{}", index.toType(DataType.INT64, false)));
    }

    @Override
    public void set(NDIndex index, NDArray value) {
        Selection selection = new Selection(getShape(), index);
        Shape given = value.getShape();
        while (given.dimension() > selection.shape().dimension() && given.head() == 1) given = given.slice(1);
        if (!Places.common(given, selection.shape()).equals(selection.shape()))
            throw new IllegalArgumentException(
                    "set(index, value) needs a value that broadcasts to " + selection.shape() + ", got " + given);
        double[] numbers = numbers(), values = own(value).on(selection.shape(), dataType);
        for (int k = 0; k < values.length; k++) numbers[selection.places()[k]] = values[k];
    }

    @Override
    public void set(NDIndex index, Number value) {
        set(index, own(value));
    }

    @Override
    public void set(NDIndex index, Function<NDArray, NDArray> function) {
        set(index, function.apply(get(index)));
    }

    @Override
    public void set(NDArray mask, Number value) {
        set(new NDIndex().addBooleanIndex(mask), value);
    }

    @Override
    public void setScalar(NDIndex index, Number value) {
        set(index, value);
    }
}
