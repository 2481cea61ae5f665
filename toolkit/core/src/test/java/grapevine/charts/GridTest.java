package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.json.JsonNode;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.SampleHistories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class GridTest {

    private static final Chart ROUNDS = Curves.of(SampleHistories.two(), "accuracy", "rounds");
    private static final Chart MESSAGES = Curves.of(SampleHistories.two(), "accuracy", "messages");

    private static int count(String text, String part) {
        return text.split(part, -1).length - 1;
    }

    @Test
    void panelsHaveLettersAndOneLegendInBothPictures(@TempDir Path folder) throws Exception {
        Chart row = Chart.row(ROUNDS, MESSAGES.title("accuracy by messages")).size(Size.ONE_COLUMN);
        String svg = Files.readString(row.save(folder.resolve("a.svg")));
        for (String text : List.of("(a)", "first", "second", "accuracy", "round"))
            assertEquals(1, count(svg, ">" + Pattern.quote(text) + "</text"), text);
        assertTrue(svg.contains(">(b) accuracy by</text") && svg.contains(">messages</text")); // in two lines
        assertEquals("[first, second]", legend(row).toString());
        assertEquals("Chart: accuracy over rounds; accuracy by messages (first, second)", row.toString());
        assertEquals(2, row.figure().at("/layout/annotations").size()); // two titles
        assertEquals("(a) accuracy over rounds; (b) accuracy by messages; mean and range", row.caption());
        String slide = Files.readString(row.size(Size.SLIDE).save(folder.resolve("b.svg")));
        assertEquals(1, count(slide, ">mean and range</text"));
    }

    @Test
    void aRowOnAScreenHasNarrowerFormsAndItsPageHasTheDataOnce() {
        Chart row = Chart.row(ROUNDS, MESSAGES, ROUNDS);
        assertEquals(
                List.of(2 * row.width() / 3, row.width() / 3),
                row.narrower().stream().map(form -> form.width).toList());
        assertEquals(row.width() / 3, row.size(Size.TWO_COLUMNS).narrower().getLast().width);
        assertEquals(400, ROUNDS.narrower().getFirst().width);
        assertEquals(count(row.json(), "\"y\":\\["), count(Page.part(row, false), "\"y\":\\["));
    }

    private static List<String> legend(Chart chart) {
        return chart.figure().path("data").stream()
                .filter(trace -> trace.path("showlegend").asBoolean(true))
                .map(trace -> trace.path("name").asText())
                .toList();
    }

    @Test
    void namesSayWhoseTheyAreWhereOneColourMeansTwoThings() {
        Chart other = ROUNDS.names("first", "third");
        assertEquals(
                "[first, (a, b) second, (c) third]",
                legend(Chart.row(ROUNDS, MESSAGES, other)).toString());
    }

    @Test
    void axesThatSayTheSameHaveTheSameEndsAndOneTitle() {
        Chart higher =
                Curves.of(Map.of("third", SampleHistories.of("accuracy", new double[] {1})), "accuracy", "messages");
        JsonNode layout = Chart.row(ROUNDS, higher).figure().path("layout");
        assertEquals(layout.at("/yaxis/range"), layout.at("/yaxis2/range"));
        assertTrue(layout.at("/yaxis/range/0").asDouble() <= 0.1
                && layout.at("/yaxis/range/1").asDouble() >= 1);
        assertFalse(layout.path("yaxis2").has("title"));
        assertEquals("round", layout.at("/xaxis/title/text").asText());
        assertEquals("messages sent", layout.at("/xaxis2/title/text").asText());
    }

    @Test
    void neighborsShareAnAxisAlsoBesideAPanelThatHasAnother() {
        Chart row = Chart.row(ROUNDS, ROUNDS, ROUNDS).panel(2, p -> p.y(y -> y.title("V")));
        assertEquals(1, PrintedChart.of(row).count("accuracy"));
        assertEquals(2, PrintedChart.of(row).count("0.8"));
        assertEquals(1, PrintedChart.of(row).count("V"));
    }

    @Test
    void aRangeThatWasChosenForOnePanelIsItsOwn() {
        Chart row = Chart.row(ROUNDS, ROUNDS).y(y -> y.range(0, 1));
        assertEquals(1, PrintedChart.of(row).count("accuracy"));
        JsonNode layout =
                row.panel(1, p -> p.y(y -> y.range(0.5, 0.6))).figure().path("layout");
        assertEquals(0, layout.at("/yaxis/range/0").asDouble(), 0.02);
        assertEquals(0.5, layout.at("/yaxis2/range/0").asDouble(), 0.02);
        assertTrue(layout.at("/yaxis2/showticklabels").asBoolean(true));
    }

    @Test
    void aCallOnAGridIsTheSameCallOnEachPanel() {
        List<UnaryOperator<Chart>> calls = List.of(
                chart -> chart.x(x -> x.title("steps").ticks(0, 1)),
                chart -> chart.y(y -> y.log()),
                chart -> chart.names("a", "b"),
                chart -> chart.colors("red", "black"),
                chart -> chart.colors(Map.of("second", "red")),
                chart -> chart.legend(Legend.NONE),
                chart -> chart.subtitle("three seeds"),
                chart -> chart.style(Style.SERIF.lineWidth("first", 3)));
        Chart row = Chart.row(ROUNDS, MESSAGES);
        for (UnaryOperator<Chart> call : calls) {
            assertNotEquals(row.json(), call.apply(row).json());
            assertEquals(
                    Chart.row(call.apply(ROUNDS), call.apply(MESSAGES)).json(),
                    call.apply(row).json());
            assertEquals(
                    Chart.row(ROUNDS, call.apply(MESSAGES)).json(),
                    row.panel(1, call).json());
        }
    }

    @Test
    void namesAndColoursFollowTheCommonLegendIfPanelsHaveOtherCurves() {
        Chart row = Chart.row(ROUNDS, ROUNDS.names("second", "third"))
                .names("a", "b", "c")
                .colors("red", "blue", "black");
        List<String> colors = new ArrayList<>();
        for (JsonNode trace : row.figure().path("data"))
            if (trace.has("marker"))
                colors.add(trace.path("name").asText().replaceAll(".* ", "")
                        + trace.at("/line/color").asText());
        assertEquals(List.of("a#FF0000", "b#0000FF", "b#0000FF", "c#000000"), colors);
    }

    @Test
    void theTitleStandsAboveAllPanelsAndTheLegendWhereItWasPut() {
        Chart row = Chart.row(ROUNDS, MESSAGES).title("both");
        assertEquals("both", row.title());
        PrintedChart below = PrintedChart.of(row), right = PrintedChart.of(row.legend(Legend.RIGHT));
        assertEquals(row.width() / 2.0, below.x("both"), 1);
        assertTrue(below.y("both") < below.y("(a)") && below.y("first") > below.y("round"));
        assertTrue(right.x("first") > row.width() - 60 && right.y("first") < 80);
        PrintedChart last = PrintedChart.of(row.legend(Legend.TOP_LEFT)),
                first = PrintedChart.of(row.panel(0, p -> p.legend(Legend.TOP_LEFT)));
        assertEquals(last.x("(b)") + 50, last.x("first"), 15);
        assertEquals(first.x("(a)") + 50, first.x("first"), 15);
        assertEquals(1, first.count("first"));
        assertTrue(row.legend(Legend.TOP_LEFT).figure().at("/layout/legend/y").asDouble() > 0.8);
    }

    @Test
    void aFilmTakesTitlesAxesAndStyles() {
        Chart film = Trajectories.film(SampleHistories.accuracy(), "accuracy", List.of(List.of(1), List.of(0)))
                .title("two clients")
                .y(y -> y.title("score").range(0, 2))
                .style(Style.SERIF);
        assertEquals(3, film.figure().path("frames").size());
        assertEquals("two clients", film.title());
        assertEquals(2, film.figure().at("/layout/yaxis2/range/1").asDouble(), 0.05);
        assertEquals(1, PrintedChart.of(film).count("score"));
        assertEquals(Set.of("LiberationSerif"), PrintedChart.of(film).fonts());
    }

    @Test
    void plotsOfAGridLineUp() {
        JsonNode layout =
                Chart.grid(2, ROUNDS, MESSAGES, ROUNDS, MESSAGES).figure().path("layout");
        assertEquals(layout.at("/xaxis/domain"), layout.at("/xaxis3/domain"));
        assertEquals(layout.at("/yaxis/domain"), layout.at("/yaxis2/domain"));
        assertTrue(layout.at("/xaxis/domain/1").asDouble()
                < layout.at("/xaxis2/domain/0").asDouble());
        assertTrue(layout.at("/yaxis3/domain/1").asDouble()
                < layout.at("/yaxis/domain/0").asDouble());
    }

    @Test
    void whatHasNoSinglePlotIsRefused() {
        Chart row = Chart.row(ROUNDS, MESSAGES);
        Chart film = Trajectories.film(SampleHistories.accuracy(), "accuracy", List.of(List.of(1), List.of(0)));
        refused("row(charts) needs at least one chart, got none; Chart.row(a, b)", Chart::row);
        refused(
                "grid(columns, charts) needs at least 1 column, got 0; Chart.grid(2, a, b, c, d) has two",
                () -> Chart.grid(0, ROUNDS));
        refused(
                "row(charts) needs charts of one plot each, got a grid; Chart.grid(2, a, b, c, d) takes all at once",
                () -> Chart.row(row, ROUNDS));
        refused("row(charts) needs charts of one plot each, got a film", () -> Chart.row(film));
        refused("panel(index, change) needs an index from 0 to 1, got 2", () -> row.panel(2, p -> p));
        refused(
                "panel(index, change) needs a change that returns a chart of one plot, got " + row,
                () -> row.panel(0, p -> row));
    }

    private static void refused(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }
}
