package grapevine.lab.running;

import static grapevine.base.Records.require;

import ai.djl.engine.Engine;
import com.google.gson.JsonObject;
import grapevine.base.Change;
import grapevine.base.Notice;
import grapevine.core.History;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.gradients.PassTask;
import grapevine.core.traits.ReceivedMessage;
import grapevine.data.Dataset;
import grapevine.lab.code.CodeHash;
import grapevine.lab.formats.Corrections;
import grapevine.lab.report.FailedTraining;
import grapevine.lab.report.FinalNumbers;
import grapevine.lab.setup.ForkRules;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Saving;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.Checkpointer;
import grapevine.lab.store.EditedCode;
import grapevine.lab.store.OwnCode;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.RunInputs;
import grapevine.lab.store.RunNoise;
import grapevine.lab.warnings.ObservedRun;
import grapevine.lab.warnings.OptionWarnings;
import grapevine.lab.warnings.WarningLog;
import grapevine.machine.Windows;
import grapevine.machine.gpu.Devices;
import grapevine.metrics.OwnTestScores;
import grapevine.metrics.PersonalAccuracy;
import grapevine.simulation.Simulation;
import grapevine.simulation.local.PrivacyLedger;
import grapevine.simulation.state.AlgorithmUsage;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The state behind a {@code Run}: its simulation, and what goes on with it through rounds and forks. Its run locks it. */
public final class Runner implements AutoCloseable {
    private static final int MANY = 10_000; // clients that take more than a second to prepare

    public final Setup setup;
    public final Lineage lineage;
    public final Simulation<?> loop;
    public String data; // the checksum of those with which it has run
    public final String device;
    public final Stopping stopping;
    public final TargetSearch targets;
    public boolean findsTargets; // whether it is repeated for the exact round of a target
    public final Checkpointer checkpointer;
    public JsonObject marks = new JsonObject(); // what its file says for opening it again
    public int revision = Corrections.REVISION; // the earliest that has computed some of its rounds
    public final RunModels models;
    public final Optional<Dataset> dataset; // as it was when the run began
    public final RunInputs inputs;
    private final FailedTraining failedTraining;
    private boolean warned; // of the failed training that still lasts
    private WarningLog optionWarnings; // null: nobody is told
    private final Set<AlgorithmUsage> examined = new HashSet<>(); // for those
    private Map<String, String> code;
    private Optional<String> codeHash = Optional.empty(); // empty: whatever it is when it is asked for

    /** Whether own code is hashed before further rounds, for a file that may be saved later. */
    public boolean notesCode;

    /** The calls that made a saved run, if the settings only stand in for its experiment; else null. */
    public String savedCall;

    private ChangedInputs changedInputs; // null: none
    private Simulation<?> repeated; // a copy that has logged the last round; null: none

    /**
     * Prepares the clients.
     *
     * @param initialModel null: the task's own start, which also serves a run that is about to be restored
     * @param rounds whether it is about to do rounds, for which it then needs the memory
     */
    public Runner(Setup chosen, Lineage earlier, float[] initialModel, boolean rounds) {
        setup = earlier.prepared(chosen);
        int clients = setup.topology().clients();
        if (clients > MANY) System.out.printf(Locale.ROOT, "Preparing %,d clients%n", clients);
        data = setup.learning().checksum();
        failedTraining = setup.failedTraining(setup.seed());
        lineage = RunNoise.named(setup, earlier);
        loop = lineage.start(setup, initialModel, rounds);
        targets = new TargetSearch(setup, null);
        findsTargets = TargetSearch.mayMeasure(setup);
        stopping = new Stopping(setup, lineage, loop, targets);
        code = OwnCode.hashes(setup);
        notesCode = RunIdentity.hasOwnCode(setup);
        device = Devices.name(Devices.of(Engine.getEngine(setup.runsOn())));
        dataset = setup.learning() instanceof FromData from
                ? Optional.of(from.source().forSeed(setup.seed()).load())
                : Optional.empty();
        models = new RunModels(this);
        inputs = new RunInputs(setup, dataset);
        checkpointer = new Checkpointer(setup, lineage, loop, data, this::copy);
        if (setup.checkpointEvery() == null) return;
        try {
            loop.requireSavable(Saving.CALL);
        } catch (IllegalArgumentException refused) {
            loop.close();
            throw refused;
        }
    }

    private Simulation<?> copy() {
        Simulation<?> copy = lineage.start(setup, null, true);
        try {
            copy.continueFrom(loop);
            return copy;
        } catch (RuntimeException | Error refused) {
            copy.close();
            throw refused;
        }
    }

