package grapevine.pretrained.internal.resnet;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.pretrained.internal.files.ResNetTensors;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The structure of a pretrained ResNet without its classifier, with torchvision's names.
 *
 * @param stem the first convolution, which max-pooling follows
 */
public record ResNetLayers(Convolution stem, List<Residual> blocks) {
    /** The names of the tensors of a batch normalisation, after its own. */
    public static final List<String> NORM_TENSORS = List.of(".weight", ".bias", ".running_mean", ".running_var");

    /**
     * A square convolution without bias that keeps the size of an image at stride 1, and its batch normalisation.
     *
     * @param norm the name of the batch normalisation
     */
    public record Convolution(String name, String norm, long outputs, long inputs, int side, int stride) {
        /** The shape of its kernel. */
        public long[] shape() {
            return new long[] {outputs, inputs, side, side};
        }
    }

    /**
     * relu(path(x) + shortcut(x)), with a ReLU between each two convolutions of the path.
     *
     * @param stage from 1
     * @param shortcut null: the identity
     */
    public record Residual(int stage, List<Convolution> path, Convolution shortcut) {
        /** Those of the path, then that of the shortcut. */
        public Stream<Convolution> convolutions() {
            return Stream.concat(path.stream(), Stream.ofNullable(shortcut));
        }

        long outputs() {
            return path.get(path.size() - 1).outputs();
        }
    }

    /**
     * The output of a stage for one square image.
     *
     * @param block the position of the stage's last block
     */
    public record FeatureMap(int block, int channels, int side) {
        /** How many numbers it has. */
        public int width() {
            return channels * side * side;
        }
    }

    /** Reads the structure, and rejects files with tensors that it has no place for. */
    public static ResNetLayers of(ResNetTensors tensors) {
        Convolution stem = convolution(tensors, "conv1", "bn1", 3, 7, 2);
        List<Residual> blocks = new ArrayList<>();
        List<Integer> depths = tensors.depths();
        for (int stage = 1; stage <= depths.size(); stage++)
            for (int k = 0; k < depths.get(stage - 1); k++) {
                long inputs = blocks.isEmpty()
                        ? stem.outputs()
                        : blocks.get(blocks.size() - 1).outputs();
                blocks.add(block(tensors, stage, k, inputs));
            }
        ResNetLayers layers = new ResNetLayers(stem, List.copyOf(blocks));
        layers.requireAllOf(tensors);
        return layers;
    }

    private static Residual block(ResNetTensors tensors, int stage, int position, long inputs) {
        String name = "layer" + stage + "." + position + ".";
        int stride = position == 0 ? tensors.stride(stage) : 1;
        long channels = inputs;
        List<Convolution> path = new ArrayList<>();
        for (int side : tensors.bottleneck() ? List.of(1, 3, 1) : List.of(3, 3)) {
            int k = path.size() + 1, own = k == tensors.stridedConvolution() ? stride : 1;
            path.add(convolution(tensors, name + "conv" + k, name + "bn" + k, channels, side, own));
            channels = path.get(k - 1).outputs();
        }
        if (stride == 1 && channels == inputs) return new Residual(stage, path, null);
        Convolution shortcut = convolution(tensors, name + "downsample.0", name + "downsample.1", inputs, 1, stride);
        require(
                shortcut.outputs() == channels,
                tensors.name() + " needs " + channels + " channels in " + name + "downsample, got "
                        + shortcut.outputs());
        return new Residual(stage, path, shortcut);
    }

    private static Convolution convolution(
            ResNetTensors tensors, String name, String norm, long inputs, int side, int stride) {
        List<Long> stored = tensors.shape(name + ".weight");
        return new Convolution(name, norm, stored.isEmpty() ? 1 : stored.get(0), inputs, side, stride);
    }

    private void requireAllOf(ResNetTensors tensors) {
        Set<String> others = new LinkedHashSet<>(tensors.names());
        others.removeAll(Set.of("fc.weight", "fc.bias"));
        Stream.concat(Stream.of(stem), blocks.stream().flatMap(Residual::convolutions))
                .forEach(layer -> {
                    others.remove(layer.name() + ".weight");
                    NORM_TENSORS.forEach(tensor -> others.remove(layer.norm() + tensor));
                });
        require(
                others.isEmpty(),
                tensors.name() + " needs only the tensors of the ResNet in its config.json, got also "
                        + Quoted.of(others.toString()));
    }

    /** The outputs of the last three stages, or of all if there are fewer, for images of this height and width. */
    public List<FeatureMap> maps(int size) {
        List<FeatureMap> maps = new ArrayList<>();
        int side = Math.floorDiv(size - 1, 2 * stem.stride()) + 1; // after the stem and its pooling
        for (int k = 0; k < blocks.size(); k++) {
            Residual block = blocks.get(k);
            for (Convolution layer : block.path()) side = (side - 1) / layer.stride() + 1;
            if (k == blocks.size() - 1 || blocks.get(k + 1).stage() != block.stage())
                maps.add(new FeatureMap(k, Math.toIntExact(block.outputs()), side));
        }
        return List.copyOf(maps.subList(Math.max(0, maps.size() - 3), maps.size()));
    }

    /** The number of channels of the last stage. */
    public long features() {
        return blocks.isEmpty() ? stem.outputs() : blocks.get(blocks.size() - 1).outputs();
    }
}
