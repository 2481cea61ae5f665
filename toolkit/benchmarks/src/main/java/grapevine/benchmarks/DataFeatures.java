package grapevine.benchmarks;

import static grapevine.benchmarks.Feature.alone;
import static grapevine.benchmarks.Feature.besidePeer;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.Experiment;
import grapevine.algorithms.Decompositions;
import grapevine.algorithms.Hdbscan;
import grapevine.charts.Plot;
import grapevine.charts.Tables;
import grapevine.core.Engines;
import grapevine.data.Csv;
import grapevine.data.Joined;
import grapevine.data.LibSvm;
import grapevine.graph.LinkRates;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The features that need no run: readers, graphs, decompositions and plots. */
final class DataFeatures {
    private static final int COLUMNS = 10;

    static final List<Feature> ALL = List.of(
            besidePeer(
                    "csv",
                    "rows of 10 numbers",
                    100_000,
                    (rows, folder) ->
                            new Csv(csv(folder.resolve("a.csv"), "x", rows, COLUMNS, "label"), "label")::load),
            besidePeer(
                    "wideCsv",
                    "columns of 50 rows",
                    2000,
                    (columns, folder) ->
                            new Csv(csv(folder.resolve("a.csv"), "x", 50, columns, "label"), "label")::load),
            besidePeer(
                    "jsonLines",
                    "rows of 10 numbers",
                    10_000,
                    (rows, folder) -> new Csv(jsonLines(folder.resolve("a.jsonl"), rows), "label")::load),
            besidePeer(
                    "joined",
                    "rows of two files",
                    20_000,
                    (rows, folder) -> new Joined(
                            "key",
                            new Csv(csv(folder.resolve("a.csv"), "x", rows, COLUMNS, "key", "label"), "label"),
                            new Csv(csv(folder.resolve("b.csv"), "z", rows, COLUMNS, "key")))::load),
            alone(
                    "libSvm",
                    "rows of 10 numbers",
                    10_000,
                    (rows, folder) -> new LibSvm(libSvm(folder.resolve("a.txt"), rows))::load),
            alone("graphFile", "links", 10_000, (links, folder) -> {
                Path file = write(folder.resolve("a.txt"), List.of(), links, k -> "c" + k + " c" + (k + 1) % links);
                return () -> Topology.read(file);
            }),
            alone("latexTable", "rows of 10 numbers", 100, (rows, folder) -> {
                Csv numbers = new Csv(csv(folder.resolve("a.csv"), "x", rows, COLUMNS, "label"));
                return () -> Tables.save(numbers.table(), folder.resolve("a.tex"));
            }),
            alone("hdbscan", "pairs of clients", 100_000, (pairs, _) -> {
                double[] x =
                        new SplittableRandom(0).doubles((int) Math.sqrt(pairs)).toArray();
                double[][] distances = Arrays.stream(x)
                        .mapToObj(
                                a -> Arrays.stream(x).map(b -> Math.abs(a - b)).toArray())
                        .toArray(double[][]::new);
                return () -> new Hdbscan(5).clusters(distances);
            }),
            gap("ringGap", n -> Experiment.ring(n)),
            gap("randomGap", n -> Experiment.on(Topology.randomRegular(n, 4, 0))),
            gap("unevenGap", n -> Experiment.on(Topology.grid(n / 10, 10)).mixing(new UniformWeights())),
            besidePeer("connectivity", "clients", 100, (n, _) -> Topology.grid(n / 10, 10)::algebraicConnectivity),
            alone("linkRates", "clients cubed", 100_000, (cube, _) -> {
                Topology grid = Topology.grid((int) Math.round(Math.cbrt(cube) / 5), 5);
                return () -> LinkRates.optimal(grid); // each step decomposes a dense matrix
            }),
            decomposition("svd", Decompositions::svd),
            decomposition("qr", Decompositions::qr),
            besidePeer("line", "points, as PNG", 10_000, (points, folder) -> {
                double[] x = IntStream.range(0, points).asDoubleStream().toArray();
                double[] y = new SplittableRandom(0).doubles(points, -0.5, 0.5).toArray();
                Arrays.parallelPrefix(y, Double::sum); // a random walk
                return () -> Plot.of(x, y).save(folder.resolve("a.png"));
            }));

    private DataFeatures() {}

    private static Feature gap(String name, IntFunction<Experiment> clients) {
        return besidePeer(name, "clients", 100, (n, _) -> clients.apply(n).mixing()::spectralGap);
    }

    private static Feature decomposition(String name, Function<NDArray, NDList> call) {
        return besidePeer(name, "numbers of a square", 59_000, (numbers, _) -> () -> {
            int side = (int) Math.sqrt(numbers);
            try (NDManager scope = Engines.manager(Engines.standard())) {
                double[] values =
                        new SplittableRandom(0).doubles((long) side * side).toArray();
                return call.apply(scope.create(values, new Shape(side, side))).size();
            }
        });
    }

    /** Random numbers with four decimals, and then any of the columns "key" and "label". */
    private static Path csv(Path file, String prefix, int rows, int columns, String... others) throws IOException {
        SplittableRandom random = new SplittableRandom(prefix.hashCode());
        String header = cells(columns, ",", k -> prefix + k) + "," + String.join(",", others);
        BiFunction<String, Integer, String> other =
                (column, row) -> column.equals("key") ? "id" + row : random.nextBoolean() ? "yes" : "no";
        return write(
                file,
                List.of(header),
                rows,
                row -> cells(columns, ",", _ -> number(random)) + ","
                        + cells(others.length, ",", k -> other.apply(others[k], row)));
    }

    private static Path jsonLines(Path file, int rows) throws IOException {
        SplittableRandom random = new SplittableRandom(0);
        return write(
                file,
                List.of(),
                rows,
                _ -> "{" + cells(COLUMNS, ",", k -> "\"x" + k + "\":" + number(random)) + ",\"label\":\""
                        + (random.nextBoolean() ? "yes" : "no") + "\"}");
    }

    private static Path libSvm(Path file, int rows) throws IOException {
        SplittableRandom random = new SplittableRandom(0);
        return write(
                file,
                List.of(),
                rows,
                _ -> random.nextInt(2) + " " + cells(COLUMNS, " ", k -> (k + 1) + ":" + number(random)));
    }

    private static String number(SplittableRandom random) {
        return Double.toString(random.nextInt(100, 1_000_000) / 1e4);
    }

    private static String cells(int count, String separator, IntFunction<String> cell) {
        return IntStream.range(0, count).mapToObj(cell).collect(Collectors.joining(separator));
    }

    private static Path write(Path file, List<String> header, int rows, IntFunction<String> row) throws IOException {
        Stream<String> lines =
                Stream.concat(header.stream(), IntStream.range(0, rows).mapToObj(row));
        return Files.write(file, lines.toList());
    }
}
