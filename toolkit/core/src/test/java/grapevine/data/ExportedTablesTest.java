package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.tables.TableEncoding;
import grapevine.data.tables.loading.ReadRows;
import grapevine.fixtures.StandardError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** What R, NumPy, pandas, tablesaw and spreadsheets add to a table is understood, or the user is told. */
class ExportedTablesTest {
    @TempDir
    Path folder;

    private Csv csv(String text) throws IOException {
        return new Csv(Files.writeString(Files.createTempFile(folder, "t", ".csv"), text), "label");
    }

    private static String rows(IntFunction<String> row) {
        return IntStream.range(0, 20).mapToObj(i -> row.apply(i) + "\n").collect(Collectors.joining());
    }

    private static void assertTold(String part, Object told) {
        assertTrue(told.toString().contains(part), told.toString());
    }

    private static void assertSameFeatures(Source expected, Source actual) {
        assertArrayEquals(
                expected.load().train().features(), actual.load().train().features());
    }

    @Test
    void aShuffledIndexIsLeftOutUnderTheNameThatAnotherReaderGaveIt() throws IOException {
        String rows = rows(i -> (7 * i % 23) + "," + i + ".5," + i % 2);
        Csv pandas = csv(",a,label\n" + rows);
        assertSameFeatures(
                pandas, new TableSource(Table.read().csv(pandas.file().toFile()), "label"));
        for (String name : List.of("X", "V1", "_c0")) assertSameFeatures(pandas, csv(name + ",a,label\n" + rows));
        for (String names : List.of("X,Y", "V1,V2", "C0,C1"))
            assertEquals(List.of(2), csv(names + ",label\n" + rows).load().shape());
    }

    @Test
    void aLastRowOfMeansOrMarginsIsSkipped() throws IOException {
        String table = ",a,label\n" + rows(i -> i + "," + i + ".5," + i + ".25");
        for (String name : List.of("Mean", "average", "All"))
            assertSameFeatures(csv(table), csv(table + name + ",10,9.75\n"));
    }

    @Test
    void aLastRowOfSumsWithoutATitleIsRefused() throws IOException {
        String table = "a,label\n" + rows(i -> i + ".5," + i + ".25");
        Csv summed = csv(table + "200,195\n");
        assertTold(
                "line 22 needs a value in a, got 200, which is the sum of the rows above; call dropRows(\"a\", \"200\") if the row is a total, or else asWritten(\"a\")",
                refusal(summed));
        assertSameFeatures(csv(table), summed.dropRows("a", "200"));
        assertEquals(17, summed.asWritten("a", "label").load().train().size());
        assertEquals(17, csv(table + "300,295\n").load().train().size());
    }

    @Test
    void theHeaderOfSavetxtIsFoundBehindItsCommentSign() throws IOException {
        String table = "label,a,b\n" + rows(i -> i % 2 + "," + i + ".5," + i % 7);
        assertSameFeatures(csv(table), csv("# " + table));
        assertSameFeatures(csv(table), csv("# " + table.replace(',', ' ')));
        assertSameFeatures(csv(table), csv("# label comes first\n" + table.replace(',', ' ')));
    }

    @Test
    void theAccountingFormatOfExcelIsRead() throws IOException {
        String rest = rows(i -> "$ " + i + ".50;" + i % 2);
        assertSameFeatures(
                csv("a;label\n-$1207.58;0\n$0;1\n" + rest), csv("a;label\n $ (1,207.58);0\n $ -   ;1\n" + rest));
    }

    @Test
    void pointsThatMayMarkThousandsAmongHundredsAreRefused() throws IOException {
        Csv plain = csv("a,label\n950,0\n" + rows(i -> "1" + (100 + i) + "," + i % 2));
        for (String separator : List.of(";", "\t")) {
            Csv german = csv(("a,label\n950,0\n" + rows(i -> "1." + (100 + i) + "," + i % 2)).replace(",", separator));
            assertTold("needs a clear decimal mark in a, got 1.100", refusal(german));
            assertSameFeatures(plain, german.decimal(","));
        }
    }

