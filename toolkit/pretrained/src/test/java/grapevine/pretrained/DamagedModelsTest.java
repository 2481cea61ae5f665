package grapevine.pretrained;

import static grapevine.pretrained.TinyModels.assertContains;
import static grapevine.pretrained.TinyModels.edit;
import static grapevine.pretrained.TinyModels.refusal;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.pretrained.TinyModels.Images;
import grapevine.pretrained.TinyModels.Sentences;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.Tokenizer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cut, oversized and foreign files get one sentence, and never end the JVM. */
class DamagedModelsTest {
    private static final int MUTATIONS = "yes".equals(System.getenv("LAB_LONG")) ? 1000 : 12;
    private static final List<String> TEXTS =
            List.of("Where is  my card?", " Café 😀 ﬁ [SEP]<s>\0\uD800", "", "a ".repeat(40));
    private static final JsonArray VALUES = JsonParser.parseString(
                    "[null, true, false, 0, 1, 2, 3, -1, 0.5, 1000, 2147483647,"
                            + " 4294967295, 9223372036854775807, 1e999, '', ' ', 'é', 'B', '.*', 'a\\nb', '../x', 'I64', 'BF16', [], [0], {}]")
            .getAsJsonArray();

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    private Path copy(String model) throws IOException {
        return TinyModels.copy(model, Files.createTempDirectory(caches.folder(), "model"));
    }

    private static void use(Path folder, boolean texts) {
        PretrainedModel model = PretrainedModel.of(folder);
        if (texts) new Features(new Sentences(TEXTS), model).encode(TEXTS.toArray(String[]::new));
        else new Features(new Images(1, List.of(1, 4, 4)), model).imageSize(16).load();
    }

    @ParameterizedTest
    @CsvSource({
        "bert, model.safetensors",
        "bert, config.json",
        "bert, tokenizer.json",
        "bert, modules.json",
        "bert, 1_Pooling/config.json",
        "bert, sentence_bert_config.json",
        "distilbert, config.json",
        "timm-bottleneck, model.safetensors",
        "timm-basic, config.json",
        "resnet-shards, config.json",
        "resnet-shards, preprocessor_config.json",
        "resnet-shards, model.safetensors.index.json"
    })
    @Tag("slow")
    void aMutatedFileIsUsedOrRefusedInOneSentence(String model, String name) throws IOException {
        Path folder = copy(model);
        mutate(folder, folder.resolve(name), () -> use(folder, model.contains("bert")));
    }

    /** The kinds of tokenizers that Llama and multilingual BERT models have. */
    @ParameterizedTest
    @ValueSource(strings = {"byte-level.json", "byte-fallback.json", "unigram.json"})
    void aMutatedTokenizerIsUsedOrRefusedInOneSentence(String name) throws IOException {
        Path folder = copy("bert"), file = folder.resolve("tokenizer.json");
        Files.write(file, Files.readAllBytes(Path.of("src/test/resources/tokenizers", name)));
        mutate(folder, file, () -> {
            try (ModelFiles files = PretrainedModel.of(folder).open();
                    Tokenizer tokenizer = files.tokenizer(8)) {
                for (String text : TEXTS) tokenizer.decode(tokenizer.encode(text, true));
                for (long token = 0; token < 20; token++) tokenizer.decode(token);
            }
        });
    }

