package grapevine.kernel.internal.jshell;

import java.util.ArrayDeque;
import java.util.Queue;

/** A thread and the tasks that wait for it. Waiting allocates nothing, since tasks may have filled the heap. */
public final class Lane {
    public static final Runnable END = () -> {};

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    public final Thread thread = Thread.ofPlatform().daemon().name("cells").start(this::work);

    /** Adds a task behind all others. Tasks must catch what they throw. */
    public synchronized void add(Runnable task) {
        tasks.add(task);
        notifyAll();
    }

    private void work() {
        while (runNext()) {}
    }

    /**
     * Runs one task, in a separate method: a local variable in the loop would keep its results during the next wait.
     */
    private boolean runNext() {
        Runnable task = take();
        task.run();
        return task != END;
    }

    private synchronized Runnable take() {
        while (true) {
            Thread.interrupted(); // clears an interrupt left over from the code before
            try {
                while (tasks.isEmpty()) wait();
                return tasks.remove();
            } catch (InterruptedException | OutOfMemoryError e) {
                // interrupted while nothing runs, so there is nothing to end; the exception itself may need memory
            }
        }
    }
}
