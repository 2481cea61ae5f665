package grapevine.lab.trials;

import static grapevine.base.Records.require;

import grapevine.base.Changeable;
import grapevine.base.Quoted;
import grapevine.core.History;
import grapevine.core.LocalWork;
import grapevine.core.Measurement;
import grapevine.core.arrays.NotFinite;
import grapevine.core.measures.TargetCost;
import grapevine.lab.code.CodePieces;
import grapevine.lab.formats.Corrections;
import grapevine.lab.keys.KeyInputs;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.report.Tolerance;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.TaskStarts;
import grapevine.lab.store.DataIdentity;
import grapevine.lab.store.FirstRounds;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.RunResult;
import grapevine.simulation.Observation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.ToDoubleFunction;

/**
 * How a claim makes one score and one cost of a {@link Job}.
 *
 * @param contender its name
 * @param code the call, for people who read the saved runs
 * @param measure the user's function of the finished run; null: the last mean of the metric
 * @param trial the user's computation; null for an experiment
 * @param value of the hyperparameter
 * @param unit of the cost
 */
public record Scoring(
        String contender,
        String code,
        ToDoubleFunction<?> measure,
        Object trial,
        double value,
        long seed,
        String metric,
        String unit,
        OwnFunctions functions)
        implements Changeable<Scoring> {
    public static final String GRADIENTS = "gradients";

    /** The units in which an experiment counts its cost. */
    public static final List<String> UNITS = List.of(GRADIENTS, "bytes", "messages", "time", "rounds");

    /** What one run gave; NaN if it diverged. */
    public record Score(double value, double cost) {
        public static Score of(RunResult result) {
            Measurement last = result.orThrow().last();
            return new Score(last.mean("value"), last.mean("cost"));
        }

        private History history() {
            requireNoInterrupt();
            Map<String, double[]> values =
                    new TreeMap<>(Map.of("value", new double[] {value}, "cost", new double[] {cost}));
            return new History(List.of(new Measurement(0, 0, 0, 0, values)));
        }
    }

    /** The trial or the measure; null if it has neither. */
    Object function() {
        return trial != null ? trial : measure;
    }

    /** The call that ends the run of an experiment. */
    public static String length(int rounds, long bytes, double time) {
        if (time > 0) return "until(" + time + ")";
        return "run(" + rounds + ")" + (bytes == Job.UNLIMITED ? "" : ", at most " + bytes + " bytes");
    }

    /** A function is told from others by the text of its trial or the name of its contender, and by its code in a cell. */
    StoredKey key(Job job, boolean withData) {
        String measured = metric + " " + unit;
        if (trial != null)
            return StoredKey.of(KeyInputs.ofFunction(code + " " + List.of(value, seed, job.tunes(), measured), trial));
        Setup setup = job.setup();
        // A key without "as drawn" stands for a cost in which the short last batch of an epoch counts as a full one.
        boolean recounted =
                unit.equals(GRADIENTS) && setup.training().trainWith().stream().anyMatch(LocalWork.class::isInstance);
        // A key without "by round" stands for a target that was looked for only at the start and the end.
        boolean target = TargetCost.of(metric).isPresent();
        String name = measure == null ? "" : " " + contender;
        String rest = length(job.rounds(), job.budget(), job.time())
                + measured
                + (measure != null)
                + (target ? " by round" : "")
                + name
                + (recounted ? " as drawn" : "");
        return RunIdentity.key(setup, withData ? DataIdentity.of(setup) : "", rest, measure, name);
    }

    /** The settings that run; null for a trial. A claim scores on the whole test set, so a target is not watched on a sample. */
    Setup tested(Job job) {
        return trial == null && TargetCost.of(metric).isPresent()
                ? job.setup().with(Observation::evaluateOn).to(null)
                : job.setup();
    }

    Optional<String> difference(Job job, FirstRounds stored) {
        Setup setup = tested(job);
        if (stored.round() > 0) return stored.differenceFromStart(setup, Integer.MAX_VALUE, job.budget());
        Tolerance rounding = setup == null ? Tolerance.ofFloat32(0, 1) : TaskStarts.tolerance(setup, job.rounds());
        return stored.difference(FirstRounds.of(run(job).history().last(), setup), rounding);
    }

    /** Does the run. Its only measurement is the score. */
    RunResult run(Job job) {
        long begun = System.nanoTime();
        RunResult result = new RunResult(code, 0, null, null, null);
        try {
            result = trial == null
                    ? train(job)
                    : result.with(RunResult::history).to(tried(job).history());
        } catch (IllegalStateException failure) {
            if (!(failure instanceof NotFinite || failure.getCause() instanceof NotFinite)) throw failure;
        }
        requireNoInterrupt();
        History history = result.history() != null ? result.history() : new Score(Double.NaN, Double.NaN).history();
        // A user's function measures nothing before its end.
        FirstRounds first = CodePieces.in(function()).findAny().isPresent()
                ? FirstRounds.of(history.last(), tested(job))
                : result.first();
        return new RunResult(
                code,
                (System.nanoTime() - begun) / 1e9,
                history,
                null,
                null,
                Corrections.REVISION,
                Objects.requireNonNullElse(result.warning(), ""),
                first,
                result.usage(),
                null);
    }

    private Score tried(Job job) {
        Score score = functions.trial(trial, value, seed, job.tunes());
        requireNoInterrupt();
        require(score != null, "the trial " + Quoted.of(contender) + " needs to return an outcome, got null");
        return score;
    }

    private RunResult train(Job job) {
        Setup setup = tested(job).unsaved(); // all seeds would share one checkpoint
        long[] gradients = {0}; // a round that the budget takes back does not count
        String[] warning = {""};
        RunResult result = job.with(Job::setup)
                .to(setup)
                .with(Job::targets)
                .to(measure == null ? List.of(metric) : List.of())
                .train((round, run) -> gradients[0] = run.simulation().gradients(), run -> {
                    Measurement last = run.simulation().history().last();
                    warning[0] = run.warning().orElse("");
                    double cost = unit.equals(GRADIENTS) ? (double) gradients[0] : last.on(unit);
                    return new Score(measure == null ? run.value(metric) : functions.measure(measure, run), cost)
                            .history();
                });
        if (result == null) throw new CancellationException("the claim was interrupted");
        return result.with(RunResult::warning).to(warning[0]);
    }

    /** A sentence if training has failed. A stored result that does not say so is judged by its value alone. */
    public Optional<String> warning(Job job, RunResult result) {
        if (result.warning() != null) return Optional.of(result.warning()).filter(text -> !text.isEmpty());
        if (function() != null) return Optional.empty();
        return job.setup()
                .failedTraining(seed)
                .warning(metric, Score.of(result).value(), job.time() > 0 ? Integer.MAX_VALUE : job.rounds());
    }

    public static void requireNoInterrupt() {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("the claim was interrupted");
    }
}
