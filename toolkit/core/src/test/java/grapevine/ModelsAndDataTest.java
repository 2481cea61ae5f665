package grapevine;

import static grapevine.ExperimentTest.SMALL;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Round;
import grapevine.core.measures.MetricTable;
import grapevine.data.ClassesPerClient;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.DirichletSizes;
import grapevine.data.Iid;
import grapevine.data.JpegNoise;
import grapevine.data.Polyps;
import grapevine.data.Samples;
import grapevine.fixtures.PictureRows;
import grapevine.fixtures.TestEngines;
import grapevine.fixtures.TestSize;
import grapevine.graph.DataScaledWeights;
import grapevine.lab.setup.FromData;
import grapevine.tasks.Classification;
import grapevine.tasks.Models;
import grapevine.tasks.Quadratic;
import grapevine.tasks.Segmentation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients can learn: models, data and tasks in any order of calls. */
class ModelsAndDataTest {
    @Test
    void aBlockOfOnesOwnIsAModel() {
        Experiment there = SMALL.engine("PyTorch");
        try (Run own = there.model(() -> Models.mlp(10, 64)).run(2);
                Run named = there.model("mlp(64)").run(2)) {
            assertArrayEquals(named.models(), own.models());
        }
    }

    @Test
    @Tag("slow")
    void bothEnginesLearn() {
        for (String engine : TestEngines.NATIVE)
            try (Run run = Experiment.complete(3)
                    .engine(engine)
                    .data(new Digits(600, 200, 0))
                    .euclideanAdam()
                    .run(60)) {
                assertTrue(run.accuracy() > 0.6, engine + " " + run.accuracy());
            }
    }

    @Test
    void aQuadraticIsATask() {
        Quadratic task = Quadratic.of(new double[][] {{1}, {1}, {2}}, new double[][] {{0}, {1}, {2}});
        try (Run run = Experiment.complete(3).task(task).gossipSgd(0.05).run(400)) {
            // complete graph, equal weights: the mean follows gradient descent on the sum, to 5/4
            assertEquals(1.25, task.optimum()[0]);
            assertEquals(1.25, run.models()[0][0], 0.05);
            assertTrue(run.value("error") < 0.01);
            assertEquals("error", run.history().metrics().iterator().next());
        }
    }

    @Test
    @Tag("slow")
    void dataWithMasksAreSegmentedByAUNet(@TempDir Path folder) {
        Experiment experiment = Experiment.ring(4)
                .data(new Polyps(40, 10, 16, 0))
                .dirichlet(0.1)
                .klAdam()
                .batch(4);
        for (String engine : TestSize.LONG ? TestEngines.NATIVE : List.of("PyTorch"))
            try (Run run = experiment.engine(engine).run(1).save(folder.resolve("run"));
                    Run resumed = Run.resume(folder.resolve("run"));
                    Run named = experiment.engine(engine).model("uNet").run(2)) {
                assertEquals(
                        List.of("dice", "iou", "pixelAccuracy", "loss", "meanModelDice"),
                        run.history().metrics().stream().limit(5).toList());
                assertEquals("dice", MetricTable.mainMetric(run.history().metrics()));
                assertArrayEquals(run.run(1).models(), resumed.run(1).models());
                assertArrayEquals(named.models(), run.models());
                assertEquals(
                        40,
                        Stream.of(experiment.labels())
                                .flatMapToInt(IntStream::of)
                                .sum());
            }
    }

    @Test
    void everyClientShowsSomeOfItsImages() {
        assertEquals(
                "Pictures: client 0, client 1, client 2, client 3",
                SMALL.pictures().toString());
        refused("pictures() needs data with images, got sine", () -> SMALL.data(new grapevine.data.Sine())
                .pictures());
    }

    private static int[] corrupted(Experiment experiment) {
        return ((FromData) experiment.setup().learning())
                .corrupted(4, experiment.setup().streams());
    }

    @Test
    void theImagesOfSomeClientsAreCompressed(@TempDir Path folder) {
        Experiment noisy = SMALL.corruption(new JpegNoise(2, 0.1));
        assertEquals(
                "Experiment.ring(4).data(new Digits(200, 100, 0)).corruption(new JpegNoise(2, 0.1)).gossipSgd().batch(8).evaluateEvery(2)",
                noisy.toString());
        int[] affected = corrupted(noisy);
        assertEquals(2, affected.length);
        assertArrayEquals(affected, corrupted(noisy.klAdam().dirichlet(0.1)));
        try (Run run = noisy.algorithm(new Alone(0.1)).run(2).save(folder.resolve("run"));
                Run alone = SMALL.algorithm(new Alone(0.1)).run(2);
                Run resumed = Run.resume(folder.resolve("run"))) {
            for (int i = 0; i < 4; i++)
                assertEquals(
                        i == affected[0] || i == affected[1],
                        !java.util.Arrays.equals(run.models()[i], alone.models()[i]),
                        "client " + i);
            assertArrayEquals(run.run(2).models(), resumed.run(2).models());
        }
    }

