package grapevine.data.internal.tables;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Warns of cells that can be read, but probably do not mean what they are read as. */
final class ColumnWarnings {
    private static final int CODE_DIGITS = 4, SAMPLED_ROWS = 1000;
    private static final Pattern BETWEEN_LETTERS = Pattern.compile("(?<=\\p{L})(?:[ _-]|\\. ?)(?=\\p{L})");

    private ColumnWarnings() {}

    /** Finds codes such as the postcode 01067 in the first rows. Shorter ones are usually months or hours. */
    static void leadingZeros(TextColumn text, Report report) {
        TextColumn.Cursor cell = text.cursor();
        for (int row = 0; row < SAMPLED_ROWS && cell.advance(); row++)
            if (cell.to - cell.from >= CODE_DIGITS
                    && cell.bytes[cell.from] == '0'
                    && IntStream.range(cell.from, cell.to).allMatch(at -> Character.isDigit(cell.bytes[at]))) {
                report.note("warning: " + text.name() + " has codes such as " + Cells.shown(cell.text())
                        + ", but is read as numbers; call " + Cells.call("words", text.name())
                        + " if they are categories");
                return;
            }
    }

    /** Finds words that differ only in what joins their parts, such as not_ripe, and initials, such as Y for yes. */
    static void similarWords(String name, List<String> words, Report report) {
        Map<String, String> seen = new HashMap<>();
        for (String word : words) {
            String key = Cells.key(word);
            String other = seen.putIfAbsent(BETWEEN_LETTERS.matcher(key).replaceAll(""), word);
            if (other != null && Cells.key(other).equals(key)) continue; // reported as codes that differ by case
            if (other == null) other = spelledOut(key, words);
            if (other != null) {
                report.note("warning: \"" + Cells.shown(other) + "\" and \"" + Cells.shown(word)
                        + "\" are kept apart in " + name + "; write them alike if they are one");
                return;
            }
        }
    }

    /** The only word of which this is the initial, or null. Words in capitals, such as AB beside A, are codes. */
    private static String spelledOut(String initial, List<String> words) {
        if (!initial.matches("[a-z]")) return null;
        List<String> full = words.stream()
                .filter(word -> word.matches("\\p{L}\\p{Ll}+|\\p{Lu}{4,}|YES|NO")
                        && Cells.key(word).startsWith(initial))
                .toList();
        return full.size() == 1 ? full.get(0) : null;
    }
}
