package grapevine.pretrained;

import static grapevine.pretrained.TinyModels.assertContains;
import static grapevine.pretrained.TinyModels.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.base.Records;
import grapevine.data.Csv;
import grapevine.data.Few;
import grapevine.data.ImageFolder;
import grapevine.data.Samples;
import grapevine.data.Sine;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.data.TextSource;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.inference.TrainedModel;
import grapevine.pretrained.TinyModels.Images;
import grapevine.pretrained.TinyModels.Sentences;
import grapevine.pretrained.fixtures.Negatives;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Features as the data of an experiment, and predictions for new examples. */
class FeaturesTest {
    private static final Images IMAGES = new Images(4, List.of(1, 8, 8));

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    /** Thirty questions in two classes from three clients, in a new file. */
    static TextSource questions(Path folder) throws IOException {
        String rows = IntStream.range(0, 30)
                .mapToObj(k -> (k % 2 == 0 ? "my card is lost " : "top up money ") + (char) ('a' + k / 2)
                        + (k % 2 == 0 ? ",card," : ",pay,") + k % 3 + "\n")
                .collect(Collectors.joining());
        return new Csv(Files.writeString(folder.resolve("questions.csv"), "text,intent,bank\n" + rows), "intent")
                .clients("bank")
                .texts("text");
    }

    static Experiment experiment(Source data) {
        return Experiment.ring(3).data(data).model("softmax").batch(4).gossipSgd(0.5);
    }

    private static TrainedModel trained(Source data) {
        try (Run run = experiment(data).run(20)) {
            return run.model();
        }
    }

    private static void assertProbabilities(double[][] expected, double[][] got) {
        assertEquals(expected.length, got.length);
        for (int k = 0; k < got.length; k++) assertArrayEquals(expected[k], got[k], 1e-3);
    }

    @Test
    void aLongTextIsTheMeanOfItsWindows() {
        // The model reads 22 tokens between its marks, so 40 words are two windows of 20.
        String cards = "card ".repeat(20), money = "money ".repeat(20);
        Features features = new Features(new Sentences(List.of("card")), TinyModels.model("distilbert"));
        double[][] rows = features.encode(cards, money, cards + money);
        double[] embedding = new TextEmbedding(features.model()).apply(cards + money);
        for (int k = 0; k < embedding.length; k++) {
            assertEquals((rows[0][k] + rows[1][k]) / 2, rows[2][k], 1e-5);
            assertEquals(rows[2][k], embedding[k], 1e-5);
        }
    }

    @Test
    void textsThatDifferOnlyAtTheirEndAreEqualOnlyOnRequestOrInAStoredRun() {
        String start = "card ".repeat(100);
        Features
                whole =
                        new Features(new Sentences(List.of(start + "lost", start + "money")), TinyModels.model("bert"))
                                .standardised(false),
                stored = Records.with(whole, "rules", Records.with(ReaderRules.USUAL, "lenient", true));
        for (Features features : List.of(whole.truncated(true), stored, whole)) {
            Samples rows = features.load().train();
            assertEquals(
                    !features.equals(whole),
                    Arrays.equals(rows.at(0).features(), rows.at(1).features()));
        }
        assertNotEquals(stored.load().checksum(), whole.load().checksum());
        Features fitting = new Features(new Sentences(List.of("card", "money")), whole.model());
        assertEquals(fitting.truncated(true).load().checksum(), fitting.load().checksum());
    }

    @Test
    void newTextsArePredictedLikeTheTestTexts() throws IOException {
        TextSource questions = questions(caches.folder());
        Features features = new Features(questions, TinyModels.model("bert"));
        assertEquals(List.of("0", "1", "2"), features.load().clients());
        double[][] encoded = features.encode(questions.texts().testTexts().toArray(String[]::new));
        Features raw = features.standardised(false);
        for (Source data : List.of(features, raw, new Standardised(raw))) {
            TrainedModel model =
                    TrainedModel.load(trained(data).save(caches.folder().resolve("own.safetensors")));
            assertProbabilities(
                    model.predict(data.load().test()).probabilities(),
                    model.predict(encoded).probabilities());
        }
        assertEquals(
                List.of("pay", "card"),
                trained(features)
                        .predict(features.encode("top up money z", "my card is lost z"))
                        .labels());
    }

