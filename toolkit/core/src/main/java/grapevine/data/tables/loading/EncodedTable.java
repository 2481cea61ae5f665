package grapevine.data.tables.loading;

import grapevine.data.tables.Metadata;
import grapevine.data.tables.SourceInputs;
import java.util.Arrays;
import java.util.List;

/**
 * A table as numbers.
 *
 * @param name of its file, folder or table
 * @param classes their names; empty if the labels are numbers to predict
 * @param train the rows for training
 * @param test the rows for testing
 * @param metadata its encoding, clients, columns and notes
 * @param inputs its split and its encoding
 */
public record EncodedTable(
        String name, List<String> classes, Rows train, Rows test, Metadata metadata, SourceInputs inputs) {

    /** Encoded rows. */
    public static final class Rows {
        /** Row by row. */
        public final float[] features;

        /** The position of each row's class, or its number to predict. */
        public final double[] labels;

        /** The client of each row; empty if unknown. */
        public final int[] clients;

        public Rows(float[] features, double[] labels, double[] clients) {
            this.features = features;
            this.labels = labels;
            this.clients =
                    Arrays.stream(clients).mapToInt(client -> (int) client).toArray();
        }
    }
}
