package grapevine.data;

import static grapevine.fixtures.Refusals.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.base.Records;
import grapevine.data.tables.loading.ReaderRules;
import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntBinaryOperator;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageMasksTest {
    private static final int SIDE = 16;

    @TempDir
    Path folder;

    private void save(String path, BufferedImage image) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        assertTrue(ImageIO.write(image, path.substring(path.lastIndexOf('.') + 1), file.toFile()));
    }

    private static BufferedImage filled(BufferedImage image, IntBinaryOperator sample) {
        for (int p = 0; p < image.getWidth() * image.getHeight(); p++)
            for (int band = 0; band < image.getRaster().getNumBands(); band++) {
                int x = p % image.getWidth(), y = p / image.getWidth();
                image.getRaster().setSample(x, y, band, sample.applyAsInt(x, y));
            }
        return image;
    }

    private static BufferedImage gray(IntBinaryOperator sample) {
        return filled(new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY), sample);
    }

    /** Image k is white in its first k columns, and so is its mask; # stands for k. */
    private void pairs(String images, String masks, int from, int to) throws IOException {
        for (int k = from; k < to; k++) {
            int columns = k;
            for (String path : List.of(images, masks))
                save(path.replace("#", "" + k), gray((x, y) -> x < columns ? 255 : 0));
        }
    }

    private ImageFolder source(String images, String masks) {
        return new ImageFolder(folder.resolve(images))
                .masks(folder.resolve(masks))
                .gray(true)
                .size(SIDE);
    }

    private static void assertPaired(Dataset data, int train, int test) {
        assertEquals(
                List.of(train, test), List.of(data.train().size(), data.test().size()));
        for (Samples part : List.of(data.train(), data.test()))
            for (int p = 0; p < part.masks().length; p++) assertEquals(part.features()[p], part.masks()[p], 1e-6);
    }

    @Test
    void randomMasksOfEveryKindOfFileAreReadAlike() throws IOException {
        Random random = new Random(0);
        byte[] reds = {0, (byte) 128}, none = {0, 0};
        for (int kind = 0; kind < 9; kind++) {
            for (int k = 0; k < 5; k++) {
                int left = 2 * random.nextInt(4), top = 2 * random.nextInt(4), right = 8 + 2 * k;
                IntBinaryOperator inside = (x, y) -> x >= left && x < right && y >= top ? 1 : 0;
                BufferedImage mask =
                        switch (kind) {
                            case 0, 1, 2 -> new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
                            case 3 -> new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_USHORT_GRAY);
                            case 4 -> new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_INT_RGB);
                            case 5 -> new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_INT_ARGB);
                            case 6 -> new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_BINARY);
                            default ->
                                new BufferedImage(
                                        SIDE,
                                        SIDE,
                                        BufferedImage.TYPE_BYTE_INDEXED,
                                        new IndexColorModel(8, 2, kind == 7 ? reds : none, none, none));
                        };
                int object = List.of(1, 255, 255, 65535, 255, 255, 1, 1, 1).get(kind);
                save(kind + "/images/" + k + ".bmp", gray((x, y) -> 255 * inside.applyAsInt(x, y)));
                save(
                        kind + "/masks/" + k + (kind == 2 ? ".jpg" : ".png"),
                        filled(mask, (x, y) -> object * inside.applyAsInt(x, y)));
            }
            assertPaired(source(kind + "/images", kind + "/masks").load(), 4, 1);
            assertPaired(source(kind + "/images", kind + "/masks").size(8).load(), 4, 1);
        }
    }

    @Test
    void masksAreFoundByNameInTheUsualLayouts() throws IOException {
        pairs("a/images/ISIC_#.png", "a/truth/ISIC_#_segmentation.png", 1, 6);
        assertPaired(source("a/images", "a/truth").load(), 4, 1);
        pairs("b/case#.png", "b/case#_mask.png", 1, 6);
        assertPaired(source("b", "b").load(), 4, 1);
        pairs("c/train/images/#.png", "c/train/masks/#.png", 1, 4);
        pairs("c/test/images/#.png", "c/test/masks/#.png", 3, 5);
        assertPaired(source("c", "c").load(), 3, 2);
        assertPaired(
                source("c/train/images", "c/train/masks")
                        .test(folder.resolve("c/test/images"))
                        .testMasks(folder.resolve("c/test/masks"))
                        .load(),
                3,
                2);
        pairs("d/images/train/img_#.png", "d/masks/train/mask_#.png", 1, 4);
        pairs("d/images/val/img_#.png", "d/masks/val/mask_#.png", 3, 5);
        assertPaired(source("d/images", "d/masks").load(), 3, 2);
        assertPaired(source("d", "d").load(), 3, 2);
        pairs("e/east/images/#.png", "e/east/masks/#.png", 1, 6);
        pairs("e/west/images/#.png", "e/west/masks/#.png", 4, 7);
        Dataset sites = source("e", "e").clients(true).load();
        assertPaired(sites, 6, 2);
        assertEquals(List.of("east", "west"), sites.clients());
        assertArrayEquals(new int[] {0, 1}, sites.test().subjects());
    }

    @Test
    void straysAreNamed() throws IOException {
        pairs("images/#.png", "masks/#.png", 1, 7);
        Files.writeString(folder.resolve("masks/boxes.json"), "{}");
        ImageFolder source = source("images", "masks");
        assertEquals(List.of("left out masks/boxes.json"), source.load().notes());
        Files.move(folder.resolve("masks/2.png"), folder.resolve("masks/two.png"));
        assertTrue(refusal(source::load)
                .endsWith("two.png, and no mask for images/2.png; name the mask of 7.jpg 7.png or 7_mask.png"));
        Files.delete(folder.resolve("masks/two.png"));
        assertTrue(refusal(source::load).contains("for each image, got none for images/2.png; add the masks"));
        Files.delete(folder.resolve("images/2.png"));
        save("masks/3_mask.png", gray((x, y) -> 0));
        assertTrue(refusal(source::load).startsWith("masks(folder) needs one mask per image"));
        Files.delete(folder.resolve("masks/3.png"));
        save("masks/3_mask.png", new BufferedImage(4, 5, BufferedImage.TYPE_BYTE_GRAY));
        assertTrue(refusal(source::load).contains("3_mask.png needs the size of its image, 16 x 16, got 4 x 5"));
    }

    @Test
    void softEdgesAreCutAndSeveralClassesAreRefused() throws IOException {
        pairs("images/#.png", "masks/#.png", 1, 6);
        ImageFolder source = source("images", "masks");
        save("masks/5.png", gray((x, y) -> x < 4 ? 255 : x == 4 ? 200 + y : x == 5 ? 100 - y : 0));
        assertPaired(source.load(), 4, 1);
        Map<String, IntBinaryOperator> several = Map.of(
                "values 1, 2;", (x, y) -> x % 3,
                "values 128, 255;", (x, y) -> x == 0 ? 128 : x == 1 ? 255 : 0,
                "values 50, 100, 150, 200, 255;", (x, y) -> x < 12 ? 50 + 50 * (x / 3) : 255,
                "5.png have the values 2, 255;", (x, y) -> 2 * (x % 2));
        for (var mask : several.entrySet()) {
            save("masks/5.png", gray(mask.getValue()));
            String message = refusal(source::load);
            assertTrue(message.contains(mask.getKey()), message);
        }
    }

    @Test
    void aSmallObjectKeepsAPixelAndMasksAreNoClass() throws IOException {
        pairs("images/#.png", "masks/#.png", 1, 7);
        ImageFolder small = source("", "").size(2),
                stored = Records.with(small, "rules", Records.with(ReaderRules.USUAL, "lenient", true));
        assertEquals(
                List.of("the objects of 3 of 6 masks are smaller than a pixel at 2 x 2 pixels, and keep one"),
                small.load().notes());
        assertEquals(List.of(3 * 2 + 3, 3 * 2), List.of(marked(small.load()), marked(stored.load())));
        assertTrue(refusal(new ImageFolder(folder).size(2)::load).contains("call masks(folder)"));
    }

    private static int marked(Dataset data) {
        int count = 0;
        for (Samples part : List.of(data.train(), data.test())) for (byte pixel : part.masks()) count += pixel;
        return count;
    }

    @Test
    void aRunOnMasksResumesAndItsModelReadsImages() throws IOException {
        pairs("images/#.png", "masks/#.png", 1, 6);
        Path saved = folder.resolve("saved.run");
        try (Run run = Experiment.complete(2)
                        .data(source("images", "masks").size(4))
                        .batch(2)
                        .run(1)
                        .save(saved);
                Run resumed = Run.resume(saved)) {
            assertEquals(run.run(1).value("loss"), resumed.run(1).value("loss"));
            assertEquals(16, run.model().predict(folder.resolve("images")).probabilities()[4].length);
        }
    }
}
