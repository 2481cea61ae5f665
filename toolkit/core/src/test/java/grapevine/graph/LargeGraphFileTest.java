package grapevine.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A graph file in a small heap: an eighth of the most clients, in an eighth of 512 MB. */
class LargeGraphFileTest {
    private static final int CLIENTS = 125_000;

    @TempDir
    Path folder;

    /** Prints the size of a graph, or why it is refused. */
    public static final class Reader {
        private Reader() {}

        public static void main(String[] file) {
            try {
                System.out.print(Topology.read(file[0]).neighbors().size());
            } catch (IllegalArgumentException refused) {
                System.out.print(refused.getMessage());
            }
        }
    }

    private String readRing(int megabytes) throws IOException {
        Path file = folder.resolve("ring.gml");
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write("graph [\n");
            for (int i = 0; i < CLIENTS; i++) out.write("node [ id " + i + " ]\n");
            for (int i = 0; i < CLIENTS; i++) out.write("edge [ source " + i + " target " + (i + 1) % CLIENTS + " ]\n");
            out.write("]\n");
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder reader = new ProcessBuilder(
                java,
                "-Xmx" + megabytes + "m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                Reader.class.getName(),
                file.toString());
        reader.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        return new String(
                reader.redirectErrorStream(true).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    @Tag("long")
    void aLargeGmlFileLoads() throws IOException {
        assertEquals(Integer.toString(CLIENTS), readRing(64));
    }

    @Test
    @Tag("slow")
    void aGraphThatDoesNotFitIsRefusedWithAdvice() throws IOException {
        String told = readRing(24);
        assertTrue(
                told.matches(
                        "ring.gml needs more memory for its graph, got 2\\d MB in all; give Java more memory with -Xmx"),
                told);
    }
}
