package grapevine.kernel;

import grapevine.kernel.internal.advice.CallableMethod;
import grapevine.kernel.internal.advice.SourceText;
import grapevine.kernel.internal.advice.TrialCompiler;
import grapevine.kernel.internal.docs.ListedNames;
import grapevine.kernel.internal.docs.Types;
import grapevine.kernel.internal.jshell.ClassFiles;
import grapevine.kernel.internal.jshell.Dependencies;
import grapevine.kernel.internal.jshell.Failure;
import grapevine.kernel.internal.jshell.FallbackImports;
import grapevine.kernel.internal.jshell.Imports;
import grapevine.kernel.internal.jshell.Namesakes;
import grapevine.kernel.internal.jshell.Stopwatch;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.Snippet.Status;
import jdk.jshell.Snippet.SubKind;
import jdk.jshell.SnippetEvent;
import jdk.jshell.SourceCodeAnalysis;
import jdk.jshell.UnresolvedReferenceException;
import jdk.jshell.VarSnippet;

/** Runs cells, one at a time; each can use what earlier ones declared. */
final class Evaluator {

    /** The resource in which libraries list the classes whose objects can become stale. */
    private static final String RESULTS = "META-INF/grapevine/results.txt";

    private final UserThread thread;
    private final CellClasses classes = new CellClasses();
    private final CellControl control;
    private final JShell shell;
    private final Pieces pieces;
    private final Origins origins;
    private final Errors errors;
    private final Warnings warnings;
    private final Types types;
    private final TrialCompiler trials;
    private final Magics magics;
    private final Namesakes namesakes;
    private final FallbackImports fallbacks;
    private final ClassFiles classFiles;
    private final Imports imports;
    private final Declarations declarations;

    Evaluator(Settings settings) {
        thread = new UserThread(settings.timeout(), classes.cancellation());
        thread.loader(classes.loader());
        control = new CellControl(classes, thread);
        shell = JShell.builder()
                .executionEngine(control, null)
                .compilerOptions(settings.compilerOptions().toArray(String[]::new))
                .build();
        // Set the class path now, or JShell's indexing thread may put the default over an early %classpath.
        shell.addToClasspath(CellClasses.NOTHING);
        settings.classPath().forEach(shell::addToClasspath);
        pieces = new Pieces(shell.sourceCodeAnalysis());
        namesakes = new Namesakes(shell, classes.loader(), settings.reserved());
        fallbacks = new FallbackImports(shell, classes.loader());
        classFiles = new ClassFiles(shell);
        control.use(classFiles);
        imports = new Imports(shell);
        Libraries libraries = new Libraries(this);
        magics = new Magics(this, libraries);
        types = new Types(shell, classes.loader(), libraries::added, TimeLimits::of);
        origins = new Origins(shell.sourceCodeAnalysis());
        trials = new TrialCompiler(shell, classes.loader(), settings.compilerOptions());
        warnings = new Warnings(trials, classes.loader());
        errors = new Errors(
                shell,
                origins,
                new Suggestions(shell.sourceCodeAnalysis(), types, new Dependencies(shell), trials),
                classes.loader());
        declarations = new Declarations(
                shell, control, imports, classFiles, origins, ListedNames.read(classes.loader(), RESULTS));
    }

    /** Sets where the notes on stale and lost values go, instead of {@code System.out}. */
    void notes(Consumer<String> notes) {
        declarations.notes(notes);
    }

    /** The loader through which cells see jars and each other. */
    ClassLoader loader() {
        return classes.loader();
    }

    SourceCodeAnalysis analysis() {
        return shell.sourceCodeAnalysis();
    }

    /** The methods that can follow unfinished code which ends in a dot. */
    List<CallableMethod> methodsAfter(String code) {
        return CallableMethod.after(trials, code);
    }

    Pieces pieces() {
        return pieces;
    }

    /** The names of the variables of the cells, in alphabetical order. */
    List<String> variables() {
        return shell.variables()
                .map(VarSnippet::name)
                .filter(name -> !name.isEmpty())
                .sorted()
                .toList();
    }

    /** The type and the name of a variable of the cells. */
    Optional<String> variable(String name) {
        return shell.variables()
                .filter(v -> v.name().equals(name))
                .map(v -> v.typeName() + " " + v.name())
                .findFirst();
    }

    /** The value of a variable of the cells; null if there is none. */
    Object value(String name) {
        return control.variables().value(name);
    }

