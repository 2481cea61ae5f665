package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.nn.Block;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.LossFunction;
import grapevine.core.gradients.PassTask;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.tasks.Classification;
import grapevine.tasks.Models;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Losses of one's own against {@code src/test/python/own_loss.py}, on a full batch and a short one. */
class OwnLossGradientsTest {
    @ParameterizedTest
    @ValueSource(strings = {"mlp", "resnet", "exported"})
    @Tag("slow")
    void theGradientsArePyTorchs(String name) throws IOException {
        boolean exported = name.equals("exported");
        List<Integer> shape = exported ? List.of(1) : List.of(1, 8, 8);
        List<String> classes = exported ? List.of("a", "b") : List.of("a", "b", "c");
        Samples samples = new Samples(
                numbers(exported ? 7 : 7 * 64, 1),
                IntStream.range(0, 7).map(k -> k % classes.size()).toArray());
        Block block = exported
                ? new Exported("src/test/resources/exported/regression.pt2").get()
                : name.equals("mlp") ? Models.mlp(3, 4) : Models.resNet8(shape, 3);
        int scale = exported ? 2 : 1; // one logit z is seen as (0, z)
        LossFunction option = pass -> exported
                ? pass.outputs().square().mean().mul(scale)
                : pass.loss().mul(0.9).sub(pass.outputs().logSoftmax(1).mean().mul(0.1));
        List<int[]> shares = List.of(new int[] {0, 1, 2, 3}, new int[] {4, 5, 6});
        try (NDManager manager = Engines.manager("PyTorch");
                var task = new Classification(
                        new Dataset(name, shape, classes, samples, samples), shares, block, "PyTorch", 0)) {
            int d = task.layout().size(), stride = 1 + d / 300;
            NDArray X = manager.create(numbers(2 * d, 2)).reshape(2, d),
                    other = manager.create(numbers(2 * d, 3)).reshape(2, d);
            var request = new PassTask.Request(List.of(0, 1), option, pass -> pass.loss()
                    .add(pass.features().sub(pass.featuresOf(other)).square().mean())
                    .add(pass.outputs()
                            .sub(pass.outputsOf(other))
                            .square()
                            .mean()
                            .mul(scale))
                    .add(pass.parameters().square().sum().mul(0.01)));
            float[] G = task.passGradients(X, new Batch(new int[][] {{0, 1, 2, 3}, {0, 1, 2}}, 0), request)
                    .toFloatArray();
            List<String> lines = Files.readAllLines(Path.of("src/test/resources/own-loss", name + ".txt"));
            for (int row = 0; row < 2; row++) {
                String[] python = lines.get(row).split(" ", -1);
                for (int k = 0; k < d; k += stride)
                    assertEquals(Float.parseFloat(python[k / stride]), G[row * d + k], 1e-5, row + ", " + k);
            }
        }
    }

    private static float[] numbers(int count, int seed) {
        float[] numbers = new float[count];
        for (int i = 0; i < count; i++) {
            long k = i + 1000L * seed;
            numbers[i] = (float) (k * k % 10007) / 10007 - 0.5f;
        }
        return numbers;
    }
}
