package grapevine.machine;

import grapevine.machine.engines.DenormalMode;
import grapevine.machine.engines.ProductCache;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/**
 * {@link Workers} for jobs so short that waking a processor would take as long, above all in a virtual machine. The
 * calling thread works too, and its helpers stay awake for a moment after their last job. A helper that comes late is not
 * waited for. Jobs must not depend on the settings of their thread, other than that denormal numbers are zero.
 *
 * <p>Each thread begins with the same share of the jobs at every call, whose memory may still be in its cache, and then
 * helps with the other shares.
 */
final class SpinningWorkers {
    private static final long AWAKE = 1_500_000; // nanoseconds, longer than the rest of a round

    private static final AtomicReference<Jobs> LATEST = new AtomicReference<>();
    private static final List<Thread> HELPERS = new ArrayList<>();

    private SpinningWorkers() {}

    /** As {@link Workers#each}, on {@link Workers#number} threads. */
    static void each(int number, IntConsumer job) {
        Jobs jobs = new Jobs(number, Math.min(number, Workers.number()) - 1, job);
        LATEST.set(jobs);
        try {
            wake(jobs.helpers);
            DenormalMode.flushed(() -> jobs.work(0));
        } finally {
            LATEST.compareAndSet(jobs, null);
            jobs.end();
        }
        jobs.requireDone();
    }

    private static synchronized void wake(int helpers) {
        for (int k = 0; k < helpers; k++) {
            int index = k;
            if (k == HELPERS.size()) {
                HELPERS.add(Workers.thread(() -> help(index)));
                HELPERS.get(k).start();
            }
            LockSupport.unpark(HELPERS.get(k));
        }
    }

    private static void help(int index) {
        for (long last = System.nanoTime(); !ProductCache.full(); ) {
            Thread.interrupted(); // only the caller's interrupt counts, and this one would end every park
            Jobs jobs = LATEST.get();
            if (jobs != null && index < jobs.helpers && jobs.work(index + 1)) last = System.nanoTime();
            else if (System.nanoTime() - last < AWAKE) yieldProcessor();
            else LockSupport.park();
        }
        replace(index);
    }

    private static synchronized void replace(int index) {
        HELPERS.set(index, Workers.thread(() -> help(index)));
        HELPERS.get(index).start();
    }

    @SuppressWarnings("ThreadPriorityCheck") // unlike a pure spin, it lets other processes run
    private static void yieldProcessor() {
        Thread.yield();
    }

    /** The jobs of one call. */
    private static final class Jobs {
        private final int number, helpers;
        private final IntConsumer job;
        private final Thread caller = Thread.currentThread();
        private final AtomicInteger next = new AtomicInteger(), ended = new AtomicInteger();
        private final AtomicIntegerArray taken; // of each thread's share
        private final AtomicReference<Throwable> failure = new AtomicReference<>();

        Jobs(int number, int helpers, IntConsumer job) {
            this.number = number;
            this.helpers = helpers;
            this.job = job;
            taken = new AtomicIntegerArray(Math.max(0, helpers) + 1);
        }

        /** Takes jobs until none is left or wanted; whether there was one. */
        boolean work(int thread) {
            boolean worked = false;
            while (next.get() < number && failure.get() == null && !caller.isInterrupted()) {
                if (next.getAndIncrement() >= number) break;
                worked = true;
                try {
                    job.accept(take(thread));
                } catch (RuntimeException | Error failed) {
                    failure.compareAndSet(null, failed);
                } finally {
                    ended.incrementAndGet();
                }
            }
            return worked;
        }

        /** A job that nobody has taken; {@code next} has made sure that there is one. */
        private int take(int thread) {
            for (int share = thread; ; share = (share + 1) % taken.length())
                if (taken.get(share) < start(share + 1) - start(share)) {
                    int k = start(share) + taken.getAndIncrement(share);
                    if (k < start(share + 1)) return k;
                }
        }

        private int start(int share) {
            return (int) ((long) number * share / taken.length());
        }

        /** Starts no more jobs, and waits for those that run: their memory may be freed as soon as the caller goes on. */
        void end() {
            int started = Math.min(number, next.getAndSet(number));
            while (ended.get() < started) yieldProcessor();
        }

        void requireDone() {
            if (failure.get() instanceof Error error) throw error;
            if (failure.get() instanceof RuntimeException failed) throw failed;
            if (ended.get() < number) throw new CancellationException();
        }
    }
}
