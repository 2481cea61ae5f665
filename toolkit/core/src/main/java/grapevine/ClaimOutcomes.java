package grapevine;

import static grapevine.core.Records.require;

import grapevine.Contender.Outcome;
import grapevine.core.Quoted;
import grapevine.core.Subject;
import grapevine.internal.notes.UserNotes;
import grapevine.internal.saving.SavedRuns;
import grapevine.internal.verify.ClaimRunCheck;
import grapevine.internal.verify.Verification;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The outcomes of a claim's runs. Each is taken from a published or saved file, or computed here or on a cluster. */
final class ClaimOutcomes {
    private final Claim.Parts claim;
    private final SavedRuns saved;
    private final Map<RunKey, SavedRuns.Whole> known = new HashMap<>();
    private final Map<RunKey, PublishedRuns.Entry> entries = new LinkedHashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    /** One run; {@code measured} names its metric and the unit of its cost. */
    record RunKey(Contender contender, double value, long seed, boolean heldOut, String measured)
            implements SavedRuns.Key {
        @Override
        public String key() {
            return contender.key(value, seed, heldOut, measured);
        }

        @Override
        public String call() {
            return contender.code(value);
        }

        /** Its key among published runs; null if nothing identifies it. */
        String published() {
            return contender.publishedKey(value, seed, heldOut, measured);
        }

        String name() {
            return contender + (heldOut ? ", held out with " + value : "") + ", seed " + seed;
        }
    }

    ClaimOutcomes(Claim.Parts claim) {
        this.claim = claim;
        this.saved = new SavedRuns(claim.file());
    }

    RunKey key(Contender contender, double value, long seed, boolean heldOut) {
        return new RunKey(contender, value, seed, heldOut, claim.goal().metric() + " " + claim.unit());
    }

    boolean has(RunKey run) {
        return known.containsKey(run);
    }

    /** The outcome if it needs no computing. */
    Optional<Outcome> find(RunKey run) {
        if (!known.containsKey(run))
            published(run)
                    .or(() -> saved.has(run) ? Optional.of(saved.get(run, () -> null)) : Optional.empty())
                    .ifPresent(result -> keep(run, result));
        return Optional.ofNullable(known.get(run)).map(ClaimJob::outcome);
    }

    /** A sentence if the loss of a known run has exploded, or its models are at chance level. */
    Optional<String> warning(RunKey run) {
        return job(run).warning(known.get(run));
    }

    private Optional<SavedRuns.Whole> published(RunKey run) {
        List<PublishedRuns.Entry> found = claim.published().find(run::published).toList();
        if (found.isEmpty()) return Optional.empty();
        String data = run.contender.checksum();
        PublishedRuns.Entry entry = found.stream()
                .filter(one -> one.data().equals(data))
                .findFirst()
                .orElseThrow(() -> claim.published()
                        .otherData(run.contender.toString(), found.get(0).data(), data));
        require(
                !entry.rows().isEmpty() && entry.measured("value") && entry.measured("cost"),
                "reuse(path) needs a value and a cost for each run, got none for " + Quoted.of(entry.name()));
        claim.published().outdated(entry).filter(notes::add).ifPresent(UserNotes::print);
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
                                factor -> ClaimJob.outcome(job(new RunKey(
                                                        run.contender,
                                                        factor * run.value,
                                                        run.seed,
                                                        run.heldOut,
                                                        run.measured))
                                                .run())
                                        .value())));
        return Optional.of(whole);
    }

    private void keep(RunKey run, SavedRuns.Whole result) {
        Outcome outcome = ClaimJob.outcome(result);
        require(
                !claim.ratios() || !(outcome.value() < 0),
                "ratios() needs a metric >= 0, got " + outcome.value() + " for " + Quoted.of(run.contender.toString()));
        known.put(run, result);
        entries.put(
                run,
                new PublishedRuns.Entry(
                        run.name(),
                        run.published(),
                        run.contender.checksum(),
                        result.revision(),
                        result.seconds(),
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
                        keep(run, saved.get(run, job(run)::run));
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
                            return sent.stream().map(run -> job(run).bytes()).toList();
                        },
                        (k, answer) -> {
                            keep(sent.get(k), saved.get(sent.get(k), () -> Job.read(answer)));
                            done.accept(sent.get(k));
                        });
        ClaimJob.requireNoInterrupt();
        int waiting = missing.get().size();
        if (waiting > 0)
            throw new IllegalStateException("the claim has " + entries.size() + " runs, and waits for " + waiting
                    + " more on the cluster; run it again when they are done");
    }

    private ClaimJob job(RunKey run) {
        return ClaimJob.of(
                run.contender, run.value, run.seed, run.heldOut, claim.goal().metric(), claim.unit());
    }

    /** All runs so far, as they are published. */
    List<PublishedRuns.Entry> entries() {
        return List.copyOf(entries.values());
    }
}
