package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.ConfusionChart;
import grapevine.charts.figure.LabelsChart;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.json.JsonNode;
import grapevine.core.History;
import grapevine.fixtures.SampleHistories;
import grapevine.fixtures.SvgMarks;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;
import tech.tablesaw.plotly.api.VerticalBarPlot;
import tech.tablesaw.plotly.components.Layout;

/** The marks of each kind of chart, read back from the screen's figure and from a file, against numbers computed by hand. */
class MarksTest {
    private static final List<String> NAMES = List.of("ring", "star");

    /** The means of a are 2 and 6, and those of b 20 and 60. */
    private static final Table TABLE = csv(
            "method,graph,x,y;a,ring,1,1;a,ring,1,3;a,star,5,5;a,star,5,7;b,ring,1,10;b,ring,1,30;b,star,5,50;b,star,5,70");

    /** A dot, the end of a bar, or the middle of a cell, with what the pointer shows there. */
    record Mark(double x, double y, String pointer) {}

    record Case(String kind, Drawable chart, List<Mark> marks) {
        @Override
        public String toString() {
            return kind;
        }
    }

    private static Case of(String kind, Drawable chart, Mark... marks) {
        return new Case(kind, chart, List.of(marks));
    }

    private static Mark at(double x, double y, String pointer) {
        return new Mark(x, y, pointer);
    }

    private static Table csv(String rows) {
        return Table.read().csv(new StringReader(rows.replace(';', '\n')));
    }

    static Stream<Case> plots() {
        Plot byName = Plot.of(TABLE, "graph", "y").colour("method").band(Band.RANGE);
        String ring = "ring: median 6.5<br>quartiles 2.5 to 15<br>whiskers 1 to 30"; // by NumPy
        return Stream.of(
                of(
                        "lines",
                        Plot.of("a", new int[] {1, 3}, new double[] {4, 0.5}),
                        at(1, 4, "1: 4 a"),
                        at(3, 0.5, "3: 0.5 a")),
                of(
                        "means",
                        Plot.of(TABLE, "x", "y").band(Band.RANGE),
                        at(1, 11, "1: 11 (1 to 30)"),
                        at(5, 33, "5: 33 (5 to 70)")),
                of(
                        "labelled dots",
                        Plot.of(csv("x,y,site;1,2,east;3,5,west"), "x", "y").label("site"),
                        at(1, 2, "1: 2<br>east"),
                        at(3, 5, "3: 5<br>west")),
                of(
                        "estimates",
                        Plot.of(NAMES, new double[] {-1, 0.25}).interval(new double[] {-1, 0}, new double[] {-0.07, 1}),
                        at(0, -1, "ring: -1 (-1 to -0.07)"),
                        at(1, 0.25, "star: 0.25 (0 to 1)")),
                of(
                        "bars",
                        byName.bars(),
                        at(-0.2, 2, "ring: 2 (1 to 3) a"),
                        at(0.8, 6, "star: 6 (5 to 7) a"),
                        at(0.2, 20, "ring: 20 (10 to 30) b"),
                        at(1.2, 60, "star: 60 (50 to 70) b")),
                of(
                        "stacked bars",
                        byName.stackedBars(),
                        at(0, 2, "ring: 2 a"),
                        at(1, 6, "star: 6 a"),
                        at(0, 22, "ring: 20 b"),
                        at(1, 66, "star: 60 b")),
                of(
                        "renamed sideways bars",
                        Plot.of(new int[] {3, -2}, NAMES).bars().chart().names("one", "two"),
                        at(3, 0, "one: 3"),
                        at(-2, 1, "two: -2")),
                of(
                        "boxes",
                        Plot.of(TABLE.where(TABLE.intColumn("x").isEqualTo(1)), "graph", "y")
                                .boxes(),
                        at(0, 1, ring),
                        at(0, 2.5, ring),
                        at(0, 15, ring),
                        at(0, 30, ring)),
                of(
                        "histogram",
                        Plot.of(new int[] {0, 1, 1, 4}).histogram().bins(2),
                        at(1, 3, "0 to 2: 3"),
                        at(3, 1, "2 to 4: 1")),
                of(
                        "density",
                        Plot.of(new int[] {0, 1, 1, 4}).density().bins(2),
                        at(1, 0.375, "0 to 2: 0.375"),
                        at(3, 0.125, "2 to 4: 0.125")),
                of(
                        "dates",
                        Plot.of(
                                List.of(LocalDate.of(1970, 1, 2), LocalDate.of(1970, 1, 3), LocalDate.of(1970, 6, 1)),
                                new int[] {1, 2, 3}),
                        at(86_400, 1, "1970-01-02: 1"),
                        at(2 * 86_400, 2, "1970-01-03: 2"),
                        at(151 * 86_400, 3, "1970-06-01: 3")),
                of(
                        "own clocks",
                        Plot.of(csv("seed,t,y;0,10,1;0,20,2;0,30,3;1,10,3;1,25,6;1,30,7"), "t", "y"),
                        at(10, 2, "10: 2 (1 to 3)"),
                        at(20, 3.5, "20: 3.5 (2 to 5)"),
                        at(25, 4.25, "25: 4.25 (2.5 to 6)"),
                        at(30, 5, "30: 5 (3 to 7)")),
                of(
                        "heat map",
                        Plot.of(TABLE, "graph", "method").colour("y"),
                        at(0, 0, "graph: ring<br>method: a<br>2"),
                        at(1, 1, "graph: star<br>method: b<br>60")));
    }

