package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.Layout.Slice;
import grapevine.core.LossFunction;
import grapevine.core.Task;
import grapevine.core.TrainingPass;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.inference.safetensors.SafetensorsReader;
import grapevine.inference.safetensors.Tensor;
import grapevine.machine.vector.Products;
import grapevine.privacy.DpSgd;
import grapevine.tasks.Classification;
import grapevine.tasks.models.ModelTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exported graphs of ordinary layers are computed directly, and all keep the gradients of {@code exported_models.py}. */
class ExportedDirectTest {

    @BeforeAll
    static void needTheProducts() {
        try (NDManager manager = Engines.manager("PyTorch")) {
            assumeTrue(Products.availableFor(manager));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ordinary, ''",
        "recurrent, ''",
        "normalised, ''",
        "crossing, the exported model has branches that cross",
        "reused, layer square (linear) of the exported model shares its parameters with another layer",
        "overwritten, the operator relu_ of the exported model changes a value that others read",
        "grouped, layer conv (conv2d) of the exported model has groups",
        "scaled, the exported model calls mul"
    })
    void aGraphHasPythonsGradientsOnItsPath(String name, String reason) throws IOException {
        Map<String, Tensor> python;
        try (SafetensorsReader reader = new SafetensorsReader(ExportedFixtures.FOLDER.resolve(name + ".safetensors"))) {
            python = reader.readAll();
        }
        try (NDManager manager = Engines.manager("PyTorch");
                Task task = task(name, python)) {
            assertEquals(
                    reason.isEmpty()
                            ? "computed directly"
                            : "computed layer by layer by PyTorch, and not directly, because " + reason,
                    ((ModelTask) task).gradientPath());
            Batch all =
                    new Batch(new int[][] {IntStream.range(0, task.samples(0)).toArray()}, 0);
            NDArray X = task.start(manager, new Random(0));
            assertArrayEquals(
                    python.get("before").values(), task.answers(X, all).toFloatArray(), 1e-5f);
            float[] G = task.gradients(X, all).toFloatArray();
            for (int p = 0; p < task.parameterNames().size(); p++) {
                Slice slice = task.layout().slices().get(p);
                float[] expected =
                        python.get("gradient " + task.parameterNames().get(p)).values();
                double largest = IntStream.range(0, expected.length)
                        .mapToDouble(k -> Math.abs(expected[k]))
                        .max()
                        .orElseThrow();
                float[] found = Arrays.copyOfRange(G, slice.offset(), slice.offset() + slice.size());
                assertArrayEquals(expected, found, (float) (1e-4 * largest), slice.name());
            }
        }
    }

    private static Task task(String name, Map<String, Tensor> python) {
        float[] targets = python.get("target").values();
        int[] labels = IntStream.range(0, targets.length)
                .filter(k -> targets[k] == 1)
                .map(k -> k % 3)
                .toArray();
        Samples examples = new Samples(python.get("x").values(), labels);
        List<Integer> shape =
                python.get("x").shape().stream().skip(1).map(Long::intValue).toList();
        Dataset data = new Dataset(name, shape, List.of("a", "b", "c"), examples, examples);
        List<int[]> shares = List.of(IntStream.range(0, labels.length).toArray());
        return new Classification(data, shares, new Exported(ExportedFixtures.file(name)).get(), "PyTorch", 0);
    }

    @Test
    void aPrivateRunWithDropoutIsDirectAndResumesBitForBit(@TempDir Path folder) {
        Experiment ring = Experiment.ring(3)
                .data(new Digits(60, 20, 0))
                .model(new Exported(ExportedFixtures.file("dropping")))
                .batch(4)
                .trainWith(new DpSgd(1, 1))
                .gossipSgd();
        try (Run whole = ring.run(4);
                Run first = ring.run(2).save(folder.resolve("a.run"));
                Run resumed = Run.resume(folder.resolve("a.run")).run(2)) {
            assertEquals("computed directly", resumed.gradientPath());
            assertArrayEquals(whole.models(), resumed.models());
            assertNotEquals(first.value("loss"), whole.value("loss"));
        }
    }

    record SameLoss() implements LossFunction {
        @Override
        public NDArray of(TrainingPass pass) {
            return pass.loss();
        }
    }

    @Test
    void aLossOfOnesOwnGetsTheSameMasks() {
        Experiment ring = Experiment.ring(3)
                .data(new Digits(60, 20, 0))
                .model(new Exported(ExportedFixtures.file("dropping")))
                .batch(4)
                .gossipSgd();
        try (Run plain = ring.run(3);
                Run own = ring.trainWith(new SameLoss()).run(3)) {
            assertArrayEquals(plain.models()[0], own.models()[0], 1e-5);
        }
    }

    /** With one example, the gradient of the biases before the dropout shows the mask. */
    @Test
    void exportedDropoutDropsItsShare() {
        Dataset digits = new Digits(60, 20, 0).load();
        try (NDManager manager = Engines.manager("PyTorch");
                Task task = new Classification(
                        digits,
                        List.of(new int[] {0}),
                        new Exported(ExportedFixtures.file("dropping")).get(),
                        "PyTorch",
                        0)) {
            NDArray X = task.start(manager, new Random(0));
            Slice biases = task.layout().slices().get(1);
            long dropped = IntStream.range(0, 250)
                    .mapToLong(seed -> task.gradients(X, new Batch(new int[][] {{0}}, seed))
                            .get("0, " + biases.offset() + ":" + (biases.offset() + biases.size()))
                            .eq(0)
                            .sum()
                            .getLong())
                    .sum();
            assertEquals(0.25, dropped / (250.0 * biases.size()), 0.05);
        }
    }
}
