package grapevine.charts.tidy;

import grapevine.core.History;
import grapevine.core.measures.TargetCost;
import java.util.List;
import java.util.OptionalDouble;

/** The runs of one combination of a sweep's factors, with a run for each seed. */
public interface SeedAverages {
    /** A number that its settings give even without a run, such as the spectral gap. */
    OptionalDouble number(String column);

    /** Whether a run has or implies a metric. */
    boolean measured(String metric);

    /** The seeds whose runs have ended, in the order of the numbers in an average. */
    List<Long> seeds();

    /** The curves with a number for each of these seeds, also of some derived metrics. */
    History averageCurves(String... metrics);

    /** The measurements with a number for each seed, which end with the scores on the whole test set. */
    History average(String... metrics);

    /** Says which seeds have no finite score; empty if all have one. */
    String missingSeeds(String metric);

    /** The most rounds between two measurements from which the cost of a target follows; 1 if it is exact, or no target. */
    int interval(String metric);

    /** What limits the precision of some metrics in these runs, apart from a sample. */
    static List<String> limits(List<? extends SeedAverages> cells, List<String> metrics) {
        int interval = cells.stream()
                .flatMapToInt(cell -> metrics.stream().mapToInt(cell::interval))
                .max()
                .orElse(1);
        return interval == 1 ? List.of() : List.of(TargetCost.coarseness(interval));
    }

    /** Whether a run diverged or failed, or ended without a finite score. */
    boolean failed(String metric);
}
