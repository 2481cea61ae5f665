package grapevine.studies.internal.fewshot;

import static grapevine.base.Records.require;

import grapevine.base.ArrayMath;
import grapevine.data.Samples;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A few-shot task whose answers are known. Its classes are numbered from 0. */
public record Episode(Samples support, Samples queries) {

    /** Endless random tasks from the classes that have enough examples; no example is drawn twice for a task. */
    public static Stream<Episode> draw(Samples pool, int ways, int shots, int queries, long seed) {
        long each = (long) shots + queries;
        List<List<Integer>> classes = IntStream.range(0, pool.size())
                .boxed()
                .collect(Collectors.groupingBy(p -> pool.labels()[p], TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(members -> members.size() >= each)
                .toList();
        require(
                classes.size() >= ways,
                "accuracy(examples, ways, shots, tasks, seed) needs " + ways + " classes with at least " + each
                        + " examples, got " + classes.size() + "; take fewer ways or shots, or call queries(n)");
        SplittableRandom random = new SplittableRandom(seed);
        return Stream.generate(() -> {
            List<int[]> drawn = Arrays.stream(distinct(ways, classes.size(), random))
                    .mapToObj(classes::get)
                    .map(members -> Arrays.stream(distinct(each, members.size(), random))
                            .map(members::get)
                            .toArray())
                    .toList();
            return new Episode(part(pool, drawn, 0, shots), part(pool, drawn, shots, queries));
        });
    }

    private static int[] distinct(long count, int bound, SplittableRandom random) {
        return random.ints(0, bound).distinct().limit(count).toArray();
    }

    private static Samples part(Samples pool, List<int[]> drawn, int from, int each) {
        int size = drawn.size() * each;
        return pool.at(IntStream.range(0, size)
                        .map(k -> drawn.get(k / each)[from + k % each])
                        .toArray())
                .labelled(IntStream.range(0, size).map(k -> k / each).toArray());
    }

    /** The share of the queries whose largest assignment is to their class. */
    public double accuracy(double[][] assignments) {
        return IntStream.range(0, assignments.length)
                        .filter(p -> ArrayMath.argMax(assignments[p]) == queries.labels()[p])
                        .count()
                / (double) assignments.length;
    }
}
