package grapevine.lab.sweeps;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;

/**
 * The search for the best learning rate, or another positive hyperparameter, in sweeps and claims. The caller scores
 * the rates in {@link #next} until there are none, and then takes {@link #best}.
 *
 * <ol>
 *   <li>The highest score wins. Of several rates with that score the middle one is taken, or the higher of the two in
 *       the middle.
 *   <li>A score that is NaN or infinite counts as divergence, and its rate is never chosen.
 *   <li>While the best rate is the lowest or the highest of those tried, the next one beyond it is tried, in geometric
 *       progression, up to four times. While all have diverged, the next lower one is tried.
 * </ol>
 *
 * @param grid the rates to begin with, > 0 and ascending
 * @param scores of the rates tried so far, in the order in which they were tried; higher is better. The caller adds
 *     to this map
 */
record RateSearch(List<Double> grid, Map<Double, Double> scores) {
    private static final int BEYOND = 4; // how many rates a grid may grow by
    private static final MathContext DIGITS = new MathContext(3);

    /** The rates to score now, which do not depend on each other; none if the search has ended. */
    public List<Double> next() {
        List<Double> missing =
                grid.stream().filter(rate -> !scores.containsKey(rate)).toList();
        if (!missing.isEmpty() || scores.size() < 2 || scores.size() >= grid.size() + BEYOND) return missing;
        List<Double> tried = scores.keySet().stream().sorted().toList();
        int last = tried.size() - 1;
        double best = best();
        if (best == tried.get(0) || Double.isNaN(best)) return beyond(tried.get(0), tried.get(1));
        return best == tried.get(last) ? beyond(best, tried.get(last - 1)) : List.of();
    }

    /** The rate after an end, to three digits unless that would undo the step; none outside the range of doubles. */
    private static List<Double> beyond(double end, double neighbour) {
        double exact = end * end / neighbour;
        if (exact == 0 || !Double.isFinite(exact)) return List.of();
        for (double rate : new double[] {new BigDecimal(exact).round(DIGITS).doubleValue(), exact})
            if (end < neighbour ? rate < end : rate > end) return List.of(rate);
        return List.of();
    }

    /** The best rate so far; NaN if a rate of the grid has no score yet, or if all have diverged. */
    public double best() {
        if (!scores.keySet().containsAll(grid)) return Double.NaN;
        double top = scores.values().stream()
                .filter(Double::isFinite)
                .max(Double::compare)
                .orElse(Double.NaN);
        List<Double> tied =
                scores.keySet().stream().filter(rate -> scores.get(rate) == top).toList();
        if (tied.isEmpty()) return Double.NaN;
        return tied.stream().sorted().toList().get(tied.size() / 2);
    }
}