    @Test
    @Tag("slow")
    void aModelOnFeaturesRefusesWhatWasNotEncoded() throws IOException {
        TrainedModel model = trained(new Features(questions(caches.folder()), TinyModels.model("bert")));
        Path numbers = Files.writeString(caches.folder().resolve("numbers.csv"), "1,".repeat(31) + "1\n");
        String remedy = "32 features of a pretrained model, as in predict(features.encode(...))";
        assertContains(remedy, refusal(() -> model.predict(numbers)));
        assertContains(remedy, refusal(() -> model.predict(Map.of("text", "my card"))));
        assertContains(remedy, refusal(() -> model.predict(new double[5])));
    }

    @Test
    @Tag("slow")
    void newImagesArePredictedLikeTheTestImages() throws IOException {
        SplittableRandom random = new SplittableRandom(0);
        Path photos = caches.folder().resolve("photos");
        for (String part : List.of("train", "test"))
            for (int k = 0; k < 12; k++) {
                BufferedImage image = new BufferedImage(20, 16, BufferedImage.TYPE_INT_RGB);
                image.setRGB(
                        0, 0, 20, 16, random.ints(320, 0, 1 << (k < 6 ? 8 : 24)).toArray(), 0, 20);
                Path folder = Files.createDirectories(photos.resolve(part).resolve(k < 6 ? "blue" : "mixed"));
                ImageIO.write(
                        image, "png", folder.resolve((char) ('a' + k) + ".png").toFile());
            }
        Features features = new Features(new ImageFolder(photos), TinyModels.model("resnet-basic")).imageSize(24);
        TrainedModel model = trained(features);
        double[][] all = model.predict(features.load().test()).probabilities();
        assertProbabilities(
                Arrays.copyOf(all, 6),
                model.predict(features.encode(photos.resolve("test/blue"))).probabilities());
        Path last = photos.resolve("test/mixed/l.png");
        assertArrayEquals(all[11], model.predict(features.encode(last)).probabilities()[0], 1e-3);
        assertContains("predict(features.encode(...))", refusal(() -> model.predict(last)));
        assertContains(
                "got one that changes them",
                refusal(() -> new Features(new Negatives(features.source()), features.model()).encode(last)));
    }

    @Test
    void theChecksumOfTheDataCoversModelAndImageSize() {
        Features features = new Features(IMAGES, TinyModels.model("resnet-basic"));
        String checksum = features.load().checksum();
        assertEquals(checksum, features.imageSize(96).load().checksum());
        assertNotEquals(checksum, features.imageSize(16).load().checksum());
        Features bert = new Features(new Sentences(List.of("a", "b")), TinyModels.model("bert-cls"));
        assertNotEquals(
                bert.load().checksum(),
                new Features(bert.source(), TinyModels.model("distilbert"))
                        .load()
                        .checksum());
    }

    @Test
    void dataThatTheModelCannotReadAreRefused() {
        PretrainedModel resNet = TinyModels.model("resnet-basic");
        Features images = new Features(IMAGES, resNet), texts = new Features(new Sentences(List.of("a")), resNet);
        assertContains("call csv.texts(column)", refusal(new Features(new Sine(), resNet)::load));
        assertContains("put Few(...) around", refusal(new Features(new Few(texts.source(), 1, 0), resNet)::load));
        assertContains("leave Standardised(...) out", refusal(new Features(new Standardised(IMAGES), resNet)::load));
        assertEquals("imageSize(pixels) needs 16 <= pixels <= 512, got 8", refusal(() -> images.imageSize(8)));
        assertEquals("imageSize(pixels) needs images, got texts", refusal(() -> texts.imageSize(32)));
        assertContains("call encode(Path.of(...))", refusal(() -> images.encode("photo.png")));
        assertContains("call encode(\"a text\")", refusal(() -> texts.encode(Path.of("text.txt"))));
    }
}
