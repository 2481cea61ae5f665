package grapevine.charts.render;

import grapevine.charts.json.JsonNode;
import java.awt.geom.Rectangle2D;

/**
 * The page of a figure of one plot. The plot takes the space that the texts leave, and if that is too little, the page
 * grows downwards.
 *
 * @param plot the area of the plot on the page
 * @param height of the page, in pixels
 */
public record PageLayout(PlotLayout around, LegendBox legend, Rectangle2D plot, int height) {
    private static final int GAP = 6; // beside a legend

    /** The height that the still image of a figure needs: its own, or more. */
    public static int height(JsonNode figure) {
        return of(figure).height;
    }

    /** Whether a figure is wide enough for a plot between its texts. */
    public static boolean fits(JsonNode figure) {
        PageLayout page = of(figure);
        double room = page.legend.place() == LegendBox.Place.INSIDE
                ? page.plot.getWidth()
                : figure.at("/layout/width").asDouble();
        return page.around.fits(page.plot.getWidth()) && page.legend.width() <= room;
    }

    /** The margins and the size of the plot depend on each other, so the margins grow until they suffice. */
    public static PageLayout of(JsonNode figure) {
        int width = figure.at("/layout/width").asInt(),
                asked = figure.at("/layout/height").asInt();
        if (Frame.has(figure)) return framed(figure, width, asked);
        int side = Sized.is(figure) ? 3 : 12,
                least = Sized.is(figure) ? PlotLayout.leastOf(asked) : PlotLayout.LEAST_HEIGHT;
        LegendBox legend = new LegendBox(figure, width);
        int beside = legend.place() == LegendBox.Place.RIGHT ? legend.width() + GAP : 0;
        int below = legend.place() == LegendBox.Place.BELOW ? legend.height() + GAP : 0;
        Frame frame = Frame.NONE;
        while (true) {
            int across = width - 2 * side - beside - frame.left() - frame.right();
            int others = 2 * side + below + frame.top() + frame.bottom(), down = Math.max(least, asked - others);
            int room = Math.max(PlotLayout.LEAST_WIDTH, across);
            PlotLayout around = new PlotLayout(figure, room, down, beside + frame.right());
            if (legend.place() == LegendBox.Place.INSIDE) legend = new LegendBox(figure, room);
            Frame needed = frame.atLeast(around.frame());
            int high =
                    Math.max(around.leastHeight(), beside > 0 ? legend.height() - needed.bottom() : legend.leastPlot());
            if (needed.equals(frame) && high <= down) {
                Rectangle2D plot = new Rectangle2D.Double(side + frame.left(), side + frame.top(), across, down);
                return new PageLayout(around, legend, plot, others + down);
            }
            frame = high > down ? Frame.NONE : needed; // a higher plot may need smaller margins
            least = Math.max(least, high);
        }
    }

    private static PageLayout framed(JsonNode figure, int width, int height) {
        Frame frame = Frame.of(figure);
        int across = width - frame.left() - frame.right(), down = height - frame.top() - frame.bottom();
        return new PageLayout(
                new PlotLayout(figure, across, down, Grid.BEYOND),
                new LegendBox(figure, across),
                new Rectangle2D.Double(frame.left(), frame.top(), across, down),
                height);
    }

    /** The area of the legend on a page of this width. */
    Rectangle2D legendArea(int width) {
        double x = plot.getMaxX() + around.frame().right() + GAP, y = plot.getMinY();
        if (legend.place() == LegendBox.Place.INSIDE) return legend.inside(plot);
        if (legend.place() == LegendBox.Place.BELOW) {
            x = Math.max(0, Math.min(plot.getCenterX() - legend.width() / 2.0, width - legend.width()));
            y = plot.getMaxY() + around.frame().bottom() + GAP;
        }
        return new Rectangle2D.Double(x, y, legend.width(), legend.height());
    }

    /** Whether a name in the legend of a figure has to be broken into lines. */
    public static boolean breaksLegend(JsonNode figure) {
        return of(figure).legend().names().stream().anyMatch(name -> name.contains("\n"));
    }
}
