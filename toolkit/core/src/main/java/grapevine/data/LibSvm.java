package grapevine.data;

import grapevine.base.Records;
import grapevine.base.files.FileNames;
import grapevine.base.stored.Added;
import grapevine.base.stored.Transient;
import grapevine.data.formats.FileTree;
import grapevine.data.formats.LibSvmFile;
import grapevine.data.formats.RawExamples;
import grapevine.data.io.Memory;
import grapevine.data.io.MissingDownload;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.loading.ReaderRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A table in the sparse format of LIBSVM, {@code label index:value index:value ...}, indices from 1 or 0: a9a, w8a
 * and what scikit-learn's {@code dump_svmlight_file} writes.
 *
 * <p>Features stay as they are, since these files are already scaled. Labels, in ascending order, become the classes
 * from 0, unless they are numbers to predict. Without a test file, a random fifth of the rows is for testing.
 *
 * <p>Chang and Lin: LIBSVM Data, <a href="https://www.csie.ntu.edu.tw/~cjlin/libsvmtools/datasets/">data sets page</a>.
 *
 * <p>Indices count from 0 if either file has that index, or if scikit-learn's header says so. Comments and {@code qid}
 * are ignored.
 *
 * @param train the file of the training rows, original or gzip'ed; a relative path may also start in the data folder
 * @param test the file of the test rows, if there is one
 * @param seed of the split into training and test rows, if there is no test file
 * @param target what the labels mean
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
public record LibSvm(
        Path train, Optional<Path> test, long seed, @Added("\"AUTO\"") Target target, @Transient ReaderRules rules)
        implements Source, RowWise {

    private static final String PAGE = "https://www.csie.ntu.edu.tw/~cjlin/libsvmtools/datasets/";

    public LibSvm {
        rules = ReaderRules.orUsual(rules);
        if (train == null || test == null)
            throw new IllegalArgumentException("LibSvm(train, test) needs files, got " + train + " and " + test);
        Records.require(target != null, "target(target) needs a target, got null");
    }

    /** With a test file, or with the seed of a split. */
    public LibSvm(Path train, Optional<Path> test, long seed) {
        this(train, test, seed, Target.AUTO, null);
    }

    /** With a test file. */
    public LibSvm(Path train, Path test) {
        this(train, Optional.ofNullable(test), 0);
    }

    /** As {@link #LibSvm(Path, Path)}, by the files' names: {@code new LibSvm("train.svm", "test.svm")}. */
    public LibSvm(String train, String test) {
        this(FileNames.path("LibSvm(train, test)", train), FileNames.path("LibSvm(train, test)", test));
    }

    /** With a fifth of the rows for testing, drawn with seed 0. */
    public LibSvm(Path file) {
        this(file, Optional.empty(), 0);
    }

    /** As {@link #LibSvm(Path)}, by the file's name: {@code new LibSvm("train.svm")}. */
    public LibSvm(String file) {
        this(FileNames.path("LibSvm(file)", file));
    }

    /** a9a: does an adult earn over 50,000 dollars? 32,561 + 16,281 rows, 123 binary features. */
    public static LibSvm a9a() {
        return new LibSvm(Path.of("tabular/a9a"), Path.of("tabular/a9a.t"));
    }

    /** w8a: does a web page belong to a category? 49,749 rows, a fifth for testing; 300 binary features. */
    public static LibSvm w8a() {
        return new LibSvm(Path.of("tabular/w8a"));
    }

    /** Says whether the labels are classes or numbers to predict. */
    public LibSvm target(Target target) {
        return new LibSvm(train, test, seed, target, rules);
    }

    @Override
    public Dataset load() {
        List<Path> files =
                Stream.concat(Stream.of(train), test.stream()).map(LibSvm::find).toList();
        return Memory.recall(List.of(this, FileTree.state(files)), () -> read(files));
    }

    private Dataset read(List<Path> files) {
        List<LibSvmFile> parts = files.stream().map(LibSvmFile::read).toList();
        int first = parts.stream().mapToInt(LibSvmFile::firstIndex).min().orElseThrow();
        int width = parts.stream().mapToInt(LibSvmFile::lastIndex).max().orElseThrow() + 1 - first;
        String name = train.getFileName().toString().replaceFirst("\\.gz$", "");
        Records.require(width > 0, name + " needs at least 1 feature, got none");
        RawExamples.requireMemory(
                name, parts.stream().mapToLong(LibSvmFile::size).sum(), width);
        DatasetBuilder builder = new DatasetBuilder(this, name, target, seed, rules);
        if (parts.stream().anyMatch(LibSvmFile::hasQueries)) builder.note("qid is not used");
        if (parts.stream().anyMatch(part -> part.firstIndex() != first))
            builder.note("only one of the two files has the index 0; both are read as counting from 0");
        Dataset data = builder.build(
                parts.stream().map(part -> part.examples(width, first)).toList());
        if (test.isPresent() && !data.numeric()) DatasetBuilder.requireTrained(data, files.get(1));
        return new Dataset(
                name,
                data.shape(),
                data.classes(),
                data.train(),
                data.test(),
                data.metadata().with(Metadata::firstIndex).to(first));
    }

    private static Path find(Path file) {
        return Files.isRegularFile(file)
                ? file
                : DataFolder.find(file.toString())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "LibSvm needs the file " + file + ", got none here or in " + DataFolder.path()
                                        + "; fetch it from " + PAGE + " and put it there",
                                new MissingDownload(file.toString())));
    }
}
