package grapevine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.base.NoiseSecret;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.LinkMatrix;
import grapevine.charts.Chart;
import grapevine.charts.render.PictureText;
import grapevine.data.Csv;
import grapevine.data.ImageFolder;
import grapevine.data.TableSource;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.metrics.ClassificationScores;
import grapevine.privacy.DpFedAvg;
import grapevine.privacy.DpSgd;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants rare names and values in the inputs, and searches every file that is meant for others. */
class FilesForOthersTest {
    /** Every planted name contains the first, and every planted number one of the others. */
    private static final List<String> PLANTED = List.of("qzx", "987654", "9.8765", "0.43217");

    @TempDir
    private Path folder;

    private Path inputs, out;

    @BeforeEach
    void plant() throws IOException {
        inputs = Files.createDirectory(folder.resolve("qzx-home"));
        out = Files.createDirectory(folder.resolve("out"));
        write("table.csv", "qzxAge,qzxPay,qzxTown,qzxSite,qzxIll\n" + rows(240, true) + "0.5,987654,qzxBob,qzxA,yes\n");
        write("sites/qzxA.csv", "qzxAge,qzxPay,qzxTown,qzxIll\n" + rows(80, false) + "0.5,987654,qzxBob,yes\n");
        write("sites/qzxB.csv", "qzxAge,qzxPay,qzxTown,qzxIll\n" + rows(70, false));
        write("links.csv", "source,target\nqzxA,qzxB\nqzxB,qzxC\n");
        write("devices.csv", "device,compute\nqzxA,1.25\nqzxB,2.5\nqzxC,3.75\nqzxUnused,9.8765\n");
        write("online.csv", "client,start,end\nqzxA,0,987654\nqzxB,0,50\nqzxC,0,50\n");
        write("weights.txt", "0.43217 0.56783\n0.56783 0.43217\n");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(inputs.resolve(name).getParent());
        Files.writeString(inputs.resolve(name), text);
    }

    private static String rows(int count, boolean sites) {
        Random random = new Random(count);
        StringBuilder text = new StringBuilder();
        for (int k = 0; k < count; k++) {
            double age = random.nextGaussian();
            text.append(age + "," + random.nextGaussian() + (random.nextBoolean() ? ",north," : ",south,"));
            text.append((sites ? "qzx" + "ABC".charAt(k % 3) + "," : "") + (age > 0 ? "yes\n" : "no\n"));
        }
        return text.toString();
    }

    private Csv table() {
        return new Csv(inputs.resolve("table.csv"), "qzxIll").clients("qzxSite").dropRows("qzxTown", "qzxBob");
    }

