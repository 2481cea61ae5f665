package grapevine.data.tables.loading;

import static java.nio.charset.StandardCharsets.UTF_8;

import grapevine.data.tables.CellEdits;
import grapevine.data.tables.CellFormat;
import grapevine.data.tables.Cells;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.DateParser;
import grapevine.data.tables.NumberParser;
import grapevine.data.tables.ParsedColumn;
import grapevine.data.tables.Report;
import grapevine.data.tables.RowDependence;
import grapevine.data.tables.TableEncoding;
import grapevine.data.tables.TextColumn;
import grapevine.data.tables.TextTable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the guesses about a file that adding, removing or changing one row could overturn for other rows.
 *
 * <p>A guess is safe if no cell depends on it, or if two rows can be read in no other way: one of them stays, so the changed
 * file is read alike or refused. It is also safe if it agrees with the usual reading, which follows from the encoding and the
 * separator alone, provided that files with an {@link RowDependence#unusual} one are refused.
 */
final class RowDependences {
    private static final int ENOUGH_ROWS = 2;

    private final TextTable table;
    private final TableEncoding encoding;
    private final CellFormat format;
    private final List<String> classes;
    private final Set<RowDependence> found = new LinkedHashSet<>();

    /** Looks at a table before its cells are corrected; {@code classes} is empty if the labels are numbers to predict. */
    RowDependences(TextTable table, TableEncoding encoding, List<String> classes, CellFormat format) {
        this.table = table;
        this.encoding = encoding;
        this.classes = classes;
        this.format = format;
        found.addAll(table.dependences);

        if (table.guessedCharset != null) checkCharset();
        if (table.guessedQuotesAsText
                && !rowsWith(cell -> cell.matches("\".*\"")).isEmpty()) found.add(RowDependence.QUOTES);
        if (encoding.edits() == null) return;
        for (CellEdits.Edit edit : encoding.edits().all())
            if (!(edit instanceof CellEdits.Replacement) && table.stores(edit.column()))
                checkDecimalMark(table.column(edit.column()), trained(edit.column()));
    }

    /** All of them, once the cells are corrected. */
    List<RowDependence> afterCorrections() {
        for (ColumnEncoding column : encoding.columns()) {
            if (column.type() == ColumnEncoding.Type.NUMBER) checkDecimalMark(table.column(column.name()), column);
            if (column.type() == ColumnEncoding.Type.DATE) checkDates(table.column(column.name()), column);
        }
        if (LabelColumn.areNumbers(classes))
            checkDecimalMark(table.column(encoding.label()), LabelColumn.ofNumbers(encoding.label()));
        return List.copyOf(found);
    }

    private ColumnEncoding trained(String name) {
        return encoding.columns().stream()
                .filter(column -> table.find(column.name()) == table.find(name))
                .findFirst()
                .orElse(null);
    }

    /** A row with any other label is skipped or refused, wherever it stands. */
    static boolean mayBeLabel(String cell, TableEncoding encoding, List<String> classes) {
        if (encoding.edits() != null && encoding.edits().mentions(encoding.label(), cell)) return true;
        if (LabelColumn.areNumbers(classes)) return NumberParser.isNumber(cell);
        return ColumnEncoding.ofWords("", classes, true)
                        .read(TextColumn.of(List.of(cell)), CellFormat.AUTO, new Report())[0]
                >= 0;
    }

    private void checkDecimalMark(TextColumn text, ColumnEncoding trained) {
        ParsedColumn read = ParsedColumn.numbers(text, format, trained);
        ParsedColumn other = ParsedColumn.withMark(text, format, read.mark == ',' ? '.' : ',');
        BitSet open = openRows(read, other);
        if (open.isEmpty()) return;
        boolean planned = trained != null && ",".equals(trained.decimal()), semicolons = text.separator.equals(";");
        Predicate<String> usuallyComma = cell -> cell.contains(",") ? planned || semicolons : planned && semicolons;
        boolean unusual = open.intersects(text.rowsWith(cell -> usuallyComma.test(cell) != (read.mark == ',')));
        if (unusual || onlyIn(other, read) > 0)
            found.add(new RowDependence(
                    "the decimal mark of " + Cells.shown(text.name()),
                    "write its numbers with one decimal mark and no thousands marks, and 1.234 as 1.2340",
                    unusual));
    }

    private void checkDates(TextColumn text, ColumnEncoding trained) {
        ParsedColumn read = ParsedColumn.dates(text, format, trained);
        if (read.dayFirst == null) return;
        BitSet open = openRows(read, ParsedColumn.inOrder(text, format, !read.dayFirst));
        if (open.isEmpty() || read.dayFirst.equals(trained.dayFirst())) return;
        boolean dotted =
                trained.dayFirst() == null && !open.intersects(text.rowsWith(cell -> !DateParser.isDotted(cell)));
        if (dotted && read.dayFirst) return;
        found.add(new RowDependence(
                "the order of day and month in " + Cells.shown(text.name()),
                "write its dates as 2024-12-31",
                dotted || trained.dayFirst() != null));
    }

    /** The rows that have another value in the other reading, unless enough rows rule that out. */
    private static BitSet openRows(ParsedColumn read, ParsedColumn other) {
        BitSet open = new BitSet();
        if (onlyIn(read, other) >= ENOUGH_ROWS && onlyIn(other, read) == 0) return open;
        for (int row = 0; row < read.values.length; row++)
            if (Double.compare(read.values[row], other.values[row]) != 0) open.set(row);
        open.andNot(read.invalidRows);
        open.andNot(other.invalidRows);
        return open;
    }

    /** The number of rows that only the first reading can read. */
    private static long onlyIn(ParsedColumn first, ParsedColumn second) {
        return second.invalidRows.stream()
                .filter(row -> !first.invalidRows.get(row))
                .count();
    }

    private void checkCharset() {
        if (rowsWith(cell -> !isUtf8(cell)).cardinality() >= ENOUGH_ROWS) return;
        if (!rowsWith(cell -> isUtf8(cell) && cell.chars().anyMatch(c -> c > 0x7f))
                .isEmpty()) found.add(new RowDependence("the character encoding", "save all rows in UTF-8", true));
    }

    private boolean isUtf8(String cell) {
        byte[] bytes = cell.getBytes(table.guessedCharset);
        return Arrays.equals(bytes, new String(bytes, UTF_8).getBytes(UTF_8));
    }

    private BitSet rowsWith(Predicate<String> cell) {
        BitSet rows = new BitSet();
        IntStream.range(0, table.names().size())
                .filter(table::stores)
                .forEach(c -> rows.or(table.column(c).rowsWith(cell)));
        return rows;
    }
}
