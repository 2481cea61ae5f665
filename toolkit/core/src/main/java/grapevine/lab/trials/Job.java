package grapevine.lab.trials;

import grapevine.base.Changeable;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.arrays.NotFinite;
import grapevine.core.evaluation.TestSample;
import grapevine.lab.experiments.ExperimentSettings;
import grapevine.lab.formats.Corrections;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.live.LiveRun;
import grapevine.lab.running.TargetSearch;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.ExperimentText;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.DataIdentity;
import grapevine.lab.store.FirstRounds;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.RunNoise;
import grapevine.lab.store.RunResult;
import grapevine.lab.tensorboard.EventWriter;
import grapevine.lab.tensorboard.RunFolder;
import grapevine.simulation.state.AlgorithmUsage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * A run that a sweep or a claim needs.
 *
 * @param name what it is called where progress is shown
 * @param setup null for a claim's trial
 * @param data the {@link DataIdentity} of a sweep's data; on a worker, see {@link RunNoise#forJob}
 * @param budget the bytes that all clients together may send
 * @param time if it is positive, the run lasts until this virtual time instead of its rounds
 * @param folder gives its folder for TensorBoard, or null
 * @param targets for which it measures every round until they are reached; its history and its key stay the same
 * @param tunes whether it tries a rate on held-out examples, and so is not reported
 * @param scoring how a claim reduces the run to a score; null: it keeps its measurements
 */
public record Job(
        String name,
        Setup setup,
        String data,
        int rounds,
        long budget,
        double time,
        Supplier<RunFolder> folder,
        List<String> targets,
        boolean tunes,
        Scoring scoring)
        implements ReuseCheck.Repeatable, Changeable<Job> {
    public static final long UNLIMITED = Long.MAX_VALUE;

    public Job(String name, Setup setup, String data, int rounds, long budget) {
        this(name, setup, data, rounds, budget, 0, () -> null, List.of(), false, null);
    }

    /** A sentence if a run that sent something ended with more than a tenth of its budget left. */
    public static Optional<String> unspent(double bytes, long budget, int rounds) {
        if (budget == UNLIMITED || !(bytes > 0 && bytes < 0.9 * budget)) return Optional.empty();
        return Optional.of("its " + rounds + " rounds spent only " + Math.round(100 * bytes / budget)
                + " % of the bytes of untilBytes; give it more rounds to compare at equal cost.");
    }

    /** Identifies it among saved runs. */
    public StoredKey key() {
        return scoring == null ? RunIdentity.key(setup, data, length()) : scoring.key(this, true);
    }

    /** Identifies it by all that it depends on but the contents of its data. */
    public StoredKey publishedKey() {
        return scoring == null
                ? PublishedRuns.key(RunIdentity.key(setup, "", length()))
                : scoring.key(this, false).map(PublishedRuns::key);
    }

    private String length() {
        return " " + rounds + (budget == UNLIMITED ? "" : " " + budget);
    }

    /** The call that creates it. */
    String call() {
        return scoring == null ? ExperimentText.withFolders(setup) : scoring.code();
    }

    @Override
    public Optional<String> difference(FirstRounds stored) {
        return scoring == null ? stored.differenceFromStart(setup, rounds, budget) : scoring.difference(this, stored);
    }

    /** Does the run without showing it. */
    public RunResult run() {
        return run((round, run) -> {});
    }

    /** Does the run. After an interrupt, that of a sweep returns null, and that of a claim throws. */
    RunResult run(BiConsumer<Integer, LiveRun> afterRound) {
        return scoring != null
                ? scoring.run(this)
                : train(
                        afterRound,
                        run -> TestSample.withFinal(run.simulation().history(), run.simulation()::latestFull));
    }

    /** Does the rounds, and returns what a function keeps of them; null if interrupted. */
    RunResult train(BiConsumer<Integer, LiveRun> afterRound, Function<LiveRun, History> kept) {
        long begun = System.nanoTime();
        History history = null;
        String diverged = null, warning = null;
        AlgorithmUsage[] usage = {null};
        var first = new FirstRounds.Recorder(setup);
        List<Measurement> between = List.of();
        var events = new EventWriter(folder.get());
        try (LiveRun run = LiveRun.of(ExperimentSettings.of(setup), RunNoise.ofJob(data), rounds > 0 || time > 0)) {
            run.runner.findsTargets = true; // also in a claim's run, which measures only at its end
            run.runner.notesCode = false; // its key has the code
            TargetSearch search = run.runner.targets;
            search.watch(targets);
            IntConsumer watched = round -> {
                first.afterRound(run.simulation());
                search.afterRound(run.simulation());
                if (usage[0] == null) usage[0] = run.simulation().usage().soFar(); // in case it diverges
                events.update(round, run.recorded());
                afterRound.accept(round, run);
            };
            try {
                if (time > 0) run.until(time, watched);
                else run.run(rounds, budget, watched);
            } finally {
                events.update(run.rounds(), run.recorded()); // in case its first round diverges
            }
            boolean early = time > 0 || run.rounds() < rounds;
            if (early && (Thread.currentThread().isInterrupted() || (time == 0 && budget == UNLIMITED))) return null;
            usage[0] = run.simulation().usage();
            if (run.runner.hasOwnObjective()) warning = "";
            history = kept.apply(run);
            between = search.rows();
        } catch (CancellationException interrupted) {
            Thread.currentThread().interrupt();
            return null;
        } catch (NotFinite divergence) {
            diverged = divergence.getMessage();
        }
        events.finish(history);
        return new RunResult(
                DataFiles.withoutFolders(ExperimentText.withFolders(setup), setup),
                Math.max(
                        (System.nanoTime() - begun) / 1e9,
                        history == null ? 0 : history.last().seconds()),
                history,
                diverged,
                null,
                Corrections.REVISION,
                warning,
                first.result(history),
                usage[0],
                between.isEmpty() ? null : between);
    }
}
