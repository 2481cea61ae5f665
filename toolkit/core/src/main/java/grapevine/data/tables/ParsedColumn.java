package grapevine.data.tables;

import grapevine.base.tables.Workbook;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** An attempt to read all cells of a column as numbers or as dates, with the cells that did not fit. */
public final class ParsedColumn {
    /** A cell of Excel that is shown as a time and has more days is a date, from the year 1927 on. */
    public static final int LONGEST_TIME = Workbook.LONGEST_TIME;

    /** So many rows at the end are searched for a sum without a name. */
    public static final int SUMMARY_ROWS = 3;

    final TextColumn text;

    /** NaN where a cell is missing or invalid. */
    public final double[] values;

    /** The number of cells that were read, of these without a unit, and of those that are neither read nor missing. */
    int valid, bare, invalid;

    /** The rows that are neither read nor missing. */
    public final BitSet invalidRows = new BitSet();

    /** The first row of each kind; -1 if there is none. */
    int firstBare = -1, firstMissing = -1, firstOtherUnit = -1;

    /** The rows that have a time without a date. */
    final BitSet times = new BitSet();

    /** The unit of the first number; null if there is no number but a bare 0, which fits any unit. */
    public String unit;

    /** The conventions that the cells used; null where they used none. */
    String decimal;

    public Boolean dayFirst;

    /** Whether a cell had a decimal mark. */
    boolean fractions;

    /** The decimal mark that was tried. */
    public char mark = '.';

    /** Whether dates have the month first and dots between their parts, which is rare. */
    boolean dottedMonthFirst;

    private final List<String> guesses = new ArrayList<>();
    private String ambiguity;

    private ParsedColumn(
            TextColumn text, CellFormat format, ToDoubleFunction<TextColumn.Cursor> parser, Supplier<String> lastUnit) {
        this.text = text;
        values = new double[text.size()];
        double[] marks = format.missing().stream()
                .map(TextColumn.Cursor::on)
                .mapToDouble(parser)
                .toArray(); // -999 also stands for -999.0
        int row = 0;
        for (TextColumn.Cursor cell = text.cursor(); cell.advance(); ) {
            double value = parser.applyAsDouble(cell);
            boolean missing = Double.isNaN(value) && format.isMissingNumber(cell.text());
            for (double mark : marks) missing |= value == mark;
            values[row] = missing ? Double.NaN : value;
            if (missing) {
                if (firstMissing < 0) firstMissing = row;
            } else if (!Double.isNaN(value)) count(row, lastUnit.get());
            else {
                invalid++;
                invalidRows.set(row);
            }
            row++;
        }
    }

    public boolean isMostlyValid() {
        return valid > 0 && valid >= invalid;
    }

    /** Reads the invalid cells with another parser, which gives NaN for those that stay invalid. */
    public void readInvalid(ToDoubleFunction<String> parser) {
        int row = 0;
        for (TextColumn.Cursor cell = text.cursor(); invalid > 0 && cell.advance(); row++) {
            if (!invalidRows.get(row)) continue;
            values[row] = parser.applyAsDouble(cell.text());
            if (Double.isNaN(values[row])) continue;
            invalidRows.clear(row);
            invalid--;
            count(row, Objects.requireNonNullElse(unit, ""));
        }
    }

    private void count(int row, String cellUnit) {
        valid++;
        if (cellUnit.isEmpty() && bare++ == 0) firstBare = row;
        if (cellUnit.isEmpty() && values[row] == 0) return;
        if (unit == null) unit = cellUnit;
        else if (firstOtherUnit < 0 && !unit.equals(cellUnit)) firstOtherUnit = row;
    }

    /**
     * Reads numbers. The decimal mark is the user's, else the one that fits more cells, else that of the table, else
     * the one that suits the training rows, whose column is {@code trained} or null.
     */
    public static ParsedColumn numbers(TextColumn text, CellFormat format, ColumnEncoding trained) {
        if (format.decimal() != null && !text.typed)
            return withMark(text, format, format.decimal().charAt(0));
        char mark = text.tableDecimal == ',' ? ',' : '.', other = mark == ',' ? '.' : ',';
        ParsedColumn first = withMark(text, format, mark);
        if (first.invalid > 0) {
            if (!text.hasMarks()) return first;
            ParsedColumn second = withMark(text, format, other);
            return second.invalid < first.invalid ? second : first;
        }
        if (first.decimal == null || text.tableDecimal != 0) return first;
        int row = first.firstDifference(new NumberParser(other)::parse);
        if (row < 0) return first;
        if (trained != null && trained.type() == ColumnEncoding.Type.NUMBER) {
            ParsedColumn second = withMark(text, format, other);
            if (first.isNear(trained.scaling()) != second.isNear(trained.scaling()))
                return first.isNear(trained.scaling()) ? first : second;
        }
        return first.resolved(row, format, trained == null ? null : trained.decimal());
    }

