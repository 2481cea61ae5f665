package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.data.TableWriters.parquet;
import static grapevine.data.TableWriters.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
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
                "site=a/train.csv site=b/train.csv site=a/test.csv"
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
                        + " choose the files with files(patterns), or call pairs(false) to train on them",
                refusal(files("east/train-00000-of-00001.csv", "west/test-00000-of-00001.csv")));
    }

    @Test
    void aMissingShardIsNamed() throws IOException {
        assertTrue(files("train-00000-of-00003.csv", "train-00002-of-00003.csv")
                .read()
                .notes()
                .contains("warning: there are only 2 of the 3 shards of train; copy the others too"));
    }

    @Test
    void shardsBesideOtherTablesAreRefused() throws IOException {
        assertTrue(refusal(files("part-00000.csv", "east.csv"))
                .contains("needs the shards of one table or files of sites, got both"));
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
}
