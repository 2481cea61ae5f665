package grapevine.data.tables;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A column read as numbers or dates, with a part from each file. Each file may write them in its own way. */
public record NumericColumn(ColumnEncoding.Type type, List<ParsedColumn> parts) {
    private static final int SAMPLE = 100; // rows that show whether a column holds times
    private static final Predicate<String> LIKE_TIME =
            Pattern.compile("\\d{1,3}(:[0-5]?\\d)?:[0-5]\\d([.,]\\d+)?").asMatchPredicate();

    public static NumericColumn numbers(List<TextColumn> texts, CellFormat format) {
        return new NumericColumn(
                ColumnEncoding.Type.NUMBER,
                texts.stream()
                        .map(text -> ParsedColumn.numbers(text, format, null))
                        .toList());
    }

    public static NumericColumn dates(List<TextColumn> texts, CellFormat format) {
        return new NumericColumn(
                ColumnEncoding.Type.DATE,
                texts.stream()
                        .map(text -> ParsedColumn.dates(text, format, null))
                        .toList());
    }

    public int valid() {
        return parts.stream().mapToInt(part -> part.valid).sum();
    }

    public int invalid() {
        return parts.stream().mapToInt(part -> part.invalid).sum();
    }

    /** The number of values without a unit. */
    int bare() {
        return parts.stream().mapToInt(part -> part.bare).sum();
    }

    public boolean isMostlyValid() {
        return valid() > 0 && valid() >= invalid();
    }

    /** Whether each file has only values of one unit, and missing ones. */
    public boolean isValid() {
        return valid() > 0 && invalid() == 0 && parts.stream().allMatch(part -> part.firstOtherUnit < 0);
    }

    public String unit() {
        return parts.stream()
                .map(part -> part.unit)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
    }

    /** The unit of its cells, or else the one below the header; empty if it has none. */
    public String anyUnit() {
        return unit().isEmpty() && type == ColumnEncoding.Type.NUMBER ? statedUnit() : unit();
    }

    /** The first unit that a file gives the column below its header. */
    private String statedUnit() {
        return parts.stream()
                .map(part -> part.text.unit)
                .filter(unit -> !unit.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Refuses totals, and files that give different units. */
    void doubt(Report report) {
        if (type != ColumnEncoding.Type.NUMBER) return;
        parts.forEach(part -> part.doubtSums(report));
        requireOneUnit(report);
    }

    /** Refuses files that give the column different units below their headers. */
    public void requireOneUnit(Report report) {
        parts.forEach(part -> part.requireUnit(statedUnit(), "the other files", report));
    }

    /** Whether a cell has a decimal mark, such as 1.0. */
    public boolean hasDecimals() {
        return parts.stream().anyMatch(part -> part.fractions);
    }

    /** Whether all values are times without a date. */
    public boolean hasOnlyTimes() {
        return parts.stream().allMatch(part -> part.times.cardinality() == part.valid);
    }

    public List<String> cells() {
        return parts.stream().flatMap(part -> part.text.cells().stream()).toList();
    }

    public double[] values() {
        return parts.size() == 1
                ? parts.get(0).values
                : parts.stream()
                        .flatMapToDouble(part -> Arrays.stream(part.values))
                        .toArray();
    }

    /** Whether the first date of a file names only a month, or has a rare form. */
    boolean hasMonths() {
        return parts.stream()
                .anyMatch(part -> part.valid > 0 && DateParser.mayBeCategory(part.text.cell(part.firstBare)));
    }

    /** The message about the first of the rarer kind, if there are both dates and times without a date. */
    public Optional<String> mixedScales() {
        int times = parts.stream().mapToInt(part -> part.times.cardinality()).sum();
        if (times == 0) return Optional.empty();
        if (times == valid()) return unclearTime();
        boolean dates = 2 * times <= valid();
        return parts.stream()
                .flatMap(part -> IntStream.range(0, part.values.length)
                        .filter(row -> !Double.isNaN(part.values[row]) && part.times.get(row) == dates)
                        .limit(1)
                        .mapToObj(row -> part.text.problem(
                                row,
                                (dates ? "a date" : "a time without a date") + " like the other rows",
                                "correct it, or call " + Cells.call("missingIn", part.text.name(), part.text.cell(row))
                                        + " if it marks a gap")))
                .findFirst();
    }

    /** The message about the first cell that is like a time but no time of day, such as 42:10, unless others have dates. */
    Optional<String> unreadTime() {
        if (parts.stream().anyMatch(part -> part.times.cardinality() < part.valid)) return Optional.empty();
        for (ParsedColumn part : parts) {
            if (part.invalid == 0) continue;
            TextColumn head = part.text.head(SAMPLE);
            if (2 * head.rowsWith(LIKE_TIME).cardinality() < head.size()) continue;
            BitSet rows = part.text.rowsWith(LIKE_TIME);
            rows.and(part.invalidRows);
            if (!rows.isEmpty()) return Optional.of(unreadTime(part.text, rows.nextSetBit(0)));
        }
        return Optional.empty();
    }

    private static String unreadTime(TextColumn text, int row) {
        String cell = text.cell(row).replace(',', '.'), orWords = ", or call " + Cells.call("words", text.name());
        if (!cell.matches("(?!24:00$)[0-5]?\\d:[^:]+"))
            return text.problem(row, "a time like 1:02:10 and below 24 hours", "write the times as numbers" + orWords);
        String full = (cell.charAt(1) == ':' ? "0:0" : "0:") + cell;
        return text.problem(row, "hours, minutes and seconds", "write it as " + full + " if that is meant" + orWords);
    }

    List<String> fullTimes() {
        return parts.stream().flatMap(part -> part.fullTimes().stream()).toList();
    }

    private Optional<String> unclearTime() {
        List<String> full = fullTimes();
        for (ParsedColumn part : parts) {
            int row = part.unclearTime(full);
            if (row >= 0)
                return Optional.of(part.text.problem(
                        row,
                        "hours, minutes and seconds like other rows",
                        "write it as 0:" + part.text.cell(row) + " or " + part.text.cell(row) + ":00"));
        }
        return Optional.empty();
    }

    public void report(Report report, String remedy) {
        for (ParsedColumn part : parts) part.report(report, type.needed, unit(), remedy);
    }

    public void reportMissing(Report report, String needed, UnaryOperator<String> remedy) {
        for (ParsedColumn part : parts)
            if (part.firstMissing >= 0)
                report.problem(
                        part.text.problem(part.firstMissing, needed, remedy.apply(part.text.cell(part.firstMissing))));
    }

    /** Its encoding, not yet scaled. */
    ColumnEncoding encoding(boolean single) {
        return new ColumnEncoding(
                parts.get(0).text.name(),
                type,
                List.of(),
                false,
                anyUnit(),
                shared(part -> part.decimal),
                shared(part -> part.dayFirst),
                single,
                0,
                Scaling.NONE,
                parts.stream().anyMatch(part -> part.dottedMonthFirst));
    }

    /** The convention that the files agree on, or null. */
    private <T> T shared(Function<ParsedColumn, T> convention) {
        List<T> all = parts.stream()
                .map(convention)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        return all.size() == 1 ? all.get(0) : null;
    }
}
