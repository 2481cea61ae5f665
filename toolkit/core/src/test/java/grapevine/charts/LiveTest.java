package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.core.Algorithm;
import grapevine.core.Metric;
import grapevine.core.Round;
import grapevine.core.Snapshot;
import grapevine.fixtures.SampleHistories;
import grapevine.fixtures.TestSize;
import grapevine.tasks.Agreement;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LiveTest {

    private static final long MILLISECOND = 1_000_000;
    private static final AtomicInteger MEASURED = new AtomicInteger();

    private final List<String> lines = new ArrayList<>();
    private long now;
    private int drawn;
    private long cost;

    private final Supplier<Chart> chart = () -> {
        drawn++;
        now += cost;
        return SampleHistories.chart(SampleHistories.accuracy());
    };

    private final Screen screen = new Screen() {
        @Override
        public boolean wantsProgress() {
            return true;
        }

        @Override
        public void progress(String line, Supplier<Chart> chart) {
            chart.get();
            lines.add(line);
        }

        @Override
        public void end(String line, Supplier<Chart> chart) {
            chart.get();
            lines.add("end: " + line);
        }
    };

    private Live live(int from, int rounds) {
        return new Live("D-SGD", from, rounds, screen, () -> now);
    }

    @Test
    void itIsDrawnAtMostFiveTimesASecond() {
        Live live = live(0, 100);
        for (int round = 1; round <= 100; round++) {
            now += 10 * MILLISECOND;
            live.update(round, "", chart);
        }
        assertEquals(5, drawn);
    }

    /** The right ends of the axes of all frames in which something is shown as it runs. */
    private static Set<Double> ends(Callable<?> running) throws Exception {
        Set<Double> ends = new TreeSet<>();
        MEASURED.set(0);
        Live.showOn(() -> new Screen() {
            @Override
            public boolean wantsProgress() {
                return true;
            }

            @Override
            public void progress(String line, Supplier<Chart> chart) {
                ends.add(chart.get().figure().at("/layout/xaxis/range/1").asDouble());
            }

            @Override
            public void end(String line, Supplier<Chart> chart) {}
        });
        try {
            running.call();
        } finally {
            Live.showOn(Terminal::here);
        }
        return ends;
    }

    /** Early in each run it takes longer than frames are apart, so that one is drawn; in the long run, several are. */
    private record Slow() implements Metric {
        @Override
        public Map<String, double[]> measure(Snapshot snapshot) {
            long pause = MEASURED.incrementAndGet() % 60 == 5 ? 210 : TestSize.LONG ? 20 : 0;
            long until = System.nanoTime() + pause * MILLISECOND;
            while (System.nanoTime() < until) LockSupport.parkNanos(until - System.nanoTime());
            return Map.of();
        }
    }

    @Test
    @Tag("slow")
    void theAxisBelowReachesToTheLastRoundFromTheFirstFrame() throws Exception {
        Experiment slow = Experiment.ring(3)
                .task(Agreement.from(1, 2, 3))
                .evaluateEvery(1)
                .metric(new Slow());
        Set<Double> sixty = Set.of(60.9); // and 1.5 % of air
        assertEquals(sixty, ends(() -> slow.run(60)));
        assertEquals(sixty, ends(() -> Experiment.compare(slow, slow.seed(1)).run(60)));
        assertEquals(
                sixty,
                ends(() -> Sweep.of(slow).algorithm("SGD", e -> e).seeds(0, 1).run(60)));
        try (Run run = slow.run(20)) {
            assertEquals(sixty, ends(() -> run.run(40)));
        }
    }

    @Test
    void slowDrawingTakesAFifthOfTheTimeAtMost() {
        cost = 100 * MILLISECOND;
        Live live = live(0, 1000);
        while (now < 10_000 * MILLISECOND) {
            now += 10 * MILLISECOND;
            live.update(1, "", chart);
        }
        assertTrue(drawn <= 17, "drawn " + drawn + " times"); // 10 s / (0.1 s drawing + 0.5 s in between)
        assertTrue(drawn >= 15, "drawn " + drawn + " times");
    }

    @Test
    void theLineTellsHowFarHowFastAndHowLong() {
        now += 2_000 * MILLISECOND;
        Live live = live(0, 50);
        now += 2_000 * MILLISECOND;
        live.update(25, "accuracy 0.913", chart);
        now += 2_000 * MILLISECOND;
        live.finish(50, "accuracy 0.95", chart);
        assertEquals(
                List.of(
                        "D-SGD · round 25/50 · accuracy 0.913 · 12.5 rounds/s · 2.0 s left",
                        "end: D-SGD · round 50/50 · accuracy 0.95 · 12.5 rounds/s · 4.0 s"),
                lines);
    }

    @Test
    void anInterruptedRunDoesNotWaitForItsLastChart() throws InterruptedException {
        CountDownLatch asked = new CountDownLatch(1), ended = new CountDownLatch(1);
        Screen screen = new Screen() {
            @Override
            public boolean wantsProgress() {
                return false;
            }

            @Override
            public void progress(String line, Supplier<Chart> chart) {
                throw new AssertionError("no progress is wanted");
            }

            @Override
            public void end(String line, Supplier<Chart> last) {
                last.get();
                lines.add(line);
                ended.countDown();
            }
        };
        Live live = new Live("", 0, 50, screen, () -> now);
        Thread.currentThread().interrupt();
        live.finish(20, "accuracy 0.9", () -> {
            assertDoesNotThrow(() -> asked.await());
            return chart.get();
        });
        assertTrue(Thread.interrupted(), "the thread stays interrupted");
        asked.countDown();
        ended.await();
        assertTrue(lines.get(0).startsWith("stopped at round 20/50 · accuracy 0.9"), lines.get(0));
    }

    @Test
    void aRunThatContinuesIsTimedFromWhereItContinues() {
        Live live = live(50, 60);
        now += 1_000 * MILLISECOND;
        live.update(55, "", chart);
        assertEquals(List.of("D-SGD · round 55/60 · 5.0 rounds/s · 1.0 s left"), lines);
    }

    @Test
    void aLineThatIsTakenOverTimesAllItsCallsButNotThePausesBetweenThem() {
        Live live = live(0, 0);
        for (int from = 0; from < 30; from += 10) {
            live = live(from, from + 10).continuing(live);
            now += 2_000 * MILLISECOND;
            live.finish(from + 10, "", chart);
            now += 60_000 * MILLISECOND;
        }
        assertEquals("end: D-SGD · round 30/30 · 5.0 rounds/s · 6.0 s", lines.get(2));
    }

    @Test
    void aRunThatStopsEarlySaysSoOnce() {
        Live live = live(0, 50);
        now += 1_000 * MILLISECOND;
        live.finish(10, "interrupted", chart);
        live.finish(10, "again", chart);
        live.update(11, "again", chart);
        assertEquals(List.of("end: D-SGD · stopped at round 10/50 · interrupted · 10.0 rounds/s · 1.0 s"), lines);
    }

    @Test
    void aLogGetsOneLineAndATerminalRewritesItsAndNoChartIsDrawnForThem() {
        assertEquals("end\n", printed(false));
        assertEquals("\rlong line\rend      \n", printed(true));
    }

    private static String printed(boolean interactive) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(new PrintStream(bytes, true, StandardCharsets.UTF_8), interactive);
        Supplier<Chart> unseen = () -> fail("nobody sees a chart");
        if (terminal.wantsProgress()) terminal.progress("long line", unseen);
        terminal.end("end", unseen);
        return bytes.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }

    private record Models(NDArray models) implements Algorithm.State {}

    private record FailingIn(int t) implements Algorithm<Models> {
        @Override
        public Models init(NDArray X) {
            return new Models(X);
        }

        @Override
        public Models step(Models state, Round round) {
            if (round.local().t() == t) throw new ArithmeticException("on purpose");
            return new Models(round.mix(state.models()));
        }
    }

    @Test
    void aRunThatFailsKeepsItsChartOnlyIfThatHasACurve() {
        List<Boolean> charts = new ArrayList<>();
        Live.showOn(() -> new Screen() {
            @Override
            public boolean wantsProgress() {
                return false;
            }

            @Override
            public void progress(String line, Supplier<Chart> chart) {}

            @Override
            public void end(String line, Supplier<Chart> chart) {
                charts.add(chart.get() != null);
            }
        });
        try {
            Experiment ring = Experiment.ring(3).task(Agreement.from(1, 2, 3)).evaluateEvery(1);
            Experiment early = ring.algorithm(new FailingIn(0));
            assertThrows(RuntimeException.class, () -> early.run(9));
            assertThrows(RuntimeException.class, () -> early.until(9));
            assertThrows(RuntimeException.class, () -> Experiment.compare(early, ring)
                    .run(9));
            assertThrows(RuntimeException.class, () -> ring.algorithm(new FailingIn(5))
                    .run(9));
            ring.run(0).close();
        } finally {
            Live.showOn(Terminal::here);
        }
        assertEquals(List.of(false, false, false, true, true), charts);
    }
}
