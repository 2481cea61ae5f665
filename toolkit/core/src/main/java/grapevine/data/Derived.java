package grapevine.data;

import grapevine.base.Records;
import grapevine.data.io.Memory;
import java.util.List;

/** Data made from those of another source, whose record component is called {@code source}. */
public interface Derived extends Source {
    /** The other source. */
    Source source();

    /** Makes the data, which {@link #load} keeps in memory. */
    Dataset change(Dataset all);

    @Override
    default Dataset load() {
        Dataset all = source().load();
        Records.require(all != null, getClass().getSimpleName() + " needs a source that loads a data set, got null");
        return Memory.recall(all.train().features(), List.of(this), () -> change(all));
    }

    @Override
    default Source forSeed(long seed) {
        return (Source) Records.with((Record) this, "source", source().forSeed(seed));
    }

    @Override
    default String licence() {
        return source().licence();
    }
}
