package grapevine;

import grapevine.base.Facade;
import grapevine.base.Facades;
import grapevine.base.files.FileNames;
import grapevine.charts.Chart;
import grapevine.charts.Drawable;
import grapevine.charts.csv.SpreadsheetCsv;
import grapevine.core.StoppingRule;
import grapevine.core.arrays.NotFinite;
import grapevine.lab.experiments.ExperimentSettings;
import grapevine.lab.live.LiveRun;
import grapevine.lab.live.RunGroup;
import grapevine.lab.pictures.Origin;
import grapevine.lab.setup.Arguments;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tech.tablesaw.api.Table;

/**
 * Several experiments side by side. With equal seeds, they share data, batches and initial models. Each is labelled by
 * the settings in which it differs from the others. If one diverges, the others continue, and the error is thrown at
 * the end; {@link #failed()} returns all of them. After an interrupt, the next call first brings the runs that are behind
 * as far as the furthest.
 */
public final class Comparison extends Facade<RunGroup> implements AutoCloseable, Drawable {
    private static final AtomicReference<Comparison> FAILED = new AtomicReference<>();

    private Comparison(RunGroup runs) {
        super(runs);
    }

    static Comparison of(Experiment... experiments) {
        return new Comparison(RunGroup.of(insides(experiments).toArray(ExperimentSettings[]::new)));
    }

    static Comparison of(Run... runs) {
        return new Comparison(RunGroup.of(insides(runs).toArray(LiveRun[]::new)));
    }

    private static <T> Stream<T> insides(Facade<T>[] all) {
        return Stream.of(Arguments.required("compare", all))
                .map(one -> Facades.inside(Arguments.required("compare", one)));
    }

    private Comparison going(Consumer<RunGroup> rounds) {
        try {
            rounds.accept(inside());
            return this;
        } catch (RuntimeException | Error failure) {
            FAILED.set(this);
            if (!(failure instanceof RunGroup.Failure one)) throw failure;
            throw one.getCause() instanceof NotFinite cause
                    ? new Divergence(one.getMessage(), Run.of(one.run), cause)
                    : new IllegalStateException(one.getMessage(), one.getCause());
        }
    }

    /** The same runs with new labels, in the order of the experiments. */
    public Comparison names(String... names) {
        return new Comparison(inside().names(names));
    }

    /** Repeats the runs shown in a PNG, PDF or SVG of a comparison; see {@link Run#from}. */
    public static Comparison from(Path picture) {
        Origin origin = Origin.from(Origin.OF_COMPARISONS, picture);
        return new Comparison(RunGroup.atLastForks(origin)).going(runs -> runs.repeat(origin));
    }

    /** As {@link #from(Path)}, by the file's name: {@code from("figure.pdf")}. */
    public static Comparison from(String picture) {
        return from(FileNames.path("from(picture)", picture));
    }

    /** Runs each experiment for this many more rounds, >= 0, one experiment after the other. */
    public Comparison run(int rounds) {
        Arguments.requireRounds(rounds);
        return going(runs -> runs.run(rounds));
    }

    /** Runs each experiment until this virtual time, >= 0, however many rounds that takes. */
    public Comparison until(double time) {
        Arguments.requireTime(time);
        return going(runs -> runs.until(time));
    }

    /** Runs each experiment until a rule stops it, and says where; see {@link Run#until(StoppingRule)}. */
    public Comparison until(StoppingRule rule) {
        for (LiveRun run : inside().runs.values()) run.watch(rule);
        return going(runs -> runs.until(rule));
    }

    /** Runs each experiment as long as its clients have sent at most this many bytes: a comparison at equal cost. */
    public Comparison untilBytes(double bytes) {
        Arguments.requireBytes(bytes);
        return going(runs -> runs.untilBytes(bytes));
    }

    /** The comparison that failed last, with all its runs. It is kept until it is closed or another one fails. */
    public static Comparison failed() {
        Comparison comparison = FAILED.get();
        if (comparison == null)
            throw new IllegalStateException(
                    "Comparison.failed() needs a comparison that failed, got none; run(rounds) returns one that succeeds");
        return comparison;
    }

    /** Plots the main metric of all runs against the rounds. */
    @Override
    public Chart chart() {
        return inside().chart();
    }

    /** Plots a metric of all runs against the rounds. */
    public Chart chart(String metric) {
        return chart(metric, "rounds");
    }

    /** Plots a metric of all runs against {@code rounds, messages, bytes, seconds, time} or, as dots, another one. */
    public Chart chart(String metric, String axis) {
        return inside().chart(metric, axis);
    }

    /** The measurements of all runs, with a column that names the run. */
    public Table table() {
        return inside().table();
    }

    /**
     * A row for each client of each run, as in {@link Run#clients}, with a column that names the run.
     *
     * <pre>{@code Plot.of(comparison.clients(), "run", "accuracy").boxes()}</pre>
     */
    public Table clients() {
        return inside().clients();
    }

    /** Writes {@link #table()} to a CSV file, completely or not at all. */
    public Comparison csv(Path path) {
        SpreadsheetCsv.save(table(), path);
        return this;
    }

    /** As {@link #csv(Path)}, by the file's name: {@code csv("runs.csv")}. */
    public Comparison csv(String path) {
        return csv(FileNames.path("csv(path)", path));
    }

    /** The runs by label, in the order of the experiments. */
    public Map<String, Run> runs() {
        Map<String, Run> runs = new LinkedHashMap<>();
        inside().runs.forEach((label, run) -> runs.put(label, Run.of(run)));
        return Collections.unmodifiableMap(runs);
    }

    /** Frees the native memory of all runs now. */
    @Override
    public void close() {
        FAILED.compareAndSet(this, null);
        inside().runs.values().forEach(LiveRun::close);
    }

    /** The labels, and how many rounds each run has done. */
    @Override
    public String toString() {
        return inside().toString();
    }
}
