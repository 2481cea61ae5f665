package grapevine;

import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Quoted;
import grapevine.core.StoppingRule;
import grapevine.internal.code.Text;
import grapevine.internal.notes.UserNotes;
import grapevine.simulation.Simulation;
import java.util.Locale;
import java.util.function.Supplier;

/** Applies a {@link StoppingRule} to the measurements of a run, and keeps a copy of the run at its best one. */
final class Stopping implements AutoCloseable {
    final StoppingRule rule;
    private final Simulation<?> loop;
    private final Supplier<Simulation<?>> another;
    private Measurement last, best;
    private Simulation<?> copy;

    /**
     * Rejects a rule whose metric the run does not measure.
     *
     * @param another starts a simulation with the same settings
     */
    Stopping(StoppingRule rule, Simulation<?> loop, Supplier<Simulation<?>> another) {
        History history = loop.history();
        String metric = String.valueOf(rule.metric());
        if (!history.metrics().contains(metric))
            throw new IllegalArgumentException("until(rule) needs a metric that the run measures, one of "
                    + String.join(", ", history.metrics()) + ", got " + Quoted.of(metric) + remedy(metric));
        this.rule = rule;
        this.loop = loop;
        this.another = another;
    }

    private static String remedy(String metric) {
        if (metric.equals("trainingLoss")) return "; metric(new TrainingLoss()) measures it";
        return metric.startsWith("validation") ? "; validation(0.1) holds out examples before the first round" : "";
    }

    boolean stops(Measurement now) {
        last = now;
        if (rule.improves(now, best)) {
            if (copy == null) copy = another.get();
            copy.continueFrom(loop);
            best = now;
        }
        return rule.stops(now, best);
    }

    /** The run at the best measurement, which later ones overwrite; null if the rule names none. */
    Simulation<?> best() {
        return best == null ? null : copy;
    }

    /** Says where the run ended: a note if the rule stopped it, else a warning. */
    void report(String label, boolean stopped) {
        String end = stopped
                ? "Stopped after round " + last.round()
                : Text.of(rule) + " was not met by round " + last.round();
        String kept = best == null
                ? ""
                : " It was best after round " + best.round() + ", at " + value(best) + "; best() is that run.";
        (stopped ? UserNotes.stream() : System.err)
                .println(label + end + ": " + rule.metric() + " is " + value(last) + "." + kept);
    }

    private String value(Measurement row) {
        return String.format(Locale.ROOT, "%.4g", row.mean(rule.metric()));
    }

    @Override
    public void close() {
        if (copy != null) copy.close();
    }
}
