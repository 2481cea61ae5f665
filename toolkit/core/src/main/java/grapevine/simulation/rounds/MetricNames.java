package grapevine.simulation.rounds;

import grapevine.base.Quoted;
import grapevine.core.Metric;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.MetricTable;
import grapevine.core.text.ColumnNames;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Refuses a metric whose name means something else too. Tables ignore letter case, so names have to differ by more. */
public final class MetricNames {
    private static final List<String> OF_RUNS = List.of(
            "setting",
            "algorithm",
            "seed",
            "round",
            "client",
            "clients",
            "degree",
            "clients_left_out",
            TestSample.SIZE,
            TestSample.CLIENTS);
    private static final List<String> OF_CLIENTS = List.of(
            "site", "examples", "neighbours", "attacker", "counted", "available", "took part", ColumnNames.DISTANCE);

    private final Set<Use> uses = new LinkedHashSet<>();
    private Predicate<Metric> checked = metric -> false;

    /** A fault of the settings, and not of one run, so it ends a whole sweep. */
    public static final class TakenNameException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private TakenNameException(String message) {
            super(message);
        }
    }

    private record Use(Metric metric, String name, boolean isList) {}

    /** Checks these metrics, now and later. Until then none is checked, so that a stored run opens as it was measured. */
    public void check(Predicate<Metric> metrics) {
        checked = metrics;
        uses.forEach(this::check);
    }

    /** Takes what a metric has measured. */
    public void add(Metric metric, Map<String, double[]> values) {
        values.forEach((name, numbers) -> {
            Use use = new Use(metric, name, numbers.length > 1);
            if (uses.contains(use)) return;
            check(use);
            uses.add(use);
        });
    }

    /** Refuses a built-in name among those of a metric that is measured once, and has a table to itself. */
    public static void checkOnce(Metric metric, Set<String> names) {
        for (String name : names)
            if (isOwn(metric) && MetricTable.isBuiltIn(name))
                refuse("measure", new Use(metric, name, false), "is built in");
    }

    private void check(Use use) {
        if (!checked.test(use.metric)) return;
        if (isOwn(use.metric) && MetricTable.isBuiltIn(use.name)) refuse("metric", use, "is built in");
        if (among(OF_RUNS, use) || among(ColumnNames.PUBLISHED, use) || (use.isList && among(OF_CLIENTS, use)))
            refuse("metric", use, "tables use already");
        for (Use other : uses)
            if (use.name.equals(other.name)) {
                if (!agree(use.metric, other.metric)) refuse("metric", use, "another metric has");
            } else if (isColumnOf(use, other) || isColumnOf(other, use)) refuse("metric", use, "tables use already");
    }

    private static boolean among(Collection<String> columns, Use use) {
        return columns.stream().anyMatch(use.name::equalsIgnoreCase);
    }

    /** Whether a name is that of another one, of its statistic over clients, or of its final score. */
    private static boolean isColumnOf(Use use, Use other) {
        return use.name.equalsIgnoreCase(other.name)
                || use.name.equalsIgnoreCase(other.name + TestSample.FULL)
                || (other.isList
                        && ClientStatistic.base(use.name.toLowerCase(Locale.ROOT))
                                .equalsIgnoreCase(other.name));
    }

    /** Shipped metrics of different kinds mean the same by a name; those of one kind need the same options. */
    private static boolean agree(Metric one, Metric other) {
        return one.equals(other) || !(isOwn(one) || isOwn(other) || one.getClass() == other.getClass());
    }

    /** The lambda of {@link Metric#of} is the toolkit's, but its name is the user's. */
    private static boolean isOwn(Metric metric) {
        return !MetricValues.shipped(metric) || metric.getClass().isHidden();
    }

    private static void refuse(String method, Use use, String why) {
        throw new TakenNameException(method + "(metric) needs a name of its own, got \"" + Quoted.of(use.name)
                + "\", which " + why + (isOwn(use.metric) ? "; rename it" : "; rename or leave out one of the two"));
    }
}
