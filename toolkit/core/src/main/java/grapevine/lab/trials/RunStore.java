package grapevine.lab.trials;

import grapevine.base.Notice;
import grapevine.base.files.WritablePlace;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.RunResult;
import grapevine.lab.store.SavedRuns;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The results that need no computing: those in the file of {@code saveTo}, to which it adds new ones, and the published ones
 * of {@code reuse}. One with a user's code is taken only if the {@link ReuseCheck} has no objection.
 */
public final class RunStore {
    public final PublishedRuns published;
    private final SavedRuns saved;
    private final ReuseCheck check;
    private final Set<String> notes = new HashSet<>(); // that were printed
    private final Set<String> waiting = new LinkedHashSet<>();
    private int taken;

    /** Reads the file, and fails now if it could not be written later. */
    public RunStore(RunPlaces places, ReuseCheck check) {
        this.check = check;
        published = places.published();
        saved = new SavedRuns(places.file());
    }

    /**
     * The measurements of an experiment, read from the file or made now. Runs without a key are not saved.
     *
     * @param now does the run; returns null if interrupted
     */
    public RunResult get(Job job, Supplier<RunResult> now) {
        StoredKey key = saved.file == null ? null : job.key();
        Optional<RunResult> found = find(job, key);
        if (found.isPresent()) {
            taken++;
            return found.get();
        }
        if (key != null) warnIfUnidentified(key, job);
        RunResult computed = now.get();
        if (computed == null || computed.failed() != null) return computed;
        RunResult run = check.computed(computed);
        if (key == null) return run;
        key = key.after(job::key);
        warnIfUnidentified(key, job);
        if (key.name() != null) saved.add(key.name(), run);
        return run;
    }

    /** Gives a run of the file further measurements, which the next {@link #write} saves. */
    public void amend(Job job, RunResult run) {
        if (saved.file == null) return;
        String name = job.key().name();
        if (saved.get(name).stream().anyMatch(old -> old.seconds() == run.seconds()))
            saved.put(name, run); // else it is another run
    }

    private void warnIfUnidentified(StoredKey key, Job job) {
        if (key.name() == null && notes.add(key.obstacle()))
            Notice.UNKNOWN_CODE.print("saveTo(path) does not save " + job.call() + ", since " + key.obstacle() + ".");
    }

    public boolean has(Job job) {
        return saved.file != null && !saved.isEmpty() && find(job, job.key()).isPresent();
    }

    /** The run, unless it is missing or the check objects to it. One under an old name is saved under its key too. */
    private Optional<RunResult> find(Job job, StoredKey key) {
        if (key == null || saved.isEmpty()) return Optional.empty();
        List<RunResult> own = saved.get(key.name());
        if (!own.isEmpty()) return checked(job, key, own, false);
        Optional<RunResult> old =
                saved.oldName(key).flatMap(found -> checked(job, key, saved.get(found.name()), found.coversLess()));
        if (Files.isWritable(saved.file)) old.ifPresent(run -> saved.put(key.name(), run));
        return old;
    }

    /** The first of some runs that holds; if none does, a note says why. */
    private Optional<RunResult> checked(Job job, StoredKey key, List<RunResult> runs, boolean coversLess) {
        List<String> objections = new ArrayList<>();
        for (RunResult run : runs) {
            Optional<ReuseCheck.Objection> objection = ReuseCheck.outdated(run.revision(), job.setup())
                    .or(() -> check.objection(job, key.pieces(), coversLess, run));
            if (objection.isEmpty()) return Optional.of(run);
            objections.add(objection.get().note(saved.file));
        }
        note(objections.getFirst());
        printNotes();
        return Optional.empty();
    }

    /** Rejects a file that could not take the runs which it lacks. */
    void requireWritable(Stream<Job> needed) {
        if (saved.file != null && needed.anyMatch(job -> !has(job))) WritablePlace.require("saveTo(path)", saved.file);
    }

    /** How many runs were found in the file. */
    public int taken() {
        return taken;
    }

    /** Writes all that is new to the file. */
    public void write() {
        saved.write();
    }

    /** Forgets what its check has seen, since the user may change anything before the next call. */
    public void restartCheck() {
        check.restart();
    }

    /** Why a published run of a job cannot be reused; empty if it can. */
    public Optional<ReuseCheck.Objection> objection(Job job, PublishedRuns.Entry entry) {
        return published.objection(check, job, job.publishedKey(), entry);
    }

    /** Keeps a note on stored runs for {@link #printNotes}. */
    public void note(String note) {
        waiting.add(note);
    }

    /** Prints each note on stored runs once. */
    public void printNotes() {
        waiting.stream().filter(notes::add).forEach(Notice.COMPUTED_AGAIN::print);
    }
}
