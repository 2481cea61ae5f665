package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.fixtures.BadValues;
import grapevine.fixtures.GoodValues;
import grapevine.fixtures.PublicCalls;
import grapevine.fixtures.TestSize;
import grapevine.simulation.rounds.MetricNames.TakenNameException;
import java.io.UncheckedIOException;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every public call that takes something from the user is made with usual arguments, and again with each of them replaced by
 * what nobody should hand over. It is refused in the words of this toolkit, or what it gives runs for two rounds.
 * The long run tries every bad value for every parameter; otherwise the values of a type take turns.
 */
@Tag("slow")
class HostileInputTest {
    private static final int SECONDS = 60; // for one call and its use, on a busy machine too
    private static final int LONGEST = 1000; // characters of a message, in which a path may stand twice
    private static final Pattern REFUSAL = Pattern.compile("(?s)\\S.*\\bneeds?\\b.*\\bgot\\b.*");
    private static final Pattern DIVERGENCE = Pattern.compile("(?s).*round \\d+: .* has (NaN|infinity).*");
    private static final Pattern MACHINERY = Pattern.compile(
            "(?i)ai\\.djl|ndarray|null ?pointer|\\[+[a-z][\\w.;]*@|@[0-9a-f]{6}|Bug:|java\\.lang|index \\S+ out of");
    private static final int SHOWN = 120; // characters of an input
    private static final String FINE = "";

    private final List<String> faults = new ArrayList<>();
    private ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Map<Type, Integer> turns = new HashMap<>();
    private int listed;
    private int tried;
    private int refused;

    @AfterEach
    void stop() {
        thread.shutdownNow();
    }

    @Test
    void badInputIsRefusedInWordsOrRuns(@TempDir Path folder) throws Exception {
        GoodValues usual = new GoodValues(folder);
        Files.createDirectories(BadValues.FOLDER);
        for (Class<?> door : PublicCalls.all()) for (Executable call : PublicCalls.calls(door)) walk(call, usual);
        assertEquals(List.of(), faults);
        assertTrue(listed > 2500, listed + " inputs");
        assertTrue(refused > tried / 2, refused + " of " + tried + " inputs were refused");
    }

    /** One parameter after the other, since the first bad one hides the rest. */
    private void walk(Executable call, GoodValues usual) throws Exception {
        boolean free = !(call instanceof Method) || Modifier.isStatic(call.getModifiers());
        Object receiver = free ? null : usual.receiver(call);
        assertTrue(free || receiver != null, () -> "nothing to call " + call + " on");
        Parameter[] parameters = call.getParameters();
        note(call, "as usual", fault(outcome(call, receiver, usual.arguments(call)), false));
        for (int k = 0; k < parameters.length; k++)
            for (Object value : badValues(call, k, usual.arguments(call))) {
                Object[] arguments = usual.arguments(call);
                arguments[k] = value;
                tried++;
                Throwable outcome = outcome(call, receiver, arguments);
                if (outcome != null) refused++;
                String text = Arrays.deepToString(new Object[] {value});
                note(call, parameters[k].getName() + " = " + text, fault(outcome, true));
            }
    }

    /** For parameter k: all in the long run, and otherwise null and the next value of its type. */
    private List<Object> badValues(Executable call, int k, Object... arguments) {
        Parameter parameter = call.getParameters()[k];
        List<Object> values = new ArrayList<>();
        for (Object value : BadValues.values(parameter.getType(), parameter.getParameterizedType())) {
            arguments[k] = value;
            if (!TwoRounds.lasts(call, arguments)) values.add(value);
        }
        listed += values.size();
        List<Object> others = values.stream().filter(Objects::nonNull).toList();
        if (TestSize.LONG || others.isEmpty()) return values;
        values.removeIf(Objects::nonNull);
        values.add(others.get(turns.merge(parameter.getParameterizedType(), 1, Integer::sum) % others.size()));
        return values;
    }

    private void note(Executable call, String input, String fault) {
        String door = call.getDeclaringClass().getSimpleName();
        if (!fault.equals(FINE))
            faults.add(door + " " + call.getName() + ", " + input.substring(0, Math.min(SHOWN, input.length())) + ": "
                    + fault);
    }

    /** What was thrown by the call or while its result was used; null where nothing was. */
    private Throwable outcome(Executable call, Object receiver, Object... arguments) throws InterruptedException {
        Future<Object> done = thread.submit((Callable<Object>) () -> {
            TwoRounds.use(call, PublicCalls.call(call, receiver, arguments));
            return null;
        });
        try {
            done.get(SECONDS, TimeUnit.SECONDS);
            return null;
        } catch (TimeoutException e) {
            thread.shutdownNow();
            thread = Executors.newSingleThreadExecutor();
            return e;
        } catch (ExecutionException e) {
            return e.getCause() instanceof InvocationTargetException called ? called.getCause() : e.getCause();
        }
    }

    private static String fault(Throwable thrown, boolean mayRefuse) {
        if (thrown == null) return FINE;
        String message = String.valueOf(thrown.getMessage());
        boolean ours = thrown.getClass() == IllegalArgumentException.class
                || thrown.getClass() == TakenNameException.class
                || thrown.getClass() == IllegalStateException.class
                || thrown.getClass() == Divergence.class
                || thrown.getClass() == UncheckedIOException.class;
        boolean told = REFUSAL.matcher(message).matches()
                || DIVERGENCE.matcher(message).matches();
        boolean plain =
                message.length() <= LONGEST && !MACHINERY.matcher(message).find();
        return mayRefuse && ours && told && plain ? FINE : thrown.toString();
    }
}
