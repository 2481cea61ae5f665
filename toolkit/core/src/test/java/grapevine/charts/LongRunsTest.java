package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import grapevine.Comparison;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.core.History;
import grapevine.core.Measurement;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A round allocates no more late in a run than early, also with the chart that a notebook draws after each call. */
class LongRunsTest {
    private static final Experiment CHEAP = Experiment.ring(3).consensusOnly().evaluateEvery(1);
    private static final int EARLY = 1000, LATE = 10_000; // rounds

    @BeforeEach
    void showNothing() {
        Live.showOn(() -> Screen.NONE);
    }

    @AfterEach
    void showOnTheTerminal() {
        Live.showOn(Terminal::here);
    }

    private static long allocated(Runnable work) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private static void assertSteady(IntConsumer advance, Runnable work) {
        advance.accept(EARLY);
        long early = allocated(work);
        advance.accept(LATE);
        long late = allocated(work);
        // Ten times the rows; what Java's compiler saves at either time moves the bytes by up to a half.
        assertTrue(late < 2 * early, late + " bytes late, " + early + " early");
    }

    private static void drawLastCharts() {
        Live.showOn(() -> new Screen() {
            @Override
            public boolean wantsProgress() {
                return false;
            }

            @Override
            public void progress(String line, Supplier<Chart> chart) {}

            @Override
            public void end(String line, Supplier<Chart> chart) {
                assertTrue(chart.get() != null);
            }
        });
    }

    @Test
    @Tag("slow")
    void singleRoundsAndValuesInALoopCopyNoHistory() {
        for (Experiment experiment : List.of(CHEAP, CHEAP.evaluateEvery(2)))
            try (Run run = experiment.run(0)) {
                assertSteady(run::run, () -> {
                    for (int k = 0; k < 100; k++) {
                        assertTrue(run.run(1).value("consensusDistance") >= 0);
                        assertEquals(run.rounds(), run.history().last().round());
                    }
                });
            }
    }

    @Test
    @Tag("slow")
    void theRoundsOfAComparisonCopyNoHistory() {
        try (Comparison one = Experiment.compare(CHEAP)) {
            assertSteady(one::run, () -> one.run(100));
        }
    }

    @Test
    @Tag("slow")
    void theChartAfterASingleRoundDoesNotGrow() {
        drawLastCharts();
        try (Run run = CHEAP.run(0);
                Comparison one = Experiment.compare(CHEAP)) {
            assertSteady(run::run, () -> run.run(1));
            assertSteady(one::run, () -> one.run(1));
        }
    }

    @Test
    @Tag("slow")
    void aSweepAllocatesInProportionToItsRounds() {
        Sweep sweep = Sweep.of(CHEAP)
                .algorithm("it", e -> e)
                .lowest("consensusDistance")
                .seeds(1);
        long few = allocated(() -> sweep.run(EARLY)), many = allocated(() -> sweep.run(LATE));
        assertTrue(many < 1.3 * few * LATE / EARLY, many + " bytes for many rounds, " + few + " for few");
    }

    @Test
    void aHistoryStaysAsItWasWhenItsRunGoesOn() {
        try (Run run = CHEAP.evaluateEvery(2).run(3)) {
            History before = run.history();
            run.run(100);
            assertEquals(
                    List.of(0, 2, 3),
                    before.rows().stream().map(Measurement::round).toList());
            assertEquals(4, run.history().rows().get(2).round());
        }
    }
}
