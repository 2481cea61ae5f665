package grapevine.heap;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrayAdapter;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.machine.OnHeap;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.DoubleBuffer;
import java.util.function.BooleanSupplier;

/**
 * The numbers of an array, and its owner. Numbers of all types are held as doubles, and rounded to their type after
 * every operation. No two arrays share numbers. An array is closed when its manager is.
 */
abstract class StoredArray extends NDArrayAdapter implements OnHeap {
    private double[] numbers;
    private boolean temporary, read;

    StoredArray(HeapManager manager, double[] numbers, Shape shape, DataType type) {
        super(manager, Lender.MANAGER, shape, type, null);
        this.numbers = Types.round(numbers, type);
    }

    /** A result, owned by the same manager. */
    final HeapArray made(double[] result, Shape resultShape, DataType type) {
        return new HeapArray((HeapManager) manager, result, resultShape, type);
    }

    /** The numbers themselves. */
    final double[] numbers() {
        requireOpen();
        read = true;
        return numbers;
    }

    /** The numbers rounded to a type; the array's own if it has that type. */
    final double[] as(DataType type) {
        return type == dataType ? numbers() : Types.round(numbers().clone(), type);
    }

    /** Replaces the numbers by the result of an operation, which must have the same shape and category of type. */
    final NDArray replace(NDArray result) {
        if (!result.getShape().equals(shape) || Types.category(result.getDataType()) > Types.category(dataType))
            throw new IllegalArgumentException("an operation in place needs a result like the array, " + dataType + " "
                    + shape + ", got " + result.getDataType() + " " + result.getShape());
        numbers = own(result).as(dataType);
        return this;
    }

    /** Another engine's array as one of this engine. */
    final HeapArray own(NDArray other) {
        return other instanceof HeapArray array ? array : (HeapArray) manager.from(other);
    }

    /** A number as an array without axes. */
    final HeapArray own(Number number) {
        return made(new double[] {number.doubleValue()}, HeapManager.SINGLE, Types.of(number));
    }

    private void requireOpen() {
        if (isReleased())
            throw new IllegalStateException(
                    "an array needs to be open, got one that was closed, or whose manager was; attach it to another before");
    }

    @Override
    public DoubleBuffer window() {
        return dataType == DataType.FLOAT64 ? DoubleBuffer.wrap(numbers()) : null;
    }

    @Override
    public BooleanSupplier watch() {
        read = false;
        return () -> read;
    }

    @Override
    public void intern(NDArray replaced) {
        HeapArray other = own(replaced);
        numbers = other.numbers();
        shape = other.getShape();
        dataType = other.getDataType();
        other.close();
    }

    @Override
    public boolean isReleased() {
        return isClosed || !manager.isOpen();
    }

    @Override
    public Shape getShape() {
        requireOpen();
        return shape;
    }

    @Override
    public DataType getDataType() {
        requireOpen();
        return dataType;
    }

    /** An identifier for DJL, created when it is needed. */
    @Override
    public String getUid() {
        if (uid == null) uid = NDManager.nextUid();
        return uid;
    }

    @Override
    public void attach(NDManager other) {
        requireHere(other);
        if (!temporary || isClosed) requireOpen(); // a temporary owner may be closed when the array goes back
        detach();
        temporary = false;
        manager = other;
    }

    @Override
    public void tempAttach(NDManager other) {
        requireHere(other);
        requireOpen();
        super.tempAttach(other);
        temporary = true;
    }

    private static void requireHere(NDManager other) {
        if (!(other instanceof HeapManager))
            throw new IllegalArgumentException("attach(manager) needs a manager of engine(\"Java\"), got one of "
                    + other.getEngine().getEngineName() + "; manager.from(array) makes a copy there");
    }

    @Override
    public void detach() {
        if (uid != null) manager.detachInternal(uid);
        manager = HeapManager.SYSTEM;
    }

    @Override
    public void close() {
        if (uid != null && !isClosed) manager.detachInternal(uid);
        isClosed = true;
        numbers = null;
    }

    @Override
    public NDArray duplicate() {
        HeapArray copy = made(numbers().clone(), shape, dataType);
        copy.setName(name);
        return copy;
    }

    @Override
    public NDArray toType(DataType type, boolean copy) {
        if (type == getDataType()) return copy ? duplicate() : this;
        return made(numbers().clone(), shape, Types.require(type));
    }

    @Override
    public NDArray stopGradient() {
        return duplicate();
    }

    @Override
    public void setRequiresGradient(boolean requires) {
        if (requires) throw new UnsupportedOperationException(HeapEngine.NO_MODELS);
    }

    @Override
    public NDArray getGradient() {
        throw new UnsupportedOperationException(HeapEngine.NO_MODELS);
    }

    @Override
    public double[] toDoubleArray() {
        return getDataType() == DataType.FLOAT64 ? numbers().clone() : super.toDoubleArray();
    }

    @Override
    public ByteBuffer toByteBuffer(boolean tryDirect) {
        ByteBuffer bytes =
                ByteBuffer.allocate(numbers().length * dataType.getNumOfBytes()).order(ByteOrder.nativeOrder());
        for (double x : numbers)
            switch (dataType) {
                case FLOAT64 -> bytes.putDouble(x);
                case FLOAT32 -> bytes.putFloat((float) x);
                case INT64 -> bytes.putLong((long) x);
                case INT32 -> bytes.putInt((int) x);
                default -> bytes.put((byte) x);
            }
        return bytes.rewind();
    }

    @Override
    public void set(Buffer buffer) {
        numbers = Types.round(HeapManager.read(buffer, getDataType(), (int) shape.size()), dataType);
    }

    @Override
    public boolean contentEquals(Number number) {
        for (double x : numbers()) if (x != number.doubleValue()) return false;
        return true;
    }

    @Override
    public boolean contentEquals(NDArray other) {
        if (!getShape().equals(other.getShape()) || dataType != other.getDataType()) return false;
        double[] theirs = own(other).numbers();
        for (int k = 0; k < numbers().length; k++) if (numbers[k] != theirs[k]) return false;
        return true;
    }
}
