package grapevine.data;

import grapevine.base.Records;
import grapevine.data.privacy.RowWise;
import grapevine.data.sampling.Pools;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Every client has its own people: all examples of a person go to one client, and the people are divided as evenly as
 * possible. This is the natural skew if clients are devices that people wear.
 *
 * <p>People are assigned at random. If they do not divide evenly, the first clients have one more. All examples are
 * used, so the people determine the client sizes, and {@link Imbalance} is rejected. Needs data that name the person of
 * each example, such as {@link MHealth}, {@link Activities}, or your own with {@link Samples#of}.
 */
public record BySubject() implements Partition, RowWise {

    /** The people, numbered from 0. */
    @Override
    public int[] groups(Dataset dataset) {
        int[] subjects = dataset.train().subjects();
        Records.require(
                subjects.length != 0,
                "BySubject() needs data that name the person of each example, got " + dataset.name()
                        + "; use data(\"activities\") or data(\"mhealth\"), or partition(new Iid())");
        int[] people = distinct(subjects);
        return Arrays.stream(subjects)
                .map(person -> Arrays.binarySearch(people, person))
                .toArray();
    }

    @Override
    public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
        Pools.check("BySubject()", labels, sizes);
        int[] people = distinct(labels);
        check(people.length, sizes);
        int[] order = Pools.order(people.length, random), client = new int[Pools.classes(labels)];
        for (int p = 0; p < order.length; p++) client[people[order[p]]] = p % sizes.length;
        return IntStream.range(0, sizes.length)
                .mapToObj(i -> IntStream.range(0, labels.length)
                        .filter(example -> client[labels[example]] == i)
                        .toArray())
                .toList();
    }

    private static int[] distinct(int... values) {
        return Arrays.stream(values).distinct().sorted().toArray();
    }

    private static void check(int people, int... sizes) {
        Records.require(
                sizes.length <= people,
                "BySubject() needs a person for every client, got " + people + " people for " + sizes.length
                        + " clients; use at most " + people + " clients");
        Records.require(
                Arrays.stream(sizes).max().orElseThrow()
                                - Arrays.stream(sizes).min().orElseThrow()
                        <= 1,
                "BySubject() needs clients of equal sizes, got " + Arrays.toString(sizes)
                        + "; people come whole, so leave imbalance(beta) out");
    }
}
