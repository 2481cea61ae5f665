package grapevine.data;

import static grapevine.data.TableWriters.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.tables.loading.ReadRows;
import grapevine.lab.migration.OldReaders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Totals, subtotals and other statistics among the rows of a table. */
class SummaryRowsTest {
    /** The sums are 21 and 210 in the east, and 57 and 420 in the west. */
    private static final String HEAD = "plot,area,label\n",
            EAST = "East,3,20\nEast,1,40\nEast,6,10\nEast,2,60\nEast,5,30\nEast,4,50\n",
            WEST = "West,9,95\nWest,12,45\nWest,7,75\nWest,11,55\nWest,8,85\nWest,10,65\n";

    @TempDir
    Path folder;

    private Csv csv(String text) throws IOException {
        return new Csv(Files.writeString(folder.resolve("t.csv"), text), "label").target(Target.NUMBER);
    }

    private static int rows(Dataset data) {
        return data.train().size() + data.test().size();
    }

    private static void assertRefused(Csv csv, int line, String cell) {
        String message = assertThrows(IllegalArgumentException.class, csv::read).getMessage();
        assertTrue(
                message.matches("t.\\w+ \\w+ " + line
                        + " needs an example, got what looks like a summary of other rows; call dropRows\\(\"\\w+\", \""
                        + cell + "\"\\) if it is one, or else asWritten.*"),
                message);
    }

