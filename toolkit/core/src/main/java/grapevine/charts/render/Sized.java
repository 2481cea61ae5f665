package grapevine.charts.render;

import grapevine.charts.figure.CellShades;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;

/** Changes the size of a figure: lines and letters keep their size, and the plot takes the remaining space. */
public final class Sized {
    private static final double AXIS = 52; // pixels that the axis below and its title take

    /** The space around such a figure, in pixels. */
    private static final int MARGIN = 9;

    private static final int NARROW = 500; // pixels; a legend beside a narrower plot leaves too little of it
    private static final int AROUND = 114; // pixels that the axis and the scale of a heat map take
    private static final String WITHOUT_NUMBERS = "withoutNumbers";
    private static final int GAP = 2;
    private static final int BELOW = 44; // pixels of an axis
    private static final int LEAST_FOR_NUMBERS = 14; // pixels across a disc
    private static final int LINE = 26; // pixels of a title

    private Sized() {}

    /** Whether a figure was fitted. */
    public static boolean is(JsonNode figure) {
        return figure.at("/layout/font/size").asInt() == Theme.PIXELS;
    }

    /** Changes the figure in place; all its letters become {@link Theme#PIXELS} high. */
    public static void fit(ObjectNode figure, int width, int height) {
        ObjectNode layout = figure.withObject("/layout");
        boolean drawing = !layout.at("/xaxis/visible").asBoolean(true);
        double wider = width / layout.path("width").asDouble(),
                higher = height / layout.path("height").asDouble();
        if (drawing && figure.at("/data/1/marker/size").isNumber())
            shrink(figure, Math.min(1, Math.min(wider, higher)));
        layout.put("width", width).put("height", height);
        letters(layout);
        boolean title = !Words.title(layout).isEmpty();
        layout.putObject("margin")
                .put("l", drawing ? MARGIN : 46)
                .put("r", drawing ? MARGIN : 16) // half of the last number below
                .put("t", title ? LINE : MARGIN)
                .put("b", drawing ? MARGIN : BELOW);
        if (CellShades.isMap(figure)) fitNumbers(figure, width, height);
        boolean below = layout.at("/legend/orientation").asText().equals("h");
        if (below || (width < NARROW && !layout.has("legend"))) below(layout);
    }

    /** Makes the numbers of a heat map as small as its cells ask, and leaves them out if they could not be read. */
    private static void fitNumbers(ObjectNode figure, int width, int height) {
        JsonNode notes = figure.at("/layout/annotations");
        if (notes.isEmpty()) return;
        double widest = Typesetter.of(figure).width(String.join("\n", notes.findValuesAsText("text")), Theme.PIXELS);
        double across = (double) (width - AROUND) / StillAxis.names(figure, "x").size() - GAP;
        double down =
                (double) (height - LINE - BELOW) / StillAxis.names(figure, "y").size();
        double size = Math.min(Theme.PIXELS * Math.min(1, across / widest), down);
        if (size < Still.SMALLEST)
            figure.withObject("/layout").put(WITHOUT_NUMBERS, true).remove("annotations");
        else if (size < Theme.PIXELS)
            notes.forEach(note -> note.withObject("/font").put("size", (int) size));
    }

    /** Whether a heat map has lost the numbers in its cells. */
    public static boolean lacksNumbers(JsonNode figure) {
        return figure.path("layout").has(WITHOUT_NUMBERS);
    }

    /** Makes the discs of a drawing smaller, and removes their numbers if there is no room for them. */
    public static void shrink(ObjectNode drawing, double scale) {
        ObjectNode clients = (ObjectNode) drawing.at("/data/1"), marker = clients.withObject("/marker");
        double size = scale * marker.path("size").asDouble();
        marker.put("size", size);
        if (marker.at("/line/width").asDouble() > size / 8)
            marker.withObject("/line").put("width", size / 8); // or it hides the colour
        if (size < LEAST_FOR_NUMBERS) clients.put("mode", "markers").remove("text");
    }

    /** One size for the title, the axes and the legend. */
    static void letters(ObjectNode layout) {
        layout.withObject("/font").put("size", Theme.PIXELS);
        for (String part : new String[] {"", "/xaxis", "/yaxis", "/yaxis2"}) {
            if (!(layout.at(part) instanceof ObjectNode owner) || !owner.has("title")) continue;
            Words.title(owner, Words.title(owner));
            owner.withObject("/title/font").put("size", Theme.PIXELS);
        }
    }

    /** Puts the legend below the axis; plotly measures how far below in heights of the plot. */
    public static void below(ObjectNode layout) {
        below(layout, 0);
    }

    /** The same below an axis that takes this many pixels more than usual. */
    static void below(ObjectNode layout, int more) {
        double around =
                layout.at("/margin/t").asDouble() + layout.at("/margin/b").asDouble();
        double plot = Math.max(AXIS, layout.path("height").asDouble() - around);
        layout.withObject("/legend")
                .put("orientation", "h")
                .put("x", 0)
                .put("y", -(AXIS + more) / plot)
                .put("tracegroupgap", 0)
                .put("yanchor", "top");
    }
}
