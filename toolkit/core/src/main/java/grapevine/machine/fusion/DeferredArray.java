package grapevine.machine.fusion;

import ai.djl.Device;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.NDScope;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.pytorch.engine.PtNDArray;
import ai.djl.pytorch.engine.PtNDManager;
import java.util.concurrent.atomic.AtomicLong;

/** A float32 array of PyTorch that gets its native handle only when an operation of the engine asks for it. */
abstract class DeferredArray extends PtNDArray {

    private static final AtomicLong NAMES = new AtomicLong(); // DJL names an array by its first handle

    final Shape shape;
    private final PtNDManager ofStep;

    DeferredArray(PtNDManager manager, Shape shape) {
        super(manager, -NAMES.incrementAndGet());
        handle.set(null);
        this.shape = shape;
        ofStep = manager;
    }

    /** Whether it is open, and not yet an ordinary array. */
    abstract boolean deferred();

    /** Becomes an ordinary array. */
    abstract void materialize();

    /** Whether it reads arrays of the manager in which it was made, so that it cannot leave that as it is. */
    boolean tiedToStep() {
        return true;
    }

    /** Takes over the handle of an array that nobody else uses. */
    final void takeHandle(NDArray own) {
        own.detach();
        NDScope.unregister(own);
        handle.set(((PtNDArray) own).getHandle());
    }

    @Override
    public Long getHandle() {
        if (deferred()) materialize();
        return super.getHandle();
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void attach(NDManager manager) {
        if (!deferred() || !tiedToStep() || manager != ofStep) super.attach(manager);
    }

    /** An array that leaves the step's manager may outlive the step. */
    @Override
    public void detach() {
        if (tiedToStep()) materialize();
        super.detach();
    }

    /** DJL takes both handles without asking for them. */
    @Override
    public void intern(NDArray replaced) {
        materialize();
        if (replaced instanceof DeferredArray other) other.materialize();
        super.intern(replaced);
    }

    @Override
    public boolean isReleased() {
        return !deferred() && super.isReleased();
    }

    @Override
    public Shape getShape() {
        return deferred() ? shape : super.getShape();
    }

    @Override
    public DataType getDataType() {
        return deferred() ? DataType.FLOAT32 : super.getDataType();
    }

    @Override
    public boolean hasGradient() {
        return !deferred() && super.hasGradient();
    }

    @Override
    public Device getDevice() {
        return deferred() ? Device.cpu() : super.getDevice();
    }
}
