package grapevine.pretrained;

import static grapevine.pretrained.FeaturesTest.experiment;
import static grapevine.pretrained.MockHub.FIRST;
import static grapevine.pretrained.MockHub.NAME;
import static grapevine.pretrained.TinyModels.assertContains;
import static grapevine.pretrained.TinyModels.refusal;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Cluster;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.data.Csv;
import grapevine.data.CsvTexts;
import grapevine.data.TextSource;
import grapevine.data.io.Memory;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Saved runs, pictures, sweeps and jobs name their pretrained model by its checksum, and never download it. */
class StoredFeaturesTest {
    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    private MockHub hub;
    private TextSource questions;
    private Path saved, picture;

    @BeforeEach
    void publish() throws IOException {
        hub = caches.startHub();
        hub.publish("main", FIRST, TinyModels.FOLDER.resolve("bert"));
        questions = FeaturesTest.questions(caches.folder());
        saved = caches.folder().resolve("saved.run");
        picture = caches.folder().resolve("chart.svg");
    }

    /** Saves a run of two rounds and its picture, and returns its models. */
    private double[][] save(Features features) {
        try (Run run = experiment(features).run(2).save(saved)) {
            run.chart().save(picture);
            hub.requests.clear();
            return run.models();
        }
    }

    private void assertBothOpen(double[][] models, PretrainedModel model) {
        try (Run resumed = Run.resume(saved);
                Run repeated = Run.from(picture)) {
            assertArrayEquals(models, resumed.models());
            assertArrayEquals(models, repeated.models());
            assertContains(model.toString(), resumed.experiment().toString());
        }
    }

    /** Deletes the features from the disk and from memory. */
    private void forgetFeatures() throws IOException, ReflectiveOperationException {
        PathUtils.deleteDirectory(caches.features());
        Field kept = Memory.class.getDeclaredField("KEPT");
        kept.setAccessible(true);
        ((Map<?, ?>) kept.get(null)).clear();
    }

    private void assertBothRefused(String part) {
        assertContains(
                part,
                assertThrows(IllegalStateException.class, () -> Run.resume(saved)
                                .run(1))
                        .getMessage());
        assertContains(part, refusal(() -> Run.from(picture)));
    }

    private static void changeLastByte(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void runsAndPicturesReadTheCacheAndNeverTheHub() throws Exception {
        Features features = new Features(questions, NAME);
        PretrainedModel model = features.model();
        assertBothOpen(save(features), model);
        forgetFeatures();
        Path cached = caches.home().resolve("hub/models--owner--model");
        changeLastByte(cached.resolve("snapshots/" + FIRST + "/model.safetensors"));
        assertBothRefused("owner/model needs files with the SHA-256 " + model.sha256());
        PathUtils.deleteDirectory(cached);
        assertBothRefused("call " + model + " to download them");
        assertEquals(List.of(), hub.requests);
        assertFalse(Files.exists(cached));
        assertEquals(model, PretrainedModel.of(NAME, FIRST));
        Run.resume(saved).close();
    }

    @Test
    void aModelInAFolderIsFoundBesideThePictureUnlessItHasChanged() throws Exception {
        Path folder = TinyModels.copy("bert", caches.folder().resolve("own-model"));
        PretrainedModel model = PretrainedModel.of(folder);
        assertBothOpen(save(new Features(questions, model)), model);
        assertFalse(Files.readString(picture).contains(caches.folder().toString()));
        forgetFeatures();
        changeLastByte(folder.resolve("model.safetensors"));
        assertBothRefused("again to use the changed files");
    }

    @Test
    void aSweepIsComputedAgainOnlyForOtherWeights() throws IOException {
        Path folder = TinyModels.copy("bert", caches.folder().resolve("own-model"));
        for (int computed : new int[] {1, 0, 1}) {
            Sweep sweep = sweep(new Features(questions, PretrainedModel.of(folder)));
            assertEquals(computed, sweep.run(1).computed());
            if (computed == 0) changeLastByte(folder.resolve("model.safetensors"));
        }
    }

    private Sweep sweep(Features features) {
        return Sweep.of(experiment(features))
                .seeds(0)
                .algorithm("sgd", e -> e.gossipSgd(0.5))
                .saveTo(caches.folder().resolve("sweep.json"));
    }

    @Test
    @Tag("long")
    void aJobWithoutItsModelFailsInsteadOfDownloading() throws IOException, InterruptedException {
        Path jobs = caches.folder().resolve("own.jobs"), log = caches.folder().resolve("log");
        sweep(new Features(questions, NAME)).on(Cluster.file(jobs)).run(1);
        hub.requests.clear();
        Process job = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-DHF_ENDPOINT=" + hub.address(),
                        "-DHF_HUB_CACHE=" + caches.folder().resolve("other-hub"),
                        "-Dgrapevine.features=" + caches.folder().resolve("other-features"),
                        "grapevine.commands.JobCommand",
                        jobs.toString(),
                        "0")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertTrue(job.waitFor() > 0);
        assertContains("owner/model needs its files, got none", Files.readString(log, ISO_8859_1));
        assertEquals(List.of(), hub.requests);
    }

    @Test
    void anExperimentPrintsAsTheCallThatMakesIt() {
        Path table = caches.folder().resolve("questions.csv");
        Features texts = new Features(new Csv(table, "intent").texts("text"), NAME);
        String call = Experiment.ring(3).data(texts.standardised(false)).toString();
        assertEquals(
                "Experiment.ring(3).data(new Features(new CsvTexts(new Csv(Path.of(\"own.csv\"), \"intent\"), \"text\"),"
                        + " PretrainedModel.of(\"owner/model\", \"" + FIRST + "\")).standardised(false)).gossipSgd()",
                call.replace(table.toString(), "own.csv"));
        Features typed = new Features(new CsvTexts(new Csv(table, "intent"), "text"), PretrainedModel.of(NAME, FIRST));
        assertEquals(
                call,
                Experiment.ring(3).data(typed.standardised(false)).gossipSgd().toString());
    }

    @Test
    @Tag("long")
    void anExperimentPrintsAsJavaThatCompiles() throws IOException {
        Features texts = new Features(new Csv(caches.folder().resolve("questions.csv"), "intent").texts("text"), NAME);
        String call = Experiment.ring(3).data(texts.standardised(false)).toString();
        Path source = Files.writeString(
                caches.folder().resolve("Printed.java"),
                "import grapevine.*; import grapevine.data.*; import grapevine.pretrained.*; import java.nio.file.Path;"
                        + " class Printed { Object made = " + call + "; }");
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()));
    }
}
