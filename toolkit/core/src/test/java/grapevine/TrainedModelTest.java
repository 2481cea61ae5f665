package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import grapevine.attacks.LabelFlip;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Polyps;
import grapevine.data.Samples;
import grapevine.data.Sine;
import grapevine.inference.TrainedModel;
import grapevine.inference.safetensors.SafetensorsReader;
import grapevine.tasks.Experts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The models of a run predict what the run measured, also after they were saved and loaded. */
class TrainedModelTest {
    private static final Digits DIGITS = new Digits(60, 20, 0);
    private static final Experiment RING = Experiment.ring(4).data(DIGITS).batch(4);

    @TempDir
    Path folder;

    static String refusal(Executable call) {
        return assertThrows(IllegalArgumentException.class, call).getMessage();
    }

    private TrainedModel reloaded(TrainedModel model) {
        return TrainedModel.load(model.save(folder.resolve("model.safetensors")));
    }

    private static double loss(TrainedModel model) {
        Samples test = DIGITS.load().test();
        double[][] p = model.predict(test).probabilities();
        return IntStream.range(0, p.length)
                        .mapToDouble(k -> -Math.log(p[k][test.labels()[k]]))
                        .sum()
                / p.length;
    }

    @ParameterizedTest
    @ValueSource(strings = {"softmax", "mlp(8, 8)", "convNet", "leNet", "resNet8"})
    @Tag("slow")
    void classifiersHaveTheLossThatTheRunMeasured(String name) {
        try (Run run = RING.model(name).run(1)) {
            assertEquals(run.value("meanModelLoss"), loss(reloaded(run.model())), 1e-5);
            assertEquals(run.history().last().values().get("loss")[2], loss(run.model(2)), 1e-5);
            assertNotEquals(loss(run.model(1)), loss(run.model(2)));
        }
    }

    @Test
    void theMeanLeavesOutAttackersAndOutlivesItsRun() {
        Run run = RING.attack(1, new LabelFlip()).run(3);
        TrainedModel model = run.model();
        double measured = run.value("meanModelLoss");
        for (int i = 0; i < 4; i++)
            assertEquals(run.models()[i][400], run.model(i).weights().get("1.weight")[400]);
        run.run(2).close();
        model.weights().get("3.bias")[0] = 99;
        assertEquals(measured, loss(model), 1e-5);
        assertEquals(
                "mlp(64) with 50,890 parameters, from images of the shape [1, 28, 28] to 10 classes", model.toString());
    }

    @Test
    void numericTargetsHaveTheErrorThatTheRunMeasured() {
        try (Run run = RING.data(new Sine()).gossipSgd(0.001).run(2)) {
            Samples test = new Sine().load().test();
            double[] y = reloaded(run.model()).predict(test).values();
            double squares = IntStream.range(0, y.length)
                    .mapToDouble(k -> Math.pow(y[k] - test.targets()[k], 2))
                    .sum();
            assertEquals(run.value("meanModelRmse"), Math.sqrt(squares / y.length), 1e-5);
            assertEquals(
                    "labels() needs a model that predicts classes, got one for a numeric target; call values()",
                    refusal(() -> run.model().predict(test).labels()));
        }
    }

    @Test
    void masksHaveThePixelAccuracyThatTheRunMeasured() {
        Polyps polyps = new Polyps(8, 4, 16, 0);
        try (Run run = RING.data(polyps).model("uNet(2, 4)").run(1)) {
            Samples test = polyps.load().test();
            double[][] p = reloaded(run.model()).predict(test).probabilities();
            int right = 0;
            for (int k = 0; k < 1024; k++) if ((p[k / 256][k % 256] > 0.5) == (test.masks()[k] == 1)) right++;
            assertEquals(run.value("meanModelPixelAccuracy"), right / 1024.0, 1e-9);
        }
    }

    @Test
    void autoencodersDecodeTheMeanOfTheirCode() {
        try (Run run = RING.model("vae(1)").gossipSgd(1e-4).run(1)) {
            var weights = run.model().weights();
            double[] image = new double[784];
            image[5] = 1;
            double z = weights.get("encoder.1.weight")[5] + weights.get("encoder.1.bias")[0];
            double logit = weights.get("decoder.0.weight")[783] * z + weights.get("decoder.0.bias")[783];
            double[][] pixels =
                    reloaded(run.model()).predict(new double[784], image).probabilities();
            assertEquals(784, pixels[1].length);
            assertEquals(1 / (1 + Math.exp(-logit)), pixels[1][783], 1e-6);
        }
    }

    @Test
    void ownBlocksLoadWithTheirCode() {
        try (Run run = RING.model(new Experts(2, 4, 10)).run(1)) {
            Path file = run.model().save(folder.resolve("experts"));
            assertEquals(run.value("meanModelLoss"), loss(TrainedModel.load(file, new Experts(2, 4, 10))), 1e-5);
            String needs = "TrainedModel.load(path) needs a saved model, got " + file + ": ";
            assertEquals(
                    needs
                            + "it was trained with a model of your own; call TrainedModel.load(path, model) with the argument of model(...)",
                    refusal(() -> TrainedModel.load(file)));
            assertEquals(
                    needs + "1.1.0.weight has the shape (4, 784) instead of (5, 784)",
                    refusal(() -> TrainedModel.load(file, new Experts(2, 5, 10))));
        }
    }

    /** The references come from {@code src/test/python/model_files.py}. */
    @ParameterizedTest
    @ValueSource(strings = {"mlp(4)", "convNet"})
    void weightsFromPyTorchGiveItsOutputs(String name) throws IOException {
        String stem = "src/test/resources/models/" + name.replace("(4)", "");
        try (var reference = new SafetensorsReader(Path.of(stem + "-outputs.safetensors"))) {
            Samples images = new Samples(reference.read("images").values(), new int[] {0, 1, 2});
            Dataset data = new Dataset("noise", List.of(1, 16, 16), List.of("a", "b", "c"), images, images);
            float[] expected = reference.read("logits").values(), logits = new float[9];
            try (Run run = Experiment.ring(3)
                    .data(data)
                    .model(name)
                    .startFrom(Path.of(stem + ".safetensors"))
                    .run(0)) {
                float[][] rows = reloaded(run.model()).predict(images).outputs();
                for (int k = 0; k < 9; k++) logits[k] = rows[k / 3][k % 3];
            }
            assertArrayEquals(expected, logits, 1e-6f);
        }
    }

    @Test
    void modelsNeedDataAndAClientThatExists() {
        try (Run run = RING.run(0);
                Run task = Unchecked.withoutData(RING).consensusOnly().run(0)) {
            assertEquals("model(client) needs a client in 0 .. 3, got 4", refusal(() -> run.model(4)));
            assertEquals(
                    "model() needs a run on data, got one on a task; models() has its numbers", refusal(task::model));
        }
    }
}
