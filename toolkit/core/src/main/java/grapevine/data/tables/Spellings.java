package grapevine.data.tables;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Refuses labels and names of clients that are probably one word in two spellings. */
final class Spellings {
    private static final int RARE = 10, MIN_LETTERS = 4;
    private static final Pattern BETWEEN_LETTERS = Pattern.compile("(?<=\\p{L})(?:[ _-]|\\. ?)(?=\\p{L})"),
            FULL_WORD = Pattern.compile("\\p{L}\\p{Ll}+|YES|NO|TRUE|FALSE|MALE|FEMALE");

    private Spellings() {}

    /**
     * Finds words that differ only in what joins their parts, such as not_ripe, and initials, such as Y for yes.
     *
     * @param typos whether a word in a single row may be a typing error for a frequent one
     */
    static void doubt(List<TextColumn> parts, WordColumn column, boolean typos, Report report) {
        Map<String, String> seen = new HashMap<>();
        for (String word : column.words()) {
            String key = Cells.key(word),
                    other = seen.putIfAbsent(BETWEEN_LETTERS.matcher(key).replaceAll(""), word);
            if (other != null && Cells.key(other).equals(key)) continue; // codes that differ by case
            if (other == null) other = spelledOut(key, column.words());
            if (other == null && typos && column.count(word) == 1)
                other = mistyped(key, column, parts.get(parts.size() - 1));
            if (other != null) doubt(parts, word, other, report);
        }
    }

    private static void doubt(List<TextColumn> parts, String word, String other, Report report) {
        for (TextColumn part : parts) {
            int row = part.rowsWith(cell -> Cells.composed(cell).equals(word)).nextSetBit(0);
            if (row < 0) continue;
            report.doubt(
                    part.name(),
                    part.finding(row, "one spelling") + " beside " + Cells.shown(other),
                    Cells.call("replace", part.name(), word, other),
                    "they mean the same");
            return;
        }
    }

    /** The only word of which this is the initial, or null. Among single letters and codes such as AB, it is a code too. */
    private static String spelledOut(String initial, List<String> words) {
        if (!initial.matches("[a-z]")) return null;
        Function<String, List<String>> full = letter -> words.stream()
                .filter(word ->
                        FULL_WORD.matcher(word).matches() && Cells.key(word).startsWith(Cells.key(letter)))
                .toList();
        boolean allSpelled = words.stream()
                .filter(word -> word.matches("[a-zA-Z]"))
                .allMatch(letter -> full.apply(letter).size() == 1);
        return allSpelled && full.apply(initial).size() == 1
                ? full.apply(initial).get(0)
                : null;
    }

    /** A frequent word of which this is a typing error, or the beginning at the end of a file that was cut; else null. */
    private static String mistyped(String key, WordColumn column, TextColumn last) {
        Predicate<String> cut = word -> key.matches("\\p{L}+")
                && word.startsWith(key)
                && !word.equals(key)
                && Cells.key(last.cell(last.size() - 1)).equals(key);
        return column.words().stream()
                .filter(word -> column.count(word) >= RARE
                        && (Synonyms.isTypo(key, Cells.key(word), MIN_LETTERS) || cut.test(Cells.key(word))))
                .findFirst()
                .orElse(null);
    }
}
