package grapevine;

import static grapevine.fixtures.StoredFiles.notes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.Few;
import grapevine.data.HeldOut;
import grapevine.data.LibSvm;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.data.Target;
import grapevine.fixtures.ForgedRuns;
import grapevine.fixtures.SavedRunFile;
import grapevine.lab.migration.OldReaders;
import grapevine.lab.setup.FromData;
import grapevine.privacy.DpSgd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A saved run holds its test rows and its encoding. To imitate a later correction, a run is trained on the reading of an
 * old reader. Its file has today's revision, so that opening it tries no old reader.
 */
class RunInputsTest {

    @TempDir
    private Path folder;

    private Path write(String name, String header, int rows, IntFunction<String> row) throws IOException {
        List<String> lines = new ArrayList<>(header.isEmpty() ? List.of() : List.of(header));
        IntStream.range(0, rows).mapToObj(row).forEach(lines::add);
        return Files.write(folder.resolve(name), lines);
    }

    /** Few different rows, which the two draws split differently. */
    private Path coarse(String name, long seed) throws IOException {
        Random random = new Random(seed);
        return write(
                name,
                "x,soil,site,label",
                120,
                i -> (i % 11 == 0 ? "" : random.nextInt(4)) + "," + (random.nextBoolean() ? "clay" : "sand") + ","
                        + (i % 2 == 0 ? "east" : "west") + "," + random.nextInt(3));
    }

    private static Experiment on(Source source) {
        return Experiment.complete(2).data(source).model("mlp(4)").batch(4);
    }

    private static Dataset data(Run run) {
        return ((FromData) run.experiment().setup().learning()).source().load();
    }

    private Path saved(Source source) {
        Path file = folder.resolve("saved.run");
        try (Run run = on(source).run(2)) {
            run.save(file);
        }
        return file;
    }

    private void assertSurvivesCorrection(Source before, Source today) {
        assertNotEquals(today.load().checksum(), before.load().checksum(), "the correction has no effect");
        Path file = saved(before);
        try (Run resumed = Run.resume(file).run(1).save(file);
                Run twice = Run.resume(file).run(1);
                Run typed = on(today).resume(file).run(1);
                Run uninterrupted = on(before).run(4)) {
            assertEquals(before.load().checksum(), data(resumed).checksum());
            assertArrayEquals(uninterrupted.models(), twice.models());
            assertArrayEquals(uninterrupted.models(), typed.models());
        }
    }

    @Test
    void theFileNamesTheLinesOfTheTestRowsAndTheWordsOfAColumn() throws IOException {
        Path table = write("t.csv", "A title\n\nsoil,line", 40, i -> (i % 3 == 0 ? "clay," : "sand,") + (i + 4));
        Csv csv = new Csv(table, "line").target(Target.NUMBER);
        List<Long> tested = new ArrayList<>();
        for (float target : csv.load().test().targets())
            tested.add(Math.round(csv.load().metadata().targetScale().restore(target)));

        JsonObject inputs = SavedRunFile.read(saved(csv))
                .body()
                .getAsJsonObject("experiment")
                .getAsJsonArray("inputs")
                .get(0)
                .getAsJsonObject();

        assertEquals(8, tested.size());
        assertEquals(tested, rows(inputs, "testRows"));
        assertEquals(32, rows(inputs, "trainingRows").size());
        assertTrue(Collections.disjoint(tested, rows(inputs, "trainingRows")));
        assertTrue(inputs.get("table").toString().contains("\"words\":[\"clay\",\"sand\"]"), inputs.toString());
    }

