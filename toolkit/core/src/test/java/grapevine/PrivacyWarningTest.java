package grapevine;

import static grapevine.fixtures.StandardError.linesOf;
import static grapevine.fixtures.StandardError.warningsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import grapevine.algorithms.LocalOnly;
import grapevine.attacks.Backdoor;
import grapevine.attacks.LabelFlip;
import grapevine.data.BadlyScaled;
import grapevine.data.ByClient;
import grapevine.data.CanonicalOrder;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.Digits;
import grapevine.data.DrawnShards;
import grapevine.data.EachSeed;
import grapevine.data.Few;
import grapevine.data.FirstExamples;
import grapevine.data.HeldOut;
import grapevine.data.Iid;
import grapevine.data.ImageFolder;
import grapevine.data.JpegNoise;
import grapevine.data.Leaf;
import grapevine.data.LibSvm;
import grapevine.data.Npz;
import grapevine.data.Samples;
import grapevine.data.SharedExamples;
import grapevine.data.Source;
import grapevine.data.Sources;
import grapevine.data.Standardised;
import grapevine.data.TableSource;
import grapevine.data.TextFiles;
import grapevine.data.Window;
import grapevine.data.WrongLabels;
import grapevine.data.internal.formats.NpzWriter;
import grapevine.privacy.DpFedAvg;
import grapevine.privacy.DpSgd;
import grapevine.training.ClassWeights;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/**
 * From the file to the first step, without noise and with q = 1. Either one row moves the clipped sums by no more than
 * the accountant assumes and the run is silent, or it moves them by more and the run names the steps.
 */
class PrivacyWarningTest {
    private static final double CLIP = 0.01, ROUNDING = 1e-3;
    private static final String SPLIT = "the test split", TABLE = "the table's", TARGET = "the scale of the target";
    private static final List<Row> ROWS = rows(1, 62), TESTS = rows(100, 112);
    private static final Row OUTLIER = new Row(0, 1, 1, 900, -700);

    @TempDir
    Path folder;

    private record Row(int id, int client, int label, float a, float b) {
        String text() {
            return "w" + id + " v" + Math.round(a);
        }
    }

    /** Writes the rows as a user's files, and reads them. */
    private interface Route {
        Experiment of(List<Row> rows) throws IOException;
    }

    /** Every example twice. */
    record Doubled(Source source) implements Derived {
        @Override
        public Dataset change(Dataset all) {
            return all.with(
                    all.train()
                            .at(IntStream.range(0, 2 * all.train().size())
                                    .map(k -> k / 2)
                                    .toArray()),
                    all.test());
        }
    }

    @Test
    @Tag("slow")
    void filesWithClientsAndTestExamplesAreCovered() throws IOException {
        check(rows -> on(tested(rows, "label").texts("text")));
        check(rows -> on(images(rows)));
        check(rows -> on(leaf(rows)));
        check(rows -> two().data(dataset(rows)));
        check(rows -> two().model("linear")
                .data(Dataset.numeric("own", List.of(2), measured(rows), measured(TESTS))
                        .clients(List.of("a", "b"))));
        check(rows -> on(npz(rows)).centralized());
    }

    @Tag("long")
    @Test
    void stepsThatTreatEachRowByItselfAreCovered() throws IOException {
        check(rows -> on(new EachSeed(new BadlyScaled(new CanonicalOrder(leaf(rows)), 1, 0))));
        check(rows -> on(leaf(rows)).trainWith(new ClassWeights(1, 3)).attack(1, new LabelFlip()));
        check(rows -> on(images(rows)).corruption(new JpegNoise(1, 0.5)));
    }

    @Tag("long")
    @Test
    void aTestSplitIsNamed() throws IOException {
        check(rows -> on(csv(rows, "label").texts("text")), SPLIT);
        check(rows -> on(images(rows).test(null)), SPLIT);
        check(rows -> on(leaf(rows).test(null)), SPLIT);
        check(rows -> on(npz(rows).arrays("x", "y")).centralized(), SPLIT);
        check(rows -> on(authors(rows)), SPLIT);
    }

