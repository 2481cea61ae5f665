package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import grapevine.fixtures.StoredFiles;
import grapevine.metrics.ClientTraffic;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs of releases with relayed or named messages in transit, or with compressed uploads. */
class StoredMessagesTest {
    private static final Path FOLDER = Path.of("src/test/resources/stored/0.5.0/messages");

    private static double[] outcome(Run run) {
        return DoubleStream.concat(Arrays.stream(run.models()).flatMapToDouble(Arrays::stream), DoubleStream.of((double)
                        run.history().last().bytes()))
                .toArray();
    }

    private static double[] noted(String name) throws IOException {
        return new Gson()
                .fromJson(
                        JsonParser.parseString(Files.readString(FOLDER.resolve("noted.json")))
                                .getAsJsonObject()
                                .get(name),
                        double[].class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"relay-late", "relay-sparse", "relay-pairs", "uploads", "parallel"})
    void aRunGoesOnAsItWouldHaveAlsoIfItIsSavedAgain(String name, @TempDir Path folder) throws IOException {
        Run.resume(FOLDER.resolve(name + ".run")).run(1).save(folder.resolve("again"));
        assertArrayEquals(
                noted(name), outcome(Run.resume(folder.resolve("again")).run(4)), 1e-12);
    }

    @Test
    void aForkToTodaysRuleKeepsItWhenItIsSaved(@TempDir Path folder) throws IOException {
        Run fork = Run.resume(FOLDER.resolve("uploads.run")).fork(e -> e.channel(c -> c.legacyUploads(false)));
        fork.save(folder.resolve("fork"));
        assertArrayEquals(
                outcome(fork.run(5)), outcome(Run.resume(folder.resolve("fork")).run(5)));
        assertFalse(Arrays.equals(noted("uploads"), outcome(fork)));
    }

    @Test
    void aPictureKeepsItsRule() throws IOException {
        assertArrayEquals(noted("uploads"), outcome(Run.from(FOLDER.resolve("uploads.svg"))), 1e-12);
    }

    @ParameterizedTest
    @MethodSource(StoredFiles.SINCE_SIXTH)
    void namedModelsAndSharesInTransitArrive(String release) throws IOException {
        Experiment typed = Experiment.ring(4)
                .task(Quadratic.of(
                        new double[][] {{1, 1, 2}, {1, 2, 1}, {2, 1, 1}, {1, 3, 1}},
                        new double[][] {{1, 0.3, 2}, {3, 2.2, 1}, {-2, 1, 5}, {1, 7, 1.9}}))
                .metric(new ClientTraffic())
                .algorithm(StoredFiles.namedMix())
                .channel(c -> c.staleness(2).reorder(0.3));
        try (Run run = typed.resume(StoredFiles.file(release, "own-code/mix-stale.run"))) {
            StoredFiles.assertNear(
                    StoredFiles.later(release + "/own-code", "mix-stale"),
                    run.run(6).history().last());
        }
    }
}
