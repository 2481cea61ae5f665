package grapevine.data.internal.tables.loading;

import grapevine.core.Records;
import grapevine.data.internal.sampling.Copies;
import grapevine.data.internal.sampling.Duplicates;
import grapevine.data.internal.sampling.Pools;
import grapevine.data.internal.sampling.RandomSplit;
import grapevine.data.internal.tables.Report;
import grapevine.data.internal.tables.TypedColumn;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Draws a fifth of each client's rows for testing. A record that was entered several times stays on one side. */
final class RowSplit {
    private static final int TEST_SHARE = 5, MANY_COPIES = 10;
    private static final int UNEVEN = 2; // how many times the variance of a test share grows by records of unequal size
    private final int[] sites, order, equal, fifths;
    private final int width;
    private final Duplicates.Values values;

    RowSplit(String name, List<TypedColumn> features, int[] sites, long seed) {
        this.sites = sites;
        int rows = sites.length;
        String why = "; a fifth of them is for testing";
        Records.require(rows >= TEST_SHARE, name + " needs at least " + TEST_SHARE + " rows, got " + rows + why);
        double[][] columns = features.stream().map(column -> column.values).toArray(double[][]::new);
        width = columns.length;
        values = (row, c) -> columns[c][row];
        equal = Duplicates.equalRows(rows, width, values);
        Records.require(
                Duplicates.count(equal) > 1, name + " needs different rows, got " + rows + " copies of one" + why);
        order = Pools.order(rows, new SplittableRandom(seed));
        fifths = Arrays.stream(RandomSplit.sizes(sites))
                .map(size -> size / TEST_SHARE)
                .toArray();
    }

    /** The test rows and the training rows; {@code ids} are the columns that were left out and may name a person. */
    List<int[]> draw(TypedColumn label, List<double[]> ids, Report report) {
        int[] records = Duplicates.records(equal, width, values, row -> label.values[row], sites, ids);
        describe(records, report);
        return RandomSplit.of(order, records, sites, fifths);
    }

    /** A frequent row may be many people or one record, and the table cannot tell which. */
    private void describe(int[] found, Report report) {
        int[] records = RandomSplit.withoutCommonRows(found), sizes = RandomSplit.sizes(records);
        if (!Arrays.equals(found, records))
            report.note(
                    "a row that occurs "
                            + Arrays.stream(RandomSplit.sizes(found)).max().orElseThrow()
                            + " times is taken for different cases, and is on both sides of the split; if these are copies, remove them");
        double
                squares =
                        Arrays.stream(sizes)
                                .mapToDouble(size -> (double) size * size)
                                .sum(),
                rows = records.length;
        int different = Duplicates.count(records);
        if (MANY_COPIES * different <= rows) warnOfFew(records, report);
        else if (squares / rows >= UNEVEN * rows / different)
            report.note("warning: rows that occur up to "
                    + Arrays.stream(sizes).max().orElseThrow()
                    + " times are taken for copies, and stay on one side of the split, so the test rows may be unlike the others;"
                    + " remove the copies, or mark test rows with splitBy(column)");
    }

    private void warnOfFew(int[] records, Report report) {
        long different = Duplicates.count(records);
        if (MANY_COPIES * different <= records.length)
            report.note(
                    "warning: only " + different + " of " + records.length
                            + " rows differ in their features, and copies stay on one side of the split, so scores may mislead; give test rows with test(...)");
    }

    /** The test rows and the training rows of texts, which are copies whenever they are equal. */
    List<int[]> drawTexts(Report report) {
        describe(equal, report);
        return RandomSplit.of(order, equal, sites, fifths);
    }

    /** The test rows and the training rows of releases up to 0.7.0. */
    List<int[]> drawEarlier(Report report) {
        warnOfFew(equal, report);
        return Copies.together(order, row -> equal[row], row -> sites[row], fifths);
    }
}
