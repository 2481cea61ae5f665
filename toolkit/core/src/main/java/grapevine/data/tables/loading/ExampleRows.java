package grapevine.data.tables.loading;

import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.core.gradients.Exposure;
import grapevine.data.privacy.RowHashes;
import grapevine.data.tables.Cells;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.Report;
import grapevine.data.tables.RowChoices;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.TableEncoding;
import grapevine.data.tables.TableOptions;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.TypedColumn;
import grapevine.data.tables.UnlabelledRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides which rows of a table give the training and the test examples, and which rows make up each of these. */
final class ExampleRows {
    /** An id with a larger share of the rows, such as "unknown", would be most of the test set. */
    private static final double LARGEST_GROUP = 0.35;

    /** The row with the label of each example. There are no test examples if other files give them. */
    int[] train, test;

    /** The rows on which the encoding is fitted. */
    int[] trainingRows;

    private List<Integer> cuts = List.of(), origins = List.of();

    /** See {@code Metadata}. */
    Exposure exposure = Exposure.ONE_EXAMPLE;

    private List<Long> hashes = List.of(), groupHashes = List.of(); // of all rows, in a private run
    private final String name;
    /** The user's options, with any column of groups or of the split that the table shows. */
    final TableOptions options;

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
    private final TimeColumn time; // null unless it may decide the rows that are held out
    private final int[] validationGroups; // null unless the test rows are given, and the table shows groups
    private boolean grouped; // whether the table, and not an option, shows the groups
    private Series series;

    /** Reads the columns of time and of groups, while the tables still have their text. */
    ExampleRows(
            String name,
            List<TextTable> tables,
            TableOptions given,
            ReaderRules rules,
            boolean testsGiven,
            Report report) {
        this.rules = rules;
        this.name = name;

        this.testsGiven = testsGiven;
        this.report = report;
        List<String> columns = given.lenient() ? List.of() : candidates(tables, given);
        options = Change.of(given, TableOptions::rows).to(shown(tables, columns, given));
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
                .map(column -> RowKeys.ids(tables, column, grouped ? new Report() : report))
                .toList();
        leftOutIds = !testsGiven && choices.equals(RowChoices.NONE) ? RowKeys.leftOutIds(tables) : List.of();
        marked = choices.split() == null ? null : new SplitColumn(name, tables, choices.split(), report);
        boolean ordered = choices.hasWindows() || choices.latest() != null;
        if (ordered && times.isEmpty())
            TimeColumn.doubtOrder(
                    tables,
                    columns,
                    options.format(),
                    choices.hasWindows() && ids.isEmpty() ? RowKeys.sites(tables, options.clients()) : null,
                    report);
        boolean named = testsGiven || marked != null,
                free = !ordered && !options.settled().randomTestRows();
        String people = named && free ? GroupColumn.find(tables, columns, options, new Report()) : null;
        validationGroups = people == null ? null : RowKeys.ids(tables, people, new Report());
        String groups = people != null ? people : choices.groups();
        if (rules.privacy() != null && groups != null) groupHashes = RowKeys.idHashes(tables, groups);
        time = free && (named ? people == null : isOpen(options)) && options.label() != null
                ? TimeColumn.find(tables, columns, options.format()).orElse(null)
                : null;
    }

    /** The columns that no option has given a role, or taken as written. */
    private static List<String> candidates(List<TextTable> tables, TableOptions options) {
        TextTable first = tables.get(0);
        Set<Integer> others = Stream.of(
                        options.labels(),
                        Stream.ofNullable(options.clients()).toList(),
                        options.rows().columns(),
                        options.settled().asWritten())
                .flatMap(List::stream)
                .map(first::find)
                .collect(Collectors.toSet());
        return first.names().stream()
                .filter(column -> !others.contains(first.find(column))
                        && tables.stream().allMatch(table -> table.find(column) >= 0))
                .toList();
    }

    /** Whether nothing has chosen the test rows. */
    private boolean isOpen(TableOptions chosen) {
        return !testsGiven && !chosen.rows().holdsOut() && !chosen.settled().randomTestRows();
    }

