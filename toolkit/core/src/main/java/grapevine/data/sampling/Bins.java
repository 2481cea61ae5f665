package grapevine.data.sampling;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Ranges of a number, which serve as classes for examples with masks or targets, so that these can be split among
 * clients by class too.
 *
 * @param bounds between neighbouring ranges, ascending; a number on a bound belongs to the upper range
 */
public record Bins(double... bounds) {
    /** Names for three ranges of an object's size. */
    public static final List<String> SIZES = List.of("small", "medium", "large");

    /** Ranges with equally many of these values, as far as equal values allow. */
    public static Bins quantiles(int bins, double... values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return new Bins(IntStream.range(1, bins)
                .mapToDouble(k -> sorted[(int) ((long) k * sorted.length / bins)])
                .distinct()
                .toArray());
    }

    /** The range of each value, from 0. */
    public int[] labels(double... values) {
        return Arrays.stream(values)
                .mapToInt(value -> (int)
                        Arrays.stream(bounds).filter(bound -> bound <= value).count())
                .toArray();
    }

    /** Such as {@code below -0.951} and {@code from -0.951}, with enough digits to differ. */
    public List<String> names() {
        for (int digits = 3; ; digits++) {
            String format = "%." + digits + "g";
            List<String> names = IntStream.rangeClosed(0, bounds.length)
                    .mapToObj(k -> (k == 0 ? "below " : "from ")
                            + String.format(Locale.ROOT, format, bounds[Math.max(0, k - 1)]))
                    .toList();
            if (names.stream().distinct().count() > bounds.length) return names;
        }
    }
}
