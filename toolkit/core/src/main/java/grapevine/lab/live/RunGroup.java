package grapevine.lab.live;

import grapevine.base.Notice;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.Live;
import grapevine.core.History;
import grapevine.core.StoppingRule;
import grapevine.core.measures.MetricTable;
import grapevine.core.text.RoundText;
import grapevine.lab.experiments.ExperimentSettings;
import grapevine.lab.pictures.Origin;
import grapevine.lab.report.ThinnedHistory;
import grapevine.lab.running.ClientTable;
import grapevine.lab.running.RunTables;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.Choice;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.ExperimentMetrics;
import grapevine.lab.setup.FileContents;
import grapevine.lab.setup.ForkText;
import grapevine.lab.setup.Lineage;
import grapevine.lab.warnings.WarningLog;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import tech.tablesaw.api.Table;

/** The inside of a {@code Comparison}: runs with labels, which go on one after the other in one chart. */
public final class RunGroup {
    public final Map<String, LiveRun> runs;
    private final AtomicReference<Consumer<RunGroup>> catchingUp; // what an interrupt has left undone, or null
    private StoppingRule lastRule; // of the call that was interrupted, or null
    private Live lastShown = Live.open("", 0); // at first it shows nothing, and only tells where this was made

    /** The first failure of a run, which is thrown once the others have ended. */
    public static final class Failure extends IllegalStateException {
        private static final long serialVersionUID = 1;
        public final transient LiveRun run;

        private Failure(String label, LiveRun run, IllegalStateException cause) {
            super(label + ", " + cause.getMessage() + "; Comparison.failed() has all runs", cause);
            this.run = run;
        }
    }

    private RunGroup(Map<String, LiveRun> runs) {
        this(runs, new AtomicReference<>());
    }

    private RunGroup(Map<String, LiveRun> runs, AtomicReference<Consumer<RunGroup>> catchingUp) {
        this.catchingUp = catchingUp;
        this.runs = Collections.unmodifiableMap(runs);
        runs.forEach((label, run) -> run.events.label(label, runs.keySet()));
    }

    private static History history(LiveRun run) {
        return run.read(runner -> runner.loop.history());
    }

    public static RunGroup of(ExperimentSettings... experiments) {
        if (experiments.length == 0)
            throw new IllegalArgumentException("compare(experiments) needs at least one experiment, got none");

        List<String> labels = labels(experiments);
        Map<String, LiveRun> runs = new LinkedHashMap<>();
        for (int k = 0; k < experiments.length; k++) {
            try {
                runs.put(unused(labels.get(k), runs), LiveRun.of(experiments[k], Lineage.NONE, true));
            } catch (RuntimeException refused) {
                runs.values().forEach(LiveRun::close);
                throw refused;
            }
        }

        return new RunGroup(runs).announced();
    }

    private static String unused(String wanted, Map<String, LiveRun> runs) {
        String label = wanted;
        for (int again = 2; runs.containsKey(label); again++) label = wanted + " (" + again + ")";
        return label;
    }

    /** Runs that exist already. A fork is labelled by those of its changes that no run before it has. */
    public static RunGroup of(LiveRun... given) {

        if (Arrays.stream(given).distinct().count() < given.length)
            throw new IllegalArgumentException("compare(others) needs different runs, got one twice");
        Map<String, LiveRun> runs = new LinkedHashMap<>();
        List<String> labels =
                labels(Arrays.stream(given).map(run -> run.experiment).toArray(ExperimentSettings[]::new));
        boolean related = Arrays.stream(given).anyMatch(run -> !run.runner.lineage.isEmpty())
                && Arrays.stream(given)
                                .map(run -> run.runner.lineage.firstCall(run.experiment))
                                .distinct()
                                .count()
                        == 1;
        if (related)
            labels = ForkText.labels(Arrays.stream(given)
                    .map(run -> run.runner.lineage.changes())
                    .toList());
        if (Arrays.stream(given).anyMatch(run -> run.runner.savedCall != null))
            labels = Arrays.stream(given).map(LiveRun::label).toList();
        for (LiveRun run : given) runs.put(unused(labels.get(runs.size()), runs), run);
        return new RunGroup(runs);
    }

