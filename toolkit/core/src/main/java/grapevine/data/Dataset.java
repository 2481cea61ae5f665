package grapevine.data;

import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.data.sampling.Bins;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.loading.ReaderRules;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A data set in memory: examples with a class each. They may have masks too, which mark an object in an image, or
 * targets: numbers to predict, several labels, or a class per token. Their class then serves only to partition them.
 *
 * @param name what the data set is called in charts and errors
 * @param shape the shape of one example: (channels, height, width) for images, (features) for tables
 * @param classes the names of the classes; label k is {@code classes.get(k)}
 * @param train the examples that are split among the clients
 * @param test the examples that all clients are evaluated on
 * @param metadata what its reader knows beyond the numbers; see {@link #clients()} and {@link #notes()}
 */
public record Dataset(
        String name, List<Integer> shape, List<String> classes, Samples train, Samples test, @Added Metadata metadata) {
    private static final int LONGEST = 200; // characters of a name

    /** A data set of these examples. */
    public Dataset(String name, List<Integer> shape, List<String> classes, Samples train, Samples test) {
        this(name, shape, classes, train, test, Metadata.NONE);
    }

    public Dataset {
        if (name == null || name.isBlank() || name.length() > LONGEST)
            throw new IllegalArgumentException("a data set needs a name of 1 to " + LONGEST + " characters, got "
                    + (name == null ? null : name.length() > LONGEST ? name.length() + " of them" : '"' + name + '"'));
        requireAll(name, "a shape", shape);
        requireAll(name, "classes", classes);
        Records.require(train != null && test != null, name + " needs samples for training and testing, got null");
        Records.require(metadata != null, name + " needs metadata, got null");
        shape = List.copyOf(shape);
        classes = List.copyOf(classes);
        Records.require(classes.size() >= 2, name + " needs at least 2 classes, got " + classes);
        Records.require(
                train.targetWidth() == test.targetWidth(),
                name + " needs as many targets per test example as per training example, " + train.targetWidth()
                        + ", got " + test.targetWidth());
        boolean masked = train.maskWidth() + test.maskWidth() > 0;
        for (Samples samples : List.of(train, test)) {
            check(name, shape, classes, samples);
            if (masked) checkMasks(name, shape, samples);
        }
        if (!metadata.clients().isEmpty()) checkClients(name, metadata.clients().size(), train);
    }

    /**
     * Examples with targets, such as {@code Samples.numeric(features, targets, examples)}. Their classes are ten ranges
     * of the first target, with equally many training examples each as far as equal targets allow.
     */
    public static Dataset numeric(String name, List<Integer> shape, Samples train, Samples test) {
        Dataset checked = new Dataset(name, shape, List.of("0", "1"), unlabelled(train), unlabelled(test));
        Records.require(
                checked.numeric(),
                name + " needs at least one target per example, got none; use new Dataset(...) for classes");
        Bins bins = Bins.quantiles(10, train.firstTargets());
        return new Dataset(
                name,
                shape,
                bins.names(),
                train.labelled(bins.labels(train.firstTargets())),
                test.labelled(bins.labels(test.firstTargets())));
    }

    private static Samples unlabelled(Samples samples) {
        return samples == null ? null : samples.labelled(new int[samples.size()]);
    }

    private static void requireAll(String name, String what, List<?> list) {
        if (list == null || list.stream().anyMatch(Objects::isNull))
            throw new IllegalArgumentException(name + " needs " + what + ", got null");
    }

    private static void check(String name, List<Integer> shape, List<String> classes, Samples samples) {
        long width = shape.stream().mapToLong(Integer::longValue).reduce(1, Math::multiplyExact);
        Records.require(
                width == samples.width(),
                name + " needs " + width + " features per example for the shape " + shape + ", got " + samples.width());
        for (int label : samples.labels())
            if (label < 0 || label >= classes.size())
                throw new IllegalArgumentException(
                        name + " needs labels in 0 .. " + (classes.size() - 1) + ", got " + label);
        requireFinite(name, "features", samples.features());
        requireFinite(name, "targets", samples.targets());
    }

    private static void requireFinite(String name, String what, float... numbers) {
        for (float number : numbers)
            if (!Float.isFinite(number))
                throw new IllegalArgumentException(name + " needs finite " + what + ", got " + number);
    }

    private static void checkMasks(String name, List<Integer> shape, Samples samples) {
        int pixels = shape.size() == 3 ? shape.get(1) * shape.get(2) : 0;
        Records.require(
                pixels > 0 && samples.maskWidth() == pixels,
                name + " needs masks of (height, width), " + pixels + " pixels, for all examples of the shape " + shape
                        + " or for none, got " + samples.maskWidth() + " pixels per example");
    }

    private static void checkClients(String name, int clients, Samples train) {
        Records.require(
                train.subjects().length > 0 && Arrays.stream(train.subjects()).allMatch(i -> i >= 0 && i < clients),
                name + " needs a client in 0 .. " + (clients - 1) + " for each training example, got none or others;"
                        + " call samples.of(subjects)");
    }

    /** The same data set with other examples, encoded alike. */
    public Dataset with(Samples train, Samples test) {
        return new Dataset(name, shape, classes, train, test, metadata);
    }

    /** The same data set with only the training examples at these positions, and these test examples. */
    Dataset keeping(int[] positions, Samples test) {
        return new Dataset(name, shape, classes, train.at(positions), test, metadata.keeping(positions));
    }

    /** The same data set, which knows how a source has split it. */
    Dataset splitBy(SourceInputs source) {
        return new Dataset(name, shape, classes, train, test, metadata.splitBy(source));
    }

    /** The hashes by which a private run draws the training examples. */
    List<Long> hashes() {
        return train.holdOut(ReaderRules.USUAL).hashes(metadata.hashes());
    }

    /** The same data set with another component of its metadata. */
    <T> Change<Dataset, T> knowing(Component<Metadata, T> component) {
        return value -> new Dataset(
                name, shape, classes, train, test, metadata.with(component).to(value));
    }

    /** The names of the clients that the data come from, such as hospitals; empty if unknown. */
    public List<String> clients() {
        return metadata.clients();
    }

    /**
     * Names the subjects 0, 1, ... of {@link Samples#of}. The partition {@link ByClient} makes each a client. It is
     * the default for such data.
     *
     * @throws IllegalArgumentException if a training example belongs to none of them
     */
    public Dataset clients(List<String> names) {
        requireAll(name, "names of clients", names);
        return knowing(Metadata::clients).to(names);
    }

    /** What the reader did, a line each, such as the rows that it skipped and how it chose the test rows. */
    public List<String> notes() {
        return metadata.notes();
    }

    /** The same data set with these notes. */
    public Dataset notes(List<String> lines) {
        requireAll(name, "notes", lines);
        return knowing(Metadata::notes).to(lines);
    }

    /**
     * Scales the target to mean 0 and variance 1 over the training examples, so that the usual learning rates work.
     * Predictions and the score {@code rmse} keep the original unit.
     *
     * @throws IllegalArgumentException unless each example has one target
     */
    Dataset standardisedTargets() {
        Records.require(
                metadata.labelSpace() == null,
                "standardisedTargets() needs numbers to predict, got " + metadata.labelSpace());
        Records.require(
                train.targetWidth() == 1,
                "standardisedTargets() needs one target per example, got " + train.targetWidth());
        if (!metadata.targetScale().equals(Scaling.NONE)) return this;
        return scaledTargets(Scaling.fit(train.firstTargets()));
    }

    Dataset scaledTargets(Scaling scale) {
        return new Dataset(
                name,
                shape,
                classes,
                scaled(train, scale),
                scaled(test, scale),
                metadata.with(Metadata::targetScale).to(scale));
    }

    private static Samples scaled(Samples samples, Scaling scale) {
        float[] targets = new float[samples.size()];
        for (int i = 0; i < targets.length; i++) targets[i] = (float) scale.apply(samples.targets()[i]);
        return new Samples(samples.features(), samples.labels(), samples.masks(), targets, samples.subjects());
    }

    /** The CRC-32C of all examples and the names of the classes, in hexadecimal digits. */
    public String checksum() {
        return Checksum.of(this);
    }

    /** Whether the examples have masks, so that the task is segmentation. */
    public boolean masked() {
        return train.maskWidth() > 0;
    }

    /** Whether the examples have numbers to predict, so that the task is regression. */
    public boolean numeric() {
        return train.targetWidth() > 0 && metadata.labelSpace() == null;
    }

    /** What was read: the columns of a table, and the examples per class and client. */
    @Override
    public String toString() {
        return DatasetSummary.of(this);
    }
}
