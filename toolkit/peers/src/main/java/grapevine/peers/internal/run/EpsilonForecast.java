package grapevine.peers.internal.run;

import ai.djl.ndarray.NDList;
import grapevine.simulation.Observation;
import grapevine.simulation.PeerSimulation;
import grapevine.simulation.Plan;
import grapevine.simulation.state.RealPeer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * What the rest of a plan will cost a site, if later rounds take as many gradients as those of a short trial.
 *
 * @param gradients that are still to be taken
 * @param epsilon at the plan's end, with all that was spent before
 * @param lastRound how many rounds are done when the site reaches its limit, or the plan its end
 */
record EpsilonForecast(double samplingRate, long gradients, double epsilon, int lastRound) {
    private static final int TRIED = 3; // rounds

    /** Tries the first rounds of a private plan. Nothing of them is sent or kept. */
    static EpsilonForecast of(Plan plan, float[] start, int client, int done, int rounds, SiteLedger ledger) {
        Trial trial = new Trial(client);
        Plan quiet = plan.with(Plan::ownsTask)
                .to(false)
                .with(Plan::observation)
                .to(new Observation(Integer.MAX_VALUE, List.of(), null));
        int tried = Math.min(TRIED, rounds);
        long[] taken = new long[tried + 1]; // after so many rounds
        try (PeerSimulation peer = PeerSimulation.of(quiet, start, trial)) {
            peer.simulation().run(tried, round -> taken[round] = trial.gradients);
        }
        double perRound = (double) (taken[tried] - taken[1]) / Math.max(1, tried - 1);
        IntToLongFunction after =
                round -> round <= tried ? taken[round] : taken[tried] + (long) Math.ceil(perRound * (round - tried));
        long before = after.applyAsLong(done), left = after.applyAsLong(rounds) - before;
        int allowed = done, refused = rounds + 1;
        while (refused - allowed > 1) {
            int middle = (allowed + refused) / 2;
            if (ledger.allows(trial.rate, after.applyAsLong(middle) - before)) allowed = middle;
            else refused = middle;
        }
        return new EpsilonForecast(trial.rate, left, ledger.epsilonAfter(trial.rate, left), allowed);
    }

    /** Counts gradients, and answers each message with itself. */
    private static final class Trial implements RealPeer {
        private final int client;
        private long gradients;
        private double rate = 1;

        Trial(int client) {
            this.client = client;
        }

        @Override
        public int client() {
            return client;
        }

        @Override
        public Map<Integer, NDList> exchange(
                int round, int call, NDList own, List<Integer> receivers, List<Integer> senders) {
            return senders.stream().collect(Collectors.toMap(sender -> sender, sender -> own));
        }

        @Override
        public Optional<RandomGenerator> nextPrivateGradient(double samplingRate) {
            gradients++;
            rate = samplingRate;
            return Optional.empty();
        }
    }
}