    /** Whether a variable has a value that a new cell could read, even if that is null. */
    boolean hasValue(String name) {
        return control.variables()
                .named(name)
                .filter(v -> v.refusal().isEmpty())
                .isPresent();
    }

    /** Whether this is the thread on which cells run. */
    boolean isOnItsThread() {
        return thread.isCurrent();
    }

    /** Does this every few milliseconds on the thread that waits for a cell. */
    void meanwhile(Runnable task) {
        thread.meanwhile(task);
    }

    /** As {@link UserThread#runUntil}. */
    void runUntil(BooleanSupplier obsolete, Runnable code) {
        thread.runUntil(obsolete, code);
    }

    /** Interrupts the running cell; does nothing between cells. */
    void interrupt() {
        thread.interrupt();
    }

    /**
     * Runs a cell.
     *
     * @param label its name in errors, such as {@code cell 3}
     * @param show receives the value of the last expression, unless it is null, on the user's thread; a
     *     {@link CellOutput} also receives what earlier statements throw away
     * @return why the cell ended early, if it did
     */
    Optional<Failure> run(String label, String code, Consumer<Object> show) {
        thread.begin();
        try {
            declarations.beginCell(label);
            Optional<Failure> failure = run(label, code, 0, show);
            declarations.reportLosses();
            return failure;
        } catch (OutOfMemoryError e) { // while the cell was compiled
            control.outOfMemory();
            return Optional.of(described(e));
        }
    }

    /** Runs the code from an offset on. */
    Optional<Failure> run(String label, String code, int from, Consumer<Object> show) {
        List<Snippet> declared = new ArrayList<>();
        CommentEscapes escapes = new CommentEscapes(label, code, from);
        Optional<Piece> next = pieces.next(label, code, from);
        while (next.isPresent()) {
            Piece piece = next.get();
            next = pieces.next(label, code, piece.end());
            escapes.check(piece);
            warnings.show(piece, next.isEmpty(), show);
            Consumer<Object> last = next.isEmpty() ? show : discarding(piece, show);
            Optional<Failure> failure = piece.isMagic() ? magics.run(piece, last) : run(piece, declared, last);
            if (failure.isEmpty() && thread.interrupted()) failure = Optional.of(errors.interrupted(why(null), null));
            if (failure.isPresent()) return failure;
        }
        escapes.checkUpTo(code.length());
        warn(declared);
        return Optional.empty();
    }

    /** Passes on the value of a statement unless it is kept, as after an assignment or a call that returns its receiver. */
    private Consumer<Object> discarding(Piece piece, Consumer<Object> show) {
        if (!(show instanceof CellOutput output)) return value -> {};
        return value -> {
            boolean kept = new SourceText(piece.source()).assigns()
                    || control.variables().hold(value);
            if (!kept) output.discarded().accept(value);
        };
    }

    /** Describes an exception from a thread that the user started. */
    Failure describe(Throwable thrown) {
        return errors.thrown(thrown);
    }

    /** Where the code of a frame was typed, if it was in a cell. */
    Optional<Piece.Place> place(StackTraceElement frame) {
        return origins.place(frame);
    }

    /** Runs the kernel's own code, such as a comm handler, as if it were a cell. */
    Optional<Failure> run(Runnable code) {
        thread.begin();
        return onThread(code);
    }

    /** Lets the cells use a jar or a folder of classes. */
    void addToClasspath(String path) {
        shell.addToClasspath(path);
    }

    /** The classes that JShell has compiled. */
    ClassFiles classFiles() {
        return classFiles;
    }

    /** The snippets so far, which JShell can import into the next piece. */
    Imports imports() {
        return imports;
    }

    /** The time that the code of cells has taken so far. */
    Stopwatch stopwatch() {
        return control.stopwatch();
    }

    /** The types that cells can name or import. */
    Types types() {
        return types;
    }

