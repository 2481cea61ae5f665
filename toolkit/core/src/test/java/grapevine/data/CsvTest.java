package grapevine.data;

import static grapevine.data.PartitionSkewTest.assertMessage;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables of one's own, with words and gaps. */
class CsvTest {
    private static final String ROWS = "size,colour,kind\n" + "1,red,a\n3,deep blue,b\n".repeat(5);

    @TempDir
    Path folder;

    private Csv csv(String text) throws IOException {
        return new Csv(Files.writeString(folder.resolve("own.csv"), text), "kind");
    }

    private void refused(String message, String text, UnaryOperator<Csv> options) throws IOException {
        Csv csv = csv(text);
        assertMessage(message, () -> options.apply(csv).load());
    }

    /** The features of the first example of a class, be it for training or for testing. */
    private static float[] example(Dataset data, String kind) {
        int label = data.classes().indexOf(kind);
        for (Samples samples : List.of(data.train(), data.test()))
            for (int i = 0; i < samples.size(); i++)
                if (samples.labels()[i] == label)
                    return Arrays.copyOfRange(samples.features(), i * samples.width(), (i + 1) * samples.width());
        throw new AssertionError("no " + kind);
    }

    /** Different rows with the label full, and one without a value whose label is gap. */
    private static String gap(int rows, IntFunction<String> value) {
        return "value,row,kind\n,-1,gap\n"
                + IntStream.range(0, rows)
                        .mapToObj(i -> value.apply(i) + "," + i + ",full\n")
                        .collect(Collectors.joining());
    }

    @Test
    void eachWordIsAFeature() throws IOException {
        Dataset data = csv("colour,flat,size,kind\n"
                        + "red,yes,1,a\nblue,yes,2,b\ngreen,yes,3,c\nred,yes,4,d\n".repeat(5))
                .load();
        assertEquals(List.of(5), data.shape()); // red, blue, green; yes; size
        assertArrayEquals(new float[] {1, 0, 0, 1}, Arrays.copyOf(example(data, "a"), 4));
        assertArrayEquals(new float[] {0, 1, 0, 1}, Arrays.copyOf(example(data, "b"), 4));
        assertArrayEquals(new float[] {0, 0, 1, 1}, Arrays.copyOf(example(data, "c"), 4));
        assertArrayEquals(new float[] {1, 0, 0, 1}, Arrays.copyOf(example(data, "d"), 4));
    }

    @Test
    void aMissingNumberIsTheMeanOfTheTrainingRows() throws IOException {
        Path file = csv(gap(20, i -> Integer.toString(i * i))).file();
        Set<Integer> sides = new HashSet<>();
        for (long seed = 0; seed < 9; seed++) {
            Dataset data = new Csv(file, "kind", seed).fillMissing(true).load();
            assertEquals(0, example(data, "gap")[0], 1e-6); // standardised, the mean is 0
            sides.add(Arrays.stream(data.test().labels()).sum());
        }
        assertEquals(2, sides.size(), "the gap was on both sides");
    }

    @Test
    void aMissingWordIsTheMostFrequentOfTheTrainingRows() throws IOException {
        Path file = csv(gap(21, i -> (i % 2 == 0 ? "red" : "blue"))).file(); // 11 and 10
        Set<Float> filled = new HashSet<>();
        for (long seed = 0; seed < 20; seed++) {
            Dataset data = new Csv(file, "kind", seed).fillMissing(true).load();
            int full = data.classes().indexOf("full"), red = 0, blue = 0;
            for (int i = 0; i < data.train().size(); i++)
                if (data.train().labels()[i] == full && data.train().features()[3 * i] == 1) red++;
                else if (data.train().labels()[i] == full) blue++;
            float isRed = example(data, "gap")[0];
            if (red != blue) assertEquals(red > blue ? 1 : 0, isRed, red + " and " + blue);
            filled.add(isRed);
        }
        assertEquals(2, filled.size(), "both were the most frequent once");
    }