    @Tag("long")
    @Test
    void statisticsOfTheDataAreNamed() throws IOException {
        check(rows -> on(table(rows)), TABLE);
        check(rows -> two().data(table(rows).load()), TABLE);
        check(rows -> on(tested(rows, "a").leaveOut("text")).model("linear"), TABLE);
        check(rows -> on(table(rows).window(new Window(3))), TABLE, "overlapping windows");
        check(
                rows -> on(new TableSource(Table.read().csv(csvFile(rows).toFile()), "label")
                        .clients("site")
                        .leaveOut("text")),
                SPLIT,
                TABLE);
        check(rows -> on(new Standardised(leaf(rows))), "of Standardised");
        check(rows -> two().data(new Standardised(leaf(rows)).load()), "the scaling");
        check(
                rows -> on(new Leaf(leafFile(rows, Row::a)).test(leafFile(TESTS, Row::a)))
                        .model("linear"),
                TARGET);
        check(rows -> on(new LibSvm(sparse(rows), sparse(TESTS))).centralized(), "the number of features");
    }

    @Tag("long")
    @Test
    void choicesByPositionAreNamed() throws IOException {
        check(rows -> on(leaf(rows)).validation(0.3), "validation(share)");
        check(rows -> on(new HeldOut(leaf(rows), 0.3, 0)), "HeldOut");
        check(rows -> on(new Few(leaf(rows), 30, 0)), "Few");
        check(rows -> on(new FirstExamples(leaf(rows), 50, 5)), "FirstExamples");
        check(rows -> on(new DrawnShards(leaf(rows), 10, 20, 0)), "DrawnShards");
        check(rows -> on(new WrongLabels(leaf(rows), 0.3, 0)), "WrongLabels");
        check(rows -> on(images(rows)).attack(1, new Backdoor()), "Backdoor");
        check(rows -> on(leaf(rows)).partition(new Iid()), "the partition Iid");
        check(rows -> on(leaf(rows)).dirichlet(1), "the partition Dirichlet");
    }

    @Test
    void repeatedExamplesAreNamed() throws IOException {
        check(rows -> on(leaf(rows)).partition(new SharedExamples(50)), "repeats examples");
        check(rows -> on(new Doubled(leaf(rows))), "Doubled");
    }

    @Tag("long")
    @Test
    void startingWeightsAreNamed() throws IOException {
        check(
                rows -> {
                    Experiment open = on(leaf(rows));
                    Path weights = fresh("start.safetensors");
                    try (Run run = open.run(1)) {
                        run.model().save(weights);
                    }
                    return open.startFrom(weights);
                },
                "startFrom");
    }

    @Test
    void balancedClassWeightsAreNamedWhereOneMoreRowHasThemRefused() {
        Experiment weighted = two().trainWith(new DpSgd(1, 1), new ClassWeights());
        assertNames(weighted.data(dataset(ROWS.subList(0, 60))), "class weights");
        assertThrows(IllegalArgumentException.class, () -> weighted.data(dataset(ROWS))
                .run(0));
    }

    @Test
    void dpFedAvgCoversWhatStaysWithinAClient() throws IOException {
        checkClient(rows -> server().data(authors(rows)));
        checkClient(rows -> server().data(leaf(rows)));
        checkClient(rows -> server().data(table(rows).window(new Window(3))), TABLE);
        checkClient(rows -> server().data(leaf(rows)).partition(new Iid()), "the partition Iid");
    }

    @Test
    void publicDataAreSilentUnlessAStepMixesOrRepeatsExamples() {
        Source digits = new Digits(40, 10, 0);
        Experiment plain = on(digits).trainWith(new DpSgd(1, 1));
        assertNames(plain);
        assertNames(plain.data(new Few(digits, 30, 0)).dirichlet(1).validation(0.2));
        assertNames(server().data(digits));
        assertNames(plain.data(new Standardised(digits)), "of Standardised");
        assertNames(plain.partition(new SharedExamples(30)), "repeats examples");
        for (String name : Sources.names()) // with this partition, nothing is loaded
        assertEquals(
                    List.of(),
                    PrivacyWarning.of(
                            plain.setup().with("data", Sources.named(name)).with("partition", new ByClient())),
                    name);
    }

    @Test
    void theWarningIsPrintedOnceAlsoForSeveralRuns() throws IOException {
        Experiment open = on(csv(ROWS, "label").leaveOut("text")).algorithm(new LocalOnly(0.1));
        assertNames(open);
        Experiment noisy = open.trainWith(new DpSgd(1, 1));
        List<String> once = List.of(
                "warning: The epsilon of DpSgd does not cover a row, text or image of the data in these steps (see docs/how-to/privacy.md):",
                "  - the test split; call test(file)",
                "  - the table's means, deviations and categories; encode the rows with public numbers, and pass a Dataset");
        assertEquals(once, warningsOf(() -> {
            try (Run run = noisy.run(0)) {
                run.fork(same -> same.batch(3)).close();
            }
        }));
        assertEquals(once, warningsOf(() -> Experiment.compare(noisy, open.trainWith(new DpSgd(1, 2)))
                .run(0)
                .close()));
        assertEquals(once, ofPrivacy(() -> Sweep.of(noisy)
                .algorithm("alone", same -> same)
                .seeds(0, 1)
                .run(1)));
    }

