package grapevine.lab.verify;

import grapevine.lab.report.Tolerance;
import grapevine.lab.verify.Recomputation.Pair;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/**
 * Recomputes a run of a claim. Only its final score is saved, so it is always recomputed whole.
 *
 * @param seconds what it took; NaN if that is not saved
 * @param compute gives the score for a factor on the run's hyperparameter
 */
public record ClaimRunCheck(
        String group, String name, String metric, double saved, double seconds, DoubleUnaryOperator compute)
        implements SavedResult {
    private static final double LAST_PLACES = 8 * Math.ulp(1f);

    @Override
    public double seconds(double whole) {
        return seconds;
    }

    /**
     * The tuned hyperparameter may act on the score far more weakly than a learning rate, so each step of the nudge is
     * ten times the one before. The third moves a proportional score by a tenth of what is allowed anyway.
     */
    @Override
    public Recomputation recompute(double whole, int nudge) {
        double change = Integer.signum(nudge) * LAST_PLACES * Math.pow(10, Math.abs(nudge) - 1);
        double now = compute.applyAsDouble(1 + change), allowed = Tolerance.MOST * Math.abs(saved);
        return new Recomputation("whole", List.of(Pair.within(metric, -1, saved, now, allowed)));
    }
}
