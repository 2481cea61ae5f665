package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDManager;
import com.sun.management.ThreadMXBean;
import grapevine.algorithms.FedAvg;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import grapevine.tasks.Quadratic;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All clients of a server get one mean, so its cost grows with their number, and not with the square of that. */
class ServerGrowthTest {
    private static long allocated(int clients, double drop) {
        double[][] ones = new double[clients][];
        Arrays.fill(ones, new double[] {1, 1});
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        Experiment.federated(clients, clients / 2)
                .task(Quadratic.of(ones, ones))
                .algorithm(new FedAvg(0.1))
                .channel(c -> c.drop(drop))
                .run(3)
                .close();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    /** The square would take 100 times the bytes. */
    @Test
    @Tag("slow")
    void tenTimesTheClientsAllocateLessThanTwentyTimesTheBytes() {
        for (double drop : new double[] {0, 0.3}) {
            allocated(200, drop); // loads the classes
            long many = allocated(2000, drop), few = allocated(200, drop);
            assertTrue(many < 20 * few, many + " bytes against " + few);
        }
    }

    /** At x = (1, 2), the clients lose (1 * 1 + 0 * 9) / 2, (2 * 4 + 0 * 1) / 2 and (4 * 9 + 0 * 4) / 2. */
    @Test
    void theLossOfAQuadraticIsTheMeanOfItsClientsLosses() {
        Quadratic task =
                Quadratic.of(new double[][] {{1, 0}, {2, 0}, {4, 0}}, new double[][] {{0, 5}, {3, 1}, {-2, 0}});
        try (NDManager manager = NDManager.newBaseManager("Java")) {
            double[] loss =
                    task.evaluate(manager.create(new double[][] {{1, 2}})).get("loss");
            assertArrayEquals(new double[] {22.5 / 3}, loss, 1e-14);
        }
    }

    /** Clients 1 and 3 take part, with 1 and 3 examples. */
    @Test
    void aServersOneRowStandsForTheWholeMatrix() {
        Topology graph = Topology.served(5, 1, 3);
        double[][] full = new double[5][];
        Arrays.fill(full, new double[] {0, 0.25, 0, 0.75, 0});
        MixingMatrix W = MixingMatrix.server(graph, 9, 1, 9, 3, 9), written = MixingMatrix.of(graph, full);
        assertArrayEquals(full, W.weights());
        assertArrayEquals(written.nearWeights(), W.nearWeights());
        for (int i = 0; i < 5; i++) for (int j = 0; j < 5; j++) assertEquals(full[i][j], W.weight(i, j));
        assertEquals(written, W);
        assertEquals(written.hashCode(), W.hashCode());
        assertTrue(W.rowsSumToOne() && !W.columnsSumToOne() && !W.symmetric());
    }
}
