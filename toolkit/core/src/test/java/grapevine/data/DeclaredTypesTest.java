package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.data.TableWriters.columnValues;
import static grapevine.data.TableWriters.features;
import static grapevine.data.TableWriters.parquet;
import static grapevine.data.TableWriters.row;
import static grapevine.data.TableWriters.sheet;
import static grapevine.data.TableWriters.stored;
import static grapevine.data.TableWriters.workbook;
import static grapevine.data.TableWriters.written;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.tables.loading.ReadRows;
import grapevine.lab.migration.OldReaders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a file declares beats what the reader guesses. */
class DeclaredTypesTest {
    @TempDir
    Path folder;

    private Csv file(String name, String text) throws IOException {
        return new Csv(Files.writeString(folder.resolve(name), text), "label");
    }

    /** Thirty records, with single quotes for double ones. */
    private Csv json(IntFunction<String> record) throws IOException {
        return file(
                "t.jsonl",
                IntStream.range(0, 30)
                        .mapToObj(i -> "{" + record.apply(i).replace('\'', '"') + "}\n")
                        .collect(Collectors.joining()));
    }

    private static String cycle(int i, String... cells) {
        return cells[i % cells.length];
    }

    private Csv book(String format, double... days) throws IOException {
        String styles = "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='" + format
                + "'/></numFmts><cellXfs><xf/><xf numFmtId='164'/></cellXfs></styleSheet>";
        String rows = row("took", "label")
                + IntStream.range(0, days.length)
                        .mapToObj(i -> row("<c s='1'><v>" + days[i] + "</v></c>", cycle(i, "a", "b")))
                        .collect(Collectors.joining());
        return new Csv(
                workbook(Files.createTempFile(folder, "t", ".xlsx"), Map.of("styles", styles, "sheet", sheet(rows))),
                "label");
    }

    @Test
    void aZeroWithoutItsFirstDigitIsZero() throws IOException {
        assertArrayEquals(
                new double[] {0, .5, .7, 0, .9, .6, .8, .4, .3, .2}, columnValues(stored("bare-zero.arff"), "x"));
        String head = "@relation r\n@attribute x real\n@attribute label {a,b}\n@data\n";
        assertArrayEquals(
                new double[] {0, 0, 0, 2}, columnValues(file("t.arff", head + "-.0,a\n+.0,b\n{0 .0}\n2.0,b\n"), "x"));
        assertTrue(refusal(file("t.arff", head + "1.5.0,a\n2,b\n3,a\n")).contains("in x, got 1.5.0"));
    }

    @Test
    void declaredCategoriesAreNeverMerged() {
        Dataset data = stored("case.arff").read();
        assertEquals(List.of("CM7", "Cm7", "G7"), data.classes());
        assertEquals(
                List.of("x", "g=AABB", "g=AaBb", "g=aabb"),
                data.metadata().encoding().featureNames());
        assertEquals(List.of(), data.notes());
        assertEquals(
                List.of("AABB", "AaBb", "aabb"),
                stored("case.arff").clients("g").read().metadata().clients().stream()
                        .sorted()
                        .toList());
    }

    @Test
    void categoriesStayApartAcrossFiles() throws IOException {
        String head = "@relation r\n@attribute x real\n@attribute label {hid,hId,hod}\n@data\n";
        file("east.arff", head + "1.5,hid\n2.5,hod\n".repeat(5));
        file("west.arff", head + "3.5,hId\n4.5,hod\n".repeat(5));
        assertEquals(
                List.of("hId", "hid", "hod"), new Csv(folder, "label").read().classes());
    }

    @Test
    void aDeclaredClassIsNoMissingLabel() throws IOException {
        Csv countries = file(
                "t.arff", "@relation r\n@attribute x real\n@attribute label {NA,ZA}\n@data\n1.5,NA\n2.5,ZA\n3.5,?\n");
        Dataset data = countries.dropUnlabelled(true).test(countries.file()).read();
        assertEquals(List.of("NA", "ZA"), data.classes());
        assertEquals(2, data.train().size());
    }

