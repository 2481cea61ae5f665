package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.data.TableWriters.columnValues;
import static grapevine.data.TableWriters.features;
import static grapevine.data.TableWriters.row;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.tables.loading.NamedColumns;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The layouts of tables in JSON, and its faults. */
class JsonTableTest {
    @TempDir
    Path folder;

    private Csv json(String text) throws IOException {
        return new Csv(Files.writeString(folder.resolve("t.json"), text.replace('\'', '"')), "label");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'label': 'my fruit', 'links': [{'to': 1}], 'rows': [{'x': 2.125, 'label': 'a'}, {'label': 'b', 'x': 950}], 'n': 2}",
                "{'label': ['a', 'b'], 'rows': [{'x': 2.125, 'label': 'a'}, {'x': 950, 'label': 'b'}]}",
                "// typed by hand\n[{'x': 2.125, 'label': 'a',}, {'x': 950, 'label': 'b'},]",
                "{'x': [2.125, 950], 'label': ['a', 'b']}",
                "{'x': {'7': 2.125, '3': 950}, 'label': {'3': 'b', '7': 'a'}}",
                "[['x', 'label'], [2.125, 'a'], [950, 'b']]",
                "['x', 'label']\n[2.125, 'a']\n\n[9.5e2, 'b']\n",
                "{\n'x': 2.125,\n'label': 'a'\n}\n{\n'x': 950,\n'label': 'b'\n}"
            })
    void aLayoutIsFoundByTheLabel(String text) throws IOException {
        assertArrayEquals(new double[] {2.125, 950}, columnValues(json(text), "x"));
        assertArrayEquals(new double[] {1, 0}, columnValues(new Csv(json(text).file(), "x"), "label=a"));
    }

    @Test
    void rowsWithoutNamesTakeTheOptionsOfCsv() throws IOException {
        Csv values = json("[[2, 'a'], [5, 'b']]");
        assertTrue(refusal(values).endsWith("call columns(names) or header(false)"));
        assertArrayEquals(new double[] {2, 5}, columnValues(values.columns("x", "label"), "x"));
    }

    @Test
    void nestedKeysAreJoinedAndAbsentOnesAreMissing() throws IOException {
        Csv nested = json("{'size': null, 'x': 1, 'label': 'a'}\n{'size': {'cm': 2}, 'x': NaN, 'label': 'b'}\n"
                        + "{'size': {'cm': 4}, 'label': 'b'}")
                .fillMissing(true);
        assertEquals(List.of("x", "size.cm"), features(nested));
        assertArrayEquals(new double[] {3, 2, 4}, columnValues(nested, "size.cm"));
        assertEquals(List.of("x"), features(nested.leaveOut("size")));
        assertTrue(refusal(nested.fillMissing(false)).startsWith("t.json line 2 needs a value in x"));
        assertEquals(
                List.of("2"),
                NamedColumns.of(json("{'size': {'cm': 2}}").file(), List.of("size.cm"))
                        .cells("size.cm"));
    }

    @Test
    void aListInACellCanBeLeftOut() throws IOException {
        Csv lists = json("[{'x': 2, 'tags': null, 'label': 'a'}, {'x': 5, 'tags': [1], 'label': 'b'}]");
        assertEquals(
                "t.json row 2 needs a number, date or word in tags, got a list; give each value a key of its own, or call leaveOut(\"tags\")",
                refusal(lists));
        assertEquals(List.of("x"), features(lists.leaveOut("tags")));
    }

    @Test
    void faultsAreNamedWithTheirPlace() throws IOException {
        String row = "{'x': 1, 'label': 'a'}";
        String[][] cases = {
            {row + "\n{'x': 1, 'x': 2}", "line 2 needs different keys in an object, got x twice; rename or remove one"},
            {"[{'a.b': 1, 'a': {'b': 2}}]", "row 1 needs different keys, got a.b twice; rename or remove one"},
            {"[" + row + ",\n{'x'", "line 2 needs more JSON, got the end of the file; copy the file again"},
            {"[" + row + ",\n;]", "line 2 needs JSON at character 2, got Unexpected character ';'; correct it"},
            {"[" + row + ", 3]", "row 2 needs an object or a list of cells, got 3; correct or remove it"},
            {
                "[" + row + "]\n[" + row + "]",
                "line 2 needs to end after its list of rows, got more; join the lists, or give each row a line"
            },
            {
                "{'a': [" + row + "], 'b': [" + row + "]}",
                "needs one list of rows, got one each under a, b; save each in a file of its own"
            },
            {
                "{'x': [1, 2], 'label': ['a']}",
                "needs 2 cells in each column, got 1 in label; write null for a missing one"
            },
            {"[['x', 'label'], [1]]", "row 2 needs 2 cells, got 1; write null for a missing one"},
            {"{'x': {'0': 1}, 'y': {'0': 2}}", "needs the label column label and at least one other, got [x, y]"},
            {"[]", "needs at least 1 row, got none"}
        };
        for (String[] one : cases) assertEquals("t.json " + one[1], refusal(json(one[0])));
    }

    @Test
    void whatWouldFillTheMemoryIsRefused() throws IOException {
        assertTrue(refusal(json("[".repeat(100_000))).contains("at most 100 levels"));
        assertTrue(refusal(json("[" + ("{'" + "k".repeat(600) + "':").repeat(2) + "1}}]"))
                .contains("at most 1000 characters"));
        assertTrue(TableWriters.refusal(json("{'x':1,'label':1}\n".repeat(20_000) + "{"), 1)
                .contains("of memory for about"));
        String keys = IntStream.range(0, 1000)
                .mapToObj(i -> "{'k" + i + "': 1, 'label': 1}")
                .collect(Collectors.joining("\n"));
        assertTrue(TableWriters.refusal(json(keys), 4).contains("for 1000 rows of 1001 columns"));
        assertTrue(TableWriters.refusal(json("{'label': [" + "1,".repeat(10_000) + "1]}"), 1)
                .contains("save it as JSON Lines"));
    }

    private Csv packed(String row, int times) throws IOException {
        Path file = folder.resolve("t.jsonl.gz");
        try (Writer out =
                new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.UTF_8)) {
            Random random = new Random(0);
            for (int i = 0; i < times; i++) out.write(row.formatted(random.nextInt(1000), random.nextBoolean()));
        }
        return new Csv(file, "label");
    }

    @Test
    @Tag("slow")
    void recordsThatCompressWellAreRead() throws IOException {
        Csv answers = packed("{\"" + "a long question ".repeat(40) + "\":%d,\"label\":%b}\n", 20_000);
        assertTrue(40 * Files.size(answers.file()) < 13_000_000); // which is its size when unpacked
        assertEquals(20_000, answers.test(answers.file()).read().train().size());
    }

    @Test
    void aFileThatUnpacksFarBeyondThatIsRefused() throws IOException {
        Csv blanks = packed("{\"x\":%d,\"label\":%b}" + " ".repeat(1_000_000) + "\n", 12);
        assertTrue(assertThrows(UncheckedIOException.class, blanks::read)
                .getMessage()
                .endsWith("more than 10 MB when unpacked, 250 times its size; unpack it yourself if that is right"));
    }
}