    private Optional<Failure> run(Piece piece, List<Snippet> declared, Consumer<Object> show) {
        Optional<Failure> python = errors.mistakenDeclaration(piece);
        if (python.isPresent()) return python;
        for (String line : fallbacks.neededBefore(piece.source())) {
            Optional<Failure> refused = run("default imports", line, 0, value -> {});
            if (refused.isPresent()) return refused;
        }
        Display.begin();
        classFiles.tidy();
        List<SnippetEvent> events;
        try {
            events = declarations.eval(piece);
        } catch (InternalError crash) { // JShell wraps the compiler's; what a cell throws comes as an event
            return Optional.of(errors.compilerCrash(piece, crash));
        }
        Object value = control.takeValue();
        Optional<Failure> failure = accept(piece, events, declared).or(() -> errors.openComment(piece));
        declarations.settle(piece);
        if (failure.isEmpty() && thread.interrupted() && !thread.timedOut() && isInitialised(events))
            return Optional.of(errors.interrupted(
                    ((VarSnippet) events.get(0).snippet()).name()
                            + " holds what was computed so far; other variables keep their values",
                    null));
        boolean shown = failure.isEmpty() && isResult(value) && !thread.interrupted();
        return shown && isExpression(events.get(0).snippet()) ? onThread(() -> show.accept(value)) : failure;
    }

    /** A library may answer an interrupt by returning early, and its result is then assigned. */
    private static boolean isInitialised(List<SnippetEvent> events) {
        return events.size() == 1
                && events.get(0).snippet().subKind() == SubKind.VAR_DECLARATION_WITH_INITIALIZER_SUBKIND;
    }

    /** Gives the snippets of a piece their names, and returns the first failure among them. */
    private Optional<Failure> accept(Piece piece, List<SnippetEvent> events, List<Snippet> declared) {
        Optional<Throwable> thrown = control.takeThrown();
        for (SnippetEvent event : events) {
            Snippet snippet = event.snippet();
            if (event.status() == Status.REJECTED) return Optional.of(errors.compile(piece, snippet));
            if (shell.status(snippet).isActive()) {
                declared.add(snippet);
                Optional<Failure> reserved = namesakes.refused(snippet);
                if (reserved.isPresent()) return reserved;
                namesakes.giveWayTo(snippet);
                if (snippet.subKind() == SubKind.TEMP_VAR_EXPRESSION_SUBKIND) shell.drop(snippet);
            }
            if (event.exception() != null) return Optional.of(failure(thrown.orElseThrow(), event));
        }
        return Optional.empty();
    }

    /**
     * Whether a value is worth showing: not the stream that {@code printf} returns, nor the id of a displayed value.
     */
    private static boolean isResult(Object value) {
        return value != null && !(value instanceof PrintStream) && !Display.isShown(value);
    }

    private static boolean isExpression(Snippet snippet) {
        return snippet.kind() == Snippet.Kind.EXPRESSION || snippet.subKind() == SubKind.TEMP_VAR_EXPRESSION_SUBKIND;
    }

    private Failure failure(Throwable thrown, SnippetEvent event) {
        if (thread.interrupted()) return errors.interrupted(why(thrown), thrown);
        if (event.exception() instanceof UnresolvedReferenceException e) return unresolved(e.getSnippet());
        return described(thrown);
    }

    private Failure unresolved(DeclarationSnippet snippet) {
        Failure failure = errors.unresolved(snippet);
        List<String> lines = new ArrayList<>(failure.lines());
        lines.addAll(declarations.explain(snippet));
        return new Failure(failure.name(), failure.message(), lines);
    }

    /** Runs the kernel's own code as part of the cell, so that it can be interrupted. */
    Optional<Failure> onThread(Runnable code) {
        try {
            thread.call(() -> {
                code.run();
                return null;
            });
            return Optional.empty();
        } catch (Throwable e) {
            if (e instanceof OutOfMemoryError) control.outOfMemory();
            return Optional.of(thread.interrupted() ? errors.interrupted(why(e), e) : described(e));
        }
    }

    /** Reads the exception's message on the user's thread: it may run the user's code, which may hang. */
    private Failure described(Throwable thrown) {
        try {
            return thread.call(() -> errors.thrown(thrown));
        } catch (Throwable e) {
            String message = "an exception whose message cannot be read";
            return new Failure(thrown.getClass().getSimpleName(), message, List.of(Failure.bold(message)));
        }
    }

    private String why(Throwable thrown) {
        if (thrown instanceof UserThread.Stopped) return thrown.getMessage();
        return thread.timedOut() ? "a statement ran longer than JJAVA_TIMEOUT allows" : "variables keep their values";
    }

    private void warn(List<Snippet> declared) {
        for (Snippet snippet : declared) {
            Status status = shell.status(snippet);
            if (status != Status.RECOVERABLE_DEFINED && status != Status.RECOVERABLE_NOT_DEFINED) continue;
            System.err.println(unresolved((DeclarationSnippet) snippet).plain());
        }
    }
}
