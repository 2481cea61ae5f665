package grapevine.data;

import static grapevine.data.SiteTablesTest.csv;
import static grapevine.data.SiteTablesTest.file;
import static grapevine.data.SiteTablesTest.write;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.fixtures.StandardError;
import grapevine.inference.TrainedModel;
import grapevine.lab.migration.OldReaders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A model reads what its training read, and warns of rows that are far from that. */
class NewRowsTest {

    @TempDir
    Path folder;

    private TrainedModel trained(Source source) {
        try (Run run = Experiment.complete(2).data(source).model("softmax").run(1)) {
            return TrainedModel.load(run.model().save(folder.resolve("model.safetensors")));
        }
    }

    private static String printed(Runnable action) {
        return String.join("\n", StandardError.linesOf(action));
    }

    @Test
    void inputsInAnotherUnitAreRefusedAndOthersFarOutsideAreShown() throws IOException {
        TrainedModel model = trained(csv("predict/train.csv"));
        double[][] expected = model.predict(file("predict/reference.csv")).probabilities();
        Csv grams = new Csv(file("predict/grams.csv"));
        assertEquals(
                "grams.csv line 2 needs a number like those of the training rows, 1.25 to 8.85, in mass, got 3125; call predict(new Csv(file).rescale(\"mass\", 0.001)) if the unit differs, or else predict(new Csv(file).asWritten(\"mass\"))",
                assertThrows(IllegalArgumentException.class, () -> model.predict(grams.file()))
                        .getMessage());
        assertArrayEquals(expected, model.predict(grams.rescale("mass", 0.001)).probabilities());
        assertTrue(
                model.predict(grams.asWritten("mass"))
                        .toString()
                        .endsWith(
                                "mass is 1.25 to 8.85 in the training data, but here 2 of 2 values lie outside, as far as 3125"));
        var shares =
                tech.tablesaw.api.Table.read().csv(file("predict/reference.csv").toFile());
        assertTrue(assertThrows(IllegalArgumentException.class, () -> model.predict(shares))
                .getMessage()
                .contains("predict(new TableSource(table).rescale(\"share\", 100)) if 0.4 means 40%"));
        assertArrayEquals(
                expected,
                model.predict(new TableSource(shares).rescale("share", 100)).probabilities());
        assertArrayEquals(
                expected,
                model.predict(new Csv(file("predict/reference.csv")).table()).probabilities());
        TrainedModel numbers = trained(new Showers(40, 20, 1));
        double[] far = new double[new Showers(40, 20, 1).load().train().width()];
        far[0] = 1e4;
        assertEquals("", printed(() -> numbers.predict(far)).strip());
        assertTrue(numbers.predict(far).notes().get(0).startsWith("a feature is "));
    }

    @Test
    void aTestFileFromOtherDaysIsNoted() throws IOException {
        Path train = write(folder.resolve("a.csv"), "day,label", 20, i -> "2024-03-" + (10 + i) + "," + i % 2);
        Path test = write(folder.resolve("b.csv"), "day,label", 10, i -> "2024-02-" + (19 + i) + "," + i % 2);
        assertTrue(new Csv(train, "label")
                .test(test)
                .load()
                .notes()
                .toString()
                .contains("b.csv: day is 2024-03-10 to 2024-03-29 in the training data"));
    }

    @Test
    void unclearCellsAreDecidedByTheTrainingRowsOrRefused() throws IOException {
        TrainedModel model = trained(csv("predict/train.csv"));
        assertArrayEquals(model.encode(file("predict/reference.csv"))[0], model.encode(file("predict/one-row.csv"))[0]);
        assertEquals(
                "dotted-days.csv line 2 needs a clear order of day and month in day, got 03.04.2024; write it as 2024-12-31",
                assertThrows(IllegalArgumentException.class, () -> model.predict(file("predict/dotted-days.csv")))
                        .getMessage());
    }

    @Test
    void everyTrainingFileCanBePredicted() throws IOException {
        Path dotted = write(
                folder.resolve("dotted.csv"),
                "day,label",
                20,
                i -> "0" + (1 + i % 9) + ".1" + i % 3 + ".2024," + i % 2);
        Path thousands = write(
                folder.resolve("thousands.tsv"), "price\tlabel", 20, i -> (1 + i % 7) + ".2" + (10 + i) + "\t" + i % 2);
        Path titled = write(
                folder.resolve("titled.csv"), "note\n".repeat(150) + "x,label", 20, i -> i * 7 % 11 + "," + i % 2);
        Path total =
                write(folder.resolve("total.csv"), "x,label", 21, i -> i == 20 ? "Total,10" : i * 7 % 11 + "," + i % 2);
        Path stale = Files.writeString(
                folder.resolve("stale.csv"), Files.readString(total).replace("Total,10", "Total,20"));
        for (Csv csv : List.of(
                csv("units-row.csv"),
                new Csv(dotted, "label").dayFirst(false),
                new Csv(thousands, "label").decimal(","),
                new Csv(titled, "label").skipLines(150),
                OldReaders.totalsByName(new Csv(stale, "label")),
                new Csv(total, "label"))) {
            float[][] rows = trained(csv).encode(csv.file());
            assertEquals(20, rows.length);
            Set<Float> encoded = Arrays.stream(rows).map(row -> row[0]).collect(Collectors.toSet());
            assertTrue(
                    encoded.contains(csv.load().train().features()[0]),
                    csv.file().toString());
        }
    }

    @Test
    void newRowsAreCorrectedLikeThoseOfTheirSite() throws IOException {
        TrainedModel model = trained(csv("site-units").rescale("height", 0.01, "west"));
        String header = Files.readAllLines(file("site-units/east.csv")).get(0);
        IntFunction<String> row = height -> Arrays.stream(header.split(",", -1))
                .map(name -> name.equals("height") ? "" + height : "5")
                .collect(Collectors.joining(","));
        assertArrayEquals(
                model.encode(write(folder.resolve("east.csv"), header, 1, i -> row.apply(2))),
                model.encode(write(folder.resolve("west_test.csv"), header, 1, i -> row.apply(200))));
    }
}
