package grapevine.channel.internal;

import grapevine.base.internal.UserNotes;
import grapevine.core.Quoted;
import grapevine.graph.internal.GraphFile;
import grapevine.graph.internal.NamedGraph;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** The cells of a file of names and numbers, without its comments and the titles above them. */
final class CsvCells {
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d++([.,]\\d*+)?|[.,]\\d++)([eE][-+]?\\d{1,3})?");
    private static final Pattern MISSING = Pattern.compile("(?i)\\p{Pd}*+|\\?|#?n/?a|nan|null|none|inf(inity)?");
    private static final Pattern THOUSANDS = Pattern.compile("[1-9]\\d{0,2},\\d{3}");
    private static final Pattern COMMENT = Pattern.compile("#(?!\\d|N/A|[,;\t]).*|sep=.|\\s*+\\x1A");
    private static final Pattern DATE = Pattern.compile(
            "(\\d{4}[-/]\\d\\d?[-/]\\d\\d?|\\d\\d?[./]\\d\\d?[./]\\d{4})([ T].*)?|\\d\\d?(:\\d\\d){1,2}");
    private static final Pattern ZERO = Pattern.compile("(?i)0([.,]0*+)?(e\\+00)?|false|no");
    private static final Pattern ONE = Pattern.compile("(?i)1([.,]0*+)?(e\\+00)?|true|yes");
    private static final Pattern ERROR = Pattern.compile("#(DIV/0!|REF!|VALUE!|NUM!|NULL!|NAME\\?)");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"");
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final List<String> DELIMITERS = List.of(";", "\t", "|", ",", " ");

    private final Path file;
    private final StringBuilder characters = new StringBuilder(); // of all cells, which as strings would take far more
    private final IntArrayList cellStarts = IntArrayList.of(0); // in these, and the end of the last cell
    private final IntArrayList rowStarts = IntArrayList.of(0); // among the cells, and the end of the last row
    private final IntArrayList lines = new IntArrayList(); // of the rows
    private final List<Row> rows, filled;
    private final boolean decimalComma;
    private final Set<String> rules = new LinkedHashSet<>();
    private Row comment; // the last one above all cells; null if there is none
    private int skipped; // 1 if the first column is left out

    /** The cells of a line, which is counted from 1. */
    record Row(long line, List<String> cells) {
        String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }

        /** The number of cells without the empty ones at the end. */
        int width() {
            int width = cells.size();
            while (width > 0 && cells.get(width - 1).isEmpty()) width--;
            return width;
        }
    }

    /** Errors say that the file needs these contents. */
    CsvCells(Path file, String contents) {
        this.file = file;
        PythonFormats.refuse(file, contents);
        parse(GraphFile.text(file, contents).replace('\u00A0', ' '));
        List<Row> all = view(lines.size(), this::row);
        if (all.stream().allMatch(row -> row.width() == 0)) throw error(contents, "an empty file");
        rows = all.subList(titles(all), all.size());
        int[] some = IntStream.range(0, rows.size())
                .filter(k -> rows.get(k).width() > 0)
                .toArray();
        filled = view(some.length, k -> rows.get(some[k]));
        decimalComma = characters.indexOf(",") >= 0
                && rows.stream()
                        .flatMap(row -> row.cells().stream())
                        .anyMatch(cell -> cell.contains(",")
                                && isNumber(cell)
                                && !THOUSANDS.matcher(cell).matches());
    }

    /** How many rows are titles. With empty cells after it, a word is a title only if an empty row follows. */
    private static int titles(List<Row> rows) {
        int titles = 0;
        for (int k = 0; k < rows.size(); k++) {
            Row row = rows.get(k);
            if (row.width() > 1) return titles;
            if (row.cells().size() == 1 && isWord(row.cell(0))) titles = k + 1;
            if (row.width() == 0 && k > 0 && isWord(rows.get(k - 1).cell(0))) titles = k + 1;
        }
        return 0;
    }

    private Row row(int k) {
        int first = rowStarts.getInt(k) + skipped;
        return new Row(lines.getInt(k), view(rowStarts.getInt(k + 1) - first, column -> cell(first + column)));
    }

    private String cell(int k) {
        return characters.substring(cellStarts.getInt(k), cellStarts.getInt(k + 1));
    }

    /** A list whose elements are made when they are asked for. */
    private static <T> List<T> view(int size, IntFunction<T> element) {
        return new AbstractList<>() {
            @Override
            public T get(int k) {
                return element.apply(Objects.checkIndex(k, size));
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    private void parse(String text) {
        BitSet comments = new BitSet();
        String delimiter = delimiter(text);
        StringBuilder bare = new StringBuilder(text.length());
        Iterator<String> all = text.lines().iterator();
        boolean above = true;
        for (int number = 1; all.hasNext(); number++) {
            String line = all.next();
            if (number > 1) bare.append('\n');
            if (COMMENT.matcher(line).matches()) comments.set(number);
            else
                bare.append(delimiter.equals(" ") ? BLANKS.matcher(line.strip()).replaceAll(" ") : line);
            if (comments.get(number) && rules.isEmpty() && ERROR.matcher(line).lookingAt())
                rule("warning: line " + number
                        + " begins with a spreadsheet's error, and such lines are left out; correct them");
            above &= comments.get(number) || line.isBlank();
            if (above && line.startsWith("#")) comment = new Row(number, names(line.substring(1), delimiter));
        }
        CSVFormat format = CSVFormat.RFC4180
                .builder()
                .setDelimiter(delimiter)
                .setIgnoreSurroundingSpaces(true)
                .get();
        try (CSVParser parser = CSVParser.parse(bare.toString(), format)) {
            for (CSVRecord record : parser) {
                int line = (int) parser.getCurrentLineNumber();
                if (comments.get(line)) continue;
                for (String cell : record.values())
                    cellStarts.add(characters.append(cell.strip()).length());
                rowStarts.add(cellStarts.size() - 1);
                lines.add(line);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new IllegalArgumentException(
                    file.getFileName() + " needs quotes that enclose whole cells, got others after line "
                            + (lines.isEmpty() ? 0 : lines.topInt()),
                    e);
        }
    }

    /** NumPy writes a header as it was typed, whatever separates the numbers. */
    private static List<String> names(String comment, String delimiter) {
        String between =
                comment.contains(",") ? "," : delimiter.equals(" ") ? BLANKS.pattern() : Pattern.quote(delimiter);
        return Stream.of(comment.strip().split(between, -1)).map(String::strip).toList();
    }

    /** The first that most lines have. Commas and blanks come last, since cells may contain them. */
    private static String delimiter(String text) {
        int[] having = new int[DELIMITERS.size()];
        int all = 0;
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
            String line = lines.next();
            if (line.isBlank() || COMMENT.matcher(line).matches()) continue;
            String bare = line.contains("\"") ? QUOTED.matcher(line).replaceAll("_") : line;
            for (int k = 0; k < having.length; k++) if (bare.contains(DELIMITERS.get(k))) having[k]++;
            all++;
        }
        for (int k = 0; k < having.length; k++) if (2 * having[k] > all) return DELIMITERS.get(k);
        return ",";
    }

    /** All rows, also the empty ones. */
    List<Row> rows() {
        return rows;
    }

    List<Row> filled() {
        return filled;
    }

    /** A comment with a name for each column, as numpy.savetxt writes its header, above a line that is no header. */
    Optional<Row> commentAbove() {
        Row first = filled.get(0);
        return Optional.ofNullable(comment)
                .filter(names -> names.width() == first.cells().size()
                        && !ColumnNames.isCorner(first.cell(0))
                        && first.cells().stream().anyMatch(CsvCells::isNumber));
    }

    /** Leaves out the first column if it holds the numbers that pandas gives to rows. */
    void skipIndex() {
        Row first = filled.get(0);
        if (first.width() < 3
                || !ColumnNames.isIndex(first.cell(0))
                || !filled.stream().skip(1).allMatch(row -> isNumber(row.cell(0)) && row.width() > 1)) return;
        skipped = 1;
        rule("the first column is read as an index, and is left out");
    }

    /** The number of a column in the file, from 1. */
    int position(int column) {
        return skipped + column + 1;
    }

    static boolean isDate(String cell) {
        return DATE.matcher(cell).matches();
    }

    static boolean isBit(String cell) {
        return ZERO.matcher(cell).matches() || ONE.matcher(cell).matches();
    }

    static boolean isNumber(String cell) {
        return NUMBER.matcher(cell).matches();
    }

    static boolean isMissing(String cell) {
        return (cell.isEmpty() || !Character.isDigit(cell.charAt(0)))
                && MISSING.matcher(cell).matches();
    }

    static boolean isWord(String cell) {
        return !isNumber(cell) && !isMissing(cell);
    }

    /** A finite number. */
    double number(Row row, int column) {
        String cell = row.cell(column);
        double number = isNumber(cell) ? Double.parseDouble(cell.replace(',', '.')) : Double.NaN;
        if (!Double.isFinite(number)) throw error(row, column, "a number");
        if (cell.contains(decimalComma ? "." : ","))
            throw error(row, column, "numbers with one decimal mark and no thousands separator");
        return number + 0.0; // never -0
    }

    /** A finite number >= 0. */
    double time(Row row, int column) {
        if (isDate(row.cell(column)))
            throw error(
                    row,
                    column,
                    "a time as a number",
                    "; in Python, turn dates into seconds with"
                            + " pandas.to_datetime(dates).map(pandas.Timestamp.timestamp), and then call startAt(time)");
        double time = number(row, column);
        if (time < 0) throw error(row, column, "a time >= 0");
        return time;
    }

    boolean bit(Row row, int column) {
        String cell = row.cell(column);
        if (cell.equals("0") || cell.equals("1")) return cell.equals("1");
        if (!isBit(cell)) throw error(row, column, "0 or 1", "; write 1 for online and 0 for offline");
        return ONE.matcher(cell).matches();
    }

    /** A client's name, as a graph file would give it. */
    String name(Row row, int column) {
        if (row.cell(column).isEmpty()) throw error(row, column, "the name of a client");
        return NamedGraph.name(row.cell(column));
    }

    /** Remembers a rule by which the file is read, or a warning. */
    void rule(String rule) {
        rules.add(rule);
    }

    /** Virtual time has no unit, so that of a header cannot be converted. */
    void noteUnit(String header) {
        if (ColumnNames.hasUnit(header))
            rule("the numbers keep the unit of " + Quoted.of(header)
                    + ", while a run counts rounds or virtual time, and bytes; scale(factor) converts them");
    }

    /** Prints what the file holds, and then each rule once. */
    void note(String note) {
        UserNotes.print(file.getFileName() + ": " + note);
        for (String rule : rules) UserNotes.print(file.getFileName() + ": " + rule);
    }

    IllegalArgumentException error(String needs, String got) {
        return new IllegalArgumentException(file.getFileName() + " needs " + needs + ", got " + got);
    }

    IllegalArgumentException error(Row row, String needs, String got) {
        return new IllegalArgumentException(
                file.getFileName() + " line " + row.line() + " needs " + needs + ", got " + got);
    }

    IllegalArgumentException error(Row row, int column, String needs) {
        return error(row, column, needs, "");
    }

    IllegalArgumentException error(Row row, int column, String needs, String remedy) {
        String cell = row.cell(column);
        return error(
                row, needs, (cell.isEmpty() ? "nothing" : Quoted.of(cell)) + " in column " + position(column) + remedy);
    }
}