    /** Labels each experiment by the settings in which it differs from the others, or else by its algorithm. */
    private static List<String> labels(ExperimentSettings... experiments) {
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
        return Collections.unmodifiableList(labels);
    }

    public RunGroup names(String... names) {
        Arguments.required("names", names);
        if (names.length != runs.size()
                || Arrays.stream(names).distinct().count() < names.length
                || Arrays.stream(names).anyMatch(name -> name == null || name.isBlank()))
            throw new IllegalArgumentException(
                    "names(names) needs " + runs.size() + " different names, got " + Arrays.toString(names));
        Map<String, LiveRun> named = new LinkedHashMap<>();
        runs.values().forEach(run -> named.put(names[named.size()], run));
        return new RunGroup(named, catchingUp);
    }

    public static RunGroup atLastForks(Origin origin) {
        Map<String, LiveRun> runs = new LinkedHashMap<>();

        try {
            for (Origin.Part part : origin.runs()) {
                LiveRun run = LiveRun.atLastFork(part);
                runs.put(unused(part.name(), runs), run);
            }
        } catch (RuntimeException refused) {
            runs.values().forEach(LiveRun::close);
            throw refused;
        }

        return new RunGroup(runs).announced();
    }

    /** Does the rest of a picture's rounds, and says how near they came. */
    public void repeat(Origin origin) {
        List<LiveRun> all = List.copyOf(runs.values());
        runEach(run -> origin.runs().get(all.indexOf(run)).rounds() - run.rounds());
        origin.compare(parts());
    }

    private RunGroup announced() {
        WarningLog log = new WarningLog();
        for (LiveRun run : runs.values()) {
            run.warningTo(log);
            if (run.rounds() == 0)
                ExperimentMetrics.keepAttackSuccess(
                        run.simulation().task(),
                        ExperimentMetrics.onlyPoisoning(
                                run.runner.setup, runs.values().stream().map(other -> other.runner.setup)));
        }
        return this;
    }

    public void run(int rounds) {
        Map<LiveRun, Integer> due = catchingUp.get() instanceof DueRounds behind ? behind.rounds() : Map.of();
        if (!due.isEmpty()) catchingUp.set(null); // they are done along with the new ones
        if (!catchUp()) return;
        DueRounds start = new DueRounds(roundsAtLeast(due));
        keepLevel(() -> start.plus(rounds).accept(this), () -> level(start));
    }

    /** The rounds that each run should have done. */
    private record DueRounds(Map<LiveRun, Integer> rounds) implements Consumer<RunGroup> {
        DueRounds plus(int more) {
            Map<LiveRun, Integer> later = new HashMap<>(rounds);
            later.replaceAll((run, round) -> (int) Math.min(Integer.MAX_VALUE, (long) round + more));
            return new DueRounds(later);
        }

        @Override
        public void accept(RunGroup group) {
            group.runEach(run -> Math.max(0, rounds.get(run) - run.rounds()));
        }
    }

    private Map<LiveRun, Integer> roundsAtLeast(Map<LiveRun, Integer> due) {
        return runs.values().stream()
                .collect(Collectors.toMap(run -> run, run -> Math.max(run.rounds(), due.getOrDefault(run, 0))));
    }

    /** Gives each run as many rounds since a start as the furthest has done. */
    private DueRounds level(DueRounds start) {
        return start.plus(
                (int) Math.max(0, furthest(run -> run.rounds() - start.rounds().get(run))));
    }

    /** Brings the runs that an interrupt has left behind as far as the furthest; false if that is interrupted too. */
    private boolean catchUp() {
        Consumer<RunGroup> rest = catchingUp.getAndSet(null);
        lastRule = null;
        if (rest == null) return true;
        keepLevel(() -> rest.accept(this), () -> rest);
        return !Thread.currentThread().isInterrupted();
    }

