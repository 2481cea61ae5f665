package grapevine.kernel;

import grapevine.kernel.internal.jshell.Lane;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/**
 * The thread on which the user's code runs. All cells share it, so a thread-local set in one is there in the next.
 *
 * <p>An interrupt sets the thread's interrupt flag, which ends waiting, and cancels the cell, which ends the cell's own
 * code within milliseconds. Some library code reacts to neither. After {@link #GRACE} the thread is left behind, since
 * Java cannot stop it, and the next cell gets a new one.
 */
final class UserThread {

    /** How long interrupted code has to end by itself. */
    static final Duration GRACE = Duration.ofSeconds(1);

    /** How long an interrupted thread may go on initialising a class. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final long LOOK_MILLIS = 20;
    private static final long REMINDER_NANOS = 50_000_000;

    /** Code gets so many interrupts before it is stopped, since the whole process may pause for its time of grace. */
    private static final int FEWEST_INTERRUPTS = 4;

    private final Duration timeout;
    private final Cancellation cancellation;
    private Lane lane;
    private boolean started;
    private boolean undelivered;
    private boolean cellInterrupted;
    private boolean timedOut;
    private long interruptedAt;
    private long remindedAt;
    private int interrupts;
    private long graceFrom;
    private BooleanSupplier obsolete = () -> false;
    private volatile Runnable meanwhile = () -> {};
    private volatile ClassLoader loader = ClassLoader.getSystemClassLoader();

    /**
     * @param timeout how long one statement may run; zero for no limit
     * @param cancellation ends the code of cells
     */
    UserThread(Duration timeout, Cancellation cancellation) {
        this.timeout = timeout;
        this.cancellation = cancellation;
    }

    /** The context class loader of the code that runs here. */
    void loader(ClassLoader loader) {
        this.loader = loader;
    }

    /** Does this every few milliseconds on the thread that waits for a cell. */
    void meanwhile(Runnable task) {
        meanwhile = task;
    }

    /** Begins a cell and forgets any interrupt of the last one. */
    synchronized void begin() {
        if (isCurrent()) return;
        undelivered = false;
        cellInterrupted = false;
        timedOut = false;
        obsolete = () -> false;
        cancellation.begin(lane().thread);
    }

    /** Whether the running cell was interrupted. */
    synchronized boolean interrupted() {
        return cellInterrupted;
    }

    /** Whether the cell was interrupted because a statement took too long. */
    synchronized boolean timedOut() {
        return timedOut;
    }

    /** Interrupts the running cell; does nothing between cells. */
    synchronized void interrupt() {
        cellInterrupted = true;
        undelivered = true;
        deliver();
    }

    /**
     * Runs a part of the running code, and interrupts only that part once it is obsolete. What the part throws then is
     * dropped. Its thread is never left behind for this, since nobody has asked for that.
     *
     * @param condition is asked on the thread that waits for the code
     */
    void runUntil(BooleanSupplier condition, Runnable part) {
        BooleanSupplier outer = watch(condition);
        try {
            part.run();
        } catch (RuntimeException | Error failure) {
            if (!isAbandoned()) throw failure;
        } finally {
            resume(outer);
        }
    }

    /** A part within another one is left to that one's condition too, which is asked again afterwards. */
    private synchronized BooleanSupplier watch(BooleanSupplier condition) {
        BooleanSupplier outer = obsolete;
        if (isCurrent()) obsolete = () -> outer.getAsBoolean() || condition.getAsBoolean();
        return outer;
    }

    private synchronized void abandonIfObsolete() {
        if (interruptedAt != 0 || !obsolete.getAsBoolean()) return;
        undelivered = true;
        deliver();
    }

    private synchronized boolean isAbandoned() {
        return isCurrent() && interruptedAt != 0 && !cellInterrupted;
    }

    private synchronized void resume(BooleanSupplier outer) {
        if (isCurrent()) obsolete = outer;
        if (!isAbandoned()) return;
        interruptedAt = 0;
        interrupts = 0;
        Thread.interrupted();
        cancellation.begin(lane.thread);
    }

    /** Passes an interrupt on; one that comes while a statement is compiled has to wait until it runs. */
    private synchronized void deliver() {
        if (!undelivered || !started) return;
        undelivered = false;
        remindedAt = System.nanoTime();
        if (interruptedAt == 0) interruptedAt = graceFrom = remindedAt;
        interrupts++;
        lane.thread.interrupt();
        cancellation.cancel();
    }

