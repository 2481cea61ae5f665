package grapevine.lab.live;

import static grapevine.base.Records.require;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import grapevine.base.Notice;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.GradientPrivacy;
import grapevine.data.io.FileLocks;
import grapevine.lab.formats.Corrections;
import grapevine.lab.migration.Migrations;
import grapevine.lab.migration.OldData;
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
import grapevine.lab.store.Saved;
import grapevine.lab.store.SettingsJson;
import grapevine.lab.warnings.WarningLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Saves a run to its file, and resumes it from there. */
final class RunFile {
    private static final String ALGORITHM_START = "algorithmStart";
    private static final SettingsJson READER =
            new SettingsJson("Run.resume(path)", "call experiment.resume(path)", OwnCode.NOTEBOOK);

    private RunFile() {}

    static void save(Runner run, Path path) {
        try {
            run.checkpointer.save("save(path)", path, () -> {
                JsonObject json = experiment(run);
                EditedCode.describe(
                        json, run.setup, () -> run.newest().rows().stream().reduce((earlier, later) -> later));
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
        json.addProperty(Corrections.WRITER, Corrections.RULES);
        json.asMap().putAll(run.marks.asMap());
        if (run.lineage.noise() != null) json.addProperty(RunNoise.NAME, run.lineage.noise());
        run.inputs.describe(json);
        if (!run.lineage.isEmpty()) {
            json.add(RunIdentity.FORKS, run.lineage.json());
            json.addProperty(ALGORITHM_START, run.loop.algorithmStart());
        }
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
     * The run in a file. Prints what has changed since it was saved.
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
        JsonObject json = reading(file, () -> checkpoint.experiment().getAsJsonObject());
        Setup setup = reading(file, () -> resumed(json, file, typed, checkpoint.round()));
        Lineage lineage = reading(
                file, () -> Saved.readForks(json.get(RunIdentity.FORKS), json, setup, checkpoint.round(), READER));
        EditedCode code = reading(file, () -> new EditedCode(setup, checkpoint));
        Optional<String> early = code.inFirstRounds(lineage); // before the run takes its own memory
        Runner run = new Runner(setup, RunNoise.resumed(setup, lineage, json, checkpoint.round()), null, false);
        try {
            if (!lineage.isEmpty())
                run.loop.forked(lineage::network, json.get(ALGORITHM_START).getAsInt());
            run.loop.restore(checkpoint);
            run.marks = Migrations.marks(json);
            run.revision = Math.min(run.revision, RunIdentity.revision(json));
            run.checkpointer.resumed(json, file);
            code.inSavedRound(run.loop)
                    .or(() -> early)
                    .ifPresent(difference ->
                            Notice.CHANGED_INPUT.print("Your code, or a variable that it reads, has changed since "
                                    + file + " was saved: " + difference + ". Further rounds use it as it is now."));
            run.warnTo(new WarningLog());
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

    private static UncheckedIOException unreadable(Path file, IOException e) {
        return new UncheckedIOException("resume(path) needs a file that can be read, got " + file + ": " + e, e);
    }

    private static <T> T reading(Path saved, Supplier<T> read) {
        try {
            return read.get();
        } catch (IllegalArgumentException | UncheckedIOException refused) { // the latter names a missing data file
            throw refused;
        } catch (RuntimeException nonsense) {
            throw Checkpoint.damaged(saved, nonsense);
        }
    }

    private static Setup resumed(JsonObject saved, Path file, Setup typed, int round) {
        Saved.call(saved); // a file without one is damaged
        UnaryOperator<Setup> withData = settings -> {
            Lineage forks = Saved.readForks(saved.get(RunIdentity.FORKS), saved, settings, round, READER);
            return RunInputs.restore(OldData.ofRun(forks.prepared(settings), saved), saved);
        };
        Setup chosen = typed == null
                ? Saved.read(saved, file, stored -> withData.apply(DataFiles.onThisSystem(stored)), READER)
                : withData.apply(Migrations.asTypedFor(saved, typed));
        if (typed != null) Saved.requireSame(saved, chosen, ExperimentText.of(chosen.unsaved()));
        Setup setup = Migrations.accepted(saved, chosen);
        for (String edited : OwnCode.edited(saved.get("chosen"), setup))
            Notice.CHANGED_INPUT.print("The code of " + edited + ", or a variable that it reads, has changed since "
                    + file + " was saved. Further rounds use it as it is now.");
        JsonElement data = saved.get(RunInputs.CHECKSUM);
        if (data != null && !data.getAsString().equals(setup.learning().checksum())) dataHaveChanged(setup, file);
        Migrations.correctedRules(saved, List.of(setup))
                .map(rules -> file + " goes on under today's rules. In its rounds so far, " + rules + ".")
                .or(() -> Corrections.note(
                        RunIdentity.revision(saved), file, "run the experiment instead of resuming it"))
                .ifPresent(Notice.OLD_FILE::print);
        return setup;
    }

    /** The privacy of earlier gradients follows from the clients' numbers of examples, so it needs the same data. */
    private static void dataHaveChanged(Setup setup, Path file) {
        require(
                !DataIdentity.isOwn(setup.learning())
                        || setup.training().trainWith().stream().noneMatch(GradientPrivacy.class::isInstance),
                "resume(path) needs the data with which a private run was saved, since its epsilon depends on them, got"
                        + " changed data for " + file + "; put the earlier data back, or run the experiment again");
        Notice.CHANGED_INPUT.print("The data have changed since " + file
                + " was saved. Its models may have been trained on examples that are now tested.");
    }
}
