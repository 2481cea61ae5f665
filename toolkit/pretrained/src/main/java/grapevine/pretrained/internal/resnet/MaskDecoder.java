package grapevine.pretrained.internal.resnet;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.Parameter;
import ai.djl.training.ParameterStore;
import ai.djl.util.PairList;
import grapevine.machine.TorchScript;
import grapevine.pretrained.internal.resnet.ResNetLayers.FeatureMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * From an image's feature maps M_k, one after the other with their channels last, to a logit for each pixel.
 *
 * <pre>
 *   H      = sum_k resize(1x1 convolution of M_k) to the size of the finest map        (1)
 *   logits = resize(3x3 convolution of relu(groupNorm(H))) to the size of the image    (2)
 * </pre>
 *
 * <p>Resizing is bilinear. (1) are the lateral connections of Lin et al., <a href="https://arxiv.org/abs/1612.03144">Feature
 * Pyramid Networks for Object Detection</a>, CVPR 2017. All layers are one TorchScript function, since calls would cost
 * more than their arithmetic.
 */
public final class MaskDecoder extends AbstractBlock {
    private static final int GROUPS = 4;

    private final List<FeatureMap> maps;
    private List<Integer> mask; // height and width
    private TorchScript layers;

    /**
     * A decoder that still needs {@link #resizeTo}.
     *
     * @param maps the finest first
     * @param channels of H, a multiple of 4
     */
    public MaskDecoder(List<FeatureMap> maps, int channels) {
        this.maps = maps;
        for (int k = 0; k < maps.size(); k++)
            add(
                    "lateral" + k + ".weight",
                    Parameter.Type.WEIGHT,
                    channels,
                    maps.get(k).channels());
        add("norm.weight", Parameter.Type.GAMMA, channels);
        add("norm.bias", Parameter.Type.BETA, channels);
        add("head.weight", Parameter.Type.WEIGHT, 1, channels, 3, 3);
        add("head.bias", Parameter.Type.BIAS, 1);
    }

    private void add(String name, Parameter.Type type, long... shape) {
        addParameter(Parameter.builder()
                .setName(name)
                .setType(type)
                .optShape(new Shape(shape))
                .build());
    }

    /** Sets the size of the masks, before the block is initialised. */
    public MaskDecoder resizeTo(int height, int width) {
        mask = List.of(height, width);
        return this;
    }

    @Override
    public void initialize(NDManager manager, DataType type, Shape... inputs) {
        String engine = manager.getEngine().getEngineName();
        require(engine.equals("PyTorch"), "PretrainedSegmenter(name) needs engine(\"PyTorch\"), got " + engine);
        Stream<String> names = parameters.keySet().stream().map(name -> name.replace('.', '_'));
        layers = TorchScript.differentiable(
                manager, body(), Stream.concat(Stream.of("X"), names).toArray(String[]::new));
        super.initialize(manager, type, inputs);
    }

    private String body() {
        StringBuilder lines = new StringBuilder();
        int finest = maps.get(0).side(), from = 0;
        for (int k = 0; k < maps.size(); k++) {
            FeatureMap map = maps.get(k);
            List<Integer> shape = List.of(-1, map.side(), map.side(), map.channels());
            lines.append("M = torch.reshape(torch.narrow(X, 1, " + from + ", " + map.width() + "), " + shape + ")\n");
            lines.append("M = torch.permute(torch.linear(M, lateral" + k + "_weight), [0, 3, 1, 2])\n");
            lines.append(
                    k == 0 ? "H = M\n" : "H = torch.add(H, " + resized("M", List.of(finest, finest)) + ")\n"); // (1)
            from += map.width();
        }
        lines.append("H = torch.group_norm(torch.contiguous(H), " + GROUPS + ", norm_weight, norm_bias)\n");
        lines.append("H = torch.conv2d(torch.relu(H), head_weight, head_bias, [1, 1], [1, 1])\n");
        return lines + "return " + resized("H", mask); // (2)
    }

    private static String resized(String images, List<Integer> size) {
        return "torch.upsample_bilinear2d(" + images + ", " + size + ", False)";
    }

    @Override
    public Shape[] getOutputShapes(Shape[] inputs) {
        return new Shape[] {new Shape(inputs[0].get(0), 1, mask.get(0), mask.get(1))};
    }

    @Override
    protected NDList forwardInternal(
            ParameterStore store, NDList inputs, boolean training, PairList<String, Object> options) {
        NDArray features = inputs.singletonOrThrow();
        Stream<NDArray> weights =
                parameters.values().stream().map(weight -> store.getValue(weight, features.getDevice(), training));
        return new NDList(layers.of(Stream.concat(Stream.of(features), weights).toArray(NDArray[]::new)));
    }
}
