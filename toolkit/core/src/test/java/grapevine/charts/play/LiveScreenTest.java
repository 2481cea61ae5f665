package grapevine.charts.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.Range;
import grapevine.core.Measurement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Test;

/** The buttons of a playground, on a clock that the test sets. */
class LiveScreenTest {
    private final Counter counter = new Counter();
    private Map<String, Object> panel;
    private long now;
    private int stills;
    private final LiveScreen screen =
            new LiveScreen(shown -> panel = shown, (id, frame) -> stills++, counter, () -> now);

    /** A playground that only counts its rounds. */
    private static final class Counter implements Playable {
        private final PlayedCurve curve = new PlayedCurve();
        private int round;
        private Runnable eachFrame = () -> {};
        private boolean closed;

        @Override
        public List<Setting> settings() {
            return List.of();
        }

        @Override
        public void choose(String name, int index) {
            throw new AssertionError(name);
        }

        @Override
        public boolean advance(int rounds, long nanos) {
            eachFrame.run();
            round += rounds;
            return true;
        }

        @Override
        public void reset() {
            round = 0;
        }

        @Override
        public int roundsPerFrame() {
            return 5;
        }

        @Override
        public PlayFrame frame() {
            curve.add(new Measurement(round, 0, 0, 0, Map.of("loss", new double[] {1})));
            NetworkState none = new NetworkState(
                    ClientLayout.circle(1), List.of(), 0, List.of(), 0, List.of(), "loss", new Range(0, 1));
            return new PlayFrame(none, "loss", List.of(new PlayFrame.Curve("one", 0, curve, false)));
        }

        @Override
        public String code() {
            return "run(" + round + ")";
        }

        @Override
        public String message() {
            return "";
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    @SuppressWarnings("unchecked")
    private void press(String... names) {
        for (String name : names) ((ObjIntConsumer<String>) panel.get("listener")).accept(name, 0);
    }

    private Map<?, ?> item(String name) {
        return ((List<?>) panel.get("rows"))
                .stream()
                        .flatMap(row -> ((List<?>) row).stream())
                        .map(item -> (Map<?, ?>) item)
                        .filter(item -> item.get("name").equals(name))
                        .findFirst()
                        .orElseThrow();
    }

    private boolean plays() {
        boolean asksForFrames = item("picture").get("index").equals(1);
        assertEquals(asksForFrames ? "Pause" : "Play", item("play").get("text"));
        return asksForFrames;
    }

    @Test
    void itPlaysBetweenPlayAndPauseAndAStepIsOneRound() {
        press("picture");
        assertEquals(0, counter.round);
        press("play", "picture", "picture");
        assertTrue(plays());
        press("step", "picture");
        assertEquals(11, counter.round);
        assertFalse(plays());
    }

    @Test
    void theSavedCodeAndPictureAreOfTheSameMoment() {
        press("play", "picture");
        assertEquals(List.of("run(0)", 1), List.of(panel.get("label"), stills));
        now += TimeUnit.SECONDS.toNanos(31);
        press("picture", "picture");
        assertEquals(List.of("run(10)", 2), List.of(panel.get("label"), stills));
        press("play");
        assertEquals(List.of("run(15)", 3), List.of(panel.get("label"), stills));
    }

    @Test
    void itPausesAfterAQuarterOfAnHourWithoutAChange() {
        press("play");
        now += TimeUnit.MINUTES.toNanos(14);
        press("picture");
        assertTrue(plays());
        now += TimeUnit.MINUTES.toNanos(2);
        press("picture");
        assertFalse(plays());
        assertTrue(item("message").get("text").toString().contains("Paused after 15 minutes"));
    }

    @Test
    void anErrorOrAnInterruptPausesIt() {
        counter.eachFrame = () -> {
            throw new StackOverflowError("<i>");
        };
        assertThrows(StackOverflowError.class, () -> press("play", "picture"));
        assertFalse(plays());
        assertTrue(item("message").get("text").toString().contains("StackOverflowError: &lt;i&gt;"));
        counter.eachFrame = Thread.currentThread()::interrupt;
        press("play", "picture");
        assertFalse(plays());
    }

    @Test
    void whenItsCellRunsAgainItFreesTheRuns() {
        ((Runnable) panel.get("closed")).run();
        press("step");
        screen.close();
        assertTrue(counter.closed);
        assertEquals(0, counter.round);
    }

    @Test
    void aCurveKeepsFewPointsAndThoseAtItsChanges() {
        PlayedCurve curve = new PlayedCurve();
        for (int round = 0; round <= 100_000; round++) {
            curve.add(new Measurement(round, 0, 0, 0, Map.of("loss", new double[] {round})));
            if (round == 777) curve.mark("change");
        }
        List<Integer> rounds =
                curve.points().stream().map(PlayedCurve.Point::round).toList();
        assertTrue(rounds.size() > 150 && rounds.size() <= 601, rounds.size() + " points");
        assertTrue(rounds.containsAll(List.of(0, 777, 100_000)));
    }
}
