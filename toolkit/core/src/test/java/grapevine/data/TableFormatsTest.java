package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.data.TableWriters.columnValues;
import static grapevine.data.TableWriters.parquet;
import static grapevine.data.TableWriters.row;
import static grapevine.data.TableWriters.sheet;
import static grapevine.data.TableWriters.workbook;
import static grapevine.data.TableWriters.written;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import grapevine.data.tables.loading.NamedColumns;
import grapevine.data.tables.loading.ReadRows;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All formats give the data of the same table as CSV, are told by their content, and others are named. */
class TableFormatsTest {
    private static final List<String> NAMES = List.of("x", "count", "soil", "label");

    @TempDir
    Path folder;

    private Csv file(String name, String text) throws IOException {
        return new Csv(Files.writeString(folder.resolve(name), text), "label");
    }

    private static void assertSameData(Csv expected, Csv actual) {
        Dataset one = expected.fillMissing(true).read(),
                other = actual.fillMissing(true).read();
        String name = actual.file().toString();
        assertEquals(one.classes(), other.classes(), name);
        assertArrayEquals(one.train().features(), other.train().features(), name);
        assertArrayEquals(one.test().features(), other.test().features(), name);
        assertEquals(one.checksum(), other.checksum(), name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "openpyxl.xlsx",
                "xlsxwriter.xlsx",
                "snappy.parquet",
                "gzip.parquet",
                "zstd.parquet",
                "int96.parquet",
                "records.json",
                "columns.json",
                "index.json",
                "split.json",
                "table.json",
                "lines.jsonl",
                "fruit.arff"
            })
    @Tag("slow")
    void whatPandasAndOthersWriteIsReadLikeItsCsvUnderAnyName(String name) throws IOException {
        Csv csv = written("fruit.csv").fillMissing(true);
        Path renamed = Files.copy(written(name).file(), folder.resolve("renamed.csv"));
        assertSameData(csv, new Csv(renamed, "label"));
        var encoding = csv.read().metadata().encoding();
        assertArrayEquals(ReadRows.of(encoding, csv.file()).features, ReadRows.of(encoding, renamed).features);
        assertEquals(
                csv.test(csv.file()).read().checksum(), csv.test(renamed).read().checksum());
        assertEquals(
                "it's, sand",
                NamedColumns.of(renamed, List.of("soil")).texts("soil").get(2));
        assertEquals(
                csv.texts("soil").texts().train(),
                new Csv(renamed, "label").texts("soil").texts().train());
    }

    @Test
    @Tag("slow")
    void aRandomTableIsTheSameInEveryFormat() throws IOException, SQLException {
        for (int seed = 0; seed < 4; seed++) {
            Random random = new Random(seed);
            double scale = Math.pow(10, 6 * seed - 9);
            List<Object[]> rows = IntStream.range(0, 15)
                    .mapToObj(i -> new Object[] {
                        random.nextInt(6) == 0 ? null : scale * random.nextGaussian(),
                        random.nextInt(2000) - 1000,
                        random.nextInt(6) == 0
                                ? null
                                : List.of("clay", "wet sand", "粘土").get(random.nextInt(3)),
                        i % 3
                    })
                    .toList();
            Csv csv = file("t.csv", "x,count,soil,label\n" + lines(rows, row -> joined(row, "", "")));
            String header =
                    """
                    @relation t
                    @attribute x real
                    @attribute count integer
                    @attribute soil string
                    @attribute label {0,1,2}
                    @data
                    """;
            assertSameData(csv, file("t.arff", header + lines(rows, row -> joined(row, "?", "'"))));
            assertSameData(csv, file("t.jsonl", lines(rows, row -> new Gson().toJson(record(row)))));
            assertSameData(csv, file("t.json", new Gson().toJson(Map.of("columns", NAMES, "data", rows))));
            String sheet = sheet(row(NAMES.toArray()) + lines(rows, TableWriters::row));
            assertSameData(csv, new Csv(workbook(folder.resolve("t.xlsx"), Map.of("sheet", sheet)), "label"));
            assertSameData(csv, new Csv(parquet(folder.resolve("t.pq"), "FROM '" + csv.file() + "'"), "label"));
        }
    }

    private static String lines(List<Object[]> rows, Function<Object[], String> line) {
        return rows.stream().map(line).collect(Collectors.joining("\n"));
    }

    private static String joined(Object[] row, String missing, String quote) {
        return Arrays.stream(row)
                .map(cell -> cell == null ? missing : cell instanceof String ? quote + cell + quote : cell.toString())
                .collect(Collectors.joining(","));
    }

