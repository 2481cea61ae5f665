package grapevine.graph;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.data.Csv;
import grapevine.graph.files.GraphFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GraphFileTest {
    private static final Path NETWORKX = Path.of("src/test/resources/formats/graphs");

    @TempDir
    Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("g"), text);
    }

    @Test
    void filesOfNetworkxPandasAndNumPyGiveTheirGraph() {
        for (String form : List.of(
                ".edges", ".graphml", "-tuples.edges", "-numpy.txt", "-weighted.edges", "-pandas.csv", "-named.edges"))
            assertEquals(
                    Topology.grid(3, 4).neighbors(),
                    Topology.read(NETWORKX.resolve("grid" + form)).neighbors(),
                    form);
        assertEquals(
                "Zürich 10",
                Topology.readNames(NETWORKX.resolve("grid.graphml")).get(10));
    }

    @Test
    void linksKeepTheirDirection() throws IOException {
        List<List<Integer>> ring = Topology.directedRing(5).neighbors();
        assertEquals(ring, Topology.read(NETWORKX.resolve("directed.graphml")).neighbors());
        assertEquals(
                ring, Topology.readDirected(NETWORKX.resolve("directed.edges")).neighbors());
        Path mixed = file("<graphml><graph edgedefault='undirected'><edge source='a' target='b'/><node id='c'/>"
                + "<edge source='b' target='c' directed='true'/><node id='a'/><node id='b'/></graph></graphml>");
        assertEquals(
                List.of(List.of(1), List.of(0), List.of(1)),
                Topology.read(mixed).neighbors());
    }

    @Test
    void randomGraphsInRandomDialectsAreReadBack() throws IOException {
        Random random = new Random(0);
        for (int seed = 0; seed < 200; seed++) {
            Topology graph = Topology.erdosRenyi(3 + random.nextInt(12), 0.6, seed);
            if (!graph.connected()) continue;
            String separator = pick(random, " ", "  ", "\t", ",", "; "), prefix = pick(random, "", "é");
            String quote = pick(random, "", "\""),
                    end = pick(random, "", separator + "{}", " # a, b") + pick(random, "\n", "\r\n", "\n\n");
            String head = pick(
                    random,
                    "",
                    "% made up",
                    "Source" + separator + "Target",
                    prefix.isEmpty() ? "" + graph.clients() : "");
            int base = random.nextInt(2);
            List<String> lines = new ArrayList<>();
            for (int i = 0; i < graph.clients(); i++)
                for (int j : graph.neighbors(i))
                    if (i < j || random.nextBoolean())
                        lines.add(Stream.of(i, j)
                                .map(k -> quote + prefix + (k + base) + quote)
                                .collect(joining(separator)));
            Collections.shuffle(lines, random);
            String text = head + "\n" + String.join(end, lines);
            Path file = folder.resolve("g.gz");
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
                out.write(text.getBytes(Charset.forName(pick(random, "UTF-8", "UTF-16", "windows-1252"))));
            }
            assertEquals(graph.neighbors(), Topology.read(file).neighbors(), text);
        }
    }

    private static String pick(Random random, String... options) {
        return options[random.nextInt(options.length)];
    }

    @Test
    void whatIsRenumberedOrLeftOutIsTold() throws IOException {
        assertEquals(
                Topology.ring(4).neighbors(),
                Topology.read(file("1 2\n2 3\n3 4\n4 1\n")).neighbors());
        assertEquals(
                List.of(
                        "g: line 1 is read as a header",
                        "g: links of a client to itself are left out",
                        "g: clients 0 .. 1 are the file's 1, 7"),
                GraphFile.read(file("a b\n1 7\n7 7"), false, read -> read).notes());
        assertEquals(
                List.of(),
                GraphFile.read(NETWORKX.resolve("grid.edges"), false, read -> read)
                        .notes());
        for (String weighted : List.of("grid.graphml", "grid-named.edges", "grid-weighted.edges", "grid-pandas.csv"))
            assertTrue(
                    GraphFile.read(NETWORKX.resolve(weighted), false, read -> read)
                            .notes()
                            .toString()
                            .contains("weights"),
                    weighted);
    }

    @Test
    void aClientWithoutLinksIsNamed() {
        refused(
                "on(topology) needs a connected graph, got Topology.of(new int[][] {{1, 2}}); client 0 has no link, and clients count from 0; largestComponent() keeps 2 of the 3 clients",
                () -> Experiment.on(Topology.of(new int[][] {{1, 2}})));
        refused(
                "on(topology) needs a connected graph, got Topology.read(Path.of(\"g\")); client 2 has no link, and clients count from 0; largestComponent() keeps 2 of the 3 clients",
                () -> Experiment.on(Topology.read(file("3\n0 1"))));
    }

    @Test
    void otherFilesAreRefusedWithTheirLine() throws IOException {
        Map.of(
                        "",
                        "g needs at least 1 link",
                        Files.readString(NETWORKX.resolve("adjacency.txt")),
                        "g needs an edge list, a matrix, GML or GraphML, got what looks like an adjacency list",
                        "0 1 1\n1 2 1\n2 3 0",
                        "g line 3 needs two clients",
                        "New York Boston {}",
                        "g line 1 needs two clients",
                        "3\n0 1\n1 7",
                        "g line 3 needs two of the 3 clients",
                        "2000000000\n0 1",
                        "g line 1 needs a link, or a number of clients",
                        "<graphml><graph>",
                        "g line 1 needs well-formed XML",
                        "<!DOCTYPE graphml><graphml/>",
                        "g line 1 needs well-formed XML without a DOCTYPE",
                        "<graphml><graph/><graph/></graphml>",
                        "g line 1 needs one graph",
                        "<graphml><graph><edge source='a' target='b'/></graph></graphml>",
                        "g line 1 needs the id of a <node>, got a")
                .forEach((text, start) -> {
                    String message = refusal(() -> Topology.read(file(text)));
                    assertTrue(message.startsWith(start), message);
                });
    }

    @Test
    void aRingsAdjacencyListAndALoneHeaderDoNotPassForLinks() {
        refused(
                "g needs an edge list, got what looks like the neighbours of each client; write a link per line",
                () -> Topology.read(file("5\n1 4\n0 2\n1 3\n2 4\n0 3")));
        refused("g needs at least 1 link, got none", () -> Topology.read(file("source,target")));
    }

    @Test
    void bothUnicodeFormsOfANameAreOneClient() throws IOException {
        assertEquals(List.of("a", "b", "é"), Topology.readNames(file("a é\nb e\u0301")));
    }

    @Test
    void aTableOfLinksIsReadAsAnyTable() throws IOException {
        for (String text : List.of(
                "source,target,note\nA,B,\"leased\nsince May,renewed yearly\"\nB,C,\nC,A,new",
                "source,target,tags\nA,B,x;y\nB,C,y;z\nC,A,x;z",
                "Links of May\nsource;target;km\n;;[km]\nA;B;1,5\nB;C;2,5\nC;A;3\nTotal;;7\n\nSource: a map",
                "A;B;1,5\nB;C;2,5\nC;A;3")) {
            assertEquals(List.of("A", "B", "C"), Topology.readNames(file(text)), text);
            assertEquals(Topology.ring(3).neighbors(), Topology.read(file(text)).neighbors(), text);
        }
        assertTrue(Topology.readNotes(file("Links\nA,B\nB,C")).contains("g: skipped a title in line 1"));
        assertTrue(refusal(() -> Topology.read(file("source,target,note\nA,B,\"new\nB,C,old\nC,A,5\"")))
                .contains("quotes that join lines 2 to 4"));
    }

    @Test
    void aGraphAndATableNumberTheSameNamesAlike() throws IOException {
        List<String> sites = List.of("Zug", "s", "s-b", "s2", "s10");
        Path files = Files.createDirectory(folder.resolve("sites"));
        StringBuilder table = new StringBuilder("site,x,label\n");
        Random random = new Random(0);
        for (String site : sites) {
            List<String> rows = IntStream.range(0, 6)
                    .mapToObj(k -> random.nextDouble() + "," + k % 2 + "\n")
                    .toList();
            Files.writeString(files.resolve(site + ".csv"), "x,label\n" + String.join("", rows));
            rows.forEach(row -> table.append(site).append(',').append(row));
        }
        assertEquals(sites, Topology.readNames(file("s10 s2\ns2 Zug\ns-b s")));
        assertEquals(
                sites,
                new Csv(file(table.toString()), "label").clients("site").load().clients());
        assertEquals(sites, new Csv(files, "label").load().clients());
    }

    @Test
    void anUnknownHeaderAboveNamesIsNotTakenForALink() throws IOException {
        String links = "Oslo,Rome\nRome,Bern\n";
        Path unclear = file("site_a,site_b\n" + links);
        String message = assertThrows(IllegalArgumentException.class, () -> Topology.read(unclear))
                .getMessage();
        assertTrue(message.contains("line 1 needs a link or the header source,target"), message);
        assertEquals(
                5,
                Topology.readNames(file("source,target\nsite_a,site_b\n" + links))
                        .size());
        assertEquals(4, Topology.readNames(file("a,b\nc,d\n")).size());
    }
}
