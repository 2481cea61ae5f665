package grapevine.benchmarks;

import grapevine.Divergence;
import grapevine.Experiment;
import grapevine.Run;

/**
 * Times blocks of rounds of one run.
 *
 * <p>Each {@code run(rounds)} ends with a measurement. So rounds without measurements are timed by the history's
 * {@code seconds}, which count all of a round and nothing else. Rounds with the default measurements are timed from
 * outside, in multiples of ten, so that the last measurement is one that was due.
 *
 * <p>Default hyperparameters do not suit every model. A run that diverges starts again, and from then on stays within
 * the first half of the rounds that it completed.
 */
final class RoundTimer implements AutoCloseable {
    private static final int EVERY = 10; // rounds between two default measurements
    private static final double WARMUP_BLOCK = 1; // seconds
    private static final int GROWTH = 30; // of a block's rounds at most, since one round is a poor estimate

    private final Experiment experiment;
    private final boolean measures;
    private final Watchdog watchdog;
    private Run run;
    private int mostRounds = Integer.MAX_VALUE; // of one run
    private String note = "";
    private int rounds; // of the last block
    private double secondsPerRound;
    private double first = Double.NaN; // milliseconds

    /** Creates the run before its first round. */
    RoundTimer(Experiment experiment, boolean measures, Watchdog watchdog) {
        this.measures = measures;
        this.watchdog = watchdog;
        this.experiment = measures ? experiment : experiment.evaluateEvery(Integer.MAX_VALUE);
        run = this.experiment.run(0);
    }

    /** Runs for about this many seconds, and at least one round. */
    void warmUp(double seconds) {
        long start = System.nanoTime();
        first = block(0);
        for (double left = seconds - since(start); left > secondsPerRound; left = seconds - since(start))
            block(Math.min(left, WARMUP_BLOCK));
    }

    /** Runs for about this many seconds, and at least one round; returns the milliseconds per round. */
    double block(double seconds) {
        try {
            return timed(seconds);
        } catch (Divergence diverged) {
            if (measures || run.rounds() < 2) throw diverged;
            note = "diverges after " + run.rounds() + " rounds; earlier ones are timed";
            mostRounds = run.rounds() / 2;
            return timed(seconds);
        }
    }

    /** The milliseconds of the first round, without the set-up of the run. */
    double first() {
        return first;
    }

    /** Says if the run diverged; otherwise empty. */
    String note() {
        return note;
    }

    private double timed(double seconds) {
        int unit = measures ? EVERY : 1;
        double fitting = rounds == 0 ? 0 : Math.min(seconds / secondsPerRound, (double) GROWTH * rounds);
        rounds = Math.min(mostRounds, unit * (int) Math.max(1, Math.round(fitting / unit)));
        if (run.rounds() > mostRounds - rounds) {
            run.close();
            run = experiment.run(0);
        }
        double before = secondsInRounds();
        long start = System.nanoTime();
        watchdog.limit(seconds, () -> run.run(rounds));
        secondsPerRound = (measures ? since(start) : secondsInRounds() - before) / rounds;
        return 1000 * secondsPerRound;
    }

    private double secondsInRounds() {
        return run.history().last().seconds();
    }

    private static double since(long start) {
        return (System.nanoTime() - start) / 1e9;
    }

    @Override
    public void close() {
        run.close();
    }
}
