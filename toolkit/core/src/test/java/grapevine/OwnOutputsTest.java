package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.modality.nlp.DefaultVocabulary;
import ai.djl.modality.nlp.embedding.TrainableWordEmbedding;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.core.Linear;
import grapevine.algorithms.Bristle;
import grapevine.algorithms.FedGela;
import grapevine.algorithms.Kafal;
import grapevine.core.Algorithm;
import grapevine.core.Batch;
import grapevine.core.Engines;
import grapevine.core.Task;
import grapevine.core.measures.MetricTable;
import grapevine.data.Dataset;
import grapevine.data.Npz;
import grapevine.data.Polyps;
import grapevine.data.Samples;
import grapevine.data.Target;
import grapevine.fixtures.NpzFiles;
import grapevine.fixtures.StandardError;
import grapevine.inference.Predictions;
import grapevine.inference.TrainedModel;
import grapevine.lab.store.Parcel;
import grapevine.metrics.ClassificationScores;
import grapevine.metrics.PersonalAccuracy;
import grapevine.metrics.TrainingLoss;
import grapevine.tasks.Models;
import grapevine.tasks.TokenClassification;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs with one logit, several labels, tokens and masks. The module pretrained compares their numbers with PyTorch. */
class OwnOutputsTest {
    private static final double[] X = new Random(0).doubles(3000, -1, 1).toArray();
    private static final int[] TOKENS = new Random(0).ints(3000, 0, 4).toArray();

    @TempDir
    Path folder;

    private static Experiment on(Npz data) {
        return Experiment.ring(3).data(data).batch(16).gossipSgd(2);
    }

    private Npz signs() {
        return new NpzFiles(folder)
                .write(100, List.of(2), k -> X[k], List.of(1), k -> X[2 * k] > 0 ? 1 : 0, "no", "yes");
    }

    /** Label k is rare, and there if feature k is large. */
    private Npz symptoms() {
        return new NpzFiles(folder)
                .write(200, List.of(3), k -> X[k], List.of(3), k -> X[k] > 0.6 ? 1 : 0, "cough", "fever", "rash");
    }

    /** Each token's class is the next number, and the first rows are all padding. */
    private Npz successors(int rows) {
        return new NpzFiles(folder)
                .write(
                        rows,
                        List.of(6),
                        k -> TOKENS[k],
                        List.of(6),
                        k -> k < 18 || k % 6 > k / 6 % 6 ? -100 : (TOKENS[k] + 1) % 4);
    }

    @Test
    void dataThatAreSentToAnotherProcessKeepTheirKindOfLabels() {
        for (var data : List.of(symptoms().load(), successors(40).load())) {
            var sent = (Dataset) Parcel.unpack(Parcel.pack(data))[0];
            assertEquals(data.metadata().labelSpace(), sent.metadata().labelSpace());
            assertFalse(sent.numeric());
        }
    }

    private static Block linear(int outputs) {
        return Linear.builder().setUnits(outputs).build();
    }

    private static Block words() {
        return TrainableWordEmbedding.builder()
                .setVocabulary(new DefaultVocabulary(List.of("a", "b", "c", "d")))
                .setEmbeddingSize(5)
                .optUseDefault(false)
                .build();
    }

    private TrainedModel savedAndLoaded(Run run, Supplier<Block> block) {
        Path file = run.model().save(folder.resolve("model.safetensors"));
        return block == null ? TrainedModel.load(file) : TrainedModel.load(file, block);
    }

    @Test
    void oneLogitServesEveryMetricAndPrediction() {
        Supplier<Block> block = () -> Models.affine(1);
        Experiment experiment = on(signs())
                .model(block)
                .metric(new ClassificationScores())
                .metric(new PersonalAccuracy())
                .metric(new TrainingLoss());
        try (Run run = experiment.run(15)) {
            for (String metric : List.of("accuracy", "auc", "f1", "personalAccuracy"))
                assertTrue(run.value(metric) > 0.85, metric + " " + run.value(metric));
            assertEquals(run.value("meanModelAccuracy"), run.scores().accuracy(), 1e-6);
            TrainedModel model = savedAndLoaded(run, block);
            float[] w = model.weights().get("1.weight");
            double z = w[0] * 0.3 + model.weights().get("1.bias")[0], p = 1 / (1 + Math.exp(-z));
            Predictions said = model.predict(new double[] {0.3, 0}, new double[] {-0.9, 0});
            assertEquals(List.of("yes", "no"), said.labels());
            assertArrayEquals(new float[] {(float) z}, said.outputs()[0], 1e-6f);
            assertArrayEquals(new double[] {1 - p, p}, said.probabilities()[0], 1e-6);
            assertEquals(p * (1 - p) * w[0], model.gradient(new double[] {0.3, 0}, 0, 1)[0], 1e-6);
            try (Run again =
                    experiment.startFrom(folder.resolve("model.safetensors")).run(0)) {
                assertEquals(run.value("meanModelLoss"), again.value("loss"), 1e-6);
            }
        }
    }

