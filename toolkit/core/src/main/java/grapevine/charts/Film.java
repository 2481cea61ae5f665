package grapevine.charts;

import grapevine.charts.figure.FigureBuilder;
import grapevine.charts.figure.FilmControls;
import grapevine.charts.figure.Panel;
import grapevine.charts.figure.Quantity;
import grapevine.charts.figure.Range;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Thinned;
import grapevine.charts.figure.TopologyDrawing;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.charts.render.Frame;
import grapevine.charts.render.GridPage;
import grapevine.charts.render.PageLayout;
import grapevine.charts.render.Sized;
import grapevine.charts.render.StillAxis;
import grapevine.core.History;
import grapevine.core.Measurement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * One metric of one run as a film: the graph with its clients coloured by their values, round by round, beside the
 * {@link Trajectories} with a line at the current round. Equal values have equal colours in all frames.
 *
 * <p>The live chart has a button to play it, and a slider that goes to any round. The still image shows the graph at
 * four rounds above the trajectories. Long runs are shown at 60 rounds, spread evenly. Clients without a number are
 * white.
 */
final class Film {

    private static final int FRAMES = 60;
    private static final int STILLS = 4;
    private static final int WIDTH = 880;
    private static final int HEIGHT = 480;
    private static final int GRAPH = 410; // width of the graph and its colours in the live chart
    private static final int SMALL = 210; // height of a graph in the still image
    private static final int TITLE = 20; // above such a graph
    private static final int SCALE = 80; // for the colour bar beside the last of them
    private static final int CONTROLS = HEIGHT / 4; // room for the buttons and the slider
    private static final int MILLISECONDS = 150; // per frame

    private final String metric;
    private final List<Measurement> frames;
    private final JsonNode graph;
    private final ObjectNode lines;
    private final boolean log; // whether the colours are
    private final Range colors;

    Film(History history, String metric, List<List<Integer>> neighbors) {
        List<Measurement> rows = Curves.measured(history, metric);
        this.metric = metric;
        this.frames = Thinned.evenly(rows, FRAMES);
        this.lines = Trajectories.of(history, metric, neighbors.size()).plots().get(0);
        this.log = lines.at("/layout/yaxis/type").asText().equals("log");
        String legend = (log ? "log₁₀ of " : "") + Quantity.words(metric);
        this.graph = Chart.of(TopologyDrawing.of("", neighbors, new double[neighbors.size()], legend))
                .figure()
                .deepCopy();
        this.colors = Range.exactly(
                rows.stream().flatMapToDouble(row -> Arrays.stream(shades(row))).toArray());
        graph.withObject("/data/1/marker").put("cmin", colors.low()).put("cmax", colors.high());
    }

    private Film(Film film, ObjectNode lines) {
        this.metric = film.metric;
        this.frames = film.frames;
        this.lines = lines;
        this.log = film.log;
        this.colors = film.colors;
        ObjectNode inSameFont = (ObjectNode) film.graph.deepCopy();
        inSameFont.withObject("/layout").set("font", lines.at("/layout/font").deepCopy());
        Typesetter.of(lines).write(inSameFont);
        this.graph = inSameFont;
    }

    /** The figure of its curves. */
    ObjectNode lines() {
        return lines;
    }

    /** The same film with a changed figure of its curves. */
    Film with(ObjectNode changed) {
        return new Film(this, changed);
    }

    /** The numbers that become colours. */
    private double[] shades(Measurement row) {
        double[] values = row.values().get(metric);
        return log ? Arrays.stream(values).map(Math::log10).toArray() : values;
    }

    /** The graph with the colours of a round. */
    private ObjectNode graph(Measurement row) {
        ObjectNode painted = (ObjectNode) graph.deepCopy();
        FigureBuilder.merge((ObjectNode) painted.at("/data/1"), colors(row));
        return painted;
    }

    private ObjectNode colors(Measurement row) {
        return TopologyDrawing.colors(row.values().get(metric), shades(row), colors);
    }

