package grapevine.charts.figure;

import grapevine.charts.json.ObjectNode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The number of samples that each client has of each class, as a heat map; darker is more. */
public final class LabelsChart {

    private LabelsChart() {}

    /**
     * Draws the counts.
     *
     * @param counts the number of samples by client and class
     * @param classes the names of the classes
     */
    public static JsonFigure of(int[][] counts, List<String> classes) {
        if (counts.length == 0)
            throw new IllegalArgumentException("a chart of labels needs at least one client, got none");
        List<String> clients =
                IntStream.range(0, counts.length).mapToObj(Integer::toString).toList();
        FigureBuilder plot = HeatCells.plot(
                "samples per client and class",
                new HeatCells.Side("client", clients),
                new HeatCells.Side("class", classes),
                24,
                "samples");
        boolean numbers = counts.length * classes.size() <= HeatCells.MOST_WITH_NUMBERS;
        for (int client = 0; client < counts.length; client++) {
            if (counts[client].length != classes.size())
                throw new IllegalArgumentException("a chart of labels needs one count per class (" + classes.size()
                        + "), got " + counts[client].length + " for client " + client);
            HeatCells.row(plot, Arrays.stream(counts[client]).asDoubleStream().toArray(), count -> count, numbers);
        }
        int most = Arrays.stream(counts).flatMapToInt(Arrays::stream).max().orElse(0);
        ObjectNode cells = (ObjectNode) plot.figure.at("/data/0");
        AxisNames.declare(cells, "x");
        cells.put("name", "samples").put("zmin", 0).put("zmax", Math.max(1, most));
        cells.put("hovertemplate", "client %{y}, class %{x}: %{z}<extra></extra>");
        Theme.writeScale(cells.putArray("colorscale"), numbers ? Theme.SHADES : Theme.DEEP_SHADES);
        return new JsonFigure(plot.figure);
    }
}
