package grapevine.lab.running;

import com.google.gson.JsonObject;
import grapevine.base.Notice;
import grapevine.base.Quoted;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.StoppingRule;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.TargetCost;
import grapevine.lab.code.Text;
import grapevine.lab.setup.ExperimentMetrics;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.RunResult;
import grapevine.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Applies a {@link StoppingRule} to the measurements of a run since its last fork, and finds the run at the best one.
 * While a rule watches, each improvement is copied; a round that was not is repeated when it is asked for.
 */
public final class Stopping implements AutoCloseable {
    private static final String SEEN = "seenByRule";

    private final Setup setup;
    private final Lineage lineage;
    private final Simulation<?> loop;
    private final TargetSearch targets;
    private StoppingRule rule; // of the last call; null: none
    private Measurement first, last, best;
    private int interval; // the most rounds between two measurements that the rule has seen in its last call
    private final List<Measurement> seen = new ArrayList<>(); // by rules that see every round
    private List<Measurement> skipped = List.of(); // those before the last checkpoint that the rule reaches
    private Simulation<?> copy; // at a round that was the best; null: none

    Stopping(Setup setup, Lineage lineage, Simulation<?> loop, TargetSearch targets) {
        this.targets = targets;
        this.setup = setup;
        this.lineage = lineage;
        this.loop = loop;
    }

    /** Begins to watch a rule; rejects one whose metric the run does not measure. */
    public void watch(StoppingRule next) {
        History history = loop.history();
        String metric = String.valueOf(next.metric());
        if (!new ExperimentMetrics(setup).with(history.last(), metric).values().containsKey(metric))
            throw new IllegalArgumentException("until(rule) needs a metric that the run measures, one of "
                    + String.join(", ", history.metrics()) + ", got " + Quoted.of(metric) + remedy(metric));
        rule = next;
        first = history.last();
        last = first;
        interval = 1;
        review(loop.recorded());
    }

    private static String remedy(String metric) {
        if (metric.equals("trainingLoss")) return "; metric(new TrainingLoss()) measures it";
        return metric.startsWith("validation") ? "; validation(0.1) holds out examples before the first round" : "";
    }

    private void review(History history) {
        best = null;
        for (Measurement row : history.rows().stream().map(this::watched).toList())
            if (row.round() >= lineage.lastRound() && !loop.outdated(row) && rule.improves(row, best)) best = row;
    }

    /** A rule that keeps no best run waits for a target, whose round it would miss between two measurements of the history. */
    private boolean seesEveryRound() {
        return best == null && TargetSearch.mayMeasure(setup) && !rule.improves(watched(first), null);
    }

    /** Gives a checkpoint what a rule has seen beside the history, by which a later call can judge it. */
    public void describe(JsonObject saved) {
        if (setup.checkpointEvery() != null && !seen.isEmpty()) saved.add(SEEN, RunResult.GSON.toJsonTree(seen));
    }

    /** The measurements of a checkpoint that the rule would have seen, in order. */
    private List<Measurement> rows(Checkpoint saved) {
        JsonObject json = saved.experiment().getAsJsonObject();
        if (!seesEveryRound() || !json.has(SEEN)) return saved.history();
        SortedMap<Integer, Measurement> rows = new TreeMap<>();
        Stream.concat(Stream.of(RunResult.GSON.fromJson(json.get(SEEN), Measurement[].class)), saved.history().stream())
                .forEach(row -> rows.put(row.round(), row));
        return List.copyOf(rows.values());
    }

    /** Whether the rule is known to let the run go on up to a later checkpoint of it. */
    public boolean reaches(Checkpoint saved) {
        Measurement leading = best;
        List<Measurement> rows = between(first, rows(saved), saved.round());
        if (seesEveryRound() && rows.size() < saved.round() - first.round()) return false;
        for (Measurement row : rows) {
            if (rule.improves(row, leading)) leading = row;
            if (rule.stops(row, leading)) return false;
        }
        skipped = rows;
        return true;
    }

