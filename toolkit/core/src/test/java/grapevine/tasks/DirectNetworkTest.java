package grapevine.tasks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.LambdaBlock;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.norm.Dropout;
import ai.djl.nn.pooling.Pool;
import ai.djl.nn.recurrent.LSTM;
import com.sun.jna.Platform;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.Task;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.data.Sine;
import grapevine.machine.RawMemory;
import grapevine.machine.vector.Products;
import grapevine.tasks.blocks.ChannelDropout;
import grapevine.tasks.blocks.MaxPool;
import grapevine.tasks.blocks.TaskLosses;
import grapevine.tasks.internal.network.Network;
import grapevine.tasks.models.LanguageModel;
import grapevine.tasks.transformer.TransformerSizes;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Layers computed by direct products get the gradients and scores that the engine's operators give. */
class DirectNetworkTest {
    private static final int CLIENTS = 2, CLASSES = 3, EXAMPLES = 140;
    private static final List<Integer> IMAGE = List.of(2, 14, 17);
    private static final Dataset DATA = new Dataset("noise", IMAGE, List.of("a", "b", "c"), noise(1), noise(2));
    private static final List<int[]> SHARES =
            Collections.nCopies(CLIENTS, IntStream.range(0, 100).toArray());

    static final Map<String, Supplier<Block>> KNOWN = Map.of(
            "all activations",
                    () -> classifier(
                            Models.conv(3, 3, 2, 0, true),
                            Activation.geluBlock(),
                            Models.conv(3, 1, 1, 0, true),
                            Activation.swishBlock(1.5f),
                            Models.conv(3, 1, 1, 0, true),
                            Activation.leakyReluBlock(0.2f),
                            Activation.tanhBlock(),
                            Models.conv(3, 1, 1, 0, true),
                            Activation.sigmoidBlock()),
            "averages of windows that leave pixels over, and of whole images",
                    () -> classifier(
                            Models.conv(
                                    3, 2, 2, 0, true), // with more pixels, the engine's bias gradient is off by 2e-6
                            Pool.avgPool2dBlock(new Shape(3, 3)),
                            Models.conv(3, 2, 1, 1, true),
                            Activation.tanhBlock(),
                            Pool.avgPool2dBlock(new Shape(3, 3))),
            "softmax", () -> Models.softmax(CLASSES),
            "mlp", () -> Models.mlp(CLASSES, 7, 200),
            "leNet", () -> Models.leNet(IMAGE, CLASSES),
            "patchResNet", () -> Models.patchResNet(IMAGE, CLASSES),
            "groups, a projected shortcut and a global average", () -> new ResNet(4, 2, List.of(1, 1)).basic(CLASSES),
            "pooling and normalising first",
                    () -> classifier(
                            Pool.maxPool2dBlock(new Shape(3, 3)), Models.groupNorm(2), Models.conv(3, 1, 2, 0, true)),
            "three branches from the input, and a ReLU in their sum",
                    () -> classifier(new ParallelBlock(
                            parts -> new NDList(Activation.relu(parts.get(0)
                                    .head()
                                    .add(parts.get(1).head())
                                    .add(parts.get(2).head()))),
                            List.of(
                                    Blocks.identityBlock(),
                                    Models.conv(2, 3, 1, 1, true),
                                    Models.conv(2, 1, 1, 0, false)))),
            "a dense layer that is reshaped to an image",
                    () -> classifier(
                            Blocks.batchFlattenBlock(),
                            Models.linear(18),
                            LambdaBlock.singleton(x -> x.reshape(-1, 2, 3, 3)),
                            Models.conv(2, 2, 1, 0, true)));

    private final NDManager manager = Engines.manager("PyTorch");

    /** Layers that nobody looks into. */
    private static final class Hidden extends SequentialBlock {}

    @AfterEach
    void close() {
        manager.close();
    }

