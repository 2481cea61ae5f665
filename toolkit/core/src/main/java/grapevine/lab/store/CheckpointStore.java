package grapevine.lab.store;

import grapevine.base.Change;
import grapevine.base.Notice;
import grapevine.base.files.HeldFiles;
import grapevine.checkpoint.CheckpointWriter;
import grapevine.checkpoint.parts.KeptCopies;
import grapevine.data.io.FileLocks;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The file of {@code checkpointEvery} and its kept copies, as one run sees them. It replaces only that run's own past.
 * Processes that share the file take turns by its lock.
 */
final class CheckpointStore {
    private static final int TAIL = 64; // bytes at the end of a saved run, which hold its hash

    private final Path file;
    private final KeptCopies copies;
    private final Map<String, Optional<CheckpointSummary>> summaries = new HashMap<>(); // by stamp
    private final Set<RunIdentity> told = new HashSet<>(); // the other runs that a note has named
    private List<CheckpointSummary> kept; // the newest first; it holds while nobody else writes the file. null: unread
    private String own = ""; // the stamp of the file that this run wrote or went on from
    private boolean keepOwn, toldObstacle;
    private Path superseded; // null: none
    private CheckpointSummary repeated, stopped; // why the run in the file is not used; null: not for this reason

    CheckpointStore(Path file) {
        this.file = file;
        copies = new KeptCopies(file);
    }

    /** Does work during which no other process changes the file or its copies. */
    void reading(FileLocks.Work work) throws IOException {
        if (exists() && Files.isWritable(file.toRealPath().getParent())) FileLocks.update(file, work);
        else work.run();
    }

    /** The file, as it is now, holds this run. */
    void adopt() throws IOException {
        own = stamp(file);
        keepOwn = false;
    }

    /** Keeps a copy of this run's last checkpoint if it is ever replaced. */
    void keepOwn() {
        keepOwn = true;
    }

    /** The call repeats the rounds of this checkpoint, since checking it would take as long. */
    void repeats(CheckpointSummary saved) {
        if (saved.file().equals(file)) repeated = saved;
    }

    /** The rule of the call stops before this checkpoint, or may do so in a round that it has not measured. */
    void stopsBefore(CheckpointSummary saved) {
        if (saved.file().equals(file)) stopped = saved;
    }

    /** This run goes on from a copy, which is deleted once the file holds the run. */
    void takeBack(Path copy) {
        superseded = copy;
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
        return exists() && stamp(file).equals(own);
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
     * @param obstacle why the run's code cannot be identified; null if it can
     */
    void replace(String call, CheckpointWriter run, RunIdentity identity, String obstacle) throws IOException {
        FileLocks.update(file, () -> {
            boolean isOwn = isOwn();
            if (!isOwn) kept = null;
            boolean more = exists() && (!isOwn || keepOwn) && keep(isOwn, identity, obstacle, run.round());
            run.write(call, file);
            if (obstacle != null && !toldObstacle)
                Notice.CHECKPOINT.print(
                        "Only experiment.resume(path) will go on from " + file + ", since " + obstacle + ".");
            toldObstacle |= obstacle != null;
            if (superseded != null) delete(superseded);
            superseded = null;
            summaries.remove(own);
            adopt();
            summaries.put(own, Optional.of(CheckpointSummary.written(file, identity, run)));
            if (more) prune();
        });
    }

    private boolean keep(boolean isOwn, RunIdentity identity, String obstacle, int round) throws IOException {
        CheckpointSummary held = summary(file).orElse(null);
        if (held == null) {
            Notice.NOT_SAVED.print(copies.keepUnknown());
            return false;
        }
        Optional<String> difference = held.identity().difference(identity, obstacle);
        if (!isOwn && difference.isEmpty() && held.round() <= round) return false;
        Path copy = copies.keepRun(held.round());
        CheckpointSummary copied = Change.of(held, CheckpointSummary::file).to(copy);
        summaries.put(stamp(copy), Optional.of(copied));
        if (kept != null && !kept.contains(copied)) kept.add(0, copied);
        toldObstacle |= !isOwn && obstacle != null && difference.orElse("").contains(obstacle);
        if (!isOwn && !(difference.isEmpty() && held.equals(repeated)) && told.add(held.identity()))
            Notice.CHECKPOINT.print(file + " held " + rounds(held) + " "
                    + difference.orElse("of this run" + (own.isEmpty() ? whyUnused(held) : ""))
                    + ". It is kept as " + copy
                    + "."
                    + (own.isEmpty() ? "" : " Two runs share this file, and each finds its own checkpoints again."));
        return true;
    }

    private String whyUnused(CheckpointSummary held) {
        return held.equals(stopped) ? ", but the rule may stop it earlier" : ", more than this call asks for";
    }

    private void prune() throws IOException {
        List<CheckpointSummary> all = List.copyOf(kept());
        Optional<CheckpointSummary> current = summary(file);
        for (CheckpointSummary copy : CheckpointSummary.surplus(all, current)) {
            delete(copy.file());
            if (current.filter(copy::precedes).isEmpty() && all.stream().noneMatch(copy::precedes))
                Notice.CHECKPOINT.print("Deleted " + copy.file() + "; only the newest and the longest runs are kept.");
        }
    }

    private void delete(Path copy) throws IOException {
        HeldFiles.delete(copy);
        if (kept != null) kept.removeIf(saved -> saved.file().equals(copy));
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
        if (!summaries.containsKey(stamp)) summaries.put(stamp, CheckpointSummary.read(saved));
        return summaries.get(stamp);
    }

    /** Tells the versions of a file apart without reading it all. */
    private static String stamp(Path saved) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(saved.toFile(), "r")) {
            byte[] tail = new byte[(int) Math.min(TAIL, open.length())];
            open.seek(open.length() - tail.length);
            open.readFully(tail);
            return saved + " " + open.length() + " " + HexFormat.of().formatHex(tail);
        }
    }
}
