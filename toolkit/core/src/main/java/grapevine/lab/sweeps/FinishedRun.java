package grapevine.lab.sweeps;

import grapevine.base.Change;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.evaluation.DerivedMetrics;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.running.TargetSearch;
import grapevine.lab.setup.ExperimentMetrics;
import grapevine.lab.store.RunResult;
import grapevine.lab.trials.Job;
import grapevine.lab.trials.RunStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A run of a sweep that ended or diverged.
 *
 * @param key among published runs
 * @param published whether it was read from a published file, and so may lack its data
 */
record FinishedRun(Job job, RunResult result, Supplier<StoredKey> key, TargetSearch search, boolean published) {

    /** Repeats it for the exact round of a target, if that is possible and needed, and saves what that has found. */
    void find(String metric, RunStore store) {
        if (!published
                && result.history() != null
                && TargetSearch.mayMeasure(job.setup())
                && search.repeat(result.history(), metric))
            store.amend(job, result.with(RunResult::between).to(search.rows().isEmpty() ? null : search.rows()));
    }

    /**
     * Its measurements for a published file: of a run that tried a learning rate only the score and the main metric.
     *
     * @param curves whether a reported run keeps all its measurements, or only the last
     */
    List<Measurement> rows(SweepPlan plan, boolean curves) {
        return result.history() == null ? List.of() : withCosts(plan, kept(plan, curves));
    }

    /** The last of these rows also gets the costs of the run's targets, as far as they are exact. */
    private List<Measurement> withCosts(SweepPlan plan, List<Measurement> rows) {
        History history = result.history();
        Measurement last = rows.get(rows.size() - 1);
        for (String target : plan.targets()) {
            History with = search.with(history, target);
            if (with.metrics().contains(target) && search.interval(history, target) == 1)
                last = DerivedMetrics.plus(last, target, with.last().mean(target));
        }
        return Stream.concat(rows.stream().limit(rows.size() - 1L), Stream.of(last))
                .toList();
    }

    /** A cost until a target comes with its curve, also in a run for tuning. */
    private List<Measurement> kept(SweepPlan plan, boolean curves) {

        History history = result.history();
        String goal = plan.goal(history).metric();
        String[] kept = Stream.concat(Stream.of(goal), plan.kept().stream())
                .map(name -> TargetCost.of(name).map(TargetCost::metric).orElse(name))
                .filter(name -> ClientStatistic.of(name).isPresent())
                .toArray(String[]::new);
        ExperimentMetrics derived = new ExperimentMetrics(job.setup());
        boolean reported = !job.tunes();
        Measurement last = derived.with(TestSample.finalScores(history), kept).last();
        if (TargetCost.of(goal).isPresent()
                || (reported && (curves || !plan.targets().isEmpty())))
            return TestSample.withFinal(derived.with(history, kept), last, kept).rows();
        if (reported) return List.of(last);
        Map<String, double[]> values = new LinkedHashMap<>(last.values());
        values.keySet().retainAll(List.of(goal, MetricTable.mainMetric(history.metrics()), "maxEpsilon"));
        return List.of(Change.of(last, Measurement::values).to(values));
    }
}
