package grapevine.data;

import grapevine.base.Records;
import grapevine.data.sampling.Pools;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * A random subset of another source's training examples, with all its test examples.
 *
 * @param source the examples
 * @param examples the number of training examples, >= 1
 * @param seed of the draw
 */
public record Few(Source source, int examples, long seed) implements Derived {

    public Few {
        Records.require(source != null, "Few(source, examples, seed) needs a source, got null");
        Records.require(examples >= 1, "Few(source, examples, seed) needs examples >= 1, got " + examples);
    }

    @Override
    public Dataset change(Dataset all) {
        Records.require(
                examples <= all.train().size(),
                "Few(source, examples, seed) needs examples <= " + all.train().size() + ", which is all of "
                        + all.name() + ", got " + examples);
        int[] drawn = Arrays.copyOf(Pools.order(all.train().size(), new SplittableRandom(seed)), examples);
        return all.keeping(drawn, all.test());
    }
}
