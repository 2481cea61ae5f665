package grapevine.benchmarks;

import java.util.List;
import java.util.function.Function;
import org.openjdk.jmh.runner.options.Options;

/** The values of JMH's option {@code -p name=value,...}. */
record Parameters(Options line) {

    /** The values of a parameter, or the defaults if it is not given. */
    List<String> words(String name, List<String> defaults) {
        return line.getParameter(name).orElse(defaults).stream().distinct().toList();
    }

    /**
     * The same for a parameter that counts something.
     *
     * @throws IllegalArgumentException if a value is not a whole number >= 1
     */
    List<Integer> counts(String name, String... defaults) {
        return words(name, List.of(defaults)).stream()
                .map(word -> count(name, word))
                .toList();
    }

    /**
     * The trials that {@code -p row} names; by default all.
     *
     * @throws IllegalArgumentException if it names another
     */
    List<Trial> rows(List<Trial> all) {
        return rows(all, Trial::name);
    }

    /** The rows whose names {@code -p row} lists; by default all. */
    <T> List<T> rows(List<T> all, Function<T, String> naming) {
        List<String> names = all.stream().map(naming).toList(), chosen = words("row", names);
        for (String name : chosen)
            if (!names.contains(name))
                throw new IllegalArgumentException(
                        "-p row needs some of " + String.join(", ", names) + ", got " + name);
        return chosen.stream().map(name -> all.get(names.indexOf(name))).toList();
    }

    private static int count(String name, String word) {
        if (!word.matches("[1-9][0-9]{0,8}"))
            throw new IllegalArgumentException("-p " + name + " needs whole numbers >= 1, got " + word);
        return Integer.parseInt(word);
    }
}
