package grapevine.data;

import static grapevine.fixtures.Refusals.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexPartitionTest {
    private static final Source DIGITS = new Digits(60, 10, 0);
    private static final Experiment PAIR = Experiment.complete(2).data(DIGITS);

    @TempDir
    Path folder;

    private IndexPartition file(String text) throws IOException {
        return new IndexPartition(Files.writeString(folder.resolve("s.json"), text));
    }

    @Test
    void randomSplitsAreWrittenAndReadBack() {
        for (int seed = 0; seed < 10; seed++) {
            Experiment ring = Experiment.ring(3 + seed).data(DIGITS);
            List<int[]> split = ring.dirichlet(0.2).imbalance(1).seed(seed).partition();
            IndexPartition written =
                    IndexPartition.write(split, folder.resolve(seed + (seed < 5 ? ".json" : ".json.gz")));
            assertArrayEquals(
                    split.toArray(), ring.partition(written).partition().toArray());
        }
    }

    @Test
    void numberedClientsAreSortedAndCentralizedTrainingPoolsOnlyTheirExamples() throws IOException {
        Experiment pair = PAIR.partition(file("{\"10\": [7, 1.0], \"9\": [7, 3]}"));
        assertArrayEquals(new int[][] {{7, 3}, {7, 1}}, pair.partition().toArray());
        assertArrayEquals(
                new int[][] {{1, 3, 7}}, pair.centralized().partition().toArray());
    }

    @Test
    void clientsKeepTheirOwnExamplesWhileSomeAreHeldOut() {
        Experiment skewed = PAIR.partition(new ClassesPerClient(5));
        HeldOut validation = new HeldOut(DIGITS, 0.2, 0);
        IndexPartition written = IndexPartition.write(skewed.partition(), folder.resolve("s.json"));
        int[][] before = skewed.labels(),
                after =
                        PAIR.data(validation)
                                .partition(new IndexPartition.Remainder(written, validation))
                                .labels();
        for (int label : validation.load().test().labels()) after[before[0][label] > 0 ? 0 : 1][label]++;
        assertArrayEquals(before, after);
    }

    @Test
    void listsThatDoNotFitAreRefused() {
        Map.of(
                        "[[0], [60]]",
                        "0 .. 59, got 60",
                        "[[0], []]",
                        "none for client 1",
                        "[[0, 1], [-1]]",
                        "indices >= 0",
                        "[[0], [1.5]]",
                        "something else at $[1][0]",
                        "[[0]]",
                        "each of 2 clients, got 1",
                        "[0, 1]",
                        "something else at $[0]",
                        "{\"a\": [0], \"a\": [1]}",
                        "a twice")
                .forEach((text, part) -> {
                    String message = refusal(() -> PAIR.partition(file(text)));
                    assertTrue(message.contains(part), message);
                });
    }
}
