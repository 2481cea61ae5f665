package grapevine.charts.render;

import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.geom.Rectangle2D;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * Fits the labels of a figure to its size, as the last step before plotly draws it: breaks titles and names into lines,
 * makes room for them, and chooses the ticks of logarithmic axes.
 */
public final class Labels {
    /** The key under which a grid keeps the names of its legend with their line breaks. */
    static final String BREAKS = "lineBreaks";

    private static final int TICKS = 34; // pixels that the numbers at the left take
    private static final int LEGEND_SYMBOL = 50; // pixels of an entry besides its name
    private static final int LEGEND_EDGES = 12; // above and below all entries
    private static final int FILM_CONTROLS = 80; // which the still image lacks
    private static final int OVERHANG = 12; // by which the title of an axis may be longer than the axis
    private static final int USUAL_DEPTH = 44; // of an axis with a line of numbers and a line of title

    private Labels() {}

    /** The figure as plotly draws it. Plotly has no subtitles, so that is an annotation above the plot. */
    public static ObjectNode live(JsonNode original) {
        ObjectNode figure = withRoomForNotes(original).deepCopy(), layout = figure.withObject("/layout");
        if (Frame.has(figure)) { // a grid, whose panels are fitted already
            if (layout.path("meta") instanceof ObjectNode meta && meta.remove(BREAKS) instanceof ObjectNode breaks)
                for (JsonNode curve : Words.curves(figure)) {
                    JsonNode lines = breaks.path(curve.path("name").asText());
                    if (lines.isTextual() && curve.has("name")) ((ObjectNode) curve).set("name", lines);
                }
            return figure;
        }
        fit(figure);
        String subtitle = Words.subtitle(layout);
        if (!subtitle.isEmpty())
            annotate(layout, subtitle).put("x", 0).put("xanchor", "left").put("y", 1);
        if (Sized.is(figure)) {
            for (String axis : List.of("/xaxis", "/yaxis"))
                if (layout.at(axis + "/title") instanceof ObjectNode title) title.put("standoff", 4);
            turnScales(figure.path("data"));
        }
        return figure;
    }

    /** Changes a figure of one plot, which grows downwards if plotly would hide a part of its legend. */
    private static void fit(ObjectNode figure) {
        ObjectNode layout = figure.withObject("/layout"), margin = layout.withObject("/margin");
        Typesetter type = Typesetter.of(figure);
        PageLayout still = PageLayout.of(figure);
        boolean sized = Sized.is(figure), drawn = Still.knows(figure);
        int width = layout.path("width").asInt();
        boolean axis = still.around().axis("y").depth() > 0;
        int left = (int) Math.max(margin.path("l").asInt(), axis ? still.plot().getX() + (sized ? 6 : 14) : 0);
        int across = width - left - margin.path("r").asInt();
        int size = layout.at("/title/font/size").asInt(17);
        int title = wrap(type, layout, size, width - left - 8);
        String subtitle = type.wrap(Words.subtitle(layout), Theme.PIXELS, width - left - 8);
        Words.subtitle(layout, subtitle);
        int below = (int) type.height(subtitle, Theme.PIXELS);
        if (title > 1 || below > 0) {
            int top = (int) Math.ceil(title * 1.3 * size) + below + (sized ? 10 : 24);
            margin.put("t", Math.max(top, margin.path("t").asInt()));
        }
        List<JsonNode> curves = Words.curves(figure);
        List<String> names = still.legend().names();
        if (drawn && names.isEmpty()) layout.put("showlegend", false); // plotly would show one for a single trace
        for (int i = 0; i < Math.min(curves.size(), names.size()); i++)
            if (names.get(i).contains("\n")) ((ObjectNode) curves.get(i)).put("name", names.get(i));
        boolean under = still.legend().place() == LegendBox.Place.BELOW;
        int legend = legendHeight(figure, names, under ? across : 0)
                + (int) still.legend().titleHeight();
        still.legend().writeTitle(layout);
        int more = drawn ? (int) Math.max(0, still.around().axis("x").depth() - USUAL_DEPTH) : 0;
        int around = margin.path("t").asInt() + margin.path("b").asInt() + more + (under ? legend : 0);
        int least = under ? 2 * (legend + LEGEND_EDGES) : legend > 0 ? around + legend + 2 * LEGEND_EDGES : 0;
        if (under) least = Math.max(least, around + USUAL_DEPTH + more / 2); // at most two plots below the plot
        int height = Math.max(still.height(), least) + (figure.has("frames") ? FILM_CONTROLS : 0);
        layout.put("height", height);
        if (title > 1 || (title > 0 && below > 0)) placeTitle(layout, size, sized ? 4 : 14);
        axes(figure, across, height - around);
        if (drawn) still.around().writeLabels(figure);
        for (String id : List.of("x", "y")) still.around().axis(id).writeBreak(layout, "", 0);
        if (drawn)
            titleAsNote(layout, layout.withObject("/xaxis"), still.around().axis("x"), 0.5, 0);
        if (under && layout.at("/xaxis/title").isTextual())
            Words.title(layout.withObject("/xaxis"), Words.title(layout.path("xaxis")));
        if (under && layout.at("/xaxis/title") instanceof ObjectNode name) name.put("standoff", 4);
        if (drawn) margin.put("l", left); // plotly makes room by itself, but never more than half of the figure
        margin.put("b", margin.path("b").asInt() + (under ? legend : 0) + more);
        if (under) Sized.below(layout, more);
        else if (legend > 0) layout.withObject("/legend").put("tracegroupgap", 0);
        if (still.legend().place() == LegendBox.Place.RIGHT && layout.has("yaxis2"))
            layout.withObject("/legend")
                    .put(
                            "x",
                            1
                                    + (still.around().frame().right() + TICKS)
                                            / still.plot().getWidth());
    }

