package grapevine.graph;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.graph.SamplingProtocol.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Six clients, whose hash order in round t is t, t + 1, ... modulo 6. Training takes 1, a message 0.25. */
class ModestProtocolTest {
    private static final ModestProtocol ONE = new ModestProtocol(1, 1, 2, 10, 8);

    private final List<Integer> receivers = new ArrayList<>();

    /** The rounds with this many trainers, if clients are absent where the predicate of client and round holds. */
    private Supplier<Outcome> start(ModestProtocol protocol, int trainers, BiPredicate<Integer, Integer> absent) {
        return protocol.start(new SamplingProtocol.Network() {
            @Override
            public Topology topology() {
                return Topology.federated(6, trainers);
            }

            @Override
            public boolean there(int client, int round) {
                return !absent.test(client, round);
            }

            @Override
            public double training(int client) {
                return 1;
            }

            @Override
            public double send(int from, int to, int bytes, boolean model) {
                receivers.add(to);
                return 0.25;
            }

            @Override
            public RandomGenerator random(String purpose, long... path) {
                if (purpose.equals("hash")) return () -> Math.floorMod(path[0] - path[1], 6);
                return new SplittableRandom(path[0] + 6 * path[1]);
            }
        });
    }

    private static List<Outcome> next(Supplier<Outcome> rounds, int count) {
        return Stream.generate(rounds).limit(count).toList();
    }

    @Test
    void aRoundIsPingsModelsTrainingPingsAndModels() {
        Supplier<Outcome> rounds = start(ONE, 3, (i, t) -> false);
        // 0, 1 and 2 train until 1; 0 and 2 ping the aggregator 1 until 1.5, and their models arrive at 1.75
        assertEquals(new Outcome(List.of(0, 1, 2), 1.75, 1, 6), rounds.get());
        assertEquals(List.of(1, 0, 1, 1, 2, 1), receivers);
        // 1 pings 2 and 3, who have its model at 0.75; that of 3 reaches the aggregator 2 at 0.75 + 1 + 0.75
        assertEquals(new Outcome(List.of(1, 2, 3), 2.5, 2, 6), rounds.get());
        assertEquals(6 + 12, receivers.size());
    }

    @Test
    void aCrashedCandidateCostsAPingTimeoutAndIsReplaced() {
        // 3 is given up at 2, and 4 answers at 2.5; its model arrives at 2.75 + 1 + 0.75
        assertEquals(
                new Outcome(List.of(1, 2, 4), 4.5, 2, 6),
                next(start(ONE, 3, (i, t) -> i == 3), 2).get(1));
    }

    @Test
    void aTrainerThatFailsCostsTheAggregationTimeoutUnlessTheSuccessFractionIsMet() {
        // 3 answers, and crashes; the aggregator 2 has its own model at 1.75, and that of 1 at 2.25
        BiPredicate<Integer, Integer> absent = (i, t) -> i == 3 && t >= 1;
        assertEquals(
                new Outcome(List.of(1, 2), 11.75, 2, 6),
                next(start(ONE, 3, absent), 2).get(1));
        assertEquals(
                new Outcome(List.of(1, 2), 2.25, 2, 6),
                next(start(ONE.successFraction(0.6), 3, absent), 2).get(1));
    }

    @Test
    void modelsBeyondTheSuccessFractionOrTheTimeoutAreLeftOut() {
        // in round 1, those of 2, 1 and 3 arrive at 1.75, 2.25 and 2.5; in round 0, that of 1 at 1 and the others at
        // 1.75
        assertEquals(
                List.of(1, 2),
                next(start(ONE.successFraction(0.6), 3, (i, t) -> false), 2)
                        .get(1)
                        .averaged());
        assertEquals(
                new Outcome(List.of(1), 1.5, 1, 6),
                start(ONE.aggregationTimeout(0.5), 3, (i, t) -> false).get());
    }

    @Test
    void trainingStopsForGoodIfTheOnlyAggregatorFailsAndGoesOnWithASecond() {
        BiPredicate<Integer, Integer> absent = (i, t) -> i == 2 && t == 2;
        assertEquals(
                List.of(3, 0, 0, 0, 0),
                next(start(ONE, 3, absent), 5).stream()
                        .map(round -> round.averaged().size())
                        .toList());
        assertEquals(
                List.of(List.of(0, 1, 2), List.of(1, 2, 3), List.of(3, 4), List.of(3, 4, 5)),
                next(start(ONE.aggregators(2), 3, absent), 4).stream()
                        .map(Outcome::averaged)
                        .toList());
    }

    @Test
    void aTrainerWaitsForTheMeanThatItGoesOnFrom() {
        // The aggregators 1 and 2 each take only their own model, at time 1. Trainer 2 ignores its own mean, and has
        // that
        // of 1 at 0.75. So its model, which is the first to reach an aggregator, is ready at 1.75 and pinged for until
        // 2.25.
        Supplier<Outcome> rounds = start(ONE.aggregators(2).successFraction(0.3), 3, (i, t) -> false);
        assertEquals(new Outcome(List.of(1), 1.5, 1, 6), rounds.get());
        assertEquals(2.25, rounds.get().duration());
    }

    @Test
    void viewsSpreadWithTheModels() {
        // with two trainers, a client exchanges messages only with those next to it, and still knows of all
        for (Outcome round : next(start(ONE, 2, (i, t) -> false), 30)) assertEquals(6, round.viewSize());
    }

    @Test
    void aSilentClientIsNoLongerPingedAndIsSampledAgainOnceItAnnouncesItself() {
        Supplier<Outcome> rounds = start(ONE, 3, (i, t) -> i == 3 && t < 20);
        assertEquals(6, next(rounds, 8).get(7).viewSize());
        assertTrue(receivers.contains(3));
        receivers.clear();
        for (Outcome round : next(rounds, 12)) {
            assertEquals(5, round.viewSize());
            assertEquals(2.5, round.duration());
        }
        assertEquals(-1, receivers.indexOf(3));
        assertTrue(next(rounds, 12).stream().anyMatch(round -> round.averaged().contains(3)));
    }

    @Test
    void settingsOutOfRangeAreRefused() {
        refused("aggregators(count) needs count >= 1, got 0", () -> ONE.aggregators(0));
        refused("successFraction(share) needs 0 < share <= 1, got 80.0", () -> ONE.successFraction(80));
        refused("pingTimeout(time) needs a finite time > 0, got NaN", () -> ONE.pingTimeout(Double.NaN));
        refused("aggregationTimeout(time) needs a finite time > 0, got 0.0", () -> ONE.aggregationTimeout(0));
        refused("inactivityRounds(rounds) needs rounds >= 2, got 1", () -> ONE.inactivityRounds(1));
    }
}
