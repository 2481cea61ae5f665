package grapevine.data;

/**
 * Where a data set comes from: a record of everything that is needed to load it again, which is saved with a run.
 */
public interface Source {

    /** Loads the data set, or returns it from memory. If files are missing, the error says where to get them. */
    Dataset load();

    /** The terms under which the data may be used, in a few words. */
    default String licence() {
        return "not known here; see where the data came from";
    }

    /** The source for an experiment with this seed: the same for all seeds, unless it is an {@link EachSeed}. */
    default Source forSeed(long seed) {
        return this;
    }

    /**
     * How the data are split unless the experiment says otherwise: by {@link ByClient} if they name their clients, and
     * otherwise at random. A source of your own is loaded to find that out, unless it overrides this method.
     */
    default Partition partition() {
        return DefaultPartition.of(this);
    }
}
