package grapevine;

import static grapevine.TrainedModelTest.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.channel.TopK;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.Showers;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.data.Target;
import grapevine.internal.code.Text;
import grapevine.internal.saving.RunIdentity;
import grapevine.internal.saving.SavedRuns;
import grapevine.tasks.Models;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        var answer = SavedRuns.Whole.parse(Job.answer(new Job("", experiment, "", 1, Job.UNLIMITED).bytes()));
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
        Dataset data = DATA.load();
        List<String> swapped = List.of(data.classes().get(1), data.classes().get(0));
        assertReason(
                "class 1 is " + swapped.get(1) + " in the file and " + swapped.get(0) + " in the data",
                start.data(new Dataset("swapped", data.shape(), swapped, data.train(), data.test())));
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
        Csv grams = table("grams", "x,soil,y\n1.5 g,clay,10\n2 g,sand,30\n7 g,peat,20\n4 g,clay,70\n");
        assertReason("the data lack x as number", RING.data(grams).startFrom(file));
    }

    @Test
    void ownBlocksNeedTheFeaturesInTheSameOrder() throws IOException {
        String rows = "1.5,2,1\n2,1.5,5\n3,3,2\n1,0,9\n";
        Experiment own = RING.model(() -> Models.affine(1));
        own.data(table("ab", "a,b,y\n" + rows)).run(0).model().save(file);
        assertReason(
                "feature 1 is a in the file and b in the data",
                own.data(table("ba", "b,a,y\n" + rows)).startFrom(file));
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
