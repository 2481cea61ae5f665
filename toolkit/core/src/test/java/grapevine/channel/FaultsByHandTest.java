package grapevine.channel;

import static grapevine.channel.Averaging.Call.BALANCED;
import static grapevine.channel.Averaging.Call.CLIPPED;
import static grapevine.channel.Averaging.Call.INT32;
import static grapevine.channel.Averaging.Call.INT8;
import static grapevine.channel.Averaging.Call.IN_PLACE;
import static grapevine.channel.Averaging.Call.MIX;
import static grapevine.channel.Averaging.Call.NONE;
import static grapevine.channel.Averaging.Call.OPERATOR;
import static grapevine.channel.Averaging.Call.POSITIVE;
import static grapevine.channel.Averaging.Call.RECEIVED;
import static grapevine.channel.Averaging.Call.RELAY;
import static grapevine.channel.Averaging.Call.SECOND_PART;
import static grapevine.channel.Averaging.Call.SHARES;
import static grapevine.channel.Averaging.Call.WIDE;
import static grapevine.channel.Averaging.Call.ZERO_COUNTER;
import static grapevine.channel.Averaging.by;
import static grapevine.channel.SmallNetworks.ALWAYS;
import static grapevine.channel.SmallNetworks.PAIR;
import static grapevine.channel.SmallNetworks.STAR;
import static grapevine.channel.SmallNetworks.TRIANGLE;
import static grapevine.channel.SmallNetworks.after;
import static grapevine.channel.SmallNetworks.assertRounds;
import static grapevine.channel.SmallNetworks.flat;
import static grapevine.channel.SmallNetworks.outcomes;
import static grapevine.channel.SmallNetworks.x;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.PushSum;
import grapevine.attacks.SignFlip;
import grapevine.channel.Averaging.Call;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.WeightedMean;
import grapevine.core.Attack;
import grapevine.graph.Topology;
import grapevine.tasks.Agreement;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** What each fault does to each kind of message, as in the table of docs/reference/network.md. */
class FaultsByHandTest {
    private static final List<Call> OF_MODELS = List.of(MIX, IN_PLACE, OPERATOR, CLIPPED, RECEIVED, RELAY);
    private static final Experiment SHARING = PAIR.algorithm(by(SHARES)), PUSH = PAIR.algorithm(new PushSum());
    private static final Channel DROP = new Channel().drop(ALWAYS),
            REORDER = new Channel().reorder(ALWAYS),
            DUPLICATE = new Channel().duplicate(ALWAYS),
            STALE = new Channel().staleness(1),
            DELAY = new Channel().delay(1);

    @Test
    void everyCallAveragesOnceInARoundAndCountsOneMessagePerLink() {
        for (Call call : OF_MODELS) {
            Experiment pair = PAIR.algorithm(by(call));
            for (Experiment same : List.of(pair, pair.localSteps(2), pair.asynchronous())) {
                assertRounds(same, x(4, 4));
                assertEquals(2, after(1, same).messages(), same::toString);
            }
        }
        assertRounds(
                Experiment.on(Topology.grid(1, 4))
                        .task(Agreement.from(6, 0, 12, 24))
                        .algorithm(by(RELAY)),
                x(3, 6, 12, 18));
    }

    @Test
    void nothingIsOvertakenOnALinkThatWasMissing() {
        assertRounds(PAIR.channel(REORDER).availability(a -> a.split(0, 1, 0)), x(8, 0), x(8, 0), x(4, 4));
    }

    @Test
    void aDroppedModelIsReplacedByTheOwnAndADuplicateCountsOnce() {
        for (Call call : OF_MODELS) {
            assertRounds(PAIR.algorithm(by(call)).channel(DROP), x(8, 0));
            assertRounds(PAIR.algorithm(by(call)).channel(DUPLICATE), x(4, 4));
        }
        assertRounds(PAIR.asynchronous().channel(DROP), x(8, 0));
    }

