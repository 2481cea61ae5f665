package grapevine.data.internal.tables.loading;

import grapevine.core.Records;
import grapevine.data.internal.sampling.Pools;
import grapevine.data.internal.tables.Report;
import grapevine.data.internal.tables.TypedColumn;
import it.unimi.dsi.fastutil.HashCommon;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Draws a fifth of each client's rows for testing, in linear time. All copies of a row stay on one side. */
final class RowSplit {
    private static final int TEST_SHARE = 5, MANY_COPIES = 10;
    final int[] train, test;

    /** Splits the rows of these columns; {@code clients} is null if there are none. */
    RowSplit(String name, List<TypedColumn> columns, TypedColumn clients, long seed, Report report) {
        int rows = columns.get(0).values.length;
        String why = "; a fifth of them is for testing";
        Records.require(rows >= TEST_SHARE, name + " needs at least " + TEST_SHARE + " rows, got " + rows + why);
        int[] order = Pools.order(rows, new SplittableRandom(seed));
        int[] leader = firstCopies(hashes(columns), order), copies = new int[rows];
        for (int first : leader) copies[first]++;
        Records.require(copies[0] < rows, name + " needs different rows, got " + rows + " copies of one" + why);
        long different = Arrays.stream(copies).filter(count -> count > 0).count();
        if (MANY_COPIES * different <= rows)
            report.note(
                    "warning: only " + different + " of " + rows
                            + " rows differ in their features, and copies stay on one side of the split, so scores may mislead; give test rows with test(...)");
        boolean[] tested = draw(copies, clients == null ? new double[rows] : clients.at(order));
        int[] next = new int[rows], sizes = new int[2];
        for (int i = 0; i < rows; i++) {
            next[i] = sizes[tested[i] ? 1 : 0];
            sizes[tested[i] ? 1 : 0] += copies[i];
        }
        train = new int[sizes[0]];
        test = new int[sizes[1]];
        for (int i = 0; i < rows; i++) (tested[leader[i]] ? test : train)[next[leader[i]]++] = order[i];
    }

    /** Takes groups of copies while they fit into their client's fifth, or else the smallest group. */
    private static boolean[] draw(int[] copies, double[] clients) {
        int[] room = new int[(int) Arrays.stream(clients).max().orElseThrow() + 1];
        for (double client : clients) room[(int) client]++;
        Arrays.setAll(room, client -> room[client] / TEST_SHARE);
        boolean[] tested = new boolean[copies.length];
        boolean any = false;
        int smallest = 0;
        for (int i = 0; i < copies.length; i++) {
            if (copies[i] == 0) continue;
            if (copies[i] < copies[smallest]) smallest = i;
            tested[i] = copies[i] <= room[(int) clients[i]];
            if (tested[i]) room[(int) clients[i]] -= copies[i];
            any |= tested[i];
        }
        if (!any) tested[smallest] = true;
        return tested;
    }

    /** 64 bits for each row. A collision would only keep two different rows on one side. */
    private static long[] hashes(List<TypedColumn> columns) {
        long[] hashes = new long[columns.get(0).values.length];
        for (TypedColumn column : columns) mix(hashes, column.values);
        return hashes;
    }

    /** Adding 0 turns -0 into 0. */
    private static void mix(long[] hashes, double[] values) {
        for (int i = 0; i < hashes.length; i++)
            hashes[i] = HashCommon.murmurHash3((hashes[i] + 1) ^ Double.doubleToLongBits(values[i] + 0.0));
    }

    /** For each position of the order, the first position with the same row. */
    private static int[] firstCopies(long[] hashes, int[] order) {
        Long2IntOpenHashMap seen = new Long2IntOpenHashMap(order.length);
        seen.defaultReturnValue(-1);
        int[] first = new int[order.length];
        for (int i = 0; i < order.length; i++) {
            int before = seen.putIfAbsent(hashes[order[i]], i);
            first[i] = before < 0 ? i : before;
        }
        return first;
    }
}
