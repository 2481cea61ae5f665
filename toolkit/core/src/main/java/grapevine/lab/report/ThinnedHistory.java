package grapevine.lab.report;

import grapevine.charts.figure.Thinned;
import grapevine.core.History;

/** Keeps the cost of the chart after a call in proportion to that call's rounds, however long the run is by then. */
public final class ThinnedHistory {
    private static final int FEWEST = 1000, PER_ROUND = 4; // measurements

    private ThinnedHistory() {}

    /** The history itself or, if it is much longer than these rounds, evenly spaced rows from its first to its last. */
    public static History after(int rounds, History history) {
        int most = Math.clamp((long) PER_ROUND * rounds, FEWEST, Integer.MAX_VALUE);
        if (history.rows().size() <= most) return history;
        return new History(Thinned.evenly(history.rows(), most), history.subject());
    }
}
