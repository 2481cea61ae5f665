package grapevine.data.sampling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/** The split in which all equal rows are in the same part. Data with many equal rows are split by {@link RandomSplit}. */
public final class Copies {

    private Copies() {}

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
