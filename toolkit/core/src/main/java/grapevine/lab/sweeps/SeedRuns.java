package grapevine.lab.sweeps;

import grapevine.charts.tidy.Level;
import grapevine.charts.tidy.SeedAverages;
import grapevine.core.ConfidenceInterval;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.Subject;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.ClientStatistic;
import grapevine.core.measures.SeedCount;
import grapevine.core.measures.TargetCost;
import grapevine.lab.report.LatexTable;
import grapevine.lab.running.TargetSearch;
import grapevine.lab.setup.ExperimentMetrics;
import grapevine.lab.setup.Setup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.DoubleFunction;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;

/** The reported runs of one cell of a sweep, one for each seed, and their statistics. */
public final class SeedRuns implements LatexTable.Entry, SeedAverages {
    public static final DoubleFunction<String> THREE_DECIMALS = number -> String.format(Locale.ROOT, "%.3f", number);

    static final DoubleFunction<String> COUNT = number ->
            String.format(Locale.ROOT, (number < 100 && number != Math.rint(number)) ? "%.1f" : "%,.0f", number);
    private static final String UNPUBLISHED = "not in the stored runs";

    /** Its value of each factor, by the factor's key. */
    public final Map<String, Level> levels;

    public final Tuning tuning;
    public final Map<Long, History> runs; // by seed, in the order of the sweep; they end with the final scores
    public final Map<Long, History> curves; // the same as they were measured, perhaps on a sample of the test set
    public final Map<Long, String> failures = new LinkedHashMap<>(); // what diverged or failed, by seed
    public String outcome = "";

    public final Supplier<Setup> setup;
    private final List<Long> planned;
    private final Map<Long, TargetSearch> derived = new HashMap<>();

    /** Is told each target before its cost is read, so that its exact round can be found. */
    public Consumer<String> beforeTarget = metric -> {};

    /** Here {@code setup} gives the settings after tuning. */
    public SeedRuns(Map<String, Level> levels, long[] seeds, Tuning tuning, Supplier<Setup> setup) {
        this.levels = levels;
        this.tuning = tuning;
        this.setup = setup;
        planned = Arrays.stream(seeds).boxed().toList();
        runs = new TreeMap<>(Comparator.comparingInt(planned::indexOf));
        curves = new TreeMap<>(Comparator.comparingInt(planned::indexOf));
    }

    /** Adds the run of a seed, as it was measured. */
    public void add(long seed, History run, TargetSearch targets) {
        curves.put(seed, run);
        runs.put(seed, TestSample.finalScores(run));
        derived.put(seed, targets);
    }

    /** The name of the cell with these values. */
    public static String name(Collection<Level> levels) {
        return levels.stream().map(Level::name).filter(name -> !name.isEmpty()).collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        return name(levels.values());
    }

    /** Its value of a factor, or the chosen value of a tuned one. */
    Optional<Level> level(String column) {
        return Optional.ofNullable(levels.get(column))
                .or(() -> Optional.ofNullable(tuning.chosen().get(column)));
    }

    @Override
    public OptionalDouble number(String column) {
        return new ExperimentMetrics(setup.get()).number(column);
    }

    @Override
    public List<Long> seeds() {
        return List.copyOf(runs.keySet());
    }

    @Override
    public boolean failed(String metric) {
        return !failures.isEmpty()
                || (runs.size() == planned.size()
                        && measured(metric)
                        && !unpublished(metric)
                        && !Double.isFinite(mean(metric)));
    }

    /** Some of its runs, with these derived metrics too. */
    List<History> with(Map<Long, History> some, String... metrics) {
        Stream.of(metrics).filter(metric -> TargetCost.of(metric).isPresent()).forEach(beforeTarget);
        return some.entrySet().stream()
                .map(run -> derived.get(run.getKey()).with(run.getValue(), metrics))
                .toList();
    }

    @Override
    public int interval(String metric) {
        return curves.keySet().stream()
                .mapToInt(seed -> interval(seed, metric))
                .max()
                .orElse(1);
    }

    int interval(long seed, String metric) {
        if (TargetCost.of(metric).isEmpty()) return 1;
        beforeTarget.accept(metric);
        return derived.get(seed).interval(curves.get(seed), metric);
    }

    /** The runs that end with a metric's score. A target is watched on the curve. */
    private List<History> scored(String metric) {
        return with(TargetCost.of(metric).isPresent() ? curves : runs, metric);
    }

    /** The last value for each seed; all NaN if one has none. */
    @Override
    public double[] values(String metric) {
        double[] scores = scores(metric);
        return scores.length > 0
                ? scores
                : planned.stream().mapToDouble(seed -> Double.NaN).toArray();
    }

    boolean awaitsFirstSeed() {
        return runs.isEmpty() && failures.isEmpty();
    }

    @Override
    public boolean measured(String metric) {
        return scored(metric).stream().anyMatch(history -> history.metrics().contains(metric));
    }