    @Test
    void aChecksumDropsWhatIsDamagedAndNothingElse() {
        assertRounds(PAIR.channel(c -> c.checksums(true).flipBits(ALWAYS)), x(8, 0));
        assertRounds(PAIR.channel(c -> c.checksums(true).corrupt(ALWAYS)), x(8, 0));
        assertRounds(PAIR.channel(DUPLICATE.checksums(true)), x(4, 4));
    }

    @Test
    void aFlippedBitOfAOneBitMessageSwapsItsLeastAndGreatestNumber() {
        // (2, 6) arrives as (6, 6) or (2, 2), and is averaged with (2, 6)
        Experiment flipped = PAIR.task(Agreement.from(x(2, 6), x(2, 6)))
                .channel(c -> c.compress(new Quantized(1)).flipBits(ALWAYS));
        for (Call call : List.of(MIX, RECEIVED, SECOND_PART)) {
            Set<String> seen = new HashSet<>();
            for (int seed = 0; seed < 12; seed++)
                try (Run run = flipped.algorithm(by(call)).seed(seed).run(1)) {
                    for (double[] model : run.models()) seen.add(Arrays.toString(model));
                }
            assertEquals(call == SECOND_PART, seen.remove("[2.0, 6.0]"), "the bit may be in another part");
            assertEquals(Set.of("[4.0, 6.0]", "[2.0, 4.0]"), seen);
        }
    }

    @Test
    void aLateModelIsAveragedWithTheCurrentOne() {
        for (Call call : OF_MODELS)
            for (Channel late : List.of(STALE, REORDER)) // in the third round, (4 + 0) / 2 and (4 + 8) / 2
            assertRounds(PAIR.algorithm(by(call)).channel(late), x(8, 0), x(4, 4), x(2, 6), x(3, 5));
    }

    @Test
    void aStaleModelThatIsOvertakenIsTwoRoundsLate() {
        assertRounds(PAIR.channel(REORDER.staleness(1)), x(8, 0), x(8, 0), x(4, 4), x(2, 6), x(1, 7), x(2.5, 5.5));
    }

    @Test
    void aStaleModelWaitsForTheNextRoundWithAnExchange() {
        assertRounds(
                PAIR.algorithm(by(MIX, NONE, NONE, MIX)).channel(STALE), x(8, 0), x(8, 0), x(8, 0), x(4, 4), x(2, 6));
        assertRounds(PAIR.algorithm(by(NONE, MIX)).channel(STALE), x(8, 0), x(8, 0), x(4, 4));
        assertRounds(PAIR.algorithm(by(MIX, NONE, MIX)).channel(DELAY), x(8, 0), x(8, 0), x(8, 0), x(4, 4));
    }

    @Test
    void delayAddsTheOldDifferenceOnlyInPlainAverages() {
        assertRounds(PAIR.channel(DELAY), x(8, 0), x(4, 4), x(0, 8)); // 4 + (0 - 8) / 2
        assertRounds(SHARING.channel(DELAY), x(8, 0), x(4, 4), x(0, 8));
        assertRounds(PAIR.algorithm(by(OPERATOR)).channel(DELAY), x(8, 0), x(4, 4), x(2, 6));
        Channel compressed = DELAY.compress(new TopK(1));
        assertRounds(PAIR.algorithm(by(OPERATOR)).channel(compressed), x(8, 0), x(4, 4), x(0, 8));
        assertRounds(PAIR.algorithm(by(CLIPPED)).channel(compressed), x(8, 0), x(4, 4), x(2, 6));
    }

    @Test
    void aBalancedAverageAddsTheOldDifferenceOverFourTimesTheStaleness() {
        Experiment balanced = PAIR.algorithm(by(BALANCED));
        assertRounds(balanced, x(4, 4));
        assertRounds(balanced.channel(c -> c.staleness(2)), x(8, 0), x(8, 0), x(7.5, 0.5), x(7, 1));
    }

