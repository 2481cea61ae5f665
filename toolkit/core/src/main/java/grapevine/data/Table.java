package grapevine.data;

import grapevine.core.Records;
import grapevine.data.internal.sampling.Copies;
import grapevine.data.internal.sampling.EarlierDraw;
import grapevine.data.internal.sampling.Pools;
import grapevine.data.internal.tables.Metadata;
import grapevine.data.internal.tables.Scaling;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;

/** Rows of numbers with a label each, from which a data set is made. */
final class Table {

    /** One of this many rows is for testing if the source has no test set. */
    private static final int TEST_SHARE = 5;

    private static final int MOST_CLASSES = 1000;

    /** A deviation below this share of the mean is rounding: the feature is constant and becomes 0. */
    private static final double CONSTANT = 1e-9;

    private final IntPredicate scaled;
    private final List<float[]> rows = new ArrayList<>();
    private final List<Integer> labels = new ArrayList<>();
    private final List<Integer> subjects = new ArrayList<>();

    /** A table whose features will be standardised by the mean and deviation of the training rows. */
    Table() {
        this(feature -> true);
    }

    /** A table of which only some features will be standardised. */
    Table(IntPredicate scaled) {
        this.scaled = scaled;
    }

    void add(float[] row, int label) {
        rows.add(row);
        labels.add(label);
    }

    /** Rejects a column of names or measurements as labels. */
    static void checkClasses(Path file, int classes, String label) {
        Records.require(
                classes <= MOST_CLASSES,
                file.getFileName() + " needs at most " + MOST_CLASSES + " different labels in " + label + ", got "
                        + classes + "; name a column of classes");
    }

    /** Adds the rows of one person. */
    void addAll(Table other, int subject) {
        rows.addAll(other.rows);
        labels.addAll(other.labels);
        subjects.addAll(Collections.nCopies(other.size(), subject));
    }

    int size() {
        return rows.size();
    }

    List<float[]> rows() {
        return rows;
    }

    List<Integer> labels() {
        return labels;
    }

    /** A data set with a random fifth of the rows for testing, and a record that was entered twice on one side. */
    Dataset split(String name, List<String> classes, long seed) {
        if (EarlierDraw.applies()) return split(name, classes, seed, true);
        requireRows(name);
        FloatBuffer features = FloatBuffer.allocate(size() * rows.get(0).length);
        rows.forEach(features::put);
        Samples all = new Samples(features.array(), Copies.ints(labels));
        List<Table> parts = parts(name, all.holdOut().positions(size() / TEST_SHARE, seed));
        return parts.get(0).with(parts.get(1), name, classes);
    }

    /** A data set with the test fifth of earlier releases; if grouped, all equal rows are on one side. */
    Dataset split(String name, List<String> classes, long seed, boolean grouped) {
        List<Table> parts = parts(name, seed, grouped);
        return parts.get(0).with(parts.get(1), name, classes);
    }

    /** The rows for training, and a random fifth for testing. */
    List<Table> parts(String name, long seed, boolean grouped) {
        requireRows(name);
        int[] order = Pools.order(size(), new SplittableRandom(seed));
        int tested = size() / TEST_SHARE;
        List<int[]> parts = grouped
                ? Copies.together(order, tested, i -> FloatBuffer.wrap(rows.get(i)))
                : List.of(Arrays.copyOf(order, tested), Arrays.copyOfRange(order, tested, size()));
        return parts(name, parts);
    }

    private void requireRows(String name) {
        Records.require(
                size() >= TEST_SHARE,
                name + " needs at least " + TEST_SHARE + " rows, got " + size() + "; a fifth of them is for testing");
    }

    private List<Table> parts(String name, List<int[]> parts) {
        Table train = new Table(scaled), test = new Table(scaled);
        for (int i : parts.get(0)) test.add(rows.get(i), labels.get(i));
        for (int i : parts.get(1)) train.add(rows.get(i), labels.get(i));
        Records.require(
                test.size() != 0,
                name + " needs different rows, got " + size() + " copies of one; a fifth of them is for testing");
        return List.of(train, test);
    }

    /** A data set of these rows for training and others for testing, both standardised by the statistics of these. */
    Dataset with(Table test, String name, List<String> classes) {
        int width = rows.get(0).length;
        double[] mean = new double[width], deviation = new double[width];
        measure(mean, deviation);
        return new Dataset(
                name,
                List.of(width),
                classes,
                samples(mean, deviation),
                test.samples(mean, deviation),
                Metadata.NONE.scaled(width, c -> new Scaling(mean[c], deviation[c])));
    }

    private void measure(double[] mean, double[] deviation) {
        for (float[] row : rows) for (int c = 0; c < mean.length; c++) mean[c] += (double) row[c] / size();
        for (float[] row : rows)
            for (int c = 0; c < mean.length; c++) deviation[c] += (row[c] - mean[c]) * (row[c] - mean[c]) / size();
        for (int c = 0; c < mean.length; c++) {
            double root = Math.sqrt(deviation[c]);
            deviation[c] = root <= CONSTANT * Math.abs(mean[c]) || !scaled.test(c) ? 1 : root;
            if (!scaled.test(c)) mean[c] = 0;
        }
    }

    private Samples samples(double[] mean, double[] deviation) {
        int width = mean.length;
        float[] features = new float[size() * width];
        for (int i = 0; i < size(); i++)
            for (int c = 0; c < width; c++)
                features[i * width + c] = (float) ((rows.get(i)[c] - mean[c]) / deviation[c]);
        return new Samples(features, Copies.ints(labels)).of(Copies.ints(subjects));
    }
}
