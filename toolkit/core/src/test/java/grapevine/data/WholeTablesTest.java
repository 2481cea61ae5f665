package grapevine.data;

import static grapevine.data.TableWriters.row;
import static grapevine.data.TableWriters.sheet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.channel.LinkMatrix;
import grapevine.graph.Topology;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** Tables of which no column is known, in every encoding, and for the readers of networks. */
class WholeTablesTest {
    @TempDir
    Path folder;

    private Csv file(String text, String charset) throws IOException {
        return new Csv(Files.write(folder.resolve("t.csv"), text.getBytes(Charset.forName(charset))));
    }

    private String refusal(String text, String charset) {
        return assertThrows(
                        IllegalArgumentException.class,
                        () -> file(text, charset).table(),
                        text)
                .getMessage();
    }

    @Test
    void aLetterIsRightInEveryEncodingWhereverItStands() throws IOException {
        Random random = new Random(0);
        for (String word : List.of("löss", "niño", "Århus", "l’été", "¡Hola", "café"))
            for (String charset : List.of("UTF-8", "windows-1252", "UTF-16LE", "UTF-16BE", "UTF-16", "marked")) {
                int rows = List.of(1, 30, 7000).get(random.nextInt(3));
                String text = "x;word\n" + "1;the red one\n".repeat(rows) + "2;" + word
                        + (random.nextBoolean() ? "\r\n" : "");
                Table table = (charset.equals("marked") ? file("\uFEFF" + text, "UTF-8") : file(text, charset)).table();
                assertEquals(List.of("x", "word"), table.columnNames());
                assertEquals(word, table.getString(rows, "word"), charset + " after " + rows);
            }
    }

    @Test
    void invalidBytesAndOtherScriptsAreRefused() throws IOException {
        String mixed = "x,word\n" + "1,l\u00C3\u00B6ss\n".repeat(20) + "2,löss\n";
        assertTrue(refusal(mixed, "ISO-8859-1").startsWith("t.csv line 22 needs text in UTF-8, got other bytes"));
        assertTrue(refusal("x,city\n1,Москва\n2,Казань\n", "windows-1251").contains("call charset(name)"));
        String japanese = "x,word\n" + "1,りんご\n2,みかん\n".repeat(20);
        assertTrue(refusal(japanese, "Shift_JIS").contains("got what looks like Shift_JIS"));
        assertEquals(
                "りんご", file(japanese, "Shift_JIS").charset("Shift_JIS").table().getString(0, "word"));
    }

    @Test
    void theHeaderIsFoundBelowTitlesInEveryFormat() throws IOException {
        List<Csv> all = new ArrayList<>();
        for (String text : List.of(
                "Results of May\nmethod;score\na;0,5\nb;0,75\n",
                "Results, by method\n\nmethod,score\na,0.5\nb,0.75\n",
                "Setting,\nmethod,score\na,0.5\nb,0.75\n",
                "# method score\na 0.5\nb 0.75\n",
                "{\"method\": [\"a\", \"b\"], \"score\": [0.5, 0.75]}",
                "{\"method\": \"a\", \"score\": 0.5}\n{\"method\": \"b\", \"score\": 0.75}",
                "@relation r\n@attribute method string\n@attribute score real\n@data\na,0.5\nb,0.75"))
            all.add(new Csv(Files.writeString(folder.resolve(all.size() + ".txt"), text)));
        String rows = row("Results of May") + row("method", "score") + row("a", 0.5) + row("b", 0.75);
        all.add(new Csv(TableWriters.workbook(folder.resolve("t.xlsx"), Map.of("sheet", sheet(rows)))));
        for (Csv csv : all) {
            assertEquals(List.of("method", "score"), csv.table().columnNames(), csv.toString());
            assertEquals(List.of(0.5, 0.75), csv.table().doubleColumn("score").asList(), csv.toString());
        }
    }

    @Test
    void aSeparatorWithinCellsDoesNotTurnTheHeaderIntoATitle() throws IOException {
        assertEquals(
                List.of("x", "tags"),
                file("x,tags\n1,a;b\n2,b;c\n3,a;c\n", "UTF-8").table().columnNames());
        assertEquals(
                3,
                file("text\nhello world\ngood day\nso long\n", "UTF-8").table().rowCount());
        assertEquals(2, file(",score\na,0.5\nb,0.75\n", "UTF-8").table().rowCount());
    }

    @Test
    void noRowIsLostAsAHeaderOrATitle() throws IOException {
        assertTrue(
                refusal("1.5,7\n2.5,8\n3.5,9\n", "UTF-8").contains("needs names of columns, got the values [1.5, 7]"));
        assertEquals("t.csv needs a table, got an empty file", refusal("", "UTF-8"));
        Path sorted = Files.writeString(folder.resolve("s.csv"), "1,5,a\n2,6,b\nx,y,label\n3,7,a\n4,8,b\n");
        assertTrue(assertThrows(IllegalArgumentException.class, new Csv(sorted, "label")::read)
                .getMessage()
                .startsWith("s.csv needs only titles above line 3, where its table begins, got the row [1, 5, a]"));
    }

    @Test
    void networksAreReadFromWorkbooks() throws IOException {
        String rows = row("Pings of May")
                + row("from", "to", "ms")
                + row("a", "b", 1.5)
                + row("b", "c", 2)
                + row("c", "a", 3)
                + row("Total", null, 6.5);
        Path book = TableWriters.workbook(folder.resolve("t.xlsx"), Map.of("sheet", sheet(rows)));
        assertEquals(Topology.ring(3).neighbors(), Topology.read(book).neighbors());
        assertEquals(List.of(0.0, 1.5, 3.0), LinkMatrix.read(book).values().get(0));
    }
}
