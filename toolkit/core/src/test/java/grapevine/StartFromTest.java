package grapevine;

import static grapevine.TrainedModelTest.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.SequentialBlock;
import grapevine.channel.TopK;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.data.Showers;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.data.Target;
import grapevine.data.labels.LabelSpace;
import grapevine.data.tables.Metadata;
import grapevine.lab.code.Text;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.RunResult;
import grapevine.lab.trials.Job;
import grapevine.tasks.Models;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Experiments that start from saved weights. */
class StartFromTest {
    private static final Showers DATA = new Showers(80, 20, 0);
    private static final Experiment RING = Experiment.ring(4).data(DATA);

    @TempDir
    Path folder;

    private Path file;
    private double[] saved;

    @BeforeEach
    void train() {
        try (Run run = RING.model("mlp(3)").run(3)) {
            file = run.model(1).save(folder.resolve("start.safetensors"));
            saved = run.models()[1];
        }
    }

    @Test
    void allClientsStartAtTheSavedModel() {
        assertArrayEquals(
                new double[][] {saved, saved, saved, saved},
                RING.startFrom(file).seed(5).run(0).models());
        assertArrayEquals(
                new double[][] {saved},
                RING.startFrom(file).centralized().run(0).models());
    }

    @Test
    void theExperimentPrintsAsItsCall() {
        assertEquals(
                "Experiment.ring(4).startFrom(" + Text.of(file) + ").gossipSgd()",
                Experiment.ring(4).startFrom(file).toString());
    }

    @Test
    void runsResumeBitForBitWithoutTheWeights() throws IOException {
        Experiment plain = RING.startFrom(file);
        byte[] bytes = Files.readAllBytes(file);
        for (Experiment experiment : List.of(
                plain.klAdam(),
                plain.asynchronous(),
                plain.channel(c -> c.delay(3)),
                plain.channel(c -> c.compress(new TopK(0.5)))))
            for (int rounds : List.of(0, 2)) {
                Files.write(file, bytes);
                Path checkpoint = folder.resolve("saved.run");
                Run whole = experiment.run(rounds).save(checkpoint).run(4);
                Files.delete(file);
                Run resumed = Run.resume(checkpoint).run(4);
                assertEquals(experiment, resumed.experiment());
                assertArrayEquals(whole.models(), resumed.models());
                assertArrayEquals(
                        whole.models(), experiment.resume(checkpoint).run(4).models());
            }
    }

    @Test
    void picturesRepeatTheRunAndNameNoFolder() throws IOException {
        Run run = RING.startFrom(file).run(2);
        Path picture = run.chart().save(folder.resolve("run.svg"));
        assertFalse(Files.readString(picture).contains(folder.getFileName().toString()));
        assertArrayEquals(run.models(), Run.from(picture).models());
    }

    @Test
    void jobsCarryTheStart() {
        Experiment experiment = RING.startFrom(file);
        var answer =
                RunResult.parse(Cluster.answer(Insides.bytes(new Job("", experiment.setup(), "", 1, Job.UNLIMITED))));
        assertEquals(experiment.run(1).value("loss"), answer.history().last().mean("loss"));
    }

    @Test
    void otherWeightsInTheSameFileAreAnotherExperiment() {
        Experiment before = RING.startFrom(file);
        before.run(1).model().save(file);
        assertNotEquals(
                RunIdentity.key(before.setup(), "", "").name(),
                RunIdentity.key(RING.startFrom(file).setup(), "", "").name());
        assertReason("it has changed since it was chosen; call startFrom(weights) again", before);
    }

    @Test
    void weightsThatDoNotFitAreRefused() {
        Experiment start = RING.startFrom(file);
        assertEquals(
                "startFrom(weights) needs weights for mlp(4) on these data, got " + file
                        + ": 1.weight has the shape (3, 10) instead of (4, 10)",
                refusal(() -> start.model("mlp(4)").run(0)));
        assertReason("missing weights [5.weight, 5.bias], unexpected weights []", start.model("mlp(3, 2)"));
        assertReason("got differentStarts(); leave out one of the two", start.differentStarts());
    }

    @Test
    void onAnotherTableTheStartPredictsAsTheSavedModel() throws IOException {
        Csv first = table("first", "x,soil,y\n1.5,clay,10\n2,sand,30\n7,peat,20\n4,clay,70\n");
        Csv second = table("second", "soil,y,x\nsand,200,9\nloam,100,3.5\nclay,150,20\nsand,400,1\n");
        for (String name : List.of("linear", "mlp(8, 8)"))
            for (Source before : List.of(first, new Standardised(first))) {
                var model = RING.data(before).model(name).gossipSgd(0.01).run(2).model();
                var start = RING.data(new Standardised(second))
                        .startFrom(model.save(file))
                        .run(0)
                        .model();
                assertArrayEquals(
                        model.predict(second.file()).values(),
                        start.predict(second.file()).values(),
                        1e-3);
                var same = RING.data(before).startFrom(file).run(0).model(0).weights();
                model.weights().forEach((part, values) -> assertArrayEquals(values, same.get(part)));
            }
        Csv grams = table("grams", "x,soil,y\n1500 g,clay,10\n2000 g,sand,30\n7000 g,peat,20\n4000 g,clay,70\n");
        assertReason("the data lack x as number", RING.data(grams).startFrom(file));
    }

    @Test
    void aTargetIsJoinedByItsNameAndUnit() throws IOException {
        String rows = "1.5,10 kg\n2,30 kg\n7,20 kg\n4,70 kg\n";
        RING.data(table("kg", "x,y\n" + rows)).model("linear").run(2).model().save(file);
        assertReason(
                "it predicts y in kg, and the data have it in lb",
                RING.data(table("lb", "x,y\n" + rows.replace("kg", "lb"))).startFrom(file));
        Path other = Files.writeString(folder.resolve("z.csv"), "x,z\n" + rows);
        assertReason(
                "give them the same names, or leave startFrom out",
                RING.data(new Csv(other, "z").target(Target.NUMBER).test(other)).startFrom(file));
    }

