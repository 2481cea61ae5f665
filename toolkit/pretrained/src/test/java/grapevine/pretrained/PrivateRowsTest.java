package grapevine.pretrained;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.LocalOnly;
import grapevine.data.Csv;
import grapevine.data.CsvTexts;
import grapevine.data.Iid;
import grapevine.data.ImageFolder;
import grapevine.privacy.DpFedAvg;
import grapevine.privacy.DpSgd;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Client 0 gets one more text or image. Its clipped sum moves by one norm for each of its examples, and no other moves. */
class PrivateRowsTest {
    private static final double CLIP = 0.001, ROUNDING = 1e-3;

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    @Test
    void featuresOfTextsAreCovered() throws IOException {
        List<CsvTexts> both = List.of(texts(1), texts(0));
        PretrainedModel bert = TinyModels.model("bert");
        assertCovered(both, texts -> on(new Features(texts, bert).standardised(false)));
        assertCovered(
                both, texts -> on(new Features(texts, bert).standardised(false)).partition(new Iid()));
        Experiment standardised = on(new Features(both.get(0), bert)).trainWith(new DpSgd(1, 1));
        try (Run run = standardised.run(0)) {
            assertTrue(
                    run.value("epsilon") > 0 && run.value("epsilon") < 100, "the scale costs " + run.value("epsilon"));
        }
    }

    @Tag("long")
    @Test
    void photosAreCoveredWhateverTheirSizes() throws IOException {
        List<ImageFolder> both = List.of(photos(1), photos(0));
        PretrainedModel resNet = TinyModels.model("resnet-basic");
        Function<ImageFolder, Experiment> raw =
                photos -> on(new Features(photos, resNet).imageSize(48).standardised(false));
        assertCovered(both, raw);
        assertCovered(both, photos -> raw.apply(photos).partition(new Iid()));
        assertCovered(both, photos -> Experiment.complete(2)
                .data(photos)
                .model(new PretrainedResNet(resNet).size(48).frozenStages(2)));
    }

    @Test
    void loraCoversATextAndAClient() throws IOException {
        List<CsvTexts> both = List.of(texts(1), texts(0));
        Lora lora = new Lora(PretrainedModel.of(Path.of("src/test/resources/language/tied")))
                .layers(1)
                .context(16)
                .testTokens(16);
        assertCovered(both, texts -> Experiment.complete(2).data(texts).model(lora));
        assertFalse(
                said(Experiment.federated(2, 2).data(both.get(0)).model(lora).algorithm(new DpFedAvg(0.1, 1, 1)))
                        .contains("warning"));
    }

    private static <T> void assertCovered(List<T> both, Function<T, Experiment> route) {
        double[] moved = moved(both, route);
        assertEquals(1, moved[0] + moved[1], ROUNDING);
        assertFalse(said(alone(route.apply(both.get(0)))).contains("warning"));
    }

    private static <T> double[] moved(List<T> both, Function<T, Experiment> route) {
        double[][] one = sums(route.apply(both.get(0))), other = sums(route.apply(both.get(1)));
        return IntStream.range(0, 2)
                .mapToDouble(i -> Math.sqrt(IntStream.range(0, one[i].length)
                        .mapToDouble(k -> Math.pow(one[i][k] - other[i][k], 2))
                        .sum()))
                .toArray();
    }

    /** Each client's sum of clipped gradients, in clipping norms. */
    private static double[][] sums(Experiment experiment) {
        List<int[]> shares = alone(experiment).partition();
        try (Run run = alone(experiment).run(0)) {
            double[][] sums = run.models(), after = run.run(1).models();
            for (int i = 0; i < sums.length; i++)
                for (int k = 0; k < sums[i].length; k++) sums[i][k] = (sums[i][k] - after[i][k]) * shares.get(i).length;
            return sums;
        }
    }

    private static Experiment on(Features features) {
        return Experiment.complete(2).data(features).model("softmax");
    }

    private static Experiment alone(Experiment experiment) {
        return experiment.algorithm(new LocalOnly(1 / CLIP)).batch(32).trainWith(new DpSgd(CLIP, 0));
    }

    private static String said(Experiment experiment) {
        return TinyModels.printed(() -> experiment.run(0).close());
    }

    private CsvTexts texts(int first) throws IOException {
        List<String> texts = List.of(
                "a cat",
                "the quick brown fox",
                "jumps over the lazy dog",
                "where is my card",
                "hello to the world",
                "it has not come yet",
                "how do i pay for it",
                "the dog is brown",
                "my cat sat on the mat");
        List<String> lines = new ArrayList<>(List.of("site,label,text"));
        for (int k = first; k < texts.size(); k++) lines.add("s" + k % 2 + ",c" + k / 2 % 2 + "," + texts.get(k));
        Path test = Files.write(
                caches.folder().resolve("test.csv"),
                List.of(
                        lines.get(0),
                        "s0,c0,a text that is only for testing",
                        "s1,c1,and another one for the same use"));
        return new Csv(Files.write(caches.folder().resolve(first + ".csv"), lines), "label")
                .clients("site")
                .test(test)
                .texts("text");
    }

    /** Photo 0 is larger than the others. */
    private ImageFolder photos(int first) throws IOException {
        Path all = caches.folder().resolve("photos" + first);
        for (int k = first; k < 13; k++) {
            int side = k == 0 ? 48 : 20;
            BufferedImage image = new BufferedImage(side, side, BufferedImage.TYPE_INT_RGB);
            image.setRGB(
                    0,
                    0,
                    side,
                    side,
                    new SplittableRandom(k).ints((long) side * side).toArray(),
                    0,
                    side);
            Path place =
                    Files.createDirectories(all.resolve((k < 9 ? "train" : "test") + "/s" + k % 2 + "/c" + k / 2 % 2));
            ImageIO.write(image, "png", place.resolve(k + ".png").toFile());
        }
        return new ImageFolder(all).clients(true);
    }
}
