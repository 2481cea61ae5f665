package grapevine.base.tables;

import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The rows of a {@link CellFile}, without titles, units, repeated headers, totals and footnotes, which it notes. */
public final class CellTable {
    private static final Pattern UNIT =
            Pattern.compile("(?i)\\[[^,]*]|\\([^,]*\\)|-?|%|units?|[mnuµμ]?s|[mnu]?sec(ond)?s?|min(ute)?s?"
                    + "|h(ours?)?|d(ays?)?|[kmgt]?i?(b|bits?|bytes?|bps)(/s)?|[kcm]?m|k?g");
    private static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum|mean|average|avg|summe|gesamt):?");
    private static final Pattern THOUSANDS = Pattern.compile("[1-9]\\d{0,2},\\d{3}");
    private static final Pattern ERROR = Pattern.compile("#[A-Z/0]++[!?]");

    private final String name;
    private final CellRow comment;
    private final List<CellRow> titles, rows, filled;
    private final Set<String> notes = new LinkedHashSet<>();
    private CellRow units = new CellRow(0, List.of());
    private Boolean decimalComma; // null until a number has a mark

    /** The rows above {@code start} do not have the shape of the others. The comment above all may be null. */
    CellTable(String name, List<CellRow> all, int start, CellRow comment) {
        this.name = name;
        this.comment = comment;
        int top = titles(all, start);
        titles = all.subList(0, top).stream().filter(row -> row.width() > 0).toList();
        titles.forEach(row -> skip("a title", row));
        int[] some = IntStream.range(top, all.size())
                .filter(k -> all.get(k).width() > 0)
                .toArray();
        BitSet skipped = new BitSet();
        if (some.length > 1) sift(all, some, skipped);
        int[] kept =
                IntStream.range(top, all.size()).filter(k -> !skipped.get(k)).toArray();
        int[] values = IntStream.of(some).filter(k -> !skipped.get(k)).toArray();
        rows = CellRows.view(kept.length, k -> all.get(kept[k]));
        filled = CellRows.view(values.length, k -> all.get(values[k]));
    }

    /** The number of rows that are titles. With empty cells after it, a word may also be a client without values. */
    private static int titles(List<CellRow> rows, int start) {
        int titles = 0;
        for (int k = 0; k + 1 < rows.size() || (k < rows.size() && rows.get(k).width() > 1); k++) {
            CellRow row = rows.get(k);
            if (row.width() == 0) continue;
            boolean word = CellText.isWord(row.cell(0));
            boolean apart =
                    IntStream.range(k, start).anyMatch(below -> rows.get(below).width() == 0)
                            || (k + 2 < rows.size()
                                    && rows.get(k + 1).width() == 0
                                    && !rows.get(k + 2).hasNumber()
                                    && rows.get(k + 2).width() > row.width());
            if (namesGroups(rows, k)) return k + 1;
            if (row.width() > 1 && !(word && apart)) return titles;
            CellRow next = rows.get(k + 1);
            boolean header =
                    next.width() > 1 && (!next.hasNumber() || next.cell(0).isEmpty());
            boolean phrase = row.cell(0).contains(" ") && !CellText.isWord(next.cell(0));
            if (word && (row.cells().size() == 1 || next.width() == 0 || apart || header || phrase)) titles = k + 1;
            else if (row.cells().size() > 1 || CellText.isNumber(row.cell(0))) return titles;
        }
        return 0;
    }

    /** Whether a row has words above some of the names of the next, which is a header above numbers. */
    static boolean namesGroups(List<CellRow> rows, int k) {
        if (k + 2 >= rows.size() || rows.get(k).hasNumber() || !rows.get(k + 2).hasNumber()) return false;
        List<String> names = rows.get(k + 1).cells();
        return names.size() > 1
                && names.stream().skip(1).allMatch(CellText::isWord)
                && !names.stream().skip(1).allMatch(UNIT.asMatchPredicate())
                && IntStream.range(1, names.size())
                        .anyMatch(c -> rows.get(k).cell(c).isEmpty());
    }

    /** Marks the rows that hold no values, given the positions of those that are not empty. */
    private void sift(List<CellRow> all, int[] some, BitSet skipped) {
        List<CellRow> table = CellRows.view(some.length, k -> all.get(some[k]));
        CellRow first = table.get(0);
        if (!first.hasNumber() && first.width() > 1) {
            if (table.size() > 2 && isUnits(table.get(1), table.get(2))) {
                units = table.get(1);
                skipped.set(some[1], skip("units", units));
            }
            for (int k = 1; k < some.length; k++)
                if (table.get(k).cells().equals(first.cells()))
                    skipped.set(some[k], skip("the header again", table.get(k)));
        }
        int end = some.length;
        for (; end > 2 && isFootnote(table.get(end - 1), some[end - 1] > some[end - 2] + 1, first); end--)
            skipped.set(some[end - 1], skip("a footnote", table.get(end - 1)));
        int body = end;
        while (body > 2 && TOTAL.matcher(table.get(body - 1).cell(0)).matches()) body--;
        for (int k = body; k < end; k++)
            if (isTotal(table.get(k), table.subList(0, body)) || isTotal(table.get(k), table.subList(1, body)))
                skipped.set(some[k], skip("totals", table.get(k)));
        for (CellRow row : table)
            if (row.cell(0).startsWith("#") && ERROR.matcher(row.cell(0)).matches())
                throw error(row, "a value", "the error " + row.cell(0) + " of a spreadsheet; correct it");
    }

    private boolean skip(String what, CellRow row) {
        notes.add("skipped " + what + " in line " + row.line());
        return true;
    }

    private static boolean isUnits(CellRow row, CellRow below) {
        return (row.cell(0).isEmpty() ? !row.hasNumber() : row.cells().stream().allMatch(UNIT.asMatchPredicate()))
                && IntStream.range(0, row.width())
                        .anyMatch(c -> (CellText.isWord(row.cell(c))
                                        || (row.cell(0).isEmpty() && row.cell(c).equals("-")))
                                && CellText.isNumber(below.cell(c)));
    }

    private static boolean isFootnote(CellRow row, boolean apart, CellRow first) {
        String text = row.cell(0);
        if (text.equals("```") || (apart && text.matches("\\p{L}++:"))) return true;
        return row.width() == 1 && first.cells().size() > 1 && (text.contains(": ") || (apart && text.contains(" ")));
    }

    /** Whether each of its cells is empty, or the sum or the mean of those above it, up to its last digit. */
    private static boolean isTotal(CellRow total, List<CellRow> above) {
        if (above.stream().anyMatch(row -> row.cells().contains(total.cell(0)))) return false;
        return IntStream.range(1, total.width())
                .filter(c -> !total.cell(c).isEmpty())
                .allMatch(c -> {
                    DoubleSummaryStatistics column = above.stream()
                            .mapToDouble(row -> CellText.value(row.cell(c)))
                            .filter(Double::isFinite)
                            .summaryStatistics();
                    double value = CellText.value(total.cell(c));
                    double rounding = Math.pow(
                                            10,
                                            -total.cell(c)
                                                    .replaceFirst("[^.,]*[.,]?", "")
                                                    .length())
                                    / 2
                            + 1e-9 * Math.abs(value);
                    return Math.min(Math.abs(value - column.getSum()), Math.abs(value - column.getAverage()))
                            <= rounding;
                });
    }

    /** The rows of the table, also the empty ones. */
    public List<CellRow> rows() {
        return rows;
    }

    /** Its rows that are not empty. */
    public List<CellRow> filled() {
        return filled;
    }

    /** The rows above it that are not empty. */
    public List<CellRow> titles() {
        return titles;
    }

    /** The units below its header; without cells if it has none. */
    public CellRow units() {
        return units;
    }

    /** The last comment above all rows, split like a header. */
    public Optional<CellRow> comment() {
        return Optional.ofNullable(comment);
    }

    /** What was skipped. Its reader adds how the rest was understood. */
    public Set<String> notes() {
        return notes;
    }

    /** Whether a number has another decimal mark than the table, or a comma that may separate thousands. */
    public boolean hasUnclearMark(String number) {
        if (!number.contains(",") && !number.contains(".")) return false;
        if (decimalComma == null)
            decimalComma = filled.stream()
                    .flatMap(row -> row.cells().stream())
                    .anyMatch(cell -> cell.contains(",")
                            && CellText.isNumber(cell)
                            && !THOUSANDS.matcher(cell).matches());
        return number.contains(decimalComma ? "." : ",");
    }

    /** The error about the file. */
    public IllegalArgumentException error(String needs, String got) {
        return new IllegalArgumentException(name + " needs " + needs + ", got " + got);
    }

    /** The error about a row. */
    public IllegalArgumentException error(CellRow row, String needs, String got) {
        return new IllegalArgumentException(name + " line " + row.line() + " needs " + needs + ", got " + got);
    }
}
