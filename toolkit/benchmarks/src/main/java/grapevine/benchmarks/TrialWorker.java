package grapevine.benchmarks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/** The process that times trials. It prints a line for each, and ends early if one exceeds its budget. */
public final class TrialWorker {
    private static final double BASELINE_WARMUP = 0.2; // of the trial's warm-up, in a process that is warm
    private static final double OVERTIME =
            2; // slow rounds get no further block after this multiple of the planned time

    private final Budget budget;
    private final Watchdog watchdog;
    private boolean warm;

    TrialWorker(Budget budget, Watchdog watchdog) {
        this.budget = budget;
        this.watchdog = watchdog;
    }

    /** Takes the name of a report, the index of its first trial, the index after the last one, and JMH's options. */
    public static void main(String[] arguments) throws CommandLineOptionException {
        Report report =
                Reports.named(arguments[0], new CommandLineOptions(Arrays.copyOfRange(arguments, 3, arguments.length)));
        List<Trial> trials = report.trials.subList(Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));

        try (Watchdog watchdog = new Watchdog(report.budget, TrialWorker::stop)) {
            TrialWorker worker = new TrialWorker(report.budget, watchdog);
            for (Trial trial : trials) print(worker.measure(trial));
        }
    }

    private static synchronized void print(TrialResult result) {
        System.out.println(result.line());
    }

    /** Holds the lock to the end, so that the stopped trial cannot print a second line. */
    private static synchronized void stop(String reason) {
        print(TrialResult.failed(reason));
        Runtime.getRuntime().halt(0);
    }

    /** Times a trial; if its experiment refuses the setting or fails, the result says why. */
    TrialResult measure(Trial trial) {
        try (RoundTimer timer = new RoundTimer(trial.experiment().get(), trial.measures(), watchdog)) {
            timer.warmUp(budget.warmup());
            if (trial.baseline().isEmpty()) return inTurn(timer, null);
            try (RoundTimer baseline = new RoundTimer(trial.baseline().get().get(), trial.measures(), watchdog)) {
                baseline.warmUp(warm ? BASELINE_WARMUP * budget.warmup() : budget.firstWarmup());
                warm = true;
                return inTurn(timer, baseline);
            }
        } catch (IllegalArgumentException refused) {
            return TrialResult.failed("refused: " + refused.getMessage());
        } catch (RuntimeException | OutOfMemoryError failure) {
            return TrialResult.failed("failed: " + failure);
        }
    }

    /** @param baseline null if there is none */
    private TrialResult inTurn(RoundTimer timer, RoundTimer baseline) {
        List<Double> times = new ArrayList<>(), baselineTimes = new ArrayList<>();
        double allowed = 1000 * OVERTIME * budget.blocks() * budget.block();
        do {
            times.add(timer.block(budget.block()));
            if (baseline != null) baselineTimes.add(baseline.block(budget.block()));
        } while (times.size() < budget.blocks()
                && times.stream().mapToDouble(Double::doubleValue).sum() < allowed);
        return TrialResult.of(
                        times, baselineTimes, ProcessStatus.PEAK.mebibytes().orElse(Double.NaN))
                .withFirst(timer.first())
                .noting(timer.note());
    }
}
