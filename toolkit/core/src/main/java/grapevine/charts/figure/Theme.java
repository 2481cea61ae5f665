package grapevine.charts.figure;

import grapevine.charts.internal.text.Typeface;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.Color;
import java.awt.Font;
import java.awt.GraphicsEnvironment;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;

/** The look of all charts, live and still: fills in what a figure leaves open. */
public final class Theme {
    /** The letters of a chart in pixels of its page; lines and discs are drawn to suit them. */
    public static final int PIXELS = 12;

    /** The colours of Okabe and Ito, told apart with any colour vision; yellow last, being pale on white. */
    public static final List<String> PALETTE =
            List.of("#0072B2", "#E69F00", "#009E73", "#CC79A7", "#D55E00", "#56B4E9", "#444444", "#F0E442");

    public static final String INK = "#333333";
    private static final String BLACK = "#000000";
    public static final String PALE_INK = "#666666";
    public static final String GRID = "#E4E4E4";
    public static final String FRAME = "#C8C8C8";
    public static final String NO_COLOR = "rgba(0,0,0,0)";
    public static final String LINE = "#888888";
    static final String FONT = "DejaVu Sans";
    public static final int WIDTH = 720;
    public static final int HEIGHT = 420;

    /** White to blue, pale enough for dark numbers on it. */
    public static final List<String> SHADES = List.of("#FFFFFF", "#D6E8F5", "#A3CDEA", "#6CB0DE");

    /** White to dark blue, for cells without numbers. */
    public static final List<String> DEEP_SHADES =
            List.of("#FFFFFF", "#D6E8F5", "#A3CDEA", "#6CB0DE", "#0072B2", "#00406A");

    /** Yellow, green, blue: dark is high. */
    public static final List<String> SCALE = List.of("#F7F7C6", "#A6DBA0", "#56B4E9", "#0072B2");

    private static final String AXIS =
            "{gridcolor: 'GRID', zerolinecolor: 'GRID', showline: true, linecolor: 'LINE', ticks: 'outside', automargin: true}";
    private static final String USUAL =
            """
            {layout: {width: 720, height: 420, margin: {l: 76, r: 24, t: 52, b: 58}, xaxis: AXIS, yaxis: AXIS,
                font: {family: 'FAMILY', size: 13, color: 'INK'},
                paper_bgcolor: '#FFFFFF', plot_bgcolor: '#FFFFFF'},
             config: {displaylogo: false, displayModeBar: 'hover',
                modeBarButtonsToRemove: ['select2d', 'lasso2d', 'autoScale2d', 'toggleSpikelines']}}
            """
                    .replace("AXIS", AXIS)
                    .replace("FAMILY", Typeface.SANS.css())
                    .replace("INK", INK)
                    .replace("GRID", GRID)
                    .replace("LINE", LINE);

    private static final String NO_FONT =
            "a still image needs a font, got a machine without any; install one, on Debian fonts-dejavu-core libfontconfig1 libharfbuzz0b";

    private Theme() {}

    /** The figure, with defaults for all that it leaves open. */
    public static ObjectNode dressed(ObjectNode figure) {
        ObjectNode dressed = FigureBuilder.merge(StrictJson.read(USUAL), figure);
        ObjectNode layout = dressed.withObject("/layout");
        if (layout.has("title")) {
            Words.title(layout, Words.title(layout));
            layout.withObject("/title").put("x", 0).put("xref", "paper").put("xanchor", "left");
        }
        if (layout.get("yaxis2") instanceof ObjectNode second) {
            ObjectNode usual = StrictJson.read(USUAL).withObject("/layout/yaxis");
            layout.set(
                    "yaxis2",
                    FigureBuilder.merge(usual, second).put("showgrid", false).put("zeroline", false));
        }
        Histograms.chooseBins(dressed);
        int index = 0;
        for (JsonNode trace : dressed.withArray("/data")) colour((ObjectNode) trace, index++);
        return dressed;
    }

    private static void colour(ObjectNode trace, int index) {
        String type = trace.path("type").asText("scatter");
        if (type.equals("heatmap")) scale(trace, "z", SHADES);
        if (trace.at("/marker/color/0").isNumber()) scale(trace.withObject("/marker"), "c", SCALE);
        if (!Set.of("scatter", "bar", "histogram", "box").contains(type)) return;
        String part = type.equals("scatter") && !trace.path("mode").asText().equals("markers") ? "line" : "marker";
        if (trace.at("/" + part + "/color").isMissingNode())
            trace.withObject("/" + part).put("color", palette(index));
    }

