package grapevine.lab.sweeps;

import grapevine.charts.Chart;
import grapevine.charts.Live;
import grapevine.core.measures.MetricTable;
import grapevine.core.text.RoundText;
import grapevine.lab.live.LiveRun;
import grapevine.lab.live.RunProgress;
import grapevine.lab.trials.Job;
import grapevine.lab.trials.Trials;
import java.util.List;
import java.util.Optional;

/** The line and the growing chart of a sweep that runs. */
final class SweepProgress implements Trials.Progress {
    private final SweepTrials trials;
    private Live live;
    private int before; // runs that this call has not computed, apart from those in the file

    private Chart last;
    private boolean begun; // whether its progress has been shown

    SweepProgress(SweepTrials trials) {
        this.trials = trials;
    }

    void start() {
        live = Live.start("", rounds(0), shown((long) trials.size() * trials.plan.rounds()));
        live.position(this::runsDone); // a cluster does not tell the rounds
        before = trials.done() - trials.store.taken();
    }

    @Override
    public void afterRound(Trials.Group cell, Job job, int round, LiveRun run) {
        expect();
        int rounds = trials.plan.rounds();
        String setting = trials.whole.row(((Cell) cell).scores);
        live.position(
                () -> RoundText.of(round, job.rounds()) + " · run " + (trials.done() + 1) + " of " + trials.size());
        live.update(
                rounds((int) ((long) round * rounds / Math.max(1, job.rounds()))),
                job.name() + RunProgress.deviceNote(List.of(run)),
                () -> {
                    begun = true;
                    if (job.tunes() && run.recorded().rows().size() <= 2)
                        return last; // most have only a start and an end
                    last = new SweepCharts(trials.whole, Optional.empty(), () -> "")
                            .growing(setting, job.name(), run.recorded(), rounds);
                    return last;
                });
    }

    @Override
    public void answered(Job job) {
        expect();
        if (trials.begun()) live.update(rounds(0), job.name(), () -> last = chart());
    }

    void finish() {
        expect();
        last = chart();
        Chart shown = last;
        live.position(this::ended);
        if (shown != null || begun) live.finish(rounds(0), runsDone() + howToGoOn(), () -> shown);
    }

    /** That of the results so far, or else of the last run. */
    private Chart chart() {
        return trials.whole
                .histories()
                .findFirst()
                .map(run -> trials.charts(trials.whole).main(MetricTable.mainMetric(run.metrics())))
                .orElse(last);
    }

    private String howToGoOn() {
        return Thread.currentThread().isInterrupted() && trials.done() < trials.size()
                ? " · run() on its results goes on from here"
                : "";
    }

    private String runsDone() {
        return trials.done() + " of " + trials.size() + " runs";
    }

    /** The rounds of the reported runs, which a budget of bytes may have ended early. */
    private String ended() {
        if (trials.done() < trials.size()) return "stopped";
        return RoundText.ended(
                trials.whole.histories().mapToInt(history -> history.last().round()), trials.plan.rounds());
    }

    /** Counts runs found in the file as done before. */
    private void expect() {
        live.expect(
                shown((long) (before + trials.store.taken()) * trials.plan.rounds()),
                shown((long) trials.size() * trials.plan.rounds()));
    }

    private int rounds(int running) {
        return shown((long) trials.done() * trials.plan.rounds() + running);
    }

    private static int shown(long number) {
        return (int) Math.min(Integer.MAX_VALUE, number);
    }
}
