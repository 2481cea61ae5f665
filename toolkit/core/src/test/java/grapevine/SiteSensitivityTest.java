package grapevine;

import static grapevine.RecordedSite.CLIP;
import static grapevine.RecordedSite.SIZES;
import static grapevine.RecordedSite.earlierPlanOf;
import static grapevine.RecordedSite.patients;
import static grapevine.RecordedSite.planOf;
import static grapevine.RecordedSite.study;
import static grapevine.RecordedSite.table;
import static grapevine.RecordedSite.with;
import static grapevine.RecordedSite.without;
import static grapevine.RecordedSite.write;
import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.nn.Activation;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.Dropout;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.HeldOut;
import grapevine.data.ImageFolder;
import grapevine.data.Npz;
import grapevine.data.Samples;
import grapevine.data.Source;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.graph.DataScaledWeights;
import grapevine.lab.migration.OldReaders;
import grapevine.lab.peers.PeerSetup;
import grapevine.lab.setup.Given;
import grapevine.privacy.DpSgd;
import grapevine.tasks.Experts;
import grapevine.training.ClassWeights;
import grapevine.training.LocalEpochs;
import grapevine.training.RandomCrop;
import grapevine.training.RandomFlip;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a site's file to its message, one row moves the clipped sum by no more than the accountant assumes. */
class SiteSensitivityTest {
    @TempDir
    Path folder;

    private static final double ROUNDING = 1e-3;
    private static final List<String> ROWS = patients(60, 2);
    private static final List<String> EXTREMES =
            List.of("1e12,1,east,ill", "50,-1e20,west,well", "3e38,3e38,west,ill", "-3e38,3e38,east,well");

    record WithDropout() implements Supplier<SequentialBlock> {
        @Override
        public SequentialBlock get() {
            return new SequentialBlock()
                    .add(Linear.builder().setUnits(8).build())
                    .add(Activation.reluBlock())
                    .add(Dropout.builder().optRate(0.5f).build())
                    .add(Linear.builder().setUnits(2).build());
        }
    }

    private Csv sample() {
        return new Csv(write(folder, patients(60, 1)), "outcome").fillMissing(true);
    }

    private PeerSetup site(PeerSetup plan, List<String> rows, Path test) {
        return plan.atSite(0, SIZES, write(folder, rows), test, null, false, ReaderRules.USUAL);
    }

    private static void assertWithin(double norms, RecordedSite one, PeerSetup other, String what) {
        double moved = one.distance(new RecordedSite(other));
        assertTrue(moved <= norms + ROUNDING, what + " moved the sum by " + moved);
        assertEquals(List.of(), other.notCovered());
    }

    @Test
    void oneRowMovesTheSumByOneNormAndAChangedOneByTwo() {
        PeerSetup plan = planOf(study(sample()), folder);
        RecordedSite all = new RecordedSite(site(plan, ROWS, null));
        for (String row : List.of(
                ROWS.get(7), "44,1.5,north,ill", "44,1.5,EAST,ill", ",2.5,,well", EXTREMES.get(0), EXTREMES.get(2))) {
            assertWithin(1, all, site(plan, with(ROWS, 1, row), null), "adding " + row);
            assertWithin(2, all, site(plan, with(without(ROWS, 30), 30, row), null), "changing to " + row);
        }
        double most = IntStream.of(1, 2, 30, 60)
                .mapToDouble(row -> all.distance(new RecordedSite(site(plan, without(ROWS, row), null))))
                .max()
                .orElseThrow();
        assertEquals(1, most, ROUNDING);
    }

    @Test
    void theSplitByPositionMovesManyRowsAndSaysSo() {
        PeerSetup plan = planOf(study(sample()), folder);
        PeerSetup all = plan.atSite(0, SIZES, write(folder, ROWS), null, null, true, OldReaders.OF_FIRST_SITES);
        PeerSetup fewer =
                plan.atSite(0, SIZES, write(folder, without(ROWS, 1)), null, null, true, OldReaders.OF_FIRST_SITES);
        assertTrue(new RecordedSite(all).distance(new RecordedSite(fewer)) > 2);
        assertTrue(all.notCovered().get(0).startsWith("Epsilon does not cover the choice of the test rows"));
        assertEquals("north.csv: 48 rows to train on, and 12 to test", all.examples());
    }

