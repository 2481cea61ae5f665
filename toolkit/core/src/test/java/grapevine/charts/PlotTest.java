package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDManager;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.fixtures.PrintedChart;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** Plots of tables, arrays and functions. */
class PlotTest {

    private static final double[] X = {1, 2, 3}, Y = {4, 6, 5};

    /** The means of a are 2 and 6, and those of b 20 and 60. */
    private static Table table() {
        return Table.create(
                StringColumn.create("method", "a", "a", "a", "a", "b", "b", "b", "b"),
                IntColumn.create("localSteps", 1, 1, 5, 5, 5, 5, 1, 1),
                DoubleColumn.create("score", 1, 3, 5, 7, 50, 70, 10, 30));
    }

    private static JsonNode json(Drawable plot) {
        return StrictJson.read(plot.chart().json());
    }

    private static JsonNode curve(Drawable plot, String name) {
        return Words.curves(json(plot)).stream()
                .filter(trace -> trace.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static double[] numbers(JsonNode array) {
        return IntStream.range(0, array.size())
                .mapToDouble(k -> array.path(k).asDouble(Double.NaN))
                .toArray();
    }

    private static String subtitle(Drawable plot) {
        return Words.subtitle(json(plot).path("layout"));
    }

    private static String refusal(Supplier<Drawable> call) {
        return assertThrows(IllegalArgumentException.class, () -> call.get().chart())
                .getMessage();
    }

    @Test
    void everyKindOfSequenceGivesTheSameFigure() {
        try (NDManager manager = NDManager.newBaseManager("Java")) {
            double[] y = {0.1, 0.2, 4};
            for (Object same : List.of(
                    new float[] {0.1f, 0.2f, 4},
                    List.of(0.1, 0.2f, 4),
                    DoubleStream.of(y),
                    manager.create(y),
                    manager.create(y).reshape(3, 1),
                    DoubleColumn.create("", y)))
                assertEquals(
                        Plot.of(X, y).chart().json(),
                        Plot.of(new long[] {1, 2, 3}, same).chart().json());
        }
    }

    @Test
    void aPlotKeepsItsNumbersWhenTheArrayOrTheTableChanges() {
        double[] y = Y.clone();
        Table table = table();
        Plot arrays = Plot.of(X, y),
                rows = Plot.of(table, "score", "localSteps").dots();
        y[0] = 9;
        table.doubleColumn("score").set(0, 9);
        assertArrayEquals(Y, numbers(curve(arrays, "").path("y")));
        assertEquals(1, curve(rows, "").at("/x/0").asDouble());
    }

    @Test
    void arraysAreALineIfXIsOrderedAndKeepTheirOrderIfJoined() {
        assertEquals("lines+markers", curve(Plot.of(X, Y), "").path("mode").asText());
        assertEquals("markers", curve(Plot.of(Y, X), "").path("mode").asText());
        assertArrayEquals(Y, numbers(curve(Plot.of(Y, X).lines(), "").path("x")));
    }

    @Test
    void aKindHoldsForWhatWasGivenSinceTheLastOne() {
        Plot plot = Plot.of("bars", X, Y).bars().and("too", X, X).and("function", X, x -> x * x);
        assertEquals("bar", curve(plot, "too").path("type").asText());
        assertArrayEquals(
                new double[] {1, 4, 9}, numbers(curve(plot, "function").path("y")));
        Plot mixed = Plot.of("dots", X, Y).dots().and("line", X, X).lines();
        assertEquals("markers", curve(mixed, "dots").path("mode").asText());
        assertEquals("lines+markers", curve(mixed, "line").path("mode").asText());
    }

    @Test
    void rowsWithTheSameXAreTheirMeanAndTheFigureSaysWhatItMixed() {
        Plot mixed = Plot.of(table(), "localSteps", "score"), apart = mixed.colour("method");
        assertArrayEquals(new double[] {20, 60}, numbers(curve(apart, "b").path("y")));
        assertArrayEquals(
                new double[] {2 - Math.sqrt(2), 2 + Math.sqrt(2)},
                Arrays.copyOf(numbers(json(apart).at("/data/0/y")), 2),
                1e-12);
        assertEquals("mean ± standard deviation over 4 rows, which differ in method", subtitle(mixed));
        assertEquals("local steps", Words.title(json(mixed).at("/layout/xaxis")));
    }

    @Test
    void theRowsOfAMatrixAreRepetitionsOrCells() {
        double[][] seeds = {{1, 2, 3}, {3, 6, 9}};
        assertArrayEquals(
                new double[] {2, 4, 6}, numbers(curve(Plot.of(X, seeds), "").path("y")));
        assertArrayEquals(
                seeds[1],
                numbers(curve(Plot.of(X, seeds).colour("row"), "row = 1").path("y")));
        assertEquals(
                "[[1.0,2.0,3.0],[3.0,6.0,9.0]]",
                json(Plot.of(seeds)).at("/data/0/z").toString());
    }

    @Test
    void aHeatMapOfATableHasTheMeanOfEachCell() {
        JsonNode map =
                json(Plot.of(table(), "localSteps", "method").colour("score").heatMap());
        assertEquals("[[2.0,6.0],[20.0,60.0]]", map.at("/data/0/z").toString());
    }

    @Test
    void barsStandSideBySideOrOnEachOtherAndTextsAlongYTurnThem() {
        Plot plot = Plot.of(table(), "localSteps", "score").colour("method");
        assertArrayEquals(
                new double[] {0.2, 1.2}, numbers(curve(plot.bars(), "b").path("x")), 1e-12);
        assertArrayEquals(
                new double[] {2, 6}, numbers(curve(plot.stackedBars(), "b").path("base")));
        assertTrue(json(plot.stackedBars()).at("/layout/yaxis/range/1").asDouble() > 66);
        JsonNode sideways = curve(Plot.of(table(), "score", "method").bars(), "");
        assertEquals("h", sideways.path("orientation").asText());
        assertArrayEquals(new double[] {4, 40}, numbers(sideways.path("x")));
    }

    @Test
    void aColumnOfTextsIsCountedAndAMapGivesNamesAndNumbers() {
        assertArrayEquals(
                new double[] {2, 1},
                numbers(curve(Plot.of(List.of("a", "b", "a")).bars(), "").path("y")));
        JsonNode map = json(Plot.of(new TreeMap<>(Map.of("ring", 3, "star", 5))).bars());
        assertEquals("[\"ring\",\"star\"]", map.at("/layout/xaxis/ticktext").toString());
    }

    /** By NumPy, the quartiles of these numbers are 2.25, 3.5 and 4.75, so 20 lies beyond the fence at 8.5. */
    @Test
    void boxesHaveNumPysQuartiles() {
        JsonNode data = json(Plot.of(new int[] {20, 1, 2, 3, 4, 5}).boxes()).path("data");
        assertArrayEquals(new double[] {2.25, 4.75}, Arrays.copyOf(numbers(data.at("/0/y")), 2), 1e-12);
        assertArrayEquals(
                new double[] {1, 5},
                new double[] {data.at("/1/y/1").asDouble(), data.at("/1/y/6").asDouble()});
        assertEquals(3.5, data.at("/2/y/0").asDouble());
        assertEquals("[20.0]", data.at("/3/y").toString());
    }

    @Test
    void histogramsShareTheirBinsAndADensityHasTheAreaOne() {
        Plot plot = Plot.of("a", new double[] {0, 1, 1.5})
                .and("b", new double[] {2, 4})
                .histogram()
                .bins(2);
        assertArrayEquals(new double[] {3, 0}, numbers(curve(plot, "a").path("y")));
        assertArrayEquals(new double[] {0, 2}, numbers(curve(plot, "b").path("y")));
        JsonNode density = curve(Plot.of(new Random(0).doubles(500)).density(), "");
        assertEquals(
                1,
                Arrays.stream(numbers(density.path("y"))).sum()
                        * density.path("width").asDouble(),
                1e-9);
    }

    @Test
    void givenIntervalsAreDrawnAsTheyAre() {
        Table table = Table.create(
                StringColumn.create("method", "a"),
                DoubleColumn.create("mean", 5.0),
                DoubleColumn.create("error", 2.0));
        assertEquals(
                "[3.0,7.0,null]",
                json(Plot.of(table, "method", "mean").interval("error"))
                        .at("/data/0/y")
                        .toString());
        assertEquals(
                "[5.0,7.0,6.0,3.0,2.0,1.0]",
                json(Plot.of(X, Y).interval(X, new int[] {5, 7, 6}))
                        .at("/data/0/y")
                        .toString());
    }

    @Test
    void aReferenceLineIsHeldByTheAxisAndSpansItInEveryPanelAndScale() {
        Plot plot = Plot.of(new double[] {0, 1, 100}, Y).reference("target", 9);
        assertTrue(json(plot).at("/layout/yaxis/range/1").asDouble() > 9);
        JsonNode log = json(plot.x(x -> x.log().range(1, 1000)));
        assertEquals(
                log.at("/layout/xaxis/range/1").asDouble(),
                Math.log10(log.at("/data/1/x/1").asDouble()),
                1e-9);
        Plot panels = Plot.of(table(), "localSteps", "score").panel("method").reference("bound", x -> 2 * x);
        assertEquals(
                2,
                json(panels).path("data").findValuesAsText("name").stream()
                        .filter("bound"::equals)
                        .count());
    }

    @Test
    void aFactorWithZeroBesideDecadesGetsALogarithmicAxisAndLosesNothing() {
        Table table = Table.create(DoubleColumn.create("decay", 0, 1e-4, 1e-2), DoubleColumn.create("score", Y));
        JsonNode figure = json(Plot.of(table, "decay", "score"));
        assertEquals("log", figure.at("/layout/xaxis/type").asText());
        assertEquals("0", figure.at("/layout/xaxis/ticktext/0").asText());
        assertTrue(Arrays.stream(
                        numbers(curve(Plot.of(table, "decay", "score"), "").path("x")))
                .allMatch(x -> x > 0));
    }

    @Test
    void missingNumbersBreakALineAndAreCountedUnderAnySubtitle() {
        Plot plot = Plot.of(new double[] {1, Double.NaN, 3, Double.POSITIVE_INFINITY});
        assertTrue(curve(plot, "").at("/y/1").isNull());
        assertEquals(
                "2 of 4 values are missing or infinite, and not shown",
                subtitle(plot.chart().subtitle("")));
    }

    @Test
    void errorBarsAtOneNumberStandSideBySideInPrint() {
        Table table = table();
        table.doubleColumn("score")
                .set(
                        table.stringColumn("method").isEqualTo("b"),
                        table.doubleColumn("score").divide(10));
        Chart chart = Plot.of(table, "localSteps", "score")
                .colour("method")
                .dots()
                .band(Band.RANGE)
                .colors("#FF0000", "#0000FF")
                .legend(Legend.NONE)
                .size(Size.ONE_COLUMN);
        PrintedChart printed = PrintedChart.of(chart);
        double middle = printed.x("local steps");
        assertTrue(printed.area("#0000FF", 0, middle).getCenterX()
                > printed.area("#FF0000", 0, middle).getCenterX() + 1);
    }

    @Test
    void allPanelsOfOneColumnShareTheirRanges() {
        JsonNode layout = json(Plot.of(table(), "localSteps", "score").panel("method", "localSteps"))
                .path("layout");
        assertEquals(layout.at("/yaxis/range"), layout.at("/yaxis4/range"));
        assertEquals(layout.at("/xaxis/range"), layout.at("/xaxis4/range"));
    }

    @Test
    void plotsStandSideBySideAsTheirChartsDo() {
        Plot plot = Plot.of(X, Y);
        assertEquals(
                Chart.row(plot.chart(), plot.chart()).json(),
                Chart.row(plot, plot.chart()).json());
        assertEquals(
                Chart.grid(1, plot.chart(), plot.chart()).json(),
                Chart.grid(1, plot, plot).json());
    }

    @Test
    void anAlgorithmKeepsItsColourAndOtherNamesGetTheColoursInOrder() {
        Table table = Table.create(
                StringColumn.create("algorithm", "gossip SGD", "KL-Adam"),
                StringColumn.create("run", "a", "b"),
                DoubleColumn.create("y", 1, 2.0));
        Plot plot = Plot.of(table, "run", "y");
        assertEquals(
                Look.color("KlAdam"),
                curve(plot.colour("algorithm"), "KL-Adam").at("/marker/color").asText());
        assertEquals(
                Look.inOrder(1).color(),
                curve(Plot.of(table, "algorithm", "y").colour("run"), "b")
                        .at("/marker/color")
                        .asText());
    }

    @Test
    void datesStandInTheirOrderAndNamesCanBeChanged() {
        Plot plot = Plot.of(List.of(LocalDate.of(2020, 3, 1), LocalDate.of(2019, 12, 1)), List.of(1, 2))
                .bars();
        assertArrayEquals(new double[] {2, 1}, numbers(curve(plot, "").path("y")));
        assertEquals(
                "[\"early\",\"late\"]",
                json(plot.chart().names("early", "late"))
                        .at("/layout/xaxis/ticktext")
                        .toString());
    }

    @Test
    void badInputIsRefusedWithItsRemedy() {
        assertEquals(
                "Plot.of(table, x, y) needs one of the columns method, localSteps, score, got scores",
                refusal(() -> Plot.of(table(), "method", "scores")));
        assertEquals("and(name, x, y) needs x and y of the same length, got 3 and 1", refusal(() -> Plot.of(X, Y)
                .and("b", X, List.of(1))));
        assertTrue(refusal(() -> Plot.of(X, new double[][] {{1, 2}})).contains("rows of 3 numbers each"));
        assertTrue(
                refusal(() -> Plot.of(table(), "score").colour("methods")).startsWith("colour(columns) needs one of"));
        assertTrue(refusal(() -> Plot.of(List.of("a", "b"), new int[][] {{1, 2}, {3, 4}}))
                .contains("a square matrix"));
        assertTrue(refusal(() -> Plot.of(List.of(1, "a"))).contains("either numbers or texts"));
        assertTrue(refusal(() -> Plot.of(X, Y).histogram()).startsWith("histogram() needs one column or array"));
        assertTrue(refusal(() -> Plot.of(X, Y).interval(Y, X)).contains("the lower end first"));
        assertTrue(refusal(() -> Plot.of(table(), "method", "score").interval("score"))
                .contains("one row for each x"));
        assertTrue(refusal(() -> Plot.of(new double[] {Double.NaN})).contains("a finite number"));
    }

    @Test
    @Tag("long")
    void aMillionPointsAreALineWithItsExtremesOrAreRefusedAsDots() {
        double[] y = new Random(0).doubles(1_000_000).toArray();
        y[654_321] = 7;
        double[] drawn = numbers(curve(Plot.of(y), "").path("y"));
        assertTrue(drawn.length < 20_000 && Arrays.stream(drawn).max().orElseThrow() == 7);
        assertArrayEquals(Arrays.copyOf(y, 100), Arrays.copyOf(drawn, 100));
        assertTrue(refusal(() -> Plot.of(y).dots()).startsWith("a plot needs at most 50,000 dots, got 1,000,000"));
        assertEquals(
                30_000,
                curve(Plot.of(Arrays.copyOf(y, 30_000)).dots(), "").path("y").size());
    }

    @Test
    @Tag("slow")
    void usersTextStaysText(@TempDir Path folder) throws IOException {
        String text = "<b>$x$ & 5%";
        Table table = Table.create(StringColumn.create("<i>", text, "b"), DoubleColumn.create(text, 1, 2.0));
        Plot plot = Plot.of(table, "<i>", text)
                .colour("<i>")
                .label("<i>")
                .panel("<i>")
                .reference(text, 1);
        for (String written : List.of(plot.chart().json(), Files.readString(plot.save(folder.resolve("plot.svg")))))
            assertFalse(written.contains("<b>") || written.contains("<i>"));
    }

    @Test
    @Tag("slow")
    void anyColumnsInAnyPartsShowTheMeansOfAPlainModel() {
        List<UnaryOperator<Plot>> kinds =
                List.of(Plot::lines, Plot::bars, plot -> plot.dots().band(Band.ERROR));
        Random random = new Random(0);
        for (int trial = 0; trial < 60; trial++) {
            int n = 1 + random.nextInt(30);
            Table table = Table.create(
                    StringColumn.create("a", random.ints(n, 0, 3).mapToObj(k -> "v" + k)),
                    IntColumn.create("b", random.ints(n, -1, 3)),
                    DoubleColumn.create("c", random.ints(n, 0, 3).mapToDouble(k -> k == 0 ? 0 : Math.pow(100, k))),
                    DoubleColumn.create(
                            "y",
                            IntStream.range(0, n).mapToDouble(k -> k % 7 == 6 ? Double.NaN : random.nextGaussian())));
            List<String> parts = new ArrayList<>();
            random.ints(1 + random.nextInt(3), 0, 3).forEach(k -> parts.add("abc".substring(k, k + 1)));
            Plot plot = kinds.get(trial % 3).apply(Plot.of(table, parts.get(0), "y"));
            if (parts.size() > 1) plot = plot.colour(parts.get(1));
            if (parts.size() > 2) plot = plot.panel(parts.get(2));
            double[] shown = json(plot).path("data").findValues("y").stream()
                    .flatMapToDouble(y -> Arrays.stream(numbers(y)))
                    .toArray();
            Map<String, List<Double>> groups = new TreeMap<>();
            for (int row = 0; row < n; row++) {
                int at = row;
                if (!table.column("y").isMissing(row))
                    groups.computeIfAbsent(
                                    parts.stream()
                                            .map(name -> table.getString(at, name))
                                            .toList()
                                            .toString(),
                                    key -> new ArrayList<>())
                            .add(table.doubleColumn("y").get(row));
            }
            for (List<Double> group : groups.values()) {
                double mean = group.stream().mapToDouble(y -> y).average().orElseThrow();
                assertTrue(Arrays.stream(shown).anyMatch(y -> Math.abs(y - mean) < 1e-12), trial + " " + parts);
            }
        }
    }

    private static Table csv(String rows) {
        return Table.read().csv(new StringReader(rows.replace(';', '\n')));
    }

    @Test
    void aMeanOverAnythingButRepetitionsIsNamedInAPapersPicture() {
        String rows = IntStream.range(0, 2 * 2 * 20)
                .mapToObj(k -> k % 2 + "," + k / 2 % 2 + "," + k / 4 + "," + k / 7.0)
                .collect(Collectors.joining(";"));
        Table all = csv("mu,seed,round,score;" + rows);
        Chart forgotten = Plot.of(all, "mu", "score").size(Size.ONE_COLUMN);
        assertTrue(subtitle(forgotten).endsWith("differ in seed, round"), subtitle(forgotten));
        assertEquals("", subtitle(forgotten.subtitle("")));
        assertEquals(
                "",
                subtitle(Plot.of(all.where(all.intColumn("round").isEqualTo(19)), "mu", "score")
                        .size(Size.ONE_COLUMN)));
    }

    @Test
    void aTextAmongTheNumbersOfYIsRefusedAndAnInfinityIsCounted() {
        assertEquals(
                "a plot needs numbers for y, got \"diverged\" among those of y; leave out its rows, or take them all as"
                        + " names with bars() or boxes()",
                refusal(() -> Plot.of(csv("x,y;1,0.5;2,diverged;3,0.7"), "x", "y")));
        Plot infinite = Plot.of(csv("x,y;1,0.5;2,inf;3,0.7"), "x", "y");
        assertArrayEquals(
                new double[] {0.5, 0.7},
                numbers(json(infinite)
                        .at("/data")
                        .findValues("y")
                        .get(json(infinite).path("data").size() - 1)));
        assertEquals("1 of 3 values is missing or infinite, and not shown", subtitle(infinite));
        assertTrue(Plot.of(csv("epsilon,y;1,0.5;8,0.6;inf,0.7"), "epsilon", "y")
                .chart()
                .json()
                .contains("\"inf\""));
    }

    @Test
    void theZerosOfBoxesAreCountedOnALogarithmicAxisAndInTheCaption() {
        Chart boxes = Plot.of(csv("m,y;a,0;a,0;a,0;a,10;a,100;b,1;b,2"), "m", "y")
                .boxes()
                .y(y -> y.log());
        assertTrue(subtitle(boxes).endsWith("3 values of 0 or less are not shown"), subtitle(boxes));
        assertTrue(boxes.caption().endsWith("3 values of 0 or less are not shown"), boxes.caption());
    }

    @Test
    void aHistogramHasBinsOfEqualRatiosOnALogarithmicAxis() {
        // numpy.histogram(sizes[1:], numpy.logspace(0, 3, 4)) gives 3, 1 and 2
        Chart linear = Plot.of(new double[] {0, 1, 2, 5, 20, 300, 1000})
                .histogram()
                .bins(3)
                .chart();
        Chart log = linear.size(Size.ONE_COLUMN).x(x -> x.log());
        assertArrayEquals(new double[] {3, 1, 2}, numbers(json(log).at("/data/0/y")));
        assertArrayEquals(new double[] {9, 90, 900}, numbers(json(log).at("/data/0/width")), 1e-9);
        assertEquals("1 value of 0 or less is not shown", subtitle(log));
        assertEquals(json(linear).at("/data/0/y"), json(log.x(x -> x.linear())).at("/data/0/y"));
    }

    @Test
    void aHeatMapKeepsItsNumbersInOneColumnAndTakesAScale() {
        int[][] counts = new int[10][10];
        for (int k = 0; k < 100; k++) counts[k / 10][k % 10] = 41 * k;
        JsonNode notes = json(Plot.of(counts).size(Size.ONE_COLUMN)).at("/layout/annotations");
        assertEquals(100, notes.size());
        assertEquals("4,059", notes.at("/99/text").asText());
        assertEquals("#FFFFFF", notes.at("/99/font/color").asText());
        JsonNode reversed = json(Plot.of(counts).colors("black", "white"));
        assertEquals("#000000", reversed.at("/data/0/colorscale/0/1").asText());
        assertEquals("#222222", reversed.at("/layout/annotations/99/font/color").asText());
    }

    @Test
    void aLegendOfNamesAndNumbersNamesBothColumns() {
        Table all = csv("x,y,method,epochs;1,1,a,1;2,2,a,1;1,2,b,5;2,3,b,5");
        assertTrue(Plot.of(all, "x", "y")
                .colour("method", "epochs")
                .size(Size.ONE_COLUMN)
                .json()
                .contains("method, epochs"));
    }

    @Test
    void aReferenceStandsUprightInAHistogram() {
        JsonNode line = curve(Plot.of(Y).histogram().reference("mean", 5), "mean");
        assertArrayEquals(new double[] {5, 5}, numbers(line.path("x")));
    }

    @Test
    void aHeatMapWithoutAColourCountsItsRows() {
        JsonNode cells = json(Plot.of(csv("client,label;0,a;0,a;0,b;1,b"), "client", "label")
                        .heatMap())
                .at("/data/0/z");
        assertArrayEquals(new double[] {2, 0}, numbers(cells.path(0)));
        assertArrayEquals(new double[] {1, 1}, numbers(cells.path(1)));
    }

    @Test
    void boxesShowEachNumberIfAsked() {
        JsonNode traces = json(Plot.of(table(), "method", "score").boxes().band(Band.LINES))
                .path("data");
        assertArrayEquals(
                new double[] {1, 3, 5, 7, 50, 70, 10, 30},
                numbers(traces.path(traces.size() - 1).path("y")));
    }

    @Test
    void seedsOfWhichOneStoppedEarlyAreStillAveraged() {
        Plot plot = Plot.of(csv("round,seed,y;1,0,1;2,0,1;3,0,1;4,0,1;1,1,3;2,1,3"), "round", "y");
        assertArrayEquals(
                new double[] {2, 2, 1, 1},
                numbers(Words.curves(json(plot)).get(0).path("y")));
    }

    @Test
    void aLegendWithLongNamesGoesWhereTheyStayWhole() {
        Table all = csv(
                "model,method,y;a,FederatedAveraging,9;a,DeepGradientCompression,9;a,BSP,9;a,Gaia,9;b,BSP,9;b,Gaia,9;b,FederatedAveraging,9;b,DeepGradientCompression,9");
        Chart chart = Plot.of(all, "model", "y")
                .colour("method")
                .bars()
                .reference("central", 9.5)
                .size(Size.ONE_COLUMN);
        assertEquals(
                "DeepGradientCompression",
                curve(chart, "DeepGradientCompression").path("name").asText());
    }

    @Test
    void aNanIsMissingInAnyColumnAndAnInfiniteEpsilonStaysARowOfAHeatMap() {
        Plot dots = Plot.of(csv("loss,y;2.3,1;nan,2;55,3"), "loss", "y").dots();
        assertArrayEquals(
                new double[] {2.3, 55}, numbers(Words.curves(json(dots)).get(0).path("x")));
        Plot map = Plot.of(csv("n,epsilon,v;1,1,0.5;1,8,inf;1,inf,0.9"), "n", "epsilon")
                .colour("v")
                .heatMap();
        assertEquals("[\"1\",\"8\",\"inf\"]", json(map).at("/data/0/y").toString());
        assertEquals("1 of 3 values is missing or infinite, and not shown", subtitle(map));
    }

    @Test
    void aHeatMapNamesWhatItsCellsAverageAndPutsZeroInTheMiddleOfThreeColours() {
        Plot map = Plot.of(csv("x,y,method,v;1,1,a,-2;1,1,b,0;2,1,a,5;2,1,b,5"), "x", "y")
                .colour("v")
                .heatMap();
        assertTrue(subtitle(map.size(Size.ONE_COLUMN)).endsWith("method"), subtitle(map));
        assertEquals(
                -5, json(map.colors("blue", "white", "red")).at("/data/0/zmin").asDouble());
    }

    @Test
    void aSeedThatStoppedEarlyIsNotedInAPapersPicture() {
        Plot plot = Plot.of(csv("round,seed,y;1,0,1;2,0,1;3,0,1;4,0,1;1,1,3;2,1,3"), "round", "y");
        assertTrue(subtitle(plot.size(Size.ONE_COLUMN)).contains("1 to 2 rows"));
    }
}
