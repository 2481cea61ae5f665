package grapevine.lab.store;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import grapevine.base.Changeable;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.arrays.NotFinite;
import grapevine.lab.formats.Corrections;
import grapevine.simulation.state.AlgorithmUsage;
import java.util.List;

/**
 * A run that finished or diverged.
 *
 * @param experiment the call that creates it, for people who read the file
 * @param diverged the error message if it diverged; else null
 * @param failed what went wrong on another machine; else null. Failures are not saved
 * @param revision see {@link Corrections}
 * @param warning of failed training, for a claim's run, which keeps no history; empty: none; null: its numbers tell
 * @param first null if it has no code of a user, or if its file lacks them
 * @param usage for the warnings about its options; null if it is not known
 * @param between the scores for its targets in the rounds that its history leaves out; null: none
 */
@Persistent("saved sweeps and the answers of jobs")
public record RunResult(
        String experiment,
        double seconds,
        History history,
        String diverged,
        Failure failed,
        int revision,
        @Added("null") String warning,
        @Added("null") FirstRounds first,
        @Added("null") AlgorithmUsage usage,
        @Added("null") List<Measurement> between)
        implements Changeable<RunResult> {
    public static final Gson GSON = new GsonBuilder()
            .serializeSpecialFloatingPointValues()
            .disableHtmlEscaping()
            .create();

    public RunResult(
            String experiment, double seconds, History history, String diverged, Failure failed, int revision) {
        this(experiment, seconds, history, diverged, failed, revision, null, null, null, null);
    }

    public RunResult(String experiment, double seconds, History history, String diverged, Failure failed) {
        this(experiment, seconds, history, diverged, failed, Corrections.REVISION);
    }

    /** Reads the answer of a job. */
    public static RunResult parse(String answer) {
        return GSON.fromJson(answer, RunResult.class);
    }

    /** The run in a {@linkplain FirstRounds#batch batch}, unless it has one or needs none. */
    public RunResult inBatch(String batch) {
        return first == null ? this : with(RunResult::first).to(first.inBatch(batch));
    }

    /** Its first rounds, or else what its history says about them. */
    FirstRounds firstOrMeasured() {
        if (first != null) return first;
        return history == null ? FirstRounds.diverged(Integer.MAX_VALUE) : FirstRounds.after(0, history);
    }

    public History orThrow() {
        if (failed != null) throw new Elsewhere(failed);
        if (diverged != null) throw new NotFinite(diverged);
        return history;
    }

    /** An exception on another machine: as text, and its message. */
    public record Failure(String text, String message) {}

    /** It reads like an exception here. */
    @SuppressWarnings("OverrideThrowableToString") // its text names the class that was thrown there
    private static final class Elsewhere extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final String text;

        Elsewhere(Failure failure) {
            super(failure.message);
            text = failure.text;
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
