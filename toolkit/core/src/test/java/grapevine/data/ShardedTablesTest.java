package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.data.TableWriters.parquet;
import static grapevine.data.TableWriters.stored;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.base.Records;
import grapevine.data.tables.loading.ReadRows;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.lab.migration.OldReaders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables that Hugging Face, Spark and Arrow write in pieces. */
class ShardedTablesTest {
    @TempDir
    Path folder;

    private int written;

    /** Writes ten new rows into each file. */
    private Csv files(String... names) throws IOException {
        for (String name : names) {
            Path file = folder.resolve(name);
            Files.createDirectories(file.getParent());
            int k = written++;
            Files.writeString(
                    file,
                    "x,label\n"
                            + IntStream.range(0, 10)
                                    .mapToObj(i -> i * 7 % 10 + "." + k + "5," + i % 2 + "\n")
                                    .collect(Collectors.joining()));
        }
        return new Csv(folder, "label");
    }

    private static void assertTable(Csv csv, int train, int test, String... clients) {
        Dataset data = csv.read();
        assertEquals(
                List.of(train, test), List.of(data.train().size(), data.test().size()));
        assertEquals(List.of(clients), data.metadata().clients());
        assertEquals(clients.length == 0 ? new Iid() : new ByClient(), csv.partition());
        assertEquals(
                List.of(),
                data.notes().stream().filter(note -> note.contains("warning")).toList());
    }

    @Test
    void theShardsOfHuggingFaceAreATrainingAndATestTable() {
        assertTable(stored("shards"), 40, 20);
        assertEquals(
                3, stored("shards").pairs(false).read().metadata().clients().size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data/train-00000-of-00002-1a2b.csv data/train-00001-of-00002-3c4d.csv data/test-00000-of-00001-5e6f.csv",
                "train-00000-of-00002.csv train-00001-of-00002.csv validation-00000-of-00001.csv",
                "train-00000-of-00002.csv train-00001-of-00002.csv validation-00000-of-00001.csv test.csv",
                "wine-train-00000-of-00002.csv wine-train-00001-of-00002.csv wine-test-00000-of-00001.csv",
                "train/part-00000-a1-c000.csv train/part-00001-a1-c000.csv test/part-00000-b2-c000.csv",
                "split=train/part-00000.csv split=train/part-00001.csv split=test/part-00000.csv",
                "site=a/train.csv site=b/train.csv site=a/test.csv",
                "train-00000-of-00002.csv train-00001-of-00002.csv dev-00000-of-00001.csv",
                "train-00000-of-00002.csv train-00001-of-00002.csv test_matched-00000-of-00001.csv validation_matched-00000-of-00001.csv",
                "dataset=train/a.csv dataset=train/b.csv dataset=test/a.csv",
                "fold=train/a.csv fold=train/b.csv fold=dev/a.csv",
                "train/0000.parquet train/0001.parquet test/0000.parquet",
                "train-00000-of-00002.parquet train-00001-of-00002.parquet test.csv",
                "train/part-00000.csv train/part-00001.csv test.csv",
                "0123456789abcdef0123456789abcdef-0.parquet fedcba9876543210fedcba9876543210-0.parquet test.parquet"
            })
    void otherLayoutsAreToo(String names) throws IOException {
        assertTable(files(names.split(" ", -1)), 20, 10);
    }

    @Test
    void thePartsOfSparkAreOneTableEvenIfOneIsEmpty() throws IOException {
        Files.writeString(folder.resolve("part-00000-a1-c000.csv"), "x,label\n");
        assertTable(files("part-00001-a1-c000.csv", "part-00002-a1-c000.csv"), 16, 4);
    }

    @Test
    void shardsOfSeveralSitesAreAClientEach() throws IOException {
        assertTable(files("east/part-00000.csv", "east/part-00001.csv", "west/part-00000.csv"), 24, 6, "east", "west");
    }

    @Test
    void filesThatAUserNumberedStayClients() throws IOException {
        assertTable(files("part-1.csv", "part-2.csv"), 16, 4, "part-1", "part-2");
    }

    @Test
    void aTestShardIsNeverTrainedOn() throws IOException {
        assertEquals(
                folder.getFileName()
                        + " needs training files beside west/test-00000-of-00001.csv, got none of the same site;"
                        + " call test(file) to test on them, or pairs(false) to train on them",
                refusal(files("east/part-00000.csv", "west/test-00000-of-00001.csv")));
    }

    @Test
    void besideTrainingFilesTheTestFileOfAnySiteIsTested() throws IOException {
        Csv table = files("east_train.csv", "west_train.csv", "north_test.csv");
        assertTable(table, 20, 10, "east", "west");
        assertEquals(3, asStored(table).load().clients().size());
    }

