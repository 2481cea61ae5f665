package grapevine.base.tables;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVException;

/** Finds the separator and the first line of the table in the beginning of a file. */
public final class CsvSniffer {
    /** Commas and spaces come last, since they also occur within cells. */
    private static final List<String> SEPARATORS = List.of("\t", ";", "|", ",", RowParser.SPACES);

    private static final int MAX_TITLES = 100, ROWS = 20, MAX_CHARACTERS = 1 << 22;
    private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=(.)\"?[,;\\s]*");

    private final List<String> lines = new ArrayList<>();
    private final List<String> separators = new ArrayList<>(SEPARATORS);
    private final int starts;
    private final boolean quotes;
    private int skipped;

    /**
     * Reads the first lines.
     *
     * @param fixed the separator; null: it is found
     * @param preferred a separator to try first, or null
     * @param skipLines the number of lines above the table; null: titles are found
     * @param quotes whether quotes enclose cells
     */
    public CsvSniffer(BufferedReader text, String fixed, String preferred, Integer skipLines, boolean quotes)
            throws IOException {
        this.quotes = quotes;
        int skip = Objects.requireNonNullElse(skipLines, 0);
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
        starts = Math.min(lines.size(), skipLines == null ? MAX_TITLES : 1);
        if (fixed != null) separators.clear();
        if (fixed != null || preferred != null) separators.add(0, fixed != null ? fixed : preferred);
    }

    /** The layout whose first row has a name that passes the test, and at least so many cells. */
    public Optional<CsvLayout> byHeader(Predicate<String> isName, int cells) throws IOException {
        CsvLayout best = null;
        for (int start = 0; start < starts; start++) {
            for (String separator : separators) {
                String[] first = layout(separator, start, 1).first();
                if (first.length < cells || Arrays.stream(first).noneMatch(isName)) continue;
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
        if (next.start() > best.start() && next.hasNumber(0)) return false;
        return next.isRectangular() && (!best.isRectangular() || next.filled() > best.filled());
    }

    /**
     * The layout that gives the most rows of equal width, for a file of which no name of a column is known.
     *
     * @param header whether its first row has to name the columns
     */
    public CsvLayout byShape(boolean header) throws IOException {
        CsvLayout best = null;
        for (String separator : separators) {
            if (lines.stream().noneMatch(line -> line.contains(separator))) continue;
            boolean settled = best != null && best.equalRows() >= 0.9 * lines.size();
            if (best != null && best.start() == skipped && (settled || isEven(best))) break;
            CsvLayout next = byShape(separator, header);
            if (next == null) continue;
            if (best == null || hasTitleAsHeader(next, best)) best = next;
            else if (!settled && next.equalRows() > best.equalRows() + 1) best = next; // 1 may be a title
        }
        return best != null ? best : layout(commonSeparator(), 0, ROWS);
    }

    private static boolean isEven(CsvLayout layout) {
        return layout.rows().size() > 1 && layout.equalRows() == layout.rows().size();
    }

    /** Whether a line that the best layout skips has a name for each cell of the rows in the next one. */
    private static boolean hasTitleAsHeader(CsvLayout next, CsvLayout best) {
        return next.start() < best.start()
                && !next.separator().equals(RowParser.SPACES)
                && isEven(next)
                && !next.hasNumber(0)
                && next.equalRows() > best.equalRows();
    }

    private String commonSeparator() {
        return separators.stream()
                .filter(separator -> separators.size() == 1
                        || (!separator.equals(RowParser.SPACES)
                                && 2
                                                * lines.stream()
                                                        .filter(line -> line.contains(separator))
                                                        .count()
                                        > lines.size()))
                .findFirst()
                .orElse(",");
    }

    private CsvLayout byShape(String separator, boolean header) throws IOException {
        for (int start = 0; start < starts; start++) {
            if (lines.get(start).isBlank() || (lines.get(start).matches("#+( .*)?") && !header)) continue;
            CsvLayout one = layout(separator, start, 1);
            boolean indexed =
                    header && one.first().length == 2 && !one.first()[1].isEmpty(); // pandas writes a series so
            if (one.filled() < 2 && !indexed) continue;
            CsvLayout layout = layout(separator, start, lines.size());
            if (header && !mayBeHeader(layout, start)) continue;
            if (layout.isRectangular() || Arrays.stream(one.first()).allMatch(CellText::isNumber)) return layout;
        }
        return null;
    }

    /** A sentence, a comment or a title can have as many separators as a row. */
    private boolean mayBeHeader(CsvLayout layout, int start) {
        if (layout.rows().size() < 2) return start == 0;
        if (layout.separator().equals(RowParser.SPACES) || lines.get(start).startsWith("# "))
            return layout.hasNumber(1);
        List<CellRow> rows = layout.rows().stream()
                .limit(3)
                .map(cells -> new CellRow(0, List.of(cells)))
                .toList();
        if (CellTable.namesGroups(rows, 0)) return false;
        return !lines.get(start + 1).isBlank() || layout.hasNumber(1) || !layout.hasNumber(2);
    }

    /** The cells of the lines above the table that are not empty. */
    public List<String[]> titles(CsvLayout layout) {
        return lines.subList(0, layout.start() - skipped).stream()
                .map(line -> line.split(Pattern.quote(layout.separator()), -1))
                .filter(cells -> Arrays.stream(cells).anyMatch(cell -> !cell.isBlank()))
                .toList();
    }

    private CsvLayout layout(String separator, int start, int most) throws IOException {
        List<String[]> rows = new ArrayList<>();
        String text = String.join("\n", lines.subList(start, Math.min(lines.size(), start + most + ROWS)));
        RowParser parser = new RowParser(new BufferedReader(new StringReader(text)), separator, 0, quotes);
        try {
            for (String[] row = parser.nextFilled(); row != null; row = rows.size() < most ? parser.nextFilled() : null)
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
                && Arrays.stream(below).anyMatch(CellText::isNumber);
        return commented ? Arrays.copyOfRange(header, 1, header.length) : header;
    }
}
