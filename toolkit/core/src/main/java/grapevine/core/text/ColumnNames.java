package grapevine.core.text;

import grapevine.base.Notice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps users' names apart from the other columns of a table, which ignores letter case. A name that is taken gets a
 * warning where it is given, and a number in the table. It is not refused, since it works everywhere else.
 */
public final class ColumnNames {
    /** The columns beside the algorithms of a sweep. */
    public static final List<String> OF_SWEEPS = List.of("setting", "source");

    /** Those beside the budget in the pilot of a claim. */
    public static final List<String> OF_PILOTS = List.of("role", "name", "hyperparameter", "chosen");

    /** Those before the metrics in a published file. They are part of its format. */
    public static final List<String> PUBLISHED =
            List.of("run", "key", "data", "revision", "diverged", "rounds", "messages", "bytes", "time", "seconds");

    /** The column after the metrics in the table of clients. */
    public static final String DISTANCE = "distanceFromMean";

    private static final List<String> OF_RUNS = List.of(
            "setting",
            "algorithm",
            "seed",
            "run",
            "round",
            "messages",
            "bytes",
            "seconds",
            "time",
            "clients_left_out",
            "client");
    private static final List<String> OF_CLIENTS =
            List.of("site", "examples", "neighbours", "attacker", "counted", "available", "took part", DISTANCE);

    /** Each warning is printed once, since a sweep checks the same names in every run. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private ColumnNames() {}

    /** The name itself, or with a number if it is taken: {@code seed (2)}. */
    public static String unique(String name, Collection<String> taken) {
        String free = name;
        for (int k = 2; namesake(free, taken).isPresent(); k++) free = name.trim() + " (" + k + ")";
        return free;
    }

    private static Optional<String> namesake(String name, Collection<String> taken) {
        String lower = name.trim().toLowerCase(Locale.ROOT);
        return taken.stream()
                .filter(other -> other.trim().toLowerCase(Locale.ROOT).equalsIgnoreCase(lower))
                .findFirst();
    }

    /** Warns if a name is taken; {@code kind} is what it names, such as "algorithm". */
    public static void check(String kind, String name, Collection<String> taken) {
        namesake(name, taken)
                .ifPresent(column -> warn(
                        kind,
                        name,
                        "a table that has the column " + column + " calls it \"" + unique(name, taken) + '"'));
    }

    /** Warns if the name of a metric is taken in every run. */
    public static void checkMetric(String name) {
        checkMetric(name, OF_RUNS);
    }

    private static void checkMetric(String name, List<String> taken) {
        if (PUBLISHED.contains(name))
            warn("metric", name, "results have a column of that name, and publish(path) refuses a second one");
        else check("metric", name, taken);
    }

    /** Warns of the names in a measurement that are taken, also by each other. */
    public static void checkMetrics(Map<String, double[]> values) {
        List<String> taken = new ArrayList<>(OF_RUNS);
        values.forEach((name, numbers) -> {
            checkMetric(name, taken);
            boolean free = namesake(name, taken).isEmpty();
            taken.add(name);
            if (numbers.length < 2) return;
            check("metric", name, OF_CLIENTS);
            for (String extreme : List.of(name + "_min", name + "_max")) {
                if (free) check("metric", extreme, taken);
                taken.add(extreme);
            }
        });
    }

    private static void warn(String kind, String name, String why) {
        if (WARNED.add(kind + " " + name))
            Notice.NAME_CLASH.print("Rename the " + kind + " " + name + ": " + why + ".");
    }
}
