package grapevine.lab.claims;

import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.core.text.NumberText;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * All that is saved; the sides are in the order of the roles.
 *
 * @param equivalence the equivalence margin; 0: the default
 */
@Persistent("saved judgements")
public record ClaimScores(
        String statement,
        String metric,
        boolean highest,
        boolean ratios,
        double margin,
        boolean controlIsRival,
        String unit,
        List<Long> seeds,
        List<Side> sides,
        @Added("0.0") double equivalence) {

    /**
     * The runs of one contender.
     *
     * @param chosen the value of the hyperparameter; NaN if there is none
     * @param tried the held-out score of each value
     * @param values the metric for each seed; NaN where the run diverged
     * @param cost the mean over seeds
     */
    @Persistent("saved judgements")
    public record Side(
            ClaimRole role,
            String name,
            String code,
            String parameter,
            double chosen,
            Map<Double, Double> tried,
            List<Double> values,
            double cost) {

        long diverged() {
            return values.stream().filter(value -> !Double.isFinite(value)).count();
        }

        /** The chosen value, marked if a better one may lie beyond it. */
        String tuned() {
            if (Double.isNaN(chosen)) return "";
            String text = parameter + " " + NumberText.asTyped(chosen);
            if (tried.isEmpty()) return text + " (not tuned)";
            if (chosen == Collections.min(tried.keySet())) return text + " (lowest tried)";
            return chosen == Collections.max(tried.keySet()) ? text + " (highest tried)" : text;
        }
    }
}