    /** Descends, and hears nobody. */
    record Alone(double learningRate) implements Algorithm<Alone.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            return new State(state.models().sub(round.gradients(state.models()).mul(learningRate)));
        }
    }

    @Test
    void dataThatCannotBeCompressedAreRefusedInAnyOrder() {
        Samples rows = new Samples(new float[8], new int[] {0, 1, 0, 1});
        Dataset table = new Dataset("rows", List.of(2), List.of("a", "b"), rows, rows);
        String message =
                "JpegNoise(clients, quality) needs images of shape (1, height, width) or (3, height, width), got"
                        + " rows of shape [2]; use data(\"digits\") or data(\"cifar-10\")";
        refused(message, () -> SMALL.corruption(new JpegNoise(2, 0.1)).data(table));
        refused(message, () -> SMALL.data(table).corruption(new JpegNoise(2, 0.1)));
        refused(
                "JpegNoise(clients, quality) needs at most the 4 clients of the experiment, got 5",
                () -> SMALL.corruption(new JpegNoise(5, 0.1)));
        refused("corruption(...) needs a value, got null", () -> SMALL.corruption(null));
    }

    @Test
    void aModelAndItsDataMayBeChosenInAnyOrder() {
        Experiment first = Experiment.ring(4).model("uNet(4, 8)").data(new Polyps(40, 10, 16, 0));
        Experiment second = Experiment.ring(4).data(new Polyps(40, 10, 16, 0)).model("uNet(4, 8)");
        assertEquals(first.toString(), second.toString());
        refused(
                "model(\"uNet\") needs data with masks, got digits; use data(\"polyps\"), or for classes"
                        + " model(\"mlp(64)\")",
                () -> SMALL.model("uNet"));
        refused(
                "model(\"uNet\") needs data with masks, got digits; use data(\"polyps\"), or for classes"
                        + " model(\"mlp(64)\")",
                () -> Experiment.ring(4).model("uNet").run(1));
        refused(
                "model(\"softmax\") needs data with classes to tell apart, got the masks of polyps; for masks use"
                        + " model(\"uNet\")",
                () -> Experiment.ring(4).model("softmax").data(new Polyps(40, 10, 16, 0)));
    }

    @Test
    @Tag("long")
    void aUNetFindsWhatTheColorsDoNotTell() {
        // where a logistic regression on the colors reaches less than 0.4; see PolypsTest
        try (Run run = Experiment.complete(2)
                .data(new Polyps(200, 60, 32, 0))
                .engine("PyTorch")
                .euclideanAdam()
                .batch(8)
                .evaluateEvery(60)
                .run(60)) {
            assertTrue(run.value("dice") > 0.5, "Dice " + run.value("dice"));
        }
    }

    @Test
    void aTaskOfTheUserOutlivesTheRunsThatLearnIt() {
        Dataset data = new Digits(200, 100, 0).load();
        List<int[]> shares = List.of(new int[] {0, 1, 2}, new int[] {3, 4, 5});
        try (Classification task = new Classification(data, shares, Models.softmax(10), TestEngines.ANY_NATIVE, 1)) {
            Experiment experiment = Experiment.complete(2).task(task).batch(2);
            double[][] first;
            try (Run run = experiment.run(2)) {
                first = run.models();
            }
            try (Run again = experiment.run(2)) {
                assertArrayEquals(first, again.models());
            }
        }
    }

    @Test
    @Tag("slow")
    void clientsOfOneExampleTrainWithAllOthers() {
        for (int clients : new int[] {8, 16})
            for (Experiment skewed : List.of(
                    Experiment.ring(clients).partition(new Iid()),
                    Experiment.ring(clients).dirichlet(0.1),
                    Experiment.ring(clients).shards(2),
                    Experiment.ring(clients).partition(new ClassesPerClient(2))))
                try (Run run = skewed.imbalance(new DirichletSizes(0.02))
                        .data(new Digits(200, 100, 0))
                        .model("softmax")
                        .batch(8)
                        .mixing(new DataScaledWeights())
                        .klAdam()
                        .run(3)) {
                    assertEquals(1, smallest(run.experiment().labels()), skewed.toString());
                    assertTrue(Double.isFinite(run.value("loss")), skewed.toString());
                }
    }

    private static int smallest(int[][] labels) {
        return Stream.of(labels).mapToInt(row -> IntStream.of(row).sum()).min().orElseThrow();
    }

    @Test
    @Tag("slow")
    void picturesShowWhatTheBestAndTheWorstClientFind() throws IOException {
        Experiment polyps =
                Experiment.star(3).data(new Polyps(12, 6, 16, 0)).batch(2).klAdam();
        try (Run run = polyps.run(1);
                Run classes = SMALL.run(0)) {
            double[] dice = run.history().last().values().get("dice");
            double[] sorted = Arrays.stream(dice).sorted().toArray();
            assertTrue(sorted[2] > sorted[0]);
            int best = 0, worst = 0;
            while (dice[best] < sorted[2]) best++;
            while (dice[worst] > sorted[0]) worst++;
            assertEquals(
                    String.format(
                            Locale.ROOT,
                            "Pictures: image, truth, client %d, Dice %.2f, client %d, Dice %.2f",
                            best,
                            sorted[2],
                            worst,
                            sorted[0]),
                    run.pictures(4).toString());
            Segmentation task = (Segmentation) Insides.of(run).simulation().task();
            Samples test = task.data().test();
            float[] masks = new float[test.masks().length];
            for (int k = 0; k < masks.length; k++) masks[k] = test.masks()[k];
            PictureRows.assertShows(
                    List.of(
                            PictureRows.first(6, test.features(), test.width()),
                            PictureRows.first(6, masks, test.maskWidth()),
                            task.found(run.models()[best], 6),
                            task.found(run.models()[worst], 6)),
                    16,
                    run.pictures(100));
            refused("pictures(images) needs images >= 1, got 0", () -> run.pictures(0));
            String mistakes = classes.pictures(3).toString();
            assertTrue(mistakes.matches("Pictures: client \\d, accuracy 0\\.\\d\\d.*"), mistakes);
        }
    }
}
