package grapevine.charts.figure;

import grapevine.base.Quoted;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.ObjectNode;
import java.awt.Color;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A graph as numbered discs and lines; in directed graphs, arrow heads point at the clients that receive.
 *
 * <p>Graphs in which all clients have the same number of neighbours, such as rings, tori, hypercubes and complete
 * graphs, stand on a circle, client 0 at the top; others are laid out by forces. The same graph always looks the same.
 *
 * <p>Of more than 200 clients, only rings stand on a circle. Trees then grow from client 0 in the middle, and other
 * graphs are unfolded. There are no numbers and arrow heads, and of more than 20,000 links only a part is drawn, which
 * the title says.
 */
public final class TopologyDrawing {

    private static final int SIZE = 460;
    private static final int MARGIN = 16;
    private static final int LEAST_FOR_NUMBERS = 16; // pixels across a disc
    private static final int LEGEND_DISC = 12, LEGEND_WIDTH = 160;
    private static final int LEAST_FOR_OUTLINES = 8;
    private static final int MOST_LINKS = 20_000; // that a browser draws quickly
    private static final double FEW_LINKS = 400; // at full width
    private static final double EDGE = 1.18; // of the page; clients stand between -1 and 1
    private static final double OPENING = 0.42; // of an arrow head to either side, in radians

    private TopologyDrawing() {}

    /**
     * Draws a graph.
     *
     * @param title the title above the drawing
     * @param neighbors the neighbours of each client
     */
    public static JsonFigure of(String title, List<List<Integer>> neighbors) {
        return new JsonFigure(plot(title, neighbors).figure);
    }

    /**
     * Draws a graph with a colour per client: dark is high.
     *
     * @param title the title above the drawing
     * @param neighbors the neighbours of each client
     * @param values a number per client
     * @param what the name and unit of the numbers
     */
    public static JsonFigure of(String title, List<List<Integer>> neighbors, double[] values, String what) {
        if (values.length != neighbors.size())
            throw new IllegalArgumentException(
                    "a drawing needs one value per client (" + neighbors.size() + "), got " + values.length);
        FigureBuilder plot = plot(title, neighbors);
        plot.layout.put("width", SIZE + 76);
        ObjectNode clients = (ObjectNode) plot.figure.at("/data/1");
        ObjectNode marker = clients.withObject("/marker").put("showscale", true);
        Theme.writeScale(marker.putArray("colorscale"), Theme.SCALE);
        marker.putObject("colorbar").put("thickness", 14).put("outlinewidth", 0).put("title", what);
        Range range = Range.exactly(values);
        marker.put("cmin", range.low()).put("cmax", range.high());
        clients.put("hovertemplate", "client %{pointNumber}: %{customdata}<extra></extra>");
        FigureBuilder.merge(clients, colors(values, values, range));
        return new JsonFigure(plot.figure);
    }

    /**
     * Draws a graph whose clients belong to groups, with a legend of the groups that have clients.
     *
     * @param title the title above the drawing
     * @param neighbors the neighbours of each client
     * @param groups the name of each client's group
     * @param colors of the groups, as {@code #rrggbb}, in the order of the legend
     */
    public static JsonFigure of(
            String title, List<List<Integer>> neighbors, List<String> groups, Map<String, String> colors) {
        if (groups.size() != neighbors.size() || !colors.keySet().containsAll(groups))
            throw new IllegalArgumentException("a drawing needs one of the groups " + colors.keySet() + " per client ("
                    + neighbors.size() + "), got " + Quoted.of(groups.toString()));
        FigureBuilder plot = plot(title, neighbors);
        plot.layout.put("showlegend", true).put("width", SIZE + LEGEND_WIDTH);
        ObjectNode clients = (ObjectNode) plot.figure.at("/data/1");
        clients.put("hovertemplate", "client %{pointNumber}: %{customdata}<extra></extra>");
        ArrayNode discs = clients.withObject("/marker").putArray("color"),
                letters = clients.withObject("/textfont").putArray("color"),
                hover = clients.putArray("customdata");
        for (String group : groups) {
            discs.add(colors.get(group));
            letters.add(letters(Css.color(colors.get(group))));
            hover.add(group);
        }
        colors.forEach((group, color) -> {
            if (groups.contains(group))
                plot.points(group, FigureBuilder.DOTS, List.of(FigureBuilder.gap()))
                        .putObject("marker")
                        .put("color", color)
                        .put("size", LEGEND_DISC);
        });
        return new JsonFigure(plot.figure);
    }

    /** The colour of a number on this disc. */
    private static String letters(Color disc) {
        boolean dark = 0.3 * disc.getRed() + 0.6 * disc.getGreen() + 0.1 * disc.getBlue() < 128;
        return dark ? "#FFFFFF" : Theme.INK;
    }

