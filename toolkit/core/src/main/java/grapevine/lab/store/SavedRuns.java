package grapevine.lab.store;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import grapevine.base.Records;
import grapevine.base.UserNotes;
import grapevine.base.files.Journal;
import grapevine.base.files.WholeFile;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.arrays.NotFinite;
import grapevine.data.io.FileLocks;
import grapevine.lab.formats.Corrections;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.migration.OldKeys;
import grapevine.simulation.state.AlgorithmUsage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The measurements of a {@code Sweep}, run by run, in a JSON file. Runs found in the file are not repeated. */
@Persistent(value = "saved sweeps and the answers of jobs", name = "grapevine.SavedRuns")
public final class SavedRuns {
    private static final long OFTEN = 10_000_000_000L; // nanoseconds
    public static final Gson GSON = new GsonBuilder()
            .serializeSpecialFloatingPointValues()
            .disableHtmlEscaping()
            .create();

    private final Path file;
    private final Map<String, Whole> runs = new LinkedHashMap<>();
    private final Map<String, Whole> unwritten = new LinkedHashMap<>(); // they replace runs of the file
    private final Set<String> notes = new HashSet<>(); // that were printed
    private final ReuseCheck check;
    private OldKeys oldKeys; // null without a file
    private long written = System.nanoTime();
    private boolean changed;
    private boolean unwritable; // at the last attempt
    private int taken;

    /**
     * A run that finished or diverged.
     *
     * @param experiment the call that creates it, for people who read the file
     * @param diverged the error message if it diverged; else null
     * @param failed what went wrong on another machine; else null. Failures are not saved
     * @param revision see {@link Corrections}
     * @param warning of failed training, for a claim's run, which keeps no history; empty: none; null: its numbers tell
     * @param first null if it has no code of a user, or if its file lacks them
     * @param usage for the warnings about its options; null if it is not known
     * @param between the scores for its targets in the rounds that its history leaves out; null: none
     */
    public record Whole(
            String experiment,
            double seconds,
            History history,
            String diverged,
            Failure failed,
            int revision,
            @Added("null") String warning,
            @Added("null") FirstRounds first,
            @Added("null") AlgorithmUsage usage,
            @Added("null") List<Measurement> between) {
        public Whole(
                String experiment, double seconds, History history, String diverged, Failure failed, int revision) {
            this(experiment, seconds, history, diverged, failed, revision, null, null, null, null);
        }

        public Whole(String experiment, double seconds, History history, String diverged, Failure failed) {
            this(experiment, seconds, history, diverged, failed, Corrections.REVISION);
        }

        /** Reads the answer of a job. */
        public static Whole parse(String answer) {
            return GSON.fromJson(answer, Whole.class);
        }

        public Whole withFirst(FirstRounds rounds) {
            return new Whole(experiment, seconds, history, diverged, failed, revision, warning, rounds, usage, between);
        }

        public Whole withUsage(AlgorithmUsage used) {
            return new Whole(experiment, seconds, history, diverged, failed, revision, warning, first, used, between);
        }

        public Whole withWarning(String text) {
            return Records.with(this, "warning", text);
        }

        public Whole withBetween(List<Measurement> rows) {
            return Records.with(this, "between", rows.isEmpty() ? null : rows);
        }

        /** The run in a {@linkplain FirstRounds#batch batch}, unless it has one or needs none. */
        public Whole inBatch(String batch) {
            return first == null ? this : withFirst(first.inBatch(batch));
        }

        /** Its first rounds, or else what its history says about them. */
        FirstRounds firstOrMeasured() {
            if (first != null) return first;
            return history == null ? FirstRounds.diverged(Integer.MAX_VALUE) : FirstRounds.after(0, history);
        }

        public History orThrow() {
            if (failed != null) throw new Elsewhere(failed);
            if (diverged != null) throw new NotFinite(diverged);
            return history;
        }
    }

    /** An exception on another machine: as text, and its message. */
    public record Failure(String text, String message) {}

    /** It reads like an exception here. */
    private static final class Elsewhere extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final String text;

