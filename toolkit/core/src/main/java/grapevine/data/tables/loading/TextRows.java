package grapevine.data.tables.loading;

import grapevine.core.gradients.Exposure;
import grapevine.data.tables.SourceInputs;
import java.util.List;

/**
 * One column of a table as it was written, with the class and client of each row.
 *
 * @param name of its file or folder
 * @param classes their names
 * @param clients their names; empty if the table names none
 * @param train the rows for training
 * @param test the rows for testing
 * @param notes what the reader has done
 */
public record TextRows(
        String name,
        List<String> classes,
        List<String> clients,
        List<Row> train,
        List<Row> test,
        List<String> notes,
        SourceInputs inputs,
        Exposure exposure) {

    /** A text with the positions of its class and its client, which is -1 if unknown. */
    public record Row(String text, int label, int client) {}
}