    /** The user's choices, with the marked test rows or the groups that these columns show. */
    private RowChoices shown(List<TextTable> tables, List<String> columns, TableOptions given) {
        RowChoices shown = given.rows();
        String marks = shown.split() != null
                ? null
                : SplitColumn.find(
                        tables,
                        columns.stream()
                                .filter(column -> Cells.find(given.columns().leaveOut(), column) < 0
                                        && Cells.find(given.columns().keep(), column) < 0)
                                .toList(),
                        report);
        if (marks != null && isOpen(given)) {
            report.note("tests on the rows that " + Cells.shown(marks) + " marks; " + Cells.call("leaveOut", marks)
                    + " overrules");
            shown = shown.with(RowChoices::split).to(marks);
        } else if (marks != null)
            report.doubt(name + " needs one way to choose its test rows, got the marks in " + Cells.shown(marks)
                    + " beside " + (testsGiven ? "test files" : "an option") + "; call " + Cells.call("leaveOut", marks)
                    + " to ignore them, or "
                    + (testsGiven
                            ? Cells.call("dropRows", marks, "test") + " too, to train without the marked rows"
                            : Cells.call("splitBy", marks) + " instead of the option"));
        boolean needed = shown.hasWindows() ? shown.ids().isEmpty() : marks == null && isOpen(given);
        String group =
                needed ? GroupColumn.find(tables, columns, given, shown.hasWindows() ? new Report() : report) : null;
        if (group == null) return shown;
        grouped = true;
        report.note(
                shown.hasWindows()
                        ? "each " + Cells.shown(group) + " has its own series; " + Cells.call("asWritten", group)
                                + " overrules"
                        : "rows with the same " + Cells.shown(group)
                                + " stay on one side of the split; holdOutRandom(true) overrules");
        return shown.with(shown.hasWindows() ? RowChoices::series : RowChoices::groups)
                .to(group);
    }

    /** Splits the rows of these columns; {@code clients} is null if there are none, and {@code texts} come as numbers. */
    void split(List<TypedColumn> features, TypedColumn label, TypedColumn clients, boolean texts) {
        int[] sites = clients == null
                ? new int[rows]
                : Arrays.stream(clients.values).mapToInt(site -> (int) site).toArray();
        if (rules.privacy() != null) hash(features, label, sites, texts);
        BlockSplit blocks = null;
        if (testsGiven) {
            train = IntStream.range(0, rows).toArray();
            test = new int[0];
        } else if (marked != null) {
            train = marked.train;
            test = marked.test;
        } else if (time != null && time.isSeries(label, sites)) {
            report.note("tests on the latest rows by " + Cells.listed(time.names())
                    + ", since neighbours in time have similar labels; holdOutRandom(true) overrules");
            blocks = latest(label, sites);
            train = blocks.train;
            test = blocks.test;
        } else if (rules.privacy() != null && (choices.equals(RowChoices.NONE) || choices.groups() != null)) {
            List<int[]> parts = RowHashes.split(name, groupHashes.isEmpty() ? hashes : groupHashes, options.seed());
            test = parts.get(0);
            train = parts.get(1);
        } else if (choices.equals(RowChoices.NONE)) {
            RowSplit split = new RowSplit(name, features, sites, options.seed());
            List<int[]> parts = rules.split() != null
                    ? split.drawBy(rules.split())
                    : split.draw(texts ? null : label, leftOutIds, report);
            test = parts.get(0);
            train = parts.get(1);
        } else if (grouped && !choices.hasWindows()) {
            int[] records =
                    new RowSplit(name, features, sites, options.seed()).records(texts ? null : label, List.of());
            blocks = groups(records, label, sites);
            train = blocks.train;
            test = blocks.test;

        } else {
            blocks = choices.groups() != null
                    ? BlockSplit.groups(name, choices.groups(), ids.get(0), sites, options.seed(), 1)
                    : BlockSplit.latest(name, untied(RowKeys.ranks(times, rows)), sites);
            train = blocks.train;
            test = blocks.test;
        }
        if (!testsGiven) rules.savedWith(options.seed()).ifPresent(this::takeOver);
        trainingRows = train;
        heldOutRows = test;
        if (choices.hasWindows()) keepWholeWindows(label, sites);
        if (blocks != null && rules.privacy() != null) exposure = exposure.times(1, true); // the border in time moves
        if (blocks != null) cuts = blocks.cuts(train);
        else if (testsGiven || marked != null) orderForValidation(label, sites);
        if ((blocks != null || marked != null) && label.isWords()) noteUntrainedClasses(label);
        report.requireNoProblems();
    }

    private void hash(List<TypedColumn> features, TypedColumn label, int[] sites, boolean texts) {
        long[] all = new long[rows], labels = label.hashes(false);
        for (TypedColumn column : features) {
            long[] cells = column.hashes(!texts);
            Arrays.setAll(all, row -> RowHashes.mix(all[row], cells[row]));
        }
        hashes = RowHashes.of(rows, row -> all[row], row -> RowHashes.mix(labels[row], sites[row]));
        List<Long> groups = groupHashes;
        groupHashes = IntStream.range(0, groups.size())
                .mapToObj(row -> Objects.requireNonNullElse(groups.get(row), hashes.get(row)))
                .toList();
    }

