package grapevine;

import grapevine.base.Facade;
import grapevine.base.files.FileNames;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.Drawable;
import grapevine.charts.Style;
import grapevine.charts.SweepPlot;
import grapevine.charts.csv.SpreadsheetCsv;
import grapevine.core.ConfidenceInterval;
import grapevine.core.History;
import grapevine.lab.pictures.Origin;
import grapevine.lab.setup.Arguments;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.sweeps.SeedRuns;
import grapevine.lab.sweeps.SweepPlan;
import grapevine.lab.sweeps.SweepSettings;
import grapevine.lab.sweeps.SweepTrials;
import grapevine.lab.sweeps.SweepView;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.DoubleFunction;
import tech.tablesaw.api.Table;

/**
 * The results of a {@link Sweep} so far. A score is the mean over clients after the last round. Each cell shows the
 * mean and sample standard deviation over seeds, or says that a seed diverged or failed.
 *
 * <p>Seeds are also missing if the sweep was interrupted or waits for a cluster, or if their metric is not finite.
 * Tables then count the seeds that have a score, and {@code mean}, {@code deviation}, {@code values} and {@code
 * difference} give NaN. Curves, {@code average} and {@code tidy} use the runs that ended, and say so. Dots, heat maps
 * and ranks leave such a cell out, with a note. A run whose loss explodes but stays finite keeps its score, with a
 * warning.
 */
public final class Results extends Facade<SweepView> implements Drawable {

    Results(SweepTrials trials) {
        this(new SweepView(trials));
    }

    private Results(SweepView view) {
        super(view);
    }

    /**
     * The results with one factor in the rows of their tables, and another in the columns. Further factors add rows. Calls
     * that take a setting and an algorithm then mean such a row and column.
     *
     * <pre>{@code results.by("attack", "defence").latex("accuracy")}</pre>
     */
    public Results by(String rows, String columns) {
        return new Results(inside().by(rows, columns));
    }

    /** The results whose tables and charts show only these numbers or labels of a factor: {@code where("alpha", 0.1)}. */
    public Results where(String factor, Object... values) {
        return new Results(inside().where(factor, values));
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
        return inside().plot(x, y);
    }

    /**
     * All measurements as one table: a column for each factor, for what was tuned, the seed, the round and each metric.
     * Factors of numbers are columns of numbers. Runs that diverged, failed or are not done have no rows, and the
     * table's name counts them.
     *
     * @param metrics further columns that are derived, such as {@code spectralGap} or {@code accuracy_p10}
     */
    public Table tidy(String... metrics) {
        return inside().tidy(metrics);
    }

    /**
     * The final scores with a row for each run and client, and a column for each factor and the seed. Attackers and
     * crashed clients have no row. A number of the whole run is repeated in each of its rows.
     *
     * <pre>{@code Plot.of(results.clients(), "alpha", "accuracy").colour("algorithm").boxes()}</pre>
     *
     * @param metrics further columns: derived ones such as {@code spectralGap}, and your own with a number for each client
     */
    public Table clients(String... metrics) {
        return inside().clients(metrics);
    }

    /** Repeats the sweep shown in a PNG, PDF or SVG, including the tuning of learning rates; see {@link Run#from}. */
    public static Results from(Path picture) {
        Origin origin = Origin.from(Origin.OF_SWEEPS, picture);
        int rounds = Objects.requireNonNullElse(
                origin.sweep().steps(), origin.runs().get(0).rounds());
        SweepTrials again = new SweepTrials(SweepPlan.of(SweepSettings.from(origin), rounds), new ReuseCheck());
        again.run();
        origin.compare(again.parts());
        return new Results(again);
    }

    /** As {@link #from(Path)}, by the file's name: {@code from("figure.pdf")}. */
    public static Results from(String picture) {
        return from(FileNames.path("from(picture)", picture));
    }

    /** Continues the sweep after an interrupt or a failure. */
    public Results run() {
        inside().trials.run();
        return this;
    }

    /** The number of runs done, including those for tuning. */
    public int done() {
        return inside().trials.done();
    }

    /** The total number of runs, including those for tuning. */
    public int size() {
        return inside().trials.size();
    }

    /** The number of runs that were computed, and not read from a file. */
    public int computed() {
        return inside().trials.computed();
    }

    /** The mean over seeds; NaN if a seed diverged, failed or was not run. */
    public double mean(String setting, String algorithm, String metric) {
        return inside().cell(setting, algorithm, metric).mean(metric);
    }

