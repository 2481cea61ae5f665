package grapevine.pretrained;

import static grapevine.base.Records.require;

import ai.djl.nn.Block;
import grapevine.data.Dataset;
import grapevine.data.Source;
import grapevine.data.io.Memory;
import grapevine.lab.sources.ImageSizes;
import grapevine.pretrained.internal.encoders.SegmenterBlock;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.ResNetTensors;
import grapevine.pretrained.internal.resnet.ImagePreparation;
import grapevine.pretrained.internal.resnet.ResNetLayers;
import grapevine.tasks.models.SourceEncoder;
import java.util.List;
import java.util.function.Supplier;

/**
 * Finds masks with a small decoder over a frozen, pretrained ResNet. The clients train and send only the decoder.
 *
 * <pre>{@code
 *   var run = Experiment.ring(8).data(new KvasirSeg(128)).model(new PretrainedSegmenter("timm/resnet18.a1_in1k"))
 *           .batch(2).euclideanAdam().run(200);
 *   run.pictures(6);
 * }</pre>
 *
 * <p>The decoder reads the feature maps of the ResNet's last three stages. Those of each image are computed once and kept
 * beside the {@link Features}. The data stay images, so corruptions and augmentations act before the encoder, and the
 * trained model takes photos. An augmented image is encoded each time that it is drawn, which is far slower.
 *
 * <p>The decoder projects the three feature maps to the same number of channels, and adds them. Group normalisation, a
 * ReLU and a 3 x 3 convolution then give logits, which are resized bilinearly to the masks. Each map is scaled to mean
 * 0 and variance 1 within its image. At the defaults, the maps take 0.23 MB for each image, on disk and in memory, and
 * augmentations make a round about ten times as long.
 *
 * <p>It needs the engine PyTorch, and the pretrained model's files even when the maps are on disk. A saved model holds
 * only the decoder. Loading it refuses another encoder or size, and it has no {@code gradient}.
 *
 * @param model the frozen encoder
 * @param size the height and width at which it sees images, 32 to 512; masks keep the size of the data
 * @param channels of the decoder's hidden layer, a multiple of 4 from 4 to 1,024
 */
public record PretrainedSegmenter(PretrainedModel model, int size, int channels)
        implements Supplier<Block>, SourceEncoder {
    private static final int SMALLEST = 32, LARGEST = 512, MOST_CHANNELS = 1024;

    /** Checks the values, and reads no file. */
    public PretrainedSegmenter {
        require(model != null, "PretrainedSegmenter(model) needs a model, got null");
        require(
                size >= SMALLEST && size <= LARGEST,
                "size(pixels) needs " + SMALLEST + " <= pixels <= " + LARGEST + ", got " + size);
        require(
                channels >= 4 && channels <= MOST_CHANNELS && channels % 4 == 0,
                "channels(channels) needs a multiple of 4 from 4 to " + MOST_CHANNELS + ", got " + channels);
    }

    /**
     * A decoder of 32 channels, over an encoder that sees 128 x 128 pixels.
     *
     * @throws IllegalArgumentException if the model is no ResNet
     */
    public PretrainedSegmenter(PretrainedModel model) {
        this(model, 128, 32);
        layers();
    }

    /** The same for a model on the Hugging Face Hub, which is downloaded unless it is in the cache. */
    public PretrainedSegmenter(String name) {
        this(PretrainedModel.of(name));
    }

    /** Resizes images to this height and width for the encoder. Time and memory grow with their area. */
    public PretrainedSegmenter size(int pixels) {
        return new PretrainedSegmenter(model, pixels, channels);
    }

    /** With this many channels in the decoder. */
    public PretrainedSegmenter channels(int channels) {
        return new PretrainedSegmenter(model, size, channels);
    }

    private ResNetLayers layers() {
        try (ModelFiles files = model.open()) {
            return ResNetLayers.of(new ResNetTensors(files));
        }
    }

    /** A new block, whose parameters are the decoder's. */
    @Override
    public Block get() {
        return new SegmenterBlock(model.sha256(), model::open, layers().maps(size), size, channels);
    }

    /**
     * The data, with image files read at this model's size unless they have their own. An experiment calls this itself.
     *
     * @throws IllegalArgumentException unless they are grey or colour images with masks, and pixels in [0, 1]
     */
    @Override
    public Source encode(Source data) {
        String needs = "PretrainedSegmenter(name) needs ";
        Source sized = ImageSizes.upTo(data, size);
        Dataset images = sized.load();
        require(
                images.masked(),
                needs + "images with masks, got " + images.name()
                        + "; for classes or targets use new Features(source, name)");
        Memory.recall(images.train().features(), List.of(PretrainedSegmenter.class, images.test()), () -> {
            ImagePreparation.requireImages(needs, images, "choose model(\"uNet\")"); // reads every pixel, so once
            return needs;
        });
        return sized;
    }
}
