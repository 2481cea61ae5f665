package grapevine.pretrained;

import static grapevine.pretrained.LoraTest.assertRefused;
import static grapevine.pretrained.LoraTest.tiny;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import com.google.gson.JsonArray;
import grapevine.Divergence;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.FedAvg;
import grapevine.channel.ConstantTime;
import grapevine.channel.TopK;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Engines;
import grapevine.core.Federation;
import grapevine.core.FrozenWeights;
import grapevine.core.Learner;
import grapevine.core.Server;
import grapevine.inference.TrainedModel;
import grapevine.pretrained.LoraTest.Lines;
import grapevine.tasks.Architectures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The references come from transformers and PEFT, by src/test/python/language_models.py. */
class FrozenWeightsTest {
    private static final Lines TEXTS = new Lines(List.of("the quick brown f", "ox jumps over the"));
    private static final String FIRST = "base_model.model.transformer.h.0.attn.c_attn";
    // After three rounds, PEFT's own loss in float32 is 2.2e-5 from that in float64. Two such errors can add up.
    private static final double ROUNDING = 5e-5;

    @TempDir
    Path folder;

    private static NDArray matrix(Learner model, String name) {
        return model.layout().split(model.weights()).get(name + ".weight");
    }

    record FedEx(double learningRate) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(server -> server.shareModel());
            all.clients(me -> {
                me.model().train(learningRate);
                me.sendToServer("adapters", me.model().weights());
            });
            all.server(server -> {
                Learner mean = server.model();
                mean.set(server.inbox("adapters").weightedMean());
                FrozenWeights frozen = server.frozen();
                for (String layer : frozen.layers()) {
                    NDList B = new NDList(matrix(mean, layer + ".lora_B").neg());
                    NDList A = new NDList(matrix(mean, layer + ".lora_A"));
                    for (var upload : server.inbox("adapters")) {
                        Learner own = mean.at(upload.part(0));
                        B.add(matrix(own, layer + ".lora_B").mul(upload.weight()));
                        A.add(matrix(own, layer + ".lora_A"));
                    }
                    frozen.add(layer, NDArrays.concat(B, 1).mul(frozen.scale(0)), NDArrays.concat(A, 0));
                }
            });
        }
    }

    private static Experiment fedEx(String name) {
        return Experiment.federated(2, 2)
                .data(TEXTS)
                .model(tiny(name))
                .startFrom(LoraTest.FIXTURES.resolve(name + "-adapters.safetensors"))
                .batch(1)
                .localSteps(2)
                .algorithm(new FedEx(0.1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"llama3", "gpt2"})
    void fedExLoraHasTheLossesOfPeftAndLeavesOtherRunsAlone(String name) throws IOException {
        JsonArray python = LoraTest.reference(name).getAsJsonArray("fedEx");
        try (Run run = fedEx(name).run(0);
                Run plain = fedEx(name).algorithm(new FedAvg(0.1)).run(0)) {
            double before = run.value("loss");
            for (int t = 0; t < python.size(); t++)
                assertEquals(python.get(t).getAsDouble(), run.run(1).value("loss"), ROUNDING);
            assertNotEquals(run.value("loss"), plain.run(python.size()).value("loss"), 1e-3);
            try (Run fresh = fedEx(name).run(0)) {
                assertEquals(before, fresh.value("loss"));
            }
        }
    }

    @Test
    @Tag("slow")
    void changesAreSavedResumedForkedAndReplayed() {
        Path file = folder.resolve("half.run");
        Experiment faulty = fedEx("gpt2").channel(c -> c.drop(0.3));
        faulty.run(2).save(file).close();
        try (Run whole = faulty.run(4);
                Run resumed = faulty.resume(file);
                Run same = resumed.fork(e -> e.batch(1));
                Run other = resumed.fork(e -> e.algorithm(new FedAvg(1e-9)))) {
            assertEquals(resumed.value("loss"), other.run(1).value("loss"), 1e-6);
            assertTrue(resumed.inspect(0).toString().contains("frozen"));
            for (Run run : List.of(resumed.run(2), same.run(2))) {
                assertArrayEquals(whole.models(), run.models());
                assertEquals(whole.value("loss"), run.value("loss"));
                assertEquals(whole.value("bytes"), run.value("bytes"));
            }
        }
    }

    @Test
    @Tag("slow")
    void theModelOfARunTakesTheChangesIntoItsFile() {
        Path file = folder.resolve("model.safetensors");
        try (Run run = fedEx("gpt2").run(2);
                Run started = fedEx("gpt2").startFrom(run.model().save(file)).run(0)) {
            assertEquals(run.value("loss"), started.value("loss"));
            assertEquals(
                    run.model().weights().keySet(), started.model().weights().keySet());
            assertEquals(run.run(1).value("loss"), started.run(1).value("loss"), 1e-6);
        }
        Experiment plain = fedEx("gpt2").localSteps(1).algorithm(new Merging(false));
        try (Run before = plain.run(0);
                Run merged = plain.run(1)) {
            TrainedModel loaded = TrainedModel.load(merged.model().save(file), tiny("gpt2"));
            assertArrayEquals(new float[48 * 2], loaded.weights().get(FIRST + ".lora_B.weight"));
            assertEquals(before.model().generate("the", 30), loaded.generate("the", 30));
        }
    }

    /** Moves B A into W, which changes no output. */
    record Merging(boolean dense) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(server -> {
                FrozenWeights frozen = server.frozen();
                for (String layer : frozen.layers()) {
                    NDArray B = matrix(server.model(), layer + ".lora_B").mul(frozen.scale(0));
                    NDArray A = matrix(server.model(), layer + ".lora_A");
                    NDArray sum = frozen.get(layer).addi(B.matMul(A));
                    if (dense) frozen.add(layer, B.matMul(A));
                    else frozen.add(layer, B, A);
                    assertArrayEquals(sum.toFloatArray(), frozen.get(layer).toFloatArray(), 1e-6f);
                    server.model().part(layer + ".lora_B").set(B.zerosLike());
                }
                server.shareModel();
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tied", "gpt2"})
    void mergingTheAdaptersKeepsTheLoss(String name) {
        try (Run run = fedEx(name).localSteps(1).algorithm(new Merging(true)).run(0)) {
            assertEquals(run.value("loss"), run.run(1).value("loss"), 1e-5);
        }
    }

    /** Each round, the server adds factors of rank 4 to one matrix of 48 x 16, which are 256 numbers. */
    record Drifting() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(server -> {
                server.frozen().add(FIRST, server.gaussian(48, 4).mul(0.01), server.gaussian(4, 16));
                server.memory().put("participant", server.participants().get(0));
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientThatSatOutGetsWhatItMissedOrElseTheWholeMatrixUncompressed(boolean compresses) {
        Lines four = new Lines(List.of("a".repeat(17), "b".repeat(17), "c".repeat(17), "d".repeat(17)));
        Experiment experiment =
                Experiment.federated(4, 1).data(four).model(tiny("gpt2")).algorithm(new Drifting());
        if (compresses) experiment = experiment.channel(c -> c.compressAnswers(new TopK(0.1)));
        int[] rounds = new int[4]; // whose changes a client has
        long numbers = 0, mostMissed = 0;
        try (Run run = experiment.evaluateEvery(100).run(0)) {
            for (int t = 0; t < 12; t++) {
                int client = (int) run.run(1).state("server.participant")[0][0];
                numbers += 256 + Math.min(48 * 16, 256 * (t - rounds[client]));
                mostMissed = Math.max(mostMissed, t - rounds[client]);
                rounds[client] = t + 1;
                assertEquals(numbers * Float.BYTES, run.history().last().bytes());
            }
        }
        assertTrue(mostMissed > 3);
    }

    /** FLoRA, except that clients keep their A: the server stacks all adapters into W. */
    record Stacking(double learningRate, boolean merges) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                me.model().train(learningRate);
                for (String layer : me.frozen().layers()) {
                    if (!merges
                            || me.model().layout().slices().stream()
                                    .noneMatch(slice -> slice.name().startsWith(layer))) continue;
                    NDArray B = matrix(me.model(), layer + ".lora_B");
                    me.sendToServer(layer, B.mul(me.frozen().scale(me.id())), matrix(me.model(), layer + ".lora_A"));
                    me.model().part(layer + ".lora_B").set(B.zerosLike());
                }
            });
            all.server(server -> {
                for (String layer : merges ? server.frozen().layers() : List.<String>of())
                    for (var upload : server.inbox(layer)) server.frozen().add(layer, upload.part(0), upload.part(1));
            });
        }
    }

    private static Experiment ranks(Lora first, Lora second) {
        return Experiment.federated(2, 2)
                .data(TEXTS)
                .model(new Architectures(List.of(first, second)))
                .batch(1)
                .localSteps(3)
                .algorithm(new Stacking(0.1, true));
    }

    @Test
    @Tag("slow")
    void adaptersOfDifferentRanksAndLayersAreStackedIntoOneModel() {
        Experiment mixed = ranks(tiny("gpt2").rank(1).layers(1), tiny("gpt2").rank(5));
        String last = FIRST.replace(".0.", ".1.");
        try (Run alone = mixed.algorithm(new Stacking(0.1, false)).run(1);
                Run start = mixed.run(0);
                Run run = mixed.run(1)) {
            assertNotEquals(alone.model(0).generate("the", 30), alone.model(1).generate("the", 30));
            double[] losses = run.history().last().values().get("loss");
            assertEquals(losses[0], losses[1], 1e-6);
            assertTrue(losses[0] < start.value("loss") - 0.1);

            Map<String, float[]> small = alone.model(0).weights(),
                    large = alone.model(1).weights();
            assertEquals(16, small.get(last + ".lora_A.weight").length);
            float[] merged = run.model(0).weights().get(last + ".base_layer.weight"), expected = stored(last);
            addProduct(expected, small, last, 1);
            addProduct(expected, large, last, 5);
            assertArrayEquals(expected, merged, 1e-6f);

            Path file = folder.resolve("mixed.run");
            run.save(file);
            try (Run resumed = mixed.resume(file)) {
                assertEquals(run.run(1).value("loss"), resumed.run(1).value("loss"));
            }
        }
    }

    private static float[] stored(String layer) {
        try (var files = tiny("gpt2").model().open();
                var manager = Engines.manager("PyTorch")) {
            return files.tensor(manager, layer.replace("base_model.model.", "") + ".weight", 16, 48)
                    .toFloatArray();
        }
    }

    /** W, of the shape (16, 48), gets the transpose of (3 / rank) B A. */
    private static void addProduct(float[] W, Map<String, float[]> adapters, String layer, int rank) {
        float[] A = adapters.get(layer + ".lora_A.weight"), B = adapters.get(layer + ".lora_B.weight");
        for (int k = 0; k < W.length; k++)
            for (int r = 0; r < rank; r++) W[k] += 3f / rank * B[k % 48 * rank + r] * A[r * 16 + k / 48];
    }

    private static Consumer<Federation> script = all -> {};

    record Scripted() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            script.accept(all);
        }
    }

    private static void runServer(Experiment experiment, Consumer<Server> phase) {
        script = all -> all.server(phase);
        experiment.algorithm(new Scripted()).run(1).close();
    }

    @Test
    void aFurtherNetworkOfTheServerHasTheChangedWeightsToo() {
        Lora lora = tiny("gpt2");
        float[][] logits = new float[3][];
        script = all -> {
            all.server(server -> {
                Learner global = server.network("global", lora.rank(8));
                logits[0] = global.apply(server.manager().ones(new Shape(1, 4))).toFloatArray();
                server.frozen().add(FIRST, server.gaussian(48, 16));
                logits[1] = global.apply(server.manager().ones(new Shape(1, 4))).toFloatArray();
            });
            all.clients(me -> {
                if (me.id() == 0)
                    logits[2] =
                            me.model().apply(me.manager().ones(new Shape(1, 4))).toFloatArray();
            });
        };
        ranks(lora, lora.rank(3)).localSteps(1).algorithm(new Scripted()).run(1).close();
        assertNotEquals(logits[0][0], logits[1][0], 1e-3);
        assertArrayEquals(logits[2], logits[1], 1e-6f);
    }

    @Test
    void aRoundThatFailsLeavesTheFrozenWeightsAsTheyWere() {
        script = all -> all.server(server -> {
            server.frozen().add(FIRST, server.gaussian(48, 16));
            server.frozen().add(FIRST, server.gaussian(48, 16).div(0));
        });
        try (Run run = fedEx("gpt2").algorithm(new Scripted()).run(0)) {
            Map<String, float[]> before = run.model().weights();
            String message = assertThrows(Divergence.class, () -> run.run(1)).getMessage();
            assertTrue(message.contains("the frozen " + FIRST + " has"), message);
            assertEquals(before.keySet(), run.model().weights().keySet());
        }
    }

    @Test
    void mistakesAreRefusedWithTheirCause() {
        Experiment lora = fedEx("gpt2");
        assertRefused(
                "frozen() needs a pretrained model with adapters",
                () -> runServer(Experiment.federated(2, 2), server -> server.frozen()));
        assertRefused(
                "get(layer) needs one of layers(), such as " + FIRST + ", got c_attn",
                () -> runServer(lora, server -> server.frozen().get("c_attn")));
        assertRefused(
                "add(layer, change) needs the shape (48, 16)",
                () -> runServer(lora, server -> server.frozen().add(FIRST, server.gaussian(16, 48))));
        assertRefused(
                "needs the shapes (48, k) and (k, 16)",
                () -> runServer(
                        lora, server -> server.frozen().add(FIRST, server.gaussian(2, 16), server.gaussian(48, 2))));
        Consumer<Server> doubling =
                server -> server.frozen().add(FIRST, server.frozen().get(FIRST));
        assertRefused("got allReduce(true)", () -> runServer(lora.channel(c -> c.allReduce(true)), doubling));
        assertRefused(
                "got buffer(uploads)",
                () -> runServer(lora.timing(t -> t.compute(new ConstantTime(1)).buffer(1)), doubling));
        script = all -> all.clients(me -> me.frozen().add(FIRST, me.frozen().get(FIRST)));
        assertRefused("needs the server, since all clients share", () -> lora.algorithm(new Scripted())
                .run(1));
        assertRefused("needs language models that read the same passages", () -> ranks(tiny("gpt2"), tiny("tied"))
                .run(0));
    }

    @Test
    void aLanguageModelThatCannotFitIsRefusedBeforeTheFirstRound() {
        Experiment longPassages = Experiment.complete(2)
                .data(new Lines(List.of("a".repeat(9000), "b".repeat(9000))))
                .model("transformer(8, 1, 1, 2048)");
        try {
            System.setProperty("grapevine.memory", "0.005");
            // 2 passages of 2,048 tokens, each with 12 * 8 + 3 * 256 numbers
            assertRefused(
                    "of which the language model takes 14 MB",
                    () -> longPassages.batch(2).run(1));
            assertRefused(
                    "for the model and two copies of the adapted layers",
                    () -> runServer(fedEx("gpt2"), server -> {
                        System.setProperty("grapevine.memory", "0.00007"); // 26 kB, and twice 25 kB
                        server.frozen().add(FIRST, server.gaussian(48, 16));
                    }));
        } finally {
            System.clearProperty("grapevine.memory");
        }
    }
}
