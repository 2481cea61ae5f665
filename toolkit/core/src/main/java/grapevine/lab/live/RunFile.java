package grapevine.lab.live;

import com.google.gson.JsonObject;
import grapevine.base.Notice;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.GradientPrivacy;
import grapevine.core.Measurement;
import grapevine.core.Subject;
import grapevine.data.io.FileLocks;
import grapevine.lab.formats.Corrections;
import grapevine.lab.migration.Migrations;
import grapevine.lab.migration.OldData;
import grapevine.lab.running.ChangedInputs;
import grapevine.lab.running.Runner;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.ExperimentText;
import grapevine.lab.setup.ForkText;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.DataIdentity;
import grapevine.lab.store.EditedCode;
import grapevine.lab.store.OwnCode;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.RunInputs;
import grapevine.lab.store.RunNoise;
import grapevine.lab.store.RunResult;
import grapevine.lab.store.Saved;
import grapevine.lab.store.SettingsJson;
import grapevine.lab.warnings.WarningLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Saves a run to its file, and resumes it from there. */
final class RunFile {
    private static final String ALGORITHM_START = "algorithmStart", CORRECTIONS = "corrections";
    static final SettingsJson READER =
            new SettingsJson("Run.resume(path)", "call experiment.resume(path)", OwnCode.NOTEBOOK);

    private RunFile() {}

    static void save(Runner run, Path path) {
        run.loop.requireUnfrozen("save(path)");
        try {
            run.checkpointer.save("save(path)", path, () -> {
                JsonObject json = experiment(run);
                Optional<Measurement> last = run.newest().rows().stream().reduce((earlier, later) -> later);
                EditedCode.describe(json, run.setup, run.codeHash(), last);
                last.ifPresent(row -> json.add(Saved.LAST, RunResult.GSON.toJsonTree(row)));
                return json;
            });
        } catch (IOException e) {
            throw new UncheckedIOException("save(path) needs a place that can be written, got " + path + ": " + e, e);
        }
    }

    /** What the file of a run holds beside its state and its measurements. */
    static JsonObject experiment(Runner run) {
        JsonObject json = settings(run.setup, run.code());
        json.addProperty(RunInputs.CHECKSUM, run.data);
        json.addProperty(RunIdentity.REVISION, run.revision);
        json.addProperty(Corrections.WRITER, Corrections.REVISION);
        json.asMap().putAll(run.marks.asMap());
        if (run.lineage.noise() != null) json.addProperty(RunNoise.NAME, run.lineage.noise());
        run.inputs.describe(json);
        run.models.describe(json);
        if (!run.lineage.isEmpty()) {
            json.add(RunIdentity.FORKS, run.lineage.json());
            json.addProperty(ALGORITHM_START, run.loop.algorithmStart());
        }
        if (!run.lineage.corrections().isEmpty())
            json.add(CORRECTIONS, RunResult.GSON.toJsonTree(run.lineage.corrections()));
        run.checkpointer.describe(json);
        run.stopping.describe(json);
        return json;
    }

    private static JsonObject settings(Setup setup, Map<String, String> code) {
        return OwnCode.withHashes(Saved.write(setup, ExperimentText.of(setup.unsaved())), code);
    }

    /** The fork of a run to other settings, as files hold it. */
    static Lineage.Fork fork(Runner run, Setup after) {
        Setup before = run.setup.unsaved();
        Map<String, String> code = run.code();
        ForkText text = new ForkText(before, after);
        return new Lineage.Fork(
                run.loop.round(),
                "e -> " + text.calls().map(calls -> "e" + calls).orElseGet(() -> ExperimentText.of(after)),
                DataFiles.withoutFolders(text.label(), after),
                () -> before,
                () -> settings(before, code),
                run.lineage.noise());
    }

