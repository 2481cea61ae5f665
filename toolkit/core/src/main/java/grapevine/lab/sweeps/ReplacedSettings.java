package grapevine.lab.sweeps;

import grapevine.base.Records;
import grapevine.charts.tidy.Factor;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.lab.setup.Setup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds a setting that one factor of a sweep chooses and a later one replaces. It follows the settings of all combinations
 * from factor to factor. Where two differ only by the earlier factor, each difference between them has to last
 * in at least one combination.
 */
final class ReplacedSettings {
    private final List<Factor> factors, tuned;
    private final List<List<Setup>> stages = new ArrayList<>(); // before each factor, after the last, and as they run

    /**
     * What has happened to a factor.
     *
     * @param path the names of the setting and of those that contain it, the outermost first
     * @param by the later factor; empty for the rates and seeds of the sweep
     */
    record Found(List<String> path, Optional<Factor> by) {}

    /** Here {@code finished} has the settings of each cell's variants in turn, with the sweep's rate and seed. */
    <E> ReplacedSettings(Design<E> design, Design<E> tuned, E base, Function<E, Setup> setup, List<Setup> finished) {
        factors = Stream.concat(design.factors().stream(), tuned.factors().stream())
                .toList();
        this.tuned = tuned.factors();
        List<E> made = List.of(base);
        stages.add(List.of(setup.apply(base)));
        for (Factor factor : factors) {
            List<UnaryOperator<E>> changes =
                    design.changes().getOrDefault(factor.key(), tuned.changes().get(factor.key()));
            made = made.stream()
                    .flatMap(before -> changes.stream().map(change -> change.apply(before)))
                    .toList();
            stages.add(made.stream().map(setup).toList());
        }
        stages.add(finished);
    }

    /** All that later factors replace of a factor, once each. */
    List<Found> of(Factor factor) {
        int k = factors.indexOf(factor), values = factor.levels().size();
        Set<Found> found = new LinkedHashSet<>();
        for (int later = k + 1; later + 1 < stages.size(); later++) {
            List<Setup> before = stages.get(later), after = stages.get(later + 1);
            int each = after.size() / before.size(),
                    stride = after.size() / stages.get(k + 1).size();
            Optional<Factor> by = factors.stream().skip(later).findFirst();
            Set<List<String>> lost = new LinkedHashSet<>(), kept = new HashSet<>();
            for (int c = 0; c < after.size(); c++) {
                if (values > 1 && c / stride % values == 0) continue;
                boolean lone = values == 1; // there is no other value to differ from
                List<List<String>> set = lone
                        ? differences(
                                stages.get(k).get(c / stride), stages.get(k + 1).get(c / stride))
                        : differences(before.get((c - stride) / each), before.get(c / each));
                List<List<String>> now = differences(lone ? before.get(c / each) : after.get(c - stride), after.get(c));
                lost.addAll(common(set, now, lone));
                kept.addAll(common(set, now, !lone));
            }
            if (by.filter(tuned::contains).isEmpty()) lost.removeAll(kept); // tuning may choose any of its values
            lost.forEach(path -> found.add(new Found(path, by)));
        }
        return List.copyOf(found);
    }

    /** The paths that lie within one of the others or contain it, or else those that do not. */
    private static List<List<String>> common(List<List<String>> paths, List<List<String>> others, boolean shared) {
        return paths.stream()
                .filter(path -> shared
                        == others.stream().anyMatch(other -> {
                            int depth = Math.min(path.size(), other.size());
                            return path.subList(0, depth).equals(other.subList(0, depth));
                        }))
                .toList();
    }

    /** The paths to the innermost parts in which two values differ. */
    private static List<List<String>> differences(Object one, Object other) {
        if (Objects.deepEquals(one, other)) return List.of();
        boolean alike = (one instanceof List<?> && other instanceof List<?>)
                || (one instanceof Record
                        && !(one instanceof Topology)
                        && one.getClass().isInstance(other));
        if (!alike) return List.of(List.of());
        Map<String, Object> first = parts(one), second = parts(other);
        return Stream.concat(first.keySet().stream(), second.keySet().stream())
                .distinct()
                .flatMap(name -> differences(first.get(name), second.get(name)).stream()
                        .map(path ->
                                Stream.concat(Stream.of(name), path.stream()).toList()))
                .toList();
    }

    /** The components of a record, or the elements of a list by their class. */
    private static Map<String, Object> parts(Object value) {
        if (value instanceof Record made) return Records.components(made);
        Map<String, Object> parts = new LinkedHashMap<>();
        for (Object element : (List<?>) value) {
            String name = element instanceof Record ? Text.name(element.getClass()) : "element";
            parts.put(parts.containsKey(name) ? name + " " + parts.size() : name, element);
        }
        return parts;
    }
}
