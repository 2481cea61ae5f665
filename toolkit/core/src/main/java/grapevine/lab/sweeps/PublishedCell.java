package grapevine.lab.sweeps;

import grapevine.core.History;
import grapevine.data.DataFolder;
import grapevine.data.io.PublishedFiles;
import grapevine.lab.report.Goal;
import grapevine.lab.setup.ExperimentMetrics;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Learning;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.DataIdentity;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.RunResult;
import grapevine.lab.trials.Job;
import grapevine.lab.trials.RunStore;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the runs of a sweep's cell among the published ones, as far as possible without loading its data. */
final class PublishedCell {
    private final SweepPlan plan;
    private final RunStore store;
    private final String name;
    private final Setup setup;
    private final boolean ownCode;
    String data; // their DataIdentity, from the data or from a published run
    int reused; // published runs

    private String publishedCopy; // of the data of its published runs; null without any

    private String otherData; // those of a published run of its own code, if they differ from the data here

    private boolean dataMissing; // so that its published runs of own code are not checked

    PublishedCell(SweepPlan plan, RunStore store, String name, Setup setup, boolean ownCode) {
        this.plan = plan;
        this.store = store;
        this.name = name;
        this.setup = setup;
        this.ownCode = ownCode;
    }

    Optional<RunResult> take(Job job) {
        PublishedRuns file = store.published;
        if (file.isEmpty()) return Optional.empty();

        Stream<PublishedRuns.Entry> found = file.find(job.publishedKey(), job.tunes())
                .filter(entry -> data == null || DataIdentity.matches(entry.data(), data))
                .filter(entry -> Stream.concat(
                                Stream.ofNullable(plan.described().goal()).map(Goal::metric),
                                job.tunes() ? Stream.empty() : plan.kept().stream())
                        .allMatch(metric -> implies(entry, job, metric)));
        return file.take(
                        found,
                        entry -> objection(job, entry),
                        store::note,
                        entry -> new PublishedRunCheck(file.fileName(entry), job, entry, setup.learning()))
                .map(entry -> {
                    if (data == null) data = entry.data();
                    publishedCopy = entry.copy();
                    reused++;
                    return entry.whole(job.setup().subject());
                });
    }

    /** Published runs need no download, so without their data the runs of a user's code are taken by their key alone. */
    private Optional<ReuseCheck.Objection> objection(Job job, PublishedRuns.Entry entry) {
        if (!ownCode) return store.objection(job, entry);
        if (dataMissing) return Optional.empty();
        if (data == null)
            try {
                data = DataFolder.readOnly(() -> DataIdentity.of(setup));
            } catch (IllegalArgumentException | UncheckedIOException missing) {
                dataMissing = true;
                store.note("The runs of your own code in " + store.published.fileName(entry)
                        + " are not checked, since their data are not here.");
                return Optional.empty();
            }
        if (!DataIdentity.matches(entry.data(), data)) {
            otherData = entry.data();
            return Optional.of(new ReuseCheck.Objection("on other data", false));
        }
        return store.objection(job, entry);
    }

    private static boolean implies(PublishedRuns.Entry entry, Job job, String metric) {
        return entry.measured(metric)
                || new ExperimentMetrics(job.setup())
                        .with(new History(entry.rows()), metric)
                        .metrics()
                        .contains(metric);
    }

    /** The copy of a shipped data set from which its runs come. */
    String copy() {
        if (publishedCopy != null) return publishedCopy;
        return setup.learning() instanceof FromData from ? PublishedFiles.copy(from.data()) : "";
    }

    /** All that the checksum of the data comes from. */
    static Object source(Setup setup) {
        Learning learning = setup.learning();
        return learning instanceof FromData from
                ? List.of(from.read(), from.encoder(), from.partition().checksum(), setup.hasSecretNoise())
                : learning;
    }

    /** Rejects data that differ from those of a published run of its own code. */
    void requireDataOfOwnCode() {
        if (otherData != null) throw store.published.otherData(name, otherData, data);
    }

    /** Loads its data, and rejects them if they differ from those of these cells' published runs. */
    void load(List<PublishedCell> published) {
        String here = DataIdentity.of(setup);
        for (PublishedCell other : published)
            if (!DataIdentity.matches(other.data, here) && source(other.setup).equals(source(setup)))
                throw store.published.otherData(other.name, other.data, here);
        data = here;
    }
}