    @Test
    void aFinalSigmoidIsRefusedWhereTheSignDecides() {
        String message = "model(() -> block) needs to give logits, got a model that ends in a sigmoid, so that every"
                + " output would count as yes; leave that layer out";
        refused(message, () -> on(signs())
                .model(() -> new SequentialBlock().add(linear(1)).add(Activation.sigmoidBlock())));
        refused(message, () -> on(symptoms())
                .model(() -> new SequentialBlock().add(linear(3)).add(Activation.sigmoidBlock())));
        refused(
                message.replace("output would count as yes", "pixel would count as found"),
                () -> Experiment.complete(2).data(new Polyps(8, 4, 16, 0)).model(() -> new SequentialBlock()
                        .add(Conv2d.builder()
                                .setKernelShape(new Shape(1, 1))
                                .setFilters(1)
                                .build())
                        .add(Activation.sigmoidBlock())));
    }

    @Test
    void algorithmsThatNeedAnOutputPerClassRefuseOneLogit() {
        for (Algorithm<?> algorithm : List.of(new Kafal(), new FedGela(), new Bristle())) {
            String name = algorithm.getClass().getSimpleName();
            Experiment experiment = (name.equals("Bristle") ? Experiment.complete(3) : Experiment.federated(3, 3))
                    .data(signs())
                    .algorithm(algorithm);
            refused(
                    name
                            + " needs a last layer with an output for each class, got one output; for two classes, give it two",
                    () -> experiment.model(() -> Models.mlp(1, 4)).run(1));
            experiment.model(() -> Models.mlp(2, 4)).run(1).close();
        }
    }

    @Test
    void aNamedModelLearnsSeveralLabelsAndResumes() {
        Experiment experiment = on(symptoms()).model("linear").dirichlet(1);
        try (Run run = experiment.run(40);
                Run resumed = Run.resume(saved(run))) {
            assertEquals("macroAuc", MetricTable.mainMetric(run.history().metrics()));
            assertTrue(run.value("macroAuc") > 0.95 && run.value("microF1") > 0.6, run.toString());
            assertEquals(run.run(1).value("loss"), resumed.run(1).value("loss"));
            Predictions said = savedAndLoaded(run, null).predict(new double[] {2, -1, 2}, new double[] {-1, -1, -1});
            assertEquals(List.of(List.of("cough", "rash"), List.of()), said.labelLists());
            assertEquals(
                    List.of("prediction", "p(cough)", "p(fever)", "p(rash)"),
                    said.table().columnNames());
            assertEquals("cough, rash", said.table().getString(0, 0));
            assertTrue(refusal(said::labels).endsWith("got one for 3 labels; call labelLists() or probabilities()"));
        }
        assertTrue(refusal(() -> experiment.model("softmax")).endsWith("use model(\"linear\")"));
    }

    private Path saved(Run run) {
        Path file = folder.resolve("saved.run");
        run.save(file);
        return file;
    }

    @Test
    void predictingNoLabelDoesNotLookGood() {
        Supplier<Block> none = () ->
                new SequentialBlock().add(linear(3)).addSingleton(z -> z.mul(0).sub(3));
        try (Run run = on(symptoms()).model(none).run(0)) {
            assertEquals(
                    List.of(0.5, 0.0, 0.0), List.of(run.value("macroAuc"), run.value("macroF1"), run.value("microF1")));
            assertFalse(run.history().metrics().contains("accuracy"));
            String warnings = StandardError.warningsOf(() -> run.run(20)).toString();
            assertTrue(warnings.contains("its macroAuc is 0.500, and any constant answer gives 0.500"), warnings);
        }
    }

