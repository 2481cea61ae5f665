package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.lab.migration.OldReaders;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Small made-up files, each with one thing that ordinary tables have. */
class CsvCasesTest {

    static Csv csv(String name) {
        return new Csv(Path.of("src/test/resources/tables", name + ".csv"), "label");
    }

    static String refusal(Source source) {
        return assertThrows(IllegalArgumentException.class, source::load).getMessage();
    }

    private static void assertClean(Csv csv) {
        assertEquals(csv("clean").load().checksum(), csv.load().checksum());
    }

    @Test
    void aCleanFileNeedsNoGuessAndKeepsItsChecksum() {
        assertClean(OldReaders.plain(csv("clean")));
        assertEquals(List.of(), csv("clean").load().notes());
        assertEquals(
                OldReaders.plain(csv("names")).load().checksum(),
                csv("names").load().checksum());
        assertClean(csv("labels-nbsp"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "index-pandas",
                "index-twice",
                "labels-case",
                "labels-dot",
                "words-case",
                "units",
                "decimal-comma",
                "decimal-comma-exponent",
                "empty-columns",
                "sep-line",
                "windows-1252"
            })
    void anUntidyFileIsReadAsItsCleanTwinWithANote(String name) {
        assertClean(csv(name));
        assertFalse(csv(name).load().notes().isEmpty());
    }

    @Test
    void rowNumbersAndIdsAreNoFeatures() {
        Dataset noise = csv("index-noise").load();
        assertEquals(List.of("x", "y"), noise.metadata().encoding().featureNames());
        assertEquals(List.of("left out column 1: row numbers; keep(\"column 1\") overrules"), noise.notes());
        assertClean(csv("index-pandas").leaveOut(""));
        assertEquals(
                "id-words.csv needs words that repeat in id, got 30 different ones in 30 rows, such as P000; call leaveOut(\"id\"), or words(\"id\") for a feature each",
                refusal(csv("id-words")));
        assertClean(csv("id-words").leaveOut("id"));
    }

    @Test
    void guessesCanBeOverruled() {
        assertEquals(3, csv("index-noise").keep("column 1").load().train().width());
        assertEquals(35, csv("id-words").words("id").load().train().width());
        assertEquals(33, csv("units").words("weight").load().train().width());
        assertEquals(4, csv("labels-case").words("label").load().classes().size());
        assertEquals(
                30,
                csv("numeric-target").target(Target.CLASSES).load().classes().size());
        assertTrue(csv("labels-1-and-1.0").target(Target.NUMBER).load().numeric());
        assertTrue(csv("windows-1252").charset("windows-1251").load().toString().contains("lцss"));
    }

    @Test
    void equalNumbersAreOneClass() {
        assertEquals(List.of("0", "1"), csv("labels-1-and-1.0").load().classes());
    }

    @Test
    void measurementsAreAStandardisedTargetThatCanBeRestored() {
        Csv csv = csv("numeric-target");
        Dataset data = csv.test(csv.file()).load();
        assertEquals(0, Arrays.stream(data.train().firstTargets()).sum(), 1e-5);
        assertEquals(11.20, data.metadata().targetScale().restore(data.test().targets()[0]), 1e-5);
    }

    @Test
    void gapsAreNamedAndCanBeFilled() {
        assertEquals(1, csv("dash-missing").fillMissing(true).load().train().width());
        assertEquals(
                "first-cell-error.csv line 2 needs a value in length, got #DIV/0!; call fillMissing(true) or leaveOut(\"length\")",
                refusal(csv("first-cell-error")));
        assertTrue(refusal(csv("na-is-a-word")).endsWith("or words(\"c\") if it is a word"));
        assertEquals(4, csv("na-is-a-word").words("c").load().train().width());
    }

    @Test
    void aFileWithoutAHeaderLosesNoRow() {
        Csv csv = csv("no-header");
        assertClean(csv("clean").columns("length", "weight", "soil", "label"));
        assertClean(csv("clean").header(true).columns("a", "b", "c", "label"));
        assertClean(csv.columns("length", "weight", "soil", "label"));
        assertClean(new Csv(csv.file(), "column 4").header(false));
        for (String label : List.of("label", "green", "ripe"))
            assertTrue(refusal(new Csv(csv.file(), label)).contains("call columns(names) or header(false)"), label);
    }

    @Test
    void largeCloseNumbersStayApart() {
        Dataset data = csv("large-numbers").load();
        Set<Float> values = new HashSet<>();
        for (Samples samples : List.of(data.train(), data.test()))
            for (float value : samples.features()) values.add(value);
        assertEquals(
                List.of(100, 80, 20),
                List.of(values.size(), data.train().size(), data.test().size()));
    }

    @Test
    void aDataSetShowsItself() {
        assertEquals(
                """
                by-site.csv: 24 training and 6 test examples, 5 features, 2 classes

                column  read as                  features  filled
                site    client
                length  number                          1
                weight  number                          1
                soil    words: clay, sand, löss         3
                label   label: 2 classes

                class  training  test
                green        10     5
                ripe         14     1

                client   training  (green)  (ripe)  test
                0 north         8        4       4     2
                1 south         8        4       4     2
                2 west          8        2       6     2""",
                csv("by-site").clients("site").load().toString());
    }
}
