package grapevine.lab.sweeps;

import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import grapevine.lab.report.Goal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The learning rates that a sweep has chosen, for {@code ratesOf}.
 *
 * @param keys of the factors in which a cell has to agree with one of these
 * @param earlier the rates that this sweep has reused in turn
 */
public record TunedRates(Pivot pivot, Set<String> keys, List<TunedRates> earlier) {

    /** The cells at one value of a factor, whose rates then hold for any. */
    public TunedRates at(String name, Object value) {
        Factor factor = pivot.factor("ratesOf(other, factor, value)", name);
        Set<String> others = new HashSet<>(keys);
        others.remove(factor.key());
        return new TunedRates(pivot.where(factor, List.of(value)), others, earlier);
    }

    /** The rate of the cell that has these values, of which some may belong to factors that this sweep lacks. */
    double rateOrNone(Map<String, Level> levels) {
        Level none = Level.category("");
        return pivot.cells().stream()
                .filter(cell -> keys.stream().allMatch(key -> cell.levels
                        .getOrDefault(key, none)
                        .name()
                        .equals(levels.getOrDefault(key, none).name())))
                .mapToDouble(cell -> cell.tuning.rate())
                .findFirst()
                .orElse(Double.NaN);
    }

    /** The metrics by which its cells were tuned, here or in the sweeps whose rates they have. */
    List<String> tunedBy() {
        return Stream.concat(
                        pivot.cells().stream()
                                .flatMap(cell -> cell.tuning.goal().stream())
                                .map(Goal::metric),
                        earlier.stream()
                                .filter(other -> pivot.cells().stream()
                                        .anyMatch(cell -> !Double.isNaN(other.rateOrNone(cell.levels))))
                                .flatMap(other -> other.tunedBy().stream()))
                .distinct()
                .toList();
    }

    /** The tunings that have chosen the settings of one of its cells. */
    List<Tuning> tunings(SeedRuns cell) {
        Stream<SeedRuns> elsewhere = earlier.stream()
                .filter(other -> !Double.isNaN(other.rateOrNone(cell.levels)))
                .flatMap(other -> other.pivot.cells().stream())
                .filter(one -> cell.levels.entrySet().containsAll(one.levels.entrySet()));
        return Stream.concat(Stream.of(cell), elsewhere).map(one -> one.tuning).toList();
    }
}
