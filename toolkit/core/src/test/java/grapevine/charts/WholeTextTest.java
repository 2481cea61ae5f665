package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.json.JsonNode;
import grapevine.core.History;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.SampleHistories;
import grapevine.fixtures.TestSize;
import java.awt.geom.Area;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** All text of a saved chart is whole, on the page, and clear of other text. */
class WholeTextTest {
    private static final List<String> WORDS = List.of(
            "SGD",
            "ring,",
            "gossip",
            "10 %",
            "dropped,",
            "learning rate",
            "0.1",
            "QuasiGlobalMomentum(0.4)",
            "α",
            "WWWW",
            "Dirichlet(0.05)",
            "i",
            "TrimmedMean(4).over(GradientTracking(0.05,momentum=0.9))");
    private static final List<Size> SIZES = List.of(
            Size.ONE_COLUMN,
            Size.TWO_COLUMNS,
            Size.SLIDE,
            Size.inches(6.9, 4.6),
            Size.inches(3.3, 1.2),
            Size.ONE_COLUMN.fontSize(10));

    @Test
    void twoLongNamesThatDifferInTheMiddleStayApart() throws Exception {
        String ten = "gossip SGD, ring, 10 % dropped, learning rate 0.1", fifty = ten.replace("10 %", "50 %");
        Chart chart = Curves.of(SampleHistories.two(), "accuracy", "rounds").names(ten, fifty);
        for (Chart sized : List.of(
                chart, chart.size(Size.ONE_COLUMN), Chart.row(chart, chart).size(Size.ONE_COLUMN))) {
            assertReadable(PrintedChart.of(sized), List.of(ten, fifty), "");
            JsonNode live = ChartJson.parse(sized.json());
            assertTrue(live.at("/data/1/name").asText().contains("<br>"));
            assertEquals(ten, live.at("/data/1/name").asText().replace("<br>", " "));
        }
    }

    @Test
    void aLongNameBelowAnAxisBreaksOnlyBetweenItsWords() throws Exception {
        List<String> sites = IntStream.range(10, 22)
                .mapToObj(k -> "Universitätsklinikum Lübeck " + k)
                .toList();
        Table gains = Table.create(StringColumn.create("site", sites), IntColumn.indexColumn("gain", 12, 0));
        JsonNode labels =
                ChartJson.parse(Plot.of(gains, "site", "gain").chart().json()).at("/layout/xaxis/ticktext");
        assertEquals(
                sites,
                labels.stream()
                        .map(label -> label.asText().replace("<br>", " "))
                        .toList());
    }

    @Test
    void aFigureGrowsDownwardsOnlyWhileItsTextsNeedIt() {
        Map<String, History> runs = new LinkedHashMap<>();
        for (int i = 0; i < 12; i++) runs.put("gossip SGD with learning rate " + i, SampleHistories.accuracy());
        Chart crowded = Curves.of(runs, "accuracy", "rounds").size(Size.ONE_COLUMN);
        assertEquals(356, crowded.width());
        assertTrue(crowded.height() > 12 * 15 + 50);
        assertEquals(crowded.height(), PrintedChart.of(crowded).page().getHeight(), 0.5);
        assertEquals(248, crowded.legend(Legend.NONE).height());
    }

    @Test
    @Tag("slow")
    void anyNamesSizesAndPanelsCanBeRead() {
        int cases = TestSize.LONG ? 600 : 15;
        for (int seed = 0; seed < cases; seed++) {
            Case drawn = new Case(new Random(31L * seed * seed + seed));
            Chart chart = drawn.chart();
            assertReadable(PrintedChart.of(chart), drawn.texts, "seed " + seed + ": ");
        }
    }

    /** A random chart, and the texts that it has to show. */
    private static final class Case {
        private final Random random;
        private final List<String> texts = new ArrayList<>();

        Case(Random random) {
            this.random = random;
        }

