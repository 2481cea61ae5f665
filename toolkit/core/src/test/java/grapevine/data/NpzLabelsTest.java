package grapevine.data;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.base.Records;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.fixtures.NpzFiles;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Arrays of labels with more than one number per example. */
class NpzLabelsTest {
    @TempDir
    Path folder;

    private Npz rows(int features, int labels, IntToDoubleFunction y, String... names) {
        return new NpzFiles(folder).write(20, List.of(features), k -> k, List.of(labels), y, names);
    }

    private Npz masks(List<Integer> shape, IntToDoubleFunction y) {
        return new NpzFiles(folder).write(10, List.of(5, 6), k -> k / 300.0, shape, y);
    }

    @Test
    void randomLabelsTokensAndMasksStayWithTheirExamplesAndAreWrittenAndReadBack() {
        Random random = new Random(0);
        for (int trial = 0; trial < 30; trial++) {
            int kind = trial % 3, n = 20 + random.nextInt(10), h = 5 + random.nextInt(3), w = 5 + random.nextInt(3);
            List<Integer> example = kind == 1 && trial % 2 == 0 ? List.of(h) : List.of(h, w);
            List<Integer> label = kind < 2
                    ? List.of(h)
                    : List.of(List.of(h, w), List.of(1, h, w), List.of(h, w, 1)).get(random.nextInt(3));
            int width = kind < 2 ? h : h * w, features = example.size() == 1 ? h : h * w;
            int[] y = random.ints((long) n * width, kind == 1 ? -1 : 0, kind == 1 ? 4 : 2)
                    .toArray();
            int object = kind == 2 && random.nextBoolean() ? 255 : 1, padding = random.nextBoolean() ? -1 : -100;
            Dataset data = new NpzFiles(folder)
                    .write(n, example, k -> k, label, k -> y[k] < 0 ? padding : object * y[k])
                    .load();
            assertFalse(data.numeric());
            assertEquals(kind == 1 ? example : List.of(1, h, w), data.shape());
            assertEquals(n, data.train().size() + data.test().size());
            for (Samples part : List.of(data.train(), data.test()))
                for (int k = 0; k < part.size() * width; k++) {
                    int given = y[(int) part.features()[k / width * features] / features * width + k % width];
                    assertEquals(given < 0 ? -100 : given, kind == 2 ? part.masks()[k] : part.targets()[k]);
                }
            assertEquals(
                    data.checksum(),
                    new Npz(Npz.write(data, folder.resolve(trial + ".npz")))
                            .load()
                            .checksum());
        }
    }

    @Test
    void partitionsSplitSeveralLabelsByTheRarest() {
        int[][] rows = {{1, 0, 0}, {1, 1, 0}, {1, 1, 1}, {0, 0, 0}};
        Npz npz = rows(1, 3, k -> rows[k / 3 % 4][k % 3], "cough", "fever", "rash");
        Dataset data = npz.load();
        assertEquals(List.of("cough", "fever", "rash", "(no label)"), data.classes());
        for (int i = 0; i < 16; i++)
            assertEquals((int) data.train().features()[i] % 4, data.train().labels()[i]);
        assertTrue(data.toString().contains("1 feature, several labels per example, of 3"), data.toString());
        for (int[] client :
                Experiment.ring(4).data(npz).partition(new ClassesPerClient(1)).labels())
            assertEquals(1, Arrays.stream(client).filter(count -> count > 0).count());
        refused(
                "own.npz needs a name of its own for each of its 3 labels, got 2; arrays(x, y) leaves the names out",
                rows(1, 3, k -> k % 2, "a", "b")::load);
        assertEquals(
                3,
                rows(1, 3, k -> k % 2, "a", "b").arrays("x", "y").load().train().targetWidth());
        refused(
                "WrongLabels(source, share, seed) needs one class per example, got several labels per example in own.npz",
                new WrongLabels(npz, 0.1, 0)::load);
    }

