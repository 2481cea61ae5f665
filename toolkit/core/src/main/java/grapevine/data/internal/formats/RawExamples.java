package grapevine.data.internal.formats;

import static grapevine.core.Records.require;

import grapevine.data.internal.io.Reading;
import grapevine.data.internal.sampling.Copies;
import grapevine.data.internal.sampling.Pools;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Examples as a file has them, before their labels become classes or targets.
 *
 * @param shape of one example
 * @param features one example after the other
 * @param numbers the labels, equally many per example; empty if they are words
 * @param words the labels; empty if they are numbers
 * @param clients the client of each example; empty if unknown
 * @param masks 0 or 1 for each pixel, instead of labels; empty if there are labels
 */
@SuppressWarnings("ArrayRecordComponent") // too large to box, and never compared
public record RawExamples(
        List<Integer> shape, float[] features, double[] numbers, List<String> words, int[] clients, byte[] masks) {
    private static final int TEST_SHARE = 5;

    /** Examples without masks. */
    public RawExamples(List<Integer> shape, float[] features, double[] numbers, List<String> words, int[] clients) {
        this(shape, features, numbers, words, clients, new byte[0]);
    }

    /** Refuses what cannot be in memory twice, as it is while it is split. */
    public static void requireMemory(String name, long examples, long width) {
        Reading.requireMemory(name, examples, width, Runtime.getRuntime().maxMemory() / 2);
    }

    static int width(List<Integer> shape) {
        return shape.stream().reduce(1, Math::multiplyExact);
    }

    /** The number of examples. */
    public int size() {
        return features.length / width(shape);
    }

    /**
     * The positions for training and those for testing: a random fifth of each group, with copies on one side.
     *
     * @param group of each position, such as its class or client
     */
    public List<int[]> split(String name, IntUnaryOperator group, long seed) {
        String why = "; a fifth of them is for testing";
        require(size() >= TEST_SHARE, name + " needs at least " + TEST_SHARE + " rows, got " + size() + why);
        Map<Integer, List<Integer>> groups = new TreeMap<>();
        for (int i : Pools.order(size(), new SplittableRandom(seed)))
            groups.computeIfAbsent(group.applyAsInt(i), first -> new ArrayList<>())
                    .add(i);
        IntStream.Builder train = IntStream.builder(), test = IntStream.builder();
        int width = width(shape);
        for (List<Integer> members : groups.values()) {
            List<int[]> parts = Copies.together(
                    Copies.ints(members), members.size() / TEST_SHARE, i -> FloatBuffer.wrap(features, i * width, width)
                            .slice());
            Arrays.stream(parts.get(0)).forEach(test);
            Arrays.stream(parts.get(1)).forEach(train);
        }
        int[] tested = test.build().toArray();
        require(
                tested.length > 0,
                name + " needs different rows, got "
                        + (groups.size() == 1 ? size() + " copies of one" : "one per class or client") + why);
        return List.of(train.build().toArray(), tested);
    }
}