        Elsewhere(Failure failure) {
            super(failure.message);
            text = failure.text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private record Line(String run, Whole measured) {}

    /** Reads the file, and fails now if it could not be written later. Published runs get the same check. */
    public SavedRuns(Path file, ReuseCheck check) {
        this.file = file;
        this.check = check;
        if (file == null) return;
        try {
            if (!Files.exists(file))
                FileLocks.update(file, () -> {
                    if (Files.exists(file)) return; // another process was faster
                    new Journal(file).delete(); // whoever deletes the file wants all runs computed again
                    WholeFile.write(file, beside -> {});
                });
        } catch (IOException e) {
            throw new UncheckedIOException("saveTo(path) needs a place that can be written, got " + file + ": " + e, e);
        }
        runs.putAll(read());
        oldKeys = new OldKeys(runs.keySet(), name -> String.valueOf(runs.get(name).experiment));
    }

    private Map<String, Whole> read() {
        Map<String, Whole> saved = new LinkedHashMap<>();
        try {
            List<Line> lines = new ArrayList<>();
            for (String line : new Journal(file).lines()) lines.add(GSON.fromJson(line, Line.class));
            changed |= !lines.isEmpty();
            if (Files.size(file) > 0) lines.addAll(0, List.of(GSON.fromJson(Files.readString(file), Line[].class)));
            for (Line line : lines) {
                History history = line.measured.history;
                if (line.run == null
                        || line.measured.diverged == null && history.rows().isEmpty()) throw damaged(null);
                saved.put(line.run, line.measured);
            }
            return saved;
        } catch (JsonParseException | NullPointerException nonsense) {
            throw damaged(nonsense);
        } catch (IOException e) {
            throw new UncheckedIOException("saveTo(path) needs a file that can be read, got " + file + ": " + e, e);
        }
    }

    private IllegalArgumentException damaged(Exception cause) {
        return new IllegalArgumentException(
                "saveTo(path) needs a new file or one that it wrote, got " + file
                        + ", which is damaged or something else",
                cause);
    }

    /**
     * The measurements of an experiment, read from the file or made now. Runs without a key are not saved.
     *
     * @param now does the run; returns null if interrupted
     */
    public Whole get(StoredRun job, Supplier<Whole> now) {
        StoredKey key = file == null ? null : job.key();
        Optional<Whole> saved = find(job, key);
        if (saved.isPresent()) {
            taken++;
            noteIfOld(saved.get(), file, "delete that file");
            return saved.get();
        }
        if (key != null) warnIfUnidentified(key, job);
        Whole computed = now.get();
        if (computed == null || computed.failed != null) return computed;
        noteIfOld(computed, "The folder of answers", "delete it" + (file == null ? "" : " and " + file));
        Whole run = check.computed(computed);
        if (key == null) return run;
        key = key.after(job::key);
        warnIfUnidentified(key, job);
        String name = key.name();
        if (name == null) return run;
        put(name, run);
        if (System.nanoTime() - written > OFTEN) write();
        else append(new Line(name, run));
        return run;
    }

    /** Gives a run of the file further measurements, which the next {@link #write} saves. */
    public void amend(StoredRun job, Whole run) {
        if (file == null) return;
        String name = job.key().name();
        if (runs.containsKey(name) && runs.get(name).seconds == run.seconds) put(name, run); // else it is another run
    }

    private void put(String name, Whole run) {
        runs.put(name, run);
        unwritten.put(name, run);
        changed = true;
    }

    /** Saves a run at once, without rewriting all others. */
    private void append(Line line) {
        if (unwritable) return;
        try {
            FileLocks.update(file, () -> new Journal(file).append(GSON.toJson(line)));
        } catch (IOException e) {
            write(); // which warns if it fails too
        }
    }

    private void noteIfOld(Whole run, Object place, String remedy) {
        Corrections.note(run.revision, place, remedy).filter(notes::add).ifPresent(UserNotes::print);
    }

    private void warnIfUnidentified(StoredKey key, StoredRun job) {
        if (key.name() == null && notes.add(key.obstacle()))
            System.err.println("saveTo(path) does not save " + job.call() + ", since " + key.obstacle() + ".");
    }

    public boolean has(StoredRun job) {
        return file != null && !runs.isEmpty() && find(job, job.key()).isPresent();
    }

    /** The run, unless it is missing or the check objects to it. One under an old name is saved under its key too. */
    private Optional<Whole> find(StoredRun job, StoredKey key) {
        if (key == null || runs.isEmpty()) return Optional.empty();
        if (runs.containsKey(key.name())) return checked(job, key, runs.get(key.name()), false);
        Optional<Whole> old =
                oldKeys.find(key).flatMap(found -> checked(job, key, runs.get(found.name()), found.coversLess()));
        if (Files.isWritable(file)) old.ifPresent(run -> put(key.name(), run));
        return old;
    }

    private Optional<Whole> checked(StoredRun job, StoredKey key, Whole run, boolean coversLess) {
        Optional<ReuseCheck.Objection> objection = check.objection(job, key.pieces(), coversLess, run);
        objection.map(found -> found.note(file)).filter(notes::add).ifPresent(UserNotes::print);
        return objection.isEmpty() ? Optional.of(run) : Optional.empty();
    }

    /** How many runs were found in the file. */
    public int taken() {
        return taken;
    }

    /** Writes all runs, along with those that another sweep saved there meanwhile. On failure, prints a warning. */
    public void write() {
        if (!changed) return;
        try {
            FileLocks.update(file, this::merge);
            changed = false;
        } catch (IOException | RuntimeException e) {
            System.err.println("saveTo(path) could not write " + file + ": " + e
                    + "; the results are here, and run() tries again");
        }
        unwritable = changed;
        written = System.nanoTime();
    }

    private void merge() throws IOException {
        if (Files.exists(file)) runs.putAll(read());
        runs.putAll(unwritten);
        Line[] lines = runs.entrySet().stream()
                .map(run -> new Line(run.getKey(), run.getValue()))
                .toArray(Line[]::new);
        WholeFile.write(file, beside -> Files.writeString(beside, GSON.toJson(lines)));
        new Journal(file).delete();
        unwritten.clear();
    }
}