    private static FigureBuilder plot(String title, List<List<Integer>> neighbors) {
        int[] ends = GraphLayout.links(neighbors);
        int links = ends.length / 2, drawn = Math.min(links, MOST_LINKS);
        String part = drawn < links ? String.format(Locale.ROOT, "%s, %,d of %,d links", title, drawn, links) : title;
        FigureBuilder plot = new FigureBuilder(part, SIZE, SIZE);
        if (drawn < links) Words.keep(plot.layout, "title");
        for (String letter : List.of("x", "y"))
            plot.layout
                    .putObject(letter + "axis")
                    .put("visible", false)
                    .putArray("range")
                    .add(-EDGE)
                    .add(EDGE);
        plot.layout.withObject("/yaxis").put("scaleanchor", "x"); // a ring stays round at any size
        plot.layout
                .putObject("margin")
                .put("l", MARGIN)
                .put("r", MARGIN)
                .put("t", 52)
                .put("b", MARGIN);
        double[][] places = GraphLayout.of(neighbors);
        List<double[]> lines = new ArrayList<>();
        for (int k = 0; k < drawn; k++) {
            int link = (int) ((long) k * links / drawn);
            lines.addAll(List.of(places[ends[2 * link]], places[ends[2 * link + 1]], FigureBuilder.gap()));
        }
        plot.silent("links", lines, "#A0A8B0", Math.max(0.3, Math.min(1.3, 1.3 * Math.sqrt(FEW_LINKS / links))));
        int n = neighbors.size();
        double room = GraphLayout.isCircle(neighbors) ? 800.0 / n : 140 / Math.sqrt(n);
        long size = Math.round(Math.max(2, Math.min(30, room)));
        clients(plot, places, size);
        double radius = size * EDGE / (SIZE - 2 * MARGIN);
        if (n <= GraphLayout.FEW && !GraphLayout.isSymmetric(neighbors))
            plot.silent("directions", heads(neighbors, places, radius), "#5A6570", 1.6);
        return plot;
    }

    private static void clients(FigureBuilder plot, double[][] places, long size) {
        boolean outlined = size >= LEAST_FOR_OUTLINES;
        ObjectNode clients = plot.points("clients", "markers+text", List.of(places));
        clients.setAll(StrictJson.read(String.format(
                Locale.ROOT,
                """
                {showlegend: false, hovertemplate: 'client %%{pointNumber}<extra></extra>',
                 marker: {size: %d, color: '%s', opacity: 1, line: {color: '#0072B2', width: %s}},
                 textfont: {size: %d, color: '%s'}}
                """,
                size,
                outlined ? "#DCEBF7" : "#0072B2",
                outlined ? 1.2 : 0.2,
                Math.max(8, Math.min(13, size - 11)),
                Theme.INK)));
        ArrayNode text = clients.putArray("text");
        for (int client = 0; client < places.length; client++)
            text.add(size >= LEAST_FOR_NUMBERS ? Integer.toString(client) : "");
    }

    /** The directions of one-way links: at the rim of each client that receives, two short lines like the letter V. */
    private static List<double[]> heads(List<List<Integer>> neighbors, double[][] places, double radius) {
        List<double[]> heads = new ArrayList<>();
        for (int i = 0; i < places.length; i++)
            for (int j : neighbors.get(i)) {
                double back = Math.atan2(places[j][1] - places[i][1], places[j][0] - places[i][0]);
                double[] tip = away(places[i], back, radius);
                heads.addAll(List.of(
                        away(tip, back - OPENING, radius),
                        tip,
                        away(tip, back + OPENING, radius),
                        FigureBuilder.gap()));
            }
        return heads;
    }

    private static double[] away(double[] place, double angle, double distance) {
        return new double[] {place[0] + distance * Math.cos(angle), place[1] + distance * Math.sin(angle)};
    }

    /**
     * The part of the clients' trace that depends on their numbers; a client without one is white.
     *
     * @param values a number per client, shown under the pointer
     * @param shades the numbers that become colours
     * @param range the numbers of the lightest and the darkest colour
     */
    public static ObjectNode colors(double[] values, double[] shades, Range range) {
        ObjectNode clients = new ObjectNode();
        ArrayNode discs = clients.putObject("marker").putArray("color"),
                letters = clients.putObject("textfont").putArray("color"),
                hover = clients.putArray("customdata");
        for (int i = 0; i < values.length; i++) {
            double place = (shades[i] - range.low()) / (range.high() - range.low());
            Color disc = Double.isFinite(shades[i]) ? Theme.between(Theme.SCALE, place) : Color.WHITE;
            if (Double.isFinite(shades[i])) discs.add(range.rounded(shades[i]));
            else discs.add("#FFFFFF");
            letters.add(letters(disc));
            hover.add(Quantity.number(values[i]));
        }
        return clients;
    }
}
