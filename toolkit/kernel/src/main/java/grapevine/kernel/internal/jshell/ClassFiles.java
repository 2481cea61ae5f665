package grapevine.kernel.internal.jshell;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the compiled classes that no later cell can use, and keeps the others as they were loaded.
 *
 * <p>JShell keeps every class that it has compiled, and the compiler lists all of them several times for each cell.
 * JShell has no method to delete one, so this class reads a private field, for which Java needs the option
 * {@code --add-opens=jdk.jshell/jdk.jshell=ALL-UNNAMED}. Without it nothing is deleted, and cells become slower and
 * slower.
 */
public final class ClassFiles {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private static final Pattern OUTER = Pattern.compile("REPL\\.\\$JShell\\$\\w+");
    private static final Pattern MEMBER = Pattern.compile(OUTER + "\\$\\D");
    private static final int SPARE = 100;

    private final JShell shell;
    private final Map<String, Object> files;
    private final Map<String, Object> loaded = new HashMap<>();
    private int used;

    public ClassFiles(JShell shell) {
        this.shell = shell;
        boolean open = JShell.class.getModule().isOpen("jdk.jshell", ClassFiles.class.getModule());
        files = open ? files(shell) : new HashMap<>();
    }

    /** How many classes the compiler lists for the next cell. */
    public int count() {
        return files.size();
    }

    /** Notes that a class has been loaded from its present file. */
    public void loaded(String name) {
        if (files.containsKey(name)) loaded.put(name, files.get(name));
    }

    /**
     * Puts back the files of loaded classes. JShell first compiles an edited class under its old name, but the compiler
     * needs the old file for the variables that still have that type.
     */
    public void restore() {
        files.replaceAll(loaded::getOrDefault);
    }

    /** Deletes unused classes once enough new ones have been compiled. Earlier versions of types stay. */
    public void tidy() {
        if (files.size() < used + SPARE) return;
        Set<String> declarations = shell.snippets()
                .filter(s -> s instanceof DeclarationSnippet && shell.status(s).isActive())
                .map(s -> shell.sourceCodeAnalysis().wrapper(s).fullClassName())
                .collect(Collectors.toCollection(HashSet::new));
        for (String name : files.keySet()) if (MEMBER.matcher(name).lookingAt()) declarations.add(outer(name));
        files.keySet().removeIf(name -> !declarations.contains(outer(name)));
        used = files.size();
    }

    private static String outer(String name) {
        Matcher outer = OUTER.matcher(name);
        return outer.lookingAt() ? outer.group() : name;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> files(JShell shell) {
        try {
            return (Map<String, Object>) field(field(field(shell, "taskFactory"), "fileManager"), "classObjects");
        } catch (ReflectiveOperationException e) {
            LOG.warn("cells will slow down with their number: the JShell of this JDK keeps classes elsewhere", e);
            return new HashMap<>();
        }
    }

    /** The value of a private field. */
    static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
