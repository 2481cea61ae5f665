package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.StrictJson;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.fixtures.SampleHistories;
import grapevine.fixtures.SvgMarks;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Year;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** A plot follows what its columns hold. */
class ColumnTypesTest {
    private static Table csv(String rows) {
        return Table.read().csv(new StringReader(rows.replace(';', '\n')));
    }

    private static JsonNode json(Drawable plot) {
        return StrictJson.read(plot.chart().json());
    }

    private static List<String> texts(JsonNode array) {
        return array.stream().map(JsonNode::asText).toList();
    }

    private static List<String> ticks(Drawable plot, String letter) {
        return texts(json(plot).at("/layout/" + letter + "axis/ticktext"));
    }

    private static List<String> ticks(Object first, Object last) {
        return ticks(Plot.of(List.of(first, last), List.of(1, 2)), "x");
    }

    private static JsonNode curve(Drawable plot, int index) {
        return Words.curves(json(plot)).get(index);
    }

    private static String refusal(Plot plot) {
        return assertThrows(IllegalArgumentException.class, plot::chart).getMessage();
    }

    @Test
    void timesHaveRoundTicks() {
        assertEquals(List.of("1950", "1960", "1970", "1980", "1990"), ticks(Year.of(1949), Year.of(1991)));
        assertEquals(
                List.of("2024-02-28", "2024-02-29", "2024-03-01"),
                ticks(LocalDate.of(2024, 2, 28), LocalDate.of(2024, 3, 1)));
        assertEquals(
                List.of("22:00<br>2026-01-01", "23:00", "00:00<br>2026-01-02", "01:00", "02:00"),
                ticks(Instant.parse("2026-01-01T22:00:00Z"), Instant.parse("2026-01-02T02:00:00Z")));
        assertEquals(
                List.of("9:00:00", "9:15:00", "9:30:00", "9:45:00", "10:00:00", "10:15:00"),
                ticks(LocalTime.of(9, 0), LocalTime.of(10, 20)));
        assertEquals(
                List.of("0:00:00", "0:00:00.5", "0:00:01", "0:00:01.5", "0:00:02"),
                ticks(Plot.of(List.of("a"), List.of(Duration.ofSeconds(2))).bars(), "y"));
    }

    @Test
    void anyNumberOfDatesIsALineAlongEitherAxis() {
        List<LocalDate> days =
                LocalDate.of(2024, 1, 1).datesUntil(LocalDate.of(2026, 1, 1)).toList();
        int[] values = IntStream.range(0, 731).toArray();
        JsonNode line = curve(Plot.of(days, values), 0);
        assertEquals("lines", line.path("mode").asText());
        assertEquals(
                730 * 86_400, line.at("/x/730").asDouble() - line.at("/x/0").asDouble());
        assertEquals(line.path("x"), curve(Plot.of(values, days), 0).path("y"));
        assertEquals(731, curve(Plot.of(days), 0).path("y").size()); // a count for each day
        assertTrue(refusal(Plot.of(days, values).and("b", values, values)).endsWith("got dates and numbers"));
    }

    @Test
    void theScaleOfAnAxisDoesNotDependOnItsName() {
        for (String name : List.of("round", "step")) {
            Plot even = Plot.of(csv(name + ",y;1,1;100,2;200,3;300,4"), name, "y"),
                    decades = Plot.of(csv(name + ",y;1,1;10,2;100,3;1000,4"), name, "y");
            assertEquals("linear", json(even).at("/layout/xaxis/type").asText());
            assertEquals("log", json(decades).at("/layout/xaxis/type").asText());
        }
    }

