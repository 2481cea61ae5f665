package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.KlAdam;
import grapevine.core.Algorithm;
import grapevine.core.Round;
import grapevine.graph.Topology;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ByteBudgetTest {

    /** Eight clients with one number of 8 bytes send 16 messages a round: 128 bytes. */
    private static final Experiment AGREE = Experiment.ring(8).consensusOnly();

    @Test
    void aRunEndsBeforeTheRoundThatWouldSendMore() {
        try (Run run = AGREE.run(0);
                Run plain = AGREE.run(7)) {
            assertEquals(7, run.untilBytes(1000).rounds());
            assertEquals(7 * 128, run.history().last().bytes());
            assertArrayEquals(plain.models(), run.models());
            assertEquals(7, run.untilBytes(1000).rounds());
            assertEquals(8, run.untilBytes(1024).rounds());
            assertArrayEquals(plain.run(3).models(), run.run(2).models(), "the round that was given up left a trace");
        }
    }

    @Test
    void clientsThatExchangeInPairsKeepToItToo() {
        try (Run run = AGREE.asynchronous().run(0)) {
            assertEquals(62, run.untilBytes(1000).rounds(), "an exchange is two messages of 8 bytes");
            assertEquals(992, run.history().last().bytes());
        }
    }

    @Test
    void aComparisonGivesAllTheSameBudget() {
        Experiment ring = Experiment.ring(4);
        try (Comparison both = Experiment.compare(ring.gossipSgd(), ring.algorithm(new KlAdam()))) {
            both.untilBytes(5e6);
            int[] rounds = both.runs().values().stream().mapToInt(Run::rounds).toArray();
            assertEquals(rounds[0] / 2, rounds[1], "klAdam sends two numbers per weight");
        }
    }

    @Test
    void impossibleBudgetsAreRefused() {
        try (Run run = AGREE.run(0);
                Run alone = Experiment.on(Topology.single()).consensusOnly().run(0)) {
            assertEquals(
                    "untilBytes(bytes) needs a finite number >= 0, got NaN",
                    assertThrows(IllegalArgumentException.class, () -> run.untilBytes(Double.NaN))
                            .getMessage());
            assertEquals(
                    "untilBytes(bytes) needs clients that send something, got 1000 rounds without a message;"
                            + " run(rounds) ends by itself",
                    assertThrows(IllegalStateException.class, () -> alone.untilBytes(1e6))
                            .getMessage());
        }
    }

    @Test
    @Tag("slow")
    @Timeout(120)
    void aRunWhoseClientsFallSilentEndsAndKeepsItsRounds() {
        for (Experiment silent : List.of(
                AGREE.asynchronous().timing(t -> t.trigger(0.1)),
                AGREE.availability(a -> a.crash(3, 0, 1, 2, 3, 4, 5, 6, 7))))
            try (Run run = silent.evaluateEvery(5000).run(0)) {
                assertEquals(
                        "untilBytes(bytes) needs clients that send something, got 10000 rounds without a message;"
                                + " run(rounds) ends by itself",
                        assertThrows(IllegalStateException.class, () -> run.untilBytes(1e6))
                                .getMessage());
                try (Run before = silent.run(run.rounds() - 10_001)) {
                    long sent = run.history().last().bytes();
                    assertTrue(before.history().last().bytes() < sent);
                    assertEquals(sent, before.run(1).history().last().bytes());
                }
            }
    }

    @Test
    @Tag("slow")
    void aRunGoesOnAfterALongPause() {
        try (Run run = AGREE.algorithm(new RareAveraging()).evaluateEvery(5000).run(0)) {
            assertEquals(3000, run.untilBytes(2 * 128).rounds());
        }
    }

    record RareAveraging() implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X) {
            return new GossipSgd.State(X);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            return round.local().t() % 1500 == 0 ? init(round.mix(state.models())) : state;
        }
    }
}
