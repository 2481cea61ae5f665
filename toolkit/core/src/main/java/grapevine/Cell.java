package grapevine;

import grapevine.core.ConfidenceInterval;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.NotFinite;
import grapevine.core.Records;
import grapevine.core.Subject;
import grapevine.core.internal.MetricTable;
import grapevine.core.internal.NumberText;
import grapevine.core.internal.SeedCount;
import grapevine.core.internal.evaluation.TestSample;
import grapevine.data.DataFolder;
import grapevine.internal.RateSearch;
import grapevine.internal.report.Checklist;
import grapevine.internal.report.FailedTraining;
import grapevine.internal.report.FinalNumbers;
import grapevine.internal.report.Goal;
import grapevine.internal.report.LatexTable;
import grapevine.internal.saving.DataIdentity;
import grapevine.internal.saving.OwnCode;
import grapevine.internal.saving.ReuseCheck;
import grapevine.internal.saving.RunIdentity;
import grapevine.internal.saving.SavedRuns;
import grapevine.internal.saving.StoredKey;
import grapevine.internal.saving.SweepParts;
import grapevine.internal.settings.DataFiles;
import grapevine.internal.settings.FromData;
import grapevine.internal.settings.Learning;
import grapevine.internal.settings.Setup;
import grapevine.internal.verify.Verification;
import grapevine.internal.warnings.OptionWarnings;
import grapevine.internal.warnings.WarningLog;
import grapevine.simulation.internal.AlgorithmUsage;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;

/** One cell of a {@link Sweep}: an experiment with its learning rate tuned, run once per seed. */
final class Cell implements LatexTable.Entry {
    static final DoubleFunction<String> THREE_DECIMALS = number -> String.format(Locale.ROOT, "%.3f", number);

    private static final String FAILED = "failed", DIVERGED = "diverged";

    private final Sweep sweep;
    private final Experiment experiment;
    private final String name;
    private final int rounds;
    private final double given;
    private final long budget;
    private final boolean ownCode;
    private final Map<String, String> code; // the hashes of own records when the sweep began
    private final ReuseCheck reuse;
    private String data; // their DataIdentity, from the data or from a published run
    private final Map<String, Finished> finished = new LinkedHashMap<>(); // by the name of the job
    final Set<String> notes = new LinkedHashSet<>(); // about published runs
    int reused; // published runs
    final Map<Double, Double> tuning = new LinkedHashMap<>(); // the score of each learning rate that was tried
    final Map<Long, History> runs; // by seed, in the order of the sweep; they end with the final scores
    final Map<Long, History> curves; // the same as they were measured, perhaps on a sample of the test set
    final Map<Long, String> failures = new LinkedHashMap<>(); // what diverged or failed, by seed
    final Map<String, SavedRuns.Whole> arrived =
            new HashMap<>(); // from other machines, by the name of the job, until its turn comes
    double seconds; // taken by all its runs, including measurements
    private Goal goal; // of its tuning; null until a rate has a score
    private String outcome = "";
    private String otherData; // those of a published run of its own code, if they differ from the data here
    private boolean warned;
    private WarningLog optionWarnings; // null: nobody is told
    private final Set<AlgorithmUsage> examined = new HashSet<>(); // for those
    private boolean earlierRule; // of RateSearch, if its picture or a run for tuning was stored under that rule

    /**
     * A run whose turn has come.
     *
     * @param measured receives its measurements
     * @param failed receives the message of an error
     */
    record Ready(Job job, Consumer<History> measured, Consumer<String> failed) {}

    /**
     * A run that ended or diverged.
     *
     * @param key among published runs
     */
    private record Finished(Job job, SavedRuns.Whole whole, Supplier<StoredKey> key) {}

