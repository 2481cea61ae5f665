package grapevine.kernel;

import grapevine.kernel.internal.jshell.SnippetTable;
import grapevine.kernel.internal.values.ClassShapes;
import grapevine.kernel.internal.values.Linker;
import grapevine.kernel.internal.values.StaleValues;
import grapevine.kernel.internal.values.Variable;
import grapevine.kernel.internal.values.Variables;
import grapevine.kernel.internal.values.WrapperNames;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.Snippet.Status;
import jdk.jshell.SnippetEvent;
import jdk.jshell.TypeDeclSnippet;
import jdk.jshell.VarSnippet;

/**
 * Keeps the type by which JShell knows a variable in step with its value.
 *
 * <p>When a class is edited, a variable keeps its object and with it the earlier class. It takes the new class if it
 * holds null, or if the fields of its own class have changed. In the second case its value is gone for new code, until
 * the edit is undone.
 */
final class VariableTypes {
    private final JShell shell;
    private final SnippetTable table;
    private final Linker linker;
    private final Function<String, List<SnippetEvent>> declareOnly;
    private final Map<String, String> declaredTypes = new HashMap<>(); // by wrapper
    private final Set<String> impossible = new HashSet<>(); // declarations that were tried and do not compile
    private final Set<String> dropped = new HashSet<>();
    private final Set<String> waiting = new HashSet<>(); // variables whose class is not declared yet
    private final Set<String> gone = new HashSet<>();
    private final Set<String> reported = new HashSet<>();

    /** The function compiles a declaration without running it. */
    VariableTypes(JShell shell, SnippetTable table, Linker linker, Function<String, List<SnippetEvent>> declareOnly) {
        this.shell = shell;
        this.table = table;
        this.linker = linker;
        this.declareOnly = declareOnly;
        shell.onSnippetEvent(event -> {
            if (event.status() == Status.DROPPED
                    && event.snippet() instanceof VarSnippet variable
                    && Variables.isNamed(variable.name())) dropped.add(variable.name());
        });
    }

    /** Takes note of a declaration of the user, which JShell has accepted. */
    void declared(VarSnippet snippet, String label) {
        if (!shell.status(snippet).isDefined()) {
            waiting.add(snippet.name());
            return;
        }
        waiting.remove(snippet.name());
        dropped.remove(snippet.name());
        table.detach(List.of(snippet));
        Field field = field(snippet);
        Variable variable = linker.variables().of(field);
        if (!variable.isAssigned())
            variable.clear(
                    field,
                    "`" + snippet.name() + "` has no value, since its declaration in " + label
                            + " did not finish; run it again");
    }

    /** Declares those variables again that JShell knows by the wrong type, or no longer at all. */
    void align(String label) {
        Map<String, VarSnippet> snippets = new HashMap<>();
        shell.variables().filter(v -> shell.status(v).isDefined()).forEach(v -> snippets.put(v.name(), v));
        for (String name : List.copyOf(waiting)) {
            if (!snippets.containsKey(name)) continue;
            Field field = field(snippets.get(name));
            linker.variables().of(field).adopt(field);
            declared(snippets.get(name), label);
        }
        Map<String, String> classes = classes();
        for (Variable variable : linker.variables().all()) {
            VarSnippet snippet = snippets.get(variable.name());
            boolean unknown = !variable.isAssigned() && snippet == null;
            if (unknown || waiting.contains(variable.name()) || dropped.contains(variable.name())) continue;
            if (align(variable, snippet, classes, label)) classes = classes();
        }
    }

    /** Returns whether the variable was declared again. */
    private boolean align(Variable variable, VarSnippet snippet, Map<String, String> classes, String label) {
        String latest = WrapperNames.latest(variable.type(), classes);
        boolean follows = !latest.equals(variable.type())
                && (variable.value() == null || ClassShapes.hasChanged(variable.rawType(), classes));
        String wanted = follows ? latest : variable.type();
        boolean fits = snippet != null && wanted.equals(type(snippet));
        Optional<VarSnippet> now = fits ? Optional.of(snippet) : declare(variable, wanted);
        if (!fits) table.detach(now.stream().toList());
        if (follows && now.isPresent() && variable.value() != null) {
            if (gone.add(variable.name()) || !fits) variable.refuse(field(now.get()), whyGone(variable, label));
            return !fits;
        }
        gone.remove(variable.name());
        reported.remove(variable.name());
        if (follows && now.isPresent()) variable.moveTo(field(now.get()));
        else if (variable.refusal().isPresent() && now.isPresent()) variable.allow();
        return !fits;
    }

