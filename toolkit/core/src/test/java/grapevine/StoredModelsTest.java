package grapevine;

import static grapevine.fixtures.StoredFiles.THIRD_RELEASE;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.noted;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.data.Polyps;
import grapevine.inference.Predictions;
import grapevine.inference.TrainedModel;
import grapevine.tasks.NormalisedMlp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Models that releases saved predict what they did there. */
class StoredModelsTest {
    private static final Path PLAIN = file("data", "plain.csv"), VISITS = file(THIRD_RELEASE, "inputs/visits.csv");

    private static Path saved(String name) {
        return file(THIRD_RELEASE, name + ".safetensors");
    }

    private static void assertPredicts(String name, Path input) throws IOException {
        assertNoted(name, TrainedModel.load(saved(name)).predict(input));
    }

    private static void assertNoted(String name, Predictions predictions) throws IOException {
        double[][] expected = noted(THIRD_RELEASE, name + ".safetensors", double[][].class);
        double[][] actual = predictions.numbers();
        assertEquals(expected.length, actual.length, name);
        for (int row = 0; row < expected.length; row++)
            assertArrayEquals(expected[row], actual[row], 1e-5 * Math.max(1, Math.abs(expected[row][0])), name);
    }

    @Test
    void aClassifierEncodesWordsDatesAndGapsAsItDid() throws IOException {
        assertPredicts("plain", PLAIN);
        assertPredicts("classifier", VISITS);
        TrainedModel model = TrainedModel.load(saved("classifier"));
        assertEquals(List.of("green", "ripe"), model.classes());
        assertEquals(List.of("site", "day", "dose", "soil", "yield"), model.columns());
    }

    @Test
    void aRegressionAnswersInTheUnitOfItsData() throws IOException {
        assertPredicts("regression", VISITS);
    }

    @Test
    void aModelOfStandardisedLibSvmDataScalesItsInputs() throws IOException {
        assertPredicts("libsvm", file("data", "test.svm"));
    }

    @Test
    void aModelOfImagesResizesThemAsItDid() throws IOException {
        assertPredicts("images", file(THIRD_RELEASE, "inputs/photos"));
    }

    @Test
    void batchNormalisationKeepsItsStatistics() throws IOException {
        NormalisedMlp block = new NormalisedMlp(3, 4, 3).norm(NormalisedMlp.Norm.BATCH);
        assertNoted("batch-norm", TrainedModel.load(saved("batch-norm"), block).predict(PLAIN));
    }

    @Test
    void aUNetGivesTheSameMasks() throws IOException {
        assertNoted(
                "u-net",
                TrainedModel.load(saved("u-net"))
                        .predict(new Polyps(8, 2, 16, 1).load().test()));
    }
}
