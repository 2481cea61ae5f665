package grapevine.tasks;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.pooling.Pool;
import grapevine.tasks.blocks.MaxPool;

/** The layers of {@link Models#groupNormCnn}. */
final class GroupNormCnn {
    private GroupNormCnn() {}

    static Block of(int classes) {
        Shape window = new Shape(2, 2);
        return new SequentialBlock()
                .add(layer(32, 4, 2))
                .add(new MaxPool(2))
                .add(layer(64, 3, 1))
                .add(new MaxPool(2))
                .add(layer(128, 3, 1))
                .add(layer(256, 1, 1))
                .add(Pool.avgPool2dBlock(window, window))
                .add(Blocks.batchFlattenBlock())
                .add(Models.linear(classes));
    }

    private static Block layer(int channels, int kernel, int stride) {
        return new SequentialBlock()
                .add(Models.conv(channels, kernel, stride, (kernel - 1) / 2, false))
                .add(Models.groupNorm(8))
                .add(Activation.reluBlock());
    }
}
