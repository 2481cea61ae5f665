package grapevine.kernel.internal.values;

import java.util.Set;

/**
 * What a value was computed from.
 *
 * @param inputs the versions of the declarations that were used, directly or not
 * @param code the wrappers of the lambdas and classes that the value may hold; what they use counts once they run
 * @param cell in which it was computed
 */
record Provenance(Set<Definition> inputs, Set<String> code, Cell cell) {

    /** The code or the type of a declaration, then and now. */
    record Edit(String name, String before, String after) {}

    /** One execution of a cell; later ones have higher numbers. */
    record Cell(int number, String label) {}

    Provenance {
        inputs = Set.copyOf(inputs);
        code = Set.copyOf(code);
    }
}
