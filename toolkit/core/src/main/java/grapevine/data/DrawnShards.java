package grapevine.data;

import grapevine.base.ArrayMath;
import grapevine.base.Records;
import grapevine.data.sampling.Pools;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Sorts another source's training examples by class, cuts them into equal parts (shards), and keeps only some of these,
 * drawn at random. So classes may be missing altogether; all test examples stay. {@link Shards} then deals the shards
 * to clients.
 *
 * <pre>{@code
 *   Experiment.ring(10).data(new EachSeed(new DrawnShards(new Mnist(), 20, 300, 0))).shards(2)
 * }</pre>
 *
 * @param source the examples
 * @param drawn the number of shards that are drawn at random, >= 1
 * @param shards the number of all shards, >= drawn
 * @param seed of the draw
 */
public record DrawnShards(Source source, int drawn, int shards, long seed) implements Derived {

    public DrawnShards {
        Records.require(source != null, "DrawnShards(source, drawn, shards, seed) needs a source, got null");
        Records.require(
                drawn >= 1 && drawn <= shards,
                "DrawnShards(source, drawn, shards, seed) needs 1 <= drawn <= shards, got " + drawn + " and " + shards);
    }

    @Override
    public Dataset change(Dataset all) {
        int[] labels = all.train().labels();
        Records.require(
                shards <= labels.length,
                "DrawnShards(source, drawn, shards, seed) needs an example for each shard, got " + shards
                        + " shards for the " + labels.length + " training examples of " + all.name());
        int[] sorted = ArrayMath.sortedBy(IntStream.range(0, labels.length), k -> labels[k]);
        int[] kept = Arrays.stream(Pools.order(shards, new SplittableRandom(seed)), 0, drawn)
                .flatMap(shard -> Arrays.stream(sorted, start(shard, sorted.length), start(shard + 1, sorted.length)))
                .sorted()
                .toArray();
        return all.keeping(kept, all.test());
    }

    private int start(int shard, int examples) {
        return (int) ((long) examples * shard / shards);
    }
}
