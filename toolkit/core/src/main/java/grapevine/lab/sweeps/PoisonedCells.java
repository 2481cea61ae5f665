package grapevine.lab.sweeps;

import grapevine.attacks.AttackSuccess;
import grapevine.charts.tidy.Level;
import grapevine.core.Metric;
import grapevine.lab.experiments.ExperimentSettings;
import grapevine.lab.setup.ExperimentMetrics;
import grapevine.lab.setup.Setup;
import grapevine.simulation.Observation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The experiments of a sweep that poison data, by the values of their factors; also those that {@code where} has left out. */
record PoisonedCells(Map<Map<String, Level>, Setup> setups) {

    static PoisonedCells of(SweepSettings sweep) {
        Map<Map<String, Level>, Setup> all = new LinkedHashMap<>();
        if (!sweep.listed().isEmpty()) return new PoisonedCells(all); // a picture holds the metrics of its cells
        Design<ExperimentSettings> design = Objects.requireNonNullElse(sweep.whole(), sweep.design());
        all.put(Map.of(), sweep.base().setup());
        for (int cell = 0; cell < design.size(); cell++)
            all.put(design.levels(cell), design.apply(sweep.base(), cell).setup());
        all.values().removeIf(setup -> ExperimentMetrics.poisoning(setup).isEmpty());
        return new PoisonedCells(all);
    }

    /** Lets a cell that poisons nothing measure the success of the attack in the cells that share most of its values, if they have the same. */
    ExperimentSettings withAttackSuccess(ExperimentSettings cell, Map<String, Level> levels) {
        List<Metric> metrics = cell.setup().observation().metric();
        if (ExperimentMetrics.poisoning(cell.setup()).isPresent()
                || metrics.stream().anyMatch(AttackSuccess.class::isInstance)) return cell;
        TreeMap<Long, List<Setup>> byShared = new TreeMap<>();
        setups.forEach((other, setup) -> {
            long shared = other.entrySet().stream()
                    .filter(levels.entrySet()::contains)
                    .count();
            if (ExperimentMetrics.poisonings(cell.setup(), Stream.of(setup))
                    .findAny()
                    .isPresent())
                byShared.computeIfAbsent(shared, any -> new ArrayList<>()).add(setup);
        });
        return Optional.ofNullable(byShared.lastEntry())
                .flatMap(nearest -> ExperimentMetrics.onlyPoisoning(cell.setup(), nearest.getValue().stream()))
                .map(attack -> cell.choose(Observation::metric)
                        .to(cell.setup().observation().metrics(new AttackSuccess(attack))))
                .orElse(cell);
    }
}