    private static List<String> ofPrivacy(Runnable action) {
        return linesOf(action).stream()
                .filter(line -> line.matches("(warning: The epsilon|  - ).*"))
                .toList();
    }

    private static void assertNames(Experiment experiment, String... steps) {
        List<String> said = ofPrivacy(() -> experiment.run(0).close());
        assertEquals(steps.length == 0 ? 0 : steps.length + 1, said.size(), experiment + " says " + said);
        for (int k = 0; k < steps.length; k++) assertTrue(said.get(k + 1).contains(steps[k]), said.toString());
    }

    private static void check(Route route, String... steps) throws IOException {
        Experiment original = route.of(ROWS);
        double[][] sums = sums(original);
        List<Row> rest = ROWS.subList(1, ROWS.size());
        double added = distance(sums, sums(route.of(after(OUTLIER, ROWS))));
        double removed = distance(sums, sums(route.of(rest)));
        double changed = distance(sums, sums(route.of(after(new Row(0, 0, 1, 900, -700), rest))));
        double most = Math.max(Math.max(added, removed), changed / 2);
        String moved = original + " moves by " + List.of(added, removed, changed);
        if (steps.length == 0) assertEquals(1, most, ROUNDING, moved);
        else assertTrue(most > 1 + ROUNDING, moved);
        assertNames(original.trainWith(new DpSgd(CLIP, 0)), steps);
    }

    /** Replaces the data of client 1, and looks at what client 0 learns. */
    private static void checkClient(Route route, String... steps) throws IOException {
        List<Row> replaced = Stream.concat(
                        after(OUTLIER, rows(200, 240)).stream().filter(row -> row.client() == 1),
                        ROWS.stream().filter(row -> row.client() == 0))
                .toList();
        double moved = distance(sums(route.of(ROWS))[0], sums(route.of(replaced))[0]);
        assertEquals(steps.length > 0, moved > ROUNDING, "client 0 moves by " + moved);
        assertNames(route.of(ROWS), steps);
    }

    /** Each client's sum of clipped gradients, in clipping norms. */
    private static double[][] sums(Experiment experiment) {
        Experiment alone = Experiment.of(experiment.setup().with("topology", two().topology()))
                .algorithm(new LocalOnly(1 / CLIP))
                .batch(200)
                .trainWith(new DpSgd(CLIP, 0));
        List<int[]> shares = alone.partition();
        try (Run run = Run.of(alone, true)) {
            double[][] sums = run.models(), after = run.run(1).models();
            for (int i = 0; i < sums.length; i++)
                for (int k = 0; k < sums[i].length; k++) sums[i][k] = (sums[i][k] - after[i][k]) * shares.get(i).length;
            return sums;
        }
    }

    private static double distance(double[][] one, double[][] other) {
        return IntStream.range(0, one.length)
                .mapToDouble(i -> distance(one[i], other[i]))
                .sum();
    }

    private static double distance(double[] one, double[] other) {
        if (one.length != other.length) return Double.POSITIVE_INFINITY;
        return Math.sqrt(IntStream.range(0, one.length)
                .mapToDouble(k -> Math.pow(one[k] - other[k], 2))
                .sum());
    }

    private static Experiment two() {
        return Experiment.complete(2).model("softmax");
    }

    private static Experiment on(Source source) {
        return two().data(source);
    }

    private static Experiment server() {
        return Experiment.federated(2, 2).model("softmax").algorithm(new DpFedAvg(0.1, 1, 1));
    }

    private static List<Row> rows(int from, int to) {
        SplittableRandom random = new SplittableRandom(from);
        return IntStream.range(from, to)
                .mapToObj(id -> new Row(id, id % 2, id / 2 % 2, random.nextFloat(-2, 2), random.nextFloat(-2, 2)))
                .toList();
    }

    private static List<Row> after(Row first, List<Row> rows) {
        return Stream.concat(Stream.of(first), rows.stream()).toList();
    }

    private static List<Row> ofClient(int client, List<Row> rows) {
        return rows.stream().filter(row -> row.client() == client).toList();
    }

