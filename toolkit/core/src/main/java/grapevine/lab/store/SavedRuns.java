package grapevine.lab.store;

import com.google.gson.JsonParseException;
import grapevine.base.Notice;
import grapevine.base.files.Journal;
import grapevine.base.files.WholeFile;
import grapevine.base.files.WritablePlace;
import grapevine.base.stored.Persistent;
import grapevine.core.History;
import grapevine.data.io.FileLocks;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.migration.OldKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The JSON file of {@code saveTo(path)}. It never loses a run, so a name may have several, of which the last is the newest.
 * A journal beside it has the latest ones.
 */
@Persistent(value = "saved sweeps", name = "grapevine.SavedRuns")
public final class SavedRuns {
    private static final String CALL = "saveTo(path)";
    private static final long OFTEN = 10_000_000_000L; // nanoseconds

    public final Path file; // null: nothing is saved
    private final Map<String, List<RunResult>> runs = new LinkedHashMap<>(); // by name, the newest last
    private final List<Line> unwritten = new ArrayList<>();
    private final Set<String> known = new HashSet<>(); // the hashes of the texts whose runs it has
    private OldKeys oldKeys; // null without a file
    private long written = System.nanoTime();
    private boolean changed;
    private boolean unwritable; // at the last attempt

    private record Line(String run, RunResult measured) {}

    /** Reads the file, and fails now if it could not be written later.  */
    public SavedRuns(Path file) {
        this.file = file;

        if (file == null) return;
        if (!Files.exists(file)) WritablePlace.require(CALL, file);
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
        changed = read(CALL, file, runs, this::isNew);
        oldKeys = new OldKeys(
                runs.keySet(), name -> String.valueOf(runs.get(name).getLast().experiment()));
    }

    /** All runs of a file and of its journal. */
    public static List<RunResult> all(String call, Path file) {
        Map<String, List<RunResult>> runs = new LinkedHashMap<>();
        read(call, file, runs, text -> true);
        return runs.values().stream().flatMap(List::stream).toList();
    }

    /** Adds a run. It replaces an entry with the same duration and revision, which is taken for the same run. */
    private static void keep(Line line, Map<String, List<RunResult>> runs) {
        List<RunResult> named = runs.computeIfAbsent(line.run, any -> new ArrayList<>());
        named.removeIf(run -> run.seconds() == line.measured.seconds() && run.revision() == line.measured.revision());
        named.add(line.measured);
    }

    /** Whether it has neither read nor written this text before. Parsing takes far longer than hashing. */
    private boolean isNew(String text) {
        return known.add(DigestUtils.sha256Hex(text));
    }

    /** Adds the runs in the new texts of a file and its journal to others, and returns whether the journal has any. */
    private static boolean read(String call, Path file, Map<String, List<RunResult>> runs, Predicate<String> isNew) {
        try {
            List<Line> lines = new ArrayList<>();
            for (String line : new Journal(file).lines())
                if (isNew.test(line)) lines.add(RunResult.GSON.fromJson(line, Line.class));
            boolean journalled = !lines.isEmpty();
            String text = Files.readString(file);
            if (!text.isEmpty() && isNew.test(text))
                lines.addAll(0, List.of(RunResult.GSON.fromJson(text, Line[].class)));
            for (Line line : lines) {
                History history = line.measured.history();
                if (line.run == null
                        || line.measured.diverged() == null && history.rows().isEmpty())
                    throw damaged(call, file, null);
                keep(line, runs);
            }
            return journalled;
        } catch (JsonParseException | NullPointerException | CharacterCodingException nonsense) {
            throw damaged(call, file, nonsense);
        } catch (IOException e) {
            throw new UncheckedIOException(call + " needs a file that can be read, got " + file + ": " + e, e);
        }
    }

    private static IllegalArgumentException damaged(String call, Path file, Exception cause) {
        return new IllegalArgumentException(
                call + (call.equals(CALL) ? " needs a new file or one that it wrote" : " needs stored results")
                        + ", got " + file + ", which is damaged or something else",
                cause);
    }

    /** Keeps a run for the next {@link #write}. */
    public void put(String name, RunResult run) {
        keep(new Line(name, run), runs);
        unwritten.add(new Line(name, run));
        changed = true;
    }

    /** Saves a run at once, without rewriting all others. */
    private void append(Line line) {
        if (unwritable) return;
        try {
            String text = RunResult.GSON.toJson(line);
            if (isNew(text)) FileLocks.update(file, () -> new Journal(file).append(text));
        } catch (IOException e) {
            write(); // which warns if it fails too
        }
    }

    /** Writes all runs, along with those that another sweep saved there meanwhile. On failure, prints a warning. */
    public void write() {
        if (!changed) return;
        try {
            FileLocks.update(file, this::merge);
            changed = false;
        } catch (IOException | RuntimeException e) {
            Notice.NOT_SAVED.print("saveTo(path) could not write " + file + ": " + e
                    + "; the results are here, and run() tries again");
        }
        unwritable = changed;
        written = System.nanoTime();
    }

    private void merge() throws IOException {
        try {
            if (Files.exists(file)) read(CALL, file, runs, this::isNew);
        } catch (RuntimeException damaged) {
            known.clear(); // or the next attempt would replace it
            throw damaged;
        }
        unwritten.forEach(line -> keep(line, runs));
        Line[] lines = runs.entrySet().stream()
                .flatMap(named -> named.getValue().stream().map(run -> new Line(named.getKey(), run)))
                .toArray(Line[]::new);
        WholeFile.write(file, beside -> Files.writeString(beside, RunResult.GSON.toJson(lines)));
        new Journal(file).delete();
        unwritten.clear();
    }

    public boolean isEmpty() {
        return runs.isEmpty();
    }

    /** The runs of a name, the newest first. */
    public List<RunResult> get(String name) {
        return List.copyOf(runs.getOrDefault(name, List.of()).reversed());
    }

    /** The name under which the file has the run of a key, if that is not the key's own. */
    public Optional<OldKeys.Found> oldName(StoredKey key) {
        return oldKeys.find(key);
    }

    /** Saves a run at once. */
    public void add(String name, RunResult run) {
        put(name, run);
        if (System.nanoTime() - written > OFTEN) write();
        else append(new Line(name, run));
    }
}
