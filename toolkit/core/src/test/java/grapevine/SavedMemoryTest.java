package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Batch;
import grapevine.core.Layout;
import grapevine.core.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A state in native memory that is larger than Java's own memory is saved and resumed, one array after the other. */
@Tag("long")
class SavedMemoryTest {

    @Test
    void aStateLargerThanTheHeapIsSaved(@TempDir Path folder) throws IOException, InterruptedException {
        Path said = folder.resolve("said");
        String java = System.getProperty("java.home") + "/bin/java", classes = System.getProperty("java.class.path");
        Process process = new ProcessBuilder(
                        java, "-Xmx96m", "-XX:+UseSerialGC", "-cp", classes, Saver.class.getName(), folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        try {
            assertEquals(0, process.waitFor(), Files.readString(said));
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** Two clients with so many numbers each, in native memory. */
    private record Large(int numbers) implements Task {

        @Override
        public int clients() {
            return 2;
        }

        @Override
        public Layout layout() {
            return Layout.flat(numbers);
        }

        @Override
        public NDArray start(NDManager manager, RandomGenerator random) {
            return manager.zeros(new Shape(2, numbers));
        }

        @Override
        public NDArray gradients(NDArray X, Batch batch) {
            return X.zerosLike();
        }

        @Override
        public Map<String, double[]> evaluate(NDArray X) {
            return Map.of();
        }
    }

    /** What the other process does. */
    static final class Saver {
        public static void main(String[] arguments) {
            Path file = Path.of(arguments[0]).resolve("run");
            Experiment large = Experiment.complete(2)
                    .task(new Large(5_000_000))
                    .euclideanAdam() // three arrays of 40 MB
                    .engine("PyTorch");
            try (Run run = large.checkpointEvery(1, file).run(1)) {
                assertEquals(1, run.rounds());
            }
            assertTrue(file.toFile().length() > Runtime.getRuntime().maxMemory());
            try (Run run = large.resume(file)) {
                assertEquals(2, run.run(1).rounds());
            }
        }
    }
}
