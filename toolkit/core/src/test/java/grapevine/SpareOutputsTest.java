package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.LocalOnly;
import grapevine.attacks.LabelFlip;
import grapevine.data.Csv;
import grapevine.data.Leaf;
import grapevine.data.LibSvm;
import grapevine.data.Npz;
import grapevine.data.Shift;
import grapevine.data.Source;
import grapevine.data.Target;
import grapevine.fixtures.NpzFiles;
import grapevine.fixtures.StandardError;
import grapevine.inference.TrainedModel;
import grapevine.metrics.Average;
import grapevine.metrics.ClassificationScores;
import grapevine.tasks.Architectures;
import grapevine.tasks.Models;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpareOutputsTest {
    private static final List<String> SIX = List.of("0", "1", "2", "3", "4", "5");
    private static final int[] LABELS = {1, 3, 4};

    @TempDir
    Path folder;

    record ThreeBecomesFive() implements Shift {
        @Override
        public int label(Example example) {
            return example.label() == 3 ? 5 : example.label();
        }
    }

    /** The classes take turns, and of three features, that of the class is about 1. */
    private Npz npz(int[] labels, String... names) {
        return new NpzFiles(folder)
                .write(
                        60,
                        List.of(3),
                        k -> (k / 3 % 3 == k % 3 ? 1 : 0) + k * 1e-4,
                        List.of(),
                        k -> labels[k % labels.length],
                        names);
    }

    private Source source(String format) throws IOException {
        List<double[]> x = IntStream.range(0, 60)
                .mapToObj(i -> IntStream.range(0, 3)
                        .mapToDouble(k -> (i % 3 == k ? 1 : 0) + i * 1e-4)
                        .toArray())
                .toList();
        List<Integer> y = IntStream.range(0, 60).mapToObj(i -> LABELS[i % 3]).toList();
        UnaryOperator<String> lines = line -> String.join(
                "\n",
                IntStream.range(0, 60)
                        .mapToObj(i -> line.formatted(y.get(i), x.get(i)[0], x.get(i)[1], x.get(i)[2]))
                        .toList());
        String user = "{'x': " + Arrays.deepToString(x.toArray()) + ", 'y': " + y + "}";
        String leaf = "{'users': ['a', 'b'], 'user_data': {'a': " + user + ", 'b': " + user + "}}";
        Path file = folder.resolve("own." + format);
        return switch (format) {
            case "csv" -> new Csv(Files.writeString(file, "y,a,b,c\n" + lines.apply("%s,%s,%s,%s")), "y");
            case "svm" -> new LibSvm(Files.writeString(file, lines.apply("%s 1:%s 2:%s 3:%s")));
            case "json" -> new Leaf(Files.writeString(file, leaf.replace('\'', '"')));
            default -> npz(LABELS);
        };
    }

    private static Experiment on(Source data, int outputs) {
        return Experiment.complete(2)
                .data(data)
                .model(() -> Models.softmax(outputs))
                .learningRate(1);
    }

    private static List<String> classes(Source data, int outputs) {
        try (Run run = on(data, outputs).run(1)) {
            return run.model().classes();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"npz", "csv", "svm", "json"})
    void labelKIsOutputK(String format) throws IOException {
        try (Run run = on(source(format), 6)
                .validation(0.2)
                .metric(new ClassificationScores())
                .run(30)) {
            var model = TrainedModel.load(run.model().save(folder.resolve("m.safetensors")), () -> Models.softmax(6));
            var predicted = model.predict(new double[] {0, 1, 0});
            assertEquals(SIX, model.classes());
            assertEquals(List.of("3"), predicted.labels());
            assertTrue(predicted.probabilities()[0][3] > 0.5);
            for (String score : List.of("accuracy", "validationAccuracy", "balancedAccuracy", "f1", "auc"))
                assertEquals(1, run.value(score), 1e-9, score);
            assertEquals(0, run.scores().of("2").support());
            assertEquals(1, run.scores().of("4").recall());
            assertEquals(1, run.scores().average(Average.MACRO).auc(), 1e-9);
        }
    }

    @Test
    void aRunEqualsThatOnDataThatNameAllClasses() {
        Experiment spare = on(npz(LABELS), 6), named = on(npz(LABELS, SIX.toArray(String[]::new)), 6);
        UnaryOperator<Experiment> shifted = e -> e.shift(new ThreeBecomesFive()).validation(0.2);
        for (var change : List.<UnaryOperator<Experiment>>of(e -> e, shifted, e -> e.attack(1, new LabelFlip())))
            try (Run run = change.apply(spare).run(3);
                    Run expected = change.apply(named).run(3)) {
                assertArrayEquals(expected.models(), run.models());
                assertEquals(expected.value("loss"), run.value("loss"));
            }
        assertArrayEquals(shifted.apply(named).labels(), shifted.apply(spare).labels());
        assertDoesNotThrow(shifted.apply(spare)::labelsChart);
    }

    @Test
    void savedRunsWeightsAndSweepsGoOn() {
        Experiment spare = on(npz(LABELS), 6).dirichlet(1);
        spare.run(2).save(folder.resolve("run")).close();
        try (Run whole = spare.run(4);
                Run resumed = spare.resume(folder.resolve("run")).run(2);
                Run started = spare.startFrom(whole.model().save(folder.resolve("m.safetensors")))
                        .run(0)) {
            assertArrayEquals(whole.models(), resumed.models());
            assertEquals(whole.value("meanModelLoss"), started.value("loss"), 1e-6);
            Sweep sweep = Sweep.of(spare)
                    .algorithm("spare", e -> e)
                    .algorithm("exact", e -> e.model("softmax"))
                    .seeds(0);
            assertEquals(whole.value("loss"), sweep.run(4).mean("spare", "loss"), 1e-6);
        }
    }

    @Test
    void clientsWithTheirOwnArchitecturesHaveTheSameClasses() {
        var mixed = new Architectures(List.of(() -> Models.softmax(6), () -> Models.mlp(6, 4)));
        try (Run run =
                on(npz(LABELS), 6).model(mixed).algorithm(new LocalOnly()).run(1)) {
            assertEquals(SIX, run.model(1).classes());
        }
    }

    @Test
    void namedClassesKeepTheirPositionsWithoutAWarning() {
        Npz letters = npz(new int[] {0, 1, 2}, "3", "a", "b");
        assertEquals(List.of("3", "a", "b", "output 3", "output 4"), classes(letters, 5));
        assertEquals(List.of(), StandardError.warningsOf(() -> classes(letters, 5)));
    }

    @Test
    void aLabelWithoutAnOutputIsRefusedWithRemediesThatWork() {
        Npz gaps = npz(LABELS), signed = npz(new int[] {-1, 0, 1});
        refused(
                "model(() -> block) needs an output for the label 4, got the outputs 0 .. 3; give it exactly 3 outputs,"
                        + " one per class, or at least 5",
                () -> on(gaps, 4));
        assertTrue(refusal(() -> on(gaps, 2)).endsWith("; end it in a dense layer with 3 outputs"));
        assertEquals(List.of("1", "3", "4"), classes(gaps, 3));
        assertEquals(SIX.subList(0, 5), classes(gaps, 5));
        refused(
                "model(() -> block) needs an output for the label -1, got the outputs 0 .. 3; give it exactly 3 outputs,"
                        + " one per class",
                () -> on(signed, 4));
        assertEquals(List.of("-1", "0", "1"), classes(signed, 3));
    }

    @Test
    void labelsThatLookLikeMeasurementsAreRefusedWithRemediesThatWork() {
        Npz sparse = npz(IntStream.range(0, 25).map(k -> 2 * k).toArray());
        assertTrue(refusal(() -> on(sparse, 62)).contains("with 1 output, or call target(Target.CLASSES)"));
        assertEquals(List.of(), classes(sparse, 1));
        assertEquals(48, classes(sparse.target(Target.CLASSES), 62).indexOf("48"));
    }
}
