package grapevine;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.base.UserNotes;
import grapevine.base.files.FileNames;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.Drawable;
import grapevine.charts.SweepPlot;
import grapevine.charts.Tables;
import grapevine.charts.figure.Quantity;
import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import grapevine.charts.tidy.SeedAverages;
import grapevine.core.ConfidenceInterval;
import grapevine.core.History;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.MetricTable;
import grapevine.core.measures.TargetCost;
import grapevine.lab.report.Checklist;
import grapevine.lab.report.Goal;
import grapevine.lab.setup.Arguments;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.sweeps.Pivot;
import grapevine.lab.sweeps.PrivacyCost;
import grapevine.lab.sweeps.SeedRuns;
import grapevine.lab.sweeps.SweepCharts;
import grapevine.lab.sweeps.SweepTables;
import grapevine.lab.sweeps.TidyTable;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tech.tablesaw.api.Table;

/**
 * The results of a {@link Sweep} so far. A score is the mean over clients after the last round. Each cell shows the
 * mean and sample standard deviation over seeds, or says that a seed diverged or failed.
 *
 * <p>Seeds are also missing if the sweep was interrupted or waits for a cluster, or if their metric is not finite.
 * Tables then count the seeds that have a score, and {@code mean}, {@code deviation}, {@code values} and {@code
 * difference} give NaN. Curves, {@code average} and {@code csv} use the runs that ended, and say so. Dots, heat maps
 * and ranks leave such a cell out, with a note. A run whose loss explodes but stays finite keeps its score, with a
 * warning.
 */
public final class Results implements Drawable {
    private final Sweep sweep;
    private final int rounds;
    private final SweepRunner runner;
    private final Pivot pivot; // the cells that tables and charts show
    private final String anyValue; // the key of a factor for all of whose values its rates hold; empty: none
    private final Set<String> notes = new HashSet<>(); // that were printed
    private final Set<String> guesses = new HashSet<>(); // the warnings that were printed

    Results(Sweep sweep, int rounds) {
        this(sweep, rounds, new ReuseCheck());
    }

    Results(Sweep sweep, int rounds, ReuseCheck check) {
        this.sweep = sweep;
        this.rounds = rounds;
        runner = new SweepRunner(sweep, rounds, check);
        pivot = runner.whole;
        anyValue = "";
    }

    /** Another view of the same runs. */
    private Results(Results same, Pivot pivot) {
        this(same, pivot, "");
    }

    private Results(Results same, Pivot pivot, String anyValue) {
        this.anyValue = anyValue;
        sweep = same.sweep;
        rounds = same.rounds;
        runner = same.runner;
        this.pivot = pivot;
    }

    /**
     * The results with one factor in the rows of their tables, and another in the columns. Further factors add rows. Calls
     * that take a setting and an algorithm then mean such a row and column.
     *
     * <pre>{@code results.by("attack", "defence").latex("accuracy")}</pre>
     */
    public Results by(String rows, String columns) {
        String call = "by(rows, columns)";
        Factor down = pivot.factor(call, rows), across = pivot.factor(call, columns);
        Records.require(!down.equals(across), call + " needs two different factors, got " + Quoted.of(rows) + " twice");
        return new Results(this, pivot.by(List.of(down), across));
    }

    /** The results whose tables and charts show only these numbers or labels of a factor: {@code where("alpha", 0.1)}. */
    public Results where(String factor, Object... values) {
        List<Object> chosen = Arrays.asList(Arguments.required("where", values));
        return new Results(this, pivot.where(pivot.factor("where(factor, values)", factor), chosen));
    }

    /**
     * Plots any columns against each other, with intervals over the seeds. Against the rounds, bytes or time it draws
     * curves, and otherwise the final scores.
     *
     * <pre>{@code results.plot("churn", "accuracy", "accuracy_min").colour("algorithm").panel("graph")}</pre>
     *
     * @param x a factor, a metric such as {@code spectralGap}, or {@code round}, {@code bytes} or {@code time}
     * @param y one or several metrics, or a factor; none for the main metric
     */
    public SweepPlot plot(String x, String... y) {
        requireBegun();
        SweepPlot plot = charts().plot(x, Arguments.required("plot", y).length == 0 ? new String[] {headline()} : y);
        Stream.of(y).forEach(this::warnOfTuning);
        return plot;
    }

