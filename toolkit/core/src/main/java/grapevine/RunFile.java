package grapevine;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import grapevine.base.internal.UserNotes;
import grapevine.base.internal.stored.EarlierRule;
import grapevine.checkpoint.Checkpoint;
import grapevine.checkpoint.internal.Format3;
import grapevine.core.Records;
import grapevine.data.internal.io.FileLocks;
import grapevine.internal.running.Runner;
import grapevine.internal.saving.EarlierClients;
import grapevine.internal.saving.EarlierFedProx;
import grapevine.internal.saving.EarlierReaders;
import grapevine.internal.saving.EarlierRules;
import grapevine.internal.saving.EditedCode;
import grapevine.internal.saving.Format3Defaults;
import grapevine.internal.saving.OwnCode;
import grapevine.internal.saving.RunIdentity;
import grapevine.internal.saving.Saved;
import grapevine.internal.saving.SettingsJson;
import grapevine.internal.settings.DataFiles;
import grapevine.internal.settings.ForkText;
import grapevine.internal.settings.Lineage;
import grapevine.internal.settings.Setup;
import grapevine.internal.stored.Corrections;
import grapevine.internal.stored.EarlierChannels;
import grapevine.internal.warnings.WarningLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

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
        json.addProperty(EarlierReaders.CHECKSUM, run.data);
        json.addProperty(RunIdentity.REVISION, run.revision);
        if (run.revision < Corrections.REVISION) json.addProperty(EarlierChannels.WRITER, Corrections.REVISION);
        if (run.begunInFormat3) json.addProperty(Format3Defaults.MARK, true);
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
        ForkText text = new ForkText(before, after, ExperimentText::call);
        return new Lineage.Fork(
                run.loop.round(),
                "e -> " + text.calls().map(calls -> "e" + calls).orElseGet(() -> ExperimentText.of(after)),
                DataFiles.withoutFolders(text.label(), after),
                () -> before,
                () -> settings(before, code));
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
            checkpoint = Checkpoint.read(file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        JsonObject json = reading(file, () -> checkpoint.experiment().getAsJsonObject());
        Setup setup = reading(file, () -> resumed(json, file, typed));
        Lineage lineage =
                reading(file, () -> Saved.readForks(json.get(RunIdentity.FORKS), setup, checkpoint.round(), READER));
        EditedCode code = reading(file, () -> new EditedCode(setup, checkpoint));
        Optional<String> early = code.inFirstRounds(lineage); // before the run takes its own memory
        Runner run = new Runner(setup, lineage, null, false);
        try {
            if (!lineage.isEmpty())
                run.loop.forked(lineage::network, json.get(ALGORITHM_START).getAsInt());
            run.loop.restore(checkpoint);
            run.begunInFormat3 = Format3Defaults.applyTo(json);
            run.revision = Math.min(run.revision, RunIdentity.revision(json));
            run.checkpointer.resumed(json, file);
            code.inSavedRound(run.loop)
                    .or(() -> early)
                    .ifPresent(difference ->
                            System.err.println("Your code, or a variable that it reads, has changed since " + file
                                    + " was saved: " + difference + ". Further rounds use it as it is now."));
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

    private static Setup resumed(JsonObject saved, Path file, Setup typed) {
        Saved.call(saved); // a file without one is damaged
        boolean marked = EarlierChannels.mark(saved);
        String rule = EarlierChannels.rule(saved).orElse(null);
        if (marked && rule != null)
            UserNotes.print(file + " goes on with the rules for messages under which it was saved, as channel(c -> c."
                    + rule + "(true)).");
        if (typed != null && rule != null && (typed.channel().staleness() == 0 || !rule.equals("legacy")))
            typed = typed.with("channel", Records.with(typed.channel(), rule, true));
        Setup setup;
        if (typed == null)
            setup = Saved.read(
                    saved, file, stored -> EarlierReaders.ofRun(DataFiles.onThisSystem(stored), saved), READER);
        else {
            setup = EarlierReaders.ofRun(
                    Format3Defaults.applyTo(saved) ? Format3Defaults.apply(typed, saved) : typed, saved);
            setup = EarlierClients.withRuleOf(saved, EarlierFedProx.withRuleOf(saved, setup));
            setup = EarlierRules.withRulesOf(saved, setup);
            Saved.requireSame(saved, setup, ExperimentText.of(setup.unsaved()));
        }
        if (EarlierFedProx.isLegacy(setup))
            UserNotes.print(
                    file + " goes on as it was saved, with FedProx's legacy(true): the pull bypasses momentum.");
        if (setup.availability().legacy())
            UserNotes.print(
                    file
                            + " goes on as it was saved, with availability(a -> a.legacy(true)): a server draws offline clients too, and sites are joined by position.");
        for (EarlierRule kept : EarlierRule.named(setup.legacy()))
            UserNotes.print(file + " goes on as it was saved, with legacy(\"" + kept.storedName() + "\"): "
                    + kept.effect() + ".");
        if (Format3.isMigrated(saved))
            UserNotes.print(file + " has format 3. With the same meaning, it goes on as " + ExperimentText.of(setup)
                    + Format3Defaults.exceptions(setup));
        for (String edited : OwnCode.edited(saved.get("chosen"), setup))
            System.err.println("The code of " + edited + ", or a variable that it reads, has changed since " + file
                    + " was saved. Further rounds use it as it is now.");
        JsonElement data = saved.get(EarlierReaders.CHECKSUM);
        if (data != null && !data.getAsString().equals(setup.learning().checksum()))
            System.err.println("The data have changed since " + file
                    + " was saved. Its models may have been trained on examples that are now tested.");
        Corrections.note(RunIdentity.revision(saved), file, "run the experiment instead of resuming it")
                .ifPresent(UserNotes::print);
        return setup;
    }
}
