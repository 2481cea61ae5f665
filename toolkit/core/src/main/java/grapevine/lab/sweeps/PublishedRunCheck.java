package grapevine.lab.sweeps;

import ai.djl.ndarray.NDManager;
import grapevine.base.Quoted;
import grapevine.core.Measurement;
import grapevine.core.RandomStreams;
import grapevine.core.Schedule;
import grapevine.core.Task;
import grapevine.core.evaluation.DerivedMetrics;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import grapevine.data.DataFolder;
import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.Source;
import grapevine.data.io.PublishedFiles;
import grapevine.lab.report.Tolerance;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Learning;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.TaskStarts;
import grapevine.lab.store.DataIdentity;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.RunResult;
import grapevine.lab.trials.Job;
import grapevine.lab.verify.NudgedFeatures;
import grapevine.lab.verify.Recomputation;
import grapevine.lab.verify.Recomputation.Pair;
import grapevine.lab.verify.SavedResult;
import grapevine.lab.verify.SavedResult.Unverifiable;
import grapevine.simulation.Training;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/**
 * Recomputes a published run of a sweep: a short one whole, and a long one up to its first measurement after training
 * has begun.
 *
 * @param group the name of its file
 * @param data those of the sweep, of which a run for tuning trains on a part
 */
record PublishedRunCheck(String group, Job job, PublishedRuns.Entry entry, Learning data) implements SavedResult {
    private static final int LAST_PLACES = 8; // of one nudge

    @Override
    public String name() {
        return Quoted.of(job.name());
    }

    @Override
    public double seconds(double whole) {
        return isWhole(whole)
                ? entry.seconds()
                : entry.seconds() * firstTrained().round() / last().round();
    }

    private boolean isWhole(double whole) {
        return entry.seconds() <= whole
                || entry.rows().isEmpty()
                || firstTrained().round() == last().round();
    }

    private Measurement firstTrained() {
        return entry.rows().stream().filter(row -> row.round() > 0).findFirst().orElse(last());
    }

    private Measurement last() {
        return entry.rows().get(entry.rows().size() - 1);
    }

    private record NudgedSource(Source source, int seed) implements Derived {
        @Override
        public Dataset change(Dataset all) {
            return NudgedFeatures.of(all, seed);
        }
    }

    /** A schedule with its last digits changed. */
    private record Nudged(Schedule schedule, double times) implements Schedule {
        @Override
        public double factor(int round) {
            return times * schedule.factor(round);
        }

        @Override
        public double share(int round) {
            return schedule.share(round);
        }

        @Override
        public int[][] order(Task task, NDManager manager, RandomStreams streams) {
            return schedule.order(task, manager, streams);
        }
    }

    @Override
    public Recomputation recompute(double whole, int nudge) {
        if (RunIdentity.hasOwnCode(setup()) && !entry.isOf(job.publishedKey()))
            throw new Unverifiable("a later cell changed their code, or a variable that it reads");
        int rounds = isWhole(whole) ? job.rounds() : firstTrained().round();
        String extent = rounds == job.rounds() ? "whole" : "to round " + rounds + " of " + job.rounds();
        List<Measurement> now = rows(nudged(nudge), rounds);
        if (now.isEmpty() || entry.rows().isEmpty()) {
            int before = entry.rows().isEmpty() ? 1 : 0, here = now.isEmpty() ? 1 : 0;
            return new Recomputation(extent, List.of(Pair.within("diverged", -1, before, here, 0)));
        }
        List<Pair> numbers = new ArrayList<>();
        for (Measurement saved : entry.rows()) if (saved.round() <= rounds) numbers.addAll(compare(saved, now));
        double seconds = now.get(now.size() - 1).seconds() * job.rounds() / rounds;
        return new Recomputation(extent, numbers, rounds == job.rounds() ? Double.NaN : seconds);
    }

    @Override
    public Optional<String> causeOfDifference() {
        String here = DataIdentity.of(job.setup().with(Setup::learning).to(data));
        return DataIdentity.matches(entry.data(), here)
                ? Optional.empty()
                : Optional.of("it was saved with other data, of the checksum " + Quoted.of(entry.data())
                        + " instead of " + here);
    }

