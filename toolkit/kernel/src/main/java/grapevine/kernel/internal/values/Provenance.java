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

    /** The code or the type of a declaration, then and now. */
    record Edit(String name, String before, String after) {}

    Provenance(Set<Definition> inputs, Set<String> code) {
        this(Set.copyOf(inputs), Set.copyOf(code), new HashSet<>());
    }
}
