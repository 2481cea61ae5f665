package grapevine.channel.files;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.base.files.FileLabels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Checks and lists the rows of a matrix or a trace, and their names. */
public final class ClientOrder {
    private static final int LISTED = 8;

    private ClientOrder() {}

    /** A copy in which each row is an object of its own, so that equal values give equal jobs. */
    public static List<List<Double>> checkedRows(String call, List<List<Double>> rows) {
        require(
                rows != null && rows.stream().allMatch(Objects::nonNull),
                call + " needs a row for each client, got null");
        require(!rows.isEmpty(), call + " needs a row for each client, got none");
        return rows.stream().map(row -> checked(call, row)).toList();
    }

    private static List<Double> checked(String call, List<Double> row) {
        double[] numbers =
                row.stream().mapToDouble(number -> checked(call, number)).toArray();
        NumberList copy = new NumberList(numbers);
        return row instanceof NumberList same && same.equals(copy) ? same.alias() : copy;
    }

    private static double checked(String call, Double number) {
        if (number != null && number >= 0 && Double.isFinite(number)) return Math.abs(number); // never -0
        throw new IllegalArgumentException(call + " needs finite numbers >= 0, got " + number);
    }

    /** A copy of the names of so many rows. */
    public static List<String> checkedNames(String call, List<String> names, int rows) {
        require(
                names != null && names.stream().allMatch(Objects::nonNull),
                call + " needs names or an empty list, got null");
        require(
                names.isEmpty() || (names.size() == rows && Set.copyOf(names).size() == rows),
                call + " needs " + rows + " different names or none, got " + listed(names));
        return List.copyOf(names);
    }

    /** The label of a file after its rows have got these names. */
    public static String renamed(String label, List<String> names, int rows) {
        require(names != null && names.stream().allMatch(Objects::nonNull), "rename(clients) needs names, got null");
        require(
                names.size() == rows && Set.copyOf(names).size() == rows,
                "rename(clients) needs " + rows + " different names, got "
                        + Set.copyOf(names).size() + " in a list of " + names.size()
                        + (names.size() < rows ? "; sample(clients, seed) chooses fewer rows" : ""));
        String call =
                names.stream().map(FileLabels::literal).collect(Collectors.joining(", ", ".rename(List.of(", "))"));
        return FileLabels.then(label, rows <= LISTED ? call : ".rename(clients)", call);
    }

    /** The names or, if there are none, the numbers of so many rows. */
    public static List<String> orNumbers(List<String> names, int rows) {
        return names.isEmpty() ? numbers(rows) : names;
    }

    public static Map<String, Integer> places(List<String> names) {
        Map<String, Integer> places = new HashMap<>();
        for (String name : names) places.put(name, places.size());
        return places;
    }

    public static List<String> numbers(int n) {
        return IntStream.range(0, n).mapToObj(Integer::toString).toList();
    }

    public static String listed(List<String> names) {
        return names.stream().limit(LISTED).map(Quoted::of).collect(Collectors.joining(", "))
                + (names.size() > LISTED ? " and " + (names.size() - LISTED) + " more" : "");
    }
}
