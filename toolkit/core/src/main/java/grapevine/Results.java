package grapevine;

import grapevine.charts.Band;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.Drawable;
import grapevine.charts.Live;
import grapevine.charts.Tables;
import grapevine.core.ConfidenceInterval;
import grapevine.core.History;
import grapevine.core.Quoted;
import grapevine.core.Records;
import grapevine.core.internal.ColumnNames;
import grapevine.core.internal.MetricTable;
import grapevine.core.internal.RoundText;
import grapevine.core.internal.evaluation.TestSample;
import grapevine.internal.Arguments;
import grapevine.internal.names.FileNames;
import grapevine.internal.notes.UserNotes;
import grapevine.internal.report.Checklist;
import grapevine.internal.report.Goal;
import grapevine.internal.report.LatexTable;
import grapevine.internal.running.RunTables;
import grapevine.internal.running.TestingHint;
import grapevine.internal.saving.ReuseCheck;
import grapevine.internal.saving.SavedRuns;
import grapevine.internal.warnings.UnusedExamples;
import grapevine.internal.warnings.WarningLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/**
 * The results of a {@link Sweep} so far. A score is the mean over clients after the last round. Each cell shows the
 * mean and sample standard deviation over seeds, or says that a seed diverged or failed.
 */
public final class Results implements Drawable {
    private static final String NUMBER = "-?\\d+(\\.\\d+)?([eE]-?\\d+)?";

    private final Sweep sweep;
    private final int rounds;
    private final Map<String, Map<String, Cell>> cells = new LinkedHashMap<>();
    private final SweepCharts charts;
    private final ReuseCheck check;
    private final SavedRuns saved;
    private Chart last;
    private final Set<String> notes = new HashSet<>(); // that were printed
    private final Set<String> guesses = new HashSet<>(); // the warnings that were printed

    Results(Sweep sweep, int rounds) {
        this(sweep, rounds, new ReuseCheck());
    }

    Results(Sweep sweep, int rounds, ReuseCheck check) {
        this.check = check;
        this.sweep = sweep;
        this.rounds = rounds;
        this.charts = new SweepCharts(sweep, cells);
        this.saved = new SavedRuns(sweep.parts.file(), check);
        for (String setting : sweep.settings()) {
            Map<String, Cell> row = new LinkedHashMap<>();
            for (String algorithm : sweep.algorithms())
                row.put(algorithm, new Cell(sweep, setting, algorithm, rounds, check));
            cells.put(setting, row);
        }
        List<Cell> published = all().stream().filter(cell -> cell.reused > 0).toList();
        all().forEach(cell -> cell.check(published));
        WarningLog log = new WarningLog();
        all().forEach(cell -> cell.warnTo(log));
        UnusedExamples.print(all().stream().flatMap(Cell::firstSetup));
    }

    /** Prints each note on published runs once. Some are taken only after others were computed. */
    void printNotes() {
        all().stream().flatMap(cell -> cell.notes.stream()).filter(notes::add).forEach(UserNotes::print);
    }

    /** Repeats the sweep shown in a PNG, PDF or SVG, including the tuning of learning rates; see {@link Run#from}. */
    public static Results from(Path picture) {
        Origin origin = Origin.from(Results.class, picture);
        Results again = Sweep.from(origin.sweep(), Origin.experiments(origin.runs()), origin.revision())
                .run(origin.runs().get(0).rounds());
        origin.compare(again.all().stream().map(Cell::part).toList());
        return again;
    }

    /** As {@link #from(Path)}, by the file's name: {@code from("figure.pdf")}. */
    public static Results from(String picture) {
        return from(FileNames.path("from(picture)", picture));
    }

    private Supplier<String> origin() {
        List<String> earlier = all().stream()
                .filter(Cell::needsEarlierRule)
                .map(Cell::toString)
                .toList();
        return Origin.text(Results.class, all().stream().map(Cell::part).toList(), sweep.shared(earlier));
    }

