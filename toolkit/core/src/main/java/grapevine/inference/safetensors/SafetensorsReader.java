package grapevine.inference.safetensors;

import static grapevine.base.Records.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import grapevine.base.Quoted;
import grapevine.base.files.LfsPointer;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.DoubleBuffer;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/**
 * Reads an untrusted safetensors file, one tensor at a time: float64, float32, float16 and bfloat16, all as float32.
 * Tensors of other types are refused only when they are read. The message of an {@link IllegalArgumentException} is a
 * reason such as "it is cut off", for the caller to put after the name of the file.
 */
public final class SafetensorsReader implements Closeable {
    private static final int CHUNK = 1 << 14; // numbers
    private static final int ZIP_SIGNATURE = 0x04034b50;

    private final RandomAccessFile file;
    private final Header header;
    private final long dataStart;

    /** Opens a file and checks its header. */
    public SafetensorsReader(Path path) throws IOException {
        require(Files.isRegularFile(path), Files.exists(path) ? "it is not a file" : "there is no such file");
        require(!LfsPointer.is(path), "it is " + LfsPointer.DESCRIPTION);
        file = new RandomAccessFile(path.toFile(), "r");
        try {
            header = readHeader(file);
            dataStart = file.getFilePointer();
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static Header readHeader(RandomAccessFile file) throws IOException {
        long rest = file.length() - Long.BYTES;
        require(rest > 0, "it has only " + file.length() + " bytes");
        long length = Long.reverseBytes(file.readLong());
        require(
                (int) length != ZIP_SIGNATURE,
                "it is a zip archive; for a saved run call Run.resume(path).model(), in PyTorch use"
                        + " safetensors.torch.save_file instead of torch.save");
        require(length > 0 && length <= Integer.MAX_VALUE, "it is not in the safetensors format");
        require(length <= Header.MAX_BYTES, "its header has more than " + Header.MAX_BYTES + " bytes");
        require(length <= rest, "it is cut off in its header");
        byte[] text = new byte[(int) length];
        file.readFully(text);
        return Header.parse(new String(text, UTF_8), rest - length);
    }

    /** The names of the tensors, in the order of the header. */
    public List<String> names() {
        return List.copyOf(header.tensors().keySet());
    }

    /** The free text in the header. */
    public Map<String, String> metadata() {
        return Map.copyOf(header.metadata());
    }

    /** Refuses a file whose tensors do not fit into memory together. */
    public void requireMemoryForAll() {
        requireMemory(header.tensors().values().stream()
                .mapToDouble(entry -> (double) Tensor.size(entry.shape()))
                .sum());
    }

    /** All tensors by name. */
    public Map<String, Tensor> readAll() throws IOException {
        requireMemoryForAll();
        Map<String, Tensor> tensors = new LinkedHashMap<>();
        for (String name : names()) tensors.put(name, read(name));
        return tensors;
    }

    /** The shape of a tensor. */
    public List<Long> shape(String name) {
        return entry(name).shape();
    }

    /** The number of values of a tensor, which must have a type that can be read. */
    public long size(String name) {
        type(name);
        return Tensor.size(shape(name));
    }

    /** One tensor. */
    public Tensor read(String name) throws IOException {
        long size = size(name);
        requireMemory((double) size);
        float[] values = new float[(int) size];
        read(name, FloatBuffer.wrap(values));
        return new Tensor(shape(name), values);
    }

    /** Appends the values of a tensor to a buffer, which may lie outside the heap. */
    public void read(String name, FloatBuffer into) throws IOException {
        FloatType type = type(name);
        inChunks(name, (chunk, count) -> {
            if (type == FloatType.F32) into.put(chunk.asFloatBuffer().limit(count));
            else for (int k = 0; k < count; k++) into.put(type.next(chunk));
        });
    }

    /** The values of a tensor of float64, without rounding; empty if it has another type. */
    public Optional<double[]> readFloat64(String name) throws IOException {
        if (type(name) != FloatType.F64) return Optional.empty();
        requireMemory(2.0 * (double) size(name));
        double[] values = new double[(int) size(name)];
        DoubleBuffer into = DoubleBuffer.wrap(values);
        inChunks(name, (chunk, count) -> into.put(chunk.asDoubleBuffer().limit(count)));
        return Optional.of(values);
    }

    /** Gives the bytes of a tensor in pieces, each with its number of values. */
    private void inChunks(String name, ObjIntConsumer<ByteBuffer> use) throws IOException {
        FloatType type = type(name);
        long size = size(name);
        ByteBuffer chunk =
                ByteBuffer.allocate((int) Math.min(CHUNK, size) * type.bytes).order(ByteOrder.LITTLE_ENDIAN);
        file.seek(dataStart + entry(name).begin());
        for (long from = 0; from < size; from += CHUNK) {
            int count = (int) Math.min(CHUNK, size - from);
            file.readFully(chunk.clear().array(), 0, count * type.bytes);
            use.accept(chunk, count);
        }
    }

    private Header.Entry entry(String name) {
        Header.Entry entry = header.tensors().get(name);
        require(entry != null, "it has no tensor " + Quoted.of(name));
        return entry;
    }

    private FloatType type(String name) {
        String type = entry(name).type();
        return FloatType.named(type)
                .orElseThrow(() -> new IllegalArgumentException(Quoted.of(name) + " has the type " + Quoted.of(type)
                        + " instead of one of " + List.of(FloatType.values())));
    }

    private static void requireMemory(double numbers) {
        long most = Math.min(Integer.MAX_VALUE - CHUNK, Runtime.getRuntime().maxMemory() / 2 / Float.BYTES);
        require(numbers <= (double) most, "it has " + (long) numbers + " numbers, and Java's memory allows " + most);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
