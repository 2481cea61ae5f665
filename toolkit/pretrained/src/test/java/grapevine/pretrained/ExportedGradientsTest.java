package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.training.GradientCollector;
import grapevine.core.Engines;
import grapevine.inference.safetensors.SafetensorsReader;
import grapevine.inference.safetensors.Tensor;
import grapevine.machine.Parallel;
import grapevine.pretrained.ExportedFixtures.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exported models against the outputs and gradients of {@code src/test/python/exported_models.py}. */
class ExportedGradientsTest {
    private static final float TOLERANCE = 1e-5f;
    private static final int SEED = 7; // of dropout, as in Python
    private static final List<String> WITHOUT_DROPOUT = List.of("gru", "regression", "unet", "tied", "resnet18");

    @ParameterizedTest
    @ValueSource(strings = {"cnn", "lstm", "transformer", "gru", "regression", "unet", "tied", "operators"})
    @Tag("slow")
    void aModelHasPythonsOutputsAndGradients(String name) throws IOException {
        agrees(ExportedFixtures.FOLDER, name);
    }

    /** The environment variable {@code TORCH_PYTHON} names a Python with torchvision and safetensors. */
    @Tag("long")
    @Test
    void torchvisionsModelsHavePythonsOutputsAndGradients(@TempDir Path folder) throws Exception {
        String python = System.getenv("TORCH_PYTHON");
        assumeTrue(python != null, "TORCH_PYTHON is not set");
        Process export = new ProcessBuilder(
                        python, "src/test/python/exported_models.py", folder.toString(), "resnet18", "mobilenet")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("python.log").toFile())
                .start();
        assertEquals(0, export.waitFor());
        agrees(folder, "resnet18");
        agrees(folder, "mobilenet");
    }

    private static void agrees(Path folder, String name) throws IOException {
        Map<String, Tensor> python = python(folder, name);
        try (NDManager manager = Engines.manager("PyTorch")) {
            NDArray x = array(manager, python.get("x")), target = array(manager, python.get("target"));
            Block block = initialized(folder, name, x);
            Store store = new Store(block, manager);
            float[] before = python.get("before").values();
            assertArrayEquals(before, store.forward(x, false).toFloatArray(), TOLERANCE, "in evaluation mode");
            float[] first = store.forward(x.get(":1"), false).toFloatArray();
            assertArrayEquals(Arrays.copyOf(before, (int) (before.length / x.size(0))), first, TOLERANCE, "batch of 1");
            assumeTrue(
                    WITHOUT_DROPOUT.contains(name)
                            || System.getProperty("os.arch").matches("amd64|x86_64"),
                    "other processors draw other masks");
            try (GradientCollector collector = manager.getEngine().newGradientCollector()) {
                manager.getEngine().setRandomSeed(SEED);
                collector.backward(loss(store.forward(x, true), target));
            }
            List<String> trained = block.getParameters().values().stream()
                    .filter(Parameter::requiresGradient)
                    .map(parameter -> "gradient " + parameter.getName())
                    .sorted()
                    .toList();
            assertEquals(
                    python.keySet().stream()
                            .filter(key -> key.startsWith("gradient "))
                            .sorted()
                            .toList(),
                    trained);
            for (String key : trained) {
                NDArray gradient =
                        store.values.get(key.replace("gradient ", "")).getGradient();
                assertArrayEquals(python.get(key).values(), gradient.toFloatArray(), TOLERANCE, key);
            }
            assertArrayEquals(
                    python.get("after").values(), store.forward(x, false).toFloatArray(), TOLERANCE, "new statistics");
            assertArrayEquals(
                    before, new Store(block, manager).forward(x, false).toFloatArray(), TOLERANCE, "initial");
            assertArrayEquals(python.get("x").values(), x.toFloatArray(), "the examples are left alone");
        }
    }

    private static NDArray loss(NDArray output, NDArray target) {
        return target.getShape().dimension() == 2
                ? output.logSoftmax(1).mul(target).sum().div(-target.size(0))
                : output.sub(target.reshape(output.getShape())).square().mean();
    }

    @Test
    void parametersHavePyTorchsNamesAndTheirRoles() {
        List<String> roles = new Exported(ExportedFixtures.file("tied"))
                .get().getParameters().stream()
                        .map(pair -> pair.getKey() + " " + pair.getValue().getType()
                                + (pair.getValue().requiresGradient() ? " trained" : ""))
                        .toList();
        assertEquals(
                """
                gamma WEIGHT trained, transposed WEIGHT trained, frozen.weight WEIGHT, frozen.bias BIAS, \
                norm.weight GAMMA trained, norm.bias BETA trained, first.weight WEIGHT trained, \
                first.bias BIAS trained, second.bias BIAS trained, unused.weight WEIGHT trained, \
                unused.bias BIAS trained, head.weight WEIGHT trained, head.bias BIAS trained, order OTHER, mask OTHER, \
                bias OTHER, norm.running_mean RUNNING_MEAN, norm.running_var RUNNING_VAR, \
                norm.num_batches_tracked OTHER, lifted_tensor_0 OTHER""",
                String.join(", ", roles));
    }

    @Test
    void threadsThatShareABlockGetTheBitsOfOneThread() throws IOException {
        try (NDManager manager = Engines.manager("PyTorch")) {
            NDArray x = array(manager, python(ExportedFixtures.FOLDER, "tied").get("x"));
            Block block = initialized(ExportedFixtures.FOLDER, "tied", x);
            float[][] together = new float[64][], alone = new float[64][];
            Parallel.each("PyTorch", together.length, k -> together[k] = afterOneBatch(block, x, k));
            Parallel.inOrder("PyTorch", alone.length, k -> alone[k] = afterOneBatch(block, x, k));
            assertArrayEquals(alone, together);
            assertFalse(Arrays.equals(together[1], together[2]));
        }
    }

    private static float[] afterOneBatch(Block block, NDArray x, int factor) {
        try (NDManager scope = x.getManager().newSubManager()) {
            NDArray examples = scope.create(x.toFloatArray(), x.getShape()).mul(factor);
            Store store = new Store(block, scope);
            store.forward(examples, true);
            return store.forward(examples, false).toFloatArray();
        }
    }

    private static Block initialized(Path folder, String name, NDArray x) {
        Block block = new Exported(folder.resolve(name + ".pt2")).get();
        block.initialize(x.getManager(), DataType.FLOAT32, x.getShape());
        return block;
    }

    private static Map<String, Tensor> python(Path folder, String name) throws IOException {
        try (SafetensorsReader reader = new SafetensorsReader(folder.resolve(name + ".safetensors"))) {
            return reader.readAll();
        }
    }

    private static NDArray array(NDManager manager, Tensor tensor) {
        return manager.create(tensor.values(), new Shape(tensor.shape()));
    }
}
