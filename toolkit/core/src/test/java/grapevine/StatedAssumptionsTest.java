package grapevine;

import static grapevine.fixtures.SmallTasks.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Blocks;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import grapevine.data.Digits;
import grapevine.data.Npz;
import grapevine.fixtures.NpzFiles;
import grapevine.fixtures.Refusals;
import grapevine.fixtures.StandardError;
import grapevine.graph.Topology;
import grapevine.inference.TrainedModel;
import grapevine.tasks.Models;
import grapevine.tasks.models.FixedInputBlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where data or calls can be meant in two ways, the output says once which was assumed, and otherwise nothing. */
class StatedAssumptionsTest {
    private final Random random = new Random(0);

    @TempDir
    Path folder;

    /** A file whose lines end at the slashes. */
    private Path file(String lines) {
        try {
            return Files.writeString(folder.resolve("own.csv"), lines.replace(" / ", "\n") + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertSaid(int times, String text, Runnable action) {
        List<String> lines = StandardError.warningsOf(action);
        assertEquals(times, lines.stream().filter(line -> line.contains(text)).count(), lines.toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            0,1 / a,b / b,c                         | 3 | 2
            0, 1, / a, b, / b, c,                   | 3 | 2
            0;1;2 / a;b;0.5 / b;c;2 / c;d;1         | 4 | 3
            0,1 / 0,2 / 2,1 / 1,3                   | 4 | 4
            0,1,2 / 0,2,0.5 / 2,1,0.5 / 1,3,2       | 4 | 4
            0,1 / 2,3 / 4,5                         | 6 | 3
            0,1 / 1,2 / 0,1                         | 3 | 2
            0,1 / 1,a / a,b                         | 4 | 3
            0 1 / a b / b c / c a                   | 3 | 3
            0 1 / 0 2 / 2 1 / 1 3                   | 4 | 4
            source,target / 0,1 / 0,2 / 2,1 / 1,3   | 4 | 4
            """)
    void theDefaultHeaderOfPandasIsALinkOnlyAboveNumberedClients(String lines, int clients, int links) {

        Topology graph = Topology.read(file(lines));
        int ends = 0;
        for (int i = 0; i < graph.clients(); i++) ends += graph.neighbors(i).size();
        assertEquals(List.of(clients, 2 * links), List.of(graph.clients(), ends));
    }

    @Test
    void aCallAboutDataIsRefusedBesideATask() {
        Experiment averaging = Experiment.ring(4).consensusOnly();
        String needs = " needs clients that train a model on data, got consensusOnly(); leave out one of the two";

        refused("the choice of model" + needs, () -> averaging.model("softmax"));
        refused("the choice of data" + needs, () -> averaging.data(new Digits(20, 20, 0)));
        refused("the choice of partition" + needs, () -> Sweep.of(averaging)
                .vary("alpha", Experiment::dirichlet, 0.1, 1.0));
    }

    @Test
    void arraysSayThatAVeryCommonRowIsTakenForDifferentCases() {
        Npz arrays = new NpzFiles(folder)
                .write(250, List.of(3), k -> k < 150 ? 0 : random.nextGaussian(), List.of(), k -> k < 50 ? 0 : k % 2);
        assertTrue(
                arrays.load().notes().toString().contains("a row that occurs 50 times is taken for different cases"));
    }

    /** Takes images of 5 x 5 pixels with their three channels last, as an exported model may. */
    private static final class ChannelsLastBlock extends SequentialBlock implements FixedInputBlock {
        ChannelsLastBlock() {
            add(Blocks.batchFlattenBlock()).add(Linear.builder().setUnits(2).build());
        }

        @Override
        public Shape exampleShape() {
            return new Shape(5, 5, 3);
        }
    }

    @Test
    @Tag("slow")
    void anEmptyLineInAFileOfNumbersIsARowOnlyIfRowsHaveOneNumber() {
        for (int width : new int[] {1, 2}) {
            Npz arrays =
                    new NpzFiles(folder).write(20, List.of(width), k -> random.nextGaussian(), List.of(), k -> k % 2);
            try (Run run = Experiment.complete(2).data(arrays).run(0)) {
                TrainedModel model = run.model();
                if (width == 2)
                    assertEquals(3, model.predict(file("0,1 /  / 1,0 /  / 1,1")).size());
                else Refusals.refused("own.csv line 2 needs a number, got none", () -> model.predict(file("0 /  / 1")));
            }
        }
    }

    @Test
    @Tag("slow")
    void aModelWithItsChannelsLastMustBeToldTheOrderOfNumbers() {
        Experiment images = Experiment.complete(2)
                .data(new NpzFiles(folder)
                        .write(20, List.of(5, 5, 3), k -> random.nextDouble(), List.of(), k -> k % 2));
        try (Run last = images.model(ChannelsLastBlock::new).run(0);
                Run first = images.run(0)) {
            TrainedModel model = last.model();
            double[] pixels = random.doubles(75).toArray(), planes = new double[75];
            for (int k = 0; k < 75; k++) planes[k % 3 * 25 + k / 3] = pixels[k];
            assertTrue(Refusals.refusal(() -> model.predict(pixels)).contains("call channelsLast(true) for"));
            TrainedModel byPixel = model.channelsLast(true), byChannel = model.channelsLast(false);
            assertArrayEquals(
                    byChannel.predict(planes).outputs(), byPixel.predict(pixels).outputs());
            double[] slopes = byPixel.gradient(pixels, 0, 1), expected = byChannel.gradient(planes, 0, 1);
            for (int k = 0; k < 75; k++) assertEquals(expected[k % 3 * 25 + k / 3], slopes[k]);
            assertSaid(0, "channel", () -> first.model().predict(new double[75]));
        }
    }

    @Test
    @Tag("slow")
    void aModelWithAsManyClassesAsTokensSaysWhichAxisIsWhich() {
        Experiment tokens = Experiment.complete(2)
                .data(new NpzFiles(folder)
                        .write(20, List.of(4), k -> random.nextInt(4), List.of(4), k -> random.nextInt(4)));
        for (int classes : new int[] {4, 5})
            assertSaid(classes == 4 ? 1 : 0, "is read as (batch, tokens, classes)", () -> tokens.model(
                            () -> new SequentialBlock()
                                    .add(Models.embedding(4, 3))
                                    .add(Linear.builder().setUnits(classes).build()))
                    .run(1)
                    .close());
    }
}