    /** The sample standard deviation over seeds; NaN for a single seed, or if the mean is NaN. */
    public double deviation(String setting, String algorithm, String metric) {
        return inside().cell(setting, algorithm, metric).deviation(metric);
    }

    /** The last value for each seed, in the order of {@link Sweep#seeds}; all NaN if one diverged, failed or was not run. */
    public double[] values(String setting, String algorithm, String metric) {
        return inside().cell(setting, algorithm, metric).values(metric);
    }

    /** {@link #mean(String, String, String)} for a sweep without settings, or with one. */
    public double mean(String algorithm, String metric) {
        return mean(inside().only("mean", "algorithm, metric"), algorithm, metric);
    }

    /** {@link #deviation(String, String, String)} for a sweep without settings, or with one. */
    public double deviation(String algorithm, String metric) {
        return deviation(inside().only("deviation", "algorithm, metric"), algorithm, metric);
    }

    /** {@link #values(String, String, String)} for a sweep without settings, or with one. */
    public double[] values(String algorithm, String metric) {
        return values(inside().only("values", "algorithm, metric"), algorithm, metric);
    }

    /** An algorithm minus a baseline in one setting, paired by seed; {@code above(0)} gives the verdict. */
    public ConfidenceInterval difference(String setting, String algorithm, String baseline, String metric) {
        return ConfidenceInterval.paired(values(setting, algorithm, metric), values(setting, baseline, metric));
    }

    /** An algorithm minus a baseline in the mean over all settings, paired by seed. */
    public ConfidenceInterval difference(String algorithm, String baseline, String metric) {
        return ConfidenceInterval.paired(
                inside().overSettings(algorithm, metric), inside().overSettings(baseline, metric));
    }

    /**
     * The measurements of an algorithm in a setting: each metric has one number per seed, its mean over clients.
     * {@link Curves} can plot them beside your own curves. If seeds diverged, failed or were not run, it has only
     * the others; then its text and its charts say so, as in "2 of 6 seeds".
     */
    public History average(String setting, String algorithm) {
        return inside().average(setting, algorithm);
    }

    /** {@link #average(String, String)} for a sweep without settings, or with one. */
    public History average(String algorithm) {
        return average(inside().only("average", "algorithm"), algorithm);
    }

    /** {@link #rate(String, String)} for a sweep without settings, or with one. */
    public double rate(String algorithm) {
        return rate(inside().only("rate", "algorithm"), algorithm);
    }

    /** The chosen learning rate; NaN if the algorithm kept its own. */
    public double rate(String setting, String algorithm) {
        return inside().cell(setting, algorithm).tuning.rate();
    }

    /** {@link #table(String)} for the main metric. */
    public Table table() {
        return table(inside().headline());
    }

    /** A column for each algorithm, or each value of the last factor, and a row for the others; see {@link #by}. */
    public Table table(String metric) {
        return inside().table(metric);
    }

    /** The same with another text for each number, such as {@code x -> String.format("%.1f", 100 * x)} for percentages. */
    public Table table(String metric, DoubleFunction<String> format) {
        return inside().table(metric, format);
    }

    /** {@link #against(String, String)} for the main metric. */
    public Table against(String baseline) {
        return against(baseline, inside().headline());
    }

    /**
     * The difference between each algorithm and a baseline, paired by seed: the mean and its 95 % confidence interval
     * from Student's t distribution.
     *
     * @param baseline one of the algorithms, or a value of another factor, such as {@code alpha = 1}
     */
    public Table against(String baseline, String metric) {
        return inside().against(baseline, metric);
    }

    /** The chosen learning rates and tuned factors. One at an end of those tried is marked, since a better one may lie beyond it. */
    public Table rates() {
        return inside().tables().rates();
    }

    /** The error messages of runs that diverged or failed, with their seeds if other seeds ended. */
    public Table failures() {
        return inside().tables().failures();
    }

    /**
     * A table of the numbers reported in a paper, with those measured here below them.
     *
     * @param paper a name for the reported numbers, such as {@code CIFAR-100, ResNet-50}
     * @param reported a row per setting, a column per algorithm; NaN if the paper has none
     */
    public Table beside(String paper, double[][] reported) {
        return beside(paper, reported, inside().headline());
    }

    /** The same for another metric. */
    public Table beside(String paper, double[][] reported, String metric) {
        return beside(paper, reported, metric, SeedRuns.THREE_DECIMALS);
    }

    /** The same with another text for each number, the paper's too; see {@link #table(String, DoubleFunction)}. */
    public Table beside(String paper, double[][] reported, String metric, DoubleFunction<String> format) {
        return inside().beside(paper, reported, metric, format);
    }

