package grapevine.data.formats;

import grapevine.data.io.Reading;
import java.util.List;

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
}
