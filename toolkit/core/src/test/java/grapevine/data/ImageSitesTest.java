package grapevine.data;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.metrics.OwnTestScores;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageSitesTest {
    @TempDir
    Path folder;

    private final List<String> written = new ArrayList<>();

    /** Images of one pixel, whose red and green tell their place in {@link #written}. */
    private void images(int count, String... paths) throws IOException {
        for (String path : paths) {
            Path directory = Files.createDirectories(folder.resolve(path));
            for (int k = 0; k < count; k++) {
                BufferedImage image = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB);
                image.setRGB(0, 0, written.size() << 8);
                written.add(path);
                ImageIO.write(image, "bmp", directory.resolve(k + ".bmp").toFile());
            }
        }
    }

    private String origin(Samples part, int i) {
        return written.get(
                Math.round(255 * part.features()[3 * i]) * 256 + Math.round(255 * part.features()[3 * i + 1]));
    }

    private ImageFolder sites(String path) {
        return new ImageFolder(folder.resolve(path)).size(1).clients(true);
    }

    @Test
    void inEveryLayoutEachImageKeepsItsSiteClassAndPart() throws IOException {
        Random random = new Random(0);
        List<String> layouts = List.of("SITE/CLASS", "PART/SITE/CLASS", "SITE/PART/CLASS", "PART-x/SITE/CLASS");
        for (int trial = 0; trial < 12; trial++) {
            int layout = trial % 4, before = written.size();
            List<String> names = List.of("east", "north", "west").subList(0, 2 + random.nextInt(2));
            for (String site : names)
                for (String label : List.of("cat", "dog", "owl"))
                    if (site.equals("east") || label.equals("dog") || random.nextBoolean())
                        for (String part : layout == 0 ? List.of("train") : List.of("train", "test"))
                            images(
                                    2 + random.nextInt(3),
                                    trial + "/"
                                            + layouts.get(layout)
                                                    .replace("SITE", site)
                                                    .replace("CLASS", label)
                                                    .replace("PART", part));
            Dataset data = (layout == 3
                            ? sites(trial + "/train-x").test(folder.resolve(trial + "/test-x"))
                            : sites("" + trial))
                    .load();
            assertEquals(names, data.clients());
            assertEquals(List.of(), data.notes());
            assertEquals(
                    written.size() - before, data.train().size() + data.test().size());
            for (Samples part : List.of(data.train(), data.test())) {
                assertEquals(
                        names.size(), Arrays.stream(part.subjects()).distinct().count());
                for (int i = 0; i < part.size(); i++) {
                    String path = origin(part, i);
                    assertTrue(path.contains("/" + names.get(part.subjects()[i]) + "/"), path);
                    assertTrue(path.endsWith(data.classes().get(part.labels()[i])), path);
                    if (layout > 0) assertEquals(part.equals(data.test()), path.contains("test"), path);
                }
            }
        }
    }

    @Test
    void theRefusalNamesTheOptionAndEachSiteIsTestedOnItsOwnImages() throws IOException {
        images(3, "east/dark", "east/light", "north/dark", "west/dark", "west/light");
        refused(
                "ImageFolder needs a folder per class, got east, north, west, which have the folders dark, light in common;"
                        + " call clients(true) if they are sites, or call exactClasses(true) if they are classes",
                new ImageFolder(folder).size(1)::load);
        assertEquals(
                List.of("east", "north", "west"),
                new ImageFolder(folder).size(1).exactClasses(true).load().classes());
        Experiment ring = Experiment.ring(3).data(sites("")).model("softmax").metric(new OwnTestScores());
        assertArrayEquals(new int[][] {{2, 2}, {2, 0}, {2, 2}}, ring.labels());
        try (Run run = ring.corruption(new JpegNoise(1, 0.5)).run(0)) {
            assertEquals(5 / 3.0, run.value("ownTestRows"), 1e-9);
        }
    }

    @Test
    void spellingsOfAClassAreMergedSimilarNamesAreRefusedAndOtherClassesStay() throws IOException {
        String same = "Cat=cat no_finding=No-Finding 01=1", similar = "dog=dogs tumor=tumour yes=Y melanoma=melnaoma";
        String different = "cat=dog typical=atypical normal=abnormal stage_ii=stage_iii class1=class2 mouse=house"
                + " A+=A- grade_a=grade_b 1.5=15 -1=1";
        int trial = 0;
        for (String pair : String.join(" ", same, similar, different).split(" ", -1)) {
            List<String> names = List.of(pair.split("=", -1));
            trial++;
            images(3, trial + "/east/" + names.get(0), trial + "/west/" + names.get(1), trial + "/west/other");
            ImageFolder source = sites("" + trial);
            if (similar.contains(pair))
                assertTrue(refusal(source::load).endsWith("exactClasses(true) if they do not"), pair);
            else
                assertEquals(
                        same.contains(pair) ? 2 : 3, source.load().classes().size(), pair);
            assertEquals(3, source.exactClasses(true).load().classes().size(), pair);
        }
        images(2, "n/east/0", "n/east/1", "n/west/benign", "n/west/malignant");
        assertTrue(refusal(sites("n")::load).contains("numbers at east and names at west"));
        images(2, "t/east/a", "t/west/b", "t/west_test/b");
        assertTrue(refusal(sites("t")::load).contains("west_test, which is named like test images"));
    }

    @Test
    void whateverIsLeftOutIsNamed() throws IOException {
        images(2, "east/train/a", "east/train/b", "east/test/a", "east/val/a", "west/train/a", "south");
        for (String other : List.of("README", "east/sites.csv", "west/train/a/1.dcm"))
            Files.writeString(folder.resolve(other), "x");
        Files.createDirectories(folder.resolve("west/train/b"));
        assertEquals(
                List.of(
                        "left out README, east/sites.csv, east/val/, south/, west/train/a/1.dcm, west/train/b/",
                        "there are no test rows of west, so scores by site leave it out"),
                sites("").load().notes());
    }

    @Test
    void aTestFolderHasKnownSitesOrNone() throws IOException {
        images(2, "all/east/a", "all/west/b", "pooled/a", "other/east/a", "other/south/a");
        Dataset pooled = sites("all").test(folder.resolve("pooled")).load();
        assertEquals(List.of(4, 2), List.of(pooled.train().size(), pooled.test().size()));
        assertTrue(pooled.notes().get(0).startsWith("the test images belong to no site"));
        refused(
                "other needs the sites of the training images, east, west, got south; rename that folder, or move it away",
                sites("all").test(folder.resolve("other"))::load);
        assertTrue(refusal(sites("all/east")::load).startsWith("clients(true) needs a folder per site"));
        images(1, "all/test/east/a", "all/test/west/b");
        assertArrayEquals(new int[] {0, 1}, sites("all").load().test().subjects());
    }
}
