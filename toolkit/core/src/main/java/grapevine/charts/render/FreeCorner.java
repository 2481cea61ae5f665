package grapevine.charts.render;

import grapevine.charts.figure.Panel;
import grapevine.charts.json.ObjectNode;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Optional;

/**
 * A corner of a plot in which the legend covers nothing, neither in a file nor on a screen, where it is larger.
 *
 * @param panel the index of the plot
 */
public record FreeCorner(int panel, boolean left, boolean top) {
    private static final double EDGE = 0.02; // of the plot, between its edge and the legend
    private static final double AIR = 8; // pixels between the legend and the data, which plotly's axes shift a little
    private static final double HIGHEST = 0.9; // of the plot, which may have grown for a higher legend

    /**
     * The first such corner.
     *
     * @param still laid out with the legend in any corner
     * @param candidates the indices of the panels that may hold it
     */
    public static Optional<FreeCorner> of(List<Panel> still, List<Integer> candidates) {
        LegendBox legend = still.stream()
                .filter(CommonLegend::is)
                .map(panel -> CommonLegend.box(panel.figure()))
                .findFirst()
                .orElseGet(() -> PageLayout.of(still.get(0).figure()).legend());
        for (int index : candidates) {
            ObjectNode bare = (ObjectNode) still.get(index).figure().deepCopy();
            if (!Still.knows(bare) || !bare.at("/layout/xaxis/visible").asBoolean(true)) continue;
            bare.withObject("/layout").put("showlegend", false);
            Occupied occupied = new Occupied(Labels.withRoomForNotes(bare));
            Rectangle2D plot = occupied.page.plot();
            Rectangle2D live = Labels.legendShare(bare, legend);
            double width = Math.max(legend.width(), live.getWidth() * plot.getWidth()) + EDGE * plot.getWidth() + AIR,
                    height =
                            Math.max(legend.height(), live.getHeight() * plot.getHeight())
                                    + EDGE * plot.getHeight()
                                    + AIR;
            for (int corner = 0; corner < 4 && legend.height() <= HIGHEST * plot.getHeight(); corner++) {
                boolean left = corner % 2 == 1, top = corner < 2;
                double x = left ? plot.getMinX() : plot.getMaxX() - width,
                        y = top ? plot.getMinY() : plot.getMaxY() - height;
                if (occupied.isFree(new Rectangle2D.Double(x, y, width, height), false))
                    return Optional.of(new FreeCorner(index, left, top));
            }
        }
        return Optional.empty();
    }

    /** Whether a figure shows a legend. */
    public static boolean hasLegend(ObjectNode figure) {
        return LegendBox.Place.of(figure) != LegendBox.Place.NONE;
    }
}
