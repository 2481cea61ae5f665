package grapevine.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import grapevine.base.internal.files.HeldFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Windows refuses to replace a file that another program has open. */
class WholeFileTest {
    @TempDir
    private Path folder;

    private int attempts;

    private Path replace(int refusals, IOException refusal) throws IOException {
        Path file = Files.writeString(folder.resolve("figure.pdf"), "old");
        WholeFile.write(file, beside -> Files.writeString(beside, "new"), (from, to) -> {
            if (attempts++ < refusals) throw refusal;
            Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
        });
        return file;
    }

    @Test
    void aFileThatIsHeldForAMomentIsReplacedEvenAfterAnInterrupt() throws IOException {
        Thread.currentThread().interrupt();
        Path file;
        try {
            file = replace(2, new AccessDeniedException("held"));
        } finally {
            assertTrue(Thread.interrupted());
        }
        assertEquals("new", Files.readString(file));
    }

    @Test
    @Tag("slow")
    void aFileThatStaysOpenIsKeptAndTheErrorSaysWhy() throws IOException {
        assertEquals(
                "another program may have figure.pdf open, or it is write-protected. It is unchanged; close it there and try again",
                assertThrows(IOException.class, () -> replace(100, new AccessDeniedException("held")))
                        .toString());
        assertEquals("old", Files.readString(folder.resolve("figure.pdf")));
        assertArrayEquals(new String[] {"figure.pdf"}, folder.toFile().list());
    }

    @Test
    void otherFailuresAreNotTriedAgain() {
        assertThrows(NoSuchFileException.class, () -> replace(1, new NoSuchFileException("gone")));
    }

    @Test
    void aSharingViolationIsTriedAgainOnWindows() throws IOException {
        try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
            HeldFiles.retry(windows.getPath("h.csv"), () -> {
                if (attempts++ == 0) throw new FileSystemException("h.csv", null, "being used by another process");
            });
        }
        assertEquals(2, attempts);
    }
}
