package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.LocalOnly;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Engines;
import grapevine.core.Federation;
import grapevine.core.Layout;
import grapevine.core.Learner;
import grapevine.data.Digits;
import grapevine.pretrained.internal.export.ExportedFiles;
import grapevine.training.LocalLayers;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What follows from the way of the parameters to the output, in the files of {@code src/test/python/flow_models.py}. */
class DataFlowTest {

    private static final Experiment FEW =
            Experiment.ring(3).data(new Digits(60, 20, 0)).batch(8).gossipSgd(0.1);

    private static Path file(String name) {
        return Path.of("src/test/resources/torch-2.11", name + ".pt2");
    }

    /** As in a saved run. */
    private static Exported stored(String name) {
        return new Exported(file(name), ExportedFiles.checksum(file(name)));
    }

    private static long moved(Exported model) {
        try (Run run = FEW.model(model).algorithm(new LocalOnly(0.1)).run(0)) {
            double[] before = run.models()[0], after = run.run(5).models()[0];
            return IntStream.range(0, before.length)
                    .filter(k -> before[k] != after[k])
                    .count();
        }
    }

    private static String refusal(String name) {
        return assertThrows(IllegalArgumentException.class, () -> new Exported(file(name)))
                .getMessage();
    }

    private static String printed(String name) {
        PrintStream before = System.err;
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        System.setErr(new PrintStream(text, true, StandardCharsets.UTF_8));
        try {
            assertEquals(stored(name), new Exported(file(name)));
        } finally {
            System.setErr(before);
        }
        return text.toString(StandardCharsets.UTF_8).strip();
    }

    @Test
    @Tag("slow")
    void parametersThatTheFileReplacesByConstantsAreRefusedByNameExceptInSavedRuns() {
        String message = refusal("listed");
        assertTrue(
                message.contains("constant copies of first.weight, first.bias, so")
                        && message.contains("nn.ParameterList"),
                message);
        assertEquals(90, moved(stored("listed")));
    }

    @Test
    void parametersThatPyTorchWouldNotTrainEitherAreNamedInAWarning() {
        assertEquals(
                "spare.pt2: no gradient reaches fixed.weight, fixed.bias, auxiliary.weight, auxiliary.bias from its output,"
                        + " so these parameters are sent but never learn; use them in forward, or export them with requires_grad_(False).",
                printed("spare"));
        assertTrue(
                printed("steps")
                        .startsWith(
                                "steps.pt2: no gradient reaches compared.weight, compared.bias, rounded.weight, rounded.bias from"));
        for (String name : List.of("head-first", "tied-head", "lstm-steps")) assertEquals("", printed(name));
    }

    @Test
    @Tag("slow")
    void anLstmOfAnOlderPyTorchTrainsUnlessItsOutputIsDeclaredWrongly() {
        assertEquals(4 * 4 * (2 + 4 + 2) + 50, moved(new Exported(file("lstm-steps"))));
        assertTrue(refusal("lstm-state").contains("export it with a newer version"), refusal("lstm-state"));
    }

    /** The script prints the expected logits. */
    @Test
    void finalStatesThatAreViewedInTheirRightShapeGiveTheOutputsOfPyTorch() {
        try (NDManager manager = Engines.manager("PyTorch")) {
            Block block = new Exported(file("lstm-joined")).get();
            Shape shape = new Shape(2, 1, 28, 28);
            block.initialize(manager, DataType.FLOAT32, shape);
            NDArray images = manager.ones(shape).mul(manager.create(new float[] {1, 5}, new Shape(2, 1, 1, 1)));
            assertArrayEquals(
                    new float[] {0.38557345f, 0.16468135f, 0.34986457f, -0.04918975f},
                    new ExportedFixtures.Store(block, manager)
                            .forward(images, false)
                            .get(":, :2")
                            .duplicate()
                            .toFloatArray(),
                    1e-6f);
        }
    }

    /** Fails unless the head has these parameters, and the body gives the features. */
    record Parts(List<String> head) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                Learner model = me.model();
                assertEquals(
                        Set.copyOf(head),
                        model.part("head").layout().slices().stream()
                                .map(Layout.Slice::name)
                                .collect(Collectors.toSet()));
                model.sumOverExamples(pass -> {
                    NDArray features = model.part("body").apply(pass.inputs());
                    assertTrue(features.allClose(pass.features(), 1e-5, 1e-6, false));
                    assertTrue(model.part("head").apply(features).allClose(pass.outputs(), 1e-5, 1e-6, false));
                    return pass.loss();
                });
            });
        }
    }

    @Test
    @Tag("slow")
    void theHeadIsTheLayerThatGetsTheFeatures() {
        FEW.model(stored("head-first"))
                .algorithm(new Parts(List.of("classifier.weight", "classifier.bias")))
                .run(1)
                .close();
        FEW.model(stored("spare"))
                .algorithm(new Parts(List.of("out.weight", "out.bias")))
                .run(1)
                .close();
        FEW.model(stored("tied-head"))
                .algorithm(new Parts(List.of("embedding.weight", "out.bias")))
                .run(1)
                .close();
    }

    @Test
    @Tag("slow")
    void localLayersAreCountedFromTheOutput() {
        Experiment headFirst = FEW.model(stored("head-first"));
        try (Run counted = headFirst.trainWith(new LocalLayers(2)).run(1)) {
            assertEquals(6 * 4 * (16 * 8 + 8), counted.value("bytes"));
        }
    }
}
