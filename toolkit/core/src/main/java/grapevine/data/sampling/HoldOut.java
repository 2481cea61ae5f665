package grapevine.data.sampling;

import grapevine.data.io.Memory;
import grapevine.data.io.OriginalTexts;
import grapevine.data.privacy.RowHashes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws the examples that are held out of training. A record that was entered several times stays on one side. */
public final class HoldOut {
    private static final int ONE_IN = 5;
    private final float[] features, targets;
    private final int[] labels, subjects;
    private final int size, width;
    private final SplitRule rule;

    /** Draws from the examples that have these arrays of {@code Samples}, by a rule or, if it is null, as usual. */
    public HoldOut(float[] features, int[] labels, float[] targets, int[] subjects, SplitRule rule) {
        this.rule = rule;
        this.features = features;
        this.labels = labels;
        this.targets = targets;
        this.subjects = subjects;
        size = labels.length;
        width = features.length / size;
    }

    /** The positions of about {@code held} examples, and those of the others; the first are empty if all are equal. */
    public List<int[]> positions(int held, long seed) {
        int[] order = Pools.order(size, new SplittableRandom(seed));
        int[] equal = equal();
        if (rule != null) return rule.draw(order, equal, new int[size], new int[] {held});
        if (Duplicates.count(equal) == 1) return List.of(new int[0], order);
        if (areFew(equal)) return Copies.together(order, i -> equal[i], i -> 0, new int[] {held});
        return RandomSplit.of(order, records(equal), new int[size], new int[] {held});
    }

    /**
     * The positions for testing and for training: a fifth of each group, and at least one of two. The first are empty if
     * no group has different examples.
     *
     * @param group of each position, such as its class or client
     * @param images whether equal examples are copies for certain
     * @param notes is told what was assumed of frequent examples
     */
    public List<int[]> fifth(IntUnaryOperator group, boolean images, long seed, Consumer<String> notes) {
        Map<Integer, List<Integer>> groups = new TreeMap<>();
        int[] order = Pools.order(size, new SplittableRandom(seed));
        for (int i : order)
            groups.computeIfAbsent(group.applyAsInt(i), first -> new ArrayList<>())
                    .add(i);
        List<int[]> members = groups.values().stream().map(Copies::ints).toList();
        if (rule != null) return rule.drawFifths(members, equal());
        int[] equal = equal(), strata = new int[size], wanted = new int[members.size()];
        for (int k = 0; k < wanted.length; k++) {
            int[] some = members.get(k);
            for (int i : some) strata[i] = k;
            boolean differ = Arrays.stream(some).anyMatch(i -> equal[i] != equal[some[0]]);
            wanted[k] = Math.max(differ ? 1 : 0, some.length / ONE_IN);
        }
        if (Duplicates.count(equal) == 1 || Arrays.stream(wanted).sum() == 0) return List.of(new int[0], order);
        int[] records = images ? equal : records(equal);
        RandomSplit.describe(records, "give test examples of their own", notes);
        return RandomSplit.of(joined(members.stream()), records, strata, wanted);
    }

    /** Whether so many examples are equal that {@link #positions} keeps only the copies of a record together. */
    public boolean hasManyEqualExamples() {
        return !areFew(equal());
    }

    /**
     * Whether there are at most sqrt(n) equal pairs, as among the showers of MAGIC. How they are drawn then moves a
     * score by about its sampling error at worst, so all equal examples stay together, as in the runs that were tuned on them.
     */
    private boolean areFew(int[] equal) {
        int[] seen = new int[size];
        long pairs = 0;
        for (int first : equal) pairs += seen[first]++;
        return pairs <= Math.sqrt(size);
    }

    private static int[] joined(Stream<int[]> parts) {
        return parts.flatMapToInt(Arrays::stream).toArray();
    }

    private double value(int example, int feature) {
        return features[example * width + feature];
    }

    private int[] equal() {
        return Duplicates.equalRows(size, width, this::value);
    }

    private int[] records(int[] equal) {
        int[] sites = new int[size];
        Map<Integer, Integer> numbers = new HashMap<>();
        for (int i = 0; i < subjects.length; i++)
            sites[i] = numbers.computeIfAbsent(subjects[i], first -> numbers.size());
        IntToDoubleFunction label =
                i -> targets.length == 0 ? labels[i] : (double) (hash(targets, targets.length / size, i, 0) >> 11);
        return Duplicates.records(equal, width, this::value, label, sites, List.of());
    }

    /**
     * The positions of about a fifth of the examples, and those of the others; either may be empty. Each is drawn by
     * its {@link RowHashes hash}.
     *
     * @param label the class or the target at a position
     */
    public static List<int[]> byContent(float[] features, int width, IntToDoubleFunction label, long seed) {
        List<Long> hashes = RowHashes.of(
                features.length / width,
                i -> hash(features, width, i, seed),
                i -> Double.doubleToLongBits(label.applyAsDouble(i)));
        IntStream.Builder held = IntStream.builder(), others = IntStream.builder();
        for (int i = 0; i < hashes.size(); i++) (Math.floorMod(hashes.get(i), ONE_IN) == 0 ? held : others).add(i);
        return List.of(held.build().toArray(), others.build().toArray());
    }

    /**
     * The {@link RowHashes} of the examples. Those of texts do not depend on how their features were rounded.
     *
     * @param known those of the examples as they were read, if there are as many
     */
    public List<Long> hashes(List<Long> known) {
        if (known.size() == size) return known;
        List<String> texts = OriginalTexts.of(features);
        return Memory.recall(
                labels,
                List.of(RowHashes.class, features, subjects),
                () -> RowHashes.of(
                        size,
                        i -> texts.isEmpty() ? hash(features, width, i, 0) : RowHashes.of(texts.get(i)),
                        i -> RowHashes.mix(
                                targets.length == 0
                                        ? RowHashes.mix(0, labels[i])
                                        : hash(targets, targets.length / size, i, 0),
                                subjects.length == 0 ? 0 : subjects[i])));
    }

    /** A hash of one example's features, long enough to tell it from all others. */
    public static long hash(float[] features, int width, int example, long seed) {
        long hash = RowHashes.mix(0, seed);
        for (int k = 0; k < width; k++) hash = RowHashes.mix(hash, Float.floatToIntBits(features[example * width + k]));
        return hash;
    }
}