    /** Takes its published runs, and rejects learning rates that do not fit. It loads data only to check the runs of a user's code. */
    Cell(Sweep sweep, String setting, String algorithm, int rounds, ReuseCheck reuse) {
        this.sweep = sweep;
        this.reuse = reuse;
        this.experiment = sweep.experiment(setting, algorithm);
        this.name = SweepParts.cellName(setting, algorithm);
        this.rounds = rounds;
        this.ownCode = RunIdentity.hasOwnCode(experiment.setup());
        this.code = OwnCode.hashes(experiment.setup());
        List<Long> seeds = Arrays.stream(sweep.parts.seeds()).boxed().toList();
        this.runs = new TreeMap<>(Comparator.comparing(seeds::indexOf));
        this.curves = new TreeMap<>(Comparator.comparing(seeds::indexOf));
        this.given =
                sweep.parts.rates().length == 1 ? sweep.parts.rates()[0] : sweep.tunedElsewhere(setting, algorithm);
        this.budget = sweep.parts.budgets().getOrDefault(setting, Job.UNLIMITED);
        this.earlierRule = sweep.parts.tunedByEarlierRule().contains(name);
        for (double rate : sweep.parts.rates()) experiment.learningRate(rate);
        fill(job -> null);
    }

    /**
     * If runs are left to compute, or the data are the user's files and are there, rejects weights and models that do not fit, and data that differ from those of the
     * published runs.
     *
     * @param published the cells that have published runs
     */
    void check(List<Cell> published) {
        if (otherData != null) throw sweep.parts.published().otherData(name, otherData, data);
        boolean ownFiles = experiment.setup().learning() instanceof FromData own && DataFiles.present(own.data());
        if (reused > 0 && ready().isEmpty() && !ownFiles) return;
        if (experiment.setup().learning() instanceof FromData from)
            Records.require(from.data().load() != null, name + " needs a source that loads a data set, got null");
        experiment.setup().check();
        String here = DataIdentity.of(experiment.setup().learning());
        for (Cell other : published)
            if (!DataIdentity.matches(other.data, here) && other.source().equals(source()))
                throw sweep.parts.published().otherData(other.name, other.data, here);
        data = here;
    }

    /** Warns of its options, now and when runs have ended; not if all its runs are published ones, which need no data. */
    void warnTo(WarningLog log) {
        if (reused > 0 && ready().isEmpty()) return;
        optionWarnings = log;
        log.print(OptionWarnings.find(experiment.setup()));
    }

    /** The settings of its first seed; none if all its runs are published ones. */
    Stream<Setup> firstSetup() {
        return ready().isEmpty()
                ? Stream.empty()
                : Stream.of(experiment.seed(sweep.parts.seeds()[0]).setup());
    }

    /** All that the checksum of the data comes from. */
    private Object source() {
        Learning learning = experiment.setup().learning();
        return learning instanceof FromData from
                ? List.of(from.data(), from.encoder(), from.partition().checksum())
                : learning;
    }

    /**
     * Its runs for a file: of those that tried a learning rate only the score and the main metric.
     *
     * @param curves whether the others keep all their measurements, or only the last
     */
    Stream<PublishedRuns.Entry> entries(boolean curves) {
        return finished.values().stream().map(run -> {
            History history = run.whole().history();
            Measurement last = history == null ? null : TestSample.finalScores(history.last());
            List<Measurement> rows = history == null ? List.of() : curves ? history.rows() : List.of(last);
            if (history != null && !this.curves.containsValue(history)) {
                Map<String, double[]> scores = new LinkedHashMap<>(last.values());
                scores.keySet()
                        .retainAll(List.of(sweep.goal(history).metric(), MetricTable.mainMetric(history.metrics())));
                rows = List.of(Records.with(last, "values", scores));
            }
            return new PublishedRuns.Entry(run.job().name(), run.key().get(), data, run.whole(), rows);
        });
    }

    /**
     * Takes the missing runs from a source, in order, until all are there or the source returns null, and returns whether
     * all are there. Other runs continue if one fails.
     */
    boolean fill(Function<Job, SavedRuns.Whole> source) {
        for (List<Ready> ready = ready(); !ready.isEmpty(); ready = ready())
            for (Ready run : ready) if (!take(run, source)) return false;
        return true;
    }