    /**
     * All measurements as one table: a column for each factor, for what was tuned, the seed, the round and each metric.
     * Factors of numbers are columns of numbers. Runs that diverged, failed or are not done have no rows, and a warning
     * counts them.
     *
     * @param metrics further columns that are derived, such as {@code spectralGap} or {@code accuracy_p10}
     */
    public Table tidy(String... metrics) {
        Stream.of(Arguments.required("tidy", metrics)).forEach(this::requireMeasured);
        return new TidyTable(
                        pivot,
                        Stream.concat(sweep.parts.kept().stream(), Stream.of(metrics))
                                .toArray(String[]::new))
                .typed();
    }

    /**
     * The final scores with a row for each run and client, and a column for each factor and the seed. Attackers, crashed
     * clients and those outside a tested sample have no row. A number of the whole run is repeated in each of its rows.
     *
     * <pre>{@code Plot.of(results.clients(), "alpha", "accuracy").colour("algorithm").boxes()}</pre>
     *
     * @param metrics further columns: derived ones such as {@code spectralGap}, and your own with a number for each client
     */
    public Table clients(String... metrics) {
        requireBegun();
        Stream.of(Arguments.required("clients", metrics)).forEach(this::requireMeasured);
        return TidyTable.ofClients(pivot, List.of(metrics));
    }

    /** Prints each note on published runs once. */
    void printNotes() {
        runner.printNotes();
    }

    Pivot pivot() {
        return pivot;
    }

    private SweepTables tables() {
        return new SweepTables(pivot);
    }

    private SweepCharts charts() {
        return new SweepCharts(pivot, Optional.ofNullable(sweep.parts.goal()), origin());
    }

    /** The metrics by which its cells were tuned, here or in the sweeps whose rates they have. */
    private List<String> tunedBy() {
        return Stream.concat(
                        pivot.cells().stream()
                                .flatMap(cell -> cell.tuning.goal().stream())
                                .map(Goal::metric),
                        sweep.parts.tuned().stream()
                                .filter(other -> pivot.cells().stream()
                                        .anyMatch(cell -> !Double.isNaN(other.rateOrNone(cell.levels))))
                                .flatMap(other -> other.tunedBy().stream()))
                .distinct()
                .toList();
    }

    /** All that limits the precision of a metric, in words; empty if nothing does. */
    private String limits(List<SeedRuns> some, String metric) {
        return Stream.concat(pivot.sample(metric).stream(), SeedAverages.limits(some, List.of(metric)).stream())
                .collect(Collectors.joining("; "));
    }

    /** A cell whose bare numbers are asked for, after a note on their precision. */
    private SeedRuns cell(String setting, String algorithm, String metric) {
        requireMeasured(metric);
        SeedRuns cell = cell(setting, algorithm);
        String limits = limits(List.of(cell), metric);
        if (!limits.isEmpty() && notes.add(metric + limits))
            UserNotes.print(metric + " is approximate: " + limits + ".");
        String privacy =
                PrivacyCost.isEpsilon(metric) ? privacy(List.of(cell), metric).strip() : "";
        if (!privacy.isEmpty() && notes.add(privacy)) UserNotes.print(privacy);
        return cell;
    }

    /** The title of a table that shows a metric. */
    private String title(String shown, String metric) {
        warnOfTuning(metric);
        String limits = limits(pivot.cells(), metric);
        return shown
                + (limits.isEmpty() ? "" : " (" + limits + ")")
                + (tunedBy().isEmpty() ? "" : ", tuned by " + String.join(" or ", tunedBy()) + coarseTuning())
                + privacy(pivot.cells(), metric).replaceFirst("^ ", ". ");
    }

    /** What the tuning of private runs has cost, and why a shown epsilon is infinite. Each sentence follows a space. */
    private String privacy(List<SeedRuns> cells, String metric) {
        List<Results> elsewhere = sweep.parts.tuned();
        return PrivacyCost.words(
                cells,
                cell -> Stream.concat(
                                Stream.of(cell.tuning),
                                elsewhere.stream()
                                        .filter(other -> !Double.isNaN(other.rateOrNone(cell.levels)))
                                        .flatMap(other -> other.pivot.cells().stream())
                                        .filter(one -> cell.levels.entrySet().containsAll(one.levels.entrySet()))
                                        .map(one -> one.tuning))
                        .toList(),
                metric);
    }

