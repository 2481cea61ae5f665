package grapevine.data;

import static grapevine.data.TableSources.and;
import static grapevine.data.TableSources.given;
import static grapevine.data.TableSources.plus;
import static grapevine.data.TableSources.selected;

import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.base.files.FileNames;
import grapevine.base.stored.Added;
import grapevine.base.stored.Inlined;
import grapevine.base.stored.StoredOrder;
import grapevine.base.stored.Transient;
import grapevine.data.io.Memory;
import grapevine.data.io.Reading;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.CellEdits.GapMark;
import grapevine.data.tables.CellEdits.Replacement;
import grapevine.data.tables.CellEdits.Rescaling;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.ColumnChoices;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.SettledDoubts.RowMatch;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.SplitChoices;
import grapevine.data.tables.TableChoices;
import grapevine.data.tables.TableCorrections;
import grapevine.data.tables.TableOptions;
import grapevine.data.tables.loading.FileChoices;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.data.tables.loading.SiteFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.apache.commons.io.IOUtils;

/**
 * A table of your own: a CSV, Excel, Parquet, JSON or ARFF file with one column of labels, and numbers, dates or words in the others.
 *
 * <pre>{@code
 *   new Csv(Path.of("penguins.csv"), "species").clients("island").leaveOut("year").fillMissing(true)
 * }</pre>
 *
 * <p>A fifth of the rows is for testing: those that a column marks, or else whole people, the latest rows of a series, or
 * random rows. Numbers are standardised with the mean and standard deviation of the training rows. Each word becomes a
 * feature: 1 in rows with this word, otherwise 0. The classes are the sorted labels. What can be read in two ways is
 * refused, with a call for each. In a cell, {@link #load} shows what was read, and its {@code notes()} list what the reader
 * did. A file that has changed is read again.
 *
 * @param file the file, or a folder with files for each client
 * @param label the name of the column of labels; null if there is none
 * @param seed of the split into training and test rows
 * @param target whether the labels are classes or numbers
 * @param test the test rows; null: a random fifth
 * @param window how several rows make an example; null if each is one
 * @param choices what the other methods have said about the columns, the cells and the test rows
 * @param fileChoices what they have said about the files
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
@StoredOrder(
        always = "file label seed words leaveOut fillMissing",
        then = "keep missing target clients test decimal dayFirst separator charset header columns skipLines quotes"
                + " sheet files pairs " + TableSources.LAST_STORED)
public record Csv(
        Path file,
        String label,
        long seed,
        @Added("\"AUTO\"") Target target,
        @Added Path test,
        @Added Window window,
        @Inlined TableChoices choices,
        @Inlined FileChoices fileChoices,
        @Transient ReaderRules rules)
        implements Source, RowWise {

    public Csv {
        rules = ReaderRules.orUsual(rules);
        Records.require(file != null, "Csv(file, label) needs a file and the name of a column, got null and " + label);
        Records.require(
                !file.toString().isEmpty(), "Csv(file, label) needs the name of a file or folder, got an empty one");
        Records.require(
                choices != null && fileChoices != null, "Csv needs its options, got null; write new Csv(file, label)");
        TableSources.check(label, target, window, test != null, choices);
    }

    /** Split with a seed. */
    public Csv(Path file, String label, long seed) {
        this(file, label, seed, Target.AUTO, null, null, TableChoices.NONE, FileChoices.NONE, null);
    }

    /** As {@link #Csv(Path, String, long)}, by the file's name: {@code new Csv("my.csv", "label", 1)}. */
    public Csv(String file, String label, long seed) {
        this(FileNames.path("Csv(file, label, seed)", file), label, seed);
    }

    /** Split with seed 0. */
    public Csv(Path file, String label) {
        this(file, label, 0);
    }

    /** As {@link #Csv(Path, String)}, by the file's name: {@code new Csv("my.csv", "label")}. */
    public Csv(String file, String label) {
        this(FileNames.path("Csv(file, label)", file), label);
    }

    /** A table without labels, for {@link #table}, for {@link #texts}, or for a trained model to predict. */
    public Csv(Path file) {
        this(file, null, 0);
    }

    /** As {@link #Csv(Path)}, by the file's name: {@code new Csv("results.csv")}. */
    public Csv(String file) {
        this(FileNames.path("Csv(file)", file));
    }

    /** Reads these columns as words exactly as written, even if they look like numbers or missing values: grades, or NA for Namibia. */
    public Csv words(String... columns) {
        return Change.inGroup(this, ColumnChoices::words)
                .to(and(choices.columns().words(), columns));
    }

    /** Ignores these columns, such as names. */
    public Csv leaveOut(String... columns) {
        return Change.inGroup(this, ColumnChoices::leaveOut)
                .to(and(choices.columns().leaveOut(), columns));
    }

    /**
     * Takes the features from these columns only, in the order of the table, and ignores the others. The label and the
     * columns of sites, times, groups and the split need not be named.
     *
     * @throws IllegalArgumentException if none is named, or one is left out
     */
    public Csv select(String... columns) {
        return Change.inGroup(this, ColumnChoices::select)
                .to(selected(choices.columns().select(), columns));
    }

    /**
     * Standardises the numbers and dates of each site with the mean and deviation of its own training rows, instead of
     * those of all sites. A missing number becomes the site's mean. Words and a target stay as they are.
     *
     * <p>Test rows and the new rows of a trained model must name one of these sites.
     *
     * <p>They name it in the column of {@code clients(column)}, in a column {@code site} if files named the sites, or
     * by the name of their file. A column with only one value at a site gets the deviation of all sites. A model file
     * holds the names, means and deviations of all sites.
     */
    public Csv scaleBySite(boolean own) {
        return Change.inGroup(this, ColumnChoices::scaleBySite).to(own);
    }

    /** Uses these columns as features, even if they look like row numbers or ids, repeat the label, or name the clients. */
    public Csv keep(String... columns) {
        return Change.inGroup(this, ColumnChoices::keep)
                .to(and(choices.columns().keep(), columns));
    }

    /** Replaces missing values by the mean or the most frequent word of their column in the training rows. */
    public Csv fillMissing(boolean fill) {
        return Change.inGroup(this, ColumnChoices::fillMissing).to(fill);
    }

    /** Further marks for a missing value, such as -999 or unknown. */
    public Csv missing(String... marks) {
        return Change.inGroup(this, CellFormat::missing).to(and(choices.format().missing(), marks));
    }

    /** Whether the labels are classes or numbers to predict. */
    public Csv target(Target target) {
        return Change.of(this, Csv::target).to(target);
    }

    /** One client for each value of this column, such as a hospital; see {@link ByClient}. */
    public Csv clients(String column) {
        return Change.inGroup(this, ColumnChoices::clients).to(given("clients(column)", column));
    }

    /**
     * The decimal mark. The other of point and comma then marks thousands.
     *
     * @throws IllegalArgumentException unless it is "." or ","
     */
    public Csv decimal(String mark) {
        return Change.inGroup(this, CellFormat::decimal).to(given("decimal(mark)", mark));
    }

    /**
     * Whether 01/02/2024 is in February.
     *
     * <p>Names of months must be English. A year of two digits must come last, and is read as 1969 to 2068. Months and
     * quarters such as {@code 2021-01} are dates, but categories if there are at most 100 of them and they repeat.
     * {@code 18:30} means hours and minutes. Durations are read in seconds from Parquet, and in days from Excel.
     */
    public Csv dayFirst(boolean first) {
        return Change.inGroup(this, CellFormat::dayFirst).to(first);
    }

    /**
     * Replaces cells of a column before anything else is read, such as {@code replace("smoker", "Y", "yes")}. A cell
     * changes at most once, so two calls can swap two codes.
     *
     * <p>It ignores letter case and takes 1.0 for 1, except in a column that you named with {@code words}. Test rows
     * and new rows are corrected in the same way. Their site is the one in the column of sites, or else the name of
     * their file.
     *
     * @param clients the sites whose rows change; none: all
     */
    public Csv replace(String column, String from, String to, String... clients) {
        return Change.inGroup(this, TableCorrections::replace)
                .to(plus(choices.corrections().replace(), new Replacement(column, from, to, and(List.of(), clients))));
    }

    /**
     * A mark for a missing value in one column, such as 0 where nothing was measured.
     *
     * @param clients the sites that use it; none: all
     */
    public Csv missingIn(String column, String mark, String... clients) {
        return Change.inGroup(this, TableCorrections::missingIn)
                .to(plus(choices.corrections().missingIn(), new GapMark(column, mark, and(List.of(), clients))));
    }

    /**
     * Multiplies the numbers of a column, such as {@code rescale("height", 0.01, "west")} for a site that uses centimetres.
     *
     * @param clients the sites whose rows change; none: all
     */
    public Csv rescale(String column, double factor, String... clients) {
        return rescale(column, factor, 0, clients);
    }

    /** Multiplies the numbers of a column and then adds an offset, as for degrees Fahrenheit. */
    public Csv rescale(String column, double factor, double offset, String... clients) {
        return Change.inGroup(this, TableCorrections::rescale)
                .to(plus(
                        choices.corrections().rescale(),
                        new Rescaling(column, factor, offset, and(List.of(), clients))));
    }

    /** Leaves out rows without a label. A note has their number. */
    public Csv dropUnlabelled(boolean drop) {
        return Change.inGroup(this, TableCorrections::dropUnlabelled).to(drop);
    }

    /** Leaves out the rows that have this cell in a column, such as {@code dropRows("region", "Total")}. A note has their lines. */
    public Csv dropRows(String column, String cell) {
        return Change.inGroup(this, TableCorrections::dropRows)
                .to(plus(choices.corrections().dropRows(), new RowMatch(column, cell)));
    }

    /**
     * Says that the cells of these columns mean what they say, where the reader would refuse them as doubtful: -999 is a
     * measurement, or one site really has other categories or far larger numbers.
     */
    public Csv asWritten(String... columns) {
        return Change.inGroup(this, TableCorrections::asWritten)
                .to(and(choices.corrections().asWritten(), columns));
    }

    /**
     * Tests on a random fifth of the rows, even if several rows belong to one person or neighbours in time are alike. The
     * scores then hold for further rows of the same people and the same period, and not for new ones.
     *
     * @throws IllegalArgumentException together with another choice of test rows, or a {@link Window}
     */
    public Csv holdOutRandom(boolean random) {
        return Change.inGroup(this, SplitChoices::holdOutRandom).to(random);
    }

    /**
     * Tests on the latest fifth of each client's rows, instead of a random fifth.
     *
     * @param columns of dates or numbers, such as "time" or "year", "month". They are no features unless you {@link #keep} them
     * @throws IllegalArgumentException together with test rows or {@link #holdOutGroups}
     */
    public Csv holdOutLatest(String... columns) {
        return Change.inGroup(this, SplitChoices::holdOutLatest).to(and(List.of(), columns));
    }

    /** Tests on the last fifth of each client's rows, for a series that is in order but has no column of time. */
    public Csv holdOutLastRows(boolean last) {
        return Change.inGroup(this, SplitChoices::holdOutLastRows).to(last);
    }

    /**
     * Tests on all rows of a random fifth of each client's groups, such as patients. The column is no feature unless you {@link #keep} it.
     *
     * @throws IllegalArgumentException together with test rows or {@link #holdOutLatest}
     */
    public Csv holdOutGroups(String column) {
        return Change.inGroup(this, SplitChoices::holdOutGroups).to(given("holdOutGroups(column)", column));
    }

    /**
     * Splits by a column of words such as train, val and test, instead of at random. Validation rows are for testing if
     * no others are, and are otherwise left out. The column is no feature unless you {@link #keep} it.
     *
     * <p>Other cells are refused, and {@code replace("fold", "0", "test")} says what they mean. With {@code
     * clients(column)}, each site keeps its own test rows. A site that has only test rows is no client, and then no
     * test row belongs to a client.
     *
     * @throws IllegalArgumentException together with another choice of test rows
     */
    public Csv splitBy(String column) {
        return Change.inGroup(this, SplitChoices::splitBy).to(given("splitBy(column)", column));
    }

    /** Makes each example from several consecutive rows. Unless you choose other test rows, they are the last fifth. */
    public Csv window(Window window) {
        return Change.of(this, Csv::window).to(given("window(window)", window));
    }

    /**
     * Chooses the files of a folder by patterns such as {@code *.txt}. A pattern with a slash reaches into subfolders,
     * each of which is a site.
     *
     * <p>By default, the folder's {@code .csv}, {@code .tsv} and {@code .data} files are read. If there are none, its
     * tables in other formats are read, or else those in its subfolders, three levels deep. Up to eight folders such as
     * {@code site=a} do not count as levels. Each site needs a file of its own; the sheets of a workbook are not sites.
     * {@code model.predict} takes one file, whose folders give it any column such as {@code site}.
     *
     * <p>Without patterns, the folder is refused if one of its other tables has most of the same columns, and is no
     * copy of a file that is read.
     *
     * <p>Folders such as {@code year=2023/site=a} give one table with these further columns.
     *
     * @throws IllegalArgumentException if a pattern is no glob
     */
    public Csv files(String... patterns) {
        return Change.inGroup(this, FileChoices::files).to(and(fileChoices.files(), patterns));
    }

    /**
     * Whether east_test.csv beside east_train.csv holds the test rows of the site east. If not, each file is a client.
     *
     * <p>The words train and training mark training rows, and test, testing and holdout mark test rows. Val, valid and
     * validation mark test rows if there are no others, and are otherwise left out. Beside training files, so do dev,
     * devel, eval and evaluation, while tests and heldout mark test rows. {@code train1} and {@code test1}, or {@code
     * trainA} and {@code testA}, belong to the client 1 or A. Folders such as {@code split=test} or {@code
     * is_test=true} mark what they say.
     *
     * <p>Names such as {@code part-00000}, {@code part.0.parquet} or {@code train-00000-of-00002} are shards of one
     * table. Shards of two exports are refused, and so are a table of which a shard is missing, and a single shard
     * that has others beside it. A file such as {@code test1.csv} is never trained on: if no name marks the training
     * files beside it, it is refused.
     */
    public Csv pairs(boolean pair) {
        return Change.inGroup(this, FileChoices::pairs).to(pair);
    }

    /**
     * Tests on this file, or on a folder with a file for each client, instead of on a random fifth.
     *
     * <p>Its columns are found by name, and it may be saved in another way than the training file. A word that the
     * training file lacks is encoded as zeros. A label that no training row has is refused, unless {@link #asWritten}
     * names the column of labels: its rows then count as errors.
     */
    public Csv test(Path file) {
        return Change.of(this, Csv::test).to(given("test(file)", file));
    }

    /** As {@link #test(Path)}, by the file's name: {@code test("test.csv")}. */
    public Csv test(String file) {
        return test(FileNames.path("test(file)", file));
    }

    /**
     * What stands between cells. A space stands for any run of spaces.
     *
     * @throws IllegalArgumentException if it has letters, digits, quotes or line ends
     */
    public Csv separator(String text) {
        return Change.inGroup(this, FileChoices::separator).to(given("separator(text)", text));
    }

    /**
     * The character encoding, such as windows-1251 or Shift_JIS.
     *
     * @throws IllegalArgumentException if Java does not know it
     */
    public Csv charset(String name) {
        return Change.inGroup(this, FileChoices::charset).to(given("charset(name)", name));
    }

    /** Whether the first row names the columns. If not, they are called "column 1", "column 2" and so on. */
    public Csv header(boolean present) {
        return Change.inGroup(this, FileChoices::header).to(present);
    }

    /** Names all columns of a file without a header. With {@code header(true)}, it replaces the names in the file. */
    public Csv columns(String... names) {
        return Change.inGroup(this, FileChoices::columns).to(and(List.of(), names));
    }

    /**
     * The number of lines above the table. All rows below its header are then data, even if they look like totals.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public Csv skipLines(int lines) {
        return Change.inGroup(this, FileChoices::skipLines).to(lines);
    }

    /** Whether quotes enclose cells. If not, they are text like any other character. */
    public Csv quotes(boolean enclose) {
        return Change.inGroup(this, FileChoices::quotes).to(enclose);
    }

    /** The sheet of an Excel workbook, by its name. */
    public Csv sheet(String name) {
        return Change.inGroup(this, FileChoices::sheet).to(given("sheet(name)", name));
    }

    /**
     * The texts in one column, instead of the other columns. Call it after all other options. For a language model, the
     * table needs no label: {@code new Csv("corpus.jsonl").clients("site").texts("text")}.
     *
     * <p>Copies of a text stay on one side of the split. An empty text is refused unless you call {@code
     * fillMissing(true)}. Without a pretrained model, a text becomes word counts, and a model that was trained on these
     * cannot encode new texts. {@code source.texts().train().get(0).text()} returns the first training text.
     *
     * @throws IllegalArgumentException if the column has another use, or the labels are numbers to predict
     */
    public CsvTexts texts(String column) {
        return new CsvTexts(this, column);
    }

    /**
     * Reads the file, or returns the data from memory.
     *
     * <p>Up to 99 lines of titles are skipped, as are a repeated header and empty rows and columns. Numbers may be
     * written as {@code 1 234}, {@code 1'234} or {@code (12)}, and {@code 12%} is 12. Frequent codes of one or two
     * letters that differ only in case, such as {@code Aa} and {@code AA}, stay apart.
     *
     * <p>A table has fewer than 100,000 clients, and a folder at most 200,000 files. Reading needs 8 bytes for each
     * cell and 4 for each feature, or the size of the text if that is more. A workbook may unpack to 100 times its size
     * or to 10 MB, and to 2 GB at most; it may have 1,000 sheets, and 65,536 characters in a cell. Parquet with 10,000
     * columns needs a heap of more than 512 MB, and Hadoop's LZ4 is not read. JSON may be nested 100 levels deep, and a
     * nested object gives columns such as {@code address.city}. A text in JSON or a line in ARFF may have 20 million
     * characters. A {@code .gz} file may unpack to 10 MB or to 250 times its size, and beyond 2 GB to 20 times its
     * size.
     *
     * <p>A row of units below the header is recognised, and a row named Total or Average is skipped
     * only if its numbers really are the sums or means of other rows. Codes that repeat and begin
     * with 0, such as 01067, are categories.
     *
     * <p>Copies of a record go to the same side of the split. Equal rows count as copies if they
     * have the same id, or so many equal digits that chance cannot explain it.
     *
     * @throws IllegalArgumentException with a line for each column that cannot be used, or if the table cannot fit
     * @throws java.io.UncheckedIOException if a file cannot be read
     */
    @Override
    public Dataset load() {
        Records.require(
                label != null,
                "training on " + file.getFileName() + " needs a column of labels, got none; use new Csv(file, label)");
        return Memory.recall(List.of(this, states()), this::read);
    }

    /**
     * The rows as a table of tablesaw, to plot, filter or join them.
     *
     * <pre>{@code
     *   Plot.of(new Csv("results.csv").table(), "round", "accuracy").colour("method")
     * }</pre>
     *
     * <p>Columns hold whole numbers, numbers, dates, times, truth values or texts, and a cell may be missing. Numbers
     * may be infinite and are printed with their unit, and times with a zone are converted to UTC. The files of a folder are joined by the names of
     * their columns, and a further column {@code file} tells them apart. The options for the format, for columns and for
     * corrections apply.
     *
     * @throws IllegalArgumentException with a line for each column that can be read in two ways
     * @throws java.io.UncheckedIOException if a file cannot be read
     */
    public tech.tablesaw.api.Table table() {
        return TableSources.withReader(
                options(),
                dialect(),
                rules,
                reader -> reader.readPlain(pairs(false).siteFiles()));
    }

    /** Changes whenever one of the files is written. */
    List<?> states() {
        return siteFiles().all().stream().map(Csv::state).toList();
    }

    SiteFiles siteFiles() {
        return new SiteFiles(file, test, fileChoices.files(), fileChoices.pairs(), rules);
    }

    /** Reads the file anew. */
    Dataset read() {
        return rules.reader() != null
                ? TableSources.dataset(this::named, rules.reader().read(file, options()))
                : TableSources.read(this::named, options(), dialect(), rules, reader -> reader.read(siteFiles()));
    }

    /** The split and the encoding with the checksum of the files from which they came. */
    SourceInputs named(SourceInputs inputs) {
        CRC32C sum = new CRC32C();
        for (Path one : siteFiles().all())
            try (InputStream in = new CheckedInputStream(Files.newInputStream(one), sum)) {
                IOUtils.consume(in);
            } catch (IOException e) {
                throw Reading.unreadable(one, e);
            }
        return inputs.of("Csv", Long.toHexString(sum.getValue()));
    }

    TableOptions options() {
        return TableSources.options(label, seed, target, window, choices, rules);
    }

    Dialect dialect() {
        return fileChoices.dialect();
    }

    @Override
    public Partition partition() {
        return choices.columns().clients() != null
                        || (Files.isDirectory(file) && siteFiles().namesSites())
                ? new ByClient()
                : new Iid();
    }

    /** Changes whenever the file is written. */
    static List<?> state(Path file) {
        try {
            return List.of(file.toAbsolutePath(), Files.size(file), Files.getLastModifiedTime(file));
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
    }
}
