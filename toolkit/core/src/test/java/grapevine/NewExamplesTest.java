package grapevine;

import static grapevine.TrainedModelTest.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.BadlyScaled;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.Digits;
import grapevine.data.Few;
import grapevine.data.LibSvm;
import grapevine.data.Npz;
import grapevine.data.Samples;
import grapevine.data.Showers;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.data.Target;
import grapevine.inference.Predictions;
import grapevine.inference.TrainedModel;
import grapevine.lab.setup.Given;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** A saved model encodes new rows, files and images like its training data. */
class NewExamplesTest {
    private static final Digits DIGITS = new Digits(60, 20, 0);

    @TempDir
    Path folder;

    private TrainedModel trained(Source data, int rounds) {
        try (Run run = Experiment.complete(2)
                .data(data)
                .model(data.load().numeric() ? "linear" : "softmax")
                .run(rounds)) {
            return TrainedModel.load(run.model().save(folder.resolve("model.safetensors")));
        }
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    /** A table with a row for each of 0 .. 100, shuffled. */
    private Path table(String header, IntFunction<String> row) throws IOException {
        return write(
                "train.csv",
                IntStream.range(0, 101)
                        .map(k -> k * 37 % 101)
                        .mapToObj(row)
                        .collect(Collectors.joining("\n", header + "\n", "\n")));
    }

    private Csv fruit() throws IOException {
        return new Csv(
                table(
                        "grams,colour,fruit",
                        k -> (100.5 + k) + (k % 2 == 0 ? ",red," : ",green,") + (k < 50 ? "plum" : "apple")),
                "fruit");
    }

    private static void assertClose(Predictions expected, Predictions actual) {
        assertEquals(expected.size(), actual.size());
        for (int k = 0; k < expected.size(); k++) assertArrayEquals(expected.outputs()[k], actual.outputs()[k], 1e-4f);
    }

    @Test
    void filesTablesAndRowsAreEncodedLikeTestRows() throws IOException {
        Csv csv = fruit().test(write("test.csv", "grams,colour,fruit\n110.5,red,plum\n190,green,apple\n"));
        Path other = write("new.csv", "note;colour;grams\r\nx;red;110,5\r\ny;green;190\r\n");
        Table table =
                Table.create(StringColumn.create("colour", "red", "green"), DoubleColumn.create("grams", 110.5, 190));
        for (Source data : List.of(csv, new Standardised(new Few(csv, 40, 0)))) {
            TrainedModel model = trained(data, 50);
            Samples test = data.load().test();
            assertClose(model.predict(test), model.predict(other));
            assertClose(model.predict(test), model.predict(table));
            assertClose(model.predict(test.at(1)), model.predict(Map.of("grams", 190, "colour", "green")));
            assertArrayEquals(test.at(1).features(), model.encode(other)[1], 1e-6f);
            assertEquals(
                    List.of("plum", "apple"),
                    model.predict(other).csv(folder.resolve("out.csv")).labels());
            assertEquals(List.of("grams", "colour"), model.columns());
            assertTrue(refusal(() -> model.predict(Map.of("grams", 190))).contains("colour"));
        }
        assertTrue(Files.readString(folder.resolve("out.csv")).startsWith("prediction,p(apple),p(plum)\nplum,0.0"));
    }

    @Test
    void theEncodingIsThatOfTheRunEvenIfItsFileIsGone() throws IOException {
        Csv csv = fruit();
        try (Run run = Experiment.ring(3).data(csv).run(1)) {
            var row = Map.of("grams", 190, "colour", "green");
            Predictions before = run.model().predict(row);
            Files.delete(csv.file());
            assertClose(before, run.model().predict(row));
        }
    }

    @Test
    void numericTargetsComeInTheUnitOfTheData() throws IOException {
        Path houses = table("area,price", k -> (50.5 + k) + "," + 3000 * (50.5 + k));
        TrainedModel model = trained(new Csv(houses, "price").target(Target.NUMBER), 200);
        assertArrayEquals(
                new double[] {180_000, 600_000},
                model.predict(new double[][] {{60}, {200}}).values(),
                1);
    }

    @Test
    void builtInTablesTakeUnscaledNumbers() throws IOException {
        Showers showers = new Showers(80, 20, 0);
        Samples first = showers.load().test().at(0);
        var scales = showers.load().metadata().featureScales();
        double[] raw = IntStream.range(0, 10)
                .mapToDouble(k -> scales.get(k).restore(first.features()[k]))
                .toArray();
        String line = Arrays.toString(raw).replaceAll("[\\[\\]]", "") + "\n";
        TrainedModel model = trained(showers, 1);
        assertClose(model.predict(first), model.predict(raw));
        assertClose(model.predict(first), model.predict(write("bare.csv", line)));
        assertClose(model.predict(first), model.predict(write("pandas.csv", "0,1,2,3,4,5,6,7,8,9\n" + line)));
        assertTrue(
                refusal(() -> model.predict(write("indexed.csv", "0," + line))).contains("10 numbers"));
        assertEquals(
                "predict(examples) needs 10 numbers per example, got 2; the model takes 10 features",
                refusal(() -> model.predict(new double[2])));
        raw[3] = Double.NaN;
        assertEquals("predict(...) needs finite numbers, got NaN in example 1", refusal(() -> model.predict(raw)));
    }

    @Test
    void libSvmFilesAreNumberedLikeTheTrainingFile() throws IOException {
        Path train = write("train.svm", "1 0:1 2:1\n-1 1:1\n".repeat(5)), fresh = write("new.svm", "1 1:7\n");
        assertArrayEquals(
                new float[][] {{0, 7, 0}}, trained(new LibSvm(train, train), 0).encode(fresh));
        Path fromOne = write("one.svm", "1 1:1 3:1\n-1 2:1\n".repeat(5));
        assertArrayEquals(
                new float[][] {{7, 0, 0}},
                trained(new LibSvm(fromOne, fromOne), 0).encode(fresh));
    }

    @Test
    void arraysAreReadLikeTheTrainingArrays() {
        Path file = Path.of("src/test/resources/formats/arrays/keras.npz");
        TrainedModel model = trained(new Npz(file), 1);
        assertClose(model.predict(new Npz(file).load().test()), model.predict(file));
    }

    /** A test digit at twice its size. */
    private Path digit(int k, String name) throws IOException {
        float[] pixels = DIGITS.load().test().at(k).features();
        BufferedImage image = new BufferedImage(56, 56, BufferedImage.TYPE_INT_RGB);
        for (int y = 0; y < 56; y++)
            for (int x = 0; x < 56; x++) image.setRGB(x, y, 0x010101 * Math.round(255 * pixels[y / 2 * 28 + x / 2]));
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        ImageIO.write(image, "png", file.toFile());
        return file;
    }

    @Test
    void imagesAndFoldersAreResizedAndScaled() throws IOException {
        Path first = digit(0, "new/a.png");
        digit(1, "new/more/b.PNG");
        write("new/notes.txt", "no image");
        write("new/._a.png", "left by macOS");
        for (Source data : List.of(DIGITS, new BadlyScaled(new Standardised(DIGITS), 2, 0))) {
            TrainedModel model = trained(data, 1);
            assertClose(model.predict(data.load().test().at(0)), model.predict(first));
            Predictions both = model.predict(first.getParent());
            assertClose(model.predict(data.load().test().at(0, 1)), both);
            assertEquals(
                    List.of("a.png", "more/b.PNG"),
                    both.table().stringColumn("file").asList());
            double[] bytes = new double[784];
            bytes[9] = 255;
            assertEquals(
                    "predict(...) needs pixels in [0, 1], got 255.0 in example 1", refusal(() -> model.predict(bytes)));
        }
    }

    record Halved(Source source) implements Derived {
        @Override
        public Dataset change(Dataset all) {
            return all.with(times(0.5f, all.train()), times(0.5f, all.test()));
        }
    }

    private static Samples times(float factor, Samples samples) {
        float[] features = samples.features().clone();
        for (int k = 0; k < features.length; k++) features[k] *= factor;
        return new Samples(features, samples.labels());
    }

    @Test
    void preprocessingThatCannotBeRepeatedIsRefused() throws IOException {
        Path image = digit(0, "a.png");
        assertTrue(refusal(() -> trained(new Halved(DIGITS), 0).predict(image)).endsWith("call predict(samples)"));
        Samples bytes = times(255, DIGITS.load().test());
        TrainedModel onBytes = trained(new Given(DIGITS.load().with(bytes, bytes)), 0);
        assertTrue(refusal(() -> onBytes.predict(image)).contains("pixels in [0, 1]"));
    }
}
