package grapevine.peers.internal.run;

import static grapevine.base.Records.require;

import grapevine.core.GradientPrivacy;
import grapevine.data.io.FileLocks;
import grapevine.peers.internal.wire.PeerStopped;
import grapevine.privacy.accounting.RenyiAccountant;
import grapevine.simulation.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * The epsilon of a real peer, over all plans that its key has run on its own data. The ledger is written before anything
 * that depends on a gradient leaves the process, so no crash lowers it.
 */
public final class SiteLedger {
    private final PeerFiles files;
    private final GradientPrivacy privacy;
    private final RenyiAccountant accountant;
    private final PlanLedger caveats; // of this process, which count once it has trained
    private final List<Path> uncounted;
    private PlanLedger own, written, others;
    private double limit = Double.POSITIVE_INFINITY;

    /**
     * Reads the ledgers, and writes nothing.
     *
     * @param privacy null if the plan has none
     * @param notCovered by epsilon, with the data of this process
     */
    SiteLedger(PeerFiles files, GradientPrivacy privacy, List<String> notCovered) throws IOException {
        this.files = files;
        this.privacy = privacy;
        accountant = privacy == null ? null : new RenyiAccountant(privacy.delta());
        caveats = PlanLedger.uncovered(
                privacy != null || files.sameKey() == null
                        ? notCovered
                        : List.of(
                                "Epsilon does not cover what this key has sent without DpSgd, as "
                                        + files.ledger().getFileName()
                                        + " records; if those were other people's data, delete that file and the plan's checkpoint."));
        uncounted = files.uncountedPlans();
        own = written = PlanLedger.read(files.ledger());
        readOthers();
    }

    /** The option that makes a plan's gradients private. */
    public static Optional<GradientPrivacy> privacyOf(Plan plan) {
        return plan.training().trainWith().stream()
                .filter(GradientPrivacy.class::isInstance)
                .map(GradientPrivacy.class::cast)
                .findFirst();
    }

    private void readOthers() throws IOException {
        PlanLedger sum = PlanLedger.NOTHING;
        if (privacy != null) {
            for (Path file : files.otherLedgers()) sum = sum.plus(PlanLedger.read(file));
        }
        others = sum;
    }

    /** Takes over the copy in a checkpoint, in case the ledger was lost. */
    void restore(PlanLedger copy) {
        own = own.atLeast(copy);
    }

    /**
     * Takes over what release 0.4.0 has counted without a sampling rate. Where no checkpoint shows the rate, it is 1, which
     * costs the most.
     *
     * @param inCheckpoint the gradients in a checkpoint of that release, or 0
     */
    void importCount(long inCheckpoint, OptionalDouble rate) throws IOException {
        long more = Math.max(inCheckpoint, PlanLedger.readCount(files.earlierCount())) - own.imported();
        if (privacy == null || more <= 0) return;
        String priced = "Release 0.4.0 counted " + more + " gradients without their sampling rate, so epsilon takes "
                + (rate.isPresent()
                        ? "that of the checkpoint's data, and is too small if some came from a smaller file."
                        : "the rate 1, and is probably too large.");
        String unit =
                " For these gradients, it treats the number of rows as public, and holds for a row of the file only if --test was given.";
        own = own.plus(PlanLedger.of(privacy.noiseMultiplier(), rate.orElse(1), more)
                        .asImported())
                .plus(PlanLedger.uncovered(List.of(files.sameKey() == null ? priced : priced + unit)));
    }

    /** From now on, refuses gradients that would take epsilon above this. */
    public void limit(double epsilon) {
        if (epsilon == Double.POSITIVE_INFINITY) return;
        require(
                privacy != null,
                "epsilonLimit(epsilon) needs a plan with DpSgd, got one whose messages get no noise; ask its author to add trainWith(new DpSgd(...))");
        if (!uncounted.isEmpty())
            throw new IllegalArgumentException(
                    "epsilonLimit(epsilon) needs to know all that was spent, got " + withoutLedger(uncounted.get(0)));
        limit = epsilon;
    }

    private static String withoutLedger(Path file) {
        return "another plan in " + file.getFileName()
                + ", which has no ledger; start that plan once more to count it, or move its files away if it had other data";
    }

    /** Whether so many more gradients stay within the limit. */
    boolean allows(double rate, long gradients) {
        return limit == Double.POSITIVE_INFINITY || epsilonAfter(rate, gradients) <= limit;
    }

    /**
     * Counts a gradient before it is taken. Under a limit, it goes into the file at once, where other plans see it.
     *
     * @throws PeerStopped if it would exceed the limit
     */
    void charge(double rate) {
        if (limit == Double.POSITIVE_INFINITY) own = withGradient(rate);
        else
            withFiles(() -> FileLocks.hold(files.keyLock(), "counts the privacy that this key has spent", () -> {
                readOthers();
                if (!allows(rate, 1)) throw new PeerStopped(PeerStopped.Reason.EPSILON_LIMIT, List.of());
                keep(withGradient(rate));
            }));
    }

    private PlanLedger withGradient(double rate) {
        return own.plus(PlanLedger.of(privacy.noiseMultiplier(), rate, 1)).plus(caveats);
    }

    /** Makes sure that the file covers a message that is about to be sent. */
    void beforeMessage() {
        own = own.plus(caveats);
        write();
        // A plan with a higher limit, or with none, may have gone past this one.
        if (!allows(1, 0)) throw new PeerStopped(PeerStopped.Reason.EPSILON_LIMIT, List.of());
    }

    /** Records that rounds without noise were done, which release 0.4.0 did not. */
    void restoreUnprotected() {
        if (privacy == null) own = own.plus(caveats);
    }

    /** Writes what is new, and looks at plans that run at the same time. */
    public void write() {
        withFiles(() -> {
            keep(own);
            readOthers();
        });
    }

    private void keep(PlanLedger spent) throws IOException {
        if (!spent.equals(written)) spent.write(files.ledger());
        own = written = spent;
    }

    private void withFiles(FileLocks.Work action) {
        try {
            action.run();
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) throw new CancellationException();
            throw new UncheckedIOException(
                    "a peer needs to write " + files.ledger() + " and to read the ledgers beside it, got " + e, e);
        }
    }

    /** What this plan has spent. */
    PlanLedger own() {
        return own;
    }

    /** The plan's promise; without one, there is no epsilon. */
    public Optional<GradientPrivacy> privacy() {
        return Optional.ofNullable(privacy);
    }

    /** So far. */
    public double epsilon() {
        return epsilonAfter(1, 0);
    }

    /** Of the other plans alone. */
    public double epsilonOfOtherPlans() {
        return accountant.epsilon(others.mechanisms());
    }

    double epsilonAfter(double rate, long gradients) {
        return accountant.epsilon(own.plus(others)
                .plus(PlanLedger.of(privacy.noiseMultiplier(), rate, gradients))
                .mechanisms());
    }

    /** Sentences on what epsilon does not cover, now or from earlier runs. */
    public List<String> notCovered() {
        if (privacy == null) return List.of();
        return Stream.concat(
                        caveats.plus(own).plus(others).notCovered().stream(),
                        uncounted.stream().map(file -> "Epsilon does not cover " + withoutLedger(file) + "."))
                .toList();
    }
}
