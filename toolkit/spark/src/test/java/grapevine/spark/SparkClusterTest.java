package grapevine.spark;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Claim;
import grapevine.Cluster;
import grapevine.Contender;
import grapevine.Experiment;
import grapevine.Judgement;
import grapevine.Results;
import grapevine.Sweep;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.LocalOnly;
import grapevine.base.NoiseSecret;
import grapevine.data.Digits;
import grapevine.privacy.DpSgd;
import grapevine.tasks.Quadratic;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Sweeps on a Spark in this process, and on its embedded cluster, whose executors are processes of their own. */
class SparkClusterTest {
    private static final String EMBEDDED = "local-cluster[2,1,2048]";

    private static final double[][] ONES = {{1}, {1}, {1}}, CENTERS = {{0}, {1}, {2}};

    private static final Sweep SWEEP = Sweep.of(Experiment.ring(3).task(Quadratic.of(ONES, CENTERS)))
            .setting("ring", e -> e)
            .setting("drops", e -> e.channel(c -> c.drop(0.3)))
            .algorithm("SGD", e -> e.gossipSgd())
            .algorithm("tracking", e -> e.algorithm(new GradientTracking()))
            .rates(0.1, 0.2, 1e200)
            .seeds(0, 1);

    private static List<ProcessHandle> executors() {
        return ProcessHandle.current().children().toList();
    }

    @Test
    @Tag("slow")
    void aSweepOnSparkIsTheSameAsHere() {
        Cluster spark = new SparkCluster();
        int[] answers = new int[1];
        Results there = SWEEP.on((ready, answered) -> spark.run(ready, (k, answer) -> {
                    if (answers[0]++ == 0 && OS.LINUX.isCurrentOs()) assertListensOnLoopbackAlone(1);
                    answered.accept(k, answer);
                }))
                .run(20);
        assertEquals(there.size(), answers[0], "Spark does each run once");
        assertSameResults(SWEEP.run(20), there);
    }

    @Test
    @Tag("slow")
    void aClaimOnSparkIsJudgedAsHere() {
        Experiment ring = Experiment.ring(3).task(Quadratic.of(ONES, CENTERS));
        Claim claim = Claim.that("Gradient tracking gets nearer to the optimum than gossip SGD")
                .lowest("loss")
                .system(Contender.of("tracking", ring.algorithm(new GradientTracking()), 20))
                .rival(Contender.of("gossip SGD", ring.gossipSgd(), 20))
                .control(Contender.of("drops", ring.gossipSgd().channel(c -> c.drop(0.3)), 20))
                .floor(Contender.of("alone", ring.algorithm(new LocalOnly()), 20))
                .rates(0.1, 0.2, 0.3)
                .seeds(0, 1);
        Cluster spark = new SparkCluster();
        int[] answers = new int[1];
        Judgement there = claim.on((ready, answered) -> spark.run(ready, (k, answer) -> {
                    answers[0]++;
                    answered.accept(k, answer);
                }))
                .run();
        assertTrue(answers[0] >= 4 * (3 + 2), "Spark tunes and runs each contender: " + answers[0]);
        assertEquals(claim.run().table().printAll(), there.table().printAll());
    }

    @Test
    @Tag("long")
    void theEmbeddedClusterDrawsTheSecretNoiseOfThisProcess(@TempDir Path folder) {
        System.setProperty(NoiseSecret.PROPERTY, folder.resolve("secret").toString());
        try {
            Sweep sweep = Sweep.of(Experiment.ring(3)
                            .data(new Digits(90, 30, 0).load())
                            .model("softmax")
                            .trainWith(new DpSgd(1, 1)))
                    .seeds(0, 1);
            Results there = sweep.on(Cluster.spark("local-cluster[1,1,1024]")).run(3);
            assertEquals(
                    sweep.run(3).table("loss").printAll(), there.table("loss").printAll());
        } finally {
            System.clearProperty(NoiseSecret.PROPERTY);
        }
    }

    @Test
    void theModuleIsFoundAndAsksForProcessesOfTheirOwn() {
        assertInstanceOf(SparkCluster.class, Cluster.spark(EMBEDDED));
        assertEquals(
                "Cluster.spark(master) needs processes of their own, got local[1]; local-cluster[2,1,2048] starts two",
                assertThrows(IllegalArgumentException.class, () -> Cluster.spark("local[1]"))
                        .getMessage());
    }

    /** The first answer ends a process, the fifth one the cell: an interrupt, after which the sweep goes on. */
    @Test
    @Tag("long")
    void aSweepIsTheSameThoughAProcessIsKilledAndTheCellInterrupted() throws Exception {
        Cluster spark = Cluster.spark(EMBEDDED);
        List<ProcessHandle> killed = new ArrayList<>();
        int[] answers = new int[1];
        Results there = SWEEP.on((ready, answered) -> spark.run(ready, (k, answer) -> {
                    if (answers[0]++ == 0) {
                        // the driver, the master, two workers and an executor
                        if (OS.LINUX.isCurrentOs()) assertListensOnLoopbackAlone(6);
                        killed.addAll(executors());
                        assertTrue(killed.get(0).destroyForcibly()); // kill -9
                    }
                    answered.accept(k, answer);
                    if (answers[0] == 5) Thread.currentThread().interrupt();
                }))
                .run(5000);
        assertTrue(Thread.interrupted());
        assertTrue(there.done() < there.size());
        killed.get(1).onExit().get();
        there.run();
        assertEquals(there.size(), answers[0], "no run is done twice");
        assertEquals(2, killed.size());
        assertSameResults(SWEEP.run(5000), there);
    }

    private static void assertSameResults(Results here, Results there) {
        assertEquals(here.size(), there.done());
        assertEquals(here.rates().toString(), there.rates().toString());
        assertEquals(here.failures().toString(), there.failures().toString());
        assertEquals(numbers(here), numbers(there));
    }

    private static void assertListensOnLoopbackAlone(int sockets) {
        List<InetAddress> addresses = assertDoesNotThrow(ListeningSockets::addresses);
        assertTrue(addresses.size() >= sockets, "at least " + sockets + " sockets listen: " + addresses);
        assertTrue(addresses.stream().allMatch(InetAddress::isLoopbackAddress), addresses.toString());
    }

    private static String numbers(Results results) {
        return results.tidy().removeColumns("seconds").printAll();
    }
}
