package grapevine.data.tables.loading;

import grapevine.data.tables.CellEdits;
import grapevine.data.tables.CellEdits.Edit;
import grapevine.data.tables.CellEdits.GapMark;
import grapevine.data.tables.CellEdits.Replacement;
import grapevine.data.tables.CellEdits.Rescaling;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.Cells;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.NumberParser;
import grapevine.data.tables.ParsedColumn;
import grapevine.data.tables.Report;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.WordColumn;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes the user's corrections in the text of tables. Each cell changes at most once, by the first correction that
 * fits it, so two replacements can swap two codes.
 */
final class CellEditor {

    private static final MathContext DIGITS = new MathContext(15);
    private static final int DECIMALS = 4; // with three, the mark could be taken for one of thousands
    private static final int MAX_KEYS = 100_000;

    private final CellEdits edits;
    private final String clients;
    private final CellFormat format;
    private final Report report;
    private final Map<String, String> keys = new HashMap<>();
    private final Map<String, Double> marks = new HashMap<>();
    private final Set<String> sites = new LinkedHashSet<>();

    /** The spellings that each correction has replaced; for a rescaling, the units. */
    private final Map<Edit, Set<String>> changed = new LinkedHashMap<>();

    /** For each correction that quotes a cell, the number of cells that it has changed at each site. */
    final Map<Edit, Map<String, Integer>> counts = new LinkedHashMap<>();

    /** {@code clients} is the column that names each row's site, or null if its file does. */
    CellEditor(CellEdits edits, String clients, CellFormat format, Report report) {
        this.edits = edits;
        this.clients = clients;
        this.format = format;
        this.report = report;
        for (Edit edit : edits.all()) if (!(edit instanceof Rescaling)) counts.put(edit, new HashMap<>());
    }

    /** Corrects the training rows, and reports corrections that fit nothing. {@code literal} columns match exactly. */
    void correctTraining(List<TextTable> tables, List<String> literal) {
        for (String column : columns(tables.get(0)))
            correct(
                    tables,
                    column,
                    literal.stream().anyMatch(name -> Cells.nameKey(name).equals(Cells.nameKey(column))),
                    null);
        Set<String> known = new HashSet<>(sites.stream().map(this::key).toList());
        for (Edit edit : edits.all()) {
            List<String> unknown = edit.clients().stream()
                    .filter(site -> !known.contains(key(site)))
                    .toList();
            Set<String> cells = changed.getOrDefault(edit, Set.of());
            if (!unknown.isEmpty())
                report.problem(edit.call() + " needs clients of the data, got " + Cells.listed(unknown)
                        + (sites.isEmpty()
                                ? "; call clients(column)"
                                : "; they are " + Cells.listed(List.copyOf(sites))));
            else if (cells.isEmpty()) report.note(edit.call() + " changes no cell of the training rows");
            else if (edit instanceof Replacement && cells.size() > 1)
                report.note(edit.call() + " replaced " + Cells.listed(List.copyOf(cells)) + "; "
                        + Cells.call("words", edit.column()) + " overrules");
        }
        report.requireNoProblems();
    }

    /** Corrects test rows or new rows, in those of these columns that they have. */
    void correctLike(TextTable table, List<ColumnEncoding> trained) {
        for (String column : columns(table)) {
            ColumnEncoding like = trained.stream()
                    .filter(one -> Cells.nameKey(one.name()).equals(Cells.nameKey(column)))
                    .findFirst()
                    .orElse(null);
            correct(List.of(table), column, like != null && like.literal(), like);
        }
        if (clients != null && table.find(clients) >= 0) return;
        List<Edit> local = edits.all().stream()
                .filter(edit -> !edit.clients().isEmpty() && table.stores(edit.column()))
                .toList();
        if (!local.isEmpty() && local.stream().noneMatch(edit -> appliesAt(edit, table.site)))
            report.note("the rows are not corrected like those of "
                    + Cells.listed(local.stream()
                            .flatMap(edit -> edit.clients().stream())
                            .distinct()
                            .toList())
                    + (clients == null
                            ? ", since their file has another name"
                            : ", since they lack " + Cells.shown(clients)));
    }

    /** The column of sites comes first, since other corrections depend on it. */
    private List<String> columns(TextTable table) {
        Map<Integer, String> columns = new LinkedHashMap<>();
        Stream.concat(Stream.ofNullable(clients), edits.columns().stream())
                .filter(column ->
                        table.stores(column) && !editsOf(table, column).isEmpty())
                .forEach(column -> columns.putIfAbsent(table.find(column), column));
        return List.copyOf(columns.values());
    }

    private List<Edit> editsOf(TextTable table, String column) {
        return edits.all().stream()
                .filter(edit -> table.find(edit.column()) == table.find(column))
                .toList();
    }

