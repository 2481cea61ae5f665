package grapevine.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Traces and matrices need a small multiple of their file's size in memory. */
class LargeNetworkFilesTest {
    /** Reads the two files in a Java of its own. */
    static final class Reader {
        private Reader() {}

        public static void main(String[] files) {
            List<Double> times = AvailabilityTrace.read(files[0]).changes().get(99);
            System.out.println("times " + times.size() + " to " + times.get(times.size() - 1));
            System.out.println(
                    "value " + LinkMatrix.read(files[1]).values().get(999).get(998));
        }
    }

    @Test
    @Tag("long")
    void filesOfThreeMegabytesAreReadInAHeapOfForty(@TempDir Path folder) throws IOException, InterruptedException {
        Path trace = folder.resolve("trace.csv"), matrix = folder.resolve("matrix.csv");
        try (Writer out = Files.newBufferedWriter(trace)) {
            for (int k = 0; k < 250_000; k++) out.write(k % 100 + "," + k / 100 * 2 + "," + (k / 100 * 2 + 1) + "\n");
        }
        Files.writeString(matrix, ("17,".repeat(999) + "18\n").repeat(1000));
        Process java = new ProcessBuilder(
                        String.join(File.separator, System.getProperty("java.home"), "bin", "java"),
                        "-Xmx40m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Reader.class.getName(),
                        trace.toString(),
                        matrix.toString())
                .redirectErrorStream(true)
                .start();
        String printed = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, java.waitFor(), printed);
        assertTrue(printed.contains("times 5000 to 4999.0") && printed.contains("value 17.0"), printed);
    }
}
