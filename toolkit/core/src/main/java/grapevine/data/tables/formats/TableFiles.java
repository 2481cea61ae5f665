package grapevine.data.tables.formats;

import grapevine.data.io.Reading;
import grapevine.data.tables.Advice;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Chooses the reader for the file of a table. All formats give cells as text, so they share types and notes. */
public final class TableFiles {

    private static final Pattern EXTENSION =
            Pattern.compile("(?i)\\.(csv|tsv|data|txt|dat|tab|xlsx|xlsm|parquet|pq|json|jsonl|ndjson|arff)(\\.gz)?$");

    private TableFiles() {}

    /** Whether a file has a name like those of tables. */
    public static boolean isTable(String name) {
        return EXTENSION.matcher(name).find();
    }

    /** The name without the extension of a table. */
    public static String stem(String name) {
        return EXTENSION.matcher(name).replaceFirst("");
    }

    /** The options for each of several files: those that apply to its format. Each must apply to some file. */
    public static Map<Path, Dialect> dialects(List<Path> files, Dialect dialect) {
        Map<Path, TableFormat> formats = new LinkedHashMap<>();
        for (Path file : files)
            try {
                formats.put(file, TableFormat.of(file, String.valueOf(file.getFileName()), dialect, Advice.ALL));
            } catch (IOException e) {
                throw Reading.unreadable(file, e);
            }
        TableFormat.requireOptions(files.get(0), dialect, List.copyOf(formats.values()));
        Map<Path, Dialect> dialects = new HashMap<>();
        formats.forEach((file, format) -> dialects.put(file, format.fitted(dialect)));
        return dialects;
    }

    /** Reads the selected columns. */
    public static TextTable read(TableInput input) {
        try {
            TableFormat format = TableFormat.of(input.file(), input.name(), input.dialect(), input.advice());
            if (!input.dialect().hint()) TableFormat.requireOptions(input.file(), input.dialect(), List.of(format));
            return switch (format) {
                case CSV -> new CsvReader(input).read();
                case WORKBOOK -> new WorkbookReader(input).read();
                case PARQUET -> new ParquetReader(input).read();
                case JSON -> JsonTableReader.read(input);
                case ARFF -> ArffReader.read(input);
            };
        } catch (IOException e) {
            throw Reading.unreadable(input.file(), e);
        }
    }
}
