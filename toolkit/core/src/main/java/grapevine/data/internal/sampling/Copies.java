package grapevine.data.internal.sampling;

import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/**
 * The split of releases up to 0.7.0, in which all equal rows are in the same part. It serves their saved runs, and
 * hold-outs with hardly any equal rows; other data are split by {@link RandomSplit}.
 */
public final class Copies {

    private Copies() {}

    /**
     * Splits an order into its first rows, about as many as wanted, and the others.
     *
     * @param row the numbers of a row
     * @return an empty first part if all rows are copies of one
     */
    public static List<int[]> together(int[] order, int wanted, IntFunction<FloatBuffer> row) {
        Map<FloatBuffer, Integer> seen = new TreeMap<>();
        return together(order, i -> seen.computeIfAbsent(row.apply(i), first -> i), i -> 0, new int[] {wanted});
    }

    /**
     * Splits the rows of several sites. A group of equal rows has to fit at the site of its earliest row.
     *
     * @param kind the same number for equal rows
     */
    public static List<int[]> together(int[] order, IntUnaryOperator kind, IntUnaryOperator site, int[] wanted) {
        Map<Integer, List<Integer>> groups = new LinkedHashMap<>();
        for (int i : order)
            groups.computeIfAbsent(kind.applyAsInt(i), first -> new ArrayList<>())
                    .add(i);
        int[] room = wanted.clone();
        List<Integer> first = new ArrayList<>(), others = new ArrayList<>();
        for (List<Integer> same : groups.values()) {
            int at = site.applyAsInt(same.get(0));
            boolean fits = same.size() <= room[at];
            if (fits) room[at] -= same.size();
            (fits ? first : others).addAll(same);
        }
        if (first.isEmpty() && groups.size() > 1) {
            first = groups.values().stream()
                    .min(Comparator.comparingInt(List::size))
                    .orElseThrow();
            others.removeAll(new HashSet<>(first));
        }
        return List.of(ints(first), ints(others));
    }

    public static int[] ints(List<Integer> values) {
        return values.stream().mapToInt(value -> value).toArray();
    }
}
