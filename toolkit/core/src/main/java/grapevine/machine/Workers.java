package grapevine.machine;

import grapevine.machine.engines.DenormalMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Threads that share independent jobs, one per processor. Which thread runs which job is random, so each job writes to
 * its own place and its result depends only on its number. The number of threads then changes nothing but the time.
 *
 * <p>The system property {@code grapevine.threads} sets the number of threads; the default is the number of processors.
 */
public final class Workers {
    private static final String NAME = "grapevine-worker";
    private static final ExecutorService POOL = Executors.newCachedThreadPool(Workers::thread);

    private Workers() {}

    static Thread thread(Runnable work) {
        Runnable settled = () -> {
            settle();
            work.run();
        };
        Thread thread = new Thread(settled, NAME);
        thread.setDaemon(true);
        return thread;
    }

    /** If this fails, threads are slower now and then, nothing else. */
    private static void settle() {
        try {
            DenormalMode.flush();
        } catch (RuntimeException | LinkageError unavailable) {
            System.getLogger(Workers.class.getName()).log(System.Logger.Level.DEBUG, "denormals stay", unavailable);
        }
    }

    /** The same as {@link #each} on all threads, for jobs of less than a millisecond that call no engine. A worker does them alone. */
    public static void eachShort(int jobs, IntConsumer job) {
        if (Thread.currentThread().getName().equals(NAME))
            DenormalMode.flushed(() -> {
                for (int k = 0; k < jobs; k++) job.accept(k);
            });
        else SpinningWorkers.each(jobs, job);
    }

    /** The number of threads, >= 1. */
    public static int number() {
        int processors = Runtime.getRuntime().availableProcessors();
        return Math.max(1, Integer.getInteger("grapevine.threads", processors));
    }

    /**
     * Runs the jobs 0, ..., jobs - 1, each once, and returns when all threads have finished. If the calling thread is
     * interrupted, running jobs finish, no new ones start, and the thread stays interrupted.
     *
     * @param threads how many run at once; a single thread runs the jobs in order
     * @throws CancellationException if jobs were skipped because of an interrupt
     * @throws RuntimeException or Error of the first job that failed; no new jobs start after it
     */
    public static void each(int jobs, int threads, IntConsumer job) {
        if (jobs > 0 && Thread.currentThread().isInterrupted()) throw new CancellationException();
        AtomicInteger next = new AtomicInteger();
        Runnable work = () -> {
            try {
                for (int k = next.getAndIncrement(); k < jobs; k = next.getAndIncrement()) job.accept(k);
            } catch (RuntimeException | Error failed) {
                next.set(jobs);
                throw failed;
            }
        };
        List<Future<?>> working = new ArrayList<>();
        try {
            for (int k = Math.min(threads, jobs); k > 0; k--) working.add(POOL.submit(work));
            await(working, next, jobs);
        } finally {
            next.set(jobs);
            working.forEach(Workers::linger);
        }
    }

    private static void await(List<Future<?>> working, AtomicInteger next, int jobs) {
        boolean interrupted = Thread.currentThread().isInterrupted(), leftOut = false;
        Throwable failure = null;
        for (int k = 0; k < working.size(); ) {
            if (interrupted) {
                leftOut |= next.getAndSet(jobs) < jobs;
                Thread.currentThread().interrupt(); // long jobs look at it
                linger(working.get(k));
            }
            try {
                working.get(k).get();
                k++;
            } catch (InterruptedException e) {
                interrupted = true;
            } catch (ExecutionException e) {
                if (failure == null) failure = e.getCause();
                k++;
            }
        }

        if (failure != null) failure.setStackTrace(both(failure.getStackTrace(), new Throwable().getStackTrace()));
        if (failure instanceof Error error) throw error;
        if (failure != null) throw (RuntimeException) failure;
        if (leftOut) throw new CancellationException();
    }

    /** The worker's stack trace, followed by the caller's. */
    private static StackTraceElement[] both(StackTraceElement[] worker, StackTraceElement... caller) {
        return Stream.concat(Arrays.stream(worker), Arrays.stream(caller)).toArray(StackTraceElement[]::new);
    }

    /**
     * Waits even if this thread is stopped: memory that workers still write to may be freed as soon as it continues.
     */
    private static void linger(Future<?> working) {
        while (!working.isDone()) Thread.onSpinWait();
    }
}