    @Test
    void aClassKeepsItsOutputWhateverTheOtherClassesAre() {
        SplittableRandom random = new SplittableRandom(0);
        List<String> known = List.of("ant", "bee", "cat", "dog");
        float[] pixels = new float[8 * 256];
        for (int k = 0; k < pixels.length; k++) pixels[k] = random.nextFloat();
        Samples images = new Samples(pixels, new int[] {0, 1, 0, 1, 0, 1, 0, 1});
        Function<List<String>, Experiment> on =
                classes -> RING.data(new Dataset("own", List.of(1, 16, 16), classes, images, images));
        for (String name : List.of("softmax", "mlp(3)", "leNet", "own")) {
            Experiment first = name.equals("own")
                    ? on.apply(known).model(() -> Models.mlp(4, 3))
                    : on.apply(known).model(name);
            float[][] before = first.run(1).model().predict(images).outputs();
            first.run(1).model().save(file);
            List<String> classes = new ArrayList<>(List.of("Bee", "cat", "dog", "eel"));
            if (!name.equals("own")) classes.add("fox");
            Collections.shuffle(classes, new Random(random.nextLong()));
            Experiment second =
                    name.equals("own") ? on.apply(classes).model(() -> Models.mlp(4, 3)) : on.apply(classes);
            float[][] after =
                    second.startFrom(file).run(0).model().predict(images).outputs();
            for (int i = 0; i < 8; i++)
                for (int c = 0; c < classes.size(); c++) {
                    int old = known.indexOf(classes.get(c).toLowerCase(Locale.ROOT));
                    float mean = (before[i][0] + before[i][1] + before[i][2] + before[i][3]) / 4;
                    assertEquals(old < 0 ? mean : before[i][old], after[i][c], 1e-4, name);
                }
        }
    }

    @Test
    void labelsAreJoinedByNameAndANewOneIsUndecided() {
        Samples rows = Samples.numeric(new float[] {1, 2, 3, 4}, new float[] {1, 0, 0, 1, 1, 1, 0, 0}, 4);
        Function<List<String>, Experiment> on = names -> RING.data(new Dataset(
                "own",
                List.of(1),
                List.of("a", "b"),
                rows,
                rows,
                Metadata.NONE.with(Metadata::labelSpace).to(new LabelSpace(LabelSpace.Kind.MULTI_LABEL, names))));
        var model = on.apply(List.of("red", "round")).model("linear").run(2).model();
        var start = on.apply(List.of("round", "soft"))
                .startFrom(model.save(file))
                .run(0)
                .model();
        assertArrayEquals(
                new float[] {model.predict(rows).outputs()[0][1], 0},
                start.predict(rows).outputs()[0],
                1e-6f);
    }

    @Test
    void standardisedFeaturesAreAbsorbedOrMustBeStandardisedAgain() {
        var model = RING.model("mlp(3)").run(2).model();
        var start = RING.data(new Standardised(DATA))
                .startFrom(model.save(file))
                .run(0)
                .model();
        double[] example = new double[10];
        assertArrayEquals(
                model.predict(example).probabilities()[0],
                start.predict(example).probabilities()[0],
                1e-4);
        Source digits = new Digits(8, 4, 0);
        RING.data(digits).model("leNet").run(0).model().save(file);
        assertReason(
                "leave Standardised(...) out",
                RING.data(new Standardised(digits)).startFrom(file));
    }

    @Test
    void anOwnBlockFollowsItsColumnsIfItBeginsWithADenseLayer() throws IOException {
        Csv ab = table("ab", "a,b,y\n1.5,2,1\n2,1.5,5\n3,3,2\n1,0,9\n"),
                ba = table("ba", "b,a,y\n15,2,10\n2,1.5,5\n3,7,2\n1,0,9\n");
        Experiment dense = RING.model(() -> Models.affine(1)),
                bent =
                        RING.model(() ->
                                new SequentialBlock().add(Activation::tanh).add(Models.affine(1)));
        var model = dense.data(ab).run(1).model();
        assertArrayEquals(
                model.predict(ab.file()).values(),
                dense.data(ba)
                        .startFrom(model.save(file))
                        .run(0)
                        .model()
                        .predict(ab.file())
                        .values(),
                1e-4);
        bent.data(ab).run(1).model().save(file);
        assertReason("give the table the features a, b", bent.data(ba).startFrom(file));
    }

    @Test
    void aFrozenLayerKeepsTheWeightsOfTheFile() throws IOException {
        Experiment frozen = RING.model(() -> {
            Block first = Models.affine(2);
            first.freezeParameters(true);
            return new SequentialBlock().add(first).add(Models.affine(1));
        });
        var model = frozen.data(table("small", "a,y\n1.5,1\n2,5\n3,2\n1,9\n"))
                .run(1)
                .model();
        var start = frozen.data(table("large", "a,y\n4.5,1\n2,5\n7,2\n1,9\n"))
                .startFrom(model.save(file))
                .run(0)
                .model();
        model.weights()
                .forEach((name, values) ->
                        assertArrayEquals(values, start.weights().get(name), name));
    }

    private Csv table(String name, String text) throws IOException {
        Path path = Files.writeString(folder.resolve(name + ".csv"), text);
        return new Csv(path, "y").target(Target.NUMBER).test(path);
    }

    private static void assertReason(String reason, Experiment experiment) {
        String message = refusal(() -> experiment.run(0));
        assertTrue(message.endsWith(reason), message);
    }
}
