package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.Csv;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.lab.store.Parcel;
import grapevine.lab.store.RunIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The names of a graph's clients, and its largest component. */
class NamedGraphsTest {
    @TempDir
    Path folder;

    private Topology graph(String links) throws IOException {
        return Topology.read(Files.writeString(folder.resolve("g"), "source,target\n" + links));
    }

    @Test
    void theLargestComponentHasTheClientsThatAllReachEachOther() {
        Random random = new Random(0);
        for (int trial = 0; trial < 100; trial++) {
            int[][] links = IntStream.range(0, 5 + random.nextInt(15))
                    .mapToObj(k -> random.ints(0, 12).distinct().limit(2).toArray())
                    .toArray(int[][]::new);
            Topology whole = trial % 2 == 0 ? Topology.directed(links) : Topology.of(links);
            List<List<Integer>> distances = IntStream.range(0, whole.clients())
                    .mapToObj(whole::distances)
                    .toList();
            List<Integer> largest = IntStream.range(0, whole.clients())
                    .mapToObj(i -> IntStream.range(0, whole.clients())
                            .filter(j -> distances.get(i).get(j) >= 0
                                    && distances.get(j).get(i) >= 0)
                            .boxed()
                            .toList())
                    .max(Comparator.comparingInt(List::size))
                    .orElseThrow();
            Topology part = whole.largestComponent();
            assertEquals(largest.size(), part.clients());
            for (int i = 0; i < part.clients(); i++)
                assertEquals(
                        whole.neighbors(largest.get(i)).stream()
                                .filter(largest::contains)
                                .toList(),
                        part.neighbors(i).stream().map(largest::get).toList());
            assertSame(part, part.largestComponent());
        }
    }

    @Test
    void aComponentKeepsItsNamesPrintsAsCodeAndIsSaved() throws IOException {
        Topology whole = graph("Bern,Zug\nAarau,Chur\nZug,Sion");
        refused(
                "on(topology) needs a connected graph, got Topology.read(Path.of(\"g\")); no path leads from Aarau to"
                        + " Bern; largestComponent() keeps 3 of the 5 clients",
                () -> Experiment.on(whole));
        Experiment experiment = Experiment.on(whole.largestComponent()).consensusOnly();
        assertEquals(
                "Experiment.on(Topology.read(" + Text.of(folder.resolve("g"))
                        + ").largestComponent()).consensusOnly().gossipSgd()",
                experiment.toString());
        Path saved = folder.resolve("saved.run");
        try (Run run = experiment.run(1).save(saved);
                Run resumed = Run.resume(saved)) {
            assertEquals(
                    List.of("Bern", "Sion", "Zug"),
                    resumed.experiment().topology().names());
            assertArrayEquals(run.run(1).models(), resumed.run(1).models());
        }
        String random = Experiment.on(Topology.erdosRenyi(20, 0.08, 0).largestComponent())
                .toString();
        assertEquals("Experiment.on(Topology.erdosRenyi(20, 0.08, 0).largestComponent()).gossipSgd()", random);
    }

    @Test
    void namesChangeNeitherSavedRunsNorTheKeysOfSweepsAndJobs() throws IOException {
        Topology named = graph("a,b\nb,c"), unnamed = new Topology(named.name(), named.neighbors());
        Experiment now = Experiment.on(named).consensusOnly(),
                before = Experiment.on(unnamed).consensusOnly();
        assertEquals(
                RunIdentity.key(before.setup(), "", "").name(),
                RunIdentity.key(now.setup(), "", "").name());
        assertArrayEquals(Parcel.pack(unnamed), Parcel.pack(named));
        Path saved = folder.resolve("saved.run");
        try (Run run = before.run(1).save(saved);
                Run resumed = now.resume(saved)) {
            assertArrayEquals(run.models(), resumed.models());
        }
    }

    @Test
    void aRunIsRefusedIfTheGraphAndTheDataNameOtherSites() throws IOException {
        StringBuilder rows = new StringBuilder("site,x,label\n");
        for (int k = 0; k < 30; k++)
            rows.append(List.of("Ash", "Birch", "Elm").get(k % 3) + "," + k * 7 % 31 / 3.0 + "," + k % 2 + "\n");
        Csv data = new Csv(Files.writeString(folder.resolve("rows.csv"), rows), "label").clients("site");
        data.load();
        refused(
                "the graph read(Path.of(\"g\")) needs the clients of the data, 3 named Ash, Birch, Elm, got 3 named Birch, Elm, Fir; it lacks Ash",
                () -> warnings(graph("Birch,Elm\nElm,Fir"), data));
        assertEquals(List.of(), warnings(graph("Birch,Elm\nElm,Ash"), data));
        assertTrue(warnings(graph("1,2\n2,3"), data).get(0).contains("by position: 1 is Ash, 2 is Birch, 3 is Elm."));
        assertTrue(warnings(graph("0,1\n1,2"), data).get(0).contains("by position: 0 is Ash, 1 is Birch, 2 is Elm."));
    }

    private static List<String> warnings(Topology graph, Csv data) {
        return warningsOf(() ->
                        Experiment.on(graph).data(data).model("softmax").run(0).close())
                .stream()
                .filter(line -> line.contains("the graph"))
                .toList();
    }
}
