package grapevine.data.tables;

import grapevine.base.Records;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Gives each column of one or more tables its role and type: label, client, feature, or left out. */
public final class Schema {
    private static final int MANY_PROBLEMS = 10;

    public final List<TypedColumn> features = new ArrayList<>();
    public final List<ColumnSummary> summary = new ArrayList<>();
    public final TypedColumn label;

    /** Null if neither a column nor the files name the clients. */
    public final TypedColumn clients;

    private final List<TextTable> tables;
    private final TextTable first;
    private final TableOptions options;
    private final Report report;
    private final ColumnTypes types;
    private final Sites sites;
    private final String name;
    private final Set<Integer> words, keep;

    /**
     * Converts the tables, whose text is released; throws with all problems that their columns have.
     *
     * @param saved decides the features and all types, instead of the cells
     */
    public Schema(
            String name, List<TextTable> tables, TableOptions options, Optional<SourceInputs> saved, Report report) {
        this.name = name;
        this.tables = tables;
        this.options = options;
        this.report = report;
        first = tables.get(0);
        types = new ColumnTypes(name, options, report);
        words = positions(options.columns().words());
        keep = positions(options.columns().keep());
        int labelAt = first.find(options.label()),
                clientsAt = options.clients() == null ? -1 : first.find(options.clients());
        requireSameColumns(tables, report);
        label = saved.map(inputs -> read(inputs.label()))
                .orElseGet(() -> types.label(parts(labelAt), isLiteral(labelAt)));
        clients = types.clients(tables);
        sites = new Sites(tables, clients);
        if (saved.isPresent()) {
            saved.get().table().columns().forEach(column -> add(read(column)));
            report.requireNoProblems();
            return;
        }
        Set<Integer> times = positions(options.rows().times()),
                ids = positions(options.rows().ids());
        int splitAt =
                options.rows().split() == null ? -1 : first.find(options.rows().split());
        boolean forecasts = options.rows().horizon() > 0;
        int last = IntStream.range(0, first.names().size())
                .filter(c -> c != labelAt && c != clientsAt && c != splitAt && first.stores(c) && !isEmpty(c))
                .max()
                .orElse(-1);
        for (int c = 0; c < first.names().size(); c++) {
            if (c == labelAt)
                describe(
                        c,
                        "label: "
                                + (label.isWords()
                                        ? label.encoding.width() + " classes"
                                        : label.encoding.description()));
            else if (c == clientsAt && !keep.contains(c)) describe(c, "client");
            else if (c == splitAt && !keep.contains(c)) describe(c, "split");
            else if (times.contains(c) && !keep.contains(c)) describe(c, "time");
            else if (ids.contains(c) && !keep.contains(c)) describe(c, "group");
            else if (!first.stores(c)) describe(c, "left out");
            else addFeature(c, c == last && features.isEmpty() && !forecasts);
            parts(c).forEach(TextColumn::release);
        }
        if (report.problems() >= MANY_PROBLEMS && options.columns().select().isEmpty())
            report.remedy("if you need only some columns, name them with select(columns)");
        report.requireNoProblems();
        Records.require(
                !label.isWords() || label.encoding.width() >= 2,
                name + " needs at least 2 different labels in " + options.label() + ", got " + label.encoding.words());
        Records.require(forecasts || !features.isEmpty(), name + " needs a column of features with values, got none");
        for (TypedColumn feature : features)
            if (features.size() > 1 && !isChosen(feature.encoding.name()) && LabelLeaks.repeatsLabel(feature, label))
                report.doubt(name + " needs features that do not repeat the label, got "
                        + Cells.shown(feature.encoding.name()) + "; call "
                        + Cells.call("leaveOut", feature.encoding.name()) + ", or "
                        + Cells.call("keep", feature.encoding.name()) + " if new rows will have it");
        SiteMismatch.doubt(label, features, sites, options.scaleBySite(), report);
        report.requireNoProblems();
        if (forecasts) addEarlierLabels();
    }

    private TypedColumn read(ColumnEncoding column) {
        return TypedColumn.read(column, tables, options.format(), report);
    }

    /** Whether the user has said that a column is a feature. */
    private boolean isChosen(String column) {
        return keep.contains(first.find(column)) || options.settled().trusts(column);
    }

    /** A forecast also reads the labels in its window. */
    private void addEarlierLabels() {
        Records.require(
                label.missing() == 0 || options.columns().fillMissing(),
                name + " needs all values of " + Cells.shown(options.label()) + " as inputs of the forecasts, got "
                        + Cells.count(label.missing(), "gap") + "; call fillMissing(true)");
        add(label);
    }

