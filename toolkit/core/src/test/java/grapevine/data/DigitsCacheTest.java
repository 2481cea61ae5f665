package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DigitsCacheTest {
    private static final String DRAWN = new Digits().draw().checksum();

    @TempDir
    Path folder;

    @Test
    void theSecondLoadReadsWhatTheFirstHasDrawn() throws IOException {
        DigitsCache cache = new DigitsCache(folder.resolve("new/digits"));
        assertEquals(DRAWN, cache.load().checksum());
        Files.setLastModifiedTime(cache.file(), FileTime.fromMillis(0));
        assertEquals(DRAWN, cache.load().checksum());
        assertEquals(0, Files.getLastModifiedTime(cache.file()).toMillis(), "drawn again: is CHECKSUM out of date?");
    }

    @Test
    void anEmptyFileAndOneWithAWrongBitAreReplaced() throws IOException {
        DigitsCache cache = new DigitsCache(Files.createFile(folder.resolve("digits")));
        assertEquals(DRAWN, cache.load().checksum());
        byte[] shades = Files.readAllBytes(cache.file());
        shades[shades.length - 1] ^= 1;
        Files.write(cache.file(), shades);
        assertEquals(DRAWN, cache.load().checksum());
        assertTrue(cache.read().isPresent());
    }

    @Test
    void theDigitsAreDrawnWhereNothingCanBeWritten() throws IOException {
        Path noFolder = Files.createFile(folder.resolve("file"));
        assertEquals(DRAWN, new DigitsCache(noFolder.resolve("digits")).load().checksum());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs symbolic links")
    void theTargetOfALinkIsNotOverwritten() throws IOException {
        Path thesis = Files.createFile(folder.resolve("thesis"));
        new DigitsCache(Files.createSymbolicLink(folder.resolve("digits"), thesis)).load();
        assertEquals(0, Files.size(thesis));
    }

    @Test
    void aReadOnlyLoadLeavesNoFile() {
        DataFolder.readOnly(new DigitsCache(folder.resolve("digits"))::load);
        assertEquals(0, folder.toFile().list().length);
    }

    @Test
    void anInterruptLeavesNoFile() {
        Thread.currentThread().interrupt();
        try {
            assertThrows(CancellationException.class, new DigitsCache(folder.resolve("digits"))::load);
        } finally {
            assertTrue(Thread.interrupted());
        }
        assertEquals(0, folder.toFile().list().length);
    }
}
