package grapevine;

import static grapevine.SweepTest.bowl;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import grapevine.charts.Chart;
import grapevine.charts.Curves;
import grapevine.charts.json.JsonNode;
import grapevine.core.History;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.core.arrays.NotFinite;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.StandardError;
import grapevine.lab.pictures.Origin;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a sweep shows if some of its seeds have no score. */
class MissingSeedsTest {
    private static final String TWO = "2 of 6 seeds (4 diverged)", NONE = "not shown, 0 of 6 seeds (6 diverged)";

    /** Two seeds that start below 1.5, and then four that start above it. */
    private static final long[] SEEDS =
            LongStream.concat(seeds(false).limit(2), seeds(true).limit(4)).toArray();

    private static LongStream seeds(boolean high) {
        return LongStream.range(0, 100).filter(seed -> {
            try (Run run = bowl().seed(seed).run(0)) {
                return (run.value("error") > 1.5 * 1.5) == high;
            }
        });
    }

    private static boolean high(Snapshot now) {
        return now.models().toDoubleArray()[0] > 1.5;
    }

    /** Diverges with the last four seeds. */
    private static Experiment shaky(Experiment e) {
        return failing(e.gossipSgd(0.5));
    }

    private static Experiment failing(Experiment e) {
        return e.metric(now -> {
            if (high(now)) throw new NotFinite("too high");
            return Map.of();
        });
    }

    private static Sweep sweep() {
        return Sweep.of(bowl().evaluateEvery(1)).seeds(SEEDS);
    }

    private static Sweep three() {
        return sweep().algorithm("wild", e -> e.gossipSgd(1e200))
                .algorithm("shaky", MissingSeedsTest::shaky)
                .algorithm("calm", e -> e.gossipSgd(0.1));
    }