    @Test
    void theCenturyOfShortYearsIsTold() throws IOException {
        assertTold(
                "1969 to 2068",
                csv("born,label\n" + rows(i -> "12/31/" + (60 + i) + "," + i % 2))
                        .load()
                        .notes());
        assertFalse(csv("born,label\n" + rows(i -> (1960 + i) + "-12-31," + i % 2))
                .load()
                .notes()
                .toString()
                .contains("2068"));
    }

    @Test
    void aWordThatIsFilledAsMissingIsTold() throws IOException {
        Csv ions = csv("ion,a,label\n" + rows(i -> List.of("", "Na", "K", "Ca").get(i % 4) + "," + i + ".5," + i % 3))
                .fillMissing(true);
        assertEquals(
                List.of("read Na as missing in ion; words(columns) overrules"),
                ions.load().notes());
        assertEquals(List.of(4), ions.words("ion").load().shape());
    }

    @Test
    void newNamesForAFileWithAHeaderGetAdviceThatWorks() throws IOException {
        String rows = rows(i -> i + ".5," + i % 2);
        Csv renamed = csv("Length (cm),Kind\n" + rows).columns("a", "label");
        assertTold("call header(true)", refusal(renamed));
        assertSameFeatures(csv("a,label\n" + rows), renamed.header(true));
    }

    @Test
    void aSplitOfFewRecordsWithManyCopiesIsNoted() throws IOException {
        Csv survey = csv("a,label\n" + rows(i -> i % 4 + "," + i % 3).repeat(3));
        assertEquals(List.of(), survey.load().notes());
        Csv copied = csv(
                "a,b,label\n" + rows(i -> i + ".25," + i * i + ".5," + i % 3).repeat(10));
        assertTold("only 20 of 200 rows differ", copied.load().notes());
    }

    @Test
    void anEmptyRowBetweenRowsToPredictIsARow() throws IOException {
        Csv trained = csv("a,b,label\n" + rows(i -> i + ".5,1," + i % 2));
        TableEncoding encoding = trained.load().metadata().encoding();
        assertEquals(4, ReadRows.of(encoding, csv("a,b\n1,2\n\n3,4\n,\n\n").file()).features.length);
        for (String gap : List.of("a,b\n1,2\n,\n3,4\n", "a,b,label\n1,2,0\n,,\n3,4,1\n")) {
            Path file = csv(gap).file();
            assertTold(
                    "line 3 needs a value in a, got none",
                    assertThrows(IllegalArgumentException.class, () -> ReadRows.of(encoding, file))
                            .getMessage());
            assertEquals(
                    6, ReadRows.of(trained.fillMissing(true).load().metadata().encoding(), file).features.length);
        }
    }

    @Test
    void whatTheReaderDidIsNotedAndNotPrinted() throws IOException {
        Csv table = csv("a;b;label\n" + rows(i -> i + ",5;" + i % 3 + ";" + i % 2));
        assertEquals(List.of(), StandardError.linesOf(table::load));
        assertTold("split at", table.load().notes());
        assertFalse(table.load().toString().contains("split at"));
    }

    private String notes(String header, IntFunction<String> row) throws IOException {
        return csv(header + "\n" + rows(row)).load().notes().toString();
    }

    @Test
    void aCounterInATableThatIsSortedByClassIsRefused() throws IOException {
        IntFunction<String> sorted = i -> (2000 - 3 * i) + "," + i + ".5," + i / 10;
        Csv counted = csv("Sample,a,label\n" + rows(sorted));
        assertTold(
                "got Sample; call leaveOut(\"Sample\"), or keep(\"Sample\") if it is a measurement", refusal(counted));
        assertEquals(List.of(2), counted.keep("Sample").load().shape());
        assertEquals("[]", notes("weight,a,label", sorted));
        assertEquals("[]", notes("Sample,a,label", i -> (501 + i) + "," + i + ".5," + i % 2));
    }

