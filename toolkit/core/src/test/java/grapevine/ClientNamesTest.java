package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.channel.AvailabilityTrace;
import grapevine.channel.LinkMatrix;
import grapevine.core.Measurement;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.fixtures.TestSize;
import grapevine.graph.Topology;
import grapevine.metrics.ClientTraffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data, graphs, matrices and traces are joined by the names of their clients. */
class ClientNamesTest {
    private static final Experiment RING =
            sites(Experiment.ring(3), List.of("north", "south", "east"), List.of(0, 1, 2));

    @TempDir
    Path folder;

    /** Site k has k + 1 equal examples, so that no result depends on the order of a batch. */
    private static Experiment sites(Experiment base, List<String> names, List<Integer> order) {
        int[] site = order.stream()
                .flatMapToInt(k -> IntStream.rangeClosed(0, k).map(copy -> k))
                .toArray();
        float[] x = new float[site.length];
        for (int row = 0; row < x.length; row++) x[row] = site[row] - 1.5f;
        Samples rows = new Samples(x, Arrays.stream(site).map(k -> k % 2).toArray())
                .of(Arrays.stream(site).map(order::indexOf).toArray());
        return base.data(new Dataset("sites", List.of(1), List.of("no", "yes"), rows, rows)
                        .clients(order.stream().map(names::get).toList()))
                .model("softmax")
                .metric(new ClientTraffic());
    }

    /** Row k has the value k + 1. */
    private static LinkMatrix speeds(String... names) {
        return new LinkMatrix(
                "speeds",
                List.of(names),
                IntStream.rangeClosed(1, Math.max(3, names.length))
                        .mapToObj(k -> List.of((double) k))
                        .toList());
    }

    private static List<?> busy(Experiment base, LinkMatrix speeds) {
        try (Run run = base.timing(t -> t.compute(speeds)).run(1)) {
            return run.clients().column("busyTime").asList();
        }
    }

    private static List<Integer> shuffled(int n, Random random) {
        List<Integer> order = new ArrayList<>(IntStream.range(0, n).boxed().toList());
        Collections.shuffle(order, random);
        return order;
    }

    private Path file(String header, int rows, Random order, IntFunction<String> line) throws IOException {
        return Files.write(
                folder.resolve("file.csv"),
                Stream.concat(Stream.of(header), shuffled(rows, order).stream().map(line::apply))
                        .toList());
    }

    /** One world of sites, whose names and order come from {@code look}; the bytes, time and model of each site in it. */
    private double[] outcome(long world, Random look) throws IOException {
        Random facts = new Random(world);
        int n = 3 + facts.nextInt(3), m = n + 1 + facts.nextInt(3), style = look.nextInt(5);
        List<String> names = Stream.concat(
                        shuffled(n, look).stream(), IntStream.range(n, m).boxed())
                .map(k -> List.of("" + k, "00" + k, k + ".5", "" + (90 - 7 * k), "site" + (char) ('z' - k))
                        .get(style))
                .toList();
        double[][] values =
                Stream.generate(() -> facts.doubles(m, 1, 9).toArray()).limit(m).toArray(double[][]::new);
        List<Integer> columns = shuffled(m, look);
        LinkMatrix square = LinkMatrix.read(file(
                        "site,"
                                + String.join(
                                        ",", columns.stream().map(names::get).toList()),
                        m,
                        look,
                        i -> names.get(i) + ","
                                + String.join(
                                        ",",
                                        columns.stream()
                                                .map(j -> "" + values[i][j])
                                                .toList())))
                .serverAt(names.get(n));
        LinkMatrix column = LinkMatrix.read(file("site,value", m, look, i -> names.get(i) + "," + values[i][i]));
        AvailabilityTrace trace = AvailabilityTrace.read(
                        file("client,from,to", m, look, i -> names.get(i) + "," + values[i][0] + ","))
                .timed(facts.nextBoolean());
        boolean served = facts.nextBoolean();
        Topology graph = served
                ? Topology.federated(n, n)
                : Topology.read(file("source,target", n - 1, look, i -> names.get(i) + "," + names.get(i + 1)));
        Experiment experiment = sites(Experiment.on(graph), names, shuffled(n, look))
                .timing(t -> t.compute(column)
                        .link(facts.nextBoolean() ? square : null)
                        .waitFor(served ? facts.nextInt(3) : 0))
                .channel(
                        c -> List.of(c, c.bandwidth(square), c.download(column)).get(facts.nextInt(3)))
                .availability(a -> facts.nextBoolean() ? a.trace(trace) : a);
        try (Run run = Unchecked.run(
                look.nextBoolean()
                        ? experiment
                        : Experiment.of(experiment.setup().matched()),
                10)) {
            List<String> clients = run.clients().stringColumn("site").asList();
            Measurement last = run.history().last();
            return names.stream()
                    .limit(n)
                    .map(clients::indexOf)
                    .flatMapToDouble(i -> DoubleStream.of(
                            last.time(),
                            last.values().get("busyTime")[i],
                            last.values().get("bytesSent")[i],
                            run.models()[i][0]))
                    .toArray();
        }
    }

