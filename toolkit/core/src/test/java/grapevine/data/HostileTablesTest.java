package grapevine.data;

import static grapevine.data.PartitionSkewTest.assertMessage;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.fixtures.ProcessorTimeLimit;
import grapevine.fixtures.SmallDataFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tables as they come from spreadsheets, from editors, and from nowhere good. */
@ExtendWith(ProcessorTimeLimit.class)
class HostileTablesTest {

    @TempDir
    Path folder;

    private SmallDataFiles files;

    @BeforeEach
    void open() {
        files = new SmallDataFiles(folder);
    }

    @AfterEach
    void close() {
        files.close();
    }

    @Test
    void whatOnlyLooksDifferentIsReadAlike() throws Exception {
        String rows = "length,kind\n" + "1,a\n3,b\n".repeat(5);
        float[] features = csv(rows).train().features();
        for (String same : List.of(
                "\uFEFF" + rows,
                rows.replace("\n", "\r\n"),
                rows.replace("\n", "\r"),
                "\n\n" + rows + "\n\n",
                rows.stripTrailing(),
                rows.replace(",", " , "),
                rows.replace("kind", "\"kind\""),
                "\uFEFF" + rows.replace("length", "\"length\""),
                rows.replace("1,", "+1.0,").replace("3,", "0.3e1,")))
            assertArrayEquals(features, csv(same).train().features(), same);
        assertArrayEquals(features, csv(rows.replace("length", "")).train().features());
    }

    @Test
    void badFieldsAreNamedWithLineAndColumn() throws Exception {
        String words = "; call words(\"length\") if all are words, or leaveOut(\"length\")";
        String missing = "; call fillMissing(true) or leaveOut(\"length\")";
        for (String none : List.of("Infinity", "-Infinity", "inf", "1e39", "1d", "2f", "0x1p3", "1.2.3", "\u0661"))
            refused(
                    "own.csv line 3 needs a finite number in length, got " + none + words,
                    "length,kind\n1,a\n" + none + ",b\n");
        String[][] fields = {
            {"1\0", "UTF-8 text in length, got 1\0"},
            {"\"1,5,0\"", "a finite number in length, got 1,5,0" + words},
            {"", "a value in length, got none" + missing},
            {"NaN", "a value in length, got NaN" + missing},
            {"na", "a value in length, got na" + missing},
            {"?", "a value in length, got ?" + missing},
            {"1,2", "2 columns, got 3"}
        };
        for (String[] field : fields)
            refused("own.csv line 3 needs " + field[1], "length,kind\n1,a\n" + field[0] + ",b\n");
    }

    @Test
    void badFilesAreNamed() throws Exception {
        String quotes = "own.csv line 2 needs quotes that open and close around a field, got ";
        String label = "own.csv line 1 needs the label column kind and at least one other, got ";
        refused(label + "[]", "");
        refused(label + "[]", "\n\n\n");
        refused(label + "[1, a]", "1,a\n");
        refused(label + "[kind]", "kind\na\nb\n");
        refused("own.csv needs at least 2 different labels in kind, got []", "length,kind\n");
        refused("own.csv needs at least 2 different labels in kind, got [a]", "length,kind\n1,a");
        refused("own.csv needs at least 5 rows, got 2; a fifth of them is for testing", "length,kind\n1,a\n2,b\n");
        refused("own.csv line 1 needs columns of different names, got [x, kind, kind]", "x,kind,kind\n1,a,b\n");
        refused("own.csv line 2 needs UTF-8 text in kind, got a\0b", "x,kind\n1,a\0b\n");
        refused(
                quotes + "a quote that never closes; correct them, or call quotes(false) if they are text",
                "length,kind\n1,\"a\n2,b\n");
        refused(
                quotes + "text after a closing quote in line 2; correct them, or call quotes(false) if they are text",
                "length,kind\n1,\"a\"b\n");
        String utf16 = new String("length,kind\n1,a\n".getBytes(StandardCharsets.UTF_16BE), StandardCharsets.UTF_8);
        refused("own.csv needs at least 2 different labels in kind, got [a]", utf16);
    }

