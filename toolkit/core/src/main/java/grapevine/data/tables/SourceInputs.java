package grapevine.data.tables;

import grapevine.base.stored.Persistent;
import it.unimi.dsi.fastutil.longs.Long2IntMap;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.util.Arrays;
import java.util.List;

/**
 * Which rows a source has tested on, and how it has encoded them. A saved run holds this, so that it gets the same
 * examples from a reader that would now choose or encode them otherwise.
 *
 * @param source the name of the source's type, such as {@code Csv}
 * @param contents tells other files from these: the CRC-32C of a table's files, or else the number of examples
 * @param seed of the split
 * @param testRows in their order; empty if they have files of their own. A table's row is named by {@link #row}, and
 *     any other example by its position
 * @param trainingRows the others, in their order
 * @param label its classes, or the scaling of a number to predict; null if the source encodes none
 * @param table null unless the source is a table with features
 */
@Persistent("saved runs")
@SuppressWarnings("ArrayRecordComponent") // equal only to itself, which is enough for the cache of data
public record SourceInputs(
        String source,
        String contents,
        long seed,
        long[] testRows,
        long[] trainingRows,
        ColumnEncoding label,
        TableEncoding table) {
    private static final long PER_FILE = 10_000_000_000L;

    /** Names a table's row by its place in its file, which stays the same if a reader skips other lines. */
    public static long row(int file, long line) {
        return file * PER_FILE + line;
    }

    /** For examples that are named by their positions, which {@code parts} has for testing and for training. */
    public static SourceInputs byPosition(
            String source, int examples, long seed, List<int[]> parts, ColumnEncoding label) {
        List<long[]> rows = parts.stream()
                .map(part -> Arrays.stream(part).asLongStream().toArray())
                .toList();
        return new SourceInputs(source, String.valueOf(examples), seed, rows.get(0), rows.get(1), label, null);
    }

    /** A copy that names its source, and what that has read. */
    public SourceInputs of(String source, String contents) {
        return new SourceInputs(source, contents, seed, testRows, trainingRows, label, table);
    }

    /** The positions of the test rows and of the training rows among these. Any others are no examples of the run. */
    public List<int[]> split(long[] rows) {
        Long2IntMap positions = new Long2IntOpenHashMap(rows.length);
        positions.defaultReturnValue(-1);
        for (int k = 0; k < rows.length; k++) positions.put(rows[k], k);
        return List.of(found(testRows, positions), found(trainingRows, positions));
    }

    private static int[] found(long[] rows, Long2IntMap positions) {
        return Arrays.stream(rows)
                .mapToInt(positions::get)
                .filter(position -> position >= 0)
                .toArray();
    }
}