    private static Source asStored(Csv table) {
        return Records.with(table, "rules", Records.with(ReaderRules.USUAL, "lenient", true));
    }

    @Test
    void aMissingShardIsRefused() throws IOException {
        Csv table = files("train-00000-of-00003.csv", "train-00002-of-00003.csv");
        assertEquals(
                folder.getFileName()
                        + " needs all 3 shards of train, got 2; copy the others too, or call files(\"train*\") to read only these",
                refusal(table));
        assertTable(table.files("train*"), 16, 4);
        assertEquals(16, asStored(table).load().train().size());
    }

    @Test
    void oneShardOfSeveralIsReadOnlyOnRequest() throws IOException {
        files("part-00000.csv", "part-00001.csv");
        Csv one = new Csv(folder.resolve("part-00000.csv"), "label");
        assertTrue(refusal(one).endsWith("name its folder to read all, or call pairs(false) to read it alone"));
        assertTable(one.pairs(false), 8, 2);
        assertEquals(8, asStored(one).load().train().size());
    }

    @Test
    void copiesAndOtherTablesAreLeftOutButFurtherRowsAreRefused() throws IOException {
        Csv table = files("east.csv", "west.csv", "east.txt");
        Files.copy(
                folder.resolve("west.csv"),
                Files.createDirectory(folder.resolve("backup")).resolve("west.csv"));
        Files.writeString(folder.resolve("about.txt"), "Measured in May, by hand.\nDo not edit.\n");
        Files.writeString(folder.resolve("info.json"), "{\"rows\": 20, \"label\": \"ripeness\"}");
        assertTable(table, 16, 4, "east", "west");
        assertEquals(
                List.of("left out about.txt, backup/, east.txt, info.json"),
                table.read().notes());
        files("old/2019/east.csv");
        assertTrue(
                refusal(table)
                        .endsWith(
                                "old/2019/east.csv; call files(\"*.csv\", \"*/*/*.csv\") to read them too, or files(\"*.csv\") to leave them out"),
                refusal(table));
        assertTable(table.files("*.csv"), 16, 4, "east", "west");
    }

    @Test
    void shardsBesideOtherTablesAreRefused() throws IOException {
        assertTrue(refusal(files("part-00000.csv", "east.csv"))
                .contains("needs the files of one data set or files of sites, got both"));
    }

    @Test
    void foldersGiveColumnsAtAnyDepth() throws IOException {
        Csv table = files("year=2023/month=1/day=9/site=a/0.csv", "year=2024/month=1/day=9/site=New%20York/0.csv")
                .leaveOut("month", "day");
        assertTable(table, 16, 4);
        assertEquals(
                List.of("x", "year", "site=a", "site=New York"),
                table.read().metadata().encoding().featureNames());
        assertTrue(table.read()
                .notes()
                .contains("read the names of folders as year, month, day, site; clients(column) makes clients of one"));
        assertEquals(
                List.of("New York", "a"),
                table.clients("site").read().metadata().clients().stream()
                        .sorted()
                        .toList());
    }

    @Test
    void foldersMayGiveTheLabel() throws IOException, SQLException {
        for (String label : List.of("ripe", "raw"))
            parquet(
                    Files.createDirectory(folder.resolve("label=" + label)).resolve("data_0.parquet"),
                    "SELECT range + 0." + label.length() + " AS x FROM range(10)");
        assertTable(new Csv(folder, "label"), 16, 4);
        assertEquals(List.of("raw", "ripe"), new Csv(folder, "label").read().classes());
    }

