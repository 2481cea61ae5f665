package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.Metric;
import grapevine.core.StoppingRule;
import grapevine.training.MetricBelow;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The runs of a comparison go one after the other, so an interrupt leaves some behind. These catch up. */
class InterruptedComparisonTest {
    private static final Experiment RING = Experiment.ring(4).consensusOnly().evaluateEvery(1);

    private final AtomicInteger interruptAt = new AtomicInteger(-1);
    private final Experiment watched = RING.metric(Metric.of("watched", now -> {
        if (interruptAt.compareAndSet(now.context().round(), -1))
            Thread.currentThread().interrupt();
        return 0;
    }));

    private Comparison interrupted(Comparison comparison, int round, UnaryOperator<Comparison> call) {
        interruptAt.set(round);
        var _ = call.apply(comparison);
        assertTrue(Thread.interrupted());
        return comparison;
    }

    private Comparison interrupted(UnaryOperator<Comparison> call) {
        return interrupted(Experiment.compare(watched, RING.seed(1)), 7, call);
    }

    private static List<Integer> rounds(Comparison comparison) {
        return comparison.runs().values().stream().map(Run::rounds).toList();
    }

    @Test
    void theRunsEndAtTheSameRoundWithTheModelsOfUninterruptedOnes() {
        Comparison both = interrupted(all -> all.run(1000)).names("a", "b").run(10);
        assertEquals(List.of(17, 17), rounds(both));
        assertArrayEquals(RING.seed(1).run(17).models(), both.runs().get("b").models());
        assertEquals(List.of(18, 18), rounds(both.run(1)));
    }

    @Test
    void anInterruptOfALaterRunOrOfTheCatchingUpIsMadeUpForToo() {
        Comparison both = interrupted(Experiment.compare(RING.seed(1), watched), 7, all -> all.run(20));
        interrupted(both, 9, all -> all.run(5));
        assertEquals(List.of(25, 9), rounds(both));
        assertEquals(List.of(26, 26), rounds(both.run(1)));
    }

    @Test
    void runsThatBeganAtDifferentRoundsKeepTheirDistance() {
        Comparison both = interrupted(watched.run(2).compare(RING.run(30)), 7, all -> all.run(1000));
        assertEquals(List.of(8, 36), rounds(both.run(1)));
    }

    @Test
    void everyWayOfRunningOnCatchesUp() {
        StoppingRule never = new MetricBelow("consensusDistance", -1, 1000);
        List<UnaryOperator<Comparison>> calls = List.of(
                all -> all.run(1000), all -> all.until(1000), all -> all.untilBytes(1e6), all -> all.until(never));
        for (UnaryOperator<Comparison> call : calls) {
            assertEquals(List.of(8, 8), rounds(interrupted(call).run(1)));
            assertEquals(List.of(7, 7), rounds(interrupted(call).until(3)));
            assertEquals(List.of(7, 7), rounds(interrupted(call).untilBytes(1)));
        }
    }
}
