package grapevine.charts;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.HoverText;
import grapevine.charts.figure.Look;
import grapevine.charts.figure.MissingSeeds;
import grapevine.charts.figure.NamedCurve;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.tidy.PlotKind;
import grapevine.core.History;
import java.util.List;
import java.util.Map;

/**
 * Two rankings of the same algorithms, the best at the top: a paper's on the left, the one measured here on the right,
 * and a line for each algorithm. If the setups differ, rankings can be compared even if numbers cannot.
 */
public final class Ranks {
    private static final double NAMES = 0.75; // room at the right, in distances between the two orders

    private static final int GAP = 10; // pixels from the middle of a dot to its name

    private Ranks() {}

    /**
     * Draws the lines.
     *
     * @param title the score by which the algorithms are ranked
     * @param paper the name of the left ranking
     * @param left the algorithms, the paper's best first
     * @param right the same algorithms, the best here first
     * @param runs the measurements, by algorithm
     */
    public static Chart of(
            String title, String paper, List<String> left, List<String> right, Map<String, History> runs) {
        FigureBuilder plot = new FigureBuilder(title, runs.values(), Math.max(260, 130 + 40 * left.size()));
        PlotPanel panel = new PlotPanel(
                plot, PlotAxis.names("", List.of(paper, "here")), PlotAxis.names("", left.reversed()), false);
        Map<String, Look> looks = Look.byName(runs);
        for (String name : MissingSeeds.shown(runs).keySet()) {
            List<Series.Point> line =
                    List.of(new Series.Point(0, height(name, left)), new Series.Point(1, height(name, right)));
            panel.add(new Series(name, looks.get(name), line), PlotKind.LINES, Band.RANGE);
            plot.note(1, height(name, right), name, Theme.PIXELS)
                    .put("xanchor", "left")
                    .put("xshift", GAP);
        }
        panel.draw();
        for (JsonNode line : plot.figure.path("data")) {
            String name = line.path("name").asText();
            HoverText.write(
                    (ObjectNode) line, List.of(rank(paper, left.indexOf(name)), rank("here", right.indexOf(name))));
        }
        plot.axis("x").putArray("range").add(-0.08).add(1 + NAMES);
        plot.axis("y").putArray("range").add(-0.5).add(left.size() - 0.5);
        plot.layout.put("showlegend", false).withObject("/meta").put(NamedCurve.LABELLED, true);
        Words.noteCrashes(plot.layout, runs.values());
        runs.forEach((name, run) ->
                MissingSeeds.note(plot.layout, name, run.subject().missingSeeds()));
        return Chart.of(plot.figure);
    }

    private static HoverText rank(String ranking, int index) {
        return new HoverText(ranking, "rank " + (index + 1));
    }

    private static int height(String name, List<String> order) {
        return order.size() - 1 - order.indexOf(name);
    }
}