    /** A run that is repeated up to its last fork. */
    public static Runner atLastFork(Setup setup, Lineage lineage) {
        try (Simulation<?> past = Replay.upTo("before the last fork", setup, lineage, lineage.lastRound())) {
            return continuing(past, setup, lineage, false, Notice.OPTION_EFFECT::print);
        }
    }

    /**
     * Refuses all that would compute with other data or code than the run's past.
     *
     * @param saved its file's settings, whose checksum and hashes its pictures name
     */
    public void freeze(ChangedInputs changed, JsonObject saved) {
        if (changed.data() && saved.has(RunInputs.CHECKSUM))
            data = saved.get(RunInputs.CHECKSUM).getAsString();
        code = OwnCode.hashesIn(saved.get("chosen"));
        changedInputs = changed;
        loop.freeze(changed::refusal);
    }

    /** A copy at the best measurement. */
    public Runner best() {
        loop.requireUnfrozen("best()");
        Runner best = continuing(stopping.best(), setup.unsaved(), lineage, false, Notice.OPTION_EFFECT::print);
        best.revision = revision;
        return best;
    }

    /** Refuses a call if the settings only stand in for the experiment. */
    public void requireExperiment(String call) {
        if (savedCall != null) loop.requireUnfrozen(call);
    }

    /** Refuses a fork if the run's changed data or code allow none. */
    public void requireForkable() {
        if (changedInputs != null && !changedInputs.forks()) loop.requireUnfrozen("fork(change)");
    }

    /** The name of its file, if the settings only stand in for the experiment. */
    public Optional<String> fileLabel() {
        return Optional.ofNullable(savedCall)
                .map(any -> changedInputs.file().getFileName().toString());
    }

    /**
     * A run that goes on under other settings.
     *
     * @param recorded gives the entry in its lineage, if they differ
     */
    public Runner fork(
            Setup chosen, Function<Setup, Lineage.Fork> recorded, Consumer<String> notes, Consumer<String> warnings) {
        Setup next = chosen.preparedLike(setup);
        ForkRules.check(setup, next);
        ForkRules.checkSchedule(setup, next, loop.round());

        Setup before = setup.unsaved(), after = next.unsaved();
        boolean changed = changedInputs != null || !before.equals(after);
        Runner fork =
                continuing(loop, next, changed ? lineage.then(marked(recorded.apply(after))) : lineage, changed, notes);
        fork.marks = marks;
        fork.revision = revision;
        WarningLog log = new WarningLog(warnings, notes).after(optionWarnings());
        if (optionWarnings == null) log.skip(OptionWarnings.of(before, new ObservedRun(() -> loop, loop.usage())));
        fork.warnTo(log);
        return fork;
    }

    private Lineage.Fork marked(Lineage.Fork fork) {
        if (changedInputs == null) return fork;
        return Change.of(fork, Lineage.Fork::label)
                .to(changedInputs.label() + (fork.label().isEmpty() ? "" : ", " + fork.label()));
    }

    /** A new run that goes on from a simulation, and says what it cannot carry over. */
    private static Runner continuing(
            Simulation<?> from, Setup next, Lineage lineage, boolean changed, Consumer<String> notes) {
        Runner run = new Runner(next, lineage, null, false);
        try {
            List<String> lost = run.loop.continueFrom(from);
            if (changed) run.loop.markFork(from);
            if (run.loop.forkHistory().lacksReferences && !run.replay().restoreReferences(run.loop))
                notes.accept("The first updates are measured from the current models instead of the last messages,"
                        + " since the run gave other models when it was repeated for these.");
            run.checkpointer.branch();
            lost.forEach(notes);
            return run;
        } catch (RuntimeException | Error refused) {
            run.close();
            throw refused;
        }
    }

    /** Call it before further rounds. */
    public void goingOn() {
        loop.requireUnfrozen("a further round");
        dropRepeated();
        if (!code.isEmpty()) code = OwnCode.hashes(setup);
        if (!notesCode) return;
        codeHash = EditedCode.hash(setup);
        models.noteLayers();
    }

    /** Call it after rounds. Code that changes the variables which it reads has to find them as they are when it is saved. */
    public void wentOn() {
        if (codeHash.isPresent() && !codeHash.equals(EditedCode.hash(setup))) codeHash = Optional.empty();
    }

    /** The hashes of own records, as they were in the last rounds. */
    public Map<String, String> code() {
        return code;
    }

    /** The hash of all own code, as it was in the last rounds. */
    public Optional<String> codeHash() {
        return codeHash.or(() -> EditedCode.hash(setup));
    }

