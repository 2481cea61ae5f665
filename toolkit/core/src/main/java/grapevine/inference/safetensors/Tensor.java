package grapevine.inference.safetensors;

import java.util.List;

/** Numbers with a shape, on the heap. */
public final class Tensor {
    private final List<Long> shape;
    private final float[] values;

    /** Wraps values in row-major order, without a copy. */
    public Tensor(List<Long> shape, float... values) {
        if (size(shape) != values.length)
            throw new IllegalStateException("Bug: " + values.length + " numbers for the shape " + shape);
        this.shape = List.copyOf(shape);
        this.values = values;
    }

    static long size(List<Long> shape) {
        return shape.stream().reduce(1L, Math::multiplyExact);
    }

    public List<Long> shape() {
        return shape;
    }

    public float[] values() {
        return values;
    }
}
