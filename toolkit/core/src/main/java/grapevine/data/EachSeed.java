package grapevine.data;

import grapevine.base.Records;
import grapevine.data.privacy.RowWise;

/**
 * Synthetic data that are drawn anew for each seed of an experiment, so that results vary from seed to seed as they
 * would from one data set to another. Otherwise, the seed changes only the split, the batches and the initial models.
 *
 * <pre>{@code
 *   Experiment.ring(8).data(new EachSeed(new Digits())).seed(1)
 * }</pre>
 *
 * @param source a source with a seed, which the experiment's seed replaces
 */
public record EachSeed(Source source) implements Source, RowWise {

    public EachSeed {
        Records.require("EachSeed(source)", source, "Source");
        if (!(source instanceof Record drawn) || !(Records.components(drawn).get("seed") instanceof Long))
            throw new IllegalArgumentException("EachSeed(source) needs a source with a seed, such as new Digits(), got "
                    + (source == null ? null : source.getClass().getSimpleName()));
    }

    @Override
    public String licence() {
        return source.licence();
    }

    @Override
    public Dataset load() {
        return source.load();
    }

    @Override
    public Source forSeed(long seed) {
        return (Source) Records.with((Record) source, "seed", seed);
    }

    @Override
    public Partition partition() {
        return source.partition();
    }
}