    @Test
    void theFolderOfNullsGivesAMissingValue() throws IOException {
        assertTrue(refusal(files("site=a/0.csv", "site=__HIVE_DEFAULT_PARTITION__/0.csv"))
                .contains("needs a value in site, got none"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "train.csv dev.csv",
                "train.csv eval.csv",
                "train.csv dev.csv test.csv",
                "train.csv test1.csv",
                "train.csv testA.csv",
                "train.csv test(1).csv",
                "train.csv tests.csv",
                "train.csv heldout.csv",
                "train.csv held_out.csv",
                "train.csv devel.csv test.csv"
            })
    void otherNamesOfTestRowsAreNotTrainedOn(String names) throws IOException {
        assertTable(files(names.split(" ", -1)), 10, 10);
    }

    @Test
    void numberedPairsAreClientsWithTheirTestRows() throws IOException {
        Csv table = files("train1.csv", "train2.csv", "test1.csv", "test2.csv");
        assertTable(table, 20, 20, "1", "2");
        assertEquals(4, OldReaders.undeclared(table).load().clients().size());
    }

    @Test
    void soArePairsWithCapitalLetters() throws IOException {
        assertTable(files("trainA.csv", "trainB.csv", "testA.csv", "testB.csv"), 20, 20, "A", "B");
    }

    @Test
    void aSiteWithTrainingFilesMayBeCalledTests() throws IOException {
        assertTable(
                files("east/train.csv", "east/test.csv", "tests/train.csv", "tests/test.csv"), 20, 20, "east", "tests");
    }

    @Test
    void aValidationFileBesideSitesHoldsTestRows() throws IOException {
        Csv table = files("east.csv", "west.csv", "val.csv");
        assertTable(table, 20, 10, "east", "west");
        assertEquals(3, OldReaders.undeclared(table).load().clients().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"test1.csv", "test(2).csv", "val1.csv", "val_1.csv", "heldout.csv"})
    void aSiteThatIsNamedLikeTestRowsIsRefused(String name) throws IOException {
        Csv table = files("east.csv", "west.csv", name);
        assertTrue(refusal(table).endsWith("call test(file) to test on them, or pairs(false) to train on them"));
        assertTable(table.test(folder.resolve(name)), 20, 10, "east", "west");
        assertEquals(3, table.pairs(false).read().clients().size());
        assertEquals(3, asStored(table).load().clients().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"dev.csv prod.csv", "dev/part-00000.csv prod/part-00000.csv"})
    void aSiteMayBeCalledDev(String names) throws IOException {
        assertTable(files(names.split(" ", -1)), 16, 4, "dev", "prod");
    }

    @Test
    void aSiteCalledDevMayHaveTestRows() throws IOException {
        assertTable(files("dev/train.csv", "dev/test.csv", "prod/train.csv", "prod/test.csv"), 20, 20, "dev", "prod");
    }

    @Test
    void aTrainAmongOtherValuesIsAWord() throws IOException {
        assertTable(files("mode=train/0.csv", "mode=bus/0.csv"), 16, 4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "is_test=false/0.csv is_test=false/1.csv is_test=true/0.csv",
                "train=1/0.csv train=1/1.csv train=0/0.csv"
            })
    void foldersWithAFlagMarkTestRows(String names) throws IOException {
        Csv table = files(names.split(" ", -1));
        assertTable(table, 20, 10);
        assertEquals(24, asStored(table).load().train().size());
    }

    @Test
    void foldersCalledTrainAndTestBesideOthersAreRefused() throws IOException {
        String message = refusal(files("kind=train/0.csv", "kind=test/0.csv", "kind=extra/0.csv"));
        assertTrue(message.contains("kind"), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "train-00000-of-00001.csv train-00001-of-00002.csv",
                "train-00000-of-00001-1a.csv train-00000-of-00001-2b.csv"
            })
    void twoGenerationsOfShardsAreRefused(String names) throws IOException {
        assertEquals(
                folder.getFileName() + " needs the shards of one export, got " + names.replace(" ", " beside ")
                        + "; remove the older ones, or choose the files with files(patterns)",
                refusal(files(names.split(" ", -1))));
    }

    @Test
    void hiddenTestLabelsLeadToTheValidationFiles() throws IOException {
        Files.writeString(folder.resolve("test.csv"), "x,label\n1,-1\n2,-1\n");
        Csv table = files("train.csv", "val-00000-of-00002.csv", "val-00001-of-00002.csv");
        for (Csv csv : List.of(table, table.dropUnlabelled(true)))
            assertTrue(
                    refusal(csv).endsWith("call files(\"train.csv\", \"val*\") to test on the validation rows"),
                    refusal(csv));
        assertTable(table.files("train.csv", "val*"), 10, 20);
    }

    @Test
    void filesWithAnUnknownExtensionAreNamed() throws IOException {
        Csv table = files("train/0.part", "train/1.part", "test/0.part");
        assertTrue(
                refusal(table).endsWith("got none; if files such as test/0.part are tables, call files(\"*/*.part\")"),
                refusal(table));
        assertTable(table.files("*/*.part"), 20, 10);
    }

    @Test
    void theValuesOfFoldersStayAsWritten() throws IOException {
        Csv table = files("a=1/site=hid/0.csv", "a=2/site=hId/0.csv");
        assertEquals(
                List.of("x", "a", "site=hid", "site=hId"),
                table.read().metadata().encoding().featureNames());
    }

    @Test
    void aFileToPredictTakesTheColumnsThatItLacksFromItsFolders() throws IOException {
        var encoding = files("site=a/0.csv", "site=b/0.csv").read().metadata().encoding();
        assertArrayEquals(
                new float[] {0, 1},
                Arrays.copyOfRange(ReadRows.of(encoding, folder.resolve("site=b/0.csv")).features, 1, 3));
    }
}
