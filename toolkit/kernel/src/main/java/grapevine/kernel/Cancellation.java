package grapevine.kernel;

import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.invoke.MutableCallSite;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.locks.LockSupport;

/**
 * Stops the code of a cell from outside, on all threads that work for the cell.
 *
 * <p>{@link Weaver} inserts checks into the cells, which call this class again and again. Until something is cancelled,
 * a check runs no code at all. {@link #cancel} makes it throw; the virtual machine then discards the code that it had
 * compiled on the assumption that checks do nothing.
 *
 * <p>The threads that work for a cell are its own, those that it started, and the common pool of parallel streams. Each
 * gets an error at its next check. It may then run on for a while, so that finally blocks can do their work; after that
 * every check throws, which also ends code that catches everything.
 *
 * <p>Public only for the classes of cells.
 */
public final class Cancellation {

    /** How much processor time a thread may use to clean up; wall time would also pass while others compute. */
    private static final long CLEANUP_NANOS = 50_000_000;

    /** How long cleaning up may take in all: code that catches everything and then waits uses no processor time. */
    private static final long CLEANUP_WAITING_NANOS = UserThread.GRACE.toNanos() / 2;

    /** How long the threads of a cancelled cell have to reach a check before the next cell begins. */
    private static final long ASKING_NANOS = 100_000_000;

    /** How long the next cell waits, at most, for tasks of a parallel stream that had not started. */
    private static final long LATECOMERS_NANOS = 2_000_000_000L;

    private static final MethodHandle GO_ON = MethodHandles.empty(MethodType.methodType(void.class));

    private final MutableCallSite site = new MutableCallSite(GO_ON);
    private final MethodHandle stop = stopper();
    private final Map<Thread, Cleanup> cleanups = new ConcurrentHashMap<>();
    private volatile Thread cell;
    private volatile long firstOwn;
    private volatile long cancelledAt;

    Cancellation() {}

    /** Links the checks of a cell to what they do; called by the virtual machine. */
    public static CallSite site(Lookup cell, String question, MethodType type) {
        return ((CellClasses.Loader) cell.lookupClass().getClassLoader()).cancellation.site;
    }

    /** Begins a cell: threads that are started from now on work for it. */
    synchronized void begin(Thread cell) {
        if (site.getTarget() != GO_ON) {
            while (!allHaveAsked()) LockSupport.parkNanos(ASKING_NANOS / 100);
            answer(GO_ON);
            cleanups.clear();
        }
        this.cell = cell;
        firstOwn = new Thread().threadId();
    }

    /** Throws {@link Cancelled} on every thread that works for the cell, at its next check. */
    synchronized void cancel() {
        cancelledAt = System.nanoTime();
        if (site.getTarget() == GO_ON) answer(stop);
    }

    private boolean allHaveAsked() {
        long waited = System.nanoTime() - cancelledAt;
        return waited > LATECOMERS_NANOS
                || waited > ASKING_NANOS && ForkJoinPool.commonPool().isQuiescent();
    }

    private void answer(MethodHandle answer) {
        site.setTarget(answer);
        MutableCallSite.syncAll(new MutableCallSite[] {site});
    }

    private MethodHandle stopper() {
        try {
            return MethodHandles.lookup().bind(this, "stop", MethodType.methodType(void.class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Bug: the method that stops cells cannot be found", e);
        }
    }

    @SuppressWarnings("unused") // called by the checks of a cancelled cell
    private void stop() {
        Thread asking = Thread.currentThread();
        if (!worksForCell(asking)) return;
        Cleanup before = cleanups.putIfAbsent(asking, new Cleanup(System.nanoTime(), processorNanos()));
        if (before == null || before.isOver()) throw new Cancelled();
    }

    private static long processorNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /** The wall and processor time at which a thread was told to end. */
    private record Cleanup(long since, long processorSince) {

        boolean isOver() {
            return processorNanos() - processorSince > CLEANUP_NANOS
                    || System.nanoTime() - since > TimeLimits.nanos(CLEANUP_WAITING_NANOS);
        }
    }

    private boolean worksForCell(Thread thread) {
        return thread == cell
                || thread.threadId() >= firstOwn
                || thread instanceof ForkJoinWorkerThread worker && worker.getPool() == ForkJoinPool.commonPool();
    }

    /** Ends the code of a cancelled cell; an error, so that code that catches exceptions does not catch it. */
    static final class Cancelled extends Error {
        private static final long serialVersionUID = 1;

        private Cancelled() {
            super("the cell was interrupted");
        }
    }
}
