package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.data.Npz;
import grapevine.inference.TrainedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares with what {@code src/test/python/layout_models.py} wrote. The labels are 0, 1, 3 and 4. */
class ExportedLayoutsTest {
    private static final Path FOLDER = Path.of("src/test/resources/layouts");

    private static Exported model(String name) {
        return new Exported(FOLDER.resolve(name + ".pt2"));
    }

    private static Experiment on(String data, String model) {
        return Experiment.complete(2)
                .engine("PyTorch")
                .data(new Npz(FOLDER.resolve(data + ".npz")))
                .model(model(model))
                .batch(4)
                .learningRate(0.5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"signal", "sequence", "channels-last", "dense-last", "flat"})
    void aStepOnArraysOfTheModelsShapeIsPyTorchs(String name, @TempDir Path folder) throws IOException {
        Gson gson = new Gson();
        JsonObject expected = gson.fromJson(Files.readString(FOLDER.resolve("expected.json")), JsonObject.class)
                .getAsJsonObject(name);
        try (Run run = on(name, name).run(1).save(folder.resolve("run"));
                Run resumed = Run.resume(folder.resolve("run"))) {
            assertEquals(expected.get("loss").getAsDouble(), run.value("meanModelLoss"), 1e-5);
            TrainedModel loaded = TrainedModel.load(resumed.model().save(folder.resolve("m.safetensors")), model(name));
            assertEquals(List.of("0", "1", "2", "3", "4"), loaded.classes());
            assertArrayEquals(
                    gson.fromJson(expected.get("outputs"), float[].class),
                    loaded.predict(FOLDER.resolve(name + ".npz")).outputs()[0],
                    1e-5f);
        }
    }

    @ParameterizedTest
    @CsvSource({"signal, sequence, '(2, 1, 12)'", "channels-last, dense-last, '(2, 5, 6, 3)'"})
    void theAdvisedShapeIsThatOfAModelThatWorks(String data, String other, String exported) {
        String message = assertThrows(
                        IllegalArgumentException.class, () -> on(data, other).run(1))
                .getMessage();
        assertTrue(message.endsWith("; export it with an example batch of the shape " + exported), message);
        on(data, data).run(1).close();
    }

    @Test
    void aSavedSweepIsReused(@TempDir Path folder) {
        Sweep sweep = Sweep.of(on("signal", "signal"))
                .algorithm("exported", e -> e)
                .algorithm("named", e -> e.model("softmax"))
                .seeds(0)
                .saveTo(folder.resolve("sweep.json"));
        assertEquals(2, sweep.run(1).computed());
        assertEquals(0, sweep.run(1).computed());
    }

    @Test
    void aModelOfVectorsGetsAnOnlyChannelAsOneRow() {
        float[] first =
                new Npz(FOLDER.resolve("signal.npz")).load().test().at(0).features();
        double[] row =
                IntStream.range(0, first.length).mapToDouble(k -> first[k]).toArray();
        try (Run images = on("signal", "flat").run(0);
                Run rows = on("flat", "flat").run(0)) {
            assertArrayEquals(
                    rows.model().predict(row).outputs()[0],
                    images.model().predict(FOLDER.resolve("signal.npz")).outputs()[0],
                    1e-6f);
        }
    }
}
