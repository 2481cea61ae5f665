package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.pooling.Pool;
import grapevine.Experiment;
import grapevine.algorithms.internal.Assignment;
import grapevine.core.Algorithm;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.HiddenLayers;
import grapevine.core.Layout.Slice;
import grapevine.core.Task;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestEngines.EngineSource;
import grapevine.fixtures.WrappedTask;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.tasks.Classification;
import grapevine.tasks.Experts;
import grapevine.tasks.Models;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DIMAT on networks other than dense ones with ReLU. */
class DimatTest {
    private static final int EXAMPLES = 128; // with few, two units may be active on the same single example
    private static final Dataset DIGITS = new Digits(EXAMPLES, 10, 0).load();
    private static final int[] ALL = IntStream.range(0, EXAMPLES).toArray();
    private static final Batch BOTH = new Batch(new int[][] {ALL, ALL}, 0);

    /** Two clients with the same examples that start at these models, and do not learn. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Pair(Task inner, double[][] models) implements WrappedTask {
        @Override
        public NDArray start(NDManager manager, RandomGenerator random) {
            return manager.create(models).toType(DataType.FLOAT32, false);
        }

        @Override
        public NDArray gradients(NDArray X, Batch batch) {
            return X.zerosLike();
        }

        @Override
        public NDArray examples(NDManager manager, Batch batch) {
            return inner.examples(manager, BOTH);
        }

        @Override
        public Optional<HiddenLayers> hiddenLayers() {
            return inner.hiddenLayers();
        }

        float[] answers(double[]... rows) {
            try (NDManager scope = Engines.manager(inner.engine())) {
                return inner.answers(scope.create(rows).toType(DataType.FLOAT32, false), BOTH)
                        .toFloatArray();
            }
        }

        double[][] after(Algorithm<?> algorithm) {
            var plan = SmallTasks.plan(algorithm, MixingMatrix.metropolis(Topology.complete(2)), this);
            return SmallTasks.models(SmallTasks.on(inner.engine(), plan), 1);
        }
    }

    private static Block convolution(int channels) {
        return Conv2d.builder()
                .setKernelShape(new Shape(5, 5))
                .optStride(new Shape(3, 3))
                .setFilters(channels)
                .build();
    }

    private static Block dense(int units) {
        return Linear.builder().setUnits(units).build();
    }

    private static Block named(String name) {
        return switch (name) {
            case "tanh" ->
                new SequentialBlock().addAll(Blocks.batchFlattenBlock(), dense(6), Activation.tanhBlock(), dense(10));
            case "batchNorm" ->
                new SequentialBlock()
                        .addAll(convolution(5), BatchNorm.builder().build(), Activation.geluBlock())
                        .addAll(Pool.avgPool2dBlock(new Shape(2, 2)), Blocks.batchFlattenBlock(), dense(10));
            default -> Models.named(name, DIGITS);
        };
    }

    private static Task task(String model, String engine) {
        return new Classification(DIGITS, List.of(ALL, ALL), named(model), engine, 1);
    }

    /** Random weights of the usual size; biases and scales differ from unit to unit. */
    private static double[] randomModel(Task task) {
        Random random = new Random(2);
        double[] model = new double[task.layout().size()];
        for (Slice slice : task.layout().slices()) {
            double size = slice.shape().size() == 1
                    ? 0.2
                    : Math.sqrt(2.0 * slice.shape().get(0) / slice.size());
            for (int k = 0; k < slice.size(); k++) model[slice.offset() + k] = size * random.nextGaussian();
        }
        return model;
    }

    /** Shuffles the units of all hidden layers, index by index and without the code under test. */
    private static double[] shuffled(double[] model, List<Slice> slices) {
        double[] copy = new double[model.length];
        List<Slice> weights =
                slices.stream().filter(slice -> slice.shape().size() > 1).toList();
        List<Integer> inputs = List.of(0);
        List<Integer> outputs = List.of(0);
        for (Slice slice : slices) {
            int units = slice.shape().get(0).intValue();
            boolean weight = slice.shape().size() > 1;
            if (weight) {
                inputs = outputs;
                outputs = new ArrayList<>(IntStream.range(0, units).boxed().toList());
                if (weights.indexOf(slice) < weights.size() - 1) Collections.shuffle(outputs, new Random(units));
            }
            int row = slice.size() / units;
            int block = weight ? row / inputs.size() : 1;
            for (int k = 0; k < slice.size(); k++) {
                int column = weight ? inputs.get(k % row / block) * block + k % block : 0;
                copy[slice.offset() + k] = model[slice.offset() + outputs.get(k / row) * row + column];
            }
        }
        return copy;
    }

