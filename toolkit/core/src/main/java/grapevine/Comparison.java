package grapevine;

import grapevine.base.files.FileNames;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.Drawable;
import grapevine.charts.Live;
import grapevine.charts.Tables;
import grapevine.core.History;
import grapevine.core.StoppingRule;
import grapevine.core.arrays.NotFinite;
import grapevine.core.measures.MetricTable;
import grapevine.core.text.RoundText;
import grapevine.lab.report.ThinnedHistory;
import grapevine.lab.running.ClientTable;
import grapevine.lab.running.RunTables;
import grapevine.lab.running.TestingHint;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.Choice;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.FileContents;
import grapevine.lab.setup.ForkText;
import grapevine.lab.setup.Saving;
import grapevine.lab.warnings.UnusedExamples;
import grapevine.lab.warnings.WarningLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import tech.tablesaw.api.Table;

/**
 * Several experiments side by side. With equal seeds, they share data, batches and initial models. Each is labelled by
 * the settings in which it differs from the others. If one diverges, the others continue, and the error is thrown at
 * the end; {@link #failed()} returns all of them.
 */
public final class Comparison implements AutoCloseable, Drawable {
    private static final AtomicReference<Comparison> FAILED = new AtomicReference<>();

    private final Map<String, Run> runs;
    private Live lastShown = Live.open("", 0); // at first it shows nothing, and only tells where this was made

    private Comparison(Map<String, Run> runs) {
        this.runs = runs;
        runs.forEach((label, run) -> run.events.label(label, runs.keySet()));
    }

    static Comparison of(Experiment... experiments) {
        if (Arguments.required("compare", experiments).length == 0)
            throw new IllegalArgumentException("compare(experiments) needs at least one experiment, got none");
        for (Experiment experiment : experiments) Arguments.required("compare", experiment);
        Saving.requireOwnFiles(
                "compare(experiments)",
                Arrays.stream(experiments).map(e -> e.setup().checkpointEvery()));
        List<String> labels = labels(experiments);
        Map<String, Run> runs = new LinkedHashMap<>();
        for (int k = 0; k < experiments.length; k++) {
            try {
                runs.put(unused(labels.get(k), runs), Run.of(experiments[k], true));
            } catch (RuntimeException refused) {
                runs.values().forEach(Run::close);
                throw refused;
            }
        }
        WarningLog log = new WarningLog();
        runs.values().forEach(run -> run.warningTo(log));
        UnusedExamples.print(runs.values().stream().map(run -> run.experiment().setup()));
        return new Comparison(Collections.unmodifiableMap(runs));
    }

    private static String unused(String wanted, Map<String, Run> runs) {
        String label = wanted;
        for (int again = 2; runs.containsKey(label); again++) label = wanted + " (" + again + ")";
        return label;
    }

    /** Runs that exist already. A fork is labelled by those of its changes that no run before it has. */
    static Comparison of(Run... given) {
        for (Run run : given) Arguments.required("compare", run);
        if (Arrays.stream(given).distinct().count() < given.length)
            throw new IllegalArgumentException("compare(others) needs different runs, got one twice");
        Saving.requireOwnFiles(
                "compare(others)",
                Arrays.stream(given).map(run -> run.experiment().setup().checkpointEvery()));
        Map<String, Run> runs = new LinkedHashMap<>();
        List<String> labels = labels(Arrays.stream(given).map(Run::experiment).toArray(Experiment[]::new));
        boolean related = Arrays.stream(given).anyMatch(run -> !run.lineage().isEmpty())
                && Arrays.stream(given)
                                .map(run -> run.lineage().firstCall(run.experiment()))
                                .distinct()
                                .count()
                        == 1;
        if (related)
            labels = ForkText.labels(
                    Arrays.stream(given).map(run -> run.lineage().changes()).toList());
        for (Run run : given) runs.put(unused(labels.get(runs.size()), runs), run);
        return new Comparison(Collections.unmodifiableMap(runs));
    }

