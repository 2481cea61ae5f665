package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.data.TableWriters.columnValues;
import static grapevine.data.TableWriters.features;
import static grapevine.data.TableWriters.row;
import static grapevine.data.TableWriters.sheet;
import static grapevine.data.TableWriters.workbook;
import static grapevine.data.TableWriters.written;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.tables.loading.NamedColumns;
import grapevine.data.tables.loading.ReadRows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Excel workbooks as people make them. */
class WorkbookTest {
    private static final String TABLE = row("x", "label") + row(2, "a") + row(5, "b");

    @TempDir
    Path folder;

    private Csv book(Map<String, String> parts) throws IOException {
        return new Csv(workbook(folder.resolve("t.xlsx"), parts), "label");
    }

    private Csv book(String rows, String... merged) throws IOException {
        return book(Map.of("sheet", sheet(rows, merged)));
    }

    @Test
    void mergedCellsMakeRowsDependOnEachOther() {
        Csv harvest = written("harvest.xlsx").fillMissing(true);
        Dataset data = harvest.test(harvest.file()).read();
        List<String> classes = data.numeric() ? List.of() : data.classes();
        assertEquals(
                "the values of merged cells",
                ReadRows.labelled(data.metadata().encoding(), harvest.file(), classes, true, false, false)
                        .dependences
                        .get(0)
                        .what());
    }

    @Test
    void anUntidySheetIsFoundAndReadWithNotes() {
        Csv harvest = written("harvest.xlsx").fillMissing(true);
        assertArrayEquals(new double[] {7, 8, 9, 10}, columnValues(harvest, "share"));
        assertArrayEquals(
                new double[] {19723, 19724, 19725, 19726}, columnValues(harvest, "day")); // in the system of 1904
        assertArrayEquals(new double[] {0, 0.25, 0.5, 0.75}, columnValues(harvest, "time"));
        assertArrayEquals(new double[] {20, 21, 21.333, 23}, columnValues(harvest, "mass"));
        assertArrayEquals(new double[] {1, 1, 0, 0}, columnValues(harvest, "site=east"));
        List<String> notes = harvest.test(harvest.file()).read().notes();
        for (String note : List.of(
                "read the sheet Harvest, not About; sheet(name) overrules",
                "skipped 1 row above the table, from \"Harvest of 2024\"; skipLines(lines) overrules",
                "skipped units in row 4; skipLines(lines) overrules",
                "skipped a last row that lacks a label or cells in row 9; skipLines(lines) overrules",
                "repeated the values of merged cells in their rows, first in row 6",
                "read 1 hidden row too, from row 6 on")) assertTrue(notes.contains(note), note + " in " + notes);
    }

    @Test
    void anUnclearOrUnknownSheetIsRefused() {
        Csv two = written("formulas.xlsx");
        assertEquals(
                "formulas.xlsx needs one sheet with the column label, got the sheets computed, not computed; call sheet(name), such as sheet(\"computed\")",
                refusal(two));
        assertEquals(
                "sheet(name) needs one of computed, not computed in formulas.xlsx, got x", refusal(two.sheet("x")));
        assertEquals(
                "formulas.xlsx needs a sheet with the column y, got it in none of computed, not computed; correct the name",
                refusal(new Csv(two.file(), "y")));
    }

    @Test
    void theSheetOfTheTrainingFileNeedNotBeInATestFile() throws IOException {
        Csv train = written("formulas.xlsx").sheet("computed").leaveOut("twice").keep("x");
        assertEquals(2, train.test(book(TABLE).file()).read().test().size());
        assertTrue(train.test(train.file())
                .read()
                .notes()
                .toString()
                .contains("read the sheet computed, not not computed"));
        assertTrue(assertThrows(
                        IllegalArgumentException.class,
                        () -> ReadRows.of(
                                train.test(train.file()).read().metadata().encoding(), train.file()))
                .getMessage()
                .endsWith("save the right one as a workbook of its own"));
    }

    @Test
    void formulasNeedTheirResults() throws IOException {
        Csv two = written("formulas.xlsx");
        assertArrayEquals(new double[] {0, 2, 4, 6}, columnValues(two.sheet("computed"), "twice"));
        assertEquals(
                "formulas.xlsx row 2 needs a number, date or word in twice, got a formula without its result; recalculate and save the workbook in Excel or LibreOffice, or call leaveOut(\"twice\")",
                refusal(two.sheet("not computed")));
        assertEquals(List.of("x"), features(two.sheet("not computed").leaveOut("twice")));
        assertTrue(refusal(book(TABLE + row("<c><f>1+1</f><v/></c>", "a")).fillMissing(true))
                .contains("row 4 needs"));
    }

    @Test
    void theFormatOfACellDecidesWhatItsNumberMeans() throws IOException {
        String[][] cases = {
            {"dd\\.mm\\.yyyy", "45292", "2024-01-01"},
            {"[$-409]d mmm yy h:mm;@", "45292.999999999", "2024-01-02"},
            {"mmm", "59.5", "1900-02-28 12:00:00"},
            {"mm:ss.00", "0.00001736111", "00:00:01.5"},
            {"[h]:mm", "1.5", "1.5"},
            {"0.0%", "7.0000000000000007E-2", "7%"},
            {"0&quot;%&quot;", "12", "12"},
            {"0.0 &quot;days&quot;;[Red]0", "8.1999999999999993", "8.2"},
            {"General\\ \\d", "3", "3"},
            {"00000", "1067", "01067"}
        };
        for (String[] one : cases) {
            String styles = "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='" + one[0]
                    + "'/></numFmts><cellXfs><xf/><xf numFmtId='164'/></cellXfs></styleSheet>";
            Csv book = book(
                    Map.of("styles", styles, "sheet", sheet(row("x") + row("<c s='1'><v>" + one[1] + "</v></c>"))));
            assertEquals(
                    List.of(one[2]), NamedColumns.of(book.file(), List.of("x")).cells("x"), one[0]);
        }
    }

