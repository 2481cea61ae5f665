package grapevine.data.internal.tables;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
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
            if (other == null && typos && column.count(word) == 1) other = mistyped(key, column);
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

    /** A frequent word that one letter more, less, changed or swapped with its neighbour makes of this one; else null. */
    private static String mistyped(String key, WordColumn column) {
        return column.words().stream()
                .filter(word -> column.count(word) >= RARE && isTypo(key, Cells.key(word)))
                .findFirst()
                .orElse(null);
    }

    private static boolean isTypo(String typed, String meant) {
        int same = Arrays.mismatch(typed.toCharArray(), meant.toCharArray());
        if (same < 0) return false;
        String start = typed.substring(0, same), a = typed.substring(same), b = meant.substring(same);
        boolean last =
                a.length() == 1 && b.length() == 1; // names such as type a and classB count up in their last letter
        while (!a.isEmpty() && b.endsWith(a.substring(a.length() - 1))) {
            a = a.substring(0, a.length() - 1);
            b = b.substring(0, b.length() - 1);
        }

        return meant.length() >= MIN_LETTERS
                && !last
                && !start.matches(".*[ _-][ivx]*")
                && (a + b).matches("\\p{L}+")
                && (Math.max(a.length(), b.length()) == 1
                        || (a.length() == 2
                                && a.equals(new StringBuilder(b).reverse().toString())));
    }
}
