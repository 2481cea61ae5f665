package grapevine.lab.live;

import static grapevine.base.Records.require;

import grapevine.base.files.FileLabels;
import grapevine.charts.figure.MissingSeeds;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Metric;
import grapevine.core.StoppingRule;
import grapevine.core.measures.TargetCost;
import grapevine.lab.experiments.ChoiceCheck;
import grapevine.lab.experiments.ExperimentSettings;
import grapevine.lab.pictures.Origin;
import grapevine.lab.running.Runner;
import grapevine.lab.running.TargetSearch;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.ExperimentMetrics;
import grapevine.lab.setup.FileContents;
import grapevine.lab.setup.ForkRules;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.Checkpointer;
import grapevine.lab.store.RunLimit;
import grapevine.lab.tensorboard.RunEvents;
import grapevine.lab.warnings.WarningLog;
import grapevine.simulation.Simulation;
import grapevine.simulation.local.PrivacyLedger;
import grapevine.tasks.Segmentation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tech.tablesaw.api.Table;

/** The inside of a {@code Run}. It does rounds with their checkpoints, warnings and logs, and is the lock of its {@link Runner}. */
public final class LiveRun implements AutoCloseable {
    private static final AtomicReference<LiveRun> FAILED = new AtomicReference<>();

    public final ExperimentSettings experiment;
    public final Runner runner;
    public final RunProgress progress = new RunProgress(this);
    final RunEvents events;
    private final Simulation<?> loop;

    private final AtomicReference<Object> facade = new AtomicReference<>();

    private LiveRun(ExperimentSettings experiment, Runner runner) {
        this.experiment = experiment;
        this.runner = runner;
        loop = runner.loop;
        events = new RunEvents(experiment.tensorBoard(), runner);
    }

    /** Creates a run that is about to do rounds. */
    public static LiveRun of(Setup setup) {
        return of(ExperimentSettings.of(setup), Lineage.NONE, true);
    }

    /**
     * Creates a run without starting it. After an unexpected failure, {@link #failed()} returns no older run.
     *
     * @param lineage has no forks, but may name its noise
     */
    public static LiveRun of(ExperimentSettings experiment, Lineage lineage, boolean forRounds) {
        LiveRun run = unchecked(experiment, lineage, forRounds);
        return run.checked(() -> {
            run.loop.checkNamesOf(metric -> true);
            if (run.loop.task() instanceof Segmentation masks) masks.requireLogits();
        });
    }

    /** This new run after checks that a stored one is spared, so that it opens. It is closed if they refuse it. */
    private LiveRun checked(Runnable checks) {
        try {
            checks.run();
            return this;
        } catch (IllegalArgumentException refused) {
            close();
            throw refused;
        }
    }

    private static LiveRun unchecked(ExperimentSettings experiment, Lineage lineage, boolean forRounds) {
        try {
            Setup setup = experiment.setup();
            return new LiveRun(experiment, new Runner(setup, lineage, setup.initialModel(), forRounds));
        } catch (IllegalArgumentException refused) {
            throw refused;
        } catch (RuntimeException | Error lost) {
            FAILED.set(null);
            throw lost;
        }
    }

    /** The run of a picture, repeated up to its last fork; one without forks is at its start. */
    public static LiveRun atLastFork(Origin.Part stored) {
        ExperimentSettings experiment = ExperimentSettings.of(stored.experiment());
        return stored.lineage().isEmpty()
                ? unchecked(experiment, Lineage.NONE, stored.rounds() > 0)
                : new LiveRun(experiment, Runner.atLastFork(stored.experiment(), stored.lineage()));
    }

    /** The run in a file; {@code typed} is its experiment if that uses classes of a notebook, and else null. */
    public static LiveRun resume(ExperimentSettings typed, Path saved) {
        Runner runner = RunFile.resume(typed == null ? null : typed.setup(), saved);
        return new LiveRun(typed == null ? ExperimentSettings.of(runner.setup) : typed.withSetup(runner.setup), runner);
    }

    /** The last run that failed, until it is closed. */
    public static Optional<LiveRun> failed() {
        return Optional.ofNullable(FAILED.get());
    }