    /** Prints the warnings about the options that are known now, and from now on those that rounds bring to light. */
    public void warnTo(WarningLog log) {
        optionWarnings = log;
        warnOfOptions(false);
    }

    /** The log of its warnings; an empty one if it has printed none. */
    public WarningLog optionWarnings() {
        return optionWarnings == null ? new WarningLog() : optionWarnings;
    }

    /**
     * Prints what the last rounds have shown of the options.
     *
     * @param ended whether a call has ended, so that what the algorithm has not done counts too
     */
    public void warnOfOptions(boolean ended) {
        if (optionWarnings == null || Thread.currentThread().isInterrupted()) return;
        AlgorithmUsage usage = ended ? loop.usage() : loop.usage().soFar();
        if (examined.add(usage)) optionWarnings.print(OptionWarnings.find(setup, new ObservedRun(() -> loop, usage)));
        loop.privacy().flatMap(PrivacyLedger::why).ifPresent(why -> optionWarnings.print(List.of(why)));
    }

    /** A sentence if the loss has exploded or the models are at chance level; only once while that lasts. */
    public Optional<String> warning() {
        if (Thread.currentThread().isInterrupted() || hasOwnObjective()) return Optional.empty();
        Optional<String> warning = failedTraining.warning(newest(), warned ? Map::of : this::personalScores);
        boolean known = warned;
        warned = warning.isPresent();
        return known ? Optional.empty() : warning;
    }

    /** Whether a user's algorithm has minimised something else than the task's loss, so that its scores give no verdict. */
    public boolean hasOwnObjective() {
        return loop.task() instanceof PassTask task
                && task.hasReplacedLoss()
                && !CodeHash.isToolkit(setup.algorithm().getClass());
    }

    /** The clients' scores on examples like their own; none if they have one model, or the task has no such examples. */
    private Map<String, double[]> personalScores() {
        return loop.measure(now -> Windows.equalRows(now.personal())
                ? Map.of()
                : Stream.of(new OwnTestScores(), new PersonalAccuracy())
                        .filter(metric -> fits(metric, now))
                        .findFirst()
                        .map(metric -> metric.measure(now))
                        .orElse(Map.of()));
    }

    private static boolean fits(Metric metric, Snapshot now) {
        try {
            metric.check(now);
            return true;
        } catch (IllegalArgumentException unfit) {
            return false;
        }
    }

    /** All measurements and a current one, unless the thread is interrupted or a metric fails. */
    public History newest() {
        if (Thread.currentThread().isInterrupted() || loop.recorded().rows().isEmpty()) return loop.recorded();
        try {
            return loop.history();
        } catch (RuntimeException | Error failing) { // history() throws it again
            if (failing instanceof CancellationException) Thread.currentThread().interrupt();
            return loop.recorded();
        }
    }

    /** The history with derived metrics, such as {@code accuracy_min}. For the cost of a target, the run may be repeated. */
    public History historyWith(String... metrics) {
        History history = loop.history();
        if (findsTargets) for (String metric : metrics) targets.repeat(history, metric, lineage);
        return targets.with(history, metrics);
    }

    /** The final mean of each metric; null if the last round could not be measured. */
    public Map<String, Double> finalNumbers() {
        History history = newest();
        boolean measured = !history.rows().isEmpty() && history.last().round() == loop.round();
        return measured ? FinalNumbers.of(history.last()) : null;
    }

    public Replay replay() {
        loop.requireUnfrozen("repeating the run");
        return new Replay(setup, lineage, loop, data);
    }

    /** A client's messages of the last round. They are logged only once asked for, so the first come from a replay. */
    public List<ReceivedMessage> received(String call, int client) {
        requireClient(call, client);
        return logged(call).flatMap(copy -> copy.received(client)).orElse(List.of());
    }

    /** The run's simulation or a copy of it, which has logged the last round; empty before the first round. */
    public Optional<Simulation<?>> logged(String call) {
        loop.logMessages();
        if (loop.round() == 0) return Optional.empty();
        if (loop.received(0).isPresent()) return Optional.of(loop);
        if (repeated == null)
            repeated = replay().withLastMessages(
                            call, "the run keeps its messages from now on, so call run(1) and ask again");
        return Optional.of(repeated);
    }

    private void dropRepeated() {
        if (repeated != null) repeated.close();
        repeated = null;
    }

    public void requireClient(String call, int client) {
        int n = setup.graph().clients();
        require(client >= 0 && client < n, call + " needs a client in 0 .. " + (n - 1) + ", got " + client);
    }

    @Override
    public void close() {
        stopping.close();
        dropRepeated();
        loop.close();
    }
}
