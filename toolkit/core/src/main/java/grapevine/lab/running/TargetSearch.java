package grapevine.lab.running;

import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.arrays.NotFinite;
import grapevine.core.evaluation.DerivedMetrics;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import grapevine.lab.report.Tolerance;
import grapevine.lab.setup.ExperimentMetrics;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.TaskStarts;
import grapevine.simulation.Simulation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;

/**
 * Finds the round in which a run first reaches a target, although its history leaves out most rounds. It keeps
 * measurements of those rounds beside the history, which thus stays the same whatever is asked of the run. A target that
 * is known beforehand is {@linkplain #watch watched}, and for any other the run is {@linkplain #repeat repeated}.
 */
public final class TargetSearch {
    private final Setup setup;
    private final ExperimentMetrics metrics;
    private final NavigableMap<Integer, Measurement> between = new TreeMap<>(); // by round
    private final List<TargetCost> open = new ArrayList<>(); // watched, and not reached yet
    private final Set<String> unrepeatable = new HashSet<>(); // the metrics of targets

    /** Takes what {@link #rows} gave earlier; null for none. */
    public TargetSearch(Setup setup, List<Measurement> known) {
        this.setup = setup;
        metrics = new ExperimentMetrics(setup);
        if (known != null) known.forEach(this::add);
    }

    /** Whether the user has left it to the run how often it measures. */
    public static boolean mayMeasure(Setup setup) {
        return setup.observation().evaluateEvery() == null;
    }

    /** Refuses the bare cost of a target that was watched on a sample, unless its name says so. */
    public static void requireSampleNamed(String metric, History run) {
        String sample = TargetCost.of(metric)
                .map(target -> TestSample.words(run.last(), target.metric()))
                .orElse("");
        Records.require(
                sample.isEmpty() || metric.endsWith(TargetCost.SAMPLED),
                '"' + metric + "\" needs the whole test set and all clients, got a " + sample + "; ask for \"" + metric
                        + TargetCost.SAMPLED + '"');
    }

    /** Refuses the bare cost of a target that is coarser than the user has chosen, since a number cannot say so. */
    public static void requireExact(Setup setup, String metric, int interval) {
        Records.require(
                interval == 1 || !mayMeasure(setup),
                '"' + metric
                        + "\" needs a run that can be repeated to find its round, got one that was published or whose"
                        + " code has changed; run it again, in a sweep with keep(metric)");
    }

    /** The measurements beside the history. */
    public List<Measurement> rows() {
        return List.copyOf(between.values());
    }

    void add(Measurement row) {
        between.merge(row.round(), row, (old, now) -> {
            Map<String, double[]> values = new LinkedHashMap<>(now.values());
            values.putAll(old.values());
            return Change.of(old, Measurement::values).to(values);
        });
    }

    /** From now on, {@link #afterRound} measures until these targets are reached. Other names are ignored. */
    public void watch(List<String> targets) {
        targets.forEach(name -> TargetCost.of(name).ifPresent(open::add));
    }

    /** Call it after each round of a run whose targets are watched. */
    public void afterRound(Simulation<?> loop) {
        if (open.isEmpty()) return;
        Measurement now = loop.latest();
        open.forEach(target -> add(reduced(now, target)));
        open.removeIf(target -> !misses(now, target));
    }

    /** False also if the measurement lacks the target's metric. */
    private boolean misses(Measurement row, TargetCost target) {
        Measurement watched = metrics.with(row, target.metric());
        return watched.values().containsKey(target.metric()) && !target.reachedBy(watched.mean(target.metric()));
    }

    /** Keeps only the target's metric, because a saved file stores such a measurement for every round. */
    private Measurement reduced(Measurement row, TargetCost target) {
        double score = metrics.with(row, target.metric()).mean(target.metric());
        return new Measurement(
                row.round(),
                row.messages(),
                row.bytes(),
                row.seconds(),
                row.time(),
                Map.of(target.metric(), new double[] {score}));
    }

    /** All that is known of a target's metric up to the end of a history. */
    private List<Measurement> curve(History run, TargetCost target) {
        NavigableMap<Integer, Measurement> rows = new TreeMap<>();
        for (Measurement row : between.headMap(run.last().round()).values()) {
            Measurement watched = metrics.with(row, target.metric());
            if (watched.values().containsKey(target.metric())) rows.put(row.round(), watched);
        }
        run.rows().forEach(row -> rows.put(row.round(), metrics.with(row, target.metric())));
        return List.copyOf(rows.values());
    }

