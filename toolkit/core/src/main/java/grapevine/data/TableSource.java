package grapevine.data;

import static grapevine.data.TableSources.and;
import static grapevine.data.TableSources.given;
import static grapevine.data.TableSources.plus;
import static grapevine.data.TableSources.selected;

import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.Inlined;
import grapevine.base.stored.StoredOrder;
import grapevine.base.stored.Transient;
import grapevine.data.io.Memory;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.CellEdits.GapMark;
import grapevine.data.tables.CellEdits.Replacement;
import grapevine.data.tables.CellEdits.Rescaling;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.ColumnChoices;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.MemoryTable;
import grapevine.data.tables.SettledDoubts.RowMatch;
import grapevine.data.tables.SplitChoices;
import grapevine.data.tables.TableChoices;
import grapevine.data.tables.TableCorrections;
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
 * @param target whether the labels are classes or numbers
 * @param test the test rows; null: a random fifth
 * @param window how several rows make an example; null if each is one
 * @param choices what the other methods have said about the columns, the cells and the test rows
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
@StoredOrder(
        always = "table label seed words leaveOut fillMissing keep missing target clients test decimal dayFirst",
        then = TableSources.LAST_STORED)
public record TableSource(
        MemoryTable table,
        String label,
        long seed,
        Target target,
        MemoryTable test,
        @Added Window window,
        @Inlined TableChoices choices,
        @Transient ReaderRules rules)
        implements Source, RowWise {

    public TableSource {
        rules = ReaderRules.orUsual(rules);
        given("TableSource(table)", table);
        TableSources.check(label, target, window, test != null, choices);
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
        this(table, label, seed, Target.AUTO, null, null, TableChoices.NONE, null);
    }

    /** Reads these columns as words exactly as written, even if they look like numbers or missing values: grades, or NA for Namibia. */
    public TableSource words(String... columns) {
        return Change.inGroup(this, ColumnChoices::words)
                .to(and(choices.columns().words(), columns));
    }

    /** Ignores these columns, such as names. */
    public TableSource leaveOut(String... columns) {
        return Change.inGroup(this, ColumnChoices::leaveOut)
                .to(and(choices.columns().leaveOut(), columns));
    }

    /**
     * Takes the features from these columns only, in the order of the table, and ignores the others. The label and the
     * columns of sites, times, groups and the split need not be named.
     *
     * @throws IllegalArgumentException if none is named, or one is left out
     */
    public TableSource select(String... columns) {
        return Change.inGroup(this, ColumnChoices::select)
                .to(selected(choices.columns().select(), columns));
    }

    /**
     * Standardises the numbers and dates of each site with the mean and deviation of its own training rows, instead of
     * those of all sites. A missing number becomes the site's mean. Words and a target stay as they are.
     *
     * <p>Test rows and the new rows of a trained model must name one of these sites.
     */
    public TableSource scaleBySite(boolean own) {
        return Change.inGroup(this, ColumnChoices::scaleBySite).to(own);
    }

    /** Uses these columns as features, even if they look like row numbers or ids, repeat the label, or name the clients. */
    public TableSource keep(String... columns) {
        return Change.inGroup(this, ColumnChoices::keep)
                .to(and(choices.columns().keep(), columns));
    }

    /** Replaces missing values by the mean or the most frequent word of their column in the training rows. */
    public TableSource fillMissing(boolean fill) {
        return Change.inGroup(this, ColumnChoices::fillMissing).to(fill);
    }

    /** Further marks for a missing value, such as -999 or unknown. */
    public TableSource missing(String... marks) {
        return Change.inGroup(this, CellFormat::missing).to(and(choices.format().missing(), marks));
    }

    /** Whether the labels are classes or numbers to predict. */
    public TableSource target(Target target) {
        return Change.of(this, TableSource::target).to(target);
    }

    /** One client for each value of this column, such as a hospital; see {@link ByClient}. */
    public TableSource clients(String column) {
        return Change.inGroup(this, ColumnChoices::clients).to(given("clients(column)", column));
    }

    /**
     * The decimal mark. The other of point and comma then marks thousands.
     *
     * @throws IllegalArgumentException unless it is "." or ","
     */
    public TableSource decimal(String mark) {
        return Change.inGroup(this, CellFormat::decimal).to(given("decimal(mark)", mark));
    }

    /** Whether 01/02/2024 is in February. */
    public TableSource dayFirst(boolean first) {
        return Change.inGroup(this, CellFormat::dayFirst).to(first);
    }

    /**
     * Replaces cells of a column before anything else is read, such as {@code replace("smoker", "Y", "yes")}. A cell
     * changes at most once, so two calls can swap two codes.
     *
     * @param clients the sites whose rows change; none: all
     */
    public TableSource replace(String column, String from, String to, String... clients) {
        return Change.inGroup(this, TableCorrections::replace)
                .to(plus(choices.corrections().replace(), new Replacement(column, from, to, and(List.of(), clients))));
    }

    /**
     * A mark for a missing value in one column, such as 0 where nothing was measured.
     *
     * @param clients the sites that use it; none: all
     */
    public TableSource missingIn(String column, String mark, String... clients) {
        return Change.inGroup(this, TableCorrections::missingIn)
                .to(plus(choices.corrections().missingIn(), new GapMark(column, mark, and(List.of(), clients))));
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
        return Change.inGroup(this, TableCorrections::rescale)
                .to(plus(
                        choices.corrections().rescale(),
                        new Rescaling(column, factor, offset, and(List.of(), clients))));
    }

    /** Leaves out rows without a label. A note has their number. */
    public TableSource dropUnlabelled(boolean drop) {
        return Change.inGroup(this, TableCorrections::dropUnlabelled).to(drop);
    }

    /** Leaves out the rows that have this cell in a column, such as {@code dropRows("region", "Total")}. A note has their lines. */
    public TableSource dropRows(String column, String cell) {
        return Change.inGroup(this, TableCorrections::dropRows)
                .to(plus(choices.corrections().dropRows(), new RowMatch(column, cell)));
    }

    /**
     * Says that the cells of these columns mean what they say, where the reader would refuse them as doubtful: -999 is a
     * measurement, or one site really has other categories or far larger numbers.
     */
    public TableSource asWritten(String... columns) {
        return Change.inGroup(this, TableCorrections::asWritten)
                .to(and(choices.corrections().asWritten(), columns));
    }

    /**
     * Tests on a random fifth of the rows, even if several rows belong to one person or neighbours in time are alike. The
     * scores then hold for further rows of the same people and the same period, and not for new ones.
     *
     * @throws IllegalArgumentException together with another choice of test rows, or a {@link Window}
     */
    public TableSource holdOutRandom(boolean random) {
        return Change.inGroup(this, SplitChoices::holdOutRandom).to(random);
    }

    /**
     * Tests on the latest fifth of each client's rows, instead of a random fifth.
     *
     * @param columns of dates or numbers, such as "time" or "year", "month". They are no features unless you {@link #keep} them
     * @throws IllegalArgumentException together with test rows or {@link #holdOutGroups}
     */
    public TableSource holdOutLatest(String... columns) {
        return Change.inGroup(this, SplitChoices::holdOutLatest).to(and(List.of(), columns));
    }

    /** Tests on the last fifth of each client's rows, for a series that is in order but has no column of time. */
    public TableSource holdOutLastRows(boolean last) {
        return Change.inGroup(this, SplitChoices::holdOutLastRows).to(last);
    }

    /**
     * Tests on all rows of a random fifth of each client's groups, such as patients. The column is no feature unless you {@link #keep} it.
     *
     * @throws IllegalArgumentException together with test rows or {@link #holdOutLatest}
     */
    public TableSource holdOutGroups(String column) {
        return Change.inGroup(this, SplitChoices::holdOutGroups).to(given("holdOutGroups(column)", column));
    }

    /**
     * Splits by a column of words such as train, val and test, instead of at random. Validation rows are for testing if
     * no others are, and are otherwise left out. The column is no feature unless you {@link #keep} it.
     *
     * @throws IllegalArgumentException together with another choice of test rows
     */
    public TableSource splitBy(String column) {
        return Change.inGroup(this, SplitChoices::splitBy).to(given("splitBy(column)", column));
    }

    /** Makes each example from several consecutive rows. Unless you choose other test rows, they are the last fifth. */
    public TableSource window(Window window) {
        return Change.of(this, TableSource::window).to(given("window(window)", window));
    }

    /** Tests on these rows, encoded like the training rows, instead of on a random fifth. */
    public TableSource test(Table rows) {
        return Change.of(this, TableSource::test).to(new MemoryTable(given("test(rows)", rows)));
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
        // The other rules of a stored run concern files.
        ReaderRules ofCells = Change.of(ReaderRules.USUAL, ReaderRules::lenient).to(rules.lenient());
        TableOptions options = TableSources.options(label, seed, target, window, choices, ofCells);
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
        return choices.columns().clients() != null ? new ByClient() : new Iid();
    }
}