    /** Half of the pixels are black, so that maxima are tied. */
    private static Samples noise(long seed) {
        Random random = new Random(seed);
        float[] pixels = new float[EXAMPLES * 2 * 14 * 17];
        for (int k = 0; k < pixels.length; k++) pixels[k] = k % (14 * 17) < 7 * 17 ? 0 : random.nextFloat();
        return new Samples(pixels, random.ints(EXAMPLES, 0, CLASSES).toArray());
    }

    private static Block classifier(Block... layers) {
        return new SequentialBlock().addAll(layers).addAll(Blocks.batchFlattenBlock(), Models.linear(CLASSES));
    }

    static Task task(Block block) {
        return new Classification(DATA, SHARES, block, "PyTorch", 0);
    }

    static Batch batch(int size, long seed) {
        Random random = new Random(seed);
        int[][] samples = new int[CLIENTS][];
        Arrays.setAll(samples, i -> random.ints(size, 0, 100).toArray());
        return new Batch(samples, seed);
    }

    /** Near the start, with biases that are not zero. */
    private NDArray models(Task task) {
        Random random = new Random(1);
        float[] X = task.start(manager, random).toFloatArray();
        for (int k = 0; k < X.length; k++) X[k] += random.nextFloat(-0.05f, 0.05f);
        return manager.create(X, new Shape(CLIENTS, X.length / CLIENTS));
    }

    /** Only a direct network takes several steps at once. */
    private boolean direct(Task task) {
        return task.descend(models(task), List.of(batch(1, 0)), 0.3).isPresent();
    }

    static void assertNear(NDArray expected, NDArray found) {
        assertEquals(expected.getShape(), found.getShape());
        float size = expected.abs().max().getFloat();
        assertTrue(size > 1e-2, "numbers of " + size);
        assertArrayEquals(expected.toFloatArray(), found.toFloatArray(), 1e-5f * size);
    }

    private void assertLikeTheEngine(Task task, Task reference, int... sizes) {
        assertEquals(Products.availableFor(manager), direct(task));
        NDArray X = models(task);
        for (int size : sizes) {
            Batch batch = batch(size, size);
            NDArray G = reference.gradients(X, batch);
            assertNear(G, task.gradients(X, batch));
            assertNear(X.sub(G.mul(0.3f)), task.descend(X, batch, 0.3).orElseThrow());
            assertNear(reference.losses(X, batch), task.losses(X, batch));
            assertNear(reference.answers(X, batch), task.answers(X, batch));
        }
    }

    private void assertScoresOfTheEngine(Task task, Task reference) {
        Map<String, double[]> expected = reference.evaluate(models(task)), scores = task.evaluate(models(task));
        assertEquals(expected.keySet(), scores.keySet());
        expected.forEach((name, values) -> assertArrayEquals(values, scores.get(name), 1e-5 * values[0], name));
    }

    @Test
    void theProductsAreThereOnLinuxAndOnWindowsForX86() {
        boolean tried = Platform.isLinux() || Platform.isMac() || (Platform.isWindows() && Platform.isIntel());
        assertEquals(
                tried,
                Products.availableFor(manager),
                Products.missingFor(manager).toString());
    }

    static Stream<String> known() {
        return KNOWN.keySet().stream().sorted();
    }

