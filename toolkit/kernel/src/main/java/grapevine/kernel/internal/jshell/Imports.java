package grapevine.kernel.internal.jshell;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.VarSnippet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes JShell import into a piece of a cell only the variables that the piece names.
 *
 * <p>On its own, JShell imports all variables into every piece and keeps that text, so every variable would slow down
 * all later cells and fill the memory. JShell finds the variables in a private list; this list replaces it and leaves
 * out those that are not named. It needs the same option as {@link ClassFiles}; without it everything is imported.
 */
@SuppressWarnings("serial")
public // it is never saved
final class Imports extends ArrayList<Snippet> {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierPart}+");

    /** Unicode escapes and invisible characters, with which a name can be written in other ways. */
    private static final Pattern HIDDEN = Pattern.compile("\\\\u|\\p{javaIdentifierIgnorable}");

    private final transient JShell shell;

    /** The words of the code that this thread compiles; null if everything is imported, as while a cell is typed. */
    private final transient ThreadLocal<Set<String>> words = new ThreadLocal<>();

    /** The shell must not have run anything yet. */
    public Imports(JShell shell) {
        this.shell = shell;
        if (!JShell.class.getModule().isOpen("jdk.jshell", Imports.class.getModule())) return;
        try {
            Object maps = ClassFiles.field(shell, "maps");
            Field list = maps.getClass().getDeclaredField("keyIndexToSnippet");
            list.setAccessible(true);
            list.set(maps, this);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            LOG.warn("cells will slow down with every variable: the JShell of this JDK keeps them elsewhere", e);
        }
    }

    /** Compiles and runs a piece of a cell. */
    public List<SnippetEvent> eval(String piece) {
        words.set(new HashSet<>());
        try {
            addWords(piece);
            // newer versions of JShell compile methods of the same name together, without looking them up
            shell.methods().filter(m -> isNamed(m.name())).forEach(m -> addWords(m.source()));
            List<SnippetEvent> events = shell.eval(piece);
            for (SnippetEvent event : events)
                if (event.snippet() instanceof VarSnippet variable) Intersections.shorten(variable);
            return events;
        } finally {
            words.remove();
        }
    }

    /**
     * Also adds the words of code that JShell looks up to compile it again, such as a method whose variable changes
     * type.
     */
    @Override
    public Snippet get(int index) {
        Snippet snippet = super.get(index);
        if (snippet != null) addWords(snippet.source());
        return snippet;
    }

    /** Iterates over the snippets that JShell imports. */
    @Override
    public Iterator<Snippet> iterator() {
        return stream()
                .filter(s -> !(s instanceof VarSnippet variable) || isNamed(variable.name()))
                .iterator();
    }

    private boolean isNamed(String name) {
        return words.get() == null || words.get().contains(name);
    }

    private void addWords(String source) {
        if (words.get() == null) return;
        if (HIDDEN.matcher(source).find()) words.remove();
        else WORD.matcher(source).results().map(MatchResult::group).forEach(words.get()::add);
    }
}
