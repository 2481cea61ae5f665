package grapevine.kernel.internal.jshell;

import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks Java to collect the garbage that cells leave behind.
 *
 * <p>Java collects when its heap is full, and gives memory back only then. A notebook that used a few large objects for
 * a moment would keep their memory for hours, and the heap does not see native memory behind small objects, such as the
 * arrays of an engine. So this class asks for a collection when no cell has run for a while, and before a statement if
 * earlier ones have left a lot behind. With {@code -XX:+ExplicitGCInvokesConcurrent} this takes milliseconds.
 *
 * <p>It also keeps a reserve of memory: if the user's variables have filled the heap, there would be no room to compile
 * the cell that clears them.
 */
public final class Housekeeper {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private static final long IDLE_MILLIS = 1000;
    private static final long MUCH = 80 << 20;
    private static final int RESERVE = 24 << 20;

    private final AtomicLong begun = new AtomicLong();
    private long ended;
    private long seen;
    private Thread thread;
    private volatile boolean running;
    private volatile byte[] reserve = new byte[RESERVE];
    private volatile long kept;

    /** Begins a statement, after a collection if earlier ones have left a lot behind. */
    public void begins() {
        running = true;
        if (begun.incrementAndGet() == 1) kept = used(); // no statement has left anything yet
        if (grown()) {
            System.gc();
            kept = used();
        }
        restoreReserve(used()); // the statement may fill the heap again before the kernel was ever idle
    }

    /** Ends a statement; if no other follows for a while, garbage is collected. */
    public synchronized void ended() {
        running = false;
        ended++;
        notifyAll();
        if (thread == null)
            thread = Thread.ofPlatform().daemon().name("housekeeper").start(this::work);
    }

    /** Gives up the reserve, so that the next cell has room to clear the variables that may have filled the heap. */
    public void outOfMemory() {
        reserve = null;
    }

    private void work() {
        while (true) {
            try {
                awaitQuiet();
                if (!running) tidy();
            } catch (OutOfMemoryError e) {
                Thread.yield(); // there is no room for a reserve; an existing one is left to the cell
            } catch (InterruptedException e) {
                LOG.warn("memory is no longer tidied up");
                return;
            }
        }
    }

    /** Waits until a statement has ended and no other for a while. It allocates nothing, as the heap may be full. */
    private synchronized void awaitQuiet() throws InterruptedException {
        while (ended == seen) wait();
        while (ended != seen) {
            seen = ended;
            wait(IDLE_MILLIS);
        }
    }

    /** Collects garbage; if a cell began meanwhile, what it uses does not count as left behind. */
    private void tidy() {
        long before = begun.get();
        System.gc();
        long used = used();
        if (before == begun.get()) kept = used;
        restoreReserve(used);
    }

    private void restoreReserve(long used) {
        if (reserve == null && Runtime.getRuntime().maxMemory() - used > 4 * RESERVE) reserve = new byte[RESERVE];
    }

    /** Whether the heap has grown a lot, and by half at least: a large one should not be searched again and again. */
    private boolean grown() {
        return used() - kept > Math.max(MUCH, kept / 2);
    }

    private static long used() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
