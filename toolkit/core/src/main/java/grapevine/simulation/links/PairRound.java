package grapevine.simulation.links;

import grapevine.graph.MixingMatrix;
import grapevine.simulation.plan.RoundNetwork;
import grapevine.simulation.plan.Route;
import grapevine.simulation.plan.RunPlan;
import java.util.Optional;

/** One event of an asynchronous run. The clocks have chosen its clients among the available ones, so these take part. */
final class PairRound extends RoundOutcome {

    PairRound(RunPlan plan, RoundNetwork network, int round) {
        super(plan, network, round);
    }

    @Override
    public boolean present(int client) {
        return true;
    }

    @Override
    public boolean computes(int client) {
        return true;
    }

    @Override
    Delivery delivery(
            int[] pair, MixingMatrix W, Optional<FaultDraws> faults, Route route, Optional<RoundOutcome> previous) {
        Optional<Delivery> before =
                previous.map(last -> new Delivery(W, last.faults(0).inPhase(faults.orElseThrow().phase), null));
        return new Delivery(W, faults.orElse(null), before.orElse(null), route);
    }

    @Override
    MixingMatrix weights(int[] pair, int exchange, Route route) {
        return network.mixing().pair(pair[0], pair[1], plan.streams(), round);
    }

    @Override
    long[] path(int exchange) {
        return new long[] {round};
    }
}
