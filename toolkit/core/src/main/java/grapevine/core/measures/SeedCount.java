package grapevine.core.measures;

import grapevine.core.text.NumberText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * How many seeds have a score, and why the others have none.
 *
 * @param all the number of seeds that were asked for
 * @param failed the number of those that ended in an error
 * @param failure {@code diverged} or {@code failed}
 * @param notFinite the number of those that ended with a score that is not finite
 */
public record SeedCount(int scored, int all, int failed, String failure, int notFinite) {

    /** Counts a claim's scores of a metric. The cost of a target is infinite if the target was missed. */
    public static SeedCount ofScores(String metric, double... scores) {
        String failure = "diverged";
        if (TargetCost.of(metric).isPresent() && Arrays.stream(scores).anyMatch(Double::isInfinite))
            failure = (Arrays.stream(scores).anyMatch(Double::isNaN) ? "diverged or " : "") + "missed the target";
        int scored = (int) Arrays.stream(scores).filter(Double::isFinite).count();
        return new SeedCount(scored, scores.length, scores.length - scored, failure, 0);
    }

    /** Such as {@code 2 of 6 seeds}. */
    public static String of(long some, int all) {
        return some + " of " + NumberText.count(all, "seed");
    }

    /** Such as {@code 2 of 6 seeds (3 diverged, 1 not done)}; empty if all have a score. */
    public String text() {
        if (scored == all) return "";
        int left = all - scored - failed - notFinite;
        List<String> reasons = new ArrayList<>();
        if (failed > 0) reasons.add(failed + " " + failure);
        if (notFinite > 0) reasons.add(notFinite + " not finite");
        if (left > 0) reasons.add(left + " not done");
        return of(scored, all) + " (" + String.join(", ", reasons) + ")";
    }
}
