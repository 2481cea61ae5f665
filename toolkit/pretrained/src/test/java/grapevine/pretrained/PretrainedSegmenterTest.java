package grapevine.pretrained;

import static grapevine.pretrained.TinyModels.assertContains;
import static grapevine.pretrained.TinyModels.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.LocalOnly;
import grapevine.core.Augmentation;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.JpegNoise;
import grapevine.data.Polyps;
import grapevine.data.Samples;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.inference.TrainedModel;
import grapevine.tasks.models.FrozenEncoder;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class PretrainedSegmenterTest {
    private static final Polyps POLYPS = new Polyps(6, 3, 16, 0);

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    private static PretrainedSegmenter tiny() {
        return new PretrainedSegmenter(TinyModels.model("timm-basic")).size(40).channels(4);
    }

    private static Experiment lab() {
        return Experiment.complete(2).data(POLYPS).model(tiny()).batch(2).algorithm(new LocalOnly());
    }

    private static double[][] trained(Experiment experiment) {
        try (Run run = experiment.run(2)) {
            return run.models();
        }
    }

    /** In a new array, so that memory does not know them. */
    private static Samples copy(Samples images) {
        return images.at(IntStream.range(0, images.size()).toArray());
    }

    private static float[][] maps(Samples images) {
        return ((FrozenEncoder) tiny().get())
                .features("polyps", images, POLYPS.load().shape());
    }

    @Test
    void theLastMapHasItsChannelsLastAndTheirMeansAreTheFeaturesButForScaling() {
        float[] maps = maps(POLYPS.load().test())[0];
        assertEquals(5 * 5 * 3 + 3 * 3 * 3 + 2 * 2 * 4, maps.length);
        float[] pooled = new Features(new Unmasked(), TinyModels.model("timm-basic"))
                .imageSize(40)
                .standardised(false)
                .load()
                .test()
                .features();
        double[] means = new double[4], centred = new double[4];
        for (int k = 0; k < 16; k++) means[k % 4] += maps[maps.length - 16 + k] / 4;
        Arrays.setAll(centred, c -> pooled[c] - (pooled[0] + pooled[1] + pooled[2] + pooled[3]) / 4.0);
        assertArrayEquals(direction(centred), direction(means), 1e-4);
    }

    private record Unmasked() implements Source {
        @Override
        public Dataset load() {
            Samples test = POLYPS.load().test(), plain = new Samples(test.features(), test.labels());
            return POLYPS.load().with(plain, plain);
        }
    }

    private static double[] direction(double[] vector) {
        double length = Math.sqrt(Arrays.stream(vector).map(x -> x * x).sum());
        assertTrue(length > 0);
        return Arrays.stream(vector).map(x -> x / length).toArray();
    }

    @Test
    void anImageIsEncodedOnceForAllDataSetsThatHaveItAndAgainAfterDamage() throws IOException {
        Samples images = POLYPS.load().train();
        float[][] all = maps(copy(images));
        List<Path> files;
        try (Stream<Path> listed = Files.list(caches.features().resolve("maps"))) {
            files = listed.toList();
        }
        assertEquals(6, files.size());
        for (Path file : files) Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        assertArrayEquals(new float[][] {all[4], all[1]}, maps(images.at(4, 1)));
        for (Path file : files) assertEquals(0, Files.getLastModifiedTime(file).toMillis());

        Files.write(files.get(2), new byte[] {0, 0, 0, 9, 1});
        assertArrayEquals(all, maps(copy(images)));
        assertEquals(Files.size(files.get(0)), Files.size(files.get(2)));
    }

    @Test
    void aCacheThatCannotBeWrittenCostsAWarningOnly() throws IOException {
        Samples images = POLYPS.load().test();
        float[][] kept = maps(copy(images));
        caches.set("grapevine.features", Files.createFile(caches.folder().resolve("file")));
        assertContains("not kept on disk", TinyModels.printed(() -> assertArrayEquals(kept, maps(copy(images)))));
    }

    @Test
    void jpegNoiseActsOnTheImagesOfTheAffectedClientAlone() {
        JpegNoise noise = new JpegNoise(1, 0.1);
        Polyps fresh = new Polyps(6, 3, 16, 1); // not yet in memory, so their clean maps go to the disk
        Experiment lab = lab().data(fresh);
        double[][] clean = trained(lab), noisy = trained(lab.corruption(noise));
        int affected = Arrays.equals(clean[0], noisy[0]) ? 1 : 0;
        assertArrayEquals(clean[1 - affected], noisy[1 - affected]);
        assertFalse(Arrays.equals(clean[affected], noisy[affected]));
        Dataset compressed = noise.corrupt(fresh.load(), lab.partition().get(affected));
        assertArrayEquals(trained(lab().data(compressed)), noisy);
    }

    private record Negative() implements Augmentation {
        @Override
        public float[] apply(float[] image, List<Integer> shape, RandomGenerator random) {
            float[] negative = image.clone();
            for (int k = 0; k < image.length; k++) negative[k] = 1 - image[k];
            return negative;
        }

        @Override
        public float[] applyToMask(float[] mask, List<Integer> shape, RandomGenerator random) {
            return mask;
        }
    }

    @Test
    void anAugmentationActsBeforeTheEncoder() {
        Dataset data = POLYPS.load();
        Samples train = data.train();
        float[] pixels = new Negative().apply(train.features(), data.shape(), null);
        double[][] expected =
                trained(lab().data(data.with(new Samples(pixels, train.labels(), train.masks()), data.test())));
        double[][] augmented = trained(lab().trainWith(new Negative()));
        for (int i = 0; i < 2; i++) assertArrayEquals(expected[i], augmented[i], 1e-5);
    }

    @Test
    @Tag("slow")
    void aSavedModelFindsTheMasksThatWereScoredAndTakesPhotos() throws IOException {
        Path weights = caches.folder().resolve("decoder.safetensors"),
                photo = caches.folder().resolve("new.png");
        ImageIO.write(new BufferedImage(50, 30, BufferedImage.TYPE_INT_RGB), "png", photo.toFile());
        try (Run run = lab().gossipSgd().run(2)) {
            assertEquals(4 * (3 + 3 + 4) + 2 * 4 + 4 * 9 + 1, run.models()[0].length);
            TrainedModel model = TrainedModel.load(run.model().save(weights), tiny());
            Samples test = POLYPS.load().test();
            double[][] p = model.predict(test).probabilities();
            double loss = 0;
            for (int k = 0; k < 3; k++) loss += loss(p[k], test.at(k).masks()) / 3;
            assertEquals(run.value("loss"), loss, 1e-4);
            assertArrayEquals(
                    model.predict(new double[3 * 256]).probabilities(),
                    model.predict(photo).probabilities());
            assertArrayEquals(run.models(), lab().startFrom(weights).run(0).models());
            String dice = String.format(Locale.ROOT, "Dice %.2f", run.value("dice"));
            assertContains(
                    "Pictures: image, truth, client 0, " + dice, run.pictures(2).toString());
            assertContains("frozen encoder", refusal(() -> model.gradient(new double[3 * 256], new double[256])));
        }
        assertContains("new PretrainedSegmenter(name).size(40)", refusal(() -> TrainedModel.load(weights)));
        assertContains("add size(40)", refusal(() -> TrainedModel.load(weights, tiny().size(64))));
        assertArrayEquals(
                lab().startFrom(weights).run(0).models(),
                lab().model(tiny().size(64)).startFrom(weights).run(0).models());

        Path other = TinyModels.copy("timm-basic", caches.folder().resolve("other"));
        TinyModels.edit(other.resolve("config.json"), config -> config.getAsJsonObject("pretrained_cfg")
                .add("mean", config.getAsJsonObject("pretrained_cfg").get("std")));
        var sameShapes = new PretrainedSegmenter(PretrainedModel.of(other), 40, 4);
        assertContains("this pretrained encoder", refusal(() -> TrainedModel.load(weights, sameShapes)));
        assertContains(
                "this pretrained encoder",
                refusal(() -> lab().model(sameShapes).startFrom(weights).run(0)));
    }

    /** Cross-entropy plus the soft Dice loss. */
    private static double loss(double[] p, byte[] mask) {
        double entropy = 0, both = 0, sum = 0;
        for (int k = 0; k < p.length; k++) {
            entropy -= Math.log(mask[k] == 1 ? p[k] : 1 - p[k]) / p.length;
            both += p[k] * mask[k];
            sum += p[k] + mask[k];
        }
        return entropy + 1 - (2 * both + 1) / (sum + 1);
    }

    @Test
    void aRunResumesFromItsFileAlone() {
        Path file = caches.folder().resolve("half.run");
        lab().run(1).save(file).close();
        try (Run resumed = Run.resume(file).run(1)) {
            assertArrayEquals(trained(lab()), resumed.models());
        }
    }

    @Test
    void otherDataAndOptionsAreRefused() {
        assertContains("needs images with masks", refusal(() -> lab().data(new Digits(8, 8, 0))
                .run(0)));
        assertContains("needs pixels in [0, 1]", refusal(() -> lab().data(new Standardised(POLYPS))
                .run(0)));
        assertContains("PretrainedSegmenter", refusal(() -> new Features(POLYPS, tiny().model()).load()));
        assertContains("need a ResNet", refusal(() -> new PretrainedSegmenter(TinyModels.model("bert"))));
        assertContains("a multiple of 4", refusal(() -> tiny().channels(6)));
        assertContains("32 <= pixels", refusal(() -> tiny().size(16)));
    }

    @Test
    @Tag("long")
    void resNet18FindsPolypsInAHundredRounds() {
        try (Run run = Experiment.complete(2)
                .data(new Polyps(100, 30, 64, 0))
                .model(new PretrainedSegmenter("timm/resnet18.a1_in1k"))
                .batch(4)
                .euclideanAdam()
                .evaluateEvery(100)
                .run(100)) {
            assertTrue(run.value("dice") > 0.7, run.toString());
        }
    }
}
