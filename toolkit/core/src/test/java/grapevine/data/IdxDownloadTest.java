package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.fixtures.NoRetryPauses;
import grapevine.fixtures.RawServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(NoRetryPauses.class)
class IdxDownloadTest {
    @Test
    void aFailedDownloadNamesAllFilesThatAreMissing(@TempDir Path folder) throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve("digits")).resolve("t10k-images-idx3-ubyte"));
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("grapevine.datasets", folder.toString());
        System.setProperty("grapevine.offline", "false");
        try (RawServer server = new RawServer(RawServer.text("HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n"))) {
            Idx files = new Idx("Digits", "digits", "free", Collections.nCopies(4, "0"), server.address());
            String message = assertThrows(UncheckedIOException.class, () -> files.load(List.of("0")))
                    .getMessage();
            assertTrue(message.contains("train-images-idx3-ubyte.gz"), message);
            assertTrue(message.endsWith("; likewise train-labels-idx1-ubyte.gz, t10k-labels-idx1-ubyte.gz"), message);
        } finally {
            System.setProperties(before);
        }
    }
}
