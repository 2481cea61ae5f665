package grapevine.pretrained;

import static grapevine.pretrained.ExportedFixtures.file;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Engines;
import grapevine.core.Federation;
import grapevine.core.Layout.Slice;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Polyps;
import grapevine.data.Samples;
import grapevine.data.Sine;
import grapevine.inference.TrainedModel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Exported models in experiments. */
class ExportedTest {
    private static final Digits DIGITS = new Digits(64, 20, 0);

    @TempDir
    Path folder;

    private static Experiment on(Path file) {
        return Experiment.ring(3).engine("PyTorch").data(DIGITS).batch(8).model(new Exported(file));
    }

    private static String refusal(Executable call) {
        return assertThrows(IllegalArgumentException.class, call).getMessage();
    }

    private static String printed(Runnable work) {
        PrintStream err = System.err;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        System.setErr(new PrintStream(bytes, true, UTF_8));
        try {
            work.run();
        } finally {
            System.setErr(err);
        }
        return bytes.toString(UTF_8).strip();
    }

    @Test
    @Tag("slow")
    void theNotebooksModelLearnsTheDigits() {
        Experiment ring = on(Path.of("../../notebooks/models/cnn.pt2")).data(new Digits(600, 200, 0));
        try (Run run = ring.batch(32).klAdam(0.01).evaluateEvery(60).run(60)) {
            assertTrue(run.accuracy() > 0.7, "accuracy " + run.accuracy());
        }
    }

    @Test
    void anOutputOfOneNumberPerExampleLearnsARegression() {
        try (Run run = on(file("regression"))
                .data(new Sine())
                .euclideanAdam(0.02)
                .evaluateEvery(100)
                .run(0)) {
            double before = run.value("loss");
            assertTrue(run.run(100).value("loss") < 0.7 * before, before + " to " + run.value("loss"));
        }
    }

    @Test
    void aSavedRunGoesOnBitForBit() {
        Path saved = folder.resolve("run.zip");
        try (Run whole = on(file("cnn")).run(2).save(saved);
                Run resumed = Run.resume(saved)) {
            assertEquals(whole.experiment(), resumed.experiment());
            assertArrayEquals(whole.run(2).models(), resumed.run(2).models());
            assertTrue(
                    whole.experiment().toString().contains(".model(new Exported(Path.of(\""), "" + whole.experiment());
        }
    }

    @Test
    void aPictureRepeatsItsRunWithTheModelBesideIt() throws IOException {
        Path picture = folder.resolve("run.svg"), beside = folder.resolve(file("cnn"));
        Files.createDirectories(beside.getParent());
        Files.copy(file("cnn"), beside);
        try (Run run = on(file("cnn")).run(2)) {
            run.chart().save(picture);
            try (Run again = Run.from(picture)) {
                assertArrayEquals(run.models(), again.models());
            }
        }
        Files.copy(file("tied"), beside, REPLACE_EXISTING);
        assertTrue(refusal(() -> Run.from(picture)).contains(beside + " as it was when it was chosen"));
    }

    @Test
    void aChangedFileIsRefusedByItsExperimentAndItsSavedRun() throws IOException {
        Path model = Files.copy(file("cnn"), folder.resolve("model.pt2")), saved = folder.resolve("run.zip");
        Exported before = new Exported(model);
        on(model).run(1).save(saved).close();
        Files.copy(file("tied"), model, REPLACE_EXISTING);
        String message = "Exported(file) needs " + model + " as it was when it was chosen, with the SHA-256 "
                + before.sha256() + ", got " + new Exported(model).sha256()
                + "; for the changed model, call new Exported(file) again";
        assertEquals(message, refusal(before::get));
        try (Run opened = Run.resume(saved)) {
            assertTrue(assertThrows(IllegalStateException.class, () -> opened.run(1))
                    .getMessage()
                    .contains(message));
        }
        assertTrue(
                refusal(() -> on(model).resume(saved)).startsWith("resume(path) needs the experiment that was saved"));
    }

