package grapevine.algorithms.internal;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.core.HiddenLayers;
import grapevine.core.Layout.Slice;
import grapevine.core.Local;
import grapevine.core.Messages.Message;
import grapevine.core.arrays.ClientJobs;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The {@link ActivationMatching} of all clients in one step, each on its own examples. */
public final class NeighbourMatching {

    private final NDArray X;
    private final boolean dense;
    private final List<NDArray> examples; // shape (n, batch, ...) each; none if the model has no layers
    private final HiddenLayers layers;

    /**
     * Draws the examples.
     *
     * @param hidden as the task describes them; if it does not, they are taken for dense layers with ReLU
     */
    public NeighbourMatching(NDArray X, Optional<HiddenLayers> hidden, Local local, int batches) {
        this.X = X;
        List<Slice> slices = local.layout().slices();
        dense = hidden.map(HiddenLayers::perceptron).orElse(true);
        examples = dense && slices.size() == 1
                ? List.of()
                : IntStream.range(0, batches).mapToObj(local::examples).toList();
        if (examples.isEmpty()) layers = null;
        else if (dense)
            layers = new DenseLayers(slices, examples.get(0).getShape().slice(2).size());
        else layers = hidden.orElseThrow();
    }

    /**
     * Merges each client's model with those that it received, after their units were put in the order of its own.
     *
     * @param merge makes a new model, shape (1, d), of the client's own and then the others; it may run on any thread
     */
    public NDArray merged(List<List<Message>> received, Function<NDList, NDArray> merge) {
        NDArray[] merged = new NDArray[received.size()];
        IntConsumer job = row -> {
            try (NDManager scratch = X.getManager().newSubManager()) {
                merged[row] = merge.apply(matched(row, received.get(row), scratch));
                merged[row].attach(X.getManager());
            }
        };
        if (dense) ClientJobs.each(X, merged.length, job);
        else IntStream.range(0, merged.length).forEach(job); // the activations of one client may fill the memory
        return NDArrays.concat(new NDList(merged), 0);
    }

    private NDList matched(int row, List<Message> received, NDManager owner) {
        NDList models = new NDList(ActivationMatching.rows(X, row, row + 1L, owner));
        if (received.isEmpty()) return models;
        UnaryOperator<NDArray> reordered = layers == null
                ? other -> ActivationMatching.rows(other, 0, 1, owner)
                : new ActivationMatching(layers, models.head(), examples(row, owner))::reordered;
        for (Message message : received)
            models.add(reordered.apply(message.parts().head()));
        return models;
    }

    /** Those of one client, shape (examples, ...). */
    private NDArray examples(int row, NDManager owner) {
        NDList own = new NDList();
        for (NDArray batch : examples) own.add(ActivationMatching.rows(batch, row, row + 1L, owner));
        return NDArrays.concat(own, 1).squeeze(0);
    }
}
