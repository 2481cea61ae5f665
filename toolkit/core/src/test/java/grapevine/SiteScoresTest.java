package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.nn.Activation;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.BatchNorm;
import grapevine.algorithms.DiLoCo;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.LocalOnly;
import grapevine.attacks.SignFlip;
import grapevine.core.ClientAlgorithm;
import grapevine.core.ConfidenceInterval;
import grapevine.core.Federation;
import grapevine.data.BySubject;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Iid;
import grapevine.data.Samples;
import grapevine.fixtures.ChartImage;
import grapevine.fixtures.StoredFiles;
import grapevine.graph.Topology;
import grapevine.inference.TrainedModel;
import grapevine.lab.notebook.NameChoices;
import grapevine.lab.sites.SiteTables;
import grapevine.lab.sites.TrainingAlone;
import grapevine.metrics.OwnTestScores;
import grapevine.training.Momentum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** Scores on each site's own test rows, against the predictions of the trained models. */
class SiteScoresTest {
    private static final List<String> SITES = List.of("east", "north", "west");
    private static final Dataset DATA = data(samples(0, 20, 30, 40), samples(1, 7, 300, 12));
    private static final Experiment RING =
            Experiment.ring(3).data(DATA).model("softmax").batch(8).seed(3);

    /** The class is the sign of the first feature, and the opposite in the west. */
    private static Samples samples(long seed, int... rows) {
        int[] sites = IntStream.range(0, rows.length)
                .flatMap(site -> IntStream.range(0, rows[site]).map(k -> site))
                .toArray();
        Random random = new Random(seed);
        float[] features = new float[2 * sites.length];
        for (int k = 0; k < features.length; k++) features[k] = (float) random.nextGaussian();
        int[] labels = new int[sites.length];
        Arrays.setAll(labels, k -> (features[2 * k] > 0) == (sites[k] == 2) ? 0 : 1);
        return new Samples(features, labels).of(sites);
    }

    private static Dataset data(Samples train, Samples test) {
        return new Dataset("sites", List.of(2), List.of("0", "1"), train, test).clients(SITES);
    }

    private static Samples rowsOf(Samples all, int site) {
        return all.at(IntStream.range(0, all.size())
                .filter(k -> all.subjects()[k] == site)
                .toArray());
    }

    private static double[] hits(TrainedModel model, int site) {
        Samples rows = rowsOf(DATA.test(), site);
        List<String> predicted = model.predict(rows).labels();
        return IntStream.range(0, rows.size())
                .mapToDouble(k -> predicted.get(k).equals("" + rows.labels()[k]) ? 1 : 0)
                .toArray();
    }

    private static double accuracy(TrainedModel model, int site) {
        return Arrays.stream(hits(model, site)).average().orElseThrow();
    }

    private static double[] column(Table table, String name) {
        return table.numberColumn(name).asDoubleArray();
    }

    /** Batch normalisation makes the second model run on the engine, with statistics of each client's own. */
    @Test
    void everyModelIsScoredOnEverySite() {
        Experiment normalised = RING.localStatistics().model(SiteScoresTest::normalised);
        for (Experiment experiment : List.of(RING, normalised))
            try (Run run = experiment.metric(new OwnTestScores()).run(3)) {
                Table table = SiteScores.table(run), own = run.measure(new OwnTestScores());
                assertArrayEquals(new double[] {7, 300, 12}, column(table, "test rows"));
                assertArrayEquals(new double[] {7, 300, 12}, column(own, "ownTestRows"));
                for (int site = 0; site < 3; site++) {
                    assertEquals(accuracy(run.model(), site), column(table, "mean model")[site], 1e-12);
                    assertEquals(accuracy(run.model(1), site), column(table, "client 1 (north)")[site], 1e-12);
                    assertEquals(accuracy(run.model(site), site), column(own, "ownAccuracy")[site], 1e-12);
                }
                assertArrayEquals(
                        column(own, "ownLoss"), run.history().last().values().get("ownLoss"));
            }
    }

    private static SequentialBlock normalised() {
        return new SequentialBlock()
                .add(Linear.builder().setUnits(4).build())
                .add(BatchNorm.builder().build())
                .add(Activation::relu)
                .add(Linear.builder().setUnits(2).build());
    }

