package grapevine.lab.store;

import grapevine.base.Quoted;
import grapevine.lab.migration.Migrations;
import grapevine.lab.setup.Setup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;

/**
 * Decides whether the stored runs of a user's code are reused, by computing the {@link FirstRounds} of one run for each
 * piece of that code. A run speaks only for its own batch, since the others may have been computed before or after a
 * change that no hash has seen.
 *
 * <p>The run is repeated up to its first measured round, or to round 10 if that comes first. A claim's trial, or a
 * contender with {@code measuredBy}, is repeated whole, and a checkpoint is checked by each call that goes on from it.
 * Records of one class that differ only in fractional numbers, such as a rate, are one piece of code. Shipped parts get
 * no check.
 *
 * <p>On the same kind of processor, numbers may differ by rounding. On another one, on a GPU, and for runs that
 * were stored without their first rounds, they may differ by 1 %. Published runs whose data are not on this machine are taken by their hash alone.
 */
public final class ReuseCheck {
    /** Stands for whatever the name of a stored run leaves out. */
    private static final String LEFT_OUT = "what a name leaves out";

    private final Map<String, Batch> batches = new HashMap<>();
    private String batch = newBatch();

    /**
     * Why a stored run is not reused.
     *
     * @param text follows "holds runs"
     * @param failed whether its first rounds could not be computed here
     */
    public record Objection(String text, boolean failed) {
        /** Against a run on other data, which includes a private one under another secret. */
        public static final Objection OTHER_DATA = new Objection("on other data", false);

        /** The note for the file that holds the run. */
        public String note(Object file) {
            return file + " holds runs " + text + ". They are computed again.";
        }
    }

    /** Why a result of this revision does not hold for an experiment, which is null for any other computation. */
    public static Optional<Objection> outdated(int revision, Setup setup) {
        return Migrations.correctedSince(revision, setup)
                .map(rules -> new Objection("from before a correction, in which " + rules, false));
    }

    /** A run that can begin again. */
    public interface Repeatable {
        /** Computes the first rounds again, and says how they differ from stored ones; empty if they do not. */
        Optional<String> difference(FirstRounds stored);
    }

    private record Refuted(Set<String> pieces, Objection objection) {}

    private record Batch(Set<String> confirmed, List<Refuted> refuted) {}

    private static String newBatch() {
        return UUID.randomUUID().toString().substring(0, 8);
    }

    /** Forgets what it has seen, since the user may change anything before the next call. */
    public void restart() {
        batches.clear();
        batch = newBatch();
    }

    /** A run that has just been computed, as it is stored. */
    public RunResult computed(RunResult run) {
        return run.inBatch(batch);
    }

    /**
     * Empty if a run with these pieces of code can be reused.
     *
     * @param coversLess whether it is stored under a name that covers less than its key
     * @throws CancellationException if the thread is interrupted
     */
    public Optional<Objection> objection(Repeatable run, Set<String> ofCode, boolean coversLess, RunResult stored) {
        Set<String> pieces = new HashSet<>(ofCode);
        if (coversLess) pieces.add(LEFT_OUT);
        if (pieces.isEmpty()) return Optional.empty();
        FirstRounds first = stored.firstOrMeasured();
        if (batch.equals(first.batch())) return Optional.empty();
        Batch known = batches.computeIfAbsent(
                Objects.requireNonNullElse(first.batch(), ""), any -> new Batch(new HashSet<>(), new ArrayList<>()));
        for (Refuted refuted : known.refuted)
            if (pieces.containsAll(refuted.pieces)) return Optional.of(refuted.objection);
        if (known.confirmed.containsAll(pieces)) return Optional.empty();
        Optional<Objection> found = repeat(run, first, stored.experiment());
        if (found.isPresent()) known.refuted.add(new Refuted(pieces, found.get()));
        else if (first.numbers() != null) known.confirmed.addAll(pieces); // all divergence looks alike
        return found;
    }

    /** Computes the first rounds of a stored run again, whose call this is. */
    static Optional<Objection> repeat(Repeatable run, FirstRounds first, String call) {
        try {
            return run.difference(first)
                    .map(difference -> new Objection(
                            "whose code now gives other numbers, such as " + call + ": " + difference, false));
        } catch (RuntimeException | Error failure) {
            if (failure instanceof CancellationException) Thread.currentThread().interrupt();
            if (Thread.currentThread().isInterrupted()) throw new CancellationException("the check was interrupted");
            return Optional.of(new Objection(
                    "whose code now fails here, such as " + call + ": " + Quoted.of(failure.toString()), true));
        }
    }
}
