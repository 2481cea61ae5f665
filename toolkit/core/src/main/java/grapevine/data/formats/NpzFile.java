package grapevine.data.formats;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.base.files.LfsPointer;
import grapevine.data.io.Reading;
import grapevine.data.labels.LabelRows;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.io.function.IOFunction;
import org.apache.commons.io.input.ChecksumInputStream;

/** Finds features and labels among the arrays of an .npz file, by the names that are usual in Python. */
public final class NpzFile {
    private static final String X = "x|data|features|images?|inputs", Y = "y|labels?|targets?";
    private static final String TOKENS = "input_ids|tokens", MASKS = "masks?"; // if there is none of those
    private static final String ENDING = ".npy", PICKLE = "\\x80[\\x02-\\x05]";

    private final Path file;
    private final Consumer<String> notes;
    private final List<String> names;
    private final Set<String> used = new HashSet<>();
    private Boolean scaled;

    interface ArrayUse<T> {
        T apply(NpyReader array) throws IOException;
    }

    /** Lists the arrays of a file; guesses go to {@code notes}. */
    public NpzFile(Path file, Consumer<String> notes) {
        this.file = file;
        this.notes = notes;
        refuseOtherFormats();
        names = isSingleArray() ? List.of("arr_0") : entries();
    }

    private void refuseOtherFormats() {
        try (InputStream in = Files.newInputStream(file)) {
            LfsPointer.refuse(file);
            require(
                    !new String(in.readNBytes(2), StandardCharsets.ISO_8859_1).matches(PICKLE),
                    file.getFileName() + " needs to be a file that NumPy saved, got " + NpyReader.PICKLED);
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
    }

    private boolean isSingleArray() {
        return file.toString().endsWith(ENDING);
    }

    private List<String> entries() {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(ENDING))
                    .map(name -> name.substring(0, name.length() - ENDING.length()))
                    .toList();
        } catch (ZipException | EOFException e) {
            throw damaged(e);
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
    }

    /**
     * New examples in an .npz or .npy file, prepared like training examples of this shape.
     *
     * @param pixels whether those were in [0, 1], so that uint8 is divided by 255
     */
    public static float[] features(Path file, List<Integer> shape, boolean pixels) {
        NpzFile npz = new NpzFile(file, note -> {});
        String name = npz.names.size() == 1
                ? npz.names.get(0)
                : npz.find(part(X, "test"))
                        .or(() -> npz.find(X + "|arr_0"))
                        .or(() -> npz.find(part(TOKENS, "test")))
                        .or(() -> npz.find(TOKENS))
                        .orElseThrow(() -> npz.missing("an array x_test or x", ""));
        return npz.read(name, array -> {
            List<Integer> stored = exampleShape(array);
            boolean arranged = ImageLayout.shape(stored).equals(shape);
            if (!arranged && stored.equals(shape) && shape.size() == 2) return array.floats(); // sequences
            if (!arranged && !stored.equals(List.of(RawExamples.width(shape))))
                throw array.error("examples of the shape " + shape, stored.toString());
            return npz.prepared(array, pixels);
        });
    }

    /**
     * The training examples and, if there are any, the test examples: of the chosen arrays, or of the usual ones.
     *
     * @param sequences whether examples of two axes stay as they are, instead of being images
     */
    public List<RawExamples> examples(List<String> chosen, boolean sequences) {
        List<String> arrays = chosen.isEmpty() ? usualArrays() : chosen;
        List<RawExamples> parts = new ArrayList<>();
        for (int k = 0; k < arrays.size(); k += 2) parts.add(pair(arrays.get(k), arrays.get(k + 1), sequences));
        return parts;
    }

    /** The labels, if examples of the shape (T) or (T, d) have T numbers each, and T > 1. */
    public Optional<LabelRows> labelPerStep(List<String> chosen) {
        List<String> arrays = chosen.isEmpty() ? usualArrays() : chosen;
        List<Integer> example = read(arrays.get(0), NpzFile::exampleShape);
        if (example.isEmpty() || example.size() > 2 || example.get(0) == 1) return Optional.empty();
        List<double[]> parts = new ArrayList<>();
        for (int k = 1; k < arrays.size(); k += 2) {
            if (!read(arrays.get(k), y -> !y.hasWords() && labelShape(y).equals(example.subList(0, 1))))
                return Optional.empty();
            parts.add(read(arrays.get(k), NpyReader::doubles));
        }
        return Optional.of(new LabelRows(parts, example.get(0)));
    }

    /** The names of the labels 0, 1, ..., if an array has them. */
    public List<String> classes() {
        return find("classes|class_names|target_names")
                .filter(name -> !used.contains(name))
                .map(name -> read(name, array -> array.hasWords() ? array.words() : List.<String>of()))
                .orElse(List.of());
    }

    /** The arrays that have not been read. */
    public List<String> unused() {
        return names.stream().filter(name -> !used.contains(name)).toList();
    }

