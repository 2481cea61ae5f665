package grapevine;

import static grapevine.fixtures.StoredFiles.assertNear;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.Measurement;
import grapevine.data.Csv;
import grapevine.data.EarlierTable;
import grapevine.data.Source;
import grapevine.fixtures.StoredFiles;
import grapevine.inference.TrainedModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs and models that 0.4.0 and 0.5.0 saved on tables which are read differently today. */
class StoredTablesTest {
    private static final String FOLDER = StoredFiles.FOURTH_RELEASE + "/tables",
            FIFTH = StoredFiles.FIFTH_RELEASE + "/tables";

    @TempDir
    Path folder;

    private static Path data(String name) {
        return StoredFiles.file(FOLDER, "data").resolve(name);
    }

    private void assertGoesOn(String release, String name, Supplier<Run> resume) throws IOException {
        Measurement later = StoredFiles.noted(release, name + ".run", Measurement.class);
        Path again = folder.resolve("again.run");
        String notes = StoredFiles.notes(() -> {
            try (Run run = resume.get()) {
                run.run(1).save(again);
            }
            try (Run run = Run.resume(again)) {
                assertNear(later, run.run(2).history().last());
            }
        });
        assertTrue(notes.contains("Today's reader is not used"), notes);
        assertFalse(notes.contains("The data have changed"), notes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bare-zero.arff",
                "case.arff",
                "date-zero.xlsx",
                "dur.xlsx",
                "folders",
                "reviews.jsonl",
                "shards",
                "strcode.parquet",
                "strlabel.parquet",
                "subtotals.xlsx",
                "total-mean.csv"
            })
    void aRunGoesOnWithTheDataThatItWasSavedWith(String name) throws IOException {
        assertGoesOn(FOLDER, name, () -> Run.resume(StoredFiles.file(FOLDER, name + ".run")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"case.arff", "dur.xlsx", "folders", "reviews.jsonl", "shards"})
    void theCallThatSavedARunResumesIt(String name) throws IOException {
        Csv table = new Csv(data(name), "label").fillMissing(true);
        Source source = name.startsWith("reviews") ? table.texts("text") : table;
        Experiment typed =
                Experiment.complete(name.equals("shards") ? 3 : 2).data(source).model("softmax");
        assertGoesOn(FOLDER, name, () -> typed.resume(StoredFiles.file(FOLDER, name + ".run")));
    }

    @Test
    void aTableThatIsRefusedTodayCanBeTypedAsAnEarlierOne() throws IOException {
        Source table = new EarlierTable(new Csv(data("date-zero.xlsx"), "label").fillMissing(true));
        try (Run run = Experiment.complete(2)
                .data(table)
                .model("softmax")
                .resume(StoredFiles.file(FOLDER, "date-zero.xlsx.run"))) {
            assertNear(
                    StoredFiles.noted(FOLDER, "date-zero.xlsx.run", Measurement.class),
                    run.run(3).history().last());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"case.arff", "date-zero.xlsx", "dur.xlsx", "strcode.parquet"})
    void aModelPredictsWhatItDid(String name) throws IOException {
        double[][] expected = StoredFiles.noted(FOLDER, name + ".safetensors", double[][].class);
        double[][] actual = TrainedModel.load(StoredFiles.file(FOLDER, name + ".safetensors"))
                .predict(data(name))
                .probabilities();
        assertEquals(60, actual.length);
        assertNear(expected, Arrays.copyOf(actual, expected.length), name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"average", "stale", "tested", "texts"})
    void aRunGoesOnWithoutTheRowsThatWereSkippedByName(String name) throws IOException {
        assertGoesOn(FIFTH, name, () -> Run.resume(StoredFiles.file(FIFTH, name + ".run")));
    }

    @Test
    void theCallAndTheModelOfATableWithALastAverageStillWork() throws IOException {
        Path table = StoredFiles.file(FIFTH, "average.csv");
        Experiment typed = Experiment.complete(2).data(new Csv(table, "label")).model("softmax");
        assertGoesOn(FIFTH, "average", () -> typed.resume(StoredFiles.file(FIFTH, "average.run")));
        assertNear(
                StoredFiles.noted(FIFTH, "average.safetensors", double[][].class),
                TrainedModel.load(StoredFiles.file(FIFTH, "average.safetensors"))
                        .predict(table)
                        .probabilities(),
                "predictions");
    }
}
