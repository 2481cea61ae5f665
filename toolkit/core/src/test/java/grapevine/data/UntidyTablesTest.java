package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.tables.Dialect;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.TableEncoding;
import grapevine.data.tables.TableOptions;
import grapevine.data.tables.loading.ReadRows;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.data.tables.loading.SiteFiles;
import grapevine.data.tables.loading.TableReader;
import grapevine.lab.migration.OldReaders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** The reader's guesses, warnings and refusals, and its encoding of new rows. */
class UntidyTablesTest {
    @TempDir
    Path folder;

    private int files;

    private Csv csv(String text) throws IOException {
        return new Csv(
                Files.writeString(
                        Files.createDirectory(folder.resolve("f" + files++)).resolve("t.csv"), text),
                "label");
    }

    private static String rows(int count, IntFunction<String> row) {
        return IntStream.range(0, count).mapToObj(i -> row.apply(i) + "\n").collect(Collectors.joining());
    }

    /** A table with semicolons whose column x has these cells. */
    private Csv column(String... cells) throws IOException {
        Csv csv = csv("x;label\n" + rows(cells.length, i -> cells[i] + ";" + i % 2));
        return csv.test(csv.file());
    }

    private static void assertValues(Csv csv, double... expected) {
        Dataset data = csv.load();
        Scaling scaling = data.metadata().encoding().columns().get(0).scaling();
        for (int i = 0; i < expected.length; i++)
            assertEquals(expected[i], scaling.restore(data.train().features()[i]), 1e-3);
        assertArrayEquals(data.train().features(), data.test().features());
    }

    @Test
    void theWholeColumnDecidesTheDecimalMark() throws IOException {
        assertValues(column("1.234", "2.500", "7,5"), 1234, 2500, 7.5);
        assertValues(column("1,234", "2,500", "0,125"), 1.234, 2.5, 0.125);
        assertValues(column("1.234", "2.500"), 1.234, 2.5);
        Csv unclear = column("1,234", "2,500");
        assertTrue(refusal(unclear).startsWith("t.csv line 2 needs a clear decimal mark in x, got 1,234"));
        assertValues(unclear.decimal(","), 1.234, 2.5);
        assertValues(unclear.decimal("."), 1234, 2500);
        assertTrue(refusal(column("1,5", "2.5", "3,5")).startsWith("t.csv line 3 needs a finite number in x, got 2.5"));
    }

    @Test
    void datesAreDaysAndAnUnclearOrderIsRefused() throws IOException {
        assertValues(column("1970-01-02 12:00", "1970-01-03T06:00:00+06:00", "Jan 5, 1970 6:00 PM"), 1.5, 2, 4.75);
        Csv unclear = column("01/02/1970", "01/03/1970");
        assertTrue(refusal(unclear).startsWith("t.csv line 2 needs a clear order of day and month in x"));
        assertValues(unclear.dayFirst(true), 31, 59);
        assertValues(unclear.dayFirst(false), 1, 2);
    }

    @Test
    void unitsAreNeverMixed() throws IOException {
        assertValues(column("5 g", "0", "−7g"), 5, 0, -7);
        assertTrue(refusal(column("500 g", "2 kg", "30 g")).startsWith("t.csv line 3 needs the unit g in x, got 2 kg"));
        assertTrue(refusal(column("5%", "0.07")).startsWith("t.csv line 3 needs the unit % in x, got 0.07"));
        assertTrue(
                refusal(column("5 g", "7 g").test(column("1 kg").file())).contains("needs the unit g in x, got 1 kg"));
        assertEquals(2, column("1st", "2nd", "2nd", "1st").load().train().width());
    }

    @Test
    void ownMarksAreMissingValues() throws IOException {
        assertValues(column("2", "-999.0", "4", "lost").missing("-999", "lost").fillMissing(true), 2, 3, 4, 3);
    }

    @Test
    void shortCodesThatDifferByCaseStayApart() throws IOException {
        assertEquals(3, column("AA", "Aa", "aa", "Aa").load().train().width());
        assertEquals(
                2, column("L'Aquila", "L’Aquila", "Rome", "ｒｏｍｅ").load().train().width());
    }

    @Test
    void allTroubledColumnsAreReportedAtOnce() throws IOException {
        String message = refusal(csv("name,age,fare,label\n"
                + rows(
                        20,
                        i -> "p" + i + "," + (i == 3 ? "" : i % 7) + "," + (i == 5 ? "free" : i % 3) + "," + i % 2)));
        assertEquals(
                List.of(
                        "t.csv needs words that repeat in name",
                        "t.csv line 5 needs a value in age",
                        "t.csv line 7 needs a finite number in fare"),
                message.lines()
                        .map(line -> line.substring(0, line.indexOf(',')))
                        .toList());
    }