    private synchronized void start() {
        started = true;
        deliver();
    }

    /**
     * Runs the code on the user's thread and waits for it.
     *
     * @throws Stopped if the code was left behind after an interrupt
     * @throws Throwable what the code throws
     */
    <T> T call(Callable<T> code) throws Throwable {
        if (isCurrent()) return code.call(); // a cell that evaluates code
        Outcome<T> outcome = new Outcome<>();
        enter(() -> run(code, outcome));
        try {
            return await(outcome);
        } finally {
            leave();
        }
    }

    /** Whether this is the thread on which the user's code runs. */
    synchronized boolean isCurrent() {
        return lane != null && lane.thread == Thread.currentThread();
    }

    private synchronized void enter(Runnable task) {
        lane().thread.setContextClassLoader(loader);
        interruptedAt = 0;
        interrupts = 0;
        lane.add(task);
    }

    private synchronized Lane lane() {
        if (lane == null) lane = new Lane();
        return lane;
    }

    private synchronized void leave() {
        started = false;
    }

    private <T> void run(Callable<T> code, Outcome<T> outcome) {
        try {
            start();
            outcome.returned(code.call());
        } catch (Throwable e) {
            outcome.threw(e);
        }
    }

    private <T> T await(Outcome<T> outcome) throws Throwable {
        long start = System.nanoTime();
        while (!outcome.known(LOOK_MILLIS)) if (mustStop(start)) return stop(outcome);
        return outcome.get();
    }

    private boolean mustStop(long start) {
        try {
            if (!timeout.isZero() && age(start) > timeout.toNanos()) expire();
            if (overdue()) return true;
            remind();
            meanwhile.run();
            abandonIfObsolete();
        } catch (OutOfMemoryError e) {
            Thread.yield(); // the cell has filled the heap and gets this error itself
        }
        return false;
    }

    private synchronized void expire() {
        timedOut = true;
        interrupt();
    }

    /** Whether the code must be stopped; after it has initialised a class, it gets another full grace period. */
    private synchronized boolean overdue() {
        if (!cellInterrupted) return false;
        if (interrupts < FEWEST_INTERRUPTS || age(graceFrom) < TimeLimits.nanos(GRACE.toNanos())) return false;
        boolean initialises = initialises(lane.thread.getStackTrace());
        if (initialises) graceFrom = System.nanoTime();
        return !initialises || age(interruptedAt) > PATIENCE.toNanos();
    }

    /** Interrupts again, since some libraries swallow an interrupt and go on. */
    private synchronized void remind() {
        if (interruptedAt == 0 || age(remindedAt) < REMINDER_NANOS) return;
        interrupts++;
        remindedAt = System.nanoTime();
        lane.thread.interrupt();
    }

    private static boolean initialises(StackTraceElement[] stack) {
        return Arrays.stream(stack).anyMatch(frame -> frame.getMethodName().equals("<clinit>"));
    }

    private <T> T stop(Outcome<T> outcome) throws Throwable {
        Thread thread = retire();
        StackTraceElement[] place = thread.getStackTrace();
        if (outcome.isKnown()) return outcome.get();
        throw new Stopped(place);
    }

    /** Gives up the thread: one that had to be stopped is never used again, even if its code has just ended. */
    private synchronized Thread retire() {
        Thread thread = lane.thread;
        lane.add(Lane.END);
        lane = null;
        started = false; // a second interrupt would reach no one
        return thread;
    }

    private static long age(long since) {
        return System.nanoTime() - since;
    }

    /** The result of code. Storing it and waiting for it allocate nothing, since the code may have filled the heap. */
    private static final class Outcome<T> {
        private boolean known;
        private T value;
        private Throwable thrown;

        synchronized void returned(T result) {
            value = result;
            known = true;
            notifyAll();
        }

        synchronized void threw(Throwable error) {
            thrown = error;
            known = true;
            notifyAll();
        }

        /** Whether the result is known, after waiting for at most this time. */
        synchronized boolean known(long millis) throws InterruptedException {
            if (!known) wait(millis);
            return known;
        }

        synchronized boolean isKnown() {
            return known;
        }

        synchronized T get() throws Throwable {
            if (thrown != null) throw thrown;
            return value;
        }
    }

    /** Thrown for code that did not end by itself. */
    static final class Stopped extends Exception {
        private static final long serialVersionUID = 1;

        Stopped(StackTraceElement[] place) {
            super("the code could not be stopped and runs on in the background");
            setStackTrace(place);
        }
    }
}
