package grapevine.tasks.internal;

import grapevine.data.Source;
import grapevine.data.internal.coupling.Coupling;
import java.util.List;

/** A supplier of blocks that has its own encoding of the data, such as a language model with its tokenizer. */
public interface SourceEncoder {

    /**
     * The data as the model reads them.
     *
     * @throws IllegalArgumentException if it cannot read them
     */
    Source encode(Source data);

    /** For the toolkit's own use: what differential privacy does not cover in the encoding of these data. */
    default List<Coupling> couplings(Source data) {
        return List.of();
    }
}
