package grapevine.data.internal.tables.formats;

import grapevine.data.internal.io.Reading;
import grapevine.data.internal.tables.Dialect;
import grapevine.data.internal.tables.MemoryBudget;
import grapevine.data.internal.tables.Selection;
import grapevine.data.internal.tables.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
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
                formats.put(file, TableFormat.of(file, dialect));
            } catch (IOException e) {
                throw Reading.unreadable(file, e);
            }
        TableFormat.requireOptions(String.valueOf(files.get(0).getFileName()), dialect, List.copyOf(formats.values()));
        Map<Path, Dialect> dialects = new HashMap<>();
        formats.forEach((file, format) -> dialects.put(file, format.fitted(dialect)));
        return dialects;
    }

    /** Reads the selected columns; guesses go to {@code notes}. */
    public static TextTable read(
            Path file, Dialect dialect, Selection selection, MemoryBudget budget, Consumer<String> notes) {
        try {
            TableFormat format = TableFormat.of(file, dialect);
            if (!dialect.hint())
                TableFormat.requireOptions(String.valueOf(file.getFileName()), dialect, List.of(format));
            return switch (format) {
                case CSV -> new CsvReader(file, dialect, selection, budget, notes).read();
                case WORKBOOK -> new WorkbookReader(file, dialect, selection, budget, notes).read();
                case PARQUET -> new ParquetReader(file, selection, budget).read();
                case JSON -> JsonTableReader.read(file, dialect, selection, budget, notes);
                case ARFF -> ArffReader.read(file, dialect, selection, budget, notes);
            };
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
    }
}
