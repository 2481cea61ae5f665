package grapevine.base.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Refuses a path before the work whose result could not be written there. */
public final class WritablePlace {
    private WritablePlace() {}

    /** Rejects a file that cannot be replaced or made, together with its folders. It leaves nothing behind. */
    public static void require(String call, Path file) {
        try {
            if (FileAccess.isReadOnly(file)) throw new IOException("it is read-only");
            Path nearest = WholeFile.end(file.toAbsolutePath()).getParent();
            while (!Files.exists(nearest, LinkOption.NOFOLLOW_LINKS)) nearest = nearest.getParent();
            if (!Files.isDirectory(nearest)) throw new IOException(nearest + " is not a folder");
            Files.delete(Files.createTempFile(nearest, ".", ".part")); // rights do not tell of a read-only disk
        } catch (IOException e) {
            throw new UncheckedIOException(
                    call + " needs a place that can be written, got " + file + ": "
                            + (e.getClass() == IOException.class ? e.getMessage() : e),
                    e);
        }
    }
}
