package grapevine.kernel.internal.values;

import java.util.HashSet;
import java.util.Set;

/**
 * What a value was computed from.
 *
 * @param inputs the versions of the declarations that were used, directly or not
 * @param code the wrappers of the lambdas and classes that the value may hold; what they use counts once they run
 * @param reported the edits of which the user has been told; it grows
 */
record Provenance(Set<Definition> inputs, Set<String> code, Set<Edit> reported) {

    /** The code of a declaration, then and now. */
    record Edit(String name, String before, String after) {}

    /** An empty one, to be filled. */
    Provenance() {
        this(new HashSet<>(), new HashSet<>(), new HashSet<>());
    }

    void addAll(Provenance other) {
        inputs.addAll(other.inputs);
        code.addAll(other.code);
        reported.addAll(other.reported);
    }

    Provenance withoutCode() {
        return new Provenance(inputs, Set.of(), reported);
    }

    /** A compact copy for the value of a variable, whose own earlier versions do not make it stale. */
    Provenance forVariable(String name) {
        return new Provenance(
                Set.copyOf(inputs.stream()
                        .filter(input -> !input.key().equals(name))
                        .toList()),
                Set.copyOf(code),
                new HashSet<>(reported));
    }
}
