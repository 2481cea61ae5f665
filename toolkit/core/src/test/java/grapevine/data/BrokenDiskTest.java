package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.io.Reading;
import grapevine.data.io.Remote;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * A disk that does not give what is on it is not told as a damaged file. Linux has such a file: the memory of this process,
 * of which nothing lies at address 0.
 */
@EnabledOnOs(OS.LINUX)
class BrokenDiskTest {

    private static final Path BROKEN = Path.of("/proc/self/mem");

    @TempDir
    Path folder;

    @BeforeEach
    void open() {
        System.setProperty("grapevine.datasets", folder.toString());
    }

    @AfterEach
    void close() {
        System.clearProperty("grapevine.datasets");
    }

    @Test
    void aDataFileIsNotCalledDamaged() throws IOException {
        for (String name : new String[] {"data.csv.gz", "data.csv"}) {
            Path file = Files.createSymbolicLink(folder.resolve(name), BROKEN);
            String expected = "a data set needs the readable file " + file + ", got Input/output error";
            assertEquals(expected, fails(() -> Reading.bytes(file)));
            assertEquals(expected, fails(() -> Reading.lines(file)));
        }
    }

    @Test
    void anArchiveIsNotCalledDamaged() throws IOException {
        Files.createDirectory(folder.resolve("sub"));
        Path tar = Files.createSymbolicLink(folder.resolve("sub/data.tar.gz"), BROKEN);
        Remote remote = new Remote("Test data", "none", "", 1, "http://localhost/data.tar.gz");
        assertEquals(
                remote.missing(tar, "Input/output error"),
                fails(() -> DataFolder.unpack("sub", remote, Map.of(), () -> false)));
        assertTrue(Files.isSymbolicLink(tar), "it stays");
    }

    private static String fails(Executable call) {
        return assertThrows(UncheckedIOException.class, call).getMessage();
    }
}
