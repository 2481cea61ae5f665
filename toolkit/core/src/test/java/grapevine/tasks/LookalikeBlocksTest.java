package grapevine.tasks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.LambdaBlock;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.GhostBatchNorm;
import ai.djl.training.ParameterStore;
import ai.djl.util.PairList;
import grapevine.core.Engines;
import grapevine.core.Task;
import grapevine.machine.vector.Products;
import grapevine.tasks.blocks.TaskLosses;
import grapevine.tasks.internal.network.NeededOutputs;
import grapevine.tasks.internal.network.Network;
import grapevine.tasks.internal.network.Stack;
import grapevine.tasks.models.BlockAdapter.Outputs;
import java.util.List;
import java.util.Random;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A block computes what its author wrote, whatever it is called and whatever it resembles. */
class LookalikeBlocksTest {
    private static final int UNITS = 8;

    private final NDManager manager = Engines.manager("PyTorch");

    /** In a class of their own, since a condition counts against all lambdas of its class. */
    private static final class Conditional {
        static final Function<NDArray, NDArray> LARGE = x -> x.size(0) > 7 ? centred(x) : x;
        static final Function<NDArray, NDArray> SIXTEEN = x -> x.size(0) == 16 ? Activation.relu(x) : x;
    }

    private static final class DoubledRelu extends LambdaBlock {
        DoubledRelu() {
            super(Activation::relu, "ReLU");
        }

        @Override
        protected NDList forwardInternal(
                ParameterStore store, NDList x, boolean training, PairList<String, Object> more) {
            return new NDList(
                    super.forwardInternal(store, x, training, more).head().mul(training ? 2 : 1));
        }
    }

    private static final class DoubledLinear extends Linear {
        DoubledLinear() {
            super(Linear.builder().setUnits(UNITS));
        }

        @Override
        protected NDList forwardInternal(
                ParameterStore store, NDList x, boolean training, PairList<String, Object> more) {
            return new NDList(
                    super.forwardInternal(store, x, training, more).head().mul(training ? 2 : 1));
        }
    }

    private static final class ConstantNorm extends GhostBatchNorm {
        ConstantNorm() {
            super(GhostBatchNorm.builder());
        }

        @Override
        protected NDList forwardInternal(
                ParameterStore store, NDList x, boolean training, PairList<String, Object> more) {
            return new NDList(
                    super.forwardInternal(store, x, training, more).head().onesLike());
        }
    }

    @AfterEach
    void close() {
        manager.close();
    }

    private static NDArray centred(NDArray x) {
        return x.sub(x.mean(new int[] {0}, true));
    }

    private static NDArray straightThrough(NDArray x, NDArray value) {
        return x.add(value.sub(x).stopGradient());
    }

    private static Named<Supplier<Block>> function(String name, Function<NDArray, NDArray> function) {
        return named(name, () -> LambdaBlock.singleton(function, name));
    }

    private static Named<Supplier<Block>> join(String name, BinaryOperator<NDArray> join) {
        return named(
                name,
                () -> new ParallelBlock(
                        parts -> new NDList(
                                join.apply(parts.get(0).head(), parts.get(1).head())),
                        List.of(Models.linear(UNITS), Blocks.identityBlock())));
    }

    private static Block around(Block layer) {
        return new SequentialBlock().addAll(Blocks.batchFlattenBlock(), Models.linear(UNITS), layer, Models.linear(3));
    }

    private Network network(Block block) {
        return Networks.of(manager, block, new Shape(1, 2), new Shape(1, 3), "", TaskLosses.CROSS_ENTROPY, 0);
    }

    /** No fast path looks into a subclass. */
    private void assertComputedAsWritten(Supplier<Block> layer) {
        try (Task task = DirectNetworkTest.task(around(layer.get()));
                Task reference = DirectNetworkTest.task(new SequentialBlock() {}.add(around(layer.get())))) {
            NDArray X = task.start(manager, new Random(0)).mul(manager.create(new float[][] {{1}, {30}}));
            var batch = DirectNetworkTest.batch(16, 0);
            DirectNetworkTest.assertNear(reference.gradients(X, batch), task.gradients(X, batch));
            DirectNetworkTest.assertNear(reference.answers(X, batch), task.answers(X, batch));
        }
    }

