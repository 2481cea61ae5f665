package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Run;
import grapevine.lab.code.Text;
import grapevine.lab.migration.OldReaders;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables of several sites that disagree, and the folders that they come in. */
class SiteTablesTest {

    @TempDir
    Path folder;

    static Path file(String name) {
        return Path.of("src/test/resources/tables/sites", name);
    }

    static Csv csv(String name) {
        return new Csv(file(name), "label");
    }

    static List<String> warnings(Source source) {
        return source.load().notes().stream()
                .filter(note -> note.contains("warning: "))
                .toList();
    }

    static Path write(Path file, String header, int rows, IntFunction<String> row) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(
                file, header + "\n" + IntStream.range(0, rows).mapToObj(row).collect(Collectors.joining("\n")) + "\n");
    }

    private Path site(String name, IntFunction<String> row) throws IOException {
        return write(folder.resolve(name), "x,label", 40, row);
    }

    private static String plain(int i) {
        return (i * 37 % 41) / 10.0 + "," + (i % 2 == 0 ? "green" : "ripe");
    }

    @Test
    void labelsInTwoCodingsAreRefusedWithRemediesThatWork() {
        assertEquals(
                "east.csv line 2 needs the categories of other sites in label, no, yes at west, got 0, 1 at east; call replace(\"label\", \"0\", \"no\").replace(\"label\", \"1\", \"yes\") if they mean the same, or else asWritten(\"label\")",
                refusal(csv("site-labels")));
        Csv repaired = csv("site-labels").replace("label", "0", "no").replace("label", "1", "yes");
        assertEquals(List.of("no", "yes"), repaired.load().classes());
        assertEquals(4, csv("site-labels").asWritten("label").load().classes().size());
        assertEquals(List.of(), repaired.load().notes());
    }

    @Test
    void categoriesInTwoCodingsAreRefusedWithARemedyThatWorks() {
        assertEquals(
                "west.csv line 2 needs the categories of other sites in sprayed, no, yes at east, got N, Y at west; call replace(\"sprayed\", \"N\", \"no\").replace(\"sprayed\", \"Y\", \"yes\") if they mean the same, or else asWritten(\"sprayed\")",
                refusal(csv("site-words")));
        Csv repaired = csv("site-words").replace("sprayed", "N", "no").replace("sprayed", "Y", "yes");
        assertEquals(3, repaired.load().train().width());
        assertEquals(List.of(), repaired.load().notes());
    }

    @Test
    void numbersAtOneSiteAndWordsAtAnotherAreRefusedWithTheRemedy() throws IOException {
        write(folder.resolve("a.csv"), "smoker,x,label", 20, i -> i / 2 % 2 + "," + plain(i));
        write(folder.resolve("b.csv"), "smoker,x,label", 20, i -> (i / 2 % 2 == 0 ? "no," : "yes,") + plain(i));
        assertTrue(refusal(new Csv(folder, "label"))
                .contains("call replace(\"smoker\", \"0\", \"no\").replace(\"smoker\", \"1\", \"yes\")"));
    }

    @Test
    void codesFromOneBesideCodesFromZeroAreShiftedAtTheirSiteOnly() throws IOException {
        site("a.csv", i -> 5 * (i % 2) + i / 100.0 + "," + i % 2);
        site("b.csv", i -> 5 * (i % 2) + i / 99.0 + "," + i % 2);
        site("c.csv", i -> 5 * (i % 2) + i / 98.0 + "," + (1 + i % 2));
        Csv csv = new Csv(folder, "label");
        assertTrue(refusal(csv)
                .contains("replace(\"label\", \"1\", \"0\", \"c\").replace(\"label\", \"2\", \"1\", \"c\")"));
        Samples train = csv.replace("label", "1", "0", "c")
                .replace("label", "2", "1", "c")
                .load()
                .train();
        for (int i = 0; i < train.size(); i++) assertEquals(train.features()[i] > 0 ? 1 : 0, train.labels()[i]);
    }

    @Test
    void twoCodesAreMatchedByHowCommonTheyAreAndLettersAreNotGuessed() throws IOException {
        for (String name : List.of("codes/a.csv", "letters/a.csv"))
            write(folder.resolve(name), "sex,x,label", 50, i -> (i % 5 == 0 ? "0," : "1,") + plain(i));
        write(folder.resolve("codes/b.csv"), "sex,x,label", 40, i -> (i % 5 == 0 ? "2," : "1,") + plain(i));
        write(folder.resolve("letters/b.csv"), "sex,x,label", 40, i -> (i % 5 == 0 ? "F," : "M,") + plain(i));
        assertTrue(refusal(new Csv(folder.resolve("codes"), "label"))
                .contains("check which code is which; call replace(\"sex\", \"2\", \"0\", \"b\")"));
        assertTrue(refusal(new Csv(folder.resolve("letters"), "label"))
                .contains("replace(\"sex\", \"F\", ...) and so on"));
    }

    @Test
    void aGapCodeIsNamedInAllItsColumns() throws IOException {
        Path file = write(
                folder.resolve("a.csv"),
                "age,sex,slope,label",
                60,
                i -> (i % 15 == 0 ? "-9,-9,-9" : 40 + i % 29 + "," + i % 3 / 2 + "," + (i % 11 - 2)) + "," + i % 2);
        assertEquals(List.of("age, -9", "sex, -9", "slope, -9"), gapCodes(new Csv(file, "label")));
    }

    @Test
    void unknownNamesOfOneClassAreFoundByTheirRows() throws IOException {
        site("a.csv", i -> 5 * (i % 2) + i / 100.0 + "," + (i % 2 == 0 ? "healthy" : "sick"));
        site("b.csv", i -> 5 * (i % 2) + i / 99.0 + "," + (i % 2 == 0 ? "control" : "case"));
        assertTrue(refusal(new Csv(folder, "label"))
                .contains("replace(\"label\", \"case\", \"sick\").replace(\"label\", \"control\", \"healthy\")"));
    }

    @Test
    void sitesThatMerelyHaveOtherClassesAndValuesAreRead() throws IOException {
        for (int site = 0; site < 3; site++) {
            int first = site;
            site("overlap/" + site + ".csv", i -> 5 * (first + i % 2) + i / 100.0 + "," + (first + i % 2));
            site("apart/" + site + ".csv", i -> 5 * (2 * first + i % 2) + i / 100.0 + "," + (2 * first + i % 2));
        }
        assertEquals(
                4, new Csv(folder.resolve("overlap"), "label").load().classes().size());
        assertEquals(
                3,
                new Csv(folder.resolve("overlap"), "label")
                        .files("0.csv", "1.csv")
                        .load()
                        .classes()
                        .size());
        assertEquals(
                4,
                new Csv(folder.resolve("apart"), "label")
                        .files("1.csv", "2.csv")
                        .load()
                        .classes()
                        .size());
    }

    @Test
    void anotherUnitIsRefusedWithARemedyThatWorks() {
        assertEquals(
                "west.csv line 2 needs the unit of other sites in height, 1.61 to 2.94 at east, got 162 to 294 at west; call rescale(\"height\", 0.01, \"west\") if the units differ, or else asWritten(\"height\")",
                refusal(csv("site-units")));
        assertEquals(
                List.of(),
                csv("site-units").rescale("height", 0.01, "west").load().notes());
    }

    @Test
    void fahrenheitIsFoundAndWrittenUnitsAreConverted() throws IOException {
        IntFunction<Double> celsius = i -> 36 + i * 7 % 40 / 10.0;
        for (String name : List.of("bare/a.csv", "same/a.csv", "same/b.csv"))
            write(folder.resolve(name), "temperature,label", 40, i -> celsius.apply(i) + "," + i % 2);
        write(
                folder.resolve("bare/b.csv"),
                "temperature,label",
                40,
                i -> (float) (1.8 * celsius.apply(i) + 32) + "," + i % 2);
        assertTrue(refusal(new Csv(folder.resolve("bare"), "label"))
                .contains("rescale(\"temperature\", 0.555556, -17.7778, \"b\")"));
        write(folder.resolve("units/a.csv"), "temperature,label", 40, i -> celsius.apply(i) + " °C," + i % 2);
        write(
                folder.resolve("units/b.csv"),
                "temperature,label",
                40,
                i -> (float) (1.8 * celsius.apply(i) + 32) + " °F," + i % 2);
        Csv units = new Csv(folder.resolve("units"), "label");
        assertTrue(refusal(units).contains("rescale(column, factor, clients)"));
        assertEquals(
                new Csv(folder.resolve("same"), "label").load().checksum(),
                units.rescale("temperature", 5 / 9.0, -160 / 9.0, "b").load().checksum());
    }

    @Test
    void zerosThatFillASiteAreAGapInOneColumn() {
        Csv csv = csv("site-zeros.csv").clients("site");
        assertEquals(
                "site-zeros.csv line 3 needs a measurement in sugar, got 0 as in nearly all rows of north, far from the numbers elsewhere; call missingIn(\"sugar\", \"0\").fillMissing(true) if it marks a gap, or else asWritten(\"sugar\")",
                refusal(csv));
        Dataset filled = csv.missingIn("sugar", "0").fillMissing(true).load();
        assertEquals(15, filled.metadata().columns().get(1).filled());
        assertEquals(List.of("filled all of sugar at north from the other sites"), filled.notes());
    }

    /** The column and the code in each line of the refusal. */
    private static List<String> gapCodes(Csv csv) {
        return refusal(csv)
                .lines()
                .map(line -> line.replaceFirst(".*missingIn\\((.*?)\\).*", "$1").replace("\"", ""))
                .toList();
    }

    @Test
    void aRepeatedCodeThatStandsApartIsRefused() throws IOException {
        assertEquals(List.of("damp, -200", "yield, -200"), gapCodes(new Csv(file("gap-code.csv"), "yield")));
        assertEquals(List.of("age, -999", "age, -888"), gapCodes(csv("two-gap-codes.csv")));
        for (String code : List.of("-1", "9998", "-32768")) {
            Path file = write(
                    folder.resolve(code + ".csv"),
                    "age,side,label",
                    60,
                    i -> (i % 15 == 0 ? code : "" + (20 + i * 7 % 53)) + "," + (i % 3 - 1) + "," + i % 2);
            assertEquals(List.of("age, " + code), gapCodes(new Csv(file, "label")));
        }
    }

    @Test
    void correctionsThatFitNothingAreReported() {
        assertEquals(
                "rescale(\"height\", 0.01) needs clients of the data, got south; they are east, west",
                refusal(csv("site-units").rescale("height", 0.01, "south")));
        assertTrue(refusal(csv("site-units").missingIn("hight", "0")).contains("needs the column hight"));
        assertTrue(csv("split-files")
                .replace("label", "x", "y")
                .load()
                .notes()
                .contains("replace(\"label\", \"x\", \"y\") changes no cell of the training rows"));
    }

    @Test
    void furtherTablesInAFolderAreRefusedWithTheCallThatReadsThem() {
        assertEquals(
                "other-files needs its data in one format and at one depth, got further tables with the same columns: south.txt, west/rows.csv; call files(\"*.csv\", \"*.txt\", \"*/*.csv\") to read them too, or files(\"*.csv\") to leave them out",
                refusal(csv("other-files")));
        assertEquals(
                List.of("east", "north", "south", "west"),
                csv("other-files").files("*.csv", "*.txt", "*/*.csv").load().clients());
    }

    @Test
    void eachSiteKeepsItsTestFile() {
        for (Csv csv : List.of(
                csv("split-files"),
                csv("split-folders"),
                csv("split-folders/train").test(file("split-folders/test")))) {
            Dataset data = csv.load();
            assertEquals(List.of("east", "west"), data.clients());
            assertEquals(30, data.train().size());
            assertArrayEquals(data.train().subjects(), data.test().subjects());
        }
        assertEquals(4, csv("split-files").pairs(false).load().clients().size());
    }

    @Test
    void aLoneTrainAndTestFileAreNoClients() throws IOException {
        Path train = site("train.csv", SiteTablesTest::plain), test = site("test.csv", i -> plain(i + 3));
        assertEquals(
                new Csv(train, "label").test(test).load().checksum(),
                new Csv(folder, "label").load().checksum());
        assertEquals(new Iid(), new Csv(folder, "label").partition());
    }

    @Test
    void aSavedRunKeepsTheReadingOfItsRelease() {
        Map.of("pairs.zip", ".pairs(false)", "quotes.zip", ".quotes(true)").forEach((name, option) -> {
            try (Run run = Run.resume(Path.of("src/test/resources/stored/07a7cf10/sites", name))) {
                assertTrue(run.experiment().toString().contains(option), name);
            }
        });
    }

    @Test
    void rowsWithoutALabelAreCountedAndCanBeLeftOut() throws IOException {
        Csv csv = csv("some-unlabelled.csv").fillMissing(true);
        assertEquals(
                "some-unlabelled.csv line 5 needs a label in label, got none; call dropUnlabelled(true) to leave out the 5 such rows",
                refusal(csv));
        assertEquals(
                List.of("left out 5 rows without a label"),
                csv.dropUnlabelled(true).load().notes());
        Csv tested = new Csv(site("a.csv", SiteTablesTest::plain), "label")
                .test(site("b.csv", i -> i < 3 ? "1,rotten" : plain(i)));
        for (Csv unsettled : List.of(tested, tested.dropUnlabelled(true)))
            assertTrue(refusal(unsettled)
                    .startsWith("b.csv line 2 needs a label of the training rows in label, got rotten; "));
        assertEquals(37, tested.dropRows("label", "rotten").load().test().size());
        Dataset kept = tested.asWritten("label").load();
        assertEquals(List.of("green", "ripe", "rotten"), kept.classes());
        assertArrayEquals(new int[] {2, 2, 2, 1}, Arrays.copyOf(kept.test().labels(), 4));
        assertEquals(
                37,
                OldReaders.lenient(tested.dropUnlabelled(true)).load().test().size());
    }

    @Test
    void strayQuotesSwallowNoRowInSilence() throws IOException {
        for (String name : List.of("two-quotes.tsv", "leading-quote.tsv")) {
            Dataset data = csv(name).texts("text").load();
            assertEquals(30, data.train().size() + data.test().size());
        }
        Path commas = write(
                folder.resolve("a.csv"),
                "size,x,label",
                40,
                i -> (i == 4 ? "\"big" : i == 14 ? "12\"" : "small") + "," + plain(i));
        assertTrue(refusal(new Csv(commas, "label"))
                .contains("got quotes that join lines 6 to 16, which look like rows; call quotes(false)"));
        assertEquals(32, new Csv(commas, "label").quotes(false).load().train().size());
    }

    @Test
    void theOptionsPrintAsTheirCalls() {
        Csv csv = new Csv(Path.of("a"), "y")
                .files("*.txt")
                .replace("y", "1", "0", "c")
                .missingIn("x", "0")
                .rescale("x", 2, "b")
                .holdOutLatest("day")
                .window(new Window(3).horizon(1));
        assertEquals(
                "new Csv(Path.of(\"a\"), \"y\").files(\"*.txt\").replace(\"y\", \"1\", \"0\", \"c\").missingIn(\"x\", \"0\").rescale(\"x\", 2.0, 0.0, \"b\").holdOutLatest(\"day\").window(new Window(3).horizon(1))",
                Text.of(csv));
    }

    /** Each site has its own dialect, codes, unit and gap mark; corrected, they give the data of one tidy file. */
    @Test
    @Tag("slow")
    void correctedSitesAreReadAsTheirTidyTwin() throws IOException {
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Path sites = Files.createDirectory(folder.resolve("sites" + seed));
            List<String> tidy = new ArrayList<>(List.of("site,height,smoker,label"));
            Csv csv =
                    new Csv(sites, "label", seed).files("**").fillMissing(true).dropUnlabelled(true);
            for (int site = 2 + random.nextInt(3), count = site; site > 0; site--) {
                String name = "s" + (count - site),
                        separator = List.of(",", ";", "\t").get(random.nextInt(3));
                boolean centimetres = random.nextBoolean(),
                        coded = random.nextBoolean(),
                        comma = !separator.equals(",") && random.nextBoolean();
                List<String> lines = new ArrayList<>(List.of(String.join(separator, "label", "smoker", "height")));
                for (int row = 15 + random.nextInt(20); row > 0; row--) {
                    BigDecimal height = BigDecimal.valueOf(15_001 + 2 * random.nextInt(2500), 4);
                    boolean gap = row == 3, sick = random.nextBoolean() || row == 1, smokes = row % 2 == 0;
                    String number = (centimetres ? height.movePointRight(2) : height).toPlainString();
                    String label = row == 5 ? "" : coded ? (sick ? "1" : "2") : sick ? "sick" : "well";
                    lines.add(String.join(
                            separator,
                            label,
                            coded ? (smokes ? "Y" : "N") : smokes ? "yes" : "no",
                            gap ? "0" : comma ? number.replace('.', ',') : number));
                    if (row != 5)
                        tidy.add(String.join(
                                ",",
                                name,
                                gap ? "" : height.toPlainString(),
                                smokes ? "yes" : "no",
                                sick ? "sick" : "well"));
                }
                Path file = sites.resolve(
                        name + List.of(".csv", ".txt", "/rows.csv").get(random.nextInt(3)));
                Files.createDirectories(file.getParent());
                Files.write(file, lines);
                csv = csv.missingIn("height", "0", name);
                if (centimetres) csv = csv.rescale("height", 0.01, name);
                if (coded)
                    csv = csv.replace("label", "1", "sick", name)
                            .replace("label", "2", "well", name)
                            .replace("smoker", "Y", "yes", name)
                            .replace("smoker", "N", "no", name);
            }
            tidy.replaceAll(line -> line.replaceFirst("^([^,]*),([^,]*),([^,]*)", "$1,$3,$2"));
            Dataset expected = new Csv(Files.write(folder.resolve(seed + ".csv"), tidy), "label", seed)
                    .clients("site")
                    .fillMissing(true)
                    .read();
            Dataset read = csv.read();
            assertEquals(expected.checksum(), read.checksum(), "seed " + seed);
            assertEquals(expected.clients(), read.clients());
        }
    }
}
