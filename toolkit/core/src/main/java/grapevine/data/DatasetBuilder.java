package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.core.gradients.Exposure;
import grapevine.data.formats.FileTree;
import grapevine.data.formats.RawExamples;
import grapevine.data.labels.LabelRows;
import grapevine.data.labels.LabelSpace;
import grapevine.data.labels.LabelSpace.Kind;
import grapevine.data.privacy.NoisyStatistics;
import grapevine.data.privacy.RowHashes;
import grapevine.data.tables.ColumnEncoding;
import grapevine.data.tables.Labels;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.Scaling;
import grapevine.data.tables.SourceInputs;
import grapevine.data.tables.loading.ReaderRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes a data set of the examples that a reader found: labels become classes or targets, and a fifth is split off. */
final class DatasetBuilder {
    private static final float LARGE = 128; // above ASCII codes; the usual learning rates fail on such features
    private static final int LEAST_ROWS = 5;

    private final String source, name;
    private final Target target;
    private final long seed;
    private final ReaderRules rules;
    private final Optional<ColumnEncoding> savedLabel;
    private final Set<String> notes = new LinkedHashSet<>();
    private List<String> classNames = List.of();
    private List<int[]> drawn = List.of(new int[0], new int[0]);
    private boolean stratified;
    private boolean perToken;

    DatasetBuilder(Source source, String name, Target target, long seed, ReaderRules rules) {
        this.source = source.getClass().getSimpleName();
        this.rules = rules;
        savedLabel = rules.savedWith(seed).map(SourceInputs::label);
        this.name = name;
        this.target = target;
        this.seed = seed;
    }

    void note(String line) {
        notes.add(line);
    }

    /** Names the labels 0, 1, ... */
    void nameClasses(List<String> names) {
        classNames = names;
    }

    /** For image files: splits each class of each client by itself, and takes equal examples for copies. */
    void stratify() {
        stratified = true;
    }

    /** Reads a row of labels as a class for each token of its example. */
    void perToken() {
        perToken = true;
    }

    /** The data set of training and test examples, or of one part that is split. */
    Dataset build(List<RawExamples> given) {
        RawExamples train = given.get(0), test = given.get(given.size() - 1);
        require(
                train.shape().equals(test.shape()),
                name + " needs test examples of the shape " + train.shape() + ", got " + test.shape());
        require(
                columns(train) == columns(test) && (train.masks().length == 0) == (test.masks().length == 0),
                name + " needs test labels like the training labels, got another type or shape");
        if (!perToken) noteLargeFeatures(train.features());
        Dataset data = (train.masks().length > 0 ? segmentation(given) : labelled(given)).notes(List.copyOf(notes));
        ColumnEncoding label = data.numeric()
                ? ColumnEncoding.ofFloats("label")
                : ColumnEncoding.ofWords("label", data.classes(), true);
        if (rules.privacy() != null) data = data.knowing(Metadata::hashes).to(data.hashes());
        return data.splitBy(SourceInputs.byPosition(source, train.size(), seed, drawn, label));
    }

    private void noteLargeFeatures(float[] features) {
        if (IntStream.range(0, features.length).noneMatch(k -> Math.abs(features[k]) > LARGE)) return;
        boolean tokens = IntStream.range(0, features.length)
                .allMatch(k -> features[k] >= 0 && features[k] == Math.rint(features[k]));
        note("features are used as they are, and some are large; new Standardised(source) scales them"
                + (tokens ? ", unless they are numbers of tokens for an embedding" : ""));
    }

    private Dataset labelled(List<RawExamples> given) {
        LabelRows rows = new LabelRows(given.stream().map(RawExamples::numbers).toList(), columns(given.get(0)));
        boolean several = target != Target.NUMBER && rows.columns() > 1;
        if (several && !rows.oneHot()) return severalLabels(given, rows);
        if (several) note("labels are read as one-hot classes; target(Target.NUMBER) predicts the numbers");
        List<RawExamples> parts =
                several ? given.stream().map(DatasetBuilder::fromOneHot).toList() : given;
        return isNumeric(parts.get(0), several || !classNames.isEmpty()) ? regression(parts) : classification(parts);
    }

