package grapevine;

import grapevine.base.Quoted;
import grapevine.base.UserNotes;
import grapevine.charts.Chart;
import grapevine.charts.Live;
import grapevine.core.text.RoundText;
import grapevine.lab.running.TestingHint;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.RunQueue;
import grapevine.lab.store.SavedRuns;
import grapevine.lab.sweeps.Design;
import grapevine.lab.sweeps.Pivot;
import grapevine.lab.sweeps.SweepCharts;
import grapevine.lab.warnings.UnusedExamples;
import grapevine.lab.warnings.WarningLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Does the runs of a {@link Sweep} and shows their progress. {@link Results} reports them. */
final class SweepRunner {
    private static final long PATIENCE = 5_000_000_000L; // nanoseconds before a wait is explained

    final List<Cell> cells;
    final Pivot whole;
    private final Sweep sweep;
    private final int rounds;
    private final ReuseCheck check;
    private final SavedRuns saved;
    private final RunQueue<Job, Cell> queue;
    private final Set<String> notes = new HashSet<>(); // that were printed
    private final Map<String, Integer> found = new HashMap<>(); // the runs that were done when a target was looked for
    private Chart last;
    private boolean begun; // whether its progress has been shown

    /** Takes the published runs, and rejects cells that cannot run. */
    SweepRunner(Sweep sweep, int rounds, ReuseCheck check) {
        this.check = check;
        this.sweep = sweep;
        this.rounds = rounds;

        this.saved = new SavedRuns(sweep.parts.file(), check);
        Design<?> design = Design.of(sweep.factors());
        cells = IntStream.range(0, (int) design.size())
                .mapToObj(k -> new Cell(sweep, k, design.levels(k), rounds, check, saved))
                .toList();
        cells.forEach(cell -> cell.scores.beforeTarget = this::find);
        whole = Pivot.of(
                design.factors(), cells.stream().map(cell -> cell.scores).toList());
        queue = new RunQueue<>(cells, saved);
        whole.table(); // rejects equal names
        List<Cell> published = cells.stream().filter(cell -> cell.reused > 0).toList();
        cells.forEach(cell -> cell.check(published));
        WarningLog log = new WarningLog();
        cells.forEach(cell -> cell.warnTo(log));
        UnusedExamples.print(cells.stream().flatMap(Cell::firstSetup));
    }

    /**
     * Does the missing runs, and returns false if it was interrupted.
     *
     * @param chart gives that of the results so far, if there are any
     */
    synchronized boolean run(Supplier<Optional<Chart>> chart) {
        printNotes();
        Live live = Live.start("", rounds(0), shown((long) size() * rounds));
        int before = done() - saved.taken();
        cells.forEach(Cell::forgetFailures);
        TestingHint hint = new TestingHint();
        live.position(this::runsDone); // a cluster does not tell the rounds
        try {
            if (sweep.parts.cluster() == null) here(live, before, hint);
            else
                queue.on(sweep.parts.cluster()::run, job -> {
                    expect(live, before);
                    if (whole.histories().findAny().isPresent())
                        live.update(
                                rounds(0), job.name(), () -> last = chart.get().orElse(last));
                });
        } finally {
            expect(live, before);
            saved.write();
            check.restart();
            printNotes();
            last = chart.get().orElse(last);
            Chart shown = last;
            live.position(this::ended);
            if (shown != null || begun) live.finish(rounds(0), runsDone() + hint.text(), () -> shown);
        }
        if (Thread.currentThread().isInterrupted()) return false;
        cells.forEach(cell -> cell.warning().ifPresent(System.err::println));
        List<String> missed = cells.stream()
                .filter(cell -> cell.tuning.missedTarget())
                .map(Cell::toString)
                .toList();
        if (!missed.isEmpty())
            System.err.println(
                    "warning: no run for tuning has reached the target in " + Quoted.of(String.join("; ", missed))
                            + ", so the one that ended nearest was taken; choose more rounds or an easier target.");
        return true;
    }

    /** Repeats the runs up to a target, as far as they have not measured every round on the way. */
    private synchronized void find(String target) {
        if (Objects.equals(found.put(target, done()), done())) return;
        long start = System.nanoTime();
        try {
            for (Cell cell : cells) {
                cell.find(target);
                if (System.nanoTime() - start > PATIENCE && notes.add(target))
                    UserNotes.print("The runs are repeated up to their target, to find its round; keep(\"" + target
                            + "\") on the sweep finds it while they run.");
            }
        } finally {
            saved.write();
            if (Thread.currentThread().isInterrupted()) found.remove(target);
        }
    }

    /** Prints each note on published runs once. Some are taken only after others were computed. */
    void printNotes() {
        cells.stream().flatMap(cell -> cell.notes.stream()).filter(notes::add).forEach(UserNotes::print);
    }

    /** Says once if runs with a loss of their own were tuned by another. */
    void noteTuningOfOwnLoss() {
        if (sweep.parts.goal() != null) return;
        cells.stream()
                .filter(cell -> cell.rated().setup().hasOwnLoss())
                .flatMap(cell -> cell.tuning.goal().stream())
                .map(goal ->
                        "The sweep has tuned by " + goal.metric() + ", which is not the loss of your own that its runs"
                                + " minimise; highest(metric) or lowest(metric) says what to tune by.")
                .filter(notes::add)
                .forEach(UserNotes::print);
    }

    private String runsDone() {
        return done() + " of " + size() + " runs";
    }

    /** The rounds of the reported runs, which a budget of bytes may have ended early. */
    private String ended() {
        if (done() < size()) return "stopped";
        return RoundText.ended(
                whole.histories().mapToInt(history -> history.last().round()), rounds);
    }

    /** Does the missing runs one after the other, until an interrupt. */
    private void here(Live live, int before, TestingHint hint) {
        queue.here((cell, job) -> job.run((round, run) -> {
            expect(live, before);
            show(
                    live,
                    whole.row(cell.scores),
                    round,
                    job,
                    run,
                    run.countedIn(hint).text());
        }));
    }

    /** Counts runs found in the file as done before. */
    private void expect(Live live, int before) {
        live.expect(shown((long) (before + saved.taken()) * rounds), shown((long) size() * rounds));
    }

    private void show(Live live, String setting, int round, Job job, Run run, String hint) {
        live.position(() -> RoundText.of(round, job.rounds()) + " · run " + (done() + 1) + " of " + size());
        live.update(
                rounds((int) ((long) round * rounds / Math.max(1, job.rounds()))),
                job.name() + Run.deviceNote(List.of(run)) + hint,
                () -> {
                    begun = true;
                    if (job.tunes() && run.recorded().rows().size() <= 2)
                        return last; // most have only a start and an end
                    last = new SweepCharts(whole, Optional.empty(), () -> "")
                            .growing(setting, job.name(), run.recorded(), rounds);
                    return last;
                });
    }

    private int rounds(int running) {
        return shown((long) done() * rounds + running);
    }

    private static int shown(long number) {
        return (int) Math.min(Integer.MAX_VALUE, number);
    }

    int done() {
        return count(Cell::done);
    }

    int size() {
        return count(Cell::size);
    }

    /** The number of runs that were read from the saved file. */
    int saved() {
        return saved.taken();
    }

    /** The number of runs that were not read from any file. */
    int computed() {
        return done() - saved.taken() - count(cell -> cell.reused);
    }

    private int count(Function<Cell, Integer> number) {
        return cells.stream().mapToInt(number::apply).sum();
    }
}
