package grapevine.core.text;

import java.util.IntSummaryStatistics;
import java.util.stream.IntStream;

/** The round in a line of progress. */
public final class RoundText {
    /** The last round of a run that goes on until something happens. */
    public static final int UNKNOWN = -1;

    private RoundText() {}

    /** Such as {@code round 20/50}, or {@code round 20} if the last is unknown. */
    public static String of(int round, int last) {
        return "round " + round + (last == UNKNOWN ? "" : "/" + last);
    }

    /** For a run that was interrupted or has failed. */
    public static String stopped(int round, int last) {
        return "stopped at " + of(round, last);
    }

    /** Where several runs have ended: as one run if they agree, or else {@code round 30 to 50}; empty for no runs. */
    public static String ended(IntStream rounds, int last) {
        IntSummaryStatistics all = rounds.summaryStatistics();
        if (all.getCount() == 0) return "";
        if (all.getMin() < all.getMax()) return "round " + all.getMin() + " to " + all.getMax();
        return of(all.getMax(), all.getMax() == last ? last : UNKNOWN);
    }
}
