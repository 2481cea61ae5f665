package grapevine.pretrained.internal.encoders;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.machine.TorchScript;
import grapevine.pretrained.internal.files.ResNetTensors;
import grapevine.pretrained.internal.resnet.ImagePreparation;
import grapevine.pretrained.internal.resnet.ResNetLayers;
import grapevine.pretrained.internal.resnet.ResNetLayers.FeatureMap;
import java.nio.FloatBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A ResNet without its classifier, in evaluation mode: an image becomes the means of the last stage's channels, or its
 * {@link ResNetLayers#maps feature maps}, each with its channels last and scaled to mean 0 and variance 1. Each
 * batch normalisation is folded into the convolution before it, and all layers are one TorchScript function. Several
 * threads may encode at the same time.
 */
public final class ResNetEncoder {
    private static final float EPSILON = 1e-5f;
    private static final int BATCH_PIXELS = 32 * 96 * 96;

    /** Without oneDNN, PyTorch's convolutions are fastest with the channels last in memory, its format 2. */
    private static final String CHANNELS_LAST = "torch.contiguous(X, memory_format=2)";

    private static final String ONE_DNN = "torch.to_mkldnn(torch.contiguous(X))";

    private final NDManager manager;
    private final List<Integer> shape;
    private final int size;
    private final boolean oneDnn;
    private final long outputs; // for one image
    private final ImagePreparation preparation;
    private final TorchScript network;

    /** The network's arguments after the images, by name. */
    private final Map<String, NDArray> weights = new LinkedHashMap<>();

    /** The functions that bring kernels into their layout, by their text. */
    private final Map<String, TorchScript> layouts = new HashMap<>();

    /**
     * Reads the network into a manager of PyTorch.
     *
     * @param shape of an image: 1 or 3 channels, height, width
     * @param size the height and width to which images are resized, bilinearly
     * @param oneDnn whether images and kernels stay in oneDNN's layout, which saves reordering them in every layer
     * @param spatial whether it gives feature maps
     */
    public ResNetEncoder(
            ResNetTensors tensors, NDManager manager, List<Integer> shape, int size, boolean oneDnn, boolean spatial) {
        this.manager = manager;
        this.shape = shape;
        this.size = size;
        this.oneDnn = oneDnn;
        ResNetLayers layers = ResNetLayers.of(tensors);
        List<FeatureMap> maps = spatial ? layers.maps(size) : List.of();
        outputs = spatial ? maps.stream().mapToLong(FeatureMap::width).sum() : layers.features();
        int side = Math.max(shape.get(1), shape.get(2));
        preparation = new ImagePreparation(manager, side, size, tensors.mean(), tensors.deviation());
        String body = body(tensors, layers, maps);
        network = new TorchScript(
                manager,
                body,
                Stream.concat(Stream.of("X"), weights.keySet().stream()).toArray(String[]::new));
    }

    private String body(ResNetTensors tensors, ResNetLayers layers, List<FeatureMap> maps) {
        StringBuilder lines = new StringBuilder("X = " + (oneDnn ? ONE_DNN : CHANNELS_LAST) + "\n");
        lines.append("X = " + convolution(tensors, layers.stem()) + "\n");
        lines.append("X = torch.max_pool2d(X, [3, 3], [2, 2], [1, 1])\n");
        for (int b = 0; b < layers.blocks().size(); b++) {
            ResNetLayers.Residual block = layers.blocks().get(b);
            lines.append("X = torch.relu_(X)\n");
            lines.append("S = " + (block.shortcut() == null ? "X" : convolution(tensors, block.shortcut())) + "\n");
            for (int k = 0; k < block.path().size(); k++) {
                if (k > 0) lines.append("X = torch.relu_(X)\n");
                lines.append("X = " + convolution(tensors, block.path().get(k)) + "\n");
            }
            lines.append("X = torch.add_(X, S)\n");
            for (FeatureMap map : maps)
                if (map.block() == b) {
                    lines.append("M = torch.permute(torch.to_dense(torch.relu_(X)), [0, 2, 3, 1])\n");
                    lines.append("M" + b + " = torch.layer_norm(torch.flatten(M, 1), [" + map.width() + "])\n");
                }
        }
        if (!maps.isEmpty())
            return lines + "return torch.cat("
                    + maps.stream().map(map -> "M" + map.block()).toList() + ", 1)";
        return lines + "return torch.mean(torch.to_dense(torch.relu_(X)), [2, 3])";
    }

    /** Adds the weights of a convolution and its batch normalisation, and returns the expression that applies them to X. */
    private String convolution(ResNetTensors tensors, ResNetLayers.Convolution layer) {
        String kernelName = "K" + weights.size(), biasName = "B" + weights.size();
        List<Integer> padding = List.of(layer.side() / 2, layer.side() / 2),
                stride = List.of(layer.stride(), layer.stride());
        TorchScript layout = layouts.computeIfAbsent(
                oneDnn
                        ? "torch.mkldnn_reorder_conv2d_weight(" + ONE_DNN + ", " + padding + ", " + stride + ")"
                        : CHANNELS_LAST,
                text -> new TorchScript(manager, "return " + text, "X"));
        try (NDManager scope = manager.newSubManager()) {
            Function<String, NDArray> norm = tensor -> tensors.tensor(scope, layer.norm() + tensor, layer.outputs());
            NDArray kernel = tensors.tensor(scope, layer.name() + ".weight", layer.shape());
            NDArray scale = norm.apply(".weight")
                    .div(norm.apply(".running_var").add(EPSILON).sqrt());
            weights.put(kernelName, scope.ret(layout.of(kernel.mul(scale.reshape(-1, 1, 1, 1)))));
            weights.put(
                    biasName,
                    scope.ret(
                            norm.apply(".bias").sub(norm.apply(".running_mean").mul(scale))));
        }
        return "torch.conv2d(X, " + kernelName + ", " + biasName + ", " + stride + ", " + padding + ")";
    }

    /** The features of some images among many, which have pixels in [0, 1]. Grey is repeated in all three colours. */
    public float[] encode(float[] pixels, int from, int to) {
        int width = shape.get(0) * shape.get(1) * shape.get(2), step = Math.max(1, BATCH_PIXELS / size / size);
        FloatBuffer features = FloatBuffer.allocate(Math.toIntExact((to - from) * outputs));
        for (int first = from; first < to; first += step) {
            int count = Math.min(step, to - first);
            try (NDManager scope = manager.newSubManager()) {
                NDArray images = scope.create(
                        FloatBuffer.wrap(pixels, first * width, count * width).slice(),
                        new Shape(count, shape.get(0), shape.get(1), shape.get(2)));
                NDArray[] arguments = Stream.concat(Stream.of(preparation.of(images)), weights.values().stream())
                        .toArray(NDArray[]::new);
                features.put(network.of(arguments).toFloatArray());
            }
        }
        return features.array();
    }
}