    private static List<String> about(Dataset data) {
        return data.notes().stream()
                .filter(note -> note.contains("summary") || note.contains("totals"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"total-mean.csv, 'line 62, 63'", "total-mean.xlsx, 'row 62, 63'", "subtotals.xlsx, '64, 65'"})
    void theSummariesOfASpreadsheetAreSkipped(String name, String lines) {
        Dataset data = stored(name).read();
        assertEquals(60, rows(data));
        assertEquals(1, about(data).size());
        assertTrue(
                about(data).get(0).endsWith(lines + "; skipLines(lines) overrules"),
                about(data).get(0));
    }

    @ParameterizedTest
    @CsvSource({"Max,12", "SD,3.61", "n,12"})
    void aLastStatisticOfTheOnlyNumbersIsRefused(String name, String number) throws IOException {
        String rows = (EAST + WEST).replaceAll(",\\d+\n", "\n");
        Csv table = csv("plot,label\n" + rows + name + "," + number + "\n");
        assertRefused(table, 14, name);
        assertEquals(13, rows(table.asWritten("plot").read()));
        assertEquals(12, rows(table.dropRows("plot", name).read()));
    }

    @ParameterizedTest
    @CsvSource({"1", "6"})
    void aLastRowStaysIfItsNameIsACategoryInOtherFiles(int copies) throws IOException {
        String graded = "label,x\naverage,1\ngood,2\naverage,4\ngood,3\naverage,9\ngood,5\n",
                last = "label,x\n" + "good,2\ngood,3\n".repeat(copies) + "average,8\n";
        Path east = Files.writeString(folder.resolve("east.csv"), graded),
                west = Files.writeString(folder.resolve("west.csv"), last);
        assertEquals(7 + 2 * copies, rows(new Csv(folder, "label").read()));
        Dataset sites = OldReaders.totalsByName(new Csv(folder, "label")).read(),
                tested = new Csv(east, "label").test(west).read();
        assertEquals(7 + 2 * copies, rows(sites));
        assertEquals(1 + 2 * copies, tested.test().size());
        assertEquals(List.of(List.of(), List.of()), List.of(about(sites), about(tested)));
        assertEquals(
                1 + 2 * copies,
                ReadRows.labelled(tested.metadata().encoding(), west, tested.classes(), false, false, false)
                        .labels
                        .length);
        assertEquals(
                6 + 2 * copies,
                rows(OldReaders.undeclared(new Csv(folder, "label")).load()));

        Files.writeString(west, last.replace("average,8", "average,2.5")); // which is their mean
        assertEquals(6 + 2 * copies, rows(new Csv(folder, "label").read()));
    }

    @Test
    void withTotalsByNameACategoryCountsInAnyCaseButOnlyInItsColumnAndForNoTotal() throws IOException {
        String rated = "name,x,label\nu,3,Average\nu,5,Good\nv,2,Average\nv,4,Good\nu,1,Poor\nv,9,Good\nAverage,4,\n",
                plain = "name,label\nu,1.1\nv,2.2\nu,3.3\nv,1.4\nu,2.7\n";
        assertEquals(12, rows(sites(rated, rated)));
        assertEquals(
                10, rows(sites("name,label\nu,1.5\nTotal,2.5\nv,3.5\nTotal,4.5\nu,2.1\n", plain + "Total,12.9\n")));
        assertEquals(9, rows(sites("name,label\nu,1.5\nAverage,7.5\nv,3.5\n", plain + "average,12.9\n")));
    }

    private Dataset sites(String east, String west) throws IOException {
        Files.writeString(folder.resolve("east.csv"), east);
        Files.writeString(folder.resolve("west.csv"), west);
        return OldReaders.totalsByName(new Csv(folder, "label")).read();
    }

    @Test
    void summariesAreSkippedWhereverTheyStand() throws IOException {
        String clean = csv(HEAD + EAST + WEST).read().checksum();
        for (String same : List.of(
                EAST + WEST + "Mean,6.5,52.5\nSD,3.61,25.5\n",
                EAST + WEST + "Min,1,10\nMax,12,95\nMedian,6.5,52.5\nn,12,12\n",
                EAST + WEST + "Std. Dev.,3.6,25.5\nTotal,78,630\n",
                "Total,78,630\n" + EAST + WEST,
                EAST + WEST
                        + "count,12,12\nmean,6.5,52.5\nmin,1,10\n25%,3.75,37.5\n50%,6.5,52.5\n75%,9.25,67.5\nmax,12,95\n",
                EAST + WEST + "Mean,6.5,52.5\nSEM,1.04,7.37\nCV %,55.5,48.6\n",
                EAST + WEST + "Mean,6.5,52.5\nS.E.M.,1.04,7.37\n",
                EAST + WEST + "Mean,6.5,52.5\nStd. Error,1.04,7.37\n",
                EAST + WEST + "Mittelwert,6.5,52.5\nStandardabweichung,3.61,25.5\n",
                EAST + "East Count,6,6\n" + WEST + "West Count,6,6\n",
                EAST + "East Ergebnis,21,210\n" + WEST + "West Ergebnis,57,420\nGesamtergebnis,78,630\n",
                EAST + "Subtotal,21,210\n" + WEST + "Subtotal,57,420\n",
                "Total East,21,210\n" + EAST + "Total West,57,420\n" + WEST,
                EAST + "East Average,3.5,35\n" + WEST + "West Average,9.5,70\nGrand Average,6.5,52.5\n")) {
            Dataset data = csv(HEAD + same).read();
            assertEquals(clean, data.checksum(), same);
            assertEquals(1, about(data).size(), same);
            assertTrue(about(data).get(0).startsWith("skipped totals"), same);
        }
    }

    @Test
    void aLevelCalledAverageThatHasAClassStaysAnExample() throws IOException {
        String batches = "Low,1,g\nHigh,3,g\nAverage,2,h\nLow,2,h\nHigh,6,h\nAverage,4,g\n".repeat(3);
        assertEquals(
                19,
                rows(csv(HEAD + batches + "Low,1,g\n").target(Target.CLASSES).read()));
    }

    @Test
    void theNameMayStandInASecondColumnOrOneThatIsLeftOut() throws IOException {
        String rows = EAST + "Total,21,210\n" + WEST + "Total,57,420\n";
        assertEquals(12, rows(csv(HEAD + rows).leaveOut("plot").read()));
        assertEquals(
                12, rows(csv("year," + HEAD + rows.replaceAll("(?m)^", "2024,")).read()));
    }

    @Test
    void aSummaryThatItsNumbersDoNotProveIsRefused() throws IOException {
        Csv table = csv(HEAD + EAST + "East Total,25,300\n" + WEST);
        assertRefused(table, 8, "East Total");
        assertEquals(13, rows(table.asWritten("plot").read()));
        assertEquals(
                12, rows(table.leaveOut("plot").dropRows("plot", "East Total").read()));
    }

    @Test
    @Tag("slow")
    void aGeneratedRowIsSkippedIfItsNumbersAreTheSummaryAndIsKeptOtherwise() throws IOException {
        Random random = new Random(0);
        List<String> names =
                List.of("Total", "TOTAL:", "Grand total", "Sum", "Partial or Total", "All", "Average", "mean");
        for (int trial = 0; trial < 120; trial++) {
            int size = 6 + random.nextInt(20), kind = trial % names.size();
            int place = kind < 5 && random.nextBoolean() ? random.nextInt(size) : size;
            int[] areas = random.ints(size, 100, 200).toArray(),
                    labels = random.ints(size, 300, 900).toArray();
            List<String> lines = new ArrayList<>();
            for (int k = 0; k < size; k++) lines.add((k % 2 == 0 ? "ND," : "NE,") + areas[k] + "," + labels[k]);
            boolean summary = random.nextBoolean();
            double divisor = (kind < 6 ? 1 : size) * (summary ? 1 : 123.0);
            if (place == size && random.nextBoolean()) lines.set(2, lines.get(2).replace("ND", "SD")); // South Dakota
            lines.add(
                    place,
                    names.get(kind) + "," + IntStream.of(areas).sum() / divisor + ","
                            + IntStream.of(labels).sum() / divisor);
            String text = HEAD + String.join("\n", lines);
            Dataset data = csv(text).asWritten("plot").read();
            assertEquals(summary ? size : size + 1, rows(data), text);
            assertEquals(
                    summary
                            ? List.of("skipped totals in line " + (place + 2) + "; skipLines(lines) overrules")
                            : List.of(),
                    about(data),
                    text);
            if (!summary && kind < 4 && place == size) assertRefused(csv(text), place + 2, names.get(kind));
        }
    }

    @ParameterizedTest
    @CsvSource({"Total,2,100", "Total,2,0.1", "Total,0,1000", "Mean,2,100"})
    void aSummaryOfNumbersThatWereRoundedAfterwardsIsSkipped(String name, int decimals, double most)
            throws IOException {
        Random random = new Random(0);
        String line = "%s,%.#f,%.#f\n".replace("#", "" + decimals);
        for (int trial = 0; trial < 15; trial++) {
            int size = 10 + random.nextInt(60), divisor = name.equals("Mean") ? size : 1;
            double[] areas = random.doubles(size, 0, most).toArray(),
                    labels = random.doubles(size, 0, most).toArray();
            StringBuilder text = new StringBuilder(HEAD);
            for (int k = 0; k < size; k++)
                text.append(String.format(Locale.ROOT, line, k % 2 == 0 ? "East" : "West", areas[k], labels[k]));
            text.append(String.format(
                    Locale.ROOT,
                    line,
                    name,
                    DoubleStream.of(areas).sum() / divisor,
                    DoubleStream.of(labels).sum() / divisor));
            assertEquals(size, rows(csv(text.toString()).read()), text.toString());
        }
    }

    @Test
    void totalsByNameKeepsTheEarlierJudgementOfNumbers() throws IOException {
        Csv rounded = csv(HEAD + "Total,78,632\n" + EAST + WEST);
        assertEquals(12, rows(rounded.read()));
        assertEquals(13, rows(OldReaders.totalsByName(rounded).read()));
        Csv chance = csv("plot,label\nAverage,45\n" + "u,30\nv,60\n".repeat(6));
        assertRefused(chance, 2, "Average");
        assertEquals(12, rows(OldReaders.totalsByName(chance).read()));
    }

    @ParameterizedTest
    @CsvSource({"Fair,45,0", "Fair,45,3", "Average,45,3", "Average,44.8,3"})
    void aLastAverageThatMayBeAnAnswerIsRefused(String level, String age, int visits) throws IOException {
        String answers = "Good,30,1\nPoor,60,5\n" + level + ",41,2\nGood,52,4\nPoor,41,3\n"; // means 44.8 and 3
        for (String rows : List.of(answers.repeat(4), answers.repeat(4).replace("Poor", level)))
            assertRefused(csv(HEAD + rows + "Average," + age + "," + visits), 22, "Average");
    }

    @Test
    void aMeanWithoutALabelIsNoCoincidence() throws IOException {
        assertEquals(
                12,
                rows(csv(HEAD + "Average,45,\n" + "u,30,1\nv,60,2\n".repeat(6)).read()));
    }

    @Test
    void totalsThatMayBeExamplesAreRefusedWhereverTheyStand() throws IOException {
        for (String rows : List.of(
                EAST + "Total,22,215\nspoilt,1,5\n" + WEST + "Total,60,429\nspoilt,3,9\n",
                "men,3,20\nTotal,8,55\n".repeat(12),
                EAST + WEST + "Total,98,987\nAverage,9,97\n"))
            for (String before : List.of("", "state,county,office,")) {
                Csv table = csv((HEAD + rows).replaceAll("(?m)^", before));
                assertRefused(
                        table,
                        rows.lines().map(line -> line.substring(0, 3)).toList().indexOf("Tot") + 2,
                        "Total");
                assertEquals(rows.lines().count(), rows(table.asWritten("plot").read()), rows);
            }
    }

    @ParameterizedTest
    @CsvSource({"'Total,78,630', 12", "'Average,2,90', 13", "'Total,99,', 12", "'Total,99', 12"})
    void aLastRowHasTheSameFateInTrainingInTestsAndAtAPeer(String last, int examples) throws IOException {
        Path other = Files.writeString(folder.resolve("other.csv"), HEAD + EAST + WEST + last);
        assertEquals(examples, rows(csv(HEAD + EAST + WEST + last).read()));
        Dataset data = csv(HEAD + EAST + WEST).test(other).read();
        assertEquals(examples, data.test().size());
        assertEquals(
                examples,
                ReadRows.labelled(data.metadata().encoding(), other, List.of(), false, false, false).labels.length);
    }

    @Test
    void aSumWithoutANameIsRefusedEvenAboveAMean() throws IOException {
        Csv table = csv((HEAD + EAST + WEST).replaceAll("(?m)^\\w+,", "") + "78,630\n6.5,52.5\n");
        assertTrue(assertThrows(IllegalArgumentException.class, table::read)
                .getMessage()
                .startsWith("t.csv line 14 needs a value in label, got 630, which is the sum of the rows above"));
    }

    @Test
    void valuesThatSoundLikeSummariesAreExamples() throws IOException {
        for (String rows : List.of(
                "Average,2,20\n" + EAST + "Average,5,40\n" + WEST + "Average,4,30\n",
                EAST + "Max,12,95\n" + WEST,
                "min,4,30\n" + EAST + "max,2,20\n" + WEST + "min,3,20\nmax,5,50\n",
                EAST + "Total,1,2\nTotal,3,4\n" + WEST,
                EAST + "total,4,30\n" + WEST,
                EAST + "Total Recall,4,30\n" + WEST)) {
            Dataset data = csv(HEAD + rows).read();
            assertEquals(rows.lines().count(), rows(data), rows);
            assertEquals(List.of(), about(data), rows);
        }
        Dataset all = csv(HEAD + EAST + "Total,21,210\n" + WEST).skipLines(0).read();
        assertEquals(13, rows(all));
        assertEquals(List.of(), about(all));
    }

    @Test
    void aTestFileLosesItsSubtotalsButAPeersFileIsRefused() throws IOException {
        Path other = Files.writeString(folder.resolve("other.csv"), HEAD + EAST + "Total,21,210\n" + WEST);
        Dataset data = csv(HEAD + EAST + WEST).test(other).read();
        assertEquals(12, data.test().size());
        assertEquals(
                "other.csv line 8 needs an example, got what looks like a summary of other rows; remove it, or rename it if it is none",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> ReadRows.labelled(
                                        data.metadata().encoding(), other, List.of(), false, false, false))
                        .getMessage());
    }