    @Test
    void aTextWithADecimalCommaDoesNotTurnNumbersIntoThousands() throws IOException {
        assertEquals(
                "t.xlsx row 3 needs a number, not a text, in x, got 3,5; enter it as a number",
                refusal(book(row("x", "label") + row(2.125, "a") + row("3,5", "b"))));
        assertArrayEquals(
                new double[] {2, 3.5}, columnValues(book(row("x", "label") + row(2, "a") + row("3,5", "b")), "x"));
        assertArrayEquals(
                new double[] {2.125, 950},
                columnValues(
                        book(row("x", "label") + row(2.125, "a") + row(950, "b"))
                                .decimal(","),
                        "x"));
    }

    @Test
    void namesUnderMergedCellsAreToldApart() throws IOException {
        String rows = row("May", null, "June", null, "label")
                + row("low", "high", "low", "high")
                + row(1, 2, 3, 4, "a")
                + row(2, 3, 4, 6, "b");
        assertEquals(
                List.of("May low", "May high", "June low", "June high"),
                features(book(rows, "A1:B1", "C1:D1", "E1:E2")));
    }

    @Test
    void aSheetWithoutAHeaderTakesTheOptionsOfCsv() throws IOException {
        Csv book = book(row("title") + row(2, "a") + row(5, "b"));
        assertTrue(refusal(book).endsWith("call columns(names) or header(false)"));
        assertArrayEquals(new double[] {2, 5}, columnValues(book.columns("x", "label"), "x"));
        assertArrayEquals(
                new double[] {2, 5},
                columnValues(new Csv(book.file(), "column 2").header(false).skipLines(1), "column 1"));
    }

    @Test
    void manyEscapedCharactersAreReadOnEveryVersionOfJava() throws IOException {
        String rows = IntStream.range(0, 1200)
                .mapToObj(i -> row(i, "&amp;".repeat(100) + i % 2))
                .collect(Collectors.joining());
        Csv book = book(row("x", "label") + rows);
        assertEquals(
                List.of("&".repeat(100) + 0, "&".repeat(100) + 1), book.read().classes());
    }

    @Test
    void whatWouldFillTheMemoryIsRefused() throws IOException {
        assertEquals(
                "t.xlsx needs to unpack to at most 10 MB, got 11 MB; save the sheet as CSV",
                refusal(book(TABLE + " ".repeat(10_000_000))));
        String texts = "<sst><si><t>" + "a".repeat(30_000) + "</t></si></sst>";
        Csv repeated = book(Map.of(
                "sharedStrings",
                texts,
                "sheet",
                sheet(TABLE + row("<c t='s'><v>0</v></c>", "a").repeat(1000))));
        assertTrue(TableWriters.refusal(repeated, 8).matches("t.xlsx needs \\d+ MB of memory for about .*"));
        assertTrue(TableWriters.refusal(book(TABLE + row(1, "a").repeat(20_000)), 1)
                .contains("of memory for 20003 rows"));
        Csv many = book(Map.of("sharedStrings", "<sst>" + "<si/>".repeat(20_000) + "</sst>", "sheet", sheet(TABLE)));
        assertTrue(TableWriters.refusal(many, 1).contains("of memory for its texts"));
        Map<String, String> faults = Map.of(
                "a DOCTYPE", "<!DOCTYPE worksheet [<!ENTITY a 'b'>]>" + sheet(TABLE + row(1, "&a;")),
                "1048576 rows", sheet(TABLE + "<row r='2000000000'/>"),
                "16384 columns", sheet(TABLE + row("<c r='ZZZZZZZZZ4'/>")),
                "invalid XML", sheet(TABLE + "<row>"));
        for (var fault : faults.entrySet())
            assertTrue(refusal(book(Map.of("sheet", fault.getValue()))).contains(fault.getKey() + ";"), fault.getKey());
    }

    @Test
    void strictOpenXmlAndItsDatesAreRead() {
        Csv usual = TableWriters.written("dates.xlsx");
        for (String name : List.of("iso-dates.xlsx", "strict.xlsx")) {
            Csv other = TableWriters.written(name);
            assertEquals(usual.read().checksum(), other.read().checksum(), name);
            assertEquals(
                    LocalDate.of(2024, 3, 1),
                    new Csv(other.file()).table().dateColumn("day").get(0));
        }
    }

    @Test
    void aPartThatIsLargerThanItDeclaresIsRefused() throws IOException {
        Csv book = book(TABLE + " ".repeat(1000));
        byte[] bytes = Files.readAllBytes(book.file());
        int size = new String(bytes, ISO_8859_1).lastIndexOf("xl/sheet.xml") - 22; // in the zip file's directory
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(size, 500);
        Files.write(book.file(), bytes);
        assertEquals(
                "t.xlsx needs to be a workbook as Excel writes it, got damaged contents; copy it again, or save the sheet as CSV",
                refusal(book));
    }
}
