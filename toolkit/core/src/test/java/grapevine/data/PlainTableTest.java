package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.ColumnType;
import tech.tablesaw.api.Table;

/** {@code Csv.table()} gives the values of a file of results, however it was saved. */
class PlainTableTest {
    @TempDir
    Path folder;

    private Csv csv(String text) throws IOException {
        return new Csv(Files.writeString(folder.resolve("t.csv"), text));
    }

    private static List<List<?>> values(Table table) {
        return table.columns().stream()
                .<List<?>>map(column -> IntStream.range(0, column.size())
                        .mapToObj(row -> column.isMissing(row) ? "" : column.get(row))
                        .toList())
                .toList();
    }

    private static String refused(Csv csv) {
        return assertThrows(IllegalArgumentException.class, csv::table).getMessage();
    }

    @Test
    void eachColumnHasTheTypeOfItsCells() throws IOException {
        Table table =
                csv("""
round;accuracy;method;day;at;clock;done;id;zip;loss
1;0,5;sgd;31.12.2024;2024-01-01T10:00:00.250+01:00;18:30;TRUE;9007199254740993;01067;inf
2;NA;NA;;2024-01-01 11:00;;false;2;80331;1e300
""")
                        .table();
        assertEquals(
                List.of(
                        List.of(1, 2),
                        List.of(0.5, ""),
                        List.of("sgd", ""),
                        List.of(LocalDate.of(2024, 12, 31), ""),
                        List.of(
                                LocalDateTime.of(2024, 1, 1, 9, 0, 0, 250_000_000),
                                LocalDateTime.of(2024, 1, 1, 11, 0)),
                        List.of(LocalTime.of(18, 30), ""),
                        List.of(true, false),
                        List.of(9007199254740993L, 2L),
                        List.of("01067", "80331"),
                        List.of(Double.POSITIVE_INFINITY, 1e300)),
                values(table));
    }

    @Test
    void aTableIsTheSameInAnyDialectAndWithTitlesUnitsAndTotals() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            String separator = List.of(",", ";", "\t", "|").get(random.nextInt(4));
            boolean commas = random.nextBoolean(), quoted = random.nextBoolean() || (commas && separator.equals(","));
            Function<List<Object>, String> line = cells -> cells.stream()
                    .map(cell -> commas ? cell.toString().replace('.', ',') : cell.toString())
                    .map(cell -> quoted ? '"' + cell + '"' : cell)
                    .collect(Collectors.joining(separator));
            int size = 3 + random.nextInt(20);
            List<String> methods = IntStream.range(0, size)
                    .mapToObj(k -> List.of("krum", "mean", "médian").get(k % 3))
                    .toList();
            List<Integer> rounds = random.ints(size, 1, 500).boxed().toList();
            List<Double> scores = random.ints(size, 1, 5000)
                    .mapToObj(k -> (2 * k + 1) / 100.0)
                    .toList();
            List<String> lines = new ArrayList<>(List.of(line.apply(List.of("method", "round", "score"))));
            if (random.nextBoolean())
                lines.add(line.apply(List.of(List.<Object>of("", "", "[%]"), List.<Object>of("", "n", "%"))
                        .get(random.nextInt(2))));
            for (int k = 0; k < size; k++) lines.add(line.apply(List.of(methods.get(k), rounds.get(k), scores.get(k))));
            if (random.nextBoolean()) lines.add(lines.size() - 1, lines.get(0));
            if (random.nextBoolean())
                lines.add(line.apply(List.of(
                        "Total",
                        rounds.stream().mapToInt(k -> k).sum(),
                        Math.round(100 * scores.stream().mapToDouble(k -> k).sum()) / 100.0)));
            if (random.nextBoolean()) lines.addAll(0, List.of("Results of the first sweep", ""));
            String text = String.join(random.nextBoolean() ? "\n" : "\r\n", lines);
            assertEquals(List.of(methods, rounds, scores), values(csv(text).table()), text);
        }
    }

    @Test
    void whatCanBeReadInTwoWaysIsRefusedWithItsLine() throws IOException {
        Csv dates = csv("day,y\n01/02/2024,1\n03/04/2024,2\n");
        assertTrue(refused(dates).startsWith("t.csv line 2 needs a clear order of day and month"));
        assertEquals(
                LocalDate.of(2024, 2, 1),
                dates.dayFirst(true).table().dateColumn("day").get(0));
        Csv failed = csv("round,accuracy\n1,0.5\n2,failed\n3,0.7\n");
        assertTrue(refused(failed).startsWith("t.csv line 3 needs a finite number in accuracy, got failed"));
        assertEquals(
                List.of(0.5, "", 0.7), values(failed.missing("failed").table()).get(1));
        assertTrue(refused(csv("round,loss,accuracy\n1,2.5,0.5\n2,0.6\n")).contains("line 3 needs 3 columns, got 2"));
        Csv headless = csv("sgd,1,0.5\nsgd,2,0.6\n");
        assertTrue(refused(headless).contains("header(false)"));
        assertEquals(2, headless.header(false).table().rowCount());
    }

    @Test
    void countersThatAddUpAreNoTotalsAndTensorsAreNumbers() throws IOException {
        Table table =
                csv("round,bytes,loss\n100,12345,tensor(0.75)\n200,24690,tensor(1.)\n300,37035,np.float64(0.5)\n600,74070,0.25\n"
                                + "1,1,1\n".repeat(3))
                        .table();
        assertEquals(List.of(0.75, 1.0, 0.5, 0.25, 1.0, 1.0, 1.0), values(table).get(2));
    }

    @Test
    void durationsOfMoreThanADayAreSeconds() throws IOException {
        assertEquals(
                List.of(90.0, "", 94_200.0, 360_000.5),
                values(csv("run,took\na,00:01:30\nb,NA\nc,26:10:00\nd,100:00:00.5\n")
                                .table())
                        .get(1));
    }

    @Test
    void anAccentIsOneCharacterHoweverItWasSaved() throws IOException {
        assertEquals(
                List.of("é", "é"),
                values(csv("name,y\né,1\ne\u0301,2\n").table()).get(0));
    }

    @Test
    void aFactorOfNumbersAndWordsStaysText() throws IOException {
        Table table =
                csv("alpha,0.1,1.0\n" + "0.1,1,2\n0.5,3,4\niid,5,6\n".repeat(2)).table();
        assertEquals(List.of("alpha", "0.1", "1.0"), table.columnNames());
        assertEquals(ColumnType.STRING, table.column(0).type());
    }

    @Test
    void theFilesOfAFolderAreJoinedByName() throws IOException {
        Files.writeString(folder.resolve("seed0.csv"), "round,loss\n1,0.5\n");
        Files.writeString(folder.resolve("test.csv"), "loss;round\n0,25;2\n");
        assertEquals(
                List.of(List.of(1, 2), List.of(0.5, 0.25), List.of("seed0.csv", "test.csv")),
                values(new Csv(folder).table()));
    }
}