    @Test
    void aClientWithAllSitesHasTheUsualScores() {
        try (Run run = RING.centralized().metric(new OwnTestScores()).run(2)) {
            assertEquals(run.accuracy(), run.value("ownAccuracy"), 1e-12);
            assertEquals(run.value("loss"), run.value("ownLoss"), 1e-6);
        }
        try (Run run =
                RING.topology(Topology.complete(2)).partition(new BySubject()).run(0)) {
            assertEquals(
                    319,
                    Arrays.stream(column(run.measure(new OwnTestScores()), "ownTestRows"))
                            .sum());
        }
    }

    @Test
    void attackersHaveNoScores() {
        try (Run run = RING.attack(1, new SignFlip()).run(1)) {
            List<String> honest = SiteScores.table(run).columnNames().subList(3, 5);
            double[] rows = honest.stream()
                    .mapToDouble(name -> new int[] {7, 300, 12}[name.charAt(7) - '0'])
                    .toArray();
            assertArrayEquals(rows, column(run.measure(new OwnTestScores()), "ownTestRows"));
            assertTrue(refusal(() -> SiteGains.of(run)).contains("honest clients"));
        }
    }

    @Test
    void theGainIsPairedByTestRow() {
        try (Run run = RING.run(20);
                Run alone = RING.algorithm(new LocalOnly()).run(20)) {
            SiteGains gains = SiteGains.of(run);
            for (int site = 0; site < 3; site++) {
                double[] first = hits(run.model(site), site), second = hits(alone.model(site), site);
                double won = 0, lost = 0, n = first.length;
                for (int k = 0; k < n; k++) {
                    won += Math.max(0, first[k] - second[k]);
                    lost += Math.max(0, second[k] - first[k]);
                }
                double p = (won + 1) / (n + 2), q = (lost + 1) / (n + 2);
                double low = p - q - 1.959964 * Math.sqrt((p + q - (p - q) * (p - q)) / (n + 2));
                assertEquals((won - lost) / n, gains.gain(SITES.get(site)).mean(), 1e-9);
                assertEquals(Math.max(-1, low), column(gains.table(), "low")[site], 1e-9);
                assertEquals(accuracy(alone.model(site), site), column(gains.table(), "alone")[site], 1e-12);
            }
            assertTrue(gains.gain("west").mean() < 0, gains.toString());
            assertArrayEquals(new double[] {7, 300, 12}, column(gains.table(), "test rows"));
            assertEquals(gains.toString(), SiteGains.of(run, alone).toString());
            assertEquals("gain in accuracy over training alone", gains.chart().title());
            assertArrayEquals(column(gains.table(), "gain"), new ChartImage(gains.chart()).markers("y"));
        }
    }

    @Test
    void trainingAloneDiffersOnlyInTheNetwork() {
        Experiment steps = RING.localSteps(3).trainWith(new Momentum(0.5)).differentStarts();
        Experiment server = steps.topology(Topology.federated(3, 1)).algorithm(new FedAvg(0.3));
        assertAlone(steps.algorithm(new LocalOnly(0.3)), server.availability(a -> a.churn(0.3)));
        assertAlone(steps.algorithm(new LocalOnly(0.3)), steps.gossipSgd(0.3).channel(c -> c.delay(1)));
        assertAlone(RING.euclideanAdam().availability(a -> a.split(0, 9, 0).split(0, 9, 1)), RING.euclideanAdam());
        Experiment normalised = RING.model(SiteScoresTest::normalised);
        assertAlone(normalised.localStatistics().algorithm(new LocalOnly()), normalised);
    }

    private static void assertAlone(Experiment expected, Experiment together) {
        try (Run run = together.run(3);
                Run alone = Run.of(TrainingAlone.after(Insides.of(run)));
                Run other = expected.run(3)) {
            for (int i = 0; i < 3; i++)
                assertArrayEquals(other.models()[i], alone.models()[i], 1e-6, together.toString());
            assertEquals(other.value("loss"), alone.value("loss"), 1e-5);
            assertEquals(0, alone.history().last().messages());
        }
    }

