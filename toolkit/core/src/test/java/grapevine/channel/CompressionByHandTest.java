package grapevine.channel;

import static grapevine.channel.Averaging.Call.CLIPPED;
import static grapevine.channel.Averaging.Call.INT8;
import static grapevine.channel.Averaging.Call.IN_PLACE;
import static grapevine.channel.Averaging.Call.MIX;
import static grapevine.channel.Averaging.Call.NONE;
import static grapevine.channel.Averaging.Call.NUMBERED;
import static grapevine.channel.Averaging.Call.OPERATOR;
import static grapevine.channel.Averaging.Call.POSITIVE;
import static grapevine.channel.Averaging.Call.RECEIVED;
import static grapevine.channel.Averaging.Call.RELAY;
import static grapevine.channel.Averaging.Call.SHARES;
import static grapevine.channel.Averaging.by;
import static grapevine.channel.SmallNetworks.PAIR;
import static grapevine.channel.SmallNetworks.STAR;
import static grapevine.channel.SmallNetworks.TRIANGLE;
import static grapevine.channel.SmallNetworks.after;
import static grapevine.channel.SmallNetworks.assertRounds;
import static grapevine.channel.SmallNetworks.outcomes;
import static grapevine.channel.SmallNetworks.x;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import grapevine.Experiment;
import grapevine.algorithms.PushSum;
import grapevine.channel.Averaging.Call;
import grapevine.core.Engines;
import grapevine.core.Measurement;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.tasks.Agreement;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CompressionByHandTest {
    /** With one bit, the copies S are (0, 0, 4) and (8, 8, 0), and their mean is (4, 4, 2). */
    private static final Experiment ROWS = PAIR.task(Agreement.from(x(0, 1, 4), x(8, 6, 0)));

    private static final Channel ONE_BIT = new Channel().compress(new Quantized(1)),
            CHOCO = new Channel().compress(new Choco(new Quantized(1), 0.5));

    @Test
    void everyMergeAddsTheDifferenceOfTheCopies() {
        for (Call call : List.of(MIX, IN_PLACE, OPERATOR, CLIPPED, RECEIVED, SHARES)) {
            assertRounds(ROWS.algorithm(by(call)).channel(ONE_BIT), x(4, 5, 2, 4, 2, 2)); // A + W S - S
            assertRounds(ROWS.algorithm(by(call)).channel(CHOCO), x(2, 3, 3, 6, 4, 1)); // half of that step
        }
    }

    @Test
    void aServerAnswersInFull() {
        Experiment server = ROWS.topology(Topology.federated(2, 2));
        Channel narrow = new Channel().compress(new Quantized(4)).bandwidth(2); // 2 + 16 bytes up, 24 down
        assertEquals(2 * (24 + 24), after(1, server.channel(narrow)).bytes()); // it has no model to compare them with
        Measurement sent =
                after(1, server.task(Agreement.from(x(1, 2, 3), x(1, 2, 3))).channel(narrow));
        assertEquals(4, sent.messages());
        assertEquals(2 * (18 + 24), sent.bytes());
        assertEquals((18 + 24) / 2.0, sent.time());
    }

    @Test
    void integersAreSentInFull() {
        Experiment integers = ROWS.algorithm(by(INT8)).channel(ONE_BIT);
        assertRounds(integers, x(4, 3.5, 2, 4, 3.5, 2));
        assertEquals(2 * 3, after(1, integers).bytes());
    }

    @Test
    void aPositiveQuantityIsRoundedByItsLogarithmAndChocoFirstSendsItInFull() {
        Experiment positive =
                PAIR.task(Agreement.from(x(1, 2, 16), x(16, 8, 1))).algorithm(by(POSITIVE));
        assertRounds(positive.channel(ONE_BIT), x(8.5, 9, 8.5, 8.5, 4.5, 8.5)); // 2 arrives as 1, and 8 as 16
        assertRounds(positive.channel(CHOCO), x(4.75, 3.5, 12.25, 12.25, 6.5, 4.75));
        assertEquals(2 * (24 + 17 + 17), after(3, positive.channel(CHOCO)).bytes());
    }

    @Test
    void topKUpdatesTheCopyWhereItChangedMostAlsoAfterARoundWithoutMessages() {
        // The second message corrects the first number only, so the others take the same step again.
        Experiment top = ROWS.channel(c -> c.compress(new TopK(0.3, 0.5)));
        double[] first = {2, 2.25, 3, 6, 4.75, 1}, second = {3, 3.5, 2, 5, 3.5, 2};
        for (Experiment pair : List.of(top, top.asynchronous())) {
            assertRounds(pair, first, second, x(4, 3.5, 1, 4, 3.5, 3)); // the third corrects the second number

            assertRounds(pair.algorithm(by(MIX, NONE, MIX)), first, first, second);
            assertEquals(2 * (24 + 12 + 12), after(3, pair).bytes());
        }
        assertRounds(top.availability(a -> a.split(1, 2, 0)), first, first, second);
    }

    @Test
    void topKSendsOnlySomeOfEqualChanges() {
        Experiment tied = PAIR.task(Agreement.from(x(8, 4, 8, 8), x(0, 0, 0, 0)));
        Experiment choco = tied.channel(c -> c.compress(new Choco(new TopK(0.5), 1)));
        assertRounds(choco, x(4, 4, 4, 8, 4, 0, 4, 0));
    }

    @Test
    void theCopyOfAShareGrowsWithItsCounter() {
        // Clients that agree change their sums only with their weights, so the scaled copies are exact.
        Experiment agreed = STAR.task(Agreement.from(x(1, 2), x(1, 2), x(1, 2))).algorithm(new PushSum());
        double[] same = {1, 2, 1, 2, 1, 2};
        assertRounds(agreed.channel(c -> c.compress(new TopK(0.5))), same, same, same);
    }

    @Test
    void quantizedNumbersFillWholeBytes() {
        assertEquals(3 + 8, new Quantized(3).bytes(8, DataType.FLOAT32, false)); // and the least and greatest number
        assertEquals(4 + 8, new Quantized(5).bytes(5, DataType.FLOAT32, false));
    }

    @Test
    void aFlippedBitMovesAQuantizedNumberToAnotherLevel() {
        try (NDManager manager = Engines.manager("Java")) {
            Random random = new Random(0);
            Set<Double> seen = new HashSet<>();
            for (int k = 0; k < 20; k++)
                seen.add(new Quantized(2)
                        .flipped(manager.create(x(10, 12, 16)), 1, random)
                        .getDouble(1));
            assertEquals(Set.of(10.0, 16.0), seen); // of 10, 12, 14 and 16, level 01 becomes 00 or 11
        }
    }

    @Test
    void eachLinkKeepsItsOwnCopyOfRelayedMessagesWhileOthersComeAndGo() {
        // No link's message ever changes, so its copy is exact.
        Experiment relay = TRIANGLE.task(Agreement.from(new double[3][2]))
                .algorithm(by(RELAY))
                .channel(c -> c.compress(new TopK(0.5)));
        assertRounds(relay.availability(a -> a.split(1, 9, 0)), new double[3][6]);
        assertRounds(relay.graphs(new RandomEdges(0.5)), new double[8][6]);
    }

    @Test
    void sendingEveryNumberChangesNoRelayedMessageWhereLinksAreMissing() {
        Experiment cut = TRIANGLE.availability(a -> a.split(0, 9, 0));
        Channel all = new Channel().compress(new TopK(1));
        for (Channel channel : List.of(new Channel(), all)) // client 1 sends 0, and client 2 sends 1
        assertRounds(cut.algorithm(by(NUMBERED)).channel(channel), x(9, 0.5, 9));
        Experiment attacked = cut.algorithm(by(RELAY)).attack(1, new FaultsByHandTest.HonestMean());
        assertEquals(outcomes(4, attacked), outcomes(4, attacked.channel(all)));
    }
}
