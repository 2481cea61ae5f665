package grapevine.lab.trials;

import grapevine.base.Notice;
import grapevine.lab.formats.Corrections;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.RunResult;
import grapevine.lab.store.SavedRuns;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The results that need no computing: those in the file of {@code saveTo}, to which it adds new ones, and the published ones
 * of {@code reuse}. One with a user's code is taken only if the {@link ReuseCheck} has no objection.
 */
public final class RunStore {
    public final PublishedRuns published;
    private final SavedRuns saved;
    private final ReuseCheck check;
    private final Set<String> notes = new HashSet<>(); // that were printed
    private final Set<String> publishedNotes = new LinkedHashSet<>();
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
            noteIfOld(found.get(), saved.file, "delete that file");
            return found.get();
        }
        if (key != null) warnIfUnidentified(key, job);
        RunResult computed = now.get();
        if (computed == null || computed.failed() != null) return computed;
        noteIfOld(computed, "The folder of answers", "delete it" + (saved.file == null ? "" : " and " + saved.file));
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
        if (saved.get(name).filter(old -> old.seconds() == run.seconds()).isPresent())
            saved.put(name, run); // else it is another run
    }

    private void noteIfOld(RunResult run, Object place, String remedy) {
        Corrections.note(run.revision(), place, remedy).filter(notes::add).ifPresent(Notice.OLD_FILE::print);
    }

    private void warnIfUnidentified(StoredKey key, Job job) {
        if (key.name() == null && notes.add(key.obstacle()))
            Notice.NOT_SAVED.print("saveTo(path) does not save " + job.call() + ", since " + key.obstacle() + ".");
    }

    public boolean has(Job job) {
        return saved.file != null && !saved.isEmpty() && find(job, job.key()).isPresent();
    }

    /** The run, unless it is missing or the check objects to it. One under an old name is saved under its key too. */
    private Optional<RunResult> find(Job job, StoredKey key) {
        if (key == null || saved.isEmpty()) return Optional.empty();
        Optional<RunResult> own = saved.get(key.name());
        if (own.isPresent()) return checked(job, key, own.get(), false);
        Optional<RunResult> old = saved.oldName(key)
                .flatMap(found -> checked(job, key, saved.get(found.name()).orElseThrow(), found.coversLess()));
        if (Files.isWritable(saved.file)) old.ifPresent(run -> saved.put(key.name(), run));
        return old;
    }

    private Optional<RunResult> checked(Job job, StoredKey key, RunResult run, boolean coversLess) {
        Optional<ReuseCheck.Objection> objection = check.objection(job, key.pieces(), coversLess, run);
        objection.map(found -> found.note(saved.file)).filter(notes::add).ifPresent(Notice.REUSE::print);
        return objection.isEmpty() ? Optional.of(run) : Optional.empty();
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

    /** Keeps a note on published runs for {@link #printNotes}. */
    public void note(String note) {
        publishedNotes.add(note);
    }

    /** Prints each note on published runs once. */
    public void printNotes() {
        publishedNotes.stream().filter(notes::add).forEach(Notice.REUSE::print);
    }
}