    private List<String> usualArrays() {
        if (names.equals(List.of("arr_0", "arr_1"))) return names;
        String remedy = "; name them with arrays(x, y) or arrays(x, y, xTest, yTest)";
        List<String> arrays = new ArrayList<>(), roles = List.of(role(X, TOKENS), role(Y, MASKS));
        for (String role : roles)
            arrays.add(find(part(role, "train"))
                    .or(() -> find(role))
                    .orElseThrow(() -> missing("the arrays x and y, or x_train and y_train", remedy)));
        for (String part : List.of("test", "val|valid|validation")) {
            List<String> both = roles.stream()
                    .flatMap(role -> find(part(role, part)).stream())
                    .toList();
            if (both.size() < 2) continue;
            if (!part.equals("test")) notes.accept(both.get(0) + " is for testing; arrays(x, y) leaves it out");
            arrays.addAll(both);
            break;
        }
        return arrays;
    }

    private String role(String usual, String other) {
        return find(part(usual, "train")).or(() -> find(usual)).isPresent() ? usual : other;
    }

    private static String part(String role, String part) {
        return "(" + role + ")_?(" + part + ")|(" + part + ")_?(" + role + ")";
    }

    private Optional<String> find(String pattern) {
        List<String> found =
                names.stream().filter(name -> name.matches("(?i)" + pattern)).toList();
        require(
                found.size() <= 1,
                file.getFileName() + " needs one of the arrays " + Quoted.of(String.join(", ", found))
                        + ", got all; choose with arrays(x, y)");
        return found.stream().findFirst();
    }

    private RawExamples pair(String x, String y, boolean sequences) {
        List<Integer> stored = read(x, NpzFile::exampleShape), shape = sequences ? stored : ImageLayout.shape(stored);
        float[] features = read(x, array -> sequences ? array.floats() : prepared(array, shape.size() == 3));
        int size = features.length / RawExamples.width(shape);
        return read(y, array -> {
            List<Integer> row = labelShape(array);
            if (array.shape().get(0) != size || (array.hasWords() && RawExamples.width(row) > 1))
                throw array.error("a label for each of the " + size + " rows of " + x, "the shape " + array.shape());
            if (row.size() > 1)
                return new RawExamples(
                        shape, features, new double[0], List.of(), new int[0], NpzMasks.read(array, row, shape));
            return array.hasWords()
                    ? new RawExamples(shape, features, new double[0], array.words(), new int[0])
                    : new RawExamples(shape, features, array.doubles(), List.of(), new int[0]);
        });
    }

    /** The shape of an example's labels, without a last or first axis of one entry. */
    private static List<Integer> labelShape(NpyReader array) {
        List<Integer> row = exampleShape(array);
        if (row.size() > 1 && row.get(row.size() - 1) == 1) return row.subList(0, row.size() - 1);
        return row.size() == 3 && row.get(0) == 1 ? row.subList(1, 3) : row;
    }

    private static List<Integer> exampleShape(NpyReader array) {
        return array.shape().subList(1, array.shape().size());
    }

    private float[] prepared(NpyReader array, boolean images) throws IOException {
        boolean bytes = images && array.hasBytes();
        if (scaled != null && scaled != bytes)
            throw array.error("the type of the training images", "uint8 in only one of the two");
        scaled = bytes;
        float[] features = array.floats();
        ImageLayout.arrange(exampleShape(array), features, notes);
        if (bytes) {
            for (int k = 0; k < features.length; k++) features[k] /= 255;
            notes.accept("uint8 pixels are divided by 255; floats would stay as they are");
        }
        return features;
    }

    <T> T read(String name, ArrayUse<T> use) {
        if (!names.contains(name)) throw missing("an array " + Quoted.of(name), "");
        used.add(name);
        return open(name, in -> use.apply(new NpyReader(place(name), in)));
    }

    private String place(String name) {
        return Quoted.of(name) + " in " + file.getFileName();
    }

    private <T> T open(String name, IOFunction<InputStream, T> use) {
        try (ZipFile zip = isSingleArray() ? null : new ZipFile(file.toFile());
                InputStream in = zip == null ? Files.newInputStream(file) : checked(zip, zip.getEntry(name + ENDING))) {
            return use.apply(in);
        } catch (IOException e) {
            throw Files.isReadable(file) ? damaged(e) : Reading.unreadable(file, e);
        }
    }

    private static InputStream checked(ZipFile zip, ZipEntry entry) throws IOException {
        return ChecksumInputStream.builder()
                .setInputStream(zip.getInputStream(entry))
                .setChecksum(new CRC32())
                .setExpectedChecksumValue(entry.getCrc())
                .get();
    }

    /** A remedy that chooses other arrays is given only if two of them can be read. */
    private IllegalArgumentException missing(String needs, String remedy) {
        List<String> pickled = names.stream()
                .filter(name -> open(name, in -> NpyReader.isPickled(place(name), in)))
                .toList();
        return new IllegalArgumentException(file.getFileName() + " needs " + needs + ", got "
                + (names.isEmpty() ? "none" : Quoted.of(String.join(", ", names)))
                + (pickled.isEmpty() || names.size() - pickled.size() >= 2 ? remedy : "")
                + (pickled.isEmpty() ? "" : "; " + Quoted.of(pickled.get(0)) + " holds " + NpyReader.PICKLED));
    }

    private IllegalArgumentException damaged(IOException cause) {
        return new IllegalArgumentException(
                file.getFileName() + " needs to be a file that NumPy saved, got a damaged one or something else",
                cause);
    }
}
