package grapevine.data.formats;

import grapevine.base.Quoted;
import grapevine.data.tables.Cells;
import grapevine.data.tables.Synonyms;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds class folders at different sites that look like one class. A site that merely lacks a class is usual. */
final class ClassSpellings {
    private static final List<Set<String>> SYNONYMS = List.of(
            Set.of("yes", "y", "true", "positive", "pos", "1"), Set.of("no", "n", "false", "negative", "neg", "0"));
    private static final int SHORTEST_TYPO = 5; // letters

    private ClassSpellings() {}

    /**
     * The first spelling of each class, by its other spellings.
     *
     * @param sitesOf for each class, the sites that have a folder of it
     * @throws IllegalArgumentException if two names may mean one class, or two
     */
    static Map<String, String> merged(SortedMap<String, Set<String>> sitesOf) {
        List<String> classes = List.copyOf(sitesOf.keySet());
        List<List<String>> words = classes.stream().map(ClassSpellings::words).toList();
        Map<String, String> usual = new TreeMap<>();
        for (int a = 0; a < classes.size(); a++)
            for (int b = a + 1; b < classes.size(); b++) {
                String one = classes.get(a), other = classes.get(b);
                if (!Collections.disjoint(sitesOf.get(one), sitesOf.get(other))) continue;
                if (String.join("", words.get(a)).equals(String.join("", words.get(b)))) usual.putIfAbsent(other, one);
                else if (alike(words.get(a), words.get(b)))
                    throw refusal(at(one, sitesOf) + " and " + at(other, sitesOf));
            }
        List<String> numbering = sites(sitesOf, true), naming = sites(sitesOf, false);
        if (!numbering.isEmpty() && !naming.isEmpty() && Collections.disjoint(numbering, naming))
            throw refusal("numbers at " + Cells.listed(numbering) + " and names at " + Cells.listed(naming));
        return usual;
    }

    /** The error for names that leave the classes in doubt. */
    private static IllegalArgumentException refusal(String got) {
        return new IllegalArgumentException("clients(true) needs one name for a class at all sites, got " + got
                + "; rename the folders if they mean the same, or call exactClasses(true) if they do not");
    }

    private static List<String> sites(Map<String, Set<String>> sitesOf, boolean numbered) {
        return sitesOf.entrySet().stream()
                .filter(one -> one.getKey().matches("-?\\d+(\\.\\d+)?") == numbered)
                .flatMap(one -> one.getValue().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static String at(String name, Map<String, Set<String>> sitesOf) {
        return name + " (at " + Quoted.of(String.join(", ", sitesOf.get(name))) + ")";
    }

    /** Without case, accents, separators and leading zeros. A final + or - stays, as in the blood group A+. */
    private static List<String> words(String name) {
        String plain = Normalizer.normalize(name, Normalizer.Form.NFD)
                .replaceAll("\\p{InCombiningDiacriticalMarks}", "")
                .toLowerCase(Locale.ROOT);
        return Arrays.stream(plain.split("[\\s_]+|(?<!\\d)\\.|(?<=.)-(?=.)|(?<=\\p{L})(?=\\d)"))
                .filter(word -> !word.isEmpty())
                .map(word -> word.replaceFirst("^0+(?=\\d)", ""))
                .toList();
    }

    private static boolean alike(List<String> one, List<String> other) {
        String first = String.join("", one), second = String.join("", other);
        if (SYNONYMS.stream().anyMatch(same -> same.containsAll(List.of(first, second)))) return true;
        return one.size() == other.size()
                && IntStream.range(0, one.size()).allMatch(k -> alike(one.get(k), other.get(k)));
    }

    private static boolean alike(String one, String other) {
        if (one.length() > other.length()) return alike(other, one);
        if (one.equals(other)) return true;
        if (!(one + other).chars().allMatch(Character::isLetter)) return false;
        boolean plural =
                other.equals(one + "s") || other.equals(one + "es") || other.equals(one.replaceFirst("y$", "ies"));
        return (plural && one.length() >= 3)
                || (one.length() >= SHORTEST_TYPO && Synonyms.isTypo(one, other, SHORTEST_TYPO));
    }
}
