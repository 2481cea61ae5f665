package grapevine.charts.play;

import static grapevine.charts.play.DecisionRegions.SIDE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.awt.geom.Path2D;
import java.awt.geom.PathIterator;
import java.util.Arrays;
import java.util.Random;
import java.util.function.DoubleBinaryOperator;
import org.junit.jupiter.api.Test;

/** The regions are where the outputs say. */
class DecisionRegionsTest {
    /** Class 1 has the output f(x, y), class 0 has 0. */
    private static DecisionRegions of(DoubleBinaryOperator f) {
        float[] outputs = new float[2 * SIDE * SIDE];
        for (int row = 0; row < SIDE; row++)
            for (int column = 0; column < SIDE; column++)
                outputs[2 * (row * SIDE + column) + 1] =
                        (float) f.applyAsDouble(column / (SIDE - 1.0), row / (SIDE - 1.0));
        return new DecisionRegions(outputs);
    }

    /** By the shoelace formula. */
    private static double area(Path2D outline) {
        double twice = 0;
        double[] first = new double[2], last = new double[2], next = new double[6];
        for (PathIterator path = outline.getPathIterator(null); !path.isDone(); path.next()) {
            int segment = path.currentSegment(next);
            if (segment == PathIterator.SEG_MOVETO) first = next.clone();
            double[] to = segment == PathIterator.SEG_LINETO ? next.clone() : first;
            if (segment != PathIterator.SEG_MOVETO) twice += last[0] * to[1] - to[0] * last[1];
            last = to;
        }
        return Math.abs(twice) / 2;
    }

    @Test
    void aStraightBoundaryIsExactAndARingHasItsHole() {
        DecisionRegions corner = of((x, y) -> 0.7 - x - 2 * y);
        assertEquals(0.7 * 0.35 / 2, area(corner.outline(1)), 1e-6);
        assertEquals(1 - 0.7 * 0.35 / 2, area(corner.outline(0)), 1e-6);
        DecisionRegions ring = of((x, y) -> 0.1 - Math.abs(Math.hypot(x - 0.5, y - 0.5) - 0.3));
        assertEquals(Math.PI * (0.16 - 0.04), area(ring.outline(1)), 0.003);
        assertTrue(ring.outline(1).contains(ring.surest(1).orElseThrow()));
    }

    @Test
    void eachInnerPointOfTheGridLiesInTheRegionOfItsLargestOutput() {
        for (int seed = 0; seed < 5; seed++) {
            Random random = new Random(seed);
            float[] outputs = new float[3 * SIDE * SIDE];
            for (int k = 0; k < outputs.length; k++) outputs[k] = random.nextFloat();
            for (int label = 0; label < 3; label++) {
                Path2D region = new DecisionRegions(outputs).outline(label);
                for (int row = 1; row < SIDE - 1; row++)
                    for (int column = 1; column < SIDE - 1; column++) {
                        int at = 3 * (row * SIDE + column);
                        float largest = Math.max(outputs[at], Math.max(outputs[at + 1], outputs[at + 2]));
                        assertEquals(
                                outputs[at + label] == largest,
                                region.contains(column / (SIDE - 1.0), row / (SIDE - 1.0)));
                    }
            }
        }
    }

    @Test
    void outputsThatAreNoNumbersPredictNothing() {
        float[] outputs = new float[2 * SIDE * SIDE];
        Arrays.fill(outputs, Float.NaN);
        assertEquals(0, area(new DecisionRegions(outputs).outline(0)));
    }
}
