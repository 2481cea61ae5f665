package grapevine.lab.report;

import grapevine.core.History;
import java.util.stream.IntStream;

/** Keeps the cost of the chart after a call in proportion to that call's rounds, however long the run is by then. */
public final class ThinnedHistory {
    private static final int FEWEST = 1000, PER_ROUND = 4; // measurements

    private ThinnedHistory() {}

    /** The history itself or, if it is much longer than these rounds, evenly spaced rows from its first to its last. */
    public static History after(int rounds, History history) {
        long all = history.rows().size(), most = Math.max(FEWEST, (long) PER_ROUND * rounds);
        if (all <= most) return history;
        return new History(
                IntStream.range(0, (int) most)
                        .mapToObj(k -> history.rows().get((int) (k * (all - 1) / (most - 1))))
                        .toList(),
                history.subject());
    }
}
