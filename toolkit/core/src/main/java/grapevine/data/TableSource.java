package grapevine.data;

import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.Transient;
import grapevine.data.io.Memory;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.CellEdits;
import grapevine.data.tables.CellEdits.GapMark;
import grapevine.data.tables.CellEdits.Replacement;
import grapevine.data.tables.CellEdits.Rescaling;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.MemoryTable;
import grapevine.data.tables.RowChoices;
import grapevine.data.tables.SettledDoubts;
import grapevine.data.tables.SettledDoubts.RowMatch;
import grapevine.data.tables.TableOptions;
import grapevine.data.tables.loading.ReaderRules;
import java.util.Arrays;
import java.util.List;
import tech.tablesaw.api.Table;

/**
 * A tablesaw table of your own, read by the same rules as a {@link Csv}.
 *
 * <pre>{@code
 *   new TableSource(table, "species").clients("island").fillMissing(true)
 * }</pre>
 *
 * <p>A saved run does not contain the table: make the experiment again and call {@code experiment.resume(path)}.
 *
 * @param table a copy of the rows
 * @param label the name of the column of labels; null if there is none
 * @param seed of the split into training and test rows
 * @param words columns of words, even if they look like numbers or missing values
 * @param leaveOut columns that are not used
 * @param fillMissing whether features may be missing: empty fields, NA, N/A, NaN, null, ? and the like
 * @param keep columns that are features, even if they look like row numbers
 * @param missing further marks for a missing value
 * @param target whether the labels are classes or numbers
 * @param clients the column that names the client of each row, or null
 * @param test the test rows; null: a random fifth
 * @param decimal the decimal mark; null: inferred
 * @param dayFirst the order of day and month; null: inferred
 * @param replace cells that are replaced
 * @param missingIn marks for a missing value in single columns
 * @param rescale numbers that are converted to another unit
 * @param dropUnlabelled whether rows without a label are left out
 * @param holdOutLatest the columns of time, if the latest rows are for testing; otherwise empty
 * @param holdOutLastRows whether the last rows of the table are for testing
 * @param holdOutGroups the column whose values are held out whole, or null
 * @param window how several rows make an example; null if each is one
 * @param splitBy the column that marks training and test rows, or null
 * @param select the only columns that may be features; empty: all
 * @param scaleBySite whether each site's numbers are standardised by its own training rows
 * @param asWritten columns whose cells mean what they say, however odd they look
 * @param dropRows rows that are left out
 * @param holdOutRandom whether the test rows are drawn one by one, even if rows belong to people or follow each other in time
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
public record TableSource(
        MemoryTable table,
        String label,
        long seed,
        List<String> words,
        List<String> leaveOut,
        boolean fillMissing,
        List<String> keep,
        List<String> missing,
        Target target,
        String clients,
        MemoryTable test,
        String decimal,
        Boolean dayFirst,
        @Added("[]") List<Replacement> replace,
        @Added("[]") List<GapMark> missingIn,
        @Added("[]") List<Rescaling> rescale,
        @Added("false") boolean dropUnlabelled,
        @Added("[]") List<String> holdOutLatest,
        @Added("false") boolean holdOutLastRows,
        @Added String holdOutGroups,
        @Added Window window,
        @Added String splitBy,
        @Added("[]") List<String> select,
        @Added("false") boolean scaleBySite,
        @Added("[]") List<String> asWritten,
        @Added("[]") List<RowMatch> dropRows,
        @Added("false") boolean holdOutRandom,
        @Transient ReaderRules rules)
        implements Source, RowWise {

    public TableSource {
        rules = ReaderRules.orUsual(rules);
        TableSources.given("TableSource(table)", table);
        words = TableSources.names("words", words);
        leaveOut = TableSources.names("leaveOut", leaveOut);
        keep = TableSources.names("keep", keep);
        select = TableSources.names("select", select);
        missing = new CellFormat(decimal, dayFirst, missing).missing();
        TableSources.given("target(target)", target);
        TableOptions.check(label, leaveOut, keep, select, clients);
        CellEdits edits = new CellEdits(replace, missingIn, rescale);
        replace = edits.replacements();
        missingIn = edits.gaps();
        rescale = edits.rescalings();
        holdOutLatest = TableSources.names("holdOutLatest", holdOutLatest);
        RowChoices rows = TableSources.rows(holdOutLatest, holdOutLastRows, holdOutGroups, window, splitBy);
        rows.check(label, test != null, holdOutRandom);
        asWritten = TableSources.names("asWritten", asWritten);
        dropRows = TableSources.rowMatches(dropRows);
    }

    /** Split with a seed. */
    public TableSource(Table table, String label, long seed) {
        this(table == null ? null : new MemoryTable(table), label, seed);
    }

    /** Split with seed 0. */
    public TableSource(Table table, String label) {
        this(table, label, 0);
    }

    /** Rows without labels, for a trained model to predict. */
    public TableSource(Table table) {
        this(table, null, 0);
    }

    /** Experiments print a source by this constructor. */
    TableSource(MemoryTable table, String label, long seed) {
        this(
                table,
                label,
                seed,
                List.of(),
                List.of(),
                false,
                List.of(),
                List.of(),
                Target.AUTO,
                null,
                null,
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                false,
                List.of(),
                false,
                null,
                null,
                null,
                List.of(),
                false,
                List.of(),
                List.of(),
                false,
                null);
    }

    /** Reads these columns as words exactly as written, even if they look like numbers or missing values: grades, or NA for Namibia. */
    public TableSource words(String... columns) {
        return Records.with(this, "words", TableSources.and(words, columns));
    }

    /** Ignores these columns, such as names. */
    public TableSource leaveOut(String... columns) {
        return Records.with(this, "leaveOut", TableSources.and(leaveOut, columns));
    }

    /**
     * Takes the features from these columns only, in the order of the table, and ignores the others. The label and the
     * columns of sites, times, groups and the split need not be named.
     *
     * @throws IllegalArgumentException if none is named, or one is left out
     */
    public TableSource select(String... columns) {
        return Records.with(this, "select", TableSources.selected(select, columns));
    }

    /**
     * Standardises the numbers and dates of each site with the mean and deviation of its own training rows, instead of
     * those of all sites. A missing number becomes the site's mean. Words and a target stay as they are.
     *
     * <p>Test rows and the new rows of a trained model must name one of these sites.
     */
    public TableSource scaleBySite(boolean own) {
        return Records.with(this, "scaleBySite", own);
    }

    /** Uses these columns as features, even if they look like row numbers or ids, repeat the label, or name the clients. */
    public TableSource keep(String... columns) {
        return Records.with(this, "keep", TableSources.and(keep, columns));
    }

    /** Replaces missing values by the mean or the most frequent word of their column in the training rows. */
    public TableSource fillMissing(boolean fill) {
        return Records.with(this, "fillMissing", fill);
    }

    /** Further marks for a missing value, such as -999 or unknown. */
    public TableSource missing(String... marks) {
        return Records.with(this, "missing", TableSources.and(missing, marks));
    }

    /** Whether the labels are classes or numbers to predict. */
    public TableSource target(Target target) {
        return Records.with(this, "target", target);
    }

    /** One client for each value of this column, such as a hospital; see {@link ByClient}. */
    public TableSource clients(String column) {
        return Records.with(this, "clients", TableSources.given("clients(column)", column));
    }

    /**
     * The decimal mark. The other of point and comma then marks thousands.
     *
     * @throws IllegalArgumentException unless it is "." or ","
     */
    public TableSource decimal(String mark) {
        return Records.with(this, "decimal", TableSources.given("decimal(mark)", mark));
    }

    /** Whether 01/02/2024 is in February. */
    public TableSource dayFirst(boolean first) {
        return Records.with(this, "dayFirst", first);
    }

    /**
     * Replaces cells of a column before anything else is read, such as {@code replace("smoker", "Y", "yes")}. A cell
     * changes at most once, so two calls can swap two codes.
     *
     * @param clients the sites whose rows change; none: all
     */
    public TableSource replace(String column, String from, String to, String... clients) {
        return Records.with(
                this,
                "replace",
                TableSources.plus(replace, new Replacement(column, from, to, TableSources.and(List.of(), clients))));
    }

    /**
     * A mark for a missing value in one column, such as 0 where nothing was measured.
     *
     * @param clients the sites that use it; none: all
     */
    public TableSource missingIn(String column, String mark, String... clients) {
        return Records.with(
                this,
                "missingIn",
                TableSources.plus(missingIn, new GapMark(column, mark, TableSources.and(List.of(), clients))));
    }

    /**
     * Multiplies the numbers of a column, such as {@code rescale("height", 0.01, "west")} for a site that uses centimetres.
     *
     * @param clients the sites whose rows change; none: all
     */
    public TableSource rescale(String column, double factor, String... clients) {
        return rescale(column, factor, 0, clients);
    }

    /** Multiplies the numbers of a column and then adds an offset, as for degrees Fahrenheit. */
    public TableSource rescale(String column, double factor, double offset, String... clients) {
        return Records.with(
                this,
                "rescale",
                TableSources.plus(
                        rescale, new Rescaling(column, factor, offset, TableSources.and(List.of(), clients))));
    }

    /** Leaves out rows without a label. A note has their number. */
    public TableSource dropUnlabelled(boolean drop) {
        return Records.with(this, "dropUnlabelled", drop);
    }

    /** Leaves out the rows that have this cell in a column, such as {@code dropRows("region", "Total")}. A note has their lines. */
    public TableSource dropRows(String column, String cell) {
        return Records.with(this, "dropRows", TableSources.plus(dropRows, new RowMatch(column, cell)));
    }

    /**
     * Says that the cells of these columns mean what they say, where the reader would refuse them as doubtful: -999 is a
     * measurement, or one site really has other categories or far larger numbers.
     */
    public TableSource asWritten(String... columns) {
        return Records.with(this, "asWritten", TableSources.and(asWritten, columns));
    }

    /**
     * Tests on a random fifth of the rows, even if several rows belong to one person or neighbours in time are alike. The
     * scores then hold for further rows of the same people and the same period, and not for new ones.
     *
     * @throws IllegalArgumentException together with another choice of test rows, or a {@link Window}
     */
    public TableSource holdOutRandom(boolean random) {
        return Records.with(this, "holdOutRandom", random);
    }

    /**
     * Tests on the latest fifth of each client's rows, instead of a random fifth.
     *
     * @param columns of dates or numbers, such as "time" or "year", "month". They are no features unless you {@link #keep} them
     * @throws IllegalArgumentException together with test rows or {@link #holdOutGroups}
     */
    public TableSource holdOutLatest(String... columns) {
        return Records.with(this, "holdOutLatest", TableSources.and(List.of(), columns));
    }

    /** Tests on the last fifth of each client's rows, for a series that is in order but has no column of time. */
    public TableSource holdOutLastRows(boolean last) {
        return Records.with(this, "holdOutLastRows", last);
    }

    /**
     * Tests on all rows of a random fifth of each client's groups, such as patients. The column is no feature unless you {@link #keep} it.
     *
     * @throws IllegalArgumentException together with test rows or {@link #holdOutLatest}
     */
    public TableSource holdOutGroups(String column) {
        return Records.with(this, "holdOutGroups", TableSources.given("holdOutGroups(column)", column));
    }

    /**
     * Splits by a column of words such as train, val and test, instead of at random. Validation rows are for testing if
     * no others are, and are otherwise left out. The column is no feature unless you {@link #keep} it.
     *
     * @throws IllegalArgumentException together with another choice of test rows
     */
    public TableSource splitBy(String column) {
        return Records.with(this, "splitBy", TableSources.given("splitBy(column)", column));
    }

    /** Makes each example from several consecutive rows. Unless you choose other test rows, they are the last fifth. */
    public TableSource window(Window window) {
        return Records.with(this, "window", TableSources.given("window(window)", window));
    }

    /** Tests on these rows, encoded like the training rows, instead of on a random fifth. */
    public TableSource test(Table rows) {
        return Records.with(this, "test", new MemoryTable(TableSources.given("test(rows)", rows)));
    }

    /**
     * Encodes the table, or returns the data from memory.
     *
     * @throws IllegalArgumentException with a line for each column that cannot be used, or if the table cannot fit
     */
    @Override
    public Dataset load() {
        Records.require(
                label != null,
                "training on " + table + " needs a column of labels, got none; use new TableSource(table, label)");
        TableOptions options = new TableOptions(
                label,
                seed,
                words,
                leaveOut,
                keep,
                fillMissing,
                TableSources.numeric(target),
                clients,
                new CellFormat(decimal, dayFirst, missing),
                new CellEdits(replace, missingIn, rescale),
                dropUnlabelled,
                TableSources.rows(holdOutLatest, holdOutLastRows, holdOutGroups, window, splitBy),
                false,
                false,
                select,
                scaleBySite,
                new SettledDoubts(asWritten, dropRows, holdOutRandom, rules.lenient()));
        return Memory.recall(
                table,
                Arrays.asList(options, test, rules),
                () -> TableSources.read(
                        inputs -> inputs.of("TableSource", inputs.contents()),
                        options,
                        Dialect.AUTO,
                        rules,
                        reader -> reader.read(table, test)));
    }

    @Override
    public Partition partition() {
        return clients != null ? new ByClient() : new Iid();
    }
}
