package grapevine.inference.models;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.Quoted;
import grapevine.data.Dataset;
import grapevine.data.ImageFolder;
import grapevine.data.Npz;
import grapevine.data.Samples;
import grapevine.data.Source;
import grapevine.data.formats.FolderLayout;
import grapevine.data.formats.NpzFile;
import grapevine.data.sampling.HoldOut;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.RowDependence;
import grapevine.data.tables.loading.NewRows;
import grapevine.data.tables.loading.ReaderRules;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A site's labelled examples in the encoding of a model, so that the same weights mean the same at all sites.
 *
 * @param summary how many there are to train on and to test
 * @param notCovered a sentence for each way in which one example of the site's files can change others; empty without privacy
 */
public record SiteExamples(Dataset data, String summary, List<String> notCovered) {
    private static final int LEAST_ROWS = 5;

    /** Whether one example may change what becomes of the others. */
    public enum Privacy {
        /** It may, and the test examples are drawn by position. */
        NONE,
        /** The examples are those of {@link #NONE}, as in release 0.4.0, and what epsilon does not cover is reported. */
        REPORTED,
        /** It may not. What cannot be prevented is reported. */
        ENFORCED
    }

    /**
     * The rows of a table.
     *
     * @param test a file of test rows; null: a fifth of the rows are held out
     * @param rules how the rows of the site's checkpoint were read
     */
    public static SiteExamples ofTable(
            ModelDescription model, Path file, Path test, long seed, Privacy privacy, ReaderRules rules) {
        InputEncoding input = model.input();
        require(
                input.table() != null && input.table().windows() == null,
                "data(file) needs a plan for the rows of a table, got one for " + input
                        + "; in a cell, data(source) takes other examples");
        String name = String.valueOf(file.getFileName());
        NewRows rows = rows(model, file, privacy, rules);
        List<String> notCovered = new ArrayList<>();
        for (RowDependence dependence : rows.dependences) notCovered.add(notCovered(name, dependence, privacy));
        Samples all = samples(model, rows);
        Parts parts;
        if (test != null) parts = new Parts(all, samples(model, rows(model, test, Privacy.NONE, rules)), false);
        else {
            require(all.size() >= LEAST_ROWS, name + " needs at least " + LEAST_ROWS + " rows, got " + all.size());
            parts = privacy == Privacy.ENFORCED ? Parts.byContent(name, all, seed) : Parts.byPosition(all, seed, rules);
            if (privacy == Privacy.REPORTED) notCovered.add(splitByPosition("row"));
        }
        if (privacy == Privacy.REPORTED)
            notCovered.add(
                    "Epsilon does not cover the choice of rows that are skipped as units or totals, which depends on"
                            + " their places as in Grapevine 0.4.0; start a new study to have it covered.");
        return new SiteExamples(dataset(model, name, parts.train, parts.test), parts.summary(name, "row"), notCovered);
    }

    private static String notCovered(String name, RowDependence dependence, Privacy privacy) {
        require(
                privacy != Privacy.ENFORCED || !dependence.unusual(),
                name + " needs rows that are read independently of each other, since the plan promises privacy, got a"
                        + " file in which one row can decide " + dependence.what() + "; " + dependence.remedy());
        return SampleContents.printable("Epsilon does not cover " + dependence.what()
                + ", which one row of the site's file can decide for others; " + dependence.remedy() + ".");
    }

    private static String splitByPosition(String unit) {
        return "Epsilon does not cover the choice of the test " + unit
                + "s, which were drawn by position as in Grapevine" + " 0.4.0, so that adding or removing one " + unit
                + " moves many others; start a new study to have it covered.";
    }

    /** The examples for training and for testing, which are the {@code same} if none was held out. */
    private record Parts(Samples train, Samples test, boolean same) {

        static Parts byPosition(Samples all, long seed, ReaderRules rules) {
            List<int[]> parts = new HoldOut(all.features(), all.labels(), all.targets(), all.subjects(), rules.split())
                    .positions(all.size() / 5, seed);
            return new Parts(all.at(parts.get(1)), all.at(parts.get(0)), false);
        }

        /** An empty side stays empty, since filling it would let the other examples decide about one. */
        static Parts byContent(String name, Samples all, long seed) {
            List<int[]> parts = HoldOut.byContent(all.features(), all.width(), i -> label(all, i), seed);
            require(
                    parts.get(1).length > 0,
                    name + " needs an example to train on, got " + all.size()
                            + " that were all drawn for testing; add more, or give the test examples separately");
            if (parts.get(0).length == 0) return new Parts(all, all, true);
            return new Parts(all.at(parts.get(1)), all.at(parts.get(0)), false);
        }

        String summary(String name, String unit) {
            return name + ": " + train.size() + " " + unit + (train.size() == 1 ? "" : "s") + " to train on, and "
                    + (same ? "the same to test, since none was held out" : test.size() + " to test");
        }
    }

    private static double label(Samples samples, int position) {
        return samples.targetWidth() > 0 ? samples.targets()[position] : samples.labels()[position];
    }

    /**
     * Whether the training and the test examples are mostly the same. In a table with few distinct rows, different people
     * have equal rows, so only examples that occur once on their side count, unless both sides are equal.
     */
    public boolean testsOnTrainingExamples() {
        Map<List<Object>, Long> train = counts(data.train()), test = counts(data.test());
        long shared = test.keySet().stream()
                .filter(example -> test.get(example) == 1 && train.getOrDefault(example, 0L) == 1)
                .count();
        return train.equals(test)
                || 2 * shared > Math.min(data.train().size(), data.test().size());
    }

