package grapevine.data.formats;

import grapevine.core.arrays.NpyHeader;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes arrays for {@code numpy.load}, little-endian as PyTorch needs them. */
public final class NpzWriter implements AutoCloseable {

    private final ZipOutputStream zip;
    private final DataOutputStream out;

    /** Starts a file. */
    public NpzWriter(Path file) throws IOException {
        zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
        zip.setLevel(1);
        out = new DataOutputStream(new BufferedOutputStream(zip));
    }

    /** Adds rows of this shape as float32. */
    public void floats(String name, List<Integer> row, float[] numbers) throws IOException {
        start(name, "<f4", numbers.length, row);
        for (float number : numbers) out.writeInt(Integer.reverseBytes(Float.floatToRawIntBits(number)));
    }

    /** Adds rows of this shape as uint8. */
    public void bytes(String name, List<Integer> row, byte[] numbers) throws IOException {
        start(name, "|u1", numbers.length, row);
        out.write(numbers);
    }

    /** Adds a vector of int64. */
    public void integers(String name, int[] numbers) throws IOException {
        start(name, "<i8", numbers.length, List.of());
        for (int number : numbers) out.writeLong(Long.reverseBytes(number));
    }

    /** Adds a vector of strings. */
    public void words(String name, List<String> words) throws IOException {
        int longest = words.stream().mapToInt(String::length).reduce(1, Math::max);
        start(name, "<U" + longest, words.size(), List.of());
        for (String word : words) out.write(Arrays.copyOf(word.getBytes(Charset.forName("UTF-32LE")), 4 * longest));
    }

    private void start(String name, String type, int items, List<Integer> row) throws IOException {
        out.flush();
        zip.putNextEntry(new ZipEntry(name + ".npy"));
        Stream<Integer> shape = Stream.concat(Stream.of(items / RawExamples.width(row)), row.stream());
        NpyHeader.write(out, type, shape.mapToLong(size -> size).toArray());
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
