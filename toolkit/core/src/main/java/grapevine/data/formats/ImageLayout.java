package grapevine.data.formats;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Brings examples that are stored as (height, width) or (height, width, channels) to (channels, height, width). */
public final class ImageLayout {
    private static final Set<Integer> CHANNELS = Set.of(1, 3, 4);

    private ImageLayout() {}

    /** Whether examples of this shape are read as (height, width, channels). */
    public static boolean channelsLast(List<Integer> stored) {
        return stored.size() == 3 && CHANNELS.contains(stored.get(2)) && stored.get(0) != 1 && stored.get(0) != 3;
    }

    /** The shape that models get. */
    static List<Integer> shape(List<Integer> stored) {
        if (stored.isEmpty()) return List.of(1);
        if (stored.size() == 2) return List.of(1, stored.get(0), stored.get(1));
        return channelsLast(stored) ? List.of(stored.get(2), stored.get(0), stored.get(1)) : stored;
    }

    /** Reorders the features of all examples in place, and tells if their shape changes. */
    static void arrange(List<Integer> stored, float[] features, Consumer<String> notes) {
        if (stored.size() >= 2 && !shape(stored).equals(stored))
            notes.accept("examples of shape " + stored + " are read as images " + shape(stored)
                    + ", channels first, unless the model takes the file's axes");
        if (!channelsLast(stored)) return;
        int width = RawExamples.width(stored), channels = stored.get(2), plane = width / channels;
        for (int start = 0; start < features.length; start += width) {
            float[] example = Arrays.copyOfRange(features, start, start + width);
            for (int k = 0; k < width; k++) features[start + k % channels * plane + k / channels] = example[k];
        }
    }
}