    /** Release 0.4.0 computed the expected checksums. */
    @Test
    void earlierChecksumsStay() {
        PeerSetup plan = earlierPlanOf(study(sample()), folder),
                open = earlierPlanOf(Experiment.complete(2).data(sample()), folder);
        Path rows = write(folder, ROWS), test = write(folder, patients(20, 3));
        assertEquals(
                "6067daea",
                plan.atSite(0, SIZES, rows, null, null, true, OldReaders.OF_FIRST_SITES)
                        .checksum());
        assertEquals("6067daea", site(open, ROWS, null).checksum());
        assertEquals("5f0bd0da", site(plan, ROWS, test).checksum());
        assertEquals(
                List.of(
                        "Epsilon does not cover the choice of rows that are skipped as units or totals, which depends on"
                                + " their places as in Grapevine 0.4.0; start a new study to have it covered."),
                plan.atSite(0, SIZES, rows, test, null, true, OldReaders.OF_FIRST_SITES)
                        .notCovered());
        assertEquals(
                List.of(),
                open.atSite(0, SIZES, rows, null, null, true, OldReaders.OF_FIRST_SITES)
                        .notCovered());
    }

    @Test
    void aTableOfTwoDistinctRowsIsSplitLikeAnyOther() {
        PeerSetup plan = planOf(study(sample()), folder);
        List<String> rows = table(ROWS.get(0), 400, k -> k % 2 == 0 ? "30,1,east,ill" : "30,1,east,well");
        PeerSetup all = site(plan, rows, null);
        assertEquals(320, Integer.parseInt(all.examples().split(" ", -1)[1]), 35);
        assertWithin(1, new RecordedSite(all), site(plan, without(rows, 1), null), "a copy");
    }

    @Test
    void aTinyTableWithoutATestRowTrainsOnAllRows() {
        PeerSetup plan = planOf(study(sample()), folder);
        assertTrue(IntStream.range(0, 20)
                .mapToObj(seed -> site(plan, patients(5, seed), null).examples())
                .anyMatch("north.csv: 5 rows to train on, and the same to test, since none was held out"::equals));
    }

    @Test
    @Tag("slow")
    void anExtremeRowStopsNoRunAndLeavesTheOthersAlone() {
        Experiment study = study(sample());
        Experiment dropout = study.model(new WithDropout());
        Experiment numbers = study(new Csv(write(folder, patients(60, 1)), "dose"));
        Experiment weighted = study.trainWith(new DpSgd(CLIP, 0), new ClassWeights("ill", 20));
        Path test = write(folder, with(with(patients(20, 3), 1, EXTREMES.get(2)), 1, EXTREMES.get(3)));
        List<String> rows = ROWS.subList(0, 27);
        for (Experiment experiment : List.of(
                weighted,
                dropout,
                numbers,
                study.model(new Experts(3, 4, 2).topK(2).balance(0.1)))) {
            PeerSetup plan = planOf(experiment, folder);
            RecordedSite all = new RecordedSite(site(plan, rows, test));
            for (String row : EXTREMES.subList(1, 4))
                assertWithin(2, all, site(plan, with(without(rows, 1), 1, row), test), experiment + " with " + row);
        }
    }

    @Test
    void aGradientThatOverflowsCountsAsZeroInASimulation() {
        for (float extreme : new float[] {1e25f, 3e38f})
            for (boolean oneByOne : new boolean[] {false, true}) {
                double[] without = sum(oneByOne, 1, 2, -1, 0.5f);
                assertArrayEquals(without, sum(oneByOne, extreme, extreme, 1, 2, -1, 0.5f), 1e-6);
                assertTrue(Arrays.stream(without).anyMatch(number -> Math.abs(number) > 1e-3));
            }
    }

    /** The clipped sum of examples with two features each and the target 3. */
    private static double[] sum(boolean oneByOne, float... features) {
        float[] targets = new float[features.length / 2];
        Arrays.fill(targets, 3);
        Samples examples = Samples.numeric(features, targets, targets.length);
        Experiment study = study(new Given(Dataset.numeric("rows", List.of(2), examples, examples)))
                .centralized();
        if (oneByOne) study = study.model(new Experts(2, 8, 1));
        try (Run start = study.run(0);
                Run run = study.run(1)) {
            double[] before = start.models()[0], after = run.models()[0];
            return IntStream.range(0, after.length)
                    .mapToDouble(k -> (before[k] - after[k]) * targets.length)
                    .toArray();
        }
    }