    @Test
    void anIdIsLeftOutUnderANameWithoutSeparator() throws IOException {
        IntFunction<String> row = i -> (100 + 7 * i % 43) + "," + i + ".5," + i % 2;
        for (String name : List.of("patientid", "USERID", "subject_no", "Sample Number"))
            assertTold("left out " + name + ": ids", notes(name + ",a,label", row));
        assertEquals("[]", notes("lipid,a,label", row));
    }

    @Test
    void labelsThatMayBeOneAreRefused() throws IOException {
        for (List<String> labels : List.of(
                List.of("yes", "Y", "no"),
                List.of("not ripe", "not_ripe", "ripe"),
                List.of("Sea-bass", "seabass", "cod"))) {
            Csv table = csv("a,label\n" + rows(i -> i + ".5," + labels.get(i % 3)));
            assertTold(
                    "line 3 needs one spelling in label, got " + labels.get(1) + " beside " + labels.get(0),
                    refusal(table));
            assertEquals(
                    2,
                    table.replace("label", labels.get(1), labels.get(0))
                            .load()
                            .classes()
                            .size());
            assertEquals(3, table.asWritten("label").load().classes().size());
        }
        for (List<String> labels : List.of(
                List.of("A", "AB", "B"),
                List.of("V", "VIII", "X"),
                List.of("S", "M", "Medium rare"),
                List.of("A", "A-", "A+"),
                List.of("1-2", "12", "-12"),
                List.of("<=50K", ">50K", "?K")))
            assertEquals("[]", notes("a,label", i -> i + ".5," + labels.get(i % 3)));
    }

    @Test
    void ninesFarFromAllOtherNumbersAreRefused() throws IOException {
        for (String mark : List.of("-999", "9999", "-999.9")) {
            Csv table = csv("a,b,label\n" + rows(i -> (i % 7 == 3 ? mark : i + ".5") + "," + i + ".25," + i % 2));
            assertTold(
                    "call missingIn(\"a\", \"" + mark
                            + "\").fillMissing(true) if it marks a gap, or else asWritten(\"a\")",
                    refusal(table));
            assertEquals(List.of(), table.missing(mark).fillMissing(true).load().notes());
        }
        assertTold(
                "missingIn(\"label\", \"-99\").dropUnlabelled(true)",
                refusal(csv("a,label\n" + rows(i -> i + ".5," + (i == 3 ? "-99" : i + ".25")))));
        assertEquals("[]", notes("price,label", i -> (i == 3 ? "999" : 40 * i + ".5") + "," + i % 2));
    }

    @Test
    void integersWithLeadingZerosAreCodes() throws IOException {
        List<String> codes = List.of("10115", "01067", "80331");
        Csv table = csv("zip,a,label\n" + rows(i -> codes.get(i % 3) + "," + i + ".5," + i % 2));
        assertSameFeatures(table.words("zip"), table);
        assertEquals(List.of(2), table.asWritten("zip").load().shape());
        assertTold(
                "line 2 needs a quantity in zip, got 0100, which looks like a code",
                refusal(csv("zip,a,label\n" + rows(i -> "0" + (100 + 7 * i) + "," + i + ".5," + i % 2))));
        assertEquals(List.of(), table.words("zip").load().notes());
        assertEquals("[]", notes("month,a,label", i -> "0" + i % 9 + "," + i + ".5," + i % 2));
    }

    @Test
    void theRuleBelowTheHeaderOfAPrintedTableIsSkipped() throws IOException {
        String rows = rows(i -> "| " + i + ".5 | " + i % 2 + " |");
        Csv plain = csv("a,label\n" + rows(i -> i + ".5," + i % 2));
        assertSameFeatures(plain, csv("| a | label |\n|---:|:---|\n" + rows));
        assertSameFeatures(plain, csv(" a | label\n---+------\n" + rows(i -> i + ".5 | " + i % 2) + "(20 rows)\n"));
    }
}
