package grapevine.combinations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Run;
import grapevine.algorithms.Bristle;
import grapevine.algorithms.JustOneByte;
import grapevine.algorithms.JustOneByteWithLog;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.PushSum;
import grapevine.base.Records;
import grapevine.consensus.CentredClipping;
import grapevine.core.Metric;
import grapevine.core.OnUpdates;
import grapevine.graph.ColumnStochasticWeights;
import grapevine.graph.OnePeerExponential;
import grapevine.graph.RandomRegular;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Compares what a run says about its options with what they do. */
final class OptionChecks {

    private static final double SMALL_RADIUS = 1e-4;

    private OptionChecks() {}

    /** One option of the case changes the models, bytes or time, or the case is refused. */
    static String effect(Case c, Option option) {
        Case without = c.without(option::equals);
        if (!c.options().contains(option)
                || Trial.of(c).refused()
                || Trial.of(without).refused()) return "needed";
        double distance = Trial.of(c).outcome().distance(Trial.of(without).outcome());
        if (distance > 1e-12) return "has one";
        if (option.name().equals("attack")
                && Trial.of(c).warnings().stream().anyMatch(line -> line.contains("The attack has no effect")))
            return "none, and says so";
        if (c.algorithm() instanceof LocalOnly && option.name().equals("attack"))
            try (Run run = c.experiment()
                    .metric(Metric.of("measured", now -> (double) now.models().size(0)))
                    .run(0)) {
                assertTrue(run.value("measured") < Problem.CLIENTS, "attackers are measured");
                return "has one";
            }
        if (c.algorithm() instanceof LocalOnly && !option.name().matches("localSteps|schedule|churn|crash|compute"))
            return "none, as the baseline intends";
        if (Trial.of(c).warnings().stream().anyMatch(line -> line.contains("which it may all ignore")))
            return "none, and says so";
        if (c.served()
                && c.value("consensus") instanceof CentredClipping
                && List.of("localSteps", "schedule").contains(option.name())) // longer updates are clipped to the same
        return effect(c.without(other -> other.name().equals("consensus")), option);
        if (option.value() instanceof CentredClipping clipping // short updates are within its radius
                && clipping.radius() > SMALL_RADIUS
                && !showsLater(c, option)) {
            Option tighter = new Option(option.name(), Records.with(clipping, "radius", SMALL_RADIUS));
            return effect(without.with(tighter), tighter);
        }
        boolean onUpdates = option.name().equals("compress") || option.value() instanceof OnUpdates;
        // Without gradients, all updates to a server are 0, and nothing changes after its first answer.
        if ((onUpdates || option.name().equals("crash")) && c.served() && c.problem() == Problem.MEAN)
            return effect(Records.with(c, "problem", Problem.PARABOLAS), option);
        // Bristle rightly gives the weight 0 to a last layer that was forged behind other hidden layers.
        if (c.algorithm() instanceof Bristle && option.name().equals("attack") && c.has("differentStarts"))
            return effect(c.without(other -> other.name().equals("differentStarts")), option);
        if (namesTheDefault(c, option)) return "names the default";
        assertTrue(
                LongStream.range(0, 8).anyMatch(seed -> showsLater(Records.with(c, "seed", c.seed() + seed), option)),
                option + " is silently ignored");
        return "has one";
    }

    /** An oscillation may pass another result at every multiple of the first rounds. */
    private static int laterRound(Case c) {
        return 4 * c.rounds() + 1;
    }

    /** A random fault may not have happened yet. */
    private static boolean showsLater(Case c, Option option) {
        Case without = c.without(option::equals);
        if (Trial.of(c).refused() || Trial.of(without).refused()) return false;
        int rounds = laterRound(c);
        return Outcome.of(c.experiment(), rounds).distance(Outcome.of(without.experiment(), rounds)) > 1e-12;
    }

    /** These rules give each client's neighbours equal weights, as the default does on regular or directed graphs. */
    private static boolean namesTheDefault(Case c, Option option) {
        if (!(option.value() instanceof UniformWeights || option.value() instanceof ColumnStochasticWeights))
            return false;
        if (c.has("asynchronous")
                || c.value("graphs") instanceof RandomRegular
                || c.value("graphs") instanceof OnePeerExponential) return true;
        double[][] W = c.experiment().mixing().weights(),
                usual = c.without(option::equals).experiment().mixing().weights();
        return IntStream.range(0, W.length).allMatch(i -> Outcome.distance(usual[i], W[i]) < 1e-12);
    }

    /** Without its options, a run on a graph that suits the algorithm prints no warning. */
    static String ordinary(Case c) {
        Case plain = c.without(
                option -> !(c.algorithm().computesApart() && option.name().equals("asynchronous")));

        if (!ordinaryGraph(plain) || Trial.of(plain).refused()) return "is not ordinary";
        assertEquals(List.of(), Trial.of(plain).warnings(), "an ordinary run warns");
        return "silent";
    }

    /** Whether the algorithm is made for this graph and these starts. */
    static boolean ordinaryGraph(Case c) {
        boolean equalStarts = c.problem() != Problem.BOWLS && c.problem() != Problem.MEAN;
        if (c.algorithm() instanceof ParallelSgd
                || c.algorithm() instanceof JustOneByte
                || c.algorithm() instanceof JustOneByteWithLog)
            return equalStarts && (c.served() || c.graph().equals(Topology.complete(Problem.CLIENTS)));
        if (c.served() && !equalStarts) return false;
        if (c.served())
            return Trial.of(new Case(Topology.ring(Problem.CLIENTS), c.problem(), c.algorithm(), List.of(), 0))
                            .refused()
                    || c.options().isEmpty();
        return c.graph().symmetric()
                || c.algorithm() instanceof PushSum
                || c.options().isEmpty();
    }
}