    @Test
    void textLabelsStayAsWrittenInEveryTypedFormat() throws IOException {
        List<String> versions = List.of("3.1", "3.10", "3.9");
        assertEquals(versions, stored("strlabel.parquet").read().classes());
        IntFunction<String> label = i -> versions.get(i % 3);
        Dataset lines =
                json(i -> "'x':" + i % 7 + ",'label':'" + label.apply(i) + "'").read();
        assertEquals(versions, lines.classes());
        assertEquals(
                List.of(
                        "kept 3.1 and 3.10 apart in label, since the file has them as texts; replace(\"label\", \"3.10\", \"3.1\") overrules"),
                lines.notes());
        String head = "@relation r\n@attribute x real\n@attribute label string\n@data\n";
        assertEquals(
                versions,
                file("t.arff", head + "1,3.1\n2,3.10\n3,3.9\n".repeat(4)).read().classes());
        String rows = row("x", "label") + (row(1, "3.1") + row(2, "3.10") + row(3, "3.9")).repeat(4);
        assertEquals(
                versions,
                new Csv(workbook(folder.resolve("t.xlsx"), Map.of("sheet", sheet(rows))), "label")
                        .read()
                        .classes());
        assertEquals(
                List.of("3.1", "3.10", "4.0"),
                stored("reviews.jsonl").texts("text").texts().classes());
    }

    @Test
    void spellingsAndMarksInTextsStayUntilTheUserSaysOtherwise() throws IOException {
        Csv table = json(i -> "'x':" + i % 7 + ",'land':'" + cycle(i, "NA", "ZA") + "','label':'"
                + cycle(i, "ripe", "Ripe", "raw") + "'");
        assertEquals(List.of("x", "land=NA", "land=ZA"), features(table));
        assertEquals(List.of("Ripe", "raw", "ripe"), table.read().classes());
        assertTrue(table.read()
                .notes()
                .contains("kept NA in land, since the file has it as text; missing(marks) overrules"));
        assertEquals(List.of("x", "land=ZA"), features(table.missing("NA").fillMissing(true)));
        assertEquals(
                List.of("raw", "ripe"),
                table.replace("label", "Ripe", "ripe").read().classes());
    }

    @Test
    void codesInATextColumnAreCategories() {
        Csv codes = stored("strcode.parquet").leaveOut("site");
        assertEquals(List.of("x", "code=401.9", "code=250.10", "code=250.1", "code=428.0"), features(codes));
        assertEquals(
                List.of("read code as words, since the file has them as texts; decimal(\".\") overrules"),
                codes.read().notes().subList(0, 1));
        assertArrayEquals(new double[] {401.9, 250.1}, Arrays.copyOf(columnValues(codes.decimal("."), "code"), 2));
    }

    @Test
    void numbersInTextsThatHardlyRepeatAreRefused() throws SQLException {
        Path file = parquet(
                folder.resolve("t.parquet"),
                "SELECT (range * 7 % 30 + 0.5)::VARCHAR AS price, range % 2 AS label FROM range(30)");
        assertEquals(
                "t.parquet needs numbers or words that repeat in price, got 30 different texts such as 0.5; call decimal(\".\") if they are numbers, or words(\"price\") if they are codes",
                refusal(new Csv(file, "label")));
        assertEquals(
                "t.parquet needs numbers or labels that repeat in price, got 30 different texts such as 0.5; call target(Target.NUMBER) or target(Target.CLASSES)",
                refusal(new Csv(file, "price")));
        assertTrue(new Csv(file, "price").target(Target.NUMBER).read().numeric());
    }

    @Test
    void textsThatCanOnlyBeQuantitiesAreNumbers() throws IOException {
        assertEquals(
                List.of("x", "mass"),
                features(json(i -> "'x':" + i % 7 + ",'mass':'" + i % 4 + " g','label':" + i % 2)));
        Csv levels = json(i -> "'dose':'" + cycle(i, "low", "high") + "','label':" + i % 3);
        assertEquals(
                List.of("dose"), features(levels.replace("dose", "low", "1").replace("dose", "high", "5")));
        Csv quoted = json(i -> "'x':'" + i % 7 + ".5','label':'" + cycle(i, "a", "b") + "'");
        assertEquals(1.5, columnValues(quoted, "x")[1]);
        assertEquals(
                List.of("read the texts in x as numbers; words(columns) overrules"),
                quoted.read().notes());
    }

    @Test
    void ordinaryTypedFilesNeedNoNote() throws IOException {
        for (String[] labels : new String[][] {{"yes", "no"}, {"0", "1"}})
            assertEquals(
                    List.of(),
                    json(i -> "'x':" + i % 7 + ",'soil':'" + cycle(i, "clay", "sand", "loam") + "','label':'"
                                    + cycle(i, labels) + "'")
                            .read()
                            .notes());
    }

