package grapevine.data.tables.loading;

import grapevine.data.tables.Cells;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.DateParser;
import grapevine.data.tables.Declared;
import grapevine.data.tables.MemoryTable;
import grapevine.data.tables.NumberParser;
import grapevine.data.tables.NumericColumn;
import grapevine.data.tables.Report;
import grapevine.data.tables.Schema;
import grapevine.data.tables.TableOptions;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tech.tablesaw.api.BooleanColumn;
import tech.tablesaw.api.DateColumn;
import tech.tablesaw.api.DateTimeColumn;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.LongColumn;
import tech.tablesaw.api.NumberColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.api.TimeColumn;
import tech.tablesaw.columns.Column;

/** Makes a table of tablesaw from the cells of files, with a type for each column. */
final class PlainTable {
    private static final int FEW = 12, SAMPLE = 100;
    private static final long MILLIS_PER_DAY = 86_400_000;

    /** Numbers that results may have, although no feature can. */
    private static final Pattern UNBOUNDED = Pattern.compile("(?i)[-+]?(inf|infinity|∞|\\d+([.,]\\d*)?e\\+?\\d{2,3})");

    /** As PyTorch and NumPy print a number, such as {@code tensor(0.71)}. */
    private static final Pattern PRINTED =
            Pattern.compile("(?:tensor|np\\.\\w+)\\((-?\\d+\\.?\\d*(?:e[-+]\\d+)?)(?:, [^\\[]*)?\\)");

