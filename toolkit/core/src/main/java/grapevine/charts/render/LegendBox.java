package grapevine.charts.render;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;

/** The legend of a figure. Long names break into lines, and entries below a plot stand in as many columns as fit. */
final class LegendBox {
    private static final int SYMBOL = 38, SHORT_SYMBOL = 32, DOT = 18; // pixels at the left of a name
    private static final int GAP = 14; // between two columns
    private static final int PAD = 2;
    private static final int AXIS = 76; // what the margins of a plot usually take of a figure's width
    private static final int LEAST_NAME = 40;

    /** Where a legend stands. */
    enum Place {
        NONE,
        RIGHT,
        BELOW,
        INSIDE;

        static Place of(JsonNode figure) {
            JsonNode legend = figure.at("/layout/legend");
            boolean shown = figure.at("/layout/showlegend")
                    .asBoolean(Words.curves(figure).size() > 1);
            if (!shown || Words.curves(figure).isEmpty()) return NONE;
            return legend.has("orientation") ? BELOW : legend.has("x") ? INSIDE : RIGHT;
        }
    }

    private final JsonNode figure;
    private final Typesetter type;
    private final Place place;
    private final List<JsonNode> curves;
    private final List<String> names = new ArrayList<>();
    private final int columns;
    private final int symbol;
    private final int rowGap;
    private final String title;
    private final double indent; // of the entries, if the title stands before them in their only row

    /** @param plot the width of the plot, for a legend inside it */
    LegendBox(JsonNode figure, double plot) {
        this.figure = figure;
        this.type = Typesetter.of(figure);
        this.place = Place.of(figure);
        this.curves = place == Place.NONE ? List.of() : Words.curves(Shapes.of(figure));
        double page = figure.at("/layout/width").asDouble();
        boolean lines = curves.stream().anyMatch(StillTraces::hasLineSymbol);
        this.rowGap = Sized.is(figure) ? 0 : 3;
        this.symbol = !Sized.is(figure) ? SYMBOL : lines ? SHORT_SYMBOL : DOT;
        double room =
                switch (place) {
                    case BELOW -> page - AXIS - symbol - GAP;
                    case INSIDE -> 0.96 * plot - symbol - 2 * PAD;
                    default -> 0.3 * page;
                };
        for (JsonNode curve : curves) {
            String name = curve.path("name").asText();
            names.add(type.wrap(
                    name.isEmpty() ? "trace " + names.size() : name, Theme.PIXELS, Math.max(LEAST_NAME, room)));
        }
        int most = place == Place.BELOW ? Math.max(1, names.size()) : 1;
        while (most > 1 && width(most) > page - 2 * PAD) most--;
        int rows = (names.size() + most - 1) / most;
        int even = rows == 0 ? 1 : (names.size() + rows - 1) / rows; // such as 2 and 2 instead of 3 and 1
        this.columns = width(even) <= page - 2 * PAD ? even : most;
        String whole = names.isEmpty()
                ? ""
                : figure.at("/layout/meta").path(Words.LEGEND_TITLE).asText();
        this.title = type.wrap(whole, Theme.PIXELS, Math.max(LEAST_NAME, room) + symbol);
        double before = type.width(title, Theme.PIXELS) + GAP;
        boolean inline = place == Place.BELOW && rows == 1 && title.lines().count() == 1;
        this.indent = inline && before + width(columns) <= page - 2 * PAD ? before : 0;
    }

    Place place() {
        return place;
    }

    /** The names with their line breaks, in the order of the curves. */
    List<String> names() {
        return names;
    }

    private double column(int column, int of) {
        double widest = 0;
        for (int i = column; i < names.size(); i += of)
            widest = Math.max(widest, type.width(names.get(i), Theme.PIXELS));
        return symbol + widest;
    }

    private double width(int of) {
        double width = 2 * PAD - GAP;
        for (int column = 0; column < of; column++) width += column(column, of) + GAP;
        return width;
    }

    int width() {
        return names.isEmpty()
                ? 0
                : (int) Math.ceil(Math.max(indent + width(columns), type.width(title, Theme.PIXELS) + 2 * PAD));
    }

    /** The pixels that the title takes above the entries. */
    double titleHeight() {
        return title.isEmpty() || indent > 0 ? 0 : type.height(title, Theme.PIXELS) + rowGap;
    }

    /** Tells plotly the title. */
    void writeTitle(ObjectNode layout) {
        if (title.isEmpty()) return;
        layout.withObject("/legend").putObject("title").put("text", title).put("side", indent > 0 ? "left" : "top");
    }

    private double row(int first) {
        double deepest = 0;
        for (int i = first; i < Math.min(names.size(), first + columns); i++)
            deepest = Math.max(deepest, type.height(names.get(i), Theme.PIXELS) - ascent(i, 1));
        return ascent(first, columns) + deepest + rowGap;
    }

    /** The pixels above the common baseline of the first lines of some names. */
    private double ascent(int first, int count) {
        return Theme.PIXELS
                * names.subList(first, Math.min(names.size(), first + count)).stream()
                        .mapToDouble(name -> type.ascent(name.split("\n", -1)[0]))
                        .max()
                        .orElseThrow();
    }

    int height() {
        double height = names.isEmpty() ? 0 : 2 * PAD - rowGap + titleHeight();
        for (int first = 0; first < names.size(); first += columns) height += row(first);
        return (int) Math.ceil(height);
    }

    /** The height of a plot that has room for this legend inside it; 0 if it stands elsewhere. */
    int leastPlot() {
        return place == Place.INSIDE ? (int) Math.ceil(height() / 0.96) : 0;
    }

    /** Its area inside a plot. */
    Rectangle2D inside(Rectangle2D plot) {
        JsonNode legend = figure.at("/layout/legend");
        double x = plot.getMinX() + legend.path("x").asDouble() * plot.getWidth(),
                y = plot.getMaxY() - legend.path("y").asDouble() * plot.getHeight();
        boolean left = legend.path("xanchor").asText().equals("left"),
                top = legend.path("yanchor").asText().equals("top");
        return new Rectangle2D.Double(left ? x : x - width(), top ? y : y - height(), width(), height());
    }

    void draw(Surface surface, double left, double top) {
        if (place == Place.INSIDE) {
            surface.graphics().setColor(new Color(255, 255, 255, 204));
            Rectangle2D box = new Rectangle2D.Double(left, top, width(), height());
            surface.graphics().fill(box);
            surface.graphics().setColor(Css.color(Theme.FRAME)); // or its symbols could be taken for data
            surface.graphics().setStroke(new BasicStroke(0.8f));
            surface.graphics().draw(box);
        }
        double y = top + PAD + titleHeight();
        double heading = indent > 0 ? y + ascent(0, columns) - Theme.PIXELS * type.ascent(title) : top + PAD;
        surface.text(type, title, Theme.PIXELS, Theme.ink(figure), left + PAD, heading, new Surface.Anchor(0, 0));
        for (int first = 0; first < names.size(); y += row(first), first += columns) {
            double x = left + PAD + indent, baseline = y + ascent(first, columns);
            for (int i = first; i < Math.min(names.size(), first + columns); i++) {
                StillTraces.symbol(
                        surface.graphics(),
                        curves.get(i),
                        x + symbol / 2.0 - 2,
                        baseline - Theme.PIXELS / 3.0,
                        symbol - 6);
                surface.text(
                        type,
                        names.get(i),
                        Theme.PIXELS,
                        Theme.ink(figure),
                        x + symbol,
                        baseline - ascent(i, 1),
                        new Surface.Anchor(0, 0));
                x += column(i - first, columns) + GAP;
            }
        }
    }
}
