package grapevine.data;

import grapevine.data.io.PublishedFiles;
import grapevine.data.io.Reading;
import grapevine.data.io.Remote;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * MNIST or a data set like it: 28 x 28 gray pixels in ten classes, in four files of the idx format.
 *
 * @param name the name of the data set in charts and errors
 * @param folder its subfolder of the data folder
 * @param terms its licence, in a few words
 * @param sums the MD5 checksums of the four packed files: training images, training labels, test images, test labels
 * @param addresses where the files are
 */
record Idx(String name, String folder, String terms, List<String> sums, String... addresses) {
    static final List<Integer> SHAPE = List.of(1, 28, 28);
    private static final int IMAGES = 2051, LABELS = 2049, SIDE = 28; // the first two are magic numbers
    private static final List<String> FILES = List.of(
            "train-images-idx3-ubyte", "train-labels-idx1-ubyte", "t10k-images-idx3-ubyte", "t10k-labels-idx1-ubyte");

    Dataset load(List<String> classes) {
        Samples train = samples("train", sums.get(0), sums.get(1)), test = samples("t10k", sums.get(2), sums.get(3));
        return new Dataset(name, SHAPE, classes, train, test);
    }

    /** See {@link PublishedFiles#compare}. */
    List<String> deviations() {
        Map<String, String> checksums = new HashMap<>();
        for (int k = 0; k < FILES.size(); k++) checksums.put(FILES.get(k) + ".gz", "MD5:" + sums.get(k));
        return PublishedFiles.compare(DataFolder.path(), folder, checksums);
    }

    private Samples samples(String part, String imageSum, String labelSum) {
        ByteBuffer images = read(part + "-images-idx3-ubyte", imageSum, IMAGES, SIDE, SIDE);
        ByteBuffer labels = read(part + "-labels-idx1-ubyte", labelSum, LABELS);
        int[] classes = new int[labels.remaining()];
        for (int i = 0; i < classes.length; i++) classes[i] = labels.get() & 0xFF;
        return new Samples(pixels(images), classes);
    }

    /** Bytes 0..255 as numbers 0..1. */
    static float[] pixels(ByteBuffer bytes) {
        float[] pixels = new float[bytes.remaining()];
        for (int p = 0; p < pixels.length; p++) pixels[p] = (bytes.get() & 0xFF) / 255f;
        return pixels;
    }

    /** If the download fails, the error names the other missing files too. */
    private Path fetch(String file, Remote remote) {
        try {
            return DataFolder.fetch(folder + "/" + file, remote);
        } catch (UncheckedIOException failed) {
            List<String> others = FILES.stream()
                    .filter(other -> !other.equals(file)
                            && DataFolder.find(folder + "/" + other).isEmpty())
                    .map(other -> other + ".gz")
                    .toList();
            if (others.isEmpty()) throw failed;
            throw new UncheckedIOException(
                    failed.getMessage() + "; likewise " + String.join(", ", others), failed.getCause());
        }
    }

    /** The records of a file, after its header: a number for the kind of file, their count, and the shape of each. */
    private ByteBuffer read(String file, String sum, int kind, int... shape) {
        String[] urls =
                Arrays.stream(addresses).map(address -> address + file + ".gz").toArray(String[]::new);
        Path path = fetch(file, new Remote(name, terms, "MD5:" + sum, 50, urls));
        ByteBuffer bytes = ByteBuffer.wrap(Reading.bytes(path));
        int[] header = new int[Math.min(2 + shape.length, bytes.remaining() / Integer.BYTES)];
        for (int k = 0; k < header.length; k++) header[k] = bytes.getInt();
        long count = header.length < 2 ? 0 : header[1],
                size = Arrays.stream(shape).reduce(1, (a, b) -> a * b);
        boolean whole = count > 0
                && header[0] == kind
                && Arrays.equals(shape, Arrays.copyOfRange(header, 2, header.length))
                && bytes.remaining() == count * size;
        if (whole) return bytes;
        throw new IllegalArgumentException(
                path.getFileName() + " needs the header [" + kind + ", n" + ", 28".repeat(shape.length)
                        + "] and n x " + size + " bytes, got " + Arrays.toString(header) + " and " + bytes.remaining()
                        + " bytes; delete it and load again");
    }
}