    @Test
    void djlsWordEmbeddingLearnsAClassPerToken() {
        Supplier<Block> block = OwnOutputsTest::words;
        try (Run run = on(successors(40)).model(block).run(15)) {
            assertEquals(1, run.accuracy());
            assertEquals(Math.exp(run.value("meanModelLoss")), run.value("meanModelPerplexity"), 1e-5);
            Predictions said = savedAndLoaded(run, block).predict(new double[] {0, 1, 2, 3, 0, 0});
            assertEquals(List.of(List.of("1", "2", "3", "0", "1", "1")), said.labelLists());
            assertEquals(1, Arrays.stream(said.probabilities()[0], 5, 10).sum(), 1e-9);
            assertEquals("1 2 3 0 1 1", said.table().getString(0, 0));
            refused("TrainableWordEmbedding needs whole numbers in 0 .. 3 as features, got 4.0", () -> run.model()
                    .predict(new double[] {0, 1, 2, 3, 4, 0}));
        }
    }

    @Test
    void theScoresOfTokensAreMeansOverAllBatchesWithoutPadding() {
        Npz data = new NpzFiles(folder)
                .write(300, List.of(6), k -> TOKENS[k], List.of(6), k -> k < 1500 && k % 6 > 0 ? -100 : k % 4)
                .arrays("x", "y", "x", "y");
        try (Run run = on(data).model(() -> Models.embedding(4, 4)).run(0)) {
            Samples test = data.load().test();
            double[][] p = run.model().predict(test).probabilities();
            double loss = IntStream.range(0, 1800)
                    .filter(k -> test.targets()[k] >= 0)
                    .mapToDouble(k -> -Math.log(p[k / 6][k % 6 * 4 + (int) test.targets()[k]]))
                    .average()
                    .orElseThrow();
            assertEquals(loss, run.value("loss"), 1e-5);
        }
    }

    @Test
    void aBatchOfOnlyPaddingChangesNothing() {
        Dataset data = successors(20).arrays("x", "y", "x", "y").load();
        List<int[]> padded = List.of(new int[] {0, 1, 2});
        try (NDManager manager = Engines.manager("PyTorch");
                Task task = new TokenClassification(data, padded, Models.embedding(4, 4), "PyTorch", 0)) {
            Batch batch = new Batch(new int[1], padded.toArray(int[][]::new), new long[1]);
            assertArrayEquals(
                    new float[16],
                    task.gradients(task.start(manager, new Random(0)), batch).toFloatArray(),
                    1e-9f);
        }
    }

    @Test
    void theAdviceAboutTokensCanBeFollowed() {
        refused(
                "data(source) needs a model of your own for a class per token, got model(\"mlp(64)\") for own.npz; use"
                        + " model(() -> block) or model(new Exported(file)) with logits of the shape (batch, 6, 4)",
                () -> on(successors(20)));
        Npz tags = new NpzFiles(folder).write(20, List.of(6), k -> TOKENS[k], List.of(6), k -> TOKENS[k] % 2);
        assertTrue(refusal(() -> on(tags).model(() -> Models.embedding(4, 2))).endsWith("call target(Target.CLASSES)"));
        for (int logits = 1; logits <= 2; logits++) {
            int each = logits;
            try (Run run = on(tags.target(Target.CLASSES))
                    .model(() -> Models.embedding(4, each))
                    .run(20)) {
                assertEquals(1, run.accuracy());
                assertEquals(
                        List.of("0", "1", "0", "1", "0", "0"),
                        run.model()
                                .predict(new double[] {0, 1, 2, 3, 0, 0})
                                .labelLists()
                                .get(0));
            }
        }
        on(tags.target(Target.NUMBER))
                .model(() -> Models.embedding(4, 1))
                .run(1)
                .close();
    }

    @Test
    void anEnginesErrorInALayerIsExplained() {
        String message = refusal(() -> on(successors(20))
                .model(() -> new SequentialBlock().add(Blocks.identityBlock()).add(words())));
        assertTrue(message.startsWith("model(() -> block) needs layers that take examples of the shape (6)"), message);
        assertTrue(message.endsWith("; Models.embedding(size, dimensions) takes floats"), message);
    }

    @Test
    void theUNetTrainsOnMasksFromArrays() {
        Npz data = new NpzFiles(folder)
                .write(20, List.of(8, 8), k -> X[k] > 0 ? 1 : 0, List.of(8, 8), k -> X[k] > 0 ? 255 : 0);
        try (Run run = on(data).model("uNet(2)").batch(4).gossipSgd(0.5).run(15)) {
            assertTrue(run.value("dice") > 0.8, run.toString());
            assertEquals(64, savedAndLoaded(run, null).predict(data.file()).probabilities()[0].length);
        }
    }
}
