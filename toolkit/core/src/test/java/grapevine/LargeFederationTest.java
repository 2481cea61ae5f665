package grapevine;

import static grapevine.fixtures.Refusals.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.FedAvg;
import grapevine.algorithms.Scaffold;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with more clients than a dense graph can have. */
class LargeFederationTest {
    private static final int CLIENTS = 20_000;

    private static Experiment served(int participants) {
        Random random = new Random(0);
        float[] features = new float[CLIENTS * 4];
        for (int k = 0; k < features.length; k++) features[k] = random.nextFloat();
        Samples train = new Samples(features, random.ints(CLIENTS, 0, 2).toArray());
        Dataset data = new Dataset("noise", List.of(4), List.of("a", "b"), train, train.at(new int[] {0, 1, 2, 3}));
        return Experiment.federated(CLIENTS, participants)
                .data(data)
                .model("mlp(300)")
                .batch(1)
                .engine("PyTorch");
    }

    @Test
    void itsRunIsSavedResumedAndForked(@TempDir Path folder) throws IOException {
        Experiment experiment = served(5).algorithm(new Scaffold(0.1));
        Path file = folder.resolve("many.run");
        try (Run run = experiment.run(1).save(file);
                Run resumed = experiment.resume(file).run(1);
                Run fork = run.fork(e -> e.algorithm(new FedAvg(0.1))).run(1)) {
            assertTrue(Files.size(file) < 1_000_000, Files.size(file) + " bytes");
            assertArrayEquals(
                    Insides.of(run.run(1)).simulation().meanModel(),
                    Insides.of(resumed).simulation().meanModel());
            assertEquals(CLIENTS, fork.clients().rowCount());
        }
    }

    @Test
    void itsGraphIsReadBackFromAFile(@TempDir Path folder) {
        Path file = folder.resolve("many.run");
        try (Run run = Experiment.federated(CLIENTS, 5).consensusOnly().run(1).save(file);
                Run resumed = Run.resume(file)) {
            assertEquals(run.experiment().topology(), resumed.experiment().topology());
        }
    }

    @Test
    void roundsWithAllItsClientsAreRefused() {
        assertEquals(
                "a server needs at most 10,000 clients in a round, got 15,000; choose fewer participants",
                refusal(() -> served(15_000).run(1)));
        String all = "a server needs at most 10,000 clients in a round, got 20,000; the absent ones count too, since ";
        assertEquals(all + "AllRows does not say that it is separable()", refusal(() -> served(5)
                .algorithm(new SharedRowsTest.AllRows<>(new FedAvg()))
                .run(1)));
        assertTrue(refusal(served(5)::topologyChart).startsWith("a drawing of a graph needs at most 10000 clients"));
    }
}