    /** Says in brackets if the sweep was tuned by coarse costs of a target. */
    private String coarseTuning() {
        int interval = pivot.cells().stream()
                .mapToInt(cell -> cell.tuning.interval)
                .max()
                .orElse(1);
        return interval > 1 ? " (" + TargetCost.coarseness(interval) + ")" : "";
    }

    private void warnOfTuning(String metric) {
        if (!MetricTable.isPersonal(metric) || tunedBy().stream().allMatch(MetricTable::isPersonal)) return;
        String warning = "warning: " + metric + " scores personal models, but the sweep was tuned by "
                + String.join(" or ", tunedBy()) + "; " + (Goal.of(metric).highest() ? "highest" : "lowest") + "(\""
                + metric + "\") on the sweep tunes for them.";
        if (guesses.add(warning)) System.err.println(warning);
    }

    /** Repeats the sweep shown in a PNG, PDF or SVG, including the tuning of learning rates; see {@link Run#from}. */
    public static Results from(Path picture) {
        Origin origin = Origin.from(Results.class, picture);
        Results again = Sweep.from(origin.sweep(), Origin.experiments(origin.runs()))
                .run(Objects.requireNonNullElse(
                        origin.sweep().steps(), origin.runs().get(0).rounds()));
        origin.compare(again.all().stream().flatMap(Cell::parts).toList());
        return again;
    }

    /** As {@link #from(Path)}, by the file's name: {@code from("figure.pdf")}. */
    public static Results from(String picture) {
        return from(FileNames.path("from(picture)", picture));
    }

    private Supplier<String> origin() {
        return Origin.text(Results.class, all().stream().flatMap(Cell::parts).toList(), sweep.shared());
    }

    /** Continues the sweep after an interrupt or a failure. */
    public synchronized Results run() {
        if (!runner.run(() -> begun() ? Optional.of(chart()) : Optional.empty())) return this;
        if (sweep.parts.goal() == null && sweep.tuningRuns() > 0)
            histories().map(History::metrics).map(MetricTable::mainMetric).forEach(this::warnOfGuess);
        runner.noteTuningOfOwnLoss();
        return this;
    }

    /** Whether the highest value is best, as the user has said or else by the table of metrics. */
    private boolean highestIsBest(String metric) {
        Goal chosen = sweep.parts.goal();
        if (chosen != null && chosen.metric().equals(metric)) return chosen.highest();
        warnOfGuess(metric);
        return Goal.of(metric).highest();
    }

    private void warnOfGuess(String metric) {
        Goal.guessWarning(metric).filter(guesses::add).ifPresent(System.err::println);
    }

    /** The number of runs done, including those for tuning. */
    public int done() {
        return runner.done();
    }

    /** The total number of runs, including those for tuning. */
    public int size() {
        return runner.size();
    }

    /** The number of runs that were computed, and not read from a file. */
    public int computed() {
        return runner.computed();
    }

    List<Cell> all() {
        return runner.cells;
    }

    /** Whether all runs were done, some gave numbers, and none ended in an error other than divergence. */
    boolean succeeded() {
        return begun() && all().stream().allMatch(Cell::succeeded);
    }

    private boolean begun() {
        return histories().findAny().isPresent();
    }

    /** The mean over seeds; NaN if a seed diverged, failed or was not run. */
    public double mean(String setting, String algorithm, String metric) {
        return cell(setting, algorithm, metric).mean(metric);
    }

    /** The sample standard deviation over seeds; NaN for a single seed, or if the mean is NaN. */
    public double deviation(String setting, String algorithm, String metric) {
        return cell(setting, algorithm, metric).deviation(metric);
    }

    /** The last value for each seed, in the order of {@link Sweep#seeds}; all NaN if one diverged, failed or was not run. */
    public double[] values(String setting, String algorithm, String metric) {
        return cell(setting, algorithm, metric).values(metric);
    }

    /** {@link #mean(String, String, String)} for a sweep without settings, or with one. */
    public double mean(String algorithm, String metric) {
        return mean(only("mean", "algorithm, metric"), algorithm, metric);
    }

    /** {@link #deviation(String, String, String)} for a sweep without settings, or with one. */
    public double deviation(String algorithm, String metric) {
        return deviation(only("deviation", "algorithm, metric"), algorithm, metric);
    }

