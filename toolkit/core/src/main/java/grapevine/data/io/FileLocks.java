package grapevine.data.io;

import grapevine.base.Notice;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLockInterruptionException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** Lets one thread of one process at a time fill a cache or update a file. A lock ends with its process. */
public final class FileLocks {
    /** The operating system's locks belong to the process, so threads need their own. */
    private static final Map<Path, ReentrantLock> THREADS = new ConcurrentHashMap<>();

    private static final Set<Path> UNLOCKED = ConcurrentHashMap.newKeySet(); // files that were warned of

    private static final int PAUSE = 5, QUIET_PAUSES = 200; // milliseconds; a wait of up to a second needs no note

    private FileLocks() {}

    /** What is done under a lock. */
    public interface Work {
        void run() throws IOException;
    }

    /**
     * Waits for the lock, which creates its file and folder, and does the work.
     *
     * @param activity what a process that holds the lock does, such as "loads MNIST"
     */
    public static void hold(Path file, String activity, Work work) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (!Files.isDirectory(folder)) Files.createDirectories(folder);
        ReentrantLock thread =
                THREADS.computeIfAbsent(folder.toRealPath().resolve(file.getFileName()), any -> new ReentrantLock());
        if (thread.isHeldByCurrentThread()) {
            work.run();
            return;
        }
        try {
            thread.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        try (FileChannel process = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!isLockedSoon(process)) {
                Notice.WAITING_FOR_PROCESS.print("Waiting for another process that " + activity);
                process.lock();
            }
            work.run();
        } finally {
            thread.unlock();
        }
    }

    private static boolean isLockedSoon(FileChannel process) throws IOException {
        for (int pauses = 0; pauses < QUIET_PAUSES; pauses++) {
            if (process.tryLock() != null) return true;
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE));
            if (Thread.currentThread().isInterrupted()) throw new FileLockInterruptionException();
        }
        return false;
    }

    /** Whether an interrupt ended the wait for a lock. */
    public static boolean isInterruptedWait(IOException e) {
        return e instanceof FileLockInterruptionException || e instanceof InterruptedIOException;
    }

    /** Does work during which no {@link #update} replaces a file. It makes no lock for a file that has none. */
    public static void whileUnchanged(Path file, Work work) throws IOException {
        if (Files.isRegularFile(file) && Files.isWritable(lockOf(file.toRealPath()))) update(file, work);
        else work.run();
    }

    private static Path lockOf(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".lock");
    }

    /**
     * Does work that reads a file and then replaces it, under the lock {@code .NAME.lock} beside it. An interrupt from
     * before does not prevent that. If the system gives no lock, the work is done without one, with a warning.
     */
    public static void update(Path file, Work work) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            work.run(); // it refuses folders and devices, which get no lock beside them
            return;
        }
        Path target = Files.exists(file) ? file.toRealPath() : file;
        boolean interrupted = Thread.interrupted();
        boolean[] locked = {false};
        try {
            hold(lockOf(target), "writes " + file, () -> {
                locked[0] = true;
                work.run();
            });
        } catch (IOException e) {
            if (locked[0] || Thread.currentThread().isInterrupted()) throw e;
            work.run();
            if (UNLOCKED.add(target))
                Notice.NO_LOCK.print(
                        file + " was written without a lock (" + e + "); let only one process at a time use it");
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }
}
