package grapevine.charts.figure;

import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.ObjectNode;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntToDoubleFunction;

/** Builds a figure of shaded cells, row by row. */
public final class HeatCells {
    /** What a cell without a number shows. */
    public static final String EMPTY = "–";

    /** More cells than these are too small for their numbers. */
    public static final int MOST_WITH_NUMBERS = 240;

    private static final double NUDGE = 1e-6; // plotly would put a number at position 1 into the cell named "1"

    /** The title of an axis, and the names along it. */
    public record Side(String name, List<String> values) {}

    private HeatCells() {}

    /** A map without cells, in which each row is this many pixels high. */
    public static FigureBuilder plot(String title, Side down, Side across, int height, String scale) {
        int whole = Math.max(260, Math.min(900, 150 + height * down.values().size()));
        FigureBuilder plot = new FigureBuilder(title, Theme.WIDTH, whole);
        plot.axis("x", across.name()).put("type", "category").put("showgrid", false);
        plot.axis("y", down.name())
                .put("type", "category")
                .put("showgrid", false)
                .put("autorange", "reversed");
        ObjectNode trace = plot.figure.withArray("/data").addObject().put("type", "heatmap");
        trace.put("showlegend", false).put("name", "");
        HoverText.addLine(trace, across.name(), "x");
        HoverText.addLine(trace, down.name(), "y");
        HoverText.addLine(trace, "", HoverText.VALUES);
        trace.putObject("colorbar").put("thickness", 16).put("outlinewidth", 0).put("title", scale);
        across.values().forEach(trace.putArray("x")::add);
        down.values().forEach(trace.putArray("y")::add);
        return plot;
    }

    /** Adds a row of cells, with their numbers if there is room for them. */
    public static void row(FigureBuilder plot, double[] numbers, DoubleUnaryOperator shade, boolean written) {
        cells(plot, numbers, k -> shade.applyAsDouble(numbers[k]), written ? Quantity::number : null);
    }

    /** Adds a row of cells, without their numbers if the format is null. */
    public static void cells(
            FigureBuilder plot, double[] numbers, IntToDoubleFunction shadeOfColumn, DoubleFunction<String> format) {
        ArrayNode rows = plot.figure.at("/data/0").withArray("/z"), row = rows.addArray();
        ArrayNode values =
                plot.figure.at("/data/0").withArray("/" + HoverText.VALUES).addArray(); // z has the shades
        for (double number : numbers) {
            values.add(Double.isFinite(number) ? Quantity.number(number) : EMPTY);
            if (format != null)
                plot.note(
                        row.size() + NUDGE,
                        rows.size() - 1 + NUDGE,
                        !Double.isFinite(number) ? EMPTY : format.apply(number),
                        Theme.PIXELS);
            row.add(FigureBuilder.number(shadeOfColumn.applyAsDouble(row.size())));
        }
    }
}
