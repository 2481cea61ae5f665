package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.data.Standardised;
import grapevine.inference.TrainedModel;
import grapevine.inference.safetensors.SafetensorsReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reference comes from timm, by src/test/python/fine_tuning.py. */
class PretrainedResNetTest {
    private static final Path FIXTURES = Path.of("src/test/resources/fine-tuning");
    private static final Digits DIGITS = new Digits(64, 40, 0);

    @TempDir
    Path folder;

    private static PretrainedResNet tiny() {
        return new PretrainedResNet(PretrainedModel.of(FIXTURES.resolve("resnet")));
    }

    /** Both clients have the same grey image. */
    private static Experiment onOneImage() {
        float[] pixels = new float[2 * 64];
        for (int k = 0; k < pixels.length; k++) pixels[k] = k % 64 * 7 % 11 / 10f;
        Samples images = new Samples(pixels, new int[] {1, 1});
        return Experiment.complete(2)
                .data(new Dataset("stripes", List.of(1, 8, 8), List.of("a", "b"), images, images))
                .model(tiny().size(96).frozenStages(2))
                .batch(1)
                .gossipSgd(0.5);
    }

    @Test
    @Tag("slow")
    void twoStepsAreThoseOfPyTorchAndFrozenStagesStayOutOfX() throws IOException {
        try (Run run = onOneImage().run(2);
                SafetensorsReader python = new SafetensorsReader(FIXTURES.resolve("after-two-steps.safetensors"));
                SafetensorsReader last = new SafetensorsReader(FIXTURES.resolve("last-statistics.safetensors"));
                SafetensorsReader start = new SafetensorsReader(FIXTURES.resolve("resnet/model.safetensors"))) {
            Map<String, float[]> weights = run.model().weights();
            for (String name : python.names())
                assertArrayEquals(python.read(name).values(), weights.get(name), 1e-6f, name);
            assertEquals(python.names().stream().mapToLong(python::size).sum(), run.models()[0].length);
            for (String name : List.of("conv1.weight", "bn1.running_mean", "layer2.0.bn2.running_var"))
                assertArrayEquals(start.read(name).values(), weights.get(name), name);
            assertArrayEquals(last.read("mean").values(), weights.get("layer4.0.bn2.running_mean"), 1e-4f);
            assertArrayEquals(last.read("variance").values(), weights.get("layer4.0.bn2.running_var"), 1e-4f);
            assertEquals(
                    2L * 2 * run.models()[0].length * Float.BYTES,
                    run.history().last().bytes());
        }
    }

    @Test
    @Tag("slow")
    void aRunResumesFromItsFileAloneAndItsModelPredictsAsItWasScored() {
        Experiment experiment = Experiment.complete(2)
                .data(DIGITS)
                .model(tiny().size(32))
                .batch(8)
                .evaluateEvery(4);
        Path file = folder.resolve("half.run"), weights = folder.resolve("model.safetensors");
        experiment.run(2).save(file).close();
        try (Run whole = experiment.run(4);
                Run resumed = Run.resume(file).run(2)) {
            assertArrayEquals(whole.models(), resumed.models());
            Samples test = DIGITS.load().test();
            double[][] p = TrainedModel.load(whole.model().save(weights), tiny().size(32))
                    .predict(test)
                    .probabilities();
            double loss = 0;
            for (int k = 0; k < p.length; k++) loss -= Math.log(p[k][test.labels()[k]]) / p.length;
            assertEquals(whole.value("meanModelLoss"), loss, 1e-5);
        }
    }

    @Test
    void imagesThatAreScaledAlreadyAreRefused() {
        Experiment scaled =
                Experiment.complete(2).data(new Standardised(DIGITS)).model(tiny());
        String message = assertThrows(IllegalArgumentException.class, () -> scaled.run(0))
                .getMessage();
        assertTrue(message.startsWith("PretrainedResNet(name) needs pixels in [0, 1], got"), message);
    }

    @Test
    void moreFrozenStagesThanThereAreAreRefused() {
        String message = assertThrows(IllegalArgumentException.class, () -> tiny().frozenStages(5))
                .getMessage();
        assertTrue(message.startsWith("frozenStages(stages) needs at most the 4 of"), message);
    }

    @Test
    @Tag("long")
    void resNet18LearnsDigitsInTwentyRounds() {
        try (Run run = Experiment.complete(2)
                .data(new Digits(640, 200, 0))
                .model(new PretrainedResNet("timm/resnet18.a1_in1k").frozenStages(3))
                .euclideanAdam(0.002)
                .evaluateEvery(20)
                .run(20)) {
            assertTrue(run.accuracy() > 0.8, run.toString());
        }
    }
}