    private Set<Integer> positions(List<String> names) {
        return names.stream().map(first::find).collect(Collectors.toSet());
    }

    /** A column of the first table, from each table that has it. */
    private List<TextColumn> parts(int c) {
        String name = first.names().get(c);
        if (tables.size() == 1) return List.of(first.column(c));
        return tables.stream()
                .filter(table -> table.find(name) >= 0)
                .map(table -> table.column(name))
                .toList();
    }

    private boolean isLiteral(int c) {
        return words.contains(c) || parts(c).stream().allMatch(part -> part.nominal);
    }

    private boolean hasLiteralCategories(List<TextColumn> parts) {
        return Declared.of(parts) == Declared.CATEGORIES && Declared.needsLiteralWords(parts);
    }

    private boolean isEmpty(int c) {
        return parts(c).stream().allMatch(part -> part.characters() == 0);
    }

    /** Refuses tables that do not all have the same columns, in whatever order. */
    public static void requireSameColumns(List<TextTable> tables, Report report) {
        TextTable first = tables.get(0);
        for (TextTable other : tables.subList(1, tables.size())) {
            requireColumns(first, other, report);
            requireColumns(other, first, report);
        }
        report.requireNoProblems();
    }

    private static void requireColumns(TextTable from, TextTable in, Report report) {
        List<String> absent = new ArrayList<>();
        for (int c = 0; c < from.names().size(); c++) {
            String name = from.names().get(c);
            if (in.find(name) >= 0 || from.column(c).characters() == 0) continue;
            if (from.isUnnamed(c)) report.note("left out {}, which has no name and is not in all files", name);
            else absent.add(name);
        }
        if (!absent.isEmpty())
            report.problem(in.name() + " needs the column" + (absent.size() > 1 ? "s " : " ") + Cells.listed(absent)
                    + " of " + from.name() + ", got [" + Cells.listed(in.names()) + "]; call leaveOut(columns)");
    }

    /** Adds a feature unless the column is empty or an index; the only column is never taken for an index. */
    private void addFeature(int c, boolean only) {
        String name = first.names().get(c);
        List<TextColumn> parts = parts(c);
        if (isEmpty(c)) {
            report.note("left out {}: empty", name);
            describe(c, "left out: empty");
        } else if (parts.size() < tables.size()) describe(c, "left out: not in all files");
        else if (isLiteral(c) || hasLiteralCategories(parts)) add(types.literalWords(parts));
        else {
            NumericColumn numbers = NumericColumn.numbers(parts, options.format());
            int problems = report.problems();
            if (only || keep.contains(c) || !leaveOutIndex(c, parts, numbers)) add(types.feature(parts, numbers));
            if (report.problems() > problems && sites.count() > 0 && !numbers.isValid()) explainBySites(parts, numbers);
        }
    }

    /** Numbers at one site and words at another cannot be read as either. */
    private void explainBySites(List<TextColumn> parts, NumericColumn numbers) {
        if (numbers.valid() == 0) return;
        TypedColumn asWords = new TypedColumn(new WordColumn(parts, options.format(), false).merged(new Report()));
        CategoryMismatch.doubt(asWords, sites, List.of(), report);
    }

    private boolean leaveOutIndex(int c, List<TextColumn> parts, NumericColumn numbers) {
        String name = first.names().get(c);
        boolean unnamed = first.isUnnamed(c)
                && (name.startsWith("Unnamed: 0") || IntStream.range(0, c).allMatch(first::isUnnamed));
        boolean idName = LabelLeaks.hasIdName(first.names(), c);
        String index = LabelLeaks.index(parts, numbers, unnamed, idName, options.format());
        if (index != null) {
            report.note("left out " + name + ": " + index + "; "
                    + Cells.call(numbers.isValid() ? "keep" : "words", name) + " overrules");
            describe(c, "left out: " + index);
        } else if (!isChosen(name) && LabelLeaks.countsSortedRows(name, numbers, label))
            report.doubt(this.name + " is sorted by its labels, so it needs features that do not count its rows, got "
                    + Cells.shown(name) + "; call " + Cells.call("leaveOut", name) + ", or " + Cells.call("keep", name)
                    + " if it is a measurement");
        return index != null;
    }

    private void add(TypedColumn column) {
        ColumnEncoding encoding = column.encoding;
        features.add(column);
        summary.add(new ColumnSummary(encoding.name(), encoding.description(), encoding.width(), column.missing()));
    }

    private void describe(int c, String use) {
        summary.add(new ColumnSummary(first.names().get(c), use, 0, 0));
    }
}
