package grapevine.kernel.internal.docs;

import java.util.Set;

/**
 * The packages and types that completion leaves out: packages named {@code internal}, and what libraries list in
 * {@code META-INF/grapevine/hidden.txt}. A list spares loading every class that a cell imports.
 */
record HiddenNames(Set<String> listed) {
    private static final String RESOURCE = "META-INF/grapevine/hidden.txt";

    static HiddenNames read(ClassLoader loader) {
        return new HiddenNames(ListedNames.read(loader, RESOURCE));
    }

    /** Whether this qualified name is hidden, or lies in a package that is. */
    boolean covers(String name) {
        int dot = name.lastIndexOf('.');
        return listed.contains(name) || name.endsWith(".internal") || (dot > 0 && covers(name.substring(0, dot)));
    }
}
