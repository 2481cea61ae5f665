package grapevine.lab.store;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import grapevine.base.Notice;
import grapevine.checkpoint.Checkpoint;
import grapevine.data.io.FileLocks;
import grapevine.lab.code.CodeHash.Fingerprint;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.migration.Migrations;
import grapevine.lab.migration.OldKeys;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Saving;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.ReuseCheck.Objection;
import grapevine.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Does what {@code checkpointEvery} asks for: a run skips the rounds that a checkpoint holds, and saves itself when due. */
public final class Checkpointer {
    private final Setup setup;
    private final Simulation<?> loop;
    private final Supplier<Simulation<?>> copy;
    private final String data;
    private final Saving saving; // null: the run does not save itself, and hashes nothing
    private final int rules; // their version
    private final CheckpointStore store;
    private final CheckpointProbes probes;
    private final boolean ownCode;
    private String code = "", start = ""; // see RunIdentity
    private String obstacle; // why the code is unknown; null if it is known
    private boolean toldObstacle, toldOutdated, placeChecked;
    private double until = Double.POSITIVE_INFINITY; // see CheckpointSummary
    private int callStart; // the round at which the latest call began
    private int savedRound;
    private int skipped;

    /** The rounds of a call. */
    public interface Rounds {
        /** Does at most {@code left} rounds. */
        void run(int left, IntConsumer afterRound);
    }

    /**
     * Prepares the checkpoints of a run.
     *
     * @param checksum that of its data
     * @param copy makes a simulation that goes on from where the run is
     */
    public Checkpointer(
            Setup setup, Lineage lineage, Simulation<?> loop, String checksum, Supplier<Simulation<?>> copy) {
        this.setup = setup;
        this.loop = loop;
        this.copy = copy;
        saving = setup.checkpointEvery();
        data = DataIdentity.of(setup.learning(), checksum);
        rules = saving == null
                ? 0
                : Migrations.rulesVersion(
                        Stream.concat(Stream.of(setup), lineage.readable()).toList());
        store = saving == null ? null : new CheckpointStore(saving.path(), this::seen);
        probes = new CheckpointProbes(setup, loop);
        ownCode = saving != null && RunIdentity.hasOwnCode(setup);
        if (saving != null) identifyCode();
    }

    private void identifyCode() {
        Fingerprint now = RunIdentity.code(setup);
        code = Objects.requireNonNullElse(now.hash(), RunIdentity.UNKNOWN);
        obstacle = now.obstacle();
    }

    private RunIdentity seen(RunIdentity saved) {
        return saved.under(rules, isPresentCode(saved) ? code : saved.code());
    }

    private boolean isPresentCode(RunIdentity saved) {
        return saved.code().equals(code)
                || (ownCode && OldKeys.isHashOf(RunIdentity.userCode(setup), saved.code(), saved.revision()));
    }

    /** The run has a state that does not follow from its experiment alone. */
    public void branch() {
        start = saving == null ? RunIdentity.UNKNOWN : RunIdentity.stateHash(loop);
    }

    /** The run was resumed from this file. */
    public void resumed(JsonObject saved, Path file) throws IOException {
        RunIdentity then = RunIdentity.of(saved);
        start = then.start();
        probes.adopt(saved);
        if (!isPresentCode(then) || !DataIdentity.matches(then.data(), data)) branch();
        if (saving != null && Files.exists(saving.path()) && Files.isSameFile(saving.path(), file)) {
            store.adopt();
            keepForRerun(CheckpointSummary.callRoundsIn(saved));
        }
    }

    /** When the notebook runs again, a call cannot use the checkpoints of later calls, so its last one is kept. */
    private void keepForRerun(int callRounds) {
        if (callRounds >= saving.rounds() && !code.equals(RunIdentity.UNKNOWN)) store.keepOwn();
    }

