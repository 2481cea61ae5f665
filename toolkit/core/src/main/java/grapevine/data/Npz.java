package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.base.files.FileNames;
import grapevine.base.files.WholeFile;
import grapevine.base.stored.Added;
import grapevine.base.stored.Transient;
import grapevine.data.formats.FileTree;
import grapevine.data.formats.NpzFile;
import grapevine.data.formats.NpzWriter;
import grapevine.data.formats.RawExamples;
import grapevine.data.io.Memory;
import grapevine.data.labels.LabelRows;
import grapevine.data.labels.LabelSpace;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.loading.ReaderRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Arrays that NumPy saved: {@code np.savez("own.npz", x=x, y=y)}, or with {@code x_train, y_train, x_test, y_test}.
 *
 * <pre>{@code
 *   Experiment.ring(8).data(new Npz(Path.of("own.npz")))
 * }</pre>
 *
 * <p>The labels of an example are a class, numbers to predict, 0 or 1 for each of several labels, a class for each of its
 * tokens with -100 for padding, or a mask.
 *
 * <p>Features stay as they are, except that images get their channels first, and uint8 images are divided by 255.
 * Without test arrays, a random fifth is for testing. A file that has changed is read again.
 *
 * <p>Features are found under the names {@code x}, {@code data}, {@code features}, {@code images}, {@code inputs},
 * {@code input_ids} or {@code tokens}, or as the first of two unnamed arrays. Labels are {@code y}, {@code label},
 * {@code labels}, {@code target} or {@code mask}, the last two also in the plural. These names may have {@code train},
 * {@code test} or {@code val} in them. An array of strings named {@code classes}, {@code class_names} or {@code
 * target_names} names the classes. Pickled objects, sparse matrices and NaN are refused.
 *
 * <p>The channels of images are taken to be last if the last axis has 1, 3 or 4 entries, and the second axis has
 * neither 1 nor 3. An exported model in the shape of the examples gets them with the file's own axes, and so does a
 * block that begins with {@code Conv1d} or a recurrent layer.
 *
 * <p>There may be 10,000 labels for each example, or 300,000 classes of tokens. Tags of tokens that are only 0 and 1
 * need {@code target(Target.CLASSES)}. Masks hold 0 and 1, or 0 and 255.
 *
 * @param file the .npz file
 * @param arrays the names of the features and labels, and perhaps of those for testing; empty: the usual names
 * @param target what the labels mean
 * @param seed of the split, if there are no test arrays
 * @param padding the label of tokens that are padding, besides -100 and -1; null: none was named
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
public record Npz(
        Path file, List<String> arrays, Target target, long seed, @Added Integer padding, @Transient ReaderRules rules)
        implements Source, RowWise {

    /**
     * Checks the values; the file is read by {@link #load}.
     *
     * @throws IllegalArgumentException if one is null, or the arrays are not one or two pairs
     */
    public Npz {
        rules = ReaderRules.orUsual(rules);
        require(file != null, "Npz(file) needs a file, got null");
        require(target != null, "target(target) needs a target, got null");
        require(
                arrays != null
                        && arrays.stream().allMatch(Objects::nonNull)
                        && Set.of(0, 2, 4).contains(arrays.size()),
                "arrays(names) needs x and y, or x, y, xTest and yTest, got " + Quoted.of(String.valueOf(arrays)));
        arrays = List.copyOf(arrays);
    }

    /** With the usual names of arrays. */
    public Npz(Path file) {
        this(file, List.of(), Target.AUTO, 0, null, null);
    }

    /** As {@link #Npz(Path)}, by the file's name: {@code new Npz("own.npz")}. */
    public Npz(String file) {
        this(FileNames.path("Npz(file)", file));
    }

    /** Reads only these arrays: features and labels, then perhaps test features and test labels. */
    public Npz arrays(String... names) {
        return new Npz(file, names == null ? null : Arrays.asList(names), target, seed, padding, rules);
    }

    /** Says whether the labels are classes or numbers to predict. */
    public Npz target(Target target) {
        return new Npz(file, arrays, target, seed, padding, rules);
    }

    /** Draws another fifth for testing. */
    public Npz seed(long seed) {
        return new Npz(file, arrays, target, seed, padding, rules);
    }

    /**
     * Names the label of tokens that count in no loss and no score. You need it if a class stands only at the start or
     * end of rows: {@code padding(0)} says that the class 0 is padding, and {@code padding(-100)} that no class is.
     */
    public Npz padding(int label) {
        return new Npz(file, arrays, target, seed, label, rules);
    }

    @Override
    public Dataset load() {
        return Memory.recall(List.of(this, FileTree.state(List.of(file))), this::read);
    }

    private Dataset read() {
        DatasetBuilder builder = new DatasetBuilder(this, FileTree.name(file), target, seed, rules);
        NpzFile npz = new NpzFile(file, builder::note);
        boolean tokens = npz.labelPerStep(arrays).filter(this::areTokens).isPresent();
        require(tokens || padding == null, "padding(label) needs a class per token, got other labels; leave it out");
        if (tokens) builder.perToken();
        List<RawExamples> parts = npz.examples(arrays, tokens);
        if (tokens) {
            LabelRows rows = new LabelRows(
                    parts.stream().map(RawExamples::numbers).toList(),
                    parts.get(0).shape().get(0));
            if (padding != null) rows.markPadding(padding);
            else if (!rules.lenient()) rows.requireNoFiller(FileTree.name(file));
        }
        if (arrays.isEmpty()) {
            builder.nameClasses(npz.classes());
            if (!npz.unused().isEmpty())
                builder.note("not used: " + Quoted.of(String.join(", ", npz.unused()))
                        + "; arrays(x, y, xTest, yTest) chooses others");
        }
        return builder.build(parts);
    }

    /** Rows of 0 and 1 are several labels, unless the user says that they are classes. */
    private boolean areTokens(LabelRows rows) {
        return target != Target.NUMBER
                && rows.classes()
                && !rows.oneHot()
                && (target == Target.CLASSES || !rows.binary());
    }

    /**
     * Writes any data set as its models see it, as {@code x_train, y_train, x_test, y_test} and {@code classes}. The
     * indices of an {@link IndexPartition} are rows of {@code x_train}.
     *
     * @return the file, which is written completely or not at all
     * @throws UncheckedIOException if it cannot be written
     */
    public static Path write(Dataset data, Path file) {
        require(data != null && file != null, "Npz.write(data, file) needs a data set and a file, got null");
        try {
            WholeFile.write(file, beside -> {
                try (NpzWriter npz = new NpzWriter(beside)) {
                    writePart(npz, "train", data, data.train());
                    writePart(npz, "test", data, data.test());
                    LabelSpace space = data.metadata().labelSpace();
                    if (!data.numeric() && !data.masked())
                        npz.words("classes", space == null ? data.classes() : space.names());
                }
            });
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Npz.write(data, file) needs a place that can be written, got " + file + ": " + e, e);
        }
    }

    /** As {@link #write(Dataset, Path)}, by the file's name: {@code write(data, "own.npz")}. */
    public static Path write(Dataset data, String file) {
        return write(data, FileNames.path("write(data, file)", file));
    }

    private static void writePart(NpzWriter npz, String part, Dataset data, Samples samples) throws IOException {
        npz.floats("x_" + part, data.shape(), samples.features());
        if (data.masked()) npz.bytes("y_" + part, data.shape().subList(1, 3), samples.masks());
        else if (samples.targetWidth() > 0) npz.floats("y_" + part, List.of(samples.targetWidth()), samples.targets());
        else npz.integers("y_" + part, samples.labels());
    }
}
