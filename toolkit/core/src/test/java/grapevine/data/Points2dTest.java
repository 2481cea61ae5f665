package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Comparator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The points lie on their shapes, which do not touch. */
class Points2dTest {
    private static double distance(Samples one, int i, Samples other, int k) {
        return Math.hypot(
                one.features()[2 * i] - other.features()[2 * k],
                one.features()[2 * i + 1] - other.features()[2 * k + 1]);
    }

    @ParameterizedTest
    @ValueSource(strings = {"blobs", "moons", "rings", "spirals"})
    void theNearestTrainingExampleTellsTheClass(String name) {
        Dataset data = Sources.named(name).load();
        Samples train = data.train(), test = data.test();
        long right = IntStream.range(0, 200)
                .filter(i -> test.labels()[i]
                        == train.labels()[
                                IntStream.range(0, train.size())
                                        .boxed()
                                        .min(Comparator.comparingDouble(k -> distance(test, i, train, k)))
                                        .orElseThrow()])
                .count();
        assertTrue(right >= 190, right + " of 200");
        for (int classes = 2; classes <= 8; classes++)
            for (float coordinate :
                    new Points2d(name, classes, 0, 100, 1, 0).draw().train().features())
                assertTrue(Math.abs(coordinate) <= 2, name + " of " + classes + " classes");
    }

    @Test
    void ringsHaveEvenlySpacedRadiiAndTheNoiseThatWasAskedFor() {
        Samples points = new Points2d("rings").noise(0.05).load().train();
        double squares = IntStream.range(0, points.size())
                .mapToDouble(i -> Math.hypot(points.features()[2 * i], points.features()[2 * i + 1])
                        - (0.4 + 0.8 * points.labels()[i]))
                .map(off -> off * off)
                .average()
                .orElseThrow();
        assertEquals(0.05, Math.sqrt(squares), 0.003);
    }

    @Test
    void wrongValuesAreRefusedWhereTheyAreTyped() {
        assertEquals(
                "Points2d(pattern) needs one of blobs, moons, rings, spirals, got circles",
                assertThrows(IllegalArgumentException.class, () -> new Points2d("circles"))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> new Points2d(null));
        assertThrows(IllegalArgumentException.class, () -> new Points2d("moons").classes(9));
        assertThrows(IllegalArgumentException.class, () -> new Points2d("moons").noise(Double.NaN));
        assertThrows(IllegalArgumentException.class, () -> new Points2d("moons").train(0));
    }
}
