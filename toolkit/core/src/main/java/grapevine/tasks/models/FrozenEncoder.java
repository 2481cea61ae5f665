package grapevine.tasks.models;

import ai.djl.ndarray.NDManager;
import ai.djl.nn.Block;
import grapevine.data.Samples;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A block from images to masks that begins with an encoder which is never trained. All its parameters are those of its
 * decoder, so a task can encode each image once and train the decoder alone. Shapes are (channels, height, width).
 */
public interface FrozenEncoder extends ResizingBlock {

    /** The checksum of the encoder's weights, which a model file does not hold. */
    String checksum();

    /** How many features the encoder gives for one image. */
    int width();

    /** The rest of this block, from (batch, {@link #width}) to the logits for images of this shape. */
    Block decoder(List<Integer> shape);

    /**
     * The features of each image, which are computed once and kept. The caller must not change them.
     *
     * @param name what messages call the images
     */
    float[][] features(String name, Samples images, List<Integer> shape);

    /** Reads the encoder into a manager. It maps the pixels of some images to their features, and keeps none. */
    UnaryOperator<float[]> open(NDManager manager, List<Integer> shape);
}