    /** One number per seed; empty unless all seeds were run and measured the metric. */
    double[] scores(String metric) {
        return runs.size() < planned.size() || !measured(metric)
                ? new double[0]
                : scored(metric).stream()
                        .mapToDouble(h -> h.last().mean(metric))
                        .toArray();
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
        if (isCount(metric)) return text(metric, COUNT);
        return text(metric, tiny ? number -> String.format(Locale.ROOT, "%.1e", number) : THREE_DECIMALS);
    }

    /** Whether a run lacks the curve or the clients' numbers from which a metric follows. */
    private boolean unpublished(String metric) {
        String base = ClientStatistic.base(
                TargetCost.of(metric).map(TargetCost::metric).orElse(metric));
        return scored(metric).stream()
                .anyMatch(run -> run.metrics().contains(base) && !run.metrics().contains(metric));
    }

    /** Whether a metric counts rounds, messages or bytes. */
    static boolean isCount(String metric) {
        return List.of("round", "rounds", "messages", "bytes")
                .contains(TargetCost.of(metric).map(TargetCost::axis).orElse(metric));
    }

    /** The mean and the standard deviation in this format, or why there are none. */
    String text(String metric, DoubleFunction<String> format) {
        if (!failures.isEmpty()) return outcome;
        if (unpublished(metric)) return UNPUBLISHED;
        if (!measured(metric)) return "";
        double[] scores = scores(metric);
        boolean none = scores.length > 0 && Arrays.stream(scores).noneMatch(Double::isFinite); // such as infinity
        if ((!none || TargetCost.of(metric).isPresent()) && !Double.isFinite(mean(metric))) return missingSeeds(metric);
        String mean = (interval(metric) > 1 ? "≤ " : "") + format.apply(mean(metric));
        double deviation = deviation(metric);
        return Double.isNaN(deviation) ? mean : mean + " ± " + format.apply(deviation);
    }

    /** The difference from another cell, such as {@code +0.042 (0.011 to 0.073)}, or why there is none. */
    String against(SeedRuns other, String metric) {
        if (!failures.isEmpty()) return outcome;
        if (!other.failures.isEmpty()) return "baseline " + other.outcome;
        if (!Double.isFinite(mean(metric))) return text(metric);
        if (!Double.isFinite(other.mean(metric))) return other.measured(metric) ? "baseline " + other.text(metric) : "";
        return ConfidenceInterval.paired(scores(metric), other.scores(metric)).format(isCount(metric) ? 1 : 3);
    }

    /** The errors of its runs, with their seeds if other seeds ended. */
    String failuresInWords() {
        List<String> errors = new ArrayList<>();
        failures.forEach((seed, error) -> errors.add(runs.isEmpty() ? error : "seed " + seed + ", " + error));
        return String.join("; ", errors);
    }

    /** Such as {@code 2 of 6 seeds (4 diverged)}; empty if the runs of all seeds ended. */
    public String missingSeeds() {
        return missingSeeds(0);
    }

    /** Counts the seeds that have a finite score; empty if all have one. */
    @Override
    public String missingSeeds(String metric) {
        if (unpublished(metric)) return UNPUBLISHED;
        int lost = !measured(metric)
                ? 0
                : (int) scored(metric).stream()
                        .filter(run -> !Double.isFinite(run.last().mean(metric)))
                        .count();
        if (lost == 0 || runs.size() < planned.size() || TargetCost.of(metric).isEmpty()) return missingSeeds(lost);
        return lost == runs.size()
                ? "target missed"
                : "target reached with " + SeedCount.of(runs.size() - lost, runs.size());
    }

    private String missingSeeds(int notFinite) {
        return new SeedCount(runs.size() - notFinite, planned.size(), failures.size(), outcome, notFinite).text();
    }

    /** Combines the runs so far: each metric has one number per seed, its mean over clients. No rows if there is no run. */
    @Override
    public History average(String... metrics) {
        return averageOf(with(runs, metrics));
    }

    /** Combines the curves of the seeds. If a seed was published without its curve, only the final scores are left. */
    @Override
    public History averageCurves(String... metrics) {
        return averageOf(with(
                curves.values().stream().map(History::last).allMatch(TestSample::usedIn) ? curves : runs, metrics));
    }

    private History averageOf(Collection<History> seeds) {
        List<History> all = List.copyOf(seeds);
        Subject one = all.isEmpty() ? setup.get().subject() : all.get(0).subject();
        Subject subject = new Subject(one.method(), one.setting(), true, List.of(), missingSeeds());
        int fewest =
                all.stream().mapToInt(history -> history.rows().size()).min().orElse(0); // budgets end runs early
        List<Measurement> rows = IntStream.range(0, fewest)
                .mapToObj(k -> averaged(all.stream()
                        .map(history -> k == fewest - 1
                                ? history.last()
                                : history.rows().get(k))
                        .toList()))
                .toList();
        return new History(rows, subject);
    }

    public static Measurement averaged(List<Measurement> seeds) {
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
