package grapevine.data.tables.loading;

import grapevine.base.ArrayMath;
import grapevine.base.Records;
import grapevine.data.sampling.Duplicates;
import grapevine.data.sampling.Pools;
import grapevine.data.sampling.RandomSplit;
import grapevine.data.sampling.SplitRule;
import grapevine.data.tables.Report;
import grapevine.data.tables.TypedColumn;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Draws a fifth of each client's rows for testing. A record that was entered several times stays on one side. */
final class RowSplit {
    private static final int TEST_SHARE = 5;
    private static final String REMEDY = "give test rows with test(...) or splitBy(column)";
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
        fifths = Arrays.stream(ArrayMath.counts(sites))
                .map(size -> size / TEST_SHARE)
                .toArray();
    }

    /** The test rows and the training rows; {@code ids} are the columns that were left out and may name a person. */
    List<int[]> draw(TypedColumn label, List<double[]> ids, Report report) {
        int[] records = records(label, ids);
        RandomSplit.describe(records, REMEDY, report::note);
        return RandomSplit.of(order, records, sites, fifths);
    }

    /** For each row, the first one of its record. Texts, which have no label here, are copies whenever they are equal. */
    int[] records(TypedColumn label, List<double[]> ids) {
        return label == null ? equal : Duplicates.records(equal, width, values, row -> label.values[row], sites, ids);
    }

    /** The test rows and the training rows by the rule of a stored run. */
    List<int[]> drawBy(SplitRule rule) {
        return rule.draw(order, equal, sites, fifths);
    }
}