    @Test
    void aMissingValueIsNoCount() throws IOException {
        assertEquals(
                12,
                rows(csv(HEAD + EAST.replace(",6,", ",n/a,") + "Total,15,210\n" + WEST)
                        .fillMissing(true)
                        .read()));
    }

    @Test
    void theNameMayFollowColumnsOfNumbers() throws IOException {
        String rows = HEAD + EAST + "East Total,21,210\n" + WEST + "West Total,57,420\n";
        String moved = rows.replaceAll("(?m)^(.*),(.*),(.*)", "$2,$3,$2,$1").replaceFirst("area", "size");
        assertEquals(12, rows(csv(moved).read()));
        Dataset average =
                csv(moved.replaceAll(".*Total\n", "") + "3,40,3,Average\n").read();
        assertEquals(List.of(13, List.of()), List.of(rows(average), about(average)));
    }

    @Test
    void theSummariesOfParquetAndJsonAreRefused() throws IOException, SQLException {
        String rows = EAST + "East Total,21,210\n" + WEST;
        Path parquet = TableWriters.parquet(
                folder.resolve("t.parquet"), "FROM '" + csv(HEAD + rows).file() + "'");
        Path json = Files.writeString(
                folder.resolve("t.jsonl"),
                rows.replaceAll("(.*),(.*),(.*)", "{\"plot\":\"$1\",\"area\":$2,\"label\":$3}"));
        for (Path file : List.of(parquet, json)) {
            assertRefused(new Csv(file, "label"), 7, "East Total");
            assertEquals(
                    12,
                    rows(new Csv(file, "label").dropRows("plot", "East Total").read()));
        }
    }

