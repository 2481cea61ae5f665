package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.base.files.StoredPaths;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.LinkMatrix;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.ExperimentText;
import grapevine.lab.store.RunIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Printed code reads the files that were read, while nothing that is drawn or hashed names their folders. */
class PrintedPathsTest {
    @TempDir
    Path folder;

    private Path file(String name, String text) throws IOException {
        Path file = folder.resolve("secret").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private static String literal(Path file) {
        return '"' + StoredPaths.text(file) + '"';
    }

    private static void assertHas(String part, Object printed) {
        assertTrue(printed.toString().contains(part), printed + " lacks " + part);
    }

    private static Experiment measured(Path graph, Path trace, Path ping, Path speed) {
        return Experiment.on(Topology.read(graph).largestComponent())
                .consensusOnly()
                .availability(a -> a.trace(
                        AvailabilityTrace.read(trace).scale(2).startAt(1).timed(false)))
                .timing(t -> t.link(LinkMatrix.read(ping).scale(0.5)))
                .channel(c -> c.bandwidth(LinkMatrix.read(speed)));
    }

    private List<Path> files(String place) throws IOException {
        return List.of(
                file(place + "/g.edges", "0 1\n1 2\n2 0\n3 4\n"),
                file(place + "/t.csv", "0,0,\n1,0,\n2,2,\n"),
                file(place + "/ping/m.csv", "1\n2\n3\n"),
                file(place + "/speed/m.csv", "4\n5\n6\n"));
    }

    private static Experiment measured(List<Path> files) {
        return measured(files.get(0), files.get(1), files.get(2), files.get(3));
    }

    @Test
    @Tag("slow")
    void printedCodeNamesEachFileByItsWholePath() throws IOException {
        List<Path> files = files("a");
        Experiment experiment = measured(files);
        try (Playground playground = experiment.play()) {
            Run fork = experiment.run(1).fork(e -> e.evaluateEvery(3));
            for (Object printed : List.of(experiment, fork, playground.step(1).choose("dropped messages", 0.1))) {
                assertHas("Topology.read(Path.of(" + literal(files.get(0)) + ")).largestComponent()", printed);
                assertHas("AvailabilityTrace.read(" + literal(files.get(1)) + ").scale(2.0).startAt(1.0)", printed);
                assertHas("link(LinkMatrix.read(" + literal(files.get(2)) + ").scale(0.5))", printed);
                assertHas("bandwidth(LinkMatrix.read(" + literal(files.get(3)) + "))", printed);
            }
        }
        Path weights = file("w.txt", "0.5 0.25 0.25\n0.25 0.5 0.25\n0.25 0.25 0.5\n");
        MixingMatrix W = MixingMatrix.read(weights);
        assertHas(
                "MixingMatrix.of(Topology.read(Path.of(" + literal(weights),
                Experiment.on(W.topology()).mixing(W));
    }

    @Test
    @Tag("slow")
    void picturesNameNoFolderAlsoOfAForkThatWasSaved() throws IOException {
        Path trace = file("later/t.csv", "0,0,\n1,0,\n2,3,\n");
        Run fork = measured(files("a"))
                .run(1)
                .fork(e -> e.availability(
                        a -> a.trace(AvailabilityTrace.read(trace).timed(false))))
                .run(1);
        assertHas("AvailabilityTrace.read(" + literal(trace) + ")", fork);
        assertFalse(Insides.of(fork).runner.lineage.json().toString().contains("secret"));
        fork.save(folder.resolve("fork.run"));
        for (Run run : List.of(
                fork,
                Run.resume(folder.resolve("fork.run")),
                measured(files("b")).run(1))) {
            run.chart().save(folder.resolve("run.svg"));
            assertFalse(Files.readString(folder.resolve("run.svg")).contains("secret"));
        }
    }

    @Test
    void keysAndStoredCallsDoNotDependOnTheFolder() throws IOException {
        Experiment one = measured(files("a")), other = measured(files("b"));
        assertEquals(
                RunIdentity.key(one.setup(), "", "").name(),
                RunIdentity.key(other.setup(), "", "").name());
        assertEquals(ExperimentText.of(other.setup()), DataFiles.withoutFolders(one.toString(), one.setup()));
    }
}
