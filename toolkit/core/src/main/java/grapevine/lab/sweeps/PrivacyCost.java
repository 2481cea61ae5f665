package grapevine.lab.sweeps;

import grapevine.core.gradients.Exposure;
import grapevine.core.text.NumberText;
import grapevine.lab.setup.RowReach;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What the tables of a sweep say about the privacy of its runs. */
final class PrivacyCost {
    private static final String EPSILON = "maxEpsilon";

    private PrivacyCost() {}

    static boolean isEpsilon(String metric) {
        return metric.equals("epsilon") || metric.equals(EPSILON);
    }

    /**
     * Sentences, each after a space, on the cell whose tuning has cost most, and on why a shown epsilon is infinite.
     *
     * @param tunings those that have chosen the settings of a cell
     */
    public static String words(List<SeedRuns> cells, Function<SeedRuns, List<Tuning>> tunings, String metric) {
        double most = 0;
        int runs = 0;
        Set<String> causes = new LinkedHashSet<>();
        for (SeedRuns cell : cells) {
            double own = cell.runs.values().stream()
                    .filter(history -> history.metrics().contains(EPSILON))
                    .mapToDouble(history -> history.last().mean(EPSILON))
                    .max()
                    .orElse(0);
            if (Double.isInfinite(own) && isEpsilon(metric))
                RowReach.of(cell.setup.get()).flatMap(Exposure::why).ifPresent(causes::add);
            double total = own
                    + tunings.apply(cell).stream()
                            .mapToDouble(tuning -> tuning.epsilon(own))
                            .sum();
            if (own == 0 || total <= Math.max(own, most)) continue;
            most = total;
            runs = tunings.apply(cell).stream().mapToInt(Tuning::done).sum();
        }
        return causes.stream().map(cause -> " " + cause).collect(Collectors.joining())
                + (runs == 0
                        ? ""
                        : " With its " + NumberText.count(runs, "run") + " for tuning, a run costs up to epsilon "
                                + NumberText.of(most) + " at " + (runs + 1)
                                + " times delta; the held-out scores that chose among them have no noise.");
    }
}