    private Dataset severalLabels(List<RawExamples> parts, LabelRows rows) {
        if (!perToken && !rows.binary())
            throw new IllegalArgumentException(name + " needs one class per example, 0 or 1 for each of several labels,"
                    + " or a class per token, got " + rows.columns() + " other numbers; " + rows.remedy());
        LabelSpace space = rows.space(perToken ? Kind.PER_TOKEN : Kind.MULTI_LABEL, name, classNames);
        note("each row of labels is read as " + (perToken ? "a class per token" : "several labels, 0 or 1 each")
                + (perToken ? "" : "; target(Target.NUMBER) predicts the numbers"));
        if (perToken) rows.notePadding(this::note);
        List<Samples> both =
                split(parts, part -> Samples.numeric(part.features(), LabelRows.targets(part.numbers()), part.size()));
        return LabelGroups.byRarestLabel(name, parts.get(0).shape(), space, both.get(0), both.get(1));
    }

    private Dataset segmentation(List<RawExamples> parts) {
        require(
                target != Target.NUMBER,
                name + " needs a row of numbers per example for target(Target.NUMBER), got masks; leave it out");
        List<Samples> both = split(parts, part -> new Samples(part.features(), new int[part.size()], part.masks()));
        return LabelGroups.byMaskSize(name, parts.get(0).shape(), both.get(0), both.get(1));
    }

    private static int columns(RawExamples part) {
        return part.numbers().length / part.size();
    }

    private static int[] nonZero(RawExamples part) {
        return IntStream.range(0, part.numbers().length)
                .filter(k -> part.numbers()[k] != 0)
                .toArray();
    }

    private static RawExamples fromOneHot(RawExamples part) {
        int columns = columns(part);
        double[] labels =
                Arrays.stream(nonZero(part)).mapToDouble(k -> k % columns).toArray();
        return new RawExamples(part.shape(), part.features(), labels, List.of(), part.clients());
    }

    private boolean isNumeric(RawExamples train, boolean knownClasses) {
        if (savedLabel.isPresent()) return savedLabel.get().words().isEmpty();
        if (target == Target.NUMBER) {
            require(columns(train) > 0, name + " needs numbers as labels for target(Target.NUMBER), got strings");
            return true;
        }
        if (target == Target.CLASSES || knownClasses || columns(train) == 0 || !Labels.areMeasurements(train.numbers()))
            return false;
        boolean few = Arrays.stream(train.numbers())
                        .distinct()
                        .limit(Labels.MAX_CLASSES + 1)
                        .count()
                <= Labels.MAX_CLASSES;
        note("the labels look like measurements, so the task is regression"
                + (few ? "; target(Target.CLASSES) makes them classes" : ""));
        return true;
    }

    private Dataset regression(List<RawExamples> parts) {
        List<Samples> both = split(parts, part -> {
            float[] targets = new float[part.numbers().length];
            for (int k = 0; k < targets.length; k++) targets[k] = (float) part.numbers()[k];
            return Samples.numeric(part.features(), targets, part.size());
        });
        Dataset data = Dataset.numeric(name, parts.get(0).shape(), both.get(0), both.get(1));
        Samples train = data.train();
        if (train.targetWidth() != 1) return data;
        if (rules.privacy() == null) return data.standardisedTargets();
        var statistics = new NoisyStatistics(rules.privacy(), train.size(), train.subjects(), 1, 0);
        return data.scaledTargets(Scaling.fit(train.firstTargets(), statistics))
                .knowing(Metadata::exposure)
                .to(statistics.paidBy(Exposure.ONE_EXAMPLE));
    }

