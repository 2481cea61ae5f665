package grapevine.data;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.formats.NpzFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NpzTest {
    static final Path ARRAYS = Path.of("src/test/resources/formats/arrays");

    @TempDir
    Path folder;

    /** The fixtures' row r has the features r and r % 3, and the class r % 3 or the target 1.25 r. */
    static void assertRows(Dataset data) {
        assertEquals(
                List.of(24, 6, 2),
                List.of(data.train().size(), data.test().size(), data.train().width()));
        for (Samples part : List.of(data.train(), data.test()))
            for (int i = 0; i < part.size(); i++) {
                float row = part.features()[2 * i];
                assertEquals(row % 3, part.features()[2 * i + 1]);
                if (data.numeric())
                    assertEquals(1.25 * row, data.metadata().targetScale().restore(part.targets()[i]), 1e-5);
                else assertEquals((int) row % 3, part.labels()[i]);
            }
    }

    @Test
    void imagesOfKerasAndMedMnistGetTheirChannelsFirst() {
        Dataset gray = new Npz(ARRAYS.resolve("keras.npz")).load(),
                color = new Npz(ARRAYS.resolve("medmnist.npz")).load();
        assertEquals(List.of(1, 3, 4), gray.shape());
        assertEquals(13 / 255f, gray.test().features()[1]);
        assertEquals(List.of(3, 2, 5), color.shape());
        assertEquals((30 + 15 + 3 * 3 + 2) / 255f, color.train().features()[30 + 2 * 10 + 5 + 3]); // [1, 1, 3, 2]
        assertArrayEquals(new int[] {1, 0}, color.train().labels());
        assertTrue(color.notes().toString().contains("not used: val_images, val_labels"));
        assertArrayEquals(
                color.test().features(), NpzFile.features(ARRAYS.resolve("medmnist.npz"), color.shape(), true));
    }

    @Test
    void labelsAreOneHotRowsWordsOrMeasurements() {
        Npz oneHot = new Npz(ARRAYS.resolve("unnamed.npz")), prices = new Npz(ARRAYS.resolve("prices.npz"));
        assertRows(oneHot.load());
        assertRows(prices.load());
        assertEquals(3, oneHot.target(Target.NUMBER).load().train().targetWidth());
        assertEquals(30, prices.target(Target.CLASSES).load().classes().size());
        assertEquals(List.of("a", "b", "c"), prices.arrays("X", "kind").load().classes());
        refused("prices.npz needs an array z, got X, y, kind", prices.arrays("X", "z")::load);
        refused(
                "y_test in keras.npz needs a label for each of the 2 rows of x_train, got the shape [1]",
                new Npz(ARRAYS.resolve("keras.npz")).arrays("x_train", "y_test")::load);
    }

    @Test
    void randomDataSetsAreWrittenAndReadBack() {
        Random random = new Random(0);
        for (int trial = 0; trial < 20; trial++) {
            int side = 1 + random.nextInt(30), n = 1 + random.nextInt(20);
            float[] features = new float[n * 3 * side * side];
            for (int k = 0; k < features.length; k++) features[k] = (float) random.nextGaussian();
            Samples train = new Samples(features, random.ints(n, 0, 3).toArray());
            Dataset data = new Dataset(
                    "d",
                    trial % 2 == 0 ? List.of(3, side, side) : List.of(train.width()),
                    List.of("z", "é🍇", "a"),
                    train,
                    train.at(0));
            assertEquals(
                    data.checksum(),
                    new Npz(Npz.write(data, folder.resolve(trial + ".npz")))
                            .load()
                            .checksum());
        }
    }

    @Test
    void anArchiveThatEndsBeforeItsCommentIsCalledDamaged() throws IOException {
        byte[] bytes = Files.readAllBytes(ARRAYS.resolve("keras.npz"));
        bytes[bytes.length - 2] = 9; // the length of the comment
        Path file = Files.write(folder.resolve("cut.npz"), bytes);
        String message = assertThrows(IllegalArgumentException.class, () -> new Npz(file).load())
                .getMessage();
        assertTrue(message.contains("got a damaged one"), message);
    }

    @Test
    @Tag("slow")
    void aChangedBitIsNeverReadAsOtherNumbers() throws IOException {
        byte[] whole = Files.readAllBytes(ARRAYS.resolve("keras.npz"));
        String right = new Npz(ARRAYS.resolve("keras.npz")).load().checksum();
        for (int at = 0; at < whole.length; at += 3) {
            byte[] bytes = whole.clone();
            bytes[at] ^= 4;
            Npz damaged = new Npz(Files.write(folder.resolve(at + ".npz"), bytes));
            try {
                assertEquals(right, damaged.load().checksum(), "byte " + at);
            } catch (IllegalArgumentException | UncheckedIOException refused) {
                assertTrue(refused.getMessage().contains(at + ".npz"), refused.getMessage());
            }
        }
    }
}
