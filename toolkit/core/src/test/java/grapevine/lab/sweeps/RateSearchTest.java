package grapevine.lab.sweeps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

class RateSearchTest {
    private static final double[] SCORES = {0, 1, 1, 2, Double.NaN, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY};

    private static RateSearch ended(List<Double> grid, DoubleUnaryOperator score) {
        Map<Double, Double> scores = new LinkedHashMap<>();
        RateSearch search = new RateSearch(grid, scores);
        for (List<Double> next = search.next(); !next.isEmpty(); next = search.next())
            for (double rate : next) assertNull(scores.put(rate, score.applyAsDouble(rate)), "tried twice: " + rate);
        return search;
    }

    private static List<Double> tried(RateSearch search) {
        return List.copyOf(search.scores().keySet());
    }

    @Test
    void aSearchOnRandomScoresEndsAtTheMiddleOfTheBestFiniteOnes() {
        Random random = new Random(0);
        for (int trial = 0; trial < 2000; trial++) {
            double spread = Math.pow(10, random.nextInt(-4, 2)); // some grids are finer than three digits
            List<Double> grid = random.doubles(random.nextInt(2, 7), 0, spread)
                    .map(Math::exp)
                    .sorted()
                    .boxed()
                    .toList();
            RateSearch search = ended(grid, rate -> SCORES[random.nextInt(SCORES.length)]);
            assertFollowsTheRules(search);
            Map<Double, Double> reordered = new TreeMap<>(search.scores()).descendingMap();
            assertEquals(search.best(), new RateSearch(grid, reordered).best(), search::toString);
        }
    }

    private static void assertFollowsTheRules(RateSearch search) {
        List<Double> tried = tried(search);
        int size = search.grid().size();
        double best = search.best();
        assertEquals(search.grid(), tried.subList(0, size));
        assertTrue(tried.size() <= size + 4, search::toString);
        for (int k = size; k < tried.size(); k++) {
            List<Double> before = tried.subList(0, k);
            assertTrue(
                    tried.get(k) < Collections.min(before) || tried.get(k) > Collections.max(before), search::toString);
        }
        boolean inside = best > Collections.min(tried) && best < Collections.max(tried);
        assertTrue(inside || tried.size() == size + 4, search::toString);
        TreeMap<Double, Double> finite = new TreeMap<>(search.scores());
        finite.values().removeIf(score -> !Double.isFinite(score));
        assertEquals(finite.isEmpty(), Double.isNaN(best), search::toString);
        if (finite.isEmpty()) return;
        double top = Collections.max(finite.values());
        assertEquals(top, finite.get(best), search::toString);
        finite.values().removeIf(score -> score < top);
        int surplus = finite.headMap(best).size() - finite.tailMap(best, false).size();
        assertTrue(surplus == 0 || surplus == 1, search::toString);
    }

    @Test
    void theGridGrowsGeometricallyToThreeDigits() {
        assertEquals(List.of(0.03, 0.1, 0.333, 1.11, 3.7, 12.3), tried(ended(List.of(0.03, 0.1), rate -> rate)));
    }

    @Test
    void theGridStaysWithinTheRangeOfDoubles() {
        assertEquals(List.of(1.0, 1e200), tried(ended(List.of(1.0, 1e200), rate -> rate)));
        assertEquals(List.of(1e-200, 1.0), tried(ended(List.of(1e-200, 1.0), rate -> -rate)));
    }

    @Test
    void noRateIsBestBeforeTheWholeGridIsScored() {
        RateSearch begun = new RateSearch(List.of(1.0, 2.0, 4.0), Map.of(2.0, 1.0));
        assertEquals(Double.NaN, begun.best());
        assertEquals(List.of(1.0, 4.0), begun.next());
    }
}
