package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import grapevine.Run;
import grapevine.core.Measurement;
import grapevine.data.Csv;
import grapevine.data.Digits;
import grapevine.inference.Predictions;
import grapevine.inference.TrainedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a release stored of pretrained models; toolkit/core/src/test/resources/stored has the script. */
class StoredReleaseTest {
    private static final Path FOLDER = Path.of("src/test/resources/stored/07a7cf10"), INPUTS = FOLDER.resolve("inputs");
    private static final JsonObject NOTED = TinyModels.json(FOLDER.resolve("noted.json"));

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    /** A hash of a run's models at round 6, and its measurements at round 12. */
    private record Expected(String name, int models, Measurement later) {
        void assertReachedBy(Run run) {
            later.values()
                    .forEach((metric, values) -> assertArrayEquals(
                            values,
                            run.history().last().values().get(metric),
                            1e-5 + 1e-4 * Math.abs(values[0]),
                            metric));
        }
    }

    private static List<Expected> expected() throws IOException {
        return Files.readAllLines(FOLDER.resolve("expected.jsonl")).stream()
                .map(line -> new Gson().fromJson(line, Expected.class))
                .toList();
    }

    private static PretrainedModel model(String name) {
        return PretrainedModel.of(INPUTS.resolve(name));
    }

    private static Features questions(Path table) {
        return new Features(new Csv(table, "intent").texts("text"), model("bert"));
    }

    @TestFactory
    Stream<DynamicTest> aRunIsWholeAndContinuesAsItDid() throws IOException {
        return DynamicTest.stream(expected().stream(), Expected::name, expected -> {
            try (Run run = Run.resume(FOLDER.resolve(expected.name() + ".run"))) {
                assertEquals(expected.models(), Arrays.deepHashCode(run.models()));
                expected.assertReachedBy(run.run(6));
            }
        });
    }

    @Test
    void aPictureIsRepeated() throws IOException {
        try (Run run = Run.from(FOLDER.resolve("text-features.svg"))) {
            expected().get(0).assertReachedBy(run);
        }
    }

    @Test
    void cachedFeaturesAreFoundAndNotComputedAgain() throws IOException {
        PathUtils.copyDirectory(FOLDER.resolve("features"), caches.features());
        Path table = Files.copy(INPUTS.resolve("questions.csv"), caches.folder().resolve("questions.csv"));
        questions(table).load();
        try (Stream<Path> files = Files.list(caches.features())) { // computing would add a lock
            for (Path file : files.toList())
                assertEquals(-1, Files.mismatch(file, FOLDER.resolve("features").resolve(file.getFileName())));
        }
    }

    @Test
    void trainedModelsPredictWhatTheyDid() {
        double[][] encoded = questions(INPUTS.resolve("questions.csv")).encode("my card", "top up");
        assertNoted("text-features", TrainedModel.load(saved("text-features")).predict(encoded));
        assertNoted(
                "res-net",
                TrainedModel.load(saved("res-net"), new PretrainedResNet(model("resnet")).frozenStages(3))
                        .predict(INPUTS.resolve("photos")));
        assertNoted(
                "exported",
                TrainedModel.load(saved("exported"), new Exported(INPUTS.resolve("cnn.pt2")))
                        .predict(new Digits(16, 4, 0).load().test()));
    }

    @Test
    void adaptersGenerateWhatTheyDid() {
        Lora lora = new Lora(model("tied")).rank(2).alpha(3).context(8).layers(2);
        assertEquals(
                NOTED.get("lora.safetensors").getAsString(),
                TrainedModel.load(saved("lora"), lora).generate("the ", 8));
    }

    private static Path saved(String name) {
        return FOLDER.resolve(name + ".safetensors");
    }

    private static void assertNoted(String name, Predictions predictions) {
        double[][] expected = new Gson().fromJson(NOTED.get(name + ".safetensors"), double[][].class);
        assertEquals(expected.length, predictions.size(), name);
        for (int row = 0; row < expected.length; row++)
            assertArrayEquals(expected[row], predictions.numbers()[row], 1e-4, name);
    }
}
