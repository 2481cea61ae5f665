package grapevine.machine.engines;

import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Bounds the code that PyTorch generates for matrix products. It keeps some 20 kB for each shape and thread, and frees
 * them only when the thread ends. So a thread with too many shapes leaves the products to a new one.
 */
public final class ProductCache {
    private static final int MOST = 4096; // shapes; a convolutional network with batches of all sizes has fewer
    private static final int HASH_BITS = 17, IDLE_SECONDS = 60;
    private static final ThreadLocal<ProductCache> OWN = ThreadLocal.withInitial(ProductCache::new);

    private final BitSet hashes = new BitSet();
    private int shapes;
    private ExecutorService deputy; // null until it is needed

    private ProductCache() {}

    /** Notes that this thread multiplies in the shape with this key. */
    public static void note(long key) {
        ProductCache cache = OWN.get();
        int hash = (int) (key >>> (Long.SIZE - HASH_BITS));
        if (cache.hashes.get(hash)) return;
        cache.hashes.set(hash);
        cache.shapes++;
    }

    /** A key with one more number of a shape. */
    public static long key(long key, long number) {
        long mixed = (key + number) * 0x9E37_79B9_7F4A_7C15L;
        return mixed ^ (mixed >>> Integer.SIZE);
    }

    /** Whether this thread should end, or at least multiply no more. */
    public static boolean full() {
        return OWN.get().shapes > MOST;
    }

    /** Does the work on this thread, or on a deputy if this one is full. The work itself must heed an interrupt. */
    public static void withRoom(Runnable work) {
        if (full()) OWN.get().delegate(work);
        else work.run();
    }

    private void delegate(Runnable work) {
        if (deputy == null)
            deputy = new ThreadPoolExecutor(
                    0, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), ProductCache::thread);
        ExecutorService present = deputy;
        Thread caller = Thread.currentThread();
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        present.execute(() -> {
            Throwable failed = failureOf(work);
            if (full()) present.shutdown();
            failure.complete(failed);
            LockSupport.unpark(caller);
        });
        while (!failure.isDone()) LockSupport.park(); // unlike join, it leaves an interrupt for the work to see
        if (present.isShutdown()) deputy = null;
        if (failure.join() instanceof Error error) throw error;
        if (failure.join() instanceof RuntimeException failed) throw failed;
    }

    /** Null if the work succeeds. */
    private static Throwable failureOf(Runnable work) {
        try {
            work.run();
            return null;
        } catch (RuntimeException | Error failed) {
            return failed;
        }
    }

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "grapevine-products");
        thread.setDaemon(true);
        return thread;
    }
}
