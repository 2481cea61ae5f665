package grapevine.tasks;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.norm.Dropout;
import grapevine.base.Quoted;
import grapevine.data.Dataset;
import grapevine.data.labels.LabelSpace;
import grapevine.tasks.blocks.ChannelDropout;
import grapevine.tasks.blocks.EmbeddingLayer;
import grapevine.tasks.blocks.GroupNorm;
import grapevine.tasks.blocks.MaxPool;
import grapevine.tasks.models.ModelNames;
import grapevine.tasks.transformer.Transformer;
import grapevine.tasks.transformer.TransformerSizes;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.stream.IntStream;

/**
 * Models by name, built from DJL blocks. They have one output (logit) per class, one per pixel for {@code uNet}, or one
 * per target or label.
 */
public final class Models {
    private static final int MOST = 1_000_000; // outputs
    private static final int CONV_NET_SIDE = 16;
    private static final List<Integer> ANY_IMAGE = List.of(1, 1 << 20, 1 << 20);

    private Models() {}

    /** The model with this name for images of any size. Throws for unknown names. */
    public static Block named(String name) {
        return named(name, ANY_IMAGE, 2);
    }

    /**
     * The model with this name for these data. Data with masks need {@code uNet}, images without classes {@code vae} or
     * {@code convVae}. {@code softmax} needs classes and {@code linear} needs targets or several labels.
     */
    public static Block named(String name, Dataset data) {
        if (data == null) throw new IllegalArgumentException("model(name) needs a data set, got null");
        LabelSpace space = data.metadata().labelSpace();
        int targets = data.train().targetWidth();
        if (space != null && space.kind() == LabelSpace.Kind.PER_TOKEN)
            throw new IllegalArgumentException(
                    "data(source) needs a model of your own for a class per token, got model(\""
                            + name + "\") for " + data.name()
                            + "; use model(() -> block) or model(new Exported(file)) with logits"
                            + " of the shape (batch, " + targets + ", "
                            + space.names().size() + ")"
                            + (IntStream.range(0, data.train().targets().length)
                                            .anyMatch(k -> data.train().targets()[k] < 0)
                                    ? ""
                                    : ", or target(Target.NUMBER) if the labels are numbers to predict"));
        Block block =
                named(name, data.shape(), targets > 0 ? targets : data.classes().size());
        if (block instanceof Transformer) return block; // it encodes texts itself
        if (block instanceof Vae) {
            Autoencoder.requirePictures(data);
            return block;
        }
        String kind = name.trim().toLowerCase(Locale.ROOT).replaceFirst("\\(.*", "");
        boolean finds = kind.equals("unet");
        if (finds && !data.masked())
            throw new IllegalArgumentException("model(\"" + name + "\") needs data with masks, got " + data.name()
                    + "; use data(\"polyps\"), or for "
                    + (data.numeric() ? "targets model(\"mlp(64, 64)\")" : "classes model(\"mlp(64)\")"));
        if (!finds && data.masked())
            throw new IllegalArgumentException("model(\"" + name + "\") needs data with classes to tell apart, got the"
                    + " masks of " + data.name() + "; for masks use model(\"uNet\")");
        if (kind.equals("softmax") && data.numeric())
            throw new IllegalArgumentException("model(\"" + name + "\") needs data with classes to tell apart, got the"
                    + " targets of " + data.name() + "; for targets use model(\"linear\")");
        if (kind.equals("softmax") && space != null)
            throw new IllegalArgumentException("model(\"" + name + "\") needs one class per example, got " + space
                    + " in " + data.name() + "; for a logistic regression per label use model(\"linear\")");
        if (kind.equals("linear") && targets == 0)
            throw new IllegalArgumentException("model(\"" + name + "\") needs data with targets to predict, got "
                    + data.name() + "; for classes use model(\"softmax\")");
        return block;
    }