    private Dataset classification(List<RawExamples> parts) {
        List<String> found = classes(parts);
        List<String> classes = savedLabel
                .map(ColumnEncoding::words)
                .filter(saved -> saved.containsAll(found))
                .orElse(found);
        require(
                classes.size() <= Labels.MAX_CLASSES,
                name + " needs at most " + Labels.MAX_CLASSES + " classes, got " + classes.size());
        Map<String, Integer> numbers = new HashMap<>();
        for (String label : classes)
            require(
                    numbers.put(label, numbers.size()) == null,
                    name + " needs different classes, got " + Quoted.of(label) + " twice");
        List<Samples> both = split(
                parts,
                part -> new Samples(
                        part.features(), labels(part).mapToInt(numbers::get).toArray()));
        Dataset data = new Dataset(name, parts.get(0).shape(), classes, both.get(0), both.get(1));
        List<String> untrained = untrained(data);
        if (!untrained.isEmpty()) note("classes without training examples: " + Quoted.of(String.join(", ", untrained)));
        return data;
    }

    /** The classes without training examples. */
    static List<String> untrained(Dataset data) {
        BitSet trained = new BitSet();
        Arrays.stream(data.train().labels()).forEach(trained::set);
        return IntStream.range(0, data.classes().size())
                .filter(c -> !trained.get(c))
                .mapToObj(data.classes()::get)
                .toList();
    }

    /** Refuses test examples of a class that the training file or folder lacks. */
    static void requireTrained(Dataset data, Path test) {
        List<String> unknown = untrained(data);
        if (unknown.isEmpty()) return;
        String known = data.classes().stream()
                .filter(label -> !unknown.contains(label))
                .collect(Collectors.joining(" "));
        throw new IllegalArgumentException(FileTree.name(test) + " needs the labels of the training "
                + (Files.isDirectory(test) ? "folder, " : "file, ") + Quoted.of(known) + ", got " + unknown.get(0));
    }

    private List<String> classes(List<RawExamples> parts) {
        if (columns(parts.get(0)) == 0)
            return parts.stream().flatMap(this::labels).distinct().sorted().toList();
        if (!classNames.isEmpty()) return classNames;
        return parts.stream()
                .flatMapToDouble(part -> Arrays.stream(part.numbers()))
                .distinct()
                .sorted()
                .mapToObj(this::className)
                .distinct()
                .toList();
    }

    private Stream<String> labels(RawExamples part) {
        return columns(part) == 0
                ? part.words().stream()
                : Arrays.stream(part.numbers()).mapToObj(this::className);
    }

    private String className(double label) {
        boolean whole = label == (double) (long) label;
        String text = whole ? Long.toString((long) label) : Double.toString(label);
        if (classNames.isEmpty()) return text;
        if (whole && label >= 0 && label < classNames.size()) return classNames.get((int) label);
        throw new IllegalArgumentException(name + " needs labels in 0 .. " + (classNames.size() - 1)
                + " for its names of classes, got " + text + "; arrays(x, y) leaves the names out");
    }

    private List<Samples> split(List<RawExamples> parts, Function<RawExamples, Samples> convert) {
        List<Samples> samples = parts.stream()
                .map(part -> convert.apply(part).of(part.clients()))
                .toList();
        if (samples.size() == 2) return samples;
        Samples all = samples.get(0);
        IntUnaryOperator client = i -> all.subjects().length == 0 ? 0 : all.subjects()[i];
        IntUnaryOperator group = stratified ? i -> client.applyAsInt(i) * Labels.MAX_CLASSES + all.labels()[i] : client;
        String why = "; a fifth of them is for testing";
        require(all.size() >= LEAST_ROWS, name + " needs at least " + LEAST_ROWS + " rows, got " + all.size() + why);
        drawn = rules.positions(
                all.size(),
                seed,
                () -> rules.privacy() != null
                        ? RowHashes.split(name, all.holdOut(rules).hashes(List.of()), seed)
                        : all.holdOut(rules).fifth(group, stratified, seed, this::note));
        if (drawn.get(0).length > 0) return List.of(all.at(drawn.get(1)), all.at(drawn.get(0)));
        boolean one = IntStream.range(0, all.size()).map(group).distinct().count() == 1;
        throw new IllegalArgumentException(name + " needs different rows, got "
                + (one ? all.size() + " copies of one" : "one per class or client") + why);
    }
}
