package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import grapevine.data.io.DuckDb;
import grapevine.data.io.Remote;
import grapevine.data.io.TimeBudget;
import grapevine.fixtures.NoRetryPauses;
import grapevine.fixtures.RawServer;
import grapevine.fixtures.RawServer.Say;
import grapevine.fixtures.StandardError;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** CIFAR's second source, with two official files of two examples each and two servers on this machine. */
@ExtendWith(NoRetryPauses.class)
class CifarMirrorTest {
    private static final Say DOWN =
            RawServer.text("HTTP/1.1 503 Unavailable\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");

    @TempDir
    Path folder;

    private RawServer official, hub;

    private void start(Say archive, Say... copy) throws IOException {
        official = new RawServer(archive);
        hub = new RawServer(copy);
        System.setProperty("grapevine.datasets", folder.toString());
        System.setProperty("HF_ENDPOINT", hub.address());
    }

    @AfterEach
    void stop() throws IOException {
        List.of("grapevine.datasets", "HF_ENDPOINT").forEach(System::clearProperty);
        official.close();
        hub.close();
    }

    @Test
    void batchesInAnotherOrderBecomeTheOfficialFiles() throws Exception {
        start(DOWN, RawServer.good(parquet(2, 3, 0, 1)));
        provide(TimeBudget.USUAL);
        assertOfficialFiles();
        Dataset fine = new Cifar100().load();
        assertArrayEquals(new int[] {50, 51}, fine.train().labels());
        assertEquals(names("crab", "oak").toList(), fine.classes());
    }

    @Test
    void everyOtherDifferenceIsRefusedAndLeavesNothing() throws Exception {
        start(
                DOWN,
                RawServer.good(parquet(0, 1, 3, 2)),
                RawServer.good(parquet(0, 1, 2, 4)),
                RawServer.good(parquet(0, 1, 0, 1)),
                RawServer.good(parquet(0, 1, 2)),
                RawServer.good(parquet("other", 0, 1, 2, 3)),
                RawServer.good(new byte[100]));
        for (String reason :
                List.of("order differ", "order differ", "order differ", "too few", "names differ", "No magic bytes")) {
            String message = assertThrows(UncheckedIOException.class, () -> provide(TimeBudget.USUAL))
                    .getMessage();
            assertTrue(message.contains("HTTP status 503") && message.contains(reason), message);
            assertArrayEquals(
                    new String[] {".lock"}, folder.resolve("cifar-100").toFile().list());
        }
    }

    @Test
    @Tag("slow")
    void aSlowServerShowsItsTimeLeftAndMakesWayForTheCopy() throws Exception {
        Say slow = (out, from) -> {
            out.write(RawServer.join("HTTP/1.1 200 OK\r\nContent-Length: 170000000\r\n\r\n", new byte[0]));
            while (true) {
                out.write(new byte[5000]);
                Thread.sleep(100);
            }
        };
        start(slow, RawServer.good(parquet(0, 1, 2, 3)));
        String notes =
                String.join("\n", StandardError.linesOf(() -> provide(new TimeBudget(Duration.ofSeconds(3), 300))));
        assertTrue(notes.matches("(?s).* MB of 170.0 MB, \\d+ (min|h) left.*trying another source.*"), notes);
        assertOfficialFiles();
    }

    @Test
    void anInterruptedDownloadOfTheCopyGoesOn() throws Exception {
        byte[] copy = parquet(0, 1, 2, 3);
        Thread loading = Thread.currentThread();
        Path part = folder.resolve("cifar-100/mirror.part/train-00000-of-00001.parquet.part");
        Say interrupted = (out, from) -> {
            out.write(RawServer.join(
                    "HTTP/1.1 200 OK\r\nContent-Length: " + copy.length + "\r\n\r\n", Arrays.copyOf(copy, 1000)));
            while (part.toFile().length() < 1000) Thread.sleep(10);
            loading.interrupt();
            Thread.sleep(RawServer.FOR_EVER.toMillis());
        };
        start(DOWN, interrupted, RawServer.good(copy));
        assertThrows(CancellationException.class, () -> provide(TimeBudget.USUAL));
        assertTrue(Thread.interrupted());
        assertFalse(DataFolder.has("cifar-100"));
        provide(TimeBudget.USUAL);
        assertEquals(List.of(0, 1000), hub.asked);
        assertOfficialFiles();
    }