    @Test
    @Tag("slow")
    void aColumnOfNamesIsNoColumnOfLabels() throws Exception {
        String rows = IntStream.range(0, 100_000)
                .mapToObj(i -> i % 7 + ",name" + i + "\n")
                .collect(Collectors.joining());
        refused(
                "own.csv needs at most 1000 different labels in kind, got 100000; name a column of classes",
                "length,kind\n" + rows);
        Path file = files.write("rows", rows.replaceAll("(\\d),name(\\d+)", "0.$2 1:$1"));
        assertMessage(
                "rows needs at most 1000 classes, got 90001",
                () -> new LibSvm(file).target(Target.CLASSES).load());
        String thousand = rows.lines().limit(1000).collect(Collectors.joining("\n"));
        assertEquals(1000, csv("length,kind\n" + thousand).classes().size());
    }

    @Test
    void badLibSvmFieldsAreNamed() throws Exception {
        String index = "index:value with an index from 0 to 999999999, got ";
        for (String bad : List.of(
                "-1:1",
                "2147483647:1",
                "2147483648:1",
                "4294967297:1",
                "99999999999999999999:1",
                "1:",
                ":1",
                "1",
                "1:2:3",
                "a:1",
                "1.5:1",
                "qid:x",
                "1:1,2:2",
                "+1:1",
                "\u0661:1")) refusedSvm("line 2 needs " + index + bad, bad);
        refusedSvm("line 2 needs different indices, got 3 twice", "3:1 3:2");
        for (String value : List.of("x", "nan", "inf", "1d", "1\0"))
            refusedSvm("line 2 needs a finite number in feature 1, got " + value, "1:" + value);
        for (String value : List.of("NaN", "Infinity", "1e39"))
            refusedSvm("line 2 needs a finite number in feature 1, got " + value, "1:" + value);
        assertMessage("empty needs at least 1 row, got none", () -> new LibSvm(files.write("empty", "")).load());
        assertMessage(
                "labels needs at least 1 feature, got none", () -> new LibSvm(files.write("labels", "1\n-1\n")).load());
        assertMessage(
                "word line 1 needs a finite number in the label, got +a",
                () -> new LibSvm(files.write("word", "+a 1:1\n")).load());
    }

    @Test
    void aHugeIndexTakesNoMemory() throws Exception {
        Path file = files.write("huge", "1 1:1\n-1 999999999:1\n".repeat(3));
        long limit = Math.min(Runtime.getRuntime().maxMemory() / 8, Integer.MAX_VALUE);
        assertMessage(
                "huge needs room for at most " + limit
                        + " numbers, got 6 examples x 999999999; take fewer, or give Java" + " more memory with -Xmx",
                () -> new LibSvm(file).load());
    }

    @Test
    void spreadsheetsMarksAreLeftOutOfAllTexts() throws Exception {
        files.write(
                "magic-gamma-telescope/magic04.data",
                "\uFEFF" + "1,2,3,4,5,6,7,8,9,10,g\r\n0,2,3,4,5,6,7,8,9,10,h\r\n".repeat(5));
        assertEquals(
                10,
                new Magic().load().train().size() + new Magic().load().test().size());
        Path file = files.write("svm", "\uFEFF1 1:1\r\n-1 2:1\r\n" + "1 1:1\n".repeat(4));
        assertEquals(List.of("-1", "1"), new LibSvm(file).load().classes());
    }

    private void refusedSvm(String message, String fields) throws IOException {
        Path file = files.write("svm", "1 1:1\n-1 " + fields + "\n");
        assertMessage("svm " + message, () -> new LibSvm(file).load());
    }

    private Dataset csv(String text) throws IOException {
        return new Csv(files.write("own.csv", text), "kind").load();
    }

    private void refused(String message, String text) throws IOException {
        Path file = files.write("own.csv", text);
        assertMessage(message, () -> new Csv(file, "kind").load());
    }
}
