package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.io.Remote;
import grapevine.data.io.Retries;
import grapevine.fixtures.FullDisk;
import grapevine.fixtures.RawServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Where the disk is full, no half file has the name of a whole one, and nothing half unpacked is left. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs the file limits and error messages of Linux")
class FullDiskFetchTest {

    static Stream<FullDisk> disks() {
        return FullDisk.all();
    }

    @ParameterizedTest
    @MethodSource("disks")
    void whatDoesNotFitIsSaidAndNotLeftUnderItsName(FullDisk disk, @TempDir Path folder) throws Exception {
        disk.run(Fetcher.class, folder);
    }

    /** What the other process does. */
    static final class Fetcher {
        private static Path disk;
        private static String reason;

        public static void main(String[] arguments) throws IOException {
            disk = Path.of(arguments[0]);
            reason = FullDisk.reason(disk);
            System.setProperty("grapevine.datasets", disk.toString());
            Retries.setFirstPause(Duration.ZERO);
            download();
            unpack("data.zip", zip());
            unpack("data.tar.gz", tar());
            if (!reason.startsWith("No space")) return; // only files are limited, not how many there are
            crowd("data.zip", crowded("/"));
            crowd("data.zip", crowded(""));
        }

        private static void download() throws IOException {
            byte[] content = new byte[2 * FullDisk.BYTES];
            new Random(1).nextBytes(content);
            Path file = disk.resolve("sub/data.bin"), part = disk.resolve("sub/data.bin.part");
            try (RawServer server = new RawServer(RawServer.good(content))) {
                Remote remote = new Remote("Test data", "none", RawServer.sum(content), 1, server.address());
                assertEquals(
                        "Test data needs " + file + ", got no file from " + server.address() + " (" + reason
                                + "); fetch "
                                + server.address() + " into that place, or let GRAPEVINE_DATASETS name a folder that"
                                + " has it",
                        fails(() -> DataFolder.fetch("sub/data.bin", remote)));
            }
            FullDisk.requireOnly(disk, "sub/.lock", "sub/data.bin.part");
            byte[] came = Files.readAllBytes(part);
            assertTrue(came.length > 0);
            assertArrayEquals(Arrays.copyOf(content, came.length), came, "what came is kept");
            Files.delete(part);
        }

        private static void unpack(String name, byte[] archive) throws IOException {
            Path large = disk.resolve("sub/large");
            try (RawServer server = new RawServer(RawServer.good(archive))) {
                String address = server.address().replace("data.bin", name);
                Remote remote = new Remote("Test data", "none", RawServer.sum(archive), 1, address);
                assertEquals(
                        remote.missing(large.resolveSibling(name), reason),
                        fails(() -> DataFolder.unpack("sub", remote, Map.of(), () -> Files.exists(large))));
            }
            FullDisk.requireOnly(disk, "sub/.lock");
        }

        /** No file or folder more can be made. */
        private static void crowd(String name, byte[] content) throws IOException {
            Path archive = Files.write(disk.resolve("sub").resolve(name), content);
            Remote remote = new Remote("Test data", "none", "", 1, "http://localhost/" + name);
            String message = fails(() -> DataFolder.unpack("sub", remote, Map.of(), () -> false));
            assertTrue(message.contains("No space left on device"), message);
            FullDisk.requireOnly(disk, "sub/.lock", "sub/" + name);
            Files.delete(archive);
        }

        private static byte[] crowded(String end) throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
                for (int i = 0; i < FullDisk.FILES; i++) zip.putNextEntry(new ZipEntry("entry " + i + end));
            }
            return bytes.toByteArray();
        }

        private static byte[] zip() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
                zip.putNextEntry(new ZipEntry("small"));
                zip.write(1);
                zip.putNextEntry(new ZipEntry("large"));
                zip.write(new byte[2 * FullDisk.BYTES]);
            }
            return bytes.toByteArray();
        }

        private static byte[] tar() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
                TarArchiveEntry large = new TarArchiveEntry("large");
                large.setSize(2 * FullDisk.BYTES);
                tar.putArchiveEntry(large);
                tar.write(new byte[2 * FullDisk.BYTES]);
                tar.closeArchiveEntry();
            }
            return bytes.toByteArray();
        }

        private static String fails(Executable call) {
            return assertThrows(UncheckedIOException.class, call).getMessage();
        }
    }
}
