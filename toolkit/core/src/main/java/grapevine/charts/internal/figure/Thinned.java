package grapevine.charts.internal.figure;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Leaves out elements of long lists, so that pages stay small and charts look the same. */
public final class Thinned {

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
        if (line.size() <= most) return line;
        Predicate<double[]> gap = point -> !Double.isFinite(point[1]);
        Comparator<double[]> height = Comparator.comparingDouble(point -> point[1]);
        Set<double[]> kept = new HashSet<>(List.of(line.get(0), line.get(line.size() - 1)));
        int length = 3 * line.size() / most + 1;
        for (int from = 0; from < line.size(); from += length) {
            List<double[]> stretch = line.subList(from, Math.min(line.size(), from + length));
            stretch.stream().filter(gap.negate()).min(height).ifPresent(kept::add);
            stretch.stream().filter(gap.negate()).max(height).ifPresent(kept::add);
            stretch.stream().filter(gap).findFirst().ifPresent(kept::add);
        }
        return line.stream().filter(kept::contains).toList();
    }
}
