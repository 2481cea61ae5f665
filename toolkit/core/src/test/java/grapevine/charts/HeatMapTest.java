package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class HeatMapTest {
    private static final double[][] CELLS = {{0.11, 0.12, 0.13}, {0.21, 0.22, 0.23}};
    private static final Chart MAP = HeatMap.of(
            new HeatMap.Parameter("p", List.of("0.5", "1.0")),
            new HeatMap.Parameter("gamma", List.of("0.1", "0.3", "1.0")),
            CELLS,
            "accuracy",
            List.of(),
            CELLS);

    @Test
    void aStarStandsAtTheCellOfBothValues() {
        var notes = MAP.star("1.0", "0.3").figure().at("/layout/annotations");
        assertEquals("0.220 ★", notes.path(4).path("text").asText());
        assertEquals("0.210", notes.path(3).path("text").asText());
    }

    @Test
    void aStarNeedsACellThatIsThere() {
        String said = assertThrows(IllegalArgumentException.class, () -> MAP.star("0.3", "1.0"))
                .getMessage();
        assertTrue(said.endsWith("there is 0.5, 1.0"), said);
    }
}
