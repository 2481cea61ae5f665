package grapevine.pretrained;

import static grapevine.pretrained.LoraTest.assertRefused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.nn.Block;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.data.Source;
import grapevine.data.TextFiles;
import grapevine.inference.TrainedModel;
import grapevine.inference.safetensors.SafetensorsReader;
import grapevine.pretrained.LoraTest.Lines;
import grapevine.tasks.Experts;
import grapevine.tasks.Models;
import grapevine.tasks.models.SourceEncoder;
import grapevine.tasks.transformer.Transformer;
import grapevine.tasks.transformer.TransformerSizes;
import grapevine.training.Muon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The references come from LlamaForCausalLM of transformers, by src/test/python/language_models.py. */
class TransformerTest {
    private static final Path FIXTURES = Path.of("src/test/resources/language");
    private static final String TEXT = "naïve quick fox."; // 17 bytes
    // The stored gradients are up to 2.1e-5 from PyTorch's own in float64. Two such errors can add up.
    private static final float ROUNDING = 5e-5f;

    @TempDir
    Path folder;

    private static Experiment atPyTorchsWeights() {
        return Experiment.complete(2)
                .data(new Lines(List.of(TEXT, TEXT)))
                .model("transformer(8, 2, 2, 16)")
                .startFrom(FIXTURES.resolve("transformer.safetensors"));
    }

    private static Experiment gossip() {
        return Experiment.ring(3)
                .data(new Lines(List.of("abc ".repeat(30), "bc a".repeat(30), "c ab".repeat(30))))
                .model("transformer(16, 1, 2, 8)")
                .batch(4)
                .euclideanAdam(0.03);
    }

    private static JsonObject reference() throws IOException {
        return JsonParser.parseString(Files.readString(FIXTURES.resolve("transformer.json")))
                .getAsJsonObject();
    }

    /** 300 passages are computed in two parts. */
    @Test
    void lossAndGradientsArePyTorchsAlsoWhenTheyAreAccumulated() throws IOException {
        for (int batch : new int[] {1, 300})
            try (Run run = atPyTorchsWeights().batch(batch).gossipSgd(1).run(0);
                    var python = new SafetensorsReader(FIXTURES.resolve("transformer-gradients.safetensors"))) {
                assertEquals(reference().get("loss").getAsDouble(), run.value("loss"), 1e-5);
                Map<String, float[]> before = run.model().weights(),
                        after = run.run(1).model().weights();
                assertEquals(python.names().size(), before.size());
                for (String tensor : python.names()) {
                    float[] gradient = before.get(tensor).clone();
                    for (int k = 0; k < gradient.length; k++) gradient[k] -= after.get(tensor)[k];
                    assertArrayEquals(python.read(tensor).values(), gradient, ROUNDING, tensor);
                }
            }
    }

    @Test
    void aSavedModelContinuesATextAsPyTorchDoesBeyondItsContext() throws IOException {
        Path file = folder.resolve("model.safetensors");
        try (Run run = atPyTorchsWeights().run(0);
                Run again = Experiment.complete(2)
                        .data(new Lines(List.of(TEXT, TEXT)))
                        .startFrom(run.model().save(file))
                        .run(0)) {
            assertEquals(run.value("loss"), again.value("loss"));
        }
        assertEquals(
                reference().get("continuation").getAsString(),
                TrainedModel.load(file).generate("the quick", 20));
    }

    @Test
    void theSizesAreThoseOfTheManual() {
        Map.of("transformer(32, 2)", 43_168, "transformer", 234_048, "transformer(128, 4, 4, 128)", 869_504)
                .forEach((name, size) -> assertEquals(
                        (long) size,
                        Models.named(name).getParameters().values().stream()
                                .mapToLong(parameter -> parameter.getShape().size())
                                .sum()));
    }

    @Test
    @Tag("slow")
    void itLearnsATextAndAResumedRunGoesOnBitForBit() {
        Path file = folder.resolve("half.run");
        gossip().run(20).save(file).close();
        try (Run whole = gossip().run(40);
                Run resumed = gossip().resume(file).run(20)) {
            assertArrayEquals(whole.models(), resumed.models());
            assertEquals("abc abc ", whole.model().generate("abc abc ", 8));
        }
    }

