package grapevine;

import grapevine.base.Records;
import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.arrays.NotFinite;
import grapevine.core.evaluation.DerivedMetrics;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import grapevine.data.DataFolder;
import grapevine.data.io.PublishedFiles;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.report.Checklist;
import grapevine.lab.report.FailedTraining;
import grapevine.lab.report.FinalNumbers;
import grapevine.lab.report.Goal;
import grapevine.lab.running.TargetSearch;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.ExperimentMetrics;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Learning;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.DataIdentity;
import grapevine.lab.store.OwnCode;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.RunQueue;
import grapevine.lab.store.SavedRuns;
import grapevine.lab.sweeps.SeedRuns;
import grapevine.lab.sweeps.Tuning;
import grapevine.lab.tensorboard.EventWriter;
import grapevine.lab.tensorboard.RunFolder;
import grapevine.lab.warnings.OptionWarnings;
import grapevine.lab.warnings.WarningLog;
import grapevine.simulation.state.AlgorithmUsage;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One cell of a {@link Sweep}: an experiment with its learning rate tuned, run once per seed. */
final class Cell implements RunQueue.Group<Job> {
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
    private final SavedRuns saved;
    private String data; // their DataIdentity, from the data or from a published run
    private final Map<String, Finished> finished = new LinkedHashMap<>(); // by the name of the job
    private final Map<Object, RunFolder> folders = new HashMap<>(); // for TensorBoard, by a job's name and experiment
    final Set<String> notes = new LinkedHashSet<>(); // about published runs
    int reused; // published runs
    final Tuning tuning;
    final SeedRuns scores;
    private final List<Experiment> variants; // for each combination of the tuned factors
    private final List<Experiment> candidates; // those of them that differ
    double seconds; // taken by all its runs, including measurements
    private String publishedCopy; // of the data of its published runs; null without any
    private String otherData; // those of a published run of its own code, if they differ from the data here
    private boolean dataMissing; // so that its published runs of own code are not checked
    private boolean warned;
    private WarningLog optionWarnings; // null: nobody is told
    private final Set<AlgorithmUsage> examined = new HashSet<>(); // for those

    /**
     * A run whose turn has come.
     *
     * @param measured receives its measurements
     * @param failed receives the message of an error
     */
    record Ready(Job job, Consumer<Finished> measured, Consumer<String> failed) {}

    /**
     * A run that ended or diverged.
     *
     * @param key among published runs
     * @param published whether it was read from a published file, and so may lack its data
     */
    record Finished(Job job, SavedRuns.Whole whole, Supplier<StoredKey> key, TargetSearch search, boolean published) {
        /** Repeats it for the exact round of a target, if that is possible and needed, and saves what that has found. */
        void find(String metric, SavedRuns saved) {
            if (!published
                    && whole.history() != null
                    && TargetSearch.mayMeasure(job.experiment().setup())
                    && search.repeat(whole.history(), metric)) saved.amend(job, whole.withBetween(search.rows()));
        }
    }

    /** Takes its published runs, and rejects learning rates that do not fit. It loads data only to check the runs of a user's code. */
    Cell(Sweep sweep, int number, Map<String, Level> levels, int rounds, ReuseCheck reuse, SavedRuns saved) {
        this.sweep = sweep;
        this.saved = saved;
        this.reuse = reuse;
        this.rounds = rounds;
        name = SeedRuns.name(levels.values());
        variants = sweep.variants(number);
        candidates = variants.stream().distinct().toList();
        experiment = variants.get(0);
        ownCode = candidates.stream().map(Experiment::setup).anyMatch(RunIdentity::hasOwnCode);
        code = new LinkedHashMap<>();
        candidates.forEach(one -> code.putAll(OwnCode.hashes(one.setup())));
        given = sweep.parts.rates().length == 1 ? sweep.parts.rates()[0] : sweep.tunedElsewhere(levels);
        budget = sweep.parts
                .budgets()
                .getOrDefault(
                        levels.getOrDefault(Factor.SETTING, Level.category("")).name(), Job.UNLIMITED);
        tuning = new Tuning(
                sweep.parts.rates(),
                given,
                candidates.stream().map(this::tunedLevels).toList());
        scores = new SeedRuns(levels, sweep.parts.seeds(), tuning, () -> rated().setup());
        for (Experiment one : candidates) {
            rounds(one);
            for (double rate : sweep.parts.rates()) one.learningRate(rate);
            Records.require(
                    candidates.size() == 1 || source(one).equals(source(experiment)),
                    "tune(name, change, values) needs the same data for all values, got others in " + name
                            + "; vary(name, change, values) compares them");
        }
        fill(job -> null);
    }