    /** Does up to this many rounds, and returns whether the rule stopped them. The run may have skipped some since {@link #watch}. */
    public boolean run(int rounds, IntConsumer afterRound) {
        int from = loop.round();
        if (from > first.round())
            skipped.stream().filter(row -> row.round() < from).forEach(this::see);
        if (seesEveryRound()) return runRoundByRound(rounds, afterRound);
        if (from == first.round()) return loop.until(this::stops, rounds, afterRound);
        List<Measurement> rows = loop.recorded().rows();
        for (Measurement row : between(first, rows, from)) if (rule.improves(row, best)) best = row;
        boolean due = rounds == 0 || rows.stream().anyMatch(row -> row.round() == from);
        return loop.until(now -> (due || now.round() > from) && stops(now), rounds, afterRound);
    }

    private boolean runRoundByRound(int rounds, IntConsumer afterRound) {
        if (loop.until(this::stops, 0, afterRound)) return true;
        for (int left = rounds; left > 0; left--) {
            int from = loop.round();
            boolean each = seesEveryRound();
            if (loop.until(now -> now.round() > from && stops(now), each ? 1 : left, afterRound)) return true;
            if (!each || loop.round() == from) return false;
        }
        return false;
    }

    private void see(Measurement now) {
        if (seesEveryRound() && now.round() > last.round()) {
            targets.add(now);
            seen.add(now);
        }
        interval = Math.max(interval, now.round() - last.round());
        last = now;
    }

    /** The measurements that a call shows its rule before a round. */
    private List<Measurement> between(Measurement first, List<Measurement> rows, int round) {
        return Stream.concat(
                        Stream.of(first),
                        rows.stream().filter(row -> row.round() > first.round() && row.round() < round))
                .map(this::watched)
                .toList();
    }

    /** With the rule's metric, which may be a statistic such as {@code accuracy_min}. */
    private Measurement watched(Measurement row) {
        return new ExperimentMetrics(setup).with(row, rule.metric());
    }

    private boolean stops(Measurement measured) {
        Measurement now = watched(measured);
        see(now);
        if (rule.improves(now, best)) best = now;
        if (best != null && best.round() == now.round()) {
            if (copy == null) copy = lineage.start(setup, null, false);
            copy.continueFrom(loop);
        }
        return rule.stops(now, best);
    }

    /** The run at its best measurement so far, which later calls may overwrite. */
    Simulation<?> best() {
        Measurement watched = best; // may be the end of a call, which the history does not keep
        if (rule != null) review(loop.history());
        if (watched != null && (best == null || !rule.improves(best, watched))) best = watched;
        if (best == null)
            throw new IllegalStateException("best() needs a rule that says what is best, got none;"
                    + " call until(new EarlyStopping(patience))");
        if (best.round() == loop.round()) return loop;
        if (copy != null && copy.round() == best.round()) return copy;
        close();
        copy = Replay.upTo("repeating the run up to its best round", setup, lineage, best.round());
        if (copy.latest().mean(rule.metric()) == best.mean(rule.metric())) return copy;
        close();
        throw new IllegalStateException("best() needs to repeat the run up to round " + best.round()
                + ", got other numbers, as after a change of its code, its data or a rule of Grapevine");
    }

    /** Says where the run ended: a note if the rule stopped it, else a warning. */
    public void report(String label, boolean stopped) {
        String end = stopped
                ? "Stopped after round " + last.round()
                : Text.of(rule) + " was not met by round " + last.round();
        String since = lineage.isEmpty() ? " It" : " Since the fork, it";
        String kept = best == null
                ? ""
                : since + " was best after round " + best.round() + ", at " + value(best) + "; best() is that run.";
        if (setup.hasOwnLoss()
                && List.of("loss", "validationLoss", "trainingLoss").contains(rule.metric()))
            kept += " The rule has watched the task's loss, and not your own.";
        String coarse = best == null && interval > 1 ? " It was " + TargetCost.coarseness(interval) + "." : "";
        (stopped ? Notice.STOPPED : Notice.RULE_NOT_MET)
                .print(label + end + ": " + rule.metric() + " is " + value(last) + "." + coarse + kept);
    }

    private String value(Measurement row) {
        return String.format(Locale.ROOT, "%.4g", row.mean(rule.metric())) + TestSample.remark(row, rule.metric());
    }

    /** Frees the copy. */
    @Override
    public void close() {
        if (copy != null) copy.close();
        copy = null;
    }
}
