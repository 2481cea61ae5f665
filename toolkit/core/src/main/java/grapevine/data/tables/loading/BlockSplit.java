package grapevine.data.tables.loading;

import grapevine.base.ArrayMath;
import grapevine.base.Records;
import grapevine.data.sampling.Pools;
import grapevine.data.tables.Cells;
import it.unimi.dsi.fastutil.ints.IntArrays;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Holds out the last fifth of each client's rows in some order, and never divides a block: the rows of one time, or of
 * one group. The training rows keep that order, so that a validation set can be cut from their end in the same way.
 */
final class BlockSplit {

    private static final double TEST_SHARE = 0.2;
    private static final int CUTS = 100;

    final int[] train, test;

    /** For each row, the share of its client that comes before its block. */
    private final double[] place;

    private BlockSplit(double[] place, boolean[] tested) {
        this.place = place;
        train = inOrder(
                IntStream.range(0, place.length).filter(row -> !tested[row]).toArray());
        test = IntStream.range(0, place.length).filter(row -> tested[row]).toArray();
    }

    /** Some rows, with those first whose blocks come first. */
    int[] inOrder(int[] rows) {
        int[] order = rows.clone();
        IntArrays.mergeSort(order, (a, b) -> Double.compare(place[a], place[b]));
        return order;
    }

    /** The latest rows of each client, by their ranks in time. */
    static BlockSplit latest(String name, int[] ranks, int[] clients) {
        int[] order = IntStream.range(0, ranks.length).toArray();
        IntArrays.mergeSort(
                order,
                (a, b) -> clients[a] != clients[b]
                        ? Integer.compare(clients[a], clients[b])
                        : Integer.compare(ranks[a], ranks[b]));
        double[] place = new double[ranks.length];
        boolean[] tested = new boolean[ranks.length];
        int[] sizes = ArrayMath.counts(clients);
        for (int client = 0, from = 0; client < sizes.length; from += sizes[client++]) {
            int size = sizes[client], start = 0, cut = size;
            double wanted = (1 - TEST_SHARE) * size;
            for (int i = 0; i < size; i++) {
                if (i > 0 && ranks[order[from + i]] != ranks[order[from + i - 1]]) start = i;
                if (start > 0 && (cut == size || Math.abs(start - wanted) <= Math.abs(cut - wanted))) cut = start;
                place[order[from + i]] = (double) start / size;
            }
            for (int i = cut; i < size; i++) tested[order[from + i]] = true;
        }
        BlockSplit split = new BlockSplit(place, tested);
        Records.require(split.test.length > 0, name + " needs rows of at least 2 different times for a client, got 1");
        return split;
    }

    /** A random fifth of each client's groups. A group with rows at several clients counts for that of its first row.
     *
     * @param largest a group with a larger share of all rows is for training
     */
    static BlockSplit groups(String name, String column, int[] groups, int[] clients, long seed, double largest) {
        int[] rows = ArrayMath.counts(groups);
        int count = rows.length;
        int[] home = new int[count];
        for (int row = groups.length - 1; row >= 0; row--) home[groups[row]] = clients[row];
        int[] sizes = ArrayMath.counts(home), seen = new int[sizes.length], position = new int[count];
        int[] order = Pools.order(count, new SplittableRandom(seed));
        IntArrays.mergeSort(
                order, (a, b) -> Boolean.compare(rows[b] > largest * groups.length, rows[a] > largest * groups.length));
        for (int group : order) position[group] = seen[home[group]]++;
        double[] place = new double[groups.length];
        boolean[] tested = new boolean[groups.length];
        for (int row = 0; row < groups.length; row++) {
            int size = sizes[home[groups[row]]];
            place[row] = (double) position[groups[row]] / size;
            tested[row] = size > 1 && position[groups[row]] >= size - Math.max(1, Math.round(TEST_SHARE * size));
        }
        BlockSplit split = new BlockSplit(place, tested);
        Records.require(
                split.test.length > 0,
                name + " needs at least 2 different values in " + Cells.shown(column) + " for a client, got 1");
        return split;
    }

    /** Up to 100 positions at which some of the training rows can be divided, and last their number. */
    List<Integer> cuts(int[] rows) {
        List<Integer> cuts = new ArrayList<>();
        for (int i = 1, last = 0; i < rows.length; i++)
            if (place[rows[i]] != place[rows[i - 1]]
                    && (long) i * CUTS / rows.length > (long) last * CUTS / rows.length) {
                cuts.add(i);
                last = i;
            }
        cuts.add(rows.length);
        return cuts;
    }
}