    /** The runs that need no others first: those of the grid, then one beyond its end, then one for each seed. */
    List<Ready> ready() {
        List<Ready> ready = new ArrayList<>();
        boolean none = !grid().isEmpty() && Double.isNaN(rate());
        boolean broken = none && outcome.equals(FAILED); // a lower rate cures divergence, but no error
        for (double rate : search().next()) if (!broken || grid().contains(rate)) ready.add(tune(rate));
        if (!ready.isEmpty()) return ready;
        if (none && outcome.isEmpty()) outcome = DIVERGED;
        for (long seed : sweep.parts.seeds())
            if (none) failures.put(seed, "all learning rates of the grid diverged or failed");
            else if (!runs.containsKey(seed) && !failures.containsKey(seed)) ready.add(report(seed));
        return ready;
    }

    /** The runs that are left, if the grid's middle is best. Afterwards, its rate counts as tuned; only for estimates. */
    List<Job> assumeTuned() {
        List<Job> left = new ArrayList<>();
        if (!search().next().isEmpty()) {
            search().next().forEach(rate -> left.add(tune(rate).job()));
            tuning.clear();
            grid().forEach(rate -> tuning.put(rate, rate.equals(grid().get(grid().size() / 2)) ? 1.0 : 0.0));
            if (!search().next().isEmpty()) tuning.put(search().next().get(0), 0.0); // a grid of two has no middle
        }
        ready().forEach(run -> left.add(run.job()));
        return left;
    }

    /** Prepares failed runs to be tried again. The learning rate stays if some runs already used it. */
    void forgetFailures() {
        if (!outcome.equals(FAILED)) return;
        if (runs.isEmpty()) tuning.values().removeIf(score -> score == Double.NEGATIVE_INFINITY);
        failures.clear();
        outcome = "";
    }

    /** The learning rates to choose from; none if there is nothing to choose. */
    private List<Double> grid() {
        double[] rates = sweep.parts.rates();
        return rates.length > 1 ? Arrays.stream(rates).boxed().toList() : List.of();
    }

    private RateSearch search() {
        return new RateSearch(grid(), tuning, earlierRule);
    }

    /** Whether only the earlier rule of {@link RateSearch} is sure to repeat its search: some rates scored the same. */
    boolean needsEarlierRule() {
        return earlierRule && Set.copyOf(tuning.values()).size() < tuning.size();
    }

    private Ready tune(double rate) {
        Experiment tried = Experiment.of(experiment.setup().validated())
                .learningRate(rate)
                .seed(sweep.parts.tuningSeed())
                .evaluateEvery(Math.max(1, rounds));
        return new Ready(
                new Job(name + ", rate " + rate, tried, data, rounds, budget),
                history -> tuning.put(rate, score(TestSample.finalScores(history))),
                failure -> tuning.put(rate, Double.NEGATIVE_INFINITY));
    }

    private Ready report(long seed) {
        return new Ready(
                new Job(name + ", seed " + seed, rated().seed(seed), data, rounds, budget),
                history -> {
                    curves.put(seed, history);
                    runs.put(seed, TestSample.finalScores(history));
                },
                failure -> failures.put(seed, failure));
    }

    /**
     * A sentence if the loss of a reported run has exploded, its models are at chance level or its bytes are unspent,
     * for the first such seed; only once. A cell of published runs alone is left out, since its data may be missing.
     */
    Optional<String> warning() {
        if (warned || runs.isEmpty() || finished.size() == reused) return Optional.empty();
        Map<Long, String> found = new LinkedHashMap<>();
        runs.forEach((seed, history) -> experiment
                .setup()
                .failedTraining(seed)
                .warning(history)
                .or(() -> history.last().round() < rounds
                        ? Optional.empty()
                        : Job.unspent(history.last().bytes(), budget, rounds))
                .ifPresent(warning -> found.put(seed, warning)));
        warned = !found.isEmpty();
        return FailedTraining.summary(name, found);
    }

