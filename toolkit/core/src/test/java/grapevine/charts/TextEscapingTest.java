package grapevine.charts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.LabelsChart;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** Users' names stay text in spreadsheets, live charts and saved pictures. */
class TextEscapingTest {
    @TempDir
    private Path folder;

    @Test
    void csvEscapesFormulasButNotNumbers() throws IOException {
        Table table = Table.create(
                StringColumn.create("@name", "=1+1", "+a", "-1+1", "\t=1", "-7", "a=b", "'tis"),
                DoubleColumn.create("x", new double[] {-1, -1e-9, Double.NEGATIVE_INFINITY, 0, 0, 0, 0}));
        assertEquals(
                List.of(
                        "'@name,x",
                        "'=1+1,-1.0",
                        "'+a,-1.0E-9",
                        "'-1+1,-Infinity",
                        "'\t=1,0.0",
                        "-7,0.0",
                        "a=b,0.0",
                        "'tis,0.0"),
                Files.readAllLines(Tables.save(table, folder.resolve("table.csv"))));
    }

    @Test
    void aScorecardReadsBackAnyText() throws IOException {
        Path file = folder.resolve("card.csv");
        Scorecard card = new Scorecard(file).claim("", "=1+1", "'=1+1", "x".repeat(5_000), true);
        Random random = new Random(0);
        for (int i = 0; i < 500; i++) card.claim(text(random), text(random), text(random), text(random), true);
        Table written = card.save(), read = new Scorecard(file).saved();
        for (String column : written.columnNames())
            assertEquals(
                    written.stringColumn(column).asList(),
                    read.stringColumn(column).asList());
        assertTrue(Files.readString(file).contains(",'=1+1,''=1+1,"));
    }

    private static String text(Random random) {
        String letters = "''=+-@1.a ,\"#\t\r\n\\Δ";
        return random.ints(random.nextInt(5), 0, letters.length())
                .mapToObj(i -> letters.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    @Test
    void aScorecardWithoutEscapesKeepsItsApostrophes() throws IOException {
        Path file = Files.writeString(
                folder.resolve("card.csv"), "section,claim,paper,here,holds\n\"#A\",'=' holds,+1 point,=1,yes\n");
        assertEquals(
                List.of("#A", "'=' holds", "+1 point", "=1", "yes"),
                new Scorecard(file)
                        .saved().columns().stream()
                                .map(column -> column.getString(0))
                                .toList());
    }

    @Test
    void everyChartEscapesMarkupForPlotly() {
        for (Chart chart : NamesTest.charts("<b>&mu;$")) {
            assertFalse(chart.json().contains("<b>"), chart::toString);
            assertTrue(chart.json().contains("&lt;b&gt;&amp;mu;&#36;"), chart::toString);
        }
    }

    @Test
    void aPanelEscapesItsTitleOnceAndKeepsLineBreaksAndTemplates() {
        Chart chart = labels("x").title("a<br>b " + "c".repeat(40) + " " + "d".repeat(30));
        String json = Chart.row(chart, chart).json();
        assertTrue(json.contains("(a) a&lt;br&gt;b") && json.contains("c<br>d"), json);
        assertTrue(json.contains("<extra></extra>"), json);
        assertTrue(chart.title().startsWith("a<br>b"));
    }

    @Test
    void aCharacterThatTheFontLacksIsReportedOnce() {
        String unassigned = Character.toString(0x50000); // in no font
        String lacks = " lacks the characters " + unassigned
                + " (U+50000): they appear as boxes. Charts saved as .svg or .html use the viewer's fonts.";
        Chart chart = labels("a" + unassigned).title(unassigned);
        assertEquals("The font of this PDF" + lacks, warnings(() -> chart.save(folder.resolve("a.pdf"))));
        assertEquals("The font of this PNG" + lacks, warnings(() -> chart.save(folder.resolve("a.png"))));
        assertEquals("", warnings(() -> labels("Δ é").title("a\nb").save(folder.resolve("b.pdf"))));
    }

    private static Chart labels(String name) {
        return Chart.of(LabelsChart.of(new int[][] {{1}}, List.of(name)));
    }

    private static String warnings(Runnable action) {
        PrintStream before = System.err;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        System.setErr(new PrintStream(bytes, true, UTF_8));
        try {
            action.run();
        } finally {
            System.setErr(before);
        }
        return bytes.toString(UTF_8).strip();
    }
}
