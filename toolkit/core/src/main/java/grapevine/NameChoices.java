package grapevine;

import grapevine.charts.internal.figure.Quantity;
import grapevine.core.History;
import grapevine.core.Measurement;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tech.tablesaw.api.Table;

/**
 * The names that Tab offers inside a string: metrics, axes, settings and algorithms. It reads what was measured, and
 * measures nothing. The kernel finds it in {@code META-INF/grapevine/choices.txt}.
 */
final class NameChoices implements BiFunction<Object, Parameter, List<String>> {
    /** What a classifier is measured by, for a receiver that has no measurements or is not known. */
    private static final List<String> USUAL =
            List.of("accuracy", "loss", "meanModelAccuracy", "meanModelLoss", "consensusDistance", "V", "E_t");

    private static final List<String> USUAL_PER_CLIENT = List.of("accuracy", "loss");
    private static final Set<String> PER_CLIENT = Set.of("film", "trajectories");
    private static final String SETTING = "setting";

    /** The choices for a parameter of a method; the receiver is null if it is not known. */
    @Override
    public List<String> apply(Object receiver, Parameter parameter) {
        String method = parameter.getDeclaringExecutable().getName();
        if (!parameter.getDeclaringExecutable().getDeclaringClass().getName().startsWith("grapevine."))
            return List.of();
        return switch (parameter.getName()) {
            case "metric" -> metrics(receiver, PER_CLIENT.contains(method));
            case "axis" -> method.equals("chart") ? Quantity.AXES : List.of();
            case SETTING -> receiver instanceof Results results ? settings(results.rates()) : List.of();
            case "algorithm", "baseline" ->
                receiver instanceof Results results ? algorithms(results.rates()) : List.of();
            default -> List.of();
        };
    }

    private static List<String> metrics(Object receiver, boolean perClient) {
        List<Measurement> rows = newest(receiver).toList();
        if (rows.isEmpty()) return perClient ? USUAL_PER_CLIENT : USUAL;
        int least = perClient && receiver instanceof Run run
                ? run.experiment().topology().clients()
                : 0;
        return rows.stream()
                .flatMap(row -> row.values().keySet().stream()
                        .filter(name -> row.values().get(name).length >= least))
                .distinct()
                .toList();
    }

    /** The last measurement of each run that the receiver has. */
    private static Stream<Measurement> newest(Object receiver) {
        if (receiver instanceof Measurement row) return Stream.of(row);
        if (receiver instanceof History history)
            return history.rows().isEmpty() ? Stream.of() : Stream.of(history.last());
        if (receiver instanceof Run run) return newest(run.recorded());
        if (receiver instanceof Comparison all)
            return all.runs().values().stream().flatMap(NameChoices::newest);
        if (!(receiver instanceof Results results)) return Stream.of();
        Table cells = results.rates();
        return settings(cells).stream().flatMap(setting -> algorithms(cells).stream()
                .flatMap(algorithm -> newest(results, setting, algorithm)));
    }

    private static Stream<Measurement> newest(Results results, String setting, String algorithm) {
        try {
            return newest(results.average(setting, algorithm));
        } catch (IllegalStateException noRunSucceeded) {
            return Stream.of();
        }
    }

    private static List<String> settings(Table cells) {
        return cells.containsColumn(SETTING) ? cells.stringColumn(SETTING).asList() : List.of("");
    }

    private static List<String> algorithms(Table cells) {
        return cells.columnNames().stream()
                .filter(name -> !name.equals(SETTING))
                .toList();
    }
}