    /** {@link #values(String, String, String)} for a sweep without settings, or with one. */
    public double[] values(String algorithm, String metric) {
        return values(only("values", "algorithm, metric"), algorithm, metric);
    }

    /** An algorithm minus a baseline in one setting, paired by seed; {@code above(0)} gives the verdict. */
    public ConfidenceInterval difference(String setting, String algorithm, String baseline, String metric) {
        return ConfidenceInterval.paired(values(setting, algorithm, metric), values(setting, baseline, metric));
    }

    /** An algorithm minus a baseline in the mean over all settings, paired by seed. */
    public ConfidenceInterval difference(String algorithm, String baseline, String metric) {
        return ConfidenceInterval.paired(overSettings(algorithm, metric), overSettings(baseline, metric));
    }

    private double[] overSettings(String algorithm, String metric) {
        double[] means = new double[sweep.parts.seeds().length];
        for (String setting : pivot.rows()) {
            double[] values = values(setting, algorithm, metric);
            for (int k = 0; k < means.length; k++)
                means[k] += values[k] / pivot.rows().size();
        }
        return means;
    }

    /**
     * The measurements of an algorithm in a setting: each metric has one number per seed, its mean over clients.
     * {@link Curves} can plot them beside your own curves. If seeds diverged, failed or were not run, it has only
     * the others; then it warns, and its charts say so, as in "2 of 6 seeds".
     */
    public History average(String setting, String algorithm) {
        SeedRuns cell = cell(setting, algorithm);
        if (cell.runs.isEmpty())
            throw new IllegalStateException(
                    "average(setting, algorithm) needs a run that succeeded, got none; failures() says why");
        String warning = "The average of " + cell + " covers only " + cell.missingSeeds() + ".";
        if (!cell.missingSeeds().isEmpty() && guesses.add(warning)) System.err.println(warning);
        return cell.averageCurves(sweep.parts.kept().toArray(String[]::new));
    }

    /** {@link #average(String, String)} for a sweep without settings, or with one. */
    public History average(String algorithm) {
        return average(only("average", "algorithm"), algorithm);
    }

    /** {@link #rate(String, String)} for a sweep without settings, or with one. */
    public double rate(String algorithm) {
        return rate(only("rate", "algorithm"), algorithm);
    }

    /** The chosen learning rate; NaN if the algorithm kept its own. */
    public double rate(String setting, String algorithm) {
        return cell(setting, algorithm).tuning.rate();
    }

    /** The cells at one value of a factor, whose rates {@link #rateOrNone} gives for any. */
    Results forAnyValue(String name, Object value) {
        Factor factor = pivot.factor("ratesOf(other, factor, value)", name);
        return new Results(this, pivot.where(factor, List.of(value)), factor.key());
    }

    /** The rate of the cell that has these values, of which some may belong to factors that this sweep lacks. */
    double rateOrNone(Map<String, Level> levels) {
        Set<String> keys = new HashSet<>(List.of(Factor.SETTING));
        sweep.parts.design().factors().forEach(factor -> keys.add(factor.key()));
        keys.remove(anyValue);
        Level none = Level.category("");
        return pivot.cells().stream()
                .filter(cell -> keys.stream().allMatch(key -> cell.levels
                        .getOrDefault(key, none)
                        .name()
                        .equals(levels.getOrDefault(key, none).name())))
                .mapToDouble(cell -> cell.tuning.rate())
                .findFirst()
                .orElse(Double.NaN);
    }

    /** {@link #table(String)} for the main metric. */
    public Table table() {
        return table(headline());
    }

    /** A column for each algorithm, or each value of the last factor, and a row for the others; see {@link #by}. */
    public Table table(String metric) {
        if (begun()) requireMeasured(metric);
        return tables().scores(metric).setName(title(metric, metric));
    }

    /** The same with another text for each number, such as {@code x -> String.format("%.1f", 100 * x)} for percentages. */
    public Table table(String metric, DoubleFunction<String> format) {
        Arguments.required("table", format);
        if (begun()) requireMeasured(metric);
        return tables().scores(metric, format).setName(title(metric, metric));
    }

    /** {@link #against(String, String)} for the main metric. */
    public Table against(String baseline) {
        return against(baseline, headline());
    }

