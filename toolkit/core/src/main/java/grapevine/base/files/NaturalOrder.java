package grapevine.base.files;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** One order of client names for graphs and tables, so that the same names get the same numbers in both. */
public final class NaturalOrder {
    private static final Pattern DIGITS = Pattern.compile("\\d{1,18}");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d*)?");

    private record Key(double value, String padded, String name) {
        static Key of(String name) {
            return new Key(
                    NUMBER.matcher(name).matches() ? Double.parseDouble(name) : Double.POSITIVE_INFINITY,
                    DIGITS.matcher(name)
                            .replaceAll(digits -> "0".repeat(18 - digits.group().length()) + digits.group()),
                    name);
        }
    }

    private NaturalOrder() {}

    /** A comparator for one sort: numbers by value, then words, with site2 before site10. */
    public static Comparator<String> comparator() {
        Map<String, Key> keys = new HashMap<>();
        return Comparator.comparing(
                name -> keys.computeIfAbsent(name, Key::of),
                Comparator.comparingDouble(Key::value)
                        .thenComparing(Key::padded)
                        .thenComparing(Key::name));
    }
}
