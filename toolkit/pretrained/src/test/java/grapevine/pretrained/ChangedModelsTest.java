package grapevine.pretrained;

import static grapevine.pretrained.TinyModels.assertContains;
import static grapevine.pretrained.TinyModels.refusal;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.inference.safetensors.SafetensorsWriter;
import grapevine.inference.safetensors.Tensor;
import grapevine.pretrained.TinyModels.Sentences;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.Tokenizer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tiny models with one change each. The answers come from src/test/python/changed_models.py. */
class ChangedModelsTest {
    private static final Path FIXTURES = Path.of("src/test/resources/changed");
    private static final JsonObject BASES = TinyModels.json(FIXTURES.resolve("bases.json"));
    private static final String TEXT = BASES.get("text").getAsString();
    private static final JsonPrimitive REMOVED = new JsonPrimitive("(removed)");
    private static final Gson GSON = new Gson();

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    private static Stream<Named<JsonObject>> cases(boolean quick) throws IOException {
        return Files.readAllLines(FIXTURES.resolve("cases.jsonl")).stream()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .filter(each -> each.get("quick").getAsBoolean() == quick)
                .map(each -> Named.of(label(each), each));
    }

    private static String label(JsonObject each) {
        return each.get("base").getAsString() + " " + each.get("changes");
    }

    static Stream<Named<JsonObject>> quick() throws IOException {
        return cases(true);
    }

    static Stream<Named<JsonObject>> others() throws IOException {
        return cases(false);
    }

    @ParameterizedTest
    @MethodSource("quick")
    @Tag("slow")
    void aChangeIsFollowedAsInPythonOrRefusedByName(JsonObject expected) throws IOException {
        Path folder = write(expected);
        if (!expected.has("refused")) compare(folder, expected);
        else
            assertContains(expected.get("refused").getAsString(), refusal(() -> {
                if (isEncoder(expected)) features(folder);
                else
                    try (Run run = start(folder)) {
                        run.model().generate(TEXT, 1);
                    }
            }));
    }

    @ParameterizedTest
    @MethodSource("others")
    @Tag("long")
    void eachFieldOfTheLibrariesIsFollowedOrRefusedByName(JsonObject expected) throws IOException {
        aChangeIsFollowedAsInPythonOrRefusedByName(expected);
    }

    private static boolean isEncoder(JsonObject expected) {
        return !List.of("llama", "gpt2", "lora").contains(expected.get("base").getAsString());
    }

    private static void compare(Path folder, JsonObject python) {
        String label = label(python);
        if (python.has("tokens"))
            try (ModelFiles files = PretrainedModel.of(folder).open();
                    Tokenizer tokenizer = files.tokenizer()) {
                long[] tokens = tokenizer.encode(BASES.get("oddText").getAsString(), true);
                assertArrayEquals(GSON.fromJson(python.get("tokens"), long[].class), tokens, label);
                assertEquals(python.get("decoded").getAsString(), tokenizer.decode(tokens), label);
            }
        else if (isEncoder(python))
            assertArrayEquals(GSON.fromJson(python.get("features"), double[].class), features(folder), 1e-5, label);
        else
            try (Run run = start(folder)) {
                assertEquals(python.get("loss").getAsDouble(), run.value("loss"), 1e-5, label);
                assertEquals(
                        python.get("text").getAsString(), TEXT + run.model().generate(TEXT, 8), label);
            }
    }

    private static double[] features(Path folder) {
        return new Features(new Sentences(List.of(TEXT)), PretrainedModel.of(folder))
                .truncated(true)
                .standardised(false)
                .encode(TEXT)[0];
    }

    private static Run start(Path folder) {
        Experiment experiment = Experiment.complete(2)
                .data(new LoraTest.Lines(List.of(TEXT, TEXT)))
                .model(new Lora(PretrainedModel.of(folder)).rank(2).alpha(3).context(8));
        Path adapters = folder.resolve("adapters/adapter_model.safetensors");
        return (Files.exists(adapters) ? experiment.startFrom(adapters) : experiment).run(0);
    }

    /** The files of the base, with the keys and tensors of the case instead of its own. */
    private Path write(JsonObject each) throws IOException {
        JsonObject files = BASES.getAsJsonObject(each.get("base").getAsString()).deepCopy();
        each.getAsJsonObject("changes").asMap().forEach((name, change) -> {
            if (!files.has(name)) files.add(name, new JsonObject());
            Map<String, JsonElement> content = files.getAsJsonObject(name).asMap();
            content.putAll(change.getAsJsonObject().asMap());
            content.values().removeIf(REMOVED::equals);
        });
        Path folder = caches.folder().resolve("model");
        for (String name : files.keySet()) {
            Path file = folder.resolve(name);
            Files.createDirectories(file.getParent());
            if (name.endsWith(".json")) Files.writeString(file, files.get(name).toString());
            else SafetensorsWriter.write(file, tensors(files.getAsJsonObject(name)), Map.of(), Map.of());
        }
        return folder;
    }

    /** The same numbers as in Python. */
    private static Map<String, Tensor> tensors(JsonObject shapes) {
        Map<String, Tensor> tensors = new LinkedHashMap<>();
        for (String name : shapes.keySet()) {
            List<Long> shape = List.of(GSON.fromJson(shapes.get(name), Long[].class));
            CRC32 seed = new CRC32();
            seed.update(name.getBytes(UTF_8));
            float[] values = new float[Math.toIntExact(shape.stream().reduce(1L, (a, b) -> a * b))];
            for (int k = 0; k < values.length; k++)
                values[k] = (float) ((seed.getValue() + 7919L * k + 31L * k * k) % 1009 - 504) / 512;
            tensors.put(name, new Tensor(shape, values));
        }
        return tensors;
    }
}
