package grapevine.kernel.internal.jshell;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import jdk.jshell.JShell;
import jdk.jshell.MethodSnippet;
import jdk.jshell.PersistentSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.VarSnippet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes JShell's private record of its snippets, where its API has no method for that.
 *
 * <p>It needs the same option as {@link ClassFiles}, and does nothing without it. Variables then still keep their values,
 * but a method or a class is lost if its next version does not compile.
 */
public final class SnippetTable {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private static final String STATUS = "status", VERSION = "seq";
    private static final List<String> STATE = List.of(STATUS, VERSION, "outer", "unresolved", "diagnostics");

    private final JShell shell;
    private final Map<String, Field> fields = new HashMap<>();
    private List<Snippet> byKey = List.of();
    private Map<String, Set<Integer>> dependents =
            new HashMap<>(); // of each name, the keys of the snippets that use it

    /** The table of a shell whose list of snippets has been replaced by these imports. */
    @SuppressWarnings("unchecked")
    public SnippetTable(JShell shell, Imports imports) {
        this.shell = shell;
        if (!isAccessible()) return;
        try {
            for (String name : STATE) fields.put(name, Snippet.class.getDeclaredField(name));
            fields.values().forEach(field -> field.setAccessible(true));
            dependents = (Map<String, Set<Integer>>) ClassFiles.field(ClassFiles.field(shell, "maps"), "dependencies");
            byKey = imports;
        } catch (ReflectiveOperationException e) {
            fields.clear();
            LOG.warn(
                    "a failed declaration will remove the earlier one: the JShell of this JDK keeps them elsewhere", e);
        }
    }

    /** Whether Java was started with the option. */
    public static boolean isAccessible() {
        return JShell.class.getModule().isOpen("jdk.jshell", SnippetTable.class.getModule());
    }

    /** Keeps JShell from compiling these variables again when something that their declarations name is edited. */
    public void detach(List<VarSnippet> variables) {
        Set<Integer> detached =
                variables.stream().map(v -> Integer.valueOf(v.id())).collect(Collectors.toSet());
        for (Set<Integer> keys : dependents.values()) keys.removeAll(detached);
    }

    /**
     * Makes JShell compile a method again when an overload of it is edited. If they share a class, the overload's old
     * version would otherwise stay visible, and make every call ambiguous.
     */
    public void followOverloads(MethodSnippet method) {
        dependents.computeIfAbsent(method.name(), name -> new HashSet<>()).add(Integer.valueOf(method.id()));
    }

    /** Makes JShell compile the next version of a declaration into a new class, even if its code is the same; false if it cannot. */
    public boolean renew(Snippet declaration) {
        if (!fields.isEmpty()) set(declaration, VERSION, (int) get(declaration, VERSION) + 1);
        return !fields.isEmpty();
    }

    /** Makes JShell try the class of an earlier version for the next version of a declaration. */
    public void rewind(Snippet declaration, Snippet earlier) {
        if (!fields.isEmpty()) set(declaration, VERSION, get(earlier, VERSION));
    }

    /** Returns an action that restores the present declarations and imports. */
    public Runnable savepoint() {
        Snippet[] before = byKey.toArray(Snippet[]::new);
        Map<Snippet, List<Object>> states = new HashMap<>();
        for (Snippet snippet : before) {
            if (!isDeclared(snippet)) continue;
            List<Object> state = new ArrayList<>();
            for (String name : STATE) state.add(get(snippet, name));
            states.put(snippet, state);
        }
        return () -> restore(before, states);
    }

    private void restore(Snippet[] before, Map<Snippet, List<Object>> states) {
        states.forEach((snippet, state) -> {
            for (int i = 0; i < STATE.size(); i++) set(snippet, STATE.get(i), state.get(i));
        });
        Snippet[] after = byKey.toArray(Snippet[]::new);
        for (int key = 0; key < after.length; key++) {
            Snippet earlier = key < before.length ? before[key] : null, later = after[key];
            if (states.containsKey(later)) continue;
            if (isDeclared(later)) set(later, STATUS, Snippet.Status.OVERWRITTEN);
            if (!states.containsKey(earlier)) continue;
            byKey.set(key, earlier);
            // JShell tries the names of classes in turn, and compiles once for each that is taken
            if (earlier instanceof VarSnippet) set(earlier, VERSION, get(later, VERSION));
        }
    }

    private boolean isDeclared(Snippet snippet) {
        return snippet instanceof PersistentSnippet && shell.status(snippet).isActive();
    }

    private Object get(Snippet snippet, String name) {
        try {
            return fields.get(name).get(snippet);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: the " + name + " of a snippet cannot be read", e);
        }
    }

    private void set(Snippet snippet, String name, Object value) {
        try {
            fields.get(name).set(snippet, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Bug: the " + name + " of a snippet cannot be set", e);
        }
    }
}
