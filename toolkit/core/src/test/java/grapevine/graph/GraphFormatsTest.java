package grapevine.graph;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.graph.files.GraphFile;
import grapevine.graph.files.NamedGraph;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** GML, matrices and edge lists with counts; {@link GraphFileTest} has plain edge lists and GraphML. */
class GraphFormatsTest {
    private static final Path WRITTEN = Path.of("src/test/resources/formats/graphs");
    private static final List<List<Integer>> TRIANGLE = Topology.ring(3).neighbors();

    @TempDir
    Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("g"), text);
    }

    private List<List<Integer>> neighbors(String text) throws IOException {
        return new Topology(
                        "read", GraphFile.read(file(text), false, read -> read).neighbors())
                .neighbors();
    }

    private String notes(String text) throws IOException {
        return String.join("\n", GraphFile.read(file(text), false, read -> read).notes());
    }

    private static String pick(Random random, String... options) {
        return options[random.nextInt(options.length)];
    }

    private static void assertHas(String part, String whole) {
        assertTrue(whole.contains(part), whole);
    }

    @Test
    void filesOfNetworkxIgraphPandasAndSciPyGiveTheirGraph() {
        for (String form : List.of(".gml", "-igraph.gml", "-matrix.csv", ".mtx"))
            assertEquals(
                    Topology.grid(3, 4).neighbors(),
                    Topology.read(WRITTEN.resolve("grid" + form)).neighbors(),
                    form);
        for (String form : List.of(".gml", "-igraph.gml", "-matrix.csv"))
            assertEquals(
                    "Zürich 10",
                    Topology.readNames(WRITTEN.resolve("grid" + form)).get(10),
                    form);
    }

    @Test
    void randomGraphsAreReadBackFromMatricesInRandomDialects() throws IOException {
        Random random = new Random(0);
        for (int seed = 0; seed < 200; seed++) {
            int n = 3 + random.nextInt(6);
            Topology graph = Topology.erdosRenyi(n, 0.6, seed);
            if (!graph.connected()) continue;
            String separator = pick(random, " ", "\t", ",", ";"), prefix = pick(random, "", "é");
            String number = pick(random, "%.0f", "%.1f", "%.18e"), names = pick(random, "", "columns", "both", "rows");
            Locale locale = separator.equals(";") ? Locale.GERMANY : Locale.ROOT;
            double weight = number.equals("%.0f") ? 1 : 2.5;
            List<String> lines = new ArrayList<>();
            if (names.equals("columns") || names.equals("both"))
                lines.add((names.equals("both") ? pick(random, "", "site") + separator : "")
                        + IntStream.range(0, n).mapToObj(j -> prefix + j).collect(joining(separator)));
            for (int i = 0; i < n; i++) {
                List<Integer> own = graph.neighbors(i);
                lines.add((names.equals("both") || names.equals("rows") ? prefix + i + separator : "")
                        + IntStream.range(0, n)
                                .mapToObj(j -> String.format(locale, number, own.contains(j) ? weight : 0))
                                .collect(joining(separator)));
            }
            if (names.equals("both")) Collections.shuffle(lines.subList(1, n + 1), random);
            String text = String.join(pick(random, "\n", "\r\n"), lines);
            assertEquals(graph.neighbors(), neighbors(text), text);
        }
    }

    @Test
    void randomGraphsAreReadBackFromGmlAndFromListsWithCounts() throws IOException {
        Random random = new Random(0);
        for (int seed = 0; seed < 60; seed++) {
            int n = 4 + random.nextInt(9), base = random.nextInt(2);
            Topology graph = Topology.erdosRenyi(n, 0.6, seed);
            if (graph.links() < 2 * n) continue;
            List<String> items = new ArrayList<>(), links = new ArrayList<>(), lower = new ArrayList<>();
            for (int i = 0; i < n; i++) {
                items.add("node [ id " + (7 * i) % 13 + " label \"a ] #" + i + "\" graphics [ id 1 x -1.5E2 ] ]");
                for (int j : graph.neighbors(i)) {
                    if (j > i) continue;
                    items.add("edge\n[\n# a comment [\ntarget " + (7 * j) % 13 + " source " + (7 * i) % 13 + "]");
                    links.add((i + base) + " " + (j + base));
                    lower.add((i + 1) + " " + (j + 1));
                }
            }
            Collections.shuffle(items, random);
            String size = n + " " + links.size() + "\n";
            for (String text : List.of(
                    "Creator \"yFiles\"\ngraph\n[\n" + String.join("\n", items) + "\n]",
                    size + String.join("\n", links),
                    n + "\n" + links.size() + "\n" + String.join("\n", links),
                    n + " " + size + String.join("\n", lower),
                    "%%MatrixMarket matrix coordinate pattern symmetric\n" + n + " " + size + String.join("\n", lower)))
                assertEquals(graph.neighbors(), neighbors(text), text);
        }
    }

    @Test
    void gmlNamesItsClientsByLabelsUnlessTheyRepeatAndKeepsDirections() throws IOException {
        String gml = "graph [ directed 1 node [ id 5 label \"%s\" ] node [ id 9 label \"B&auml;r &amp; Co\" ]"
                + " edge [ source 5 target 9 ] ]";
        NamedGraph graph = GraphFile.read(file(gml.formatted("Zug")), false, read -> read);
        assertEquals(List.of("Bär & Co", "Zug"), graph.names());
        assertEquals(List.of(List.of(1), List.of()), graph.neighbors());
        assertEquals(List.of("5", "9"), Topology.readNames(file(gml.formatted("B&#228;r &#38; Co"))));
        assertHas("labels repeat", notes(gml.formatted("B&#228;r &#38; Co")));
    }

    @Test
    void threeLinesOfThreeNumbersAreLinksOnlyIfTheyMakeSenseAsLinks() throws IOException {
        for (String matrix :
                List.of("0 1 1\n1 0 1\n1 1 0", "1 1 1\n1 1 1\n1 1 1", ".5 .25 .25\n.25 .5 .25\n.25 .25 .5")) {
            assertEquals(TRIANGLE, neighbors(matrix), matrix);
            assertHas("read as a matrix of 3 clients", notes(matrix));
        }
        assertEquals(TRIANGLE, neighbors("0 1 0.5\n1 2 0.5\n2 0 0.5"));
        assertEquals(TRIANGLE, neighbors("source,target,weight\n0,1,1\n1,2,1\n2,0,1"));
        String both = "0 1 2\n1 2 3\n2 3 4";
        assertHas("three lines that may be a matrix or links with weights", refusal(() -> neighbors(both)));
        assertEquals(Topology.grid(1, 4).neighbors(), neighbors("source target weight\n" + both));
        assertEquals(TRIANGLE, neighbors(",a,b,c\na,0,1,2\nb,1,2,3\nc,2,3,4"));
        assertEquals(Topology.grid(1, 3).neighbors(), neighbors("0 1\n1 2"));
    }

    @Test
    void aFirstLineCountsIfTheOthersFitAndDoubtsAreRefused() throws IOException {
        String ring = "1 2\n2 3\n3 4\n4 5\n5 1\n";
        assertEquals(5, neighbors("5 6\n" + ring + "1 3").size());
        assertHas("line 1 is read as the counts of 5 clients and 6 links", notes("5 6\n" + ring + "1 3"));
        assertEquals(6, neighbors("source target\n5 6\n" + ring + "1 3").size());
        assertEquals(6, neighbors("5 6\n" + ring).size());
        assertEquals(TRIANGLE, neighbors("3 3\na b\nb c\nc a"));

        String path = IntStream.range(0, 29).mapToObj(i -> i + " " + (i + 1)).collect(joining("\n"));
        for (String doubtful : List.of("3 2\n2 1\n1 0", "5 9\n" + ring, "30 9\n" + path))
            assertHas("line 1 that may be a link or the counts of", refusal(() -> neighbors(doubtful)));
    }

    @Test
    void rowsSendInAnAdjacencyMatrixAndReceiveInAMixingMatrix() throws IOException {
        List<List<Integer>> ring = Topology.directedRing(3).neighbors();
        assertEquals(ring, neighbors("0 1 0\n0 0 1\n1 0 0"));
        assertEquals(ring, neighbors(".5 0 .5\n.5 .5 0\n0 .5 .5"));
        String half = "0 1 1\n0 0 1\n0 0 0";
        assertEquals(TRIANGLE, neighbors(half));
        assertEquals(List.of(0, 1), Topology.readDirected(file(half)).neighbors(2));
        assertEquals(List.of(), Topology.readDirected(file(half)).neighbors(0));
    }

    @Test
    void aMixingMatrixSaysHowToUseItsWeightsAndTheyAreUsed() throws IOException {
        Path file = file(",c,a,b\nc,0.5,0.2,0.3\na,0.2,0.7,0.1\nb,0.3,0.1,0.6");
        assertHas(
                "mixing(MixingMatrix.read(file)) uses its weights",
                GraphFile.read(file, false, read -> read).notes().toString());
        double[][] W = {{0.7, 0.1, 0.2}, {0.1, 0.6, 0.3}, {0.2, 0.3, 0.5}};
        assertArrayEquals(W, MixingMatrix.read(file).weights());
        try (Run run = Experiment.on(Topology.read(file))
                .mixing(MixingMatrix.read(file))
                .consensusOnly()
                .run(0)) {
            double[][] X = run.models();
            assertEquals(
                    0.7 * X[0][0] + 0.1 * X[1][0] + 0.2 * X[2][0], run.run(1).models()[0][0], 1e-6);
        }
        MixingMatrix rounded = MixingMatrix.read(file(".33 .33 0 .33\n.33 .33 .33 0\n0 .33 .33 .33\n.33 0 .33 .33"));
        assertTrue(rounded.doublyStochastic() && rounded.symmetric());
        assertEquals(0.34, rounded.weight(2, 2), 1e-12);
        assertHas("got the sum 4.000 in the row of 0", refusal(() -> MixingMatrix.read(file("0 2 2\n2 0 2\n2 2 0"))));
    }

    @Test
    void otherFormatsAndBrokenFilesAreRefusedByName() {
        Map.ofEntries(
                        Map.entry("<?xml version='1.0'?>\n<gexf version='1.2'/>", "got GEXF; convert it"),
                        Map.entry("// made up\nstrict graph G {\na -- b\n}", "got Graphviz's DOT"),
                        Map.entry("*Vertices 2\n1 a\n2 b\n*Edges\n1 2", "got Pajek"),
                        Map.entry("{\"nodes\": []}", "got JSON"),
                        Map.entry("c made up\np edge 2 1\ne 1 2", "got DIMACS"),
                        Map.entry("PK\3\4 [Content_Types].xml", "got a cut or damaged workbook or zip file"),
                        Map.entry("1 2 5\n2 1 3\n3 2 4\n4 3 5\n5 1 4", "an adjacency list"),
                        Map.entry("0 1 2 3\n1 0 2 3\n2 0 1 3\n3 0 1 2", "may be names or entries"),
                        Map.entry("0 1 5 17\n1 2 5 18\n2 3 5 19\n3 0 5 20", "may be a matrix or links"),
                        Map.entry("2 -1 0 -1\n-1 2 -1 0\n0 -1 2 -1\n-1 0 -1 2", "line 1 needs finite entries >= 0"),
                        Map.entry(",a,b,c\nx,0,1,1\ny,1,0,1\nz,1,1,0", "the names of the rows"),
                        Map.entry("%%MatrixMarket matrix coordinate pattern general\n3 3 2\n1 2", "the 2 entries"),
                        Map.entry(
                                "graph [\n node [ id 0 ]\n edge [ source 0 target 1 ] ]",
                                "line 3 needs the id of a node"),
                        Map.entry("graph [\n node [ id 0 ]", "got the end of the file"),
                        Map.entry("0 ".repeat(2002), "a matrix of at most 2000 clients"))
                .forEach((text, part) -> assertHas(part, refusal(() -> Topology.read(file(text)))));
    }

    @Test
    void theLimitHoldsForWhatIsUnpacked() throws IOException {
        Path file = folder.resolve("g.gml.gz");
        byte[] blanks = " ".repeat(1_000_000).getBytes(StandardCharsets.UTF_8);
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(blanks);
        }
        byte[] member = Files.readAllBytes(file);
        try (OutputStream out = Files.newOutputStream(file)) {
            for (int k = 0; k < 65; k++) out.write(member);
        }
        refused("g.gml.gz needs at most 64 MB of text, got more", () -> Topology.read(file));
    }
}
