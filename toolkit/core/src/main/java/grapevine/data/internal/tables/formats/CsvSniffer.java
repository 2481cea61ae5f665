package grapevine.data.internal.tables.formats;

import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.Dialect;
import grapevine.data.internal.tables.NumberParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVException;

/** Finds the separator and the first line of the table in the beginning of a file. */
final class CsvSniffer {
    /** Commas and spaces come last, since they also occur within cells. */
    private static final List<String> SEPARATORS = List.of("\t", ";", "|", ",", RowParser.SPACES);

    private static final int MAX_TITLES = 100, ROWS = 20, MAX_CHARACTERS = 1 << 22;
    private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=(.)\"?[,;\\s]*");

    private final List<String> lines = new ArrayList<>();
    private final List<String> separators = new ArrayList<>(SEPARATORS);
    private final int starts;
    private final boolean quotes;
    private int skipped;

    CsvSniffer(BufferedReader text, Dialect dialect) throws IOException {
        quotes = !Boolean.FALSE.equals(dialect.quotes());
        String fixed = dialect.hint() ? null : dialect.separator();
        int skip = Objects.requireNonNullElse(dialect.skipLines(), 0);
        long characters = 0;
        while (lines.size() < MAX_TITLES + ROWS && characters < MAX_CHARACTERS) {
            String line = text.readLine();
            if (line == null) break;
            if (lines.isEmpty() && (skipped < skip || line.isBlank())) skipped++;
            else if (lines.isEmpty() && DECLARED.matcher(line).matches()) {
                if (fixed == null) fixed = DECLARED.matcher(line).replaceFirst("$1");
                skipped++;
            } else {
                lines.add(line);
                characters += line.length();
            }
        }
        starts = Math.min(lines.size(), dialect.skipLines() == null ? MAX_TITLES : 1);
        if (fixed != null) separators.clear();
        if (fixed != null || dialect.separator() != null)
            separators.add(0, fixed != null ? fixed : dialect.separator());
    }

    /** The layout whose first row has a column of this name and at least so many cells. */
    Optional<CsvLayout> byHeader(String name, int cells) throws IOException {
        String key = Cells.nameKey(name);
        CsvLayout best = null;
        for (int start = 0; start < starts; start++) {
            for (String separator : separators) {
                String[] first = layout(separator, start, 1).first();
                if (first.length < cells
                        || Arrays.stream(first)
                                .noneMatch(cell -> Cells.nameKey(cell).equals(key))) continue;
                CsvLayout next = layout(separator, start, ROWS);
                if (best == null || isBetter(next, best)) best = next;
            }
            if (best != null && best.isRectangular() && !mayBeTitle(best)) break;
        }
        return Optional.ofNullable(best);
    }

    /** A title that mentions the name is a sentence, is short, or was padded with empty cells by a spreadsheet. */
    private static boolean mayBeTitle(CsvLayout layout) {
        return layout.separator().equals(RowParser.SPACES)
                || RowParser.used(layout.first()) < layout.first().length
                || layout.hasRowNames();
    }

    private static boolean isBetter(CsvLayout next, CsvLayout best) {
        boolean spaces = next.separator().equals(RowParser.SPACES);
        if (spaces != best.separator().equals(RowParser.SPACES)) return !spaces;
        if (next.start() > best.start() && Arrays.stream(next.first()).anyMatch(NumberParser::isNumber)) return false;
        return next.isRectangular() && (!best.isRectangular() || next.filled() > best.filled());
    }

    /** The layout that gives the most rows of equal width, for a file without a known header. */
    CsvLayout byShape() throws IOException {
        CsvLayout best = null;
        for (String separator : separators) {
            if (lines.stream().noneMatch(line -> line.contains(separator))) continue;
            if (best != null && best.equalRows() >= 0.9 * lines.size()) break;
            CsvLayout next = byShape(separator);
            if (next != null && (best == null || next.equalRows() > best.equalRows() + 1))
                best = next; // 1 may be a title
        }
        return best != null ? best : layout(separators.size() == 1 ? separators.get(0) : ",", 0, ROWS);
    }

    private CsvLayout byShape(String separator) throws IOException {
        for (int start = 0; start < starts; start++) {
            if (lines.get(start).isBlank() || lines.get(start).matches("#+( .*)?")) continue;
            CsvLayout one = layout(separator, start, 1);
            if (one.filled() < 2) continue;
            CsvLayout layout = layout(separator, start, lines.size());
            if (layout.isRectangular() || Arrays.stream(one.first()).allMatch(NumberParser::isNumber)) return layout;
        }
        return null;
    }

    /** The lines above the table that are not empty. */
    List<String> titles(CsvLayout layout) {
        return lines.subList(0, layout.start() - skipped).stream()
                .filter(line -> !line.isBlank())
                .toList();
    }

    private CsvLayout layout(String separator, int start, int most) throws IOException {
        List<String[]> rows = new ArrayList<>();
        String text = String.join("\n", lines.subList(start, Math.min(lines.size(), start + most + ROWS)));
        RowParser parser = new RowParser(new BufferedReader(new StringReader(text)), separator, 0, quotes);
        try {
            for (String[] row = parser.next(); row != null; row = rows.size() < most ? parser.next() : null)
                rows.add(row);
        } catch (CSVException otherSeparatorOrCutOff) {
            // The rows so far decide. If the file is at fault, reading it reports that.
        }
        if (separator.equals(RowParser.SPACES) && rows.size() > 1) rows.set(0, uncommented(rows.get(0), rows.get(1)));
        return new CsvLayout(separator, skipped + start, rows);
    }

    /** Drops the # of NumPy's savetxt if the rest has a name for each number below. */
    private static String[] uncommented(String[] header, String[] below) {
        boolean commented = header[0].equals("#")
                && header.length == below.length + 1
                && Arrays.stream(below).anyMatch(NumberParser::isNumber);
        return commented ? Arrays.copyOfRange(header, 1, header.length) : header;
    }
}
