package grapevine;

import static grapevine.fixtures.StoredFiles.FIFTH_RELEASE;
import static grapevine.fixtures.StoredFiles.FOURTH_RELEASE;
import static grapevine.fixtures.StoredFiles.SINCE_FOURTH;
import static grapevine.fixtures.StoredFiles.SINCE_SEVENTH;
import static grapevine.fixtures.StoredFiles.SINCE_SIXTH;
import static grapevine.fixtures.StoredFiles.SINCE_THIRD;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.noted;
import static grapevine.fixtures.StoredFiles.sinceFifth;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.data.Polyps;
import grapevine.inference.Predictions;
import grapevine.inference.TrainedModel;
import grapevine.tasks.NormalisedMlp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Models that releases saved predict what they did there. */
class StoredModelsTest {
    private static final Path PLAIN = file("data", "plain.csv");
    private static final String VISITS = "inputs/visits.csv";

    private static Path saved(String release, String name) {
        return file(release, name + ".safetensors");
    }

    private static void assertPredicts(String release, String name, Path input) throws IOException {
        assertNoted(release, name, TrainedModel.load(saved(release, name)).predict(input));
    }

    private static void assertNoted(String release, String name, Predictions predictions) throws IOException {
        double[][] expected = noted(release, name + ".safetensors", double[][].class);
        double[][] actual = predictions.numbers();
        assertEquals(expected.length, actual.length, name);
        for (int row = 0; row < expected.length; row++)
            assertArrayEquals(expected[row], actual[row], 1e-5 * Math.max(1, Math.abs(expected[row][0])), name);
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void aClassifierEncodesWordsDatesAndGapsAsItDid(String release) throws IOException {
        assertPredicts(release, "plain", PLAIN);
        assertPredicts(release, "classifier", file(release, VISITS));
        TrainedModel model = TrainedModel.load(saved(release, "classifier"));
        assertEquals(List.of("green", "ripe"), model.classes());
        assertEquals(List.of("site", "day", "dose", "soil", "yield"), model.columns());
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void aRegressionAnswersInTheUnitOfItsData(String release) throws IOException {
        assertPredicts(release, "regression", file(release, VISITS));
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void aModelOfStandardisedLibSvmDataScalesItsInputs(String release) throws IOException {
        assertPredicts(release, "libsvm", file("data", "test.svm"));
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void aModelOfImagesResizesThemAsItDid(String release) throws IOException {
        assertPredicts(release, "images", file(release, "inputs/photos"));
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void batchNormalisationKeepsItsStatistics(String release) throws IOException {
        NormalisedMlp block = new NormalisedMlp(3, 4, 3).norm(NormalisedMlp.Norm.BATCH);
        assertNoted(
                release,
                "batch-norm",
                TrainedModel.load(saved(release, "batch-norm"), block).predict(PLAIN));
    }

    @ParameterizedTest
    @MethodSource(SINCE_THIRD)
    void aUNetGivesTheSameMasks(String release) throws IOException {
        assertNoted(
                release,
                "u-net",
                TrainedModel.load(saved(release, "u-net"))
                        .predict(new Polyps(8, 2, 16, 1).load().test()));
    }

    @ParameterizedTest
    @MethodSource(SINCE_FOURTH)
    void modelsKeepTheEditsAndWindowsOfTheirTables(String release) throws IOException {
        assertPredicts(release, "edited", file(release, VISITS));
        assertPredicts(release, "windows", file(release, VISITS));
    }

    @ParameterizedTest
    @MethodSource(SINCE_FOURTH)
    void aPrivatelyTrainedModelPredictsWhatItDid(String release) throws IOException {
        assertPredicts(release, "private", PLAIN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"case.arff", "dur.xlsx", "strcode.parquet"})
    void aModelReadsDeclaredTypesAsItDid(String table) throws IOException {
        for (String release : sinceFifth())
            assertPredicts(release, "declared-" + table, file(FOURTH_RELEASE, "tables/data/" + table));
    }

    @ParameterizedTest
    @MethodSource(SINCE_SIXTH)
    void aModelKeepsItsRuleForSummaryRows(String release) throws IOException {
        for (String name : List.of("totals-by-name", "totals-by-numbers"))
            assertPredicts(release, name, file(FIFTH_RELEASE, "tables/average.csv"));
    }

    @ParameterizedTest
    @MethodSource(SINCE_SEVENTH)
    void aModelLeavesOutTheColumnThatSplitItsTable(String release) throws IOException {
        assertPredicts(release, "split-by", file(release, "inputs/folds.csv"));
    }
}
