package grapevine.charts;

import grapevine.charts.json.JsonNode;
import grapevine.core.text.RoundText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The progress of a running experiment: in a notebook, a chart that is redrawn in place below a line of text;
 * elsewhere, only the line.
 *
 * <p>It is redrawn at most five times a second, and drawing takes at most a fifth of the time. Always call
 * {@code finish}, even after an error:
 *
 * <pre>{@code
 * Live live = Live.start("D-SGD", 50);
 * try { while (...) live.update(round, "accuracy 0.913", this::chart); }
 * finally { live.finish(round, "accuracy 0.913", this::chart); }
 * }</pre>
 */
public final class Live {

    private static final long INTERVAL = 200_000_000;
    private static final int SHARE = 5;
    private static final int UNKNOWN = RoundText.UNKNOWN;
    private static volatile Supplier<Screen> screens = Terminal::here;

    private final String title;
    private int from;
    private int rounds;
    private Screen screen;
    private final LongSupplier clock;
    private final long start;
    private Supplier<String> position; // null: the rounds that are counted
    private long earlierRounds, earlierNanos; // of the calls whose line this one replaces
    private long shownRounds, shownNanos; // behind the speed in the latest line
    private long next;
    private boolean finished;

    Live(String title, int from, int rounds, Screen screen, LongSupplier clock) {
        this.title = title;
        this.from = from;
        this.rounds = rounds;
        this.screen = screen;
        this.clock = clock;
        this.start = clock.getAsLong();
        this.next = screen.wantsProgress() ? start + INTERVAL : Long.MAX_VALUE;
    }

    /** Shows a run from its start: its name, and how many rounds it will have. */
    public static Live start(String title, int rounds) {
        return start(title, 0, rounds);
    }

    /** Shows a run that continues after some rounds, and how many it will have in the end. */
    public static Live start(String title, int from, int rounds) {
        return new Live(title, from, rounds, screens.get(), System::nanoTime);
    }

    /** Shows a run that continues after some rounds, for an unknown number of rounds. */
    public static Live open(String title, int from) {
        return start(title, from, UNKNOWN);
    }

    /** Shows runs on other screens from now on. */
    static void showOn(Supplier<Screen> screens) {
        Live.screens = screens;
    }

    /**
     * Takes over the line of the call that this one continues, if that was in the same cell. Speed and time then cover
     * both. Call it before the first update.
     *
     * @param earlier that of the last call; before the first, one that was opened with the run and never shown
     * @return this
     */
    public Live continuing(Live earlier) {
        screen = screen.continuing(earlier.screen);
        if (screen == earlier.screen) {
            earlierRounds = shownRounds = earlier.shownRounds;
            earlierNanos = shownNanos = earlier.shownNanos;
        }
        return this;
    }

    /**
     * Words the position among several runs, such as {@code round 20/50 · experiment 2 of 4}. The rounds that are
     * counted, those of all runs together, then give only the speed and the time left.
     *
     * @param words called for each line that is shown
     */
    public void position(Supplier<String> words) {
        position = words;
    }

    /**
     * Changes the number of rounds.
     *
     * @param before how many of them were done earlier, and do not count for the speed shown
     * @param all how many there will be in the end
     */
    public void expect(int before, int all) {
        from = before;
        rounds = all;
    }

    /**
     * Shows the progress, unless it was shown just before.
     *
     * @param round how many rounds are done
     * @param note a few words, such as {@code accuracy 0.913}; may be empty
     * @param chart draws the run; called only if it is shown. If it gives null, the line stands alone
     */
    public void update(int round, String note, Supplier<Chart> chart) {
        long begun = clock.getAsLong();
        if (begun < next || finished) return;
        screen.progress(line(round, note, begun), chart);
        long done = clock.getAsLong();
        next = done + Math.max(INTERVAL, SHARE * (done - begun));
    }

    /**
     * Shows that the run has ended, whether it is done, interrupted or failed; ignores later calls. The last chart of
     * an interrupted run is drawn on another thread, so that the user need not wait for it. A run that stops
     * with only its start measured gets no chart, which would push its error off the screen.
     *
     * @param round how many rounds are done
     * @param note a few words; may be empty
     * @param chart draws the run as it is now, even if it is called later; or gives null
     */
    public void finish(int round, String note, Supplier<Chart> chart) {
        if (finished) return;
        finished = true;
        String line = line(round, note, clock.getAsLong());
        Supplier<Chart> last = rounds == UNKNOWN || round < rounds ? () -> unlessOnlyStart(chart.get()) : chart;
        if (!Thread.currentThread().isInterrupted()) screen.end(line, last);
        else Thread.ofPlatform().daemon().name("last chart").start(() -> screen.end(line, last));
    }

    /** The chart, or null if all its points lie at the start of the horizontal axis. */
    private static Chart unlessOnlyStart(Chart chart) {
        if (chart == null) return null;
        for (JsonNode trace : chart.figure().path("data")) {
            if (!trace.path("x").isArray()) return chart;
            for (JsonNode x : trace.path("x")) if (x.isTextual() || x.asDouble() != 0) return chart;
        }
        return null;
    }

    private String line(int round, String note, long now) {
        shownRounds = earlierRounds + round - from;
        shownNanos = earlierNanos + now - start;
        double seconds = shownNanos / 1e9, rate = shownRounds / Math.max(1e-9, seconds);
        List<String> parts = new ArrayList<>();
        parts.add(title);
        if (position != null) parts.add(position.get());
        else if (finished && round < rounds) parts.add(RoundText.stopped(round, rounds));
        else parts.add(RoundText.of(round, rounds));
        parts.add(note);
        if (shownRounds > 0)
            parts.add(String.format(Locale.ROOT, rate < 100 ? "%.1f rounds/s" : "%.0f rounds/s", rate));
        if (finished) parts.add(duration(seconds));
        else if (round > from && rounds != UNKNOWN) parts.add(duration((rounds - round) / rate) + " left");
        parts.removeIf(String::isEmpty);
        return String.join(" · ", parts);
    }

    /** The title, and the rounds that are shown. */
    @Override
    public String toString() {
        return "Live " + (title.isEmpty() ? "" : title + " ") + "from round " + from
                + (rounds == UNKNOWN ? "" : " to " + rounds);
    }

    private static String duration(double seconds) {
        if (seconds < 9.95) return String.format(Locale.ROOT, "%.1f s", seconds);
        long whole = Math.round(seconds);
        if (whole < 60) return whole + " s";
        return whole < 3600
                ? whole / 60 + " min " + whole % 60 + " s"
                : whole / 3600 + " h " + whole % 3600 / 60 + " min";
    }
}
