package grapevine.core.text;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Keeps users' names apart from the other columns of a table, which ignores letter case. */
public final class ColumnNames {
    /** The columns beside the algorithms of a sweep. */
    public static final List<String> OF_SWEEPS = List.of("setting", "source");

    /** Those before the metrics in a published file. They are part of its format. */
    public static final List<String> PUBLISHED =
            List.of("run", "key", "data", "revision", "diverged", "rounds", "messages", "bytes", "time", "seconds");

    /** The column after the metrics in the table of clients. */
    public static final String DISTANCE = "distanceFromMean";

    private ColumnNames() {}

    /** The name itself, or with a number if it is taken: {@code seed (2)}. */
    public static String unique(String name, Collection<String> taken) {
        String free = name;
        for (int k = 2; isTaken(free, taken); k++) free = name.trim() + " (" + k + ")";
        return free;
    }

    private static boolean isTaken(String name, Collection<String> taken) {
        String lower = name.trim().toLowerCase(Locale.ROOT);
        return taken.stream()
                .anyMatch(other -> other.trim().toLowerCase(Locale.ROOT).equalsIgnoreCase(lower));
    }
}
