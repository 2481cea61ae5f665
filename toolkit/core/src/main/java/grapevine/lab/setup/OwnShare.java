package grapevine.lab.setup;

import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.data.Dataset;
import grapevine.data.Partition;
import grapevine.data.Samples;
import grapevine.data.privacy.RowWise;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The partition inside a real peer. Its client has all examples but the last. The others have as many copies of that one as
 * they have examples, so that their sizes are right; nobody learns from them.
 *
 * @param planned whether the client, too, goes by its number in {@code sizes}, since its real one is private
 */
@Persistent(value = "the folder of peers on this machine, while they run", name = "grapevine.OwnShare")
public record OwnShare(int client, List<Integer> sizes, @Added("false") boolean planned) implements Partition, RowWise {

    public OwnShare(int client, List<Integer> sizes) {
        this(client, sizes, false);
    }

    /** The data of a peer with these examples, at least one. */
    public static Dataset data(Dataset like, Samples train, int[] own, Samples test) {
        int[] positions = Arrays.copyOf(own, own.length + 1);
        positions[own.length] = own[0];
        return like.with(train.at(positions), test);
    }

    @Override
    public int[] groups(Dataset dataset) {
        return new int[dataset.train().size()];
    }

    @Override
    public int dealt(int clients, int examples) {
        return Math.max(clients, examples);
    }

    @Override
    public List<int[]> split(int[] labels, int[] equal, RandomGenerator random) {
        int last = labels.length - 1;
        return IntStream.range(0, sizes.size())
                .mapToObj(i -> i == client
                        ? IntStream.range(0, last).toArray()
                        : IntStream.generate(() -> last).limit(sizes.get(i)).toArray())
                .toList();
    }
}