    /** Adds to a saved experiment what a later run needs to recognise it. */
    public void describe(JsonObject json) {
        if (!code.isEmpty()) json.addProperty(RunIdentity.CODE, code);
        json.addProperty(RunIdentity.DATA, data);
        probes.writeTo(json);
        if (!start.isEmpty()) json.addProperty(RunIdentity.START, start);
        if (Double.isFinite(until)) json.addProperty(CheckpointSummary.UNTIL, until);
    }

    /** The rounds that the last call took from a checkpoint. */
    public int skipped() {
        return skipped;
    }

    /**
     * Does the rounds of a call. Saving errors are thrown even after an interrupt.
     *
     * @param experiment gives it as a saved run holds it
     */
    public void run(RunLimit limit, Supplier<JsonObject> experiment, IntConsumer afterRound, Rounds rounds) {
        if (saving == null) {
            // For EditedCode. An added metric is called only in the rounds that its user has asked for.
            if (loop.round() == 0 && setup.observation().metric().isEmpty() && RunIdentity.hasOwnCode(setup))
                probes.begin();
            rounds.run(limit.rounds(), round -> {
                probes.afterRound();
                afterRound.accept(round);
            });
            return;
        }
        String before = code;
        identifyCode();
        if (!code.equals(before)) branch();
        callStart = loop.round();
        skipped = 0;
        if (!Thread.currentThread().isInterrupted()) skipAhead(limit, experiment);
        if (!placeChecked && skipped < limit.rounds()) read(store::requireUsable);
        placeChecked |= skipped < limit.rounds();
        if (ownCode && skipped == 0 && !code.equals(RunIdentity.UNKNOWN)) probes.begin();
        RuntimeException[] unsaved = {null};
        rounds.run(limit.rounds() - skipped, round -> {
            until = limit.time();
            probes.afterRound();
            if (saving.due(round)) unsaved[0] = checkpoint(experiment);
            if (unsaved[0] != null) throw unsaved[0];
            afterRound.accept(round);
        });
        if (unsaved[0] != null) throw unsaved[0];
        if (!Thread.currentThread().isInterrupted()) keepForRerun(savedRound - callStart);
    }

    /** Goes on from the furthest checkpoint that the call would come by. */
    private void skipAhead(RunLimit limit, Supplier<JsonObject> experiment) {
        read(() -> {
            List<CheckpointSummary> ahead = store.others().stream()
                    .filter(saved -> limit.covers(loop.round(), saved) && Files.exists(saved.file()))
                    .sorted(Comparator.comparingInt(CheckpointSummary::round).reversed())
                    .toList();
            if (ahead.isEmpty()) return;
            RunIdentity identity = identity(experiment.get());
            Map<FirstRounds, Optional<Objection>> checked = new HashMap<>();
            for (CheckpointSummary saved : ahead) {
                if (!saved.identity().matches(identity)) continue;
                Optional<Checkpoint> whole = whole(saved).filter(limit.notStopped());
                if (whole.isPresent()
                        && isConfirmed(saved, whole.get(), checked)
                        && restore(saved, whole.get(), experiment)) return;
            }
        });
    }

    /** Empty if the file is damaged, or has been replaced. */
    private static Optional<Checkpoint> whole(CheckpointSummary saved) throws IOException {
        if (!Checkpoint.sealed(saved.file())) return Optional.empty();
        return Optional.of(Migrations.upgraded(Checkpoint.readUnchecked(saved.file())))
                .filter(checkpoint -> checkpoint.round() == saved.round());
    }

