package grapevine.data.sampling;

import grapevine.base.ArrayMath;
import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Draws a number of rows from each stratum, such as a site. The rows of a record stay together, and a record with many rows
 * is about as likely to be drawn as one with a single row.
 */
public final class RandomSplit {
    private static final int FEW = 5; // records
    private static final int MOST_COPIES = 10; // that are always believed
    private static final int UNEVEN = 2; // how many times the variance of a test share grows by records of unequal size
    private static final int MANY_COPIES = 10; // of a record on average

    private final int[] strata, room, left;

    /** For each row, the next one of its record; 0 after the last. */
    private final int[] next;

    private final boolean[] drawn, served;

    private RandomSplit(int[] records, int[] strata, int[] wanted) {
        this.strata = strata;
        room = wanted.clone();
        left = ArrayMath.counts(strata);
        served = new boolean[wanted.length];
        drawn = new boolean[records.length];
        next = new int[records.length];
        for (int row = records.length - 1; row >= 0; row--)
            if (records[row] != row) {
                next[row] = next[records[row]];
                next[records[row]] = row;
            }
    }

    /**
     * The rows that are drawn, and the others. If no record has several rows, these are the first of each stratum in the
     * order. None are drawn if there is only one record.
     *
     * @param order a random order of the rows
     * @param found for each row, the first one of its record
     * @param strata of each row, from 0
     * @param wanted how many rows each stratum should give
     */
    public static List<int[]> of(int[] order, int[] found, int[] strata, int[] wanted) {
        int[] records = withoutCommonRows(found);
        RandomSplit split = new RandomSplit(records, strata, wanted);
        // A record has the place of one fixed row. At the earliest of its places, larger ones would be drawn more
        // often.
        int[] firsts = Arrays.stream(order).filter(row -> records[row] == row).toArray();
        for (int first : firsts) if (split.fits(first) && split.leavesRows(first)) split.draw(first);
        for (int first : firsts) if (split.isWaiting(first) && split.leavesRows(first)) split.draw(first);
        if (firsts.length > 1 && Arrays.stream(firsts).noneMatch(first -> split.drawn[first])) split.draw(firsts[0]);
        IntStream.Builder drawn = IntStream.builder(), others = IntStream.builder();
        for (int first : firsts) split.eachRow(first, split.drawn[first] ? drawn : others);
        return List.of(drawn.build().toArray(), others.build().toArray());
    }

    /**
     * Takes a record apart if its rows alone would move a test set by more than its sampling error, and few other records
     * have even half as many. Such a row is a common answer, such as that of all who had no costs.
     */
    private static int[] withoutCommonRows(int[] records) {
        int[] sizes = ArrayMath.counts(records);
        if (Arrays.stream(sizes).allMatch(size -> size <= MOST_COPIES)) return records;
        int[] largest = Arrays.stream(sizes)
                .filter(size -> size > 0)
                .map(size -> -size)
                .sorted()
                .limit(FEW)
                .map(size -> -size)
                .toArray();
        if (largest.length == 1) return records;
        double most = Math.max(
                Math.max(MOST_COPIES, Math.sqrt(records.length / 5.0)),
                largest.length < FEW ? 0 : 2 * largest[FEW - 1]);
        return IntStream.range(0, records.length)
                .map(row -> sizes[records[row]] > most ? row : records[row])
                .toArray();
    }

    /**
     * Says what is assumed of frequent rows, each of which may be many people or one record.
     *
     * @param found for each row, the first one of its record
     * @param remedy how the user chooses the test rows
     */
    public static void describe(int[] found, String remedy, Consumer<String> notes) {
        int[] records = withoutCommonRows(found), sizes = ArrayMath.counts(records);
        if (!Arrays.equals(found, records))
            notes.accept(
                    "a row that occurs "
                            + Arrays.stream(ArrayMath.counts(found)).max().orElseThrow()
                            + " times is taken for different cases, and is on both sides of the split; if these are copies, remove them");
        double squares =
                Arrays.stream(sizes).mapToDouble(size -> (double) size * size).sum();
        double rows = records.length;
        if (!noteFew(records, notes) && squares / rows >= UNEVEN * rows / Duplicates.count(records))
            notes.accept("rows that occur up to " + Arrays.stream(sizes).max().orElseThrow()
                    + " times are taken for copies, and stay on one side of the split; for other test rows, " + remedy);
    }

    /** Notes if most rows are copies, and tells whether they are. */
    private static boolean noteFew(int[] records, Consumer<String> notes) {
        long different = Duplicates.count(records);
        if (MANY_COPIES * different > records.length) return false;
        notes.accept("only " + different + " of " + records.length
                + " rows differ in their features, and copies stay on one side of the split");
        return true;
    }

    private void eachRow(int first, IntConsumer action) {
        action.accept(first);
        for (int row = next[first]; row != 0; row = next[row]) action.accept(row);
    }

    private Int2IntOpenHashMap byStratum(int first) {
        Int2IntOpenHashMap counts = new Int2IntOpenHashMap(2);
        eachRow(first, row -> counts.addTo(strata[row], 1));
        return counts;
    }

    /** Whether the record brings its strata closer to their numbers. */
    private boolean fits(int first) {
        if (next[first] == 0) return room[strata[first]] > 0;
        return byStratum(first).int2IntEntrySet().stream()
                        .mapToInt(part -> Math.abs(room[part.getIntKey()])
                                - Math.abs(room[part.getIntKey()] - part.getIntValue()))
                        .sum()
                > 0;
    }

    private boolean leavesRows(int first) {
        if (next[first] == 0) return left[strata[first]] > 1;
        return byStratum(first).int2IntEntrySet().stream()
                .allMatch(part -> part.getIntValue() < left[part.getIntKey()]);
    }

    /** Whether a stratum of the record should give rows, and has given none since no record fitted. */
    private boolean isWaiting(int first) {
        for (int row = first; ; row = next[row]) {
            if (room[strata[row]] > 0 && !served[strata[row]]) return true;
            if (next[row] == 0) return false;
        }
    }

    private void draw(int first) {
        drawn[first] = true;
        eachRow(first, row -> {
            room[strata[row]]--;
            left[strata[row]]--;
            served[strata[row]] = true;
        });
    }
}
