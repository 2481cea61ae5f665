package grapevine.tasks.layers;

import ai.djl.ndarray.types.Shape;
import java.util.List;

/**
 * A layer without parameters, and the shape that it gives.
 *
 * @param shape of the output for one example
 */
public record ShapedLayer(Layer layer, Shape shape) {
    private static final int WIDEST_POOL = 8; // pixels

    /** Only another shape for the same numbers. */
    public static ShapedLayer reshaping(Shape shape) {
        return new ShapedLayer(new Sequence(List.of()), shape);
    }

    /** Whether it changes no number. */
    boolean onlyReshapes() {
        return equals(reshaping(shape));
    }

    /** One entry along the first axis of an example, such as a step of a sequence; a negative index counts from the end. */
    public static ShapedLayer selection(Shape example, long index) {
        long at = index < 0 ? index + example.get(0) : index,
                size = example.slice(1).size();
        UnsupportedLayer.unless(
                example.dimension() > 1 && at >= 0 && at < example.get(0), "selects no step of a sequence");
        return new ShapedLayer(new SelectionLayer((int) (at * size), (int) size), example.slice(1));
    }

    /** The mean of each channel of an image, in this shape. */
    public static ShapedLayer globalAverage(Shape image, Shape output) {
        requireImage(image);
        return pooling(new GlobalAveragePool((int) image.get(0)), image, output);
    }

    /** The maximum of each window; {@code roundsUp} is PyTorch's {@code ceil_mode}. */
    public static ShapedLayer maxPool(Shape image, Shape window, Shape stride, Shape padding, boolean roundsUp) {
        Patches patches = tiles(image, window, stride, padding, roundsUp);
        return pooling(new MaxPoolLayer(patches), image, output(patches));
    }

    /** The mean of each window. */
    public static ShapedLayer averagePool(Shape image, Shape window, Shape stride, Shape padding, boolean roundsUp) {
        requireImage(image);
        if (window.equals(image.slice(1)) && padding.equals(new Shape(0, 0)))
            return globalAverage(image, new Shape(image.get(0), 1, 1));
        Patches patches = tiles(image, window, stride, padding, roundsUp);
        return pooling(new AveragePoolLayer(patches), image, output(patches));
    }

    private static Patches tiles(Shape image, Shape window, Shape stride, Shape padding, boolean roundsUp) {
        requireImage(image);
        int side = (int) window.get(0), height = (int) image.get(1), width = (int) image.get(2);
        UnsupportedLayer.unless(
                window.equals(new Shape(side, side)) && window.equals(stride) && padding.equals(new Shape(0, 0)),
                "pools other windows than squares side by side without padding");
        UnsupportedLayer.unless(side <= WIDEST_POOL, "pools windows of more than 8 x 8 pixels");
        UnsupportedLayer.unless(!roundsUp || (height % side == 0 && width % side == 0), "pools partial windows");
        return new Patches((int) image.get(0), Patches.Axis.tiles(height, side), Patches.Axis.tiles(width, side));
    }

    private static Shape output(Patches patches) {
        return new Shape(
                patches.channels(),
                patches.vertical().outputs(),
                patches.horizontal().outputs());
    }

    /** Windows of one pixel change nothing. */
    private static ShapedLayer pooling(Layer layer, Shape image, Shape output) {
        return output.size() == image.size() ? reshaping(output) : new ShapedLayer(layer, output);
    }

    private static void requireImage(Shape shape) {
        UnsupportedLayer.unless(shape.dimension() == 3, "pools something other than images");
    }
}
