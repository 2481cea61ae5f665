package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.Experiment;
import grapevine.Results;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.algorithms.JustOneByte;
import grapevine.attacks.SignFlip;
import grapevine.channel.TopK;
import grapevine.consensus.CoordinateMedian;
import grapevine.core.measures.MetricTable;
import grapevine.data.Dataset;
import grapevine.data.TextSource;
import grapevine.data.Texts;
import grapevine.graph.Topology;
import grapevine.inference.TrainedModel;
import grapevine.inference.safetensors.SafetensorsReader;
import grapevine.training.LocalLayers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The references come from transformers and PEFT, by src/test/python/language_models.py. */
class LoraTest {
    private static final boolean LONG = "yes".equals(System.getenv("LAB_LONG"));
    static final Path FIXTURES = Path.of("src/test/resources/language");
    private static final String TEXT = "the quick brown f"; // 17 tokens

    @TempDir
    Path folder;

    /** Each client has its own text, for training and for testing. */
    record Lines(List<String> lines) implements TextSource {
        @Override
        public Texts texts() {
            List<String> names = IntStream.range(0, lines.size())
                    .mapToObj(i -> "client " + i)
                    .toList();
            List<Texts.Example> all = IntStream.range(0, lines.size())
                    .mapToObj(i -> new Texts.Example(lines.get(i), i, i))
                    .toList();
            return new Texts("lines", names, names, all, all);
        }
    }

    static Lora tiny(String name) {
        Lora lora = new Lora(PretrainedModel.of(FIXTURES.resolve(name)))
                .rank(2)
                .alpha(3)
                .context(16);
        if (name.equals("gpt2")) return lora.targets("c_attn", "c_proj", "c_fc");
        return name.equals("tied")
                ? lora.layers(2)
                : lora.targets("q_proj", "k_proj", "v_proj", "o_proj", "gate_proj", "up_proj", "down_proj");
    }

    private static Experiment atPeftsAdapters(String name) {
        return Experiment.complete(2)
                .data(new Lines(List.of(TEXT, TEXT)))
                .model(tiny(name))
                .startFrom(FIXTURES.resolve(name + "-adapters.safetensors"));
    }

    static JsonObject reference(String name) throws IOException {
        return JsonParser.parseString(Files.readString(FIXTURES.resolve(name + ".json")))
                .getAsJsonObject();
    }

    private static Experiment gossip() {
        List<String> lines = List.of("abc ".repeat(60), "bcd ".repeat(60), "cde ".repeat(60), "def ".repeat(60));
        return Experiment.ring(4)
                .data(new Lines(lines))
                .model(tiny("llama3").testTokens(128))
                .batch(2)
                .euclideanAdam(0.03);
    }

    @Test
    void testTokensServeTheCurveAndTheFinalPerplexityIsThatOfAllTexts() {
        Experiment two =
                Experiment.complete(2).data(new Lines(List.of("ab ".repeat(60) + "cde ".repeat(40), "ba ".repeat(99))));
        try (Run all = two.model(tiny("tied").testTokens(10_000)).run(1);
                Run some = two.model(tiny("tied").testTokens(40)).run(1)) {
            assertEquals("", TinyModels.printed(() -> assertEquals(all.value("perplexity"), some.value("perplexity"))));
            assertEquals(2, some.history().last().mean("test_sample"));
            assertNotEquals(all.value("perplexity"), some.history().last().mean("perplexity"));
            assertEquals(all.value("perplexity"), all.history().last().mean("perplexity"));
        }
    }

    @Test
    void theLastLayerIsTheWholeLastAdapter() {
        try (Run counted = gossip().trainWith(new LocalLayers(1)).run(0)) {
            List<String> names = List.copyOf(counted.model(0).weights().keySet());
            String last = names.get(names.size() - 1).replace(".lora_B.weight", "");
            assertTrue(last.endsWith("down_proj"), last);
            try (Run named = gossip().trainWith(new LocalLayers(last)).run(1)) {
                assertEquals(named.value("bytes"), counted.run(1).value("bytes"));
            }
        }
    }