    /** Hours, minutes and seconds, such as 26:10:00. */
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}):([0-5]\\d):([0-5]\\d(?:\\.\\d+)?)");

    private final TableOptions options;
    private final Report report;

    private PlainTable(TableOptions options, Report report) {
        this.options = options;
        this.report = report;
    }

    /** Joins the tables by the names of their columns; throws with all problems that these have. */
    static Table of(String name, List<TextTable> tables, TableOptions options, Report report) {
        PlainTable reader = new PlainTable(options, report);
        tables.forEach(reader::prepare);
        TextTable first = tables.get(0);
        Schema.requireSameColumns(tables, report);
        Table result = Table.create(name);
        for (String column : first.names()) {
            if (!tables.stream().allMatch(table -> table.stores(column))) continue;
            List<TextColumn> parts = TextTable.parts(tables, column);
            if (first.isUnnamed(first.find(column)) && parts.stream().allMatch(part -> part.characters() == 0))
                continue;
            if (result.containsColumn(column))
                report.problem(name + " needs names of columns that differ in more than letter case, got "
                        + Cells.shown(column) + "; call " + Cells.call("leaveOut", column));
            else result.addColumns(reader.column(column, parts, options.isWords(first, column)));
        }
        report.requireNoProblems();
        if (tables.size() > 1 && !result.containsColumn("file"))
            result.addColumns(StringColumn.create(
                    "file",
                    tables.stream().flatMap(table -> Collections.nCopies(table.rows(), table.name()).stream())));
        return result;
    }

    /** Takes a row of units out. A first row with a word that others have too is none. */
    private void prepare(TextTable table) {
        List<String> stored = table.names().stream().filter(table::stores).toList();
        List<String> numeric = stored.stream()
                .filter(name -> holdsNumbers(table.column(name).head(SAMPLE).cells()))
                .toList();
        boolean example = stored.stream()
                .filter(name -> !numeric.contains(name))
                .map(table::column)
                .anyMatch(words -> words.size() > 0
                        && !words.cell(0).isEmpty()
                        && words.head(SAMPLE).rowsWith(words.cell(0)::equals).cardinality() > 1);
        if (!example) UnitRow.take(table, numeric, options.format(), report);
    }

    /** Whether the cells below the first are numbers or dates. */
    private boolean holdsNumbers(List<String> cells) {
        List<String> known = cells.stream()
                .skip(1)
                .filter(cell -> !options.format().isMissingNumber(cell))
                .toList();
        return !known.isEmpty()
                && known.stream().allMatch(cell -> NumberParser.isNumber(cell) || DateParser.isDate(cell));
    }

    private Column<?> column(String name, List<TextColumn> parts, boolean words) {
        Declared declared = Declared.of(parts);
        if (words || declared == Declared.CATEGORIES) return texts(name, parts, true);
        NumericColumn numbers = NumericColumn.numbers(parts, options.format());
        numbers.parts().forEach(part -> part.readInvalid(PlainTable::otherNumber));
        if (parts.get(0).firstCode() >= 0 && !options.settled().trusts(name)) return texts(name, parts, false);
        if (numbers.isValid())
            return declared == Declared.TEXT
                            && numbers.unit().isEmpty()
                            && options.format().decimal() == null
                    ? texts(name, parts, true)
                    : numbers(name, numbers);
        NumericColumn dates = NumericColumn.dates(parts, options.format());
        if (dates.isValid()) return dates(name, dates);
        List<String> cells = numbers.cells();
        if (cells.stream().anyMatch(DURATION.asMatchPredicate())
                && cells.stream().allMatch(DURATION.asMatchPredicate().or(options.format()::isMissingNumber)))
            return DoubleColumn.create(name, cells.stream().mapToDouble(PlainTable::seconds));
        NumericColumn meant = dates.valid() > numbers.valid() ? dates : numbers;
        if (declared == Declared.NOTHING
                && meant.valid() == 0
                && meant.invalid() == 0
                && Declared.words(parts).stream().allMatch("nan"::equalsIgnoreCase)) return numbers(name, numbers);
        if (meant.isMostlyValid()
                && declared != Declared.TEXT
                && isSpoiled(meant, Declared.words(parts).size()))
            meant.report(
                    report,
                    "call " + Cells.call("words", name) + " if all are words, or missing(marks) if it marks a gap");
        return texts(name, parts, declared != Declared.NOTHING);
    }

    /** Whether texts have got among measurements. The few values of a factor, such as 0.1, 1 and iid, and codes are words. */
    private static boolean isSpoiled(NumericColumn column, int different) {
        int rows = column.valid() + column.invalid();
        if (different <= FEW && 2 * different <= rows && column.invalid() != 1) return false;
        return column.type() == ColumnEncoding.Type.DATE
                || (column.invalid() == 0 && 2 * different > rows)
                || Arrays.stream(column.values()).anyMatch(value -> Math.abs(value % 1) > 0);
    }

    /** NaN unless the cell is infinite, beyond the range of a float, or printed by Python. */
    private static double otherNumber(String cell) {
        Matcher printed = PRINTED.matcher(cell);
        if (printed.matches()) return Double.parseDouble(printed.group(1));
        if (!UNBOUNDED.matcher(cell).matches()) return Double.NaN;
        return Double.parseDouble(cell.replace(',', '.').replaceFirst("(?i)inf(inity)?|∞", "Infinity"));
    }

    /** NaN unless the cell is a duration. */
    private static double seconds(String cell) {
        Matcher parts = DURATION.matcher(cell);
        if (!parts.matches()) return Double.NaN;
        return 3600.0 * Integer.parseInt(parts.group(1))
                + 60 * Integer.parseInt(parts.group(2))
                + Double.parseDouble(parts.group(3));
    }

    private Column<?> texts(String name, List<TextColumn> parts, boolean literal) {
        List<String> cells = parts.stream()
                .flatMap(part -> part.cells().stream())
                .map(cell -> options.format().isMissingWord(cell, literal) ? "" : Cells.composed(cell))
                .toList();
        if (literal
                || cells.stream().allMatch(String::isEmpty)
                || !cells.stream()
                        .allMatch(cell ->
                                cell.isEmpty() || cell.equalsIgnoreCase("true") || cell.equalsIgnoreCase("false")))
            return StringColumn.create(name, cells);
        BooleanColumn column = BooleanColumn.create(name);
        cells.forEach(cell -> column.append(cell.isEmpty() ? null : Boolean.valueOf(cell)));
        return column;
    }

    private Column<?> numbers(String name, NumericColumn numbers) {
        return MemoryTable.inUnit((NumberColumn<?, ?>) bareNumbers(name, numbers), numbers.anyUnit());
    }

    private Column<?> bareNumbers(String name, NumericColumn numbers) {
        numbers.report(
                report, "call " + Cells.call("words", name) + " if all are words, or rescale(column, factor, clients)");
        numbers.requireOneUnit(report);
        double[] values = numbers.values();
        double largest = Arrays.stream(values)
                .filter(value -> !Double.isNaN(value))
                .map(Math::abs)
                .max()
                .orElse(Double.NaN);
        if (!(largest < Long.MAX_VALUE)
                || numbers.hasDecimals()
                || Arrays.stream(values).anyMatch(value -> Math.abs(value % 1) > 0))
            return DoubleColumn.create(name, values);
        if (largest < Integer.MAX_VALUE) return filled(IntColumn.create(name), values, row -> (int) values[row]);
        List<String> cells = numbers.cells(); // a double has too few digits for a long id
        return filled(
                LongColumn.create(name),
                values,
                row -> cells.get(row).matches("-?\\d+") ? Long.parseLong(cells.get(row)) : (long) values[row]);
    }

    private Column<?> dates(String name, NumericColumn dates) {
        dates.report(report, "call " + Cells.call("words", name));
        dates.mixedScales().ifPresent(report::problem);
        double[] days = dates.values();
        IntFunction<LocalDateTime> time =
                row -> LocalDate.EPOCH.atStartOfDay().plus(Math.round(days[row] * MILLIS_PER_DAY), ChronoUnit.MILLIS);
        if (dates.hasOnlyTimes())
            return Arrays.stream(days).anyMatch(day -> day >= 1)
                    ? DoubleColumn.create(name, Arrays.stream(days).map(day -> day * (MILLIS_PER_DAY / 1e3)))
                    : filled(TimeColumn.create(name), days, row -> time.apply(row)
                            .toLocalTime());
        if (Arrays.stream(days).anyMatch(day -> Math.abs(day % 1) > 0))
            return filled(DateTimeColumn.create(name), days, time);
        return filled(DateColumn.create(name), days, row -> time.apply(row).toLocalDate());
    }

    private static <T> Column<T> filled(Column<T> column, double[] values, IntFunction<T> value) {
        for (int row = 0; row < values.length; row++)
            if (Double.isNaN(values[row])) column.appendMissing();
            else column.append(value.apply(row));
        return column;
    }
}
