package grapevine.pretrained.internal.encoders;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.Block;
import ai.djl.training.ParameterStore;
import ai.djl.util.PairList;
import grapevine.base.Records;
import grapevine.data.Samples;
import grapevine.data.io.Memory;
import grapevine.data.io.Reading;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.resnet.MaskDecoder;
import grapevine.pretrained.internal.resnet.ResNetLayers.FeatureMap;
import grapevine.tasks.models.FrozenEncoder;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A frozen ResNet and a {@link MaskDecoder}: from images to a logit for each pixel. */
public final class SegmenterBlock extends AbstractBlock implements FrozenEncoder {
    private final String sha256;
    private final Supplier<ModelFiles> files;
    private final int size;
    private final int width;
    private final MaskDecoder decoder;
    private UnaryOperator<float[]> encoder; // only if the whole block is initialised

    /**
     * Reads no weights.
     *
     * @param sha256 the checksum of the ResNet
     * @param maps its feature maps at this size
     * @param size the height and width to which images are resized
     * @param channels of the decoder
     */
    public SegmenterBlock(String sha256, Supplier<ModelFiles> files, List<FeatureMap> maps, int size, int channels) {
        this.sha256 = sha256;
        this.files = files;
        this.size = size;
        width = maps.stream().mapToInt(FeatureMap::width).sum();
        decoder = addChildBlock("decoder", new MaskDecoder(maps, channels));
    }

    @Override
    public int imageSize() {
        return size;
    }

    @Override
    public String checksum() {
        return sha256;
    }

    @Override
    public int width() {
        return width;
    }

    @Override
    public Block decoder(List<Integer> shape) {
        return decoder.resizeTo(shape.get(1), shape.get(2));
    }

    @Override
    public float[][] features(String name, Samples images, List<Integer> shape) {
        float[] pixels = images.features();
        return Memory.recall(pixels, List.of(SegmenterBlock.class, sha256, size, shape), () -> {
            Reading.requireMemory(
                    name, images.size(), width, Runtime.getRuntime().maxMemory() / 2);
            return FeatureCache.loadEach(
                    name, sha256, files, images.size(), some -> Inputs.maps(pixels, some, shape, size));
        });
    }

    @Override
    public UnaryOperator<float[]> open(NDManager manager, List<Integer> shape) {
        try (ModelFiles open = files.get()) {
            ResNetEncoder network = Inputs.resNet(open, manager, shape, size, true);
            int each = shape.get(0) * shape.get(1) * shape.get(2);
            return pixels -> network.encode(pixels, 0, pixels.length / each);
        }
    }

    @Override
    protected void initializeChildBlocks(NDManager manager, DataType type, Shape... inputs) {
        Shape image = inputs[0].slice(1);
        Records.require(
                image.dimension() == 3 && (image.get(0) == 1 || image.get(0) == 3),
                "PretrainedSegmenter(name) needs images with 1 or 3 channels, got the shape " + image);
        List<Integer> shape =
                Arrays.stream(image.getShape()).mapToObj(Math::toIntExact).toList();
        decoder(shape).initialize(manager, type, new Shape(inputs[0].get(0), width));
        encoder = open(manager, shape);
    }

    @Override
    public Shape[] getOutputShapes(Shape[] inputs) {
        return decoder.getOutputShapes(inputs);
    }

    @Override
    protected NDList forwardInternal(
            ParameterStore store, NDList inputs, boolean training, PairList<String, Object> options) {
        NDArray images = inputs.singletonOrThrow();
        NDArray features =
                images.getManager().create(encoder.apply(images.toFloatArray()), new Shape(images.size(0), width));
        return decoder.forward(store, new NDList(features), training);
    }
}