    /** The two readings of 1,234 are a factor of 1,000 apart, so the training rows mostly tell which is meant. */
    boolean isNear(Scaling trained) {
        double usual = Math.hypot(trained.mean(), trained.deviation()),
                size =
                        Math.sqrt(Arrays.stream(values)
                                .filter(Double::isFinite)
                                .map(value -> value * value)
                                .average()
                                .orElse(0));
        return size > usual / 10 && size < usual * 10;
    }

    /** Decides about a column read with points whose cells all look like that of this row: 1.234, or 1,234. */
    private ParsedColumn resolved(int row, CellFormat format, String trained) {
        boolean hasComma = text.cell(row).contains(",");
        boolean commas = text.separator.equals(","), semicolons = text.separator.equals(";");
        if (",".equals(trained) && (hasComma || semicolons)) return withMark(text, format, ',');
        boolean unclear = hasComma
                ? semicolons || (trained == null && !commas)
                : trained == null && !commas && hasPlainHundreds();
        if (unclear)
            ambiguity = text.problem(
                    row,
                    "a clear decimal mark",
                    text.advice.orRewrite((hasComma ? "write it without a comma, or " : "")
                            + "call decimal(\",\") or decimal(\".\")"));
        else if (!hasComma && (semicolons || ",".equals(trained)))
            guesses.add("read points as decimal marks in {}" + text.advice.overrules("decimal(\",\")"));
        return this;
    }

    /** Whether a cell is like 950, beside which 1.234 may well mean 1234. */
    private boolean hasPlainHundreds() {
        int row = 0;
        for (TextColumn.Cursor cell = text.cursor(); cell.advance(); ) {
            double size = Math.abs(values[row++]);
            if (size >= 100 && size < 1000 && !cell.text().contains(".")) return true;
        }
        return false;
    }

    public static ParsedColumn withMark(TextColumn text, CellFormat format, char mark) {
        NumberParser parser = new NumberParser(mark);
        ParsedColumn column = new ParsedColumn(text, format, parser::parse, () -> parser.unit);
        column.mark = mark;
        column.fractions = parser.sawDecimal;
        if (parser.sawDecimal || parser.sawThousands) column.decimal = String.valueOf(mark);
        if (format.decimal() != null) return column;
        String overrule = " in {}" + text.advice.overrules(Cells.call("decimal", mark == ',' ? "." : ","));
        if (parser.sawDecimal && mark == ',') column.guesses.add("read decimal commas" + overrule);
        if (parser.sawThousands) column.guesses.add("read thousands marks" + overrule);
        return column;
    }

    /** Reads dates. The order of day and month is the user's, else the one that fits more cells, else that of {@code like}, which may be null. */
    public static ParsedColumn dates(TextColumn text, CellFormat format, ColumnEncoding like) {
        ParsedColumn column = inBestOrder(text, format, like);
        // Times are never negative, except in a model of 0.4.0 that learned the long ones as dates of 1900.
        if (column.valid > 0) column.findTimes(like == null || like.scaling().mean() >= 0 ? text.timeZero : 0);
        return column;
    }

    /** Also counts the times of 24 hours or more from the day {@code zero}, unless it is 0. */
    private void findTimes(long zero) {
        int row = 0;
        for (TextColumn.Cursor cell = text.cursor(); cell.advance(); row++)
            if (zero != 0 && values[row] < (double) (zero + LONGEST_TIME)) {
                values[row] -= (double) zero;
                times.set(row);
            } else if (Math.abs(values[row]) <= 2 && DateParser.isTime(cell.text())) times.set(row);
    }

    /** The times that have hours, minutes and seconds. */
    List<String> fullTimes() {
        return timesLike("\\d\\d?:\\d\\d:[\\d.]+");
    }

    /**
     * The first row like 18:30 if it may be minutes and seconds beside these {@link #fullTimes}; else -1. A clock that omits
     * zero seconds writes two digits for all hours, and the same hours in both forms.
     */
    int unclearTime(List<String> full) {
        List<String> brief = timesLike("\\d\\d?:\\d\\d");
        if (full.isEmpty() || brief.isEmpty()) return -1;
        String latest = Collections.max(full);
        boolean clock = full.stream().allMatch(time -> time.charAt(2) == ':')
                && 2 * brief.stream().filter(time -> time.compareTo(latest) < 0).count() >= brief.size();
        return clock ? -1 : text.rowsWith(brief.get(0)::equals).nextSetBit(0);
    }

    private List<String> timesLike(String form) {
        return times.isEmpty()
                ? List.of()
                : text.cells().stream()
                        .filter(Pattern.compile(form).asMatchPredicate())
                        .toList();
    }

