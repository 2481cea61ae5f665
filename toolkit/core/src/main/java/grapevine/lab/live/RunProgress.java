package grapevine.lab.live;

import grapevine.base.Notice;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.Live;
import grapevine.core.History;
import grapevine.core.StoppingRule;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.MetricTable;
import grapevine.core.text.RoundText;
import grapevine.lab.report.ThinnedHistory;
import grapevine.machine.gpu.Devices;
import grapevine.simulation.Simulation;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/** Does the rounds of a run while a line and a chart show how far they have come. */
public final class RunProgress {
    private final LiveRun run;
    private Live lastShown = Live.open("", 0); // at first it shows nothing, and only tells where this was made

    RunProgress(LiveRun run) {
        this.run = run;
    }

    public void run(int rounds) {
        int end = (int) Math.min(Integer.MAX_VALUE, (long) run.rounds() + rounds);
        shown(Live.start("", run.rounds(), end), end, progress -> run.run(rounds, progress));
    }

    public void until(double time) {
        shown(Live.open("", run.rounds()), 0, progress -> run.until(time, progress));
    }

    public void untilBytes(double bytes) {
        shown(Live.open("", run.rounds()), 0, progress -> run.untilBytes(bytes, progress));
    }

    public void until(StoppingRule rule) {
        run.watch(rule);
        boolean[] stopped = {false};
        shown(Live.open("", run.rounds()), 0, progress -> stopped[0] = run.until(rule, progress));
        if (!Thread.currentThread().isInterrupted()) run.reportStop("", stopped[0]);
    }

    private void shown(Live live, int end, Consumer<IntConsumer> running) {
        Simulation<?> loop = run.simulation();
        int start = loop.round();
        lastShown = live.continuing(lastShown);
        Runnable discountSkipped = () -> {
            if (run.skipped() > 0) live.expect(start + run.skipped(), end > 0 ? end : RoundText.UNKNOWN);
        };
        String[] note = {""}; // formatting it takes as long as a small round
        int[] noted = {-1}; // the round of its measurement
        try {
            running.accept(done -> {
                discountSkipped.run();
                History recorded = loop.recorded();
                if (recorded.last().round() != noted[0]) note[0] = note(recorded);
                noted[0] = recorded.last().round();
                live.update(done, note[0], () -> chart(loop.recorded(), end));
            });
        } finally {
            discountSkipped.run();
            History newest = ThinnedHistory.after(loop.round() - start, run.runner.newest());
            if (!newest.rows().isEmpty()) live.finish(loop.round(), note(newest), () -> chart(newest, 0));
        }
        run.warning().ifPresent(Notice.FAILED_TRAINING::print);
    }

    public String note(History history) {
        String metric = MetricTable.mainMetric(history.metrics());
        return metric
                + String.format(Locale.ROOT, " %.4g", history.last().mean(metric))
                + TestSample.remark(history.last(), metric)
                + deviceNote(List.of(run));
    }

    /** The devices of some runs for a line of progress; empty if it is the CPU and none was chosen. */
    public static String deviceNote(Collection<LiveRun> runs) {
        String devices = runs.stream().map(one -> one.runner.device).distinct().collect(Collectors.joining(", "));
        return devices.equals("cpu") && Devices.chosen().isEmpty() ? "" : " · " + devices;
    }

    private Chart chart(History history, int end) {
        return Curves.growing(Map.of(run.label(), history), MetricTable.mainMetric(history.metrics()), end);
    }
}
