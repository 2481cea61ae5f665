package grapevine;

import static grapevine.base.Records.require;

import grapevine.Contender.Outcome;
import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.base.stored.Persistent;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.arrays.NotFinite;
import grapevine.core.measures.TargetCost;
import grapevine.lab.code.CodeHash;
import grapevine.lab.code.CodePieces;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.report.Tolerance;
import grapevine.lab.setup.ClientSample;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.TaskStarts;
import grapevine.lab.store.FirstRounds;
import grapevine.lab.store.JobContents;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.RunNoise;
import grapevine.lab.store.SavedRuns;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.ToDoubleFunction;

/**
 * A run that a {@link Claim} needs, here or on another machine.
 *
 * @param name that of the contender
 * @param code the call, for people who read the saved runs
 * @param setup the experiment with its hyperparameter, seed and data; null for a trial
 * @param data what {@link RunNoise#forJob} says of those data if the job was sent; else null
 * @param trial null for an experiment
 * @param measure null: the last mean of the metric
 */
@Persistent("job files")
record ClaimJob(
        String name,
        String code,
        Setup setup,
        String data,
        int rounds,
        long budget,
        double time,
        ToDoubleFunction<Run> measure,
        Contender.Trial trial,
        double value,
        long seed,
        boolean heldOut,
        String metric,
        String unit)
        implements Job.Portable {

    static ClaimJob of(Contender contender, double value, long seed, boolean heldOut, String metric, String unit) {
        Contender.Parts parts = contender.parts;
        return new ClaimJob(
                parts.name(),
                contender.code(value),
                parts.trial() == null ? forMetric(contender.setup(value, seed, heldOut), metric) : null,
                null,
                parts.rounds(),
                parts.bytes(),
                parts.time(),
                parts.measure(),
                parts.trial(),
                value,
                seed,
                heldOut,
                metric,
                unit);
    }

    /** A claim scores on the whole test set, so a target is not watched on a sample. */
    private static Setup forMetric(Setup setup, String metric) {
        return TargetCost.of(metric).isPresent() ? setup.with("evaluateOn", null) : setup;
    }

    /** The job as another machine can do it. A function that no cell has defined is identified by what is sent. */
    JobContents contents(StoredKey key) {
        Object function = trial != null ? trial : measure;
        if (function != null && !CodeHash.isFromCell(function)) key = StoredKey.unidentified(null, key.pieces());
        var files = RunIdentity.files(setup, function);
        if (setup == null) return new JobContents(key, files, List.of(this));
        ClaimJob sent = Records.with(this, "setup", setup.with("engine", setup.runsOn()));
        return new JobContents(key, files, List.of(Records.with(sent, "data", RunNoise.forJob(setup))));
    }

    /** A trial, or a user's function of the finished run, measures nothing before its end. */
    private boolean hasOwnFunction() {
        return CodePieces.in(trial != null ? trial : measure).findAny().isPresent();
    }

    @Override
    public Optional<String> difference(FirstRounds stored) {
        if (stored.round() > 0) return stored.differenceFromStart(setup, Integer.MAX_VALUE, budget);
        Tolerance rounding = setup == null ? Tolerance.ofFloat32(0, 1) : TaskStarts.tolerance(setup, rounds);
        return stored.difference(FirstRounds.of(run().history().last(), setup), rounding);
    }

    /** The outcome in the result of {@link #run}. */
    static Outcome outcome(SavedRuns.Whole result) {
        Measurement last = result.orThrow().last();
        return new Outcome(last.mean("value"), last.mean("cost"));
    }

    /** Does the run. Its only measurement is the outcome, whose value is NaN if it diverges. */
    @Override
    public SavedRuns.Whole run() {
        long begun = System.nanoTime();
        SavedRuns.Whole result = new SavedRuns.Whole(code, 0, null, null, null);
        try {
            result =
                    trial == null ? train() : Records.with(result, "history", history(trial.run(value, seed, heldOut)));
        } catch (NotFinite | Divergence diverged) {
            result = Records.with(result, "diverged", diverged.toString());
        }
        requireNoInterrupt();
        History history = result.diverged() == null ? result.history() : history(new Outcome(Double.NaN, Double.NaN));
        return new SavedRuns.Whole(code, (System.nanoTime() - begun) / 1e9, history, null, null)
                .withWarning(Objects.requireNonNullElse(result.warning(), ""))
                .withFirst(hasOwnFunction() ? FirstRounds.of(history.last(), setup) : result.first())
                .withUsage(result.usage());
    }

    private History history(Outcome outcome) {
        requireNoInterrupt();
        require(outcome != null, "the trial " + Quoted.of(name) + " needs to return an outcome, got null");
        return new History(List.of(new Measurement(
                0, 0, 0, 0, new TreeMap<>(Map.of("value", new double[] {outcome.value()}, "cost", new double[] {
                    outcome.cost()
                })))));
    }

    private SavedRuns.Whole train() {
        if (data != null) Job.requireData(setup, data);
        Experiment unsaved = Experiment.of(setup.unsaved()); // all seeds would share one checkpoint
        Job job = new Job(
                name,
                unsaved,
                data,
                rounds,
                budget,
                () -> null,
                measure == null ? List.of(metric) : List.of(),
                heldOut);
        long[] gradients = {0}; // a round that the budget takes back does not count
        String[] warning = {""};
        SavedRuns.Whole result = job.run(time, (round, run) -> gradients[0] = run.gradients(), run -> {
            Measurement last = run.history().last();
            String sample = ClientSample.words(setup, last, metric);
            warning[0] = run.warning().orElse(sample.isEmpty() ? "" : metric + " is approximate: " + sample + ".");
            double cost = unit.equals(Contender.GRADIENTS) ? (double) gradients[0] : last.on(unit);
            return history(
                    new Outcome(measure == null ? run.valueWithoutNote(metric) : measure.applyAsDouble(run), cost));
        });
        if (result == null) throw new CancellationException("the claim was interrupted");
        return result.withWarning(warning[0]);
    }

    /** A sentence if training has failed. A stored result that does not say so is judged by its value alone. */
    Optional<String> warning(SavedRuns.Whole result) {
        if (result.warning() != null) return Optional.of(result.warning()).filter(text -> !text.isEmpty());
        if (setup == null || measure != null) return Optional.empty();
        return setup.failedTraining(seed)
                .warning(metric, outcome(result).value(), time > 0 ? Integer.MAX_VALUE : rounds);
    }

    static void requireNoInterrupt() {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("the claim was interrupted");
    }
}