    @ParameterizedTest
    @MethodSource("known")
    @Tag("slow")
    void gradientsStepsAndScoresAreThoseOfTheEngine(String name) {
        try (Task task = task(KNOWN.get(name).get());
                Task reference = task(new Hidden().add(KNOWN.get(name).get()))) {
            assertLikeTheEngine(task, reference, 1, 70);
            assertScoresOfTheEngine(task, reference);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
    void aConvolutionOfAnyShapeHasTheGradientsOfTheEngine(int seed) {
        Supplier<Block> block = () -> {
            Random random = new Random(seed * 7919L);
            Conv2d any = Conv2d.builder()
                    .setKernelShape(new Shape(random.longs(2, 1, 5).toArray()))
                    .optStride(new Shape(random.longs(2, 1, 5).toArray()))
                    .optPadding(new Shape(random.longs(2, 0, 4).toArray()))
                    .optDilation(new Shape(random.longs(2, 1, 3).toArray()))
                    .optBias(random.nextBoolean())
                    .setFilters(1 + random.nextInt(20))
                    .build();
            return classifier(Models.conv(9, 1, 1, 0, true), any);
        };
        try (Task task = task(block.get());
                Task reference = task(new Hidden().add(block.get()))) {
            assertLikeTheEngine(task, reference, 1 + 3 * seed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void aConvolutionOfManyChannelsHasTheGradientsOfTheEngine(int seed) {
        Supplier<Block> block = () -> {
            Random random = new Random(seed * 7919L);
            Conv2d any = Conv2d.builder()
                    .setKernelShape(new Shape(random.longs(2, 2, 6).toArray()))
                    .optStride(new Shape(1 + seed % 2, 1))
                    .optPadding(new Shape(random.longs(2, 0, 7).toArray()))
                    .optDilation(new Shape(1, 1 + seed / 2 % 2))
                    .optBias(seed != 3)
                    .setFilters(32 + random.nextInt(9))
                    .build();
            return classifier(Models.conv(33, 1, 1, 0, true), any, Pool.avgPool2dBlock(new Shape(4, 4)));
        };
        try (Task task = task(block.get());
                Task reference = task(new Hidden().add(block.get()))) {
            assertLikeTheEngine(task, reference, 1 + 4 * seed);
        }
    }

    /** The images have 14, 15, 16 and 17 lines, so the last four are cut at each place. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aConvolutionThatKeepsItsSizeHasTheGradientsOfTheEngine(int more) {
        Supplier<Block> block = () -> classifier(
                Models.conv(17 + more, 1 + more % 2, 1, (1 + more) / 2, true),
                Models.conv(16 + 9 * more, 3, 1, 1, false),
                Activation.tanhBlock(),
                Models.conv(19, 3, 1, 1, false),
                Pool.avgPool2dBlock(new Shape(2, 2)));
        try (Task task = task(block.get());
                Task reference = task(new Hidden().add(block.get()))) {
            assertLikeTheEngine(task, reference, 1 + 11 * more);
        }
    }

    /** A batch of 70 is more than a pass of other networks takes. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 70})
    void batchNormalisationIsThatOfTheEngine(int size) {
        Supplier<Block> block = () -> classifier(
                Models.conv(5, 3, 2, 0, false),
                BatchNorm.builder().optEpsilon(0.1f).build(),
                Activation.tanhBlock());
        try (Task task = task(block.get());
                Task reference = task(new Hidden().add(block.get()))) {
            assertLikeTheEngine(task, reference, size);
            assertScoresOfTheEngine(task, reference);
        }
    }

    private static Task passages(String name, boolean onEngine) {
        int length = TransformerSizes.named(name).orElseThrow().context() + 1;
        Random random = new Random(3);
        float[] tokens = new float[100 * length];
        for (int k = 0; k < tokens.length; k++) tokens[k] = random.nextInt(k % 2 == 0 ? 256 : 3);
        Samples samples = new Samples(tokens, new int[100]);
        Dataset data = new Dataset("passages", List.of(length), DATA.classes(), samples, samples);
        System.setProperty(RawMemory.DEVICE_NEUTRAL, String.valueOf(onEngine));
        try {
            return new LanguageModelling(data, SHARES, (LanguageModel) Models.named(name), "PyTorch", 0);
        } finally {
            System.clearProperty(RawMemory.DEVICE_NEUTRAL);
        }
    }

    /** Attention takes 32 queries at a time. */
    @ParameterizedTest
    @ValueSource(strings = {"transformer(2, 1, 1, 1)", "transformer(24, 2, 3, 32)", "transformer(20, 1, 2, 71)"})
    void aTransformerIsThatOfTheEngine(String name) {
        try (Task task = passages(name, false);
                Task reference = passages(name, true)) {
            assertFalse(direct(reference));
            assertLikeTheEngine(task, reference, 1, 5);
            assertScoresOfTheEngine(task, reference);
            NDArray sharp = models(task).mul(4); // far from uniform attention; the engine is then 3e-5 from float64
            NDArray G = reference.gradients(sharp, batch(2, 0));
            assertArrayEquals(
                    G.toFloatArray(),
                    task.gradients(sharp, batch(2, 0)).toFloatArray(),
                    1e-4f * G.abs().max().getFloat());
        }
    }

    /** Ten models are more than are tested together, and the last 12 examples fill no whole pass. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void convolutionsWithPoolingHaveTheScoresOfTheEngineForEachOfManyModels(int seed) {
        Supplier<Block> block = () -> {
            Random random = new Random(seed * 7919L);
            SequentialBlock layers = new SequentialBlock();
            for (int k = 0; k < 2; k++) {
                layers.add(Conv2d.builder()
                        .setKernelShape(new Shape(random.nextInt(2, 6 - 2 * k), random.nextInt(1, 4)))
                        .optPadding(new Shape(random.longs(2, 0, 4).toArray()))
                        .optDilation(new Shape(1, random.nextInt(1, 3 - k)))
                        .optBias(random.nextInt(4) > 0)
                        .setFilters(1 + random.nextInt(7))
                        .build());
                layers.addAll(new MaxPool(2), random.nextBoolean() ? Activation.reluBlock() : Activation.tanhBlock());
            }
            return classifier(layers);
        };
        try (Task task = task(block.get());
                Task reference = task(new Hidden().add(block.get()))) {
            NDArray first = models(task).get("0:1");
            float[] apart = new float[10 * (int) first.size()];
            Random random = new Random(seed);
            for (int k = 0; k < apart.length; k++) apart[k] = random.nextFloat(-0.2f, 0.2f);
            NDArray X = manager.create(apart).reshape(10, -1).add(first);
            double[] losses = task.evaluate(X).get("loss");
            assertArrayEquals(reference.evaluate(X).get("loss"), losses, 1e-5);
            assertEquals(losses[3], task.evaluate(X.get("3:4")).get("loss")[0], 1e-7);
            X.set(new NDIndex(2), Float.NaN);
            losses[2] = Double.NaN;
            assertArrayEquals(losses, task.evaluate(X).get("loss"));
        }
    }

    /** Batches of 16 and 32 fill whole vectors, and the others do not. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aMaximumAfterAReluGivesItsDerivativeToTheFirstOfEqualPixels(int side) {
        Supplier<Block> block =
                () -> classifier(Models.conv(5, 2, 1, 1, true), Activation.reluBlock(), new MaxPool(side));
        try (Task task = task(block.get());
                Task reference = task(new Hidden().add(block.get()))) {
            assertLikeTheEngine(task, reference, 1, 10, 16, 32);
        }
    }

    /** Its windows have 33 * 25 * 14 * 17 = 196,350 numbers, and the batch of 20 takes two passes. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLargeNetworkWithDropoutHasTheMasksOfTheEngine(boolean anotherGenerator) throws ReflectiveOperationException {
        Field imitated = Class.forName("grapevine.tasks.layers.EngineMasks").getDeclaredField("imitated");
        imitated.setAccessible(true);
        imitated.set(null, anotherGenerator ? false : null); // as with Intel's MKL, or found by a trial
        Supplier<Block> block = () -> classifier(
                Models.conv(33, 1, 1, 0, true),
                new ChannelDropout(0.3f),
                Models.conv(32, 5, 1, 2, true),
                Dropout.builder().optRate(0).build(),
                Pool.avgPool2dBlock(new Shape(4, 4)),
                Dropout.builder().optRate(0.25f).build());
        try (Task task = task(block.get());
                Task reference = task(new Hidden().add(block.get()))) {
            assertLikeTheEngine(task, reference, 3, 20);
        } finally {
            imitated.set(null, null);
        }
    }

    @Test
    void aDenseLayerOfAMillionWeightsIsThatOfTheEngine() {
        try (Task task = task(Models.mlp(CLASSES, 1100, 1000));
                Task reference = task(new Hidden().add(Models.mlp(CLASSES, 1100, 1000)))) {
            assertLikeTheEngine(task, reference, 3);
        }
    }

    private static Task texts(Block block, float last) {
        Random random = new Random(3);
        float[] tokens = new float[EXAMPLES * 6];
        for (int k = 0; k < tokens.length; k++) tokens[k] = k % 6 == 5 ? last : random.nextInt(11);
        Samples samples = new Samples(tokens, random.ints(EXAMPLES, 0, CLASSES).toArray());
        return new Classification(
                new Dataset("texts", List.of(6), DATA.classes(), samples, samples), SHARES, block, "PyTorch", 0);
    }

    private static Block recurrent(int units, int layers, boolean biases) {
        return new SequentialBlock()
                .add(Models.embedding(11, 5))
                .add(LSTM.builder()
                        .setStateSize(units)
                        .setNumLayers(layers)
                        .optHasBiases(biases)
                        .optBatchFirst(true)
                        .optReturnState(false)
                        .build())
                .addSingleton(states -> states.get(":, -2"))
                .add(Dropout.builder().optRate(0.25f).build())
                .add(Models.linear(CLASSES));
    }

    @ParameterizedTest
    @CsvSource({"7, 1, true", "70, 2, true", "20, 3, false"})
    void anLstmAfterAnEmbeddingIsThatOfTheEngine(int units, int layers, boolean biases) {
        try (Task task = texts(recurrent(units, layers, biases), 10);
                Task reference = texts(new Hidden().add(recurrent(units, layers, biases)), 10)) {
            assertLikeTheEngine(task, reference, 1, 70);
            assertScoresOfTheEngine(task, reference);
        }
    }

    @Test
    void anEmbeddingRefusesWhatItsTableDoesNotHave() {
        try (Task task = texts(recurrent(7, 1, true), 11)) {
            assertEquals(
                    "Models.embedding(size, dimensions) needs whole numbers in 0 .. 10 as features, got 11.0",
                    assertThrows(IllegalArgumentException.class, () -> task.gradients(models(task), batch(2, 0)))
                            .getMessage());
        }
    }

    @Test
    void regressionIsThatOfTheEngine() {
        Dataset sine = new Sine().load();
        try (Task task = new Regression(sine, SHARES, Models.mlp(1, 9, 9), "PyTorch", 0);
                Task reference = new Regression(sine, SHARES, new Hidden().add(Models.mlp(1, 9, 9)), "PyTorch", 0)) {
            assertLikeTheEngine(task, reference, 5, 70);
            assertScoresOfTheEngine(task, reference);
        }
    }

    @Test
    void oneLogitForTwoClassesIsThatOfTheEngine() {
        Samples two = new Samples(
                DATA.train().features(),
                Arrays.stream(DATA.train().labels()).map(k -> k % 2).toArray());
        Dataset data = new Dataset("noise", IMAGE, List.of("a", "b"), two, two);
        try (Task task = new Classification(data, SHARES, Models.mlp(1, 9), "PyTorch", 0);
                Task reference = new Classification(data, SHARES, new Hidden().add(Models.mlp(1, 9)), "PyTorch", 0)) {
            assertLikeTheEngine(task, reference, 5, 70);
            assertScoresOfTheEngine(task, reference);
        }
    }

    @Test
    void aVariationalAutoencoderIsThatOfTheEngine() {
        Supplier<Task> made = () -> new Autoencoder(DATA, SHARES, VaeModels.dense(IMAGE, 20, 3), "PyTorch", 0);
        Task onEngine;
        System.setProperty(RawMemory.DEVICE_NEUTRAL, "true");
        try {
            onEngine = made.get();
        } finally {
            System.clearProperty(RawMemory.DEVICE_NEUTRAL);
        }
        try (Task task = made.get();
                Task reference = onEngine) {
            assertFalse(direct(reference));
            assertLikeTheEngine(task, reference, 5, 70);
            assertScoresOfTheEngine(task, reference);
        }
    }

    @Test
    void allStepsOfAClientAtOnceHaveTheBitsOfOneAfterTheOther() {
        try (Task task = task(Models.mlp(CLASSES, 7, 5))) {
            List<Batch> batches = List.of(batch(4, 0), batch(70, 1), batch(4, 2));
            NDArray X = models(task), Y = X;
            for (Batch batch : batches) Y = task.descend(Y, batch, 0.3).orElseThrow();
            Optional<NDArray> atOnce = task.descend(X, batches, 0.3);
            assertEquals(Products.availableFor(manager), atOnce.isPresent());
            assertArrayEquals(Y.toFloatArray(), atOnce.orElse(Y).toFloatArray());
        }
    }

    @Test
    void batchesOfUnequalSizeGiveTheStepsOfAutomaticDifferentiation() {
        try (Task task = task(Models.mlp(CLASSES, 7));
                Task reference = task(new Hidden().add(Models.mlp(CLASSES, 7)))) {
            int[][] samples = batch(9, 1).samples();
            Arrays.setAll(samples, i -> Arrays.copyOf(samples[i], 1 + 4 * i));
            List<Batch> batches = List.of(batch(9, 0), new Batch(samples, 0));
            NDArray X = models(task), Y = X;
            for (Batch batch : batches) Y = Y.sub(reference.gradients(Y, batch).mul(0.3f));
            Optional<NDArray> atOnce = task.descend(X, batches, 0.3);
            assertEquals(Products.availableFor(manager), atOnce.isPresent());
            assertArrayEquals(Y.toFloatArray(), atOnce.orElse(Y).toFloatArray(), 1e-5f);
        }
    }

    @Test
    void noModelsHaveNoGradientsAndNoLosses() {
        try (Task task = task(Models.softmax(CLASSES))) {
            NDArray none = manager.zeros(new Shape(0, task.layout().size()));
            Batch batch = new Batch(new int[0][], 0);
            assertEquals(none.getShape(), task.gradients(none, batch).getShape());
            assertEquals(new Shape(0, 1), task.losses(none, batch).getShape());
        }
    }

    /** With one example, the gradient of the biases before the dropout shows the mask. */
    @Test
    void dropoutDropsItsShareScalesTheRestAndLeavesTestsAlone() {
        int units = 4001;
        Block flat = Blocks.batchFlattenBlock(), pool = Pool.globalAvgPool2dBlock();
        try (Task task = task(classifier(
                        pool,
                        flat,
                        Models.linear(units),
                        Dropout.builder().optRate(0.2f).build()));
                Task plain = task(
                        classifier(Pool.globalAvgPool2dBlock(), Blocks.batchFlattenBlock(), Models.linear(units)))) {
            NDArray X = models(task);
            X.set(new NDIndex(":, :" + 3 * units), 0); // so the outputs do not depend on the mask
            int[][] one = {{0}, {0}};
            String biases = "0, " + 2 * units + ":" + 3 * units;
            float[] all = plain.gradients(X, new Batch(one, 0)).get(biases).toFloatArray();
            float[] kept = task.gradients(X, new Batch(one, 0)).get(biases).toFloatArray();
            for (int u = 0; u < units; u++) if (kept[u] != 0) assertEquals(all[u] / 0.8, kept[u], 1e-6);
            assertEquals(
                    0.2, IntStream.range(0, units).filter(u -> kept[u] == 0).count() / (double) units, 0.02);
            assertArrayEquals(
                    kept, task.gradients(X, new Batch(one, 0)).get(biases).toFloatArray());
            assertNotEquals(
                    Arrays.toString(kept),
                    Arrays.toString(
                            task.gradients(X, new Batch(one, 1)).get(biases).toFloatArray()));
            assertArrayEquals(
                    plain.evaluate(models(task)).get("loss"),
                    task.evaluate(models(task)).get("loss"));
        }
    }

    static Stream<UnaryOperator<NDArray>> nearlyKnownFunctions() {
        float[] changing = {1};
        return Stream.of(
                Activation::softSign,
                Activation::mish,
                x -> Activation.elu(x, 1e-6f),
                x -> x.clip(0, 1000),
                x -> x.maximum(0), // at 0 its derivative is 1/2
                x -> x.clip(0, Float.MAX_VALUE), // and this one's is 1
                x -> x.mul(1.001f),
                x -> x.mul(x.abs().gt(1e-6f)),
                x -> x.mul(2).stopGradient().sub(x), // the same values, with the gradient reversed
                NDArray::stopGradient,
                x -> x.mul(changing[0]),
                x -> x.flip(3),
                x -> Pool.avgPool2d(x, new Shape(2, 2), new Shape(2, 2), new Shape(1, 1), false, true),
                x -> Pool.avgPool2d(x, new Shape(2, 2), new Shape(2, 2), new Shape(0, 0), true, true),
                x -> Pool.maxPool2d(x, new Shape(3, 3), new Shape(2, 2), new Shape(1, 0), false),
                Pool::globalMaxPool2d);
    }

    @ParameterizedTest
    @MethodSource("nearlyKnownFunctions")
    void aFunctionThatOnlyResemblesAKnownOneIsLeftToTheEngine(UnaryOperator<NDArray> function) {
        Block named = LambdaBlock.singleton(function, "ReLU");
        try (Task task = task(classifier(Models.conv(2, 1, 1, 0, true), named))) {
            assertFalse(direct(task));
        }
    }

    static Stream<BinaryOperator<NDArray>> nearlySums() {
        return Stream.of(
                NDArray::sub,
                NDArray::maximum,
                (a, b) -> a.add(b).div(2),
                (a, b) -> Activation.relu(a).add(b),
                (a, b) -> Activation.relu(a).add(Activation.relu(b)),
                (a, b) -> a.add(b.stopGradient()),
                (a, b) -> a.concat(b, 1));
    }

    @ParameterizedTest
    @MethodSource("nearlySums")
    void branchesThatAreNotSimplyAddedAreLeftToTheEngine(BinaryOperator<NDArray> join) {
        try (Task task = task(classifier(branches(join)));
                Task sum = task(classifier(branches(NDArray::add)))) {
            assertFalse(direct(task));
            assertEquals(Products.availableFor(manager), direct(sum));
        }
    }

    private static Block branches(BinaryOperator<NDArray> join) {
        return new ParallelBlock(
                parts -> new NDList(join.apply(parts.get(0).head(), parts.get(1).head())),
                List.of(Models.conv(2, 1, 1, 0, true), Models.conv(2, 1, 1, 0, true)));
    }

    @Test
    void groupNormCnnHasItsStatedSizeAndIsComputedDirectly() {
        Block cifar = Models.named("groupNormCnn", List.of(3, 32, 32), 100);
        try (Network network = Networks.of(
                manager, cifar, new Shape(1, 3, 32, 32), new Shape(1, 100), "", TaskLosses.CROSS_ENTROPY, 0)) {
            assertEquals(229_924, network.layout().size());
        }
        try (Run run = Experiment.ring(3)
                .data(new Digits(30, 10, 0))
                .model("groupNormCnn")
                .batch(2)
                .run(1)) {
            assertEquals("computed directly", run.gradientPath());
        }
    }

    @Test
    void patchResNetHasItsStatedSizeAndSeesEveryPixel() {
        Block cifar = Models.named("patchResNet", List.of(3, 32, 32), 100);
        try (Network network = Networks.of(
                manager, cifar, new Shape(1, 3, 32, 32), new Shape(1, 100), "", TaskLosses.CROSS_ENTROPY, 0)) {
            assertEquals(135_972, network.layout().size());
        }
        try (Task task = task(Models.patchResNet(IMAGE, CLASSES))) {
            NDArray X = models(task).get("0:1"), images = manager.ones(new Shape(1, 3, 2, 14, 17));
            images.set(new NDIndex("0, 1, :, 0, 0"), 0);
            images.set(new NDIndex("0, 2, :, 13, 16"), 0);
            NDArray outputs = task.outputs(X, images).get(0);
            assertFalse(
                    outputs.get(0).allClose(outputs.get(1)) || outputs.get(0).allClose(outputs.get(2)));
        }
    }
}
