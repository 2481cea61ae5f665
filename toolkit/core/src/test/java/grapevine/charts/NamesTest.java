package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import grapevine.charts.figure.LabelsChart;
import grapevine.charts.figure.TopologyDrawing;
import grapevine.charts.json.JsonNode;
import grapevine.core.History;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.SampleHistories;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tech.tablesaw.plotly.components.Figure;
import tech.tablesaw.plotly.components.Layout;
import tech.tablesaw.plotly.traces.ScatterTrace;

/**
 * The names of data, classes, metrics and runs, which may come from a stranger's file. In the plotly.js that draws our
 * charts, a key like {@code __proto__.x} changes every object of the page (CVE-2023-46308); a text does nothing.
 */
class NamesTest {

    private static final List<List<Integer>> PAIR = List.of(List.of(1), List.of(0));

    static List<Chart> charts(String name) {
        History history = SampleHistories.of(name, new double[] {1, 2}, new double[] {3, 4});
        Map<String, History> runs = Map.of(name, history);
        HeatMap.Parameter names = new HeatMap.Parameter(name, List.of(name));
        double[] x = {1, 2};
        double[][] cells = {{1}};
        return List.of(
                Curves.of(Map.of(name, history), name, "rounds"),
                Chart.row(Curves.of(runs, name, "rounds").legend(Legend.BELOW)),
                Trajectories.of(history, name, 2),
                Trajectories.film(history, name, PAIR),
                Scores.of(List.of(name, "other"), Map.of(name, runs), name, Band.RANGE),
                HeatMap.of(names, names, cells, name, runs.values(), cells),
                Ranks.of(name, name, List.of(name), List.of(name), runs),
                Chart.of(LabelsChart.of(new int[][] {{1}}, List.of(name))),
                Reliability.of(name, new int[] {1, 2}, x, x),
                Chart.of(TopologyDrawing.of(name, PAIR, x, name)),
                Chart.of(new Figure(
                        Layout.builder(name).build(),
                        ScatterTrace.builder(x, x).name(name).build())));
    }

    private static Set<String> keys(String name) throws JsonProcessingException {
        Set<String> keys = new TreeSet<>();
        for (Chart chart : charts(name)) collect(ChartJson.parse(chart.json()), keys);
        return keys;
    }

    private static void collect(JsonNode node, Set<String> keys) {
        node.properties().forEach(part -> keys.add(part.getKey()));
        node.forEach(child -> collect(child, keys));
    }

    @Test
    void aNameIsNeverAKeyOfAChart() throws Exception {
        Set<String> usual = keys("loss"), twoLines = keys("a\nb");
        for (String name :
                List.of("__proto__.x", "a\", \"__proto__.x\": \"", "a', '__proto__.x': '", "\\", "a\n}, {x: 1"))
            assertEquals(name.contains("\n") ? twoLines : usual, keys(name), name);
    }
}