    @Test
    void repetitionsWithOwnClocksAreAveragedWhetherJoinedOrInterleaved() {
        for (String rows : List.of(
                "log,t,y;a,0,1;a,10,2;a,20,3;b,0,3;b,15,6;b,20,7",
                "run_id,t,y;a,0,1;b,0,3;a,10,2;b,15,6;a,20,3;b,20,7",
                "seed,t,y;1,20,7;0,10,2;1,0,3;0,0,1;1,15,6;0,20,3")) { // 1 + t / 10 and 3 + t / 5
            JsonNode mean = curve(Plot.of(csv(rows), "t", "y").lines(), 0);
            assertEquals("[0.0,10.0,15.0,20.0][2.0,3.5,4.25,5.0]", mean.path("x") + "" + mean.path("y"), rows);
        }
    }

    @Test
    void theMeanOfRepetitionsOnOneLineIsThatLineHoweverTheyWereLogged() {
        Random random = new Random(0);
        for (int trial = 0; trial < 20; trial++) {
            StringBuilder rows = new StringBuilder("seed,t,y");
            for (int seed = 0; seed < 3; seed++) {
                for (int t = 0; t < 100; t += 1 + random.nextInt(1 + 10 * seed))
                    rows.append(";" + seed + "," + t + "," + 2 * t);
                rows.append(";" + seed + ",100,200");
            }
            JsonNode mean = curve(Plot.of(csv(rows.toString()), "t", "y"), 0);
            assertEquals(101, mean.path("x").size());
            for (int t = 0; t <= 100; t++)
                assertEquals(2.0 * t, mean.path("y").path(t).asDouble(), 1e-9);
        }
    }

    @Test
    void aRepetitionThatEndsEarlyHidesNothingOfTheOthers() {
        Plot plot = Plot.of(csv("seed,t,y;0,1,1;0,3,1;0,5,9;0,7,1;1,1,3;1,2,3"), "t", "y");
        assertEquals("[2.0,2.0,1.0,9.0,1.0]", curve(plot, 0).path("y").toString());
        assertTrue(
                plot.chart().caption().contains("over 1 to 2 rows"),
                plot.chart().caption());
    }

    @Test
    void groupsThatAreNotCalledRepetitionsStayDots() {
        Plot doses = Plot.of(csv("drug,dose,effect;A,1,10;A,2,20;A,4,40;B,3,5;B,50,6;B,100,7"), "dose", "effect");
        assertEquals("[10.0,20.0,40.0,5.0,6.0,7.0]", curve(doses, 0).path("y").toString());
    }

    @Test
    void aRowWithoutANameKeepsItsPlace() {
        Chart bars = Plot.of(csv("region,acc;EU,0.5;,0.6;APAC,0.7"), "region", "acc")
                .bars()
                .chart();
        assertEquals(List.of("EU", "APAC", "no region"), texts(curve(bars, 0).path("hovertext")));
        assertEquals(List.of("0.5", "0.7", "0.6"), texts(curve(bars, 0).path("customdata")));
    }

    @Test
    void aMeanThatLacksAValueIsNamed() {
        Plot bars = Plot.of(csv("method,loss;a,0.2;a,Infinity;b,0.6;b,0.6"), "method", "loss");
        assertTrue(bars.bars().chart().caption().endsWith("and not shown: in a"));
    }

    @Test
    void oneSeriesWithACategoryAndSeedsWithSharedPlacesAreNotPaired() {
        Plot series = Plot.of(csv("shift,t,y;day,1,1;night,2,2;day,3,3;night,4,4;day,5,5;night,6,6"), "t", "y");
        assertEquals(6, curve(series, 0).path("x").size());
        Plot shared = Plot.of(csv("seed,t,y;0,1,1;0,2,1;0,3,1;1,2,3;1,3,3;1,4,3"), "t", "y");
        assertEquals("[1.0,2.0,2.0,3.0]", curve(shared, 0).path("y").toString());
    }

    @Test
    void aLogWithARowForEachMeasureGivesTwoLines() {
        Plot plot = Plot.of(csv("step,train,val;1,9,;2,8,;2,,9;3,7,;4,6,;5,5,;6,4,;6,,7"), "step", "train", "val");
        assertEquals(List.of("9", "8", "7", "6", "5", "4"), texts(curve(plot, 0).path("customdata")));
        assertEquals("[9.0,7.0]", curve(plot, 1).path("y").toString());
        for (int k = 0; k < 2; k++)
            assertEquals("lines+markers", curve(plot, k).path("mode").asText());
    }

