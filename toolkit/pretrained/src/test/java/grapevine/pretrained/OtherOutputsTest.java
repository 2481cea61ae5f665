package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.core.Linear;
import ai.djl.nn.recurrent.LSTM;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.Task;
import grapevine.data.Dataset;
import grapevine.data.Npz;
import grapevine.inference.TrainedModel;
import grapevine.tasks.Classification;
import grapevine.tasks.Models;
import grapevine.tasks.MultiLabelClassification;
import grapevine.tasks.Segmentation;
import grapevine.tasks.TokenClassification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares with what {@code src/test/python/output_models.py} wrote, by PyTorch and scikit-learn. */
class OtherOutputsTest {
    private static final Path FOLDER = Path.of("src/test/resources/outputs");
    private static final int[] ALL = IntStream.range(0, 8).toArray();

    private static Exported model(String name) {
        return new Exported(FOLDER.resolve(name + ".pt2"));
    }

    private static Npz data(String name) {
        return new Npz(FOLDER.resolve(name + ".npz"));
    }

    private static Task task(String name, Block block) {
        Dataset data = data(name).load();
        List<int[]> shares = List.of(ALL);
        return switch (name) {
            case "one-logit" -> new Classification(data, shares, block, "PyTorch", 0);
            case "labels" -> new MultiLabelClassification(data, shares, block, "PyTorch", 0);
            case "mask", "two-channels" -> new Segmentation(data, shares, block, "PyTorch", 0);
            default -> new TokenClassification(data, shares, block, "PyTorch", 0);
        };
    }

    /** The same model in DJL. A last layer that changes nothing keeps it from being computed directly. */
    private static List<Block> blocks(String name) {
        return switch (name) {
            case "one-logit" -> List.of(Models.mlp(1, 4));
            case "labels" ->
                List.of(
                        Models.mlp(4, 4),
                        new SequentialBlock().add(Models.mlp(4, 4)).addSingleton(z -> z.reshape(-1, 4, 1)));
            case "tokens" -> List.of(lstm());
            case "classes-first" -> List.of(lstm().addSingleton(z -> z.swapAxes(1, 2)));
            case "mask", "two-channels" ->
                List.of(Conv2d.builder()
                        .setKernelShape(new Shape(1, 1))
                        .setFilters(name.equals("mask") ? 1 : 2)
                        .build());
            default -> List.of();
        };
    }

    private static SequentialBlock lstm() {
        return new SequentialBlock()
                .add(Models.embedding(7, 3))
                .add(LSTM.builder()
                        .setStateSize(4)
                        .setNumLayers(1)
                        .optBatchFirst(true)
                        .optReturnState(false)
                        .build())
                .add(Linear.builder().setUnits(7).build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"one-logit", "labels", "tokens", "classes-first", "gpt2", "mask", "two-channels"})
    @Tag("slow")
    void scoresAndGradientsAreThoseOfPyTorch(String name) throws IOException {
        JsonObject expected = JsonParser.parseString(Files.readString(FOLDER.resolve("expected.json")))
                .getAsJsonObject()
                .getAsJsonObject(name);
        try (NDManager manager = Engines.manager("PyTorch");
                Task exported = task(name, model(name).get())) {
            NDArray X = exported.start(manager, new SplittableRandom(0));
            assertAgrees(expected, exported, X);
            for (Block block : blocks(name))
                try (Task own = task(name, block)) {
                    assertAgrees(expected, own, X);
                }
        }
    }

    private static void assertAgrees(JsonObject expected, Task task, NDArray X) {
        Map<String, double[]> scores = task.evaluate(X);
        expected.getAsJsonObject("scores")
                .asMap()
                .forEach((score, value) -> assertEquals(value.getAsDouble(), scores.get(score)[0], 1e-5, score));
        Batch batch = new Batch(new int[1], new int[][] {ALL}, new long[1]);
        assertEquals(scores.get("loss")[0], task.losses(X, batch).getFloat(), 1e-5);
        assertArrayEquals(
                new Gson().fromJson(expected.get("gradient"), float[].class),
                task.gradients(X, batch).toFloatArray(),
                2e-6f);
    }

    @ParameterizedTest
    @ValueSource(strings = {"one-logit", "labels", "classes-first", "two-channels"})
    @Tag("slow")
    void aTrainedModelIsSavedAndPredictsAsBefore(String name, @TempDir Path folder) {
        try (Run run = Experiment.complete(2)
                .data(data(name))
                .model(model(name))
                .batch(4)
                .run(1)) {
            Path file = run.model().save(folder.resolve("model.safetensors"));
            assertArrayEquals(
                    run.model().predict(data(name).load().test()).probabilities(),
                    TrainedModel.load(file, model(name))
                            .predict(data(name).file())
                            .probabilities());
        }
    }

    @Test
    void aFinalSigmoidIsRefusedWhereTheSignDecides() {
        Map.of("one-sigmoid", "one-logit", "labels-sigmoid", "labels").forEach((model, data) -> {
            String message = refusal(data, model);
            assertTrue(
                    message.endsWith(".pt2\")) needs to give logits, got a model that ends in a sigmoid, so that every"
                            + " output would count as yes; export it without that layer"),
                    message);
        });
    }

    @Test
    void anErrorAboutOutputsBeginsWithWhatWasTyped() {
        assertEquals(
                model("one-logit") + " needs one logit per label, 4, got the shape [(1, 1)] for a batch of 1",
                refusal("labels", "one-logit"));
    }

    private static String refusal(String data, String model) {
        return assertThrows(IllegalArgumentException.class, () -> Experiment.complete(2)
                        .data(data(data))
                        .model(model(model))
                        .run(0))
                .getMessage();
    }
}
