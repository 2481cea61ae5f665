package grapevine.simulation.local;

import grapevine.core.traits.Activity;
import grapevine.simulation.plan.RunPlan;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * How many local steps each active client takes in a round, and in which of the round's steps h = 0, 1, ... it works.
 *
 * <p>The round has as many steps as its busiest participant needs. If the algorithm steps itself, the other clients stop
 * early. Otherwise they start late, since only the last step communicates.
 */
public final class StepCounts {
    private final int[] counts; // H_i for each row
    private final int most;
    private final boolean equal, startLate;

    private StepCounts(int[] counts, int most, boolean startLate) {
        this.counts = counts;
        this.most = most;
        this.startLate = startLate;
        boolean same = true;
        for (int count : counts) same &= count == most;
        equal = same;
    }

    /** The steps of these clients, some of which take part in the round. */
    public static StepCounts of(RunPlan plan, int[] clients, IntPredicate taking) {
        if (plan.training().work() == null)
            return equal(clients.length, plan.training().localSteps());
        int[] counts = Arrays.stream(clients).map(plan::steps).toArray();
        int most = 1;
        for (int row = 0; row < counts.length; row++) if (taking.test(clients[row])) most = Math.max(most, counts[row]);
        return new StepCounts(counts, most, !plan.algorithm().stepsItself());
    }

    /** The same number of steps for all rows. */
    public static StepCounts equal(int rows, int steps) {
        int[] counts = new int[rows];
        Arrays.fill(counts, steps);
        return new StepCounts(counts, steps, false);
    }

    /** The activity by round, with each client's local steps counted in. */
    public static IntFunction<Activity> weighted(RunPlan plan, IntFunction<Activity> activity) {
        if (plan.training().work() == null) return activity;
        int[] steps = IntStream.range(0, plan.clients()).map(plan::steps).toArray();
        double mean = Arrays.stream(steps).average().orElseThrow();
        return round -> activity.apply(round).times(client -> steps[client] / mean);
    }

    /** The number of steps of the round. */
    public int most() {
        return most;
    }

    /** Whether all rows work in all steps. */
    boolean equal() {
        return equal;
    }

    /** H_i for each row; for clients that do not take part, at most {@link #most}. */
    int[] each() {
        return Arrays.stream(counts).map(count -> Math.min(count, most)).toArray();
    }

    /** How many steps a row's client did before step h, after this many rounds of its own. */
    public long done(int row, long rounds, int h) {
        return rounds * counts[row] + h - delay(row);
    }

    private int delay(int row) {
        return startLate ? Math.max(0, most - counts[row]) : 0;
    }

    /** Whether a row's client works in step h. Algorithms may look beyond the round, where all do. */
    boolean works(int row, int h) {
        return h >= most || (h >= delay(row) && h - delay(row) < counts[row]);
    }

    /** Those of these rows that work in step h. */
    int[] working(int[] rows, int h) {
        return equal ? rows : Arrays.stream(rows).filter(row -> works(row, h)).toArray();
    }

    /** Whether each row works in step h; null if all do. */
    boolean[] mask(int h) {
        if (equal) return null;
        boolean[] mask = new boolean[counts.length];
        boolean all = true;
        for (int row = 0; row < mask.length; row++) {
            mask[row] = works(row, h);
            all &= mask[row];
        }
        return all ? null : mask;
    }

    /** The first step after h in which other ones of these rows work than in h, but at most {@code end}. */
    int nextChange(int[] rows, int h, int end) {
        if (equal) return end;
        int next = most > h ? Math.min(most, end) : end;
        for (int row : rows) {
            int change = startLate ? delay(row) : counts[row];
            if (change > h) next = Math.min(next, change);
        }
        return next;
    }
}
