package grapevine.data.internal.tables.loading;

import grapevine.core.Records;
import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.ColumnEncoding;
import grapevine.data.internal.tables.Report;
import grapevine.data.internal.tables.RowChoices;
import grapevine.data.internal.tables.SourceInputs;
import grapevine.data.internal.tables.TableEncoding;
import grapevine.data.internal.tables.TableOptions;
import grapevine.data.internal.tables.TextTable;
import grapevine.data.internal.tables.TypedColumn;
import grapevine.data.internal.tables.UnlabelledRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Decides which rows of a table give the training and the test examples, and which rows make up each of these. */
final class ExampleRows {

    /** The row with the label of each example. There are no test examples if other files give them. */
    int[] train, test;

    /** The rows on which the encoding is fitted. */
    int[] trainingRows;

    /** See {@code Metadata.cuts}. */
    List<Integer> cuts = List.of();

    private final String name;
    private final TableOptions options;
    private final ReaderRules rules;
    private final RowChoices choices;
    private final boolean testsGiven;
    private final Report report;
    private final List<double[]> times;
    private final List<int[]> ids;
    private final List<double[]> leftOutIds;
    private final int rows;
    private final long[] lines; // see SourceInputs.row
    private int[] heldOutRows;
    private final SplitColumn marked; // null unless a column gives the split
    private Series series;

    /** Reads the columns of time and of groups, while the tables still have their text. */
    ExampleRows(
            String name,
            List<TextTable> tables,
            TableOptions options,
            ReaderRules rules,
            boolean testsGiven,
            Report report) {
        this.rules = rules;
        this.name = name;
        this.options = options;
        this.testsGiven = testsGiven;
        this.report = report;
        choices = options.rows();
        Records.require(
                !testsGiven || !choices.holdsOut(),
                name + " needs test files or " + choices.call()
                        + ", got both; leave it out, or choose the training files with files(patterns)");
        rows = tables.stream().mapToInt(TextTable::rows).sum();
        lines = IntStream.range(0, tables.size())
                .boxed()
                .flatMapToLong(file -> IntStream.range(0, tables.get(file).rows())
                        .mapToLong(
                                row -> SourceInputs.row(file, tables.get(file).line(row))))
                .toArray();
        times = choices.times().stream()
                .map(column -> RowKeys.times(tables, column, options.format(), report))
                .toList();
        ids = choices.ids().stream()
                .map(column -> RowKeys.ids(tables, column, report))
                .toList();
        leftOutIds = !testsGiven && choices.equals(RowChoices.NONE) ? RowKeys.leftOutIds(tables) : List.of();
        marked = choices.split() == null ? null : new SplitColumn(name, tables, choices.split(), report);
        boolean ordered = choices.hasWindows() || choices.latest() != null;
        if (ordered && times.isEmpty()) SplitWarnings.ofFileOrder(tables, options, report.findings());
        else if (!testsGiven && choices.equals(RowChoices.NONE))
            SplitWarnings.ofRandomSplit(tables, options, report.findings());
    }

    /** Splits the rows of these columns; {@code clients} is null if there are none, and {@code texts} come as numbers. */
    void split(List<TypedColumn> features, TypedColumn label, TypedColumn clients, boolean texts) {
        int[] sites = clients == null
                ? new int[rows]
                : Arrays.stream(clients.values).mapToInt(site -> (int) site).toArray();
        BlockSplit blocks = null;
        if (testsGiven) {
            train = IntStream.range(0, rows).toArray();
            test = new int[0];
        } else if (marked != null) {
            train = marked.train;
            test = marked.test;
        } else if (choices.equals(RowChoices.NONE)) {
            RowSplit split = new RowSplit(name, features, sites, options.seed());
            List<int[]> parts = rules.split() != null
                    ? split.drawBy(rules.split())
                    : texts ? split.drawTexts(report) : split.draw(label, leftOutIds, report);
            test = parts.get(0);
            train = parts.get(1);
        } else {
            blocks = choices.groups() != null
                    ? BlockSplit.groups(name, choices.groups(), ids.get(0), sites, options.seed())
                    : BlockSplit.latest(name, RowKeys.ranks(times, rows), sites);
            train = blocks.train;
            test = blocks.test;
        }
        if (!testsGiven) rules.savedWith(options.seed()).ifPresent(this::takeOver);
        trainingRows = train;
        heldOutRows = test;
        if (choices.hasWindows()) keepWholeWindows(label, sites);
        if (blocks != null) cuts = blocks.cuts(train);
        if ((blocks != null || marked != null) && label.isWords()) warnOfOneSidedClasses(label);
    }