    static Stream<Case> chartsOfRuns() {
        History run = SampleHistories.accuracy(); // two clients: 0.1 and 0.2, 0.4 and 0.6, 0.7 and 0.9
        HeatMap.Parameter graphs = new HeatMap.Parameter("", NAMES),
                methods = new HeatMap.Parameter("", List.of("a", "b"));
        double[][] cells = {{0.5, 0.001}, {0.25, 0.01}};
        return Stream.of(
                of("curve", SampleHistories.chart(run), at(0, 0.15, "0, 0.15 D-SGD"), at(2, 0.8, "2, 0.8 D-SGD")),
                of("logarithmic curve", SampleHistories.chart(run).y(y -> y.log()), at(1, 0.5, "1, 0.5 D-SGD")),
                of(
                        "trajectories",
                        Trajectories.of(run, "accuracy", 2),
                        at(1, 0.4, "1, 0.4 client 0"),
                        at(1, 0.6, "1, 0.6 client 1"),
                        at(1, 0.5, "1, 0.5 mean")),
                of(
                        "against",
                        Curves.of(Map.of("a", run), "accuracy", "accuracy"),
                        at(0.5, 0.5, "round 1: 0.5 at 0.5 a")),
                of(
                        "scores",
                        Scores.of(NAMES, Map.of("a", Map.of("star", run)), "accuracy", Band.RANGE),
                        at(1, 0.8, "star: 0.8 (0.7 to 0.9) a")),
                of(
                        "tuning",
                        Scores.along(
                                "accuracy",
                                "rate",
                                Map.of("a", new TreeMap<>(Map.of(0.1, new double[] {0.5}, 0.3, new double[] {0.7}))),
                                Map.of("a", run)),
                        at(0.1, 0.5, "0.1: 0.5 a"),
                        at(0.3, 0.7, "0.3: 0.7 a")),
                of(
                        "ranks",
                        Ranks.of("", "paper", NAMES, NAMES.reversed(), Map.of("ring", run, "star", run)),
                        at(0, 1, "paper: rank 1 ring"),
                        at(1, 0, "here: rank 2 ring")),
                of(
                        "reliability",
                        Reliability.of("", new int[] {7}, new double[] {0.75}, new double[] {0.5}),
                        at(0.75, 0.5, "7 examples: confidence 0.75, accuracy 0.5")),
                of(
                        "logarithmic heat map",
                        HeatMap.of(methods, graphs, cells, "consensusDistance", List.of(), cells),
                        at(1, 0, "star<br>a<br>0.001")),
                of(
                        "relative heat map",
                        HeatMap.byColumn(methods, graphs, cells, "loss", false, List.of()),
                        at(0, 1, "ring<br>b<br>0.25")),
                of(
                        "confusion",
                        Chart.of(ConfusionChart.of("", new int[][] {{3, 1}, {0, 2}}, NAMES)),
                        at(1, 0, "0.25 of ring predicted as star: 1")),
                of(
                        "labels",
                        Chart.of(LabelsChart.of(new int[][] {{3, 1}, {0, 2}}, NAMES)),
                        at(0, 0, "client 0, class ring: 3")));
    }

    @ParameterizedTest
    @MethodSource({"plots", "chartsOfRuns"})
    void aMarkIsWhereItsNumberIsAndThePointerSaysIt(Case one, @TempDir Path folder) throws IOException {
        Chart chart = one.chart.chart();
        JsonNode figure = StrictJson.read(chart.json());
        List<Mark> shown = marks(figure);
        SvgMarks file = new SvgMarks(chart, folder);
        boolean log = figure.at("/layout/yaxis/type").asText().equals("log");
        for (Mark mark : one.marks) {
            assertTrue(
                    shown.stream()
                            .anyMatch(other -> other.pointer.equals(mark.pointer)
                                    && Math.hypot(other.x - mark.x, other.y - mark.y) < 1e-9),
                    mark + " is not among " + shown);
            assertTrue(file.has(mark.x, mark.y, log), mark + " is not in the file");
            if (figure.at("/data/0").has("z"))
                assertEquals(
                        Double.parseDouble(mark.pointer.replaceFirst(".*[ >]", "")),
                        Double.parseDouble(file.text(mark.x, mark.y)));
        }
    }

