package grapevine;

import static grapevine.fixtures.StoredFiles.FORMAT_4;
import static grapevine.fixtures.StoredFiles.SINCE_FIFTH;
import static grapevine.fixtures.StoredFiles.SINCE_THIRD;
import static grapevine.fixtures.StoredFiles.assertNear;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.later;
import static grapevine.fixtures.StoredFiles.noted;
import static grapevine.fixtures.StoredFiles.notes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import grapevine.core.Measurement;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Pictures of other releases and other machines are repeated. */
class StoredPicturesTest {
    @Test
    void aPictureOfARunIsRepeated() throws IOException {
        for (String picture : List.of("run.png", "run.pdf", "run.svg"))
            try (Run run = Run.from(file(FORMAT_4, picture))) {
                assertNear(later(FORMAT_4, "kl-adam"), run.history().last());
            }
    }

    @Test
    void aPictureWithoutFinalNumbersSaysSo() {
        assertTrue(notes(() -> Run.from(file(FORMAT_4, "run.svg")).close())
                .endsWith("The picture carries no final numbers to compare with."));
    }

    @Test
    void aTableIsReadAsWhenThePictureWasMade() throws IOException {
        try (Run run = Run.from(file(FORMAT_4, "messy.svg"))) {
            assertNear(later(FORMAT_4, "csv-messy"), run.history().last());
        }
    }

    @Test
    void aPictureOfAComparisonIsRepeated() throws IOException {
        try (Comparison both = Comparison.from(file(FORMAT_4, "comparison.svg"))) {
            for (String name : List.of("kl-adam", "centralized"))
                assertNear(
                        later(FORMAT_4, name), both.runs().get(name).history().last());
        }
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
    void picturesWithTrainingOptionsAndStartingWeightsAreRepeated(String release) throws IOException {
        Map<String, String> runs = Map.of(
                "run.png",
                "training-options",
                "run.pdf",
                "training-options",
                "run.svg",
                "training-options",
                "start-from.svg",
                "start-from");
        for (String picture : runs.keySet())
            try (Run run = Run.from(file(release, picture))) {
                assertNear(later(release, runs.get(picture)), run.history().last());
            }
        try (Comparison both = Comparison.from(file(release, "comparison.svg"))) {
            for (String name : List.of("training-options", "batch-norm"))
                assertNear(later(release, name), both.runs().get(name).history().last());
        }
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
                Origin.from(Run.class, file(release, "run.svg")).platform());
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