    private static Map<String, Object> record(Object[] row) {
        Map<String, Object> record = new LinkedHashMap<>();
        for (int c = 0; c < row.length; c++) record.put(NAMES.get(c), row[c] == null ? "" : row[c]);
        return record;
    }

    private Csv gzipped(byte[] content) throws IOException {
        Path file = folder.resolve("t.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(content);
        }
        return new Csv(file, "label");
    }

    @Test
    void textFormatsMayBeGzippedOrInAnotherEncoding() throws IOException {
        for (String name : List.of("lines.jsonl", "fruit.arff")) {
            String text = Files.readString(written(name).file())
                    .replace("\\u00f6", "ö")
                    .replace("\n", "\r\n");
            assertSameData(written("fruit.csv"), gzipped(text.getBytes(UTF_16)));
            assertSameData(written("fruit.csv"), gzipped(text.getBytes(ISO_8859_1)));
        }
        assertTrue(refusal(gzipped(Files.readAllBytes(written("zstd.parquet").file())))
                .endsWith("Parquet file; unpack it"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[mm]",
                "[1]",
                "{x}",
                "{}",
                "[\"a\"]",
                "PAR1",
                "PK",
                "BM",
                "ORC",
                "<table>",
                "<x>",
                "@relation",
                "%PDF",
                "X",
                "GIF89a"
            })
    void aHeaderThatBeginsLikeAnotherFormatIsStillAHeader(String name) throws IOException {
        assertArrayEquals(new double[] {2, 5}, columnValues(file("t.csv", name + ",label\n2,a\n5,b\n"), name));
    }

    @Test
    void aTitleInJsonAndArffWithGivenNamesAreStillDelimitedText() throws IOException {
        assertArrayEquals(
                new double[] {2, 5}, columnValues(file("t.csv", "{\"site\": 1}\n\"x\",\"label\"\n2,a\n5,b\n"), "x"));
        Csv arff = file("t.arff", "@relation t\n@attribute x real\n@attribute y string\n@data\n2,a\n5,b\n");
        assertArrayEquals(new double[] {2, 5}, columnValues(arff.skipLines(4).columns("x", "label"), "x"));
    }

    @Test
    void otherFormatsAreRefusedByName() throws IOException {
        try (Stream<Path> files = Files.list(written("refused").file())) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString(), refusal = refusal(new Csv(file, "label"));
                assertTrue(
                        refusal.matches(
                                name + " needs to be CSV, xlsx, Parquet, JSON or ARFF, got [^;]*" + name + ".*; .+"),
                        refusal);
            }
        }
        Map<String, String> heads = Map.of(
                "RDS",
                "X\n\0\0\0\3",
                "RData",
                "RDX3\nX\n",
                "HDF5",
                "\211HDF\r\n\32\n",
                "PDF",
                "%PDF-1.7",
                "image",
                "\211PNG\r\n",
                "XML",
                "<?xml version='1.0'?><data/>");
        for (var head : heads.entrySet())
            assertTrue(refusal(gzipped(head.getValue().getBytes(ISO_8859_1)))
                    .matches(".*got an? " + head.getKey() + ".*"));
        for (var entry : Map.of("Index/Document.iwa", "Numbers", "xl/workbook.bin", "xlsb", "t.csv", "zip archive")
                .entrySet()) {
            Path zip = TableWriters.zip(folder.resolve("t.xlsx"), Map.of(entry.getKey(), ""));
            assertTrue(refusal(new Csv(zip, "label")).contains(entry.getValue()));
        }
    }

    @Test
    void anOptionOfAnotherFormatIsRefused() {
        assertEquals(
                "sheet(name) needs an Excel workbook, got fruit.csv, which is delimited text; leave the option out",
                refusal(written("fruit.csv").sheet("a")));
        assertEquals(
                "separator(text) needs delimited text, got openpyxl.xlsx, which is an Excel workbook; leave the option out",
                refusal(written("openpyxl.xlsx").separator(";")));
        assertTrue(refusal(written("zstd.parquet").skipLines(1)).startsWith("skipLines(lines) needs"));
        assertTrue(refusal(written("records.json").header(false))
                .endsWith("which names its columns; leave the options out"));
    }

    @Test
    void anOptionAppliesToThoseFilesOfAFolderThatItFits() throws IOException {
        Files.copy(written("fruit.csv").file(), folder.resolve("east.csv"));
        Files.copy(written("openpyxl.xlsx").file(), folder.resolve("west.data"));
        Csv sites = new Csv(folder, "label").fillMissing(true).separator(",").sheet("Sheet1");
        assertEquals(List.of("east", "west"), sites.read().clients());
    }
}
