package grapevine.charts;

import grapevine.base.FailedChecks;
import grapevine.base.FailedChecks.Entry;
import grapevine.base.Notice;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.dflib.jjava.jupyter.channels.ReplyEnvironment;
import org.dflib.jjava.jupyter.kernel.BaseKernel;
import org.dflib.jjava.jupyter.kernel.DisplayStream;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;

/**
 * When a cell ends, shows the failed checks that it has not shown itself. With {@code GRAPEVINE_GRADING} set, it also
 * sends all of them to the grader, as data that no printed text can imitate or hide.
 */
final class CheckReport {
    private static final String MIME_TYPE = "application/vnd.grapevine.failed-checks+json";
    static final String TOP_LEVEL = "do_it$"; // JShell's methods for the statements of a cell
    private static final int MOST_SHOWN = 10;

    private final BaseKernel kernel;
    private final Map<StackTraceElement, String> places = new HashMap<>();

    private CheckReport(BaseKernel kernel) {
        this.kernel = kernel;
    }

    static void install(BaseKernel kernel) {
        FailedChecks.listen(() -> afterCell(kernel, () -> new CheckReport(kernel).send(FailedChecks.take())));
    }

    /**
     * This toolkit's kernel runs tasks after a cell; JJava does so only through a private field. If neither works, the
     * task runs at once, and a check may be shown twice.
     */
    private static void afterCell(BaseKernel kernel, Runnable task) {
        if (kernel instanceof Executor afterCell) afterCell.execute(task);
        else if (request(kernel) instanceof ReplyEnvironment request) request.defer(task);
        else task.run();
    }

    private static Object request(BaseKernel kernel) {
        try {
            Field field = DisplayStream.class.getDeclaredField("env");
            field.setAccessible(true);
            return field.get(kernel.getIO().display);
        } catch (ReflectiveOperationException | RuntimeException unreachable) {
            return null;
        }
    }

    private void send(List<Entry> failed) {
        List<Entry> unseen = failed.stream().filter(check -> !check.shown()).toList();
        for (Entry check : unseen.subList(0, Math.min(MOST_SHOWN, unseen.size()))) {
            Notice.FAILED_CHECK.print("A check failed" + where(check.frames()) + ". " + check.text());
        }
        if (unseen.size() > MOST_SHOWN)
            Notice.FAILED_CHECK.print("Further failed checks: " + (unseen.size() - MOST_SHOWN));

        if (failed.isEmpty() || System.getenv("GRAPEVINE_GRADING") == null) return;
        DisplayData data = new DisplayData();
        Map<List<?>, List<Entry>> byOrigin = failed.stream()
                .collect(Collectors.groupingBy(
                        check -> List.of(calls(check), check.scored()), LinkedHashMap::new, Collectors.toList()));
        data.putData(MIME_TYPE, byOrigin.values().stream().map(this::report).toList());
        kernel.getIO().display.display(data);
    }

    /** What the grader gets for the failures of one check, which a loop may have repeated. */
    private Map<String, Object> report(List<Entry> repeats) {
        Entry first = repeats.get(0);
        List<String> texts = repeats.stream().limit(MOST_SHOWN).map(Entry::text).toList();
        return Map.of("calls", calls(first), "scored", first.scored(), "texts", texts);
    }

    /** Such as " in cell 1, line 2, called from cell 6, line 1"; empty if the kernel does not know. */
    private String where(List<StackTraceElement> frames) {
        String place = frames.isEmpty() ? "" : place(frames.get(0));
        if (place.isEmpty()) return "";
        String caller = place(frames.stream()
                .filter(frame -> frame.getMethodName().startsWith(TOP_LEVEL))
                .findFirst()
                .orElse(frames.get(frames.size() - 1)));
        return " in " + place + (caller.isEmpty() || caller.equals(place) ? "" : ", called from " + caller);
    }

    private List<Map<String, String>> calls(Entry check) {
        return check.frames().stream()
                .map(frame -> Map.of("place", place(frame), "method", method(frame)))
                .toList();
    }

    /** The name by which code calls the method of a frame; a constructor has that of its class. */
    private static String method(StackTraceElement frame) {
        String type = frame.getClassName();
        return frame.getMethodName().equals("<init>")
                ? type.substring(type.lastIndexOf('$') + 1)
                : frame.getMethodName();
    }

    /** Such as "cell 3, line 2"; empty if the kernel does not know. */
    @SuppressWarnings("unchecked") // as this toolkit's kernel declares it
    private String place(StackTraceElement frame) {
        if (!(kernel instanceof Function)) return "";
        return places.computeIfAbsent(frame, (Function<StackTraceElement, String>) kernel);
    }
}
