package grapevine.kernel.internal.values;

import java.util.Set;

/**
 * What a value was computed from.
 *
 * @param inputs the versions of the declarations that were used, directly or not
 * @param code the wrappers of the lambdas and classes that the value may hold; what they use counts once they run
 * @param cell in which it was computed
 * @param fromResult whether it was read from a result, as a score or a table is
 */
record Provenance(Set<Definition> inputs, Set<String> code, Cell cell, boolean fromResult) {

    /** The code or the type of a declaration, then and now. */
    record Edit(String name, String before, String after) {}

    /** One execution of a cell; later ones have higher numbers. */
    record Cell(int number, String label) {}

    Provenance {
        inputs = Set.copyOf(inputs);
        code = Set.copyOf(code);
    }
}