    /** 20 examples are computed in three parts. */
    @ParameterizedTest
    @ValueSource(strings = {"tied", "llama3", "gpt2"})
    void lossAndGradientsArePeftsAlsoWhenTheyAreAccumulated(String name) throws IOException {
        for (int batch : new int[] {1, 20})
            try (Run run = atPeftsAdapters(name).batch(batch).gossipSgd(1).run(0);
                    SafetensorsReader python =
                            new SafetensorsReader(FIXTURES.resolve(name + "-gradients.safetensors"))) {
                double loss = reference(name).get("loss").getAsDouble();
                assertEquals(loss, run.value("loss"), 1e-5);
                assertEquals(Math.exp(loss), run.value("perplexity"), 1e-3);
                for (String metric : run.history().metrics())
                    assertTrue(MetricTable.of(metric).declared(), metric);
                Map<String, float[]> before = run.model().weights(),
                        after = run.run(1).model().weights();
                assertEquals(python.names().size(), before.size());
                for (String tensor : python.names()) {
                    float[] gradient = before.get(tensor).clone();
                    for (int k = 0; k < gradient.length; k++) gradient[k] -= after.get(tensor)[k];
                    assertArrayEquals(python.read(tensor).values(), gradient, 1e-5f, tensor);
                }
            }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tied", "llama3", "gpt2"})
    @Tag("slow")
    void generatedTextIsThatOfTransformers(String name) throws IOException {
        try (Run run = atPeftsAdapters(name).run(0)) {
            assertEquals(
                    reference(name).get("continuation").getAsString(),
                    run.model().generate(TEXT, 20));
        }
    }

    /** The tokens are 2 to 27 for a to z. */
    @Test
    void theEndTokensOfTheGenerationSettingsOverruleThoseOfTheModel() throws IOException {
        String whole = reference("tied").get("continuation").getAsString();
        char first = whole.charAt(0),
                end = whole.replaceAll("[^a-z]|" + first, "").charAt(0);
        Path model = copyOfTied();
        TinyModels.edit(model.resolve("config.json"), json -> json.addProperty("eos_token_id", first - 'a' + 2));
        Files.writeString(model.resolve("generation_config.json"), "{\"eos_token_id\": [0, " + (end - 'a' + 2) + "]}");
        try (Run run = atPeftsAdapters("tied")
                .model(new Lora(PretrainedModel.of(model))
                        .rank(2)
                        .alpha(3)
                        .context(16)
                        .layers(2))
                .run(0)) {
            assertEquals(whole.substring(0, whole.indexOf(end)), run.model().generate(TEXT, 20));
        }
    }

    @Test
    void drawnTextFollowsItsSeed() {
        try (Run run = atPeftsAdapters("tied").run(0)) {
            TrainedModel model = run.model();
            assertEquals(model.generate(TEXT, 20, 1, 5), model.generate(TEXT, 20, 1, 5));
            assertNotEquals(model.generate(TEXT, 20, 1, 5), model.generate(TEXT, 20, 1, 6));
            assertEquals(model.generate(TEXT, 20), model.generate(TEXT, 20, 1e-4, 5));
        }
    }

    @Test
    void passagesOverlapByOneTokenAndKeepTheirClients() {
        Dataset data = tiny("tied")
                .context(3)
                .encode(new Lines(List.of("abcde\na", "zzzz")))
                .load();
        // The tokens are 0 for a line break, and 2 to 27 for a to z.
        assertArrayEquals(
                new float[] {2, 3, 4, 5, 5, 6, 0, 2, 27, 27, 27, 27},
                data.train().features());
        assertArrayEquals(new int[] {0, 0, 1}, data.train().subjects());
    }

    /** As in SmolLM2, two line breaks at the end of a string are one token, which the model hardly ever saw. */
    @Test
    void textsAreJoinedBeforeTheyAreTokenised() throws IOException {
        Path model = copyOfTied();
        Files.writeString(
                model.resolve("tokenizer.json"),
                """
                {"pre_tokenizer": {"type": "ByteLevel", "add_prefix_space": false, "trim_offsets": true},
                 "model": {"type": "BPE", "vocab": {"\u010a": 0, "a": 1, "\u010a\u010a": 2}, "merges": ["\u010a \u010a"]}}
                """);
        Dataset data = new Lora(PretrainedModel.of(model))
                .context(6)
                .encode(new ThreeTexts())
                .load();
        assertArrayEquals(new float[] {1, 0, 0, 1, 0, 0, 1}, data.train().features());
    }

    record ThreeTexts() implements TextSource {
        @Override
        public Texts texts() {
            List<Texts.Example> all = Stream.of(0, 1, 0)
                    .map(label -> new Texts.Example("a", label))
                    .toList();
            return new Texts("three", List.of("x", "y"), List.of(), all, all);
        }
    }

    record OneClass() implements TextSource {
        @Override
        public Texts texts() {
            var train = List.of(new Texts.Example(TEXT.repeat(8), 0));
            return new Texts("book", List.of("book"), List.of(), train, List.of(new Texts.Example(TEXT, 0)));
        }
    }

    @Test
    void textsOfOneClassAreEnoughForALanguageModel() throws IOException {
        Experiment plain = Experiment.complete(2).data(new OneClass());
        assertRefused("book needs at least 2 classes", () -> plain.run(0));
        try (Run run = plain.model("transformer(8, 1, 2, 16)").run(0)) {
            assertEquals(Math.log(256), run.value("loss"), 0.5);
        }
        Experiment book = plain.model(tiny("tied")).startFrom(FIXTURES.resolve("tied-adapters.safetensors"));
        for (Experiment experiment : List.of(book, book.dirichlet(1)))
            try (Run run = experiment.run(0)) {
                assertEquals(reference("tied").get("loss").getAsDouble(), run.value("loss"), 1e-5);
            }
    }

    private Path copyOfTied() throws IOException {
        Path copy = Files.createDirectory(folder.resolve("copy"));
        for (String name : List.of("config.json", "model.safetensors", "tokenizer.json"))
            Files.copy(FIXTURES.resolve("tied").resolve(name), copy.resolve(name));
        return copy;
    }

    @Test
    void onlyAdaptersAreSent() {
        try (Run run = atPeftsAdapters("tied").run(1)) {
            int d = 2 * (2 * 16 + 16 * 2 + 2 * 16 + 8 * 2); // layers; A and B of q, A and B of v
            assertEquals(d, run.models()[0].length);
            assertEquals(2L * d * Float.BYTES, run.history().last().bytes());
        }
    }

    @Test
    @Tag("slow")
    void theOtherAxesWorkAsForAnyModel() {
        Experiment plain = gossip();
        List<Experiment> experiments = new ArrayList<>(List.of(
                plain.dirichlet(0.5),
                plain.centralized(),
                plain.channel(c -> c.compress(new TopK(0.5))),
                plain.gossipSgd(0.1).attack(1, new SignFlip()).consensus(new CoordinateMedian())));
        if (LONG) experiments.addAll(List.of(plain, plain.algorithm(new JustOneByte(0.02))));
        for (Experiment experiment : experiments)
            try (Run run = experiment.evaluateEvery(100).run(0)) {
                double before = run.value("loss");
                assertTrue(
                        run.run(LONG ? 10 : 3).value("loss") < before - 0.05,
                        experiment + ": " + before + ", " + run.value("loss"));
            }
    }

    @Test
    @Tag("slow")
    void justOneByteFineTunesEqualAdaptersWithOneBytePerMessage() {
        try (Run run = gossip().topology(Topology.complete(4))
                .algorithm(new JustOneByte(0.01, 0.01, 1, 0))
                .evaluateEvery(100)
                .run(0)) {
            double before = run.value("loss");
            assertTrue(run.run(40).value("loss") < before - 0.1, before + ", then " + run.value("loss"));
            assertEquals(40 * 4 * 3, run.history().last().bytes());
            for (double[] adapters : run.models()) assertArrayEquals(run.models()[0], adapters);
        }
    }

    @Test
    @Tag("slow")
    void aSweepChoosesTheRateWithTheLowerPerplexity() {
        int rounds = LONG ? 5 : 2;
        Results results = Sweep.of(gossip())
                .setting("ring", e -> e)
                .algorithm("adam", e -> e)
                .rates(0.0003, 0.003, 0.03)
                .seeds(0)
                .run(rounds);
        try (Run slow = gossip().euclideanAdam(0.003).run(rounds)) {
            assertTrue(results.rate("ring", "adam") >= 0.03);
            assertTrue(results.mean("ring", "adam", "perplexity") < slow.value("perplexity"));
        }
    }

    @Test
    @Tag("slow")
    void aResumedRunGoesOnBitForBit() {
        Path file = folder.resolve("half.run");
        Experiment experiment = gossip().model(tiny("tied"));
        experiment.run(2).save(file).close();
        try (Run whole = experiment.run(4);
                Run resumed = experiment.resume(file).run(2)) {
            assertArrayEquals(whole.models(), resumed.models());
            assertEquals(whole.value("perplexity"), resumed.value("perplexity"));
        }
    }

    @Test
    void savedAdaptersLoadOnlyOverTheirOwnModel() throws IOException {
        Path file = folder.resolve("adapters.safetensors"), other = copyOfTied();
        Files.writeString(
                other.resolve("config.json"),
                Files.readString(other.resolve("config.json")).replace("1e-06", "1e-02"));
        try (Run run = atPeftsAdapters("tied").run(0)) {
            run.model().save(file);
            assertEquals(
                    run.model().generate(TEXT, 9),
                    TrainedModel.load(file, tiny("tied")).generate(TEXT, 9));
        }
        Lora alike = new Lora(PretrainedModel.of(other)).rank(2).alpha(3).layers(2);
        assertRefused("belong to another pretrained model", () -> TrainedModel.load(file, alike));
        assertRefused(
                "or another alpha", () -> TrainedModel.load(file, tiny("tied").alpha(6)));
        assertRefused(
                "repeat the options of Lora",
                () -> TrainedModel.load(file, tiny("tied").layers(3)));
        assertRefused("call TrainedModel.load(path, new Lora(name))", () -> TrainedModel.load(file));
    }

    @Test
    void mistakesAreRefusedWithTheirCause() {
        Lora lora = tiny("tied");
        assertRefused("layers(layers) needs at most the 3 of", () -> lora.layers(4));
        assertRefused("context(tokens) needs at most the 64 of", () -> lora.context(65));
        assertRefused("targets(names) needs some of q_proj", () -> lora.targets("query"));
        assertRefused(
                "needs some of c_attn, c_proj, c_fc for", () -> tiny("gpt2").targets("q_proj"));
        assertRefused(
                "needs texts, got new Digits()",
                () -> Experiment.ring(4).model(lora).run(0));
        assertRefused("of more than 16 tokens", () -> gossip().data(new Lines(Collections.nCopies(4, "a")))
                .run(0));
        try (Run run = atPeftsAdapters("tied").run(0);
                Run digits = Experiment.ring(3).run(0)) {
            assertRefused(
                    "at most 64 tokens in all, got 17 and 48", () -> run.model().generate(TEXT, 48));
            assertRefused("call generate(prompt, tokens)", () -> run.model().predict(new double[17]));
            assertRefused(
                    "needs a language model, got mlp(64)", () -> digits.model().generate(TEXT, 1));
        }
    }

    static void assertRefused(String words, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(words), message);
    }

    @ParameterizedTest
    @CsvSource({"smollm2, HuggingFaceTB/SmolLM2-135M", "distilgpt2, distilbert/distilgpt2"})
    @Tag("long")
    void aRealModelScoresAndContinuesAsInTransformers(String file, String name) throws IOException {
        JsonObject python = reference(file);
        String text = python.get("text").getAsString();
        Lora lora = new Lora(name).context(16);
        try (Run run = Experiment.complete(2)
                .data(new Lines(List.of(text, text)))
                .model(lora)
                .run(0)) {
            assertEquals(python.get("perplexity").getAsDouble(), run.value("perplexity"), 1e-2);
            assertEquals(python.get("continuation").getAsString(), run.model().generate(text, 20));
        }
    }
}
