package grapevine;

import static grapevine.SweepFactorsTest.BOWLS;
import static grapevine.SweepFactorsTest.CROSSED;
import static grapevine.SweepFactorsTest.DIGITS;
import static grapevine.fixtures.Refusals.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.channel.ExponentialTime;
import grapevine.charts.Chart;
import grapevine.charts.Drawable;
import grapevine.charts.Plot;
import grapevine.charts.Size;
import grapevine.charts.SweepPlot;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.core.ConfidenceInterval;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.TestSize;
import grapevine.graph.Topology;
import grapevine.lab.sweeps.SeedRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Any column of a sweep in any part of a plot. */
class SweepPlotTest {
    private static final Results ERRORS = CROSSED.run(2);
    private static final Results GRAPHS = Sweep.of(DIGITS)
            .vary("graph", Experiment::topology, Topology.ring(4), Topology.star(4), Topology.complete(4))
            .vary("batch", Experiment::batch, 2, 8)
            .seeds(0, 1)
            .run(2);

    @TempDir
    Path folder;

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

    @Test
    void numbersAreJoinedByALineAndAFactorWithoutAPartGetsTheColour() {
        JsonNode line = curve(ERRORS.plot("steps", "error").at(1), "eta = 0.5");
        assertEquals("lines+markers", line.path("mode").asText());
        assertArrayEquals(new double[] {1.0 / 4, 1.0 / 16, 1.0 / 64}, numbers(line.path("y")), 1e-12);
    }

    @Test
    void graphsAreLabelledDotsAtTheirGapsUnderATitleThatNamesNone() {
        SweepPlot plot = GRAPHS.plot("spectralGap", "loss");
        assertEquals("markers", curve(plot, "batch = 8").path("mode").asText());
        assertArrayEquals(
                new double[] {2.0 / 3, 0.25, 1},
                numbers(curve(plot, "batch = 8").path("x")),
                1e-9);
        assertFalse(
                plot.chart().title().matches(".*(ring|batch).*"), plot.chart().title());
        for (Chart chart : List.of(plot.chart(), plot.x(x -> x.log()).size(Size.ONE_COLUMN)))
            assertTrue(PrintedChart.of(chart).count("star") > 0);
    }

    @Test
    void aLineNamesOnlyWhatAllItsPointsShare() {
        Sweep sweep = Sweep.of(Experiment.ring(4).consensusOnly())
                .vary("gap", (e, k) -> k == 1 ? e : e.topology(Topology.star(4)), 1, 2)
                .lowest("V");
        assertFalse(sweep.run(1).plot("gap").chart().title().contains("ring"));
    }

    @Test
    void differencesArePairedAndHaveStudentsInterval() {
        ConfidenceInterval expected = GRAPHS.difference("ring", "batch = 8", "batch = 2", "loss");
        JsonNode bar = json(GRAPHS.plot("graph", "loss").against("batch = 2")).at("/data/0/y");
        assertArrayEquals(new double[] {expected.low(), expected.high()}, Arrays.copyOf(numbers(bar), 2), 1e-9);
    }

    @Test
    void heatMapsShareOneScaleAndPrintTheNumbersOfTheTable() {
        JsonNode maps = json(GRAPHS.plot("batch", "graph").colour("loss").panel("seed"));
        assertEquals(2, maps.findValues("zmin").size());
        assertEquals(1, Set.copyOf(maps.findValues("zmin")).size());
        assertEquals(
                GRAPHS.mean("star", "batch = 8", "accuracy"),
                json(GRAPHS.plot("batch", "graph").colour("accuracy"))
                        .at("/data/0/z/1/1")
                        .asDouble(),
                6e-4);
        assertEquals(
                GRAPHS.table().getString(1, 2).substring(0, 5),
                json(GRAPHS.plot("batch", "graph").colour("accuracy"))
                        .at("/layout/annotations/3/text")
                        .asText());
    }

    @Test
    void whateverPartsTheColumnsHaveEachCellIsShownWithItsOwnMean() {
        List<String> columns = List.of("graph", "batch", "spectralGap", "bytes", "round", "V", "metric");
        Random random = new Random(0);
        for (int trial = 0; trial < (TestSize.LONG ? 300 : 25); trial++) {
            List<String> parts =
                    random.ints(4, 0, columns.size()).mapToObj(columns::get).toList();
            String[] metrics = random.nextBoolean() ? new String[] {"loss"} : new String[] {"loss", "loss_max"};
            SweepPlot plot = GRAPHS.plot(parts.get(0), metrics);
            if (random.nextBoolean()) plot = plot.colour(parts.get(1));
            if (random.nextBoolean()) plot = plot.panel(parts.get(2));
            if (random.nextBoolean()) plot = plot.label(parts.get(3));
            double[] shown = json(plot).path("data").findValues("y").stream()
                    .flatMapToDouble(y -> Arrays.stream(numbers(y)))
                    .toArray();
            for (SeedRuns cell : Insides.of(GRAPHS).pivot.cells())
                for (String metric : metrics)
                    assertTrue(
                            Arrays.stream(shown).anyMatch(y -> Math.abs(y - cell.mean(metric)) < 1e-9),
                            trial + " " + parts + " " + cell);
        }
    }