    @ParameterizedTest
    @EngineSource({
        "leNet, PyTorch",
        "leNet, MXNet",
        "convNet, PyTorch",
        "tanh, PyTorch",
        "batchNorm, PyTorch",
        "batchNorm, MXNet"
    })
    @Tag("slow")
    void aPermutedCopyMergesBackToTheSameFunction(String name, String engine) {
        try (Task task = task(name, engine)) {
            double[] model = randomModel(task);
            Pair pair = new Pair(
                    task, new double[][] {model, shuffled(model, task.layout().slices())});
            float[] expected = pair.answers(model, model);
            assertArrayEquals(expected, pair.answers(pair.models()), 1e-4f, "the copy computes the same");
            assertArrayEquals(expected, pair.answers(pair.after(new Dimat(0.1, 1))), 1e-4f);
            float[] averaged = pair.answers(pair.after(new GossipSgd(0.1)));
            assertTrue(IntStream.range(0, expected.length).anyMatch(k -> Math.abs(averaged[k] - expected[k]) > 0.05));
        }
    }

    /**
     * Shuffles the channels of a ResNet of basic blocks, from the drawing in its paper and without the code under test.
     * Each convolution is followed by a scale and a shift. A block has two, and a third on its shortcut if it widens.
     */
    private static double[] shuffledResNet(double[] model, List<Slice> slices, int groups) {
        double[] copy = model.clone();
        Random random = new Random(5);
        int[] stream = order(16, groups, random);
        move(copy, slices.subList(0, 3), stream, new int[] {0});
        int at = 3;
        while (at < slices.size() - 2) {
            int channels = slices.get(at).shape().getFirst().intValue();
            boolean widens = channels > stream.length;
            int[] inner = order(channels, groups, random);
            int[] next = widens ? order(channels, groups, random) : stream;
            move(copy, slices.subList(at, at + 3), inner, stream);
            move(copy, slices.subList(at + 3, at + 6), next, inner);
            if (widens) move(copy, slices.subList(at + 6, at + 9), next, stream);
            at += widens ? 9 : 6;
            stream = next;
        }
        move(copy, slices.subList(at, at + 2), IntStream.range(0, 10).toArray(), stream);
        return copy;
    }

    /** A random order that keeps each group together. */
    private static int[] order(int channels, int groups, Random random) {
        int size = channels / groups;
        return random.ints(0, groups)
                .distinct()
                .limit(groups)
                .flatMap(group ->
                        random.ints(group * size, (group + 1) * size).distinct().limit(size))
                .toArray();
    }