    private int rounds(Experiment one) {
        return sweep.rounds(one, rounds);
    }

    /** The values of those tuned factors that make a difference here. */
    private Map<String, Level> tunedLevels(Experiment candidate) {
        Map<String, Level> levels = sweep.parts.tunedFactors().levels(variants.indexOf(candidate));
        sweep.parts.tunedFactors().withoutEffect(variants::get).forEach(factor -> levels.remove(factor.key()));
        return levels;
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
        try {
            candidates.forEach(one -> one.setup().check());
        } catch (IllegalArgumentException refused) {
            throw sweep.parts.varied()
                    ? new IllegalArgumentException(name + ": " + refused.getMessage(), refused)
                    : refused;
        }
        String here = DataIdentity.of(experiment.setup());
        for (Cell other : published)
            if (!DataIdentity.matches(other.data, here)
                    && source(other.experiment).equals(source(experiment)))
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

    /** The copy of a shipped data set from which its runs come. */
    private String copy() {
        if (publishedCopy != null) return publishedCopy;
        return experiment.setup().learning() instanceof FromData from ? PublishedFiles.copy(from.data()) : "";
    }

    /** All that the checksum of the data comes from. */
    private static Object source(Experiment experiment) {
        Learning learning = experiment.setup().learning();
        return learning instanceof FromData from
                ? List.of(
                        from.read(),
                        from.encoder(),
                        from.partition().checksum(),
                        experiment.setup().hasSecretNoise())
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
            List<Measurement> rows = history == null ? List.of() : withCosts(run, published(run, curves));
            return sweep.parts.published().entry(run.job().name(), run.key().get(), data, copy(), run.whole(), rows);
        });
    }

    /** The last of these rows also gets the costs of the run's targets, as far as they are exact. */
    private List<Measurement> withCosts(Finished run, List<Measurement> rows) {
        History history = run.whole().history();
        Measurement last = rows.get(rows.size() - 1);
        for (String target : sweep.parts.targets()) {
            History with = run.search().with(history, target);
            if (with.metrics().contains(target) && run.search().interval(history, target) == 1)
                last = DerivedMetrics.plus(last, target, with.last().mean(target));
        }
        return Stream.concat(rows.stream().limit(rows.size() - 1L), Stream.of(last))
                .toList();
    }

    /** A cost until a target comes with its curve, also in a run for tuning. */
    private List<Measurement> published(Finished run, boolean curves) {
        Job job = run.job();
        History history = run.whole().history();
        String goal = sweep.goal(history).metric();
        String[] kept = Stream.concat(Stream.of(goal), sweep.parts.kept().stream())
                .map(name -> TargetCost.of(name).map(TargetCost::metric).orElse(name))
                .filter(name -> ClientStatistic.of(name).isPresent())
                .toArray(String[]::new);
        ExperimentMetrics derived = new ExperimentMetrics(job.experiment().setup());
        boolean reported = scores.curves.containsValue(history);
        Measurement last = derived.with(TestSample.finalScores(history), kept).last();
        if (TargetCost.of(goal).isPresent()
                || (reported && (curves || !sweep.parts.targets().isEmpty())))
            return TestSample.withFinal(derived.with(history, kept), last, kept).rows();
        if (reported) return List.of(last);
        Map<String, double[]> values = new LinkedHashMap<>(last.values());
        values.keySet().retainAll(List.of(goal, MetricTable.mainMetric(history.metrics()), "maxEpsilon"));
        return List.of(Records.with(last, "values", values));
    }

    @Override
    public List<Job> waiting() {
        return ready().stream().map(Ready::job).toList();
    }

    /** It takes its runs in order, and stops at the first that is lacking. Other runs continue if one fails. */
    @Override
    public boolean fill(Function<Job, SavedRuns.Whole> source) {
        for (List<Ready> ready = ready(); !ready.isEmpty(); ready = ready())
            for (Ready run : ready) if (!take(run, source)) return false;
        return true;
    }

    /** The runs that need no others first: those of the grid, then one beyond its end, then one for each seed. */
    List<Ready> ready() {
        List<Ready> ready = new ArrayList<>();
        boolean none = tuning.best().isEmpty();
        boolean broken = none && scores.outcome.equals(FAILED); // a lower rate cures divergence, but no error
        tuning.next(!broken).forEach(one -> ready.add(tune(one)));
        if (!ready.isEmpty()) return ready;
        if (none && scores.outcome.isEmpty()) scores.outcome = DIVERGED;
        for (long seed : sweep.parts.seeds())
            if (none) scores.failures.put(seed, "all learning rates of the grid diverged or failed");
            else if (!scores.runs.containsKey(seed) && !scores.failures.containsKey(seed)) ready.add(report(seed));
        return ready;
    }

    /** The runs that are left, if the grid's middle is best. Afterwards, its rate counts as tuned; only for estimates. */
    List<Job> assumeTuned() {
        List<Job> left = new ArrayList<>();
        tuning.next(true).forEach(one -> left.add(tune(one).job()));
        if (!left.isEmpty()) tuning.assume();
        ready().forEach(run -> left.add(run.job()));
        return left;
    }

    /** Prepares failed runs to be tried again. The learning rate stays if some runs already used it. */
    void forgetFailures() {
        if (!scores.outcome.equals(FAILED)) return;
        if (scores.runs.isEmpty()) tuning.forgetFailures();
        scores.failures.clear();
        scores.outcome = "";
    }

    /** Only a cost until a target needs the measurements before the last. */
    private Ready tune(Tuning.Candidate one) {
        Experiment held = withRate(
                        Experiment.of(candidates.get(one.variant()).setup().validated()), one.rate())
                .seed(sweep.parts.tuningSeed());
        boolean curve = sweep.parts.goal() != null
                && TargetCost.of(sweep.parts.goal().metric()).isPresent();
        Experiment tried = curve ? held : held.evaluateEvery(Math.max(1, rounds(held)));
        return new Ready(
                job(name + tuning.name(one), tried, one.variant(), true),
                run -> {
                    History measured = run.whole().history(), full = TestSample.finalScores(measured);
                    Goal goal = sweep.goal(full);
                    tuning.score(one, run.search().with(curve ? measured : full, goal.metric()), goal);
                    tuning.interval = Math.max(tuning.interval, run.search().interval(measured, goal.metric()));
                },
                failure -> tuning.fail(one));
    }

    /** Its folder is named on first use, when the data are known, and stays if the run changes what its code reads. */
    private Job job(String title, Experiment run, int variant, boolean tunes) {
        Path root = experiment.tensorBoard != null ? experiment.tensorBoard : sweep.parts.base().tensorBoard;
        List<String> targets = sweep.parts.targets().stream()
                .filter(target -> TargetSearch.mayMeasure(run.setup()))
                .filter(target -> !tunes || target.equals(sweep.parts.goal().metric()))
                .toList();
        if (root == null) return new Job(title, run, data, rounds(run), budget, () -> null, targets, tunes);
        Function<Object, RunFolder> folder = key -> {
            List<Factor> factors = new ArrayList<>(sweep.parts.design().factors());
            factors.addAll(sweep.parts.tunedFactors().factors());
            Map<String, Level> levels = new HashMap<>(scores.levels);
            levels.putAll(tunedLevels(candidates.get(variant)));
            return RunFolder.ofSweep(
                    root, factors, levels, tunes, run.setup(), data + " " + rounds(run) + " " + budget);
        };
        return new Job(
                title,
                run,
                data,
                rounds(run),
                budget,
                () -> folders.computeIfAbsent(List.of(title, run), folder),
                targets,
                tunes);
    }

    private static Experiment withRate(Experiment experiment, double rate) {
        return Double.isNaN(rate) ? experiment : experiment.learningRate(rate);
    }

    private String nameOf(long seed) {
        return name + ", seed " + seed;
    }

    private Ready report(long seed) {
        return new Ready(
                job(
                        nameOf(seed),
                        rated().seed(seed),
                        tuning.best().orElseThrow().variant(),
                        false),
                run -> scores.add(seed, run.whole().history(), run.search()),
                failure -> scores.failures.put(seed, failure));
    }

    /** Finds the exact rounds of a target in its reported runs. What a cluster has computed is too much to repeat here. */
    void find(String metric) {
        if (sweep.parts.cluster() != null) return;
        for (Finished run : finished.values())
            if (!run.job().tunes() && !Thread.currentThread().isInterrupted()) run.find(metric, saved);
    }

    /**
     * A sentence if the loss of a reported run has exploded, its models are at chance level or its bytes are unspent,
     * for the first such seed; only once. A cell of published runs alone is left out, since its data may be missing.
     */
    Optional<String> warning() {
        if (warned || scores.runs.isEmpty() || finished.size() == reused) return Optional.empty();
        Map<Long, String> found = new LinkedHashMap<>();
        scores.runs.forEach((seed, history) -> experiment
                .setup()
                .failedTraining(seed)
                .warning(history)
                .filter(any -> !"".equals(finished.get(nameOf(seed)).whole().warning()))
                .or(() -> history.last().round() < rounds(rated())
                        ? Optional.empty()
                        : Job.unspent((double) history.last().bytes(), budget, rounds(rated())))
                .ifPresent(warning -> found.put(seed, warning)));
        warned = !found.isEmpty();
        return FailedTraining.summary(name, found);
    }

    private boolean take(Ready run, Function<Job, SavedRuns.Whole> source) {
        try {
            StoredKey before = ownCode ? run.job().publishedKey() : null;
            Optional<SavedRuns.Whole> published = published(run.job());
            SavedRuns.Whole whole = published.orElseGet(() -> source.apply(run.job()));
            if (whole == null) return false;
            TargetSearch search = new TargetSearch(run.job().experiment().setup(), whole.between());
            Finished done = new Finished(run.job(), whole, key(run.job(), before), search, published.isPresent());
            for (String target : run.job().targets()) {
                done.find(target, saved); // a run that was saved without it
                if (Thread.currentThread().isInterrupted()) return false;
            }
            if (whole.failed() == null) finished.put(run.job().name(), done);
            if (whole.failed() == null) new EventWriter(run.job().folder().get()).finishIfMissing(whole.history());
            seconds += whole.seconds();
            if (optionWarnings != null && whole.usage() != null && examined.add(whole.usage()))
                optionWarnings.print(OptionWarnings.find(experiment.setup(), whole.usage()));
            whole.orThrow();
            run.measured().accept(done);
        } catch (RuntimeException | Error failure) {
            if (Thread.currentThread().isInterrupted()) return false; // not a failure of the run
            boolean diverged = failure instanceof NotFinite;
            if (!diverged) System.err.println(run.job().name() + " failed: " + failure);
            if (!diverged || scores.outcome.isEmpty()) scores.outcome = diverged ? DIVERGED : FAILED;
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
        if (before == null) return () -> job.publishedKey();
        StoredKey key = before.after(() -> job.publishedKey());
        return () -> key;
    }

    private Optional<SavedRuns.Whole> published(Job job) {
        PublishedRuns file = sweep.parts.published();
        if (file.isEmpty()) return Optional.empty();
        StoredKey key = job.publishedKey();
        Stream<PublishedRuns.Entry> found = file.find(key, job.tunes())
                .filter(entry -> data == null || DataIdentity.matches(entry.data(), data))
                .filter(entry -> Stream.concat(
                                Stream.ofNullable(sweep.parts.goal()).map(Goal::metric),
                                job.tunes() ? Stream.empty() : sweep.parts.kept().stream())
                        .allMatch(metric -> implies(entry, job, metric)));
        return file.take(
                        found,
                        entry -> objection(job, key, entry),
                        notes::add,
                        entry -> new PublishedRunCheck(
                                file.fileName(entry),
                                job,
                                entry,
                                experiment.setup().learning()))
                .map(entry -> {
                    if (data == null) data = entry.data();
                    publishedCopy = entry.copy();
                    reused++;
                    return entry.whole(job.experiment().setup().subject());
                });
    }

    /** Published runs need no download, so without their data the runs of a user's code are taken by their key alone. */
    private Optional<ReuseCheck.Objection> objection(Job job, StoredKey key, PublishedRuns.Entry entry) {
        if (!ownCode) return sweep.parts.published().objection(reuse, job, key, entry);
        if (dataMissing) return Optional.empty();
        if (data == null)
            try {
                data = DataFolder.readOnly(() -> DataIdentity.of(experiment.setup()));
            } catch (IllegalArgumentException | UncheckedIOException missing) {
                dataMissing = true;
                notes.add("The runs of your own code in "
                        + sweep.parts.published().fileName(entry) + " are not checked, since their data are not here.");
                return Optional.empty();
            }
        if (!DataIdentity.matches(entry.data(), data)) {
            otherData = entry.data();
            return Optional.of(new ReuseCheck.Objection("on other data", false));
        }
        return sweep.parts.published().objection(reuse, job, key, entry);
    }

    private static boolean implies(PublishedRuns.Entry entry, Job job, String metric) {
        return entry.measured(metric)
                || new ExperimentMetrics(job.experiment().setup())
                        .with(new History(entry.rows()), metric)
                        .metrics()
                        .contains(metric);
    }

    /** What a picture holds of it: its first variant with its numbers, and then the other variants. */
    Stream<Origin.Part> parts() {
        Origin.Part first = part();
        return Stream.concat(
                Stream.of(first),
                variants.stream()
                        .skip(1)
                        .map(other -> new Origin.Part(
                                name, rounds(other), first.data(), null, withRate(other, given), null, code)));
    }

    Origin.Part part() {
        Experiment rated = withRate(experiment, given);
        List<Measurement> last =
                scores.runs.values().stream().map(History::last).toList();
        boolean complete = !last.isEmpty() && done() == size();
        Map<String, Double> numbers = complete ? FinalNumbers.of(SeedRuns.averaged(last)) : null;
        if (complete) numbers.keySet().removeAll(sweep.parts.targets()); // only published runs have them
        if (complete && !scores.failures.isEmpty())
            numbers.put("seeds averaged out of " + sweep.parts.seeds().length, (double) last.size());
        return new Origin.Part(
                name, rounds(rated), data == null ? null : DataIdentity.checksum(data), numbers, rated, null, code);
    }

    /** The experiment of the reported runs, without a seed. */
    Experiment rated() {
        return withRate(
                candidates.get(tuning.best().map(Tuning.Candidate::variant).orElse(0)), tuning.rate());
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
                tuning.rate(),
                setup.runsOn(),
                setup.learning() instanceof FromData from ? from.data() : null,
                size(),
                done(),
                tuning.done(),
                scores.failures.size(),
                seconds);
    }

    int done() {
        return tuning.done() + scores.runs.size() + scores.failures.size();
    }

    int size() {
        return Math.max(tuning.planned(), tuning.done()) + sweep.parts.seeds().length;
    }

    /** Whether all its runs were done, and none ended in an error other than divergence. */
    boolean succeeded() {
        return done() == size() && !scores.outcome.equals(FAILED);
    }
}
