package grapevine.pretrained.internal.files;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.base.Quoted;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A ResNet in timm's or transformers' layout, with torchvision's names for its tensors: {@code conv1.weight}, {@code
 * bn1.running_mean}, {@code layer2.0.downsample.0.weight}, {@code fc.bias}. The counters {@code num_batches_tracked}
 * are left out.
 */
public final class ResNetTensors {
    private static final List<Double> IMAGENET_MEAN = List.of(0.485, 0.456, 0.406);
    private static final List<Double> IMAGENET_DEVIATION = List.of(0.229, 0.224, 0.225);

    private static final Pattern TRANSFORMERS = Pattern.compile("(?:embedder\\.embedder|encoder\\.stages"
            + "\\.(?<stage>\\d)\\.layers\\.(?<block>\\d{1,3})\\.(?:shortcut|layer\\.(?<layer>\\d)))"
            + "\\.(?<kind>convolution|normalization)\\.(?<tensor>\\w+)");

    private final ModelFiles files;
    private final Json config;
    private final boolean timm;
    private final Map<String, String> stored = new LinkedHashMap<>();

    /** Refuses other architectures, and ResNets with other activations or pooling. */
    public ResNetTensors(ModelFiles files) {
        this.files = files;
        config = files.config();
        timm = files.architecture() == Architecture.TIMM_RESNET;
        require(
                timm || files.architecture() == Architecture.RESNET,
                "images need a ResNet, such as timm/resnet18.a1_in1k, got " + files.name() + ", a model for texts");
        config.object("model_args").known("model_args");
        for (String name : files.names())
            if (!name.endsWith(".num_batches_tracked"))
                require(
                        stored.put(timm ? name : torchvisionName(name), name) == null,
                        files.name() + " needs each tensor once, got " + Quoted.of(name) + " under two names");
    }

    private static String torchvisionName(String name) {
        Matcher part = TRANSFORMERS.matcher(name);
        if (!part.matches()) return name.replaceFirst("^classifier\\.1\\.", "fc.");
        boolean convolution = part.group("kind").equals("convolution");
        String kind = convolution ? "conv" : "bn", tensor = "." + part.group("tensor");
        if (part.group("stage") == null) return kind + 1 + tensor;
        String block = "layer" + (Integer.parseInt(part.group("stage")) + 1) + "." + part.group("block") + ".";
        if (part.group("layer") == null) return block + "downsample." + (convolution ? 0 : 1) + tensor;
        return block + kind + (Integer.parseInt(part.group("layer")) + 1) + tensor;
    }

    /** What errors call the model. */
    public String name() {
        return files.name();
    }

    /** The names of all tensors. */
    public List<String> names() {
        return List.copyOf(stored.keySet());
    }

    public List<Long> shape(String name) {
        return files.shape(stored.getOrDefault(name, name));
    }

    /** Reads a tensor, which must have this shape. */
    public NDArray tensor(NDManager manager, String name, long... shape) {
        return files.tensor(manager, stored.getOrDefault(name, name), shape);
    }

    /** The number of blocks in each stage. */
    public List<Integer> depths() {
        if (!timm) return config.sizes("depths");
        if (config.object("model_args").has("layers"))
            return config.object("model_args").sizes("layers");
        return switch (timmLayers()) {
            case "18", "26" -> List.of(2, 2, 2, 2);
            case "34", "50" -> List.of(3, 4, 6, 3);
            case "101" -> List.of(3, 4, 23, 3);
            case "152" -> List.of(3, 8, 36, 3);
            default -> List.of(3, 24, 36, 3);
        };
    }

    private String timmLayers() {
        return config.text("architecture", "").replaceAll("^\\D+|_2$", "");
    }

    /** Whether a block has three convolutions instead of two. */
    public boolean bottleneck() {
        if (timm) return !Set.of("18", "34").contains(timmLayers());
        return config.text("layer_type", "bottleneck").equals("bottleneck");
    }

    /** The stride of a stage, counted from 1. In torchvision, all but the first have 2. */
    public int stride(int stage) {
        return stage > 1 || config.flag("downsample_in_first_stage", false) ? 2 : 1;
    }

    /** Which convolution of a stage's first block has the stride, from 1. In torchvision, the first of 3 x 3. */
    public int stridedConvolution() {
        return bottleneck() && !config.flag("downsample_in_bottleneck", false) ? 2 : 1;
    }

    /** What is subtracted from red, green and blue in [0, 1]; ImageNet's means unless the model states others. */
    public List<Double> mean() {
        return colours(timm ? "mean" : "image_mean", IMAGENET_MEAN, 0);
    }

    /** What they are then divided by. */
    public List<Double> deviation() {
        List<Double> deviation = colours(timm ? "std" : "image_std", IMAGENET_DEVIATION, 1);
        if (deviation.stream().anyMatch(value -> value <= 0))
            throw preprocessing().refused("standard deviations > 0", deviation);
        return deviation;
    }

    private Json preprocessing() {
        return timm ? config.object("pretrained_cfg").known("pretrained_cfg") : files.json("preprocessor_config.json");
    }

    private List<Double> colours(String key, List<Double> usual, double neutral) {
        Json steps = preprocessing();
        if (!steps.flag("do_rescale", true) || Math.abs(255 * steps.number("rescale_factor", 1 / 255.0) - 1) > 1e-6)
            throw steps.refused("pixels that are scaled to [0, 1]", "another rescale_factor");
        if (!steps.flag("do_normalize", true)) return List.of(neutral, neutral, neutral);
        List<Double> values = steps.numbers(key, usual);
        if (values.size() != 3) throw steps.refused("3 numbers as " + key, values.size());
        return values;
    }
}