    @Test
    void timesOfADayOrMoreKeepTheScaleOfShorterOnes() throws IOException {
        assertEquals(1.1, columnValues(stored("dur.xlsx"), "took")[0]); // 26:24
        double[] days = {0.25, 1, 1.5, 59.5, 60.5, 400};
        assertArrayEquals(days, columnValues(book("h:mm", days), "took"));
        assertArrayEquals(new double[] {19723.25, 19723.5}, columnValues(book("h:mm", 45292.25, 45292.5), "took"));
    }

    @Test
    void newRowsMayHaveLongerTimesThanTheTrainingRows() throws IOException {
        var encoding = book("h:mm", 0.25, 0.75, 0.25, 0.75)
                .test(book("h:mm", 0.5).file())
                .read()
                .metadata()
                .encoding();
        float encoded = ReadRows.of(encoding, book("h:mm", 1.25).file()).features[0];
        assertEquals(1.25, encoding.columns().get(0).scaling().restore(encoded), 1e-6);
    }

    @Test
    void datesAndTimesInOneColumnAreRefused() throws IOException {
        Csv zeros = stored("date-zero.xlsx");
        assertEquals(
                "needs a date like the other rows in took, got 00:00:00; correct it, or call missingIn(\"took\", \"00:00:00\") if it marks a gap",
                refusal(zeros).replaceFirst("date-zero.xlsx row \\d+ ", ""));
        assertTrue(
                Arrays.stream(columnValues(zeros.missingIn("took", "00:00:00").fillMissing(true), "took"))
                        .allMatch(day -> day > 19_000));
        assertTrue(refusal(book("h:mm", 0.5, 45292.5, 0.25))
                .contains("row 3 needs a time without a date like the other rows"));
        assertTrue(refusal(file("t.csv", "day,label\n2024-01-01,a\n18:30,b\n2024-01-03,a\n"))
                .startsWith("t.csv line 3 needs a date like"));
        Path mixed = folder.resolve("t.csv");
        assertTrue(refusal(file("dates.csv", "day,label\n2024-01-01,a\n2024-01-02,b\n")
                        .test(mixed))
                .startsWith("t.csv line 3 needs a date like"));
    }

    @Test
    @Tag("slow")
    void durationsAreSecondsWhateverTheirUnit() {
        Csv shards = written("durations");
        double[] seconds = {1, 90, 3600, 7};
        assertArrayEquals(
                IntStream.range(0, 16).mapToDouble(i -> seconds[i % 4]).toArray(), columnValues(shards, "stay"));
        Csv nanos = written("durations/part-00003.parquet").pairs(false);
        Path millis = shards.file().resolve("part-00001.parquet");
        for (Csv csv : List.of(nanos, nanos.rescale("stay", 0.5))) {
            Dataset data = csv.test(millis).read();
            assertArrayEquals(data.train().features(), data.test().features());
            assertArrayEquals(
                    data.train().features(), ReadRows.of(data.metadata().encoding(), millis).features);
        }
        Dataset earlier = OldReaders.undeclared(nanos.test(nanos.file())).load();
        assertEquals(
                924.5e9,
                earlier.metadata().encoding().columns().get(0).scaling().mean(),
                1e6);
        assertArrayEquals(
                earlier.train().features(), ReadRows.of(earlier.metadata().encoding(), nanos.file()).features);
    }

    @Test
    void minutesAndSecondsBesideHoursAreRefused() throws IOException {
        for (String hour : List.of("1:02:10", "01:02:10"))
            assertEquals(
                    "t.csv line 2 needs hours, minutes and seconds like other rows in time, got 18:30; write it as 0:18:30 or 18:30:00",
                    refusal(file("t.csv", "time,label\n18:30,a\n19:45,b\n" + hour + ",a\n21:10,b\n17:55,a\n")));
        assertArrayEquals(
                new double[] {.75, .25, .875, .5},
                columnValues(file("t.csv", "time,label\n18:00,a\n06:00:01,b\n21:00:01,a\n12:00,b\n"), "time"));
    }