    @Test
    void aDamagedArchiveOfTheUserStartsNoDownload() throws IOException {
        start(DOWN, DOWN);
        Files.createFile(Files.createDirectory(folder.resolve("cifar-100")).resolve("data.bin"));
        assertThrows(UncheckedIOException.class, () -> provide(TimeBudget.USUAL));
        assertEquals(List.of(), hub.asked);
    }

    private void provide(TimeBudget budget) {
        CifarMirror real = Cifar100.MIRROR;
        Map<String, String> files = Map.of(
                DigestUtils.sha256Hex(records(0, 1)), "train.bin", DigestUtils.sha256Hex(records(2, 3)), "test.bin");
        new CifarMirror(
                        real.folder(),
                        real.repository(),
                        real.labels(),
                        Map.of(
                                "fine_label",
                                DigestUtils.sha256Hex(
                                        names("crab", "oak").collect(Collectors.joining("\n", "", "\n")))),
                        List.of(new CifarMirror.Split("train", 2, files)))
                .provide(new Remote("CIFAR-100", "none", "MD5:0", 200, official.address()), budget, () -> false);
    }

    private void assertOfficialFiles() throws IOException {
        Path files = folder.resolve("cifar-100/cifar-100-binary");
        assertArrayEquals(records(0, 1), Files.readAllBytes(files.resolve("train.bin")));
        assertArrayEquals(records(2, 3), Files.readAllBytes(files.resolve("test.bin")));
        assertEquals(
                Set.of(".lock", "cifar-100-binary"),
                Set.of(files.getParent().toFile().list()));
    }

    /** Example k has the coarse label k, the fine label 50 + k, and random pixels. */
    private static byte[] records(int... examples) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int k : examples) {
            byte[] pixels = new byte[3072];
            new SplittableRandom(k).nextBytes(pixels);
            all.write(k);
            all.write(50 + k);
            all.writeBytes(pixels);
        }
        return all.toByteArray();
    }

    private static Stream<String> names(String first, String second) {
        return Stream.concat(Stream.of(first, second), IntStream.range(2, 100).mapToObj(k -> "class" + k));
    }

    private byte[] parquet(int... examples) throws IOException, SQLException {
        return parquet("cra", examples);
    }

    private byte[] parquet(String firstClass, int... examples) throws IOException, SQLException {
        String features = new Gson()
                .toJson(Map.of(
                        "info",
                        Map.of(
                                "features",
                                Map.of(
                                        "fine_label",
                                        Map.of(
                                                "names",
                                                names(firstClass, "oak_tree").toList())))));
        List<String> rows = new ArrayList<>();
        for (int k : examples) {
            byte[] bytes = records(k);
            BufferedImage image = new BufferedImage(32, 32, BufferedImage.TYPE_INT_RGB);
            for (int i = 0; i < 3072; i++)
                image.getRaster().setSample(i % 32, i / 32 % 32, i / 1024, bytes[2 + i] & 0xFF);
            ByteArrayOutputStream png = new ByteArrayOutputStream();
            ImageIO.write(image, "png", png);
            rows.add("({bytes: unhex('" + HexFormat.of().formatHex(png.toByteArray()) + "'), path: ''}, " + (50 + k)
                    + ", " + k + ")");
        }
        Path file = folder.resolve("copy.parquet");
        try (Connection database = DuckDb.open("copy.parquet", 0);
                Statement sql = database.createStatement()) {
            sql.execute("COPY (FROM (VALUES " + String.join(", ", rows) + ") t(img, fine_label, coarse_label)) TO "
                    + DuckDb.literal(file) + " (KV_METADATA {huggingface: '" + features + "'})");
        }
        return Files.readAllBytes(file);
    }
}
