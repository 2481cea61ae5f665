package grapevine.data;

import grapevine.base.Records;
import grapevine.core.text.NumberText;
import grapevine.data.sampling.HoldOut;
import grapevine.data.tables.loading.ReaderRules;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Labelled examples, which may have masks or targets, and may be from known people.
 *
 * @param features all examples one after the other, each in row-major order of its shape; images are scaled to [0, 1]
 * @param labels the class of each example, from 0
 * @param masks for each pixel of each example 1 on the object and 0 elsewhere, row by row; empty if there are no masks
 * @param targets the numbers to predict, equally many for each example, one example after the other; empty if there are
 *     none
 * @param subjects the person that each example is from, as a number; empty if unknown
 */
public record Samples(float[] features, int[] labels, byte[] masks, float[] targets, int[] subjects) {

    /** Examples with masks or targets. */
    public Samples(float[] features, int[] labels, byte[] masks, float[] targets) {
        this(features, labels, masks, targets, new int[0]);
    }

    /** Examples with masks. */
    public Samples(float[] features, int[] labels, byte[] masks) {
        this(features, labels, masks, new float[0]);
    }

    /** Examples with classes only. */
    public Samples(float[] features, int[] labels) {
        this(features, labels, new byte[0]);
    }

    public Samples {
        if (features == null || labels == null || masks == null || targets == null || subjects == null)
            throw new IllegalArgumentException(
                    "samples need features and labels, and empty arrays for what there is none of, got null");
        Records.require(labels.length > 0, "samples need at least 1 label, got none");
        requireEven("features", features.length, labels.length);
        requireEven("mask pixels", masks.length, labels.length);
        requireEven("targets", targets.length, labels.length);
        Records.require(masks.length == 0 || targets.length == 0, "samples need masks or targets, got both");
        Records.require(
                subjects.length == 0 || subjects.length == labels.length,
                "samples need a subject for every label or for none, got " + subjects.length + " subjects for "
                        + labels.length + " labels");
        for (byte pixel : masks)
            if (pixel != 0 && pixel != 1)
                throw new IllegalArgumentException("samples need masks of 0 and 1, got " + pixel);
    }

    private static void requireEven(String what, int length, int labels) {
        Records.require(
                length % labels == 0,
                "samples need the same number of " + what + " for every label, got " + length + " " + what + " for "
                        + labels + " labels");
    }

    /**
     * Examples with numbers to predict. All are of class 0 until {@code Dataset.numeric(name, shape, train, test)}
     * sorts them into classes.
     *
     * @param examples how many there are
     */
    public static Samples numeric(float[] features, float[] targets, int examples) {
        Records.require(examples >= 1, "samples need at least 1 example, got " + examples);
        if (features != null && features.length % examples != 0)
            throw new IllegalArgumentException("samples need the same number of features for every example, got "
                    + features.length + " features for " + examples + " examples");
        return new Samples(features, new int[examples], new byte[0], targets);
    }

    HoldOut holdOut(ReaderRules rules) {
        return new HoldOut(features, labels, targets, subjects, rules.split());
    }

    /** The same examples, with the number of the person that each is from, for {@link BySubject}. */
    public Samples of(int... subjects) {
        return new Samples(features, labels, masks, targets, subjects);
    }

    /** The same examples with other labels. */
    public Samples labelled(int... others) {
        if (others == null || others.length != size())
            throw new IllegalArgumentException("labelled(labels) needs a label for each of " + size()
                    + " examples, got " + (others == null ? null : others.length));
        return new Samples(features, others, masks, targets, subjects);
    }

    /** The examples at these positions, in this order. */
    public Samples at(int... positions) {
        if (positions == null || Arrays.stream(positions).anyMatch(k -> k < 0 || k >= size()))
            throw new IllegalArgumentException(
                    "at(positions) needs positions in 0 .. " + (size() - 1) + ", got " + Arrays.toString(positions));
        int n = positions.length;
        float[] someFeatures = new float[n * width()], someTargets = new float[n * targetWidth()];
        byte[] someMasks = new byte[n * maskWidth()];
        for (int k = 0; k < n; k++) {
            System.arraycopy(features, positions[k] * width(), someFeatures, k * width(), width());
            System.arraycopy(targets, positions[k] * targetWidth(), someTargets, k * targetWidth(), targetWidth());
            System.arraycopy(masks, positions[k] * maskWidth(), someMasks, k * maskWidth(), maskWidth());
        }
        int[] someLabels = Arrays.stream(positions).map(k -> labels[k]).toArray();
        int[] some = Arrays.stream(subjects.length == 0 ? new int[0] : positions)
                .map(k -> subjects[k])
                .toArray();
        return new Samples(someFeatures, someLabels, someMasks, someTargets, some);
    }

    /** The number of examples. */
    public int size() {
        return labels.length;
    }

    /** The number of features of one example. */
    public int width() {
        return features.length / labels.length;
    }

    /** The number of mask pixels of one example; 0 without masks. */
    public int maskWidth() {
        return masks.length / labels.length;
    }

    /** The number of targets of one example; 0 without targets. */
    public int targetWidth() {
        return targets.length / labels.length;
    }

    /** The share of each image that its mask covers. */
    double[] coverage() {
        double[] shares = new double[size()];
        for (int p = 0; p < masks.length; p++) shares[p / maskWidth()] += masks[p];
        return Arrays.stream(shares).map(sum -> sum / maskWidth()).toArray();
    }

    double[] firstTargets() {
        return IntStream.range(0, size())
                .mapToDouble(i -> targets[i * targetWidth()])
                .toArray();
    }

    /** The number of examples, and what each has. */
    @Override
    public String toString() {
        long classes = Arrays.stream(labels).distinct().count(),
                people = Arrays.stream(subjects).distinct().count();
        String known = targets.length > 0
                ? NumberText.count(targetWidth(), "target")
                : masks.length > 0
                        ? "masks of " + NumberText.count(maskWidth(), "pixel")
                        : NumberText.count(classes, "different label");
        return NumberText.count(size(), "example") + " with " + NumberText.count(width(), "feature") + " and " + known
                + (people == 0 ? "" : ", from " + NumberText.count(people, "subject"));
    }
}
