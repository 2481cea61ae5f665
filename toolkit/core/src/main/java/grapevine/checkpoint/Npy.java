package grapevine.checkpoint;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.core.arrays.NpyHeader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import org.apache.commons.io.IOUtils;

/** NumPy's file format for one array. Only plain numbers are read, never pickled objects. */
final class Npy {
    private Npy() {}

    static void write(NDArray array, OutputStream out) throws IOException {
        NpyHeader.write(out, array.getDataType().asNumpy(), array.getShape().getShape());
        Channels.newChannel(out).write(array.toByteBuffer(true));
    }

    /**
     * Reads an array.
     *
     * @param name of the array, for errors
     * @param most the most bytes that it may have; larger arrays are rejected before memory is allocated
     */
    static NDArray read(String name, InputStream in, long most, NDManager manager) throws IOException {
        NpyHeader header = NpyHeader.read(in, (needs, got) -> notNumbers(name));
        if (!header.type().matches("[<=|][a-z]\\d") || header.fortran())
            throw notNumbers(name + " with the header " + header.text());
        Shape shape = new Shape(header.shape().stream().mapToLong(size -> size).toArray());
        DataType type = type(name, header.type());
        double bytes = type.getNumOfBytes(); // a double, since a forged shape may claim more than a long can hold
        for (long size : shape.getShape()) bytes *= size;
        ByteBuffer numbers = manager.allocateDirect(bytes > most ? 0 : (int) bytes);
        if (IOUtils.read(Channels.newChannel(in), numbers) != bytes || in.read() >= 0)
            throw notNumbers(name + " of shape " + shape + " with more or fewer numbers");
        try (NDArray array = manager.create(numbers.rewind().order(ByteOrder.nativeOrder()), shape, type)) {
            return array.duplicate(); // in the engine's own memory: the buffer counts as Java's
        }
    }

    private static DataType type(String name, String descr) {
        try {
            return DataType.fromNumpy(descr);
        } catch (IllegalArgumentException e) {
            throw notNumbers(name + " of type " + descr);
        }
    }

    private static IllegalArgumentException notNumbers(String got) {
        return new IllegalArgumentException("resume needs plain arrays of numbers in state.npz, got " + got);
    }
}
