package grapevine.base;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * The checks that have failed in the running cell. A check is a value and throws nothing, so one that is not a cell's
 * result would go unnoticed. Nothing is recorded unless a kernel listens.
 */
public final class FailedChecks {
    private static final String CELL_CLASSES = "REPL."; // JShell's package

    private static final IdentityHashMap<Object, Entry> ENTRIES = new IdentityHashMap<>();
    private static Runnable listener;
    private static boolean announced;
    private static long made;

    private FailedChecks() {}

    /**
     * A failed check.
     *
     * @param number orders the checks by time
     * @param text what to tell the student
     * @param frames the code of cells that led to the check, innermost first, without repetitions
     * @param shown whether the check was turned into text
     * @param scored whether the cell computes its points from the check, and so may earn a part of them
     */
    public record Entry(long number, String text, List<StackTraceElement> frames, boolean shown, boolean scored) {}

    /** Starts recording. The listener runs at the first failure after each {@link #take}. */
    public static synchronized void listen(Runnable onFirstFailure) {
        listener = onFirstFailure;
    }

    /** Records a check that has just failed. */
    public static void add(Object check, String text) {
        add(check, text, false, false);
    }

    /** Records that a failed check was shown and that the cell computes its points from it. */
    public static void addScored(Object check, String text) {
        add(check, text, true, true);
    }

    private static synchronized void add(Object check, String text, boolean shown, boolean scored) {
        if (listener == null) return;
        List<StackTraceElement> frames = StackWalker.getInstance()
                .walk(stack -> stack.filter(f -> f.getClassName().startsWith(CELL_CLASSES))
                        .map(StackWalker.StackFrame::toStackTraceElement)
                        .distinct()
                        .toList());
        ENTRIES.put(check, new Entry(made++, text, frames, shown, scored));
        if (announced) return;
        announced = true;
        listener.run();
    }

    /** Notes that a check need not be shown again; false if it is not recorded. */
    public static synchronized boolean markShown(Object check) {
        return ENTRIES.computeIfPresent(
                        check, (key, e) -> new Entry(e.number(), e.text(), e.frames(), true, e.scored()))
                != null;
    }

    /** Forgets a check whose result the cell uses in another way, unless it was scored. */
    public static synchronized void remove(Object check) {
        ENTRIES.computeIfPresent(check, (key, entry) -> entry.scored() ? entry : null);
    }

    /** Returns the failures since the last call, in their order, and forgets them. */
    public static synchronized List<Entry> take() {
        List<Entry> entries = ENTRIES.values().stream()
                .sorted(Comparator.comparingLong(Entry::number))
                .toList();
        ENTRIES.clear();
        announced = false;
        return entries;
    }
}
