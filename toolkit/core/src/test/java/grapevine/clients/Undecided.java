package grapevine.clients;

import ai.djl.ndarray.NDArray;
import grapevine.core.Client;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;

/** Gives each of the ten classes the same probability. A stored run has this record under this name. */
record Undecided(double learningRate) implements ClientAlgorithm {
    @Override
    public void round(Federation all) {
        all.clients(me -> me.model().train(learningRate));
    }

    @Override
    public NDArray predict(Client me, NDArray inputs) {
        return me.model().apply(inputs).zerosLike();
    }
}