        private <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        private String text(int words) {
            String text = IntStream.rangeClosed(0, random.nextInt(words))
                            .mapToObj(i -> any(WORDS))
                            .collect(Collectors.joining(" "))
                    + " #" + texts.size();
            texts.add(text);
            return text;
        }

        private List<String> names(int most, int words) {
            return IntStream.rangeClosed(0, random.nextInt(most))
                    .mapToObj(i -> text(words))
                    .toList();
        }

        private History history(double unit) {
            return SampleHistories.of(
                    "loss",
                    IntStream.range(0, 3)
                            .mapToObj(t -> new double[] {unit * Math.exp(3 * random.nextGaussian())})
                            .toArray(double[][]::new));
        }

        private Chart panel(List<String> curves, boolean map) {
            double unit = Math.pow(10, random.nextInt(-9, 9));
            if (map) {
                List<String> rows = names(5, 2), columns = names(5, 2);
                double[][] cells = new double[rows.size()][];
                for (int i = 0; i < cells.length; i++)
                    cells[i] = random.doubles(columns.size()).toArray();
                return HeatMap.of(
                        new HeatMap.Parameter("", rows),
                        new HeatMap.Parameter("", columns),
                        cells,
                        "accuracy",
                        List.of(),
                        cells);
            }
            Map<String, History> runs = new LinkedHashMap<>();
            curves.forEach(name -> runs.put(name, history(unit)));
            Chart chart = Curves.of(runs, "loss", any(List.of("rounds", "log bytes", "seconds")));
            if (random.nextInt(4) == 0) {
                List<String> settings = names(7, 2);
                Map<String, Map<String, History>> scores = new LinkedHashMap<>();
                runs.forEach((name, history) -> scores.put(name, Map.of(settings.get(0), history)));
                chart = Scores.of(settings, scores, "loss", Band.RANGE);
            }
            return random.nextBoolean() ? chart.y(y -> y.log()) : chart;
        }

        Chart chart() {
            boolean maps = random.nextInt(6) == 0;
            List<String> curves = maps ? List.of() : names(9, 5);
            Chart[] panels = new Chart[any(List.of(1, 1, 2, 3, 4))];
            for (int i = 0; i < panels.length; i++)
                panels[i] = panel(curves, maps)
                        .title(text(7))
                        .x(x -> x.title(text(4)))
                        .y(y -> y.title(text(4)));
            int columns = Math.min(panels.length, random.nextInt(1, 4));
            Chart chart = panels.length == 1 ? panels[0] : Chart.grid(columns, panels);
            if (panels.length > 1 && random.nextBoolean()) chart = chart.title(text(9));
            chart = chart.subtitle(text(8)).style(any(List.of(Style.SANS, Style.SERIF)));
            if (!maps)
                chart = chart.legend(
                        any(List.of(Legend.BELOW, Legend.BELOW, Legend.RIGHT, Legend.TOP_LEFT, Legend.BOTTOM_RIGHT)));
            if (random.nextInt(5) == 0) return chart;
            return chart.size(any(SIZES));
        }
    }

    private static void assertReadable(PrintedChart printed, List<String> texts, String which) {
        List<PrintedChart.Line> lines = printed.lines();
        String all = lines.stream()
                .map(PrintedChart.Line::text)
                .collect(Collectors.joining())
                .replace(" ", "");
        for (String text : texts) assertTrue(all.contains(text.replace(" ", "")), which + text + " is not whole");
        for (int i = 0; i < lines.size(); i++) {
            PrintedChart.Line line = lines.get(i);
            assertTrue(printed.page().contains(line.box().getBounds2D()), which + line.text() + " leaves the page");
            for (PrintedChart.Line other : lines.subList(0, i)) {
                if (!other.box().getBounds2D().intersects(line.box().getBounds2D())) continue;
                Area both = new Area(line.box());
                both.intersect(other.box());
                double depth = Math.min(
                        both.getBounds2D().getWidth(), both.getBounds2D().getHeight());
                assertTrue(depth < 0.1, which + line.text() + " overlaps " + other.text()); // parts of a line touch
            }
        }
    }
}
