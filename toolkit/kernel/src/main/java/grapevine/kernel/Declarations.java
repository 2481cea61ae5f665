package grapevine.kernel;

import grapevine.kernel.internal.jshell.ClassFiles;
import grapevine.kernel.internal.jshell.Imports;
import grapevine.kernel.internal.jshell.SnippetTable;
import grapevine.kernel.internal.values.Definition;
import grapevine.kernel.internal.values.Linker;
import grapevine.kernel.internal.values.ProvenanceTracker;
import grapevine.kernel.internal.values.StaleValues;
import grapevine.kernel.internal.values.Variable;
import grapevine.kernel.internal.values.Variables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import jdk.jshell.MethodSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.Snippet.Status;
import jdk.jshell.SnippetEvent;
import jdk.jshell.TypeDeclSnippet;
import jdk.jshell.VarSnippet;

/**
 * Hands pieces to JShell so that a variable changes only when code assigns to it, and a declaration that fails leaves the
 * earlier one in place.
 */
final class Declarations {
    private final JShell shell;
    private final CellControl control;
    private final Imports imports;
    private final ClassFiles classFiles;
    private final Origins origins;
    private final Linker linker;
    private final SnippetTable table;
    private final VariableTypes types;
    private final ProvenanceTracker tracker;
    private final StaleValues stale;
    private final Map<Definition, Snippet> versions = new HashMap<>(); // of classes
    private final Map<Snippet, String> wrappers = new HashMap<>(); // of methods and classes
    private final Set<Snippet> usable = new HashSet<>(); // classes whose code could run
    private final Set<String> restarted = new TreeSet<>(); // classes whose static fields began anew unasked
    private Consumer<String> notes = note -> System.out.println(note);

    Declarations(
            JShell shell,
            CellControl control,
            Imports imports,
            ClassFiles classFiles,
            Origins origins,
            Set<String> resultClasses) {
        this.shell = shell;
        this.control = control;
        this.imports = imports;
        this.classFiles = classFiles;
        this.origins = origins;
        linker = control.linker();
        table = new SnippetTable(shell, imports);
        types = new VariableTypes(shell, table, linker, source -> compile(source, null));
        tracker = new ProvenanceTracker(linker, resultClasses);
        stale = new StaleValues(linker, tracker);
    }

    void beginCell(String label) {
        stale.beginCell(label);
    }

    /** Sets where the notes on stale and lost values go. */
    void notes(Consumer<String> notes) {
        this.notes = notes;
    }

    /** Compiles and runs a piece, and returns what happened to its own snippets. {@link #settle} must follow. */
    List<SnippetEvent> eval(Piece piece) {
        tracker.noteInitialisedClasses();
        Runnable undo = table.savepoint();
        List<SnippetEvent> events = attempt(piece);
        boolean upgraded = false;
        for (boolean onlyAssigned : List.of(true, false)) {
            if (events.isEmpty() || !events.stream().allMatch(Declarations::isRejected)) break; // something has run
            undo.run();
            if (!types.upgradeFor(events.get(0).snippet(), onlyAssigned)) continue;
            upgraded = true;
            events = attempt(piece);
        }
        boolean threw = events.stream().anyMatch(event -> event.exception() != null);
        boolean undone = events.stream().anyMatch(Declarations::isRejected)
                || (threw && (upgraded || events.stream().anyMatch(this::wouldHideValue)));
        if (undone) undo.run();
        else if (!upgraded && !events.isEmpty() && events.get(0).snippet() instanceof TypeDeclSnippet)
            events = List.of(chooseClass(piece, events.get(0)));
        if (undone || upgraded) detachAll();
        for (SnippetEvent event : events)
            if (event.snippet() instanceof VarSnippet variable
                    && Variables.isNamed(variable.name())
                    && shell.status(variable).isActive()) types.declared(variable, piece.label());
        return events;
    }

    /** Brings variables and existing code in line with what JShell has now. */
    void settle(Piece piece) {
        classFiles.restore();
        types.align(piece.label());
        List<DeclarationSnippet> current = defined(Stream.<DeclarationSnippet>concat(shell.methods(), shell.types()))
                .toList();
        control.sources().remember(shell, current);
        linker.bind(current.stream().map(this::wrapper).toList());
        current.forEach(this::register);
    }