    @Test
    void whatIsMissingIsRefusedUnlessItIsToBeFilled() throws IOException {
        refused(
                "own.csv line 3 needs a value in colour, got NA; call fillMissing(true) or leaveOut(\"colour\"), or"
                        + " words(\"colour\") if it is a word",
                "colour,kind\nred,a\nNA,b\n",
                csv -> csv);
        refused(
                "own.csv needs a value in note in at least one training row, got none; call leaveOut(\"note\")",
                "size,note,kind\n" + "1,,a\n2,n/a,b\n".repeat(5),
                csv -> csv.fillMissing(true));
        refused(
                "own.csv line 3 needs a label in kind, got NA; call dropUnlabelled(true) to leave out this row, or words(\"kind\") if it is one",
                "colour,kind\nred,a\nblue,NA\n",
                csv -> csv.fillMissing(true));
    }

    @Test
    void numbersAndNothingAreWordsWhereTheUserSaysSo() throws IOException {
        String rows = "land,kind\n" + "NA,a\n7,NA\nDE,b\n".repeat(4);
        Dataset data = csv(rows).words("land", "kind").load();
        assertEquals(List.of("NA", "a", "b"), data.classes());
        assertArrayEquals(new float[] {0, 1, 0}, example(data, "NA"));
    }

    @Test
    void aColumnIsOfNumbersOrOfWords() throws IOException {
        refused(
                "own.csv line 3 needs only words in grade, got 2; call words(\"grade\") if all are words, or"
                        + " leaveOut(\"grade\")",
                "grade,kind\nA1,a\n2,b\nB1,a\n",
                csv -> csv);
        refused(
                "own.csv line 3 needs a date in born, got 2001-02-30; call words(\"born\") if all are words, or"
                        + " leaveOut(\"born\")",
                "born,kind\n2001-02-03,a\n2001-02-30,b\n",
                csv -> csv);
    }

    @Test
    void aColumnOfNamesIsRefused() throws IOException {
        String rows = "name,kind\n"
                + IntStream.range(0, 3000)
                        .mapToObj(i -> "n" + i + "," + i % 2 + "\n")
                        .collect(Collectors.joining());
        refused(
                "own.csv needs at most 100 different words in name, got 3000; call leaveOut(\"name\")",
                rows,
                csv -> csv);
        refused(
                "own.csv needs at most 1000 different words in name, got 3000; call leaveOut(\"name\")",
                rows,
                csv -> csv.words("name"));
    }

    @Test
    void columnsCanBeLeftOut() throws IOException {
        assertEquals(List.of(1), csv(ROWS).leaveOut("colour").load().shape());
        refused("own.csv line 1 needs the column color, got [size, colour, kind]", ROWS, csv -> csv.leaveOut("color"));
        refused(
                "own.csv line 1 needs a column that is not left out, got [size, colour, kind]",
                ROWS,
                csv -> csv.leaveOut("size").leaveOut("colour"));
        refused("leaveOut(columns) needs other columns than the label, got kind", ROWS, csv -> csv.leaveOut("kind"));
        refused("words(columns) needs names of columns, got [size, null]", ROWS, csv -> csv.words("size", null));
    }

    @Test
    void aFileIsReadAlikeHoweverItWasSaved() throws IOException {
        Dataset plain = csv(ROWS).load();
        for (String same : List.of(
                ROWS.replace(",", ";"),
                ROWS.replace(",", "\t"),
                ROWS.replace(",", ", "),
                ROWS.replace("\n", "\r\n"),
                ROWS.replace("deep blue", " \"deep blue\" "),
                ROWS.replace("kind", "\"kind\"").replace(",", ";"),
                "\uFEFF" + ROWS,
                ROWS + ",,\n   \n,,\n")) {
            Dataset data = csv(same).load();
            assertArrayEquals(plain.train().features(), data.train().features(), same);
            assertEquals(plain.classes(), data.classes());
        }
        Path wide = Files.write(folder.resolve("wide.csv"), ROWS.getBytes(StandardCharsets.UTF_16));
        assertArrayEquals(
                plain.train().features(), new Csv(wide, "kind").load().train().features());
        Path old = Files.write(
                folder.resolve("old.csv"), ROWS.replace("red", "grün").getBytes(StandardCharsets.ISO_8859_1));
        assertArrayEquals(
                plain.train().features(), new Csv(old, "kind").load().train().features());
        assertMessage(
                "old.csv line 2 needs text in UTF-8, got other bytes; save it in UTF-8, or call charset(name) with its encoding",
                () -> new Csv(old, "kind").charset("UTF-8").load());
    }
}
