package grapevine.tasks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.LambdaBlock;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.norm.Dropout;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.Layout.Slice;
import grapevine.core.Task;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.tasks.internal.network.ChannelsLast;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ResNet-20 against the gradients of {@code src/test/python/resnet20_reference.py}, and the layout of its images. */
class ResNet20Test {
    private static final List<Integer> IMAGE = List.of(3, 16, 16);
    private static final int[] ALL = {0, 1, 2, 3};

    private final NDManager manager = Engines.manager("PyTorch");

    @AfterEach
    void close() {
        manager.close();
    }

    private static float[] numbers(int count, long factor) {
        float[] numbers = new float[count];
        for (int k = 0; k < count; k++) numbers[k] = (float) (factor * k * k % 65521) / 65536 - 0.5f;
        return numbers;
    }

    private static Task task(String model, int clients) {
        Samples images = new Samples(numbers(ALL.length * 3 * 16 * 16, 4099), ALL);
        List<String> classes = IntStream.range(0, 10).mapToObj(String::valueOf).toList();
        Dataset data = new Dataset("formula", IMAGE, classes, images, images);
        return new Classification(data, Collections.nCopies(clients, ALL), Models.named(model, data), "PyTorch", 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"resNet20", "resNet20BatchNorm"})
    void everyParameterHasPyTorchsGradient(String model) throws IOException {
        List<String[]> python = Files.readAllLines(Path.of("src/test/resources/models/resnet20.csv")).stream()
                .map(line -> line.split(",", -1))
                .filter(line -> line[0].equals(model))
                .toList();
        try (Task task = task(model, 1)) {
            int d = task.layout().size();
            assertEquals(272_474, d);
            NDArray X = manager.create(numbers(d, 7919), new Shape(1, d));
            float[] G = task.gradients(X, new Batch(new int[][] {ALL}, 0)).toFloatArray();
            assertEquals(python.size(), task.layout().slices().size());
            for (int p = 0; p < python.size(); p++) {
                Slice slice = task.layout().slices().get(p);
                assertEquals(Integer.parseInt(python.get(p)[1]), slice.size());
                float[] probe = numbers(slice.size(), 30011);
                double squares = 0, product = 0, norm = Double.parseDouble(python.get(p)[2]);
                for (int k = 0; k < probe.length; k++) {
                    double g = G[slice.offset() + k];
                    squares += g * g;
                    product += g * probe[k];
                }
                assertEquals(norm, Math.sqrt(squares), 1e-4 * norm, slice.name());
                assertEquals(Double.parseDouble(python.get(p)[3]), product, 1e-4 * norm, slice.name());
            }
        }
    }

    /** Only the first gradient shows that no layer draws random numbers. */
    @Test
    void statisticsThatAreEstimatedSideBySideHaveTheBitsOfOneThread() {
        try (Task task = task("resNet20BatchNorm", 2)) {
            NDArray X = task.start(manager, new Random(0)).mul(manager.create(new float[][] {{1}, {2}}));
            double[] inTurn = task.evaluate(X).get("loss");
            task.gradients(X, new Batch(new int[][] {ALL, ALL}, 0));
            assertArrayEquals(inTurn, task.evaluate(X).get("loss"));
        }
    }

    private boolean channelsLast(Block... layers) {
        Block block = new SequentialBlock().add(Models.conv(3, 3, 1, 1, false)).addAll(layers);
        Shape input = new Shape(1, 3, 16, 16);
        block.initialize(manager, DataType.FLOAT32, input);
        return ChannelsLast.suits(block, input);
    }

    @Test
    void channelsComeLastWhereThatIsFasterAndChangesNothing() {
        assertTrue(channelsLast(Models.resNet20BatchNorm(IMAGE, 10)));
        assertTrue(channelsLast(new ParallelBlock(
                parts -> new NDList(
                        Activation.relu(parts.get(0).head().add(parts.get(1).head()))),
                List.of(BatchNorm.builder().build(), Models.conv(3, 1, 1, 0, true)))));
        assertFalse(channelsLast(Models.groupNorm(1)));
        assertFalse(channelsLast(Dropout.builder().build()));
        assertFalse(channelsLast(LambdaBlock.singleton(x -> {
            x.reshape(-1).muli(2);
            return x;
        })));
    }

    @Test
    void imagesKeepTheirNumbersInTheOtherLayout() {
        NDArray images = manager.arange(120f).reshape(2, 3, 4, 5);
        assertEquals(images, ChannelsLast.of(images));
    }
}