    private void takeOver(SourceInputs saved) {
        List<int[]> parts = saved.split(lines);
        test = parts.get(0);
        train = parts.get(1);
    }

    /** The split, as a saved run holds it with this encoding; {@code table} is null for texts. */
    SourceInputs inputs(ColumnEncoding label, TableEncoding table) {
        return new SourceInputs(
                "",
                String.valueOf(rows),
                options.seed(),
                lines(heldOutRows),
                lines(testsGiven ? new int[0] : trainingRows),
                label,
                table);
    }

    private long[] lines(int[] some) {
        return Arrays.stream(some).mapToLong(row -> lines[row]).toArray();
    }

    /** The sites that become clients, with -1 for the rows of others; null if there are no sites. */
    TypedColumn clients(TypedColumn sites) {
        return sites == null || marked == null ? sites : marked.clients(sites, report);
    }

    /** The client of each of these rows; empty unless all have one. */
    static double[] clientsOf(int[] rows, TypedColumn clients) {
        double[] found = clients == null ? new double[0] : clients.at(rows);
        return Arrays.stream(found).allMatch(client -> client >= 0) ? found : new double[0];
    }

    /** In a file that is sorted by class, the last rows have classes of their own. */
    private void warnOfOneSidedClasses(TypedColumn label) {
        Set<Double> trained = Arrays.stream(label.at(train)).boxed().collect(Collectors.toSet());
        List<String> unseen = Arrays.stream(label.at(test))
                .distinct()
                .sorted()
                .filter(one -> !trained.contains(one))
                .mapToObj(one -> label.encoding.words().get((int) one))
                .toList();
        if (!unseen.isEmpty())
            report.findings()
                    .note("warning: only test rows have the label " + Cells.listed(unseen)
                            + ", so no model can learn it"
                            + (choices.groups() == null && marked == null
                                    ? "; if the rows are in order of their labels, call holdOutGroups(column) or test(file)"
                                    : ""));
    }

    private void keepWholeWindows(TypedColumn label, int[] sites) {
        List<int[]> all = new ArrayList<>(ids);
        all.add(sites);
        series = new Series(choices, all, times, rows, report);
        train = labelled(series.targets(train), label.values);
        test = labelled(series.targets(test), label.values);
        Records.require(
                train.length > 0 && (testsGiven || test.length > 0),
                name + " needs series that are longer than "
                        + Cells.count((long) choices.length() - 1 + choices.horizon(), "row")
                        + " for training and testing, got none; choose a shorter Window");
        UnlabelledRows.note(label.missing(), report);
        report.note("each example is " + Cells.count(choices.length(), "row") + ", with the "
                + Cells.shown(label.encoding.name())
                + (choices.horizon() == 0
                        ? " of the last; Window's horizon(rows) forecasts instead"
                        : " " + Cells.count(choices.horizon(), "row") + " later"));
        if (!testsGiven && !choices.holdsOut())
            report.note("tests on the last fifth of the rows, since windows overlap");
    }

    static int[] labelled(int[] rows, double[] labels) {
        return Arrays.stream(rows).filter(row -> !Double.isNaN(labels[row])).toArray();
    }

    /** The features of examples, given those of rows. */
    Function<int[], float[]> features(Function<int[], float[]> ofRows, int width) {
        if (series == null) return ofRows;
        float[] all = ofRows.apply(IntStream.range(0, rows).toArray());
        return targets -> series.windows(all, width, series.ends(targets));
    }
}
