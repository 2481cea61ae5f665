package grapevine.kernel;

import grapevine.kernel.internal.jshell.Housekeeper;
import grapevine.kernel.internal.jshell.Stopwatch;
import grapevine.kernel.internal.jshell.Variables;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private final UserThread thread;
    private final Variables variables = new Variables();
    private final Housekeeper housekeeper = new Housekeeper();
    private final Stopwatch stopwatch = new Stopwatch();
    private final List<String> loaded = new ArrayList<>();
    private Object value;
    private Throwable thrown;

    CellControl(CellClasses classes, UserThread thread) {
        super(classes);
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
        return variables;
    }

    @Override
    public void load(ClassBytecodes[] classes)
            throws ClassInstallException, NotImplementedException, EngineTerminationException {
        super.load(classes);
        for (ClassBytecodes code : classes) loaded.add(code.name());
    }

    /** Returns the classes that were loaded since the last call. */
    List<Class<?>> takeLoaded() {
        List<Class<?>> classes = new ArrayList<>();
        try {
            for (String name : loaded) classes.add(findClass(name));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("Bug: a compiled cell cannot be found", e);
        }
        loaded.clear();
        return classes;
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
    public String invoke(String className, String methodName) throws RunException, InternalException {
        value = null;
        thrown = null;
        housekeeper.begins();
        Method code = code(className, methodName);
        try {
            value = stopwatch.time(() -> thread.call(() -> run(code)));
        } catch (InvocationTargetException e) {
            thrown = e.getCause();
        } catch (Throwable e) {
            thrown = e;
        }
        variables.ran(code.getDeclaringClass());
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

    private Method code(String className, String methodName) throws InternalException {
        try {
            Method method = findClass(className).getDeclaredMethod(methodName);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new InternalException("Bug: the compiled cell cannot be found, " + e);
        }
    }

    /** The exception for JShell; what the user reads comes from the live exception. */
    private static RunException converted(Throwable e) {
        return e instanceof SPIResolutionException unresolved
                ? new ResolutionException(unresolved.id(), e.getStackTrace())
                : new UserException("", e.getClass().getName(), new StackTraceElement[0]);
    }
}
