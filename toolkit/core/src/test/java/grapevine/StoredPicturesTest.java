package grapevine;

import static grapevine.fixtures.StoredFiles.FORMAT_4;
import static grapevine.fixtures.StoredFiles.SINCE_FIFTH;
import static grapevine.fixtures.StoredFiles.SINCE_THIRD;
import static grapevine.fixtures.StoredFiles.assertNear;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.noted;
import static grapevine.fixtures.StoredFiles.notes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import grapevine.core.Measurement;
import grapevine.lab.pictures.Origin;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What stored pictures hold beside the runs that {@link StoredFilesTest} repeats. */
class StoredPicturesTest {
    @Test
    void aPictureWithoutFinalNumbersSaysSo() {
        assertTrue(notes(() -> Run.from(file(FORMAT_4, "run.svg")).close())
                .endsWith("The picture carries no final numbers to compare with."));
    }

    @Test
    void aPictureOfASweepIsRepeated() throws IOException {
        assertEquals(
                Double.parseDouble(Files.readString(file(FORMAT_4, "sweep-loss.txt"))),
                Results.from(file(FORMAT_4, "sweep.svg")).mean("skewed", "sgd", "loss"),
                1e-4);
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void aPictureOfASweepWithTrainingOptionsIsRepeated(String release) throws IOException {
        assertArrayEquals(
                noted(release, "sweep", double[].class),
                Results.from(file(release, "sweep.svg")).values("skewed", "sgd", "loss"),
                1e-4);
    }

    @ParameterizedTest
    @MethodSource(SINCE_FIFTH)
    void aPictureNamesThePlatformThatMadeIt(String release) throws IOException {
        assertEquals(
                noted(release, "platform", String.class),
                Origin.from(Origin.OF_RUNS, file(release, "run.svg")).platform());
    }

    /** Its runs and models are too large to keep here; they depend on the same names and sizes. */
    @ParameterizedTest
    @MethodSource(SINCE_FIFTH)
    @Tag("long")
    void aPictureOfResNet20IsRepeatedWithTheSameNamedWeights(String release) throws IOException {
        try (Run run = Run.from(file(release, "res-net-20.svg"))) {
            assertNear(
                    noted(release, "res-net-20.svg", Measurement.class),
                    run.history().last());
            Map<String, Integer> sizes = new TreeMap<>();
            run.model().weights().forEach((name, numbers) -> sizes.put(name, numbers.length));
            assertEquals(noted(release).get("res-net-20.weights"), new Gson().toJsonTree(sizes));
        }
    }
}