    @Test
    void aTextAmongNumbersIsRefusedWithItsCell() {
        assertEquals(
                "a plot needs numbers for y, got \"tensor(0.71)\" among those of y; new Csv(file).table() reads such cells as numbers",
                refusal(Plot.of(csv("x,y;1,tensor(0.71);2,tensor(0.75)"), "x", "y")));
        Table twice = csv("x,y;1,0.1;2,0.2;x,y;3,0.5");
        for (Plot plot :
                List.of(Plot.of(twice, "x", "y"), Plot.of(twice, "x", "y").bars(), Plot.of(twice, "y")))
            assertTrue(refusal(plot).contains("got \"y\" among those of y"));
        Table many =
                csv("x,y;" + IntStream.range(0, 20).mapToObj(k -> k + ",1;").collect(Collectors.joining()) + "end,1");
        assertTrue(refusal(Plot.of(many, "x", "y")).startsWith("a plot needs numbers for x, got \"end\""));
        assertTrue(refusal(Plot.of(many, "y", "y").colour("x").heatMap()).contains("the colour, got \"end\""));
        assertEquals(List.of("1", "2", "none"), ticks(Plot.of(csv("grade;1;1;2;2;2;none"), "grade"), "x"));
        assertEquals(21, ticks(Plot.of(many, "x", "y").bars(), "x").size());
        assertEquals(List.of("0.1", "1", "iid"), ticks(Plot.of(csv("x,y;0.1,1;1,2;iid,3"), "x", "y"), "x"));
    }

    @Test
    void largeIdsKeepAllTheirDigits() {
        for (long[] ids : new long[][] {{1L << 53, (1L << 53) + 1}, {1234567890123456789L, Long.MAX_VALUE}})
            assertEquals(
                    List.of("" + ids[0], "" + ids[1]),
                    texts(curve(Plot.of(ids, new int[] {1, 2}).bars(), 0).path("hovertext")));
    }

    @Test
    void numbersAtTheEndsOfADoubleAreDrawn(@TempDir Path folder) throws IOException {
        Chart huge = Plot.of(new double[] {-1e308, 0, 1e308}).chart(),
                tiny = Plot.of(new double[] {1e-320, 3e-320}).chart();
        assertEquals(List.of("-1e+308", "0", "1e+308"), texts(curve(huge, 0).path("customdata")));
        assertEquals("× 1e+100", Words.title(json(huge).at("/layout/yaxis")));
        assertTrue(new SvgMarks(huge, folder).has(2, 1e208, false));
        assertTrue(new SvgMarks(tiny, folder).has(1, 3e-20, false));
        for (double end : new double[] {Double.MAX_VALUE, 2 * Double.MIN_VALUE}) {
            Chart run = SampleHistories.chart(SampleHistories.of("mine", new double[] {-end}, new double[] {end}));
            assertFalse(run.json().contains("Infinity"));
            assertTrue(run.png().length > 0);
        }
    }

    @Test
    void aMethodWithoutAFiniteValueStaysInTheLegendAndIsNamed() {
        Plot plot = Plot.of(
                        csv("method,round,loss;plain,1,0.9;plain,2,0.5;momentum,1,NaN;momentum,2,NaN"), "round", "loss")
                .colour("method");
        for (Plot kind : List.of(plot, plot.dots(), plot.bars(), plot.stackedBars(), plot.boxes())) {
            JsonNode figure = json(kind.size(Size.ONE_COLUMN));
            assertEquals("momentum", Words.curves(figure).get(1).path("name").asText());
            assertTrue(
                    Words.subtitle(figure.path("layout")).replace("<br>", " ").endsWith("momentum: no finite value"));
        }
    }
}
