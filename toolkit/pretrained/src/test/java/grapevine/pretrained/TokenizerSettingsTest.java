package grapevine.pretrained;

import static grapevine.pretrained.TinyModels.assertContains;
import static grapevine.pretrained.TinyModels.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.ModelFolder;
import grapevine.pretrained.internal.files.Tokenizer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The references come from transformers, by src/test/python/settings_files.py. */
class TokenizerSettingsTest {
    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    private Path model;

    @BeforeEach
    void copy() throws IOException {
        model = TinyModels.copy("bert-cls", caches.folder().resolve("model"));
    }

    private PretrainedModel with(String settings) throws IOException {
        Files.writeString(model.resolve("tokenizer_config.json"), settings.replace('\'', '"'));
        return PretrainedModel.of(model);
    }

    private static long[] tokens(PretrainedModel model, String text, int most) {
        try (ModelFiles files = model.open();
                Tokenizer tokenizer = files.tokenizer(most)) {
            return tokenizer.encode(text, true);
        }
    }

    @Test
    void tokensAreThoseOfTransformers() throws IOException {
        JsonObject python = TinyModels.json(Path.of("src/test/resources/tokenizers/settings.json"));
        for (JsonElement each : python.getAsJsonArray("cases")) {
            String settings = each.getAsJsonObject().get("settings").toString();
            assertArrayEquals(
                    new Gson().fromJson(each.getAsJsonObject().get("tokens"), long[].class),
                    tokens(
                            with(settings),
                            python.get("text").getAsString(),
                            python.get("most").getAsInt()),
                    settings);
        }
    }

    @Test
    void theSideOfTruncationMayStandInTheTokenizerItself() throws IOException {
        long[] end = tokens(with("{}"), "card", 3);
        TinyModels.edit(
                model.resolve("tokenizer.json"),
                json -> json.add("truncation", JsonParser.parseString("{direction: Left}")));
        assertArrayEquals(end, tokens(PretrainedModel.of(model), "my card", 3));
    }

    @Test
    void embeddingsFollowTheSettingsAndOnlyChangedOnesGetAnotherChecksum() throws IOException {
        for (String settings : List.of("{'do_lower_case': true}", "{'do_lower_case': false}")) {
            PretrainedModel chosen = with(settings);
            TextEmbedding vectors = new TextEmbedding(chosen);
            boolean lower = settings.contains("true");
            assertEquals(lower, Arrays.equals(vectors.apply("my card"), vectors.apply("My Card")));
            assertEquals(lower, chosen.sha256().equals(new ModelFolder("model", model).filesSha256()));
        }
    }

    @Test
    void theEarlierNameOfTheLengthChangesTheChecksumOnlyIfItShortensTexts() throws IOException {
        for (int length : new int[] {4, 100_000}) {
            String checksum = with("{'max_len': " + length + "}").sha256();
            assertEquals(length > 4, checksum.equals(new ModelFolder("model", model).filesSha256()));
        }
    }

    @Test
    void aTokenizerOfBytesAddsTheSpaceThatItsSettingsAskFor() throws IOException {
        PathUtils.copyDirectory(
                Path.of("src/test/resources/language/tied"), model, StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(
                model.resolve("tokenizer.json"),
                """
                {"pre_tokenizer": {"type": "ByteLevel", "add_prefix_space": false, "trim_offsets": true},
                 "model": {"type": "BPE", "vocab": {"\u0120": 0, "a": 1}, "merges": []}}
                """);
        String settings = "{'tokenizer_class': '%s', 'add_prefix_space': true}";
        assertArrayEquals(new long[] {0, 1}, tokens(with(settings.formatted("GPT2Tokenizer")), "a", 0));
        assertArrayEquals(new long[] {1}, tokens(with(settings.formatted("PreTrainedTokenizerFast")), "a", 0));
    }

    @Test
    void anotherTypeOfTokensIsRefusedOnlyIfTheModelWouldGetIt() throws IOException {
        Path file = model.resolve("tokenizer.json");
        Files.writeString(file, TinyModels.json(file).toString().replace("\"type_id\":0", "\"type_id\":1"));
        assertEquals(3, tokens(with("{'tokenizer_class': 'TokenizersBackend'}"), "card", 3).length);
        PretrainedModel typed =
                with("{'tokenizer_class': 'TokenizersBackend', 'model_input_names': ['token_type_ids']}");
        assertContains("0 as each type_id", refusal(() -> tokens(typed, "card", 3)));
    }

    @Test
    void otherSettingsAreRefused() throws IOException {
        for (var bad : Map.of(
                        "{'split_special_tokens': true}", "false as split_special_tokens",
                        "{'cls_token': '[MASK]'}", "the cls_token of tokenizer.json, [CLS],",
                        "{'unk_token': {'content': '[PAD]'}}", "the unk_token of tokenizer.json, [UNK],",
                        "{'truncation_side': 'middle'}", "left or right as truncation_side",
                        "{'do_lower_case': 'false'}", "true or false as do_lower_case",
                        "[{'do_lower_case': false}]", "a JSON object")
                .entrySet()) {
            TextEmbedding vectors = new TextEmbedding(with(bad.getKey()));
            assertContains(
                    "needs " + bad.getValue() + " in tokenizer_config.json", refusal(() -> vectors.apply("card")));
        }
    }
}
