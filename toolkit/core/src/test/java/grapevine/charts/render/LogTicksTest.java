package grapevine.charts.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.Range;
import grapevine.charts.json.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LogTicksTest {

    private static List<String> labels(double low, double high, int pixels) {
        ObjectNode figure = new ObjectNode(), axis = figure.withObject("/layout/xaxis");
        new Range(low, high, true).write(axis);
        LogTicks.choose(figure, "x", pixels);
        LogTicks ticks = LogTicks.of(axis);
        Range ends = new Range(
                Math.pow(10, axis.at("/range/0").asDouble()),
                Math.pow(10, axis.at("/range/1").asDouble()));
        return ticks.values(ends).stream().map(ticks::label).toList();
    }

    @Test
    void aShortAxisHasPlainNumbers() {
        assertEquals(List.of("0.1", "0.2", "0.5", "1"), labels(0.1, 1, 300));
        assertEquals(List.of("0.80", "0.85", "0.90", "0.95"), labels(0.8, 0.95, 300));
        assertEquals(List.of("1", "10", "100", "1000"), labels(1, 1000, 300));
        assertEquals(List.of("1e-9", "2e-9", "5e-9", "1e-8"), labels(1e-9, 1e-8, 300));
    }

    @Test
    void aLongAxisHasAsManyPowersOfTenAsFit() {
        assertEquals(List.of("10⁻⁴", "10⁻³", "10⁻²", "10⁻¹", "1"), labels(1e-4, 1, 300));
        assertEquals(List.of("10⁻⁴", "10⁻²", "1"), labels(1e-4, 1, 100));
    }

    @Test
    void anyAxisHasAFewLabelsThatAllDiffer() {
        Random random = new Random(0);
        for (int i = 0; i < 2000; i++) {
            double low = Math.pow(10, random.nextDouble(-12, 8));
            double high = low * Math.pow(10, Math.pow(10, random.nextDouble(-3, 1.5)));
            List<String> labels = labels(low, high, random.nextInt(80, 700));
            assertTrue(labels.size() >= 2 && labels.size() <= 12, low + " to " + high + ": " + labels);
            assertEquals(labels.size(), new HashSet<>(labels).size(), labels.toString());
        }
    }
}
