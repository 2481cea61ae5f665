package grapevine.pretrained;

import static grapevine.pretrained.TinyModels.assertContains;
import static grapevine.pretrained.TinyModels.printed;
import static grapevine.pretrained.TinyModels.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.data.Dataset;
import grapevine.data.EachSeed;
import grapevine.data.FirstExamples;
import grapevine.data.HeldOut;
import grapevine.data.ImageFolder;
import grapevine.data.Leaf;
import grapevine.data.Npz;
import grapevine.data.Source;
import grapevine.inference.TrainedModel;
import grapevine.pretrained.fixtures.Negatives;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The size at which image files reach pretrained and exported models. */
class PhotosTest {
    private static final int SIDE = 100;

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    private ImageFolder photos;
    private Path photo;

    /** Stripes of one pixel, which no thumbnail shows. */
    @BeforeEach
    void write() throws IOException {
        photos = new ImageFolder(caches.folder().resolve("photos"));
        for (int k = 0; k < 10; k++) {
            BufferedImage image = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_INT_RGB);
            for (int p = 0; p < SIDE * SIDE; p++)
                image.setRGB(p % SIDE, p / SIDE, (k < 5 ? p : p / SIDE) % 2 * 0xFFFF00 + 20 * k);
            photo = Files.createDirectories(photos.folder().resolve(k < 5 ? "columns" : "rows"))
                    .resolve(k + ".png");
            ImageIO.write(image, "png", photo.toFile());
        }
    }

    private static Features features(Source source) {
        return new Features(source, TinyModels.model("resnet-basic")).standardised(false);
    }

    private static PretrainedResNet resNet() {
        return new PretrainedResNet(PretrainedModel.of(Path.of("src/test/resources/fine-tuning/resnet")));
    }

    private static void assertSameExamples(Source expected, Source got) {
        Dataset one = expected.forSeed(3).load(), other = got.forSeed(3).load();
        assertArrayEquals(one.train().features(), other.train().features(), 1e-5f);
        assertArrayEquals(one.test().features(), other.test().features(), 1e-5f);
        assertArrayEquals(one.train().labels(), other.train().labels());
        assertEquals(one.classes(), other.classes());
    }

    @Test
    @Tag("slow")
    void featuresAreThoseOfTheOriginalsAlsoIfThoseOfThumbnailsAreStored() {
        Dataset thumbnails = features(photos.size(32)).imageSize(64).load();
        assertSameExamples(
                features(photos.size(64)).imageSize(64), features(photos).imageSize(64));
        assertNotEquals(
                thumbnails.checksum(), features(photos).imageSize(64).load().checksum());
        assertSameExamples(features(photos.size(SIDE)), features(photos));
        assertSameExamples(
                features(photos.size(SIDE).gray(true)).imageSize(128),
                features(photos.gray(true)).imageSize(128));
    }

    @Test
    @Tag("slow")
    void aSegmenterReadsAFolderWithMasksAtItsOwnSize() throws IOException {
        Path images = photo.getParent(),
                masks = Files.createDirectory(caches.folder().resolve("masks"));
        for (int k = 5; k < 10; k++) {
            BufferedImage mask = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
            for (int p = 0; p < SIDE * 10 * k; p++) mask.getRaster().setSample(p % SIDE, p / SIDE, 0, 1);
            ImageIO.write(mask, "png", masks.resolve(k + ".png").toFile());
        }
        ImageFolder masked = new ImageFolder(images).masks(masks);
        String message = assertThrows(IllegalArgumentException.class, features(masked)::load)
                .getMessage();
        assertTrue(message.endsWith("choose model(new PretrainedSegmenter(name))"), message);
        PretrainedSegmenter segmenter =
                new PretrainedSegmenter(TinyModels.model("timm-basic")).size(40).channels(4);
        Npz arrays = new Npz(Npz.write(masked.size(40).load(), caches.folder().resolve("masks.npz")));
        Experiment lab = Experiment.complete(2).model(segmenter).batch(2);
        try (Run run = lab.data(masked).run(1);
                Run same = lab.data(arrays).run(1)) {
            assertEquals(40 * 40, run.model().predict(photo).probabilities()[0].length);
            assertEquals(run.value("loss"), same.value("loss"));
        }
    }

    @Test
    void featuresKeepTheSitesOfAFolder() throws IOException {
        Path sites = caches.folder().resolve("sites");
        for (int k = 0; k < 10; k++) {
            String label = k < 5 ? "columns" : "rows";
            Path target = Files.createDirectories(sites.resolve((k % 2 == 0 ? "east/" : "west/") + label));
            Files.copy(photos.folder().resolve(label + "/" + k + ".png"), target.resolve(k + ".png"));
        }
        Features features = features(new ImageFolder(sites).clients(true)).imageSize(48);
        assertEquals(List.of("east", "west"), features.load().clients());
        assertArrayEquals(new int[] {0, 0, 1, 1}, features.load().test().subjects());
    }

    @Test
    @Tag("slow")
    void sourcesAroundTheFolderGetTheOriginals() throws IOException {
        Files.copy(photo, photo.resolveSibling("copy.png"));
        for (UnaryOperator<Source> around : List.<UnaryOperator<Source>>of(
                source -> new HeldOut(new FirstExamples(source, 6, 1), 0.3, 1), EachSeed::new, Negatives::new))
            assertSameExamples(
                    features(around.apply(photos.size(48))).imageSize(48),
                    features(around.apply(photos)).imageSize(48));
    }

    @Test
    void newPhotosAreEncodedLikeThoseOfTheFolder() {
        assertArrayEquals(
                features(photos.size(SIDE)).encode(photo)[0], features(photos).encode(photo)[0], 1e-5);
    }

    @Test
    void anEditedPhotoGetsNewFeaturesAndADamagedOneIsNamed() throws IOException {
        Features features = features(photos).imageSize(48);
        String before = features.load().checksum();
        ImageIO.write(new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_INT_RGB), "png", photo.toFile());
        assertNotEquals(before, features.load().checksum());
        Files.writeString(photo, "no image");
        assertContains(photo + " needs to be a whole PNG", refusal(features::load));
    }

    @Test
    void aSmallerSizeThatWasChosenStays() {
        assertEquals(
                "",
                printed(() -> assertEquals(
                        List.of(3, 32, 32),
                        resNet().encode(photos.size(32)).load().shape())));
        assertEquals(
                "", printed(() -> features(photos.size(SIDE)).imageSize(128).load()));
        assertContains(
                "\")).thumbnails(true))",
                Experiment.ring(3).data(photos.size(32)).toString());
    }

    @Test
    void aFineTunedResNetLearnsAndPredictsAtItsSize() {
        try (Run run = Experiment.complete(2)
                .data(photos)
                .model(resNet().size(48))
                .batch(2)
                .run(0)) {
            assertEquals(3 * 48 * 48, run.model().encode(photo)[0].length);
        }
    }

    @Test
    void aFineTunedResNetIsLoadedOnlyAtTheSizeAtWhichItWasTrained() {
        Path file = caches.folder().resolve("fine-tuned.safetensors");
        try (Run run = Experiment.complete(2)
                .data(photos)
                .model(resNet().size(48))
                .batch(2)
                .run(0)) {
            run.model().save(file);
        }
        TrainedModel.load(file, resNet().size(48)).save(file);
        assertContains(
                "it was trained at 48 x 48 pixels, and this model has 32; add size(48)",
                refusal(() -> TrainedModel.load(file, resNet().size(32))));
        assertContains("new PretrainedResNet(name).size(48)", refusal(() -> TrainedModel.load(file)));
    }

    @Test
    @Tag("slow")
    void aPublishedSweepWhoseModelsReadThePhotosAtTwoSizesCanBeExtended() {
        Sweep sweep = Sweep.of(Experiment.complete(2).data(photos).batch(2))
                .setting("thumbnails", e -> e.model("softmax"))
                .setting("photos", e -> e.model(resNet().size(48)))
                .algorithm("SGD", e -> e.gossipSgd());
        Path published = caches.folder().resolve("published.csv");
        sweep.seeds(0).run(1).publish(published);
        assertEquals(2, sweep.seeds(0, 1).reuse(published).run(1).computed());
    }

    @Test
    void anExportedModelGetsItsOwnSize() {
        Exported model = new Exported(ExportedFixtures.file("cnn"));
        try (Run run = Experiment.complete(2)
                .data(new FirstExamples(photos.gray(true), 8, 2))
                .model(model)
                .batch(2)
                .run(1)) {
            assertEquals(28 * 28, run.model().encode(photo)[0].length);
        }
    }

    @Test
    void leafReadsItsImagesAtTheSizeOfTheModel() throws IOException {
        Path file = Files.writeString(
                caches.folder().resolve("faces.json"),
                "{'user_data': {'u': {'x': ['rows/5.png', 'columns/0.png'], 'y': [0, 1]}}}".replace('\'', '"'));
        Leaf faces = new Leaf(file).test(file).images(photos.folder());
        assertEquals(List.of(3, 96, 96), resNet().size(96).encode(faces).load().shape());
        assertEquals(
                List.of(3, 84, 84),
                resNet().size(96).encode(faces.imageSize(84)).load().shape());
    }
}
