package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.Snapshot;
import grapevine.data.Digits;
import grapevine.lab.running.ClientTable;
import grapevine.machine.fusion.SparseRows;
import grapevine.metrics.PersonalAccuracy;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measurements that read the absent clients' model once give what their definitions give for all rows. */
class CommonRowMetricsTest {
    private static final String LIMIT = "grapevine.memory";

    /** Each client trains the model that it has, and nobody shares anything. */
    record Alone() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.model().train(0.1));
        }
    }

    /** The clients share a body and keep their heads. */
    record Heads() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(server -> server.shareModel("body"));
            all.clients(me -> {
                me.model().train(0.1);
                me.sendToServer("body", me.model().part("body").weights());
            });
            all.server(server ->
                    server.model().part("body").set(server.inbox("body").weightedMean()));
        }
    }

    @AfterEach
    void forgetTheLimit() {
        System.clearProperty(LIMIT);
    }

    private static Experiment served(int clients, int participants, boolean heads) {
        return Experiment.federated(clients, participants)
                .data(new Digits(2 * clients, 20, 0))
                .model("mlp(63)")
                .batch(2)
                .engine("PyTorch")
                .algorithm(heads ? new Heads() : new Alone());
    }

    private static double[] mean(double[][] X) {
        return IntStream.range(0, X[0].length)
                .mapToDouble(k -> Arrays.stream(X).mapToDouble(x -> x[k]).sum() / X.length)
                .toArray();
    }

    private static double[] squares(double[][] X) {
        double[] mean = mean(X);
        return Arrays.stream(X)
                .mapToDouble(x -> IntStream.range(0, x.length)
                        .mapToDouble(k -> Math.pow(x[k] - mean[k], 2))
                        .sum())
                .toArray();
    }

    /** Twenty of these models make a block. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"30, 2, true", "30, 23, false", "22, 21, true", "3, 2, false"})
    void theMeanAndTheDistancesAreThoseOfAllRows(int clients, int participants, boolean heads) {
        try (Run run = served(clients, participants, heads).run(clients > 3 ? 2 : 8)) {
            var loop = Insides.of(run).simulation();
            assertTrue(loop.<Boolean>read(now -> SparseRows.of(now.models()).isPresent()));
            double[][] X = run.models(), shared = loop.models(Snapshot::sharedModels);
            double[] squares = squares(X);
            double all = Arrays.stream(squares).sum(),
                    V = Arrays.stream(squares(shared)).sum();
            assertArrayEquals(mean(X), loop.models(Snapshot::meanModel)[0], 1e-7);
            assertEquals(all, loop.read(Snapshot::disagreement), 1e-5 * all);
            assertEquals(V, run.value("V"), 1e-5 * all);
            assertEquals(V / shared[0].length, run.value("E_t"), 1e-5 * all / shared[0].length);
            assertArrayEquals(
                    Arrays.stream(squares).map(Math::sqrt).toArray(), loop.read(ClientTable::distances), 1e-5);
        }
    }

    /** An operation on all rows gives each client a row of its own, which is then tested by itself. */
    @Test
    void thePersonalAccuraciesAreThoseOfAllRows() {
        try (Run run = served(12, 3, true).run(2)) {
            double[][] scores = Insides.of(run).simulation().read(now -> {
                double[] once = new PersonalAccuracy().measure(now).get("personalAccuracy");
                now.personal().sum();
                assertTrue(SparseRows.of(now.personal()).isEmpty());
                return new double[][] {once, new PersonalAccuracy().measure(now).get("personalAccuracy")};
            });
            assertArrayEquals(scores[1], scores[0]);
            assertTrue(Arrays.stream(scores[0]).distinct().count() > 1);
        }
    }

    /** One array with all rows would take 120 MB. */
    @Test
    void onlyAMetricThatNeedsAllRowsIsRefused() {
        System.setProperty(LIMIT, "0.1");
        try (Run run = served(600, 3, true).run(2)) {
            assertEquals(600, run.clients().rowCount());
            String refusal = assertThrows(
                            IllegalArgumentException.class,
                            () -> run.measure(now -> Map.of(
                                    "sum", new double[] {now.models().sum().getFloat()})))
                    .getMessage();
            assertTrue(refusal.contains("an operation on the rows of 600 clients at once needs 120 MB"), refusal);
        }
    }

    /** The limit allows 400 TB, but no process has so many addresses. */
    @Test
    void rowsThatTheSystemCannotGiveAreRefusedWithTheirSize() {
        System.setProperty(LIMIT, "1000000");
        try (NDManager manager = NDManager.newBaseManager("PyTorch")) {
            NDArray all = SparseRows.repeating(manager.zeros(new Shape(1, 10_000_000)), 10_000_000);
            String refusal =
                    assertThrows(IllegalArgumentException.class, all::duplicate).getMessage();
            assertTrue(refusal.contains("needs 400,000.0 GB of memory, got less than that free"), refusal);
        }
    }
}
