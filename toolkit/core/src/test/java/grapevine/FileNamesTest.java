package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.Chart;
import grapevine.charts.Pictures;
import grapevine.data.Csv;
import grapevine.data.ImageFolder;
import grapevine.data.LibSvm;
import grapevine.data.Npz;
import grapevine.fixtures.PublicCalls;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.inference.Predictions;
import grapevine.inference.TrainedModel;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Everyday calls take a file by its name. */
class FileNamesTest {
    private static final String TABLE = "../../notebooks/my.csv";
    private static final List<Class<?>> EVERYDAY = List.of(
            Experiment.class,
            Run.class,
            Comparison.class,
            Sweep.class,
            Results.class,
            Cluster.class,
            Claim.class,
            Judgement.class,
            Chart.class,
            Pictures.class,
            TrainedModel.class,
            Predictions.class,
            Csv.class,
            Npz.class,
            LibSvm.class,
            ImageFolder.class,
            Topology.class,
            MixingMatrix.class);

    @TempDir
    Path folder;

    @Test
    void everyEverydayCallThatTakesAPathTakesAString() {
        List<Executable> withPaths = EVERYDAY.stream()
                .flatMap(PublicCalls::declared)
                .filter(call -> List.of(call.getParameterTypes()).contains(Path.class) && !listsComponents(call))
                .toList();
        assertTrue(withPaths.size() > 40, withPaths::toString);
        assertEquals(
                List.of(),
                withPaths.stream()
                        .filter(call -> PublicCalls.declared(call.getDeclaringClass())
                                .noneMatch(other -> PublicCalls.isStringForm(other, call)))
                        .toList());
    }

    /** A constructor with many of a record's components; users type a short one. */
    private static boolean listsComponents(Executable call) {
        return call instanceof Constructor<?>
                && (call.getParameterCount() > 3
                        || List.of(call.getParameterTypes()).contains(Optional.class));
    }

    @Test
    void aSourceIsTheSameByNameAndByPath() {
        Path a = Path.of("a"), b = Path.of("b"), c = Path.of("c", "d");
        assertEquals(new Csv(a, "y", 3).test(b), new Csv("a", "y", 3).test("b"));
        assertEquals(new LibSvm(a, b), new LibSvm("a", "b"));
        assertEquals(new Npz(a), new Npz("a"));
        assertEquals(
                new ImageFolder(a).test(b).masks(a).testMasks(c),
                new ImageFolder("a").test("b").masks("a").testMasks("c", "d"));
    }

    @Test
    void aRunAndItsModelAreSavedAndOpenedByName() throws IOException {
        String saved = folder + "/a.run", weights = folder + "/a.safetensors";
        try (Run run = Experiment.ring(3).data(new Csv(TABLE, "label")).run(2).save(saved);
                Run resumed = Run.resume(saved)) {
            assertArrayEquals(run.models(), resumed.models());
            run.model().save(weights);
            run.model().predict(Path.of(TABLE)).csv(folder.resolve("path.csv"));
            TrainedModel.load(weights).predict(TABLE).csv(folder + "/name.csv");
            assertEquals(Files.readString(folder.resolve("path.csv")), Files.readString(folder.resolve("name.csv")));
            assertEquals("predict(file) needs a file, got none at a sweet grape", refusal(() -> run.model()
                    .predict("a sweet grape")));
        }
    }

    @Test
    void aSweepFindsByPathWhatItSavedByName() {
        Sweep sweep = Sweep.of(Experiment.ring(3).consensusOnly())
                .algorithm("gossip", e -> e)
                .seeds(0);
        assertEquals(1, sweep.saveTo(folder + "/sweep.json").run(2).computed());
        assertEquals(0, sweep.saveTo(folder.resolve("sweep.json")).run(2).computed());
    }

    @Test
    void methodReferencesAndNullsThatMeantAPathStillDo() throws IOException {
        Path edges = Files.writeString(folder.resolve("g.edges"), "0 1\n1 2\n");
        assertEquals(
                List.of(3),
                Stream.of(edges).map(Topology::read).map(Topology::clients).toList());
        assertEquals(
                List.of(edges), Stream.of(edges).map(Npz::new).map(Npz::file).toList());
        assertNull(
                new ImageFolder(folder).test(null).masks(null).testMasks(null).test());
        assertEquals(new LibSvm(edges), new LibSvm(edges, null));
    }

    @Test
    void aStringThatNamesNoFileIsRefusedAtItsCall() {
        String needs = "Csv(file, label) needs the name of a file or folder, got ";
        assertEquals(needs + "null", refusal(() -> new Csv((String) null, "y")));
        assertEquals(needs + "an empty string", refusal(() -> new Csv("", "y")));
        assertTrue(refusal(() -> new Csv("a\0", "y")).startsWith(needs + "one that this system refuses: "));
    }

    private static String refusal(Runnable call) {
        return assertThrows(IllegalArgumentException.class, call::run).getMessage();
    }
}
