package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import grapevine.attacks.LabelFlip;
import grapevine.core.gradients.Exposure;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.HeldOut;
import grapevine.data.ImageFolder;
import grapevine.data.JpegNoise;
import grapevine.data.Leaf;
import grapevine.data.LibSvm;
import grapevine.data.Npz;
import grapevine.data.Samples;
import grapevine.data.Shards;
import grapevine.data.SharedExamples;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.data.TableSource;
import grapevine.data.TextFiles;
import grapevine.data.UnequalDirichlet;
import grapevine.data.Window;
import grapevine.data.formats.NpzWriter;
import grapevine.inference.models.ModelDescription;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.RowReach;
import grapevine.lab.setup.Setup;
import grapevine.privacy.DpSgd;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/**
 * The definition of differential privacy, from the file to the clients' examples. Two seeded files differ in one row. Given
 * equal answers of the noisy statistics, which {@code NoisyStatisticsTest} examines, the examples of all clients differ by no more
 * than the accountant is told.
 */
class NeighbouringFilesTest {
    private static final int ROWS = 240, TRIALS = 6, CLIENTS = 3;

    @TempDir
    Path folder;

    private record Row(int id, int client, int label, int person, int day, float a, float b, String colour) {
        String text() {
            return ("w" + id + " " + colour + " ").repeat(1 + id % 3).strip();
        }
    }

