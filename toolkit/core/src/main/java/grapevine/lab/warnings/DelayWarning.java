package grapevine.lab.warnings;

import grapevine.base.Change;
import grapevine.channel.Availability;
import grapevine.core.traits.PlainGossip;
import grapevine.graph.LinearGossip;
import grapevine.graph.MixingMatrix;
import grapevine.lab.setup.Setup;
import grapevine.simulation.Mixing;
import grapevine.simulation.state.AlgorithmUsage;
import grapevine.simulation.state.AlgorithmUsage.Sent;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Says where {@code delay(k)} would distort a comparison: an algorithm gets another rule, or the rule is unstable. */
final class DelayWarning {
    private static final int FEW = 300; // clients whose eigenvalues take no time
    private static final int GRAPHS = 64, PERIODS = 100, LONGEST = 100; // of the trial for other weights

    private DelayWarning() {}

    static Optional<String> of(Setup setup, ObservedRun run) {
        int k = setup.channel().delay();
        if (k == 0) return Optional.empty();
        AlgorithmUsage usage = run.usage();
        if (usage.perRound() == 0) return Optional.empty(); // the rule depends on what is sent
        String delay = "delay(" + k + ")",
                rule = "X(t) + (W - I) X(t - " + k + ")",
                staleness = "; staleness(" + k + ") ";
        String algorithm = setup.subject().method();
        if (usage.any(message -> !message.sameAge()))
            return Optional.of(delay + " gives " + algorithm + " another rule than plain averages, which get " + rule
                    + staleness + "treats all algorithms alike.");
        if (!usage.everyRound())
            return Optional.of(delay + " loses the messages that arrive in a round in which " + algorithm
                    + " sends none" + staleness + "lets them wait.");
        double gamma = setup.channel().compress() == null
                ? 1
                : setup.channel().compress().step();
        long exchanges = 1; // of the models, per round
        if (setup.algorithm() instanceof PlainGossip gossip && !Double.isNaN(gossip.linearStep())) {
            gamma *= gossip.linearStep();
            exchanges = usage.perRound();
        } else if (usage.any(Sent::coupled)) return Optional.empty(); // the linear theory does not apply
        return stable(setup, gamma, k * exchanges)
                ? Optional.empty()
                : Optional.of(delay + " is unstable on " + setup.topology().name() + ": under its rule " + rule
                        + ", the clients never agree" + staleness + "averages stably on every graph.");
    }

    private static boolean stable(Setup setup, double gamma, long k) {
        Mixing mixing =
                Change.of(setup.network().mixing(), Mixing::availability).to(new Availability());
        MixingMatrix W = mixing.usual();
        if (W.topology().clients() == 1) return true;
        if (setup.graphs() == null && !mixing.byRound() && W.topology().clients() <= FEW && W.symmetric())
            return k < new LinearGossip(W, gamma).criticalDelayInRounds() - 1e-6;
        List<MixingMatrix> weights = IntStream.range(0, setup.graphs() == null && !mixing.byRound() ? 1 : GRAPHS)
                .mapToObj(t -> mixing.at(setup.streams(), t, 0))
                .toList();
        int shorter = (int) Math.min(k, LONGEST); // for long delays only gamma k matters
        return fades(weights, gamma * k / shorter, shorter, setup.streams().of("delay"));
    }

    /** Tries the rule on one random number per client, and tells whether the changes die down. */
    private static boolean fades(List<MixingMatrix> weights, double gamma, int k, RandomGenerator random) {
        List<int[][]> senders = weights.stream().map(MixingMatrix::senders).toList();
        List<double[][]> near = weights.stream().map(MixingMatrix::nearWeights).toList();
        double[] x = random.doubles(senders.get(0).length).toArray(), change = new double[2];
        Deque<double[]> sent = new ArrayDeque<>(Collections.nCopies(k, x.clone()));
        int rounds = PERIODS * (k + 1);
        for (int t = 0; t < 2 * rounds; t++) {
            sent.addLast(x.clone());
            double[] old = sent.removeFirst();
            int[][] from = senders.get(t % senders.size());
            double[][] w = near.get(t % near.size());
            for (int i = 0; i < x.length; i++) {
                double step = -old[i];
                for (int at = 0; at < from[i].length; at++) step += w[i][at] * old[from[i][at]];
                x[i] += gamma * step;
                change[t / rounds] += step * step;
            }
        }
        return Double.isFinite(change[1]) && change[1] <= 0.9 * change[0];
    }
}