    private static Map<List<Object>, Long> counts(Samples samples) {
        int width = samples.width();
        return IntStream.range(0, samples.size())
                .mapToObj(i -> List.<Object>of(HoldOut.hash(samples.features(), width, i, 0), label(samples, i)))
                .collect(Collectors.groupingBy(example -> example, Collectors.counting()));
    }

    private static Dataset dataset(ModelDescription model, String name, Samples train, Samples tested) {
        InputEncoding input = model.input();
        if (!classes(model).isEmpty()) return new Dataset(name, input.shape(), classes(model), train, tested);
        Metadata scaled =
                Metadata.NONE.with(Metadata::targetScale).to(model.output().targetScale());
        return Change.of(Dataset.numeric(name, input.shape(), train, tested), Dataset::metadata)
                .to(scaled);
    }

    private static List<String> classes(ModelDescription model) {
        return model.output().kind() == OutputEncoding.Kind.TARGETS
                ? List.of()
                : model.output().classes();
    }

    private static NewRows rows(ModelDescription model, Path file, Privacy privacy, ReaderRules rules) {
        require(Files.isRegularFile(file), "data(file) needs a file, got " + file);
        return model.input()
                .rows("data(file)")
                .labelled(file, classes(model), privacy != Privacy.NONE, privacy == Privacy.ENFORCED, rules);
    }

    private static Samples samples(ModelDescription model, NewRows rows) {
        float[] features = model.input().scale(rows.features);

        if (!classes(model).isEmpty())
            return new Samples(
                    features,
                    Arrays.stream(rows.labels).mapToInt(label -> (int) label).toArray());
        float[] targets = new float[rows.labels.length];
        for (int k = 0; k < targets.length; k++)
            targets[k] = (float) model.output().targetScale().apply(rows.labels[k]);
        return Samples.numeric(features, targets, targets.length);
    }

    /** Examples that need no encoding, such as images, with their classes numbered as in the model. */
    public static SiteExamples of(ModelDescription model, Source source, Privacy privacy) {
        Dataset data = renumbered(model, source.load());
        Parts parts = new Parts(data.train(), data.test(), false);
        List<String> notCovered = new ArrayList<>();
        if (privacy != Privacy.NONE && !(source instanceof ImageFolder || source instanceof Npz))
            notCovered.add(
                    "Epsilon covers one training example as the site's source gives it, but not how the source"
                            + " reads its examples and holds some out; give an ImageFolder or an Npz to have that covered too.");
        OptionalLong seed = privacy == Privacy.NONE ? OptionalLong.empty() : seedOfOwnSplit(source);
        if (seed.isPresent() && privacy == Privacy.REPORTED) notCovered.add(splitByPosition("example"));
        else if (seed.isPresent())
            parts = Parts.byContent(data.name(), joined(data.train(), data.test()), seed.getAsLong());
        return new SiteExamples(data.with(parts.train, parts.test), parts.summary(data.name(), "example"), notCovered);
    }

    /** Empty unless this is a folder or a NumPy file without test examples of its own. */
    private static OptionalLong seedOfOwnSplit(Source source) {
        if (source instanceof ImageFolder images
                && FolderLayout.of(
                                images.folder(),
                                images.test(),
                                images.clients(),
                                true,
                                images.exactClasses() || images.rules().lenient())
                        .test()
                        .isEmpty()) return OptionalLong.of(images.seed());
        if (source instanceof Npz npz
                && new NpzFile(npz.file(), toldByLoad -> {})
                                .examples(npz.arrays(), false)
                                .size()
                        == 1) return OptionalLong.of(npz.seed());
        return OptionalLong.empty();
    }

    private static Samples joined(Samples first, Samples second) {
        FloatBuffer features = FloatBuffer.allocate(first.features().length + second.features().length);
        return new Samples(
                features.put(first.features()).put(second.features()).array(),
                IntStream.concat(Arrays.stream(first.labels()), Arrays.stream(second.labels()))
                        .toArray());
    }

    private static Dataset renumbered(ModelDescription model, Dataset data) {
        String needs = "data(source) needs ";
        InputEncoding input = model.input();
        require(input.table() == null, needs + "a plan for other data than tables; give the file to data(path)");
        require(
                input.kind() != InputEncoding.Kind.CUSTOM
                        && input.scales().isEmpty()
                        && data.metadata().featureScales().isEmpty()
                        && data.metadata().encoding() == null,
                needs + "examples that are not scaled by their own statistics, since these differ between sites");
        require(
                data.shape().equals(input.shape()),
                needs + "examples of the shape " + input.shape() + ", as in the plan, got " + data.shape());
        require(
                model.output().kind() == OutputEncoding.Kind.CLASSES
                        && !data.masked()
                        && data.train().targetWidth() == 0,
                needs + "a plan and data with one class for each example, got " + model.output());
        List<String> classes = model.output().classes();
        int[] numbers = data.classes().stream().mapToInt(classes::indexOf).toArray();
        for (int c = 0; c < numbers.length; c++)
            require(
                    numbers[c] >= 0,
                    needs + "the plan's classes, " + Quoted.of(classes.toString()) + ", got "
                            + Quoted.of(data.classes().get(c)));
        return new Dataset(
                data.name(), data.shape(), classes, numbered(data.train(), numbers), numbered(data.test(), numbers));
    }

    private static Samples numbered(Samples samples, int[] numbers) {
        return new Samples(
                samples.features(),
                Arrays.stream(samples.labels()).map(c -> numbers[c]).toArray());
    }
}
