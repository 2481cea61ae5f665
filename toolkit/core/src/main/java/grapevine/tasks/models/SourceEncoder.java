package grapevine.tasks.models;

import grapevine.data.Source;

/** A supplier of blocks that has its own encoding of the data, such as a language model with its tokenizer. */
public interface SourceEncoder {

    /**
     * The data as the model reads them.
     *
     * @throws IllegalArgumentException if it cannot read them
     */
    Source encode(Source data);

    /** On how many evenly spaced test examples curves are measured, unless the experiment says; by default all. */
    default int curveExamples() {
        return Integer.MAX_VALUE;
    }

    /** Rejects data whose labels the outputs of the model do not suit. */
    default void checkOutputs(Source data) {}
}