    private static JsonNode json(Chart chart) {
        try {
            return ChartJson.parse(chart.json());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The subtitle of the inline chart. */
    private static void assertSays(String note, Chart chart) {
        String subtitle = json(chart).at("/layout/meta/subtitle").asText().replaceAll("<br>|\n", " ");
        assertTrue(subtitle.contains(note), subtitle);
    }

    private static String printed(Chart chart) {
        return PrintedChart.of(chart).lines().stream()
                .map(PrintedChart.Line::text)
                .collect(Collectors.joining(" "));
    }

    private static JsonNode curve(Chart chart, String name) {
        for (JsonNode trace : json(chart).path("data"))
            if (trace.path("name").asText().equals(name)) return trace;
        throw new AssertionError(chart + " has no " + name);
    }

    @Test
    void aCurveSaysHowManySeedsItAveragesAndWhichCurveIsLeftOut() {
        Results results = three().run(3);
        assertSays("wild: " + NONE + "; shaky: " + TWO, results.chart());
        assertSays(
                "wild: " + NONE + "; shaky: " + TWO,
                results.plot("bytes", "error").colour("algorithm").chart());
    }

    @Test
    void aSweepWithAllItsSeedsHasNoNote() {
        Results results = sweep().algorithm("calm", e -> e.gossipSgd(0.1)).run(3);
        assertEquals(
                "mean and range over 6 seeds",
                json(results.chart()).at("/layout/meta/subtitle").asText());
        assertEquals(List.of(), StandardError.linesOf(() -> results.average("calm")));
        assertEquals(List.of(), StandardError.linesOf(results::tidy));
    }

    @Test
    void aTidyTableSaysWhichRunsItLacks() {
        String name = three().run(3).tidy().name();
        assertTrue(name.endsWith(" (wild: 0 of 6 seeds (6 diverged); shaky: " + TWO + ")"), name);
    }

    @Test
    void failuresNameTheSeedsThatDidNotEnd() {
        String errors = three().run(3).failures().getString(0, "shaky");
        for (int k = 0; k < SEEDS.length; k++) assertEquals(k >= 2, errors.contains("seed " + SEEDS[k] + ","), errors);
    }

    @Test
    @Tag("slow")
    void theNoteOutlastsAnotherSubtitleAndFollowsAnotherName() {
        Chart chart = three().run(3).chart();
        assertSays(
                "mine; wild: " + NONE + "; ours: " + TWO,
                chart.names("ours", "theirs").subtitle("mine"));
        assertSays("ours: " + TWO, chart.subtitle("").names("ours", "theirs"));
    }

    @Test
    void anAverageOfSurvivorsKeepsItsNoteInTheUsersChart() {
        Results results = three().run(3);
        List<History> averages = new ArrayList<>();
        assertEquals(List.of(), StandardError.linesOf(() -> averages.add(results.average("shaky"))));
        assertSays("mine: " + TWO, Curves.of(Map.of("mine", averages.get(0)), "error", "rounds"));
        assertTrue(averages.get(0).toString().contains(TWO));
    }

    @Test
    @Tag("slow")
    void anAlgorithmKeepsItsLookIfAnotherIsLeftOut() {
        Chart whole = sweep().algorithm("wild", e -> e.gossipSgd(0.2))
                .algorithm("shaky", e -> e.gossipSgd(0.5))
                .algorithm("calm", e -> e.gossipSgd(0.1))
                .run(3)
                .chart();
        Results results = three().run(3);
        for (Chart chart : List.of(
                results.chart(),
                results.plot("setting", "error").colour("algorithm").chart(),
                results.ranks("paper", 1, 2, 3)))
            assertEquals(
                    curve(whole, "calm").path("marker").path("color"),
                    curve(chart, "calm").at("/marker/color"));
    }

    @Test
    void dotsRanksAndHeatMapsSayWhatTheyLeaveOut() {
        Results results = three().run(3);
        assertSays(
                "wild: " + NONE + "; shaky: not shown, " + TWO,
                results.plot("setting", "error").colour("algorithm").chart());
        assertSays("wild: " + NONE + "; shaky: not shown, " + TWO, results.ranks("paper", 1, 2, 3));
        assertSays(
                "–: " + NONE + " or " + TWO,
                results.plot("setting", "algorithm").colour("error").chart());
    }

    @Test
    @Tag("slow")
    void aLineAlongSettingsHasAGapAndANoteWhereSeedsAreMissing() {
        Results results = sweep().setting("1", e -> e)
                .setting("2", MissingSeedsTest::shaky)
                .setting("3", e -> e)
                .algorithm("SGD", e -> e.gossipSgd(0.5))
                .run(3);
        assertSays("SGD: not shown, " + TWO + " in 2", results.chart());
        Chart line = sweep().vary("alpha", (e, alpha) -> alpha == 2 ? failing(e) : e, 1, 2, 3)
                .algorithm("SGD", e -> e.gossipSgd(0.5))
                .run(3)
                .plot("alpha", "error")
                .colour("algorithm")
                .chart();
        assertSays("SGD: not shown, " + TWO + " at alpha 2", line);
        assertTrue(curve(line, "SGD").at("/y/1").isNull());
    }

    @Test
    @Tag("slow")
    void aSettingWithoutASurvivorKeepsItsPanelInThePdf() {
        Results results = sweep().setting("steep", e -> e.gossipSgd(1e200))
                .setting("rough", MissingSeedsTest::shaky)
                .algorithm("SGD", e -> e)
                .run(3);
        String text = printed(results.plot("round", "error")
                .colour("algorithm")
                .panel("setting")
                .chart()
                .y(y -> y.linear())
                .y(y -> y.log()));
        for (String part : List.of("(a) steep", "(a) SGD: " + NONE, "SGD: " + TWO))
            assertTrue(text.contains(part), text);
    }

    @Test
    @Tag("slow")
    void anEmptyPanelDoesNotWidenTheAxisOfItsNeighbour() {
        Results results = sweep().setting("steep", e -> e.gossipSgd(1e200))
                .setting("flat", e -> e.gossipSgd(0.001))
                .algorithm("SGD", e -> e)
                .run(3);
        Chart panels = results.plot("round", "error")
                .colour("algorithm")
                .panel("setting")
                .chart()
                .y(y -> y.linear());
        assertTrue(json(panels).at("/layout/yaxis2/range/0").asDouble() > 0.5, "all errors start above 1");
    }

    @Test
    void seedsThatAnInterruptLeftUndoneAreCounted() {
        Metric interrupting = now -> {
            if (high(now)) Thread.currentThread().interrupt();
            return Map.of();
        };
        Results results = sweep().algorithm("first", e -> e.gossipSgd(0.1).metric(interrupting))
                .algorithm("second", e -> e.gossipSgd(0.1))
                .run(3);
        assertTrue(Thread.interrupted());
        assertSays("first: 2 of 6 seeds (4 not done); second: not shown, 0 of 6 seeds (6 not done)", results.chart());
        assertEquals("2 of 6 seeds (4 not done)", results.table().get(0, 0));
        assertTrue(results.latex().contains("2 of 6 seeds (4 not done)"));
        assertTrue(results.against("second").getString(0, 0).contains("2 of 6 seeds"));
    }

    @Test
    void seedsWhoseMetricIsNotANumberAreCounted() {
        Results results = Sweep.of(bowl().metric(Metric.of("odd", now -> high(now) ? Double.NaN : 1)))
                .seeds(SEEDS)
                .algorithm("still", e -> e.gossipSgd(1e-9))
                .algorithm("calm", e -> e.gossipSgd(0.5))
                .run(1);
        String two = "2 of 6 seeds (4 not finite)";
        assertEquals(two, results.table("odd").get(0, 0));
        assertEquals("baseline " + two, results.against("still", "odd").get(0, 0));
        assertSays(
                "still: not shown, " + two,
                results.plot("setting", "odd").colour("algorithm").chart());
        assertSays(
                "still: no final mean, not finite with 4 of 6 seeds",
                results.plot("round", "odd").chart());
        assertFalse(results.plot("round", "error").chart().json().contains("of 6 seeds"));
    }

    @Test
    void aPicturesFinalNumbersSayHowManySeedsTheyAverage() {
        List<Origin.Part> cells = Insides.of(three().run(3)).trials.parts();
        assertEquals(2, cells.get(1).last().get("seeds averaged out of 6"));
        assertEquals(
                List.of("error"),
                cells.get(2).last().keySet().stream()
                        .filter(name -> name.equals("error") || name.startsWith("seeds"))
                        .toList());
    }

    @Test
    void aRateThatDivergedStandsAtTheWorstEdge() {
        Sweep sweep = Sweep.of(bowl())
                .algorithm("SGD", e -> e.gossipSgd())
                .rates(0.1, 0.5, 1e200)
                .seeds(0);
        for (boolean highest : new boolean[] {false, true}) {
            Chart chart = (highest ? sweep.highest("error") : sweep).run(5).tuning();
            double cross = json(chart).at("/data/2/y/0").asDouble();
            for (JsonNode score : curve(chart, "SGD").path("y"))
                assertTrue(score.isNull() || (highest ? cross < score.asDouble() : cross > score.asDouble()));
            double moved =
                    json(chart.y(y -> y.range(100, 200))).at("/data/2/y/0").asDouble();
            assertEquals(highest ? 102.5 : 197.5, moved, 2.5);
        }
    }

    @Test
    @Tag("slow")
    void theTuningChartSaysIfTheChosenRateDivergedWithReportedSeeds() {
        Sweep sweep = sweep().algorithm("shaky", MissingSeedsTest::failing)
                .rates(0.5, 1, 1.5)
                .tunedOn(seeds(false).skip(2).findFirst().orElseThrow());
        assertSays("shaky: " + TWO + " at the chosen rate 1.0", sweep.run(1).tuning());
        Chart none = sweep.algorithm("calm", e -> e.gossipSgd())
                .seeds(SEEDS[2])
                .run(1)
                .tuning();
        assertSays("shaky: 0 of 1 seed (1 diverged) at the chosen rate 1.0", none);
        assertEquals(0, curve(none, "shaky").at("/y/1").asDouble(-1), "a step of 1 reaches the minimum");
    }
}
