package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import grapevine.channel.Channel;
import grapevine.channel.Clocks;
import grapevine.channel.ExponentialTime;
import grapevine.channel.Timing;
import grapevine.channel.TopK;
import grapevine.core.Algorithm;
import grapevine.core.Layout;
import grapevine.core.Round;
import grapevine.fixtures.SmallTasks;
import grapevine.graph.MixingMatrix;
import grapevine.graph.RoundContext;
import grapevine.graph.Topology;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.teaching.Bowls;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the shipped algorithms say about their messages is complete and true. */
class DeclaredMessagesTest {
    private static final MixingMatrix SERVER = MixingMatrix.server(Topology.federated(4, 4), 1, 1, 1, 1);

    private static Plan plan(Algorithm<?> algorithm, MixingMatrix W, Channel channel, Timing timing) {
        int n = W.senders().length;
        Bowls bowls = new Bowls(
                W.equals(SERVER) ? SmallTasks.common(n, 10) : SmallTasks.random(n, 10), SmallTasks.random(n, 11), 1);
        Plan plan = SmallTasks.plan(algorithm, W, bowls);
        return SmallTasks.with(plan, plan.training(), plan.observation(), channel, timing);
    }

    static Stream<Algorithm<?>> served() {
        return AlgorithmLawsTest.accepting(SERVER).map(SmallTasks::small);
    }

    @ParameterizedTest
    @MethodSource("served")
    void noMessageLacksItsMeaning(Algorithm<?> algorithm) {
        Channel sparse = new Channel().compress(new TopK(0.5));
        try (Simulation<?> run = Simulation.of(plan(algorithm, SERVER, sparse, new Timing()))) {
            run.run(3, t -> {});
            assertEquals(3, run.round());
        }
    }

    /** Hides that an algorithm is shipped. */
    record Typed<S extends Record & Algorithm.State>(Algorithm<S> inner) implements Algorithm<S> {
        @Override
        public S init(NDArray X0) {
            return inner.init(X0);
        }

        @Override
        public S init(NDArray X0, Layout layout, RoundContext at) {
            return inner.init(X0, layout, at);
        }

        @Override
        public boolean stepsItself() {
            return inner.stepsItself();
        }

        @Override
        public S step(S state, Round round) {
            return inner.step(state, round);
        }
    }

    static Stream<Algorithm<?>> inPairs() {
        return AlgorithmLawsTest.inPairs().map(SmallTasks::small);
    }

    @ParameterizedTest
    @MethodSource("inPairs")
    void anExchangeHasTheSameNumberAndTimeIfTheAlgorithmIsTypedIntoACell(Algorithm<?> algorithm) {
        Channel slow = new Channel().bandwidth(10).drop(0.3);
        for (Channel channel : List.of(slow, slow.compress(new TopK(0.5))))
            assertEquals(outcome(new Typed<>(algorithm), channel), outcome(algorithm, channel));
    }

    private static String outcome(Algorithm<?> algorithm, Channel channel) {
        Timing timing = new Timing().clocks(Clocks.clients(1)).link(new ExponentialTime(2));
        try (Simulation<?> run =
                Simulation.of(plan(algorithm, MixingMatrix.metropolis(Topology.ring(6)), channel, timing))) {
            run.run(12, t -> {});
            return run.latest().time() + " " + Arrays.deepToString(run.models());
        }
    }
}