    /** Two models that agree on n rows may differ on a share 1 - 0.05^(1/n) of all, which is 0.45 for five rows. */
    @Test
    void aHandfulOfRowsGivesAWideIntervalOfPossibleGains() {
        Experiment few = RING.data(data(DATA.train(), samples(1, 2, 3, 5)));
        try (Run untrained = few.run(0);
                Run trained = few.run(20)) {
            ConfidenceInterval same = SiteGains.of(untrained, untrained).gain("west");
            assertTrue(same.mean() == 0 && same.low() < -0.3 && same.high() > 0.3, same.toString());
            for (String site : SITES) {
                ConfidenceInterval gain = SiteGains.of(trained, untrained).gain(site);
                assertTrue(-1 <= gain.low() && gain.low() + 0.5 < gain.high() && gain.high() <= 1, gain.toString());
            }
        }
    }

    @Test
    void theEndOfAnIntervalIsNotPrintedAsZero() {
        double[] lows = {0.0002, 0.035};
        assertEquals("2.00E-4", SiteTables.ends("low", 2, site -> lows[site]).getString(0));
    }

    @Test
    void aLowerErrorIsAGain() {
        Dataset numbers = Dataset.numeric("numbers", List.of(2), numeric(DATA.train()), numeric(samples(1, 7, 9, 12)))
                .clients(SITES);
        Experiment linear = RING.data(numbers).model("linear");
        try (Run trained = linear.run(30);
                Run untrained = linear.run(0)) {
            double[] after = column(trained.measure(new OwnTestScores()), "ownRmse");
            double[] before = column(untrained.measure(new OwnTestScores()), "ownRmse");
            ConfidenceInterval gain = SiteGains.of(trained, untrained).gain("west");
            assertEquals(before[2] - after[2], gain.mean(), 1e-5);
            assertTrue(0 < gain.low() && gain.low() < gain.mean(), gain.toString());
            assertTrue(
                    Double.isNaN(SiteGains.of(untrained, untrained).gain("west").low()));
        }
    }

    private static Samples numeric(Samples rows) {
        float[] targets = new float[rows.size()];
        for (int k = 0; k < targets.length; k++) targets[k] = 5 + rows.features()[2 * k];
        return Samples.numeric(rows.features(), targets, targets.length).of(rows.subjects());
    }

    @Test
    void tabOffersTheSitesOfGains() throws NoSuchMethodException {
        try (Run run = RING.run(0)) {
            var site = SiteGains.class.getMethod("gain", String.class).getParameters()[0];
            assertEquals(SITES, new NameChoices().apply(SiteGains.of(run, run), site));
        }
    }

    @Test
    void aSiteWithoutTestRowsHasNoScore() {
        try (Run run = RING.data(data(DATA.train(), samples(1, 1, 0, 5))).run(1)) {
            assertTrue(SiteScores.table(run).column("mean model").isMissing(1));
            SiteGains gains = SiteGains.of(run);
            assertArrayEquals(new double[] {1, 0, 5}, column(gains.table(), "test rows"));
            assertTrue(Double.isNaN(gains.gain("north").mean())
                    && Double.isNaN(gains.gain("east").low()));
            assertArrayEquals(new double[] {0, 2}, new ChartImage(gains.chart()).markers("x")); // none for north
            double[] own = column(run.measure(new OwnTestScores()), "ownAccuracy");
            assertArrayEquals(column(gains.table(), "together"), own, 1e-6);
        }
    }

