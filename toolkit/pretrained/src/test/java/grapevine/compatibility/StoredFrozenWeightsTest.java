package grapevine.compatibility;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.Measurement;
import grapevine.data.TextFiles;
import grapevine.inference.TrainedModel;
import grapevine.pretrained.Lora;
import grapevine.pretrained.PretrainedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The changed frozen weights that release 0.8.0 stored, by the script 0.8.0-pretrained.jsh in toolkit/core. */
class StoredFrozenWeightsTest {
    private static final Path FILES = Path.of("src/test/resources/stored", "0.8.0");
    private static final Path INPUTS = FILES.resolveSibling("07a7cf10/inputs");

    private final Lora lora = new Lora(PretrainedModel.of(INPUTS.resolve("tied")))
            .rank(2)
            .alpha(3)
            .context(8)
            .layers(2);

    /** A hash of the run's models at round 6, and its measurements at round 12. */
    private record Expected(int models, Measurement later) {}

    /** It is stored as in a cell, since it is local and in no package of the toolkit. */
    private static ClientAlgorithm shrinking() {
        record Shrinking() implements ClientAlgorithm {
            @Override
            public void round(Federation all) {
                all.clients(me -> me.model().train(0.1));
                all.server(server -> {
                    String layer = server.frozen().layers().get(0);
                    server.frozen().add(layer, server.frozen().get(layer).mul(-0.2));
                });
            }
        }
        return new Shrinking();
    }

    @Test
    void aRunContinuesWithItsChangedMatrices() throws IOException {
        Expected expected = new Gson().fromJson(Files.readString(FILES.resolve("expected.jsonl")), Expected.class);
        try (Run run = Experiment.federated(2, 2)
                .data(new TextFiles(INPUTS.resolve("texts")))
                .model(lora)
                .batch(4)
                .algorithm(shrinking())
                .resume(FILES.resolve("frozen.run"))) {
            assertEquals(expected.models(), Arrays.deepHashCode(run.models()));
            Measurement later = run.run(6).history().last();
            assertEquals(expected.later().bytes(), later.bytes());
            assertArrayEquals(
                    expected.later().values().get("loss"), later.values().get("loss"), 1e-4);
        }
    }

    @Test
    void aModelWritesWithItsChangedMatrices() throws IOException {
        assertEquals(
                JsonParser.parseString(Files.readString(FILES.resolve("noted.json")))
                        .getAsJsonObject()
                        .get("frozen.safetensors")
                        .getAsString(),
                TrainedModel.load(FILES.resolve("frozen.safetensors"), lora).generate("the ", 16));
    }
}
