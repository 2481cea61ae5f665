package grapevine.data.tables.formats;

import grapevine.base.Records;
import grapevine.data.tables.Advice;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.MemoryBudget;
import grapevine.data.tables.Selection;
import grapevine.data.tables.TextTable;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * A file to read, with all that the reader of any format is given.
 *
 * @param name what errors call the file, such as {@code west/train.csv}
 * @param notes takes what was done
 */
public record TableInput(
        Path file, String name, Dialect dialect, Selection selection, MemoryBudget budget, Consumer<String> notes) {

    Advice advice() {
        return selection.advice();
    }

    /** An empty table; {@code unit} is what messages count, "line" or "row". */
    TextTable table(List<String> header, String unit) {
        return new TextTable(name, header, unit, advice());
    }

    void note(String line) {
        notes.accept(line);
    }

    /** Refuses the file, which can be read in two ways. The message names the place, the cause and a call for each way. */
    void doubt(String message) {
        Records.require(selection.lenient(), message);
    }

    /** Notes a guess that this option overrules. */
    void guess(String line, String option) {
        note(line + advice().overrules(option));
    }
}