    private static void move(double[] model, List<Slice> layer, int[] outputs, int[] inputs) {
        double[] before = model.clone();
        for (Slice slice : layer) {
            int row = slice.size() / outputs.length;
            int block = row / inputs.length;
            for (int k = 0; k < slice.size(); k++) {
                int column = slice.shape().size() > 1 ? inputs[k % row / block] * block + k % block : 0;
                model[slice.offset() + k] = before[slice.offset() + outputs[k / row] * row + column];
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"resNet8, 8", "resNet20BatchNorm, 1"})
    @Tag("long")
    void aPermutedResidualNetworkMergesBackToItself(String name, int groups) {
        try (Task task = task(name, "PyTorch")) {
            double[] model = randomModel(task);
            List<Slice> slices = task.layout().slices();
            for (Slice slice : slices) // scales and shifts near 1, so that no channel is dead and ties with another
            if (slice.shape().size() == 1) for (int k = 0; k < slice.size(); k++) model[slice.offset() + k] += 1;
            Pair pair = new Pair(task, new double[][] {model, shuffledResNet(model, slices, groups)});
            assertArrayEquals(
                    pair.answers(model, model), pair.answers(pair.models()), 1e-3f, "the copy computes the same");
            double[][] merged = pair.after(new Dimat(0.1, 1));
            assertArrayEquals(model, merged[0], 1e-6);
            assertArrayEquals(pair.models()[1], merged[1], 1e-6);
        }
    }

    @Test
    void theAssignmentKeepsGroupsTogether() {
        // freely, units 0 and 1 would take 0 and 2, of two groups; in their own groups they get 0.9 + 0.1 and 0.1 +
        // 0.1,
        // and in each other's 0.3 + 0.8, crossed, and 0.2 + 0.2
        double[][] correlations = {{0.9, 0, 0, 0.3}, {0, 0.1, 0.8, 0}, {0.2, 0, 0.1, 0}, {0, 0.2, 0, 0.1}};
        assertArrayEquals(new int[] {3, 2, 0, 1}, Assignment.best(correlations, 2));
        assertArrayEquals(Assignment.best(correlations), Assignment.best(correlations, 4));
    }

    @Test
    void activationsAreThoseOfTheModelsOwnFunction() {
        try (Task task = task("tanh", "PyTorch");
                NDManager scope = Engines.manager("PyTorch")) {
            float[] model = new float[task.layout().size()];
            model[6 * 784] = -0.5f; // the bias of unit 0, for which ReLU would give 0
            HiddenLayers layers = task.hiddenLayers().orElseThrow();
            NDArray found = layers.activations(scope.create(model).reshape(1, -1), scope.ones(new Shape(1, 1, 28, 28)))
                    .singletonOrThrow();
            assertArrayEquals(new float[] {(float) Math.tanh(-0.5), 0, 0, 0, 0, 0}, found.toFloatArray(), 1e-6f);
            assertEquals(false, layers.perceptron());
        }
    }

    private static String refusal(Supplier<Block> model) {
        Experiment pair = Experiment.complete(2).data(DIGITS).model(model).algorithm(new Dimat());
        return assertThrows(IllegalArgumentException.class, () -> pair.run(1)).getMessage();
    }

    @Test
    void networksWhoseUnitsCannotBeReorderedAreRefused() {
        String needs =
                "matching hidden units needs dense or convolutional layers, in a sequence or in branches that are"
                        + " added, got %s; use a model such as mlp(32), leNet or resNet8";
        assertEquals(
                needs.replace("%s", "the array 02DenseMixture_01Linear_weight in another kind of layer"),
                refusal(new Experts(2, 2, 10)));
        assertEquals(
                needs.replace("%s", "a model that changes if the units of 02Linear_weight are reordered"),
                refusal(() -> new SequentialBlock()
                        .addAll(Blocks.batchFlattenBlock(), dense(4))
                        .add(new ParallelBlock(
                                both -> new NDList(
                                        both.get(0).head().concat(both.get(1).head(), 1)),
                                List.of(dense(4), Blocks.identityBlock())))
                        .add(dense(10))));
        assertEquals(
                needs.replace("%s", "a model that changes if the units of 02Linear_weight are reordered"),
                refusal(() -> new SequentialBlock()
                        .addAll(Blocks.batchFlattenBlock(), dense(4))
                        .addSingleton(x -> x.cumSum(1))
                        .add(dense(10))));
    }

    @Test
    void aTaskThatDoesNotDescribeItsLayersIsRefused() {
        Task layers = new WrappedTask.Parts(
                new SmallTasks.Field(new double[2][4], X -> X.zerosLike()),
                WrappedTask.weight("undescribed", 0, 1, 1),
                WrappedTask.bias("b", 1, 1),
                WrappedTask.weight("V", 2, 1, 1),
                WrappedTask.bias("c", 3, 1));
        Task seeing = new WrappedTask.Seeing(layers, new float[][] {{1}, {2}}, new int[2][1], 1);

        SmallTasks.refused(
                "Dimat needs a task that describes its hidden layers, got none; implement hiddenLayers()",
                () -> Experiment.complete(2).task(seeing).algorithm(new Dimat()).run(1));
    }

    @Test
    void theAssignmentIsTheBestOneAndLeavesADivergedModelAlone() {
        // the greedy choice 0.9 + 0 loses to 0.8 + 0.7
        assertArrayEquals(new int[] {1, 0}, Assignment.best(new double[][] {{0.9, 0.8}, {0.7, 0}}));
        assertArrayEquals(new int[] {1, 0}, Assignment.best(new double[][] {{0.1, 0.8}, {0.7, 0}}));
        assertArrayEquals(new int[] {1, 0}, Assignment.best(new double[][] {{0.8, 0.8}, {0.7, 0}}));
        assertArrayEquals(new int[] {0, 1}, Assignment.best(new double[][] {{Double.NaN, 0.8}, {0.7, 0}}));
    }
}