    @Test
    void aValueThatDivergedBreaksTheLineAndIsNamed() {
        SweepPlot plot = Sweep.of(BOWLS)
                .vary("eta", Experiment::learningRate, 0.1, 1e200)
                .seeds(0)
                .run(4)
                .plot("eta");
        assertTrue(curve(plot, "").at("/y/1").isNull());
        assertTrue(
                plot.chart().json().contains("diverged) at eta 1e+200"),
                plot.chart().json());
    }

    @Test
    void usersTextStaysText() throws IOException {
        Results results = Sweep.of(BOWLS)
                .vary("<i>_", Experiment::localSteps, 1, 2)
                .labels("=1+1", "<b>$x$ & 5%")
                .seeds(0)
                .run(1);
        SweepPlot plot = results.plot("loss", "error").colour("<i>_").label("<i>_");
        assertFalse(plot.chart().json().contains("<b>")
                || Files.readString(plot.save(folder.resolve("plot.svg"))).contains("<b>"));
        assertTrue(results.latex().contains("\\$x\\$ \\& 5\\%"));
        results.csv(folder.resolve("all.csv"));
        assertTrue(Files.readString(folder.resolve("all.csv")).contains("'=1+1"));
    }

    @Test
    void aSweepHasBarsAndBoxesAndTakesReferencesAsMeasured() {
        SweepPlot plot = GRAPHS.plot("graph", "loss");
        assertEquals(
                GRAPHS.mean("star", "batch = 8", "loss"),
                curve(plot.bars(), "batch = 8").at("/y/1").asDouble(),
                1e-12);
        assertTrue(Words.subtitle(json(plot.boxes()).path("layout")).startsWith("median and quartiles of 2 seeds"));
        assertEquals(
                "[1.0]",
                curve(plot.and("paper", List.of("star"), List.of(2.5)), "paper")
                        .path("x")
                        .toString());
        SweepPlot curves = GRAPHS.plot("bytes", "loss");
        assertEquals(
                3,
                curve(curves.referenceAtX("budget", 3000), "budget").at("/x/0").asDouble(),
                1e-12); // kB
        assertTrue(refusal(() -> curves.bars().chart()).startsWith("bars() needs final scores"));
    }

    @Test
    void anUnknownColumnIsRefusedWhereItIsTyped() {
        assertTrue(refusal(() -> ERRORS.plot("steps").colour("etta"))
                .startsWith("colour(columns) needs one of steps, eta, seed,"));
    }

    @Test
    void chosenRoundsAndValuesAreNamed() {
        SweepPlot plot = ERRORS.where("eta", 0.5).plot("steps").at(1, 2);
        assertEquals(0.25, curve(plot, "round = 1").at("/y/0").asDouble(), 1e-12);
        assertTrue(Words.subtitle(json(plot).path("layout")).endsWith("eta = 0.5"));
        assertEquals(
                2,
                json(ERRORS.plot("steps", "eta").colour("error").at(1, 2))
                        .findValues("zmin")
                        .size());
    }

    @Test
    void thePlotOfASweepsTableNamesAMethodThatDiverged() {
        Results results = Sweep.of(DIGITS)
                .algorithm("calm", e -> e.gossipSgd())
                .algorithm("wild", e -> e.gossipSgd(1e200))
                .seeds(0)
                .run(2);
        String caption = Plot.of(results.tidy(), "round", "accuracy")
                .colour("algorithm")
                .chart()
                .caption();
        assertTrue(caption.matches(".*wild: .*diverged.*"), caption);
    }

    @Test
    void theTableOfSeedsWithOwnClocksGivesNoSawTooth() {
        Results results = Sweep.of(
                        DIGITS.timing(t -> t.compute(new ExponentialTime(1))).evaluateEvery(1))
                .seeds(0, 1, 2)
                .run(4);
        JsonNode mean =
                Words.curves(json(Plot.of(results.tidy(), "time", "round"))).getFirst();
        double[] rounds = numbers(mean.path("y"));
        assertEquals(13, rounds.length, "time 0, and four times of each seed");
        assertArrayEquals(DoubleStream.of(rounds).sorted().toArray(), rounds);
    }
}
