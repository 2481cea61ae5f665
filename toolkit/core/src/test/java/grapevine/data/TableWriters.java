package grapevine.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import grapevine.data.tables.loading.ReaderRules;
import grapevine.data.tables.loading.SiteFiles;
import grapevine.data.tables.loading.TableReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Assertions;

/** Writes tables for the tests of their formats, and gives back the values that were read. */
final class TableWriters {
    private TableWriters() {}

    /** A file that {@code table_formats.py} wrote. */
    static Csv written(String name) {
        return new Csv(Path.of("src/test/resources/formats/tables", name), "label");
    }

    /** A file or folder that release 0.4.0 misread. */
    static Csv stored(String name) {
        return new Csv(Path.of("src/test/resources/stored/7711a0ec/tables/data", name), "label");
    }

    /** The values of a feature in the order of the file, with gaps filled. */
    static double[] columnValues(Csv csv, String column) {
        Dataset data = csv.test(csv.file()).read();
        var encoding = data.metadata().encoding();
        int at = encoding.featureNames().indexOf(column), width = encoding.rowWidth();
        var scaling = encoding.columns()
                .get(encoding.columnNames().indexOf(column.replaceFirst("=.*", "")))
                .scaling();
        float[] features = data.train().features();
        return IntStream.range(0, features.length / width)
                .mapToDouble(row -> (double) Math.round(1000 * scaling.restore(features[row * width + at])) / 1000)
                .toArray();
    }

    static List<String> features(Csv csv) {
        return csv.test(csv.file()).read().metadata().encoding().featureNames();
    }

    /** The error in a heap of so many megabytes. */
    static String refusal(Csv csv, int megabytes) {
        TableReader reader = new TableReader(csv.options(), csv.dialect(), csv.rules(), (long) megabytes << 20);
        return Assertions.assertThrows(
                        IllegalArgumentException.class,
                        () -> reader.read(new SiteFiles(csv.file(), null, List.of(), true, ReaderRules.USUAL)))
                .getMessage();
    }

    static Path parquet(Path file, String query) throws SQLException {
        try (Connection database = DriverManager.getConnection("jdbc:duckdb:");
                Statement sql = database.createStatement()) {
            sql.execute("COPY (" + query + ") TO '" + file + "' (FORMAT parquet, COMPRESSION zstd)");
        }
        return file;
    }

    /** A row of a sheet, from numbers, texts, nulls, and the XML of whole cells. */
    static String row(Object... cells) {
        StringBuilder xml = new StringBuilder("<row>");
        for (Object cell : cells) {
            if (cell == null) xml.append("<c/>");
            else if (cell instanceof Number) xml.append("<c><v>" + cell + "</v></c>");
            else if (cell.toString().startsWith("<c")) xml.append(cell);
            else xml.append("<c t='inlineStr'><is><t>" + cell + "</t></is></c>");
        }
        return xml + "</row>";
    }

    static String sheet(String rows, String... merged) {
        return "<worksheet><dimension ref='A1:XFD1048576'/><sheetData>" + rows + "</sheetData><mergeCells>"
                + List.of(merged).stream()
                        .map(cells -> "<mergeCell ref='" + cells + "'/>")
                        .collect(Collectors.joining())
                + "</mergeCells></worksheet>";
    }

    /** A workbook of one sheet. The parts are named as in it: sheet, and perhaps styles and sharedStrings. */
    static Path workbook(Path file, Map<String, String> parts) throws IOException {
        Map<String, String> all = new HashMap<>();
        StringBuilder links = new StringBuilder("<Relationships>");
        parts.forEach((part, xml) -> {
            all.put("xl/" + part + ".xml", xml);
            links.append("<Relationship Id='" + part + "' Target='" + part + ".xml' Type='types/"
                    + (part.equals("sheet") ? "worksheet" : part) + "'/>");
        });
        all.put(
                "[Content_Types].xml",
                parts.keySet().stream()
                        .map(part -> "<Override PartName='/xl/" + part
                                + ".xml' ContentType='application/vnd.openxmlformats-officedocument.spreadsheetml."
                                + part + "+xml'/>")
                        .collect(Collectors.joining("", "<Types>", "</Types>")));
        all.put("xl/_rels/workbook.xml.rels", links + "</Relationships>");
        all.put(
                "xl/workbook.xml",
                "<workbook xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'>"
                        + "<sheets><sheet name='one' r:id='sheet'/></sheets></workbook>");
        return zip(file, all);
    }

    static Path zip(Path file, Map<String, String> entries) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(UTF_8));
            }
        }
        return file;
    }
}