    /** As FORMATS.md describes them. */
    private static List<Long> rows(JsonObject inputs, String name) throws IOException {
        byte[] packed = Base64.getDecoder().decode(inputs.get(name).getAsString());
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            ByteBuffer bytes = ByteBuffer.wrap(in.readAllBytes()).order(ByteOrder.LITTLE_ENDIAN);
            List<Long> rows = new ArrayList<>();
            while (bytes.hasRemaining()) rows.add(bytes.getLong());
            return rows;
        }
    }

    @Test
    @Tag("slow")
    void aRunKeepsItsTestRowsIfTheDrawIsCorrected() throws IOException {
        for (int seed = 0; seed < 2; seed++) {
            Path file = coarse("t" + seed + ".csv", seed);
            Csv csv = new Csv(file, "label", seed).fillMissing(true);
            Random random = new Random(seed);
            Path svm = write("t" + seed + ".svm", "", 100, i -> random.nextInt(2) + " 1:" + random.nextInt(6));
            for (Source source : List.of(
                    csv,
                    csv.target(Target.NUMBER),
                    csv.clients("site").scaleBySite(true),
                    csv.texts("soil"),
                    new HeldOut(new Standardised(csv), 0.25, 1),
                    new Few(csv, 40, 0),
                    new LibSvm(svm))) assertSurvivesCorrection(OldReaders.equalRowsTogether(source), source);
        }
    }

    @Test
    void aRunKeepsItsFeaturesIfTheTypesOfColumnsAreCorrected() throws IOException {
        Path table = write("t.csv", "id,day,label", 60, i -> i + ",Jan " + (1 + i % 4) + " 2024," + i * 7 % 3);
        Csv csv = new Csv(table, "label");
        assertEquals(List.of(1), csv.load().shape());
        assertEquals(List.of(5), OldReaders.plain(csv).load().shape());
        assertSurvivesCorrection(OldReaders.plain(csv), csv);
    }

    @Test
    void aRunKeepsItsRowsIfAReaderNoLongerSkipsOne() throws IOException {
        Csv csv = new Csv(write("t.csv", "x,label", 41, i -> i == 40 ? "Total,3" : "k" + i % 3 + "," + i % 7), "label")
                .asWritten("x");
        assertSurvivesCorrection(OldReaders.totalsByName(csv), csv);
    }

    /** The forged checksum stands for a reader that made other numbers of the same cells. */
    @Test
    void aRunKeepsItsTestRowsIfCellsAreReadDifferently() throws IOException {
        Csv csv = OldReaders.equalRowsTogether(new Csv(coarse("t.csv", 0), "label").fillMissing(true));
        Path file = ForgedRuns.replaced(saved(csv), '"' + csv.load().checksum() + '"', "\"other\"");
        try (Run run = Run.resume(file).run(1)) {
            assertArrayEquals(csv.load().test().features(), data(run).test().features());
        }
    }

    @Test
    void aChangedFileIsReadAsByANewExperiment() throws IOException {
        IntFunction<String> row = i -> i * 37 % 101 + "," + (i < 80 || i % 2 == 0 ? "train" : "test") + "," + i % 3;
        Csv csv = new Csv(write("t.csv", "x,fold,label", 100, row), "label").splitBy("fold");
        Path file = saved(csv);
        write("t.csv", "x,fold,label", 130, row);
        try (Run run = Run.resume(file).fork(e -> e)) {
            assertEquals(on(csv), run.experiment());
            assertEquals(25, data(run).test().size());
        }
    }

    @Test
    void aPrivateRunIsRefusedOnAGrownFileWhichWouldLowerItsEpsilon() throws IOException {
        IntFunction<String> row = i -> i * 37 % 101 + "," + i % 2;
        Path file = folder.resolve("private.run");
        on(new Csv(write("t.csv", "x,label", 100, row), "label"))
                .trainWith(new DpSgd(1, 1))
                .run(2)
                .save(file)
                .close();
        write("t.csv", "x,label", 200, row);
        try (Run run = Run.resume(file)) {
            assertTrue(run.value("epsilon") > 0);
            assertTrue(assertThrows(IllegalStateException.class, () -> run.fork(e -> e))
                    .getMessage()
                    .contains("since its epsilon depends on them"));
        }
    }

    @Test
    void aRunOnUnchangedDataOpensInSilenceAsItWasTyped() throws IOException {
        Csv csv = new Csv(coarse("t.csv", 0), "label").fillMissing(true);
        Path file = saved(csv);
        assertEquals("", notes(() -> {
            try (Run run = Run.resume(file)) {
                assertEquals(on(csv), run.experiment());
            }
        }));
    }
}
