package grapevine.data;

import grapevine.base.Quoted;
import grapevine.base.Records;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The data sets that have a name. */
public final class Sources {

    private static final Map<String, Source> BY_NAME = new TreeMap<>(Map.ofEntries(
            Map.entry("digits", new Digits()),
            Map.entry("digit-pairs", new DigitPairs()),
            Map.entry("polyps", new Polyps()),
            Map.entry("mnist", new Mnist()),
            Map.entry("fashion-mnist", new FashionMnist()),
            Map.entry("cifar-10", new Cifar10()),
            Map.entry("cifar-100", new Cifar100()),
            Map.entry("magic", new Magic()),
            Map.entry("mhealth", new MHealth()),
            Map.entry("banking77", new Banking77()),
            Map.entry("shakespeare", new Shakespeare()),
            Map.entry("spambase", new Spambase()),
            Map.entry("kvasir-seg", new KvasirSeg()),
            Map.entry("tiny-imagenet", new TinyImageNet()),
            Map.entry("showers", new Showers()),
            Map.entry("activities", new Activities()),
            Map.entry("blobs", new Points2d("blobs")),
            Map.entry("moons", new Points2d("moons")),
            Map.entry("rings", new Points2d("rings")),
            Map.entry("spirals", new Points2d("spirals")),
            Map.entry("sine", new Sine()),
            Map.entry("least-squares", new LeastSquares())));

    private Sources() {}

    /** The data set with this name, ignoring case. */
    public static Source named(String name) {
        Source source = name == null ? null : BY_NAME.get(name.toLowerCase(Locale.ROOT));
        Records.require(
                source != null,
                "a data set needs to be one of " + String.join(", ", names()) + ", got " + Quoted.of(name)
                        + "; for a table of your own use new Csv(file, label)");
        return source;
    }

    /** All names, in order. */
    public static List<String> names() {
        return List.copyOf(BY_NAME.keySet());
    }
}
