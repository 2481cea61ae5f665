package grapevine.inference.models;

import static grapevine.base.Records.require;

import grapevine.data.formats.ImageFolderReader;
import grapevine.data.formats.LibSvmFile;
import grapevine.data.formats.NpzFile;
import grapevine.data.images.ImageEncoding;
import grapevine.data.io.Reading;
import grapevine.data.tables.Dialect;
import grapevine.inference.models.InputEncoding.Kind;
import java.io.File;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads new examples from files, with the reader that suits the model's training data. */
public final class InputFiles {
    private static final int CHUNK = 1 << 20; // pixels in memory at a time
    private static final Pattern NUMPY = Pattern.compile("(?i)\\.np[yz]$");
    private static final Pattern SEPARATOR = Pattern.compile("\\s*+,\\s*+|\\s++");

    private InputFiles() {}

    /**
     * Passes on the features of all examples, in one or more parts.
     *
     * @return the names of the images; empty for other files
     */
    public static List<String> read(InputEncoding input, Path file, Consumer<float[]> use) {
        input.requireRepeatable("predict(file)");
        require(
                Files.isRegularFile(file) || Files.isDirectory(file),
                "predict(file) needs a file, got none at " + file);
        boolean numpy = NUMPY.matcher(file.toString()).find();
        if (input.shape().size() == 3 && !numpy) return images(input, file, use);
        require(!Files.isDirectory(file), "predict(file) needs a file with " + input + ", got the folder " + file);
        use.accept(input.scale(features(input, file, numpy)));
        return List.of();
    }

    private static float[] features(InputEncoding input, Path file, boolean numpy) {
        if (input.kind() == Kind.TABLE) return input.rows("predict(file)").read(file, Dialect.AUTO).features;
        if (numpy) return NpzFile.features(file, input.shape(), input.kind() == Kind.IMAGE);
        if (input.kind() == Kind.LIBSVM) return LibSvmFile.read(file).dense(input.width(), input.firstIndex());
        return numbers(file, input.width());
    }

    private static List<String> images(InputEncoding input, Path place, Consumer<float[]> use) {
        require(
                input.kind() == Kind.IMAGE,
                "predict(file) needs a model trained on pixels in [0, 1], got one for other numbers; scale the image as"
                        + " they were and call predict(new double[] {...})");
        ImageEncoding encoding = ImageEncoding.of(input.shape());
        boolean folder = Files.isDirectory(place);
        List<Path> images = ImageFolderReader.toPredict("predict(file)", place);
        int step = Math.max(1, CHUNK / input.width());
        for (int from = 0; from < images.size(); from += step) {
            List<Path> some = images.subList(from, Math.min(images.size(), from + step));
            use.accept(input.scale(joined(some.stream().map(encoding::encode).toList(), input.width())));
        }
        return images.stream()
                .map(image -> folder ? place.relativize(image) : image.getFileName())
                .map(name -> name.toString().replace(File.separatorChar, '/'))
                .toList();
    }

    /** Features without names are known only by their position, so no other column is allowed. An empty line is a row only if rows have one number. */
    private static float[] numbers(Path file, int width) {
        List<String> pandasHeader =
                IntStream.range(0, width).mapToObj(Integer::toString).toList();
        List<float[]> rows = new ArrayList<>();

        BitSet filled = new BitSet();
        Reading.lines(file, (line, text) -> {
            filled.set(line);
            List<String> cells = List.of(SEPARATOR.split(text.strip(), -1));
            if (cells.size() != width)
                throw Reading.bad(
                        file,
                        line,
                        width + " numbers between commas or spaces, and no label or index",
                        cells.size() + " cells");
            boolean header = line == 1
                    && ((width > 2 && cells.equals(pandasHeader))
                            || cells.stream().allMatch(cell -> Float.isNaN(Reading.parse(cell))));
            if (header) return;
            float[] row = new float[width];
            for (int c = 0; c < width; c++) row[c] = Reading.number(file, line, "column " + (c + 1), cells.get(c));
            rows.add(row);
        });
        require(!rows.isEmpty(), file.getFileName() + " needs at least 1 row, got none");
        int empty = filled.nextClearBit(filled.nextSetBit(0));
        if (width == 1 && empty < filled.length()) throw Reading.bad(file, empty, "a number", "none");
        return joined(rows, width);
    }

    private static float[] joined(List<float[]> rows, int width) {
        FloatBuffer all = FloatBuffer.allocate(Math.multiplyExact(rows.size(), width));
        rows.forEach(all::put);
        return all.array();
    }
}
