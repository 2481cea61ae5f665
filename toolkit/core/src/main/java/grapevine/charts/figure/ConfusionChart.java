package grapevine.charts.figure;

import grapevine.base.Records;
import grapevine.charts.json.ObjectNode;
import java.util.Arrays;
import java.util.List;

/**
 * A confusion matrix as a heat map: {@code Experiment.ring(8).run(50).confusionChart()}. Cells show counts, and are
 * shaded by their share of the row, so that rare classes stay visible.
 */
public final class ConfusionChart {
    private static final int MOST_WITH_NUMBERS = 15; // classes

    private ConfusionChart() {}

    /**
     * Draws the counts.
     *
     * @param title of the chart
     * @param counts the number of examples by true class (row) and predicted class (column)
     * @param classes the names of the classes
     * @throws IllegalArgumentException unless there is a row and a column for each class
     */
    public static JsonFigure of(String title, int[][] counts, List<String> classes) {
        Records.require(
                title != null && counts != null && classes != null,
                "a confusion matrix needs a title, counts and classes, got null");
        int n = classes.size();
        Records.require(
                n > 0 && counts.length == n && Arrays.stream(counts).allMatch(row -> row != null && row.length == n),
                "a confusion matrix needs a row and a column per class, got another shape for " + n + " classes");
        FigureBuilder plot = HeatCells.plot(
                title,
                new HeatCells.Side("true class", classes),
                new HeatCells.Side("predicted class", classes),
                34,
                "share of the row");
        boolean numbers = n <= MOST_WITH_NUMBERS;
        for (int[] row : counts) {
            double total = Math.max(1, Arrays.stream(row).sum());
            HeatCells.row(plot, Arrays.stream(row).asDoubleStream().toArray(), count -> count / total, numbers);
        }
        ObjectNode cells = (ObjectNode) plot.figure.at("/data/0");
        AxisNames.declare(cells, "xy");
        cells.put("zmin", 0).put("zmax", 1);
        cells.put("hovertemplate", "%{z:.1%} of %{y} predicted as %{x}: %{customdata}<extra></extra>");
        Theme.writeScale(cells.putArray("colorscale"), numbers ? Theme.SHADES : Theme.DEEP_SHADES);
        return new JsonFigure(plot.figure);
    }
}
