package grapevine.data.sampling;

import grapevine.base.ArrayMath;
import it.unimi.dsi.fastutil.HashCommon;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Tells records that were entered more than once from different records that agree by chance.
 *
 * <p>Equal rows are one record if chance hardly explains them: from how often the other rows have their values, fewer than
 * {@link #CHANCE} rows are expected to equal one of them. That is tested for the features, then with the label, and then
 * with each id. So measurements with several digits identify a record, while an age and a few answers do not.
 *
 * <p>If all different rows of a site occur a multiple of k times, the site was entered k times, however coarse it is.
 *
 * <p>Texts and image files that are equal are always one record. Up to four rows that are far more frequent than all
 * others are taken for different cases. For {@code validation}, {@code HeldOut}, the tuning of sweeps and peers without
 * {@code DpSgd}, all equal examples stay together if n examples have at most sqrt(n) equal pairs. A note says if
 * there are ten copies of a record on average.
 */
public final class Duplicates {
    private static final double CHANCE = 0.05;

    /** The numbers of a table. */
    public interface Values {
        double at(int row, int column);
    }

    private final int rows;

    /** For each row an earlier one of the same record, or itself. */
    private final int[] earlier;

    private final boolean[] joined;

    private Duplicates(int rows) {
        this.rows = rows;
        joined = new boolean[rows];
        earlier = IntStream.range(0, rows).toArray();
    }

    /** For each row, the first one with the same values. */
    public static int[] equalRows(int rows, int width, Values values) {
        long[] hashes = new long[rows];
        for (int row = 0; row < rows; row++)
            for (int c = 0; c < width; c++) hashes[row] = mix(hashes[row], values.at(row, c));
        return first(hashes);
    }

    /** The number of different rows or records, given the first of each. */
    public static int count(int[] first) {
        return (int) IntStream.range(0, first.length)
                .filter(row -> first[row] == row)
                .count();
    }

    /**
     * For each row, the first one of its record.
     *
     * @param equal what {@link #equalRows} gives for the features
     * @param sites of each row, from 0
     * @param ids columns that are no features, but may tell whose a row is
     */
    public static int[] records(
            int[] equal, int width, Values features, IntToDoubleFunction label, int[] sites, List<double[]> ids) {
        if (count(equal) == equal.length) return equal;
        Duplicates found = new Duplicates(equal.length);
        Kinds same = new Kinds(equal), labelled = same.refined(label);
        Values withLabel = (row, c) -> c < width ? features.at(row, c) : label.applyAsDouble(row);
        found.joinUnlikely(same, labelled, width, features);
        found.joinUnlikely(labelled, labelled, width + 1, withLabel);
        for (double[] id : ids) {
            Kinds named = labelled.refined(row -> id[row]);
            found.joinUnlikely(named, named, width + 2, (row, c) -> c <= width ? withLabel.at(row, c) : id[row]);
        }
        found.joinRepeatedSites(labelled.refined(row -> sites[row]), sites);
        return IntStream.range(0, found.rows).map(found::root).toArray();
    }

    /** The rows that are equal in some columns. Each kind is known by its first row. */
    private static final class Kinds {
        final int[] of, size, all;

        Kinds(int[] first) {
            of = first;
            size = ArrayMath.counts(first, first.length);
            all = IntStream.range(0, first.length).filter(row -> size[row] > 0).toArray();
        }

        Kinds refined(IntToDoubleFunction column) {
            long[] hashes = new long[of.length];
            Arrays.setAll(hashes, row -> mix(mix(0, of[row]), column.applyAsDouble(row)));
            return new Kinds(first(hashes));
        }
    }

    /** One copy may have another label, as after a correction. Further ones show that the rows are different cases. */
    private void joinUnlikely(Kinds kinds, Kinds labelled, int width, Values values) {
        int[] agreeing = new int[rows];
        for (int part : labelled.all)
            agreeing[kinds.of[part]] = Math.max(agreeing[kinds.of[part]], labelled.size[part]);
        boolean[] whole = new boolean[rows];
        Arrays.fill(whole, true);
        for (int row = 0; row < rows; row++) whole[kinds.of[row]] &= root(row) == root(kinds.of[row]);
        int mixed = labelled.all.length - kinds.all.length;
        int[] suspects = Arrays.stream(kinds.all)
                .filter(kind -> kinds.size[kind] > 1 && kinds.size[kind] - agreeing[kind] <= 1)
                .filter(kind -> !whole[kind])
                .toArray();
        for (IntUnaryOperator order : List.<IntUnaryOperator>of(c -> c, c -> width - 1 - c))
            suspects = unlikely(suspects, kinds, mixed, width, (row, c) -> values.at(row, order.applyAsInt(c)));
        boolean[] copied = new boolean[rows];
        for (int kind : suspects) copied[kind] = true;
        for (int row = 0; row < rows; row++) if (copied[kinds.of[row]]) join(row, kinds.of[row]);
    }

    /**
     * The suspects that are unlikely to be met twice. As long as other rows agree with one in the columns so far, they are
     * counted, which allows for columns that depend on each other. From there on, the columns count as independent.
     */
    private int[] unlikely(int[] suspects, Kinds kinds, int mixed, int width, Values values) {
        IntStream.Builder unlikely = IntStream.builder();
        double[] expected = new double[rows], column = new double[rows];
        Arrays.fill(expected, rows - 1);
        long[] prefix = new long[rows];
        Long2IntOpenHashMap agreeing = new Long2IntOpenHashMap();
        agreeing.put(0, rows);
        for (int c = 0; c < width && suspects.length > 0; c++) {
            for (int kind : kinds.all) {
                column[kind] = values.at(kind, c) + 0.0;
                if (Double.compare(column[kind], column[0]) == 0) continue; // most of a sparse column stays in place
                if (agreeing.addTo(prefix[kind], -kinds.size[kind]) == kinds.size[kind]) agreeing.remove(prefix[kind]);
                prefix[kind] = mix(mix(prefix[kind], c), column[kind]);
                agreeing.addTo(prefix[kind], kinds.size[kind]);
            }
            IntToDoubleFunction share = shares(kinds, mixed, column);
            for (int kind : suspects) {
                int others = agreeing.get(prefix[kind]) - kinds.size[kind];
                expected[kind] = others > 0 ? others : expected[kind] * share.applyAsDouble(kind);
                if (expected[kind] < CHANCE) unlikely.add(kind);
            }
            suspects = Arrays.stream(suspects)
                    .filter(kind -> expected[kind] >= CHANCE)
                    .toArray();
        }
        return unlikely.build().toArray();
    }

    /**
     * The chance that another row has a kind's value in a column. The kind's own rows count only as far as different
     * rows share values in this column at all.
     */
    private IntToDoubleFunction shares(Kinds kinds, int mixed, double[] column) {
        Long2IntOpenHashMap counts = new Long2IntOpenHashMap();
        int likeFirst = 0, sharing = 0;
        for (int kind : kinds.all)
            if (column[kind] == column[0]) likeFirst += kinds.size[kind];
            else counts.addTo(mix(0, column[kind]), kinds.size[kind]);
        int usual = likeFirst;
        IntUnaryOperator others =
                kind -> (column[kind] == column[0] ? usual : counts.get(mix(0, column[kind]))) - kinds.size[kind];
        for (int kind : kinds.all) if (others.applyAsInt(kind) > 0) sharing++;
        double coarse = Math.min(1, (sharing + mixed + 1.0) / (kinds.all.length + 1));
        return kind -> (others.applyAsInt(kind) + coarse * (kinds.size[kind] - 1)) / (rows - 1);
    }

    /** Equal rows of one site are interchangeable, so it does not matter which of them make up a record. */
    private void joinRepeatedSites(Kinds kinds, int[] sites) {
        int count = Arrays.stream(sites).max().orElseThrow() + 1;
        int[] divisor = new int[count], different = new int[count];
        for (int kind : kinds.all) {
            divisor[sites[kind]] = gcd(divisor[sites[kind]], kinds.size[kind]);
            different[sites[kind]]++;
        }
        int whole = entries(Arrays.stream(divisor).reduce(0, Duplicates::gcd), kinds.all.length);
        int[] seen = new int[rows], begun = new int[rows];
        for (int row = 0; row < rows; row++) {
            int kind = kinds.of[row], entries = Math.max(whole, entries(divisor[sites[row]], different[sites[row]]));
            if (joined[row]) continue;
            if (seen[kind]++ % entries == 0) begun[kind] = row;
            else join(row, begun[kind]);
        }
    }

    /** How often rows were entered whose counts have this common divisor. A few rows that are repeated often are a design. */
    private static int entries(int divisor, int different) {
        return divisor < different && Math.pow(divisor, -different) < CHANCE ? divisor : 1;
    }

    private static int gcd(int a, int b) {
        return b == 0 ? a : gcd(b, a % b);
    }

    private void join(int one, int other) {
        int a = root(one), b = root(other);
        earlier[Math.max(a, b)] = Math.min(a, b);
        joined[one] = joined[other] = true;
    }

    private int root(int row) {
        while (earlier[row] != row) row = earlier[row];
        return row;
    }

    /** 64 bits, whose collision would only keep two different rows on one side. Adding 0 turns -0 into 0. */
    private static long mix(long hash, double value) {
        return HashCommon.murmurHash3((hash + 1) ^ Double.doubleToLongBits(value + 0.0));
    }

    private static int[] first(long[] hashes) {
        Long2IntOpenHashMap seen = new Long2IntOpenHashMap(hashes.length);
        seen.defaultReturnValue(-1);
        int[] first = new int[hashes.length];
        for (int row = 0; row < hashes.length; row++) {
            int before = seen.putIfAbsent(hashes[row], row);
            first[row] = before < 0 ? row : before;
        }
        return first;
    }
}
