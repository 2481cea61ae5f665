package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import grapevine.Run;
import grapevine.core.Measurement;
import grapevine.data.Csv;
import grapevine.data.Digits;
import grapevine.data.Polyps;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a release stored of pretrained models; toolkit/core/src/test/resources/stored has the script. */
class StoredReleaseTest {
    private static final String THIRD_RELEASE = "07a7cf10", NINTH_RELEASE = "0.9.0";
    private static final Path INPUTS = file(THIRD_RELEASE, "inputs");

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    /** A hash of a run's models at round 6, and its measurements at round 12. */
    private record Expected(String name, int models, Measurement later) {
        /** Clients are now tested with their own statistics of batch normalisation, which training does not read. */
        void assertReachedBy(Run run) {
            later.values().forEach((metric, values) -> {
                if (name.matches("res-net|exported") && metric.matches("loss|accuracy")) return;
                assertArrayEquals(
                        values, run.history().last().values().get(metric), 1e-5 + 1e-4 * Math.abs(values[0]), metric);
            });
        }
    }

    /** Releases from 0.5.0 to 0.7.0 stored nothing new here, so only the long run has them. */
    static List<String> releases() {
        List<String> all = List.of(THIRD_RELEASE, "7711a0ec", "0.5.0", "0.6.0", "0.7.0");
        return "yes".equals(System.getenv("LAB_LONG")) ? all : all.subList(0, 2);
    }

    static Stream<String> releasesWithSegmenters() {
        return releases().stream().skip(1);
    }

    private static List<Expected> expected(String release) throws IOException {
        return Files.readAllLines(file(release, "expected.jsonl")).stream()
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
        Stream<DynamicTest> tests = runs(NINTH_RELEASE);
        for (String release : releases()) tests = Stream.concat(tests, runs(release));
        return tests;
    }

    private static Stream<DynamicTest> runs(String release) throws IOException {
        return DynamicTest.stream(expected(release).stream(), run -> release + " " + run.name(), expected -> {
            try (Run run = Run.resume(file(release, expected.name() + ".run"))) {
                assertEquals(expected.models(), Arrays.deepHashCode(run.models()));
                expected.assertReachedBy(run.run(6));
            }
        });
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aPictureIsRepeated(String release) throws IOException {
        try (Run run = Run.from(file(release, "text-features.svg"))) {
            expected(release).get(0).assertReachedBy(run);
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void cachedFeaturesAreFoundAndNotComputedAgain(String release) throws IOException {
        PathUtils.copyDirectory(file(release, "features"), caches.features());
        Path table = Files.copy(INPUTS.resolve("questions.csv"), caches.folder().resolve("questions.csv"));
        questions(table).load();
        assertCacheIsThatOf(release);
    }

    @Test
    void theFeaturesOfLongTextsAreFoundWholeAndTruncated() throws IOException {
        PathUtils.copyDirectory(file(NINTH_RELEASE, "features"), caches.features());
        Features whole = questions(Files.copy(
                file(NINTH_RELEASE, "inputs/letters.csv"), caches.folder().resolve("letters.csv")));
        assertNotEquals(whole.load().checksum(), whole.truncated(true).load().checksum());
        assertCacheIsThatOf(NINTH_RELEASE);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void trainedModelsPredictWhatTheyDid(String release) {
        double[][] encoded = questions(INPUTS.resolve("questions.csv")).encode("my card", "top up");
        assertNoted(
                release,
                "text-features",
                TrainedModel.load(saved(release, "text-features")).predict(encoded));
        assertNoted(
                release,
                "res-net",
                TrainedModel.load(saved(release, "res-net"), new PretrainedResNet(model("resnet")).frozenStages(3))
                        .predict(INPUTS.resolve("photos")));
        assertNoted(
                release,
                "exported",
                TrainedModel.load(saved(release, "exported"), new Exported(INPUTS.resolve("cnn.pt2")))
                        .predict(new Digits(16, 4, 0).load().test()));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void adaptersGenerateWhatTheyDid(String release) {
        Lora lora = new Lora(model("tied")).rank(2).alpha(3).context(8).layers(2);
        assertEquals(
                noted(release).get("lora.safetensors").getAsString(),
                TrainedModel.load(saved(release, "lora"), lora).generate("the ", 8));
    }

    @ParameterizedTest
    @MethodSource("releasesWithSegmenters")
    void aSegmenterFindsItsCachedMapsAndGivesTheSameMasks(String release) throws IOException {
        PathUtils.copyDirectory(file(release, "features"), caches.features());
        Run.resume(file(release, "segmenter.run")).run(1).close();
        assertCacheIsThatOf(release);
        PretrainedSegmenter segmenter =
                new PretrainedSegmenter(model("resnet")).size(32).channels(4);
        assertNoted(
                release,
                "segmenter",
                TrainedModel.load(saved(release, "segmenter"), segmenter)
                        .predict(new Polyps(4, 1, 16, 0).load().test()));
    }

    /** Computing would add a lock, or a file of another name. The lengths of texts are no features. */
    private void assertCacheIsThatOf(String release) throws IOException {
        try (Stream<Path> files = Files.walk(caches.features())) {
            for (Path cached : files.filter(Files::isRegularFile)
                    .filter(file -> !file.getParent().endsWith("lengths"))
                    .toList())
                assertEquals(
                        -1,
                        Files.mismatch(
                                cached,
                                file(release, "features")
                                        .resolve(caches.features().relativize(cached))));
        }
    }

    private static Path file(String release, String name) {
        return Path.of("src/test/resources/stored", release, name);
    }

    private static JsonObject noted(String release) {
        return TinyModels.json(file(release, "noted.json"));
    }

    private static Path saved(String release, String name) {
        return file(release, name + ".safetensors");
    }

    private static void assertNoted(String release, String name, Predictions predictions) {
        double[][] expected = new Gson().fromJson(noted(release).get(name + ".safetensors"), double[][].class);
        assertEquals(expected.length, predictions.size(), name);
        for (int row = 0; row < expected.length; row++)
            assertArrayEquals(expected[row], predictions.numbers()[row], 1e-4, name);
    }
}
