package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.RandomStreams;
import grapevine.core.measures.MetricTable;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.fixtures.PictureRows;
import grapevine.fixtures.TestEngines;
import grapevine.tasks.Autoencoder;
import grapevine.tasks.Models;
import grapevine.tasks.Vae;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Experiments whose clients learn pictures. */
class VaeRunTest {
    private static final Experiment PAINTERS = Experiment.ring(4)
            .data(new Digits(60, 20, 0))
            .dirichlet(1)
            .model("vae(16, 2)")
            .batch(8)
            .euclideanAdam(0.01);

    @Test
    @Tag("slow")
    void clientsLearnToPaintAndAResumedRunGoesOnBitForBit(@TempDir Path folder) {
        for (String engine : TestEngines.NATIVE)
            try (Run run = PAINTERS.engine(engine).run(20).save(folder.resolve("run"));
                    Run resumed = Run.resume(folder.resolve("run"))) {
                assertEquals(
                        List.of("negativeElbo", "reconstruction", "divergence", "loss", "meanModelNegativeElbo"),
                        run.history().metrics().stream().limit(5).toList());
                assertEquals(
                        "negativeElbo", MetricTable.mainMetric(run.history().metrics()));
                double start = run.history().rows().get(0).mean("negativeElbo"), end = run.value("negativeElbo");
                assertTrue(end < 0.6 * start, start + " to " + end + " on " + engine);
                double loss = run.value("loss");
                assertEquals(loss, resumed.value("loss"));
                assertArrayEquals(run.run(2).models(), resumed.run(2).models(), engine);
            }
    }

    @Test
    void aSweepTakesTheRateOfTheLowestNegativeElbo() {
        assertFalse(MetricTable.of("negativeElbo").highestIsBest().orElseThrow());
        Results results = Sweep.of(PAINTERS)
                .algorithm("Adam", e -> e.euclideanAdam())
                .rates(1e-6, 0.01)
                .seeds(0)
                .run(4);
        assertEquals(0.01, results.rate("Adam"));
    }

    @Test
    void theBestAndTheWorstClientPaint() throws IOException {
        try (Run run = PAINTERS.gossipSgd(1e-3).run(3)) {
            double[] scores = run.history().last().values().get("negativeElbo");
            int best = 0, worst = 0;
            for (int i = 0; i < 4; i++) {
                if (scores[i] < scores[best]) best = i;
                if (scores[i] > scores[worst]) worst = i;
            }
            assertTrue(scores[best] < scores[worst]);
            String both = String.format(
                    Locale.ROOT,
                    "client %d, %.1f nats, client %d, %.1f nats",
                    best,
                    scores[best],
                    worst,
                    scores[worst]);
            assertEquals("Pictures: picture, " + both, run.pictures(4).toString());
            assertEquals("Pictures: " + both, run.samples(5).toString());
            assertArrayEquals(run.samples(5).png(), run.samples(5).png());
            assertEquals(
                    "Pictures: z₂ = 0.97, z₂ = 0.00, z₂ = -0.97",
                    run.latentGrid(3).toString());
            Autoencoder task = (Autoencoder) Insides.of(run).simulation().task();
            Samples test = task.data().test();
            for (int images : new int[] {100, 1}) {
                int shown = Math.min(images, 20);
                PictureRows.assertShows(
                        List.of(
                                PictureRows.first(shown, test.features(), test.width()),
                                task.painted(run.models()[best], shown),
                                task.painted(run.models()[worst], shown)),
                        task.data().shape().get(1),
                        run.pictures(images));
            }
            refused("pictures(images) needs images >= 1, got 0", () -> run.pictures(0));
            refused("samples(images) needs images >= 1, got -1", () -> run.samples(-1));
            refused("latentGrid(images) needs images >= 1, got 0", () -> run.latentGrid(0));
        }
    }

    @Test
    @Tag("slow")
    void whatCannotBePaintedIsRefused() throws IOException {
        try (Run classes = PAINTERS.model("softmax").run(0);
                Run three = PAINTERS.model("vae(4, 3)").run(0)) {
            refused(
                    "samples(images) needs a variational autoencoder, got " + classes.experiment()
                            + "; Experiment.ring(8).model(\"vae\") learns one",
                    () -> classes.samples(1));
            refused(
                    "latentGrid(images) needs a variational autoencoder, got " + classes.experiment()
                            + "; Experiment.ring(8).model(\"vae\") learns one",
                    () -> classes.latentGrid(1));
            refused(
                    "latentGrid(images) needs 2 latent dimensions, got 3; model(\"vae(512, 256, 2)\") has as many, and"
                            + " samples(images) shows any number",
                    () -> three.latentGrid(3));
            Autoencoder task = (Autoencoder) Insides.of(three).simulation().task();
            var random = new RandomStreams(0).of("samples");
            double[][] points = new double[2][3];
            for (double[] point : points) Arrays.setAll(point, c -> random.nextGaussian());
            PictureRows.assertShows(
                    List.of(task.painted(three.models()[0], points)),
                    task.data().shape().get(1),
                    three.samples(2));
        }
        refused(
                "model(\"vae\") needs pictures without masks, got polyps; for masks use model(\"uNet\")",
                () -> Experiment.ring(3).data("polyps").model("vae"));
        refused(
                "model(\"vae\") needs pictures without masks, got polyps; for masks use model(\"uNet\")",
                () -> Experiment.ring(3).model("vae").data("polyps"));
        Samples rows = new Samples(new float[40], new int[] {0, 1, 0, 1});
        Dataset table = new Dataset("table", List.of(10), List.of("a", "b"), rows, rows);
        refused(
                "model(\"vae\") needs images of shape (channels, height, width), got examples of shape [10];"
                        + " for tables use model(\"mlp(64)\")",
                () -> Experiment.ring(3).model("vae").data(table));
    }

    @Test
    void aVaeOfOnesOwnLearnsPicturesToo() {
        List<Integer> shape = List.of(1, 28, 28);
        Experiment own = PAINTERS.model(() -> new Vae(shape, 1, Models.mlp(2, 5), Models.mlp(784, 5)));
        try (Run run = own.run(1)) {
            assertEquals("negativeElbo", MetricTable.mainMetric(run.history().metrics()));
        }
    }
}