    /**
     * The model with this name: {@code softmax}, {@code linear}, {@code mlp(h, ...)}, {@code convNet}, {@code leNet},
     * {@code fedAvgCnn}, {@code dropoutCnn}, {@code groupNormCnn}, {@code patchResNet}, {@code resNet8}, {@code resNet20}, {@code resNet20BatchNorm}, {@code resNet18}, {@code resNet50}, {@code uNet(w, ...)}, {@code vae(h, ..., latent)}, {@code
     * convVae(w, ..., latent)} or {@code transformer(width, layers, heads, context)}. Without sizes, {@code uNet} is {@code uNet(8, 16, 32)}, {@code vae} is {@code vae(512,
     * 256, 2)} and {@code convVae} is {@code convVae(32, 64, 32)}.
     *
     * <p>{@code transformer} is a small Llama that predicts each next byte of a text. Sizes that are left out at the end
     * are those of {@code transformer(64, 4, 4, 64)}, which has 234,048 parameters.
     *
     * @param shape of one example: (channels, height, width) or (features)
     * @param classes the number of outputs
     */
    public static Block named(String name, List<Integer> shape, int classes) {
        requireOutputs("named(name, shape, classes)", classes);
        requireShape("model(name)", shape);
        if (name == null) throw new IllegalArgumentException("model(name) needs a name, got null");
        Matcher parts = ModelNames.PATTERN.matcher(name.trim());
        boolean sized = parts.matches() && parts.group(2) != null;
        if (parts.matches())
            switch (parts.group(1).toLowerCase(Locale.ROOT) + (sized ? "(h)" : "")) {
                case "softmax":
                    return softmax(classes);
                case "linear":
                    return affine(classes);
                case "mlp(h)":
                    return mlp(classes, ModelNames.sizes(parts));
                case "convnet":
                    return convNet(shape, classes);
                case "lenet":
                    return leNet(shape, classes);
                case "fedavgcnn":
                    return fedAvgCnn(shape, classes);
                case "dropoutcnn":
                    return dropoutCnn(shape, classes);
                case "groupnormcnn":
                    return groupNormCnn(shape, classes);
                case "patchresnet":
                    return patchResNet(shape, classes);
                case "resnet8":
                    return resNet8(shape, classes);
                case "resnet20":
                    return resNet20(shape, classes);
                case "resnet20batchnorm":
                    return resNet20BatchNorm(shape, classes);
                case "resnet18":
                    return resNet18(shape, classes);
                case "resnet50":
                    return resNet50(shape, classes);
                case "unet":
                    return UNet.of(shape, 8, 16, 32);
                case "unet(h)":
                    return UNet.of(shape, ModelNames.sizes(parts));
                case "vae":
                    return vae("vae", shape, 512, 256, 2);
                case "vae(h)":
                    return vae("vae", shape, ModelNames.sizes(parts));
                case "convvae":
                    return vae("convVae", shape, 32, 64, 32);
                case "convvae(h)":
                    return vae("convVae", shape, ModelNames.sizes(parts));
                case "transformer":
                case "transformer(h)":
                    return new Transformer(TransformerSizes.of(ModelNames.sizes(parts)));
                default:
            }
        throw new IllegalArgumentException("model(name) needs one of " + String.join(", ", ModelNames.ALL) + ", got "
                + Quoted.of(name) + "; for a model of your own use model(() -> block)");
    }

    /** Softmax regression: one linear layer. */
    public static Block softmax(int classes) {
        return affine(classes);
    }

    /** Linear regression: one linear layer, f(x) = W x + b. */
    public static Block affine(int targets) {
        requireOutputs("affine(targets)", targets);
        return new SequentialBlock().add(Blocks.batchFlattenBlock()).add(linear(targets));
    }

    /** A multilayer perceptron: fully connected layers of these widths with ReLU, then a linear layer. */
    public static Block mlp(int classes, int... widths) {
        requireOutputs("mlp(classes, widths)", classes);
        if (widths == null || widths.length == 0 || Arrays.stream(widths).anyMatch(w -> w < 1))
            throw new IllegalArgumentException(
                    "mlp(widths) needs at least one width, all >= 1, got " + Arrays.toString(widths));
        SequentialBlock block = new SequentialBlock().add(Blocks.batchFlattenBlock());
        for (int width : widths) block.add(linear(width)).add(Activation.reluBlock());
        return block.add(linear(classes));
    }