    private ImageFolder images() {
        Path photos = inputs.resolve("photos");
        try {
            for (int k = 0; k < 20; k++) {
                BufferedImage image = new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB);
                image.setRGB(k % 8, k / 8, 0xffffff);
                Path kind = Files.createDirectories(photos.resolve(k % 2 == 0 ? "qzxIll" : "qzxWell"));
                ImageIO.write(image, "png", kind.resolve("qzx" + k + ".png").toFile());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ImageFolder(photos);
    }

    private Experiment experiment(String kind) {
        Experiment three = Experiment.complete(3).model("softmax");
        Experiment linked =
                Experiment.on(Topology.read(inputs.resolve("links.csv"))).consensusOnly();
        return switch (kind) {
            case "table" -> three.data(table());
            case "corrected" ->
                three.data(table().replace("qzxTown", "qzxEve", "north").missing("987654"));
            case "folder" ->
                Experiment.complete(2).data(new Csv(inputs.resolve("sites"), "qzxIll").dropRows("qzxTown", "qzxBob"));
            case "memory" ->
                three.data(new TableSource(
                                tech.tablesaw.api.Table.read()
                                        .csv(inputs.resolve("table.csv").toFile()),
                                "qzxIll")
                        .clients("qzxSite")
                        .dropRows("qzxTown", "qzxBob"));
            case "given" -> three.data(table().load());
            case "named" ->
                three.topology(new Topology(
                                "sites", Topology.complete(3).neighbors(), 0, List.of("qzxA", "qzxB", "qzxC")))
                        .data(table().load());
            case "images" -> three.data(images()).metric(new ClassificationScores().positive("qzxIll"));
            case "graph" -> linked;
            case "speeds" -> linked.timing(t -> t.compute(LinkMatrix.read(inputs.resolve("devices.csv"))));
            case "trace" -> linked.availability(a -> a.trace(AvailabilityTrace.read(inputs.resolve("online.csv"))));
            case "weights" -> {
                MixingMatrix weights = MixingMatrix.read(inputs.resolve("weights.txt"));
                yield Experiment.on(weights.topology()).consensusOnly().mixing(weights);
            }
            case "rows private" -> three.data(table()).trainWith(new DpSgd(1, 1));
            case "clients private" -> Experiment.federated(3, 2).data(table()).algorithm(new DpFedAvg(0.1, 1, 1));
            default -> throw new IllegalArgumentException(kind);
        };
    }

    /** Writes each kind of file for others into {@link #out}. */
    private void share(Experiment experiment) throws IOException {
        Run run = experiment.tensorBoard(out.resolve("logs")).run(2);
        for (String ending : List.of("svg", "png", "pdf", "json", "html"))
            run.chart().save(out.resolve("run." + ending));
        run.fork(e -> e.evaluateEvery(3)).run(1).chart().save(out.resolve("fork.svg"));
        Experiment.compare(experiment, experiment.seed(4)).run(1).chart().save(out.resolve("comparison.svg"));
        Results results = Sweep.of(experiment).seeds(1, 2).run(1);
        results.publishCurves(out.resolve("published.csv"));
        Files.writeString(out.resolve("checklist.md"), results.checklist());
        results.plot("round", "consensusDistance").chart().save(out.resolve("sweep.svg"));
        Contender one = Contender.of("one", experiment, 1);
        Judgement judgement = Claim.that("it agrees")
                .lowest("consensusDistance")
                .system(one)
                .rival(Contender.of("two", experiment, 2))
                .control(Contender.of("three", experiment, 3))
                .floor(Contender.of("four", experiment, 4))
                .seeds(1, 2)
                .untuned()
                .run();
        judgement.save(out.resolve("claim.json")).publish(out.resolve("claim.csv"));
    }

    /** Each of these texts with a file that holds it, in its name, its bytes or its metadata. */
    private List<String> found(List<String> texts) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(out)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                byte[] bytes = Files.readAllBytes(file);
                String name = out.relativize(file).toString(), metadata = Objects.toString(PictureText.read(bytes), "");
                boolean packed = name.matches(".*\\.(png|pdf)"); // compressed bytes spell anything
                String all = name + metadata + (packed ? "" : new String(bytes, ISO_8859_1));
                String readable = all.replaceAll("[A-Za-z0-9+/]{200,}|\\d*\\.\\d{9,}", ""); // so do ciphers and digits
                texts.stream()
                        .filter(text -> (text.length() > 8 ? all : readable).contains(text))
                        .forEach(text -> found.add(text + " in " + name));
            }
        }
        return found;
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            strings = {
                "table",
                "corrected",
                "folder",
                "memory",
                "given",
                "named",
                "images",
                "graph",
                "speeds",
                "trace",
                "weights",
                "rows private",
                "clients private"
            })
    void noFileForOthersHoldsAPlantedValue(String kind) throws IOException {
        share(experiment(kind));
        assertEquals(List.of(), found(PLANTED));
    }

    @Test
    @Tag("slow")
    void noFileOfAPrivateRunHoldsTheSecretOrAPlainChecksum() throws IOException {
        Experiment experiment = experiment("rows private");
        share(experiment);

        byte[] secret = Files.readAllBytes(NoiseSecret.file());
        assertEquals(
                List.of(),
                found(List.of(
                        experiment.setup().learning().checksum(),
                        HexFormat.of().formatHex(secret),
                        Base64.getEncoder().encodeToString(secret))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rows private", "clients private"})
    void aPrivateModelHoldsTheLayoutButNoValueOfASingleRow(String kind) throws IOException {
        Csv withBob = new Csv(inputs.resolve("table.csv"), "qzxIll").clients("qzxSite");
        Csv corrected = withBob.replace("qzxTown", "qzxBob", "north")
                .missingIn("qzxPay", "987654")
                .fillMissing(true);

        for (Csv table : List.of(withBob, corrected)) {
            experiment(kind).data(table).run(2).model().save(out.resolve("model.safetensors"));
            assertEquals(
                    List.of("qzxPay in model.safetensors"), found(List.of("qzxPay", "qzxBob", "987654", "9.8765")));
        }
    }

    @Test
    void aFigureOfAPrivateRunHoldsNoFinalNumberThatItDoesNotDraw() throws IOException {
        Run run = experiment("rows private").run(2);
        run.chart("accuracy").save(out.resolve("run.svg"));
        assertEquals(List.of(), found(List.of("" + run.value("loss"), "consensusDistance")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"table", "folder", "images", "speeds", "trace", "weights", "rows private", "clients private"})
    void aFigureRepeatsItsRunBesideItsFiles(String kind) {
        Run run = experiment(kind).run(2).fork(e -> e.evaluateEvery(3)).run(2);
        run.chart().save(inputs.resolve("run.svg"));
        assertArrayEquals(run.models(), Run.from(inputs.resolve("run.svg")).models());
    }

    @Test
    void aRenamedCurveKeepsNothingOfItsFirstName() throws IOException {
        Experiment one = experiment("table");
        Chart chart = Experiment.compare(one, one.data(table().leaveOut("qzxPay")))
                .run(1)
                .chart()
                .names("a", "b");

        for (String ending : List.of("json", "html")) chart.save(out.resolve("named." + ending));

        assertEquals(List.of(), found(PLANTED));
    }

    @Test
    void aFigureRepeatsAForkWithOtherNoise() {
        Run run = experiment("rows private")
                .run(2)
                .fork(e -> e.trainWith(new DpSgd(1, 30)))
                .run(2);
        run.chart().save(inputs.resolve("run.svg"));

        assertArrayEquals(run.models(), Run.from(inputs.resolve("run.svg")).models());
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "rows private"})
    void aFigureOfASweepRepeatsItBesideItsFiles(String kind) {
        Results results = Sweep.of(experiment(kind)).seeds(1, 2).run(2);
        Path picture = inputs.resolve("sweep.svg");
        results.plot("round", "accuracy").chart().save(picture);
        assertEquals(results.table().printAll(), Results.from(picture).table().printAll());
    }

    @ParameterizedTest
    @ValueSource(strings = {"speeds", "rows private"})
    void aFigureWithTwoPanelsOfOneRunRepeatsIt(String kind) {
        Run run = experiment(kind).run(2);
        Chart.grid(2, run.chart(), run.chart("consensusDistance")).save(inputs.resolve("run.svg"));
        assertEquals(2, Run.from(inputs.resolve("run.svg")).rounds());
    }

    @Test
    void aFigureNamesTheFileThatIsMissingOrHasChanged() throws IOException {
        Path picture = out.resolve("run.svg"), devices = out.resolve("devices.csv");
        experiment("speeds").run(2).chart().save(picture);
        Files.copy(inputs.resolve("links.csv"), out.resolve("links.csv"));
        assertEquals(
                "Run.from(path) needs the files of the data beside the picture, got no devices.csv", refusal(picture));

        String rows = Files.readString(inputs.resolve("devices.csv"));
        Files.writeString(devices, rows.replace("2.5", "2.6"));
        assertTrue(refusal(picture).endsWith(", got other contents of devices.csv"));
        Files.writeString(devices, rows.replace("\n", "\r\n"));
        assertEquals(2, Run.from(picture).rounds());
    }

    @Test
    void aFigureWhoseFileIsGoneHoldsNothingOfIt() throws IOException {
        Run run = experiment("speeds").run(2);
        Files.delete(inputs.resolve("devices.csv"));
        run.chart().save(out.resolve("run.svg"));
        assertEquals(List.of(), found(PLANTED));
        assertTrue(refusal(out.resolve("run.svg")).endsWith("its metadata say why it cannot"));
    }

    @Test
    void aFigureOfAPrivateRunIsRefusedWithoutItsSecret() {
        Path picture = inputs.resolve("run.svg"), other = folder.resolve("secret");
        experiment("rows private").run(2).chart().save(picture);
        String refusal =
                "Run.from(path) needs the secret with which this private run drew its noise, got none or another in "
                        + other + "; only its author can repeat it";
        assertEquals(refusal, OtherSecret.in(other, () -> refusal(picture)));
        assertFalse(Files.exists(other));
        OtherSecret.in(other, NoiseSecret::ofUser);
        assertEquals(refusal, OtherSecret.in(other, () -> refusal(picture)));
    }

    private static String refusal(Path picture) {
        return assertThrows(IllegalArgumentException.class, () -> Run.from(picture))
                .getMessage();
    }
}
