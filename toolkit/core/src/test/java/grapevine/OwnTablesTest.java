package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.RandomStreams;
import grapevine.data.BySubject;
import grapevine.data.Csv;
import grapevine.data.Few;
import grapevine.data.Iid;
import grapevine.data.TableSource;
import grapevine.lab.migration.OldReaders;
import grapevine.lab.setup.FromData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** Experiments on tables with clients, test files and numeric targets. */
class OwnTablesTest {
    private static final Csv SITES = csv("by-site").clients("site");

    @TempDir
    Path folder;

    private static Csv csv(String name) {
        return new Csv(Path.of("src/test/resources/tables", name + ".csv"), "label");
    }

    private static double accuracy(Csv csv) {
        try (Run run = Experiment.ring(4)
                .data(csv)
                .model("softmax")
                .euclideanAdam(0.05)
                .run(100)) {
            return run.accuracy();
        }
    }

    private static int[][] labels(Experiment experiment, int clients) {
        return ((FromData) experiment.setup().learning()).labels(clients, false, new RandomStreams(0));
    }

    @Test
    void noiseWithRowNumbersIsNotLearned() {
        assertEquals(0.5, accuracy(csv("index-noise")), 0.2);
        assertTrue(accuracy(OldReaders.plain(csv("index-noise"))) > 0.9);
    }

    @Test
    void aTestFileIsEncodedLikeTheTrainingRows() {
        Csv pair = csv("pair-train").test(csv("pair-test").file());
        assertEquals(
                List.of(61, 40),
                List.of(pair.load().train().size(), pair.load().test().size()));
        assertEquals(1, accuracy(pair));
    }

    @Test
    void eachSiteIsAClientUnlessAPartitionIsChosen() {
        Experiment sites = Experiment.ring(3).data(SITES);
        int[][] bySite = {{4, 4}, {4, 4}, {2, 6}};
        assertArrayEquals(bySite, labels(sites, 3));
        assertArrayEquals(bySite, labels(Experiment.ring(3).data(SITES.load()), 3));
        assertArrayEquals(bySite, labels(Experiment.ring(3).data(new Few(SITES, 24, 1)), 3));
        assertEquals(
                16,
                Arrays.stream(labels(sites.partition(new BySubject()), 2)[0]).sum());
        assertFalse(sites.toString().contains("partition"));
        assertTrue(sites.partition(new Iid()).toString().contains(".clients(\"site\")).partition(new Iid())"));
        assertEquals(Experiment.ring(3).data(csv("clean")), sites.data(csv("clean")));
        assertEquals(
                sites.partition(new Iid()).klAdam(0.5),
                Experiment.ring(3)
                        .partition(new Iid())
                        .learningRate(0.5)
                        .klAdam()
                        .data(SITES));
        assertEquals(
                sites.partition(new Iid()).klAdam(0.1),
                Experiment.ring(3).partition(new Iid()).klAdam(0.1).data(SITES));
        assertEquals(sites.dirichlet(1), Experiment.ring(3).dirichlet(1).data(SITES));
        assertEquals(
                "ByClient() needs the 3 clients that the data name, got 4; use a graph of 3 clients, or partition(new Iid())",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> Experiment.ring(4).data(SITES).run(1))
                        .getMessage());
    }

    @Test
    void theOptionsOfATableArePrintedAndSaved() {
        Experiment experiment = Experiment.ring(3)
                .model("softmax")
                .data(SITES.missing("x")
                        .test(SITES.file())
                        .decimal(".")
                        .dayFirst(false)
                        .header(true)
                        .skipLines(0));
        assertTrue(experiment.toString().contains(".decimal(\".\").dayFirst(false).header(true).skipLines(0)"));
        Path saved = folder.resolve("sites.run");
        try (Run run = experiment.run(2).save(saved);
                Run resumed = Run.resume(saved)) {
            assertEquals(run.experiment(), resumed.experiment());
        }
    }

    @Test
    void aTablesawTableIsReadLikeItsFileAndIsNotPrinted() {
        Table table = Table.read().csv(SITES.file().toFile()).setName("fruit");
        TableSource source = new TableSource(table, "label").clients("site");
        assertEquals(
                SITES.test(SITES.file()).load().checksum(),
                source.test(table).load().checksum());
        table.clear();
        assertEquals(SITES.load().checksum(), source.load().checksum());
        Experiment experiment = Experiment.ring(3).data(source).model("softmax");
        assertTrue(
                experiment.toString().contains("new TableSource(fruit, \"label\", 0).clients(\"site\")"),
                experiment::toString);
        Path saved = folder.resolve("table.run");
        try (Run run = experiment.run(2).save(saved);
                Run resumed = experiment.resume(saved)) {
            assertArrayEquals(run.models(), resumed.models());
        }
    }

    @Test
    void pricesAreLearnedAndScoredInTheirOwnUnit() throws IOException {
        Random random = new Random(0);
        StringBuilder rows = new StringBuilder("area,price\n");
        for (int i = 0; i < 500; i++) {
            double area = 50 + 100 * random.nextDouble();
            rows.append(area)
                    .append(',')
                    .append(Math.round(3000 * area + 10_000 * random.nextGaussian()))
                    .append('\n');
        }
        Csv houses = new Csv(Files.writeString(folder.resolve("houses.csv"), rows), "price");
        try (Run run =
                Experiment.ring(3).data(houses).model("linear").gossipSgd(0.1).run(60)) {
            assertEquals(10_000, run.history().last().mean("rmse"), 2000); // the noise
        }
    }
}
