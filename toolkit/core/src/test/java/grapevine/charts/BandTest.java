package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.charts.json.JsonNode;
import grapevine.core.History;
import grapevine.core.Subject;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.SampleHistories;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BandTest {

    /** So many curves of one, two and two numbers. */
    private static JsonNode chart(int curves, Band band) throws Exception {
        Map<String, History> runs = new LinkedHashMap<>();
        for (int i = 0; i < curves; i++)
            runs.put("curve " + i, SampleHistories.of("loss", new double[] {3}, new double[] {1, 5}, new double[] {2, 4
            }));
        return ChartJson.parse(Curves.of(runs, "loss", "rounds", band).json());
    }

    @Test
    void aBandIsTheRangeTheDeviationOrTheErrorOfTheMean() {
        double[] numbers = {1, 2, 6}; // mean 3, squares 4 + 1 + 9 = 14, variance 14 / 2 = 7
        assertArrayEquals(new double[] {1, 6}, Band.RANGE.around(numbers));
        assertArrayEquals(new double[] {3 - Math.sqrt(7), 3 + Math.sqrt(7)}, Band.DEVIATION.around(numbers), 1e-12);
        assertArrayEquals(
                new double[] {3 - Math.sqrt(7 / 3.0), 3 + Math.sqrt(7 / 3.0)}, Band.ERROR.around(numbers), 1e-12);
        assertArrayEquals(new double[] {5, 5}, Band.ERROR.around(5));
    }

    private static String subtitle(Chart chart) throws Exception {
        return ChartJson.parse(chart.json()).at("/layout/annotations/0/text").asText();
    }

    private static Chart chart(Subject subject, Band band) {
        return Curves.of(
                Map.of("a", new History(SampleHistories.accuracy().rows(), subject)), "accuracy", "rounds", band);
    }

    @Test
    void theSubtitleSaysWhatTheBandSpans() throws Exception {
        Subject run = new Subject("KlAdam", List.of()), sweep = new Subject("KlAdam", List.of(), true, List.of(), "");
        assertEquals("mean and range over 2 clients", subtitle(chart(run, null)));
        assertEquals("mean ± standard error over 2 seeds", subtitle(chart(sweep, Band.ERROR)));
        assertEquals("mean and each of 2 seeds", subtitle(chart(sweep, Band.LINES)));
        assertEquals("mean and range", subtitle(chart(Subject.NONE, null)));
    }

    @Test
    void theSubtitleOutlastsOtherTitlesAndCanBeReplaced() throws Exception {
        Chart chart = chart(Subject.NONE, null).title("").y(y -> y.title("mine"));
        assertEquals("mean and range", subtitle(chart));
        assertEquals("own", subtitle(chart.subtitle("own")));
        assertEquals("", subtitle(chart.subtitle("")));
    }

    @Test
    void panelsSayOnceWhatTheirBandsSpanAndWithLettersIfThatDiffers() {
        Chart range = chart(Subject.NONE, null), error = chart(Subject.NONE, Band.ERROR);
        assertEquals(
                "mean and range",
                Chart.row(range, range)
                        .figure()
                        .at("/layout/annotations/2/text")
                        .asText());
        assertEquals(
                "(a, c) mean and range; (b) mean ± standard error",
                Chart.row(range, error, range)
                        .figure()
                        .at("/layout/annotations/3/text")
                        .asText());
    }

    @Test
    void fourCurvesHaveAThinLineForEachNumberInThePlaceOfBands() throws Exception {
        assertTrue(chart(3, null).at("/data/0").has("fill"));
        JsonNode thin = chart(4, null).at("/data/0");
        assertEquals("[3.0,1.0,2.0,null,null,5.0,4.0,null]", thin.path("y").toString());
        assertEquals("[0.0,1.0,2.0,2.0,0.0,1.0,2.0,2.0]", thin.path("x").toString());
        assertTrue(chart(4, Band.DEVIATION).at("/data/0").has("fill"), "a band of one's choice stays one");
    }

    @Test
    void fourCurvesOfManyClientsHaveThinLinesAlongTheLowestAndTheHighest() throws Exception {
        double[] many = new double[11];
        many[3] = 7;
        many[4] = -1;
        Map<String, History> runs = new LinkedHashMap<>();
        for (int i = 0; i < 4; i++) runs.put("curve " + i, SampleHistories.of("loss", many, many));
        JsonNode thin =
                ChartJson.parse(Curves.of(runs, "loss", "rounds").json()).at("/data/0");
        assertEquals("[-1.0,-1.0,null,7.0,7.0,null]", thin.path("y").toString());
    }

    @Test
    void fourRunsAreFourLinesAndNotOneForEachClient() throws Exception {
        Experiment e = Experiment.ring(8).consensusOnly();
        Chart chart =
                Experiment.compare(e, e.seed(1), e.seed(2), e.seed(3)).run(2).chart("value");
        assertEquals(4, chart.figure().path("data").size());
        assertEquals("mean over the clients", subtitle(chart));
    }
}