    /** Says which values the cell has cost. What it has declared again by its end is not among them. */
    void reportLosses() {
        List<String> losses = new ArrayList<>(types.takeLosses());
        for (String name : restarted)
            losses.add("The static fields of `" + name + "` start anew, since a type that it uses has changed");
        restarted.clear();
        losses.forEach(notes);
    }

    /** Sentences on the variables that may keep a declaration from compiling. */
    List<String> explain(Snippet snippet) {
        return types.explain(snippet);
    }

    private List<SnippetEvent> attempt(Piece piece) {
        List<SnippetEvent> events = compile(piece.source(), wrapper -> {
            rememberSource(wrapper);
            ProvenanceTracker.Statement statement = tracker.begin(wrapper, piece.source());
            stale.notes(statement).forEach(notes);
            return statement;
        });
        for (SnippetEvent event : events) origins.remember(event.snippet(), piece, event.status());
        return events;
    }

    /** A statement may hand its own lambdas to a library while it runs. */
    private void rememberSource(String wrapper) {
        defined(shell.snippets())
                .filter(snippet -> snippet.kind() != Snippet.Kind.IMPORT
                        && wrapper(snippet).equals(wrapper))
                .reduce((earlier, later) -> later)
                .ifPresent(snippet -> control.sources().remember(shell, List.of(snippet)));
    }

    private List<SnippetEvent> compile(String source, CellControl.Observer observer) {
        try {
            return control.observed(observer, () -> imports.eval(source)).stream()
                    .filter(event -> event.causeSnippet() == null)
                    .toList();
        } finally {
            classFiles.restore();
        }
    }

    private static boolean isRejected(SnippetEvent event) {
        return event.status() == Status.REJECTED;
    }

    private boolean wouldHideValue(SnippetEvent event) {
        return event.exception() != null
                && event.snippet() instanceof VarSnippet variable
                && linker.variables()
                        .named(variable.name())
                        .filter(Variable::isAssigned)
                        .isPresent();
    }

    /**
     * A type whose edit is undone gets its earlier class back, and with it its objects. It gets a new class if its static
     * fields are stale, since whoever runs a declaration again expects them to follow what they use.
     */
    private SnippetEvent chooseClass(Piece piece, SnippetEvent declared) {
        SnippetEvent event = declared;
        if (!event.status().isDefined()) return event;
        Snippet same = versions.get(Definition.ofType(((TypeDeclSnippet) event.snippet()).name(), piece.source()));
        if (same != null && !wrapper(same).equals(wrapper(event.snippet()))) {
            table.rewind(event.snippet(), same);
            event = attempt(piece).get(0);
        }
        while (event.status().isDefined()
                && tracker.hasStaleStaticFields(wrapper(event.snippet()))
                && table.renew(event.snippet())) event = attempt(piece).get(0);
        return event;
    }

    private void detachAll() {
        table.detach(defined(shell.variables()).toList());
    }

    private void register(DeclarationSnippet snippet) {
        String wrapper = wrapper(snippet), earlier = wrappers.put(snippet, wrapper);
        if (wrapper.equals(earlier)) return;
        origins.compiledAgain(snippet);
        if (snippet instanceof MethodSnippet method) {
            if (linker.hasOverloads(wrapper)) table.followOverloads(method);
            tracker.declared(wrapper, Definition.ofMethod(method.name(), method.parameterTypes(), method.source()));
            return;
        }
        Definition definition = Definition.ofType(snippet.name(), snippet.source());
        tracker.declared(wrapper, definition);
        versions.put(definition, snippet);
        if (earlier == null) restarted.remove(snippet.name());
        else if (usable.remove(snippet) && linker.hasStaticState(earlier)) restarted.add(snippet.name());
        if (shell.status(snippet) == Status.VALID) usable.add(snippet);
    }

    private <S extends Snippet> Stream<S> defined(Stream<S> snippets) {
        return snippets.filter(snippet -> shell.status(snippet).isDefined());
    }

    private String wrapper(Snippet snippet) {
        return shell.sourceCodeAnalysis().wrapper(snippet).fullClassName();
    }
}
