package grapevine.data.tables.formats;

import grapevine.base.tables.ForeignFormats;
import grapevine.data.tables.Advice;
import grapevine.data.tables.Dialect;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.commons.io.IOUtils;

/** The formats that are read, each with the options that apply to it. */
enum TableFormat {
    CSV("delimited text", Set.of("separator", "charset", "header", "columns", "skipLines", "quotes")),
    WORKBOOK("an Excel workbook", Set.of("header", "columns", "skipLines", "sheet")),
    PARQUET("a Parquet file", Set.of()),
    JSON("a JSON file", Set.of("charset", "header", "columns")),
    ARFF("an ARFF file", Set.of("charset"));

    private static final int HEAD = 1 << 16; // characters

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<String> options;

    TableFormat(String description, Set<String> options) {
        this.description = description;
        this.options = options;
    }

    /** Tells the format by the content, and refuses those that are known but not read. */
    static TableFormat of(Path file, String name, Dialect dialect, Advice advice) throws IOException {
        ForeignFormats foreign = new ForeignFormats(name, "to be CSV, xlsx, Parquet, JSON or ARFF");
        try (TextFile text = new TextFile(file)) {
            String bytes = text.firstBytes();
            boolean zip = ForeignFormats.isZip(bytes);
            if (zip
                    || (bytes.startsWith("PAR1")
                            && (bytes.startsWith("\025", 4) || ParquetReader.endsLikeParquet(file)))) {
                if (text.isGzip()) throw foreign.refusal("a gzip'ed workbook, zip or Parquet file; unpack it");
                if (zip) foreign.requireWorkbook(file);
                return zip ? WORKBOOK : PARQUET;
            }
            foreign.refuseBytes(bytes);
        }
        String head;
        try (TextFile text = new TextFile(file)) {
            char[] first = new char[HEAD];
            head = new String(first, 0, IOUtils.read(text.reader(name, dialect, advice, true), first));
        }
        foreign.refuseMarkup(head);
        if (JsonParsers.isJson(name, head, head.length() < HEAD)) return JSON;
        // With names or header(false), the rows of an ARFF file are delimited text below titles.
        return ArffReader.isArff(name, head) && dialect.hasHeader() ? ARFF : CSV;
    }

    /** Refuses an option that applies to none of these formats. */
    static void requireOptions(Path file, Dialect dialect, List<TableFormat> formats) {
        Map<String, Object> given = new LinkedHashMap<>();
        given.put("separator(text)", dialect.separator());
        given.put("charset(name)", dialect.charset());
        given.put("header(present)", dialect.header());
        given.put("columns(names)", dialect.columns().isEmpty() ? null : dialect.columns());
        given.put("skipLines(lines)", dialect.skipLines());
        given.put("quotes(enclose)", dialect.quotes());
        given.put("sheet(name)", dialect.sheet());
        given.values().removeIf(Objects::isNull);
        for (String call : given.keySet()) {
            String option = call.substring(0, call.indexOf('('));
            if (formats.stream().anyMatch(format -> format.options.contains(option))) continue;
            throw new IllegalArgumentException(call + " needs " + (option.equals("sheet") ? WORKBOOK : CSV).description
                    + ", got " + file.getFileName() + ", which is " + formats.get(0).description
                    + "; leave the option out");
        }
    }

    /** Without the options that do not apply to this format. */
    Dialect fitted(Dialect dialect) {
        return new Dialect(
                kept("separator", dialect.separator()),
                kept("charset", dialect.charset()),
                kept("header", dialect.header()),
                kept("skipLines", dialect.skipLines()),
                options.contains("columns") ? dialect.columns() : List.of(),
                dialect.hint(),
                kept("quotes", dialect.quotes()),
                kept("sheet", dialect.sheet()));
    }

    private <T> T kept(String option, T value) {
        return options.contains(option) ? value : null;
    }
}
