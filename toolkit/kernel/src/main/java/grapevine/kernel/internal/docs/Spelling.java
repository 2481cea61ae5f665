package grapevine.kernel.internal.docs;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the name that a misspelt word was meant to be. */
public final class Spelling {
    private static final Pattern WORD_BREAK = Pattern.compile("[-_ ]+|(?<=[a-z\\d])(?=[A-Z])");
    private static final Pattern FILLER = Pattern.compile("^ (?:get|set|with|add|use|to|num|n) (?=.)");

    private Spelling() {}

    /** The name at the smallest {@link #distance} from the word, if that is small for the word's length. */
    public static Optional<String> nearest(String word, Collection<String> names, int atMost) {
        int limit = Math.min(atMost, Math.max(word.length() > 1 ? 1 : 0, word.length() / 3));
        return names.stream()
                .filter(name -> distance(name, word) <= limit)
                .min(Comparator.<String>comparingInt(name -> distance(name, word))
                        .thenComparing(name -> name));
    }

    /** How many letters must be added, removed, changed or swapped with their neighbour; case is ignored. */
    public static int distance(String first, String second) {
        String a = first.toLowerCase(Locale.ROOT);
        String b = second.toLowerCase(Locale.ROOT);
        int[][] d = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                d[i][j] = i == 0 || j == 0 ? i + j : Math.min(d[i - 1][j], d[i][j - 1]) + 1;
                if (i == 0 || j == 0) continue;
                boolean same = a.charAt(i - 1) == b.charAt(j - 1);
                d[i][j] = Math.min(d[i][j], d[i - 1][j - 1] + (same ? 0 : 1));
                boolean swapped =
                        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
                if (swapped) d[i][j] = Math.min(d[i][j], d[i - 2][j - 2] + 1);
            }
        }
        return d[a.length()][b.length()];
    }

    /** A name without case, separators and a first word such as get: {@code set_unit_price} equals {@code unitPrice}. */
    public static String stem(String name) {
        return FILLER.matcher(words(name)).replaceFirst("").replace(" ", "");
    }

    /** Whether a name contains the guess as whole words, as {@code unitPriceTag} contains {@code price}. */
    public static boolean hasWords(String name, String guess) {
        return words(name).contains(words(guess));
    }

    /** Whether the last words of a name are the guess, as in {@code GiftCard} and {@code Card}. */
    public static boolean endsWithWords(String name, String guess) {
        return words(name).endsWith(words(guess));
    }

    /** How many words of the guess a name has too. */
    public static long sharedWords(String name, String guess) {
        return Stream.of(words(guess).strip().split(" ", -1))
                .filter(word -> hasWords(name, word))
                .count();
    }

    private static String words(String name) {
        return " " + WORD_BREAK.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT) + " ";
    }
}