    /**
     * Turns the title of an axis below a plot into an annotation if it has several lines, which plotly would put too low.
     *
     * @param x the middle of the axis, in the units of plotly's paper
     * @param y its height
     */
    static void titleAsNote(ObjectNode layout, ObjectNode axis, AxisLayout still, double x, double y) {
        if (still.title().lines().count() < 2) return;
        axis.remove("title");
        ObjectNode note = annotate(layout, still.title()).put("x", x).put("y", y);
        note.put("xanchor", "center").put("align", "center").put("yanchor", "top");
        note.put("yshift", -Math.round(still.labelDepth())).remove("font");
    }

    /** The size of a legend of one column as plotly draws it, in shares of its plot. */
    static Rectangle2D legendShare(JsonNode figure, LegendBox still) {
        JsonNode layout = live(figure).path("layout"), margin = layout.path("margin");
        Rectangle2D plot = Frame.has(figure)
                ? PageLayout.of(figure).plot()
                : new Rectangle2D.Double(
                        0,
                        0,
                        layout.path("width").asInt()
                                - margin.path("l").asInt()
                                - margin.path("r").asInt(),
                        layout.path("height").asInt()
                                - margin.path("t").asInt()
                                - margin.path("b").asInt());
        double width = LEGEND_SYMBOL + Typesetter.of(figure).width(String.join("\n", still.names()), Theme.PIXELS);
        double height = legendHeight(figure, still.names(), 0) + still.titleHeight() + LEGEND_EDGES;
        return new Rectangle2D.Double(0, 0, width / plot.getWidth(), height / plot.getHeight());
    }

    /** The pixels of plotly's legend, whose entries stand in equal columns unless all fit into one row. */
    private static int legendHeight(JsonNode figure, List<String> names, int width) {
        Typesetter type = Typesetter.of(figure);
        int size = figure.at("/layout/font/size").asInt(Theme.PIXELS);
        DoubleSummaryStatistics entries = names.stream()
                .mapToDouble(name -> LEGEND_SYMBOL + type.width(name, size))
                .summaryStatistics();
        int columns = entries.getSum() <= width ? names.size() : (int) Math.max(1, width / entries.getMax());
        double height = 0;
        for (int first = 0; first < names.size(); first += columns) {
            List<String> row = names.subList(first, Math.min(names.size(), first + columns));
            long lines =
                    row.stream().mapToLong(name -> name.lines().count()).max().orElseThrow();
            height += Math.max(16, 1.3 * size * (double) lines) + 3;
        }
        return (int) Math.ceil(height);
    }