    /** {@link #latex(String)} for the main metric. */
    public String latex() {
        return latex(inside().headline());
    }

    /**
     * {@link #table(String)} in LaTeX, for the package {@code booktabs}. The best value of each setting is bold, and so
     * are those that the seeds cannot tell from it, as in {@link #against}. If that is the whole row, or if there is one
     * seed, nothing is bold. For your own metrics, {@link Sweep#highest}
     * or {@link Sweep#lowest} defines which value is best. A table that is too wide for one column spans both, and
     * shrinks if it still does not fit.
     */
    public String latex(String metric) {
        return latex(metric, "");
    }

    /** {@link #latex(String)} with a label for references, such as {@code tab:accuracy}; empty for none. */
    public String latex(String metric, String label) {
        return inside().latexTable(metric, label, null, Style.SANS);
    }

    /**
     * The same with another text for each number, such as {@code x -> String.format("%.1f", 100 * x)} for percentages.
     *
     * <p>Names and formatted numbers are text, so % and $ are printed as they are. Greek letters and common signs
     * become commands for pdfLaTeX. For other letters, a comment above the table names the package or engine that they
     * need.
     */
    public String latex(String metric, String label, DoubleFunction<String> format) {
        return latex(metric, label, format, Style.SANS);
    }

    /** {@link #latex(String, String)} with formulas in names: {@code latex("accuracy", "", Style.SERIF.math(true))}. */
    public String latex(String metric, String label, Style style) {
        return inside().latexTable(metric, label, null, style);
    }

    /** {@link #latex(String, String, DoubleFunction)} with the formulas of a style in its names. */
    public String latex(String metric, String label, DoubleFunction<String> format, Style style) {
        Arguments.required("latex", format);
        return inside().latexTable(metric, label, format, style);
    }

    /**
     * Answers for the reproducibility checklists of conferences, as Markdown: seeds, tuning of learning rates, error
     * bars, hardware, time, versions, data and their licences.
     */
    public String checklist() {
        return inside().checklist();
    }

    /** Writes {@link #tidy} to a CSV file, completely or not at all. */
    public Results csv(Path path) {
        SpreadsheetCsv.save(tidy(), path);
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
        inside().publish(path, false);
        return this;
    }

    /** As {@link #publish(Path)}, by the file's name: {@code publish("published.csv")}. */
    public Results publish(String path) {
        return publish(FileNames.path("publish(path)", path));
    }

    /** {@link #publish} with every measurement of the reported runs, so that others get the curves as well. */
    public Results publishCurves(Path path) {
        inside().publish(path, true);
        return this;
    }

    /** As {@link #publishCurves(Path)}, by the file's name: {@code publishCurves("curves.csv")}. */
    public Results publishCurves(String path) {
        return publishCurves(FileNames.path("publishCurves(path)", path));
    }

    /** False while the first runs wait for a cluster. */
    @Override
    public boolean hasChart() {
        return inside().hasChart();
    }

    /** Plots the main metric for each setting or, if there is only one, against the rounds. */
    @Override
    public Chart chart() {
        return inside().chart();
    }

    /**
     * A heat map for settings whose scores cannot be compared: darker cells are nearer to the best
     * of their setting.
     *
     * <p>The worst quarter of the cells share the lightest shade, so that a few failures do not
     * hide the other differences.
     */
    public Chart relativeHeatMap() {
        return inside().relativeHeatMap();
    }

    /** {@link #tuning(String)} for a sweep without settings, or with one. */
    public Chart tuning() {
        return tuning(inside().only("tuning", ""));
    }

    /**
     * Plots the held-out score of each learning rate tried in a setting, with a line for each algorithm.
     * A rate that diverged or failed is a cross beyond the worst score.
     */
    public Chart tuning(String setting) {
        return inside().tuning(setting);
    }

    /**
     * Compares the ranking of the algorithms in a paper with the ranking here, by the main metric in one setting.
     *
     * @param paper a name for the reported numbers
     * @param reported the paper's numbers, one per algorithm; NaN if it has none
     */
    public Chart ranks(String paper, String setting, double... reported) {
        return inside().ranks(paper, setting, reported);
    }

    /** The same for a sweep without settings, or with one. */
    public Chart ranks(String paper, double... reported) {
        return inside().ranks(paper, reported);
    }

    /** The sweep and its progress. */
    @Override
    public String toString() {
        return inside().toString();
    }
}
