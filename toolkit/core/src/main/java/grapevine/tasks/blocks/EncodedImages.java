package grapevine.tasks.blocks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.machine.Feed;
import grapevine.tasks.models.FrozenEncoder;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A task's images as the features of a frozen encoder. Only augmented copies are encoded during the run. */
public final class EncodedImages {
    private final FrozenEncoder encoder;
    private final Dataset data;
    private final float[][] train;
    private final float[][] test;
    private UnaryOperator<float[]> network; // opened for the first augmented image

    public EncodedImages(FrozenEncoder encoder, Dataset data) {
        this.encoder = encoder;
        this.data = data;
        train = encoder.features(data.name() + " (training)", data.train(), data.shape());
        test = encoder.features(data.name() + " (test)", data.test(), data.shape());
    }

    /**
     * The features of the images at these positions, shape (positions, width).
     *
     * @param lasting makes a manager that ends with the task
     */
    @SuppressWarnings("ReferenceEquality")
    public NDArray of(NDManager manager, Samples images, int[] positions, Supplier<NDManager> lasting) {
        Shape shape = new Shape(positions.length, encoder.width());
        float[] pixels = images.features();
        float[][] kept = pixels == data.train().features()
                ? train
                : pixels == data.test().features() ? test : null;
        if (kept == null) {
            float[] features = network(lasting).apply(images.at(positions).features());
            return Feed.floats(manager, shape, numbers -> numbers.put(features));
        }
        return Feed.floats(manager, shape, numbers -> {
            for (int position : positions) numbers.put(kept[position]);
        });
    }

    private synchronized UnaryOperator<float[]> network(Supplier<NDManager> lasting) {
        if (network == null) network = encoder.open(lasting.get(), data.shape());
        return network;
    }
}