    @Test
    @Tag("slow")
    void aSavedSweepIsReusedOnlyForTheSameContent() throws IOException {
        Path model = Files.copy(file("cnn"), folder.resolve("model.pt2")), saved = folder.resolve("sweep.json");
        Sweep sweep = sweep(model, saved);
        String first = sweep.run(1).table("loss").toString();
        Files.copy(file("tied"), model, REPLACE_EXISTING); // a run of the first sweep would now be refused
        assertEquals(first, sweep.run(1).table("loss").toString());
        assertNotEquals(first, sweep(model, saved).run(1).table("loss").toString());
    }

    private static Sweep sweep(Path model, Path saved) {
        return Sweep.of(on(model))
                .algorithm("gossip", Experiment::gossipSgd)
                .seeds(0)
                .saveTo(saved);
    }

    @Test
    void aTrainedModelKeepsPyTorchsNamesAndPredictsAfterLoading() {
        Exported tied = new Exported(file("tied"));
        try (Run run = on(file("tied")).run(0)) {
            Map<String, float[]> start = run.model().weights(),
                    end = run.run(2).model().weights();
            assertEquals(tied.get().getParameters().keys(), List.copyOf(end.keySet()));
            for (String kept : List.of("frozen.weight", "unused.weight", "order"))
                assertArrayEquals(start.get(kept), end.get(kept), kept);
            assertFalse(Arrays.equals(start.get("first.weight"), end.get("first.weight")));
            Path saved = run.model().save(folder.resolve("tied.safetensors"));
            Samples test = DIGITS.load().test();
            assertArrayEquals(
                    run.model().predict(test).probabilities(),
                    TrainedModel.load(saved, tied).predict(test).probabilities());
        }
    }

    @Test
    void aModelInEvaluationModeSaysSoAndKeepsItsStatistics() {
        assertEquals("", printed(() -> new Exported(file("cnn")).get()));
        assertEquals(
                "evaluation.pt2: 2 of its 2 dropout and normalisation layers were exported in evaluation mode, so they"
                        + " train without dropout and with fixed statistics; export model.train() to change that.",
                printed(() -> new Exported(file("evaluation")).get()));
        try (Run fixed = on(file("evaluation")).run(1);
                Run estimated = on(file("cnn")).run(1)) {
            assertArrayEquals(new float[] {1, 1}, fixed.model().weights().get("1.running_var"));
            assertTrue(estimated.model().weights().get("1.running_var")[0] < 0.5);
        }
    }

    @Test
    void probabilitiesAreRefusedForClasses() {
        assertEquals("", printed(() -> new Exported(file("softmax")).get()));
        for (String name : List.of("softmax", "sigmoid-classes"))
            assertEquals(
                    new Exported(file(name)) + " needs to give logits, got a model that ends in a "
                            + name.replace("-classes", "")
                            + ", although the loss applies its own; export it without that layer",
                    refusal(() -> on(file(name)).run(0)));
    }

    @Test
    void probabilitiesAreRefusedForMasks() {
        Polyps masks = new Polyps(12, 4, 16, 0);
        for (String last : List.of("sigmoid", "softmax"))
            assertEquals(
                    new Exported(file(last + "-mask"))
                            + " needs to give a logit per pixel for masks, got a model that ends in a " + last
                            + ", so that every pixel would count as found; export it without that layer",
                    refusal(() -> on(file(last + "-mask")).data(masks).run(0)));
        on(file("gated-mask")).data(masks).run(1).close();
    }

    @Test
    void errorsNameTheCallThatWasTyped() {
        Exported cnn = new Exported(file("cnn"));
        String engine = refusal(() -> on(cnn.file()).engine("Java").run(0));
        assertTrue(engine.contains("got model(" + cnn + ")"), engine);
        String weights = refusal(() -> on(cnn.file())
                .startFrom(ExportedFixtures.FOLDER.resolve("gru.safetensors"))
                .run(0));
        assertTrue(weights.startsWith("startFrom(weights) needs weights for " + cnn), weights);
    }

    /** Sequences of six equal tokens. */
    private static Experiment tokens(float... tokens) {
        float[] features = new float[6 * tokens.length];
        for (int k = 0; k < features.length; k++) features[k] = tokens[k / 6];
        Samples all = new Samples(
                features, IntStream.range(0, tokens.length).map(k -> k % 3).toArray());
        return on(file("lstm")).data(new Dataset("tokens", List.of(6), List.of("a", "b", "c"), all, all));
    }

