package grapevine.simulation;

import grapevine.base.AppendOnlyList;
import grapevine.base.Change;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.Subject;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.CrashedClients;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.rounds.Draws;
import grapevine.simulation.rounds.Execution;
import grapevine.simulation.rounds.MetricNames;
import grapevine.simulation.rounds.MetricValues;
import grapevine.simulation.rounds.ProtocolRounds;
import grapevine.simulation.rounds.Snapshots;
import grapevine.simulation.rounds.Survivors;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Measures the clients of a run between two rounds, and keeps the history and the time that the run has taken. */
final class Measurements {
    private final Plan chosen;
    private final RunPlan plan;
    private final Execution<?> execution;
    private final Draws draws;
    final MetricNames names = new MetricNames();
    private final MetricValues metricValues = new MetricValues();
    private AppendOnlyList<Measurement> history = new AppendOnlyList<>();
    private Measurement latest; // null until it is asked for
    private Measurement full; // the same for all clients, on the whole test set
    private UnaryOperator<String> refusal; // of anything new, by what it needs; null: all is possible
    Subject subject; // of the history
    double seconds; // of all rounds

    /** Why the clients are measured. Only a final number tests all of them, however many they are. */
    enum Purpose {
        CURVE,
        FINAL,
        VIEW
    }

    Measurements(Plan chosen, Execution<?> execution, Draws draws) {
        this.chosen = chosen;
        this.execution = execution;
        this.draws = draws;
        plan = execution.plan();
        subject = chosen.subject();
    }

    /** Adds the time of a round. */
    void countRound(long nanoseconds) {
        seconds += nanoseconds * 1e-9;
    }

    /** Forgets the current measurement, since the clients have changed. */
    void forgetLatest() {
        latest = null;
    }

    /** Keeps the models of a round that has ended as a draw, and adds a measurement to the history, if these are due. */
    void afterRound() {
        forgetLatest();
        draws.look(execution.round(), execution.state().models());
        recordIfDue();
    }

    void recordIfDue() {
        if (chosen.observation().due(execution.round()) && !hasCurrent()) history.add(latest());
    }

    /** Whether the history ends with the last round. */
    boolean hasCurrent() {
        return history.last() != null && history.last().round() == execution.round();
    }

    /** The rows of the history. */
    List<Measurement> rows() {
        return history.copy();
    }

    /** Goes on from the history of a run whose rounds have taken so many seconds. */
    void restore(List<Measurement> rows, double taken) {
        seconds = taken;
        history = new AppendOnlyList<>();
        rows.forEach(history::add);
        forgetLatest();
    }

    /** From now on, it has only its history, and refuses to measure. */
    void freeze(UnaryOperator<String> reason) {
        refusal = reason;
        latest = hasCurrent() ? history.last() : null;
    }

    <T> T unfrozen(Supplier<T> value) {
        UnaryOperator<String> kept = refusal;
        refusal = null;
        try {
            return value.get();
        } finally {
            refusal = kept;
        }
    }

    boolean isFrozen() {
        return refusal != null;
    }

    void requireUnfrozen(String what) {
        if (isFrozen()) throw new IllegalStateException(refusal.apply(what));
    }

    Measurement latest() {
        if (latest != null) return latest;
        full = null;
        try {
            int sample = TestSample.use(plan.task(), true);
            Map<String, double[]> values = measureAll(Purpose.CURVE);
            if (sample > 0) values.put(TestSample.SIZE, new double[] {sample});
            latest = measurement(values);
        } finally {
            TestSample.use(plan.task(), false);
        }
        return latest;
    }

    Measurement latestFull() {
        return TestSample.usedIn(latest()) ? latestOfEveryClient() : latest;
    }

    Measurement latestOfEveryClient() {
        if (!TestSample.usedIn(latest()) && plan.honest().length <= plan.task().tested()) return latest;
        if (full == null) full = measurement(measureAll(Purpose.FINAL));
        return full;
    }

