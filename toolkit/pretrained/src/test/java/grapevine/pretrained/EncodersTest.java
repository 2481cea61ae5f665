package grapevine.pretrained;

import static grapevine.pretrained.TinyModels.TEXTS;
import static grapevine.pretrained.TinyModels.expected;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import ai.djl.ndarray.NDManager;
import grapevine.core.Engines;
import grapevine.data.Samples;
import grapevine.pretrained.TinyModels.Images;
import grapevine.pretrained.TinyModels.Sentences;
import grapevine.pretrained.internal.encoders.ResNetEncoder;
import grapevine.pretrained.internal.files.ModelFiles;
import grapevine.pretrained.internal.files.ResNetTensors;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The features are those of timm, transformers and sentence-transformers. */
class EncodersTest {
    private static final double TOLERANCE = 1e-4;
    private static final Images COLOUR = new Images(2, List.of(3, 10, 12)), GREY = new Images(2, List.of(1, 50, 44));

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    /** The timm models are stored as float16 and bfloat16, the others as float32. */
    @ParameterizedTest
    @ValueSource(strings = {"timm-basic", "timm-bottleneck", "resnet-basic", "resnet-shards"})
    @Tag("slow")
    void aTinyResNetGivesPythonsFeatures(String name) {
        double[][] enlarged = expected("features.json", name, "enlarged");
        PretrainedModel model = TinyModels.model(name);
        assertFeatures(enlarged, enlarged[0].length, new Features(COLOUR, model).imageSize(48));
        assertFeatures(
                expected("features.json", name, "shrunk"), enlarged[0].length, new Features(GREY, model).imageSize(33));
    }

    @Test
    void aResNetGivesThemWithoutOneDnnToo() {
        try (ModelFiles files = TinyModels.model("timm-basic").open();
                NDManager manager = Engines.manager("PyTorch")) {
            float[] got = new ResNetEncoder(new ResNetTensors(files), manager, COLOUR.shape(), 48, false, false)
                    .encode(COLOUR.load().train().features(), 1, 2);
            assertArrayEquals(
                    expected("features.json", "timm-basic", "enlarged")[1],
                    IntStream.range(0, got.length).mapToDouble(k -> got[k]).toArray(),
                    TOLERANCE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bert", "bert-cls", "distilbert"})
    void aTinyBertGivesPythonsFeatures(String name) {
        double[][] python = expected("features.json", name, "texts");
        Features features = new Features(new Sentences(TEXTS), TinyModels.model(name)).truncated(true);
        assertFeatures(python, python[0].length, features);
        assertArrayEquals(python[2], features.encode(TEXTS.get(2))[0], TOLERANCE); // without padding
    }

    @Test
    @Tag("download")
    void miniLmGivesPythonsFeatures() {
        assertTexts("sentence-transformers/all-MiniLM-L6-v2", 384);
    }

    @Test
    @Tag("long")
    void distilBertGivesPythonsFeatures() {
        assertTexts("distilbert/distilbert-base-uncased", 768);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"timm/resnet18.a1_in1k", "microsoft/resnet-50"})
    void aRealResNetGivesPythonsFeatures(String name) {
        assertFeatures(
                expected("hub-features.json", name, "enlarged"),
                name.contains("18") ? 512 : 2048,
                new Features(COLOUR, downloaded(name)).imageSize(48));
    }

    private static void assertTexts(String name, int width) {
        assertFeatures(
                expected("hub-features.json", name, "texts"),
                width,
                new Features(new Sentences(TEXTS), downloaded(name)).truncated(true));
    }

    static PretrainedModel downloaded(String name) {
        try {
            return PretrainedModel.of(name);
        } catch (UncheckedIOException | IllegalStateException e) {
            if (!e.getMessage().matches("(?s).* needs to be downloaded, got (no answer from|no files in) .*")) throw e;
            return abort("there is no network: " + e.getMessage());
        }
    }

    /** Compares the first features of each example, as many as Python's rows have. */
    private static void assertFeatures(double[][] python, int width, Features source) {
        Samples got = source.standardised(false).load().train();
        assertEquals(List.of(python.length, width), List.of(got.size(), got.width()));
        for (int k = 0; k < python.length; k++) {
            double[] row = IntStream.range(k * width, k * width + python[k].length)
                    .mapToDouble(at -> got.features()[at])
                    .toArray();
            assertArrayEquals(python[k], row, TOLERANCE, "example " + k);
        }
    }
}