    record OuterTensors(List<String> names) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> assertEquals(
                    names,
                    me.model().layout().slices().stream()
                            .filter(Slice::outer)
                            .map(Slice::name)
                            .toList()));
        }
    }

    @Test
    void theLayoutKnowsTheEmbeddingAndTheOutputLayer() {
        tokens(1, 2, 3, 4, 5, 6)
                .algorithm(new OuterTensors(List.of("embedding.weight", "head.weight", "head.bias")))
                .run(1)
                .close();
    }

    @Test
    @Tag("slow")
    void anEmbeddingTakesItsIndicesAndNamesAnyOtherNumber() {
        try (Run run =
                tokens(1, 2, 3, 4, 5, 6).euclideanAdam(0.05).evaluateEvery(80).run(80)) {
            assertEquals(1, run.accuracy());
        }
        String cannot = new Exported(file("lstm")) + " cannot compute these examples: ";
        assertEquals(
                cannot + "its embedding takes the indices 0 .. 6, and an example holds 7",
                refusal(() -> tokens(0, 1, 7).run(1)));
        assertEquals(
                cannot + "its embedding takes the indices 0 .. 6, and an example holds -1",
                refusal(() -> tokens(0, 1, -1).run(1)));
        assertEquals(
                cannot + "it takes integers, and an example holds 0.5; do not scale or standardise the data",
                refusal(() -> tokens(0, 1, 0.5f).run(1)));
    }

    @Test
    void dataOfAnotherShapeAreRefusedWithBothShapes() {
        assertEquals(
                new Exported(file("unet")) + " needs examples of the shape (1, 8, 8), got (1, 28, 28); export it with"
                        + " an example batch of the shape (2, 1, 28, 28)",
                refusal(() -> on(file("unet")).run(1)));
        Samples all = new Samples(new float[4 * 6], new int[] {0, 1, 0, 1});
        Dataset four = new Dataset("four", List.of(6), List.of("a", "b", "c", "d"), all, all);
        assertEquals(
                new Exported(file("lstm"))
                        + " needs one output per class, 4, got the shape [(1, 3)] for a batch of 1; end it in a dense"
                        + " layer with 4 outputs",
                refusal(() -> on(file("lstm")).data(four).run(1)));
    }

    @Test
    @Tag("slow")
    void aBatchBeyondTheExportedRangeIsRefusedInTrainingAndSplitInTests() {
        Path four = ExportedFixtures.edited(
                folder.resolve("four.pt2"),
                "regression",
                ExportedFixtures.GRAPH,
                text -> text.replace("\"max_val\": null", "\"max_val\": 4"));
        try (Run split = on(four).data(new Sine()).batch(4).run(1);
                Run whole = on(file("regression")).data(new Sine()).batch(4).run(1)) {
            assertEquals(whole.value("loss"), split.value("loss"), 1e-6);
        }
        assertEquals(
                new Exported(four)
                        + " needs a batch of at most 4, as it was exported, got 8; choose a smaller batch(size)",
                refusal(() -> on(four).data(new Sine()).run(1)));
    }

    @Test
    void batchNormalisationOfOneNumberIsRefused() {
        assertEquals(
                new Exported(file("tied")) + " needs batches of at least 2 examples for its batch normalisation, got 1",
                refusal(() -> on(file("tied")).batch(1).run(1)));
    }

    @Test
    void differentStartsAreRefused() {
        assertEquals(
                "differentStarts() needs a model with random initial weights, got " + new Exported(file("cnn"))
                        + ", whose weights are those of its file; leave differentStarts() out",
                refusal(() -> on(file("cnn")).differentStarts().run(1)));
    }

    @Test
    void anotherEngineIsRefused() {
        assumeTrue(Engines.available().contains("MXNet"), "MXNet is not built for this machine");
        assertEquals(
                new Exported(file("cnn")) + " needs engine(\"PyTorch\"), got MXNet",
                refusal(() -> on(file("cnn")).engine("MXNet").run(1)));
    }
}