    private Measurement measurement(Map<String, double[]> values) {
        CrashedClients crashed = crashed();
        return new Measurement(
                execution.round(),
                execution.traffic().messages,
                execution.traffic().bytes,
                seconds,
                execution.time(),
                values,
                crashed == null ? null : Survivors.locate(plan.honest(), crashed, values, metricValues.notPerClient()));
    }

    /** Null if no honest client has crashed. A fork's availability holds only once it has done a round. */
    private CrashedClients crashed() {
        return atFork(execution.round()) && hasCurrent()
                ? history.last().crashed()
                : Survivors.crashed(plan, execution.round(), execution.time());
    }

    private boolean atFork(int round) {
        return chosen.subject().changes().stream().anyMatch(change -> change.isFork() && change.round() == round);
    }

    boolean outdated(Measurement row) {
        return row.crashed() == null
                && !atFork(row.round())
                && Survivors.crashed(plan, row.round(), row.time()) != null;
    }

    private Map<String, double[]> measureAll(Purpose purpose) {
        Map<String, double[]> values = measure(chosen.observation().metric(), purpose);
        execution.ledger().ifPresent(spent -> values.putAll(measure(List.of(spent), purpose)));
        if (plan.mixing().graphs() instanceof ProtocolRounds protocol)
            values.putAll(protocol.measure(execution.round(), execution.traffic().bytes));
        execution.clock().measure(execution.round()).forEach(values::putIfAbsent);
        return values;
    }

    private Snapshot snapshot() {
        Snapshot honest = new Snapshots<>(execution).of(draws.all());
        CrashedClients crashed = crashed();
        if (crashed == null || crashed.clients().isEmpty()) return honest;
        return honest.withSurvivors(
                new Snapshots<>(execution).of(draws.all(), Survivors.among(plan.honest(), crashed)));
    }

    Map<String, double[]> measure(List<Metric> metrics, Purpose purpose) {
        requireUnfrozen("a new measurement");
        Map<String, double[]> values = new LinkedHashMap<>();
        execution.reading(scope -> {
            draws.lend(scope);
            try {
                Snapshot snapshot = purpose == Purpose.FINAL ? snapshot().withEveryClient() : snapshot();
                new Snapshots<>(execution).poolStatistics(snapshot.survivors());
                metrics.forEach(metric -> metric.check(snapshot));
                execution.alone(() -> metrics.forEach(metric -> {
                    Map<String, double[]> measured = metricValues.measure(metric, snapshot);
                    values.putAll(measured);
                    if (purpose == Purpose.CURVE) names.add(metric, measured);
                }));
                if (purpose == Purpose.CURVE && snapshot.hasSampledClients())
                    values.put(TestSample.CLIENTS, new double[] {plan.task().tested()});
            } finally {
                draws.takeBack();
            }
        });
        return values;
    }

    History recorded() {
        return new History(history.copy(), subject);
    }

    History history() {
        return hasCurrent() || isFrozen() ? recorded() : new History(history.copyWith(latest()), subject);
    }

    void markFork(Measurements other) {
        Measurement theirs = other.hasCurrent() && !other.outdated(other.history.last())
                ? other.history.last()
                : (other.isFrozen() ? this : other).latest();
        endHistoryWith(theirs); // which says who has crashed
        Map<String, double[]> values = new LinkedHashMap<>(theirs.values());
        latest().values().forEach(values::putIfAbsent);
        Measurement both = Change.of(theirs, Measurement::values).to(values);
        if (theirs.crashed() != null && latest().crashed() != null) {
            Map<String, List<Integer>> positions =
                    new LinkedHashMap<>(latest().crashed().positions());
            positions.keySet().removeAll(theirs.values().keySet());
            positions.putAll(theirs.crashed().positions());
            both = Change.of(both, Measurement::crashed).to(theirs.crashed().at(positions));
        }
        endHistoryWith(both);
    }

    private void endHistoryWith(Measurement now) {
        List<Measurement> rows = history.copy();
        history = new AppendOnlyList<>();
        rows.stream().filter(row -> row.round() < execution.round()).forEach(history::add);
        history.add(now);
    }
}
