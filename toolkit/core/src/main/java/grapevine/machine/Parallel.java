package grapevine.machine;

import ai.djl.pytorch.jni.JniUtils;
import java.util.function.IntConsumer;

/**
 * How jobs that call an engine share the processors. PyTorch computes on the calling thread, so each worker runs a job
 * with single-threaded operators. MXNet only queues the calls and computes on threads of its own, so one calling thread
 * is enough.
 */
public final class Parallel {
    private static final long LARGE = 1 << 22; // numbers, with which one thread would take up to twice as long

    private Parallel() {}

    /** Whether jobs of this engine run at the same time. They then share one random number generator. */
    public static boolean concurrent(String engine) {
        return engine.equals("PyTorch");
    }

    /** Runs the jobs 0, ..., jobs - 1 of an engine, each once; see {@link Workers#each}. */
    public static void each(String engine, int jobs, IntConsumer job) {
        if (concurrent(engine)) onWorkers(jobs, Workers.number(), job);
        else for (int k = 0; k < jobs; k++) job.accept(k);
    }

    /** The same for short jobs that call nothing of PyTorch but {@link Blas}. */
    public static void eachWithBlas(int jobs, IntConsumer job) {
        keepingThreads(() -> SpinningWorkers.each(jobs, k -> {
            oneThread();
            job.accept(k);
        }));
    }

    /** Runs them one after the other, on the same kind of thread, so results are the same to the last bit. */
    public static void inOrder(String engine, int jobs, IntConsumer job) {
        if (concurrent(engine)) onWorkers(jobs, 1, job);
        else each(engine, jobs, job);
    }

    /**
     * Runs work on arrays with this many numbers. Operators get one thread each unless the arrays are large: threads
     * that share an operation wait for the slowest, which another process may have interrupted.
     */
    public static void alone(String engine, long numbers, Runnable work) {
        Runnable end = beginAlone(engine, numbers);
        try {
            work.run();
        } finally {
            end.run();
        }
    }

    /** Sets the threads as {@link #alone} does, until the returned action is run. */
    public static Runnable beginAlone(String engine, long numbers) {
        if (!concurrent(engine) || numbers >= LARGE) return () -> {};
        int threads = JniUtils.getNumThreads();
        oneThread();
        return () -> JniUtils.setNumThreads(threads);
    }

    private static void onWorkers(int jobs, int workers, IntConsumer job) {
        keepingThreads(() -> Workers.each(jobs, workers, k -> {
            oneThread();
            job.accept(k);
        }));
    }

    /** Setting the number also empties this thread's cache of oneDNN's convolutions. */
    private static void oneThread() {
        if (JniUtils.getNumThreads() != 1) JniUtils.setNumThreads(1);
    }

    /** PyTorch makes one thread's setting the default of all later threads, so this restores the old one. */
    private static void keepingThreads(Runnable work) {
        int threads = JniUtils.getNumThreads();
        try {
            work.run();
        } finally {
            JniUtils.setNumThreads(threads);
        }
    }
}