    /** In a private run, one row must not move all rows of a time across the border, so hashes order these. */
    private int[] untied(int[] ranks) {
        if (hashes.isEmpty()) return ranks;
        return RowKeys.ranks(
                List.of(
                        IntStream.of(ranks).asDoubleStream().toArray(),
                        hashes.stream().mapToDouble(hash -> hash).toArray(),
                        IntStream.range(0, rows).asDoubleStream().toArray()),
                rows);
    }

    /** What is known about the examples beyond their numbers. */
    Metadata metadata() {
        UnaryOperator<List<Long>> trained = all ->
                all.isEmpty() ? all : IntStream.of(train).mapToObj(all::get).toList();
        boolean windows = choices.hasWindows() && rules.privacy() != null;
        return Metadata.NONE
                .with(Metadata::cuts)
                .to(cuts)
                .with(Metadata::origins)
                .to(origins)
                .with(Metadata::hashes)
                .to(trained.apply(hashes))
                .with(Metadata::groupHashes)
                .to(trained.apply(groupHashes))
                .with(Metadata::exposure)
                .to(windows ? exposure.times(choices.length() + choices.horizon() + 1, true) : exposure);
    }

    /** Where the test rows are given, validation examples still have to be whole groups or the latest rows. */
    private void orderForValidation(TypedColumn label, int[] sites) {
        if (validationGroups == null && (time == null || !time.isSeries(label, sites))) return;
        BlockSplit blocks = validationGroups == null
                ? latest(label, sites)
                : BlockSplit.groups(name, "", validationGroups, sites, options.seed(), LARGEST_GROUP);
        int[] order = blocks.inOrder(train), position = new int[rows];
        for (int k = 0; k < order.length; k++) position[order[k]] = k;
        List<Integer> found = blocks.cuts(order);
        if (found.size() < 2) return;
        cuts = found;
        origins = IntStream.of(train).mapToObj(row -> position[row]).toList();
        report.note("any validation examples are " + (validationGroups == null ? "the latest rows" : "whole groups")
                + " of the training rows");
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

    /** The latest rows of each site; those of each class there if the classes took turns, or some came late. */
    private BlockSplit latest(TypedColumn label, int[] sites) {
        BlockSplit blocks = BlockSplit.latest(name, untied(time.ranks()), sites);
        if (!label.isSorted() && isFair(blocks, label)) return blocks;
        Map<List<Integer>, Integer> strata = new HashMap<>();
        return BlockSplit.latest(
                name,
                untied(time.ranks()),
                IntStream.range(0, rows)
                        .map(row -> strata.computeIfAbsent(
                                List.of(sites[row], (int) label.values[row]), first -> strata.size()))
                        .toArray());
    }

    /** Whole groups, joined where they share a record. If that leaves a site or many test rows' classes untrained, the user has to choose. */
    private BlockSplit groups(int[] records, TypedColumn label, int[] sites) {
        BlockSplit blocks = BlockSplit.groups(
                name, choices.groups(), GroupColumn.joined(ids.get(0), records), sites, options.seed(), LARGEST_GROUP);
        boolean idleSite =
                IntStream.of(blocks.train).map(row -> sites[row]).distinct().count()
                        < IntStream.of(sites).distinct().count();
        if (idleSite || !isFair(blocks, label))
            report.doubt(name + " needs a choice of its test rows, since holding out some values of "
                    + Cells.shown(choices.groups()) + " leaves " + (idleSite ? "a site" : "their classes")
                    + " without training rows; call " + Cells.call("holdOutGroups", choices.groups())
                    + " to test on new ones all the same, or else holdOutRandom(true)");
        return blocks;
    }

    private static boolean isFair(BlockSplit blocks, TypedColumn label) {
        return 4 * untrained(blocks.train, blocks.test, label).length <= blocks.test.length;
    }

    /** The test rows whose class no training row has. */
    private static int[] untrained(int[] train, int[] test, TypedColumn label) {
        if (label == null || !label.isWords()) return new int[0];
        BitSet trained = new BitSet();
        for (int row : train) trained.set((int) label.values[row]);
        return IntStream.of(test)
                .filter(row -> !trained.get((int) label.values[row]))
                .toArray();
    }

    private void noteUntrainedClasses(TypedColumn label) {
        List<String> unseen = Arrays.stream(label.at(untrained(train, test, label)))
                .distinct()
                .sorted()
                .mapToObj(one -> label.encoding.words().get((int) one))
                .toList();
        if (!unseen.isEmpty())
            report.note("only test rows have the label " + Cells.listed(unseen) + ", so they count as errors");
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
