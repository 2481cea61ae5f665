package grapevine;

import static grapevine.base.Records.require;

import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.arrays.NotFinite;
import grapevine.core.evaluation.TestSample;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.migration.OldData;
import grapevine.lab.running.TargetSearch;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.DataIdentity;
import grapevine.lab.store.FirstRounds;
import grapevine.lab.store.JobContents;
import grapevine.lab.store.JobParcel;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.RunNoise;
import grapevine.lab.store.RunQueue;
import grapevine.lab.store.SavedRuns;
import grapevine.lab.tensorboard.EventWriter;
import grapevine.lab.tensorboard.RunFolder;
import grapevine.lab.warnings.WarningLog;
import grapevine.simulation.state.AlgorithmUsage;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * A run that a {@link Sweep} or a {@link Claim} needs.
 *
 * @param name what it is called where progress is shown
 * @param data the {@link DataIdentity} of the data that the sweep is about; on a worker, see {@link RunNoise#forJob}
 * @param budget the bytes that all clients together may send
 * @param folder gives its folder for TensorBoard, or null
 * @param targets for which it measures every round until they are reached; its history and its key stay the same
 * @param tunes whether it tries a rate on held-out examples, and so is not reported
 */
record Job(
        String name,
        Experiment experiment,
        String data,
        int rounds,
        long budget,
        Supplier<RunFolder> folder,
        List<String> targets,
        boolean tunes)
        implements RunQueue.Item {
    static final long UNLIMITED = Long.MAX_VALUE;

    private static final WarningLog NOTES = new WarningLog(); // each once, however many jobs there are

    Job(String name, Experiment experiment, String data, int rounds, long budget) {
        this(name, experiment, data, rounds, budget, () -> null, List.of(), false);
    }

    /** A job of any kind that a cluster can do. */
    interface Portable extends ReuseCheck.Repeatable {
        SavedRuns.Whole run();
    }

    private record Sent(Job job) implements Portable {
        @Override
        public SavedRuns.Whole run() {
            return job.run((round, run) -> {});
        }

        @Override
        public Optional<String> difference(FirstRounds stored) {
            return job.difference(stored);
        }
    }

    /** A sentence if a run that sent something ended with more than a tenth of its budget left. */
    static Optional<String> unspent(double bytes, long budget, int rounds) {
        if (budget == UNLIMITED || !(bytes > 0 && bytes < 0.9 * budget)) return Optional.empty();
        return Optional.of("its " + rounds + " rounds spent only " + Math.round(100 * bytes / budget)
                + " % of the bytes of untilBytes; give it more rounds to compare at equal cost.");
    }

    /** When the run ends, as a part of keys. */
    String length() {
        return " " + rounds + (budget == UNLIMITED ? "" : " " + budget);
    }

    @Override
    public StoredKey key() {
        return RunIdentity.key(experiment.setup(), data, length());
    }

    /** Identifies it by all that it depends on but the contents of its data. */
    StoredKey publishedKey() {
        return PublishedRuns.key(RunIdentity.key(experiment.setup(), "", length()));
    }

    @Override
    public Optional<String> difference(FirstRounds stored) {
        return stored.differenceFromStart(experiment.setup(), rounds, budget);
    }

    @Override
    public String call() {
        return experiment.toString();
    }

    /** Does the run and returns its measurements; null if interrupted. */
    SavedRuns.Whole run(BiConsumer<Integer, Run> afterRound) {
        return run(0, afterRound, run -> TestSample.withFinal(run.history(), run.simulation()::latestFull));
    }

    /**
     * Does the run, and returns what a function keeps of it; null if interrupted.
     *
     * @param time if it is positive, the run lasts until this virtual time instead of its rounds
     */
    SavedRuns.Whole run(double time, BiConsumer<Integer, Run> afterRound, Function<Run, History> kept) {
        long begun = System.nanoTime();
        History history = null;
        String diverged = null, warning = null;
        AlgorithmUsage[] usage = {null};
        var first = new FirstRounds.Recorder(experiment.setup());
        List<Measurement> between = List.of();
        var events = new EventWriter(folder.get());
        try (Run run = Run.of(Experiment.of(experiment.setup()), RunNoise.ofJob(data), rounds > 0 || time > 0)) {
            TargetSearch search = run.findingTargets();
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
            run.simulation().absentTimeNote().ifPresent(NOTES::note);
            run.simulation().turnoutNote(false).ifPresent(NOTES::note);
            usage[0] = run.simulation().usage();
            if (run.hasOwnObjective()) warning = "";
            history = kept.apply(run);
            between = search.rows();
        } catch (CancellationException interrupted) {
            Thread.currentThread().interrupt();
            return null;
        } catch (NotFinite divergence) {
            diverged = divergence.getMessage();
        }
        events.finish(history);
        return new SavedRuns.Whole(
                        DataFiles.withoutFolders(experiment.toString(), experiment.setup()),
                        Math.max(
                                (System.nanoTime() - begun) / 1e9,
                                history == null ? 0 : history.last().seconds()),
                        history,
                        diverged,
                        null)
                .withFirst(first.result(history))
                .withUsage(usage[0])
                .withWarning(warning)
                .withBetween(between);
    }

    @Override
    public Object identity() {
        return name;
    }

    @Override
    public JobContents contents() {
        Setup setup = experiment.setup();
        Setup sent = setup.with("engine", setup.runsOn());

        List<Object> values = Arrays.asList(
                sent, RunNoise.forJob(setup), rounds, budget, folder.get(), targets.toArray(String[]::new));
        // The last values are left out where they are the defaults.
        int needed = !targets.isEmpty() ? 6 : values.get(4) != null ? 5 : budget != UNLIMITED ? 4 : 3;
        return new JobContents(key(), RunIdentity.files(setup, null), values.subList(0, needed));
    }

    /** Does a job that was sent here. Its failure is an answer, too. */
    static String answer(byte[] bytes) {
        SavedRuns.Whole answer;
        try {
            answer = unpack(JobParcel.of(bytes)).run();
        } catch (CancellationException interrupted) {
            throw interrupted;
        } catch (RuntimeException | Error failure) {
            String text = failure.toString(), message = Objects.requireNonNullElse(failure.getMessage(), text);
            answer = new SavedRuns.Whole("", 0, null, null, new SavedRuns.Failure(text, message));
        }
        if (answer == null) throw new CancellationException("the job was cancelled");
        return SavedRuns.GSON.toJson(answer);
    }

    /** A job that was sent here, with its own copy of the notebook's code. */
    static Portable unpack(JobParcel job) {
        Object[] parts = job.unpack();
        if (parts[0] instanceof Portable other) return other;
        String data = (String) parts[1];
        Setup setup = OldData.find((Setup) parts[0], RunNoise.checksumOfJob(data));
        requireData(setup, data);
        long budget = parts.length > 3 ? (Long) parts[3] : UNLIMITED;
        RunFolder folder = parts.length > 4 ? (RunFolder) parts[4] : null;
        List<String> targets = parts.length > 5 ? List.of((String[]) parts[5]) : List.of();
        return new Sent(
                new Job("", Experiment.of(setup), data, (Integer) parts[2], budget, () -> folder, targets, false));
    }

    /** Rejects data that differ from those on the machine that sent a job. */
    static void requireData(Setup setup, String data) {
        String checksum = RunNoise.checksumOfJob(data), here = setup.learning().checksum();
        require(
                here.equals(checksum),
                "on(cluster) needs the same data on all machines, got the checksum " + here + " instead of "
                        + checksum);
    }
}
