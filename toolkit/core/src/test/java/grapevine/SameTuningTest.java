package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import grapevine.core.Algorithm;
import grapevine.core.Metric;
import grapevine.core.Round;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sweeps and claims tune alike. */
class SameTuningTest {
    /** Sets all weights to the learning rate, so that a metric can score the rate. */
    record ShowsRate(double learningRate) implements Algorithm<ShowsRate.Weights> {
        record Weights(NDArray models) implements Algorithm.State {}

        @Override
        public Weights init(NDArray X0) {
            return new Weights(X0.zerosLike().add(learningRate));
        }

        @Override
        public Weights step(Weights state, Round round) {
            return state;
        }
    }

    /** The scores of rates, and what a search from the grid 1, 2, 4 has to try and to choose. */
    record Case(String name, DoubleUnaryOperator score, Set<Double> tried, double chosen) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> cases() {
        Set<Double> grid = Set.of(1.0, 2.0, 4.0);
        return Stream.of(
                new Case("all tie", rate -> 1, grid, 2),
                new Case("the lower two tie", rate -> rate < 4 ? 1 : 0, grid, 2),
                new Case("a plateau from 2 on", rate -> Math.min(rate, 2), Set.of(1.0, 2.0, 4.0, 8.0), 4),
                new Case("an infinite score", rate -> rate == 4 ? Double.POSITIVE_INFINITY : rate, grid, 2),
                new Case(
                        "the whole grid diverges",
                        rate -> rate < 1 ? rate : Double.NaN,
                        Set.of(0.25, 0.5, 1.0, 2.0, 4.0),
                        0.5));
    }

    private static Results sweep(DoubleUnaryOperator score) {
        Metric metric = Metric.of("score", s -> score.applyAsDouble(s.models().getDouble(0, 0)));
        return Sweep.of(SweepTest.bowl().metric(metric))
                .algorithm("it", e -> e.algorithm(new ShowsRate(1)))
                .rates(1, 2, 4)
                .highest("score")
                .seeds(0)
                .run(1);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aSweepAndAClaimTryAndChooseTheSameRates(Case given) {
        Set<Double> bySweep = new TreeSet<>(), byClaim = new TreeSet<>(), reported = new TreeSet<>();
        Contender trial = Contender.of("it", "it", (rate, seed, heldOut) -> {
                    (heldOut ? byClaim : reported).add(rate);
                    return new Contender.Outcome(given.score.applyAsDouble(rate), 1);
                })
                .rates(1, 2, 4);
        Claim.that("it").system(trial).rival(trial).control(trial).floor(trial).run();
        assertEquals(Set.of(given.chosen), reported);
        assertEquals(given.tried, byClaim);
        Results results = sweep(rate -> {
            bySweep.add(rate);
            return given.score.applyAsDouble(rate);
        });
        assertEquals(given.chosen, results.rate("", "it"));
        assertEquals(given.tried, bySweep);
    }

    @Test
    void aSweepTriesNoLowerRatesAfterErrors() {
        Results results = sweep(rate -> {
            throw new IllegalArgumentException("no score");
        });
        assertEquals("failed", results.table().get(0, 0));
        assertEquals(3 + 1, results.size());
    }
}