    /**
     * The run in a file. It is frozen if its data or its code have changed since it was saved, or are missing.
     *
     * @param typed the experiment as the user typed it again; null: it is read from the file
     */
    static Runner resume(Setup typed, Path file) {
        Runner[] run = {null};
        try {
            FileLocks.whileUnchanged(file, () -> run[0] = read(typed, file)); // it is opened more than once
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        return run[0];
    }

    private static Runner read(Setup typed, Path file) {
        Checkpoint checkpoint;
        try {
            checkpoint = Migrations.read(file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        return reading(file, () -> opened(typed, checkpoint));
    }

    private static Runner opened(Setup typed, Checkpoint saved) {
        Path file = saved.file();
        JsonObject json = saved.experiment().getAsJsonObject();
        Saved.call(json); // a file without one is damaged
        Setup chosen;
        try {
            chosen = withData(json, file, typed, saved.round());
        } catch (IllegalArgumentException | UncheckedIOException missing) {
            return ReadOnlyRun.of(saved, missing);
        }
        if (typed != null) Saved.requireSame(json, chosen, ExperimentText.of(chosen.unsaved()));
        Setup setup = Migrations.accepted(json, chosen);
        Lineage lineage = lineage(json, setup, saved);
        EditedCode code = new EditedCode(setup, saved);
        Optional<ChangedInputs> changed;
        Runner run;
        try {
            // The first rounds are repeated before the run takes its own memory.
            changed = otherData(json, setup, file).or(() -> code.byHash()
                    .or(() -> code.inFirstRounds(lineage).map(RunFile::byNumbers))
                    .map(how -> otherCode(file, how)));
            run = new Runner(setup, RunNoise.resumed(setup, lineage, json, saved.round()), null, false);
        } catch (IllegalArgumentException | UncheckedIOException refused) {
            return ReadOnlyRun.of(saved, refused);
        }
        try {
            return restored(run, saved, code, changed);
        } catch (IllegalArgumentException unfit) {
            if (changed.isEmpty()) throw unfit;
            return ReadOnlyRun.of(
                    saved, ChangedInputs.ended(file, changed.get().data(), "its saved state no longer fits"));
        }
    }

    /** Gives a new run the state of its file, and freezes it if something has changed. A failure closes it. */
    private static Runner restored(Runner run, Checkpoint saved, EditedCode code, Optional<ChangedInputs> known) {
        Path file = saved.file();
        JsonObject json = saved.experiment().getAsJsonObject();
        try {
            if (!run.lineage.isEmpty())
                run.loop.forked(run.lineage::network, json.get(ALGORITHM_START).getAsInt());
            run.marks = Migrations.marks(json);
            run.revision = Math.min(run.revision, RunIdentity.revision(json));
            if (Migrations.bufferedOtherwise(json, run.setup)) run.loop.acceptOtherBuffers();
            run.loop.acceptOtherShapes(Migrations.shapedOtherwise(json, run.setup));
            Optional<ChangedInputs> changed = run.models
                    .withEncoding(known, json, file)
                    .or(() -> {
                        run.loop.restore(saved);
                        return code.inSavedRound(run.loop, run.lineage).map(how -> otherCode(file, byNumbers(how)));
                    });
            if (changed.isEmpty()) {
                run.checkpointer.resumed(json, file);
                run.warnTo(new WarningLog());
            } else {
                run.loop.restore(Saved.withLastMeasurement(saved));
                run.freeze(changed.get(), json);
                run.models.outlast(changed.get(), json, code.isSame());
            }
            return run;
        } catch (IOException e) {
            run.close();
            throw unreadable(file, e);
        } catch (RuntimeException refused) {
            run.close();
            throw refused instanceof IllegalArgumentException
                    ? new IllegalArgumentException(refused.getMessage() + ", from " + file, refused)
                    : Checkpoint.damaged(file, refused);
        }
    }

    /** Where a saved run has met corrected rules before. */
    static List<Subject.Change> corrections(JsonObject json) {
        return json.has(CORRECTIONS)
                ? List.of(RunResult.GSON.fromJson(json.get(CORRECTIONS), Subject.Change[].class))
                : List.of();
    }

    /** The forks of a saved run, and where it has met corrected rules, which may be now. */
    private static Lineage lineage(JsonObject json, Setup setup, Checkpoint saved) {
        List<Subject.Change> corrections = new ArrayList<>(corrections(json));
        Migrations.correctedRules(json, List.of(setup)).ifPresent(rules -> {
            corrections.add(new Subject.Change(saved.round(), Subject.Change.CORRECTED));
            Notice.TODAYS_RULES.print(
                    saved.file() + " goes on under today's rules. In its rounds so far, " + rules + ".");
        });
        return Saved.readForks(json.get(RunIdentity.FORKS), json, setup, saved.round(), READER)
                .withCorrections(List.copyOf(corrections));
    }

    /** The privacy of earlier gradients follows from the clients' numbers of examples, so it needs the same data. */
    private static Optional<ChangedInputs> otherData(JsonObject saved, Setup setup, Path file) {
        if (RunInputs.areOf(saved, setup)) return Optional.empty();
        boolean spent = DataIdentity.isOwn(setup.learning())
                && setup.training().trainWith().stream().anyMatch(GradientPrivacy.class::isInstance);
        return Optional.of(
                spent
                        ? ChangedInputs.ended(file, true, "its epsilon depends on them")
                        : ChangedInputs.forked(file, true, "other data"));
    }

    private static ChangedInputs otherCode(Path file, String how) {
        return ChangedInputs.forked(file, false, how);
    }

    private static String byNumbers(String difference) {
        return "code that gives other numbers: " + difference;
    }

    private static UncheckedIOException unreadable(Path file, IOException e) {
        return new UncheckedIOException("resume(path) needs a file that can be read, got " + file + ": " + e, e);
    }

    private static <T> T reading(Path saved, Supplier<T> read) {
        try {
            return read.get();
        } catch (IllegalArgumentException | UncheckedIOException refused) {
            throw refused;
        } catch (RuntimeException nonsense) {
            throw Checkpoint.damaged(saved, nonsense);
        }
    }

    /** The saved or the typed settings, whose data have been loaded with the reader of the saved run. */
    private static Setup withData(JsonObject saved, Path file, Setup typed, int round) {
        UnaryOperator<Setup> withData = settings -> {
            Lineage forks = Saved.readForks(saved.get(RunIdentity.FORKS), saved, settings, round, READER);
            return RunInputs.restore(OldData.ofRun(forks.prepared(settings), saved), saved);
        };
        Setup chosen = typed == null
                ? Saved.read(saved, file, stored -> withData.apply(DataFiles.onThisSystem(stored)), READER)
                : withData.apply(Migrations.asTypedFor(saved, typed));
        chosen.learning().checksum();
        return chosen;
    }
}