    /** All marks that answer the pointer, by plotly's rules. */
    private static List<Mark> marks(JsonNode figure) {
        List<Mark> marks = new ArrayList<>();
        for (JsonNode trace : figure.path("data")) {
            if (!trace.has("hovertemplate") && trace.path("hoverinfo").asText().equals("skip")) continue;
            boolean sideways = trace.path("orientation").asText().equals("h");
            for (int i = 0; i < trace.path("x").size(); i++) {
                double base = trace.path("base").path(i).asDouble();
                if (trace.has("z"))
                    for (int k = 0; k < trace.path("y").size(); k++)
                        marks.add(
                                new Mark(i, k, pointer(trace, Map.of("x", "/" + i, "y", "/" + k), "/" + k + "/" + i)));
                else
                    marks.add(new Mark(
                            trace.path("x").path(i).asDouble(Double.NaN) + (sideways ? base : 0),
                            trace.path("y").path(i).asDouble(Double.NaN) + (sideways ? 0 : base),
                            pointer(trace, Map.of(), "/" + i)));
            }
        }
        return marks;
    }

    /** The template with the values at an index, without their formats, and the name beside it. */
    private static String pointer(JsonNode trace, Map<String, String> ownIndex, String index) {
        String text = trace.path("hovertemplate").asText("%{x}, %{y}");
        for (String key : List.of("x", "y", "z", "hovertext", "customdata")) {
            JsonNode value = trace.at("/" + key + ownIndex.getOrDefault(key, index));
            String written = value.isNumber()
                    ? Float.toString((float) value.asDouble()).replaceFirst("\\.0$", "")
                    : value.asText();
            text = text.replaceAll("%\\{" + key + "(:[^}]*)?}", written);
        }
        return text.contains("<extra>")
                ? text.replace("<extra></extra>", "")
                : (text + " " + trace.path("name").asText()).strip();
    }

    @Test
    void aStackedBarOfTablesawKeepsItsNumberBesideOtherPanels() {
        Table parts = Table.create(
                StringColumn.create("graph", "ring"), DoubleColumn.create("a", 4.0), DoubleColumn.create("b", 2.0));
        Chart bars = Chart.of(VerticalBarPlot.create("", parts, "graph", Layout.BarMode.STACK, "a", "b"));
        JsonNode upper = StrictJson.read(Chart.row(bars, bars).json()).at("/data/1");
        assertEquals(4, upper.at("/base/0").asDouble());
        assertEquals("%{label}: 2 b", pointer(upper, Map.of(), "/0"));
    }

    /** Plotly first looks a position up among the names of a category axis. */
    @Test
    void theNumbersOfAHeatMapStayInTheirCellsIfItsNamesAreNumbers() {
        JsonNode figure = StrictJson.read(Plot.of(csv("x,y,v;1,1,5;2,1,6"), "x", "y")
                .colour("v")
                .heatMap()
                .chart()
                .json());
        JsonNode six = figure.at("/layout/annotations/1");
        assertEquals("6", six.path("text").asText());
        assertEquals(1, six.path("x").asDouble(), 1e-3);
        assertFalse(six.path("x").asDouble() == 1, "that is the name of the first column");
    }

    @Test
    void aLabelThatLooksLikeATemplateStaysText() {
        String text = "%{y}";
        Table table = Table.create(
                StringColumn.create(text, text, "b"),
                StringColumn.create("c", text, "b"),
                DoubleColumn.create("v", 1, 2.0));
        Plot plot = Plot.of(table, text, "v").colour("c").label("c").reference(text, 1);
        for (Chart chart : List.of(
                plot.title(text).subtitle(text),
                plot.panel(text).chart(),
                Plot.of(table, text, "c").heatMap().chart())) {
            assertTrue(chart.json().contains("&#37;{y}"));
            JsonNode figure = StrictJson.read(chart.json().replace("c: %{y}", ""));
            for (String key :
                    List.of("name", "text", "ticktext", "hovertext", "customdata", "hovertemplate", "title", "x"))
                assertFalse(figure.findValues(key).toString().contains(text), key);
        }
    }
}