    private static String whyGone(Variable variable, String label) {
        return "The value of `" + variable.name() + "` is gone, since the fields of `"
                + variable.rawType().getSimpleName() + "` changed in " + label
                + "; compute it again, or undo that edit";
    }

    /** A sentence for each value that is gone, once. */
    List<String> takeLosses() {
        List<String> losses = new ArrayList<>();
        for (String name : gone.stream().sorted().toList())
            if (reported.add(name))
                linker.variables().named(name).flatMap(Variable::refusal).ifPresent(losses::add);
        return losses;
    }

    /**
     * Gives the latest classes to the variables that a rejected snippet names. It can then assign new objects to them, and
     * if it reads an old one where a new one is needed, the error says so.
     *
     * @param onlyAssigned whether to leave out the variables that no equals sign follows
     * @return whether there were such variables
     */
    boolean upgradeFor(Snippet rejected, boolean onlyAssigned) {
        List<Variable> outdated = outdatedIn(rejected).stream()
                .filter(variable -> !onlyAssigned || assigns(rejected, variable))
                .toList();
        for (Variable variable : outdated) {
            String why = whyOutdated(variable);
            declare(variable, WrapperNames.latest(variable.type(), classes()))
                    .ifPresent(snippet -> variable.refuse(field(snippet), why));
        }
        return !outdated.isEmpty();
    }

    private static boolean assigns(Snippet snippet, Variable variable) {
        String assignment = "(?<![.\\p{javaJavaIdentifierPart}])" + Pattern.quote(variable.name()) + "\\s*=(?!=)";
        return Pattern.compile(assignment).matcher(snippet.source()).find();
    }

    /** Why a snippet may not compile: a sentence for each variable in it that holds objects of an earlier class. */
    List<String> explain(Snippet snippet) {
        return outdatedIn(snippet).stream().map(this::whyOutdated).toList();
    }

    private String whyOutdated(Variable variable) {
        return "`" + variable.name() + "` was made with the earlier "
                + StaleValues.listed(WrapperNames.outdatedIn(variable.type(), classes()))
                + ", and this code needs the new one; run the cell that makes `" + variable.name() + "` again";
    }

    /** A class that is being edited counts as outdated: its own code may use a variable of its type. */
    private List<Variable> outdatedIn(Snippet snippet) {
        Map<String, String> classes = classes();
        if (snippet instanceof TypeDeclSnippet type && !shell.status(type).isActive()) classes.put(type.name(), "");
        Set<String> words = new HashSet<>(List.of(snippet.source().split("\\P{javaJavaIdentifierPart}+", -1)));
        return linker.variables().all().stream()
                .filter(v -> words.contains(v.name()) && !dropped.contains(v.name()))
                .filter(v -> snippet instanceof TypeDeclSnippet || !gone.contains(v.name()))
                .filter(v -> !WrapperNames.outdatedIn(v.type(), classes).isEmpty())
                .toList();
    }

    /** The latest classes are written by their plain names, so that JShell can compile them together with the variable. */
    private Optional<VarSnippet> declare(Variable variable, String type) {
        String declaration = type + " " + variable.name() + ";";
        if (impossible.contains(declaration)) return Optional.empty();
        Map<String, String> classes = classes();
        boolean current = classes.keySet().containsAll(WrapperNames.classesIn(type))
                && WrapperNames.outdatedIn(type, classes).isEmpty();
        Runnable undo = table.savepoint();
        SnippetEvent event = declareOnly
                .apply(current ? WrapperNames.unwrapped(declaration) : declaration)
                .get(0);
        if (event.status().isDefined()) return Optional.of((VarSnippet) event.snippet());
        undo.run();
        impossible.add(declaration);
        return Optional.empty();
    }

    /** The wrappers of the notebook's classes, by the names of the classes. */
    private Map<String, String> classes() {
        return shell.types()
                .filter(type -> shell.status(type).isDefined())
                .collect(Collectors.toMap(TypeDeclSnippet::name, this::wrapper, (one, other) -> other, HashMap::new));
    }

    private String type(VarSnippet snippet) {
        return declaredTypes.computeIfAbsent(wrapper(snippet), any -> Variable.typeOf(field(snippet)));
    }

    private Field field(VarSnippet snippet) {
        return linker.field(wrapper(snippet), snippet.name());
    }

    private String wrapper(Snippet snippet) {
        return shell.sourceCodeAnalysis().wrapper(snippet).fullClassName();
    }
}
