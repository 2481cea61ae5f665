package grapevine.pretrained;

import static grapevine.pretrained.TinyModels.assertContains;
import static grapevine.pretrained.TinyModels.printed;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.gson.Gson;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.data.Csv;
import grapevine.data.ImageFolder;
import grapevine.data.Polyps;
import grapevine.data.Source;
import grapevine.inference.TrainedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Files of release 07a7cf10 whose photos, tokenizer, adapters or last layer are treated differently today. */
class EarlierFilesTest {
    private static final Path RESOURCES = Path.of("src/test/resources"), FOLDER = RESOURCES.resolve("stored/07a7cf10");
    private static final Path PHOTO = FOLDER.resolve("photos/rows/7.png");
    private static final ImageFolder PHOTOS = new ImageFolder(FOLDER.resolve("photos"));
    private static final Experiment TWO = Experiment.complete(2).batch(2).gossipSgd(0.01);

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    private static double[] recorded(String name) {
        return new Gson()
                .fromJson(TinyModels.json(FOLDER.resolve("numbers.json")).get(name), double[].class);
    }

    private static Features features(ImageFolder photos) {
        return new Features(photos, TinyModels.model("resnet-basic"));
    }

    private static PretrainedResNet resNet() {
        return new PretrainedResNet(PretrainedModel.of(RESOURCES.resolve("fine-tuning/resnet"))).frozenStages(4);
    }

    /** Returns what was printed. Without an experiment, the file's is used. */
    private static String goesOnAsBefore(String name, Experiment typed) {
        Path file = FOLDER.resolve(name + ".run");
        String said = printed(() -> {
            try (Run run = typed == null ? Run.resume(file) : typed.resume(file)) {
                assertArrayEquals(
                        recorded(name),
                        new double[] {run.value("loss"), run.run(1).value("loss")},
                        1e-4);
            }
        });
        assertFalse(said.contains("The data have changed"), said);
        return said;
    }

    @Test
    @Tag("slow")
    void runsOnPhotosGoOnWithThumbnails() {
        for (String name : List.of("features", "resnet")) goesOnAsBefore(name, null);
        goesOnAsBefore("features", TWO.data(features(PHOTOS)).model("softmax"));
        goesOnAsBefore("resnet", TWO.data(PHOTOS).model(resNet()).gossipSgd(20));
        goesOnAsBefore("resnet", TWO.data(PHOTOS.size(32)).model(resNet()).gossipSgd(20));
    }

    @Test
    void aSweepIsFoundWithThumbnailsAndComputedAgainWithout() throws IOException {
        Path file = Files.copy(FOLDER.resolve("sweep.json"), caches.folder().resolve("sweep.json"));
        for (ImageFolder photos : List.of(PHOTOS.size(32), PHOTOS)) {
            Sweep sweep = Sweep.of(TWO.data(features(photos)).model("softmax"))
                    .seeds(0)
                    .algorithm("sgd", e -> e);
            assertEquals(
                    photos.equals(PHOTOS) ? 1 : 0, sweep.saveTo(file).run(1).computed());
        }
    }

    @Test
    void modelsPredictWhatTheyDid() {
        Path tuned = FOLDER.resolve("resnet.safetensors"), head = FOLDER.resolve("features.safetensors");
        assertArrayEquals(
                recorded("resnet.safetensors"),
                TrainedModel.load(tuned, resNet()).predict(PHOTO).probabilities()[0],
                1e-5);
        try (Run larger = TWO.data(PHOTOS).model(resNet()).startFrom(tuned).run(0)) {
            assertArrayEquals(
                    TrainedModel.load(tuned, resNet()).weights().get("fc.weight"),
                    larger.model().weights().get("fc.weight"));
        }
        assertContains("add size(32) to the folder", printed(() -> TrainedModel.load(head)));
        assertArrayEquals(
                recorded("features.safetensors"),
                TrainedModel.load(head)
                        .predict(features(PHOTOS.size(32)).encode(PHOTO))
                        .probabilities()[0],
                1e-3);
        try (Run run = TWO.data(features(PHOTOS)).model("softmax").run(0)) {
            Path today = run.model().save(caches.folder().resolve("today.safetensors"));
            assertEquals("", printed(() -> TrainedModel.load(today)));
        }
    }

    @Test
    void aRunOfASigmoidOnMasksGoesOnWithAWarning() {
        assertContains("its scores are wrong", goesOnAsBefore("sigmoid", null));
        goesOnAsBefore(
                "sigmoid",
                TWO.data(new Polyps(8, 4, 16, 0)).model(new Exported(ExportedFixtures.file("sigmoid-mask"))));
    }

    @Test
    void aRunKeepsItsTokenizerAndNewFeaturesAreNotTheStoredOnes() {
        assertContains("without the settings of its tokenizer", goesOnAsBefore("cased", null));
        Source texts = new Csv(FOLDER.resolve("texts.csv"), "class").texts("text");
        Features today = new Features(texts, PretrainedModel.of(FOLDER.resolve("cased")));
        try (Run run = TWO.data(today).model("softmax").run(1)) {
            assertNotEquals(recorded("cased")[0], run.value("loss"), 1e-4);
        }
    }

    @Test
    void aRunGoesOnFromAdaptersOfAnotherAlpha() {
        goesOnAsBefore("adapters", null);
    }
}
