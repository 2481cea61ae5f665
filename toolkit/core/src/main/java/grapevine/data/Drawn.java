package grapevine.data;

import grapevine.base.Records;
import grapevine.data.io.Memory;
import java.util.List;

/** Synthetic data generated from a seed: nothing to download, the same numbers on every machine. */
public interface Drawn extends Source {
    /** Draws the data, which {@link #load} keeps in memory. */
    Dataset draw();

    @Override
    default Dataset load() {
        return Memory.recall(List.of(this), this::draw);
    }

    @Override
    default String licence() {
        return "Apache-2.0, that of Grapevine, which draws them";
    }

    /** Rejects empty sets and those that would fill the memory. */
    static void requireSizes(String name, int train, int test, int most) {
        Records.require(train >= 1, name + " needs train >= 1, got " + train);
        Records.require(test >= 1, name + " needs test >= 1, got " + test);
        int larger = Math.max(train, test);
        Records.require(larger <= most, name + " needs at most " + most + " examples, got " + larger);
    }
}
