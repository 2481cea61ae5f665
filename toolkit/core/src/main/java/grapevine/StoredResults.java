package grapevine;

import grapevine.base.files.FileNames;
import grapevine.lab.setup.Arguments;
import grapevine.lab.store.StoredTables;
import java.nio.file.Path;
import tech.tablesaw.api.Table;

/**
 * Reads all results in a file, also the outdated ones that no sweep uses any more. It needs neither their data nor their
 * code, and computes nothing.
 *
 * <pre>{@code
 *   Sweep.of(Experiment.ring(4).consensusOnly()).saveTo("sweep.json").run(10);
 *   StoredResults.table("sweep.json");
 * }</pre>
 */
public final class StoredResults {
    private StoredResults() {}

    /**
     * A row for each measurement of each run in a file of {@code saveTo} or {@code publish}, in a saved run and its kept
     * checkpoints, or in a folder of a cluster's answers. The column {@code result} numbers the runs, and {@code revision}
     * counts the corrections of Grapevine before each. A run that diverged has no rows. For a file of {@link
     * Reproduction#numbers}, it has a row for each number.
     *
     * @throws IllegalArgumentException if the file is missing, damaged or something else
     */
    public static Table table(Path file) {
        return StoredTables.of(Arguments.required("table", file));
    }

    /** As {@link #table(Path)}, by the file's name. */
    public static Table table(String file) {
        return table(FileNames.path("table(file)", file));
    }
}
