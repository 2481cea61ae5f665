package grapevine.data.tables;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Tells whether two words are likely to be ways of writing one category. */
public final class Synonyms {

    private static final int MIN_PREFIX = 3, MIN_RESPELLED = 5;
    private static final List<Set<String>> SETS = List.of(
            Set.of(
                    "1",
                    "y",
                    "yes",
                    "t",
                    "true",
                    "pos",
                    "positive",
                    "present",
                    "+",
                    "j",
                    "ja",
                    "oui",
                    "si",
                    "sí",
                    "sim"),
            Set.of("0", "n", "no", "f", "false", "neg", "negative", "absent", "-", "nein", "nee", "non", "não"),
            Set.of("m", "male", "man", "men", "männlich", "homme", "hombre"),
            Set.of("f", "w", "female", "woman", "women", "weiblich", "femme", "mujer"));

    private Synonyms() {}

    /** Known synonyms, an abbreviation, or the same letters with other marks between them or without accents. */
    static boolean areAlike(String one, String other) {
        String a = WordColumn.key(one), b = WordColumn.key(other);
        if (SETS.stream().anyMatch(set -> set.contains(a) && set.contains(b))) return true;
        if (letters(a).length() >= MIN_RESPELLED && letters(a).equals(letters(b))) return true;
        return abbreviates(a, b) || abbreviates(b, a);
    }

    /** Whether these are two answers such as yes and no, or 1 and 0. */
    static boolean areYesAndNo(List<String> words) {
        return words.size() == 2
                && Stream.of("true", "false")
                        .allMatch(answer -> words.stream().anyMatch(word -> areAlike(word, answer)));
    }

    /** Whether two words of at least so many letters differ by one letter more, another one, or two that are swapped. */
    public static boolean isTypo(String one, String other, int letters) {
        int same = Arrays.mismatch(one.toCharArray(), other.toCharArray());
        // A first letter may negate a word, and names such as stage ii count up at their end.
        if (same <= 0
                || Math.max(one.length(), other.length()) < letters
                || one.substring(0, same).matches(".*[ _-][ivx]*")) return false;
        String a = one.substring(same), b = other.substring(same);
        if (a.length() == 1 && b.length() == 1) return false;
        while (!a.isEmpty() && b.endsWith(a.substring(a.length() - 1))) {
            a = a.substring(0, a.length() - 1);
            b = b.substring(0, b.length() - 1);
        }
        return (a + b).matches("\\p{L}+")
                && (Math.max(a.length(), b.length()) == 1
                        || (a.length() == 2 && b.contentEquals(new StringBuilder(a).reverse())));
    }

    private static String letters(String word) {
        return Normalizer.normalize(word, Normalizer.Form.NFD).replaceAll("[\\p{M} _.-]", "");
    }

    private static boolean abbreviates(String brief, String word) {
        return word.matches("\\p{L}{3,}")
                && word.startsWith(brief)
                && (brief.length() == 1 || (brief.length() >= MIN_PREFIX && brief.length() <= word.length() - 2));
    }
}
