package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Comparison;
import grapevine.Experiment;
import grapevine.Results;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the lines of runs, comparisons and sweeps count. */
class ProgressLineTest {
    private static final Experiment RING =
            Experiment.ring(4).task(Agreement.from(1, 2, 3, 4)).evaluateEvery(1);

    private final List<String> running = new ArrayList<>();
    private final List<Chart> charts = new ArrayList<>();
    private final BlockingQueue<String> ends = new LinkedBlockingQueue<>();

    @BeforeEach
    void collectTheLines() {
        Live.showOn(() -> new Screen() {
            @Override
            public boolean wantsProgress() {
                return true;
            }

            @Override
            public void progress(String line, Supplier<Chart> chart) {
                running.add(line);
                charts.add(chart.get());
            }

            @Override
            public void end(String line, Supplier<Chart> chart) {
                ends.add(line);
            }
        });
    }

    @AfterEach
    void backToTheTerminal() {
        Live.showOn(Terminal::here);
    }

    private void assertEnded(String expected) throws InterruptedException {
        String line = ends.take(); // after an interrupt, it comes from another thread
        assertEquals(expected, line.replaceAll(" · [\\d.]+ rounds/s.*", ""));
    }

    /** Does something once, while round 3 is measured. */
    private static Experiment inRoundThree(Runnable action) {
        return RING.metric(new Metric() {
            private int measured;

            @Override
            public Map<String, double[]> measure(Snapshot snapshot) {
                if (measured++ == 3) action.run();
                return Map.of();
            }
        });
    }

    private static void waitForTheNextLine() {
        long until = System.nanoTime() + 300_000_000;
        while (System.nanoTime() < until) LockSupport.parkNanos(until - System.nanoTime());
    }

    @Test
    void aComparisonCountsTheRoundsOfOneRunFromItsStart() throws InterruptedException {
        try (Comparison seeds = Experiment.compare(RING, RING.seed(1), RING.seed(2))) {
            seeds.run(15).run(5);
            assertEnded("round 15/15 · 3 experiments");
            assertEnded("round 20/20 · 3 experiments");
        }
    }

    @Test
    void forksCountTheirCommonPastAndUnequalRunsGiveARange() throws InterruptedException {
        try (Run run = RING.run(10);
                Run fork = run.fork(e -> e)) {
            ends.clear();
            run.compare(fork).run(5);
            assertEnded("round 15/15 · 2 experiments");
            fork.run(3);
            ends.clear();
            run.compare(fork).run(5);
            assertEnded("round 20 to 23 · 2 experiments");
        }
    }

    @Test
    void aBudgetOfBytesShowsTheRoundsThatItPaidFor() throws InterruptedException {
        try (Run run = RING.run(6);
                Comparison both = Experiment.compare(RING, RING.seed(1))) {
            ends.clear();
            both.untilBytes((double) run.history().last().bytes());
            assertEnded("round 6 · 2 experiments");
        }
    }

    @Test
    @Tag("slow")
    void aRunningLineNamesTheRunAndItsOwnRound() {
        Experiment.compare(RING, inRoundThree(ProgressLineTest::waitForTheNextLine))
                .run(5)
                .close();
        Experiment slow = inRoundThree(ProgressLineTest::waitForTheNextLine);
        Sweep.of(RING).algorithm("a", e -> e).algorithm("b", e -> slow).seeds(0).run(5);
        for (String start : List.of("round 3/5 · experiment 2 of 2 · ", "round 3/5 · run 2 of 2 · b"))
            assertTrue(running.stream().anyMatch(line -> line.startsWith(start)), running::toString);
    }

    @Test
    @Tag("slow")
    void aTuningRunThatMeasuresOnlyItsEndsShowsItsLineWithoutAChart() {
        AtomicInteger measured = new AtomicInteger();
        Experiment slow = RING.task(
                        Quadratic.of(new double[][] {{1}, {1}, {1}, {1}}, new double[][] {{1}, {2}, {3}, {4}}))
                .metric(snapshot -> {
                    if (measured.incrementAndGet() == 2) waitForTheNextLine();
                    return Map.of();
                });
        Sweep.of(slow)
                .algorithm("a", e -> e.gossipSgd())
                .tune("learningRate", 0.1, 0.2)
                .seeds(0)
                .run(5);
        assertTrue(running.get(0).contains("run 1 of "), running::toString);
        assertNull(charts.get(0));
    }

    @Test
    void anInterruptedComparisonSaysWhichRunStoppedWhere() throws InterruptedException {
        Experiment interrupted = inRoundThree(Thread.currentThread()::interrupt);
        try (Comparison all = Experiment.compare(RING, interrupted, RING).run(10)) {
            assertTrue(Thread.interrupted());
            assertEnded("stopped at round 3/10 · experiment 2 of 3");
            all.run(10);
            assertEnded("round 20/20 · 3 experiments");
        }
    }

    @Test
    void aComparisonNamesTheRunThatFailed() throws InterruptedException {
        Experiment failing = inRoundThree(() -> {
            throw new IllegalStateException("broken");
        });
        try (Comparison both = Experiment.compare(failing, RING)) {
            assertThrows(IllegalStateException.class, () -> both.run(10));
            assertEnded("stopped at round 3/10 · experiment 1 of 2");
        }
    }

    @Test
    void aSweepCountsItsRunsAndTheRoundsOfOne() throws InterruptedException {
        Experiment interrupted = inRoundThree(Thread.currentThread()::interrupt);
        Results results = Sweep.of(RING)
                .algorithm("a", e -> e)
                .algorithm("b", e -> interrupted)
                .seeds(0, 1)
                .run(10);
        assertTrue(Thread.interrupted());
        assertEnded("stopped · 2 of 4 runs · run() on its results goes on from here");
        results.run();
        assertEnded("round 10/10 · 4 of 4 runs");
    }

    @Test
    void aLoopLeavesOneOutputForEachRunOrComparisonThatItContinues() {
        Map<String, String> outputs = new LinkedHashMap<>();
        Outlet cell = new Outlet() {
            @Override
            public void display(String id, Bundle bundle) {
                outputs.put(id, bundle.text().replaceAll(" · .*", ""));
            }

            @Override
            public void update(String id, Bundle bundle) {
                display(id, bundle);
            }

            @Override
            public int cell() {
                return 1;
            }
        };
        Live.showOn(new Session(cell, false)::screen);
        try (Run run = RING.run(1);
                Comparison both = Experiment.compare(RING, RING.seed(1))) {
            for (int k = 0; k < 2; k++) {
                run.run(10);
                both.run(3);
            }
        }
        assertEquals(List.of("round 21/21", "round 6/6"), List.copyOf(outputs.values()));
    }
}