    ObjectNode live() {
        ObjectNode left = graph(frames.get(0)), right = lines.deepCopy();
        Sized.shrink(left, 0.7);
        new Frame(16, 20, 52, CONTROLS).write(left.withObject("/layout").put("width", GRAPH));
        new Frame(90, 24, 52, CONTROLS).write(right.withObject("/layout").put("width", WIDTH - GRAPH));
        for (ObjectNode part : List.of(left, right))
            part.withObject("/layout").put("height", HEIGHT).put("title", "");
        right.withObject("/layout").put("title", Words.subtitle(lines.path("layout"))); // it stands above the curves
        ObjectNode figure = GridPage.of(List.of(new Panel(left, 0, 0), new Panel(right, GRAPH, 0)), WIDTH, HEIGHT);
        ObjectNode layout = figure.withObject("/layout").put("showlegend", false);
        layout.set("title", lines.at("/layout/title").deepCopy());
        layout.withObject("/title").put("x", 0.02).put("y", 0.95);
        if (frames.size() == 1) return figure;

        int cursor = figure.path("data").size();
        figure.withArray("/data").add(cursor(frames.get(0)).put("xaxis", "x2").put("yaxis", "y2"));
        for (Measurement row : frames) {
            ObjectNode frame = figure.withArray("/frames").addObject().put("name", name(row));
            frame.putArray("traces").add(1).add(cursor);
            frame.putArray("data")
                    .add(colors(row))
                    .addObject()
                    .set("x", cursor(row).path("x"));
        }
        layout.setAll(FilmControls.of(frames.stream().map(Film::name).toList(), MILLISECONDS, 0.25));
        return figure;
    }

    private static String name(Measurement row) {
        return Integer.toString(row.round());
    }

    /** A vertical line across the trajectories, at a round. */
    private ObjectNode cursor(Measurement row) {
        FigureBuilder plot = new FigureBuilder("", WIDTH, HEIGHT);
        List<double[]> ends = new ArrayList<>();
        Range height = StillAxis.range(lines, "y");
        for (double end : new double[] {height.low(), height.high()}) ends.add(new double[] {row.round(), end});
        return plot.silent("round", ends, Theme.LINE, 1.4);
    }

    /** The still image for a screen. */
    List<Panel> still() {
        return still(WIDTH, HEIGHT, (below, rest) -> below.withObject("/layout")
                .put("width", WIDTH)
                .put("height", rest));
    }

    /** The still image on a page of so many pixels. */
    List<Panel> still(int width, int height) {
        return still(width, height, (below, rest) -> Sized.fit(below, width, Math.max(height / 2, rest)));
    }

    /** The graphs, and below them the curves, with a line at the round of each graph. */
    private List<Panel> still(int width, int height, ObjIntConsumer<ObjectNode> fit) {
        List<Panel> panels = graphs(width, height);
        int top = 0;
        for (Panel panel : panels) top = Math.max(top, PageLayout.height(panel.figure()));
        ObjectNode below = lines.deepCopy();
        if (frames.size() > 1)
            for (Measurement row : Thinned.evenly(frames, STILLS))
                below.withArray("/data").insert(0, cursor(row));
        fit.accept(below, height - top);
        panels.add(new Panel(below, 0, top));
        return panels;
    }

    /** The graph at some rounds, side by side at the top of a page. */
    private List<Panel> graphs(int width, int height) {
        List<Panel> panels = new ArrayList<>();
        List<Measurement> shown = Thinned.evenly(frames, STILLS);
        int across = Math.max(1, (width - SCALE) / STILLS), down = Math.min(across + TITLE, height * SMALL / HEIGHT);
        for (Measurement row : shown) {
            ObjectNode small = graph(row);
            boolean last = panels.size() == shown.size() - 1;
            ((ObjectNode) small.at("/data/1/marker")).put("showscale", last);
            Words.title(small.withObject("/layout"), "round " + name(row));
            Sized.fit(small, across, down);
            if (last) small.withObject("/layout").put("width", across + SCALE);
            panels.add(new Panel(small, panels.size() * across, 0));
        }
        return panels;
    }
}
