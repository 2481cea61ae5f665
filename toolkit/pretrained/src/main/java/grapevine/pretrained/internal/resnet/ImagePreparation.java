package grapevine.pretrained.internal.resnet;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Records;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.machine.TorchScript;
import java.util.List;

/** Resizes images bilinearly and normalises their colours, as a pretrained model expects. Grey goes into all three. */
public final class ImagePreparation {
    private static final float ROUNDING = 1e-4f; // of a pixel

    private final TorchScript resize;
    private final NDArray mean;
    private final NDArray deviation;

    /**
     * For a manager of PyTorch.
     *
     * @param side the larger of the images' height and width
     * @param size the height and width after resizing
     */
    public ImagePreparation(NDManager manager, long side, int size, List<Double> mean, List<Double> deviation) {
        String operator =
                side > size ? "_upsample_bilinear2d_aa" : "upsample_bilinear2d"; // shrinking needs antialiasing
        resize = new TorchScript(manager, "return torch." + operator + "(X, " + List.of(size, size) + ", False)", "X");
        this.mean = colours(manager, mean);
        this.deviation = colours(manager, deviation);
    }

    /**
     * Rejects all but grey or colour images without masks, with pixels in [0, 1].
     *
     * @param needs how the errors begin
     * @param remedy for data that are no images
     */
    public static void require(String needs, Dataset data, String remedy) {
        Records.require(
                !data.masked(),
                needs + "one class or target per image, got " + data.name()
                        + ", which has masks; for these choose model(new PretrainedSegmenter(name))");
        requireImages(needs, data, remedy);
    }

    /** The same, but they may have masks. */
    public static void requireImages(String needs, Dataset data, String remedy) {
        List<Integer> shape = data.shape();
        Records.require(
                shape.size() == 3 && (shape.get(0) == 1 || shape.get(0) == 3),
                needs + "images with 1 or 3 channels, got " + data.name() + " of the shape " + shape + "; " + remedy);
        for (Samples samples : List.of(data.train(), data.test()))
            for (float pixel : samples.features())
                if (pixel < -ROUNDING || pixel > 1 + ROUNDING)
                    throw new IllegalArgumentException(needs + "pixels in [0, 1], got " + pixel + " in " + data.name()
                            + "; leave Standardised(...) out, since the model scales its images itself");
    }

    private static NDArray colours(NDManager manager, List<Double> values) {
        float[] three = new float[3];
        for (int c = 0; c < 3; c++) three[c] = values.get(c).floatValue();
        return manager.create(three, new Shape(3, 1, 1));
    }

    /** From pixels in [0, 1], shape (batch, 1 or 3, height, width), to shape (batch, 3, size, size). */
    public NDArray of(NDArray images) {
        return resize.of(images).sub(mean).div(deviation);
    }
}