    private interface Route {
        Experiment of(List<Row> rows) throws IOException;
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> aRowOfATableIsOneExample() {
        Map<String, Route> routes = new LinkedHashMap<>();
        routes.put("sites", rows -> on(table(rows).clients("site")));
        routes.put("iid", rows -> on(table(rows)));
        routes.put("few distinct rows", rows -> on(csv(rows, "label").select("colour")));
        routes.put(
                "in memory",
                rows -> on(new TableSource(Table.read().csv(file(rows).toFile()), "label")
                        .select("a", "colour")
                        .holdOutRandom(true)));
        routes.put("groups", rows -> on(csv(rows, "label").select("a", "b").holdOutGroups("person"))
                .validation(0.3));
        routes.put(
                "regression",
                rows -> on(csv(rows, "a").select("b", "colour")).model("linear").dirichlet(1));
        routes.put("each site's scale", rows -> on(table(rows).clients("site").scaleBySite(true)));
        routes.put("label skew", rows -> on(table(rows)).dirichlet(0.5).imbalance(1));
        routes.put("shards", rows -> on(table(rows)).partition(new Shards(2)));
        routes.put("unequal", rows -> on(table(rows)).partition(new UnequalDirichlet(5)));
        routes.put("validation", rows -> on(table(rows)).validation(0.25));
        routes.put("tuning twice", rows -> on(new HeldOut(new HeldOut(table(rows), 0.2, 0), 0.2, 0)));
        routes.put("pooled", rows -> on(table(rows)).centralized());
        return tests(routes, 1);
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> aTextAnImageOrAnArrayIsOneExample() {
        Map<String, Route> routes = new LinkedHashMap<>();
        routes.put("texts", rows -> on(csv(rows, "label").texts("text")));
        routes.put("authors", rows -> on(authors(rows)));
        routes.put("images", rows -> on(images(rows)));
        routes.put("standardised images", rows -> on(new Standardised(images(rows)))
                .corruption(new JpegNoise(1, 0.5)));
        routes.put("arrays", rows -> on(npz(rows, Row::label)).attack(1, new LabelFlip()));
        routes.put("standardised arrays", rows -> on(new Standardised(npz(rows, Row::label))));
        routes.put("targets", rows -> on(npz(rows, Row::a)).model("linear"));
        routes.put("LEAF", rows -> on(leaf(rows)));
        routes.put(
                "LIBSVM",
                rows -> on(new LibSvm(
                        write("own.svm", rows.stream().map(row -> row.label() + " 1:" + row.a() + " 2:" + row.b())))));
        routes.put("a data set", rows -> on(table(rows))
                .data(new Dataset(
                        "own", List.of(2), List.of("no", "yes"), samples(rows), samples(rows(99).subList(0, 5)))));
        return tests(routes, 1);
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> aRowInSeveralExamplesIsCounted() {
        Map<String, Route> routes = new LinkedHashMap<>();
        routes.put(
                "latest",
                rows -> on(csv(rows, "label").select("a", "b").clients("site").holdOutLatest("day")));
        routes.put(
                "windows",
                rows -> on(csv(rows, "label")
                        .select("a", "b")
                        .clients("site")
                        .holdOutLastRows(true)
                        .window(new Window(3))));
        routes.put(
                "dealt forecasts",
                rows -> on(csv(rows, "a").select("b").holdOutLastRows(true).window(new Window(2).horizon(2)))
                        .model("mlp(4)"));
        routes.put("passages", rows -> on(csv(rows, "label").clients("site").texts("text"))
                .model("transformer(8, 1, 1, 8)"));
        routes.put("dealt passages", rows -> on(new TextFiles(
                        write("book.txt", rows.stream().map(Row::text))))
                .model("transformer(8, 1, 1, 8)"));
        routes.put("shared", rows -> on(table(rows)).partition(new SharedExamples(150)));
        return tests(routes, Integer.MAX_VALUE);
    }

    private static Stream<DynamicTest> tests(Map<String, Route> routes, int most) {
        return routes.entrySet().stream()
                .map(route -> DynamicTest.dynamicTest(route.getKey(), () -> check(route.getValue(), most)));
    }

    private static void check(Route route, int most) throws IOException {
        int compared = 0, moved = 0;
        for (int seed = 0; seed < TRIALS; seed++) {
            List<Row> rows = rows(seed), more = new ArrayList<>(rows);
            SplittableRandom random = new SplittableRandom(seed);
            Row like = rows.get(random.nextInt(ROWS));
            Row outlier =
                    new Row(1000 + seed, like.client(), like.label(), like.person(), like.day(), 900, -700, "mauve");
            more.add(seed % 2 == 0 ? 0 : random.nextInt(ROWS), seed % 3 == 2 ? like : outlier);
            Setup one = route.of(rows).setup(), other = route.of(more).setup();
            Exposure exposure = RowReach.of(other).orElseThrow();
            assertEquals(List.of(), exposure.causes());
            assertTrue(exposure.changed() * exposure.clients() <= most, exposure.toString());
            if (!estimates(one).equals(estimates(other))) continue;
            int[] changed = IntStream.range(0, one.graph().clients())
                    .map(i -> differences(examples(one, i), examples(other, i)))
                    .toArray();
            String seen = "seed " + seed + ": " + Arrays.toString(changed) + " for " + exposure;
            assertTrue(IntStream.of(changed).allMatch(count -> count <= exposure.changed()), seen);
            assertTrue(IntStream.of(changed).filter(count -> count > 0).count() <= exposure.clients(), seen);
            compared++;
            moved += IntStream.of(changed).sum();
        }
        assertTrue(
                compared >= TRIALS / 2 && moved > 0,
                compared + " pairs were compared, and " + moved + " examples moved");
    }

    /** All that a model's file says about the data. */
    private static ModelDescription estimates(Setup setup) {
        return setup.data("test").description(0).get();
    }

    private static List<String> examples(Setup setup, int client) {
        FromData from = setup.data("test");
        Samples train = from.seen(CLIENTS, setup.streams()).train();
        boolean labelled = train.targetWidth() == 0 && from.encoder().isEmpty();
        return IntStream.of(from.shares(CLIENTS, setup.centralized(), setup.streams())
                        .get(client))
                .mapToObj(train::at)
                .map(one -> Arrays.toString(one.features())
                        + Arrays.toString(one.targets())
                        + (labelled ? one.labels()[0] : ""))
                .toList();
    }

    private static int differences(List<String> one, List<String> other) {
        Map<String, Integer> counts = new HashMap<>();
        one.forEach(example -> counts.merge(example, 1, Integer::sum));
        other.forEach(example -> counts.merge(example, -1, Integer::sum));
        return counts.values().stream().mapToInt(Math::abs).sum();
    }

    /** Without noise, the statistics of two such files mostly agree. */
    private static Experiment on(Source source) {
        return Experiment.complete(CLIENTS).data(source).model("softmax").trainWith(new DpSgd(1, 0));
    }

    private static List<Row> rows(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return IntStream.range(0, ROWS)
                .mapToObj(id -> new Row(
                        id,
                        random.nextInt(CLIENTS),
                        random.nextInt(2),
                        random.nextInt(60),
                        random.nextInt(12),
                        (float) random.nextGaussian(),
                        (float) random.nextGaussian(50, 8),
                        List.of("red", "red", "red", "green", "blue").get(random.nextInt(5))))
                .toList();
    }

    private static Samples samples(List<Row> rows) {
        float[] features = new float[2 * rows.size()];
        for (int k = 0; k < features.length; k++)
            features[k] = k % 2 == 0 ? rows.get(k / 2).a() : rows.get(k / 2).b();
        return new Samples(features, rows.stream().mapToInt(Row::label).toArray());
    }

    private Path fresh(String name) throws IOException {
        return Files.createTempDirectory(folder, "files").resolve(name);
    }

    private Path write(String name, Stream<String> lines) throws IOException {
        return Files.write(fresh(name), lines.toList());
    }

    private Path file(List<Row> rows) throws IOException {
        return write(
                "own.csv",
                Stream.concat(
                        Stream.of("site,label,person,day,a,b,colour,text"),
                        rows.stream()
                                .map(row -> String.join(
                                        ",",
                                        "s" + row.client(),
                                        "c" + row.label(),
                                        "p" + row.person(),
                                        "" + row.day(),
                                        "" + row.a(),
                                        "" + row.b(),
                                        row.colour(),
                                        row.text()))));
    }

    private Csv csv(List<Row> rows, String label) throws IOException {
        return new Csv(file(rows), label).asWritten("person", "day", "a", "b");
    }

    private Csv table(List<Row> rows) throws IOException {
        return csv(rows, "label").select("a", "b", "colour");
    }

    private TextFiles authors(List<Row> rows) throws IOException {
        Path all = Files.createDirectory(fresh("authors"));
        for (var own : byClient(rows).entrySet())
            Files.write(
                    all.resolve(own.getKey() + ".txt"),
                    own.getValue().stream().map(Row::text).toList());
        return new TextFiles(all);
    }

    private static Map<String, List<Row>> byClient(List<Row> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(row -> "s" + row.client(), TreeMap::new, Collectors.toList()));
    }

    private Leaf leaf(List<Row> rows) throws IOException {
        Map<String, Object> users = new TreeMap<>();
        byClient(rows)
                .forEach((user, own) -> users.put(
                        user,
                        Map.of(
                                "x",
                                own.stream()
                                        .map(row -> List.of(row.a(), row.b()))
                                        .toList(),
                                "y",
                                own.stream().map(Row::label).toList())));
        return new Leaf(write(
                "own.json",
                Stream.of(new Gson()
                        .toJson(new TreeMap<>(Map.of("users", users.keySet(), "user_data", users)).descendingMap()))));
    }

    private Npz npz(List<Row> rows, Function<Row, Number> label) throws IOException {
        Path file = fresh("own.npz");
        float[] labels = new float[rows.size()];
        for (int k = 0; k < labels.length; k++)
            labels[k] = label.apply(rows.get(k)).floatValue();
        try (NpzWriter npz = new NpzWriter(file)) {
            npz.floats("x", List.of(2), samples(rows).features());
            npz.floats("y", List.of(1), labels);
        }
        return new Npz(file);
    }

    private ImageFolder images(List<Row> rows) throws IOException {
        Path all = fresh("clinics");
        for (Row row : rows) {
            BufferedImage image = new BufferedImage(4, 4, BufferedImage.TYPE_INT_RGB);
            image.setRGB(0, 0, 4, 4, new SplittableRandom(row.id()).ints(16).toArray(), 0, 4);
            Path place = Files.createDirectories(all.resolve("s" + row.client() + "/c" + row.label()));
            ImageIO.write(
                    image, "bmp", Files.createTempFile(place, "image", ".bmp").toFile());
        }
        return new ImageFolder(all).clients(true).size(4);
    }
}