    /** Continues the sweep after an interrupt or a failure. */
    public synchronized Results run() {
        printNotes();
        Live live = Live.start("", rounds(0), shown((long) size() * rounds));
        int before = done() - saved.taken();
        all().forEach(Cell::forgetFailures);
        TestingHint hint = new TestingHint();
        live.position(this::runsDone); // a cluster does not tell the rounds
        try {
            if (sweep.parts.cluster() == null) here(live, before, hint);
            else
                new ClusterRuns(all(), saved).on(sweep.parts.cluster(), name -> {
                    expect(live, before);
                    if (begun()) live.update(rounds(0), name, () -> last = chart());
                });
        } finally {
            expect(live, before);
            saved.write();
            check.restart();
            printNotes();
            if (begun()) last = chart();
            Chart shown = last;
            live.position(this::ended);
            if (shown != null) live.finish(rounds(0), runsDone() + hint.text(), () -> shown);
        }
        if (Thread.currentThread().isInterrupted()) return this;
        all().forEach(cell -> cell.warning().ifPresent(System.err::println));
        if (sweep.parts.goal() == null && sweep.parts.rates().length > 1)
            histories().map(History::metrics).map(MetricTable::mainMetric).forEach(this::warnOfGuess);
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

    private String runsDone() {
        return done() + " of " + size() + " runs";
    }

    /** The rounds of the reported runs, which a budget of bytes may have ended early. */
    private String ended() {
        if (done() < size()) return "stopped";
        return RoundText.ended(
                all().stream().flatMap(cell -> cell.runs.values().stream()).mapToInt(history -> history.last()
                        .round()),
                rounds);
    }

    /** Does the missing runs one after the other, until an interrupt. */
    private void here(Live live, int before, TestingHint hint) {
        for (String setting : sweep.settings())
            for (Cell cell : cells.get(setting).values())
                if (!cell.fill(job -> saved.get(
                        job,
                        () -> job.run((round, run) -> {
                            expect(live, before);
                            show(
                                    live,
                                    setting,
                                    round,
                                    job.name(),
                                    run,
                                    run.countedIn(hint).text());
                        })))) return;
    }

    /** Counts runs found in the file as done before. */
    private void expect(Live live, int before) {
        live.expect(shown((long) (before + saved.taken()) * rounds), shown((long) size() * rounds));
    }

    private void show(Live live, String setting, int round, String name, Run run, String hint) {
        live.position(() -> RoundText.of(round, rounds) + " · run " + (done() + 1) + " of " + size());
        live.update(rounds(round), name + Run.deviceNote(List.of(run)) + hint, () -> {
            String metric = MetricTable.mainMetric(run.recorded().metrics());
            Map<String, History> curves = charts.averages(setting, metric);
            curves.keySet()
                    .removeIf(algorithm -> cells.get(setting).get(algorithm).awaitsFirstSeed());
            curves.put(name, run.recorded());
            last = Curves.growing(curves, metric, rounds);
            return last;
        });
    }

    private int rounds(int running) {
        return shown((long) done() * rounds + running);
    }

    private static int shown(long number) {
        return (int) Math.min(Integer.MAX_VALUE, number);
    }

    /** The number of runs done, including those for tuning. */
    public int done() {
        return count(Cell::done);
    }

    /** The total number of runs, including those for tuning. */
    public int size() {
        return count(Cell::size);
    }

    /** The number of runs that were computed, and not read from a file. */
    public int computed() {
        return done() - saved.taken() - count(cell -> cell.reused);
    }

    private int count(Function<Cell, Integer> number) {
        return all().stream().mapToInt(number::apply).sum();
    }

    List<Cell> all() {
        return cells.values().stream().flatMap(row -> row.values().stream()).toList();
    }

    /** Whether all runs were done, some gave numbers, and none ended in an error other than divergence. */
    boolean succeeded() {
        return begun() && all().stream().allMatch(Cell::succeeded);
    }

    private boolean begun() {
        return all().stream().anyMatch(cell -> !cell.runs.isEmpty());
    }

    /** The mean over seeds; NaN if a seed diverged, failed or was not run. */
    public double mean(String setting, String algorithm, String metric) {
        requireMeasured(metric);
        return cell(setting, algorithm).mean(metric);
    }

    /** The sample standard deviation over seeds; NaN for a single seed, or if the mean is NaN. */
    public double deviation(String setting, String algorithm, String metric) {
        requireMeasured(metric);
        return cell(setting, algorithm).deviation(metric);
    }

    /** The last value for each seed, in the order of {@link Sweep#seeds}; all NaN if one diverged, failed or was not run. */
    public double[] values(String setting, String algorithm, String metric) {
        requireMeasured(metric);
        double[] scores = cell(setting, algorithm).scores(metric);
        return scores.length > 0
                ? scores
                : Arrays.stream(sweep.parts.seeds())
                        .mapToDouble(seed -> Double.NaN)
                        .toArray();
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
        for (String setting : sweep.settings()) {
            double[] values = values(setting, algorithm, metric);
            for (int k = 0; k < means.length; k++)
                means[k] += values[k] / sweep.settings().size();
        }
        return means;
    }

    /**
     * The measurements of an algorithm in a setting: each metric has one number per seed, its mean over clients.
     * {@link Curves} can plot them beside your own curves. If seeds diverged, failed or were not run, it has only
     * the others; then it warns, and its charts say so, as in "2 of 6 seeds".
     */
    public History average(String setting, String algorithm) {
        Cell cell = cell(setting, algorithm);
        if (cell.runs.isEmpty())
            throw new IllegalStateException(
                    "average(setting, algorithm) needs a run that succeeded, got none; failures() says why");
        String warning = "The average of " + cell + " covers only " + cell.missingSeeds() + ".";
        if (!cell.missingSeeds().isEmpty() && guesses.add(warning)) System.err.println(warning);
        return cell.averageCurves();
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
        return cell(setting, algorithm).rate();
    }

    double rateOrNone(String setting, String algorithm) {
        Map<String, Cell> row = cells.getOrDefault(setting, Map.of());
        return row.containsKey(algorithm) ? row.get(algorithm).rate() : Double.NaN;
    }

    /** {@link #table(String)} for the main metric. */
    public Table table() {
        return table(headline());
    }

    /** A row per setting, a column per algorithm. */
    public Table table(String metric) {
        if (begun()) requireMeasured(metric);
        return table(cell -> cell.text(metric)).setName(metric);
    }

    /** The same with another text for each number, such as {@code x -> String.format("%.1f", 100 * x)} for percentages. */
    public Table table(String metric, DoubleFunction<String> format) {
        Arguments.required("table", format);
        if (begun()) requireMeasured(metric);
        return table(cell -> cell.text(metric, format)).setName(metric);
    }

    /** {@link #against(String, String)} for the main metric. */
    public Table against(String baseline) {
        return against(baseline, headline());
    }

    /**
     * The difference between each algorithm and a baseline, paired by seed: the mean and its 95 % confidence interval
     * from Student's t distribution.
     *
     * @param baseline one of the algorithms
     */
    public Table against(String baseline, String metric) {
        requireKnown("an algorithm", sweep.algorithms(), baseline);
        if (begun()) requireMeasured(metric);
        Table table = table((row, algorithm) -> row.get(algorithm).against(row.get(baseline), metric))
                .setName(metric + " minus that of " + baseline);
        return table.removeColumns(sweep.algorithms().indexOf(baseline) + (sweep.hasSettings() ? 1 : 0));
    }

    /** The chosen learning rates. One at an end of those tried is marked, since a better one may lie beyond it. */
    public Table rates() {
        return table(Cell::rateInWords).setName("learning rates");
    }

    /** The error messages of runs that diverged or failed, with their seeds if other seeds ended. */
    public Table failures() {
        return table(Cell::failuresInWords).setName("failures");
    }

    private Table table(Function<Cell, String> text) {
        return table((row, algorithm) -> text.apply(row.get(algorithm)));
    }

    private Table table(BiFunction<Map<String, Cell>, String, String> text) {
        Table table = Table.create("results", StringColumn.create("setting", sweep.settings()));
        for (String algorithm : sweep.algorithms()) {
            Stream<String> column = cells.values().stream().map(row -> text.apply(row, algorithm));
            table.addColumns(StringColumn.create(ColumnNames.unique(algorithm, table.columnNames()), column));
        }
        return sweep.hasSettings() ? table : table.removeColumns("setting");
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
        return beside(paper, reported, metric, Cell.THREE_DECIMALS);
    }

    /** The same with another text for each number, the paper's too; see {@link #table(String, DoubleFunction)}. */
    public Table beside(String paper, double[][] reported, String metric, DoubleFunction<String> format) {
        Arguments.required("beside", format);
        List<String> settings = sweep.settings(), algorithms = sweep.algorithms();
        Arguments.required("beside", paper);
        Arguments.required("beside", metric);
        Records.require(
                Arguments.required("beside", reported).length == settings.size(),
                "beside(paper, reported) needs a row per setting, " + settings.size() + ", got " + reported.length);
        Table table = Table.create(metric, StringColumn.create("setting"), StringColumn.create("source"));
        algorithms.forEach(
                algorithm -> table.addColumns(StringColumn.create(ColumnNames.unique(algorithm, table.columnNames()))));
        for (int row = 0; row < settings.size(); row++) {
            double[] numbers = Arguments.required("beside", reported[row]);
            Records.require(
                    numbers.length == algorithms.size(),
                    "beside(paper, reported) needs a number per algorithm, " + algorithms.size() + ", got "
                            + numbers.length + (sweep.hasSettings() ? " for " + settings.get(row) : ""));
            table.stringColumn(0).append(settings.get(row)).append("");
            table.stringColumn(1).append(paper).append("here");
            for (int k = 0; k < numbers.length; k++)
                table.stringColumn(2 + k)
                        .append(Double.isNaN(numbers[k]) ? "" : format.apply(numbers[k]))
                        .append(cell(settings.get(row), algorithms.get(k)).text(metric, format));
        }
        return table;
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

    /** The same with another text for each number, such as {@code x -> String.format("%.1f", 100 * x)} for percentages. */
    public String latex(String metric, String label, DoubleFunction<String> format) {
        Arguments.required("latex", format);
        return latexTable(metric, label, format);
    }

    private String latexTable(String metric, String label, DoubleFunction<String> format) {
        Arguments.required("latex", label);
        requireMeasured(metric);
        Map<String, Map<String, LatexTable.Entry>> entries = new LinkedHashMap<>();
        cells.forEach((setting, row) -> entries.put(setting, new LinkedHashMap<>(row)));
        return new LatexTable(metric, sweep.parts.goal(), entries, format)
                .text(rounds, !sweep.parts.budgets().isEmpty(), sweep.parts.seeds().length, label);
    }

    /**
     * Answers for the reproducibility checklists of conferences, as Markdown: seeds, tuning of learning rates, error
     * bars, hardware, time, versions, data and their licences.
     */
    public String checklist() {
        requireBegun();
        List<Goal> goals = histories().map(sweep::goal).distinct().toList();
        String text = new Checklist(
                        rounds,
                        sweep.parts.seeds(),
                        sweep.parts.rates(),
                        sweep.parts.tuningSeed(),
                        all().stream().map(Cell::facts).toList(),
                        goals)
                .text();
        if (!sweep.parts.budgets().isEmpty())
            text += "\n\nRuns end earlier rather than send more than these bytes: " + sweep.parts.budgets() + ".";
        if (histories().anyMatch(history -> history.metrics().contains("maxEpsilon")))
            text += "\n\nEach run's epsilon covers that run alone, and not the tuning or the other runs.";
        if (all().stream()
                .flatMap(cell -> cell.curves.values().stream())
                .map(History::last)
                .anyMatch(TestSample::usedIn))
            text +=
                    "\n\nCurves with evaluateOn(examples) use a fixed sample of the test set; final scores use all of it.";
        return computed() == done()
                ? text
                : text + "\n\n" + (done() - computed()) + " runs were read from "
                        + (saved.taken() == done() - computed()
                                ? sweep.parts.file().getFileName()
                                : "published results")
                        + "; hardware and software above are those of the computer that read them.";
    }

    /**
     * All measurements: a row per setting, algorithm, seed and evaluated round. Runs that diverged, failed or are not done
     * have no rows, and a warning counts them.
     */
    public Table history() {
        List<String> gaps = all().stream()
                .filter(cell -> !cell.missingSeeds().isEmpty())
                .map(cell -> cell + ": " + cell.missingSeeds())
                .toList();
        if (!gaps.isEmpty()) System.err.println("Only the runs that ended have rows. " + String.join("; ", gaps) + ".");
        Map<String, History> runs = new LinkedHashMap<>();
        List<List<String>> names = new ArrayList<>();
        cells.forEach((setting, row) -> row.forEach((algorithm, cell) -> cell.curves.forEach((seed, history) -> {
            runs.put("" + names.size(), history);
            names.add(List.of(setting, algorithm, Long.toString(seed)));
        })));
        Table table = RunTables.withTime(
                Tables.of(runs), all().stream().map(cell -> cell.rated().setup()));
        List<String> keys = table.stringColumn("run").asList();
        table.removeColumns("run");
        List<String> columns = List.of("setting", "algorithm", "seed");
        for (int k = 0; k < columns.size(); k++) {
            int part = k;
            Stream<String> column =
                    keys.stream().map(key -> names.get(Integer.parseInt(key)).get(part));
            for (var metric : table.columns())
                if (metric.name().equalsIgnoreCase(columns.get(k)))
                    metric.setName(ColumnNames.unique(metric.name(), table.columnNames()));
            table.insertColumn(k, StringColumn.create(columns.get(k), column));
        }
        return table;
    }

    /** Writes {@link #history()} to a CSV file, completely or not at all. */
    public Results csv(Path path) {
        Tables.save(history(), path);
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
        return sweep.settings().size() == 1 ? chart(sweep.settings().get(0), headline(), "rounds") : chart(headline());
    }

    /**
     * Plots a metric after the last round: one dot per setting and algorithm, with error bars of one standard
     * deviation; for a {@link Sweep#grid}, a heat map.
     */
    public Chart chart(String metric) {
        requireMeasured(metric);
        Chart chart = sweep.parts.pair().isEmpty() ? charts.scores(metric, Band.DEVIATION) : charts.grid(metric);
        return chart.from(origin());
    }

    /** The same dots with other error bars, such as {@code Band.ERROR}, the standard error. */
    public Chart chart(String metric, Band band) {
        requireMeasured(metric);
        return charts.scores(metric, Arguments.required("chart", band)).from(origin());
    }

    /**
     * Plots the curves of a metric, as for runs: {@link #chart(String, String, String)} with a panel for each setting.
     *
     * @param axis {@code rounds}, {@code messages}, {@code bytes} or {@code seconds}
     */
    public Chart chart(String metric, String axis) {
        requireMeasured(metric);
        return charts.panels(metric, axis, null).from(origin());
    }

    /** The same with another band, such as {@code Band.DEVIATION}, the standard deviation. */
    public Chart chart(String metric, String axis, Band band) {
        requireMeasured(metric);
        return charts.panels(metric, axis, Arguments.required("chart", band)).from(origin());
    }

    /**
     * Plots a metric in one setting, with a curve for each algorithm: the mean over seeds, and a band from the lowest
     * to the highest seed. With four or more curves, bands would overlap, and thin lines show the seeds instead.
     *
     * @param axis {@code rounds}, {@code messages}, {@code bytes} or {@code seconds}
     */
    public Chart chart(String setting, String metric, String axis) {
        requireSetting(setting);
        requireMeasured(metric);
        return charts.curves(setting, metric, axis, null).from(origin());
    }

    /** The same with another band, such as {@code Band.DEVIATION}, the standard deviation. */
    public Chart chart(String setting, String metric, String axis, Band band) {
        requireSetting(setting);
        requireMeasured(metric);
        return charts.curves(setting, metric, axis, Arguments.required("chart", band))
                .from(origin());
    }

    /**
     * Draws the metric by which learning rates are chosen, by default the main one, with a row per algorithm and a column
     * per setting. Darker cells are nearer to the best of their setting.
     */
    public Chart heatMap() {
        requireBegun();
        Goal goal = sweep.goal(histories().findFirst().orElseThrow());
        requireMeasured(goal.metric());
        return charts.heatMap(goal.metric(), highestIsBest(goal.metric())).from(origin());
    }

    /**
     * Plots the main metric against settings whose names are numbers, with a line for each algorithm.
     *
     * @param axis the name of these numbers, such as {@code alpha}
     */
    public Chart along(String axis) {
        Arguments.required("along", axis);
        for (String setting : sweep.settings())
            Records.require(
                    setting.matches(NUMBER),
                    "along(axis) needs settings whose names are numbers, got "
                            + (sweep.hasSettings() ? Quoted.of(setting) : "none"));
        requireBegun();
        return charts.along(headline(), axis).from(origin());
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
        return charts.tuning(setting, sweep.goal(histories().findFirst().orElseThrow()))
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
        int algorithms = sweep.algorithms().size(), numbers = Arguments.required("ranks", reported).length;
        if (numbers != algorithms)
            throw new IllegalArgumentException(
                    "ranks(paper, setting, reported) needs a number per algorithm, " + algorithms + ", got " + numbers);
        requireMeasured(headline());
        return charts.ranks(paper, setting, headline(), highestIsBest(headline()), reported)
                .from(origin());
    }

    /** The same for a sweep without settings, or with one. */
    public Chart ranks(String paper, double... reported) {
        requireOneSetting("ranks(paper, reported)", "ranks(paper, setting, reported)");
        return ranks(paper, sweep.settings().get(0), reported);
    }

    /** The one setting, for a call that names none. */
    private String only(String method, String arguments) {
        requireOneSetting(
                method + "(" + arguments + ")",
                method + "(setting" + (arguments.isEmpty() ? "" : ", ") + arguments + ")");
        return sweep.settings().get(0);
    }

    private void requireOneSetting(String call, String instead) {
        Records.require(
                sweep.settings().size() == 1,
                call + " needs a sweep with at most one setting, got " + Quoted.of(String.join("; ", sweep.settings()))
                        + "; call " + instead);
    }

    private void requireSetting(String setting) {
        Records.require(
                sweep.hasSettings() || "".equals(setting),
                "a sweep without settings needs no setting, got " + Quoted.of(setting)
                        + "; leave it out, as in chart(metric, axis) and mean(algorithm, metric)");
        requireKnown("a setting", sweep.settings(), setting);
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
        return all().stream().flatMap(cell -> cell.runs.values().stream());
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
        if (all().stream().noneMatch(cell -> cell.measured(metric)))
            histories().findFirst().orElseThrow().require(metric);
    }

    private Cell cell(String setting, String algorithm) {
        requireSetting(setting);
        requireKnown("an algorithm", sweep.algorithms(), algorithm);
        return cells.get(setting).get(algorithm);
    }

    private static void requireKnown(String what, List<String> known, String name) {
        if (known.stream().noneMatch(one -> one.equals(name)))
            throw new IllegalArgumentException(
                    what + " needs to be one of " + String.join("; ", known) + ", got " + Quoted.of(name));
    }

    /** The sweep and its progress. */
    @Override
    public String toString() {
        return sweep + ", " + rounds + " rounds: " + done() + " of " + size() + " runs";
    }
}