    @Test
    void whatSurroundsTheRowsIsSkippedWithANote() throws IOException {
        IntFunction<String> row = i -> i * 7 % 11 + "," + i % 5 + "," + i % 2;
        String head = "x,y,label\n",
                body = rows(20, row),
                expected = csv(head + body).load().checksum();
        for (String same : List.of(
                "Target:,label,\n" + head + body,
                "\"A title\n" + head + body,
                head + "cm,kg,\n" + body,
                head + "[cm],[kg],[-]\n" + body,
                head + body + "Total,40,10\nSource: made up,,\n",
                head + "# a comment\n" + body + head,
                (head + body).replace(",", "   "),
                head + rows(20, i -> "\"r" + i + "\"," + row.apply(i)),
                "row," + head + rows(20, i -> (6650 + 3 * i) + "," + row.apply(i)),
                "PatientId," + head + rows(20, i -> i * 37 % 101 + "," + row.apply(i)))) {
            Dataset data = csv(same).load();
            assertEquals(expected, data.checksum(), same);
            assertFalse(data.notes().isEmpty(), same);
        }
        assertEquals(
                expected,
                csv(head + (head + body).replace(",", "::"))
                        .skipLines(1)
                        .separator("::")
                        .load()
                        .checksum());
        assertEquals("t.csv line 22 needs 3 columns, got 1", refusal(csv(head + body + "cut off\n" + body)));
        assertEquals(4, column("total", "part", "part", "total").load().train().size());
        assertEquals(
                3, column("part", "part", "total").skipLines(0).load().train().size());
    }

    @Test
    void aCopyOfTheLabelIsRefusedButAGoodFeatureIsNot() throws IOException {
        Csv alive = csv("x,alive,label\n" + rows(120, i -> i % 3 + (i % 2 == 0 ? ",no,0" : ",yes,1")));
        assertEquals(
                "t.csv needs features that do not repeat the label, got alive; call leaveOut(\"alive\"), or keep(\"alive\") if new rows will have it",
                refusal(alive));
        assertEquals(List.of(3), alive.keep("alive").load().shape());
        assertTrue(refusal(csv("x,cents,label\n" + rows(120, i -> i % 3 + "," + i + "50," + i + ".5")))
                .contains("got cents; "));
        assertTrue(refusal(csv("x,label_id,label\n" + rows(30, i -> i % 3 + (i % 2 == 0 ? ",7,a" : ",9,b"))))
                .contains("got label_id; "));
        assertEquals(
                List.of(3),
                csv("x,colour,label\n" + rows(120, i -> i % 3 + (i % 2 == 0 ? ",red,1" : ",green,0")))
                        .load()
                        .shape());
    }

    @Test
    void aLabelInOneRowIsRefusedOnlyIfItIsNearlyAnother() throws IOException {
        for (String typo : List.of("rpie", "rip", "riipe", "rype"))
            assertTrue(refusal(csv(
                            "x,label\n" + rows(60, i -> i % 7 + "," + (i == 5 ? typo : i % 2 == 0 ? "ripe" : "green"))))
                    .startsWith("t.csv line 7 needs one spelling in label, got " + typo + " beside ripe; "));
        assertTrue(refusal(csv(
                        "x,label\n" + rows(60, i -> i % 7 + "," + (i == 59 ? "gr" : i % 2 == 0 ? "ripe" : "green"))))
                .contains("got gr beside green"));
        for (List<String> rare : List.of(
                List.of("type a", "type b", "type c"),
                List.of("class1", "class2", "class3"),
                List.of("stage i", "stage ii", "stage iii"),
                List.of("ripe", "green", "unripe")))
            assertEquals(
                    List.of("only one row has the label " + rare.get(2)),
                    csv("x,label\n" + rows(60, i -> i + ".5," + rare.get(i == 5 ? 2 : i % 2)))
                            .load()
                            .notes());
    }

    @Test
    void codesWithManyRowsEachStayClasses() throws IOException {
        assertEquals(
                25,
                csv("x,label\n" + rows(250, i -> i % 7 + "," + (100 + i % 25)))
                        .load()
                        .classes()
                        .size());
        assertTrue(csv("x,label\n" + rows(250, i -> i % 7 + "," + 500 * (i % 120)))
                .load()
                .numeric());
    }

