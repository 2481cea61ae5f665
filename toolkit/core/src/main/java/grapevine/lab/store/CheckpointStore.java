package grapevine.lab.store;

import grapevine.base.Change;
import grapevine.base.Notice;
import grapevine.base.Records;
import grapevine.base.files.HeldFiles;
import grapevine.base.files.WritablePlace;
import grapevine.checkpoint.Checkpoint;
import grapevine.checkpoint.CheckpointWriter;
import grapevine.checkpoint.HistoryJson;
import grapevine.checkpoint.parts.KeptCopies;
import grapevine.data.io.FileLocks;
import grapevine.lab.setup.Saving;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The file of {@code checkpointEvery} and its kept copies, as one run sees them. It replaces only that run's own past,
 * and deletes no other run.
 * Processes that share the file take turns by its lock.
 */
final class CheckpointStore {
    private static final int TAIL = 64; // bytes at the end of a saved run, which hold its hash

    private static final byte[] ZIP = {'P', 'K'}; // how a saved run begins

    private final Path file;
    private final HistoryJson history = new HistoryJson(); // as last written
    private final KeptCopies copies;
    private final Map<String, Optional<CheckpointSummary>> summaries = new HashMap<>(); // by stamp
    private final UnaryOperator<RunIdentity> seen;
    private List<CheckpointSummary> kept; // the newest first; it holds while nobody else writes the file. null: unread
    private String own = ""; // the contents of the file that this run wrote or went on from
    private boolean keepOwn;
    private String superseded = ""; // the contents of a copy that the next checkpoint replaces

    /** The store of a run that sees the identity of each checkpoint through this function. */
    CheckpointStore(Path file, UnaryOperator<RunIdentity> seen) {
        this.file = file;
        this.seen = seen;
        copies = new KeptCopies(file);
    }

    /** Rejects a place that cannot be written, or whose file is no saved run. */
    void requireUsable() throws IOException {
        WritablePlace.require(Saving.CALL, file);
        if (!exists()) return;
        try (InputStream in = new FileInputStream(file.toFile())) {
            Records.require(
                    Arrays.equals(in.readNBytes(ZIP.length), ZIP),
                    Saving.CALL + " needs a new file or a saved run, got " + file + ", which is something else");
        }
        if (Files.exists(copies.folder()))
            WritablePlace.require(Saving.CALL, copies.folder().resolve("copy"));
    }

    /** Does work during which no other process changes the file or its copies. */
    void reading(FileLocks.Work work) throws IOException {
        if (exists() && Files.isWritable(file.toRealPath().getParent())) FileLocks.update(file, work);
        else work.run();
    }

    /** The file, as it is now, holds this run. */
    void adopt() throws IOException {
        own = contents(file);
        keepOwn = false;
    }

    /** This run goes on from a copy, which is deleted once the file holds the run. */
    void takeBack(Path copy) throws IOException {
        superseded = contents(copy);
    }

    /** Keeps a copy of this run's last checkpoint if it is ever replaced. */
    void keepOwn() {
        keepOwn = true;
    }

    /** The checkpoints that this run may not have seen. */
    List<CheckpointSummary> others() throws IOException {
        boolean isOwn = isOwn();
        if (!isOwn) kept = null;
        List<CheckpointSummary> all = new ArrayList<>(kept());
        if (!isOwn && exists()) summary(file).ifPresent(saved -> all.add(0, saved));
        return all;
    }

    private boolean isOwn() throws IOException {
        return exists() && contents(file).equals(own);
    }

    /** From now on, a checkpoint counts as damaged. */
    void reject(CheckpointSummary saved) {
        revise(saved, Optional.empty());
    }

    /** From now on, a checkpoint counts as one of other code. */
    void outdate(CheckpointSummary saved) {
        revise(
                saved,
                Optional.of(Change.of(saved, CheckpointSummary::identity)
                        .to(saved.identity().withOtherCode())));
    }

    private void revise(CheckpointSummary saved, Optional<CheckpointSummary> now) {
        summaries.replaceAll((stamp, known) -> known.equals(Optional.of(saved)) ? now : known);
        kept = null;
    }

    /**
     * Replaces the file by a run. What it held is kept, unless that is an earlier state of the run.
     *
     * @param call begins the errors of writing
     */
    void replace(String call, CheckpointWriter run, RunIdentity identity) throws IOException {
        FileLocks.update(file, () -> {
            boolean isOwn = isOwn();
            if (!isOwn) kept = null;
            boolean more = exists() && (!isOwn || keepOwn) && keep(isOwn, identity, run.round());
            if (isOwn) summaries.remove(stamp(file));
            run.write(call, file, history);
            deleteCopy(superseded);
            if (!isOwn && !keepOwn) deleteCopy(own); // another run has used the file since, and has kept this one
            superseded = "";
            CheckpointSummary now = CheckpointSummary.written(file, identity, run);
            summaries.put(stamp(file), Optional.of(now));
            adopt();
            if (more) for (CheckpointSummary state : now.surplus(kept())) delete(state.file());
        });
    }

    private boolean keep(boolean isOwn, RunIdentity identity, int round) throws IOException {
        CheckpointSummary held = summary(file).orElse(null);
        if (held == null) {
            Notice.KEPT_COPY.print(copies.keepUnknown());
            return false;
        }
        if (!isOwn && held.identity().matches(identity) && held.round() <= round) return false;
        Path copy = copies.keepRun(held.round());
        CheckpointSummary copied = Change.of(held, CheckpointSummary::file).to(copy);
        summaries.put(stamp(copy), Optional.of(copied));
        if (kept != null && !kept.contains(copied)) kept.add(0, copied);
        if (own.isEmpty() && superseded.isEmpty() && held.identity().settings().equals(identity.settings()))
            Notice.CHECKPOINT_UNUSED.print(file + " held " + rounds(held) + " "
                    + held.identity().relation(identity) + ". It is kept as " + copy + ".");
        return true;
    }

    private void deleteCopy(String contents) throws IOException {
        if (contents.isEmpty()) return;
        for (CheckpointSummary copy : List.copyOf(kept()))
            if (contents(copy.file()).equals(contents)) delete(copy.file());
    }

    private void delete(Path copy) throws IOException {
        HeldFiles.delete(copy);
        kept.removeIf(saved -> saved.file().equals(copy));
    }

    private static String rounds(CheckpointSummary saved) {
        return saved.round() + (saved.round() == 1 ? " round" : " rounds");
    }

    private boolean exists() throws IOException {
        return Files.isRegularFile(file) && Files.size(file) > 0;
    }

    private List<CheckpointSummary> kept() throws IOException {
        if (kept != null) return kept;
        List<CheckpointSummary> found = new ArrayList<>();
        for (Path copy : copies.runs()) summary(copy).ifPresent(found::add);
        kept = found;
        return kept;
    }

    private Optional<CheckpointSummary> summary(Path saved) throws IOException {
        String stamp = stamp(saved);
        if (!summaries.containsKey(stamp))
            summaries.put(
                    stamp,
                    saved.equals(file) && !Checkpoint.sealed(file)
                            ? Optional.empty()
                            : CheckpointSummary.read(saved, seen));
        return summaries.get(stamp);
    }

    private static String stamp(Path saved) throws IOException {
        return saved + " " + contents(saved);
    }

    /** Tells the versions of a file apart without reading it all. */
    private static String contents(Path saved) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(saved.toFile(), "r")) {
            byte[] tail = new byte[(int) Math.min(TAIL, open.length())];
            open.seek(open.length() - tail.length);
            open.readFully(tail);
            return open.length() + " " + HexFormat.of().formatHex(tail);
        }
    }
}