    private static Samples samples(List<Row> rows) {
        float[] features = new float[2 * rows.size()];
        for (int k = 0; k < features.length; k++)
            features[k] = k % 2 == 0 ? rows.get(k / 2).a() : rows.get(k / 2).b();
        return new Samples(features, rows.stream().mapToInt(Row::label).toArray())
                .of(rows.stream().mapToInt(Row::client).toArray());
    }

    private static Samples measured(List<Row> rows) {
        float[] targets = new float[rows.size()];
        for (int k = 0; k < targets.length; k++) targets[k] = rows.get(k).a();
        return Samples.numeric(samples(rows).features(), targets, targets.length)
                .of(samples(rows).subjects());
    }

    private static Dataset dataset(List<Row> rows) {
        return new Dataset("own", List.of(2), List.of("no", "yes"), samples(rows), samples(TESTS))
                .clients(List.of("a", "b"));
    }

    private Path fresh(String name) throws IOException {
        return Files.createTempDirectory(folder, "files").resolve(name);
    }

    private Path csvFile(List<Row> rows) throws IOException {
        List<String> lines = new ArrayList<>(List.of("site,label,a,b,text"));
        for (Row row : rows)
            lines.add("s" + row.client() + ",c" + row.label() + "," + row.a() + "," + row.b() + "," + row.text());
        return Files.write(fresh("own.csv"), lines);
    }

    private Csv csv(List<Row> rows, String label) throws IOException {
        return new Csv(csvFile(rows), label).clients("site");
    }

    private Csv tested(List<Row> rows, String label) throws IOException {
        return csv(rows, label).test(csvFile(TESTS));
    }

    private Csv table(List<Row> rows) throws IOException {
        return tested(rows, "label").leaveOut("text");
    }

    /** Only the outlier has a third feature. */
    private Path sparse(List<Row> rows) throws IOException {
        return Files.write(
                fresh("own.svm"),
                rows.stream()
                        .map(row -> row.label() + " 1:" + row.a() + (row.id() == 0 ? " 3:" : " 2:") + row.b())
                        .toList());
    }

    private TextFiles authors(List<Row> rows) throws IOException {
        Path all = Files.createDirectory(fresh("authors"));
        for (int i = 0; i < 2; i++)
            Files.write(
                    all.resolve(i + ".txt"),
                    ofClient(i, rows).stream()
                            .map(row -> row.text().repeat(row.id() == 0 ? 30 : 1))
                            .toList());
        return new TextFiles(all);
    }

    private Leaf leaf(List<Row> rows) throws IOException {
        return new Leaf(leafFile(rows, Row::label)).test(leafFile(TESTS, Row::label));
    }

    private Path leafFile(List<Row> rows, Function<Row, Number> label) throws IOException {
        List<String> users = Stream.of(ofClient(0, rows), ofClient(1, rows))
                .map(own -> new Gson()
                        .toJson(Map.of(
                                "x",
                                own.stream()
                                        .map(row -> List.of(row.a(), row.b()))
                                        .toList(),
                                "y",
                                own.stream().map(label).toList())))
                .toList();
        return Files.writeString(
                fresh("own.json"),
                "{\"users\": [\"a\", \"b\"], \"user_data\": {\"a\": " + users.get(0) + ", \"b\": " + users.get(1)
                        + "}}");
    }

    private Npz npz(List<Row> rows) throws IOException {
        Path file = fresh("own.npz");
        try (NpzWriter npz = new NpzWriter(file)) {
            npz.floats("x", List.of(2), samples(rows).features());
            npz.integers("y", samples(rows).labels());
            npz.floats("x_test", List.of(2), samples(TESTS).features());
            npz.integers("y_test", samples(TESTS).labels());
        }
        return new Npz(file);
    }

    private ImageFolder images(List<Row> rows) throws IOException {
        return new ImageFolder(imageFiles(rows)).clients(true).size(6).test(imageFiles(TESTS));
    }

    private Path imageFiles(List<Row> rows) throws IOException {
        Path all = fresh("clinics");
        for (Row row : rows) {
            BufferedImage image = new BufferedImage(6, 6, BufferedImage.TYPE_INT_RGB);
            image.setRGB(0, 0, 6, 6, new SplittableRandom(row.id()).ints(36).toArray(), 0, 6);
            Path place = Files.createDirectories(all.resolve("s" + row.client() + "/c" + row.label()));
            ImageIO.write(image, "bmp", place.resolve(row.id() + ".bmp").toFile());
        }
        return all;
    }
}
