package grapevine.pretrained.internal.resnet;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.AbstractBlock;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.pooling.Pool;
import ai.djl.training.ParameterStore;
import ai.djl.util.PairList;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.ResNetTensors;
import grapevine.pretrained.internal.resnet.ResNetLayers.Convolution;
import grapevine.pretrained.internal.resnet.ResNetLayers.Residual;
import grapevine.tasks.models.FeatureBlock;
import grapevine.tasks.models.OutputLayer;
import grapevine.tasks.models.ResizingBlock;
import java.util.List;
import java.util.function.Supplier;

/** A ResNet that starts at pretrained weights, with a new classifier. Its parameters have torchvision's names. */
public final class ResNetBlock extends AbstractBlock implements ResizingBlock, FeatureBlock {
    private static final float EPSILON = 1e-5f, MOMENTUM = 0.9f;
    private static final int TESTED_AT_ONCE = 32; // images
    private static final List<Parameter.Type> NORM_TYPES =
            List.of(Parameter.Type.GAMMA, Parameter.Type.BETA, Parameter.Type.RUNNING_MEAN, Parameter.Type.RUNNING_VAR);

    private final Supplier<ModelFiles> files;
    private final ResNetLayers layers;
    private final int size;
    private final Block classifier = addChildBlock("fc", new OutputLayer());
    private ResNetTensors tensors; // open while the block is initialised
    private ImagePreparation preparation;

    /**
     * Reads no weights until it is initialised.
     *
     * @param size the height and width to which images are resized
     * @param frozen how many stages keep their weights and statistics; the stem belongs to the first
     */
    public ResNetBlock(Supplier<ModelFiles> files, ResNetLayers layers, int size, int frozen) {
        this.files = files;
        this.layers = layers;
        this.size = size;
        add(layers.stem(), frozen > 0);
        for (Residual block : layers.blocks())
            block.convolutions().forEach(layer -> add(layer, block.stage() <= frozen));
    }

    @Override
    public int imageSize() {
        return size;
    }

    private void add(Convolution layer, boolean frozen) {
        add(layer.name() + ".weight", Parameter.Type.WEIGHT, !frozen, layer.shape());
        for (int k = 0; k < NORM_TYPES.size(); k++) {
            boolean statistic = k >= 2;
            add(
                    layer.norm() + ResNetLayers.NORM_TENSORS.get(k),
                    NORM_TYPES.get(k),
                    !frozen && !statistic,
                    layer.outputs());
        }
    }

    private void add(String name, Parameter.Type type, boolean trained, long... shape) {
        addParameter(Parameter.builder()
                .setName(name)
                .setType(type)
                .optShape(new Shape(shape))
                .optRequiresGrad(trained)
                .optInitializer((manager, sides, numbers) -> read(manager, name, shape))
                .build());
    }

    private NDArray read(NDManager manager, String name, long... shape) {
        if (tensors != null) return tensors.tensor(manager, name, shape);
        try (ModelFiles open = files.get()) { // differentStarts() initialises parameters again
            return new ResNetTensors(open).tensor(manager, name, shape);
        }
    }

    @Override
    public void initialize(NDManager manager, DataType type, Shape... inputs) {
        String engine = manager.getEngine().getEngineName();
        require(engine.equals("PyTorch"), "PretrainedResNet(name) needs engine(\"PyTorch\"), got " + engine);
        try (ModelFiles open = files.get()) {
            tensors = new ResNetTensors(open);
            long side = Math.max(inputs[0].get(2), inputs[0].get(3));
            preparation = new ImagePreparation(manager, side, size, tensors.mean(), tensors.deviation());
            super.initialize(manager, type, inputs);
        } finally {
            tensors = null;
        }
    }

    @Override
    protected void initializeChildBlocks(NDManager manager, DataType type, Shape... inputs) {
        classifier.initialize(manager, type, new Shape(inputs[0].get(0), layers.features()));
    }

    @Override
    public Shape[] getOutputShapes(Shape[] inputs) {
        return classifier.getOutputShapes(inputs);
    }

    @Override
    protected NDList forwardInternal(
            ParameterStore store, NDList inputs, boolean training, PairList<String, Object> options) {
        return forwardWithFeatures(store, inputs, training, new NDList());
    }

    @Override
    public NDList forwardWithFeatures(ParameterStore store, NDList inputs, boolean training, NDList found) {
        NDArray images = inputs.singletonOrThrow();
        NDArray features = training ? features(store, images, true) : inParts(store, images);
        found.add(features);
        return classifier.forward(store, new NDList(features), training);
    }

    /** The features of many test images, with the memory of a few. */
    private NDArray inParts(ParameterStore store, NDArray images) {
        long count = images.size(0);
        NDList features = new NDList();
        for (long from = 0; from < count; from += TESTED_AT_ONCE)
            try (NDManager scope = images.getManager().newSubManager()) {
                NDArray some =
                        images.get(scope, new NDIndex().addSliceDim(from, Math.min(count, from + TESTED_AT_ONCE)));
                features.add(scope.ret(features(store, some, false)));
            }
        return NDArrays.concat(features);
    }

    private NDArray features(ParameterStore store, NDArray images, boolean training) {
        NDArray x = Activation.relu(apply(layers.stem(), store, preparation.of(images), training));
        x = Pool.maxPool2d(x, new Shape(3, 3), new Shape(2, 2), new Shape(1, 1), false);
        for (Residual block : layers.blocks()) {
            NDArray y = apply(block.path().get(0), store, x, training);
            for (Convolution next : block.path().subList(1, block.path().size()))
                y = apply(next, store, Activation.relu(y), training);
            x = Activation.relu(y.add(block.shortcut() == null ? x : apply(block.shortcut(), store, x, training)));
        }
        return x.reshape(x.size(0), layers.features(), -1).mean(new int[] {2});
    }

    /** A frozen layer normalises with its pretrained statistics in training too. */
    private NDArray apply(Convolution layer, ParameterStore store, NDArray x, boolean training) {
        Parameter kernel = parameters.get(layer.name() + ".weight");
        List<NDArray> norm = ResNetLayers.NORM_TENSORS.stream()
                .map(tensor -> store.getValue(parameters.get(layer.norm() + tensor), x.getDevice(), training))
                .toList();
        Shape stride = new Shape(layer.stride(), layer.stride()),
                padding = new Shape(layer.side() / 2, layer.side() / 2);
        try (NDArray y = Conv2d.conv2d(x, store.getValue(kernel, x.getDevice(), training), null, stride, padding)
                .head()) {
            boolean ofBatch = training && kernel.requiresGradient();
            return BatchNorm.batchNorm(
                            y, norm.get(2), norm.get(3), norm.get(0), norm.get(1), 1, MOMENTUM, EPSILON, ofBatch)
                    .head();
        }
    }
}
