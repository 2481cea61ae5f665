package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.data.labels.LabelSpace;
import grapevine.data.sampling.Bins;
import grapevine.data.tables.Labels;
import grapevine.data.tables.Metadata;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives examples with several labels, tokens or a mask one class each, by which partitions split them. */
final class LabelGroups {
    private LabelGroups() {}

    /** The class of an example is its rarest label, or a range of these if there are too many. */
    @SuppressWarnings("ReferenceEquality")
    static Dataset byRarestLabel(String name, List<Integer> shape, LabelSpace space, Samples train, Samples test) {
        int none = space.names().size();
        int[] counts = new int[none];
        for (int i = 0; i < train.size(); i++) labels(space, train, i).forEach(label -> counts[label]++);
        int[] training = rarest(space, train, counts), testing = rarest(space, test, counts);
        for (int[] part : List.of(training, testing))
            require(
                    Arrays.stream(part).anyMatch(label -> label != none),
                    name + " needs labels for " + (part == training ? "training" : "testing") + ", got only "
                            + (space.kind() == LabelSpace.Kind.PER_TOKEN ? "padding" : "zeros"));
        List<String> names =
                Stream.concat(space.names().stream(), Stream.of("(no label)")).toList();
        if (none > Labels.MAX_CLASSES) {
            Bins ranges = Bins.quantiles(10, numbers(training));
            names = ranges.names();
            training = ranges.labels(numbers(training));
            testing = ranges.labels(numbers(testing));
        }
        return grouped(name, shape, names, train.labelled(training), test.labelled(testing), space);
    }

    private static double[] numbers(int[] labels) {
        return Arrays.stream(labels).asDoubleStream().toArray();
    }

    private static IntStream labels(LabelSpace space, Samples samples, int example) {
        int width = samples.targetWidth(), from = example * width;
        IntStream columns = IntStream.range(0, width);
        return space.kind() == LabelSpace.Kind.MULTI_LABEL
                ? columns.filter(k -> samples.targets()[from + k] == 1)
                : columns.map(k -> (int) samples.targets()[from + k]).filter(label -> label >= 0);
    }

    private static int[] rarest(LabelSpace space, Samples samples, int[] counts) {
        return IntStream.range(0, samples.size())
                .map(i -> labels(space, samples, i)
                        .reduce((best, label) -> counts[label] < counts[best] ? label : best)
                        .orElse(counts.length))
                .toArray();
    }

    /** The class of an image is the size of its object: a third of the objects each, beside the empty masks. */
    static Dataset byMaskSize(String name, List<Integer> shape, Samples train, Samples test) {
        double[] objects =
                Arrays.stream(train.coverage()).filter(share -> share > 0).toArray();
        require(objects.length > 0, name + " needs a training mask that marks an object, got only empty ones");
        Bins sizes = Bins.quantiles(Bins.SIZES.size(), objects);
        List<String> names = new ArrayList<>(Bins.SIZES);
        names.add("empty");
        return grouped(name, shape, names, sized(train, sizes), sized(test, sizes), null);
    }

    private static Samples sized(Samples samples, Bins sizes) {
        return samples.labelled(Arrays.stream(samples.coverage())
                .mapToInt(share -> share == 0 ? Bins.SIZES.size() : sizes.labels(share)[0])
                .toArray());
    }

    /** Keeps the classes that have examples, and one more if these are fewer than the two that a data set needs. */
    private static Dataset grouped(
            String name, List<Integer> shape, List<String> names, Samples train, Samples test, LabelSpace space) {
        int[] kept = IntStream.concat(Arrays.stream(train.labels()), Arrays.stream(test.labels()))
                .distinct()
                .sorted()
                .toArray();
        int[] classes = kept.length > 1 ? kept : new int[] {0, Math.max(1, kept[0])};
        return new Dataset(
                name,
                shape,
                Arrays.stream(classes).mapToObj(names::get).toList(),
                renumbered(train, classes),
                renumbered(test, classes),
                Metadata.NONE.with(Metadata::labelSpace).to(space));
    }

    private static Samples renumbered(Samples samples, int[] classes) {
        return samples.labelled(Arrays.stream(samples.labels())
                .map(label -> Arrays.binarySearch(classes, label))
                .toArray());
    }
}
