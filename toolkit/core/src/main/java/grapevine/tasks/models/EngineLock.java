package grapevine.tasks.models;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** The lock that training and trained models share. */
public final class EngineLock {
    /** Guards the engine's random number generator, shared by all threads, and PyTorch's only gradient collector. */
    public static final ReentrantLock LOCK = new ReentrantLock();

    private EngineLock() {}

    /** Does work while other threads wait for the lock. */
    public static <T> T holding(Supplier<T> work) {
        LOCK.lock();
        try {
            return work.get();
        } finally {
            LOCK.unlock();
        }
    }
}
