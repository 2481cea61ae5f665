package grapevine.base.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Renames, replaces and deletes files. Windows refuses this while another program has the file open. Virus scanners
 * and backups let go of it soon, so a refused change is tried again for about a second.
 */
public final class HeldFiles {
    private static final long FIRST_PAUSE = 10, LAST_PAUSE = 640; // milliseconds; each is twice the one before

    private HeldFiles() {}

    /** A change that does nothing if it fails. */
    public interface Change {
        void make() throws IOException;
    }

    /** It reads as a sentence within other messages. */
    private static final class StillHeld extends IOException {
        private static final long serialVersionUID = 1;

        StillHeld(Path file, FileSystemException refusal) {
            super(
                    "another program may have " + file.getFileName()
                            + " open, or it is write-protected. It is unchanged; close it there and try again",
                    refusal);
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // callers print the exception, and its class tells users nothing
        public String toString() {
            return getMessage();
        }
    }

    /** As {@link Files#move}. */
    public static void move(Path from, Path to, CopyOption... options) throws IOException {
        retry(Files.exists(to) ? to : from, () -> Files.move(from, to, options));
    }

    /** As {@link Files#deleteIfExists}. */
    public static void delete(Path file) throws IOException {
        retry(file, () -> Files.deleteIfExists(file));
    }

    /** Makes a change to a file. An interrupt does not end the attempts, since interrupted sweeps save their runs. */
    public static void retry(Path file, Change change) throws IOException {
        for (long pause = FIRST_PAUSE; ; pause *= 2) {
            try {
                change.make();
                return;
            } catch (FileSystemException refusal) {
                if (!mayBeHeld(file, refusal)) throw refusal;
                if (pause > LAST_PAUSE) throw new StillHeld(file, refusal);
            }
            boolean interrupted = Thread.interrupted();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause));
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    /** Windows reports denied access or a sharing violation, for which Java has no class of its own. */
    private static boolean mayBeHeld(Path file, FileSystemException refusal) {
        boolean windows = file.getFileSystem().getSeparator().equals("\\");
        return refusal instanceof AccessDeniedException || (windows && refusal.getClass() == FileSystemException.class);
    }
}