    static Stream<Named<Supplier<Block>>> lookalikes() {
        return Stream.of(
                function("ReLU", x -> x.clip(0, 6)),
                function("ReLU", x -> x.clip(0, 20)),
                function("ReLU", x -> straightThrough(x, Activation.relu(x))),
                function("Tanh", x -> straightThrough(x, x.tanh())),
                function("sigmoid", x -> straightThrough(x, Activation.sigmoid(x))),
                function("batchFlatten", x -> x.scaleGradient(0.5)),
                function("identity", x -> centred(x)),
                function("unitLength", x -> centred(x)),
                function("plateau", x -> Activation.relu(x).sub(x.sub(4).clip(0, 5))),
                function("large batches", Conditional.LARGE),
                function("one batch size", Conditional.SIXTEEN),
                join("gated", (a, b) -> a.add(b).mul(b.gt(0))),
                join("one branch twice", (a, b) -> a.add(b).add(b)),
                join("one branch", (a, b) -> a),
                named("a subclass of LambdaBlock", DoubledRelu::new),
                named("a subclass of Linear", DoubledLinear::new));
    }

    @ParameterizedTest
    @MethodSource("lookalikes")
    void aLookalikeTakesTheGeneralPath(Supplier<Block> layer) {
        assertComputedAsWritten(layer);
        try (Network network = network(around(layer.get()))) {
            assertFalse(network.direct(network.row(manager)).isPresent());
            assertEquals(1, network.together(8));
        }
    }

    static Stream<Named<Supplier<Block>>> known() {
        return Stream.of(
                function("Tanh", x -> Activation.relu(x)),
                function("reshaped", x -> x.reshape(x.size(0), 2, -1)
                        .expandDims(-1)
                        .squeeze(3)
                        .flatten(1, -1)),
                join("sum", (a, b) -> b.add(a)),
                join("sum in place", (a, b) -> Activation.relu(a.addi(b))));
    }

    @ParameterizedTest
    @MethodSource("known")
    void aFunctionOfKnownOperationsIsComputedDirectly(Supplier<Block> layer) {
        assertComputedAsWritten(layer);
        try (Network network = network(around(layer.get()))) {
            assertEquals(
                    Products.availableFor(manager),
                    network.direct(network.row(manager)).isPresent());
        }
    }

    @Test
    void djlsOwnBlocksAreStacked() {
        for (Block own : List.of(
                Activation.reluBlock(),
                Activation.tanhBlock(),
                Activation.sigmoidBlock(),
                Blocks.batchFlattenBlock(UNITS)))
            try (Network network = network(around(own))) {
                assertEquals(8, network.together(8));
            }
        for (Block own : List.of(
                Activation.relu6Block(),
                Activation.softPlusBlock(),
                Activation.softSignBlock(),
                Activation.seluBlock(),
                Activation.geluBlock(),
                Blocks.identityBlock())) assertNotNull(Stack.of(around(own)));
        assertNotNull(Stack.of(new NormalisedMlp(3, 4, 5).get()));
    }

    @Test
    void hiddenUnitsAreMatchedByTheUsersOwnActivations() {
        try (Network plain = network(around(Activation.reluBlock()));
                Network capped = network(around(LambdaBlock.singleton(x -> x.clip(0, 6), "ReLU")));
                Network constant = network(around(new ConstantNorm()))) {
            assertTrue(plain.hiddenLayers().perceptron());
            assertFalse(capped.hiddenLayers().perceptron());
            NDList found = constant.hiddenLayers().activations(constant.row(manager), manager.eye(2));
            assertEquals(manager.ones(new Shape(2, UNITS)), found.head());
        }
    }

    @Test
    void aFirstLayerThatWorksInPlaceLeavesTheDataAlone() {
        try (Task task = DirectNetworkTest.task(
                        new SequentialBlock().addSingleton(x -> x.subi(0.5f)).add(Models.mlp(3, UNITS)));
                Task reference = DirectNetworkTest.task(
                        new SequentialBlock().addSingleton(x -> x.sub(0.5f)).add(Models.mlp(3, UNITS)))) {
            NDArray X = task.start(manager, new Random(0));
            assertArrayEquals(
                    reference.evaluate(X).get("loss"), task.evaluate(X).get("loss"), 1e-6);
            assertTrue(task.hiddenLayers().isPresent());
        }
    }

    @Test
    void aLastLayerIsNotRefusedForItsName() {
        NeededOutputs labels = new NeededOutputs(Outputs.LABELS, new Shape(3), "");
        assertTrue(labels.adapter(LambdaBlock.singleton(x -> x, "sigmoid"), 1, new Shape(1, 3))
                .isPlain());
        assertThrows(
                IllegalArgumentException.class, () -> labels.adapter(Activation.sigmoidBlock(), 1, new Shape(1, 3)));
    }
}