    /** Labels each experiment by the settings in which it differs from the others, or else by its algorithm. */
    private static List<String> labels(Experiment... experiments) {
        if (experiments.length == 1)
            return List.of(FileContents.hidden(experiments[0].toString(), experiments[0].setup()));
        List<List<Choice>> choices = Arrays.stream(experiments)
                .map(e -> Choice.all(e.setup().unsaved()))
                .toList();
        List<String> labels = new ArrayList<>();
        for (List<Choice> own : choices) {
            List<Choice> telling = new ArrayList<>(own);
            telling.removeIf(choice -> choices.stream().allMatch(other -> other.contains(choice)));
            if (telling.isEmpty())
                own.stream().filter(choice -> choice.axis().equals("algorithm")).forEach(telling::add);
            String label = telling.stream().map(Choice::label).collect(Collectors.joining(", "));
            labels.add(DataFiles.withoutFolders(label, experiments[labels.size()].setup()));
        }
        return labels;
    }

    /** The same runs with new labels, in the order of the experiments. */
    public Comparison names(String... names) {
        Arguments.required("names", names);
        if (names.length != runs.size()
                || Arrays.stream(names).distinct().count() < names.length
                || Arrays.stream(names).anyMatch(name -> name == null || name.isBlank()))
            throw new IllegalArgumentException(
                    "names(names) needs " + runs.size() + " different names, got " + Arrays.toString(names));
        Map<String, Run> named = new LinkedHashMap<>();
        runs.values().forEach(run -> named.put(names[named.size()], run));
        return new Comparison(Collections.unmodifiableMap(named));
    }

    /** Repeats the runs shown in a PNG, PDF or SVG of a comparison; see {@link Run#from}. */
    public static Comparison from(Path picture) {
        Origin origin = Origin.from(Comparison.class, picture);
        Map<String, Run> runs = new LinkedHashMap<>();
        Map<Run, Integer> rounds = new HashMap<>(); // still to do
        try {
            for (Origin.Part part : origin.runs()) {
                Run run = Run.atLastFork(part);
                runs.put(unused(part.name(), runs), run);
                rounds.put(run, part.rounds() - run.rounds());
            }
        } catch (RuntimeException refused) {
            runs.values().forEach(Run::close);
            throw refused;
        }
        WarningLog log = new WarningLog();
        runs.values().forEach(run -> run.warningTo(log));
        UnusedExamples.print(runs.values().stream().map(run -> run.experiment().setup()));
        Comparison again = new Comparison(Collections.unmodifiableMap(runs));
        again.runEach(rounds::get);
        origin.compare(again.parts());
        return again;
    }

    /** As {@link #from(Path)}, by the file's name: {@code from("figure.pdf")}. */
    public static Comparison from(String picture) {
        return from(FileNames.path("from(picture)", picture));
    }

    /** Runs each experiment for this many more rounds, >= 0, one experiment after the other. */
    public Comparison run(int rounds) {
        Arguments.requireRounds(rounds);
        return runEach(run -> rounds);
    }

    private Comparison runEach(ToIntFunction<Run> wanted) {
        Map<Run, Integer> ends = new HashMap<>();
        for (Run run : runs.values())
            ends.put(run, (int) Math.min(Integer.MAX_VALUE, (long) run.rounds() + wanted.applyAsInt(run)));
        runs.values().stream().skip(1).filter(run -> ends.get(run) > 1).forEach(Run::checkOptions);
        ToIntFunction<Run> rounds = run -> ends.get(run) - run.rounds();
        return shown(
                (int) Math.min(
                        Integer.MAX_VALUE,
                        runs.values().stream().mapToLong(rounds::applyAsInt).sum()),
                run -> (int) Math.min(Integer.MAX_VALUE, (long) run.rounds() + rounds.applyAsInt(run)),
                (run, progress) -> run.run(rounds.applyAsInt(run), progress));
    }

