package grapevine.tasks.blocks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.norm.Dropout;
import ai.djl.training.ParameterStore;
import ai.djl.util.PairList;
import grapevine.tasks.models.GivenMasks;
import java.util.Optional;

/** Dropout of whole channels of images, like PyTorch's {@code Dropout2d}. DJL has none. */
public final class ChannelDropout extends AbstractBlock {
    private final float rate;

    /** @param rate the probability that a channel of an example is dropped in training */
    public ChannelDropout(float rate) {
        this.rate = rate;
    }

    public float rate() {
        return rate;
    }

    @Override
    protected NDList forwardInternal(
            ParameterStore store, NDList inputs, boolean training, PairList<String, Object> parameters) {
        if (!training) return inputs;
        Optional<GivenMasks> given = GivenMasks.of(store);
        if (given.isPresent()) return given.get().drop(inputs);
        NDArray x = inputs.singletonOrThrow(), ones = x.getManager().ones(new Shape(x.size(0), x.size(1), 1, 1));
        return new NDList(x.mul(Dropout.dropout(ones, rate, true).singletonOrThrow()));
    }

    @Override
    public Shape[] getOutputShapes(Shape[] inputs) {
        return inputs;
    }
}
