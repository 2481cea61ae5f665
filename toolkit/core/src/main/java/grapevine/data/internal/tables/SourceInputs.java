package grapevine.data.internal.tables;

import grapevine.base.internal.stored.Persistent;
import it.unimi.dsi.fastutil.longs.Long2IntLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2IntMap;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Which rows a source has tested on, and how it has encoded them. A saved run holds this, so that it gets the same
 * examples from a reader that would now choose or encode them otherwise.
 *
 * @param source the name of the source's type, such as {@code Csv}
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
        String source, long seed, long[] testRows, long[] trainingRows, ColumnEncoding label, TableEncoding table) {
    private static final long PER_FILE = 10_000_000_000L;

    /** Names a table's row by its place in its file, which stays the same if a reader skips other lines. */
    public static long row(int file, long line) {
        return file * PER_FILE + line;
    }

    /** For examples that are named by their positions, which {@code parts} has for testing and for training. */
    public static SourceInputs byPosition(String source, long seed, List<int[]> parts, ColumnEncoding label) {
        List<long[]> rows = parts.stream()
                .map(part -> Arrays.stream(part).asLongStream().toArray())
                .toList();
        return new SourceInputs(source, seed, rows.get(0), rows.get(1), label, null);
    }

    /** The positions of the test rows and of the training rows among these. One that is new comes last in training. */
    public List<int[]> split(long[] rows) {
        Long2IntMap positions = new Long2IntLinkedOpenHashMap(rows.length);
        positions.defaultReturnValue(-1);
        for (int k = 0; k < rows.length; k++) positions.put(rows[k], k);
        int[] test = taken(testRows, positions), known = taken(trainingRows, positions);
        return List.of(
                test,
                IntStream.concat(Arrays.stream(known), positions.values().intStream())
                        .toArray());
    }

    private static int[] taken(long[] rows, Long2IntMap positions) {
        return Arrays.stream(rows)
                .mapToInt(positions::remove)
                .filter(position -> position >= 0)
                .toArray();
    }
}