    /** Does a call. If it is interrupted, the next one begins with what {@code rest} then gives. */
    private void keepLevel(Runnable call, Supplier<Consumer<RunGroup>> rest) {
        try {
            call.run();
        } finally {
            if (Thread.currentThread().isInterrupted()) catchingUp.set(rest.get());
        }
    }

    /** Runs up to a limit, such as a time. After an interrupt, all go on to where the furthest is. */
    private void upTo(double limit, ToDoubleFunction<LiveRun> position, ObjDoubleConsumer<RunGroup> rounds) {
        if (catchUp())
            keepLevel(() -> rounds.accept(this, limit), () -> {
                double reached = Math.min(limit, furthest(position));
                return group -> rounds.accept(group, reached);
            });
    }

    private double furthest(ToDoubleFunction<LiveRun> position) {
        return runs.values().stream().mapToDouble(position).max().orElseThrow();
    }

    private void runEach(ToIntFunction<LiveRun> wanted) {
        Map<LiveRun, Integer> ends = new HashMap<>();
        for (LiveRun run : runs.values())
            ends.put(run, (int) Math.min(Integer.MAX_VALUE, (long) run.rounds() + wanted.applyAsInt(run)));
        runs.values().stream().skip(1).filter(run -> ends.get(run) > 1).forEach(LiveRun::checkOptions);
        ToIntFunction<LiveRun> rounds = run -> ends.get(run) - run.rounds();
        shown(
                (int) Math.min(
                        Integer.MAX_VALUE,
                        runs.values().stream().mapToLong(rounds::applyAsInt).sum()),
                run -> (int) Math.min(Integer.MAX_VALUE, (long) run.rounds() + rounds.applyAsInt(run)),
                (run, progress) -> run.run(rounds.applyAsInt(run), progress));
    }

    public void until(double time) {
        upTo(time, run -> run.simulation().time(), RunGroup::eachUntil);
    }

    private void eachUntil(double time) {

        if (time > 0) runs.values().stream().skip(1).forEach(LiveRun::checkOptions);
        shown((run, progress) -> run.until(time, progress));
    }

    /** The runs already watch for the rule. Each ends where that stops it, so the same call needs no catching up. */
    public void until(StoppingRule rule) {
        if (rule.equals(lastRule)) catchingUp.set(null);
        if (!catchUp()) return;
        DueRounds start = new DueRounds(roundsAtLeast(Map.of()));
        keepLevel(() -> eachUntil(rule), () -> level(start));
        if (catchingUp.get() != null) lastRule = rule;
    }

    private void eachUntil(StoppingRule rule) {

        Map<LiveRun, Boolean> ended = new HashMap<>();
        shown((run, progress) -> {
            boolean stopped = run.until(rule, progress);
            if (!Thread.currentThread().isInterrupted()) ended.put(run, stopped);
        });
        runs.forEach((label, run) -> {
            if (ended.containsKey(run)) run.reportStop(label + ": ", ended.get(run));
        });
    }

    public void untilBytes(double bytes) {

        upTo(
                bytes,
                run -> run.simulation().bytes(),
                (group, limit) -> group.shown((run, progress) -> run.untilBytes(limit, progress)));
    }

    private void shown(BiConsumer<LiveRun, IntConsumer> running) {
        shown(RoundText.UNKNOWN, run -> RoundText.UNKNOWN, running);
    }

