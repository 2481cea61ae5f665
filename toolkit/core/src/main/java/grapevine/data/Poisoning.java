package grapevine.data;

import grapevine.core.traits.PoisonsData;

/** Changes the data on which Byzantine clients train, instead of their messages. */
public interface Poisoning extends PoisonsData {

    /** The same data, with the training examples at these positions changed. */
    Dataset poison(Dataset data, int... positions);

    /** Test examples with the labels that the attackers want. Their success is a model's accuracy on these. */
    Samples wanted(Dataset data);
}