    @Test
    void lateSharesLeaveAtOnceAndAreAddedOnArrival() {
        for (Experiment late : List.of(
                SHARING.channel(STALE),
                SHARING.channel(REORDER),
                SHARING.asynchronous().channel(REORDER))) {
            assertRounds(late, x(4, 0), x(2, 4), x(1, 4), x(2.5, 3));
            assertRounds(late.channel(c -> c.compress(new TopK(1, 0.5))), x(6, 0), x(4.5, 2)); // quarters
        }
        assertRounds(SHARING.channel(REORDER.staleness(1)), x(4, 0), x(2, 0), x(1, 4), x(0.5, 4));
    }

    @Test
    void sharesWaitForAnAbsentReceiver() {
        // Client 1 is gone when its 6 is due, and client 0 keeps the further thirds that were meant for it.
        assertRounds(STAR.channel(STALE).availability(a -> a.crash(1, 1)), x(6, 0, 0), x(4, 0, 6), x(8 / 3.0, 0, 5));
    }

    @Test
    void aDuplicateShareCountsTwiceOnlyWithACounter() {
        assertRounds(SHARING.channel(DUPLICATE), x(4, 4));
        assertRounds("sums", PUSH.channel(DUPLICATE), x(4, 8));
        assertRounds("weights", PUSH.channel(DUPLICATE), x(1.5, 1.5));
    }

    @Test
    void aDroppedShareIsReplacedByTheOwnUnlessItHasACounter() {
        assertRounds(SHARING.channel(DROP), x(8, 0));
        assertRounds(PAIR.algorithm(by(ZERO_COUNTER)).channel(DROP), x(4, 0));
        Experiment push = STAR.algorithm(new PushSum()).channel(DROP);
        assertRounds(push, x(18, 0, 0), x(18, 0, 0));
        assertRounds(
                "weights",
                push,
                x(1 / 3.0, 1 / 2.0, 1 / 2.0),
                x(1 / 9.0, 1 / 4.0, 1 / 4.0)); // each keeps only its own share
    }

    @Test
    void stalePushSumSendsHalfOfItsUsualShares() {
        assertRounds("sums", PUSH.channel(STALE), x(6, 0), x(4.5, 2));
    }

    @Test
    void delayedPushSumSendsSharesOnlyIfSomethingElseGoesWrong() {
        assertRounds("sums", PUSH.channel(DELAY), x(8, 0), x(4, 4), x(2, 6));
        assertRounds("sums", PUSH.channel(DELAY.compress(new TopK(1))), x(4, 0), x(2, 4));
        assertRounds("sums", PUSH.channel(DELAY).availability(a -> a.crash(9, 0)), x(4, 0), x(2, 4));
        assertRounds("sums", PUSH.channel(REORDER.delay(1)), x(4, 0), x(2, 0), x(1, 4));
    }

    @Test
    void undeclaredMessagesAreSharesIfTheRowsDoNotSumToOne() {
        Experiment star = STAR.algorithm(by(OPERATOR));
        for (Channel late : List.of(DELAY, REORDER)) assertRounds(star.channel(late), x(6, 0, 0), x(2, 6, 6));
        assertRounds(star.channel(DROP), x(6, 0, 0));
        assertRounds(star.channel(DUPLICATE), x(6, 12, 12));
    }

    @Test
    void aPartitionLastsFromItsFirstRoundToTheOneBeforeItsEnd() {
        assertRounds(TRIANGLE.availability(a -> a.split(0, 2, 2)), x(6, 3, 18), x(5, 4, 18), x(9, 9, 9));
    }

    @Test
    void aLateRelayedMessageFindsItsReceiverThoughTheLinksHaveChanged() {
        Experiment relay = TRIANGLE.algorithm(by(RELAY));
        assertRounds(relay.availability(a -> a.split(0, 1, 0)), x(9, 9, 9));
        for (Channel late : List.of(STALE, DELAY)) // from round 1 on, client 0 is cut off
        assertRounds(relay.channel(late).availability(a -> a.split(1, 9, 0)), x(9, 0, 18), x(9, 9, 9), x(9, 13.5, 4.5));
        assertRounds(
                relay.channel(REORDER).availability(a -> a.split(1, 9, 0)), x(9, 0, 18), x(9, 9, 9), x(9, 13.5, 4.5));
    }