    private static ParsedColumn inBestOrder(TextColumn text, CellFormat format, ColumnEncoding like) {
        if (format.dayFirst() != null) return inOrder(text, format, format.dayFirst());
        Boolean trained = like == null ? null : like.dayFirst();
        boolean order = trained == null || trained;
        ParsedColumn first = inOrder(text, format, order), second = inOrder(text, format, !order);
        int row = Arrays.mismatch(first.values, second.values);
        if (row < 0) {
            first.dayFirst = null;
            return first;
        }
        ParsedColumn best = second.invalid < first.invalid ? second : first;
        boolean dotted = DateParser.isDotted(text.cell(row)); // 1.2.2024 is day first nearly everywhere
        if (first.invalid == second.invalid
                && (trained == null ? !dotted : dotted && !trained && !like.dottedMonthFirst()))
            best.ambiguity = text.problem(
                    row,
                    "a clear order of day and month",
                    "write it as 2024-12-31" + text.advice.orCall("dayFirst(true) or dayFirst(false)"));
        best.guesses.add("read the " + (best.dayFirst ? "day" : "month") + " first in {}"
                + text.advice.overrules("dayFirst(" + !best.dayFirst + ")"));
        return best;
    }

    public static ParsedColumn inOrder(TextColumn text, CellFormat format, boolean dayFirst) {
        ParsedColumn column = new ParsedColumn(text, format, cell -> DateParser.parse(cell.text(), dayFirst), () -> "");
        column.dayFirst = dayFirst;
        column.dottedMonthFirst = !dayFirst && column.valid > 0 && DateParser.isDotted(text.cell(column.firstBare));
        if (column.valid > 0 && DateParser.hasShortYear(text.cell(column.firstBare)))
            column.guesses.add(
                    "read the last two digits of the dates in {} as a year from 1969 to 2068; write 2024-12-31 if that is wrong");
        return column;
    }

    /** The first row that another parser reads differently; -1 if there is none, or if it cannot read all values. */
    private int firstDifference(ToDoubleFunction<TextColumn.Cursor> parser) {
        int row = 0, first = -1;
        for (TextColumn.Cursor cell = text.cursor(); cell.advance(); ) {
            if (!Double.isNaN(values[row])) {
                double other = parser.applyAsDouble(cell);
                if (Double.isNaN(other)) return -1;
                if (first < 0 && other != values[row]) first = row;
            }
            row++;
        }
        return first;
    }

    /** Reports the guesses, and the first cell that is not {@code needed} or has not the expected unit. */
    public void report(Report report, String needed, String expectedUnit, String remedy) {
        int odd = firstOtherUnit;
        if (unit != null && !unit.equals(expectedUnit))
            odd = IntStream.range(0, values.length)
                    .filter(row -> Math.abs(values[row]) > 0)
                    .findFirst()
                    .orElse(0);
        if (invalid > 0) report.problem(text.problem(invalidRows.nextSetBit(0), needed, remedy));
        else if (odd >= 0)
            report.problem(text.problem(odd, expectedUnit.isEmpty() ? needed : "the unit " + expectedUnit, remedy));
        else if (ambiguity != null) report.problem(ambiguity);

        for (String guess : guesses) report.note(guess, text.name());
    }

    /** Refuses a last row that holds the sum of those above it. */
    void doubtSums(Report report) {
        IntStream.range(values.length - SUMMARY_ROWS, values.length)
                .filter(this::holdsSum)
                .findFirst()
                .ifPresent(row -> report.doubt(
                        text.name(),
                        text.finding(row, "a value") + ", which is the sum of the rows above",
                        Cells.call("dropRows", text.name(), text.cell(row)),
                        "the row is a total"));
    }

    /** Refuses numbers to which their file gives another unit than {@code other} has, such as the training rows. */
    void requireUnit(String expected, String other, Report report) {
        if (valid == 0
                || bare < valid
                || text.unit.isEmpty()
                || expected.isEmpty()
                || Cells.key(text.unit).equals(Cells.key(expected))) return;
        String site = text.advice == Advice.ALL ? text.site.get() : "";
        String rescale = "rescale(" + Cells.literal(text.name()) + ", factor"
                + (site.isEmpty() ? ")" : ", " + Cells.literal(site) + ")");
        report.doubt(text.finding(firstBare, Cells.shown(expected) + " like " + other) + " " + Cells.shown(text.unit)
                + (site.isEmpty() && text.advice != Advice.NONE
                        ? "; convert the numbers, or write the unit alike if it is the same"
                        : "; call " + report.call(rescale)
                                + " with the factor that converts it, or with 1 if the unit is the same"));
    }

    /** Reports an unclear decimal mark, before the numbers are written anew. */
    public void reportAmbiguity(Report report) {
        if (ambiguity != null) report.problem(ambiguity);
    }

    /** Whether a value is the sum of those above it, and too large to be so by chance. */
    private boolean holdsSum(int last) {
        double sum = 0, largest = 0;
        for (int row = 0; row < last; row++) {
            if (Double.isNaN(values[row])) continue;
            sum += values[row];
            largest = Math.max(largest, Math.abs(values[row]));
        }
        return Math.abs(sum) > 3 * largest && Math.abs(values[last] / sum - 1) < 1e-3;
    }
}