    private void correct(List<TextTable> tables, String column, boolean literal, ColumnEncoding like) {
        List<Part> parts = tables.stream()
                .map(table -> new Part(table, column, literal, like))
                .toList();
        String unit = parts.get(0).text.inSeconds
                ? "s"
                : parts.stream()
                        .flatMap(Part::unitOfUnchangedNumbers)
                        .findFirst()
                        .orElse("");
        for (Part part : parts) {
            if (part.isConverted()) part.text.unit = "";
            part.text.rewrite((cell, row) -> part.corrected(cell, row, unit));
        }
    }

    private boolean appliesAt(Edit edit, String site) {
        return edit.clients().isEmpty() || edit.clients().stream().anyMatch(one -> key(one).equals(key(site)));
    }

    private String key(String cell) {
        return keys.size() < MAX_KEYS || keys.containsKey(cell)
                ? keys.computeIfAbsent(cell, WordColumn::key)
                : WordColumn.key(cell);
    }

    /** One column of one table. */
    private final class Part {
        private final TextColumn text;
        private final boolean literal;
        private final List<List<Edit>> byRow = new ArrayList<>();
        private final List<String> siteOfRow;
        private final ParsedColumn numbers;
        private final NumberParser parser;
        private final char mark;

        Part(TextTable table, String column, boolean literal, ColumnEncoding like) {
            this.literal = literal;
            text = table.column(column);
            List<Edit> all = editsOf(table, column);
            Map<String, List<Edit>> bySite = new HashMap<>();
            siteOfRow = table.sites(clients);
            for (String site : siteOfRow) {
                if (!site.isEmpty()) sites.add(site);
                byRow.add(bySite.computeIfAbsent(
                        site,
                        one -> all.stream().filter(edit -> appliesAt(edit, one)).toList()));
            }
            numbers = ParsedColumn.numbers(text, format, like);
            mark = numbers.mark;
            parser = new NumberParser(mark);
            if (all.stream().anyMatch(Rescaling.class::isInstance)) numbers.reportAmbiguity(report);
        }

        /** Whether all its rows are converted to the unit of other sites. */
        boolean isConverted() {
            return !text.unit.isEmpty()
                    && byRow.stream().allMatch(some -> some.stream()
                            .anyMatch(edit ->
                                    edit instanceof Rescaling && !edit.clients().isEmpty()));
        }

        Stream<String> unitOfUnchangedNumbers() {
            int row = 0;
            for (TextColumn.Cursor cell = text.cursor(); cell.advance(); row++)
                if (Math.abs(numbers.values[row]) > 0 && edit(cell.text(), row) == null)
                    return Stream.of(unit(cell.text()));
            return Stream.empty();
        }

        private String unit(String number) {
            parser.parse(TextColumn.Cursor.on(number));
            return parser.unit;
        }

        /** The first correction that fits a cell, or null. */
        private Edit edit(String cell, int row) {
            double value = numbers.values[row];
            for (Edit edit : byRow.get(row)) {
                if (edit instanceof Replacement replacement && reads(cell, replacement.from())) return edit;
                if (edit instanceof GapMark gap
                        && (reads(cell, gap.mark()) || (!literal && value == plain(gap.mark())))) return edit;
                if (edit instanceof Rescaling && !Double.isNaN(value)) return edit;
            }
            return null;
        }

        private boolean reads(String cell, String wanted) {
            return literal
                    ? Cells.composed(cell).equals(Cells.composed(wanted))
                    : key(cell).equals(key(wanted));
        }

        String corrected(String cell, int row, String unit) {
            Edit edit = edit(cell, row);
            if (edit == null) return cell;
            Set<String> seen = changed.computeIfAbsent(edit, first -> new LinkedHashSet<>());
            if (!(edit instanceof Rescaling rescaling)) {
                seen.add(cell);
                counts.get(edit).merge(key(siteOfRow.get(row)), 1, Integer::sum);
                return edit instanceof Replacement replacement ? Cells.strip(replacement.to()) : "";
            }
            if (numbers.values[row] != 0 && seen.add(unit(cell)) && seen.size() == 2)
                report.problem(text.problem(row, "one unit for " + edit.call(), "name the clients that it is for"));
            double value = rescaling.factor() * numbers.values[row] + rescaling.offset();
            if (!Double.isFinite(value)) return Double.toString(value);
            BigDecimal rounded = BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros();
            String digits = (rounded.scale() > 0 ? rounded.setScale(Math.max(DECIMALS, rounded.scale())) : rounded)
                    .toPlainString()
                    .replace('.', mark);
            return unit.matches("[A-Z]{0,2}\\p{Sc}") ? unit + digits : digits + unit;
        }
    }

    private double plain(String mark) {
        return marks.computeIfAbsent(mark, text -> new NumberParser('.').parse(TextColumn.Cursor.on(key(text))));
    }
}
