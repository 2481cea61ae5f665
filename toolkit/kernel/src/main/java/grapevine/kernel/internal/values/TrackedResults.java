package grapevine.kernel.internal.values;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the results in variables, and remembers their provenance without keeping them in memory. A result is an object of
 * a class that a library has listed. It may stand in an array, a collection, a map or a record of the notebook.
 */
final class TrackedResults {
    private record Entry(WeakReference<Object> result, Provenance provenance) {}

    private final Set<String> classes;
    private final List<Entry> entries = new ArrayList<>();

    TrackedResults(Set<String> classes) {
        this.classes = classes;
    }

    /** The provenance of the known results in a variable. */
    List<Provenance> known(Variable variable) {
        return in(variable).stream().flatMap(result -> find(result).stream()).toList();
    }

    /** The other results in it. */
    List<Object> unknown(Variable variable) {
        return in(variable).stream().filter(result -> find(result).isEmpty()).toList();
    }

    void add(List<Object> results, Provenance provenance) {
        entries.removeIf(entry -> entry.result().refersTo(null));
        for (Object result : results) entries.add(new Entry(new WeakReference<>(result), provenance));
    }

    boolean isResult(Object value) {
        return value != null && isResultClass(value.getClass().getName());
    }

    boolean isResultClass(String name) {
        return classes.contains(name);
    }

    private Optional<Provenance> find(Object result) {
        return entries.stream()
                .filter(entry -> entry.result().refersTo(result))
                .map(Entry::provenance)
                .findFirst();
    }

    private List<Object> in(Variable variable) {
        Object value = variable.value();
        return value == null
                ? List.of()
                : ObjectSearch.contents(value).stream().filter(this::isResult).toList();
    }
}
