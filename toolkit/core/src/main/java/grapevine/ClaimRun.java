package grapevine;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.core.Subject;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.store.DataIdentity;
import grapevine.lab.store.FirstRounds;
import grapevine.lab.store.JobContents;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.RunQueue;
import grapevine.lab.store.SavedRuns;
import grapevine.lab.verify.ClaimRunCheck;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** One run of a claim's contender, with the metric and the unit of its cost. */
record ClaimRun(Contender contender, double value, long seed, boolean heldOut, String metric, String unit)
        implements RunQueue.Item {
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

    @Override
    public Object identity() {
        return this;
    }

    @Override
    public JobContents contents() {
        return job().contents(key());
    }

    /** Its result among published runs; rejects those on other data. */
    Optional<SavedRuns.Whole> publishedIn(PublishedRuns file, ReuseCheck check, Consumer<String> notes) {
        if (file.isEmpty()) return Optional.empty();
        StoredKey key = published();
        List<PublishedRuns.Entry> found = file.find(key).toList();
        if (found.isEmpty()) return Optional.empty();
        String data = contender.checksum();
        List<PublishedRuns.Entry> same = found.stream()
                .filter(one -> DataIdentity.matches(one.data(), data))
                .toList();
        if (same.isEmpty())
            throw file.otherData(contender.toString(), found.get(0).data(), data);
        for (PublishedRuns.Entry entry : same)
            require(
                    !entry.rows().isEmpty() && entry.measured("value") && entry.measured("cost"),
                    "reuse(path) needs a value and a cost for each run, got none for " + Quoted.of(entry.name()));
        return file.take(
                        same.stream(),
                        entry -> file.objection(check, this, key, entry),
                        notes,
                        entry -> new ClaimRunCheck(
                                file.fileName(entry),
                                Quoted.of(name()),
                                metric,
                                ClaimJob.outcome(entry.whole(Subject.NONE)).value(),
                                entry.seconds(),
                                factor -> ClaimJob.outcome(Records.with(this, "value", factor * value)
                                                .job()
                                                .run())
                                        .value()))
                .map(entry -> entry.whole(Subject.NONE));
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
