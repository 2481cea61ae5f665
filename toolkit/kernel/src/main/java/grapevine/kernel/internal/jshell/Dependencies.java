package grapevine.kernel.internal.jshell;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import jdk.jshell.Snippet.Status;

/**
 * Finds what declarations wait for. JShell accepts one that names a missing type; if that type is in a signature, other
 * code cannot see the declaration at all.
 */
public final class Dependencies {
    private final JShell shell;

    public Dependencies(JShell shell) {
        this.shell = shell;
    }

    /** The declaration of this name, if there is one that other code cannot see yet. */
    public Optional<DeclarationSnippet> waiting(String name) {
        return Stream.<DeclarationSnippet>concat(shell.types(), Stream.concat(shell.methods(), shell.variables()))
                .filter(snippet -> snippet.name().equals(name))
                .filter(snippet -> shell.status(snippet) == Status.RECOVERABLE_NOT_DEFINED)
                .findFirst();
    }

    /** The types of the cells inside which a type of this name is declared, the latest last. */
    public List<String> typesAround(String name) {
        return shell.types()
                .filter(type -> !type.name().equals(name) && declaresType(type.source(), name))
                .map(DeclarationSnippet::name)
                .toList();
    }

    public static boolean declaresType(String source, String name) {
        return Pattern.compile("\\b(record|class|interface|enum)\\s+" + Pattern.quote(name) + "\\b")
                .matcher(source)
                .find();
    }

    /** The names that a declaration lacks; JShell writes {@code class A}, {@code variable a} or {@code method a(int)}. */
    public List<String> missing(DeclarationSnippet snippet) {
        return shell.unresolvedDependencies(snippet)
                .map(dependency -> dependency.replaceAll("^\\w+ |\\(.*", ""))
                .toList();
    }

    /** A sentence that says what a declaration lacks. */
    public String describe(DeclarationSnippet snippet) {
        String what = shell.unresolvedDependencies(snippet).collect(Collectors.joining(", "));
        return snippet.name() + " cannot be used yet: it needs " + (what.isEmpty() ? "a correction" : what);
    }
}
