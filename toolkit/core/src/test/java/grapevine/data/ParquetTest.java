package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.data.TableWriters.columnValues;
import static grapevine.data.TableWriters.features;
import static grapevine.data.TableWriters.parquet;
import static grapevine.data.TableWriters.written;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The types of Parquet, and its limits. */
class ParquetTest {
    @TempDir
    Path folder;

    @Test
    void nestedAndBinaryColumnsAreRefusedByName() {
        String remedy = "; save it as columns of single values, or call leaveOut";
        assertEquals(
                List.of(
                        "types.parquet needs numbers, dates or words in tags, got lists" + remedy + "(\"tags\")",
                        "types.parquet needs numbers, dates or words in place, got nested records" + remedy
                                + "(\"place\")",
                        "types.parquet needs numbers, dates or words in photo, got binary data" + remedy
                                + "(\"photo\")"),
                refusal(written("types.parquet")).lines().toList());
    }

    @Test
    void categoriesZonesAndNamesKeepTheirMeaning() {
        Csv types = written("types.parquet").leaveOut("tags", "place", "photo");
        assertEquals(List.of("grade=1", "grade=2", "grade=5", "at", "Label"), features(types));
        assertArrayEquals(new double[] {1, 1.5, 2, 2.5}, columnValues(types, "at")); // 9:00 in Tokyo is midnight in UTC
    }

    @Test
    void aPathIsNoPatternAndAddsNoColumns() throws IOException {
        Path place = Files.createDirectory(folder.resolve("run=1"));
        Files.copy(written("types.parquet").file(), place.resolve("it's 1.parquet"));
        Path file = Files.copy(written("zstd.parquet").file(), place.resolve("it's [1].parquet"));
        assertEquals(
                features(written("zstd.parquet").fillMissing(true)),
                features(new Csv(file, "label").fillMissing(true)));
    }

    @Test
    void onePartOfSeveralIsRefused() throws IOException {
        Files.copy(written("int96.parquet").file(), folder.resolve("part-00000-a.snappy.parquet"));
        Path part = Files.copy(written("int96.parquet").file(), folder.resolve("part-00001-a.snappy.parquet"));
        assertTrue(refusal(new Csv(part, "label").fillMissing(true)).contains("name its folder to read all"));
    }

    @Test
    void aSmallFileOfManyRowsOrLongTextsIsRefused() throws SQLException {
        Path rows = parquet(folder.resolve("t.parquet"), "SELECT 1 AS x, true AS label FROM range(100000)");
        assertEquals(
                "t.parquet needs 12 MB of memory for 100000 rows of 2 columns, got 4 MB; call leaveOut(columns), take fewer rows, or give Java more memory with -Xmx",
                TableWriters.refusal(new Csv(rows, "label"), 4));
        Path texts = parquet(rows, "SELECT repeat('a', 10000) AS x, true AS label FROM range(500)");
        assertTrue(TableWriters.refusal(new Csv(texts, "label"), 4)
                .startsWith("t.parquet needs 7 MB of memory for 500 rows"));
    }

    @Test
    @Tag("slow")
    void aFileTooWideForTheMemoryIsRefusedWithAdviceThatHelps() throws SQLException {
        String columns =
                IntStream.range(0, 3000).mapToObj(c -> "0.5::DOUBLE AS x" + c).collect(Collectors.joining(", "));
        Path wide = parquet(folder.resolve("t.parquet"), "SELECT " + columns + ", range % 2 AS label FROM range(20)");
        assertEquals(
                "t.parquet needs to unpack within 64 MB of memory, got more; save it with fewer columns or in smaller row groups, or give Java more memory with -Xmx",
                TableWriters.refusal(new Csv(wide, "label"), 64));
    }

    @Test
    void aCutOrDamagedFileIsNamedAsSuch() throws IOException {
        byte[] bytes = Files.readAllBytes(written("zstd.parquet").file());
        Csv file = new Csv(Files.write(folder.resolve("t.parquet"), Arrays.copyOf(bytes, 200)), "label");
        assertEquals("t.parquet needs to be complete, got a cut Parquet file; copy it again", refusal(file));
        Arrays.fill(bytes, 10, bytes.length - 8, (byte) -1);
        Files.write(file.file(), bytes);
        assertTrue(refusal(file).startsWith("t.parquet needs to be Parquet that DuckDB reads, got an error"));
    }

    @Test
    void usersFetchTheVersionOfDuckDbThatIsTested() throws IOException {
        String jar = org.duckdb.DuckDBDriver.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        String coordinates = "\"org.duckdb:duckdb_jdbc:" + jar.replaceFirst(".*duckdb_jdbc-(.*)\\.jar", "$1") + '"';
        assertTrue(Files.readString(Path.of("src/main/java/grapevine/data/io/DuckDb.java"))
                .contains(coordinates));
    }
}
