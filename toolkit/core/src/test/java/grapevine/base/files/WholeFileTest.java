package grapevine.base.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "rw-r-----", "rwxrwxrwx"})
    @DisabledOnOs(OS.WINDOWS)
    void aFileKeepsItsPermissionsAlsoWhileItIsWritten(String mode) throws IOException {
        var permissions = PosixFilePermissions.fromString(mode);
        Path file = Files.setPosixFilePermissions(Files.writeString(folder.resolve("a.run"), "old"), permissions);
        WholeFile.write(file, beside -> {
            assertEquals(permissions, Files.getPosixFilePermissions(beside));
            Files.writeString(beside, "new");
        });
        assertEquals(permissions, Files.getPosixFilePermissions(file));

        new Journal(file).append("more");
        assertEquals(permissions, Files.getPosixFilePermissions(folder.resolve(".a.run.journal")));
    }

    @Test
    void aReadOnlyFileIsNotReplaced() throws IOException {
        Path file = Files.writeString(folder.resolve("a.run"), "old");
        assertTrue(file.toFile().setReadOnly());
        IOException refusal = assertThrows(
                IOException.class, () -> WholeFile.write(file, beside -> Files.writeString(beside, "new")));
        assertEquals("it is read-only", refusal.getMessage());
        assertEquals("old", Files.readString(file));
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