    /** The one object by which the user knows this run. */
    public <T> T facade(Class<T> type, Function<LiveRun, T> make) {
        return type.cast(facade.updateAndGet(made -> made == null ? make.apply(this) : made));
    }

    /** Reads its state between two calls that change it. */
    public synchronized <T> T read(Function<Runner, T> reader) {
        return reader.apply(runner);
    }

    public synchronized LiveRun best() {
        Runner best = runner.best();
        return new LiveRun(ExperimentSettings.of(best.setup), best);
    }

    /** A new run that goes on under a changed experiment, with places for what it has to say. */
    public synchronized LiveRun fork(
            UnaryOperator<ExperimentSettings> change, Consumer<String> notes, Consumer<String> warnings) {
        runner.requireForkable();
        ExperimentSettings next = change.apply(experiment.withSetup(runner.setup.unsaved()));
        require(next != null, "fork(change) needs a change that gives an experiment, got null");
        ChoiceCheck.ofFork(runner.setup, loop, next);
        Runner fork = runner.fork(next.setup(), this::recorded, notes, warnings);
        List<Metric> added = new ArrayList<>(next.setup().observation().metric());
        added.removeAll(runner.setup.observation().metric());
        return new LiveRun(next, fork).checked(() -> {
            ForkRules.checkShares(loop, fork.loop);
            fork.loop.checkNamesOf(added::contains);
        });
    }

    public synchronized void save(Path path) {
        RunFile.save(runner, path);
    }

    public synchronized int rounds() {
        return loop.round();
    }

    public synchronized void watch(StoppingRule rule) {
        runner.stopping.watch(Arguments.required("until", rule));
    }

    /** Runs until the rule that is watched stops it, and returns whether it did. */
    synchronized boolean until(StoppingRule rule, IntConsumer afterRound) {
        boolean[] stopped = {false};
        running(
                RunLimit.ofRule(rule.maxRounds(), runner.stopping::reaches),
                afterRound,
                (left, told) -> stopped[0] = runner.stopping.run(left, told));
        return stopped[0];
    }

    synchronized void reportStop(String label, boolean stopped) {
        runner.stopping.report(label, stopped);
    }

    public synchronized void run(int rounds, IntConsumer afterRound) {
        running(RunLimit.of(rounds, Long.MAX_VALUE), afterRound, loop::run);
    }

    public synchronized void run(int rounds, long bytes, IntConsumer afterRound) {
        running(RunLimit.of(rounds, bytes), afterRound, (left, told) -> loop.run(left, bytes, told));
    }

    public synchronized void until(double time, IntConsumer afterRound) {
        running(RunLimit.ofTime(time), afterRound, (left, told) -> loop.until(time, told));
    }

    synchronized void untilBytes(double bytes, IntConsumer afterRound) {
        running(
                RunLimit.of(Integer.MAX_VALUE, (long) bytes),
                afterRound,
                (left, told) -> loop.untilBytes((long) bytes, told));
    }

    /** Uses and writes checkpoints, and keeps the run if it fails. */
    private void running(RunLimit limit, IntConsumer afterRound, Checkpointer.Rounds rounds) {
        runner.goingOn();
        try {
            boolean[] first = {true};
            IntConsumer warning = round -> {
                if (first[0]) runner.warnOfOptions(false);
                first[0] = false;
                events.afterRound();
                afterRound.accept(round);
            };
            runner.checkpointer.run(limit, () -> RunFile.experiment(runner), warning, rounds);
            runner.warnOfOptions(true);
            events.afterCall();
        } catch (RuntimeException | Error failure) {
            FAILED.set(this);
            events.failed(failure);
            throw failure;
        } finally {
            runner.wentOn();
        }
    }

    /** Does the first round if that may refuse an option, so that a comparison does not end with this after long runs. */
    synchronized void checkOptions() {
        Setup setup = runner.setup;
        boolean options = setup.consensus() != null
                || !setup.observation().metric().isEmpty()
                || !setup.training().trainWith().isEmpty();
        if (!options || loop.round() > 0 || setup.checkpointEvery() != null) return;
        try {
            loop.run(1, round -> {});
        } catch (IllegalStateException failed) {
            return; // the round was taken back, and fails again in the run's turn, where the others go on
        }
    }

