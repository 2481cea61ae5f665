package grapevine.data.formats;

import grapevine.base.Quoted;
import grapevine.core.arrays.NpyHeader;
import grapevine.data.io.Reading;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.ObjIntConsumer;

/**
 * Reads one array of numbers or strings in NumPy's format, in either byte order and memory layout, without a copy and
 * without an engine. Pickled objects are refused.
 */
final class NpyReader {

    static final String PICKLED =
            "pickled objects, which can run code and are never opened; save array.astype(float) or array.astype(str), and a dictionary with numpy.savez(file, **dictionary)";

    private static final String OBJECTS = "'|O'";
    private static final int BUFFER = 1 << 16;

    private final String name;
    private final DataInputStream in;
    private final ByteOrder order;
    private final String type;
    private final int itemBytes;
    private final boolean fortran;
    private final List<Integer> shape;

    /** Reads the header; errors begin with the name. */
    NpyReader(String name, InputStream stream) throws IOException {
        this.name = name;
        in = new DataInputStream(stream);
        NpyHeader header = NpyHeader.read(in, (needs, got) -> error(name, needs, got));
        if (header.text().contains(OBJECTS)) throw error("numbers or strings", PICKLED);
        if (header.type().isEmpty()) throw error("real numbers or strings", Quoted.of(header.text()));
        order = header.type().startsWith(">") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
        type = header.type().substring(1);
        itemBytes = Integer.parseInt(type.substring(1)) * (type.startsWith("U") ? 4 : 1);
        fortran = header.fortran();
        shape = header.shape();
        if (shape.isEmpty() || shape.contains(0)) throw error("at least 1 row and column", "the shape " + shape);
    }

    /** Whether the array holds Python objects, such as a dictionary. */
    static boolean isPickled(String name, InputStream stream) throws IOException {
        return NpyHeader.read(stream, (needs, got) -> error(name, needs, got))
                .text()
                .contains(OBJECTS);
    }

    List<Integer> shape() {
        return shape;
    }

    boolean hasWords() {
        return type.startsWith("U") || type.startsWith("S");
    }

    boolean hasBytes() {
        return type.equals("u1");
    }

    float[] floats() throws IOException {
        float[] numbers = new float[count(Float.BYTES)];
        forEach((bytes, at) -> numbers[at] = (float) finite(bytes, at));
        return numbers;
    }

    double[] doubles() throws IOException {
        double[] numbers = new double[count(Double.BYTES)];
        forEach((bytes, at) -> numbers[at] = finite(bytes, at));
        return numbers;
    }

    List<String> words() throws IOException {
        String[] words = new String[count(itemBytes + 64)];
        Charset charset = type.startsWith("S")
                ? StandardCharsets.UTF_8
                : Charset.forName(order.equals(ByteOrder.BIG_ENDIAN) ? "UTF-32BE" : "UTF-32LE");
        byte[] item = new byte[itemBytes];
        forEach((bytes, at) -> {
            bytes.get(item);
            words[at] = new String(item, charset).replace("\0", "");
        });
        return List.of(words);
    }

    /** The number of items, if there is memory for them at this many bytes each. */
    private int count(int bytes) {
        double width = shape.stream().skip(1).mapToDouble(size -> size).reduce(1, (a, b) -> a * b);
        Reading.requireMemory(
                name, shape.get(0), (int) width, Runtime.getRuntime().maxMemory() / 2 / bytes * Float.BYTES);
        return RawExamples.width(shape);
    }

    /** Hands over each item with its position in row-major order. */
    private void forEach(ObjIntConsumer<ByteBuffer> item) throws IOException {
        byte[] chunk = new byte[BUFFER];
        int count = RawExamples.width(shape), done = 0;
        while (done < count) {
            if (Thread.currentThread().isInterrupted()) throw new CancellationException("interrupted");
            int items = Math.min(count - done, BUFFER / itemBytes);
            in.readFully(chunk, 0, items * itemBytes);
            ByteBuffer bytes = ByteBuffer.wrap(chunk).order(order);
            for (int k = done; k < done + items; k++) item.accept(bytes, fortran ? rowMajor(k) : k);
            done += items;
        }
        if (in.read() >= 0) throw error("the items of the shape " + shape, "more");
    }

    private int rowMajor(int columnMajor) {
        int position = 0, rest = columnMajor;
        for (int size : shape) {
            position = position * size + rest % size;
            rest /= size;
        }
        return position;
    }

    private double finite(ByteBuffer bytes, int at) {
        double number = number(bytes);
        if (Float.isFinite((float) number)) return number;
        throw error("finite numbers", number + " in row " + at / (RawExamples.width(shape) / shape.get(0)));
    }

    private double number(ByteBuffer bytes) {
        return switch (type) {
            case "b1", "u1" -> Byte.toUnsignedInt(bytes.get());
            case "u2" -> bytes.getChar();
            case "u4" -> (double) Integer.toUnsignedLong(bytes.getInt());
            case "u8" -> unsigned(bytes.getLong());
            case "i1" -> bytes.get();
            case "i2" -> bytes.getShort();
            case "i4" -> bytes.getInt();
            case "i8" -> (double) bytes.getLong();
            case "f2" -> Float.float16ToFloat(bytes.getShort());
            case "f4" -> bytes.getFloat();
            case "f8" -> bytes.getDouble();
            default -> throw error("numbers", "strings");
        };
    }

    private static double unsigned(long bits) {
        return (double) bits + (bits < 0 ? 0x1p64 : 0);
    }

    IllegalArgumentException error(String needs, String got) {
        return error(name, needs, got);
    }

    private static IllegalArgumentException error(String name, String needs, String got) {
        return new IllegalArgumentException(name + " needs " + needs + ", got " + got);
    }
}
