package grapevine.studies.internal.recommendation;

import static grapevine.lab.setup.Arguments.required;

import grapevine.base.Quoted;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Numbers the names of users or items from 0, in the order in which they are added. */
public final class Names {
    private final List<String> names = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();

    /** Starts with these names, which are {@link #clean} and distinct. */
    public Names(List<String> first) {
        first.forEach(this::add);
    }

    /** The name as a CSV file gives it: without surrounding spaces, and with each accented letter as one character. */
    public static String clean(String call, String name) {
        if (name == null || name.isBlank())
            throw new IllegalArgumentException(call + " needs a name, got " + (name == null ? "null" : "an empty one"));
        return Normalizer.normalize(name.strip(), Normalizer.Form.NFC);
    }

    /** A user's lists of names in an order that does not depend on the kind of map or set. */
    public static SortedMap<String, List<String>> sorted(
            String method, Map<String, ? extends Collection<String>> lists) {
        String call = method + "(...)";
        SortedMap<String, List<String>> sorted = new TreeMap<>();
        required(method, lists).forEach((user, names) -> {
            List<String> list = sorted.computeIfAbsent(clean(call, user), first -> new ArrayList<>());
            for (String name : required(method, names)) list.add(clean(call, name));
            Collections.sort(list);
        });
        return sorted;
    }

    /** The names of so many different columns of a file. */
    public static List<String> columns(String call, int least, int most, String... columns) {
        if (columns == null
                || columns.length < least
                || columns.length > most
                || Arrays.stream(columns).filter(Objects::nonNull).distinct().count() < columns.length)
            throw new IllegalArgumentException(
                    call + " needs the names of " + least + (most > least ? " or " + most : "")
                            + " different columns, got " + Quoted.of(Arrays.toString(columns)));
        return List.of(columns);
    }

    /** The number of a clean name, which is added if it is new. */
    public int add(String name) {
        Integer known = numbers.putIfAbsent(name, names.size());
        if (known != null) return known;
        names.add(name);
        return names.size() - 1;
    }

    /** The number of a clean name, or -1. */
    public int find(String name) {
        return numbers.getOrDefault(name, -1);
    }

    /** The number of a name that must be known; {@code kind} is "user" or "item". */
    public int require(String call, String kind, String name) {
        int number = find(clean(call, name));
        if (number < 0)
            throw new IllegalArgumentException(call + " needs a known " + kind
                    + (names.isEmpty() ? "" : ", such as " + Quoted.of(names.get(0))) + ", got " + Quoted.of(name));
        return number;
    }

    public String name(int number) {
        return names.get(number);
    }

    public List<String> all() {
        return Collections.unmodifiableList(names);
    }

    public int size() {
        return names.size();
    }
}
