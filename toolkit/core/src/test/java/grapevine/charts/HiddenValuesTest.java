package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.LogGaps;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.render.Still;
import java.util.List;
import org.junit.jupiter.api.Test;
import tech.tablesaw.plotly.components.Figure;
import tech.tablesaw.plotly.traces.BarTrace;
import tech.tablesaw.plotly.traces.ScatterTrace;
import tech.tablesaw.plotly.traces.Trace;

/** A value has a place in its figure, or the figure counts it. */
class HiddenValuesTest {
    private static final double INFINITY = Double.POSITIVE_INFINITY;

    private static Trace trace(ScatterTrace.Mode mode, double[] x, double... y) {
        return ScatterTrace.builder(x, y).mode(mode).build();
    }

    private static Chart dots(double... y) {
        return Chart.of(new Figure(trace(ScatterTrace.Mode.MARKERS, new double[] {0, 1, 2}, y)));
    }

    private static Chart factor(double... x) {
        return Chart.of(new Figure(trace(ScatterTrace.Mode.LINE_AND_MARKERS, x, 1, 2, 3)))
                .x(axis -> axis.title("mu"))
                .changeEach(figure -> LogGaps.zeroPlace(figure, "x"))
                .x(axis -> axis.log());
    }

    private static String note(Chart chart) {
        return Words.subtitle(chart.figure().path("layout"));
    }

    @Test
    void theZeroOfAFactorStandsBeforeABreakWithItsOwnTick() {
        Chart chart = factor(0, 0.001, 1);
        JsonNode live = StrictJson.read(chart.json()), axis = live.at("/layout/xaxis");
        double zero = live.at("/data/0/x/0").asDouble(),
                gap = live.at("/layout/shapes/1/xanchor").asDouble();
        assertTrue(Math.pow(10, axis.at("/range/0").asDouble()) < zero && zero < gap && gap < 0.001);
        assertEquals(zero, axis.at("/tickvals/0").asDouble());
        assertEquals(
                "[\"0\",\"0.001\",\"0.01\",\"0.1\",\"1\"]",
                axis.path("ticktext").toString());
        for (JsonNode small : axis.at("/minor/tickvals")) assertTrue(small.asDouble() > gap);
        assertEquals("", note(chart));
        assertEquals(
                "[0.0,0.001,1.0]",
                chart.x(x -> x.linear()).figure().at("/data/0/x").toString());
        assertFalse(factor(0.0001, 0.001, 1).json().contains("shapes"));
    }

    @Test
    void panelsHaveTheZeroAtTheSamePlaceAlsoIfOneLacksIt() {
        Chart[] panels = {factor(0, 0.001, 1), factor(0, 0.1, 10), factor(0.01, 0.1, 1)};
        JsonNode layout = Chart.grid(1, panels).figure().path("layout");
        for (String axis : List.of("/xaxis2", "/xaxis3"))
            assertEquals(
                    layout.at("/xaxis/zeroAt").asDouble(),
                    layout.at(axis + "/zeroAt").asDouble(-1));
        assertEquals(6, Chart.row(panels).figure().at("/layout/shapes").size());
    }

    @Test
    void aChosenRangeOrChosenTicksMayBeginAtTheZeroOfAFactor() {
        Chart chart = factor(0, 0.001, 1);
        assertEquals("", note(chart.x(x -> x.range(0, 10))));
        assertEquals("1 value of 0 or less is not shown", note(chart.x(x -> x.range(0.0001, 10))));
        Chart ticks = chart.x(x -> x.ticks(0, 0.1));
        assertEquals(
                "[\"0\",\"0.1\"]",
                StrictJson.read(ticks.json()).at("/layout/xaxis/ticktext").toString());
        assertEquals(List.of(), Still.missingLabels(ChartLayout.of(ticks.plots().get(0), null).still, "x"));
    }

    @Test
    void zerosNegativeNumbersAndInfinitiesAreCounted() {
        assertEquals("2 values of 0 or less are not shown", note(dots(0, -1, 2).y(y -> y.log())));
        assertEquals("1 infinite value is not shown", note(dots(1, INFINITY, Double.NaN)));
        assertEquals(
                "1 value of 0 or less and 1 infinite value are not shown",
                note(dots(0, -INFINITY, 2).y(y -> y.log()).subtitle("")));
    }

    @Test
    void whatLiesWhollyOutsideAChosenRangeIsCounted() {
        assertEquals("2 dots outside the axes are not shown", note(dots(1, 5, 9).y(y -> y.range(4, 6))));
        assertEquals("", note(dots(1, 5, 9).y(y -> y.range(1, 9))));
        double[] x = {0, 1};
        Chart lines =
                Chart.of(new Figure(trace(ScatterTrace.Mode.LINE, x, 0, 9), trace(ScatterTrace.Mode.LINE, x, 1, 2)));
        assertEquals("1 curve outside the axes is not shown", note(lines.y(y -> y.range(4, 6))));
        Chart bars = Chart.of(new Figure(BarTrace.builder(new String[] {"a", "b", "c"}, new double[] {1, 5, 9})
                .build()));
        assertEquals("1 bar outside the axes is not shown", note(bars.y(y -> y.range(4, 6))));
    }
}