    /** Does a round without showing it. If that fails, {@link #failed()} stays the run that it was. */
    public synchronized void stepUnnoticed() {
        LiveRun earlier = FAILED.get();
        try {
            run(1, round -> {});
        } finally {
            FAILED.compareAndSet(this, earlier);
        }
    }

    /** The log to which it warns of its options. */
    public WarningLog optionWarnings() {
        return runner.optionWarnings();
    }

    /** Warns of its options to a log, now and after further rounds. */
    public LiveRun warningTo(WarningLog log) {
        runner.warnTo(log);
        return this;
    }

    /** This run, after the warnings about its options are printed. */
    public LiveRun announced() {
        runner.warnTo(new WarningLog());
        return this;
    }

    public Simulation<?> simulation() {
        return loop;
    }

    public synchronized Optional<String> warning() {
        return runner.warning();
    }

    /** The rounds that the last call took from a checkpoint. */
    public int skipped() {
        return runner.checkpointer.skipped();
    }

    public synchronized History recorded() {
        return loop.recorded();
    }

    public String label() {
        return runner.fileLabel()
                .orElseGet(() -> FileContents.hidden(
                        runner.lineage.isEmpty() ? experiment.toString() : toString(), experiment.setup()));
    }

    /** The current mean of a metric over all clients, on the whole test set. */
    public synchronized double value(String metric) {
        TargetSearch.requireSampleNamed(metric, loop.history());
        History all = runner.historyWith(metric);
        all.require(metric);
        if (runner.findsTargets && !Thread.currentThread().isInterrupted())
            TargetSearch.requireExact(runner.setup, metric, runner.targets.interval(loop.history(), metric));
        Measurement full = new ExperimentMetrics(runner.setup).with(loop.latestFull(), metric);
        return (full.values().containsKey(metric) ? full : all.last()).mean(metric);
    }

    /** The history for a chart: with metrics that are derived, such as {@code accuracy_min}, and a note on their precision. */
    public synchronized History historyWith(String... metrics) {
        History all = runner.historyWith(metrics);
        int interval = Stream.of(metrics)
                .mapToInt(metric -> runner.targets.interval(loop.history(), metric))
                .max()
                .orElse(1);
        return MissingSeeds.with(all, TargetCost.coarseness(interval));
    }

    public synchronized Origin.Part part(String name) {
        return new Origin.Part(
                name, rounds(), runner.data, runner.finalNumbers(), experiment.setup(), runner.lineage, runner.code());
    }

    /** The entry of a fork in the lineage. Its stored code names no folders, but its printed code does. */
    private Lineage.Fork recorded(Setup after) {
        Lineage.Fork fork = RunFile.fork(runner, after);
        FileLabels.of(fork.code(), FileLabels.withFolders(() -> RunFile.fork(runner, after)
                .code()));
        return fork;
    }

    /** The origin of its charts; empty without its experiment. */
    public Supplier<String> origin() {
        return runner.savedCall != null ? () -> "" : Origin.text(Origin.OF_RUNS, List.of(part("")), null);
    }

    /** A table whose title says why its epsilon is infinite, if it is. */
    public Table explained(Table table) {
        return loop.privacy()
                .flatMap(PrivacyLedger::why)
                .map(why -> table.setName(table.name() + ". " + why))
                .orElse(table);
    }

    @Override
    public synchronized void close() {
        FAILED.compareAndSet(this, null);
        runner.close();
    }

    @Override
    public String toString() {
        if (runner.savedCall != null) return runner.savedCall;
        if (!runner.lineage.isEmpty()) return FileLabels.withFolders(() -> runner.lineage.code(experiment, rounds()));
        return after(experiment, rounds());
    }

    static String after(Object experiment, int rounds) {
        return experiment + " after " + rounds + (rounds == 1 ? " round" : " rounds");
    }
}