    @Test
    void ratesEpochsAndWeightsFollowThePlannedSize() {
        PeerSetup plan = planOf(
                study(sample())
                        .batch(10)
                        .trainWith(new DpSgd(CLIP, 1), new LocalEpochs(1))
                        .mixing(new DataScaledWeights()),
                folder);
        double[] ownWeights = IntStream.of(35, 110)
                .mapToDouble(rows -> {
                    RecordedSite site = new RecordedSite(site(plan, patients(rows, 4), null));
                    assertEquals(Collections.nCopies(5, 0.2), site.rates);
                    return site.model[0] / site.message[0];
                })
                .toArray();
        assertEquals(ownWeights[0], ownWeights[1], 1e-6);
    }

    @Test
    void aSiteIsWarnedOfAnUnplannedSizeAndCannotTestOnItsTrainingRows() {
        PeerSetup plan = planOf(study(sample()), folder);
        Path other = write(folder, patients(20, 3));
        assertEquals(List.of(), warningsOf(() -> site(plan, ROWS, other)));
        assertEquals(
                List.of(
                        "The plan expects about 50 training examples here, and there are 101. Check the data; private"
                                + " gradients use the plan's number, so epsilon holds, but this site's steps are larger than planned."),
                warningsOf(() -> site(plan, patients(101, 2), other)));
        for (List<String> test : List.of(ROWS, with(ROWS.subList(0, 10), 1, "44,1.5,east,ill")))
            assertTrue(refusal(() -> site(plan, ROWS, write(folder, test)))
                    .startsWith("a site needs test rows that it does not train on"));
        List<String> few = table(ROWS.get(0), 60, k -> ROWS.get(1 + k % 4));
        assertEquals(List.of(), warningsOf(() -> site(plan, few, write(folder, few.subList(0, 20)))));
    }

    @Test
    void oneImageOfAFolderMovesTheSumByOneNorm() throws IOException {
        ImageFolder all = images("all", 0), fewer = images("fewer", 1);
        PeerSetup plan = planOf(study(all), folder);
        Function<Source, PeerSetup> site =
                source -> plan.atSite(0, SIZES, null, null, source, false, ReaderRules.USUAL);
        assertWithin(1, new RecordedSite(site.apply(all)), site.apply(fewer), "an image");
        assertEquals(
                "all: 60 examples to train on, and 59 to test",
                site.apply(all.test(fewer.folder())).examples());
        assertEquals(
                1,
                plan.atSite(0, SIZES, null, null, all, true, OldReaders.OF_FIRST_SITES)
                        .notCovered()
                        .size());
        assertEquals(1, site.apply(new HeldOut(all, 0.2, 0)).notCovered().size());

        Function<ImageFolder, Npz> arrays = images -> new Npz(Npz.write(
                images.test(all.folder()).load(),
                images.folder().resolveSibling(images.folder().getFileName() + ".npz")));
        PeerSetup numbered = planOf(study(arrays.apply(all).arrays("x_train", "y_train")), folder);
        Function<ImageFolder, PeerSetup> split = images -> numbered.atSite(
                0, SIZES, null, null, arrays.apply(images).arrays("x_train", "y_train"), false, ReaderRules.USUAL);
        assertWithin(1, new RecordedSite(split.apply(all)), split.apply(fewer), "a row of an array");
    }

    @Test
    void augmentationsLeaveTheOtherImagesAlone() throws IOException {
        ImageFolder all = images("all", 0), changed = images("changed", 0);
        paint(changed.folder().resolve("cat/0.png"), 99);
        PeerSetup plan = planOf(study(all).trainWith(new DpSgd(CLIP, 0), new RandomCrop(1), new RandomFlip()), folder);
        RecordedSite before = new RecordedSite(
                plan.atSite(0, SIZES, null, null, all.test(changed.folder()), false, ReaderRules.USUAL));
        assertWithin(
                2,
                before,
                plan.atSite(0, SIZES, null, null, changed.test(all.folder()), false, ReaderRules.USUAL),
                "an image");
    }

    private ImageFolder images(String name, int first) throws IOException {
        for (int k = first; k < 60; k++)
            paint(
                    Files.createDirectories(folder.resolve(name).resolve(k % 2 == 0 ? "cat" : "dog"))
                            .resolve(k + ".png"),
                    k);
        return new ImageFolder(folder.resolve(name)).size(6);
    }

    private static void paint(Path file, long seed) throws IOException {
        BufferedImage image = new BufferedImage(6, 6, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, 6, 6, new Random(seed).ints(36).toArray(), 0, 6);
        ImageIO.write(image, "png", file.toFile());
    }
}
