package grapevine.core.networks;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds parameters by a piece of their names, whose words are separated by dots. */
public final class NamePatterns {
    private static final int MOST = 600; // characters in a list of names

    private NamePatterns() {}

    /**
     * Tests whether a name has these whole words, where {@code *} stands for any characters. So {@code lora_A} finds
     * {@code h.0.lora_A.weight}. A pattern that begins with a number, such as {@code 3.bias}, is found only at the start.
     */
    public static Predicate<String> anywhere(String pattern) {
        String words =
                Arrays.stream(pattern.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        return Pattern.compile((pattern.matches("\\d+(\\..*)?") ? "^" : "(^|\\.)") + words + "($|\\.)")
                .asPredicate();
    }

    /** Tests for the parameters of the layer or block with this name, or if there is none, for those with this pattern. */
    public static Predicate<String> among(List<String> parameters, String name) {
        Predicate<String> covered = parameter -> covers(name, parameter);
        return parameters.stream().anyMatch(covered) ? covered : anywhere(name);
    }

    /** Whether this is the name of the parameter, or of a layer or block that has it. */
    public static boolean covers(String name, String parameter) {
        return parameter.equals(name) || parameter.startsWith(name + ".");
    }

    /** Whole names for an error message. If they are many, those of repeated layers become one pattern. */
    public static String listed(List<String> names) {
        List<String> shown = String.join(", ", names).length() <= MOST
                ? names
                : names.stream()
                        .map(name -> name.replaceAll("\\.\\d+\\.", ".*."))
                        .distinct()
                        .toList();
        int count = Math.min(1, shown.size());
        while (count < shown.size()
                && String.join(", ", shown.subList(0, count + 1)).length() <= MOST) count++;
        return String.join(", ", shown.subList(0, count))
                + (count < shown.size() ? " and " + (shown.size() - count) + " more" : "");
    }
}