    /** Runs each experiment until this virtual time, >= 0, however many rounds that takes. */
    public Comparison until(double time) {
        Arguments.requireTime(time);
        if (time > 0) runs.values().stream().skip(1).forEach(Run::checkOptions);
        return shown((run, progress) -> run.until(time, progress));
    }

    /** Runs each experiment until a rule stops it, and says where; see {@link Run#until(StoppingRule)}. */
    public Comparison until(StoppingRule rule) {
        for (Run run : runs.values()) run.watch(rule);
        Map<Run, Boolean> ended = new HashMap<>();
        shown((run, progress) -> {
            boolean stopped = run.until(rule, progress);
            if (!Thread.currentThread().isInterrupted()) ended.put(run, stopped);
        });
        runs.forEach((label, run) -> {
            if (ended.containsKey(run)) run.reportStop(label + ": ", ended.get(run));
        });
        return this;
    }

    /** Runs each experiment as long as its clients have sent at most this many bytes: a comparison at equal cost. */
    public Comparison untilBytes(double bytes) {
        Arguments.requireBytes(bytes);
        return shown((run, progress) -> run.untilBytes(bytes, progress));
    }

    private Comparison shown(BiConsumer<Run, IntConsumer> running) {
        return shown(RoundText.UNKNOWN, run -> RoundText.UNKNOWN, running);
    }

    /** @param lastRound is asked before a run goes on */
    private Comparison shown(int total, ToIntFunction<Run> lastRound, BiConsumer<Run, IntConsumer> running) {
        Live live = Live.start("", total);
        lastShown = live.continuing(lastShown);
        try {
            all(live, total, lastRound, running);
        } catch (RuntimeException | Error failure) {
            FAILED.set(this);
            throw failure;
        }
        return this;
    }

    private void all(Live live, int total, ToIntFunction<Run> lastRound, BiConsumer<Run, IntConsumer> running) {
        int end = runs.values().stream().mapToInt(lastRound).max().orElseThrow();
        int[] before = {0}, skipped = {0};
        int begun = 0;
        TestingHint hint = new TestingHint();
        String stopped = null; // where the latest run that did not reach its end stands
        IllegalStateException failure = null;
        List<String> warnings = new ArrayList<>();
        try {
            for (Map.Entry<String, Run> entry : runs.entrySet()) {
                Run run = entry.getValue();
                int start = run.rounds(), last = lastRound.applyAsInt(run);
                String which = " · experiment " + ++begun + " of " + runs.size();
                live.position(() -> RoundText.of(run.rounds(), last) + which);
                boolean complete = false;
                try {
                    running.accept(run, round -> {
                        live.expect(skipped[0] + run.skipped(), total);
                        live.update(
                                before[0] + round - start,
                                entry.getKey() + " " + run.note(run.recorded())
                                        + run.countedIn(hint).text(),
                                () -> chart(histories(Run::recorded), Math.max(0, end)));
                    });
                    complete = !Thread.currentThread().isInterrupted();
                    run.warning().ifPresent(warning -> warnings.add(entry.getKey() + ": " + warning));
                } catch (IllegalStateException diverged) { // the others continue
                    if (failure == null) failure = named(entry.getKey(), run, diverged);
                } finally {
                    before[0] += run.rounds() - start;
                    skipped[0] += run.skipped();
                    live.expect(skipped[0], total);
                    if (!complete) stopped = RoundText.stopped(run.rounds(), last) + which;
                }
                if (Thread.currentThread().isInterrupted()) break;
            }
        } finally {
            Map<String, History> newest = histories(run -> ThinnedHistory.after(before[0], run.newest()));
            String position = (stopped == null ? ended(end) : stopped) + Run.deviceNote(runs.values()) + hint.text();
            live.position(() -> position);
            if (!newest.isEmpty()) live.finish(before[0], "", () -> chart(newest, 0));
        }
        warnings.forEach(System.err::println);
        if (failure != null) throw failure;
    }

    private String ended(int last) {
        return RoundText.ended(runs.values().stream().mapToInt(Run::rounds), last) + " · " + runs.size()
                + (runs.size() == 1 ? " experiment" : " experiments");
    }

