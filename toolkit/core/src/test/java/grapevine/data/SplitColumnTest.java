package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.lab.migration.OldReaders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SplitColumnTest {

    @TempDir
    Path folder;

    /** Twelve rows with x = 0.5, 1.5, ..., whose folds take turns. The first six are of the site east. */
    private Csv table(String... folds) throws IOException {
        StringBuilder text = new StringBuilder("x,fold,site,y\n");
        for (int i = 0; i < 12; i++)
            text.append(i + ".5," + folds[i % folds.length] + (i < 6 ? ",east," : ",west,")
                    + (i % 4 < 2 ? "no\n" : "yes\n"));
        return new Csv(
                Files.writeString(Files.createTempDirectory(folder, "table").resolve("t.csv"), text), "y");
    }

    private static List<Integer> sizes(Source source) {
        return List.of(source.load().train().size(), source.load().test().size());
    }

    @Test
    void aColumnOfPartsChoosesTheTestRowsUnlessAnOptionGivesItAnotherUse() throws IOException {
        Csv csv = table("train", "train", "test");
        String marked = csv.splitBy("fold").load().checksum();
        assertEquals(marked, csv.load().checksum());
        assertEquals(
                csv.splitBy("fold").select("x").load().checksum(),
                csv.select("x").load().checksum());
        assertEquals(
                OldReaders.lenient(csv).load().checksum(),
                csv.keep("fold").load().checksum());
        assertEquals(2, csv.leaveOut("fold").load().test().size());
        assertTrue(refusal(csv.test(csv.file()))
                .startsWith("t.csv needs one way to choose its test rows, got the marks in fold beside test files"));
        assertTrue(refusal(table("Training", "VAL", "unused"))
                .startsWith("t.csv line 4 needs train, validation or test in fold, got unused"));
        assertEquals(List.of(), table("train", "bus", "car").load().notes());
        for (List<String> flags : List.of(List.of("is_test", "0", "1"), List.of("in_train", "True", "False"))) {
            Files.writeString(
                    table("A", "A", "B").file(),
                    Files.readString(csv.file())
                            .replace("fold", flags.get(0))
                            .replace("A", flags.get(1))
                            .replace("B", flags.get(2)));
            assertEquals(marked, csv.read().checksum());
        }
    }

    @Test
    void theMarkedRowsAreTheTestRowsOfTheirClients() throws IOException {
        Csv csv = table("train", "Train", "TEST").clients("site").splitBy("fold");
        var memory =
                new TableSource(tech.tablesaw.api.Table.read().csv(csv.file().toFile()), "y");

        for (Source source :
                List.of(csv, csv.leaveOut("fold"), memory.clients("site").splitBy("fold"))) {
            Samples test = source.load().test();
            float deviation = (float) Math.sqrt(11.5); // of the training rows, whose mean is 5.5
            assertArrayEquals(new float[] {-3 / deviation, 0, 3 / deviation, 6 / deviation}, test.features(), 1e-6f);
            assertArrayEquals(new int[] {1, 0, 0, 1}, test.labels());
            assertArrayEquals(new int[] {0, 0, 1, 1}, test.subjects());
        }
        assertEquals(
                List.of("2.5", "5.5", "8.5", "11.5"),
                csv.texts("x").texts().test().stream().map(Texts.Example::text).toList());
        assertEquals(
                List.of(3, 1),
                sizes(table(
                                "train", "train", "train", "train", "train", "train", "train", "train", "train",
                                "train", "train", "test")
                        .splitBy("fold")
                        .window(new Window(9))));
    }

    @Test
    void aSavedRunKeepsTheSplitAndPredictsWithoutTheColumn() throws IOException {
        Csv csv = table("train", "train", "test").clients("site").splitBy("fold");
        Experiment.complete(2).data(csv).run(1).save(folder.resolve("run")).close();
        try (Run run = Run.resume(folder.resolve("run"))) {
            assertTrue(run.experiment().toString().contains(".splitBy(\"fold\")"));
            assertEquals(1, run.model().predict(Map.of("x", 2)).size());
        }
    }

    @Test
    void validationRowsAreForTestingOnlyIfNoOthersAre() throws IOException {
        Csv three = table("train", "val", "train", "test").splitBy("fold");
        assertEquals(List.of(6, 3), sizes(three));
        assertEquals(
                List.of("left out 3 validation rows; replace(\"fold\", \"val\", \"train\") trains on them"),
                three.load().notes());
        assertEquals(List.of(9, 3), sizes(three.replace("fold", "val", "train")));
        assertEquals(List.of(8, 4), sizes(table("train", "train", "dev").splitBy("fold")));
    }

    @Test
    void aSiteWithoutTrainingRowsIsNoClient() throws IOException {
        Csv csv = table("train", "train", "test")
                .clients("site")
                .splitBy("fold")
                .replace("fold", "train", "test", "east");
        assertEquals(List.of("west"), csv.load().clients());
        assertEquals(List.of(4, 8), sizes(csv));
        assertArrayEquals(new int[4], csv.load().train().subjects());
        assertEquals(0, csv.load().test().subjects().length);
        assertEquals(List.of("west"), csv.texts("x").texts().clients());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "extra"})
    void anotherCellIsRefusedWithARemedyThatWorks(String cell) throws IOException {
        Csv csv = table("train", cell, "test").splitBy("fold");
        refused(
                "t.csv line 3 needs train, validation or test in fold, got " + (cell.isEmpty() ? "none" : cell)
                        + "; say which it is, as in replace(\"fold\", \"" + cell + "\", \"train\")",
                csv::load);
        assertEquals(List.of(8, 4), sizes(csv.replace("fold", cell, "train")));
    }

    @Test
    void contradictionsAreRefused() throws IOException {
        Csv csv = table("train"), split = csv.splitBy("fold");
        refused(
                "splitBy(\"fold\") needs training and test rows in t.csv, got 12 and 0; call leaveOut(\"fold\") instead to have test rows drawn",
                split::load);
        assertEquals(List.of(10, 2), sizes(csv.leaveOut("fold")));
        refused("a table needs test(...) or splitBy, got both; leave one out", () -> split.test(csv.file()));
        refused(
                "a table needs one way to hold out rows, got splitBy and another; leave one out",
                () -> split.holdOutGroups("site"));
        refused("splitBy(column) needs another column than the label, got y", () -> csv.splitBy("y"));
    }
}
