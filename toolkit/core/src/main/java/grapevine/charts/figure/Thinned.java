package grapevine.charts.figure;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Leaves out elements of long lists, so that pages stay small and charts look the same. */
public final class Thinned {

    private static final int GROWTH = 100; // points before a stretch, for each point in it

    private Thinned() {}

    /** At most this many elements (>= 2), spread evenly; the first and the last are among them. */
    public static <T> List<T> evenly(List<T> all, int most) {
        if (all.size() <= most) return all;
        return IntStream.range(0, most)
                .mapToObj(i -> all.get((int) Math.round(i * (all.size() - 1.0) / (most - 1))))
                .toList();
    }

    /**
     * The outline of a line: its ends, and the lowest point, the highest point and the first gap of each stretch.
     *
     * @param line points (x, y), where y is not finite in a gap
     * @param most about how many points to keep
     */
    public static List<double[]> outline(List<double[]> line, int most) {
        return outline(line, most, point -> point[1], false);
    }

    /** The outline of any points. Its first stretches are short, since a logarithmic axis would spread them out. */
    public static <T> List<T> outline(List<T> line, int most, ToDoubleFunction<T> y) {
        return outline(line, most, y, true);
    }

    private static <T> List<T> outline(List<T> line, int most, ToDoubleFunction<T> y, boolean growing) {
        if (line.size() <= most) return line;
        Predicate<Integer> gap = k -> !Double.isFinite(y.applyAsDouble(line.get(k)));
        Comparator<Integer> height = Comparator.comparingDouble(k -> y.applyAsDouble(line.get(k)));
        Set<Integer> kept = new TreeSet<>(List.of(0, line.size() - 1));
        int longest = (int) (3L * line.size() / most + 1);
        for (int from = 0, to; from < line.size(); from = to) {
            to = Math.min(line.size(), from + (growing ? Math.min(longest, 1 + from / GROWTH) : longest));
            List<Integer> stretch = IntStream.range(from, to).boxed().toList();
            stretch.stream().filter(gap.negate()).min(height).ifPresent(kept::add);
            stretch.stream().filter(gap.negate()).max(height).ifPresent(kept::add);
            stretch.stream().filter(gap).findFirst().ifPresent(kept::add);
        }
        return kept.stream().map(line::get).toList();
    }
}
