package grapevine.pretrained;

import static grapevine.base.Records.require;

import ai.djl.nn.Block;
import grapevine.data.Source;
import grapevine.lab.sources.ImageSizes;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.ResNetTensors;
import grapevine.pretrained.internal.resnet.ImagePreparation;
import grapevine.pretrained.internal.resnet.ResNetBlock;
import grapevine.pretrained.internal.resnet.ResNetLayers;
import grapevine.tasks.models.SourceEncoder;
import java.util.function.Supplier;

/**
 * Fine-tunes a pretrained ResNet, such as ResNet-18 or ResNet-50, with a new last layer for the classes or targets of the
 * data.
 *
 * <pre>{@code
 *   Experiment.ring(4).data(new Cifar10()).model(new PretrainedResNet("timm/resnet18.a1_in1k").frozenStages(3))
 * }</pre>
 *
 * <p>It is the network that the weights were trained in: unlike {@code model("resNet18")}, it begins with a 7 x 7
 * convolution and max-pooling, and has batch normalisation. To train only the last layer, {@link Features} is far faster.
 *
 * @param model the weights at which all clients start
 * @param size the height and width to which images are resized, 32 to 1,024
 * @param frozenStages how many of the stages, from the input on, keep their weights and statistics and are never sent
 */
public record PretrainedResNet(PretrainedModel model, int size, int frozenStages)
        implements Supplier<Block>, SourceEncoder {
    private static final int SMALLEST = 32, LARGEST = 1024;

    /** Checks the values, and reads no file. */
    public PretrainedResNet {
        require(model != null, "PretrainedResNet(model) needs a model, got null");
        require(
                size >= SMALLEST && size <= LARGEST,
                "size(pixels) needs " + SMALLEST + " <= pixels <= " + LARGEST + ", got " + size);
        require(frozenStages >= 0, "frozenStages(stages) needs stages >= 0, got " + frozenStages);
    }

    /**
     * Trains all layers, on images of 64 x 64 pixels.
     *
     * @throws IllegalArgumentException if the model is no ResNet
     */
    public PretrainedResNet(PretrainedModel model) {
        this(model, 64, 0);
        layers();
    }

    /** The same for a model on the Hugging Face Hub, which is downloaded unless it is in the cache. */
    public PretrainedResNet(String name) {
        this(PretrainedModel.of(name));
    }

    /** Resizes images to this height and width. */
    public PretrainedResNet size(int pixels) {
        return new PretrainedResNet(model, pixels, frozenStages);
    }

    /** Freezes this many stages; most ResNets have 4. */
    public PretrainedResNet frozenStages(int stages) {
        PretrainedResNet changed = new PretrainedResNet(model, size, stages);
        changed.layers();
        return changed;
    }

    private ResNetLayers layers() {
        try (ModelFiles files = model.open()) {
            ResNetTensors tensors = new ResNetTensors(files);
            int stages = tensors.depths().size();
            require(
                    frozenStages <= stages,
                    "frozenStages(stages) needs at most the " + stages + " of " + files.name() + ", got "
                            + frozenStages);
            return ResNetLayers.of(tensors);
        }
    }

    /** A new block. */
    @Override
    public Block get() {
        return new ResNetBlock(model::open, layers(), size, frozenStages);
    }

    /**
     * The data, with image files read at this model's size unless they have their own. An experiment calls this itself.
     *
     * @throws IllegalArgumentException unless they are grey or colour images with pixels in [0, 1]
     */
    @Override
    public Source encode(Source data) {
        Source sized = ImageSizes.upTo(data, size);
        ImagePreparation.require("PretrainedResNet(name) needs ", sized.load(), "choose another model");
        return sized;
    }
}