    @Test
    void minutesBeyond23BesideHoursAreRefusedAlsoIfTheyRepeat() throws IOException {
        String rows = "42:10,a\n58:03,b\n1:02:10,a\n42:10,b\n";
        for (String table : List.of(rows.repeat(10), rows + "1:02:10,a\n1:10:00,b\n".repeat(3)))
            assertEquals(
                    "t.csv line 2 needs hours, minutes and seconds in time, got 42:10; write it as 0:42:10 if that is meant, or call words(\"time\")",
                    refusal(file("t.csv", "time,label\n" + table)));
        assertEquals(
                List.of("time=42:10", "time=58:03", "time=1:02:10"),
                features(file("t.csv", "time,label\n" + rows.repeat(10)).words("time")));
    }

    @Test
    void timesThatCannotBeReadNeverBecomeWordsInSilence() throws IOException {
        Csv scores = file("t.csv", "score,label\n" + "25:23,a\n25:27,b\n".repeat(10));
        assertEquals(List.of("score=25:23", "score=25:27"), features(scores));
        assertTrue(scores.read()
                .notes()
                .contains("read score as words; if they are times, write them as numbers, or like 0:42:10"));
        String distinct = IntStream.range(30, 42).mapToObj(k -> k + ":10").collect(Collectors.joining(" "));
        Map.of(
                        "18:30.5 21:05.1 19:44.0 23:10.2 1:02:10",
                        "got 18:30.5; write it as 0:18:30.5 if",
                        "18:30 21:05 19:44 23:10 25:44",
                        "got 25:44; write it as 0:25:44 if",
                        "DNF 42:10 55:03 48:30 1:02:10",
                        "got 42:10; write it as 0:42:10 if",
                        "1:20.456 1:21.004 1:19.950 1:22.100 1:02:10",
                        "got 1:20.456; write it as 0:01:20.456 if",
                        "\"18:30,5\" 1:01:00 1:02:00 1:03:00 1:02:10",
                        "write it as 0:18:30.5 if",
                        distinct,
                        "got 30:10; write it as 0:30:10 if",
                        "18:30 21:05 19:44 23:10 24:00",
                        "below 24 hours in time, got 24:00; write the times as numbers",
                        "25:02:10 23:10:05 30:01:02 26:00:00 27:00:00",
                        "below 24 hours in time, got 25:02:10; write the times as numbers")
                .forEach((times, advice) -> {
                    String said = refusal(assertDoesNotThrow(
                            () -> file("t.csv", "time,label\n" + times.replace(" ", ",a\n") + ",b\n")));
                    assertTrue(said.contains(advice), said);
                });
    }

    @Test
    void onlyLabelsWithNumbersAreOfferedAsNumbers() throws IOException {
        String rows = IntStream.range(10, 40)
                .mapToObj(k -> k * 7 % 30 + ".5,0:" + k + ":10\n")
                .collect(Collectors.joining());
        assertTrue(file("t.csv", "x,label\n" + rows).read().notes().contains("read label as 30 classes"));
    }

    @Test
    void theSchemaOfPandasDeclaresCategories() throws IOException {
        String table =
                "{'schema':{'fields':[{'name':'x','type':'number'},{'name':'k','constraints':{'enum':[10,20]}}]},"
                        + "'data':[{'x':1.5,'k':10,'label':'a'},{'x':2.5,'k':20,'label':'b'},{'x':0.5,'k':20,'label':'a'}]}";
        Csv csv = file("t.json", table.replace('\'', '"'));
        assertEquals(List.of("x", "k=10", "k=20"), features(csv));
        String sorted = "{" + table.substring(table.indexOf("'data'"), table.length() - 1)
                + ",'schema':{'fields':[{'constraints':{'enum':[10,20]},'name':'k'},{'name':'x'}]}}";
        assertEquals(features(csv), features(file("sorted.json", sorted.replace('\'', '"'))));
        assertEquals(
                List.of("x", "k"),
                OldReaders.undeclared(csv.test(csv.file()))
                        .load()
                        .metadata()
                        .encoding()
                        .featureNames());
    }

    @Test
    void spacesAroundADeclaredWordDoNotCount() throws IOException {
        String head = "@relation r\n@attribute x real\n@attribute label {a,'a ',b}\n@data\n";
        assertEquals(
                List.of("a", "b"),
                file("t.arff", head + "1,a\n2,'a '\n3,b\n".repeat(4) + "4,b\n5,a\n")
                        .read()
                        .classes());
    }
}