    @Test
    void whatEarlierReleasesReadIsReadAlike() {
        // The checksums are those of release 07a7cf10.
        assertEquals(
                "a8f25fca", rows(3, 3, k -> k % 2).target(Target.NUMBER).load().checksum());
        assertEquals(
                "28b5afab", rows(3, 3, k -> k % 7).target(Target.NUMBER).load().checksum());
        assertEquals(
                "d41941f2", rows(3, 3, k -> k % 3 == k / 3 % 3 ? 1 : 0).load().checksum());
    }

    @Test
    void tagsOfZeroAndOneAreTokensOnlyOnRequest() {
        Npz tags = rows(3, 3, k -> k % 2);
        assertTrue(tags.load().toString().contains("several labels per example"));
        assertTrue(tags.target(Target.CLASSES).load().toString().contains("a class per token, of 2"));
    }

    @Test
    void aClassThatLooksLikePaddingMustBeDeclared() {
        Npz tags = rows(6, 6, k -> k % 6 > 1 + k / 6 % 4 ? 0 : 1 + k % 5);
        assertTrue(refusal(tags::load).endsWith("call padding(0) if it is padding, or padding(-100) if it is a class"));
        String padded = tags.padding(0).load().checksum(),
                kept = tags.padding(-100).load().checksum();
        assertEquals(
                kept,
                Records.with(tags, "rules", Records.with(ReaderRules.USUAL, "lenient", true))
                        .load()
                        .checksum());
        assertNotEquals(kept, padded);
        assertEquals(
                padded,
                rows(6, 6, k -> k % 6 > 1 + k / 6 % 4 ? -100 : 1 + k % 5).load().checksum());
        assertFalse(rows(6, 6, k -> k % 5).load().notes().toString().contains("padding"));
    }

    @Test
    void otherRowsAreRefusedWithAdviceThatFitsThem() {
        String needs = "own.npz needs one class per example, 0 or 1 for each of several labels, or a class per token,"
                + " got 3 other numbers; ";
        refused(needs + "target(Target.NUMBER) predicts them all", rows(3, 3, k -> k / 7.0)::load);
        refused(needs + "for several labels per example, replace -1 by 0 or 1", rows(2, 3, k -> k % 3 - 1)::load);
        refused(
                needs + "for a class per token, save as many labels per example as it has tokens",
                rows(4, 3, k -> k % 3 == 2 ? -100 : k)::load);
        refused("own.npz needs labels for training, got only padding", rows(3, 3, k -> -100)::load);
        refused("own.npz needs labels for training, got only zeros", rows(2, 3, k -> 0)::load);
        assertTrue(refusal(rows(3, 3, k -> 300_000)::load).contains("at most 300000 classes of tokens, got 300001"));
        assertEquals(10, rows(3, 3, k -> 5000 * k).load().classes().size());
    }

    @Test
    void adviceAboutFeaturesAndLabelsIsGivenOnlyWhereItWorks() {
        Npz many = new NpzFiles(folder).write(1001, List.of(1), k -> k, List.of(1), k -> k / 2.0);
        assertEquals(
                List.of(
                        "features are used as they are, and some are large; new Standardised(source) scales them,"
                                + " unless they are numbers of tokens for an embedding",
                        "the labels look like measurements, so the task is regression"),
                many.load().notes());
        assertFalse(rows(30, 30, k -> k % 7).load().notes().toString().contains("Standardised"));
    }

    @Test
    void masksAreGroupedBySizeAndThoseOfSeveralClassesAreRefused() {
        assertEquals(
                List.of("small", "medium", "large", "empty"),
                masks(List.of(5, 6), k -> k % 30 < k / 30 ? 1 : 0).load().classes());
        refused(
                "y in own.npz needs masks of 0 and 1, or of 0 and 255, got the values 0, 1, 2; masks with several"
                        + " classes are not supported, so save y > 0 for all objects, or y == 2 for one class",
                masks(List.of(5, 6), k -> k % 3)::load);
        assertTrue(refusal(masks(List.of(5, 6), k -> k % 5 / 4.0)::load).contains("soft edges as y > 0.5"));
        assertTrue(refusal(masks(List.of(6, 5), k -> k % 2)::load).contains("or a mask of [5, 6], got the shape"));
        refused(
                "own.npz needs a training mask that marks an object, got only empty ones",
                masks(List.of(5, 6), k -> 0)::load);
    }
}