    /**
     * A small convolutional network with dropout, 21,840 parameters for 28x28 images and ten classes:
     *
     * <pre>
     *   5x5 convolution to 10 channels, maximum of 2x2 pixels, ReLU, dropout of half the channels
     *   5x5 convolution to 20 channels, maximum of 2x2 pixels, ReLU
     *   linear to 50, ReLU, dropout of half the units
     *   linear to the classes
     * </pre>
     *
     * <p>The MNIST classifier of the nonlinear gossip paper, table S3, which follows PyTorch's MNIST example.
     */
    public static Block convNet(List<Integer> shape, int classes) {
        requireImages("convNet", shape);
        requireOutputs("convNet(shape, classes)", classes);
        requireSide("convNet", shape, CONV_NET_SIDE);
        return new SequentialBlock()
                .add(pooled(10).add(new ChannelDropout(0.5f)))
                .add(pooled(20))
                .add(Blocks.batchFlattenBlock())
                .add(linear(50))
                .add(
                        new SequentialBlock() // one child, since the names of stored parameters count the children
                                .add(Activation.reluBlock())
                                .add(Dropout.builder().optRate(0.5f).build()))
                .add(linear(classes));
    }

    private static SequentialBlock pooled(int channels) {
        return new SequentialBlock()
                .add(conv(channels, 5, 1, 0, true))
                .add(new MaxPool(2))
                .add(Activation.reluBlock());
    }

    /**
     * LeNet-5 with ReLU and max-pooling: 5x5 convolutions with 6 and 16 channels, then linear layers to 120, 84 and the
     * classes. The first convolution pads small images, such as 28x28, to 32x32. ReLU follows pooling, where it has a
     * quarter of the work and the same result.
     *
     * <p>LeCun et al., Gradient-Based Learning Applied to Document Recognition, Proceedings of the IEEE 1998.
     */
    public static Block leNet(List<Integer> shape, int classes) {
        requireImages("leNet", shape);
        requireOutputs("leNet(shape, classes)", classes);
        return new SequentialBlock()
                .add(conv(6, 5, 1, Math.max(0, (33 - Math.min(shape.get(1), shape.get(2))) / 2), true))
                .add(new MaxPool(2))
                .add(Activation.reluBlock())
                .add(conv(16, 5, 1, 0, true))
                .add(new MaxPool(2))
                .add(Activation.reluBlock())
                .add(Blocks.batchFlattenBlock())
                .add(linear(120))
                .add(Activation.reluBlock())
                .add(linear(84))
                .add(Activation.reluBlock())
                .add(linear(classes));
    }

    /**
     * The convolutional network of the FedAvg paper, 1,663,370 parameters for 28x28 images and ten classes:
     *
     * <pre>
     *   5x5 convolution with padding to 32 channels, ReLU, maximum of 2x2 pixels
     *   5x5 convolution with padding to 64 channels, ReLU, maximum of 2x2 pixels
     *   linear to 512, ReLU
     *   linear to the classes
     * </pre>
     *
     * <p>McMahan et al., <a href="https://arxiv.org/abs/1602.05629">Communication-Efficient Learning of Deep Networks from
     * Decentralized Data</a>, AISTATS 2017, section 3.
     */
    public static Block fedAvgCnn(List<Integer> shape, int classes) {
        requireImages("fedAvgCnn", shape);
        requireOutputs("fedAvgCnn(shape, classes)", classes);
        requireSide("fedAvgCnn", shape, 4);
        SequentialBlock block = new SequentialBlock();
        for (int channels : new int[] {32, 64})
            block.add(conv(channels, 5, 1, 2, true)).add(Activation.reluBlock()).add(new MaxPool(2));
        return block.add(Blocks.batchFlattenBlock())
                .add(linear(512))
                .add(Activation.reluBlock())
                .add(linear(classes));
    }

