package grapevine.channel;

import static grapevine.channel.Averaging.Call.MIX;
import static grapevine.channel.Averaging.Call.NONE;
import static grapevine.channel.Averaging.Call.RELAY;
import static grapevine.channel.Averaging.Call.TWICE;
import static grapevine.channel.Averaging.by;
import static grapevine.channel.SmallNetworks.ALWAYS;
import static grapevine.channel.SmallNetworks.PAIR;
import static grapevine.channel.SmallNetworks.TRIANGLE;
import static grapevine.channel.SmallNetworks.after;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.algorithms.LocalOnly;
import grapevine.core.Algorithm;
import grapevine.core.Measurement;
import grapevine.core.Round;
import grapevine.graph.Topology;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class VirtualTimeByHandTest {
    private static final Times THREE = new ConstantTime(3), SLOW_LAST = new Stragglers(THREE, 5, 2);

    @Test
    void aRoundTakesItsSlowestClientAndThenEachMessageOnItsSlowestLink() {
        Experiment timed = TRIANGLE.timing(t ->
                        t.compute(new Stragglers(new ConstantTime(1), 7, 1)).link(SLOW_LAST))
                .channel(c -> c.bandwidth(4));
        assertEquals(2 * (7 + 15 + 2), after(2, timed).time());
        assertEquals(3 * 7 + 15 + 2, after(1, timed.localSteps(3)).time());
        assertEquals(
                1 + 15 + 2, after(1, timed.availability(a -> a.crash(0, 1))).time());
        Measurement twice = after(1, timed.algorithm(by(TWICE))), relayed = after(1, timed.algorithm(by(RELAY)));
        assertEquals(List.of(12L, 96L, 7.0 + 2 * 17), List.of(twice.messages(), twice.bytes(), twice.time()));
        assertEquals(List.of(6L, 48L, 7.0 + 17), List.of(relayed.messages(), relayed.bytes(), relayed.time()));
    }

    /** Ten units between the clients 0 and 1, and one elsewhere. */
    record SlowFirstLink() implements Times {
        @Override
        public double draw(RandomGenerator random, int... who) {
            return who[0] + who[1] == 1 ? 10 : 1;
        }
    }

    @Test
    void aOneWayLinkTakesItsTimeAndAServerUsesNoLinkBetweenClients() {
        Experiment timed = TRIANGLE.timing(t -> t.link(new SlowFirstLink()));
        assertEquals(10, after(1, timed).time());
        assertEquals(10, after(1, timed.topology(Topology.directedRing(3))).time());
        assertEquals(1, after(1, timed.topology(Topology.federated(3, 3))).time());
    }

    @Test
    void aRoundWithoutMessagesIsFreeUnlessNothingWillEverTakeTime() {
        for (Experiment timed :
                List.of(PAIR.timing(t -> t.link(new ConstantTime(4))), PAIR.channel(c -> c.bandwidth(2)))) {
            assertEquals(4, after(2, timed.algorithm(by(NONE, MIX))).time());
            assertEquals(4, after(2, timed.availability(a -> a.split(0, 1, 0))).time());
            assertEquals(4 + 1, after(2, timed.availability(a -> a.crash(1, 0))).time());
            assertEquals(0, after(2, timed.algorithm(by(NONE))).time(), "it may send later");
            assertEquals(2, after(2, timed.algorithm(new LocalOnly())).time());
        }
        assertEquals(2, after(2, PAIR).time());
    }

    @Test
    void aRoundWithoutClientsIsFreeIfOneWillReturn() {
        Experiment away = PAIR.availability(a -> a.churn(ALWAYS).crash(0, 0));
        assertEquals(0, after(2, away.timing(t -> t.compute(THREE))).time());
        assertEquals(
                0,
                after(2, away.topology(Topology.federated(2, 2)).timing(t -> t.link(THREE)))
                        .time());
    }

    @Test
    void eachGradientAndEachMessageDrawsItsOwnTime() {
        Experiment one = PAIR.availability(a -> a.crash(0, 1)).timing(t -> t.compute(new ExponentialTime(1)));
        assertEquals(after(6, one).time(), after(3, one.localSteps(2)).time(), 1e-12);
        Experiment linked = PAIR.timing(t -> t.link(new ExponentialTime(1)));
        double first = after(1, linked).time();
        assertNotEquals(2 * first, after(2, linked).time());
        assertNotEquals(2 * first, after(1, linked.algorithm(by(TWICE))).time());
    }

    @Test
    void aLogNormalTimeIsItsMedianTimesTheExponentialOfANormalNumber() {
        double z = new Random(1).nextGaussian();
        assertEquals(3 * Math.exp(0.5 * z), new LogNormalTime(3, 0.5).draw(new Random(1)), 1e-12);
    }

    record TwoGradients() implements Algorithm<Averaging.State> {
        @Override
        public int gradients(int client) {
            return 2;
        }

        @Override
        public Averaging.State init(NDArray X0) {
            return new Averaging.State(X0);
        }

        @Override
        public Averaging.State step(Averaging.State state, Round round) {
            NDArray X = state.models();
            return new Averaging.State(round.mix(X.sub(round.gradients(X.sub(round.gradients(X))))));
        }
    }

    @Test
    void everyGradientOfEveryLocalStepTakesTime() {
        assertEquals(
                5 * 2 * 3,
                after(1, PAIR.algorithm(new TwoGradients()).localSteps(5).timing(t -> t.compute(THREE)))
                        .time());
    }
}
