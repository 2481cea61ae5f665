package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.training.initializer.Initializer;
import grapevine.data.Digits;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestEngines;
import grapevine.tasks.Models;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PyTorchInitialisationTest {
    private static final Experiment TORCH =
            Experiment.ring(8).data(new Digits(40, 10, 0)).pyTorchInitialisation();

    /** The numbers of LeNet's weights and biases, layer by layer. */
    private static final int[] SIZES = {150, 6, 2400, 16, 48_000, 120, 10_080, 84, 840, 10};

    /** For each layer, the largest magnitude and the deviation in 300 such layers of PyTorch 2.10. */
    private static final double[] LARGEST = {0.2, 0.08165, 0.05, 0.09129, 0.10911},
            DEVIATION = {0.11516, 0.04714, 0.02887, 0.05269, 0.06306};

    @TempDir
    Path folder;

    @Test
    void weightsAndBiasesAreDistributedAsInPyTorch() {
        for (String engine : TestEngines.NATIVE)
            try (Run run = TORCH.model("leNet").engine(engine).differentStarts().run(0)) {
                double[][] models = run.models();
                for (int k = 0; k < SIZES.length; k++) {
                    int from = Arrays.stream(SIZES, 0, k).sum(), to = from + SIZES[k];
                    double[] drawn = Arrays.stream(models)
                            .flatMapToDouble(x -> Arrays.stream(x, from, to))
                            .toArray();
                    double deviation = DEVIATION[k / 2], error = deviation / Math.sqrt(drawn.length);
                    assertTrue(Arrays.stream(drawn).map(Math::abs).max().orElseThrow() <= LARGEST[k / 2] + 1e-5);
                    assertEquals(0, Arrays.stream(drawn).average().orElseThrow(), 4 * error);
                    assertEquals(
                            deviation,
                            Math.sqrt(Arrays.stream(drawn)
                                    .map(x -> x * x)
                                    .average()
                                    .orElseThrow()),
                            2 * error);
                }
            }
    }

    @Test
    void theChoiceIsPrintedAndReproduced() {
        assertTrue(TORCH.toString().contains(".pyTorchInitialisation()"), TORCH.toString());
        Path picture = folder.resolve("run.svg");
        try (Run run = TORCH.run(2)) {
            run.chart().save(picture);
            try (Run again = Run.from(picture)) {
                assertArrayEquals(run.models(), again.models());
            }
        }
    }

    @Test
    void aLayersOwnInitializerStays() {
        try (Run run = TORCH.model(() -> ones(Parameter.Type.BIAS)).run(0)) {
            assertTrue(Arrays.stream(run.models()[0], 0, 7840).allMatch(w -> Math.abs(w) <= 1f / 28));
            assertEquals(1, run.models()[0][7840]);
        }
    }

    @Test
    void theChoiceIsRefusedWhereItHasNoEffect() {
        refused(
                "pyTorchInitialisation() needs dense or convolutional layers without initial weights of their own,"
                        + " got none in model(() -> block); leave it out",
                () -> TORCH.model(() -> ones(Parameter.Type.BIAS, Parameter.Type.WEIGHT))
                        .run(0));
    }

    @Test
    void itIsRefusedBesideStartFrom() {
        Path weights = folder.resolve("model.safetensors");
        try (Run run = TORCH.run(1)) {
            run.model(0).save(weights);
            SmallTasks.refused(
                    "pyTorchInitialisation() needs weights to draw, got startFrom(weights); leave out one of the two",
                    () -> TORCH.startFrom(weights).run(0));
        }
    }

    private static Block ones(Parameter.Type... types) {
        Block block = Models.softmax(10);
        for (Parameter.Type type : types) block.setInitializer(Initializer.ONES, type);
        return block;
    }
}