    /**
     * The difference between each algorithm and a baseline, paired by seed: the mean and its 95 % confidence interval
     * from Student's t distribution.
     *
     * @param baseline one of the algorithms, or a value of another factor, such as {@code alpha = 1}
     */
    public Table against(String baseline, String metric) {
        if (sweep.hasOnlyNames() && !pivot.rows().contains(String.valueOf(baseline)))
            requireKnown("an algorithm", pivot.columns(), baseline);
        if (begun()) requireMeasured(metric);
        String call = "against(baseline)";
        List<String> found = pivot.columns().contains(baseline)
                ? List.of(pivot.across().name(), baseline)
                : charts().data().find(call, baseline);
        return new SweepTables(pivot.by(List.of(), pivot.factor(call, found.get(0))))
                .against(found.get(1), metric)
                .setName(title(metric + " minus that of " + found.get(1), metric));
    }

    /** The chosen learning rates and tuned factors. One at an end of those tried is marked, since a better one may lie beyond it. */
    public Table rates() {
        return tables().rates();
    }

    /** The error messages of runs that diverged or failed, with their seeds if other seeds ended. */
    public Table failures() {
        return tables().failures();
    }

    /**
     * A table of the numbers reported in a paper, with those measured here below them.
     *
     * @param paper a name for the reported numbers, such as {@code CIFAR-100, ResNet-50}
     * @param reported a row per setting, a column per algorithm; NaN if the paper has none
     */
    public Table beside(String paper, double[][] reported) {
        return beside(paper, reported, headline());
    }

    /** The same for another metric. */
    public Table beside(String paper, double[][] reported, String metric) {
        return beside(paper, reported, metric, SeedRuns.THREE_DECIMALS);
    }

    /** The same with another text for each number, the paper's too; see {@link #table(String, DoubleFunction)}. */
    public Table beside(String paper, double[][] reported, String metric, DoubleFunction<String> format) {
        Stream.of(format, paper, metric, reported).forEach(given -> Arguments.required("beside", given));
        return tables().beside(paper, reported, metric, format).setName(title(metric, metric));
    }

    /** {@link #latex(String)} for the main metric. */
    public String latex() {
        return latex(headline());
    }

    /**
     * {@link #table(String)} in LaTeX, for the package {@code booktabs}. The best value of each setting is bold, and so
     * are all that look equal to it: the highest accuracy, the lowest loss. For your own metrics, {@link Sweep#highest}
     * or {@link Sweep#lowest} defines which value is best. A table that is too wide for one column spans both, and
     * shrinks if it still does not fit.
     */
    public String latex(String metric) {
        return latex(metric, "");
    }

    /** {@link #latex(String)} with a label for references, such as {@code tab:accuracy}; empty for none. */
    public String latex(String metric, String label) {
        return latexTable(metric, label, null);
    }

    /**
     * The same with another text for each number, such as {@code x -> String.format("%.1f", 100 * x)} for percentages.
     *
     * <p>Names and formatted numbers are text, so % and $ are printed as they are. Greek letters and common signs
     * become commands for pdfLaTeX. For other letters, a comment above the table names the package or engine that they
     * need.
     */
    public String latex(String metric, String label, DoubleFunction<String> format) {
        Arguments.required("latex", format);
        return latexTable(metric, label, format);
    }

    private String latexTable(String metric, String label, DoubleFunction<String> format) {
        Arguments.required("latex", label);
        requireMeasured(metric);
        warnOfTuning(metric);
        return tables().latex(metric, sweep.parts.goal(), format)
                .text(
                        sweep.length(rounds),
                        !sweep.parts.budgets().isEmpty(),
                        sweep.parts.seeds().length,
                        label,
                        remarks(metric));
    }

    /** What a caption says besides. */
    private String remarks(String metric) {
        return pivot.sample(metric)
                        .map(words -> " Measured on a " + words + ".")
                        .orElse("")
                + SeedAverages.limits(pivot.cells(), List.of(metric)).stream()
                        .map(words -> " " + Character.toUpperCase(words.charAt(0)) + words.substring(1) + ".")
                        .collect(Collectors.joining())
                + (tunedBy().isEmpty()
                        ? ""
                        : " Tuned by "
                                + String.join(
                                        " or ",
                                        tunedBy().stream().map(Quantity::words).toList()) + coarseTuning() + ".")
                + privacy(pivot.cells(), metric);
    }

