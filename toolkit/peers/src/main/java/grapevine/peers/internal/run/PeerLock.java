package grapevine.peers.internal.run;

import static grapevine.base.Records.require;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps a second process from running the same site of a plan, which would spend privacy that neither counts. */
public final class PeerLock implements AutoCloseable {
    /** Closing a second channel to a file would release this process's lock on it. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private FileChannel channel;

    /** Takes the lock, which ends with the process at the latest. */
    public PeerLock(PeerFiles files) {
        file = files.lock().toAbsolutePath().normalize();
        String running = "a peer needs its checkpoint for itself, got " + files.checkpoint()
                + " in use; this peer is running already";
        require(HELD.add(file), running);
        boolean locked = false;
        try {
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            locked = channel.tryLock() != null;
            require(locked, running);
        } catch (IOException e) {
            throw new UncheckedIOException("a peer needs to write beside its key, got " + file + ": " + e, e);
        } finally {
            if (!locked) close();
        }
    }

    @Override
    public void close() {
        try {
            if (channel != null) channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            HELD.remove(file);
        }
    }
}