    /** After one round in which both clients start with the same number, and one sends -3 times that. */
    private static void assertAttacked(double honest, double start, Experiment pair) {
        try (Run run = pair.task(Agreement.from(start, start))
                .attack(1, new SignFlip(3))
                .run(1)) {
            assertArrayEquals(
                    x(Math.min(honest, start), Math.max(honest, start)),
                    Arrays.stream(flat(run.models())).sorted().toArray(),
                    1e-9,
                    run::toString);
        }
    }

    @Test
    void anAttackForgesModelsAndSharesButNoCounterAndNoNegativeVariance() {
        for (Call call : List.of(MIX, IN_PLACE, OPERATOR, RECEIVED)) assertAttacked(-4, 4, PAIR.algorithm(by(call)));
        assertAttacked(-4, 4, PAIR.asynchronous());
        assertAttacked(-4, 4, PUSH);
        assertAttacked(4, 4, PAIR.algorithm(by(POSITIVE)));
    }

    @Test
    void aForgedIntegerStaysWithinItsType() {
        assertAttacked((100 - 128) / 2.0, 100, PAIR.algorithm(by(INT8)));
        assertAttacked((127 - 100) / 2.0, -100, PAIR.algorithm(by(INT8)));
        assertAttacked((1e9 + Integer.MIN_VALUE) / 2, 1e9, PAIR.algorithm(by(INT32)));
    }

    @Test
    void aLargeModelIsMergedLikeASmallOne() {
        Experiment wide = TRIANGLE.task(Agreement.from(3, 0, 18)).algorithm(by(WIDE));
        assertRounds(wide.topology(Topology.federated(3, 3)), x(7, 7, 7));
        assertRounds(wide.consensus(new CentredClipping(3 * Math.sqrt(Averaging.WIDTH))), x(3, 2, 16)); // pulls of 3
        Experiment mean = wide.consensus(new WeightedMean());
        assertRounds(mean.channel(STALE), x(3, 0, 18), x(7, 7, 7), x(25 / 3.0, 28 / 3.0, 10 / 3.0));
        assertRounds(mean.topology(Topology.star(3)).channel(STALE), x(3, 0, 18), x(7, 1, 13));
    }

    @Test
    void aThousandEqualColumnsBehaveLikeOneWhenClientsAreAbsent() {
        double[][] wide = new double[3][1024];
        Arrays.fill(wide[0], 18);
        Experiment sgd = Experiment.star(3).task(Agreement.from(18, 0, 0)).gossipSgd();
        for (Experiment narrow : List.of(
                sgd,
                sgd.topology(Topology.federated(3, 3)),
                STAR.algorithm(new PushSum()),
                sgd.topology(Topology.directedRing(3)).algorithm(new PushSum())))
            for (Channel channel : List.of(new Channel(), DROP)) {
                Experiment crashed = narrow.channel(channel).availability(a -> a.crash(0, 2));
                try (Run one = crashed.run(3);
                        Run many = crashed.task(Agreement.from(wide)).run(3)) {
                    for (int i = 0; i < 3; i++)
                        assertEquals(one.models()[i][0], many.models()[i][1023], 1e-9, one::toString);
                }
            }
    }

    record HonestMean() implements Attack {
        @Override
        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
            return honest.isEmpty() ? own : own.zerosLike().add(honest.mean());
        }
    }

    @Test
    void anAttackerSeesOnlyTheHonestClientsThatSend() {
        assertEquals(
                Set.of("[8.0, 0.0]"),
                outcomes(6, PAIR.attack(1, new HonestMean()).availability(a -> a.crash(0, 1))));
        // Client 0 sends 0, or client 1 sends 9, or the attacker is the one that crashed.
        assertEquals(
                Set.of("[6.0, 0.0, 18.0]", "[9.0, 3.0, 18.0]", "[6.0, 3.0, 18.0]"),
                outcomes(12, TRIANGLE.attack(1, new HonestMean()).availability(a -> a.crash(0, 2))));
    }
}