    /**
     * Answers for the reproducibility checklists of conferences, as Markdown: seeds, tuning of learning rates, error
     * bars, hardware, time, versions, data and their licences.
     */
    public String checklist() {
        requireBegun();
        List<Goal> goals = histories().map(sweep::goal).distinct().toList();
        String text = new Checklist(
                        sweep.length(rounds),
                        sweep.parts.seeds(),
                        sweep.parts.rates(),
                        sweep.parts.tuningSeed(),
                        all().stream().map(Cell::facts).toList(),
                        goals)
                .text();
        for (Factor factor : sweep.parts.tunedFactors().factors())
            text += "\n\nTuned on held-out examples with the seed " + sweep.parts.tuningSeed()
                    + ", where it applies: the best of " + String.join("; ", factor.names()) + ".";
        if (!sweep.parts.budgets().isEmpty())
            text += "\n\nRuns end earlier rather than send more than these bytes: " + sweep.parts.budgets() + ".";
        if (histories().anyMatch(history -> history.metrics().contains("maxEpsilon")))
            text += "\n\nEach run's epsilon covers that run alone." + privacy(pivot.cells(), "epsilon");
        if (all().stream()
                .flatMap(cell -> cell.scores.curves.values().stream())
                .map(History::last)
                .anyMatch(TestSample::usedIn))
            text +=
                    "\n\nCurves with evaluateOn(examples) use a fixed sample of the test set; final scores use all of it.";
        return computed() == done()
                ? text
                : text + "\n\n" + (done() - computed()) + " runs were read from "
                        + (runner.saved() == done() - computed()
                                ? sweep.parts.file().getFileName()
                                : "published results")
                        + "; hardware and software above are those of the computer that read them.";
    }

    /** Writes {@link #tidy} to a CSV file, completely or not at all. */
    public Results csv(Path path) {
        Tables.save(tidy(), path);
        return this;
    }

    /** As {@link #csv(Path)}, by the file's name: {@code csv("results.csv")}. */
    public Results csv(String path) {
        return csv(FileNames.path("csv(path)", path));
    }

    /**
     * Writes the final numbers of all runs so far to a small CSV file, including those for tuning. With {@link
     * Sweep#reuse}, others get the tables without the data, and add algorithms without repeating these runs. The file has
     * the means over clients, and no curves.
     *
     * @throws IllegalArgumentException if a run has a part that {@link Sweep#saveTo} does not save
     */
    public Results publish(Path path) {
        return publish(path, false);
    }

    /** As {@link #publish(Path)}, by the file's name: {@code publish("published.csv")}. */
    public Results publish(String path) {
        return publish(FileNames.path("publish(path)", path));
    }

    /** {@link #publish} with every measurement of the reported runs, so that others get the curves as well. */
    public Results publishCurves(Path path) {
        return publish(path, true);
    }

    /** As {@link #publishCurves(Path)}, by the file's name: {@code publishCurves("curves.csv")}. */
    public Results publishCurves(String path) {
        return publishCurves(FileNames.path("publishCurves(path)", path));
    }

    /** {@link #publishCurves} for the runs that have a key; the file keeps its other runs. */
    void publishSavable(Path path) {
        PublishedRuns.addTo(
                path,
                all().stream()
                        .flatMap(cell -> cell.entries(true))
                        .filter(entry -> entry.key() != null)
                        .toList());
    }

    /** The number of runs that no file can hold, since nothing identifies them. */
    long unsavable() {
        return all().stream()
                .flatMap(cell -> cell.entries(false))
                .filter(entry -> entry.key() == null)
                .count();
    }

    private Results publish(Path path, boolean curves) {
        Arguments.required("publish", path);
        requireBegun();
        List<PublishedRuns.Entry> entries =
                all().stream().flatMap(cell -> cell.entries(curves)).toList();
        entries.forEach(entry -> entry.requireKey("csv(path) writes the measurements of any run"));
        PublishedRuns.write(entries, path);
        return this;
    }

    /** False while the first runs wait for a cluster. */
    @Override
    public boolean hasChart() {
        return begun() || !waiting();
    }

    private boolean waiting() {
        return sweep.parts.cluster() != null
                && all().stream().anyMatch(cell -> !cell.ready().isEmpty());
    }

    /** Plots the main metric for each setting or, if there is only one, against the rounds. */
    @Override
    public Chart chart() {
        requireMeasured(headline());
        return charts().main(headline());
    }