    @Test
    void eachFileOfAFolderIsAClientInItsOwnDialect() throws IOException {
        Files.writeString(folder.resolve("site2.csv"), "x,label\n" + rows(10, i -> i + ".5," + i % 2));
        Files.writeString(
                folder.resolve("site10.csv"), ";Label;x\n" + rows(15, i -> i + ";" + i % 2 + ";" + i + ",25"));
        Dataset data = new Csv(folder, "label").load();
        assertEquals(List.of("site2", "site10"), data.clients());
        assertEquals(
                csv("site,x,label\n" + rows(10, i -> "a," + i + ".5," + i % 2)
                                + rows(15, i -> "b," + i + ".25," + i % 2))
                        .clients("site")
                        .load()
                        .checksum(),
                data.checksum());
        Files.writeString(folder.resolve("site3.csv"), "y,label\n1,0\n");
        assertEquals(
                "site3.csv needs the column x of site2.csv",
                refusal(new Csv(folder, "label").files("*.csv")).replaceFirst("(?s), got.*", ""));
    }

    @Test
    void newRowsAreEncodedLikeTheTrainingRows() throws IOException {
        Csv csv = csv("x;soil;label\n0,5 g;clay;a\n2,5 g;sand;b\n"); // mean 1.5, deviation 1
        TableEncoding encoding = csv.test(csv.file()).load().metadata().encoding();
        float[] expected = {0.625f, 0, 1, -1.5f, 0, 0};
        Path file = csv("soil,other,x\nSand,,2.125\npeat,,0\n").file();
        assertArrayEquals(expected, ReadRows.of(encoding, file).features);
        assertArrayEquals(
                expected,
                ReadRows.of(encoding, csv("x;soil\n2,125 g;sand\n0;peat\n").file()).features);
        assertArrayEquals(expected, ReadRows.of(encoding, Table.read().csv(file.toFile())).features);
        assertArrayEquals(
                expected,
                ReadRows.of(encoding, List.of(Map.of("x", 2.125, "soil", "sand"), Map.of("x", 0, "soil", "peat")))
                        .features);
        assertEquals(
                "the input needs the column soil, got [x]",
                assertThrows(IllegalArgumentException.class, () -> ReadRows.of(encoding, List.of(Map.of("x", 1))))
                        .getMessage());
        assertEquals(
                "t.csv line 2 needs a label of the training rows in label, got c; call replace(\"label\", \"c\", \"...\") if it means one of these, or else asWritten(\"label\")",
                refusal(csv.test(csv("x,soil,label\n1,clay,c\n").file())));
    }

    @Test
    void theEncodingOfPlainCsvRepeatsItsFeatures() {
        for (String name : List.of("index-pandas", "units", "words-case", "large-numbers", "na-is-a-word")) {
            Csv csv = OldReaders.plain(CsvCasesTest.csv(name).fillMissing(true));
            Samples train = csv.load().train();
            float[] all = ReadRows.of(csv.load().metadata().encoding(), csv.file()).features;
            assertTrue(
                    distinctRows(all, train.width()).containsAll(distinctRows(train.features(), train.width())), name);
        }
    }

    private static Set<String> distinctRows(float[] features, int width) {
        return IntStream.range(0, features.length / width)
                .mapToObj(i -> Arrays.toString(Arrays.copyOfRange(features, i * width, (i + 1) * width)))
                .collect(Collectors.toSet());
    }

    @Test
    void whatCannotFitIsRefusedWithItsWidestColumns() throws IOException {
        Path wide = csv("x,town,label\n" + rows(5000, i -> i % 7 + ",t" + i % 100 + "x," + i % 3))
                .file();
        assertEquals(
                "t.csv needs 3 MB of memory for 5000 rows of 101 features, got 1 MB; the widest columns are town (100 features), x (1 feature);"
                        + " call leaveOut(columns), take fewer rows, or give Java more memory with -Xmx",
                refusalInOneMegabyte(wide));
        Path tall = csv("x,text,label\n" + "1,a long remark,a\n".repeat(100_000) + "never,read\n")
                .file();
        assertTrue(refusalInOneMegabyte(tall).contains("the widest columns are text (13 characters)"));
    }

    private static String refusalInOneMegabyte(Path file) {
        TableOptions options = new Csv(file, "label").options();
        TableReader reader = new TableReader(options, Dialect.AUTO, ReaderRules.USUAL, 1 << 20);
        return assertThrows(
                        IllegalArgumentException.class,
                        () -> reader.read(new SiteFiles(file, null, List.of(), true, ReaderRules.USUAL)))
                .getMessage();
    }

    @Test
    void aFolderWithoutTablesIsNamed() throws IOException {
        assertEquals(
                "the folder sites needs a .csv, .tsv or .data file for each client, got none",
                refusal(new Csv(Files.createDirectory(folder.resolve("sites")), "label")));
    }

    @Test
    void aWorkbookIsNamedAsSuch() throws IOException {
        assertTrue(refusal(csv("PK\003\004")).endsWith("save the table as CSV"));
    }
}