    /** Does work on the checkpoints, unless an interrupt ends it. */
    private void read(FileLocks.Work work) {
        try {
            store.reading(work);
        } catch (CancellationException interrupted) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            if (FileLocks.isInterruptedWait(e)) return;
            throw new UncheckedIOException(
                    Saving.CALL + " needs a place that can be read and written, got " + saving.path() + ": " + e, e);
        }
    }

    /** Whether a copy of the run measures next what the checkpoint did, if a hash may have missed a change. */
    private boolean isConfirmed(
            CheckpointSummary saved, Checkpoint checkpoint, Map<FirstRounds, Optional<Objection>> checked) {
        if (!ownCode) return true;
        Optional<FirstRounds> next = probes.next(checkpoint);
        if (next.isEmpty()) return false; // checking it would take as long as its rounds
        String call = Saved.call(checkpoint.experiment().getAsJsonObject());
        Optional<Objection> objection =
                checked.computeIfAbsent(next.get(), first -> ReuseCheck.repeat(this::difference, first, call));
        if (objection.isEmpty()) return true;
        store.outdate(saved);
        if (!toldOutdated) Notice.COMPUTED_AGAIN.print(objection.get().note(saved.file()));
        toldOutdated = true;
        return false;
    }

    private Optional<String> difference(FirstRounds stored) {
        try (Simulation<?> ahead = copy.get()) {
            return stored.differenceAfter(ahead, setup, () -> ahead.run(stored.round() - loop.round(), round -> {}));
        }
    }

    private boolean restore(CheckpointSummary saved, Checkpoint checkpoint, Supplier<JsonObject> experiment)
            throws IOException {
        int first = loop.round();
        try {
            loop.restore(checkpoint);
        } catch (IllegalArgumentException refused) {
            store.reject(saved); // it is kept as a damaged file, with a note
            return false;
        }
        skipped = saved.round() - first;
        savedRound = saved.round();
        until = saved.until();
        probes.adopt(checkpoint.experiment().getAsJsonObject());
        if (saved.file().equals(saving.path())) store.adopt();
        else {
            store.takeBack(saved.file());
            save(Saving.CALL, saving.path(), experiment);
        }
        Notice.CHECKPOINT_USED.print("The run goes on from round " + saved.round() + " of " + saving.path() + ".");
        return true;
    }

    private RuntimeException checkpoint(Supplier<JsonObject> experiment) {
        // Code that changes the notebook's variables has a state which no checkpoint holds.
        if (!code.isEmpty()
                && obstacle == null
                && !code.equals(RunIdentity.code(setup).hash())) {
            code = RunIdentity.UNKNOWN;
            obstacle = StoredKey.CHANGES_STATE;
        }
        String round = "round " + loop.round() + ": ", goesOn = "; the run stands at this round and can go on";
        try {
            save(Saving.CALL, saving.path(), experiment);
            return null;
        } catch (IllegalArgumentException tooLarge) { // messages in transit add to the size of the state
            return new IllegalArgumentException(round + tooLarge.getMessage() + goesOn, tooLarge);
        } catch (IOException e) {
            if (FileLocks.isInterruptedWait(e)) return null; // the run stops, and its last checkpoint stays
            return new UncheckedIOException(
                    round + Saving.CALL + " needs a place that can be written, got " + saving.path() + ": " + e + goesOn
                            + ", or save(other)",
                    e);
        }
    }

    /** Saves the run to any file. The interval is written only into the one that it saves itself to. */
    public void save(String call, Path path, Supplier<JsonObject> experiment) throws IOException {
        boolean interrupted = Thread.interrupted(); // engines may refuse to copy arrays in an interrupted thread
        try {
            JsonObject json = experiment.get();
            if (saving != null && saving.isTo(path)) {
                json.addProperty(Saved.EVERY, saving.rounds());
                json.addProperty(CheckpointSummary.CALL_ROUNDS, loop.round() - callStart);
                store.replace(call, loop.checkpoint(json), identity(json));
                if (obstacle != null && !toldObstacle)
                    Notice.UNKNOWN_CODE.print(
                            "Only experiment.resume(path) will go on from " + path + ", since " + obstacle + ".");
                toldObstacle |= obstacle != null;
                savedRound = loop.round();
            } else FileLocks.whileUnchanged(path, () -> loop.checkpoint(json).write(call, path));
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    private RunIdentity identity(JsonObject experiment) {
        String asInFiles = SettingsJson.GSON.toJson(experiment);
        return seen(RunIdentity.of(JsonParser.parseString(asInFiles).getAsJsonObject()));
    }
}