    private static IllegalStateException named(String label, Run run, IllegalStateException diverged) {
        String message = label + ", " + diverged.getMessage() + "; Comparison.failed() has all runs";
        return diverged instanceof NotFinite
                ? new Divergence(message, run, diverged)
                : new IllegalStateException(message, diverged);
    }

    /** The comparison that failed last, with all its runs. It is kept until it is closed or another one fails. */
    public static Comparison failed() {
        Comparison comparison = FAILED.get();
        if (comparison == null)
            throw new IllegalStateException(
                    "Comparison.failed() needs a comparison that failed, got none; run(rounds) returns one that succeeds");
        return comparison;
    }

    private static Chart chart(Map<String, History> histories, int end) {
        return Curves.growing(
                histories,
                MetricTable.mainMetric(histories.values().iterator().next().metrics()),
                end);
    }

    private Map<String, History> histories(Function<Run, History> measured) {
        Map<String, History> histories = new LinkedHashMap<>();
        runs.forEach((label, run) -> {
            History history = measured.apply(run);
            if (!history.rows().isEmpty()) histories.put(label, history);
        });
        return histories;
    }

    /** Plots the main metric of all runs against the rounds. */
    @Override
    public Chart chart() {
        return chart(MetricTable.mainMetric(
                histories(Run::history).values().iterator().next().metrics()));
    }

    /** Plots a metric of all runs against the rounds. */
    public Chart chart(String metric) {
        return chart(metric, "rounds");
    }

    /** Plots a metric of all runs against {@code rounds, messages, bytes, seconds, time} or, as dots, another one. */
    public Chart chart(String metric, String axis) {
        Map<String, History> histories = histories(run -> run.historyWith(metric, axis));
        boolean forks = runs.values().stream().anyMatch(run -> !run.lineage().isEmpty()); // they may add metrics
        if (forks
                && histories.values().stream()
                        .anyMatch(history -> history.metrics().contains(metric)))
            histories.values().removeIf(history -> !history.metrics().contains(metric));
        return Curves.of(histories, metric, axis).from(Origin.text(Comparison.class, parts(), null));
    }

    private List<Origin.Part> parts() {
        return runs.entrySet().stream()
                .map(run -> run.getValue().part(run.getKey()))
                .toList();
    }

    /** The measurements of all runs, with a column that names the run. */
    public Table table() {
        return RunTables.measurements(histories(Run::history).entrySet().stream()
                .map(run -> new RunTables.Measured(
                        run.getKey(),
                        run.getValue(),
                        runs.get(run.getKey()).experiment().setup()))
                .toList());
    }

    /**
     * A row for each client of each run, as in {@link Run#clients}, with a column that names the run.
     *
     * <pre>{@code Plot.of(comparison.clients(), "run", "accuracy").boxes()}</pre>
     */
    public Table clients() {
        Map<String, Table> tables = new LinkedHashMap<>();
        runs.forEach((label, run) -> tables.put(label, run.clients()));
        return ClientTable.joined(tables);
    }

    /** Writes {@link #table()} to a CSV file, completely or not at all. */
    public Comparison csv(Path path) {
        Tables.save(table(), path);
        return this;
    }

    /** As {@link #csv(Path)}, by the file's name: {@code csv("runs.csv")}. */
    public Comparison csv(String path) {
        return csv(FileNames.path("csv(path)", path));
    }

    /** The runs by label, in the order of the experiments. */
    public Map<String, Run> runs() {
        return runs;
    }

    /** Frees the native memory of all runs now. */
    @Override
    public void close() {
        FAILED.compareAndSet(this, null);
        runs.values().forEach(Run::close);
    }

    /** The labels, and how many rounds each run has done. */
    @Override
    public String toString() {
        List<String> lines = new ArrayList<>();
        runs.forEach((label, run) -> lines.add(label + " after " + run.rounds() + " rounds"));
        return String.join("\n", lines);
    }
}