    /** From the file to the scores. The site of three rows gives no fifth, and the others' mean is taken by hand. */
    @Test
    @Tag("slow")
    void aTinySiteIsNamedByEachRunOrSweepAndLeftOutOfRunsSweepsAndCharts(@TempDir Path folder) throws IOException {
        Random random = new Random(0);
        List<String> rows = new ArrayList<>(List.of("site,dose,outcome"));
        for (String site : List.of("east", "north", "tiny", "west"))
            for (int k = 0; k < (site.equals("tiny") ? 3 : 60); k++) {
                double dose = random.nextGaussian();
                rows.add(site + "," + dose + "," + (dose + random.nextGaussian() > 0 ? "ill" : "well"));
            }
        Csv table = new Csv(Files.write(folder.resolve("sites.csv"), rows), "outcome").clients("site");
        String named = "there are no test rows of tiny, so scores by site leave it out";
        String notes = StoredFiles.notes(() -> {
            Experiment four =
                    Experiment.federated(4, 4).data(table).model("softmax").metric(new OwnTestScores());
            try (Run run = four.run(5)) {
                double[] all = column(SiteScores.table(run), "mean model"), others = {all[0], all[1], all[3]};
                double mean = Arrays.stream(others).average().orElseThrow();
                assertEquals(mean, run.value("ownAccuracy"), 1e-6);
                Results swept = Sweep.of(four)
                        .seeds(0)
                        .saveTo(folder.resolve("sweep.json"))
                        .run(5);
                assertEquals(
                        mean,
                        swept.tidy("ownAccuracy").doubleColumn("ownAccuracy").get(0),
                        1e-6);
                assertEquals(
                        Arrays.stream(others).min().orElseThrow(),
                        swept.tidy("ownAccuracy_min")
                                .doubleColumn("ownAccuracy_min")
                                .get(0),
                        1e-6);
                run.save(folder.resolve("four.run"));
                try (Run again = Run.resume(folder.resolve("four.run"))) {
                    assertEquals(mean, again.history().last().mean("ownAccuracy"), 1e-6);
                }
                assertFalse(run.chart("ownAccuracy").json().contains("null"));
            }
        });
        assertEquals(2, notes.lines().filter(line -> line.contains(named)).count(), notes);
    }

    @Test
    void theRunNamesASiteWithoutTestRowsIfNoReaderHas() {
        Experiment measured = RING.data(data(DATA.train(), samples(1, 1, 0, 5))).metric(new OwnTestScores());
        String notes = StoredFiles.notes(() -> measured.run(1).run(1).close());
        assertEquals(
                1,
                notes.lines()
                        .filter(line -> line.contains("no test rows of north"))
                        .count(),
                notes);
    }

    private record ThroughServer() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.sendToServer("model", me.model().weights()));
            all.server(server -> server.model().set(server.inbox("model").weightedMean()));
        }
    }

    @Test
    void gainsOfAnAlgorithmThatCallsItsServerAskForABaseline() {
        try (Run run = RING.topology(Topology.federated(3, 3))
                .algorithm(new ThroughServer())
                .run(1)) {
            refused(
                    "SiteGains.of(run) needs an algorithm that also runs without links, got new SiteScoresTest.ThroughServer(); run your own"
                            + " baseline, such as algorithm(new LocalOnly(0.1)), and call SiteGains.of(run, alone)",
                    () -> SiteGains.of(run));
        }
    }

    @Test
    void whatHasNoSitesOrNoBaselineIsRefused() {
        Experiment measured = RING.metric(new OwnTestScores());
        refused(
                "OwnTestScores() needs data that name their sites, got digits; use new Csv(file, label).clients(column)"
                        + " or new ImageFolder(folder).clients(true), or new PersonalAccuracy() for classes that a partition splits",
                () -> measured.data(new Digits(100, 20, 0)));
        refused(
                "OwnTestScores() needs clients that have whole sites, got east at several clients;"
                        + " use partition(new ByClient()) or partition(new BySubject())",
                () -> measured.partition(new Iid()));
        refused(
                "OwnTestScores() needs test rows that name their sites, got those of sites without; give the test file the"
                        + " column of clients(column), or leave out test(file)",
                () -> measured.data(data(DATA.train(), DATA.test().of())));
        try (Run task = Unchecked.withoutData(RING).consensusOnly().run(1);
                Run diLoCo = RING.topology(Topology.federated(3, 3))
                        .algorithm(new DiLoCo())
                        .run(1);
                Run other = RING.data(data(DATA.train(), samples(2, 5, 5, 5))).run(0)) {
            assertTrue(
                    refusal(() -> SiteGains.of(task)).startsWith("SiteGains.of(run) needs data that name their sites"));
            refused(
                    "SiteGains.of(run) needs an algorithm that also runs without links, got new DiLoCo(); run your own"
                            + " baseline, such as algorithm(new LocalOnly(0.1)), and call SiteGains.of(run, alone)",
                    () -> SiteGains.of(diLoCo));
            refused(
                    "SiteGains.of(run, alone) needs clients that trained alone, got 6 messages; use algorithm(new LocalOnly(0.1))",
                    () -> SiteGains.of(diLoCo, diLoCo));
            assertTrue(refusal(() -> SiteGains.of(diLoCo, other)).contains("the same data"));
        }
    }
}