    /** @param lastRound is asked before a run goes on */
    private void shown(int total, ToIntFunction<LiveRun> lastRound, BiConsumer<LiveRun, IntConsumer> running) {
        Live live = Live.start("", total);
        lastShown = live.continuing(lastShown);
        int end = runs.values().stream().mapToInt(lastRound).max().orElseThrow();
        int[] before = {0}, skipped = {0};
        int begun = 0;
        String stopped = null; // where the latest run that did not reach its end stands
        IllegalStateException failure = null;
        List<String> warnings = new ArrayList<>();
        try {
            for (Map.Entry<String, LiveRun> entry : runs.entrySet()) {
                LiveRun run = entry.getValue();
                int start = run.rounds(), last = lastRound.applyAsInt(run);
                String which = " · experiment " + ++begun + " of " + runs.size();
                live.position(() -> RoundText.of(run.rounds(), last) + which);
                boolean complete = false;
                try {
                    running.accept(run, round -> {
                        live.expect(skipped[0] + run.skipped(), total);
                        live.update(
                                before[0] + round - start,
                                entry.getKey() + " " + run.progress.note(run.recorded()),
                                () -> chart(histories(LiveRun::recorded), Math.max(0, end)));
                    });
                    complete = !Thread.currentThread().isInterrupted();
                    run.warning().ifPresent(warning -> warnings.add(entry.getKey() + ": " + warning));
                } catch (IllegalStateException diverged) { // the others continue
                    if (failure == null) failure = new Failure(entry.getKey(), run, diverged);
                } finally {
                    before[0] += run.rounds() - start;
                    skipped[0] += run.skipped();
                    live.expect(skipped[0], total);
                    if (!complete) stopped = RoundText.stopped(run.rounds(), last) + which;
                }
                if (Thread.currentThread().isInterrupted()) break;
            }
        } finally {
            Map<String, History> newest = histories(run -> ThinnedHistory.after(before[0], run.runner.newest()));
            String position = (stopped == null ? ended(end) : stopped) + RunProgress.deviceNote(runs.values());
            live.position(() -> position);
            if (!newest.isEmpty()) live.finish(before[0], "", () -> chart(newest, 0));
        }
        warnings.forEach(Notice.FAILED_TRAINING::print);
        if (failure != null) throw failure;
    }

    private String ended(int last) {
        return RoundText.ended(runs.values().stream().mapToInt(LiveRun::rounds), last) + " · " + runs.size()
                + (runs.size() == 1 ? " experiment" : " experiments");
    }

    private static Chart chart(Map<String, History> histories, int end) {
        return Curves.growing(
                histories,
                MetricTable.mainMetric(histories.values().iterator().next().metrics()),
                end);
    }

    private Map<String, History> histories(Function<LiveRun, History> measured) {
        Map<String, History> histories = new LinkedHashMap<>();
        runs.forEach((label, run) -> {
            History history = measured.apply(run);
            if (!history.rows().isEmpty()) histories.put(label, history);
        });
        return histories;
    }

    public Chart chart() {
        return chart(
                MetricTable.mainMetric(history(runs.values().iterator().next()).metrics()), "rounds");
    }

    public Chart chart(String metric, String axis) {
        Map<String, History> histories = histories(run -> run.historyWith(metric, axis));
        boolean forks = runs.values().stream().anyMatch(run -> !run.runner.lineage.isEmpty()); // they may add metrics
        if (forks
                && histories.values().stream()
                        .anyMatch(history -> history.metrics().contains(metric)))
            histories.values().removeIf(history -> !history.metrics().contains(metric));
        Chart chart = Curves.of(histories, metric, axis);
        boolean repeatable = runs.values().stream().allMatch(run -> run.runner.savedCall == null);
        return repeatable ? chart.from(Origin.text(Origin.OF_COMPARISONS, parts(), null)) : chart;
    }

    private List<Origin.Part> parts() {
        return runs.entrySet().stream()
                .map(run -> run.getValue().part(run.getKey()))
                .toList();
    }

    public Table table() {
        return RunTables.measurements(histories(RunGroup::history).entrySet().stream()
                .map(run -> new RunTables.Measured(
                        run.getKey(),
                        run.getValue(),
                        runs.get(run.getKey()).experiment.setup()))
                .toList());
    }

    public Table clients() {
        Map<String, Table> tables = new LinkedHashMap<>();
        runs.forEach((label, run) -> tables.put(
                label, run.read(runner -> run.explained(ClientTable.of(run.experiment.setup(), runner.loop)))));
        return ClientTable.joined(tables);
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>();
        runs.forEach((label, run) -> lines.add(label + " after " + run.rounds() + " rounds"));
        return String.join("\n", lines);
    }
}
