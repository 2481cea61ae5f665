package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.data.SiteTablesTest.csv;
import static grapevine.data.SiteTablesTest.file;
import static grapevine.data.SiteTablesTest.write;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.inference.TrainedModel;
import grapevine.lab.migration.OldReaders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Test rows that are the latest or whole groups, and windows over a series. */
class HonestSplitTest {

    @TempDir
    Path folder;

    /** A feature of all examples, in the unit of the file. */
    private static int[] values(Dataset data, Samples samples, int feature) {
        var columns = data.metadata().encoding().columns();
        var scaling = columns.get(feature % columns.size()).scaling();
        return IntStream.range(0, samples.size())
                .map(i -> (int) Math.round(scaling.restore(samples.features()[i * samples.width() + feature])))
                .toArray();
    }

    private static Set<Integer> set(int[] values) {
        return Arrays.stream(values).boxed().collect(Collectors.toSet());
    }

    @Test
    void sortedTimesAndRepeatingIdsDecideTheTestRowsEvenIfLeftOut() {
        Csv hourly = new Csv(file("hourly.csv"), "level"), trees = new Csv(file("repeated-trees.csv"), "crop");
        assertEquals(
                hourly.holdOutLatest("time").keep("time").load().checksum(),
                hourly.load().checksum());
        assertEquals(
                hourly.holdOutLatest("time").load().checksum(),
                hourly.leaveOut("time").load().checksum());
        for (Csv same : List.of(trees, trees.leaveOut("tree_id"), trees.select("girth", "rain")))
            assertEquals(
                    trees.holdOutGroups("tree_id").load().checksum(),
                    same.load().checksum());
        for (Csv table : List.of(hourly, trees))
            assertEquals(
                    OldReaders.lenient(table).load().checksum(),
                    table.holdOutRandom(true).load().checksum());
    }

    @Test
    void severalSeriesAreKeptApartOrRefused() throws IOException {
        Csv pigs = new Csv(
                write(
                        folder.resolve("pigs.csv"),
                        "pig,time,x,label",
                        240,
                        i -> "p" + i / 8 + "," + i % 8 + "," + i * 37 % 41 + "," + i / 8 % 2),
                "label");
        assertEquals(pigs.holdOutGroups("pig").load().checksum(), pigs.load().checksum());
        assertEquals(
                pigs.window(new Window(3).per("pig")).load().checksum(),
                pigs.window(new Window(3)).load().checksum());
        Csv runs = new Csv(
                write(folder.resolve("runs.csv"), "time,x,label", 60, i -> i % 12 + "," + i * 37 % 41 + "," + i / 25),
                "label");
        assertTrue(refusal(runs.window(new Window(2)))
                .startsWith("runs.csv line 14 needs a later time than the row before"));
        assertTrue(runs.window(new Window(2))
                .asWritten("time")
                .load()
                .notes()
                .contains("only test rows have the label 2, so they count as errors"));
    }

    @Test
    void aDayOfTheMonthCountsWithItsMonth() throws IOException {
        Path file = write(
                folder.resolve("days.csv"),
                "Day,Month,label",
                90,
                i -> 1 + i % 30 + "," + (1 + i / 30) + "," + i / 7 % 2);
        Csv days = new Csv(file, "label");
        assertEquals(
                days.holdOutLatest("Month", "Day").keep("Month", "Day").load().checksum(),
                days.load().checksum());
    }

    @Test
    void monthsAreDates() {
        assertEquals(2, csv("months.csv").load().train().width());
    }

