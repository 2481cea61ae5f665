package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.LambdaBlock;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.norm.Dropout;
import ai.djl.nn.norm.LayerNorm;
import ai.djl.nn.pooling.Pool;
import grapevine.core.Engines;
import grapevine.data.Digits;
import grapevine.machine.vector.Products;
import grapevine.privacy.DpSgd;
import grapevine.tasks.layers.DirectBlock;
import grapevine.tasks.layers.Layer;
import grapevine.tasks.layers.LayerBuilder;
import grapevine.tasks.layers.ShapedLayer;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A run says how it computes its gradients, and which layer prevents the fastest way. */
class GradientPathTest {
    private static final String GENERAL = "computed layer by layer by PyTorch, and not directly, because ";
    private static final Experiment RING =
            Experiment.ring(3).data(new Digits(60, 20, 0)).batch(4).gossipSgd();

    /** A ReLU that claims to change nothing. */
    private static final class Mistranslated extends LambdaBlock implements DirectBlock {
        Mistranslated() {
            super(Activation::relu);
        }

        @Override
        public Layer layers(LayerBuilder builder) {
            return builder.add(ShapedLayer.reshaping(builder.shape()));
        }
    }

    @BeforeAll
    static void needTheProducts() {
        try (NDManager manager = Engines.manager("PyTorch")) {
            assumeTrue(Products.availableFor(manager));
        }
    }

    private static Conv2d.Builder convolution() {
        return Conv2d.builder().setFilters(2).setKernelShape(new Shape(5, 5)).optStride(new Shape(3, 3));
    }

    private static Experiment around(Supplier<Block> layer) {
        return RING.model(() -> new SequentialBlock()
                .add(new SequentialBlock().add(convolution().build()).add(layer.get()))
                .add(Blocks.batchFlattenBlock())
                .add(Linear.builder().setUnits(10).build()));
    }

    private static String path(Experiment experiment) {
        try (Run run = experiment.run(0)) {
            return run.gradientPath();
        }
    }

    @Test
    void ordinaryLayersAreComputedDirectly() {
        assertEquals("computed directly", path(RING));
        assertEquals("computed directly", path(RING.model("resNet8")));
        assertEquals("computed directly", path(around(() -> BatchNorm.builder().build())));
        assertEquals("computed directly", path(around(Activation::geluBlock).trainWith(new DpSgd(1, 1))));
    }

    @Test
    void theLayerThatPreventsItIsNamedByItsPlace() {
        assertEquals(
                GENERAL + "layer 0.1 (LayerNorm) is of a class that only the engine computes",
                path(around(() -> LayerNorm.builder().build())));
        assertEquals(
                GENERAL + "layer 0.1 (Mish) calls a function that only the engine has",
                path(around(Activation::mishBlock)));
        assertEquals(GENERAL + "layer 0.1.0 (LambdaBlock) calls sin", path(around(() -> new SequentialBlock()
                .addSingleton(x -> x.sin()))));
        assertEquals(
                GENERAL + "layer 0.1 (maxPool2d) pools other windows than squares side by side without padding",
                path(around(() -> Pool.maxPool2dBlock(new Shape(3, 3), new Shape(2, 2)))));
        assertEquals(
                GENERAL + "layer 0.1 (Conv2d) has groups",
                path(around(() -> convolution().optGroups(2).build())));
    }

    @Test
    void otherReasonsAreNamedToo() {
        assertEquals(
                GENERAL + "its convolutions have over 500,000 numbers in their windows for one example",
                path(around(() -> convolution()
                        .setKernelShape(new Shape(65, 65))
                        .optStride(new Shape(1, 1))
                        .optPadding(new Shape(32, 32))
                        .build())));
        assertEquals(
                GENERAL + "the network has both batch normalisation and dropout",
                path(around(() -> new SequentialBlock()
                        .addAll(BatchNorm.builder().build(), Dropout.builder().build()))));
        assertEquals("computed by the task itself", path(Experiment.ring(3).consensusOnly()));
    }

    @Test
    void aDirectNetworkThatDiffersFromTheEngineIsNotUsed() {
        try (Run run = around(Mistranslated::new).run(2);
                Run plain = around(Activation::reluBlock).run(2)) {
            assertTrue(run.gradientPath().endsWith("its outputs would differ from the engine's"), run.gradientPath());
            assertArrayEquals(plain.models()[0], run.models()[0], 1e-6);
        }
    }
}
