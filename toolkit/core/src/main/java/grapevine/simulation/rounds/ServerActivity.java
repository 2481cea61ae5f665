package grapevine.simulation.rounds;

import grapevine.core.traits.Activity;
import grapevine.graph.MixingMatrix;
import grapevine.simulation.links.Delivery;
import grapevine.simulation.links.RoundOutcome;
import grapevine.simulation.plan.RunPlan;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * How much each client counts at a server, from its weights v_i in the means of the rounds so far; v_i = 0 in a round
 * that it misses because it is absent or its upload is dropped.
 *
 * <pre>
 *   influence_i = n E[v_i],   noise = 1 / sum_i (E[v_i^2] / E[v_i])
 * </pre>
 *
 * <p>Nothing is saved: a resumed or forked run draws the participants of the earlier rounds again, with its own settings.
 */
final class ServerActivity implements IntFunction<Activity> {
    private final RunPlan plan;
    private final double[] sums, squares;
    private int rounds;
    private boolean partial; // whether a mean has left a client out

    private ServerActivity(RunPlan plan) {
        this.plan = plan;
        sums = new double[plan.clients()];
        squares = new double[plan.clients()];
    }

    /** The activity by round, to be asked in ascending order. */
    static IntFunction<Activity> of(RunPlan plan) {
        if (!plan.mixing().availability().full()
                || plan.mixing().timeline().selects()
                || !plan.channel().reliable()
                || plan.mixing().byRound()) return new ServerActivity(plan);
        MixingMatrix W = plan.mixing().usual();
        int n = plan.clients();
        boolean equal = IntStream.range(0, n).allMatch(i -> W.weight(0, i) == W.weight(0, 0));
        Activity exact = equal ? Activity.EQUAL : new Activity(i -> 1, i -> influence(n, W.weight(0, i)), 1, false);
        return round -> exact;
    }

    @Override
    public Activity apply(int round) {
        for (; rounds <= round; rounds++) count(RoundOutcome.of(plan, rounds).delivery());
        double spread = 0;
        for (int i = 0; i < sums.length; i++) if (sums[i] > 0) spread += squares[i] / sums[i];
        return new Activity(
                i -> 1, i -> influence(sums.length, sums[i] / rounds), spread == 0 ? 1 : 1 / spread, partial);
    }

    /** No step size makes up for a weight of 0, so such a client keeps the usual one. */
    private static double influence(int clients, double meanWeight) {
        return meanWeight == 0 ? 1 : clients * meanWeight;
    }

    private void count(Delivery uploads) {
        partial |= !uploads.served || IntStream.range(0, sums.length).anyMatch(i -> uploads.weight(0, i) == 0);
        if (!uploads.served) return;
        for (int i : uploads.graph().participating()) {
            double v = uploads.weight(0, i);
            sums[i] += v;
            squares[i] += v * v;
        }
    }
}