    private boolean take(Ready run, Function<Job, SavedRuns.Whole> source) {
        try {
            StoredKey before = ownCode ? PublishedRuns.key(run.job()) : null;
            SavedRuns.Whole whole = published(run.job()).orElseGet(() -> source.apply(run.job()));
            if (whole == null) return false;
            if (whole.failed() == null)
                finished.put(run.job().name(), new Finished(run.job(), whole, key(run.job(), before)));
            if (whole.failed() == null && tuning.size() < grid().size())
                earlierRule |= RateSearch.earlierRuleIn(whole.revision());
            seconds += whole.seconds();
            if (optionWarnings != null && whole.usage() != null && examined.add(whole.usage()))
                optionWarnings.print(OptionWarnings.find(experiment.setup(), whole.usage()));
            run.measured().accept(whole.orThrow());
        } catch (RuntimeException | Error failure) {
            if (Thread.currentThread().isInterrupted()) return false; // not a failure of the run
            boolean diverged = failure instanceof NotFinite;
            if (!diverged) System.err.println(run.job().name() + " failed: " + failure);
            if (!diverged || outcome.isEmpty()) outcome = diverged ? DIVERGED : FAILED;
            run.failed().accept(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        }
        return true;
    }

    /**
     * The key of own code is fixed when it runs: the variables that it reads may have changed when it is published.
     *
     * @param before the key before the run; null for shipped parts
     */
    private static Supplier<StoredKey> key(Job job, StoredKey before) {
        if (before == null) return () -> PublishedRuns.key(job);
        StoredKey key = before.after(() -> PublishedRuns.key(job));
        return () -> key;
    }

    private Optional<SavedRuns.Whole> published(Job job) {
        PublishedRuns file = sweep.parts.published();
        if (file.isEmpty()) return Optional.empty();
        StoredKey key = PublishedRuns.key(job);
        Stream<PublishedRuns.Entry> found = file.find(key, job)
                .filter(entry -> data == null || DataIdentity.matches(entry.data(), data))
                .filter(entry -> sweep.parts.goal() == null
                        || entry.measured(sweep.parts.goal().metric()));
        return file.confirmed(found, entry -> objection(job, key, entry), notes::add)
                .map(entry -> {
                    if (data == null) data = entry.data();
                    reused++;
                    file.outdated(entry).ifPresent(notes::add);
                    Verification.current()
                            .ifPresent(verification -> verification.offer(
                                    entry.key(),
                                    new PublishedRunCheck(
                                            file.fileName(entry),
                                            job,
                                            entry,
                                            experiment.setup().learning())));
                    return entry.whole(experiment.setup().subject());
                });
    }

    /** Published runs need no download, so without their data the runs of a user's code are taken by their key alone. */
    private Optional<ReuseCheck.Objection> objection(Job job, StoredKey key, PublishedRuns.Entry entry) {
        boolean earlier = !entry.key().equals(key.name());
        if (!ownCode || (earlier && key.earlierIsAmbiguous()))
            return reuse.objection(job, key, entry.key(), entry.whole(Subject.NONE));
        if (data == null)
            try {
                data = DataFolder.readOnly(
                        () -> DataIdentity.of(experiment.setup().learning()));
            } catch (IllegalArgumentException | UncheckedIOException missing) {
                notes.add("The runs of your own code in "
                        + sweep.parts.published().fileName(entry) + " are not checked, since their data are not here.");
                return Optional.empty();
            }
        if (!DataIdentity.matches(entry.data(), data)) {
            otherData = entry.data();
            return Optional.of(new ReuseCheck.Objection("on other data", false));
        }
        return reuse.objection(job, key, entry.key(), entry.whole(Subject.NONE));
    }

    /** The score of a learning rate: higher is better, and NaN is worst. */
    private double score(History history) {
        goal = sweep.goal(history);
        history.require(goal.metric());
        double score = history.last().mean(goal.metric());
        return Double.isNaN(score) ? Double.NEGATIVE_INFINITY : goal.highest() ? score : -score;
    }

    Origin.Part part() {
        Experiment rated = Double.isNaN(given) ? experiment : experiment.learningRate(given);
        List<Measurement> last = runs.values().stream().map(History::last).toList();
        boolean complete = !last.isEmpty() && done() == size();
        Map<String, Double> numbers = complete ? FinalNumbers.of(average(last)) : null;
        if (complete && !failures.isEmpty())
            numbers.put("seeds averaged out of " + sweep.parts.seeds().length, (double) last.size());
        return new Origin.Part(
                name, rounds, data == null ? null : DataIdentity.checksum(data), numbers, rated, null, code);
    }

    /** The metric by which its learning rates were scored; empty if none has a score. */
    Optional<Goal> goal() {
        return Optional.ofNullable(goal);
    }

    /** The experiment of the reported runs, without a seed. */
    Experiment rated() {
        return Double.isNaN(rate()) ? experiment : experiment.learningRate(rate());
    }

    @Override
    public String toString() {
        return name;
    }

    Checklist.Facts facts() {
        Setup setup = rated().setup();
        return new Checklist.Facts(
                name,
                rated().seed(0).toString(), // the default seed is not printed; the sweep has its own
                rate(),
                setup.runsOn(),
                setup.learning() instanceof FromData from ? from.data() : null,
                size(),
                done(),
                tuning.size(),
                failures.size(),
                seconds);
    }

    int done() {
        return tuning.size() + runs.size() + failures.size();
    }

    int size() {
        return Math.max(grid().size(), tuning.size()) + sweep.parts.seeds().length;
    }

    /** The chosen learning rate; NaN if the algorithm keeps its own, or if none was chosen yet. */
    double rate() {
        return grid().isEmpty() ? given : search().best();
    }

    /** The chosen rate, marked if it lies at an end of the grid. */
    String rateInWords() {
        double rate = rate();
        if (Double.isNaN(rate)) return "";
        String text = NumberText.asTyped(rate);
        if (tuning.size() < 2) return text;
        if (rate == Collections.min(tuning.keySet())) return text + " (lowest)";
        return rate == Collections.max(tuning.keySet()) ? text + " (highest)" : text;
    }

    boolean awaitsFirstSeed() {
        return runs.isEmpty() && failures.isEmpty();
    }

    boolean measured(String metric) {
        return runs.values().stream().anyMatch(history -> history.metrics().contains(metric));
    }

    /** One number per seed; empty unless all seeds were run and measured the metric. */
    double[] scores(String metric) {
        return runs.size() < sweep.parts.seeds().length || !measured(metric)
                ? new double[0]
                : runs.values().stream().mapToDouble(h -> h.last().mean(metric)).toArray();
    }

    @Override
    public double mean(String metric) {
        return Arrays.stream(scores(metric)).average().orElse(Double.NaN);
    }

    @Override
    public double deviation(String metric) {
        return deviation(scores(metric));
    }

    private static double deviation(double... scores) {
        return scores.length < 2 ? Double.NaN : Math.sqrt(StatUtils.variance(scores));
    }

    /** Mean and standard deviation, or "diverged" or "failed", or how many seeds have a score. */
    @Override
    public String text(String metric) {
        boolean tiny =
                failures.isEmpty() && scores(metric).length > 0 && mean(metric) != 0 && Math.abs(mean(metric)) < 5e-4;
        return text(metric, tiny ? number -> String.format(Locale.ROOT, "%.1e", number) : THREE_DECIMALS);
    }

    /** The same with this text for the mean and for the deviation. */
    String text(String metric, DoubleFunction<String> format) {
        if (!failures.isEmpty()) return outcome;
        if (!measured(metric)) return "";
        double[] scores = scores(metric);
        boolean none = scores.length > 0 && Arrays.stream(scores).noneMatch(Double::isFinite); // such as infinity
        if (!none && !Double.isFinite(mean(metric))) return missingSeeds(metric);
        String mean = format.apply(mean(metric));
        double deviation = deviation(metric);
        return Double.isNaN(deviation) ? mean : mean + " ± " + format.apply(deviation);
    }

    /** The difference from another cell, such as {@code +0.042 (0.011 to 0.073)}, or why there is none. */
    String against(Cell other, String metric) {
        if (!failures.isEmpty()) return outcome;
        if (!other.failures.isEmpty()) return "baseline " + other.outcome;
        if (!Double.isFinite(mean(metric))) return text(metric);
        if (!Double.isFinite(other.mean(metric))) return other.measured(metric) ? "baseline " + other.text(metric) : "";
        return ConfidenceInterval.paired(scores(metric), other.scores(metric)).format(3);
    }

    /** The errors of its runs, with their seeds if other seeds ended. */
    String failuresInWords() {
        List<String> errors = new ArrayList<>();
        failures.forEach((seed, error) -> errors.add(runs.isEmpty() ? error : "seed " + seed + ", " + error));
        return String.join("; ", errors);
    }

    /** Such as {@code 2 of 6 seeds (4 diverged)}; empty if the runs of all seeds ended. */
    String missingSeeds() {
        return missingSeeds(0);
    }

    /** Counts the seeds that have a finite score; empty if all have one. */
    String missingSeeds(String metric) {
        return missingSeeds((int) runs.values().stream()
                .filter(run -> measured(metric) && !Double.isFinite(run.last().mean(metric)))
                .count());
    }

    private String missingSeeds(int notFinite) {
        return new SeedCount(runs.size() - notFinite, sweep.parts.seeds().length, failures.size(), outcome, notFinite)
                .text();
    }

    /** Whether all its runs were done, and none ended in an error other than divergence. */
    boolean succeeded() {
        return done() == size() && !outcome.equals(FAILED);
    }

    /** Combines the runs so far: each metric has one number per seed, its mean over clients. No rows if there is no run. */
    History average() {
        return averageOf(runs.values());
    }

    /** The same for curves. If a seed was published without its curve, only the final scores are left. */
    History averageCurves() {
        return averageOf(
                (curves.values().stream().map(History::last).allMatch(TestSample::usedIn) ? curves : runs).values());
    }

    private History averageOf(Collection<History> seeds) {
        List<History> all = List.copyOf(seeds);
        Subject one = all.isEmpty() ? experiment.setup().subject() : all.get(0).subject();
        Subject subject = new Subject(one.method(), one.setting(), true, List.of(), missingSeeds());
        if (all.isEmpty()) return new History(List.of(), subject);
        List<Measurement> rows = new ArrayList<>();
        int fewest =
                all.stream().mapToInt(history -> history.rows().size()).min().orElseThrow(); // budgets end runs early
        for (int row = 0; row < fewest - 1; row++) {
            int at = row;
            rows.add(average(all.stream().map(history -> history.rows().get(at)).toList()));
        }
        rows.add(average(all.stream().map(History::last).toList()));
        return new History(rows, subject);
    }

    private static Measurement average(List<Measurement> seeds) {
        Map<String, double[]> values = new LinkedHashMap<>();
        for (String metric : seeds.get(0).values().keySet())
            values.put(metric, seeds.stream().mapToDouble(m -> m.mean(metric)).toArray());
        return new Measurement(
                seeds.get(0).round(),
                (long) mean(seeds, Measurement::messages),
                (long) mean(seeds, Measurement::bytes),
                mean(seeds, Measurement::seconds),
                mean(seeds, Measurement::time),
                values,
                seeds.stream()
                        .map(Measurement::crashed)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .map(crashed -> crashed.at(Map.of()))
                        .orElse(null));
    }

    private static double mean(List<Measurement> seeds, ToDoubleFunction<Measurement> number) {
        return seeds.stream().mapToDouble(number).average().orElseThrow();
    }
}
