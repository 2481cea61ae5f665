package grapevine.lab.sweeps;

import grapevine.base.Notice;
import grapevine.base.Quoted;
import grapevine.core.History;
import grapevine.core.measures.MetricTable;
import grapevine.lab.pictures.Origin;
import grapevine.lab.report.Goal;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.trials.Job;
import grapevine.lab.trials.RunStore;
import grapevine.lab.trials.Trials;
import grapevine.lab.warnings.WarningLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Does the runs of a {@link SweepPlan}, and holds their outcomes, which a {@link SweepView} reports. */
public final class SweepTrials {

    private static final long PATIENCE = 5_000_000_000L; // nanoseconds before a wait is explained

    final SweepPlan plan;
    final List<Cell> cells;
    final Pivot whole;
    final RunStore store;
    private final Trials trials;
    private final SweepProgress progress = new SweepProgress(this);

    private final Set<String> notes = new HashSet<>(); // that were printed
    private final Map<String, Integer> found = new HashMap<>(); // the runs that were done when a target was looked for

    /** Takes the published runs, and rejects cells that cannot run. */
    public SweepTrials(SweepPlan plan, ReuseCheck check) {
        this.plan = plan;
        store = new RunStore(plan.places(), check);
        cells = checkedCells(new HashMap<>());
        cells.forEach(cell -> cell.scores.beforeTarget = this::find);
        whole = Pivot.of(plan.factors(), cells.stream().map(cell -> cell.scores).toList());
        trials = new Trials(cells, store, plan.places().cluster());
        whole.table(); // rejects equal names

        boolean withData = cells.stream().allMatch(cell -> cell.published.reused == 0)
                && !waiting().stream().allMatch(store::has);
        if (plan.choices() != null) plan.choices().requireUsed(withData, plan.rounds());
        WarningLog log = new WarningLog();
        cells.forEach(cell -> cell.warnTo(log));
    }

    /** Published runs are taken before any data are loaded, so the cells are made again if these turn out to be others. */
    private List<Cell> checkedCells(Map<Object, String> loaded) {
        List<Cell> made = plan.cells().stream()
                .map(cell -> new Cell(plan, cell, store, loaded))
                .toList();
        made.forEach(Cell::check);
        PublishedCell.loadIfDisputed(made.stream().map(cell -> cell.published));
        return made.stream().anyMatch(cell -> cell.published.hasOtherData()) ? checkedCells(loaded) : made;
    }

    /** Does the missing runs, until an interrupt. */
    public synchronized void run() {
        store.printNotes();
        progress.start();
        cells.forEach(Cell::forgetFailures);
        try {
            trials.run(progress);
        } finally {
            store.restartCheck();
            store.printNotes(); // some runs are taken only after others were computed
            progress.finish();
        }
        if (!Thread.currentThread().isInterrupted()) warn();
    }

    private void warn() {

        cells.forEach(cell -> cell.warning().ifPresent(Notice.FAILED_TRAINING::print));
        List<String> missed = cells.stream()
                .filter(cell -> cell.tuning.missedTarget())
                .map(Cell::toString)
                .toList();
        if (!missed.isEmpty())
            Notice.TARGET_MISSED.print(
                    "warning: no run for tuning has reached the target in " + Quoted.of(String.join("; ", missed))
                            + ", so the one that ended nearest was taken; choose more rounds or an easier target.");
        if (plan.described().goal() != null) return;
        if (cells.stream().anyMatch(cell -> cell.tuning.planned() > 0)
                || !plan.described().tunedOrNone().isEmpty())
            whole.histories().map(History::metrics).map(MetricTable::mainMetric).forEach(this::warnOfGuess);
        noteTuningOfOwnLoss();
    }

    void warnOfGuess(String metric) {
        Goal.guessWarning(metric).filter(notes::add).ifPresent(Notice.GUESSED_GOAL::print);
    }

    /** Repeats the runs up to a target, as far as they have not measured every round on the way. */
    private synchronized void find(String target) {
        if (Objects.equals(found.put(target, done()), done())) return;
        long start = System.nanoTime();
        try {
            for (Cell cell : cells) {
                cell.find(target);
                if (System.nanoTime() - start > PATIENCE && notes.add(target))
                    Notice.FINDING_TARGET.print("The runs are repeated up to their target, to find its round; keep(\""
                            + target + "\") on the sweep finds it while they run.");
            }
        } finally {
            store.write();
            if (Thread.currentThread().isInterrupted()) found.remove(target);
        }
    }

    /** Says once if runs with a loss of their own were tuned by another. */
    private void noteTuningOfOwnLoss() {
        cells.stream()
                .filter(cell -> cell.rated().hasOwnLoss())
                .flatMap(cell -> cell.tuning.goal().stream())
                .map(goal ->
                        "The sweep has tuned by " + goal.metric() + ", which is not the loss of your own that its runs"
                                + " minimise; highest(metric) or lowest(metric) says what to tune by.")
                .filter(notes::add)
                .forEach(Notice.TUNED_BY_TASK::print);
    }

    public int done() {
        return count(Cell::done);
    }

    public int size() {
        return count(Cell::size);
    }

    /** The number of runs that were not read from any file. */
    public int computed() {
        return done() - store.taken() - count(cell -> cell.published.reused);
    }

    private int count(Function<Cell, Integer> number) {
        return cells.stream().mapToInt(number::apply).sum();
    }

    public void printNotes() {
        store.printNotes();
    }

    /** The runs that are missing, and need no others first. */
    public List<Job> waiting() {
        return cells.stream().flatMap(cell -> cell.waiting().stream()).toList();
    }

    /** Whether some run has given numbers. */
    boolean begun() {
        return whole.histories().findAny().isPresent();
    }

    /** Whether all runs were done, some gave numbers, and none ended in an error other than divergence. */
    public boolean succeeded() {
        return begun() && cells.stream().allMatch(Cell::succeeded);
    }

    /** Its runs for a published file; those that nothing identifies have no key. */
    public List<PublishedRuns.Entry> entries(boolean curves) {
        return cells.stream().flatMap(cell -> cell.entries(curves)).toList();
    }

    /** What a picture holds of its cells. */
    public List<Origin.Part> parts() {
        return cells.stream().flatMap(Cell::parts).toList();
    }

    /** The charts of some of its cells. */
    SweepCharts charts(Pivot pivot) {
        return new SweepCharts(
                pivot,
                Optional.ofNullable(plan.described().goal()),
                Origin.text(Origin.OF_SWEEPS, parts(), plan.described()));
    }
}
