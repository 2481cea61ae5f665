package grapevine.charts.csv;

import grapevine.base.Records;
import grapevine.base.files.FileNames;
import grapevine.charts.render.Paper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import tech.tablesaw.api.Table;

/**
 * CSV in which no text is a formula: {@code =1+1} is written as {@code '=1+1}. A text that already looks like this gets
 * another apostrophe, so that {@link #unescape} is exact. Numbers stay as they are, also in columns of text.
 */
public final class SpreadsheetCsv {
    private static final Pattern FORMULA = Pattern.compile("['\\s\\h]*+[=+\\-@]");
    private static final Pattern NUMBER = Pattern.compile("[+-](\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");

    private SpreadsheetCsv() {}

    /** Writes a file, completely or not at all. */
    public static Path save(Table table, Path file) {
        Records.require(
                file != null && file.toAbsolutePath().getFileName() != null,
                "csv(path) needs a file to be written, got " + file);
        FileNames.unlessOtherFormat("csv(path)", file, "csv");
        return Paper.save("a table needs", file, format(table).getBytes(StandardCharsets.UTF_8));
    }

    /** The names of the columns, then a line per row. Missing values are empty. */
    public static String format(Table table) {
        StringBuilder csv = new StringBuilder(line(table.columnNames().stream()));
        for (int i = 0; i < table.rowCount(); i++) {
            int row = i;
            csv.append(line(table.columns().stream().map(column -> column.isMissing(row) ? "" : column.get(row))));
        }
        return csv.toString();
    }

    /** The text that was written as this cell. */
    public static String unescape(String cell) {
        return cell.startsWith("'") && isFormula(cell.substring(1)) ? cell.substring(1) : cell;
    }

    private static String line(Stream<?> cells) {
        return CSVFormat.DEFAULT.format(cells.map(SpreadsheetCsv::escape).toArray()) + "\n";
    }

    /** The cell for a value. */
    public static Object escape(Object cell) {
        return cell instanceof String text && isFormula(text) ? "'" + text : cell;
    }

    private static boolean isFormula(String text) {
        return FORMULA.matcher(text).lookingAt() && !NUMBER.matcher(text).matches();
    }
}