    /**
     * The figure with a horizontal axis that is long enough for the texts that begin at a point; the same one if it has
     * none. They break into lines where they would take more than half of the plot. The labels of dots are put in their places.
     */
    static ObjectNode withRoomForNotes(JsonNode unplaced) {
        JsonNode original = PointLabels.placed(unplaced);
        boolean any = false;
        for (JsonNode note : original.at("/layout/annotations")) any |= beginsAtPoint(note);
        if (!any || !original.at("/layout/xaxis/range").isArray()) return (ObjectNode) original;
        ObjectNode figure = (ObjectNode) original.deepCopy();
        Typesetter type = Typesetter.of(figure);
        ArrayNode range = figure.withArray("/layout/xaxis/range");
        double width =
                Math.max(PlotLayout.LEAST_WIDTH, PageLayout.of(figure).plot().getWidth() - TICKS / 2.0);
        for (JsonNode note : figure.at("/layout/annotations")) {
            if (!beginsAtPoint(note)) continue;
            String text = type.wrap(note.path("text").asText(), Theme.PIXELS, Math.max(width / 2, 100));
            ((ObjectNode) note).put("text", text).put("align", "left");
            double free = Math.max(
                    0.2,
                    1 - (type.width(text, Theme.PIXELS) + note.path("xshift").asDouble() + 6) / width);
            double low = range.path(0).asDouble(), high = low + (note.path("x").asDouble() - low) / free;
            if (high > range.path(1).asDouble()) range.set(1, high);
        }
        return figure;
    }

    private static boolean beginsAtPoint(JsonNode note) {
        return note.path("xanchor").asText().equals("left") && !note.has("xref");
    }

    /** Puts the title's first line this many pixels below the edge of the page. */
    private static void placeTitle(ObjectNode layout, int size, int gap) {
        double baseline = 1 - (gap + size) / layout.path("height").asDouble();
        layout.withObject("/title").put("y", baseline).put("yanchor", "bottom");
    }

    /** Fits the titles and ticks of both axes to a plot of this many pixels. */
    public static void axes(ObjectNode figure, int width, int height) {
        for (String id : List.of("x", "y", "y2")) {
            if (!(StillAxis.settings(figure, id) instanceof ObjectNode axis)) continue;
            int length = Math.max(PlotLayout.LEAST_WIDTH, id.equals("x") ? width : height);
            wrap(Typesetter.of(figure), axis, axis.at("/title/font/size").asInt(16), length + OVERHANG);
            LogTicks.choose(figure, id, length);
        }
    }

    /** Breaks a title into lines, and returns their number. */
    private static int wrap(Typesetter type, ObjectNode owner, int size, int width) {
        String text = Words.title(owner), wrapped = type.wrap(text, size, width);
        if (!wrapped.equals(text)) Words.title(owner, wrapped);
        return (int) wrapped.lines().count();
    }

    /** Puts the titles of colour scales where a still image has them, which takes less room. */
    static void turnScales(JsonNode traces) {
        for (JsonNode scale : traces.findValues("colorbar"))
            if (scale instanceof ObjectNode bar) {
                Words.title(bar, Words.title(bar));
                bar.withObject("/title").put("side", "right");
            }
    }

    /** Adds a subtitle, whose position on the page is left to the caller. */
    static ObjectNode annotate(ObjectNode layout, String subtitle) {
        ObjectNode note = layout.withArray("/annotations").addObject().put("text", subtitle);
        note.put("showarrow", false).put("xref", "paper").put("yref", "paper");
        note.put("yanchor", "bottom").put("align", "left");
        note.putObject("font").put("size", Theme.PIXELS).put("color", Theme.PALE_INK);
        return note;
    }
}