    /** Fixes the colours of the numbers if the figure leaves them to plotly, so that both pictures agree. */
    private static void scale(ObjectNode owner, String letter, List<String> colours) {
        Range range = Range.exactly(
                numbers(owner.path(letter.equals("z") ? "z" : "color")).toArray());
        if (!owner.has(letter + "min")) owner.put(letter + "min", range.low()).put(letter + "max", range.high());
        if (!owner.path("colorscale").isArray()) writeScale(owner.putArray("colorscale"), colours);
    }

    private static DoubleStream numbers(JsonNode node) {
        if (!node.isArray()) return node.isNumber() ? DoubleStream.of(node.asDouble()) : DoubleStream.empty();
        return node.stream().flatMapToDouble(Theme::numbers);
    }

    /** The colour of a figure's texts. */
    public static Color ink(JsonNode figure) {
        return Css.color(isBlack(figure) ? BLACK : INK);
    }

    /** The colour of a figure's axes. */
    public static Color line(JsonNode figure) {
        return Css.color(isBlack(figure) ? BLACK : LINE);
    }

    private static boolean isBlack(JsonNode figure) {
        return figure.at("/layout/font/color").asText().equals(BLACK);
    }

    /** Makes the texts and axes of a figure black, since grey blurs in print. */
    public static void blacken(ObjectNode figure) {
        figure.withObject("/layout/font").put("color", BLACK);
        for (String name : List.of("xaxis", "yaxis", "yaxis2"))
            if (figure.path("layout").path(name) instanceof ObjectNode axis)
                axis.put("linecolor", BLACK).put("tickcolor", BLACK);
    }

    /** Shows or hides the grid along the axes of numbers. */
    public static void grid(ObjectNode figure, boolean shown) {
        for (String name : List.of("xaxis", "yaxis")) {
            ObjectNode axis = figure.withObject("/layout/" + name);
            axis.put("gridcolor", shown ? GRID : NO_COLOR).put("zerolinecolor", shown ? GRID : NO_COLOR);
        }
    }

    /** A font of the system, in any size: for pictures, and for characters that the fonts of charts lack. */
    public static Font font(int size) {
        return new Font(Family.NAME, Font.PLAIN, size);
    }

    /** DejaVu Sans if installed, otherwise Java's sans-serif font. Listing fonts is slow, so it is done once. */
    private static final class Family {
        static final String NAME = family(
                () -> List.of(GraphicsEnvironment.getLocalGraphicsEnvironment().getAvailableFontFamilyNames()));
    }

    /** The font family; rejects a machine without any font. */
    public static String family(Supplier<List<String>> installed) {
        try {
            List<String> families = installed.get();
            if (!families.isEmpty()) return families.contains(FONT) ? FONT : Font.SANS_SERIF;
        } catch (RuntimeException | InternalError | LinkageError e) {
            throw new IllegalStateException(NO_FONT, e);
        }
        throw new IllegalStateException(NO_FONT);
    }

    /** The height of a chart whose legend has this many names. */
    public static int height(int names) {
        return Math.max(HEIGHT, 120 + 20 * names);
    }

    /** The colour of the i-th curve. */
    public static String palette(int index) {
        return PALETTE.get(index % PALETTE.size());
    }

    /** The colour at a place between 0 and 1 on a scale. */
    public static Color between(List<String> scale, double place) {
        double position = Math.max(0, Math.min(1, place)) * (scale.size() - 1);
        int left = (int) Math.min(scale.size() - 2, Math.floor(position));
        Color from = Css.color(scale.get(left)), to = Css.color(scale.get(left + 1));
        double share = position - left;
        return new Color(
                mix(from.getRed(), to.getRed(), share),
                mix(from.getGreen(), to.getGreen(), share),
                mix(from.getBlue(), to.getBlue(), share));
    }

    private static int mix(int from, int to, double share) {
        return (int) Math.round(from + share * (to - from));
    }

    /** A scale as plotly wants it: pairs of place and colour. */
    public static void writeScale(ArrayNode scale, List<String> colours) {
        for (int i = 0; i < colours.size(); i++)
            scale.addArray().add(i / (colours.size() - 1.0)).add(colours.get(i));
    }
}