    private static void mutate(Path folder, Path file, Runnable use) throws IOException {
        use.run();
        byte[] intact = Files.readAllBytes(file);
        int refused = 0;
        for (int seed = 0; seed < MUTATIONS; seed++) {
            Files.write(file, mutated(intact, file.toString().endsWith(".json"), new SplittableRandom(seed)));
            try {
                use.run();
            } catch (IllegalArgumentException e) {
                refused++;
                String message = e.getMessage().replace(folder.toString(), "MODEL");
                assertTrue(
                        message.matches("MODEL needs .*, (got|but) .*") && message.length() < 400,
                        "seed " + seed + ": " + message);
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
        assertTrue(refused > MUTATIONS / 8, refused + " were refused");
    }

    /** Cuts the file, changes a byte of it or of its header, or changes a value of its JSON. */
    private static byte[] mutated(byte[] intact, boolean json, SplittableRandom random) {
        int start = json ? 0 : Long.BYTES;
        int end = json
                ? intact.length
                : start + ByteBuffer.wrap(intact).order(ByteOrder.LITTLE_ENDIAN).getInt();
        int kind = random.nextInt(6);
        if (kind == 0) return Arrays.copyOf(intact, random.nextInt(intact.length));
        if (kind <= 2) {
            byte[] changed = intact.clone();
            changed[random.nextInt(kind == 1 ? end : intact.length)] ^= (byte) (1 << random.nextInt(8));
            return changed;
        }
        JsonElement tree = JsonParser.parseString(new String(intact, start, end - start, UTF_8));
        change(tree, random);
        byte[] text = tree.toString().getBytes(UTF_8);
        ByteBuffer file =
                ByteBuffer.allocate(intact.length - end + start + text.length).order(ByteOrder.LITTLE_ENDIAN);
        if (!json) file.putLong(text.length);
        return file.put(text).put(intact, end, intact.length - end).array();
    }

    /** Walks down at random, and removes, repeats or replaces what it finds. */
    private static void change(JsonElement parent, SplittableRandom random) {
        List<String> keys = parent instanceof JsonObject object ? new ArrayList<>(object.keySet()) : null;
        JsonArray list = keys == null ? parent.getAsJsonArray() : null;
        int at = random.nextInt(keys == null ? list.size() : keys.size());
        JsonElement child =
                keys == null ? list.get(at) : parent.getAsJsonObject().get(keys.get(at));
        JsonElement value = VALUES.get(random.nextInt(VALUES.size()));
        boolean hasParts = (child instanceof JsonObject object && !object.isEmpty())
                || (child instanceof JsonArray array && !array.isEmpty());
        int kind = random.nextInt(5);
        if (hasParts && random.nextInt(6) > 0) change(child, random);
        else if (keys != null && kind == 0) parent.getAsJsonObject().remove(keys.get(at));
        else if (keys != null) parent.getAsJsonObject().add(keys.get(at), value);
        else if (kind == 0) list.remove(at);
        else if (kind == 1) list.add(child);
        else list.set(at, value);
    }

    /** Faults that the tokenizer's library does not survive, or at which it gives random tokens. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "normalizer | {type: Precompiled, precompiled_charsmap: null} | an intact precompiled_charsmap",
                "normalizer | {type: Precompiled, precompiled_charsmap: 'BAAAAAAAAAA='} | an intact precompiled",
                "normalizer | {type: Replace, pattern: {String: ''}, content: x} | a text or spaces to replace",
                "normalizer | {type: Prepend, prepend: ''} | a text to prepend",
                "post_processor | {type: TemplateProcessing, single: [{Sequence: {id: B, type_id: 0}}], pair: [],"
                        + " special_tokens: {}} | a template of the text",
                "post_processor | {type: TemplateProcessing, single: [{SpecialToken: {id: x, type_id: 0}}], pair: [],"
                        + " special_tokens: {}} | a template of the text",
                "decoder | {type: Strip, content: a, start: 0, stop: 9} | a decoder that keeps the end",
                "decoder | {type: Fuse, other: 1e999} | finite numbers",
                "model | {type: BPE, vocab: {a: 0, b: 1}, merges: ['a b'], continuing_subword_prefix: '##'} | no prefix",
                "model | {type: BPE, vocab: {a: 0}, merges: [], dropout: 0.5} | no dropout"
            })
    void aTokenizerWithAFaultyStepIsRefused(String step, String value, String needs) throws IOException {
        Path folder = copy("bert");
        edit(folder.resolve("tokenizer.json"), json -> json.add(step, JsonParser.parseString(value)));
        try (ModelFiles files = PretrainedModel.of(folder).open()) {
            assertContains(" needs " + needs, refusal(files::tokenizer));
        }
    }

    @Test
    void oversizedFilesAreRefusedUnread() throws IOException {
        for (String name : List.of("config.json", "tokenizer.json")) {
            Path folder = copy("bert");
            try (RandomAccessFile file =
                    new RandomAccessFile(folder.resolve(name).toFile(), "rw")) {
                file.setLength((1 << 25) + 1);
            }
            assertContains(" bytes in " + name + ", got 33554433", refusal(() -> use(folder, true)));
        }
    }

    @Test
    void foreignFilesAreRefused() throws IOException {
        List<String> foreign = List.of(
                "<!DOCTYPE html><html>Sign in</html>",
                "version https://git-lfs.github.com/spec/v1\noid sha256:0\nsize 11456\n",
                "PK\3\4 and more of a checkpoint",
                "[".repeat(100_000),
                "");
        for (String name : List.of("config.json", "tokenizer.json", "model.safetensors"))
            for (String text : foreign) {
                Path folder = copy("bert");
                Files.writeString(folder.resolve(name), text);
                assertContains(name, refusal(() -> use(folder, true)));
            }
        Path pickled = copy("bert");
        Files.move(pickled.resolve("model.safetensors"), pickled.resolve("pytorch_model.bin"));
        assertContains("pickled weights are not read", refusal(() -> use(pickled, true)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bert | config.json | position_embedding_type | 'relative_key'",
                "bert | config.json | hidden_act | 'gelu_new'",
                "bert | config.json | is_decoder | true",
                "bert | 1_Pooling/config.json | pooling_mode_lasttoken | true",
                "bert-cls | config_sentence_transformers.json | truncate_dim | 4",
                "resnet-basic | config.json | hidden_act | 'silu'",
                "resnet-basic | config.json | depths | [1, 1]",
                "resnet-basic | config.json | of_a_later_version | false",
                "resnet-shards | preprocessor_config.json | do_flip_channel_order | true",
                "timm-basic | config.json | model_args | {output_stride: 8}",
                "timm-basic | config.json | architecture | 'resnet18d'",
                "timm-basic | config.json | global_pool | 'max'",
                "resnet-shards | model.safetensors.index.json | weight_map | {a: '../other.safetensors'}"
            })
    void aModelThatWouldComputeSomethingElseIsRefused(String model, String name, String key, String value)
            throws IOException {
        Path folder = copy(model);
        edit(folder.resolve(name), json -> json.add(key, JsonParser.parseString(value)));
        assertContains(name, refusal(() -> use(folder, model.contains("bert"))));
    }

    @Test
    void aModelForOtherInputsIsRefused() {
        assertContains("texts need a BERT", refusal(() -> use(TinyModels.FOLDER.resolve("timm-basic"), true)));
        assertContains("images need a ResNet", refusal(() -> use(TinyModels.FOLDER.resolve("bert"), false)));
    }
}
