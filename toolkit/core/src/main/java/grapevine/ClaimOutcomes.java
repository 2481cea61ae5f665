package grapevine;

import static grapevine.core.Records.require;

import grapevine.Contender.Outcome;
import grapevine.core.Quoted;
import grapevine.core.Records;
import grapevine.core.Subject;
import grapevine.internal.notes.UserNotes;
import grapevine.internal.saving.DataIdentity;
import grapevine.internal.saving.FirstRounds;
import grapevine.internal.saving.ReuseCheck;
import grapevine.internal.saving.SavedRuns;
import grapevine.internal.saving.StoredKey;
import grapevine.internal.saving.StoredRun;
import grapevine.internal.verify.ClaimRunCheck;
import grapevine.internal.verify.Verification;
import grapevine.simulation.internal.AlgorithmUsage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The outcomes of a claim's runs. Each is taken from a published or saved file, or computed here or on a cluster. */
final class ClaimOutcomes {
    private final Claim.Parts claim;
    private final ReuseCheck check = new ReuseCheck();
    private final SavedRuns saved;
    private final BiConsumer<Contender, AlgorithmUsage> used;
    private final Map<RunKey, SavedRuns.Whole> known = new HashMap<>();
    private final Map<RunKey, PublishedRuns.Entry> entries = new LinkedHashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    /** One run, with the metric and the unit of its cost. */
    record RunKey(Contender contender, double value, long seed, boolean heldOut, String metric, String unit)
            implements StoredRun {
        @Override
        public StoredKey key() {
            return contender.key(value, seed, heldOut, metric + " " + unit);
        }

        @Override
        public String call() {
            return contender.code(value);
        }

        @Override
        public Optional<String> difference(FirstRounds stored) {
            return job().difference(stored);
        }

        /** Its key among published runs. */
        StoredKey published() {
            return contender.publishedKey(value, seed, heldOut, metric + " " + unit);
        }

        ClaimJob job() {
            return ClaimJob.of(contender, value, seed, heldOut, metric, unit);
        }

        String name() {
            return contender + (heldOut ? ", held out with " + value : "") + ", seed " + seed;
        }
    }

    /** @param used is told what the algorithm of a contender has used in each of its runs */
    ClaimOutcomes(Claim.Parts claim, BiConsumer<Contender, AlgorithmUsage> used) {
        this.used = used;
        this.claim = claim;
        this.saved = new SavedRuns(claim.file(), check);
    }

    RunKey key(Contender contender, double value, long seed, boolean heldOut) {
        return new RunKey(contender, value, seed, heldOut, claim.goal().metric(), claim.unit());
    }

    boolean has(RunKey run) {
        return known.containsKey(run);
    }

    /** The outcome if it needs no computing. */
    Optional<Outcome> find(RunKey run) {
        if (!known.containsKey(run))
            published(run)
                    .or(() -> saved.has(run) ? Optional.of(saved.get(run, () -> null)) : Optional.empty())
                    .ifPresent(result -> keep(run, run.published(), result));
        return Optional.ofNullable(known.get(run)).map(ClaimJob::outcome);
    }

    /** A sentence if the loss of a known run has exploded, or its models are at chance level. */
    Optional<String> warning(RunKey run) {
        return run.job().warning(known.get(run));
    }

    private Optional<SavedRuns.Whole> published(RunKey run) {
        if (claim.published().isEmpty()) return Optional.empty();
        StoredKey key = run.published();
        List<PublishedRuns.Entry> found = claim.published().find(key).toList();
        if (found.isEmpty()) return Optional.empty();
        String data = run.contender.checksum();
        List<PublishedRuns.Entry> same = found.stream()
                .filter(one -> DataIdentity.matches(one.data(), data))
                .toList();
        if (same.isEmpty())
            throw claim.published()
                    .otherData(run.contender.toString(), found.get(0).data(), data);
        for (PublishedRuns.Entry entry : same)
            require(
                    !entry.rows().isEmpty() && entry.measured("value") && entry.measured("cost"),
                    "reuse(path) needs a value and a cost for each run, got none for " + Quoted.of(entry.name()));
        return claim.published()
                .confirmed(
                        same.stream(),
                        entry -> check.objection(run, key, entry.key(), entry.whole(Subject.NONE)),
                        this::note)
                .map(entry -> taken(run, entry));
    }

    private void note(String text) {
        if (notes.add(text)) UserNotes.print(text);
    }

    private SavedRuns.Whole taken(RunKey run, PublishedRuns.Entry entry) {
        claim.published().outdated(entry).ifPresent(this::note);
        SavedRuns.Whole whole = entry.whole(Subject.NONE);
        Verification.current()
                .ifPresent(verification -> verification.offer(
                        entry.key(),
                        new ClaimRunCheck(
                                claim.published().fileName(entry),
                                Quoted.of(run.name()),
                                claim.goal().metric(),
                                ClaimJob.outcome(whole).value(),
                                entry.seconds(),
                                factor -> ClaimJob.outcome(Records.with(run, "value", factor * run.value)
                                                .job()
                                                .run())
                                        .value())));
        return whole;
    }

    private void keep(RunKey run, StoredKey key, SavedRuns.Whole result) {
        Outcome outcome = ClaimJob.outcome(result);
        require(
                !claim.ratios() || !(outcome.value() < 0),
                "ratios() needs a metric >= 0, got " + outcome.value() + " for " + Quoted.of(run.contender.toString()));
        known.put(run, result);
        if (result.usage() != null) used.accept(run.contender, result.usage());
        entries.put(
                run,
                new PublishedRuns.Entry(
                        run.name(),
                        key,
                        run.contender.checksum(),
                        result,
                        result.history().rows()));
    }

    /**
     * Does runs until none are missing.
     *
     * @param missing gives the runs that can be done now; further ones may depend on their outcomes
     * @param done is told each run that was computed
     */
    void complete(Supplier<List<RunKey>> missing, Consumer<RunKey> done) {
        try {
            if (claim.cluster() != null) onCluster(missing, done);
            else
                for (List<RunKey> next = missing.get(); !next.isEmpty(); next = missing.get())
                    for (RunKey run : next) {
                        StoredKey before = run.published();
                        SavedRuns.Whole result = saved.get(run, run.job()::run);
                        keep(run, before.after(run::published), result);
                        saved.write();
                        done.accept(run);
                    }
        } finally {
            saved.write();
        }
    }

    private void onCluster(Supplier<List<RunKey>> missing, Consumer<RunKey> done) {
        List<RunKey> sent = new ArrayList<>();
        claim.cluster()
                .run(
                        () -> {
                            sent.clear();
                            sent.addAll(missing.get());
                            return sent.stream()
                                    .map(run -> run.job().bytes(run.key()))
                                    .toList();
                        },
                        (k, answer) -> {
                            keep(sent.get(k), sent.get(k).published(), saved.get(sent.get(k), () -> Job.read(answer)));
                            done.accept(sent.get(k));
                        });
        ClaimJob.requireNoInterrupt();
        int waiting = missing.get().size();
        if (waiting > 0)
            throw new IllegalStateException("the claim has " + entries.size() + " runs, and waits for " + waiting
                    + " more on the cluster; run it again when they are done");
    }

    /** All runs so far, as they are published. Their order does not depend on which were reused. */
    List<PublishedRuns.Entry> entries() {
        return entries.values().stream()
                .sorted(Comparator.comparing(PublishedRuns.Entry::name))
                .toList();
    }
}
