package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.data.TableWriters.columnValues;
import static grapevine.data.TableWriters.features;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Weka's format. */
class ArffTest {
    private static final String HEADER =
            """
            % made up
            @RELATION 'some fruit'
            @ATTRIBUTE 'mass (g)'\tNUMERIC % a comment
            @attribute grade{3, 1, 2}
            @attribute label {"no", 'it\\'s ripe'}

            @DATA
            """;

    @TempDir
    Path folder;

    private Csv arff(String text) throws IOException {
        return new Csv(Files.writeString(folder.resolve("t.arff"), text), "label");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0, 3, no\n% between\n2.125,1,'it\\'s ripe' % behind\n?,'2',\"it's ripe\"",
                "0 3 no\n2.125\t1\t\"it's ripe\"\n? 2 \"it's ripe\"",
                "{}\n{0 2.125, 1 1, 2 'it\\'s ripe'}\n{2 \"it's ripe\",0 ?,1 2}"
            })
    void denseAndSparseRowsAreAlikeAndCodesAreCategories(String rows) throws IOException {
        Csv arff = arff(HEADER + rows).fillMissing(true);
        assertEquals(List.of("mass (g)", "grade=3", "grade=1", "grade=2"), features(arff));
        assertArrayEquals(new double[] {0, 2.125, 1.0625}, columnValues(arff, "mass (g)"), 1e-3);
        assertEquals(List.of("it's ripe", "no"), arff.test(arff.file()).read().classes());
    }

    @Test
    void datesFollowTheirFormatAndDeclaredValuesAreNoGaps() throws IOException {
        Csv arff = arff(
                """
                @relation keel
                @attribute day date "MM/dd/yyyy HH"
                @attribute at date
                @attribute x real[0.0, 9.0]
                @attribute land {NA, EU}
                @attribute label {0.5, 1.5}
                @inputs day, at, x, land
                @data
                "01/02/1970 12", 1970-01-01T06:00:00, 1, NA, 0.5, {1}
                "02/01/1970 00", 1970-01-03T00:00:00, 4, EU, 1.5
                """);
        assertArrayEquals(new double[] {1.5, 31}, columnValues(arff, "day"));
        assertArrayEquals(new double[] {0.25, 2}, columnValues(arff, "at"));
        assertArrayEquals(new double[] {1, 0}, columnValues(arff, "land=NA"));
        Dataset data = arff.test(arff.file()).read();
        assertEquals(List.of("0.5", "1.5"), data.classes());
    }

    @Test
    void faultsAreNamedWithTheirLine() throws IOException {
        String[][] cases = {
            {"1,3", "3 values, got 2; write ? for a missing one"},
            {"1,4,no", "one of 3, 1, 2 in grade, got 4; correct it, or add it to the attribute"},
            {"1,3,'no", "a closing quote, got no; write a quote within a value as \\'"},
            {"{3 1}", "a new index from 0 to 2, or }, got 3; correct the row"},
            {"{0 1", "a new index from 0 to 2, or }, got none; correct the row"},
            {
                "1,3,no,{2}",
                "a row without a weight, since all rows count alike, got {2}; remove the weights, or repeat each row as often as its weight says"
            },
            {"1,3,no}", "to end after its values, got }; correct the row"}
        };
        for (String[] one : cases) assertEquals("t.arff line 8 needs " + one[1], refusal(arff(HEADER + one[0])));
        assertTrue(refusal(arff("@relation r\n@attribute a {x, {y}\n")).contains("needs a } after the values of a"));
        assertTrue(refusal(arff("@relation r\n@attribute bag relational\n")).contains("got relational; flatten it"));
    }

    @Test
    void sparseRowsThatCannotFitAreRefused() throws IOException {
        String columns = IntStream.range(0, 500)
                .mapToObj(c -> "@attribute x" + c + " real\n")
                .collect(Collectors.joining());
        Csv sparse = arff("@relation r\n" + columns + "@attribute label {a,b}\n@data\n" + "{}\n".repeat(5000));
        assertTrue(TableWriters.refusal(sparse, 1).contains("MB of memory"));
    }
}
