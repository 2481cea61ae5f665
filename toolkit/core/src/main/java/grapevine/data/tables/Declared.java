package grapevine.data.tables;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a file says about the cells of a column, from the weakest statement to the strongest.
 *
 * <p>Nominal attributes of ARFF and categorical columns of pandas are categories as written. Only spaces around a text
 * never count, and a declared category that no row has is left out. In a column of text, numbers that repeat are
 * categories, while numbers that hardly repeat are refused. Dates and numbers with a unit are read as in CSV.
 *
 * <p>Some programs write every number as text. So such features are read as numbers in a JSON file without any number,
 * and in a column of Excel that has only numbers stored as text. The other texts of Excel, the columns of a {@code
 * TableSource}, and a column that became folders are guessed as in CSV.
 */
public enum Declared {
    NOTHING,

    /** Texts from a writer that may put numbers into texts too. Words stay as written, but numbers are numbers. */
    LOOSE_TEXT,

    TEXT,
    CATEGORIES;

    /** What all files say that have a value in the column. */
    public static Declared of(List<TextColumn> parts) {
        return parts.stream()
                .filter(part -> part.characters() > 0)
                .map(part -> part.declared)
                .min(Comparator.naturalOrder())
                .orElse(NOTHING);
    }

    /** Whether the words are declared, and guesses would merge them or take them for something else. */
    static boolean needsLiteralWords(List<TextColumn> parts) {
        if (of(parts) == NOTHING) return false;
        Set<String> words = words(parts);
        return words.stream().anyMatch(Declared::looksLikeNoWord)
                || words.stream().map(WordColumn::key).distinct().count() < words.size();
    }

    /** The different cells, as far as they are counted. */
    public static Set<String> words(List<TextColumn> parts) {
        Set<String> words = new HashSet<>();
        for (TextColumn part : parts)
            for (TextColumn.Cursor cell = part.cursor(); words.size() < WordColumn.MAX_COUNTED && cell.advance(); )
                words.add(cell.text());
        words.remove("");
        return words;
    }

    /** Whether it looks like a number, a date or a missing value. */
    public static boolean looksLikeNoWord(String text) {
        return CellFormat.AUTO.isMissingWord(text, false)
                || (NumberParser.hasDigit(text)
                        && (NumberParser.isNumber(text) || !Double.isNaN(DateParser.parse(text, true))));
    }

    /** Tells where texts stay as written although a CSV file would have merged them, or taken them for gaps. */
    static void noteKept(List<TextColumn> parts, WordColumn column, Report report) {
        if (of(parts) == CATEGORIES) return;
        String name = parts.get(0).name();
        List<String> words = column.words().stream()
                .sorted(Comparator.comparingInt(column::count).reversed())
                .toList();
        List<String> marks = words.stream()
                .filter(word -> CellFormat.AUTO.isMissingWord(word, false))
                .toList();
        if (!marks.isEmpty())
            report.note(
                    "kept " + Cells.listed(marks) + " in {}, since the file has it as text; missing(marks) overrules",
                    name);
        Map<String, String> seen = new HashMap<>();
        for (String word : words) {
            String other = seen.putIfAbsent(WordColumn.key(word), word);
            if (other == null) continue;
            report.note("kept " + Cells.shown(other) + " and " + Cells.shown(word) + " apart in " + name
                    + ", since the file has them as texts; " + Cells.call("replace", name, word, other) + " overrules");
            return;
        }
    }
}
