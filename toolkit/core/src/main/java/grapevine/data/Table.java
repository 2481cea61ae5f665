package grapevine.data;

import grapevine.base.Records;
import grapevine.data.sampling.Copies;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.loading.ReaderRules;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Rows of numbers with a label each, from which a data set is made. */
final class Table {

    /** One of this many rows is for testing if the source has no test set. */
    private static final int TEST_SHARE = 5;

    /** A deviation below this share of the mean is rounding: the feature is constant and becomes 0. */
    private static final double CONSTANT = 1e-9;

    private final List<float[]> rows = new ArrayList<>();
    private final List<Integer> labels = new ArrayList<>();
    private final List<Integer> subjects = new ArrayList<>();

    void add(float[] row, int label) {
        rows.add(row);
        labels.add(label);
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
    Dataset split(Source source, String name, List<String> classes, long seed, ReaderRules rules) {
        String why = "; a fifth of them is for testing";
        Records.require(size() >= TEST_SHARE, name + " needs at least " + TEST_SHARE + " rows, got " + size() + why);
        FloatBuffer features = FloatBuffer.allocate(size() * rows.get(0).length);
        rows.forEach(features::put);
        Samples all = new Samples(features.array(), Copies.ints(labels));
        List<int[]> parts =
                rules.positions(size(), seed, () -> all.holdOut(rules).positions(size() / TEST_SHARE, seed));
        Table train = new Table(), test = new Table();
        for (int i : parts.get(0)) test.add(rows.get(i), labels.get(i));
        for (int i : parts.get(1)) train.add(rows.get(i), labels.get(i));
        Records.require(test.size() != 0, name + " needs different rows, got " + size() + " copies of one" + why);
        return train.with(test, name, classes)
                .splitBy(SourceInputs.byPosition(source.getClass().getSimpleName(), size(), seed, parts, null));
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
            deviation[c] = root <= CONSTANT * Math.abs(mean[c]) ? 1 : root;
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
