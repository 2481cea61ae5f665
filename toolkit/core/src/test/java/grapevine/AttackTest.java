package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.Monna;
import grapevine.algorithms.PushSum;
import grapevine.attacks.SignFlip;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.consensus.Coupling;
import grapevine.consensus.Geometry;
import grapevine.consensus.NearestNeighbours;
import grapevine.consensus.TrimmedMean;
import grapevine.consensus.WeightedMean;
import grapevine.core.Attack;
import grapevine.core.Consensus;
import grapevine.data.Digits;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.metrics.DrawsPredictive;
import grapevine.metrics.PosteriorPredictive;
import grapevine.tasks.Agreement;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Byzantine clients, and operators that outvote them. */
class AttackTest {
    private static final Experiment FOUR = Experiment.complete(4).task(Agreement.from(1, 2, 3, 4));

    /** Sends this number. */
    record Constant(double number) implements Attack {
        @Override
        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
            return own.zerosLike().add(number);
        }
    }

    /** Sends the mean of the honest, with noise. */
    record Noisy() implements Attack {
        @Override
        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
            NDArray sent = honest.isEmpty() ? own : own.zerosLike().add(honest.mean(new int[] {0}, true));
            return sent.add(random.nextGaussian());
        }
    }

    /** The middle one of an odd number of rows, or the mean of two. */
    record Median() implements Consensus {
        @Override
        public void check(int rows) {
            if (rows < 3) throw new IllegalArgumentException("Median needs at least 3 rows, got " + rows);
        }

        @Override
        public NDList merge(NDList parts, NDArray weights) {
            long k = parts.head().getShape().get(1);
            String middle = ":, " + (k - 1) / 2 + ":" + (k / 2 + 1);
            return new NDList(parts.stream()
                    .map(rows -> rows.sort(1).get(middle).mean(new int[] {1}))
                    .toList());
        }
    }

    private static int attacker(Experiment experiment) {
        return experiment
                .setup()
                .attack()
                .among(4, experiment.setup().streams())
                .nextSetBit(0);
    }

    /** On a complete graph of four, everyone has the mean; an attacker knows its own number, the others hear 10 instead. */
    @Test
    void anAttackerSendsSomethingElseThanItHas() {
        Experiment attacked = FOUR.attack(1, new Constant(10));
        int attacker = attacker(attacked);
        try (Run run = attacked.run(1)) {
            double honest = 10 - (attacker + 1);
            for (int i = 0; i < 4; i++)
                assertEquals(i == attacker ? 2.5 : (honest + 10) / 4, run.models()[i][0], 1e-12);
            assertEquals(3, run.history().last().values().get("value").length, "scores leave attackers out");
        }
    }

    @Test
    void anOperatorOutvotesAnAttacker() {
        Experiment attacked = FOUR.attack(1, new Constant(1000));
        try (Run mean = attacked.run(20);
                Run median = attacked.consensus(new Median()).run(20)) {
            int attacker = attacker(attacked), honest = (attacker + 1) % 4;
            assertTrue(mean.models()[honest][0] > 100);
            assertTrue(median.models()[honest][0] <= 4);
        }
    }

    static Stream<Experiment> settings() {
        Experiment ring = Experiment.ring(5).consensusOnly().attack(2, new Noisy());
        return Stream.of(
                ring,
                ring.asynchronous(),
                ring.algorithm(new GradientTracking()),
                ring.klAdam(),
                ring.channel(c -> c.delay(2)),
                ring.channel(c -> c.drop(0.2).reorder(0.2)),
                ring.channel(c -> c.reorder(0.3)).asynchronous(),
                ring.channel(c -> c.compress(new TopK(0.5))),
                ring.channel(c -> c.compress(new TopK(0.5)).drop(0.1)).asynchronous(),
                ring.channel(c -> c.compress(new Quantized(8))),
                ring.availability(a -> a.churn(0.1)),
                ring.graphs(new RandomEdges(0.6)),
                ring.consensus(new Median()),
                ring.consensus(new Median()).channel(c -> c.drop(0.1)),
                Experiment.federated(5, 3).consensusOnly().attack(2, new Noisy()),
                ring.topology(Topology.directedRing(5)).algorithm(new PushSum()));
    }

    @ParameterizedTest
    @MethodSource("settings")
    void anAttackIsTheSameAgainAndInAResumedRun(Experiment attacked, @TempDir Path folder) {
        try (Run whole = attacked.run(10);
                Run half = attacked.run(5).save(folder.resolve("run"));
                Run resumed = attacked.resume(folder.resolve("run"));
                Run honest =
                        Experiment.of(attacked.setup().with("attack", null)).run(10)) {
            assertArrayEquals(whole.models(), resumed.run(5).models());
            assertArrayEquals(whole.models(), half.run(5).models());
            assertTrue(IntStream.range(0, 5).anyMatch(i -> whole.models()[i][0] != honest.models()[i][0]));
            assertEquals(
                    honest.history().last().messages(), whole.history().last().messages());
        }
    }

    @Test
    void theWeightedMeanIsWhatAveragingDoes() {
        for (Experiment plain : List.of(FOUR, FOUR.algorithm(new GradientTracking()), FOUR.euclideanAdam()))
            try (Run averaged = plain.run(5);
                    Run merged = plain.consensus(new WeightedMean()).run(5)) {
                for (int i = 0; i < 4; i++) assertArrayEquals(averaged.models()[i], merged.models()[i], 1e-12);
            }
    }

    /** Sends how many honest rows there are. */
    record Count() implements Attack {
        @Override
        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
            return own.zerosLike().add(honest.getShape().get(0));
        }
    }

    @Test
    void attackersKnowWhatIsSentAndNoMore() {
        Experiment served = Experiment.federated(8, 2).task(Agreement.from(0, 0, 0, 0, 0, 0, 0, 0));
        try (Run run = served.attack(4, new Count().onModels()).run(30)) {
            for (double[] model : run.models()) assertTrue(model[0] <= 1, "at most one of two is honest: " + model[0]);
        }
    }

    @Test
    void robustOperatorsWithstandWhatIsNoNumber() {
        for (double odd : new double[] {Double.NaN, Double.POSITIVE_INFINITY, 1e300})
            for (Experiment robust : List.of(
                    FOUR.consensus(new NearestNeighbours()),
                    FOUR.consensus(new TrimmedMean()),
                    FOUR.algorithm(new Monna())))
                try (Run run = robust.attack(1, new Constant(odd)).run(3)) {
                    for (double[] model : run.models()) assertTrue(model[0] >= 1 && model[0] <= 4, robust + " " + odd);
                }
    }

    @Test
    void posteriorsAndDrawsAreThoseOfTheHonest() {
        Experiment digits = Experiment.ring(5).data(new Digits(100, 40, 0)).attack(1, new SignFlip());
        try (Run run = digits.klAdam().draws(0, 1, 2).run(2)) {
            assertTrue(run.measure(new PosteriorPredictive(2, 0)).rowCount() > 0);
            assertTrue(run.measure(new DrawsPredictive()).rowCount() > 0);
            assertTrue(run.reliability().toString().length() > 0);
        }
    }

    @Test
    void theAttackIsBlamedForWhatItSends() {
        Experiment nan = FOUR.attack(1, new Constant(Double.NaN));
        String why = "(the attack's numbers may be too large)";
        for (Experiment attacked : List.of(nan, nan.asynchronous()))
            assertTrue(assertThrows(Divergence.class, () -> attacked.run(9))
                    .getMessage()
                    .contains(why));
    }

    @Test
    void whatCannotBeIsRefused() {
        refused("attack(clients, attack) needs clients >= 0, got -1", () -> FOUR.attack(-1, new Noisy()));
        assertEquals(FOUR, FOUR.attack(0, new Noisy()));
        refused("attack(clients, attack) needs an attack, got null", () -> FOUR.attack(1, null));
        refused(
                "attack(clients, attack) needs an honest client, got 4 attackers of 4 clients",
                () -> FOUR.attack(4, new Noisy()));
        refused(
                "attack(clients, attack) needs a record, got a lambda; write it as record Name(...) implements Attack",
                () -> FOUR.attack(1, (own, honest, random) -> own));
        refused(
                "consensus(operator) needs an algorithm that averages models alone, got KlAdam; leave out one of the two",
                () -> FOUR.algorithm(new KlAdam()).consensus(new Median()));
        refused(
                "consensus(operator) needs an operator that merges models alone, got Geometry.FORWARD_KL",
                () -> FOUR.consensus(Geometry.FORWARD_KL));
        refused(
                "consensus(operator) needs an operator that merges models alone, got new Coupling(1.0)",
                () -> FOUR.consensus(new Coupling(1)));
        refused(
                "NearestNeighbours(1) needs more than 2 rows to merge, got 2; a client merges its own row and one per neighbour",
                () -> FOUR.algorithm(new Monna()).asynchronous().run(1));
        refused("Median needs at least 3 rows, got 2", () -> FOUR.consensus(new Median())
                .asynchronous());
        refused(
                "film(metric) needs a run of honest clients, got " + FOUR.attack(1, new Constant(1)),
                () -> FOUR.attack(1, new Constant(1)).run(1).film("value"));
    }
}