    /**
     * The network of the usual benchmark of federated simulators, 1,626,442 parameters for CIFAR-10:
     *
     * <pre>
     *   3x3 convolution to 32 channels, ReLU
     *   3x3 convolution to 64 channels, ReLU, maximum of 2x2 pixels, dropout of a quarter of the units
     *   linear to 128, ReLU, dropout of half the units
     *   linear to the classes
     * </pre>
     *
     * <p>Granqvist et al., <a href="https://arxiv.org/abs/2404.06430">pfl-research: simulation framework for accelerating
     * research in Private Federated Learning</a>, 2024.
     */
    public static Block dropoutCnn(List<Integer> shape, int classes) {
        requireImages("dropoutCnn", shape);
        requireOutputs("dropoutCnn(shape, classes)", classes);
        requireSide("dropoutCnn", shape, 6);
        return new SequentialBlock()
                .add(conv(32, 3, 1, 0, true))
                .add(Activation.reluBlock())
                .add(conv(64, 3, 1, 0, true))
                .add(Activation.reluBlock())
                .add(new MaxPool(2))
                .add(Dropout.builder().optRate(0.25f).build())
                .add(Blocks.batchFlattenBlock())
                .add(linear(128))
                .add(Activation.reluBlock())
                .add(Dropout.builder().optRate(0.5f).build())
                .add(linear(classes));
    }

    /**
     * A residual network of eight layers that a laptop trains from scratch in minutes, 135,972 parameters for CIFAR-100.
     * Its windows do not overlap, so an image needs a twentieth of the operations of {@link #resNet8}:
     *
     * <pre>
     *   4x4 convolution of stride 4 to 32 channels
     *   2x2 convolution of stride 2 to 64 channels, a residual block of two 1x1 convolutions
     *   2x2 convolution of stride 2 to 128 channels, a residual block of two 1x1 convolutions
     *   linear to the classes
     * </pre>
     *
     * <p>Each convolution is followed by group normalisation with one group, and by ReLU. The first pads images to a
     * multiple of 16 pixels, such as 28x28 to 32x32.
     */
    public static Block patchResNet(List<Integer> shape, int classes) {
        requireImages("patchResNet", shape);
        requireOutputs("patchResNet(shape, classes)", classes);
        return PatchResNet.of(shape.get(1), shape.get(2), classes);
    }

    /**
     * A small convolutional network with overlapping filters, 229,924 parameters for CIFAR-100. It learns photographs in
     * far fewer epochs than {@link #patchResNet}:
     *
     * <pre>
     *   4x4 convolution of stride 2 to 32 channels, maximum of 2x2 pixels
     *   3x3 convolution to 64 channels, maximum of 2x2 pixels
     *   3x3 convolution to 128 channels
     *   1x1 convolution to 256 channels, mean of 2x2 pixels
     *   linear to the classes
     * </pre>
     *
     * <p>Each convolution is followed by group normalisation with 8 groups, and by ReLU.
     */
    public static Block groupNormCnn(List<Integer> shape, int classes) {
        requireImages("groupNormCnn", shape);
        requireOutputs("groupNormCnn(shape, classes)", classes);
        requireSide("groupNormCnn", shape, 16);
        return GroupNormCnn.of(classes);
    }

    /**
     * The smallest ResNet for 28x28 and 32x32 images: three stages of one residual block, 16, 32 and 64 channels, group
     * normalisation with 8 groups.
     *
     * <p>He et al., <a href="https://arxiv.org/abs/1512.03385">Deep Residual Learning for Image Recognition</a>, CVPR
     * 2016, section 4.2 with n = 1.
     */
    public static Block resNet8(List<Integer> shape, int classes) {
        requireImages("resNet8", shape);
        requireOutputs("resNet8(shape, classes)", classes);
        return new ResNet(16, 8, List.of(1, 1, 1)).basic(classes);
    }

    /**
     * ResNet-20, the usual network for CIFAR-10: {@link #resNet8} with three residual blocks in each stage, and 272,474
     * parameters for ten classes. Its group normalisation does not mind that clients have different data.
     *
     * <p>He et al., CVPR 2016, section 4.2 with n = 3. Differs: where the shape changes, the shortcut is a 1x1
     * convolution, their option B.
     */
    public static Block resNet20(List<Integer> shape, int classes) {
        requireImages("resNet20", shape);
        requireOutputs("resNet20(shape, classes)", classes);
        return new ResNet(16, 8, List.of(3, 3, 3)).basic(classes);
    }

