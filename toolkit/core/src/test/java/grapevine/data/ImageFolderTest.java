package grapevine.data;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.base.Records;
import grapevine.data.formats.ImageFolderReader;
import grapevine.data.images.ImageEncoding;
import grapevine.data.tables.loading.ReaderRules;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageFolderTest {
    @TempDir
    Path folder;

    /** Images of different sizes, whose red tells the class and whose blue their number. */
    private void images(String path, int red, int count) throws IOException {
        Path directory = Files.createDirectories(folder.resolve(path));
        for (int k = 0; k < count; k++) {
            BufferedImage image = new BufferedImage(k + 1, 1, BufferedImage.TYPE_INT_RGB);
            for (int x = 0; x <= k; x++) image.setRGB(x, 0, (red << 16) | k);
            ImageIO.write(image, "png", directory.resolve(k + ".PNG").toFile());
        }
    }

    @Test
    void foldersAreClassesAndAFifthOfEachIsForTesting() throws IOException {
        images("car", 0, 10);
        images("train", 255, 5);
        images(".ipynb_checkpoints", 9, 1);
        for (String other : List.of("car/._0.PNG", "car/Thumbs.db", "README"))
            Files.writeString(folder.resolve(other), "x");
        Dataset data = new ImageFolder(folder).size(1).load();
        assertEquals(List.of("car", "train"), data.classes());
        assertArrayEquals(new int[] {0, 0, 1}, data.test().labels());
        for (int i = 0; i < 12; i++)
            assertEquals(data.train().labels()[i], data.train().features()[3 * i], 1e-6);
        assertEquals(List.of("left out README"), data.notes());
        assertEquals(
                List.of(1, 32, 32), new ImageFolder(folder).gray(true).load().shape());
    }

    @Test
    void shrinkingToTheDefaultSizeIsNoted() throws IOException {
        images("car", 0, 33);
        images("train", 255, 5);
        assertEquals(
                List.of("images are shrunk to 32 x 32 pixels here; size(pixels) keeps more of them"),
                new ImageFolder(folder).load().notes());
    }

    @Test
    void anImageAboveTheLimitIsNotCalledDamaged() throws IOException {
        images("car", 0, 1);
        Path file = folder.resolve("car/0.PNG");
        byte[] png = Files.readAllBytes(file);
        ByteBuffer.wrap(png).putInt(16, 9000).putInt(20, 8000); // the width and the height
        CRC32 sum = new CRC32();
        sum.update(png, 12, 17);
        Files.write(file, ByteBuffer.wrap(png).putInt(29, (int) sum.getValue()).array());
        assertEquals(
                file + " needs at most 64 million pixels, got 9000 x 8000; save a smaller copy in its place",
                assertThrows(IllegalArgumentException.class, () -> new ImageEncoding(3, 8, 8).encode(file))
                        .getMessage());
    }

    @Test
    void aTestFolderHasTheClassesOfTheTrainingFolder() throws IOException {
        images("train/a", 0, 2);
        images("train/b", 255, 1);
        images("val/b", 255, 2);
        images("test", 0, 1); // without labels, as in competitions
        Dataset data = new ImageFolder(folder).size(1).load();
        assertArrayEquals(
                new float[] {0, 0, 0, 0, 0, 1 / 255f, 1, 0, 0}, data.train().features(), 1e-6f);
        assertArrayEquals(new int[] {1, 1}, data.test().labels());
        assertEquals(
                data.checksum(),
                new ImageFolder(folder.resolve("train"))
                        .test(folder.resolve("val"))
                        .size(1)
                        .load()
                        .checksum());
        images("val/c", 0, 1);
        refused("val needs the labels of the training folder, a b, got c", new ImageFolder(folder).size(1)::load);
    }

    @ParameterizedTest
    @CsvSource({"'', test/, val/", "seg_train/, seg_test/, ", "training_set/, test_set/, ", "train/, Validation Data/, "
    })
    void markedTestImagesAreNeverTrainedOn(String train, String test, String unused) throws IOException {
        for (String name : List.of("a", "b")) {
            images(train + name, 0, 3);
            images(test + name, 255, 1);
            if (unused != null) images(unused + name, 128, 2);
        }
        ImageFolder source = new ImageFolder(folder).size(1);
        for (ImageFolder named : List.of(source, source.test(folder.resolve(test)))) {
            Dataset data = named.load();
            assertEquals(List.of("a", "b"), data.classes());
            assertEquals(6, data.train().size());
            assertArrayEquals(new float[] {1, 0, 0, 1, 0, 0}, data.test().features(), 1e-6f);
        }
    }

    @Test
    void partsWithinTheClassesAreRefused() throws IOException {
        for (String path : List.of("a/train", "a/test", "b/train", "b/test")) images(path, 0, 3);
        ImageFolder source = new ImageFolder(folder).size(1);
        assertTrue(refusal(source::load).contains("move the images to train/class and test/class"));
        ImageFolder stored = Records.with(source, "rules", Records.with(ReaderRules.USUAL, "lenient", true));
        assertEquals(source.exactClasses(true).load().checksum(), stored.load().checksum());
    }

    @Test
    void eachImageToPredictGetsAnAnswerOrTheFolderIsRefused() throws IOException {
        images("new", 0, 2);
        for (String other : List.of("new/0.dng", "new/notes.txt")) Files.writeString(folder.resolve(other), "x");
        assertEquals(2, ImageFolderReader.toPredict("predict(file)", folder).size());
        Files.writeString(folder.resolve("new/2.dcm"), "x");
        assertTrue(refusal(() -> ImageFolderReader.toPredict("predict(file)", folder))
                .contains("got new/2.dcm"));
    }

    @Test
    void damagedImagesAreNamedTogether() throws IOException {
        images("a", 0, 1);
        for (String bad : List.of("a/x.jpg", "a/y.webp")) Files.writeString(folder.resolve(bad), "<html>");
        String message = refusal(new ImageFolder(folder)::load);
        assertTrue(message.contains("x.jpg needs") && message.contains("y.webp needs"), message);
    }

    @Test
    void aTiffInLabColoursIsRefused() {
        Path image = Path.of("src/test/resources/formats/cielab.tif"); // orange, by Pillow; ImageIO makes it blue
        String message = assertThrows(IllegalArgumentException.class, () -> new ImageEncoding(3, 1, 1).encode(image))
                .getMessage();
        assertTrue(message.endsWith("got CIELAB colours; save it as RGB"), message);
    }
}
