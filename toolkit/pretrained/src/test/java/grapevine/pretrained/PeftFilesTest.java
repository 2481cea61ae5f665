package grapevine.pretrained;

import static grapevine.pretrained.TinyModels.assertContains;
import static grapevine.pretrained.TinyModels.printed;
import static grapevine.pretrained.TinyModels.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.inference.safetensors.SafetensorsReader;
import grapevine.inference.safetensors.SafetensorsWriter;
import grapevine.inference.safetensors.Tensor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The references come from PEFT, by src/test/python/settings_files.py. */
class PeftFilesTest {
    private static final Path FIXTURES = Path.of("src/test/resources/language");
    private static final JsonObject PYTHON = TinyModels.json(FIXTURES.resolve("peft.json"));
    private static final String TEXT = "the quick brown f";

    @TempDir
    Path folder;

    private Path weights, config;
    private Lora lora;

    @BeforeEach
    void copy() throws IOException {
        weights =
                Files.copy(FIXTURES.resolve("tied-adapters.safetensors"), folder.resolve("adapter_model.safetensors"));
        config = folder.resolve("adapter_config.json");
        lora = new Lora(PretrainedModel.of(FIXTURES.resolve("tied")))
                .rank(2)
                .layers(2)
                .context(16);
    }

    private void configure(String name) throws IOException {
        Files.writeString(config, PYTHON.getAsJsonObject(name).get("config").toString());
    }

    private Run start(Lora model) {
        return Experiment.complete(2)
                .data(new LoraTest.Lines(List.of(TEXT, TEXT)))
                .model(model)
                .startFrom(weights)
                .run(0);
    }

    private void assertLoss(String name, double alpha) {
        try (Run run = start(lora.alpha(alpha))) {
            assertEquals(PYTHON.getAsJsonObject(name).get("loss").getAsDouble(), run.value("loss"), 1e-5);
        }
    }

    @Test
    @Tag("slow")
    void anotherScaleIsRefusedWithTheAlphaThatGivesPeftsLoss() throws IOException {
        configure("plain");
        assertContains(
                "its adapter_config.json has r 2 and lora_alpha 32, and the model has rank(2).alpha(8); call lora.rank(2).alpha(32)",
                refusal(() -> start(lora)));
        assertLoss("plain", 32);
        configure("rslora");
        assertContains("call lora.rank(2).alpha(4.242640687119286)", refusal(() -> start(lora.alpha(3))));
        assertLoss("rslora", 4.242640687119286);
    }

    @Test
    @Tag("slow")
    void aCopyOfTheFrozenEmbeddingIsAcceptedAndAnotherOneRefused() throws IOException {
        configure("plain");
        Map<String, Tensor> tensors;
        Tensor embedding;
        try (var adapters = new SafetensorsReader(weights);
                var base = new SafetensorsReader(FIXTURES.resolve("tied/model.safetensors"))) {
            tensors = new HashMap<>(adapters.readAll());
            embedding = base.read("model.embed_tokens.weight");
        }
        tensors.put("base_model.model.model.embed_tokens.weight", embedding);
        tensors.put("base_model.model.lm_head.weight", embedding);
        SafetensorsWriter.write(weights, tensors, Map.of(), Map.of());
        assertLoss("plain", 32);
        embedding.values()[0]++;
        SafetensorsWriter.write(weights, tensors, Map.of(), Map.of());
        assertContains("weight is not that of the model", refusal(() -> start(lora.alpha(32))));
    }

    @Test
    void theDefaultContextFitsAModelWithFewPositions() throws IOException {
        Path model = folder.resolve("short");
        PathUtils.copyDirectory(FIXTURES.resolve("tied"), model);
        TinyModels.edit(model.resolve("config.json"), json -> json.addProperty("max_position_embeddings", 24));
        assertEquals(24, new Lora(PretrainedModel.of(model)).context());
    }

    @Test
    void everyOtherSettingThatChangesTheNumbersIsRefused() throws IOException {
        for (var setting : Map.of(
                        "use_dora", "true",
                        "alpha_pattern", "{q_proj: 4}",
                        "init_lora_weights", "pissa",
                        "layer_replication", "[[0, 2], [1, 2]]",
                        "alora_invocation_tokens", "[3]",
                        "bias", "all",
                        "peft_type", "ADALORA",
                        "task_type", "SEQ_CLS",
                        "of_a_later_version", "0.5")
                .entrySet()) {
            configure("plain");
            TinyModels.edit(config, json -> json.add(setting.getKey(), JsonParser.parseString(setting.getValue())));
            assertContains(setting.getKey(), refusal(() -> start(lora.alpha(32))));
        }
    }

    @Test
    @Tag("slow")
    void missingSettingsAreRefusedAndDropoutChangesNoWeight() throws IOException {
        assertContains("put PEFT's adapter_config.json beside it", refusal(() -> start(lora)));
        configure("plain");
        TinyModels.edit(config, json -> json.addProperty("lora_dropout", 0.1));
        assertFalse(printed(() -> assertLoss("plain", 32)).contains("adapter_model"));
    }

    @Test
    void savingWritesTheSettingsAndKeepsOthers() throws IOException {
        configure("plain");
        String theirs = Files.readString(config);
        try (Run run = start(lora.alpha(32))) {
            run.model().save(folder.resolve("other.safetensors"));
            assertEquals(theirs, Files.readString(config));
            assertContains("kept as adapter_config.json.1.bak", printed(() -> run.model()
                    .save(weights)));
            assertEquals("", printed(() -> run.model().save(weights)));
        }
        assertEquals(theirs, Files.readString(folder.resolve("adapter_config.json.1.bak")));
        assertEquals(
                JsonParser.parseString("{peft_type: LORA, task_type: CAUSAL_LM, r: 2, lora_alpha: 32,"
                        + " target_modules: [q_proj, v_proj], layers_to_transform: [1, 2]}"),
                TinyModels.json(config));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void savingKeepsThePermissionsOfTheSettingsAndReplacesNothingBesideReadOnlyOnes() throws IOException {
        configure("plain");
        byte[] theirs = Files.readAllBytes(weights);
        try (Run run = start(lora.alpha(32))) {
            Files.setPosixFilePermissions(config, PosixFilePermissions.fromString("r--------"));
            assertThrows(UncheckedIOException.class, () -> run.model().save(weights));
            assertArrayEquals(theirs, Files.readAllBytes(weights));

            Files.setPosixFilePermissions(config, PosixFilePermissions.fromString("rw-------"));
            printed(() -> run.model().save(weights));
        }
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(config)));
    }
}