    @Test
    void noTestOrValidationRowIsEarlierThanATrainingRowOfItsClient() throws IOException {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            Path file = write(
                    folder.resolve(seed + ".csv"),
                    "site,day,label",
                    150,
                    i -> i % 3 + "," + (100 * (i % 3) + random.nextInt(40)) + "," + i % 2);
            Csv csv =
                    new Csv(file, "label").clients("site").holdOutLatest("day").keep("day");
            assertEquals(30, csv.load().test().size(), 6);
            for (Dataset data : List.of(csv.load(), new HeldOut(csv, 0.25, 0).load()))
                for (int site = 0; site < 3; site++) {
                    int from = 100 * site;
                    int last = Arrays.stream(values(data, data.train(), 0))
                            .filter(day -> day < from + 100)
                            .max()
                            .orElseThrow();
                    int first = Arrays.stream(values(data, data.test(), 0))
                            .filter(day -> day >= from)
                            .min()
                            .orElseThrow();
                    assertTrue(last < first && first < from + 100, "seed " + seed);
                }
        }
    }

    @Test
    void noGroupIsOnTwoSides() throws IOException {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            Path file = write(
                    folder.resolve(seed + ".csv"),
                    "site,person,label",
                    300,
                    i -> i % 2 + "," + (100 * (i % 2) + random.nextInt(10)) + "," + i / 2 % 2);
            Csv csv = new Csv(file, "label", seed)
                    .clients("site")
                    .holdOutGroups("person")
                    .keep("person");
            assertEquals(4, set(values(csv.load(), csv.load().test(), 0)).size());
            for (Dataset data : List.of(csv.load(), new HeldOut(csv, 0.25, 0).load())) {
                assertTrue(Collections.disjoint(set(values(data, data.train(), 0)), set(values(data, data.test(), 0))));
                assertEquals(Set.of(0, 1), set(data.test().subjects()));
            }
        }
    }

    /** Two series, shuffled: x is 100 times the series plus the time, and y is twice x. */
    private Csv series() throws IOException {
        return new Csv(
                        write(folder.resolve("series.csv"), "unit,time,x,y", 40, i -> {
                            int time = i / 2 * 7 % 20, x = 100 * (i % 2) + time;
                            return i % 2 + "," + time + "," + x + "," + 2 * x;
                        }),
                        "y")
                .target(Target.NUMBER)
                .holdOutLatest("time")
                .keep("x");
    }

    @Test
    void aWindowHoldsTheRowsBeforeItsLabelInOneSeries() throws IOException {
        Dataset data = series().window(new Window(3).horizon(2).per("unit")).load();
        assertEquals(List.of(3, 2), data.shape());
        assertEquals(2 * (16 - 4), data.train().size());
        assertEquals(Set.of(12, 13, 14, 15, 112, 113, 114, 115), set(values(data, data.test(), 0)));
        for (Samples samples : List.of(data.train(), data.test())) {
            int[] first = values(data, samples, 0);
            assertArrayEquals(Arrays.stream(first).map(x -> x + 2).toArray(), values(data, samples, 4));
            assertArrayEquals(Arrays.stream(first).map(x -> 2 * x + 4).toArray(), values(data, samples, 5));
            for (int i = 0; i < first.length; i++)
                assertEquals(2 * (first[i] + 4), data.metadata().targetScale().restore(samples.targets()[i]), 1e-3);
        }
        assertEquals(
                List.of(3, 1), series().window(new Window(3).per("unit")).load().shape());
        assertTrue(refusal(series().window(new Window(3))).contains("per(column)"));
        assertTrue(refusal(series().window(new Window(30).per("unit"))).endsWith("choose a shorter Window"));
    }

    @Test
    void aSavedModelOfWindowsPredictsFromRows() throws IOException {
        Csv csv = series().window(new Window(3).horizon(2).per("unit"));
        try (Run run = Experiment.complete(2).data(csv).model("linear").run(2)) {
            TrainedModel model = TrainedModel.load(run.model().save(folder.resolve("model.safetensors")));
            Path rows = write(
                    folder.resolve("new.csv"),
                    "y,x,time,unit",
                    3,
                    i -> 2 * (14 - i) + "," + (14 - i) + "," + (14 - i) + ",0");
            int same = Arrays.stream(values(csv.load(), csv.load().test(), 0))
                    .boxed()
                    .toList()
                    .indexOf(12);
            assertArrayEquals(
                    new double[] {model.predict(csv.load().test()).values()[same]},
                    model.predict(rows).values(),
                    1e-3);
            assertEquals(
                    List.of(0), model.predict(rows).table().intColumn("row").asList());
            assertEquals(2 * 18, model.predict(csv.file()).size());
            run.save(folder.resolve("run.zip"));
            try (Run resumed = Run.resume(folder.resolve("run.zip"))) {
                assertEquals(run.experiment(), resumed.experiment());
            }
        }
    }

    @Test
    void twoWaysToTestAreRefusedWhereTheyAreTyped() {
        Csv csv = new Csv(file("hourly.csv"), "level").holdOutLatest("time");
        assertThrows(IllegalArgumentException.class, () -> csv.holdOutGroups("wind"));
        assertThrows(IllegalArgumentException.class, () -> csv.holdOutLastRows(true));
        assertThrows(IllegalArgumentException.class, () -> csv.test(file("hourly.csv")));
    }
}
