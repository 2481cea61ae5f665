package grapevine.tasks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.training.loss.Loss;
import grapevine.tasks.internal.network.Learning;
import grapevine.tasks.internal.network.Lesson;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.internal.network.Network;
import grapevine.tasks.models.BlockAdapter.Outputs;
import java.util.OptionalDouble;

/** Uses a {@link Network} without a task. */
final class Networks {
    private Networks() {}

    /** A network whose outputs have exactly this shape; {@code needed} says so in words. */
    static Network of(NDManager parent, Block block, Shape input, Shape output, String needed, Loss loss, long seed) {
        return new Network(parent, block, input, new NeededOutputs(Outputs.EXACT, output.slice(1), needed), loss, seed);
    }

    /** One client's gradient, shape (1, d), in the manager of the examples. */
    static NDArray gradient(Network network, NDArray row, NDArray examples, NDArray targets, long seed) {
        try (Learning learning = network.learn(Integer.MAX_VALUE)) {
            Learning.Lessons one = (from, to) -> new Lesson(learning.scope(), row, examples, targets, seed);
            NDArray gradient = learning.rows(row, 1, one, OptionalDouble.empty());
            gradient.attach(examples.getManager());
            return gradient;
        }
    }
}