    /** Of 100 lines, 80 are for training. With an empty line between them they have 638 bytes, or 79 passages. */
    @Test
    void aSingleTextIsDealtAtRandomToAnyNumberOfClients() throws IOException {
        Path file = Files.writeString(folder.resolve("book.txt"), "abc ab\n".repeat(100));
        for (Path path : List.of(file, folder)) {
            Experiment ring = Experiment.ring(4).data(new TextFiles(path)).model("transformer(16, 1, 2, 8)");
            assertEquals(
                    List.of(19, 20, 20, 20),
                    ring.partition().stream().map(own -> own.length).sorted().toList());
            try (Run run = ring.batch(4).euclideanAdam(0.03).run(0)) {
                assertTrue(run.value("loss") > run.run(2).value("loss"));
            }
        }
    }

    @Test
    @Tag("slow")
    void aSavedSweepGivesTheLossOfARun() {
        Sweep sweep = Sweep.of(gossip())
                .setting("ring", e -> e)
                .algorithm("adam", e -> e)
                .seeds(0)
                .saveTo(folder.resolve("sweep.jsonl"));
        try (Run run = gossip().run(2)) {
            for (int time = 0; time < 2; time++)
                assertEquals(run.value("loss"), sweep.run(2).mean("ring", "adam", "loss"), 1e-6);
        }
    }

    record TrainsOneLayer() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                assertEquals(
                        "model.embed_tokens.weight",
                        me.model().layout().slices().get(0).name());
                assertEquals(256 * 16, me.model().part("head").weights().size());
                me.model().part("model.layers.0.mlp").train(1);
            });
        }
    }

    @Test
    void aClientsCodeFindsTheTensorsByName() {
        try (Run run = gossip().algorithm(new TrainsOneLayer()).run(0)) {
            Map<String, float[]> before = run.model(0).weights();
            run.run(1)
                    .model(0)
                    .weights()
                    .forEach((name, after) ->
                            assertEquals(name.contains(".mlp."), !Arrays.equals(before.get(name), after), name));
        }
    }

    private static double[] afterAStep(Experiment experiment, Muon muon) {
        try (Run run = experiment.trainWith(muon).run(1)) {
            return run.models()[0];
        }
    }

    @Test
    void muonLeavesTheEmbeddingAndTheOutputLayerToAdamW() {
        Experiment plain = atPyTorchsWeights().batch(1).gossipSgd(0.01);
        double[] usual = afterAStep(plain, new Muon());
        assertArrayEquals(afterAStep(plain, new Muon().include("*").except("embed_tokens", "lm_head")), usual);
        assertFalse(Arrays.equals(usual, afterAStep(plain, new Muon().include("lm_head"))));
    }

    record Mixture(TransformerSizes sizes, double balance) implements Supplier<Block>, SourceEncoder {
        @Override
        public Block get() {
            return new Transformer(sizes, layer -> new Experts(4, 8, sizes.width())
                    .topK(1)
                    .balance(balance)
                    .get());
        }

        @Override
        public Source encode(Source data) {
            return sizes.encode(data);
        }
    }

    @Test
    @Tag("slow")
    void anotherFeedForwardLayerIsTrainedWithTheLossThatItAdds() {
        TransformerSizes sizes = TransformerSizes.of(16, 1, 2, 8);
        try (Run plain = gossip().model(new Mixture(sizes, 0)).run(10);
                Run balanced = gossip().model(new Mixture(sizes, 1)).run(10)) {
            assertTrue(plain.value("loss") < 3, "" + plain.value("loss"));
            assertTrue(plain.value("loss") != balanced.value("loss"));
            assertEquals(3, balanced.model().generate("abc", 3).length());
        }
    }

    @Test
    void mistakesAreRefusedWithTheirCause() {
        assertRefused("a multiple of 2 * heads, got 20 for 4 heads", () -> gossip().model("transformer(20)"));
        assertRefused("1 <= layers <= 200, got 0", () -> gossip().model("transformer(8, 0)"));
        assertRefused("at most these four sizes", () -> gossip().model("transformer(8, 1, 1, 1, 1)"));
        assertRefused(
                "model(\"transformer\") needs texts, got Digits",
                () -> Experiment.ring(3).model("transformer").run(0));
        assertRefused(
                "of more than 200 tokens together, got fewer; choose a shorter context",
                () -> gossip().model("transformer(8, 1, 1, 200)").run(0));
        try (Run run = gossip().run(0)) {
            assertRefused("call generate(prompt, tokens)", () -> run.model().predict(new double[9]));
        }
    }
}