    @Override
    public Object dataKey() {
        return data instanceof FromData from ? List.of(entry.data(), entry.copy(), from.data(), from.model()) : group;
    }

    @Override
    public Optional<String> otherCopy() {
        if (!(data instanceof FromData from) || isSavedCopy(from.data()) || isSavedData()) return Optional.empty();
        if (isSavedCopy(from.data())) return Optional.empty(); // loading has downloaded it
        if (!entry.copy().isEmpty()) return Optional.of(SAVED_WITH_OTHER_COPY);
        return Optional.of("they need a data set as it was published, but "
                + String.join("; ", PublishedFiles.deviations(from.data())) + "; without that folder in "
                + DataFolder.path() + ", --download fetches it");
    }

    private boolean isSavedCopy(Source source) {
        return PublishedFiles.copy(source).equals(entry.copy());
    }

    /** Another copy may give the same examples. */
    private boolean isSavedData() {
        try {
            return causeOfDifference().isEmpty();
        } catch (IllegalArgumentException tooFewOrDamaged) {
            return false;
        }
    }

    private Setup nudged(int steps) {
        Setup setup = setup().unsaved();
        if (steps == 0) return setup;
        if (setup.learning() instanceof FromData from && from.hasPretrainedFeatures())
            setup = setup.with(FromData::data).to(new NudgedSource(from.data(), steps));

        double step = LAST_PLACES * (TaskStarts.inFloat64(setup()) ? Math.ulp(1d) : Math.ulp(1f));
        return setup.with(Training::schedule).to(new Nudged(setup().training().schedule(), 1 + steps * step));
    }

    private Setup setup() {
        return job.setup();
    }

    /** None if the run diverges. */
    private List<Measurement> rows(Setup setup, int rounds) {
        RunResult run = new Job(job.name(), setup, job.data(), rounds, job.budget()).run();
        if (run == null) throw new CancellationException("verify ran out of time");
        return run.history() == null ? List.of() : run.history().rows();
    }

    /** A measurement with the statistics that a saved one has, on the test sample and on the whole test set. */
    private static Measurement inTheFormOf(Measurement saved, Measurement now) {
        String[] derived = saved.values().keySet().stream()
                .filter(metric -> !now.values().containsKey(metric))
                .toArray(String[]::new);
        Measurement sample = now, full = TestSample.finalScores(now);
        for (String metric : derived) {
            sample = DerivedMetrics.with(sample, metric, true);
            full = DerivedMetrics.with(full, metric, true);
        }
        return TestSample.usedIn(saved) ? TestSample.withFinal(sample, full, derived) : full;
    }

    /** The numbers of a saved measurement, with the main metric first. */
    private List<Pair> compare(Measurement saved, List<Measurement> rows) {
        Measurement now = rows.stream()
                .filter(row -> row.round() == saved.round())
                .findFirst()
                .orElse(rows.get(rows.size() - 1));
        if (now.round() != saved.round())
            return List.of(Pair.within("round of a measurement:", -1, saved.round(), now.round(), 0));
        now = inTheFormOf(saved, now);
        Tolerance tolerance = TaskStarts.tolerance(setup(), saved.round());
        if (saved.round() < last().round()) tolerance = tolerance.forDigits(PublishedRuns.CURVE.getPrecision());
        String main = MetricTable.mainMetric(saved.values().keySet());
        List<Pair> numbers = new ArrayList<>();
        for (String metric : saved.values().keySet().stream()
                .filter(name -> TargetCost.of(name).isEmpty()) // no single measurement has it
                .sorted(Comparator.comparing(name -> !name.equals(main)))
                .toList()) {
            double before = saved.mean(metric), here = now.values().containsKey(metric) ? now.mean(metric) : Double.NaN;
            boolean agree = Double.compare(before, here) == 0 || tolerance.covers(metric, before, here);
            numbers.add(new Pair(metric, now.round(), before, here, agree));
        }
        numbers.add(Pair.within("messages", now.round(), (double) saved.messages(), (double) now.messages(), 0));
        numbers.add(Pair.within("bytes", now.round(), (double) saved.bytes(), (double) now.bytes(), 0));
        numbers.add(Pair.within("time", now.round(), saved.time(), now.time(), tolerance.relative() * saved.time()));
        return Collections.unmodifiableList(numbers);
    }
}
