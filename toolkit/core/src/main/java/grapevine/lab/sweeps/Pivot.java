package grapevine.lab.sweeps;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import grapevine.core.History;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.TargetCost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Cells of a sweep as a table: a column for each value of one factor, and a row for each combination of the others. The
 * calls that take a setting and an algorithm mean a row and a column.
 */
public record Pivot(List<Factor> down, Factor across, List<SeedRuns> cells) {
    /** Stands for the rows of a sweep that has only columns. */
    private static final Factor NO_SETTING = Factor.of(Factor.SETTING, List.of(""));

    /** The factors of a sweep, and what a table needs besides: a single row, or a single column of this name. */
    public static List<Factor> completed(List<Factor> factors, Supplier<String> algorithm) {
        List<Factor> all = new ArrayList<>(factors);
        if (all.size() < 2 && Design.of(all).factor(Factor.ALGORITHM).isEmpty())
            all.add(Factor.of(Factor.ALGORITHM, List.of(algorithm.get())));
        if (all.size() < 2) all.add(0, NO_SETTING);
        return all;
    }

    /** The algorithms are the columns, or else the values of the last factor. */
    public static Pivot of(List<Factor> factors, List<SeedRuns> cells) {
        Factor across = Design.of(factors).factor(Factor.ALGORITHM).orElse(factors.get(factors.size() - 1));
        return new Pivot(
                factors.stream().filter(factor -> !factor.equals(across)).toList(), across, cells);
    }

    public List<Factor> factors() {
        return Stream.concat(down.stream(), Stream.of(across)).toList();
    }

    /** The factors of the rows, if these have names. */
    List<Factor> named() {
        return down.stream().filter(factor -> !factor.equals(NO_SETTING)).toList();
    }

    boolean hasRows() {
        return !named().isEmpty();
    }

    /** The factor of this name. */
    public Factor factor(String call, String name) {
        return factor(call, name, factors());
    }

    static Factor factor(String call, String name, List<Factor> factors) {
        return factors.stream()
                .filter(factor -> factor.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(call + " needs one of the factors "
                        + factors.stream()
                                .filter(factor -> !factor.equals(NO_SETTING))
                                .map(Factor::name)
                                .collect(Collectors.joining(", "))
                        + ", got " + Quoted.of(name)));
    }

    /** With other columns, and with rows that begin with some factors. */
    public Pivot by(List<Factor> first, Factor columns) {
        return new Pivot(
                Stream.concat(first.stream(), factors().stream())
                        .filter(factor -> !factor.equals(columns))
                        .distinct()
                        .toList(),
                columns,
                cells);
    }

    /** With only some values of a factor, each a number, a name or a label, in this order. */
    public Pivot where(Factor factor, List<?> values) {
        List<Level> kept = levels(factor, values);
        return with(
                new Factor(factor.key(), factor.name(), kept),
                cells.stream()
                        .filter(cell -> kept.contains(cell.levels.get(factor.key())))
                        .toList());
    }

    /** The values of a factor that have these numbers, names or labels, in this order. */
    static List<Level> levels(Factor factor, List<?> values) {
        Records.require(!values.isEmpty(), "where(factor, values) needs a value, got none");
        return values.stream()
                .map(value -> factor.levels().stream()
                        .filter(level -> value instanceof Number number
                                ? Double.valueOf(number.toString()).equals(level.number())
                                : level.name().equals(value) || level.label().equals(value))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("where(factor, values) needs one of "
                                + factor.levels().stream().map(Level::label).collect(Collectors.joining("; "))
                                + ", got " + Quoted.of(String.valueOf(value)))))
                .distinct()
                .toList();
    }

    /** With another name or other values for the factor of the same key. */
    Pivot with(Factor changed, List<SeedRuns> some) {
        return new Pivot(
                Design.of(down).with(changed).factors(), across.key().equals(changed.key()) ? changed : across, some);
    }

    public String row(SeedRuns cell) {
        return SeedRuns.name(
                down.stream().map(factor -> cell.levels.get(factor.key())).toList());
    }

    /** The cells, row by row. */
    List<SeedRuns> ordered() {
        Comparator<SeedRuns> order = Comparator.comparingInt(cell -> 0);
        for (Factor factor : factors()) {
            List<String> names = factor.names();
            order = order.thenComparingInt(
                    cell -> names.indexOf(cell.levels.get(factor.key()).name()));
        }
        return cells.stream().sorted(order).toList();
    }

    /** The cells by the names of their row and their column. */
    public Map<String, Map<String, SeedRuns>> table() {
        Map<String, Map<String, SeedRuns>> table = new LinkedHashMap<>();
        for (SeedRuns cell : ordered())
            if (table.computeIfAbsent(row(cell), name -> new LinkedHashMap<>())
                            .put(cell.levels.get(across.key()).name(), cell)
                    != null)
                throw new IllegalArgumentException("a sweep needs another name for each combination, got "
                        + Quoted.of(cell.toString()) + " twice; labels(labels) chooses others");
        return table;
    }

    public List<String> rows() {
        return List.copyOf(table().keySet());
    }

    public List<String> columns() {
        return across.names();
    }

    /** The runs that have ended. */
    public Stream<History> histories() {
        return cells.stream().flatMap(cell -> cell.runs.values().stream());
    }

    /** The factors that some cell has tuned. */
    public List<String> tuned() {
        return cells.stream()
                .flatMap(cell -> cell.tuning.chosen().keySet().stream())
                .distinct()
                .toList();
    }

    /** The sample on which a target was watched; final scores have none. */
    public Optional<String> sample(String metric) {
        return TargetCost.of(metric).flatMap(target -> cells.stream()
                .flatMap(cell -> cell.curves.values().stream())
                .map(run -> TestSample.words(run.last(), target.metric()))
                .filter(words -> !words.isEmpty())
                .findFirst());
    }
}
