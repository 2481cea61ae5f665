package grapevine.channel;

import static grapevine.channel.Averaging.Call.MIX;
import static grapevine.channel.Averaging.Call.NONE;
import static grapevine.channel.Averaging.Call.SHARES;
import static grapevine.channel.Averaging.by;
import static grapevine.channel.SmallNetworks.ALWAYS;
import static grapevine.channel.SmallNetworks.PAIR;
import static grapevine.channel.SmallNetworks.TRIANGLE;
import static grapevine.channel.SmallNetworks.after;
import static grapevine.channel.SmallNetworks.assertRounds;
import static grapevine.channel.SmallNetworks.flat;
import static grapevine.channel.SmallNetworks.x;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.Algorithm;
import grapevine.core.Round;
import grapevine.tasks.Agreement;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the network remembers outlasts saving and forking. */
class MessagesInTransitTest {
    @TempDir
    Path folder;

    private void assertGoesOn(Experiment experiment) {
        try (Run run = experiment.run(3).save(folder.resolve("run"));
                Run resumed = experiment.resume(folder.resolve("run")).run(5);
                Run forked = run.fork(e -> e.evaluateEvery(7)).run(5)) {
            run.run(5);
            for (Run other : List.of(resumed, forked)) {
                assertArrayEquals(run.models(), other.models(), other::toString);
                assertEquals(
                        run.history().last().bytes(), other.history().last().bytes(), other::toString);
            }
        }
    }

    @Test
    void staleAndOvertakenMessagesArriveAndCopiesStayKnown() {
        Experiment late = TRIANGLE.channel(c -> c.reorder(0.5).compress(new TopK(1, 0.5)));
        assertGoesOn(TRIANGLE);
        assertGoesOn(late.channel(c -> c.delay(1)));
        assertGoesOn(TRIANGLE.algorithm(by(MIX, NONE, NONE, MIX)).channel(c -> c.delay(1)));
        assertGoesOn(late.algorithm(by(SHARES)).channel(c -> c.staleness(2)));
        assertGoesOn(TRIANGLE.algorithm(by(MIX, NONE, NONE, MIX)).channel(c -> c.staleness(1)));
    }

    @Test
    void pairsKeepTheirOvertakenMessagesCopiesAndTriggers() {
        Experiment pairs = TRIANGLE.asynchronous();
        assertGoesOn(pairs.channel(c -> c.reorder(ALWAYS)));
        assertGoesOn(pairs.timing(t -> t.trigger(100)));
        assertGoesOn(pairs.channel(c -> c.compress(new TopK(1, 0.5))));
        assertGoesOn(
                pairs.channel(c -> c.reorder(0.7).compress(new TopK(1, 0.5))).timing(t -> t.trigger(0.1)));
    }

    @Test
    void anOvertakenMessageWaitsForTheNextExchangeOfItsOwnPair() {
        assertRounds(PAIR.asynchronous().channel(c -> c.reorder(ALWAYS)), x(8, 0), x(4, 4), x(2, 6), x(3, 5));
        double[] held = {1, Math.PI, 100};
        double[][] inTransit = new double[3][3];
        try (Run run = TRIANGLE.task(Agreement.from(held))
                .algorithm(by(SHARES))
                .asynchronous()
                .channel(c -> c.reorder(ALWAYS))
                .run(0)) {
            for (int t = 0; t < 12; t++) {
                double[] now = flat(run.run(1).models());
                int idle = now[0] == held[0] ? 0 : now[1] == held[1] ? 1 : 2, i = (idle + 1) % 3, j = (idle + 2) % 3;
                assertEquals(held[i] / 2 + inTransit[j][i], now[i], 1e-9);
                assertEquals(held[j] / 2 + inTransit[i][j], now[j], 1e-9);
                inTransit[i][j] = held[i] / 2;
                inTransit[j][i] = held[j] / 2;
                held = now;
            }
        }
    }

    @Test
    void aPairExchangesOnlyAfterMovingFurtherThanTheTrigger() {
        assertEquals(2, after(4, PAIR.asynchronous().timing(t -> t.trigger(4))).messages()); // from 8 to 4
        assertEquals(
                4, after(4, PAIR.asynchronous().timing(t -> t.trigger(3.9))).messages());
    }

    private static void assertForked(Experiment experiment, int rounds, Channel channel, double[]... after) {
        try (Run run = experiment.run(rounds);
                Run forked = run.fork(e -> e.channel(channel))) {
            for (double[] expected : after)
                assertArrayEquals(expected, flat(forked.run(1).models()), 1e-9, forked::toString);
        }
    }

    @Test
    void modelsTakeTheNewStalenessAndNoneArrivesTwice() {
        Experiment stale = PAIR.channel(c -> c.staleness(1)); // (4, 4) after two rounds, with (8, 0) in transit
        assertForked(stale, 2, new Channel(), x(4, 4));
        assertForked(stale, 2, new Channel().staleness(2), x(4, 4), x(2, 6));
        assertForked(stale.channel(c -> c.reorder(1e-12)), 2, new Channel().staleness(2), x(4, 4), x(2, 6));
        assertForked(stale.channel(c -> c.drop(ALWAYS)), 2, new Channel().staleness(1), x(8, 0), x(4, 4));
    }

    @Test
    void sharesArriveWhenTheyWereDueUnderAnyNewRule() {
        Experiment stale = PAIR.algorithm(by(SHARES)).channel(c -> c.staleness(2)); // (4, 0), with 4 in transit
        assertForked(stale, 1, new Channel(), x(2, 2), x(2, 6), x(4, 4));
    }

    @Test
    void aClientThatReturnsGetsTheSharesThatWaitedForIt() {
        Experiment crashed =
                PAIR.algorithm(by(SHARES)).channel(c -> c.staleness(1)).availability(a -> a.crash(1, 1));
        try (Run run = crashed.run(3);
                Run back = run.fork(e -> e.availability(new Availability())).run(1)) {
            assertArrayEquals(x(2, 4), flat(back.models()), 1e-9);
        }
    }

    @Test
    void theRoundThatExceedsAByteBudgetLeavesNothingInTransit() {
        Experiment stale = PAIR.channel(c -> c.staleness(2));
        for (Experiment late :
                List.of(stale, stale.algorithm(by(SHARES)), PAIR.asynchronous().channel(c -> c.reorder(ALWAYS))))
            for (int budget : new int[] {8, 24}) // a round takes 16
            try (Run stopped = late.run(0).untilBytes(budget);
                        Run straight = late.run(4)) {
                    assertArrayEquals(
                            straight.models(), stopped.run(4 - budget / 16).models(), stopped::toString);
                }
    }

    /** Fails once when asked to, after it has sent its shares. */
    record Failing() implements Algorithm<Averaging.State> {
        static final AtomicBoolean ASKED = new AtomicBoolean();

        @Override
        public Averaging.State init(NDArray X0) {
            return new Averaging.State(X0);
        }

        @Override
        public Averaging.State step(Averaging.State state, Round round) {
            Averaging.State next = by(SHARES).step(state, round);
            if (ASKED.getAndSet(false)) throw new IllegalStateException("asked to fail");
            return next;
        }
    }

    @Test
    void aRoundThatFailsSendsNoShares() {
        try (Run run =
                PAIR.algorithm(new Failing()).channel(c -> c.staleness(1)).run(1)) {
            Failing.ASKED.set(true);
            assertThrows(IllegalStateException.class, () -> run.run(1));
            assertArrayEquals(x(1, 4), flat(run.run(2).models()), 1e-9); // after (4, 0) and (2, 4)
        }
    }
}
