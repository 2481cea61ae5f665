package grapevine.core;

import grapevine.base.Records;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** What measurements say about a claim; {@link ConfidenceInterval#above} gives it. */
public enum Verdict {
    /** The whole confidence interval is on the side of the claim. */
    HOLDS,
    /** None of the confidence interval is on the side of the claim. */
    DOES_NOT_HOLD,
    /** The confidence interval allows both, or there is none. */
    INCONCLUSIVE,
    /** Nothing was measured, for example because the data are missing. */
    NOT_TESTED;

    /** The verdict on a claim that needs all of its parts to hold: one part that does not hold decides it. */
    public static Verdict all(Verdict... parts) {
        Records.require(
                parts != null && parts.length > 0 && !Arrays.asList(parts).contains(null),
                "all(parts) needs at least one verdict and no null, got " + Arrays.toString(parts));
        List<Verdict> all = List.of(parts);
        if (all.contains(DOES_NOT_HOLD)) return DOES_NOT_HOLD;
        return all.stream().distinct().count() == 1 ? all.get(0) : INCONCLUSIVE;
    }

    /** In words, such as {@code does not hold}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