    @Test
    void subtotalsWithoutANameAreRefused() throws IOException {
        Csv table = csv(HEAD + EAST + ",21,210\n" + WEST + ",57,420\n").leaveOut("plot");
        assertRefused(table, 8, "21");
        assertEquals(12, rows(table.dropRows("plot", "").read()));
    }

    @Test
    void smallNumbersThatAddUpByChanceAreExamples() throws IOException {
        Random random = new Random(0);
        for (int table = 0; table < 200; table++) {
            StringBuilder text = new StringBuilder("a,b,c,label\n");
            for (int cell = 1; cell <= 120; cell++)
                text.append(random.nextInt(2 + table % 10) - table % 3).append(cell % 4 == 0 ? '\n' : ',');
            assertEquals(List.of(), about(csv(text.toString()).read()), text.toString());
        }
    }

    private CsvTexts texts(List<String> lines) throws IOException {
        Path file = Files.write(Files.createTempFile(folder, "t", ".csv"), lines);
        Path test = Files.write(Files.createTempFile(folder, "t", ".csv"), notes(1));
        return new Csv(file, "label").clients("site").test(test).texts("text");
    }

    private static List<String> notes(int place, String... more) {
        List<String> lines = new ArrayList<>(List.of("text,site,label"));
        for (int k = 0; k < 20; k++) lines.add("note " + k + ",s" + k % 2 + ",c" + k / 2 % 2);
        lines.addAll(place, List.of(more));
        return lines;
    }

    @Test
    void whetherATextIsAnExampleDoesNotDependOnItsPlace() throws IOException {
        for (int place : List.of(21, 20, 1)) {
            assertEquals(
                    22,
                    texts(notes(place, "Total,s0,c1", "Mean,s1,c0"))
                            .texts()
                            .train()
                            .size());
            assertEquals(
                    20,
                    texts(notes(place, "---,---,---", "[words],-,-"))
                            .texts()
                            .train()
                            .size());
        }
        assertEquals(
                20,
                texts(notes(21, "Total,,", "Source: a survey")).texts().train().size());
    }

    @Test
    void textsWithoutAHeaderMayHaveNoTitle() throws IOException {
        Csv table = texts(notes(1, "A title").subList(1, 22)).table().columns("text", "site", "label");
        assertTrue(assertThrows(IllegalArgumentException.class, () -> table.texts("text")
                        .texts())
                .getMessage()
                .contains("skipLines(lines)"));
    }

    @Test
    void noTextWithALabelIsTakenForATotal() throws IOException {
        assertEquals(
                23,
                texts(notes(21, "what is my total,s0,c1", "sum of those,Total,c1", "Total,s0,c0"))
                        .texts()
                        .train()
                        .size());
    }
}