    /** A heat map for settings whose scores cannot be compared: darker cells are nearer to the best of their setting. */
    public Chart relativeHeatMap() {
        return charts().relativeHeatMap(tunedMetric(), highestIsBest(tunedMetric()));
    }

    private String tunedMetric() {
        requireBegun();
        String metric = sweep.goal(histories().findFirst().orElseThrow()).metric();
        requireMeasured(metric);
        return metric;
    }

    /** {@link #tuning(String)} for a sweep without settings, or with one. */
    public Chart tuning() {
        return tuning(only("tuning", ""));
    }

    /**
     * Plots the held-out score of each learning rate tried in a setting, with a line for each algorithm.
     * A rate that diverged or failed is a cross beyond the worst score.
     */
    public Chart tuning(String setting) {
        requireSetting(setting);
        int rates = sweep.parts.rates().length;
        Records.require(
                rates > 1, "tuning(setting) needs a sweep with at least two rates in rates(grid), got " + rates);
        requireBegun();
        return charts().tuning(setting, sweep.goal(histories().findFirst().orElseThrow()))
                .from(origin());
    }

    /**
     * Compares the ranking of the algorithms in a paper with the ranking here, by the main metric in one setting.
     *
     * @param paper a name for the reported numbers
     * @param reported the paper's numbers, one per algorithm; NaN if it has none
     */
    public Chart ranks(String paper, String setting, double... reported) {
        Arguments.required("ranks", paper);
        requireSetting(setting);
        int algorithms = pivot.columns().size(), numbers = Arguments.required("ranks", reported).length;
        if (numbers != algorithms)
            throw new IllegalArgumentException(
                    "ranks(paper, setting, reported) needs a number per algorithm, " + algorithms + ", got " + numbers);
        requireMeasured(headline());
        return charts().ranks(paper, setting, headline(), highestIsBest(headline()), reported)
                .from(origin());
    }

    /** The same for a sweep without settings, or with one. */
    public Chart ranks(String paper, double... reported) {
        requireOneSetting("ranks(paper, reported)", "ranks(paper, setting, reported)");
        return ranks(paper, pivot.rows().get(0), reported);
    }

    /** The one setting, for a call that names none. */
    private String only(String method, String arguments) {
        requireOneSetting(
                method + "(" + arguments + ")",
                method + "(setting" + (arguments.isEmpty() ? "" : ", ") + arguments + ")");
        return pivot.rows().get(0);
    }

    private void requireOneSetting(String call, String instead) {
        Records.require(
                pivot.rows().size() == 1,
                call + " needs a sweep with at most one setting, got " + Quoted.of(String.join("; ", pivot.rows()))
                        + "; call " + instead);
    }

    private void requireSetting(String setting) {
        Records.require(
                pivot.hasRows() || "".equals(setting),
                "a sweep without settings needs no setting, got " + Quoted.of(setting)
                        + "; leave it out, as in tuning() and mean(algorithm, metric)");
        requireKnown("a setting", pivot.rows(), setting);
    }

    /** The main metric; empty before the first measurement. */
    private String headline() {
        return histories()
                .findFirst()
                .map(History::metrics)
                .map(MetricTable::mainMetric)
                .orElse("");
    }

    private Stream<History> histories() {
        return pivot.histories();
    }

    private void requireBegun() {
        if (!begun())
            throw new IllegalStateException("results need at least one run that succeeded, got none of " + size()
                    + (waiting()
                            ? "; they wait for the cluster, and run() takes its answers"
                            : "; failures() says why"));
    }

    private void requireMeasured(String metric) {
        requireBegun();
        if (pivot.cells().stream().noneMatch(cell -> cell.measured(metric)))
            histories().findFirst().orElseThrow().require(metric);
    }

    private SeedRuns cell(String setting, String algorithm) {
        requireSetting(setting);
        requireKnown("an algorithm", pivot.columns(), algorithm);
        return pivot.table().get(setting).get(algorithm);
    }

    private static void requireKnown(String what, List<String> known, String name) {
        if (known.stream().noneMatch(one -> one.equals(name)))
            throw new IllegalArgumentException(
                    what + " needs to be one of " + String.join("; ", known) + ", got " + Quoted.of(name));
    }

    /** The sweep and its progress. */
    @Override
    public String toString() {
        return sweep + ", " + sweep.length(rounds) + ": " + done() + " of " + size() + " runs";
    }
}
