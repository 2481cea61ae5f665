package grapevine.kernel;

import grapevine.kernel.internal.jshell.ClassFiles;
import grapevine.kernel.internal.jshell.Housekeeper;
import grapevine.kernel.internal.jshell.SnippetTable;
import grapevine.kernel.internal.jshell.Stopwatch;
import grapevine.kernel.internal.values.Linker;
import grapevine.kernel.internal.values.ProvenanceTracker;
import grapevine.kernel.internal.values.Variables;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import jdk.jshell.execution.DirectExecutionControl;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControlProvider;
import jdk.jshell.spi.ExecutionEnv;
import jdk.jshell.spi.SPIResolutionException;

/**
 * Runs compiled cells inside this process, so that values and exceptions are available as live objects.
 *
 * <p>Both are kept only until they are taken. The variables {@code $1, $2, ...} in which JShell stores the values of
 * expressions are cleared at once.
 */
final class CellControl extends DirectExecutionControl implements ExecutionControlProvider {

    /** Is told which statement is about to run. */
    interface Observer {
        ProvenanceTracker.Statement begin(String wrapper);
    }

    private final UserThread thread;
    private final CellClasses cells;
    private final Housekeeper housekeeper = new Housekeeper();
    private final Stopwatch stopwatch = new Stopwatch();
    private ClassFiles classFiles;
    private Observer observer;
    private Object value;
    private Throwable thrown;

    CellControl(CellClasses classes, UserThread thread) {
        super(classes);
        cells = classes;
        this.thread = thread;
    }

    @Override
    public String name() {
        return "grapevine";
    }

    @Override
    public ExecutionControl generate(ExecutionEnv env, Map<String, String> parameters) {
        return this;
    }

    /** The time that compiled code has run so far. */
    Stopwatch stopwatch() {
        return stopwatch;
    }

    /** The variables of the cells. */
    Variables variables() {
        return linker().variables();
    }

    Linker linker() {
        return cells.linker();
    }

    CellSources sources() {
        return cells.sources();
    }

    /** Sets the files of the shell that uses this control, before it compiles anything. */
    void use(ClassFiles files) {
        classFiles = files;
    }

    /** Lets JShell evaluate a piece. Without an observer, its code is loaded but does not run. */
    <T> T observed(Observer next, Supplier<T> evaluation) {
        Observer outer = observer; // a cell may evaluate code
        observer = next;
        if (next != null) thrown = null;
        try {
            return evaluation.get();
        } finally {
            observer = outer;
        }
    }

    @Override
    public void load(ClassBytecodes[] classes)
            throws ClassInstallException, NotImplementedException, EngineTerminationException {
        super.load(classes);
        for (ClassBytecodes code : classes) classFiles.loaded(code.name());
    }

    /** Keeps a class whose code is as good as unchanged, and with it its objects. JShell gives any other a new name. */
    @Override
    public void redefine(ClassBytecodes[] classes) throws NotImplementedException {
        classFiles.restore();
        if (!Arrays.stream(classes).allMatch(this::canStay))
            throw new NotImplementedException("a loaded class cannot be changed");
    }

    /** Without access to JShell, static fields could not be renewed when their class is declared again. */
    private boolean canStay(ClassBytecodes code) {
        boolean renewable = SnippetTable.isAccessible() || !linker().hasStaticFields(code.name());
        return linker().isOfType(code.name()) && renewable && cells.hasEquivalent(code);
    }

    /** Returns the value of the last statement, once. */
    Object takeValue() {
        Object taken = value;
        value = null;
        return taken;
    }

    /** Returns what the last statement threw, once. */
    Optional<Throwable> takeThrown() {
        Optional<Throwable> taken = Optional.ofNullable(thrown);
        thrown = null;
        return taken;
    }

    @Override
    public String invoke(String className, String methodName) throws RunException {
        if (observer == null) return "";
        if (thrown != null) throw converted(thrown); // in int a = f(), b = g(); JShell would go on after f() failed
        value = null;
        housekeeper.begins();
        Method code = code(className, methodName);
        ProvenanceTracker.Statement statement = observer.begin(className);
        try {
            value = stopwatch.time(() -> thread.call(() -> run(code)));
        } catch (InvocationTargetException e) {
            thrown = e.getCause();
        } catch (Throwable e) {
            thrown = e;
        }
        if (thrown == null) variables().ran(code.getDeclaringClass());
        statement.end(thrown == null);
        housekeeper.ended();
        if (thrown != null) throw converted(thrown);
        return "";
    }

    /** Handles a full heap first, since everything else needs memory. */
    private Object run(Method code) throws ReflectiveOperationException {
        try {
            return code.invoke(null);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof OutOfMemoryError) housekeeper.outOfMemory();
            throw e;
        } catch (OutOfMemoryError e) {
            housekeeper.outOfMemory();
            throw e;
        }
    }

    /** Frees the reserve for a full heap. */
    void outOfMemory() {
        housekeeper.outOfMemory();
    }

    private Method code(String className, String methodName) {
        try {
            Method method = findClass(className).getDeclaredMethod(methodName);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new InternalError(e); // the compiler has crashed, and JShell would go on as if the code had run
        }
    }

    /** The exception for JShell; what the user reads comes from the live exception. */
    private static RunException converted(Throwable e) {
        return e instanceof SPIResolutionException unresolved
                ? new ResolutionException(unresolved.id(), e.getStackTrace())
                : new UserException("", e.getClass().getName(), new StackTraceElement[0]);
    }
}