    /** Empty unless the metric is a target whose cost follows from the curve. A published run may hold the cost itself. */
    private Optional<TargetCost> target(History run, String metric) {
        return TargetCost.of(metric)
                .filter(target -> !run.rows().isEmpty() && !run.metrics().contains(metric))
                .filter(target -> metrics.with(run, metric).metrics().contains(metric));
    }

    /** The run with those of these metrics that it has or implies, and with the costs of targets as exact as they are known. */
    public History with(History run, String... names) {
        History all = metrics.with(run, names);
        for (String name : names) {
            if (TargetCost.of(name).isEmpty()
                    || run.rows().isEmpty()
                    || !all.metrics().contains(name)) continue;
            double cost = target(run, name)
                    .map(target -> DerivedMetrics.cost(target, curve(run, target)))
                    .orElse(run.last().mean(name));
            all = DerivedMetrics.mapped(all, row -> DerivedMetrics.plus(row, name, cost));
        }
        return all;
    }

    /** See {@link DerivedMetrics#interval}; 1 for a metric that is no target. */
    public int interval(History run, String metric) {
        return target(run, metric)
                .map(target -> DerivedMetrics.interval(target, curve(run, target)))
                .orElse(1);
    }

    /** {@link #repeat(History, String, Lineage)} for a run of a sweep. */
    public boolean repeat(History run, String metric) {
        return repeat(run, metric, Lineage.NONE);
    }

    /**
     * Repeats a run up to a target whose cost is coarse, and returns whether that has made it exact. It has not after an
     * interrupt, or if the run now gives other numbers.
     */
    boolean repeat(History run, String metric, Lineage lineage) {
        if (interval(run, metric) == 1) return false;
        TargetCost target = TargetCost.of(metric).orElseThrow();
        if (unrepeatable.contains(target.metric())) return false;
        Repetition again = new Repetition(run, target);
        try {
            int last = run.last().round();
            Replay.roundByRound("repeating the run to find its target", setup.unsaved(), lineage, last, again::goesOn);
        } catch (CancellationException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        } catch (IllegalArgumentException | NotFinite changed) { // the cost stays coarse, and is marked as such
            again.agrees = false;
        }
        if (again.agrees) again.found.forEach(this::add);
        else unrepeatable.add(target.metric());
        return again.agrees;
    }

    /** Measures a copy of a run up to the target, and checks it against the history up to the first row beyond that. */
    private final class Repetition {
        private final NavigableMap<Integer, Measurement> history = new TreeMap<>();
        private final TargetCost target;
        private final List<Measurement> found = new ArrayList<>();
        private boolean reached, agrees = true;

        Repetition(History run, TargetCost target) {
            this.target = target;
            run.rows().forEach(row -> history.put(row.round(), row));
        }

        boolean goesOn(Simulation<?> copy) {
            Measurement then = history.get(copy.round());
            if (then == null && reached) return true;
            Measurement now = copy.latest();
            if (then == null)
                found.add(reduced(Change.of(now, Measurement::seconds).to(seconds(now.round())), target));
            else agrees = agree(then, now);
            reached |= !misses(now, target);
            return agrees && (then == null || !reached);
        }

        /** The run's own seconds, spread evenly between its measurements. */
        private double seconds(int round) {
            Measurement before = history.floorEntry(round).getValue(),
                    after = history.ceilingEntry(round).getValue();
            double share = (round - before.round()) / (double) (after.round() - before.round());
            return before.seconds() + share * (after.seconds() - before.seconds());
        }

        /** A user's other metrics need not be repeatable. */
        private boolean agree(Measurement then, Measurement now) {
            Tolerance rounding = TaskStarts.tolerance(setup, now.round());
            return then.bytes() == now.bytes()
                    && rounding.covers("time", then.time(), now.time())
                    && now.values().keySet().stream()
                            .filter(then.values()::containsKey)
                            .filter(name -> MetricTable.of(name).declared()
                                    || name.equals(ClientStatistic.base(target.metric())))
                            .allMatch(name -> Double.compare(then.mean(name), now.mean(name)) == 0
                                    || rounding.covers(name, then.mean(name), now.mean(name)));
        }
    }
}
