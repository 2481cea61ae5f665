package grapevine.peers.internal.run;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Lets the plans of one key take turns, also across processes, so that no two spend the same room below a limit. */
final class KeyLock {
    private KeyLock() {}

    /** What is done during a turn. */
    interface Action {
        void run() throws IOException;
    }

    /** Waits for its turn. The threads of one process queue here, since a file lock belongs to the whole process. */
    static synchronized void holding(Path file, Action action) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.lock(); // until the channel is closed
            action.run();
        }
    }
}