    @Test
    void renamingOrReorderingTheSitesChangesNothing() throws IOException {
        Random random = new Random(0);
        for (int trial = 0; trial < (TestSize.LONG ? 300 : 12); trial++) {
            long world = random.nextLong();
            assertArrayEquals(outcome(world, random), outcome(world, random), 1e-5, "trial " + trial);
        }
    }

    @Test
    void theSitesSelectTheirRowsFromALargerFile() {
        assertEquals(List.of(), warningsOf(() -> {
            for (Experiment base : List.of(RING, RING.topology(Topology.federated(3, 3))))
                assertEquals(List.of(3.0, 4.0, 2.0), busy(base, speeds("coast", "east", "north", "south")));
        }));
    }

    @Test
    void aContradictionIsRefusedWithBothLists() {
        refused(
                "speeds needs the clients of the data, 3 named north, south, east, got 3 named north, south, west; it lacks east",
                () -> busy(RING, speeds("north", "south", "west")));
        assertTrue(refusal(() -> busy(RING, speeds("a", "b", "c", "d"))).endsWith("call sample(3, 0).rename(clients)"));
    }

    @Test
    void rowsWithoutTheNamesAreJoinedByPositionWithAWarningThatRenamingEnds() {
        assertEquals(
                List.of(
                        "warning: speeds does not have the names of the data, so they are joined by position: 0 is north, 1 is south, 2 is east. Use the same names in both, or call rename(clients)."),
                warningsOf(() -> assertEquals(List.of(1.0, 2.0, 3.0), busy(RING, speeds()))));
        assertEquals(
                List.of(),
                warningsOf(() -> assertEquals(
                        List.of(2.0, 3.0, 1.0), busy(RING, speeds().rename(List.of("east", "north", "south"))))));
    }

    @Test
    void aSampleOfOneFileSelectsTheRowsOfTheOthers() {
        LinkMatrix speeds = speeds("0", "1", "2", "3", "4", "5");
        AvailabilityTrace trace = new AvailabilityTrace(
                        "trace", List.of("5", "4", "3", "2", "1", "0"), Collections.nCopies(6, List.of(0.0)))
                .timed(true);
        Set<String> seen = new HashSet<>();
        for (int seed = 0; seed < 8; seed++) {
            AvailabilityTrace some = trace.sample(3, seed);
            assertEquals(some.names(), speeds.sample(3, seed).names());
            assertEquals(
                    some.names().stream()
                            .map(name -> Double.parseDouble(name) + 1)
                            .toList(),
                    busy(
                            Experiment.federated(3, 3)
                                    .data(new Digits(30, 10, 0))
                                    .model("softmax")
                                    .metric(new ClientTraffic())
                                    .availability(a -> a.trace(some)),
                            speeds));
            seen.addAll(some.names());
        }
        assertEquals(6, seen.size());
    }

    @Test
    void aForkKeepsItsClients() {
        try (Run run = Experiment.ring(3)
                .consensusOnly()
                .timing(t -> t.link(speeds("a", "b", "c")))
                .run(1)) {
            refused(
                    "fork(change) needs the same clients, a, b, c, got b, c, d; to change that, start a new run",
                    () -> run.fork(e -> e.timing(t -> t.link(speeds("b", "c", "d")))));
        }
    }
}