    /** {@link #resNet20} with batch normalisation, as He et al. have it. */
    public static Block resNet20BatchNorm(List<Integer> shape, int classes) {
        requireImages("resNet20BatchNorm", shape);
        requireOutputs("resNet20BatchNorm(shape, classes)", classes);
        return new ResNet(16, () -> BatchNorm.builder().build(), List.of(3, 3, 3)).basic(classes);
    }

    /**
     * ResNet-18 for small images, such as 32x32: stages of 2, 2, 2, 2 basic blocks, 64 to 512 channels, group
     * normalisation with 32 groups, 11.2 million parameters. Its first convolution is 3x3 without stride and pooling.
     *
     * <p>He et al., CVPR 2016, table 1.
     */
    public static Block resNet18(List<Integer> shape, int classes) {
        requireImages("resNet18", shape);
        requireOutputs("resNet18(shape, classes)", classes);
        return new ResNet(64, 32, List.of(2, 2, 2, 2)).basic(classes);
    }

    /**
     * ResNet-50 for small images, such as 32x32: stages of 3, 4, 6, 3 bottleneck blocks, 256 to 2048 channels, group
     * normalisation with 32 groups, 23.5 million parameters. Its first convolution is that of {@link #resNet18}.
     *
     * <p>He et al., CVPR 2016, table 1.
     */
    public static Block resNet50(List<Integer> shape, int classes) {
        requireImages("resNet50", shape);
        requireOutputs("resNet50(shape, classes)", classes);
        return new ResNet(64, 32, List.of(3, 4, 6, 3)).bottleneck(classes);
    }

    /** Group normalisation of images, shape (batch, channels, height, width). */
    public static Block groupNorm(int groups) {
        if (groups < 1) throw new IllegalArgumentException("groupNorm(groups) needs groups >= 1, got " + groups);
        return new GroupNorm(groups);
    }

    /**
     * A learned vector for each whole number from 0 to size - 1, such as a character: from shape (batch, ...) to (batch,
     * ..., dimensions).
     */
    public static Block embedding(int size, int dimensions) {
        if (size < 1 || dimensions < 1 || (long) size * dimensions > Integer.MAX_VALUE)
            throw new IllegalArgumentException(
                    "Models.embedding(size, dimensions) needs numbers >= 1 whose product is an int, got " + size
                            + " and " + dimensions);
        return new EmbeddingLayer(size, dimensions);
    }

    private static Block vae(String model, List<Integer> shape, int... sizes) {
        requireImages(model, shape);
        return model.equals("vae") ? VaeModels.dense(shape, sizes) : VaeModels.convolutional(shape, sizes);
    }

    private static void requireOutputs(String call, int outputs) {
        if (outputs < 1 || outputs > MOST)
            throw new IllegalArgumentException("Models." + call + " needs 1 to " + MOST + " outputs, got " + outputs);
    }

    private static void requireShape(String call, List<Integer> shape) {
        if (shape == null || shape.stream().anyMatch(side -> side == null || side < 1))
            throw new IllegalArgumentException(call + " needs examples of a shape whose sides are >= 1, got " + shape);
    }

    private static void requireImages(String model, List<Integer> shape) {
        requireShape("model(\"" + model + "\")", shape);
        if (shape.size() != 3)
            throw new IllegalArgumentException(
                    "model(\"" + model + "\") needs images of shape (channels, height, width),"
                            + " got examples of shape " + shape + "; for tables use model(\"mlp(64)\")");
    }

    private static void requireSide(String model, List<Integer> shape, int side) {
        if (Math.min(shape.get(1), shape.get(2)) < side)
            throw new IllegalArgumentException("model(\"" + model + "\") needs images of at least " + side + " x "
                    + side + " pixels, got examples of shape " + shape + "; use model(\"mlp(64)\")");
    }

    static Block conv(int channels, int kernel, int stride, int padding, boolean bias) {
        return Conv2d.builder()
                .setKernelShape(new Shape(kernel, kernel))
                .setFilters(channels)
                .optStride(new Shape(stride, stride))
                .optPadding(new Shape(padding, padding))
                .optBias(bias)
                .build();
    }

    static Block linear(long units) {
        return Linear.builder().setUnits(units).build();
    }
}
