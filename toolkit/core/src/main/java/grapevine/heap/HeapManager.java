package grapevine.heap;

import ai.djl.Device;
import ai.djl.engine.Engine;
import ai.djl.ndarray.BaseNDManager;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.NDManager.SystemNDManager;
import ai.djl.ndarray.NDResource;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.DoubleBuffer;
import java.nio.FloatBuffer;
import java.nio.IntBuffer;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * Makes arrays. When it is closed, its arrays can no longer be used. It keeps no list of them, since the garbage
 * collector frees them.
 */
class HeapManager extends BaseNDManager {
    static final HeapManager SYSTEM = new System();
    static final Shape SINGLE = Places.shape();

    private HeapManager(NDManager parent) {
        super(parent, Device.cpu());
    }

    /** The manager that is never closed, of base managers and of detached arrays. */
    private static final class System extends HeapManager implements SystemNDManager {
        private System() {
            super(null);
        }

        @Override
        public void attachInternal(String name, AutoCloseable... resources) {}

        @Override
        public void attachUncappedInternal(String name, AutoCloseable resource) {}

        @Override
        public void tempAttachInternal(NDManager original, String name, NDResource resource) {}

        @Override
        public void detachInternal(String name) {}
    }

    @Override
    public final Engine getEngine() {
        return HeapEngine.ONLY;
    }

    @Override
    public final NDManager newSubManager(Device other) {
        HeapManager manager = new HeapManager(this);
        attachUncappedInternal(manager.uid, manager);
        return manager;
    }

    @Override
    public final ByteBuffer allocateDirect(int capacity) {
        return ByteBuffer.allocateDirect(capacity).order(ByteOrder.nativeOrder());
    }

    private HeapArray made(double[] numbers, Shape shape, DataType type) {
        if (!isOpen()) throw new IllegalStateException("create(...) needs an open manager, got one that was closed");
        return new HeapArray(this, numbers, shape, Types.require(type));
    }

    @Override
    public final NDArray from(NDArray array) {
        if (array == null || array instanceof HeapArray) return array;
        NDArray copy = create(array.toByteBuffer(), array.getShape(), array.getDataType());
        copy.setName(array.getName());
        return copy;
    }

    @Override
    public final NDArray create(Shape shape, DataType type) {
        return made(new double[(int) shape.size()], shape, type);
    }

    @Override
    public final NDArray create(Buffer buffer, Shape shape, DataType type) {
        return made(read(buffer, type, (int) shape.size()), shape, type);
    }

    /** The next numbers of a buffer of this type, or of bytes. */
    static double[] read(Buffer buffer, DataType type, int size) {
        validateBuffer(buffer, type, size);
        Buffer from = buffer instanceof ByteBuffer bytes ? type.asDataType(bytes) : buffer;
        double[] numbers = new double[size];
        int start = from.position();
        if (from instanceof DoubleBuffer doubles) doubles.get(start, numbers);
        else if (from instanceof FloatBuffer floats) Arrays.setAll(numbers, k -> floats.get(start + k));
        else if (from instanceof LongBuffer longs) Arrays.setAll(numbers, k -> longs.get(start + k));
        else if (from instanceof IntBuffer ints) Arrays.setAll(numbers, k -> ints.get(start + k));
        else Arrays.setAll(numbers, k -> ((ByteBuffer) from).get(start + k));
        return numbers;
    }

    private NDArray filled(Shape shape, DataType type, IntToDoubleFunction value) {
        double[] numbers = new double[(int) shape.size()];
        Arrays.setAll(numbers, value);
        return made(numbers, shape, type);
    }

    @Override
    public final NDArray zeros(Shape shape, DataType type) {
        return create(shape, type);
    }

    @Override
    public final NDArray ones(Shape shape, DataType type) {
        return full(shape, 1, type);
    }

    @Override
    public final NDArray full(Shape shape, float value, DataType type) {
        return filled(shape, type, k -> value);
    }

    @Override
    public final NDArray arange(float start, float stop, float step, DataType type) {
        int count = (int) Math.max(0, Math.ceil(((double) stop - start) / step));
        return filled(Places.shape(count), type, k -> start + (double) k * step);
    }

    @Override
    public final NDArray linspace(float start, float stop, int count, boolean endpoint) {
        double step = ((double) stop - start) / Math.max(1, endpoint ? count - 1 : count);
        return filled(Places.shape(count), DataType.FLOAT32, k -> start + k * step);
    }

    @Override
    public final NDArray eye(int rows, int columns, int k, DataType type) {
        return filled(Places.shape(rows, columns), type, at -> at % columns - at / columns == k ? 1 : 0);
    }

    @Override
    public final NDArray randomUniform(float low, float high, Shape shape, DataType type) {
        return filled(shape, type, k -> low + HeapEngine.ONLY.random().nextDouble() * ((double) high - low));
    }

    @Override
    public final NDArray randomNormal(float mean, float deviation, Shape shape, DataType type) {
        return filled(shape, type, k -> mean + HeapEngine.ONLY.random().nextGaussian() * deviation);
    }
}
