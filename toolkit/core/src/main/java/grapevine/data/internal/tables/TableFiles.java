package grapevine.data.internal.tables;

import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Chooses the reader for the file of a table. All formats give cells as text, so they share types and notes. */
final class TableFiles {

    private static final Pattern EXTENSION =
            Pattern.compile("(?i)\\.(csv|tsv|data|txt|dat|tab|xlsx|xlsm|parquet|pq|json|jsonl|ndjson|arff)(\\.gz)?$");

    private TableFiles() {}

    /** Whether a file has a name like those of tables. */
    static boolean isTable(String name) {
        return EXTENSION.matcher(name).find();
    }

    /** The name without the extension of a table. */
    static String stem(String name) {
        return EXTENSION.matcher(name).replaceFirst("");
    }

    /** Reads the selected columns; guesses go to {@code notes}. */
    static TextTable read(
            Path file, Dialect dialect, Selection selection, MemoryBudget budget, Consumer<String> notes) {
        return new CsvReader(file, dialect, selection, budget, notes).read();
    }
}
